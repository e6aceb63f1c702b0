# model-translated

settings-save = Сохранить

settings-restart = Часть изменений заработает после перезапуска torTalk.
settings-restart-now = Перезапустить torTalk
settings-restart-other = torTalk для этого окна запущен другой программой. Часть изменений заработает, когда её перезапустят.

settings-name = Ваше имя
settings-name-means = Люди видят это имя и эти цвета
settings-name-long = Слишком длинно для имени
settings-name-letters = Здесь есть буква, которую никто не увидит
settings-no-name = Имени пока нет

settings-people = Люди
settings-visible = Кто видит меня здесь
settings-visible-also = скрыть спрятать невидимый приватность видимость
settings-visible-everyone = Все
settings-visible-contacts = Контакты
settings-visible-nobody = Никто
settings-visible-everyone-means = Все, у кого есть torTalk в этой сети Wi-Fi, видят ваше имя.
settings-visible-contacts-means = Кто вы, видят только контакты. Остальные могут видеть, что на этом компьютере работает torTalk.
settings-visible-nobody-means = Никто в этой сети Wi-Fi не находит вас, и вы никого не находите.
settings-visible-untrusted = Защита включена, а доверенных сетей здесь нет, поэтому сейчас вас никто рядом не видит.
settings-carry = Носить сообщения друзей
settings-carry-means = Они запечатаны, прочитать их вы не можете. { $count ->
    [0] Сейчас у вас с собой ни одного.
    [one] Сейчас у вас с собой { $count }.
    [few] Сейчас у вас с собой { $count }.
    [many] Сейчас у вас с собой { $count }.
   *[other] Сейчас у вас с собой { $count }.
}
settings-read = Отчёты о прочтении
settings-read-on = Контакты видят, что вы прочитали их сообщения.
settings-read-off = Контакты видят, что сообщение дошло, но не видят, что вы его прочитали.
settings-blocked = Заблокированные
settings-blocked-means = { $count ->
    [0] Никого
    [one] { $count } человек, чьи сообщения не приходят
    [few] { $count } человека, чьи сообщения не приходят
    [many] { $count } человек, чьи сообщения не приходят
   *[other] { $count } человека, чьи сообщения не приходят
}
settings-unblock = Разблокировать

settings-computer = Этот компьютер
settings-theme = Вид
settings-theme-also = тема цвета тёмная светлая ночь оформление
settings-theme-system = Как в системе
settings-theme-light = Светлый
settings-theme-dark = Тёмный
settings-animations = Анимация
settings-animations-also = движение эффекты меньше
settings-animations-system = Как в системе
settings-animations-on = Вкл.
settings-animations-off = Выкл.
settings-size = Размер
settings-size-also = масштаб крупнее мельче текст шрифт
settings-size-means = Можно и клавишами Ctrl + и Ctrl −.
settings-language = Язык
settings-language-system = Как в системе
settings-clock = Формат времени
settings-clock-system = Как в системе
settings-clock-12 = 12 часов
settings-clock-24 = 24 часа
settings-notifications = Уведомления
settings-notifications-also = звук звонок оповещение сообщение
settings-notifications-means = Что увидят те, кто смотрит на ваш экран.
settings-notifications-all = Кто и что пишет
settings-notifications-names = Только кто пишет
settings-notifications-hidden = Без имён
settings-notifications-off = Никаких
settings-autostart = Запускать вместе с компьютером
settings-background = Работать при закрытом окне
settings-background-means = Сообщения приходят, и вы носите сообщения друзей.

settings-passphrase = Пароль
settings-passphrase-also = фраза блокировка замок защитить шифрование
settings-passphrase-not-set = Не задан: любой, у кого есть этот компьютер, может читать ваши чаты.
settings-passphrase-is-set = Задан: чаты защищены, пока torTalk закрыт или заблокирован.
settings-passphrase-other = Этот профиль открыт в другой программе. Закройте её, чтобы сменить пароль или заблокировать torTalk.
settings-passphrase-set = Задать…
settings-passphrase-change = Изменить…
settings-passphrase-old = Нынешний пароль
settings-passphrase-new = Новый пароль
settings-passphrase-again = Новый пароль ещё раз
settings-passphrase-differs = Они не совпадают
settings-passphrase-weak = Легко угадать. Лучше несколько слов, никак не связанных между собой.
settings-passphrase-fair = Трудно угадать. Ещё одно слово, и будет надёжно.
settings-passphrase-strong = Очень трудно угадать
settings-passphrase-lost = Если вы его забудете, никто больше не откроет ваши чаты.
settings-passphrase-removing = Без пароля любой, у кого есть этот компьютер, сможет читать ваши чаты.
settings-passphrase-set-now = Задать пароль
settings-passphrase-change-now = Изменить пароль
settings-passphrase-remove = Убрать пароль
settings-passphrase-remove-it = Убрать…
settings-passphrase-show = Показать
settings-passphrase-hide = Скрыть
settings-lock = Блокировка
settings-lock-now = Заблокировать
settings-lock-means = Пока вы снова не введёте пароль, ничего не отправляется и не принимается.

