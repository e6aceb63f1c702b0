# The texts that the desktop app and the web app share.

## Common

today = Сегодня
yesterday = Вчера
day-and-time = { $day } { $time }
back = Назад
close = Закрыть
cancel = Отмена
search = Поиск
settings = Настройки
title-unread = ({ $count }) torTalk
notify-new = Новое сообщение
notify-hello = Новый запрос на добавление
machine-sheet-file = Лист восстановления torTalk
machine-no-camera = Камера не найдена. Откройте изображение или вставьте приглашение.
machine-camera-busy = Камеру использует другая программа. Закройте её и попробуйте ещё раз.
machine-camera-denied = У torTalk нет доступа к камере.
machine-export-file = Чат torTalk

## The chat list

side-add = Добавить контакт
side-somebody = Неизвестный
side-says-hello = Запрос на добавление
side-draft = Черновик:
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
side-nearby = Рядом
side-say-hello = Поздороваться
side-nobody-near = Рядом больше никого нет
side-hidden = Для видимости выбрано «Никто», поэтому люди рядом не показываются.
side-contacts-only = Вас видят только контакты, поэтому другие люди рядом не показываются.
side-people = Люди
side-messages = Сообщения
side-searching = Поиск сообщений…
side-nothing-found = Сообщения не найдены
side-mute = Без звука
side-unmute = Включить звук
side-block = Заблокировать…
side-safety-details = Подробнее
side-elsewhere = Этот профиль используется и на другом компьютере. Каждое сообщение приходит только на один из них: закройте torTalk на одном. Оставшийся не закрывайте, пока это предупреждение не исчезнет. Если тот компьютер не ваш, выберите в настройках «Мой ключ украден».
side-elsewhere-before = Этот профиль использовался на другом компьютере или восстановлен из старой копии. Пользуйтесь им только на одном компьютере: каждое сообщение приходит лишь на один.
side-code-created = Код восстановления готов. Прежние копии его не примут, поэтому сделайте новую резервную копию.

## Conversations

talk-rename = Переименовать
talk-unblock = Разблокировать
talk-remove = Удалить из контактов…
talk-missing = { $count ->
    [one] Ещё не пришло { $count } сообщение перед этим
    [few] Ещё не пришли { $count } сообщения перед этим
    [many] Ещё не пришли { $count } сообщений перед этим
   *[other] Ещё не пришло { $count } сообщения перед этим
}
talk-asked-them = Запрос на добавление для: { $name }
talk-asked-me = Запрос на добавление от { $name }
talk-you = Вы
talk-nothing = В чате с { $name } пока нет сообщений
talk-nothing-accepted = Ваш запрос к { $name } ещё не принят. То, что вы напишете, уйдёт сразу после этого.
talk-down = { $count ->
    [0] К самому новому сообщению
    [one] { $count } новое сообщение ниже
    [few] { $count } новых сообщения ниже
    [many] { $count } новых сообщений ниже
   *[other] { $count } нового сообщения ниже
}
talk-write-to = Написать: { $name }
talk-send = Отправить
talk-emoji = Эмодзи
talk-where = Сведения о доставке
talk-stop = Отменить отправку
talk-stop-late = Уже переданные копии ещё могут дойти.
talk-again = Отправить ещё раз
talk-again-timer = Таймер изменился. Новое сообщение исчезнет позже или не исчезнет вовсе.
talk-forget = Удалить
talk-copy = Копировать
talk-link = Открыть эту ссылку?
talk-link-host = Она ведёт на { $host }
talk-link-open-net = Браузер откроет её через интернет, без защиты torTalk.
talk-link-open = Открыть в браузере
talk-link-copy = Копировать ссылку
talk-empty = Контактов пока нет
talk-late = Отправлено: { $written }, получено: { $came }

## Profiles and contacts

