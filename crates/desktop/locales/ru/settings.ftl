# model-translated

settings-restart = Часть изменений заработает после перезапуска torTalk.
settings-restart-now = Перезапустить torTalk
settings-restart-other = Этот профиль использует другой процесс torTalk. Часть изменений вступит в силу после его перезапуска.

settings-own-id = Ваш ID в torTalk начинается с { $digits }
settings-own-id-means = Другие видят это, если ваше имя похоже на чужое.
settings-name-long = Имя слишком длинное
settings-name-letters = В имени есть невидимый символ
settings-no-name = Имени пока нет

settings-people = Конфиденциальность
settings-visible-also = скрыть спрятать невидимый приватность видимость
settings-visible-everyone-means = Все, у кого есть torTalk в этой сети, видят ваше имя.
settings-visible-contacts-means = Кто вы, видят только контакты. Остальные могут видеть, что на этом компьютере работает torTalk.
settings-visible-nobody-means = Никто в этой сети не находит вас, и вы никого не находите. Уже подключённые контакты остаются на связи.
settings-visible-untrusted = Защита включена, а доверенных сетей здесь нет, поэтому сейчас вас никто рядом не видит. Другие профили на этом компьютере по-прежнему вас видят.
settings-visible-no-discovery = Ваши сетевые настройки отключают обнаружение в этой сети, поэтому люди рядом не будут найдены. Этот выбор по-прежнему действует для всех, кто подключается к адресу этого компьютера.
settings-visible-no-tor = Ваша видимость — «Никто», поэтому новые соединения с контактами через Tor тоже не устанавливаются. Без соединения для сообщений нужен релей или общий контакт, который их передаст.
settings-carry = Передавать сообщения контактов
settings-carry-means = Хранить зашифрованные сообщения и пересылать их, если получатель тоже ваш контакт. Прочитать их вы не можете. { $count ->
    [0] Сейчас ничего не хранится.
   *[other] Сейчас хранится: { $count }.
}
settings-carry-count = В это число входят также подтверждения и обновления ключей.
settings-carry-off = Сохранённые сообщения ещё пересылаются, но новые не принимаются.
settings-blocked-means = { $count ->
    [0] Никого
    [one] { $count } человек, чьи сообщения не приходят
    [few] { $count } человека, чьи сообщения не приходят
    [many] { $count } человек, чьи сообщения не приходят
   *[other] { $count } человека, чьи сообщения не приходят
}

settings-further = Соединения
settings-security = Защита
settings-computer = Общие
settings-theme = Тема
settings-theme-also = вид цвета тёмная светлая ночь оформление
settings-theme-system = Как в системе
settings-theme-light = Светлый
settings-theme-dark = Тёмный
settings-animations = Анимация
settings-animations-also = движение эффекты меньше
settings-animations-system = Как в системе
settings-animations-on = Вкл.
settings-animations-off = Выкл.
settings-size = Масштаб
settings-size-also = размер крупнее мельче текст шрифт
settings-size-means = Можно и клавишами Ctrl + и Ctrl −.
settings-clock = Формат времени
settings-clock-system = Как в системе
settings-clock-12 = 12 часов
settings-clock-24 = 24 часа
settings-notifications-also = звук звонок оповещение сообщение
settings-notifications-means = Их может прочитать любой, кто видит ваш экран.
settings-notifications-all = Имя и сообщение
settings-notifications-names = Только имя
settings-notifications-hidden = Без имени и текста
settings-notifications-off = Выключены
settings-autostart = Запускать при входе в систему
settings-background = Работать в фоновом режиме
settings-background-means = Получать и передавать сообщения при закрытом окне.

settings-passphrase-also = фраза блокировка замок защитить шифрование
settings-passphrase-not-set = Не задан: любой, у кого есть этот компьютер, может читать ваши чаты.
settings-passphrase-is-set = Задан: чаты защищены, пока torTalk закрыт или заблокирован.
settings-passphrase-copy = Задан. Прежняя копия ваших чатов в { $folder } открывается без пароля. Удалите эту папку, если она больше не нужна.
settings-passphrase-old-copy = Задан. Прежняя копия ваших чатов в { $folder } открывается своим прежним паролем. Удалите эту папку, если она больше не нужна.
settings-passphrase-copies = Задан. Прежние копии ваших чатов в { $folder } открываются своим прежним паролем или без пароля, если он не был задан. Удалите эти папки, если они больше не нужны.
settings-passphrase-other = Этот профиль использует другой процесс torTalk. Завершите его, чтобы сменить пароль или заблокировать torTalk.
settings-passphrase-set = Задать…
settings-passphrase-change = Изменить…
settings-passphrase-old = Текущий пароль
settings-passphrase-weak = Легко угадать. Лучше несколько слов, никак не связанных между собой.
settings-passphrase-fair = Трудно угадать. Ещё одно слово сделает его надёжнее.
settings-passphrase-strong = Очень трудно угадать
settings-passphrase-removing = Без пароля любой, у кого есть этот компьютер, сможет читать ваши чаты.
settings-passphrase-remove-it = Убрать…
settings-passphrase-show = Показать
settings-passphrase-hide = Скрыть
settings-lock = Блокировка

