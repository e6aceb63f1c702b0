# The states of relays, and the findings of `doctor`.
# The attributes are for the CLI, and are not translated.

## Relays
## `.cli` follows the relay's address.

relay-up = Connected
    .cli = is up
relay-captive-portal = This network seems to require a login. Log in with a web browser.
    .cli = is unreachable, and this network seems to require a login: log in with a web browser
relay-connecting = Connecting…
    .cli = is connecting
relay-private-address = This relay is on a local network, which Tor cannot reach. Trust that network, or use a relay on the internet. On a trusted network, name it by its IP address.
    .cli = is on a local network, which Tor cannot reach: trust that network and name the relay by its IP address, or use a relay on the internet
relay-other-key = The relay's key has changed. If its operator confirms that, remove the relay and add it again.
    .cli = has a different key from the one on record: if its operator confirms the change, remove the relay and add it again
relay-no-relay = The server at this address is not a relay
    .cli = is not a compatible relay, or does not serve this host name: check its address, and check for updates
relay-not-private = Not used, because the connection is not secure
    .cli = has no valid TLS certificate: nothing was sent; ask the operator
relay-no-tor = Reachable only through Tor, which is not connected
    .cli = needs Tor, which is not working: nothing was sent
relay-safety = Not used while Safety is on, because it has no valid certificate
    .cli = is not used while Safety is on, because it { $cause }
relay-full = This relay is full. Use another one, or contact its operator
    .cli = is not accepting new users, so it cannot store messages for you: use another relay, or ask its operator
relay-refused = Connection refused: no relay is running at this address
    .cli = { relay-unreachable.cli }
relay-silent = Not responding
    .cli = is unreachable{ $cause }: check the internet connection, and then the relay and its address; without internet, use `tortalk carry on` or `tortalk bundle FOLDER`
relay-no-way = Not reachable from this network
    .cli = { relay-silent.cli }
relay-no-address = Address not found. Check the spelling.
    .cli = { relay-silent.cli }
relay-not-dialled = Reachable only through Tor. Turn on “Use Tor for people who are far away” in Settings
    .cli = is reachable only through Tor, which `tortalk tor on` allows
relay-standby = On standby: another address of the same relay is in use
    .cli = is on standby: another address of the same relay is in use
relay-unreachable = Not reachable
    .cli = is unreachable{ $cause }: check that it is running and that its address is correct
relay-address-limit = Too many people use this relay from your IP address. Wait, or contact its operator
    .cli = has too many users from your IP address: wait, or ask its operator to exempt your network
relay-overloaded = This relay is overloaded. Wait, or use another one
    .cli = is overloaded: wait, or use another relay
relay-invite-required = This relay needs an invite code from its operator. Add it again as address#code
    .cli = needs an invite code from its operator: add the relay again as URL#CODE
relay-invite-invalid = The invite code is mistyped, revoked or used up. Ask the operator for a new one
    .cli = does not accept your invite code, which is mistyped, revoked or used up: ask its operator, and add the relay again as URL#CODE
relay-closed = This relay is closed to new users. Use another one, or contact its operator
    .cli = is closed to new mailboxes: use another relay, or ask its operator
relay-clock = Its certificate cannot be checked because this computer's clock is wrong. Set the correct date and time.
    .cli = has a certificate that appears invalid because the system clock is wrong: correct the clock
relay-no-authorities = This computer has no trusted root certificates. Install them (usually the ca-certificates package).
    .cli = cannot be verified because this computer trusts no certificate authority: install the CA certificates, usually the ca-certificates package
relay-expired = Its certificate has expired. If this computer's clock is correct, ask the operator to renew the certificate.
    .cli = has an expired certificate: check the system clock; if it is correct, ask the operator to renew the certificate
relay-not-yet-valid = Its certificate is not valid yet. Ask the operator to check the relay's clock.
    .cli = has a certificate that is not valid yet: ask the operator to check the relay's clock
relay-other-name = Its certificate is for a different host name. Enter the address exactly as the operator gave it.
    .cli = has a certificate for a different host name: enter its address exactly as the operator gave it
relay-unknown-issuer = Its certificate is not from a trusted authority. Ask the operator for a trusted certificate or an onion address.
    .cli = has a certificate from an authority that this computer does not trust: ask the operator for a publicly trusted certificate or an onion address
