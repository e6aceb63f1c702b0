# Settings, the Safety page, network diagnostics and licences.
# An id ending in -means is the description below a setting. An id ending in -also holds extra
# search keywords for the command palette, which are not displayed.

# Banner shown while a changed setting needs a restart.
settings-restart = Some changes take effect after a restart.
settings-restart-now = Restart torTalk
settings-restart-other = Another torTalk process is running this profile. Some changes take effect when that process is restarted.

settings-own-id = Your torTalk ID starts with { $digits }
settings-own-id-means = People see this if your name looks like somebody else's.
settings-name-long = This name is too long
settings-name-letters = This name contains an invisible character
settings-no-name = No name yet

settings-people = Privacy
settings-visible-also = hide hidden invisible privacy visible visibility
settings-visible-everyone-means = Everybody using torTalk on this network can see your name.
settings-visible-contacts-means = Only contacts can see who you are. Others can see that this computer runs torTalk.
settings-visible-nobody-means = Nobody on this network can find you, and you cannot find them. Contacts who are already connected stay connected.
settings-visible-untrusted = Safety is on and you are not on a trusted network, so nobody on another computer can see you now. Other profiles on this computer may.
settings-visible-no-discovery = Your network settings turn off discovery on this network, so people nearby are not found. This choice still applies to anyone who connects to this computer's address.
settings-visible-no-tor = Your visibility is Nobody, which also prevents new connections with contacts through Tor. Without a connection, messages need a relay or a mutual contact who forwards them.
settings-carry = Carry messages for contacts
settings-carry-means = Store encrypted messages and forward them to recipients who are your contacts too. You cannot read them. { $count ->
    [0] None are stored now.
    [one] { $count } is stored now.
   *[other] { $count } are stored now.
}
settings-carry-count = The count includes receipts and key updates.
settings-carry-off = Stored messages are still forwarded, but no new ones are accepted.
settings-blocked-means = { $count ->
    [0] None
    [one] { $count } person cannot message you
   *[other] { $count } people cannot message you
}

settings-further = Connections
settings-security = Security
settings-computer = General
settings-theme = Theme
settings-theme-also = appearance look colours colors dark light night
settings-theme-system = System default
settings-theme-light = Light
settings-theme-dark = Dark
settings-animations = Animations
settings-animations-also = motion movement effects reduce
settings-animations-system = System default
settings-animations-on = On
settings-animations-off = Off
settings-size = Zoom level
settings-size-also = size scale larger smaller text font
settings-size-means = You can also press Ctrl + and Ctrl −.
settings-clock = Time format
settings-clock-system = System default
settings-clock-12 = 12-hour
settings-clock-24 = 24-hour
settings-notifications-also = sound bell alert message
settings-notifications-means = Anyone who can see your screen can read them.
settings-notifications-all = Name and message
settings-notifications-names = Name only
settings-notifications-hidden = No name or message
settings-notifications-off = Off
settings-autostart = Open at login
settings-background = Keep running in the background
settings-background-means = Keep receiving messages, and forwarding them for your contacts, when the window is closed.

settings-passphrase-also = change set password lock protect encrypt
settings-passphrase-not-set = Not set: anyone with this computer can read your chats.
settings-passphrase-is-set = Set: your chats are protected after you quit or lock torTalk.
settings-passphrase-copy = Set. An earlier copy of your chats in { $folder } opens without a passphrase. Delete that folder if you no longer need it.
settings-passphrase-old-copy = Set. An earlier copy of your chats in { $folder } opens with the passphrase it had then. Delete that folder if you no longer need it.
settings-passphrase-copies = Set. Earlier copies of your chats in { $folder } open with the passphrase they had then, or without one if none was set. Delete those folders if you no longer need them.
settings-passphrase-other = Another torTalk process is running this profile. Quit it to change the passphrase or to lock torTalk.
settings-passphrase-set = Set…
settings-passphrase-change = Change…
settings-passphrase-old = Current passphrase
settings-passphrase-weak = Easy to guess. Use several unrelated words.
settings-passphrase-fair = Hard to guess. Add another word to make it stronger.
settings-passphrase-strong = Very hard to guess
settings-passphrase-removing = Without a passphrase, anyone with this computer can read your chats.
# Opens the confirmation for removing the passphrase.
settings-passphrase-remove-it = Remove…
settings-passphrase-show = Show
settings-passphrase-hide = Hide
settings-lock = Lock

