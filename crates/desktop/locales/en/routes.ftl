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
routes-own-addresses = Your addresses
