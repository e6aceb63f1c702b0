# The "New" dialog, and the screens of groups. Model-translated.

side-new = Создать
side-new-search = Найдите контакт или вставьте приглашение
side-new-contact-hint = Поделитесь приглашением или введите чужое
side-new-contacts = Контакты
group-on = Вкл.
group-invite = Пригласить
group-edit-title = Изменить группу
group-chip-remove = Снять выбор: { $name }
group-link-create = Создать ссылку
group-join-seen = Участники увидят ваше имя и ваши релеи.
group-join-address = Если кто-то из них владеет релеем, тот может увидеть ваш IP-адрес.
group-mentioned = вас упомянули
group-preview-author = { $name }:
group-delete-everyone-means = «Удалить у всех» оставляет здесь отметку и просит torTalk каждого участника сделать то же. Это нельзя отменить.

group-member-requests = Запросы от участников групп
group-member-requests-means = Участники ваших групп могут отправлять вам запросы на добавление в контакты.
group-storage = Предел хранения для одной группы, МиБ
group-storage-total = Предел хранения для всех групп, МиБ
group-storage-means = По достижении предела новые сообщения не принимаются.