settings-recovery-title = Recovery
settings-recovery-also = lost stolen sheet paper key backup new device
settings-recovery-none = Not created yet. It proves your identity to your contacts if this computer is lost or stolen.
settings-recovery-there = Created. Keep the recovery sheet in a safe place, away from this computer.
settings-recovery-other = Another torTalk process is running this profile. Quit it first.
settings-recovery-begin = Recover…
# The recovery code is written in groups of characters; $group is the position of one.
settings-recovery-group = Check group { $group } of the code
settings-stolen-means = Someone had access to this computer or has a copy of your profile, and could impersonate you.
settings-stolen-none = Without a recovery code you cannot prove your identity to your contacts. Warn each of them yourself, and create a new profile.
settings-stolen-text = You get a new key, invite and recovery code, and keep your contacts and chats. Contacts who have been in touch since you created your recovery sheet switch to the new key automatically. The others, including those who knew you with a code that you have replaced, get a request, which with Safety on needs a relay or a network that you both trust. Enter the code from your recovery sheet.
settings-stolen-now = Replace my key
# Sent to contacts; older versions of torTalk display it as a message.
settings-stolen-greeting = My old key was stolen. This is my new one.
settings-stolen-sends = Blocked contacts are not told, and may keep trusting the old key. Every other contact gets this message from you, without a timer: “{ $text }”
settings-lost-means = Use the lost device's recovery code to prove to your contacts that this is still you.

settings-relays-also = server internet
settings-relay-wrong-onion = Enter the whole onion address and its port, without https://
settings-relay-plain = This address is not encrypted. Use https://, or allow an unencrypted connection below.
# The key that the relay presented on first contact and must present from then on.
settings-relay-key = Saved relay key: { $key }…
settings-relay-insecure = Unencrypted connection allowed
settings-relay-open = Allow an unencrypted connection
settings-relay-open-means = Others on the network can see that you use this relay, but cannot read your messages.
settings-relay-fill-in = Enter this address below
settings-relay-superseded = Contacts stop using it once a relay that you added has accepted you.
settings-relay-adopted-no-tls = It does not support encrypted connections. Check the address, or ask the operator for an onion address. To use it unencrypted, add it with an http:// address.

## The Safety page