relay-no-tls = It does not support encrypted connections. Check the address, or ask the operator for an onion address. To use it unencrypted, remove it and add it again with an http:// address.
    .cli = does not use TLS, so the connection could be intercepted: check the port, and ask the operator for a certificate or an onion address; on this computer, add it with http://
relay-other-tls = Its TLS version is too old. Ask the operator to update it.
    .cli = does not support HTTP/2 over TLS 1.3: ask the operator to enable it in the relay's front end
relay-in-the-clear = Not used, because http:// is not encrypted. Use https:// if the relay has a certificate.
    .cli = has an http:// address, so the connection could be intercepted: use https:// if it has a certificate, or ask its operator for an onion address
relay-unknown =
    .cli = is in a state that this version does not recognise

## Findings
## The first line of a message states the result; the optional second line says what to do. The CLI
## joins them with a colon. `.cli-remedy` replaces its second line, and `.cli` replaces both.
## $error is a technical detail in English. $off_ms is a formatted duration, such as "5 minutes".

doctor-node-silent =
    torTalk is not responding
    Check whether this computer or its disk is overloaded.
doctor-node-fails =
    Could not get torTalk's status
    { $error }
    .cli = { $error }
doctor-node-runs = torTalk is running
    .cli = running as process { $pid }
doctor-node-older =
    An older version of torTalk is running in the background, so some checks were skipped
    Quit it, then restart this app.
    .cli = an older version is running, so some checks were skipped: restart it
doctor-copies = { side-elsewhere }
    .cli = { $error }
doctor-copies-before = { side-elsewhere-before }
    .cli = { $error }
doctor-store-works = New messages can be saved
    .cli = writable
doctor-store-fails =
    New messages cannot be saved
    { $error }
    .cli = { $error }
doctor-messages-readable = The message database can be opened
    .cli = readable
doctor-messages-fail =
    The message database cannot be opened
    { $error }
    .cli = { $error }
doctor-folder-closed = Only you can access the profile folder
doctor-folder-open =
    Other users can access the profile folder
    To restrict access, run: chmod 700 '{ $dir }'
    .cli-remedy = chmod 700 '{ $dir }'
doctor-unprotected-copy =
    An earlier copy of your chats in { $folder } opens without a passphrase.
    Delete that folder if you no longer need it.
    .cli = a restore has left an earlier copy of your chats and keys in { $folder }, which opens without a passphrase: delete that folder if you no longer need it
doctor-copy-with-own-passphrase =
    An earlier copy of your chats in { $folder } opens with the passphrase it had then.
    Delete that folder if you no longer need it.
    .cli = a restore has left an earlier copy of your chats and keys in { $folder }, which opens with the passphrase that it had then: delete that folder if you no longer need it
doctor-disk-full =
    Only { $free_mib } MiB of disk space left
    Free up some space.
    .cli = the profile's disk is { $free_mib ->
        [0] full
       *[other] nearly full
    }, with only { $free_mib } MiB left: free some space
doctor-disk-free = { $free_mib } MiB of disk space available
    .cli = { $free_mib } MiB free
doctor-disk-unknown = Could not determine the free disk space
    .cli = cannot determine the free space ({ $error })
doctor-clock-long-ago =
    The system clock is far in the past ({ $time })
    Set the correct date and time.
    .cli-remedy = correct it
doctor-clock-behind-stored =
    The system clock is { $off_ms } behind the newest data in this profile
    Check the clock.
doctor-clock-certificate =
    The system clock is set to { $time }, when the certificate of { $url } is not valid
    Set the correct date and time.
    .cli = the certificate of relay { $url } is not valid according to the system clock: correct the clock
doctor-clock-right = System clock: { $time }
    .cli = { $others ->
        [0] { $time }; no one is connected to compare it with
        [1] { $time }; compared with 1 other clock
       *[other] { $time }; compared with { $others } other clocks
    }
doctor-clock-behind =
    The system clock is { $off_ms } behind { $count } other clocks
    Set the correct date and time.
    .cli-remedy = correct it
doctor-clock-ahead =
    The system clock is { $off_ms } ahead of { $count } other clocks
    Set the correct date and time.
    .cli-remedy = correct it
