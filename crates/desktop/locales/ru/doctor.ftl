doctor-node-silent =
    torTalk не отвечает
    Посмотрите, не заняты ли этот компьютер или его диск.
doctor-node-fails =
    torTalk не сообщает о своём состоянии
    { $error }
doctor-node-runs = torTalk работает
doctor-node-older =
    Для этого окна работает более старый torTalk, поэтому проверено не всё
    Закройте его и запустите этот заново.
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
doctor-folder-closed = Только вы можете заглянуть в папку ваших чатов
doctor-folder-open =
    Другие люди на этом компьютере могут заглянуть в папку ваших чатов
    Закройте её от них: chmod 700 '{ $dir }'
doctor-disk-full =
    На этом диске свободно всего { $free_mib } МБ
    Освободите место.
doctor-disk-free = На этом диске свободно { $free_mib } МБ
doctor-disk-unknown = Неизвестно, сколько места свободно на этом диске
doctor-clock-long-ago =
    Часы показывают { $time }, а это было давно
    Поставьте их правильно.
doctor-clock-behind-stored =
    Часы отстают на { $off_ms } от того, что здесь сохранено
    Посмотрите, верно ли они идут.
doctor-clock-certificate =
    Часы показывают { $time }, и по ним сертификат { $url } не действует
    Поставьте их правильно.
doctor-clock-right = Часы показывают { $time }
doctor-clock-behind =
    Часы отстают на { $off_ms }. Сравнили с другими, их { $count }
    Поставьте их правильно.
doctor-clock-ahead =
    Часы спешат на { $off_ms }. Сравнили с другими, их { $count }
    Поставьте их правильно.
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
doctor-port-open = torTalk ждёт других на порту { $port }
doctor-port-free = Порт { $port } свободен
doctor-port-in-use = Порт { $port } занят, поэтому torTalk берёт другой
doctor-port-taken =
    Порт { $port } занят другой программой
    Закройте её или выберите в настройках другой порт.
doctor-port-unusable =
    torTalk не может использовать порт { $port }
    Выберите в настройках другой.
doctor-interfaces-unknown =
    Не удаётся посмотреть сети этого компьютера
    { $error }
doctor-interface-missing =
    Сети { $name } нет
    Подключите её или выберите другую в настройках.
doctor-interfaces-used = Используются сети: { $names }
doctor-interfaces-none =
    Этот компьютер не подключён ни к какой сети
    Подключите его к сети.
doctor-interfaces-virtual =
    Этот компьютер подключён только к { $names }, а это туннель или виртуальная сеть, и она пропускается
    Подключите его к другой сети или выберите эту в настройках.
doctor-firewall-lets = Соединения этого компьютера с самим собой проходят
doctor-firewall-on =
    { $name } на этом компьютере впускает только то, что ему разрешено
    Чтобы другие могли подключиться, выполните: { $command }
doctor-firewall-blocks =
    Брандмауэр этого компьютера закрывает порт { $port }
    Откройте TCP-порт { $port } для входящих.
doctor-firewall-keeps-in =
    Брандмауэр этого компьютера ничего не выпускает к { $address }
    Разрешите исходящие TCP-соединения.
doctor-hidden = Вы выбрали, чтобы вас никто не видел
doctor-discovery-off = Людей не ищут: пробуются только адреса из настроек
doctor-multicast-works = Ничто на этом компьютере не мешает людям находить друг друга
doctor-multicast-blocked =
    Брандмауэр этого компьютера мешает людям находить друг друга
    Откройте UDP-порт { $port } в обе стороны.
doctor-multicast-unsent =
    В { $interface } люди не находят друг друга сами
    Добавьте их по приглашению или впишите их адреса в настройках.
doctor-multicast-unheard =
    Другая программа мешает людям находить друг друга
    Посмотрите, какая занимает UDP-порт { $port }.
doctor-multicast-lost =
    { $address } на связи, но сами люди здесь друг друга не находят
    Либо мешает эта сеть, либо они скрываются. Впишите адреса людей в настройках.
doctor-neighbour-refuses = { $address } слышно, но порт { $port } не отвечает
doctor-neighbour-blocked =
    { $address } отвечает, но не на порту { $port }: мешает брандмауэр там или здесь
    Откройте там TCP-порт { $port } для входящих, а здесь разрешите исходящие TCP-соединения.
doctor-neighbours-silent =
    { $addresses } слышно, но связаться нельзя, хотя с другими можно
    Возможно, там всё закрывает брандмауэр.
doctor-neighbours-apart =
    Эта сеть не пускает устройства друг к другу, или их брандмауэры закрывают всё
    { $addresses } слышно, но связаться нельзя. Возьмите другую сеть, например точку доступа телефона, или релей.
doctor-neighbours-none =
    Никого не слышно: здесь никого нет, или эта сеть мешает людям находить друг друга
    Адрес человека можно вписать в настройках.
doctor-neighbours-here = Слышно: { $heard } · на связи: { $linked }
doctor-relays-unknown = Неизвестно, что с вашими релеями
doctor-safety-on = Защита включена: что не в этой сети Wi-Fi, то недоступно
doctor-tor-clock-ahead =
    Часы спешат на { $off_ms }, а Tor нужны точные
    Поставьте их правильно.
doctor-tor-clock-behind =
    Часы отстают на { $off_ms }, а Tor нужны точные
    Поставьте их правильно.
doctor-tor-clock =
    Часы идут неверно, а Tor нужны точные
    Поставьте их правильно.
doctor-tor-no-network =
    Tor не находит сети
    Подключите этот компьютер к какой-нибудь.
doctor-tor-blocked =
    Отсюда Tor недоступен, возможно, эта сеть его блокирует
    Возьмите мосты на { $bridges } и впишите их в разделе «Защита».
doctor-tor-transport =
    Нет программы, которая нужна вашим мостам: { $name }
    Установите её: { $command }
doctor-tor-transport-unknown =
    Нет программы, которая нужна вашим мостам
    Установите ту, что для { $name }.
doctor-tor-missing-here =
    На этом компьютере нет Tor
    Его можно взять здесь: { $page }
doctor-tor-other-program =
    Там, где должен быть Tor, другая программа: { $socks }
    Закройте её и запустите Tor.
doctor-tor-silent =
    Tor не отвечает по адресу { $socks }
    Запустите его.
doctor-tor-unproved =
    Через Tor по адресу { $socks } пока ни с чем не удалось связаться, а сам он не сообщает, работает ли
    Добавьте релей или разрешите torTalk пользоваться управляющим портом Tor.
doctor-tor-fails =
    Tor не может продолжить
    { $error }
doctor-tor-folder =
    Tor этого torTalk занят другой программой
    Закройте её.
doctor-tor-settings =
    С такими настройками Tor не работает
    { $error }
doctor-tor-unknown = Tor не работает
doctor-tor-works = Tor работает
doctor-tor-starting = Tor готовится: { $percent } %
doctor-network-not-trusted =
    Защита включена, поэтому в { $interface } никого не ищут
    Доверьтесь этой сети, если она ваша или ваших друзей.
doctor-local-relay =
    { $url } стоит в какой-то локальной сети, куда Tor не ведёт
    Доверьтесь сети, в которой он стоит, или возьмите релей в интернете.
doctor-tor-missing =
    На этом компьютере нет Tor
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
