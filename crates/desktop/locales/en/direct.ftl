# Direct links through NATs.

direct-title = Direct link
direct-consent = Allow a direct link
direct-reveals = { $name } will see your IP address and approximate location.
direct-never = Never
direct-ask = Ask
direct-always = Always
direct-always-means = With “Always”, torTalk accepts this contact's requests, and starts a link by itself for a file over 16 MiB or an answered call.
direct-allow-once = Allow once
direct-not-now = Not now
direct-decline = Decline this request
direct-decline-means = { $name } is not told, and can ask again.
direct-connect = Connect
direct-disconnect = Disconnect
direct-refused = A direct link cannot be started now.

## States

direct-idle = No direct link
direct-suggested = A large file may need a direct link, or be faster over one
direct-required = A file cannot go through the relay and needs a direct link
direct-asked = { $name } asks for a direct link
direct-waiting = Waiting for { $name } to respond
direct-connecting = Connecting…
direct-up = Connected over a direct link
direct-linked = Already connected another way, such as the local network
direct-unavailable = Not available
direct-failed = The last attempt failed
direct-unknown = Unknown state

## Causes of "Not available" and of a failure

direct-reason-safety = Safety is on, and a direct link would reveal your IP address.
direct-reason-offline = torTalk is running without a network.
direct-reason-never = You have chosen “Never”.
direct-reason-not-accepted = You and { $name } must have accepted each other.
direct-reason-old-version = { $name } uses an older torTalk or the web app, which have no direct links.
direct-reason-no-own-relay = A direct link is arranged through relays, and you have no working one. Add or check a relay in the settings.
direct-reason-no-peer-relay = A direct link is arranged through relays, and { $name } has none.
direct-reason-no-answer = { $name } did not respond in time. They may be offline, or may have declined.
direct-reason-no-path = No path was found between your networks.
direct-reason-busy = Too many other attempts were running. Try again.
direct-own-nat = Your network: { $nat }
direct-their-nat = { $name }'s network: { $nat }
direct-nat-none = public address, no NAT
direct-nat-cone = cone NAT, which usually allows direct links
direct-nat-symmetric = symmetric NAT, which often prevents direct links
direct-nat-no-response = no STUN server responded, so UDP is probably blocked
direct-nat-no-server = unknown, because no STUN server is set, or it saw only a private address
direct-nat-unknown = NAT of an unknown kind

## A contact's request, in the chat list and in a notification

direct-preview-lead = Request:
direct-preview = direct link
direct-asks = Asks for a direct link
direct-asks-anonymous = A contact asks for a direct link
