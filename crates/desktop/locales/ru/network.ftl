# Routes and network problems. Translated by a language model.

settings-way-none = Нет разрешённого маршрута
settings-relay-private-address = Находится в локальной сети, недоступной через Tor. Отметьте эту сеть как доверенную или используйте релей в интернете.
