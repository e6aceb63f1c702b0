# model-translated

more = Ещё
edit-cut = Вырезать
edit-copy = Копировать
edit-paste = Вставить
edit-select-all = Выделить всё
edit-too-long = Ничего не вставлено: поле вмещает не более { $limit } КБ текста. Вставьте часть покороче.

notify-somebody = У вас новое сообщение
tray-open = Открыть torTalk
tray-pause = Приостановить уведомления
tray-quit = Выйти из torTalk

machine-invite-file = Приглашение torTalk
machine-saved = Сохранено в { $file }
machine-sheet-saved = Сохранено в { $file }. Перенесите файл с этого компьютера.
machine-sheet-copied = Скопировано. Другие приложения могут читать буфер обмена, поэтому сразу вставьте текст в надёжное место.
machine-no-printer = Не найдены ни окно печати, ни программа просмотра PDF. Сохраните лист или перепишите его.
machine-no-browser = Не удалось открыть браузер. Выберите браузер по умолчанию или скопируйте ссылку.
machine-not-copied = Здесь нельзя скопировать изображение. Сохраните его.
machine-no-dialog = Диалог выбора файлов недоступен. Скопируйте изображение и вставьте его сюда.
machine-file-gone = Этого файла больше нет.
machine-file-denied = У вас нет права открывать этот файл.
machine-file-unread = Этот файл не читается.
machine-file-no-picture = Этот файл не является изображением PNG, JPEG или WebP.
machine-file-large = Изображение слишком большое.
machine-nothing-copied = В буфере обмена нет изображения.
machine-camera-gone = Камера отключена.
machine-camera-unknown = Формат видео этой камеры не поддерживается.

notify-join-request = Новый запрос на вступление
notify-accepted = Ваш запрос принят
notify-reaction = Реакция { $emoji } на ваше сообщение
notify-reacted = Реакция на ваше сообщение
