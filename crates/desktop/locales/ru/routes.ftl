# Tor invites and missing routes. Model-translated.

routes-tor = Использовать Tor для тех, кто далеко
routes-tor-means = Общайтесь без сервера. Без релея нужно быть в сети одновременно. Это вас не скрывает: люди рядом по-прежнему видят вас, ваша сеть видит, что вы используете Tor, а контакты — когда вы в сети.
routes-further = Расширить охват…
routes-add-tor = Также через Tor…
routes-progress = { $line }, { $percent } %
routes-tor-title = Расширить охват через Tor?
routes-tor-online = Сервер не нужен, но вы оба должны быть в сети.
routes-tor-seen = Ваша сеть видит, что вы используете Tor. Контакты и все, у кого есть ваше приглашение, видят, когда вы в сети.
routes-tor-address = Это не скрывает ваш IP-адрес. Его скрывает «Защита».
routes-blocked = Tor здесь заблокирован
routes-relay-moves = Ваш релей { $old } сообщает, что переезжает на { $new }. Перейдите на новый адрес, чтобы сообщения продолжали приходить.
routes-relay-follow = Перейти на новый адрес
routes-use-tor = Использовать Tor
routes-no-tor = Не сейчас
routes-use-relay = Добавить релей
routes-invite-means = Не закрывайте torTalk, пока не придёт ответ. Любой, у кого есть это приглашение, видит, когда вы в сети.
routes-invite-online = Доступно через Tor. Истекает: { $time }
routes-invite-offline = Сейчас недоступно. Истекает: { $time }
routes-open-invite = Приглашение через Tor
routes-close-invite = Закрыть это приглашение
routes-found = Это приглашение работает через Tor. Нужно быть в сети одновременно.
routes-found-expired = Приглашение истекло и больше не работает через Tor. Попросите новое или отправьте своё.
routes-own-addresses = Ваши адреса
