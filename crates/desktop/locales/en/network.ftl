# Routes and network problems.

settings-way-none = No route is allowed
settings-relay-private-address = On a local network, which Tor cannot reach. Trust that network, or use a relay on the internet.
