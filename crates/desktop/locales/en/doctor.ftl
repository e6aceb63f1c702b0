# Results on the "Network diagnostics" page. The first line of a message states the result; the
# optional second line says what to do. Ids follow the finding ids of `tortalk doctor`.
# $error is a technical detail in English. $off_ms is a formatted duration, such as "5 minutes".

doctor-node-silent =
    torTalk is not responding
    Check whether this computer or its disk is overloaded.
doctor-node-fails =
    Could not get torTalk's status
    { $error }
doctor-node-runs = torTalk is running
doctor-node-older =
    An older version of torTalk is running in the background, so some checks were skipped
    Quit it, then restart this app.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = New messages can be saved
doctor-store-fails =
    New messages cannot be saved
    { $error }
doctor-messages-readable = The message database can be opened
doctor-messages-fail =
    The message database cannot be opened
    { $error }
doctor-folder-closed = Only you can access your profile folder
doctor-folder-open =
    Other users of this computer can access your profile folder
    To restrict access, run: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    An earlier copy of your chats in { $folder } opens without a passphrase.
    Delete that folder if you no longer need it.
doctor-copy-with-own-passphrase =
    An earlier copy of your chats in { $folder } opens with the passphrase it had then.
    Delete that folder if you no longer need it.
doctor-disk-full =
    Only { $free_mib } MiB of disk space left
    Free up some space.
doctor-disk-free = { $free_mib } MiB of disk space available
doctor-disk-unknown = Could not determine the free disk space
doctor-clock-long-ago =
    The system clock is set to { $time }, which is far in the past
    Set the correct date and time.
doctor-clock-behind-stored =
    The system clock is { $off_ms } behind the latest saved data
    Check the date and time.
doctor-clock-certificate =
    The system clock is set to { $time }, when the certificate of { $url } is not valid
    Set the correct date and time.
doctor-clock-right = System clock: { $time }
doctor-clock-behind =
    The system clock is { $off_ms } behind { $count } other devices
    Set the correct date and time.
doctor-clock-ahead =
    The system clock is { $off_ms } ahead of { $count } other devices
    Set the correct date and time.
doctor-clock-behind-one =
    The system clock is { $off_ms } behind the clock of { $whose }
    Correct whichever clock is wrong.
doctor-clock-ahead-one =
    The system clock is { $off_ms } ahead of the clock of { $whose }
    Correct whichever clock is wrong.
doctor-clock-behind-carriers =
    The system clock is at least { $off_ms } behind the devices that carry for everyone
    They may drop your messages. Correct whichever clock is wrong.
doctor-clock-ahead-carriers =
    The system clock is at least { $off_ms } ahead of the devices that carry for everyone
    They may drop your messages. Correct whichever clock is wrong.
doctor-clock-of-ahead =
    The clock of { $whose } is { $off_ms } ahead
    Let them know, or check your own clock.
doctor-clock-of-behind =
    The clock of { $whose } is { $off_ms } behind
    Let them know, or check your own clock.
doctor-port-open = torTalk is listening on port { $port }
doctor-port-free = Port { $port } is available
doctor-port-in-use = Port { $port } is in use, so torTalk uses a different port
doctor-port-taken =
    Another app is using port { $port }
    Quit that app, or choose a different port in Settings.
doctor-port-unusable =
    torTalk cannot use port { $port }
    Choose a different port in Settings.
doctor-interfaces-unknown =
    Could not list the network interfaces
    { $error }
doctor-interface-missing =
    The network interface { $name } is not available
    Connect it, or choose a different one in Settings.
doctor-interfaces-used = Selected network interfaces: { $names }
doctor-interfaces-none =
    This computer is not connected to a network
    Any Wi-Fi will do, even a phone's hotspot without internet. Both of you join it. A network cable between two computers works too, without a router. A USB stick can carry messages and files between you.
doctor-interfaces-virtual =
    Only tunnels or virtual interfaces are connected ({ $names }), and torTalk skips those
    Connect to another network, or select the interface in Settings.
doctor-firewall-lets = Test connections from this computer to itself succeed
doctor-firewall-on =
    The firewall { $name } is on and may block incoming connections
    To allow torTalk, run: { $command }
doctor-firewall-blocks =
    This computer's firewall blocks port { $port }
    Allow incoming connections on TCP port { $port }.
doctor-firewall-keeps-in =
    This computer's firewall blocks outgoing connections to { $address }
    Allow outgoing TCP connections.
