doctor-node-silent =
    torTalk не отвечает
    Проверьте, не заняты ли этот компьютер или его диск.
doctor-node-fails =
    torTalk не сообщает о своём состоянии
    { $error }
doctor-node-runs = torTalk работает
doctor-node-older =
    В фоне работает старая версия torTalk, поэтому часть проверок пропущена
    Завершите её и перезапустите это приложение.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = Новые сообщения сохраняются
doctor-store-fails =
    Новые сообщения не сохраняются
    { $error }
doctor-messages-readable = torTalk может открыть ваши сообщения
doctor-messages-fail =
    torTalk не может открыть ваши сообщения
    { $error }
doctor-folder-closed = Доступ к папке профиля есть только у вас
doctor-folder-open =
    Другие пользователи этого компьютера имеют доступ к папке профиля
    Чтобы ограничить доступ, выполните: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    Прежняя копия ваших чатов в { $folder } открывается без пароля.
    Удалите эту папку, если она больше не нужна.
doctor-copy-with-own-passphrase =
    Прежняя копия ваших чатов в { $folder } открывается своим прежним паролем.
    Удалите эту папку, если она больше не нужна.
doctor-disk-full =
    На этом диске свободно всего { $free_mib } MiB
    Освободите место.
doctor-disk-free = На этом диске свободно { $free_mib } MiB
doctor-disk-unknown = Неизвестно, сколько места свободно на этом диске
doctor-clock-long-ago =
    Часы показывают { $time }, а это было давно
    Установите правильные дату и время.
doctor-clock-behind-stored =
    Часы отстают на { $off_ms } от того, что здесь сохранено
    Проверьте, верно ли они идут.
doctor-clock-certificate =
    Часы показывают { $time }, и по ним сертификат { $url } не действует
    Установите правильные дату и время.
doctor-clock-right = Часы показывают { $time }
doctor-clock-behind =
    Часы отстают на { $off_ms }. Сравнили с другими, их { $count }
    Установите правильные дату и время.
doctor-clock-ahead =
    Часы спешат на { $off_ms }. Сравнили с другими, их { $count }
    Установите правильные дату и время.
doctor-clock-behind-one =
    Часы отстают на { $off_ms } от часов { $whose }
    Поправьте те, что идут неверно.
doctor-clock-ahead-one =
    Часы спешат на { $off_ms } по сравнению с часами { $whose }
    Поправьте те, что идут неверно.
doctor-clock-of-ahead =
    Часы спешат на { $off_ms } у { $whose }
    Скажите об этом или посмотрите, верны ли ваши.
doctor-clock-of-behind =
    Часы отстают на { $off_ms } у { $whose }
    Скажите об этом или посмотрите, верны ли ваши.
doctor-port-open = torTalk слушает порт { $port }
doctor-port-free = Порт { $port } свободен
doctor-port-in-use = Порт { $port } занят, поэтому torTalk берёт другой
doctor-port-taken =
    Порт { $port } занят другой программой
    Закройте её или выберите в настройках другой порт.
doctor-port-unusable =
    torTalk не может использовать порт { $port }
    Выберите в настройках другой.
doctor-interfaces-unknown =
    Не удалось получить список сетевых интерфейсов
    { $error }
doctor-interface-missing =
    Сетевой интерфейс { $name } недоступен
    Подключите его или выберите другой в настройках.
doctor-interfaces-used = Выбранные сетевые интерфейсы: { $names }
doctor-interfaces-none =
    Этот компьютер не подключён ни к какой сети
    Подключите его к сети.
doctor-interfaces-virtual =
    Этот компьютер подключён только к { $names }, а это туннель или виртуальная сеть, и она пропускается
    Подключите его к другой сети или выберите эту в настройках.
doctor-firewall-lets = Соединения этого компьютера с самим собой проходят
doctor-firewall-on =
    Брандмауэр { $name } включён и может блокировать входящие соединения
    Чтобы разрешить torTalk, выполните: { $command }
doctor-firewall-blocks =
    Брандмауэр этого компьютера закрывает порт { $port }
    Откройте TCP-порт { $port } для входящих.
doctor-firewall-keeps-in =
    Брандмауэр этого компьютера блокирует исходящие соединения с { $address }
    Разрешите исходящие TCP-соединения.
doctor-hidden = Для видимости выбрано «Никто»
doctor-discovery-off = Обнаружение выключено: torTalk подключается только к адресам из настроек
doctor-multicast-works = Этот компьютер принимает собственные тестовые маяки
doctor-multicast-partial = Автоматическое обнаружение работает на { $interface }, но не с адреса { $address }
doctor-multicast-blocked =
    Брандмауэр этого компьютера блокирует обнаружение людей рядом
    Разрешите входящий и исходящий трафик на UDP-порту { $port }.
doctor-multicast-unsent =
    Автоматическое обнаружение не работает на { $interface }
    Добавьте контакты по приглашению или укажите их IP-адреса в настройках.
doctor-multicast-unheard =
    Другая программа блокирует обнаружение людей рядом
    Проверьте, какая программа занимает UDP-порт { $port }.
