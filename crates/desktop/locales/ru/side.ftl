# model-translated

side-add = Добавить человека
side-profile = Ваш профиль
side-somebody = Кто-то новый

side-says-hello = Здоровается с вами
side-ask-more = { $count ->
    [1] Ещё кто-то здоровается
    [one] Здоровается ещё { $count } человек
    [few] Здороваются ещё { $count } человека
    [many] Здороваются ещё { $count } человек
   *[other] Здороваются ещё { $count } человека
}

side-draft = Черновик:
side-unsent = Не отправлено:
side-needs-update = Нужен torTalk поновее
side-nothing-yet = Пока ничего не написано
side-not-accepted = Ответа пока нет

side-unread = { $count ->
    [one] { $count } новое сообщение
    [few] { $count } новых сообщения
    [many] { $count } новых сообщений
   *[other] { $count } нового сообщения
}
side-muted = без звука
side-here = сейчас рядом
side-verified = числа сверены
side-asks = хочет стать вашим контактом

side-nearby = Рядом
side-say-hello = Поздороваться
side-add-back = Добавить
side-nobody-near = Сейчас больше никого
side-looking = Ищем людей в этой сети Wi-Fi. Кто откроет torTalk, появится здесь.
side-hidden = Вы решили, что вас никто не видит, поэтому и здесь никто не появляется.
side-change = Изменить
side-why-nobody = Почему я никого не вижу?
side-near-below = { $count ->
    [one] Рядом { $count } новый человек
    [few] Рядом { $count } новых человека
    [many] Рядом { $count } новых человек
   *[other] Рядом { $count } нового человека
}

side-people = Люди
side-messages = Сообщения
side-searching = Ищем в ваших сообщениях
side-nothing-found = Нет сообщений с такими словами
side-nobody-found = Никого с таким именем
side-you = Вы:

side-menu = Действия: { $name }
side-really = Это точно { $name }?
side-rename = Переименовать
side-mute = Без звука
side-unmute = Включить звук
side-block = Заблокировать…
side-remove = Удалить из контактов…

side-safety = Защита
side-safety-off = Выкл. · релеи видят ваш IP
side-safety-idle = Выкл. · Tor не используется
side-safety-starting = Пока ничего не уходит · { $percent } %
side-safety-on = Вкл. · релеи не видят, где вы
side-safety-local = Нет Tor · только локальная сеть
side-safety-later = После перезапуска torTalk
side-safety-failed = Нет Tor · ничего не уходит

side-safety-off-means = Защита направляет через Tor всё, что выходит за пределы локальной сети, и скрывает ваш IP-адрес от релеев и контактов. Сообщения идут дольше, а люди рядом видны только в доверенных сетях.
side-safety-on-means = Всё, что выходит за пределы этой сети Wi-Fi, идёт через Tor, который скрывает, откуда оно пришло.
side-safety-later-means = torTalk для этого окна запущен другой программой. Защита заработает, как только её перезапустят.
side-safety-starting-means = Ничего не выйдет за пределы этой сети Wi-Fi, пока Tor не готов.
side-safety-no-tor = Tor не подключён
side-safety-turn-off = Выключить
side-safety-turn-on = Включить
side-safety-turning-on = Ещё не включена · минуту
side-safety-turning-off = Выключается · минуту
side-safety-turning-on-means = Закрываются соединения, по которым видно, где вы.
side-safety-turning-off-means = Она ещё действует. Когда она выключится, релеи увидят, откуда вы к ним подключаетесь.
side-safety-failed-means = Ничего не выйдет за пределы этой сети Wi-Fi, пока Tor не заработает.
side-safety-details = Подробнее
side-untrusted = Защита включена, поэтому в сети Wi-Fi, которой вы не доверяете, никого не ищут.
side-trust = Доверять этой сети Wi-Fi

side-palette = Кто или что?
side-palette-nothing = Ничего и никого с таким именем
side-palette-safety-on = Включить защиту
side-palette-safety-off = Выключить защиту
side-palette-copy-invite = Скопировать моё приглашение
side-palette-quit = Выйти из torTalk

side-keys = Клавиши
side-keys-find = Найти человека или действие
side-keys-search = Поиск в этом чате
side-keys-next = Чат выше, ниже
side-keys-first = Первые девять чатов
side-keys-send = Отправить
side-keys-line = Начать новую строку
side-keys-again = В пустом поле: последнее неотправленное сообщение
side-keys-through = Пройти по всему подряд
side-keys-close = Закрыть открытое, потом вернуться
side-keys-size = Крупнее, мельче, 100 %
side-keys-this = Этот список

side-elsewhere = Ваш torTalk работает ещё и на другом компьютере. Каждое сообщение приходит только на один из них: закройте torTalk на одном.
side-elsewhere-before = Ваш torTalk работал на другом компьютере, или была восстановлена его старая копия. Пользуйтесь им только на одном компьютере: каждое сообщение приходит лишь на один.
side-drafts-unsaved = Черновики слишком длинные для сохранения и пропадут при выходе. Отправьте или сократите часть из них.
side-key-change = Чаты шифруются новым ключом: { $percent } %
side-key-replaced = У вас новый ключ; контакты перейдут на него, как только будут на связи. Теперь задайте новый пароль, сделайте новую резервную копию и уничтожьте старый лист восстановления.
side-sheet-void = Отменённый лист восстановления недействителен. Удалите или уничтожьте сделанные копии.
