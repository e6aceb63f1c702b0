# Direct links through NATs.

direct-title = Direct link
direct-consent = Allow a direct link
direct-reveals = { $name } will see your IP address and approximate location.
direct-never = Never
direct-ask = Ask
direct-always = Always
direct-always-means = With “Always”, torTalk accepts this contact's requests, and starts a link by itself for a file over 16 MiB.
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

## The line below the contact's name

## A contact's request, in the chat list and in a notification

direct-preview-lead = Request:
direct-preview = direct link
direct-asks = Asks for a direct link
direct-asks-anonymous = A contact asks for a direct link

## Findings of `doctor`

doctor-direct-up = A direct link to { $name } is up
doctor-direct-no-server =
    No direct link to { $name }
    No STUN server has seen a public address of yours. Ask your relay's operator to enable STUN, or set network.stun in settings.toml. A server in your own private network does not help.
doctor-direct-udp-blocked =
    No direct link to { $name }
    No STUN server replied. This network, or the server's firewall, blocks UDP.
doctor-direct-peer-no-address =
    No direct link to { $name }
    No STUN server has seen a public address of theirs, or they cannot use UDP.
doctor-direct-symmetric =
    No direct link to { $name }
    You are behind a symmetric NAT, as is common on mobile and company networks. Try another network.
doctor-direct-peer-symmetric =
    No direct link to { $name }
    They are behind a symmetric NAT. They could try another network.
doctor-direct-no-path =
    No direct link to { $name }
    A router or firewall between you dropped the probes.