doctor-multicast-lost =
    { $address } на связи, но автоматическое обнаружение никого не находит
    Либо его блокирует сеть, либо другие скрыты. Укажите их IP-адреса в настройках.
doctor-neighbour-refuses = Устройство { $address } обнаружено, но не принимает соединения на порту { $port }
doctor-neighbour-blocked =
    { $address } отвечает, но не на порту { $port }: мешает брандмауэр там или здесь
    Откройте там TCP-порт { $port } для входящих, а здесь разрешите исходящие TCP-соединения.
doctor-neighbours-silent =
    Обнаружены, но недоступны: { $addresses }. Другие устройства доступны
    Возможно, их брандмауэр блокирует все соединения.
doctor-neighbours-apart =
    Эта сеть изолирует устройства друг от друга, или их брандмауэры блокируют все соединения
    Обнаружены, но недоступны: { $addresses }. Используйте другую сеть, например точку доступа телефона, или релей.
doctor-neighbours-none =
    Устройства не найдены: рядом никого нет, они скрыты или включили Защиту, или сеть блокирует обнаружение
    IP-адрес устройства можно указать в настройках.
doctor-neighbours-here = Обнаружено: { $heard } · подключено: { $linked }
doctor-neighbours-loopback = Ваши сетевые настройки отключают обнаружение в этой сети, поэтому люди рядом не будут найдены
doctor-relays-unknown = Состояние ваших релеев неизвестно
doctor-safety-on = Защита включена: всё за пределами локальной сети недоступно
doctor-tor-clock-ahead =
    Часы спешат на { $off_ms }, а для Tor нужно точное время
    Установите правильные дату и время.
doctor-tor-clock-behind =
    Часы отстают на { $off_ms }, а для Tor нужно точное время
    Установите правильные дату и время.
doctor-tor-clock =
    Часы идут неверно, а для Tor нужно точное время
    Установите правильные дату и время.
doctor-tor-no-network =
    У Tor нет выхода в интернет
    Подключите этот компьютер к сети с доступом в интернет.
doctor-tor-blocked =
    Отсюда Tor недоступен, возможно, эта сеть его блокирует
    Возьмите мосты на { $bridges } и впишите их в разделе «Защита». Если мосты уже указаны, попробуйте другие.
doctor-tor-transport =
    Нет программы, которая нужна вашим мостам: { $name }
    Установите её: { $command }
doctor-tor-transport-unknown =
    Нет программы, которая нужна вашим мостам
    Установите ту, что для { $name }.
doctor-tor-missing-here =
    Tor не установлен
    Его можно взять здесь: { $page }
doctor-tor-other-program =
    Программа по адресу { $socks } — не Tor
    Закройте её и запустите Tor.
doctor-tor-silent =
    Tor не отвечает по адресу { $socks }
    Запустите его.
doctor-tor-system-silent =
    Системный Tor не запущен
    Запустите его. В этой системе torTalk не может запускать собственный Tor.
doctor-tor-unproved =
    Через Tor по адресу { $socks } пока ни с чем не удалось связаться, а сам он не сообщает, работает ли
    Добавьте релей или разрешите torTalk пользоваться управляющим портом Tor.
doctor-tor-fails =
    Tor не может продолжить
    { $error }
doctor-tor-folder =
    Экземпляр Tor этого профиля занят другой программой
    Закройте её.
doctor-tor-settings =
    С такими настройками Tor не работает
    { $error }
doctor-tor-unknown = Tor не работает
doctor-tor-works = Tor подключён
doctor-tor-starting = Подключение к Tor: { $percent } %
doctor-network-not-trusted =
    Защита включена, поэтому обнаружение на { $interface } выключено
    Отметьте эту сеть как доверенную, если она ваша или ваших друзей.
doctor-local-relay =
    { $url } находится в локальной сети, недоступной через Tor
    Отметьте эту сеть как доверенную или используйте релей в интернете. В доверенной сети указывайте его по IP-адресу.
doctor-tor-missing =
    Tor не установлен
    Установите его: { $command }
doctor-setting-unusable =
    Одну из настроек нельзя использовать
    { $error }
doctor-setting-unused =
    Одна из настроек не действует
    { $error }
doctor-settings-restart =
    Изменённые настройки ещё не применены
    Перезапустите torTalk, чтобы применить их.
doctor-settings-unsaved =
    Изменённую настройку пока не удаётся сохранить
    Она сбросится, если до этого torTalk остановится или будет заблокирован, даже если это Защита.
doctor-settings-wrong =
    В файле настроек есть ошибка
    { $error }

doctor-minutes = { $count ->
    [one] { $count } минуту
    [few] { $count } минуты
    [many] { $count } минут
   *[other] { $count } минуты
}
doctor-hours = { $count ->
    [one] { $count } час
    [few] { $count } часа
    [many] { $count } часов
   *[other] { $count } часа
}
doctor-days = { $count ->
    [one] { $count } день
    [few] { $count } дня
    [many] { $count } дней
   *[other] { $count } дня
}

doctor-relay = релея
