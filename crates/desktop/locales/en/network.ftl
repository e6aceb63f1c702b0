# Routes and network problems.

settings-way-none = No route is allowed
settings-relay-private-address = This relay is on a local network, which Tor cannot reach. Trust that network, or use a relay on the internet. On a trusted network, name it by its IP address.
settings-relay-captive-portal = This network seems to require a login. Log in with a web browser.
doctor-captive-portal =
    This network redirects web traffic to { $page }, probably its login page
    Log in with a web browser.
doctor-portal-unknown =
    A network that requires a login also blocks Tor, and with Safety on torTalk cannot check for that
    If this network has a login page, log in with a web browser first.