people-start-title = Как вас зовут?
people-start-name = Ваше имя
people-start-go = Начать
people-start-busy = Запускается…
people-start-empty = Введите имя, чтобы другие могли вас узнать.
people-name-long = Имя слишком длинное.
people-lock-title = Введите пароль
people-lock-field = Пароль
people-lock-go = Разблокировать
people-lock-busy = Разблокировка…
people-lock-wrong = Пароль не подошёл. Проверьте, не включён ли Caps Lock, и попробуйте ещё раз.
people-opening = Открывается…
people-broken-title = Не удалось запустить torTalk
people-broken-again = Попробовать ещё раз
people-add-title = Добавить контакт
people-add-mine = Ваше приглашение
people-add-theirs = Ввести приглашение
people-code-name = Ваше приглашение в виде QR-кода
people-code-wait = Загрузка…
people-code-copy = Скопировать приглашение
people-code-copied = Скопировано
people-add-invite = Приглашение собеседника
people-add-camera = Сканировать QR-код
people-add-camera-stop = Выключить камеру
people-add-camera-name = Изображение с камеры
people-add-camera-text = Поднесите QR-код собеседника к камере.
people-add-picture = Открыть изображение
people-add-reading = Чтение изображения…
people-add-nothing = Приглашение не найдено. Нужно изображение, на котором чётко виден весь QR-код с белыми полями.
people-add-found-mine = Это ваше собственное приглашение. Отправьте его другим, а сюда вставьте то, что пришлют вам.
people-add-found-friend = Это приглашение от { $name }: контакт уже добавлен.
people-add-found-added = Это приглашение от { $name }: вы уже добавили этого человека.
people-add-found-blocked = Вы заблокировали владельца этого приглашения. Если добавить его, его сообщения снова будут приходить.
people-add-name-hint = Имя контакта (необязательно)
people-add-words-hint = Сообщение (необязательно)
people-add-learn = Этот человек узнает ваше имя и то, как с вами связаться.
people-add-go = Поздороваться
people-dropped-invite = Приглашение найдено
people-invite-none = В этом тексте нет приглашения. Приглашение начинается с «mesh:».
people-invite-typo = В этом приглашении опечатка. Скопируйте его ещё раз целиком.
people-invite-made-wrongly = Приглашение недействительно. Попросите новое.
people-request-head = Запрос на добавление
people-request-title = «{ $name }» хочет добавить вас в контакты
people-request-title-nameless = Пользователь без имени хочет добавить вас в контакты
people-digits = ID в torTalk начинается с { $digits }
people-request-accept = Принять
people-request-ignore = Пропустить
people-request-block = Блокировать
people-request-learn = Пока вы не примете запрос, этот человек не узнает, видели ли вы его. Потом он узнает, как с вами связаться, и сможет вам писать.
people-request-gone = Этого запроса больше нет
people-request-blocked = Контакт заблокирован
people-hello-title = «{ $name }» рядом
people-hello-title-nameless = Рядом кто-то без имени
people-hello-learn = Этот человек узнает ваше имя и то, как с вами связаться, и решит, принять ли запрос.
people-verify-title = Проверка кода безопасности: { $name }
people-verify-text = Сравните эти числа лично или по телефону. У вас обоих они должны совпадать.
people-verify-same = Совпадают
people-verify-differ = Не совпадают
people-verify-done = Вы уже проверили этот код безопасности.
people-differ-title = Сверьте числа ещё раз
people-differ-text = Скорее всего, кто-то просто оговорился.
people-differ-then = Снова не совпадают? Значит, у кого-то из вас приглашение другого человека. Не пишите ничего, что должно остаться между вами и { $name }.
people-differ-do = Заблокируйте этот контакт. Потом добавьте друг друга заново, каждый с экрана другого.
people-differ-block = Заблокировать этот контакт
people-rename-title = Переименовать: { $name }
people-rename-text = Это имя видите только вы.
people-rename-field = Имя
people-rename-go = Переименовать
people-remove-title = Удалить { $name }?
people-remove-talk = Вы больше не сможете переписываться, пока снова не добавите { $name }. Этот человек может вас об этом попросить.
people-remove-waiting = Недоставленные сообщения отменяются. То, что уже есть у релея или контакта, ещё может дойти. Удаление у всех всё равно отправляется, поэтому вас могут увидеть в сети.
people-remove-kept = Сообщения останутся на обоих устройствах. Если снова добавить { $name }, они опять будут здесь. Здесь она не появится снова, если контакт тем временем сменит ключ.
people-remove-go = Удалить { $name }
people-block-title = Заблокировать { $name }?
people-block-in = Сообщения от { $name } не будут до вас доходить, и вы не сможете писать { $name }.
people-block-told = Этому человеку не сообщат, но он может заметить, что ничего не доходит.
people-block-kept = Ваши сообщения останутся. Разблокировать { $name } можно когда угодно. То, что будет написано до этого, ещё может прийти.
people-block-go = Заблокировать { $name }
people-sheet-title = Ваш лист восстановления
people-sheet-pending = Пока вы не подтвердите, ничего не изменится.
people-sheet-confirm = Я сохранил(а) его
contact-title = О контакте
contact-open-chat = Открыть чат
contact-safety-number = Код безопасности
contact-verified = Проверен
contact-unverified = Не проверен