doctor-clock-behind-one =
    The system clock is { $off_ms } behind the clock of { $whose }
    Correct whichever clock is wrong.
    .cli = the system clock is { $off_ms } behind the clock of { $owner }: correct whichever is wrong
doctor-clock-ahead-one =
    The system clock is { $off_ms } ahead of the clock of { $whose }
    Correct whichever clock is wrong.
    .cli = the system clock is { $off_ms } ahead of the clock of { $owner }: correct whichever is wrong
doctor-clock-behind-carriers =
    The system clock is at least { $off_ms } behind the devices that carry for everyone, which may drop your messages
    Correct whichever clock is wrong.
doctor-clock-ahead-carriers =
    The system clock is at least { $off_ms } ahead of the devices that carry for everyone, which may drop your messages
    Correct whichever clock is wrong.
doctor-clock-of-ahead =
    The clock of { $whose } is { $off_ms } ahead
    Let them know, or check your own clock.
    .cli = the clock of { $owner } is { $off_ms } ahead of this computer's: tell them, or check your own clock
doctor-clock-of-behind =
    The clock of { $whose } is { $off_ms } behind
    Let them know, or check your own clock.
    .cli = the clock of { $owner } is { $off_ms } behind this computer's: tell them, or check your own clock
doctor-port-open = torTalk is listening on port { $port }
    .cli = { $port } is in use by torTalk
doctor-port-free = Port { $port } is available
    .cli = { $port } is free
doctor-port-in-use = Port { $port } is in use, so torTalk uses a different port
    .cli = { $port } is in use: torTalk will pick a free port
doctor-port-taken =
    Another app is using port { $port }
    Quit that app, or choose a different port in Settings.
    .cli = port { $port } is in use by { $by }: stop that program, or choose another `tcp_port` in settings.toml
doctor-port-unusable =
    torTalk cannot use port { $port }
    Choose a different port in Settings.
    .cli = cannot listen on port { $port } ({ $error }): choose another `tcp_port` in settings.toml
doctor-interfaces-unknown =
    Could not list the network interfaces
    { $error }
    .cli = cannot list the network interfaces ({ $error })
doctor-interface-missing =
    The network interface { $name } is not available
    Connect it, or choose a different one in Settings.
    .cli = interface `{ $name }` from settings.toml is not up: connect it or remove it from the list
doctor-interfaces-used = Selected network interfaces: { $names }
    .cli = { $names }
doctor-interfaces-modem = Connected by modem ({ $name }). People nearby are not looked for on it
doctor-interfaces-none =
    This computer is not connected to a network
    Any Wi-Fi will do, even a phone's hotspot without internet. Both of you join it. A network cable between two computers works too, without a router. A USB stick can carry messages and files between you.
    .cli-remedy = any Wi-Fi will do, even a phone's hotspot without internet, and so will a network cable between two computers; or carry messages on a USB stick with `tortalk bundle FOLDER`
doctor-interfaces-virtual =
    This computer is connected only through { $names }, and tunnels, bridges and virtual interfaces are skipped
    Connect to another network, or select the interface in Settings.
    .cli-remedy = connect to a network, or list them under `interfaces` in settings.toml
doctor-firewall-lets = Test connections from this computer to itself succeed
    .cli = this computer can connect to its own port
doctor-firewall-on =
    The firewall { $name } is on and may block incoming connections
    To allow torTalk, run: { $command }
    .cli = { $name } is active, so { $clients ->
        [phones] phones can join only if it allows TCP port { $port }
       *[peers] others can connect only if it allows TCP port { $port } and UDP port { $udp }
    }: `{ $command }`
doctor-firewall-blocks =
    This computer's firewall blocks port { $port }
    Allow incoming connections on TCP port { $port }.
    .cli = connections to { $address } on TCP port { $port } are { $outcome } by this computer's firewall: allow that port
doctor-firewall-keeps-in =
    This computer's firewall blocks connections to { $address }
    Allow outgoing TCP.
doctor-hidden = Your visibility is set to Nobody
    .cli = you are hidden: no one on this network can see you, and you cannot discover anyone
doctor-discovery-off = Discovery is off: torTalk connects only to the addresses in Settings
    .cli = beacons and mDNS are off: only known addresses are dialled
