# Settings, "Why do I see nobody?", and what others made.

settings-save = Save

# Above everything, while something that was changed does not hold yet.
settings-restart = Some of this holds as soon as torTalk has started anew.
settings-restart-now = Start torTalk anew
settings-restart-other = Another program runs torTalk for this window. Some of this holds as soon as that program is started anew.

settings-name = Your name
settings-name-means = People see this name and these colours
settings-name-long = This is too long for a name
settings-name-letters = There is a letter in it that nobody can see
settings-no-name = No name yet

settings-people = People
settings-visible = Who can see me here
# Other words by which somebody may look for this; they are not shown.
settings-visible-also = hide hidden invisible privacy visible
settings-visible-everyone = Everybody
settings-visible-contacts = Contacts
settings-visible-nobody = Nobody
settings-visible-everyone-means = Everybody with torTalk on this Wi-Fi sees your name.
settings-visible-contacts-means = Only contacts see who you are. Others can see that torTalk runs on this computer.
settings-visible-nobody-means = Nobody on this Wi-Fi finds you, and you find nobody.
settings-visible-untrusted = Safety is on and no network here is trusted, so nobody nearby sees you now.
settings-carry = Take messages along for friends
settings-carry-means = They are sealed: you cannot read them. { $count ->
    [0] You have none with you now.
    [one] You have one with you now.
   *[other] You have { $count } with you now.
}
settings-read = Read receipts
settings-read-on = Contacts see when you have read their messages.
settings-read-off = Contacts see that a message arrived, but not that you read it.
settings-blocked = Blocked people
settings-blocked-means = { $count ->
    [0] Nobody
    [one] One person, whose messages do not come in
   *[other] { $count } people, whose messages do not come in
}
settings-unblock = Unblock

settings-computer = This computer
settings-theme = Look
settings-theme-also = theme colours dark light night
settings-theme-system = As the system
settings-theme-light = Light
settings-theme-dark = Dark
settings-animations = Animations
settings-animations-also = motion movement effects reduce
settings-animations-system = As the system
settings-animations-on = On
settings-animations-off = Off
settings-size = Size
settings-size-also = zoom scale larger smaller text
settings-size-means = Ctrl + and Ctrl − do it, too.
settings-language = Language
settings-language-system = As the system
settings-clock = Time format
settings-clock-system = System default
settings-clock-12 = 12-hour
settings-clock-24 = 24-hour
settings-notifications = Notifications
settings-notifications-also = sound bell alert message
settings-notifications-means = What others can see who look at your screen.
settings-notifications-all = Who and what
settings-notifications-names = Only who wrote
settings-notifications-hidden = No names
settings-notifications-off = None
settings-autostart = Start with the computer
settings-background = Go on when the window is closed
settings-background-means = Messages come in, and you take some along for friends.

settings-passphrase = Passphrase
settings-passphrase-also = password lock protect encrypt
settings-passphrase-not-set = Not set: anyone with this computer can read your chats.
settings-passphrase-is-set = Set: your chats are protected after you quit or lock torTalk.
settings-passphrase-other = Another program has this profile open. Quit it to change the passphrase or to lock torTalk.
settings-passphrase-set = Set…
settings-passphrase-change = Change…
settings-passphrase-old = The passphrase that holds now
settings-passphrase-new = New passphrase
settings-passphrase-again = The same again
settings-passphrase-differs = The two differ
settings-passphrase-weak = Easy to guess. A few words that have nothing to do with each other are better.
settings-passphrase-fair = Hard to guess. One more word makes it safe.
settings-passphrase-strong = Very hard to guess
settings-passphrase-lost = If you forget it, nobody can open your chats again.
settings-passphrase-removing = Without a passphrase, anyone with this computer can read your chats.
settings-passphrase-set-now = Set passphrase
settings-passphrase-change-now = Change passphrase
settings-passphrase-remove = Remove passphrase
# Leads to the button that removes it.
settings-passphrase-remove-it = Remove it…
settings-passphrase-show = Show
settings-passphrase-hide = Hide
settings-lock = Lock
settings-lock-now = Lock now
settings-lock-means = Nothing is sent or received until you enter the passphrase again.

