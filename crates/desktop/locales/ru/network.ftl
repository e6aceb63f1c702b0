# Routes and network problems. Translated by a language model.

settings-way-none = Нет разрешённого маршрута
settings-relay-private-address = Находится в локальной сети, недоступной через Tor. Отметьте эту сеть как доверенную или используйте релей в интернете.
settings-relay-captive-portal = Похоже, эта сеть требует входа. Войдите через браузер.
doctor-captive-portal =
    Эта сеть перенаправляет веб-трафик на { $page } — вероятно, это страница входа
    Войдите через браузер.
doctor-portal-unknown =
    Сеть, требующая входа, тоже блокирует Tor, а с включённой защитой torTalk не может это проверить
    Если у этой сети есть страница входа, сначала войдите через браузер.