doctor-multicast-works = This computer receives its own beacons
doctor-multicast-partial = Automatic discovery works on { $interface }, but not from the address { $address }
    .cli = { $error }
doctor-multicast-blocked =
    This computer's firewall blocks discovery of people nearby
    Allow incoming and outgoing traffic on UDP port { $port }.
    .cli = multicast { $place } { $cause }; allow UDP port { $port } in both directions
doctor-multicast-unsent =
    Automatic discovery does not work on { $interface }
    Add contacts by invite, or enter their IP addresses in Settings.
    .cli = multicast { $place } cannot be sent ({ $error }): check that this network supports multicast
doctor-multicast-unheard =
    Another app is blocking discovery of people nearby
    Check which app is using UDP port { $port }.
    .cli = multicast { $place } cannot be received ({ $error }): check what else is using UDP port { $port }
doctor-multicast-lost =
    { $address } is connected, but automatic discovery finds nobody
    Either this network blocks discovery, or the others are hidden. Enter their IP addresses in Settings.
    .cli = { $address } is connected, but no beacons arrive on { $interface }: either this network drops multicast or that peer is hidden; add addresses with `tortalk peers add`
doctor-neighbour-refuses = { $address } was discovered, but does not accept connections on port { $port }
    .cli = { $address } sends beacons, but nothing is listening on its port { $port }
doctor-neighbour-blocked =
    { $address } responds, but a firewall on that device or this one blocks port { $port }
    Allow incoming TCP port { $port } on that device, and outgoing TCP on this one.
    .cli = { $address } responds, but not on TCP port { $port }: a firewall on either side is dropping the connection; allow that port on their side, and outgoing TCP on yours
doctor-neighbours-silent =
    torTalk was found at { $addresses } but does not respond, although other devices do
    A firewall on those devices may be blocking all connections.
    .cli = only beacons arrive from { $addresses }, although other peers are reachable: a firewall on their side may be dropping all traffic
doctor-neighbours-apart =
    This network isolates devices from each other, or their firewalls block all connections
    torTalk was found at { $addresses } but does not respond. Use another network, such as a phone hotspot, or a relay.
    .cli = beacons from { $addresses } arrive on { $interface }, but no other traffic gets through: either this network uses client isolation or firewalls drop everything; use another network or a relay
doctor-neighbours-none =
    No devices found: nobody is nearby, they are hidden or have Safety on, or this network blocks discovery
    You can enter a device's IP address in Settings.
    .cli = no beacons received: either no one is nearby or this network drops multicast; you can add addresses with `tortalk peers add`
doctor-neighbours-here = Discovered: { $heard } · connected: { $linked }
    .cli = { $heard } discovered, { $linked } connected ({ $dialled } outgoing)
doctor-neighbours-loopback = Your network settings turn off discovery on this network, so people nearby are not found
    .cli = no beacons received: only the loopback interface is selected, so other computers are not discovered; see `interfaces` in settings.toml
doctor-relays-unknown = The status of your relays is unknown
    .cli = relay status is available only while torTalk is running: `tortalk run`
doctor-safety-on = Safety is on: nothing outside this network is reachable
doctor-tor-clock-ahead =
    The system clock is { $off_ms } fast, and Tor needs the correct time
    Set the correct date and time.
    .cli-remedy = set the clock
doctor-tor-clock-behind =
    The system clock is { $off_ms } slow, and Tor needs the correct time
    Set the correct date and time.
    .cli-remedy = set the clock
doctor-tor-clock =
    The system clock is wrong, and Tor needs the correct time
    Set the correct date and time.
    .cli-remedy = set the clock
doctor-tor-no-network =
    Tor has no route to the internet
    Connect this computer to a network that has internet access. { view-no-internet-advice }
    .cli-remedy = connect this computer to a network that has internet access; without one, reach people nearby with `tortalk safety trust INTERFACE` if Safety is on, and others with `tortalk bundle FOLDER`
doctor-tor-blocked =
    Cannot connect to Tor, possibly because this network blocks it
    Get bridges at { $bridges } and add them on the Safety page. If you already use bridges, try others.
    .cli = Tor cannot connect, possibly because this network blocks it: get bridges from { $bridges } (other ones, if you use some already), add them to `bridges` under [tor] in settings.toml, and restart torTalk