settings-recovery-title = Lost or stolen
settings-recovery = Recovery code
settings-recovery-also = lost stolen sheet paper key backup new device
settings-recovery-none = On paper, it proves to your contacts that you are you when this computer is lost or stolen. You have none yet.
settings-recovery-there = You have one. Keep the paper where nobody finds it, and not with this computer.
settings-recovery-other = Another program runs torTalk for this window. End it first.
settings-recovery-make = Make one
settings-recovery-another = Make another…
settings-recovery-another-means = Contacts who know the first one believe no other. Make another one only if the paper is gone: it is good for people whom you add from now on.
settings-recovery-another-now = Make another one
settings-recovery-code = Recovery code
settings-recovery-address = My address
settings-recovery-begin = What to do…
settings-recovery-group = Look at group { $group } again
settings-recovery-wrong = Compare all groups with your paper
settings-stolen = Somebody else can write as me
settings-stolen-means = This computer was in other hands, or somebody has a copy of your profile.
settings-stolen-none = Nothing proves to your contacts that you are you. Tell each of them yourself, and begin with a new profile.
settings-stolen-text = You get a new address and a new recovery code. Contacts and chats stay. Your contacts follow you by themselves, and refuse whoever comes with the old key. Type the code from your paper.
settings-stolen-now = Lock the other one out
# Contacts with an older torTalk read this as a message.
settings-stolen-greeting = My old key is in other hands. This is my new one.
settings-lost = I have lost another device
settings-lost-means = The contacts whom you had there recognise you here.
settings-lost-text = Type what stands on the paper of the lost device. Then add your contacts by their invites, or meet them.
settings-lost-address = Address on the paper
settings-lost-now = Let them recognise me

settings-further = Further away
settings-relays = Relays
settings-relays-also = server internet
settings-relays-none = They keep your messages until people come back. You have none yet.
settings-relays-means = They keep your messages until people come back. { $count ->
    [0] None is reachable now.
    [one] One is reachable now.
   *[other] { $count } are reachable now.
}
settings-relays-most = Four relays are the most.
settings-relay-address = Address of a relay
settings-relay-wrong = Write it like this: https://relay.example:8443
settings-relay-plain = Others could listen on the way there. Write https://, or allow it below.
settings-relay-twice = You have this relay already
settings-relay-add = Add
settings-relay-remove = Remove { $url }
# The relay showed this key when it was first reached, and has to have it ever after.
settings-relay-key = Remembered by its key { $key }…
settings-relay-insecure = Others may listen on the way to it
settings-relay-open = Allow an unencrypted connection
settings-relay-open-means = Others on the network see that you use this relay, but not what you write.
# how: how it stands with a relay that came with somebody's invite
settings-relay-adopted = { $how }. It came with an invite.
settings-relay-up = Reachable
settings-relay-connecting = Looking for it
settings-relay-safety = It has no valid certificate, so it is not used while Safety is on
settings-relay-no-tor = Reached through Tor only, which does not work now
settings-relay-not-dialled = Reached through Tor only, which is used with Safety on, or for relays that you added yourself
settings-relay-refused = No relay runs there at the moment
settings-relay-silent = No answer
settings-relay-no-way = There is no way to it from this network
settings-relay-no-address = Nobody knows this address. See whether it is written correctly.
settings-relay-unreachable = Not reachable
settings-relay-other-key = It has another key than before. Ask who runs it before you trust it.
settings-relay-no-relay = What answers there is no relay
settings-relay-not-private = Others could listen on the way, so it is not used
settings-relay-clock = This computer's clock is wrong, so its certificate cannot be judged. Set the clock right.
settings-relay-expired = Its certificate has run out. See whether this computer's clock is right; if it is, ask who runs it to renew the certificate.
settings-relay-not-yet-valid = Its certificate does not hold yet. Ask who runs it to see whether its clock is right.
settings-relay-other-name = Its certificate is for another name. Write the address exactly as who runs it gave it.
settings-relay-unknown-issuer = Nobody whom this computer trusts stands for its certificate. Ask who runs it for another one, or for its onion address.
settings-relay-no-tls = It does not encrypt the way, so others could listen. See whether the address is right, or ask who runs it for its onion address.
settings-relay-other-tls = Its encryption is too old. Ask who runs it to update it.
settings-relay-in-the-clear = With http:// others could listen on the way, so it is not used. Write https:// if it has a certificate.
settings-relay-no-authorities = This computer trusts no certificates at all. Install them, often as the package ca-certificates.
settings-relay-full = It takes no more people. Use another relay, or ask who runs it
# The page about Safety: what Tor does, and which way each connection goes.
settings-ways = Which way connections go
settings-way-onion = Through Tor, hidden on both sides
settings-way-tor = Through Tor
settings-way-network = On this Wi-Fi
settings-way-direct = Over the open internet, where others see where you are
settings-way-other = Another way
# $way is one of the ways above.
settings-way-down = Not connected. { $way }
settings-other-ways = Take other ways through Tor
settings-tor-off = Not used now
settings-tor-starting = Getting ready · { $percent } %
settings-tor-private = Works, started by torTalk
settings-tor-running = Works, at { $at }
settings-tor-fails = Not connected
# Whether contacts can link with one through Tor.
settings-service = Without a relay
settings-service-up = Contacts reach you through Tor.
settings-service-soon = Contacts will reach you through Tor soon.
settings-service-relays = Contacts reach you through relays only: this Tor offers no more.
settings-last-error = What went wrong last
settings-networks = Networks
settings-networks-means = With Safety on, people on the same Wi-Fi find you, and you them, only where you trust it.
# $name is an interface, such as wlan0.
settings-trust = Trust { $name }
# Ways into Tor that are in no public list.
settings-bridges = Bridges
settings-bridges-means = Ways into Tor for networks that block it. Get some at { $page } and paste them here.
settings-bridge-wrong = There is no bridge in this. One has an address in it, such as 192.0.2.7:443

