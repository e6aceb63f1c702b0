# Routes and network problems. Translated by a language model.

settings-way-none = 没有允许使用的线路
settings-relay-private-address = 位于 Tor 无法到达的本地网络。请信任该网络，或使用互联网上的中继。