## Message actions

chat-reply = Ответить
chat-react = Отреагировать
chat-react-more = Другие эмодзи
chat-edit = Изменить
chat-forward = Переслать
chat-select = Выбрать
chat-more = Действия с сообщением
chat-delete-me = Удалить у меня
chat-delete-everyone = Удалить у всех
chat-selected = Выбрано: { $count }
chat-select-end = Отменить выбор
chat-editing = Изменить сообщение
chat-edit-save = Отправить правку
chat-edit-cancel = Отменить правку
chat-replying = Ответ: { $name }
chat-replying-self = Ответ на ваше сообщение
chat-reply-cancel = Отменить ответ
chat-quote = Цитата: { $quote }
chat-quote-missing = Исходное сообщение недоступно
chat-edited = Изменено · { $time }
chat-reacted = Реакция { $emoji }: { $name }
chat-reacted-you = Ваша реакция: { $emoji }
chat-forward-title = { $count ->
    [one] Переслать { $count } сообщение
    [few] Переслать { $count } сообщения
   *[other] Переслать { $count } сообщений
}
chat-forward-search = Поиск контактов
chat-forward-nobody = Выберите хотя бы один чат.
chat-forward-to = Кому: { $names }
chat-forward-go = Переслать
chat-forward-unchanged = Файлы пересылаются без изменений, включая данные о месте, если они есть.
chat-forwarded = Переслано: { $names }
chat-delete-title = { $count ->
    [one] Удалить { $count } сообщение?
    [few] Удалить { $count } сообщения?
   *[other] Удалить { $count } сообщений?
}
chat-delete-everyone-means = «Удалить у всех» оставляет здесь пометку и просит torTalk контакта { $name } сделать то же. Отменить это нельзя.
chat-delete-copies = У получателей и в резервных копиях могут остаться копии.
chat-timer = Исчезающие сообщения
chat-timer-means = Новые сообщения удаляются у обеих сторон через это время. Для отправителя отсчёт идёт с доставки, для получателя — с прочтения. Получатель всё же может сохранить копию.
chat-timer-means-notes = Новые заметки удаляются через это время.
chat-timer-off = Выключено
chat-timer-current = Исчезающие сообщения: { $time }
chat-seconds = { $count ->
    [one] { $count } секунда
    [few] { $count } секунды
   *[other] { $count } секунд
}
chat-minutes = { $count ->
    [one] { $count } минута
    [few] { $count } минуты
   *[other] { $count } минут
}
chat-hours = { $count ->
    [one] { $count } час
    [few] { $count } часа
   *[other] { $count } часов
}
chat-days = { $count ->
    [one] { $count } день
    [few] { $count } дня
   *[other] { $count } дней
}
chat-weeks = { $count ->
    [one] { $count } неделя
    [few] { $count } недели
   *[other] { $count } недель
}
chat-pin = Закрепить чат
chat-unpin = Открепить чат
chat-pinned = закреплён
chat-archive = Архивировать чат
chat-unarchive = Вернуть из архива
chat-archived = Архив ({ $count })
chat-clear-menu = Очистить чат…
chat-clear-title = Очистить чат «{ $name }»?
chat-clear-kept = На устройстве контакта { $name } и в ваших резервных копиях ничего не удаляется.
chat-clear-go = Очистить чат
chat-delete-menu = Удалить чат…
chat-delete-chat-title = Удалить чат «{ $name }»?
chat-delete-chat-means = Контакт остаётся. Чтобы написать снова, найдите его по имени.
chat-erased-here = Сообщения будут навсегда стёрты с этого устройства.
chat-kept-by-contact = У { $name } копии останутся.
chat-kept-by-members = У других участников копии останутся.
chat-stays-member = Вы остаётесь в группе и получаете новые сообщения.
chat-group-forgotten = Вы больше не участник, поэтому группа тоже будет забыта.
chat-kept-in-backups = В резервных копиях и сохранённых файлах копии останутся.
chat-delete-chat-go = Удалить чат
chat-export-menu = Экспортировать чат…
chat-export-title = Экспорт чата
chat-export-html = Веб-страница (HTML)
chat-export-text = Обычный текст
chat-export-json = Данные (JSON)
chat-export-plain = Файл не зашифрован. Любой, у кого он есть, может прочитать чат.
chat-export-timed = Исчезающие сообщения не включаются.
chat-export-go = Сохранить…
chat-note-to-self = Заметки для себя
chat-notes-empty = Заметки, написанные здесь, хранятся в вашем профиле и никому не отправляются.
chat-notes-write = Напишите заметку

