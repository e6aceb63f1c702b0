# Routes and network problems. Translated by a language model.

settings-way-none = No se permite ninguna ruta
settings-relay-private-address = Está en una red local, adonde Tor no llega. Confía en esa red o usa un relé de internet.
