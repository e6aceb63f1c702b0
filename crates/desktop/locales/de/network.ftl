# Routes and network problems. Translated by a language model.

settings-way-none = Keine Route ist erlaubt
settings-relay-private-address = Liegt in einem lokalen Netzwerk, das Tor nicht erreicht. Vertraue diesem Netzwerk oder verwende ein Relay im Internet.