settings-recovery-title = Потеряно или украдено
settings-recovery = Код восстановления
settings-recovery-also = потеря кража украли бумага ключ новое устройство
settings-recovery-none = На бумаге он докажет вашим контактам, что вы — это вы, если компьютер потерян или украден. У вас его ещё нет.
settings-recovery-there = Он у вас есть. Храните бумагу там, где её никто не найдёт, и не рядом с компьютером.
settings-recovery-other = torTalk для этого окна запущен другой программой. Сначала закройте её.
settings-recovery-make = Создать
settings-recovery-another = Создать другой…
settings-recovery-another-means = Контакты, которые знают первый код, не поверят другому. Создавайте новый, только если бумага пропала: он годится для тех, кого вы добавите с этого дня.
settings-recovery-another-now = Создать другой код
settings-recovery-code = Код восстановления
settings-recovery-address = Мой адрес
settings-recovery-begin = Что делать…
settings-recovery-group = Проверьте ещё раз группу { $group }
settings-recovery-wrong = Сравните все группы с вашей бумагой
settings-stolen = Кто-то другой может писать от моего имени
settings-stolen-means = Этот компьютер был в чужих руках, или у кого-то есть копия вашего профиля.
settings-stolen-none = Ничто не докажет вашим контактам, что вы — это вы. Скажите каждому сами и начните с нового профиля.
settings-stolen-text = Вы получите новый адрес и новый код восстановления. Контакты и чаты останутся. Контакты сами последуют за вами и откажут тому, кто придёт со старым ключом. Введите код с вашей бумаги.
settings-stolen-now = Закрыть доступ другому
settings-stolen-greeting = Мой старый ключ в чужих руках. Это мой новый.
settings-lost = У меня пропало другое устройство
settings-lost-means = Контакты, которые были там, узнают вас здесь.
settings-lost-text = Введите то, что написано на бумаге потерянного устройства. Потом добавьте контакты по их приглашениям или встретьтесь с ними.
settings-lost-address = Адрес с бумаги
settings-lost-now = Пусть меня узнают

settings-further = Дальше отсюда
settings-relays = Релеи
settings-relays-also = сервер интернет ретранслятор
settings-relays-none = Они хранят ваши сообщения, пока люди не вернутся. У вас их пока нет.
settings-relays-means = Они хранят ваши сообщения, пока люди не вернутся. { $count ->
    [0] Сейчас ни один не доступен.
    [one] Сейчас доступен { $count }.
    [few] Сейчас доступны { $count }.
    [many] Сейчас доступны { $count }.
   *[other] Сейчас доступны { $count }.
}
settings-relays-most = Релеев может быть не больше четырёх.
settings-relay-address = Адрес релея
settings-relay-wrong = Напишите так: https://relay.example:8443
settings-relay-plain = По пути могли бы подслушивать. Напишите https:// или разрешите это ниже.
settings-relay-twice = Этот релей у вас уже есть
settings-relay-add = Добавить
settings-relay-remove = Удалить { $url }
settings-relay-key = Узнаётся по ключу { $key }…
settings-relay-insecure = По пути к нему могут подслушивать
settings-relay-open = Разрешить незашифрованное соединение
settings-relay-open-means = Другие в сети видят, что вы используете этот релей, но не видят, что вы пишете.
settings-relay-adopted = { $how }. Из приглашения.
settings-relay-up = Доступен
settings-relay-connecting = Ищем его
settings-relay-safety = У него нет действительного сертификата, поэтому при включённой защите он не используется
settings-relay-no-tor = Доступен только через Tor, а он сейчас не работает
settings-relay-not-dialled = Доступен только через Tor, а он используется при включённой защите или для релеев, которые вы добавили сами
settings-relay-refused = Сейчас там не работает релей
settings-relay-silent = Не отвечает
settings-relay-no-way = Из этой сети к нему нет пути
settings-relay-no-address = Такого адреса никто не знает. Проверьте, правильно ли он написан.
settings-relay-unreachable = Недоступен
settings-relay-other-key = У него другой ключ, чем раньше. Спросите того, кто его держит, прежде чем доверять.
settings-relay-no-relay = То, что там отвечает, не релей
settings-relay-not-private = По пути могли бы подслушивать, поэтому он не используется
settings-relay-clock = Часы этого компьютера идут неверно, поэтому его сертификат нельзя проверить. Поставьте часы правильно.
settings-relay-expired = Срок его сертификата истёк. Проверьте, верны ли часы этого компьютера; если да, попросите того, кто его держит, обновить сертификат.
settings-relay-not-yet-valid = Его сертификат ещё не действует. Спросите того, кто его держит, верны ли у него часы.
settings-relay-other-name = Его сертификат выдан на другое имя. Напишите адрес точно так, как вам его дали.
settings-relay-unknown-issuer = За его сертификат не ручается никто, кому доверяет этот компьютер. Попросите у того, кто его держит, другой или onion-адрес.
settings-relay-no-tls = Он не шифрует путь, и другие могли бы подслушивать. Проверьте адрес или попросите onion-адрес.
settings-relay-other-tls = Его шифрование устарело. Попросите того, кто его держит, обновить его.
settings-relay-in-the-clear = С http:// по пути могли бы подслушивать, поэтому он не используется. Напишите https://, если у него есть сертификат.
settings-relay-no-authorities = Этот компьютер не доверяет никаким сертификатам. Установите их, обычно это пакет ca-certificates.
settings-relay-full = Он больше никого не принимает. Возьмите другой релей или спросите того, кто его держит
settings-ways = Какими путями идут соединения
settings-way-onion = Через Tor, скрыто с обеих сторон
settings-way-tor = Через Tor
settings-way-network = В этой сети Wi-Fi
settings-way-direct = Через открытый интернет, где видно, где вы
settings-way-other = Другим путём
settings-way-down = Не подключено. { $way }
settings-other-ways = Идти через Tor другими путями
settings-tor-off = Сейчас не используется
settings-tor-starting = Готовится · { $percent } %
settings-tor-private = Работает, запущен torTalk
settings-tor-running = Работает, адрес { $at }
settings-tor-fails = Не подключён
settings-service = Без релея
settings-service-up = Контакты связываются с вами через Tor.
settings-service-soon = Контакты скоро смогут связаться с вами через Tor.
settings-service-relays = Контакты связываются с вами только через релеи: этот Tor большего не позволяет.
settings-last-error = Что не получилось в последний раз
settings-networks = Сети
settings-networks-means = Когда защита включена, люди в той же сети Wi-Fi находят вас, а вы их, только там, где вы сети доверяете.
settings-trust = Доверять { $name }
settings-bridges = Мосты
settings-bridges-means = Пути в Tor для сетей, которые его блокируют. Возьмите их на { $page } и вставьте сюда.
settings-bridge-wrong = Здесь нет моста. В нём есть адрес, например 192.0.2.7:443