doctor-hidden = Your visibility is set to Nobody
doctor-discovery-off = Discovery is off: torTalk connects only to the addresses in Settings
doctor-multicast-works = This computer receives its own test beacons
doctor-multicast-partial = Automatic discovery works on { $interface }, but not from the address { $address }
doctor-multicast-blocked =
    This computer's firewall blocks discovery of people nearby
    Allow incoming and outgoing traffic on UDP port { $port }.
doctor-multicast-unsent =
    Automatic discovery does not work on { $interface }
    Add contacts by invite, or enter their IP addresses in Settings.
doctor-multicast-unheard =
    Another app is blocking discovery of people nearby
    Check which app is using UDP port { $port }.
doctor-multicast-lost =
    { $address } is connected, but automatic discovery finds nobody
    Either this network blocks discovery, or the others are hidden. Enter their IP addresses in Settings.
doctor-neighbour-refuses = { $address } was discovered, but does not accept connections on port { $port }
doctor-neighbour-blocked =
    { $address } responds, but a firewall on that device or this one blocks port { $port }
    Allow incoming TCP port { $port } on that device, and outgoing TCP on this one.
doctor-neighbours-silent =
    torTalk was found at { $addresses } but does not respond, although other devices do
    A firewall on those devices may be blocking all connections.
doctor-neighbours-apart =
    This network isolates devices from each other, or their firewalls block all connections
    torTalk was found at { $addresses } but does not respond. Use another network, such as a phone hotspot, or a relay.
doctor-neighbours-none =
    No devices found: nobody is nearby, they are hidden or have Safety on, or this network blocks discovery
    You can enter a device's IP address in Settings.
doctor-neighbours-here = Discovered: { $heard } · connected: { $linked }
doctor-neighbours-loopback = Your network settings turn off discovery on this network, so people nearby are not found
doctor-relays-unknown = The status of your relays is unknown
doctor-safety-on = Safety is on: nothing outside the local network can be reached
doctor-tor-clock-ahead =
    The system clock is { $off_ms } ahead, and Tor needs the correct time
    Set the correct date and time.
doctor-tor-clock-behind =
    The system clock is { $off_ms } behind, and Tor needs the correct time
    Set the correct date and time.
doctor-tor-clock =
    The system clock is wrong, and Tor needs the correct time
    Set the correct date and time.
doctor-tor-no-network =
    Tor has no route to the internet
    Connect this computer to a network that has internet access. { view-no-internet-advice }
doctor-tor-blocked =
    Cannot connect to Tor, possibly because this network blocks it
    Get bridges at { $bridges } and add them on the Safety page. If you already use bridges, try others.
doctor-tor-transport =
    Your bridges need a program that is missing: { $name }
    Install it: { $command }
doctor-tor-transport-unknown =
    Your bridges need a program that is missing
    Install the pluggable transport for { $name }.
doctor-tor-missing-here =
    Tor is not installed
    Download it from { $page }
doctor-tor-other-program =
    The program listening at { $socks } is not Tor
    Quit that program and start Tor.
doctor-tor-silent =
    Tor is not responding at { $socks }
    Start Tor.
doctor-tor-system-silent =
    The system's Tor is not running
    Start it. This system does not allow torTalk to start its own Tor.
doctor-tor-unproved =
    No connection through Tor at { $socks } has succeeded yet, and Tor does not report its status
    Add a relay, or give torTalk access to Tor's control port.
doctor-tor-fails =
    Tor is not making progress
    { $error }
doctor-tor-folder =
    Another program is using this profile's Tor instance
    Quit that program.
doctor-tor-settings =
    Tor cannot be used with the current settings
    { $error }
doctor-tor-unknown = Tor is not working
doctor-tor-works = Tor is connected
doctor-tor-starting = Connecting to Tor: { $percent } %
doctor-network-not-trusted =
    Safety is on, so discovery is off on { $interface }
    Trust this network if it is yours or a friend's.
doctor-local-relay =
    { $url } is on a local network, which Tor cannot reach
    Trust that network, or use a relay on the internet. On a trusted network, name it by its IP address.
doctor-tor-missing =
    Tor is not installed
    Install it: { $command }
doctor-setting-unusable =
    A setting cannot be used
    { $error }
doctor-setting-unused =
    A setting has no effect
    { $error }
doctor-settings-restart =
    Changed settings are not in use yet
    Restart torTalk to apply them.
doctor-settings-unsaved =
    A changed setting cannot be saved yet
    It is undone if torTalk stops or is locked before then, even if it is Safety.
doctor-settings-wrong =
    The settings file contains an error
    { $error }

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
