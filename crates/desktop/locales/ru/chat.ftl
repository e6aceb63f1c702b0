# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = Недоступно. Возможно, с этим профилем работает другая версия torTalk.

chat-reply-plain = Этот ответ будет отправлен обычным текстом, без цитаты.

chat-reacted-both = Реакция { $emoji }: вы и { $name }

chat-interrupted-message = Сообщение только что было удалено или исчезло.
chat-interrupted-contact = Этот контакт удалён или сменил ключ, поэтому он не переименован.
chat-interrupted-key = Этот контакт только что сменил ключ.
chat-interrupted-removed = Этот контакт только что удалён.
chat-forward-location = Файл содержит данные о месте, и они будут пересланы вместе с ним.
chat-forwarding = Подготовка большого файла к пересылке. Не закрывайте и не блокируйте torTalk.
chat-forward-interrupted = torTalk был закрыт, заблокирован или перезапущен во время пересылки большого файла. Проверьте чаты получателей и перешлите недостающее снова.
chat-delete-me-means = «Удалить у меня» удаляет только с этого компьютера. Отменить это нельзя.
chat-delete-undelivered = Недоставленные сообщения не отправляются. То, что уже есть у релея или контакта, ещё может дойти.
chat-delete-files = Файлы, ещё не загруженные контактом { $name }, остаются доступны до 14 дней. Чтобы отозвать файл, сначала отмените передачу.
chat-delete-saved-files = Файлы, которые вы сохранили или скачали в папку, останутся в ней.

chat-timer-menu = Исчезающие сообщения…
chat-expires = Исчезнет: { $time }
chat-timer-now = { $change } (сейчас: { $time })

chat-copy-draft = Копировать черновик
chat-archive-back = Архив: назад к чатам
chat-clear-still-sent = Исключение: недоставленный запрос контакта, изменение таймера или удаление у всех сохраняется и будет отправлено.
chat-remove-history = Также удалить историю чата
chat-remove-history-means = История чата навсегда удаляется с этого компьютера. На устройстве контакта { $name } она остаётся.
chat-export-omitted = Сохранено в { $file }. Не включено исчезающих сообщений: { $count }

chat-settings-failed = Не удалось открыть настройки системы.

chat-menu-more = Другие действия