settings-recovery-title = Восстановление
settings-recovery-also = потеря кража украли бумага ключ новое устройство
settings-recovery-none = Ещё не создан. Он подтвердит контактам вашу личность, если компьютер будет потерян или украден.
settings-recovery-there = Создан. Храните лист восстановления в надёжном месте, отдельно от компьютера.
settings-recovery-other = Этот профиль использует другой процесс torTalk. Сначала завершите его.
settings-recovery-begin = Восстановить…
settings-recovery-group = Проверьте ещё раз группу { $group }
settings-stolen-means = Кто-то имел доступ к этому компьютеру или скопировал ваш профиль и может выдать себя за вас.
settings-stolen-none = Без кода восстановления нельзя подтвердить контактам свою личность. Предупредите каждого сами и создайте новый профиль.
settings-stolen-text = Вы получите новые ключ, приглашение и код восстановления; контакты и чаты сохранятся. Контакты, которые были на связи после создания листа восстановления, перейдут на новый ключ автоматически. Остальные, включая тех, кто знал вас с кодом, который вы заменили, получат запрос; при включённой Защите для него нужен релей или сеть, которой доверяете вы оба. Введите код с листа восстановления.
settings-stolen-now = Заменить ключ
settings-stolen-greeting = Мой старый ключ украден. Это мой новый.
settings-stolen-sends = Заблокированные контакты не уведомляются и могут по-прежнему доверять старому ключу. Остальные получат от вас это сообщение, без таймера: «{ $text }»
settings-lost-means = Контакты, которые были там, узнают вас здесь.

settings-relays-also = сервер интернет ретранслятор
settings-relay-wrong-onion = Введите onion-адрес целиком и порт, без https://
settings-relay-plain = Соединение с этим адресом не шифруется. Используйте https:// или разрешите ниже незашифрованное соединение.
settings-relay-key = Закреплённый ключ: { $key }…
settings-relay-insecure = Разрешено незашифрованное соединение
settings-relay-open = Разрешить незашифрованное соединение
settings-relay-open-means = Другие в сети видят, что вы используете этот релей, но не видят, что вы пишете.
settings-relay-fill-in = Вставить этот адрес ниже
settings-relay-superseded = Контакты перестают им пользоваться, как только вас примет релей, добавленный вами.
settings-relay-adopted-no-tls = Не поддерживает шифрование соединения. Проверьте адрес или попросите у оператора onion-адрес. Чтобы использовать его без шифрования, добавьте его с адресом http://.
settings-ways = Соединения
settings-way-onion = Через Tor, оба IP-адреса скрыты
settings-way-tor = Через Tor
settings-way-network = На этом компьютере или в локальной сети
settings-way-direct = Через интернет без Tor, IP-адрес виден
settings-way-other = Другой маршрут
settings-way-stranger = { $name } (не в контактах)
settings-way-other-relay = { $name } (чужой релей)
settings-way-down = Не подключено. { $way }
settings-way-none = Нет разрешённого маршрута
settings-other-ways = Новые цепочки Tor
settings-tor-off = Сейчас не используется
settings-tor-starting = Подключение · { $percent } %
settings-tor-private = Подключён, запущен torTalk
settings-tor-running = Подключён, адрес { $at }
settings-tor-fails = Не подключён
settings-service = Соединения без релея
settings-service-up = Контакты, которые используют Tor и знают ваш onion-адрес, могут связаться с вами через Tor.
settings-service-soon = Контакты скоро смогут связаться с вами через Tor.
settings-service-relays = Контакты могут связаться с вами только через релеи: этот экземпляр Tor не позволяет torTalk запустить onion-сервис.
settings-last-error = Последняя ошибка
settings-networks = Текущие сети
settings-networks-means = При включённой защите вы и люди рядом находите друг друга только в доверенных сетях. Под каждой сетью указан MAC-адрес её роутера или диапазон IP-адресов.
settings-networks-earlier = Сеть с роутером остаётся доверенной и появится здесь, когда вы снова к ней подключитесь. Сеть без роутера (указан диапазон IP) доверенная только до отключения или остановки, блокировки или смены ключей torTalk.
settings-trust-unknown = Адрес роутера пока неизвестен
settings-trust = Доверять сети на { $name }
settings-bridges = Мосты
settings-bridges-means = Мосты подключают к Tor в сетях, которые его блокируют. Получите их на { $page } и вставьте сюда.
settings-bridge-wrong = Мост не найден. Строка моста содержит адрес, например 192.0.2.7:443

