# What was looked at on this computer and in its network, for "Why do I see nobody?". The first
# line says what is so, a second one what to do. Each text is called after what the doctor has
# found; an $error is a sentence in English.

doctor-node-silent =
    torTalk does not answer
    See whether this computer or its disk is busy.
doctor-node-fails =
    torTalk does not say how it is
    { $error }
doctor-node-runs = torTalk is running
doctor-node-older =
    An older torTalk runs for this window, so not everything was looked at
    End it, and start this one anew.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = New messages can be stored
doctor-store-fails =
    New messages cannot be stored
    { $error }
doctor-messages-readable = torTalk can open your messages
doctor-messages-fail =
    torTalk cannot open your messages
    { $error }
doctor-folder-closed = Only you can look into the folder of your chats
doctor-folder-open =
    Others on this computer can look into the folder of your chats
    Close it to them: chmod 700 '{ $dir }'
doctor-disk-full =
    Only { $free_mib } MB are free on this disk
    Free some space.
doctor-disk-free = { $free_mib } MB are free on this disk
doctor-disk-unknown = It is not known how much is free on this disk
doctor-clock-long-ago =
    The clock says { $time }, which is long ago
    Set it right.
doctor-clock-behind-stored =
    The clock is { $off_ms } behind what was stored here
    See whether it is right.
doctor-clock-certificate =
    The clock says { $time }, and by that the certificate of { $url } does not hold
    Set it right.
doctor-clock-right = The clock says { $time }
doctor-clock-behind =
    The clock is { $off_ms } behind { $count } others
    Set it right.
doctor-clock-ahead =
    The clock is { $off_ms } ahead of { $count } others
    Set it right.
doctor-clock-behind-one =
    The clock is { $off_ms } behind the one of { $whose }
    Set right whichever is wrong.
doctor-clock-ahead-one =
    The clock is { $off_ms } ahead of the one of { $whose }
    Set right whichever is wrong.
doctor-clock-of-ahead =
    The clock of { $whose } is { $off_ms } ahead
    Tell them, or see whether yours is right.
doctor-clock-of-behind =
    The clock of { $whose } is { $off_ms } behind
    Tell them, or see whether yours is right.
doctor-port-open = torTalk waits for others on port { $port }
doctor-port-free = Port { $port } is free
doctor-port-in-use = Port { $port } is in use, so torTalk takes another one
doctor-port-taken =
    Another program uses port { $port }
    End it, or choose another port in the settings.
doctor-port-unusable =
    torTalk cannot use port { $port }
    Choose another one in the settings.
doctor-interfaces-unknown =
    The networks of this computer cannot be listed
    { $error }
doctor-interface-missing =
    The network { $name } is not there
    Connect it, or choose another one in the settings.
doctor-interfaces-used = Networks in use: { $names }
doctor-interfaces-none =
    This computer is on no network
    Connect it to one.
doctor-interfaces-virtual =
    This computer is on no network but { $names }, which is left out as a tunnel or a virtual one
    Connect it to another one, or choose that one in the settings.
doctor-firewall-lets = Connections of this computer with itself come through
doctor-firewall-on =
    { $name } on this computer lets in only what it was told to
    So that others get through, run: { $command }
doctor-firewall-blocks =
    This computer's own firewall blocks port { $port }
    Let TCP port { $port } in.
doctor-firewall-keeps-in =
    This computer's own firewall lets nothing out to { $address }
    Let TCP out.
doctor-hidden = You have chosen that nobody can see you
doctor-discovery-off = People are not looked for: only addresses from the settings are tried
doctor-multicast-works = Nothing on this computer keeps people from finding each other
doctor-multicast-blocked =
    This computer's own firewall keeps people from finding each other
    Let UDP port { $port } in and out.
doctor-multicast-unsent =
    People do not find each other by themselves on { $interface }
    Add them by invite, or enter their addresses in the settings.
doctor-multicast-unheard =
    Another program keeps people from finding each other
    See which one uses UDP port { $port }.
doctor-multicast-lost =
    { $address } is connected, but people do not find each other by themselves here
    Either this network keeps them from it, or they hide. Enter addresses of people in the settings.
doctor-neighbour-refuses = { $address } was heard, but does not answer on port { $port }
doctor-neighbour-blocked =
    { $address } answers, but not on port { $port }: a firewall there or here is in the way
    Let TCP port { $port } in there, and TCP out here.
doctor-neighbours-silent =
    { $addresses } can be heard and not reached, while others can
    Perhaps a firewall there blocks everything.
doctor-neighbours-apart =
    This network keeps devices apart, or their firewalls block everything
    { $addresses } can be heard and not reached. Use another network, for example a phone's hotspot, or a relay.
doctor-neighbours-none =
    Nobody is heard: nobody is here, or this network keeps people from finding each other
    You can enter the address of somebody in the settings.
doctor-neighbours-here = Heard: { $heard } · connected: { $linked }
doctor-relays-unknown = It is not known how it stands with your relays
doctor-safety-on = Safety is on: what is not on this Wi-Fi is not reached
doctor-tor-clock-ahead =
    The clock is { $off_ms } ahead, and Tor needs it right
    Set it right.
doctor-tor-clock-behind =
    The clock is { $off_ms } behind, and Tor needs it right
    Set it right.
doctor-tor-clock =
    The clock is wrong, and Tor needs it right
    Set it right.
doctor-tor-no-network =
    Tor finds no network
    Connect this computer to one.
doctor-tor-blocked =
    Tor is not reached from here, perhaps because this network blocks it
    Get bridges at { $bridges } and enter them below Safety.
doctor-tor-transport =
    A program is missing that your bridges need: { $name }
    Install it: { $command }
doctor-tor-transport-unknown =
    A program is missing that your bridges need
    Install the one for { $name }.
doctor-tor-missing-here =
    Tor is not on this computer
    Get it here: { $page }
doctor-tor-other-program =
    Another program stands where Tor should be, at { $socks }
    End it, and start Tor.
doctor-tor-silent =
    Tor does not answer at { $socks }
    Start it.
doctor-tor-unproved =
    Nothing was reached yet through the Tor at { $socks }, and it does not say whether it works
    Add a relay, or let torTalk use Tor's control port.
doctor-tor-fails =
    Tor does not get on
    { $error }
doctor-tor-folder =
    Another program uses the Tor of this torTalk
    End it.
doctor-tor-settings =
    Tor cannot be used as the settings say
    { $error }
doctor-tor-unknown = Tor does not work
doctor-tor-works = Tor works
doctor-tor-starting = Tor is getting ready: { $percent } %
doctor-network-not-trusted =
    Safety is on, so nobody is looked for on { $interface }
    Trust this network if it is yours or a friend's.
doctor-local-relay =
    { $url } is on some local network, where Tor does not lead
    Trust the network that it is on, or use a relay on the internet.
doctor-tor-missing =
    Tor is not on this computer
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
doctor-settings-wrong =
    There is a mistake in the file with the settings
    { $error }

# By how much a clock is wrong: two of these or more.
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

# Whose clock it is, where that is a relay without an address.
doctor-relay = a relay
