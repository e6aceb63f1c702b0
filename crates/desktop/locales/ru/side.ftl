# model-translated

side-add = Добавить контакт
side-profile = Ваш профиль
side-somebody = Неизвестный

side-says-hello = Запрос на добавление
side-ask-more = { $count ->
    [one] Ещё { $count } запрос
    [few] Ещё { $count } запроса
    [many] Ещё { $count } запросов
   *[other] Ещё { $count } запроса
}

side-draft = Черновик:
side-unsent = Не отправлено:
side-needs-update = Нужна новая версия torTalk
side-nothing-yet = Сообщений пока нет
side-not-accepted = Запрос ожидает ответа

side-unread = { $count ->
    [one] { $count } новое сообщение
    [few] { $count } новых сообщения
    [many] { $count } новых сообщений
   *[other] { $count } нового сообщения
}
side-muted = без звука
side-here = на связи
side-verified = проверен
side-asks = запрос на добавление

side-nearby = Рядом
side-say-hello = Поздороваться
side-add-back = Добавить
side-nobody-near = Рядом больше никого нет
side-looking = Здесь появятся те, кто откроет torTalk в вашей сети.
side-hidden = Для видимости выбрано «Никто», поэтому люди рядом не показываются.
side-contacts-only = Вас видят только контакты, поэтому другие люди рядом не показываются.
side-change = Изменить видимость
side-why-nobody = Диагностика сети
side-near-below = { $count ->
    [one] Рядом { $count } новый человек
    [few] Рядом { $count } новых человека
    [many] Рядом { $count } новых человек
   *[other] Рядом { $count } нового человека
}

side-people = Люди
side-messages = Сообщения
side-searching = Поиск сообщений…
side-nothing-found = Сообщения не найдены
side-words-only = Поиск находит слова и числа, но не эмодзи и символы.
side-removed-found = Совпадения в чатах с удалёнными контактами скрыты.
side-more-found = Показаны только самые новые совпадения.
side-nobody-found = Люди не найдены
side-you = Вы:

side-menu = Действия: { $name }
side-really = Проверить: { $name }
side-rename = Переименовать
side-mute = Без звука
side-unmute = Включить звук
side-block = Заблокировать…
side-remove = Удалить из контактов…

side-safety = Защита
side-safety-off = Выкл. · релеи видят ваш IP
side-safety-others = Выкл. · чужие релеи могут видеть IP
side-safety-idle = Выкл. · Tor не используется
side-safety-onion = Выкл. · Tor только для onion-релеев
side-safety-starting = Отправка ждёт Tor · { $percent } %
side-safety-starting-local = Только лок. сеть · Tor { $percent } %
side-safety-on = Вкл. · IP скрыт в интернете
side-safety-local = Нет Tor · только локальная сеть
side-safety-later = После перезапуска torTalk
side-safety-failed = Нет Tor · сообщения не уходят

side-safety-off-means = Защита направляет через Tor всё, что выходит за пределы локальной сети, и скрывает ваш IP-адрес от релеев и контактов. Сообщения идут дольше, а люди рядом видны только в доверенных сетях.
side-safety-on-means = Весь трафик за пределы локальной сети идёт через Tor, который скрывает ваш IP-адрес.
side-safety-later-means = Этот профиль использует другой процесс torTalk. Защита включится после его перезапуска.
side-safety-starting-means = Пока Tor не готов, соединений за пределы локальной сети нет.
side-safety-no-tor = Tor не подключён
side-safety-turn-off = Выключить
side-safety-turn-on = Включить
side-safety-turning-on = Ещё не включена · минуту
side-safety-turning-off = Выключается · минуту
side-safety-turning-on-means = Закрываются соединения, которые могут раскрыть ваш IP-адрес.
side-safety-turning-off-means = Защита ещё действует. После выключения релеи увидят ваш IP-адрес.
side-safety-failed-means = Пока Tor не подключён, соединений за пределы локальной сети нет.
side-safety-details = Подробнее
side-untrusted = Защита включена, поэтому torTalk не ищет людей в недоверенных сетях.
side-relays-down = Ни один из ваших релеев не работает. Сообщения, отправленные через них, задерживаются.
side-trust = Доверять этой сети

side-palette = Поиск людей, команд и настроек
side-palette-nothing = Ничего не найдено
side-palette-safety-on = Включить защиту
side-palette-safety-off = Выключить защиту
side-palette-copy-invite = Скопировать моё приглашение
side-palette-quit = Выйти из torTalk

side-keys = Сочетания клавиш
side-keys-find = Поиск людей, команд и настроек
side-keys-search = Поиск в этом чате
side-keys-next = Предыдущий или следующий чат
side-keys-first = Перейти к чату 1–9
side-keys-send = Отправить
side-keys-line = Новая строка
side-keys-again = Изменить последнее сообщение (в пустом поле)
side-keys-through = Следующий или предыдущий элемент
side-keys-close = Закрыть или вернуться
side-keys-size = Увеличить, уменьшить, сбросить масштаб
side-keys-this = Показать сочетания клавиш

side-elsewhere = Этот профиль используется и на другом компьютере. Каждое сообщение приходит только на один из них: закройте torTalk на одном. Оставшийся не закрывайте, пока это предупреждение не исчезнет. Если тот компьютер не ваш, выберите в настройках «Мой ключ украден».
side-elsewhere-before = Этот профиль использовался на другом компьютере или восстановлен из старой копии. Пользуйтесь им только на одном компьютере: каждое сообщение приходит лишь на один.
side-drafts-unsaved = Черновики слишком длинные для сохранения и пропадут при выходе. Отправьте или сократите часть из них.
side-drafts-failed = Сейчас не удаётся сохранить черновики и неотправленные сообщения. Они пропадут, если закрыть или заблокировать torTalk.
side-drafts-unreadable = Не удаётся прочитать сохранённые черновики, неотправленные сообщения и список чатов без звука. Новые не сохраняются, пока их не удастся прочитать или вы их не сбросите.
side-drafts-discard = Сбросить сохранённые черновики
side-key-change = Чаты шифруются новым ключом: { $percent } %
side-key-replaced = У вас новый ключ; контакты перейдут на него, как только будут на связи. Теперь задайте новый пароль, сделайте новую резервную копию и уничтожьте старый лист восстановления.
side-code-created = Код восстановления готов. Прежние копии его не примут, поэтому сделайте новую резервную копию.
side-lost-claimed = Код сохранён, но проверить его могут только ваши контакты. Добавьте их снова: если код не с последнего листа, они вас не узнают. Затем сделайте новую резервную копию.
side-sheet-void = Отменённый лист восстановления недействителен. Удалите или уничтожьте сделанные копии.