doctor-tor-transport =
    Your bridges need the { $name } transport program, which is missing or failing
    Install it: { $command }
    .cli-remedy = `{ $command }`
doctor-tor-transport-unknown =
    Your bridges need a program that is missing
    Install the pluggable transport for { $name }.
    .cli = your bridges need the { $name } transport program, which is missing or failing: install it, add it to `transports` under [tor] in settings.toml, and restart torTalk
doctor-tor-missing-here =
    Tor is not installed
    Download it from { $page }
doctor-tor-other-program =
    The program listening at { $socks } is not Tor
    Quit that program and start Tor.
    .cli = { $by } is listening at { $socks } instead of Tor: stop it, or set `tor_socks` under [server] in settings.toml to Tor's address and restart torTalk
doctor-tor-silent =
    Tor is not responding at { $socks }
    Start Tor.
    .cli = nothing is listening at { $socks }, the Tor address in settings.toml: start Tor there, or remove `tor_socks` and restart torTalk
doctor-tor-system-silent =
    The system's Tor is not running
    Start it. This system does not allow torTalk to start its own Tor.
    .cli = the system's Tor is not running, and torTalk may not start its own here (Tails, or TOR_SKIP_LAUNCH=1): start the system's Tor
doctor-tor-unproved =
    No connection through the Tor at { $socks } has succeeded yet, and its status is unknown
    Add a relay, or give torTalk access to Tor's control port.
    .cli-remedy = add a relay, or give torTalk its control port (`control` under [tor] in settings.toml) and restart torTalk
doctor-tor-fails =
    Tor is not making progress
    { $error }
    .cli = Tor is not making progress; it reports: { $error }
doctor-tor-folder =
    Another program is using this profile's Tor instance
    Quit that program.
    .cli = another program is using this profile's Tor: stop it
doctor-tor-too-old =
    Tor { $version } is too old
    Get version 0.4.6 or later from { $page }
doctor-tor-settings =
    Tor cannot be used with the current settings
    { $error }
    .cli = { $error }
doctor-tor-unknown = Tor is not working
    .cli = Tor is not working, and this version cannot tell why: update torTalk
doctor-tor-works = Tor is connected
    .cli = working, { $how }
doctor-tor-starting = Connecting to Tor: { $percent } %
    .cli = starting, { $percent } %: no traffic goes through it until it is ready
doctor-network-not-trusted =
    Safety is on, so discovery is disabled on { $interface }
    Trust this network if it is yours or a friend's.
    .cli-remedy = if you trust this network, run `tortalk safety trust { $interface }`
doctor-moved-relay =
    Your relay { $url } says that it is moving to { $new }
    Add the new address, so that messages keep arriving.
    .cli = relay { $url } { $advice }
doctor-local-relay =
    { $url } is on a local network, which Tor cannot reach
    Trust that network, or use a relay on the internet. On a trusted network, name it by its IP address.
    .cli = relay { $url } is on a local network, which Tor cannot reach: trust that network and name the relay by its IP address, or use a relay on the internet
doctor-tor-missing =
    Tor is not installed
    Install it: { $command }
    .cli-remedy = `{ $command }`
doctor-setting-unusable =
    A setting cannot be used
    { $error }
    .cli = { $error }
doctor-setting-unused =
    A setting has no effect
    { $error }
    .cli = { $error }
doctor-settings-restart =
    Changed settings are not in use yet
    Restart torTalk to apply them.
    .cli = settings.toml differs from the settings in use: restart torTalk to apply it
doctor-settings-unsaved =
    A changed setting cannot be saved yet
    It is undone if torTalk stops or is locked before then, even if it is Safety.
    .cli = a changed setting cannot be saved yet, and is undone if torTalk stops before then
doctor-settings-wrong =
    The settings file contains an error
    { $error }
    .cli = { $error }
doctor-captive-portal =
    This network redirects web traffic to { $page }, probably its login page
    Log in with a web browser.
doctor-portal-unknown =
    A network that requires a login also blocks Tor, and with Safety on torTalk cannot check for that
    If this one has a login page, log in with a web browser first.
doctor-errands-offer =
    None of your relays can be reached
    If a neighbour has internet and shares it, your messages can go through them. Switch on sending through neighbours in Settings.
    .cli-remedy = if a neighbour has internet and shares it, your messages can go through them: see `tortalk neighbours`
