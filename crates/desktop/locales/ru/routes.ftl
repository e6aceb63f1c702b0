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
routes-own-addresses = Ваши адреса