settings-ways = Connections
settings-way-onion = Through Tor, neither side sees the other's IP address
settings-way-tor = Through Tor
settings-way-network = On this computer or the local network
settings-way-direct = Over the internet without Tor, IP address visible
settings-way-other = Other route
settings-way-stranger = { $name } (not a contact)
settings-way-other-relay = { $name } (someone else's relay)
# $way is one of the routes above.
settings-way-down = Not connected. { $way }
settings-way-none = No route is allowed
settings-other-ways = Use new Tor circuits
settings-tor-off = Not in use
settings-tor-starting = Connecting · { $percent } %
settings-tor-private = Connected, started by torTalk
settings-tor-running = Connected, using Tor at { $at }
settings-tor-fails = Not connected
# Whether contacts can connect to the user's onion service.
settings-service = Connections without a relay
settings-service-up = Contacts who use Tor and have your onion address can reach you through Tor.
settings-service-soon = Contacts will be able to reach you through Tor soon.
settings-service-relays = Contacts can reach you only through relays, because the Tor program that torTalk is using does not allow incoming connections.
settings-last-error = Last error
settings-networks = Current networks
settings-networks-means = With Safety on, you and people nearby can find each other only on networks that you trust. The address below each network is its router's MAC address or its IP range.
settings-networks-earlier = A network with a router stays trusted, and is listed here when you are on it again. One without a router, shown by its IP range, is trusted only until it is disconnected or torTalk stops, is locked or changes its keys.
settings-trust-unknown = The router's address is not known yet
# $name is a network interface, such as wlan0.
settings-trust = Trust the network on { $name }
# Bridges are unlisted entry points to the Tor network. Use Tor Browser's term.
settings-bridges = Bridges
settings-bridges-means = Bridges connect you to Tor on networks that block it. Get bridges at { $page } and paste them here.
settings-bridge-wrong = No bridge found. A bridge line contains an address such as 192.0.2.7:443

## Advanced settings

settings-advanced = Advanced
settings-more-means = Port, network interfaces, fixed IP addresses
settings-port = Port
settings-port-any = Automatic
settings-port-means = torTalk is listening on port { $port }.
settings-port-none = torTalk is not listening on any port.
settings-port-wrong = Enter a port from 1024 to 65535
settings-interfaces = Choose network interfaces automatically
settings-interfaces-on = People nearby are found on all interfaces except tunnels and virtual ones. Relays and Tor follow the system's routes.
settings-interfaces-off = People nearby are found only on the interfaces selected below. Relays, Tor and other addresses follow the system's routes.
settings-interface-gone = Currently unavailable
settings-peers = Connect by address
settings-peers-means = For networks where automatic discovery does not work.
settings-peers-unused = These addresses are not used while your visibility is Nobody.
settings-peers-reveal = Anyone at an IP address that you add learns who you are, even a stranger.
settings-peer-name-unused = Not used: looking up a host name would bypass Tor
settings-peer-address = Address and port
settings-peer-wrong = Enter an address like 192.168.1.7:45454
settings-peer-add = Add
settings-peer-remove = Remove { $address }
settings-hello = Delivery receipts for contact requests
settings-hello-on = Senders who are connected to you see that their request arrived. No receipt is sent through a relay until you accept.
settings-hello-off = Senders get no receipt until you accept. They may still see that your device took the request.

settings-about = About
settings-folder = Profile folder
settings-folder-show = Open
settings-credits-own = torTalk is free software, under either of these licences
settings-credits-others = Fonts and icons
settings-credits-parts = Third-party libraries

## Network diagnostics

settings-network = Network diagnostics
settings-network-looking = Checking…
settings-network-again = Check again
settings-network-relay = Problem with the relay { $url }
settings-network-add = Add contact by invite
settings-network-looked = Results of the last check
settings-network-people = { $count ->
    [one] Connected to { $count } person
   *[other] Connected to { $count } people
}
settings-network-fine = No problems were found on this computer or its network.
settings-network-nobody = Nobody connected nearby
settings-network-alone = No problems were found. People who open torTalk on this network appear automatically, unless they are hidden or blocked.
settings-network-now = Current status
settings-network-friends = Connected contacts
settings-network-no-friend = None
settings-network-strangers = { $count ->
    [0] No other people nearby
    [one] { $count } other person nearby
   *[other] { $count } other people nearby
}
settings-network-relays = { $up } of { $all } connected
settings-network-carried = { $count ->
    [0] You are not carrying any messages for others
    [one] You are carrying one message for others
   *[other] You are carrying { $count } messages for others
}
settings-network-waiting = Waiting to be sent from this computer: { $count } (messages, receipts and key updates).

settings-erase-means = Erase this profile from this computer: keys, contacts and messages
settings-erase-what = Your keys, contacts, messages, drafts and this profile's settings are erased from this computer. This cannot be undone.
settings-erase-forgot = Without its passphrase, this profile cannot be opened. If you have a backup, cancel and restore it. Otherwise you can delete the profile and start again. With your recovery sheet, then choose “{ $lost }” in the settings.
settings-erase-backups = Backups, exported chats, other profiles, and the files, invites and recovery codes that you have saved are not deleted.
settings-erase-copy = The profile that a restore moved to { $folder } is erased too.
settings-erase-shared = The other program that has this profile open is stopped.
settings-erase-busy = Deleting everything…
settings-erase-done = The profile was deleted.
settings-erase-gone = The profile was deleted or moved.
settings-erase-foreign = The profile was deleted. Files in its folder that are not torTalk's were left.
settings-erase-linked = The profile was deleted, but some files have another hard link, under which their content remains.