settings-more-means = Port, networks, addresses of people
settings-port = Port
settings-port-any = Any that is free
settings-port-means = torTalk listens on port { $port }.
settings-port-none = torTalk is not listening on any port.
settings-port-wrong = A port is a number from 1024 to 65535
settings-interfaces = Use every network that fits
settings-interfaces-on = All networks except tunnels and virtual ones are used.
settings-interfaces-off = Only the networks selected below are used.
settings-interface-gone = Not there at the moment
settings-peers = People at a fixed address
settings-peers-means = For a network on which people do not find each other by themselves.
settings-peer-address = Address and port
settings-peer-wrong = Write it like this: 192.168.1.7:45454
settings-peer-add = Add
settings-peer-remove = Remove { $address }
settings-hello = Let strangers know that their hello came
settings-hello-on = Strangers see that their request arrived.
settings-hello-off = Strangers get no receipt until you accept.

settings-about = About
settings-folder = Where your chats are
settings-folder-show = Show
settings-version = Version { $version }
settings-credits = What others made
settings-credits-own = torTalk is free under this licence or the other, as you like
settings-credits-others = Fonts and pictures
settings-credits-parts = Parts that others wrote

settings-network = Why do I see nobody?
settings-network-looking = Looking around
settings-network-again = Look again
settings-network-add = Add somebody by invite
settings-network-looked = What was looked at, just now
settings-network-people = { $count ->
    [one] You see one person
   *[other] You see { $count } people
}
settings-network-fine = Nothing on this computer or its network is in the way.
settings-network-nobody = Nobody else is here
settings-network-alone = Nothing is in the way. Whoever opens torTalk on this Wi-Fi appears by themselves.
settings-network-now = Right now
settings-network-friends = Contacts who are here
settings-network-no-friend = Nobody at the moment
settings-network-strangers = { $count ->
    [0] No other people are here
    [one] One more person is here
   *[other] { $count } more people are here
}
settings-network-relays = { $up } of { $all } can be reached
settings-network-carried = { $count ->
    [0] You carry nothing for others
    [one] You carry one message for others
   *[other] You carry { $count } messages for others
}
settings-network-waiting = { $count ->
    [0] All of yours are on their way or there.
    [one] One of yours is only on this computer yet.
   *[other] { $count } of yours are only on this computer yet.
}