## Reconnecting

people-add-reconnect = Восстановить связь
people-add-reconnect-text = Нажмите, если сообщения перестали доходить. При необходимости по этому приглашению будет отправлен новый запрос.
people-add-reconnect-pending = Ваш запрос ещё не принят. Кнопка сохраняет это приглашение. Чтобы точно отправить и новый запрос, напишите сообщение.

## Settings

settings-save = Сохранить
settings-name = Ваше имя
settings-name-means = Его видят новые люди. У контактов остаётся сохранённое имя.
settings-invite = Заменить приглашение
settings-invite-means = Если ваше приглашение попало не к тем людям.
settings-invite-old = Запросы по прежним приглашениям больше не дойдут до вас через релей. Это касается и напечатанных QR-кодов; отменить замену нельзя.
settings-invite-contacts = Ваши контакты и чаты не изменятся.
settings-invite-nearby = Люди в вашей локальной сети по-прежнему могут отправить запрос, пока вы видны всем.
settings-invite-go = Заменить
settings-visible = Кто видит меня рядом
settings-visible-everyone = Все
settings-visible-contacts = Контакты
settings-visible-nobody = Никто
settings-read = Отчёты о прочтении
settings-read-on = Контакты видят, что вы прочитали их сообщения.
settings-read-off = Контакты видят, что сообщение дошло, но не видят, что вы его прочитали.
settings-blocked = Заблокированные
settings-unblock = Разблокировать
settings-language = Язык
settings-language-system = Как в системе
settings-notifications = Уведомления
settings-passphrase = Пароль
settings-passphrase-new = Новый пароль
settings-passphrase-again = Подтвердите пароль
settings-passphrase-differs = Пароли не совпадают
settings-passphrase-lost = Если вы его забудете, никто больше не откроет ваши чаты.
settings-passphrase-set-now = Задать пароль
settings-passphrase-change-now = Изменить пароль
settings-passphrase-remove = Убрать пароль
settings-passphrase-saved = Новый пароль задан. Существующие резервные копии открываются как прежде.
settings-passphrase-removed = Пароль убран.
settings-lock-now = Заблокировать
settings-lock-means = Пока вы не снимете блокировку, ничего не отправляется и не принимается.
settings-lock-discarded = При блокировке были потеряны правка или вложения, которые вы не отправили.
settings-recovery = Код восстановления
settings-recovery-earlier = Если вы восстановили копию, которая старше вашего листа восстановления, сохраните этот лист: прежние контакты принимают только его код.
settings-recovery-make = Создать
settings-recovery-another = Заменить…
settings-recovery-another-means = Контакты, которым известен первый код, не примут новый: он подойдёт только для тех, кого вы добавите позже. Заменяйте код, только если лист восстановления потерян.
settings-recovery-another-now = Создать новый код
settings-recovery-code = Код восстановления
settings-recovery-address = Ваше приглашение
settings-recovery-wrong = Сверьте весь код с листом восстановления
settings-stolen = Мой ключ украден
settings-lost = У меня пропало другое устройство
settings-lost-text = Введите данные с листа восстановления потерянного устройства. Затем снова добавьте контакты: по приглашению или находясь рядом.
settings-lost-address = Приглашение с листа (mesh:…)
settings-lost-now = Восстановить личность
settings-relays = Релеи
settings-relays-none = Релеи хранят сообщения, пока получатель не появится в сети. Вы не добавили ни одного.
settings-relays-means = Релеи хранят сообщения, пока получатель не появится в сети. { $count ->
    [0] Ни один не подключён.
   *[other] Подключено: { $count }.
}
settings-relays-most = Релеев может быть не больше четырёх.
settings-relay-address = Адрес релея
settings-relay-wrong = Введите адрес вида https://relay.example:8443
settings-relay-twice = Этот релей у вас уже есть
settings-relay-add = Добавить
settings-relay-remove = Удалить { $url }
settings-relay-remove-means = Вы больше не будете получать сообщения через этот релей. Уже отправленные приглашения могут перестать работать.
settings-relay-remove-now = Удалить релей
settings-relay-adopted = { $how }. Из приглашения или ссылки.
settings-relay-of-groups = Только для: { $title }. Отключится, когда вы выйдете.
settings-relay-keep = Сделать моим релеем
settings-relay-contact = Оператор: { $text }
settings-relay-terms = Условия: { $text }
settings-version = Версия { $version }
settings-help = Справка
settings-help-means = Открыть руководство в браузере (на английском)
settings-credits = Лицензии
settings-erase = Удалить всё
settings-erase-title = Удалить всё?
settings-erase-contacts = Контакты не получают уведомления и сохраняют свои копии чатов. Недоставленные сообщения не отправляются. То, что уже есть у релея или контакта, ещё может дойти.