settings-advanced = Дополнительно
settings-more-means = Порт, сетевые интерфейсы, постоянные IP-адреса
settings-port = Порт
settings-port-any = Автоматически
settings-port-means = torTalk слушает порт { $port }.
settings-port-none = torTalk не слушает ни один порт.
settings-port-wrong = Порт — это число от 1024 до 65535
settings-interfaces = Выбирать сетевые интерфейсы автоматически
settings-interfaces-on = Для связи с людьми поблизости используются все интерфейсы, кроме туннелей и виртуальных. Релеи и Tor следуют маршрутам системы.
settings-interfaces-off = Поиск людей поблизости идёт только на выбранных ниже интерфейсах. Релеи, Tor и другие адреса следуют маршрутам системы.
settings-interface-gone = Сейчас недоступен
settings-peers = Подключиться по адресу
settings-peers-means = Для сетей, где не работает автоматическое обнаружение.
settings-peers-unused = Эти адреса не используются, пока вы никому не видны.
settings-peers-reveal = Любой, кто находится по добавленному вами IP-адресу, узнает, кто вы, даже незнакомец.
settings-peer-name-unused = Не используется: разрешение имени хоста шло бы в обход Tor
settings-peer-address = Адрес и порт
settings-peer-wrong = Введите адрес вида 192.168.1.7:45454
settings-peer-add = Добавить
settings-peer-remove = Удалить { $address }
settings-hello = Отчёты о доставке запросов
settings-hello-on = Отправители, подключённые к вам, видят, что их запрос доставлен. Через релей подтверждение не отправляется, пока вы не примете запрос.
settings-hello-off = Отправители не получают отчёта, пока вы не примете запрос. Но они могут увидеть, что ваше устройство взяло запрос.

settings-about = О программе
settings-folder = Папка профиля
settings-folder-show = Открыть
settings-credits-own = torTalk — свободное ПО под любой из этих лицензий
settings-credits-others = Шрифты и значки
settings-credits-parts = Сторонние библиотеки

settings-network = Диагностика сети
settings-network-looking = Проверка…
settings-network-again = Проверить снова
settings-network-relay = Проблема с релеем { $url }
settings-network-add = Добавить по приглашению
settings-network-looked = Результаты последней проверки
settings-network-people = { $count ->
    [few] На связи { $count } человека
   *[other] На связи { $count } человек
}
settings-network-fine = Проблем на этом компьютере и в его сети не найдено.
settings-network-nobody = Рядом никто не подключён
settings-network-alone = Проблем не найдено. Те, кто откроет torTalk в этой сети, появятся автоматически, если они не скрыты и не заблокированы.
settings-network-now = Текущее состояние
settings-network-friends = Контакты на связи
settings-network-no-friend = Сейчас никого
settings-network-strangers = { $count ->
    [0] Других людей рядом нет
    [few] Рядом ещё { $count } человека
   *[other] Рядом ещё { $count } человек
}
settings-network-relays = Подключено { $up } из { $all }
settings-network-carried = { $count ->
    [0] Вы ничего не несёте для других
    [one] Вы несёте { $count } сообщение для других
    [few] Вы несёте { $count } сообщения для других
    [many] Вы несёте { $count } сообщений для других
   *[other] Вы несёте { $count } сообщения для других
}
settings-network-waiting = Ожидают отправки с этого компьютера: { $count } (сообщения, подтверждения и обновления ключей).

settings-erase-means = Стереть этот профиль с компьютера: ключи, контакты и сообщения
settings-erase-what = Ваши ключи, контакты, сообщения, черновики и настройки профиля стираются с этого компьютера. Отменить это нельзя.
settings-erase-forgot = Без пароля этот профиль открыть нельзя. Если есть резервная копия, нажмите «Отмена» и восстановите её. Иначе можно удалить профиль и начать заново. Если есть лист восстановления, затем выберите в настройках «{ $lost }».
settings-erase-backups = Резервные копии, экспортированные чаты, другие профили, а также сохранённые файлы, приглашения и коды восстановления не удаляются.
settings-erase-copy = Профиль, перемещённый при восстановлении в { $folder }, тоже стирается.
settings-erase-shared = Другая программа, открывшая этот профиль, останавливается.
settings-erase-busy = Удаление…
settings-erase-done = Профиль удалён.
settings-erase-gone = Профиль удалён или перемещён.
settings-erase-foreign = Профиль удалён. Файлы в его папке, не относящиеся к torTalk, оставлены.
settings-erase-linked = Профиль удалён, но у некоторых файлов есть другая жёсткая ссылка, по которой их содержимое осталось.