settings-advanced = Дополнительно
settings-more-means = Порт, сети, адреса людей
settings-port = Порт
settings-port-any = Любой свободный
settings-port-means = torTalk слушает порт { $port }.
settings-port-none = torTalk не слушает ни один порт.
settings-port-wrong = Порт — это число от 1024 до 65535
settings-interfaces = Использовать все подходящие сети
settings-interfaces-on = Используются все сети, кроме туннелей и виртуальных.
settings-interfaces-off = Используются только выбранные ниже сети.
settings-interface-gone = Сейчас её нет
settings-peers = Люди с постоянным адресом
settings-peers-means = Для сети, в которой люди не находят друг друга сами.
settings-peer-address = Адрес и порт
settings-peer-wrong = Напишите так: 192.168.1.7:45454
settings-peer-add = Добавить
settings-peer-remove = Удалить { $address }
settings-hello = Сообщать незнакомым, что их привет дошёл
settings-hello-on = Незнакомцы видят, что их запрос дошёл.
settings-hello-off = Незнакомцы не получают подтверждения, пока вы не примете запрос.

settings-about = О программе
settings-folder = Где лежат ваши чаты
settings-folder-show = Показать
settings-version = Версия { $version }
settings-credits = Что сделали другие
settings-credits-own = torTalk свободен: выбирайте ту лицензию или другую
settings-credits-others = Шрифты и картинки
settings-credits-parts = Части, которые написали другие

settings-network = Почему я никого не вижу?
settings-network-looking = Ищем вокруг
settings-network-again = Поискать ещё раз
settings-network-add = Добавить по приглашению
settings-network-looked = Что мы сейчас проверили
settings-network-people = { $count ->
    [one] Вы видите { $count } человека
    [few] Вы видите { $count } человек
    [many] Вы видите { $count } человек
   *[other] Вы видите { $count } человека
}
settings-network-fine = Ни на этом компьютере, ни в его сети ничего не мешает.
settings-network-nobody = Больше здесь никого нет
settings-network-alone = Ничего не мешает. Кто откроет torTalk в этой сети Wi-Fi, появится сам.
settings-network-now = Прямо сейчас
settings-network-friends = Контакты, которые здесь
settings-network-no-friend = Сейчас никого
settings-network-strangers = { $count ->
    [0] Больше здесь никого нет
    [one] Здесь ещё { $count } человек
    [few] Здесь ещё { $count } человека
    [many] Здесь ещё { $count } человек
   *[other] Здесь ещё { $count } человека
}
settings-network-relays = Доступно { $up } из { $all }
settings-network-carried = { $count ->
    [0] Вы ничего не несёте для других
    [one] Вы несёте { $count } сообщение для других
    [few] Вы несёте { $count } сообщения для других
    [many] Вы несёте { $count } сообщений для других
   *[other] Вы несёте { $count } сообщения для других
}
settings-network-waiting = { $count ->
    [0] Все ваши в пути или уже дошли.
    [one] { $count } ваше пока только на этом компьютере.
    [few] { $count } ваших пока только на этом компьютере.
    [many] { $count } ваших пока только на этом компьютере.
   *[other] { $count } ваших пока только на этом компьютере.
}