## Errors

error-with-detail = { $summary } Подробности: { $detail }
error-unexpected = Произошла ошибка.
error-not-a-contact = Этого человека нет в ваших контактах.
error-blocked = Этот контакт заблокирован или отозвал свой ключ.
error-text-too-long = Сообщение слишком длинное.
error-text-empty = Сообщение пустое.
error-name = Это имя нельзя использовать.
error-card-outdated = У вас уже есть более новые данные этого контакта.
error-no-message = Этого сообщения больше нет.
error-unreachable = Этот адрес не отвечает.
error-offline = torTalk работает без доступа к сети.
error-no-network = Эту сеть нельзя использовать.
error-database = Не удалось прочитать или сохранить сообщения. Убедитесь, что диск доступен для записи и не заполнен.
error-profile-file = Не удалось прочитать или записать файл или папку этого профиля.
error-settings-save = Не удалось сохранить настройки.
error-setting = Эту настройку нельзя применить.
error-stopping = torTalk завершает работу.
error-busy = К torTalk подключено слишком много программ. Закройте одну и повторите попытку.
error-recovery-itself = Это ключ текущего профиля. Если вы восстановили профиль из копии и потерянное устройство может быть у кого-то, выберите «Мой ключ украден».
error-recovery-taken = В этом профиле уже восстановлена другая личность. Создайте для этой новый профиль.
error-not-allowed = Для этого сообщения это невозможно. Изменить или удалить сообщение у всех можно в течение 7 дней.
error-unsupported = Нет данных, что torTalk контакта это поддерживает. Если исчезающие сообщения включены, выключите их для отправки.

## Backups

