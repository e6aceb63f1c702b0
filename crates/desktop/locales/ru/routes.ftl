# Tor invites and missing routes. Model-translated.

routes-tor = Использовать Tor для тех, кто далеко
routes-tor-means = Общайтесь без сервера. Без релея нужно быть в сети одновременно. Это вас не скрывает: люди рядом по-прежнему видят вас, ваша сеть видит, что вы используете Tor, а контакты — когда вы в сети.
routes-use-tor = Использовать Tor
routes-no-tor = Без Tor
routes-use-relay = Добавить релей
routes-invite = Пригласить того, кто далеко
routes-invite-means = Скопировано. Отправьте его и не закрывайте torTalk. Любой, у кого оно есть, видит, когда вы в сети.
routes-invite-online = Доступно через Tor. Истекает: { $time }
routes-invite-offline = Сейчас недоступно. Истекает: { $time }
routes-open-invite = Открытое приглашение
routes-close-invite = Закрыть это приглашение
routes-found = Это приглашение работает через Tor. Нужно быть в сети одновременно.
routes-found-expired = Приглашение истекло и больше не работает через Tor. Попросите новое или отправьте своё.
routes-last-relay = Это ваш последний релей. Те, кто далеко, смогут писать вам только через общие контакты или через Tor, пока вы оба в сети.
routes-own-addresses = Ваши адреса
routes-crowded = В этой сети много людей, поэтому видны могут быть не все. Их приглашения работают.
doctor-route-local-invite =
    { view-route-local-invite }
    Если вы далеко, один из вас выбирает «Пригласить того, кто далеко».
doctor-route-invite-expired =
    { view-route-invite-expired }
    { view-route-invite-expired-advice }
doctor-route-needs-tor =
    { view-route-needs-tor }
    Включите в настройках «Использовать Tor для тех, кто далеко».
doctor-route-no-relay =
    { view-route-no-relay }
    Для связи на расстоянии оба включите в настройках «Использовать Tor для тех, кто далеко».
doctor-route-tor-not-ready =
    { view-route-tor-not-ready }
    Не закрывайте torTalk.
doctor-route-invite-silent =
    { view-route-invite-silent }
    { view-route-invite-silent-advice }
doctor-route-offline =
    { view-route-offline }
    { view-route-offline-advice }
doctor-route-no-way-back =
    { view-route-no-way-back }
    Добавьте его или оба включите в настройках «Использовать Tor для тех, кто далеко».
doctor-route-invisible =
    { view-route-invisible }
    Измените видимость в настройках.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-route-relay-full =
    { view-route-relay-full }
    { view-keeps-trying }
doctor-route-no-address =
    { view-route-no-address }
    { view-route-no-address-advice }
