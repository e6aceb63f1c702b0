# Direct links through NATs.

direct-title = Прямое соединение
direct-consent = Разрешать прямое соединение
direct-reveals = { $name } увидит ваш IP-адрес и примерное местоположение.
direct-never = Никогда
direct-ask = Спрашивать
direct-always = Всегда
direct-always-means = При выборе «Всегда» torTalk принимает запросы этого контакта и сам начинает соединение для файла больше 16 MiB или принятого звонка.
direct-allow-once = Разрешить один раз
direct-not-now = Не сейчас
direct-decline = Отклонить этот запрос
direct-decline-means = { $name } не узнает об этом и сможет запросить снова.
direct-connect = Соединить
direct-disconnect = Отключить
direct-refused = Сейчас нельзя начать прямое соединение.

## States

direct-idle = Прямого соединения нет
direct-suggested = Большому файлу может понадобиться прямое соединение, или оно ускорит передачу
direct-required = Файл нельзя передать через релей, нужно прямое соединение
direct-asked = { $name } запрашивает прямое соединение
direct-waiting = Ожидание ответа от контакта { $name }
direct-connecting = Соединение…
direct-up = Прямое соединение установлено
direct-linked = Связь уже есть другим путём, например по локальной сети
direct-unavailable = Недоступно
direct-failed = Последняя попытка не удалась
direct-unknown = Неизвестное состояние

## Causes of "Not available" and of a failure

direct-reason-safety = Защита включена, а прямое соединение раскрыло бы ваш IP-адрес.
direct-reason-offline = torTalk работает без сети.
direct-reason-never = Вы выбрали «Никогда».
direct-reason-not-accepted = Вы и { $name } должны принять друг друга в контакты.
direct-reason-old-version = { $name } использует старую версию torTalk или веб-приложение, где нет прямых соединений.
direct-reason-no-own-relay = Прямое соединение согласуется через релеи, а у вас нет работающего. Добавьте или проверьте релей в настройках.
direct-reason-no-peer-relay = Прямое соединение согласуется через релеи, а у контакта { $name } их нет.
direct-reason-no-answer = Ответ от контакта { $name } не пришёл вовремя. Возможно, контакт не в сети или отказался.
direct-reason-no-path = Не удалось найти путь между вашими сетями.
direct-reason-busy = Выполнялось слишком много других попыток. Повторите.
direct-own-nat = Ваша сеть: { $nat }
direct-their-nat = Сеть контакта { $name }: { $nat }
direct-nat-none = публичный адрес, без NAT
direct-nat-cone = конусный NAT, обычно допускает прямые соединения
direct-nat-symmetric = симметричный NAT, часто мешает прямым соединениям
direct-nat-no-response = ни один сервер STUN не ответил, вероятно, UDP заблокирован
direct-nat-no-server = неизвестна: STUN-сервера нет или он увидел только частный адрес
direct-nat-unknown = NAT неизвестного типа

## A contact's request, in the chat list and in a notification

direct-preview-lead = Запрос:
direct-preview = прямое соединение
direct-asks = Запрашивает прямое соединение
direct-asks-anonymous = Контакт запрашивает прямое соединение