backup-title = Резервная копия
backup-means = Сохраняет ваш ключ, контакты, сообщения, файлы и настройки в одном зашифрованном файле.
backup-begin = Создать копию…
backup-passphrase = Пароль копии
backup-now = Сохранить копию
backup-writing = Запись копии…
backup-restoring = Восстановление…
backup-restore = Восстановить из копии
backup-restore-now = Восстановить
backup-restore-anyway = Всё равно восстановить
backup-restored = Копия восстановлена. torTalk попросит контакты заново отправить более новые сообщения, доставленные за последние 7 дней, если они их не удалили.
backup-restored-undone = Ваши собственные более поздние личные сообщения не восстанавливаются. Более поздние изменения отменены, включая блокировки и замену приглашения.
backup-wrong-passphrase = Это не пароль этой копии.
backup-not-one = Этот файл не является резервной копией torTalk.
backup-newer = Для этой копии нужна более новая версия torTalk. Обновите torTalk.
backup-truncated = Эта копия неполная. Скопируйте файл ещё раз или возьмите другую копию.
backup-damaged = Эта копия повреждена. Скопируйте файл ещё раз или возьмите другую копию.
backup-failed = Не удалось создать или восстановить копию. Ничего не изменилось.
backup-review = При создании копии это ещё не было доставлено. Выберите, что отправить. Остальное будет отменено.
backup-restored-timers = До связи с контактом действуют таймеры исчезающих сообщений из копии. Проверьте их, прежде чем писать.
backup-lacks-files = В этой копии некоторые файлы отсутствуют или повреждены.
backup-saved-with-losses = Копия сохранена, но без утерянных или повреждённых файлов. Не удаляйте прежние копии.

## Files

files-picture = Изображение
files-voice = Голосовое сообщение
files-attach = Прикрепить файлы
files-caption = Добавьте подпись
files-preparing = Подготовка к отправке: { $count }
files-detach = Убрать { $file }
files-as-file = Отправить как файл
files-as-file-off = Большие изображения уменьшаются. Геоданные и другие метаданные удаляются.
files-as-file-mixed = С метаданными, кроме найденного местоположения, отправляется файлов: { $count }, начиная с { $file }. Остальные изображения при необходимости уменьшаются и теряют метаданные.
files-as-file-on = Оригиналы отправляются с метаданными, в которых может быть место съёмки.
files-too-large = { $file } превышает лимит { $limit }.
files-record = Записать голосовое сообщение
files-recording = Запись { $time }
files-record-discard = Удалить запись
files-record-stop = Остановить запись
files-record-send = Отправить запись
files-play = Воспроизвести
files-pause-voice = Приостановить воспроизведение
files-position = Позиция: { $done } из { $total }
files-progress = { $done } из { $total }
files-download = Скачать
files-pause = Приостановить передачу
files-resume = Продолжить передачу
files-retry = Повторить передачу
files-cancel = Отменить передачу
files-save = Сохранить в «Загрузки»
files-remove = Удалить с устройства
files-remove-go = Удалить
files-remove-all = Удалить все
files-remove-title = Удалить этот файл с этого устройства?
files-remove-all-title = Удалить файлы этого чата с этого устройства?
files-remove-keeps = Сообщения, миниатюры, маленькие файлы и сохранённые вами копии останутся.
files-remove-loses = Незавершённые передачи будут отменены. Возможно, удалённый файл не получится скачать снова.
files-view = Открыть изображение
files-preview = Миниатюра изображения
files-viewer = Просмотр изображений
files-undecodable = Не удаётся показать это изображение
files-previous = Предыдущее изображение
files-next = Следующее изображение
files-auto-download = Скачивать автоматически
files-auto-download-means = От контактов и групп: до 16 MiB для изображений и в локальной сети, 1 MiB в остальных случаях и 128 MiB для передачи участнику.
files-storage = Хранилище
files-storage-means = Просмотр и удаление файлов из ваших чатов.
files-storage-total = Файлы занимают { $size }
files-storage-about = Копии, сохранённые в других местах, не учитываются.
files-storage-line = { $size } · Файлов, занимающих место: { $count }
files-error-file = Возникла проблема с файлом.
files-error-no-file = Этого файла нет на устройстве, либо он был перемещён или изменён.
files-error-too-large = Файл слишком большой.
files-error-picture = Не удалось преобразовать изображение. Уберите его или выберите «Отправить как файл».
files-error-no-microphone = Микрофон не найден.
files-error-nothing-recorded = Ничего не записано.
files-error-timer = Таймер исчезающих сообщений изменился, поэтому остальное не отправлено. Проверьте таймер и отправьте снова.
files-error-location = В этом файле могут быть неудаляемые данные о местоположении. Чтобы всё же отправить его, включите «Отправить как файл».
files-folder-unchanged = Файлы в папке сохраняют метаданные, например место съёмки.
files-hidden-left = Скрытые файлы, например { $file }, не отправляются. Добавить их
files-hidden-sent = Скрытые файлы, например { $file }, отправляются. Исключить их
files-stop-voice = Остановить воспроизведение
files-voice-speed = Скорость: { $speed }
files-open = Открыть
files-open-refused = torTalk не открывает этот файл: его содержимое не относится к известным типам документов, изображений, аудио или видео. Сохраняйте его, только если доверяете отправителю.
files-save-all = Сохранить все
files-tile = { $file }, { $number } из { $count }
files-media = Медиа, файлы и ссылки
files-media-pictures = Медиа
files-media-files = Файлы
files-media-links = Ссылки
files-media-empty = В этом чате их нет
files-show-in-chat = Показать в чате
files-jump-date = Перейти к дате
files-edit = Обрезать или закрасить
files-edit-cover = Закрасить
files-edit-cover-means = Закрасьте то, что нельзя отправлять.
files-edit-crop = Обрезать
files-edit-crop-means = Выделите часть, которую нужно оставить.
files-edit-brush = Изменить размер кисти
files-edit-undo = Отменить
files-edit-done = Готово
files-avatar-choose = Выбрать изображение
files-avatar-own = Его получают только ваши контакты, без метаданных.
files-avatar-group = Его получают только участники, без метаданных.
files-avatar-remove = Удалить изображение

