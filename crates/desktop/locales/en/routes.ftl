# Tor invites and missing routes.

routes-tor = Use Tor for people who are far away
routes-tor-means = Talk without a server. Without a relay, both of you must be online at once. This does not hide you: people nearby still see you, your network sees that you use Tor, and contacts see when you are online.
routes-use-tor = Use Tor
routes-no-tor = Do not use Tor
routes-use-relay = Add a relay instead
routes-invite = Invite someone far away
routes-invite-means = Copied. Send it to them and keep torTalk open. Anyone with it can see when you are online.
routes-invite-online = Online through Tor. Expires: { $time }
routes-invite-offline = Not online at the moment. Expires: { $time }
routes-open-invite = Open invite
routes-close-invite = Close this invite
routes-found = This invite works through Tor. Both of you must be online at once.
routes-found-expired = This invite has expired and no longer works through Tor. Ask for a new one, or send yours.
routes-last-relay = This is your last relay. People who are far away will reach you only through mutual contacts, or through Tor while both of you are online.
routes-own-addresses = Your addresses
routes-crowded = This network is crowded, so some people may be missing. Their invites still work.
doctor-route-local-invite =
    The invite of { $name } works only on the same network or through a mutual contact.
    If they are far away, one of you chooses “Invite someone far away”.
doctor-route-invite-expired =
    The invite of { $name } has expired.
    Ask for a new one.
doctor-route-needs-tor =
    Reaching { $name } from afar needs Tor.
    Turn on “Use Tor for people who are far away” in Settings.
doctor-route-no-relay =
    { $name } is not nearby and has no relay, so messages wait for them or a mutual contact.
    To talk from afar, both turn on “Use Tor for people who are far away” in Settings.
doctor-route-tor-not-ready =
    Talking to { $name } from afar needs Tor, which is not connected.
    Keep torTalk open.
doctor-route-invite-silent =
    The invite of { $name } has not taken your request yet.
    Both of you must be online at once. If they have closed it, ask for a new one.
doctor-route-offline =
    { $name } is not connected through Tor.
    Without a relay, both of you must be online at once and use Tor.
doctor-route-no-way-back =
    Answers from { $name } cannot reach you from afar, because you have no relay.
    Add one, or both turn on “Use Tor for people who are far away” in Settings.
doctor-route-invisible =
    { $name } has no relay, and you make no connections while nobody can see you.
    Change your visibility in Settings.
doctor-route-no-address =
    { $name } is not nearby and has no usable relay or onion address.
    Ask for a new invite with Tor or a relay.
