# Tor invites and missing routes.

routes-tor = Use Tor for people who are far away
routes-tor-means = Talk without a server. Without a relay, both of you must be online at once. This does not hide you: people nearby still see you, your network sees that you use Tor, and contacts see when you are online.
routes-further = Reach further…
routes-add-tor = Also use Tor…
routes-progress = { $line }, { $percent } %
routes-tor-title = Use Tor to reach further?
routes-tor-online = It needs no server, but you must both be online.
routes-tor-seen = Your network sees that you use Tor. Contacts and anyone with your invite see when you are online.
routes-tor-address = It does not hide your IP address. Safety does.
routes-blocked = Tor is blocked here
routes-relay-moves = Your relay { $old } says that it is moving to { $new }. Switch to the new address, so that messages keep arriving.
routes-relay-follow = Use the new address
routes-use-tor = Use Tor
routes-no-tor = Not now
routes-use-relay = Add a relay instead
routes-invite-means = Keep torTalk open until they answer. Anyone with this invite can see when you are online.
routes-invite-online = Online through Tor. Expires: { $time }
routes-invite-offline = Not online at the moment. Expires: { $time }
routes-open-invite = Invite through Tor
routes-close-invite = Close this invite
routes-found = This invite works through Tor. Both of you must be online at once.
routes-found-expired = This invite has expired and no longer works through Tor. Ask for a new one, or send yours.
routes-own-addresses = Your addresses