## Phones

phones-not-built = Веб-приложение не установлено. Установите пакет torTalk или выполните «cargo xtask web --install» в папке с исходным кодом.
contact-web = Через веб-страницу
contact-web-means = Сообщения приходят, только пока она открыта, а тот, кто её раздаёт, может подменить её и читать их.

## Without internet

offgrid-carry = Передавать сообщения всех
offgrid-carry-means = Обмениваться зашифрованными сообщениями с незнакомыми людьми поблизости, у которых это включено, чтобы ваши и их сообщения шли дальше. Получателю тоже нужно это включить. Посредники не могут прочитать сообщения, и в них никто не назван. В вашей сети видно, что вы передаёте сообщения. Нужно до 70 МиБ и немного вычислений для каждого вашего сообщения.
offgrid-carry-status = Хранится: { $count } ({ $size }). Посредников рядом: { $nearby }.
offgrid-carry-invisible = Пока вы никому не видны, обмена нет.
offgrid-neighbours = Отправлять через соседей
offgrid-neighbours-means = Тексты, подтверждения и сообщения групп доходят до релеев через соседа, который делится интернетом. Большие файлы и запросы от новых людей — нет.
offgrid-neighbours-seen = Посредники и этот сосед видят, каким релеем вы пользуетесь, и размер каждого сообщения. Прочитать его они не могут.
offgrid-also-carries = При этом включается и «Передавать сообщения всех».
offgrid-neighbours-idle = Сейчас не используется. Включится, когда релей будет недоступен.
offgrid-neighbours-unanswered = Через соседей пока нет ответа.
offgrid-neighbours-answered = За последние три дня через соседей приходили ответы.
offgrid-neighbours-waiting = Сообщений и подтверждений, которые ждут ответа релея: { $count }
offgrid-neighbours-no-relay = У вас нет релея, поэтому ответы не дойдут до вас этим путём.
offgrid-neighbours-old-relay = Ваш релей { $url } для этого устарел. Попросите оператора обновить его.
offgrid-stop-you = Вы
offgrid-stop-neighbours = Соседи
offgrid-stop-uplink = Общий интернет
offgrid-stop-relay = Релей

## Routes

routes-last-relay = Это ваш последний релей. Те, кто далеко, смогут писать вам только через общие контакты или через Tor, пока вы оба в сети.
routes-crowded = В этой сети много людей, поэтому видны могут быть не все. Их приглашения работают.