doctor-errands-answered = A relay has answered through neighbours in the last three days
doctor-errands-unanswered =
    No answer has come back through neighbours yet
    Somebody whom carriers or a USB stick can reach has to share their internet, and the relay needs a current version.
doctor-errands-old-relay =
    The relay { $url } is too old to be reached through neighbours
    Ask its operator to update it while you are still online.
doctor-uplink-on = You share your internet with neighbours
doctor-uplink-no-tor =
    Your neighbours' messages wait, because Tor does not work
    Get Tor to connect, or list the relays that may be dialled without it in Settings.
    .cli-remedy = see `tortalk tor`, or list the relays that may be dialled without it: `tortalk uplink --relay HOST:PORT`
doctor-uplink-limited =
    Your neighbours' messages wait for the limit on sharing your internet
    They go out when it allows more, at the latest after midnight UTC.
doctor-uplink-unlisted =
    Neighbours ask for relays that are not on your list
    Those messages do not go out through you. Check the names and ports.
doctor-uplink-unreachable = You share your internet, but the last relay that was tried could not be used
doctor-phones-waiting =
    Phones cannot join
    { $error }
    .cli = { $error }
doctor-phones-reached = A phone has reached { $address }
doctor-phones-unreached =
    No phone has reached { $address } with this code yet
    If the page does not load, join the same Wi-Fi and allow TCP port { $port } in the firewall. Guest and public Wi-Fi often isolates devices. Then start a hotspot on this computer or on a phone, and join that with all of them.
    .cli-remedy = if the page does not load, join the same Wi-Fi and allow TCP port { $port } in the firewall. Guest and public Wi-Fi often isolates devices; then start a hotspot on this computer or on a phone, and join that with all of them
doctor-direct-up = A direct link to { $name } is up
doctor-direct-no-server =
    No direct link to { $name }
    No STUN server has seen a public address of yours. Ask your relay's operator to enable STUN, or set network.stun in settings.toml. A server in your own private network does not help.
    .cli = no direct link to { $name }, because no STUN server has seen a public address of yours: ask your relay's operator to enable STUN, or set `network.stun` to a server outside your private network
doctor-direct-udp-blocked =
    No direct link to { $name }, because no STUN server replied
    This network, or the server's firewall, blocks UDP.
doctor-direct-peer-no-address =
    No direct link to { $name }
    No STUN server has seen a public address of theirs, or they cannot use UDP.
    .cli = no direct link to { $name }, because no STUN server has seen a public address of theirs, or they cannot use UDP
doctor-direct-symmetric =
    No direct link to { $name }, because you are behind a symmetric NAT, as is common on mobile and company networks
    Try another network.
doctor-direct-peer-symmetric =
    No direct link to { $name }, because they are behind a symmetric NAT
    They could try another network.
doctor-direct-no-path =
    No direct link to { $name }
    A router or firewall between you dropped the probes.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
    .cli = { view-file-no-room } { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
    .cli = { view-file-no-room-here } { view-file-no-room-advice }

# Durations for $off_ms.
doctor-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
}
doctor-hours = { $count ->
    [one] { $count } hour
   *[other] { $count } hours
}
doctor-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
}

# Used as $whose for a relay whose address is unknown.
doctor-relay = a relay

## Findings that only the CLI shows, because the app has an open profile and a running node

doctor-node-off =
    .cli = torTalk is not running, so no messages can arrive: start it with `tortalk run`
doctor-profile-closed =
    .cli = { $dir }: permission denied: chmod 700 '{ $dir }'
doctor-profile-fails =
    .cli = { $error }
doctor-profile-in-use =
    .cli = { $who } has this profile open and is not responding: wait for it to exit, or stop it
doctor-profile-locked =
    .cli = not checked because it needs a passphrase
doctor-profile-no-folder =
    .cli = { $dir }: not a folder: specify the profile's folder
doctor-profile-of-another =
    .cli = { $dir }: this profile belongs to another user (uid { $user }): run this as that user, or choose another --profile
doctor-profile-opens =
    .cli = { $dir } can be opened
doctor-profile-out-of-reach =
    .cli = { $dir }: permission denied on a parent folder: run this as the profile's owner, or choose another --profile
