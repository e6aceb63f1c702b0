# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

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

chat-needs-node = Недоступно. Возможно, с этим профилем работает другая версия torTalk.

chat-editing = Изменить сообщение
chat-edit-save = Отправить правку
chat-edit-cancel = Отменить правку
chat-replying = Ответ: { $name }
chat-replying-self = Ответ на ваше сообщение
chat-reply-cancel = Отменить ответ
chat-reply-plain = Этот ответ будет отправлен обычным текстом, без цитаты.

chat-quote = Цитата: { $quote }
chat-quote-missing = Исходное сообщение недоступно
chat-edited = Изменено · { $time }
chat-reacted = Реакция { $emoji }: { $name }
chat-reacted-you = Ваша реакция: { $emoji }
chat-reacted-both = Реакция { $emoji }: вы и { $name }

chat-forward-title = { $count ->
    [one] Переслать { $count } сообщение
    [few] Переслать { $count } сообщения
   *[other] Переслать { $count } сообщений
}
chat-forward-search = Поиск контактов
chat-forward-nobody = Выберите хотя бы один чат.
chat-forward-to = Кому: { $names }
chat-forward-go = Переслать
chat-interrupted-message = Сообщение только что было удалено или исчезло.
chat-interrupted-contact = Этот контакт удалён или сменил ключ, поэтому он не переименован.
chat-interrupted-key = Этот контакт только что сменил ключ.
chat-interrupted-removed = Этот контакт только что удалён.
chat-forward-unchanged = Файлы пересылаются без изменений, включая данные о месте, если они есть.
chat-forward-location = Файл содержит данные о месте, и они будут пересланы вместе с ним.
chat-forwarded = Переслано: { $names }
chat-forwarding = Подготовка большого файла к пересылке. Не закрывайте и не блокируйте torTalk.
chat-forward-interrupted = torTalk был закрыт, заблокирован или перезапущен во время пересылки большого файла. Проверьте чаты получателей и перешлите недостающее снова.
chat-delete-title = { $count ->
    [one] Удалить { $count } сообщение?
    [few] Удалить { $count } сообщения?
   *[other] Удалить { $count } сообщений?
}
chat-delete-me-means = «Удалить у меня» удаляет только с этого компьютера. Отменить это нельзя.
chat-delete-undelivered = Недоставленные сообщения не отправляются. То, что уже есть у релея или контакта, ещё может дойти.
chat-delete-files = Файлы, ещё не загруженные контактом { $name }, остаются доступны до 14 дней. Чтобы отозвать файл, сначала отмените передачу.
chat-delete-everyone-means = «Удалить у всех» оставляет здесь пометку и просит torTalk контакта { $name } сделать то же. Отменить это нельзя.
chat-delete-copies = У получателей и в резервных копиях могут остаться копии.
chat-delete-saved-files = Файлы, которые вы сохранили или скачали в папку, останутся в ней.

chat-timer = Исчезающие сообщения
chat-timer-menu = Исчезающие сообщения…
chat-timer-means = Новые сообщения удаляются у обеих сторон через это время. Для отправителя отсчёт идёт с доставки, для получателя — с прочтения. Получатель всё же может сохранить копию.
chat-timer-means-notes = Новые заметки удаляются через это время.
chat-timer-off = Выключено
chat-timer-current = Исчезающие сообщения: { $time }
chat-expires = Исчезнет: { $time }
chat-timer-now = { $change } (сейчас: { $time })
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
chat-copy-draft = Копировать черновик
chat-archive-back = Архив: назад к чатам
chat-clear-menu = Очистить чат…
chat-clear-title = Очистить чат «{ $name }»?
chat-clear-means = Все сообщения этого чата удаляются с этого компьютера. Отменить это нельзя.
chat-clear-kept = На устройстве контакта { $name } и в ваших резервных копиях ничего не удаляется.
chat-clear-still-sent = Исключение: недоставленный запрос контакта, изменение таймера или удаление у всех сохраняется и будет отправлено.
chat-clear-go = Очистить чат
chat-delete-menu = Удалить чат…
chat-delete-chat-title = Удалить чат «{ $name }»?
chat-delete-chat-means = Контакт остаётся. Чтобы написать снова, найдите его по имени.
chat-delete-chat-go = Удалить чат
chat-remove-history = Также удалить историю чата
chat-remove-history-means = История чата навсегда удаляется с этого компьютера. На устройстве контакта { $name } она остаётся.
chat-export-menu = Экспортировать чат…
chat-export-title = Экспорт чата
chat-export-html = Веб-страница (HTML)
chat-export-text = Обычный текст
chat-export-json = Данные (JSON)
chat-export-plain = Файл не зашифрован. Любой, у кого он есть, может прочитать чат.
chat-export-timed = Исчезающие сообщения не включаются.
chat-export-go = Сохранить…
chat-export-omitted = Сохранено в { $file }. Не включено исчезающих сообщений: { $count }
chat-note-to-self = Заметки для себя
chat-notes-empty = Заметки, написанные здесь, хранятся в вашем профиле и никому не отправляются.
chat-notes-write = Напишите заметку