devices-title = Устройства
devices-means = Пользуйтесь теми же чатами на телефоне и других своих компьютерах.
devices-linked-means = Основное устройство хранит ваш ключ и привязывает другие устройства.
devices-this = Это устройство
devices-synced = Последняя синхронизация: { $time }
devices-never-synced = Ещё не синхронизировано
devices-waiting = Ожидающих изменений: { $count }
devices-unlink = Отвязать
devices-unlink-title = Отвязать «{ $name }»?
devices-unlink-this-title = Отвязать это устройство?
devices-unlink-stops = Оно перестанет получать ваши сообщения и писать от вашего имени, когда об этом узнают ваши контакты.
devices-unlink-unsynced = Сообщения и контакты, появившиеся на нём после последней синхронизации, не попадут на это устройство. Добавьте этих людей здесь заново, иначе они продолжат писать туда.
devices-unlink-unsent = Изменения, которые ещё не ушли с этого устройства, будут потеряны.
devices-unlink-no-wipe = На нём ничего не стирается: удалённой очистки нет. Тот, у кого оно окажется, сможет прочитать то, что на нём уже есть.
devices-unlink-this-keeps = Чаты на нём можно читать, пока вы их не сотрёте.
devices-unlink-number = Ваши коды безопасности не изменятся.
devices-erase = Стереть данные с устройства…
devices-link = Привязать устройство
devices-passphrase = Введите пароль, чтобы привязать устройство.
devices-continue = Продолжить
devices-code = QR-код для привязки устройства
devices-code-phone = На телефоне отсканируйте этот код.
devices-code-computer = На компьютере при первом запуске выберите «Привязать к основному устройству» и вставьте код.
devices-code-secret = Используйте его только на своём устройстве.
devices-code-left = Действует ещё { $time }
devices-code-copy = Скопировать код
devices-code-ended = Этот код больше не действует.
devices-code-new = Показать новый код
devices-digits-title = Введите шесть цифр
devices-digits-asking = Просит о привязке: { $name }
devices-digits-warning = Это устройство будет читать все ваши чаты и писать от вашего имени. Вводите только цифры, которые видите на своём устройстве, и никогда те, что вам кто-то прислал или назвал.
devices-digits = Шесть цифр
devices-digits-tries = Осталось попыток: { $count }
devices-replace = Заменить и отвязать «{ $name }»
devices-confirm = Привязать
devices-finishing = Ждём, пока новое устройство закончит. Не закрывайте torTalk на обоих.
devices-done-title = Устройство «{ $name }» привязано
devices-done = На него копируются ваши контакты, группы и недавние сообщения. Пока не закрывайте torTalk на обоих.
devices-ok = Готово
devices-join = Привязать к основному устройству
devices-join-text = На основном устройстве откройте «Настройки», затем «Устройства» и выберите «Привязать устройство».
devices-join-paste = Вставьте код привязки
devices-join-name = Название этого устройства
devices-join-digits = Введите эти цифры на основном устройстве
devices-join-waiting = Ожидание основного устройства…
devices-join-again = Начать заново
devices-not-invite = Это код для привязки устройства, а не приглашение. Он работает только на новом устройстве, в разделе «Привязать к основному устройству».
devices-group-waits = Группу создаст основное устройство. После этого она появится здесь.
devices-restore-title = Вы ещё пользуетесь устройством, на котором сделана копия?
devices-restore-text = Восстановленный профиль не должен работать на двух устройствах: каждое пропускало бы сообщения. Привязанные устройства получают всё.
devices-restore-link = Да, привязать к нему это устройство
devices-restore-go = Нет, восстановить из копии
devices-deletes-on-all = Удаление произойдёт на всех ваших устройствах. Отменить это нельзя.
devices-backup-means = Сохраняет сообщения и файлы этого устройства для чтения. Ваш ключ есть только в резервной копии основного устройства.

## Calls
call-start = Позвонить
call-answer = Ответить
call-decline = Отклонить
call-end = Завершить
call-mute = Выкл. микрофон
call-unmute = Вкл. микрофон
call-back = Перезвонить
call-again = Позвонить снова
call-microphone = Микрофон
call-speaker = Динамик
call-default-device = По умолчанию
