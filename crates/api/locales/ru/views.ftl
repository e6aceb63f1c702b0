# Model-translated from ../en/views.ftl.

view-notes = Никогда не отправляются по сети
view-connected = На связи
view-direct = На связи · прямое соединение
view-direct-pending = Ожидание прямого соединения · сообщения идут на релей
view-direct-failed = Прямое соединение не удалось · сообщения идут на релей
view-relay-untried = torTalk попробует релей собеседника
view-waits-for-contact = Нет связи · сообщения ждут собеседника или общего знакомого
view-not-connected = Нет соединения
view-waits-for-tor = Нет связи · сообщения ждут подключения Tor
view-no-tor-no-network = Нет связи · нет ни Tor, ни доверенной сети
view-invisible = Ваша видимость — «Никто» · сообщения не доходят до людей рядом
view-unreachable = Недоступен
view-request-pending = Запрос ещё не принят
view-request-ended = Вас не приняли в контакты
view-not-their-contact = Вас нет в контактах собеседника
view-blocked = Блокировка · ничего не приходит
view-revoked = Ключ отозван · переписка невозможна
view-resent = { $count ->
    [one] { $name }: снова запрошено { $count } сообщение, которое уже приходило, и оно отправлено. Так бывает, если кто-то из вас сменил ключ или устройство либо восстановил резервную копию или базу данных. Иначе спросите лично: ключ может быть у кого-то другого.
    [few] { $name }: снова запрошены { $count } сообщения, которые уже приходили, и они отправлены. Так бывает, если кто-то из вас сменил ключ или устройство либо восстановил резервную копию или базу данных. Иначе спросите лично: ключ может быть у кого-то другого.
    [many] { $name }: снова запрошено { $count } сообщений, которые уже приходили, и они отправлены. Так бывает, если кто-то из вас сменил ключ или устройство либо восстановил резервную копию или базу данных. Иначе спросите лично: ключ может быть у кого-то другого.
   *[other] { $name }: снова запрошено { $count } сообщения, которые уже приходили, и они отправлены. Так бывает, если кто-то из вас сменил ключ или устройство либо восстановил резервную копию или базу данных. Иначе спросите лично: ключ может быть у кого-то другого.
}
view-name-taken = { $wanted } уже есть в вашем списке, поэтому здесь { $name }
view-throttled = { $name } пишет так много, что остальное подождёт, иначе на этом диске кончится место. Блокировка это прекратит.
view-key-revoked = Ключ контакта { $name } отозван. Тот, кто им ещё пользуется, — другой человек.
view-namesake = Возможно, это не ваш контакт { $name }
view-namesake-advice = Так назваться может кто угодно. Этот человек говорит, что он { $name } и у него новое устройство? Тогда свяжитесь с { $name } по телефону или лично и спросите, прежде чем принять.
view-namesake-verified = Вы сверили код безопасности с { $name }, а это другой ключ. Если он утверждает, что это { $name } с нового устройства, спросите { $name } по телефону или лично, прежде чем принять запрос.
view-namesake-revoked = Ключ контакта { $name } объявлен украденным
view-namesake-revoked-advice = Этот запрос может быть отправлен с нового ключа или вором. Спросите { $name } по телефону или лично, прежде чем принять. После принятия начнётся новый чат.
view-awaits-new-key = У контакта { $name } новый ключ. Новые сообщения ждут, пока его устройство не станет доступно. Если он был в сети, обменяйтесь новыми приглашениями.
view-relay-plain = Релей контакта { $name } ({ $address }) не шифрует соединение и не используется. Сообщения доходят только пока вы на связи друг с другом, или через знакомых.
view-relay-plain-advice = Попросите { $name } использовать релей https:// или onion.
view-relay-private = Он находится в локальной сети, недоступной через Tor. Доверьтесь этой сети, если вы в ней, или попросите контакт добавить релей в интернете.
view-relay-other-key = Его ключ отличается от того, который сообщил ваш контакт. Если релей настроен заново, контакт должен удалить его и добавить снова. Затем обменяйтесь новыми приглашениями.
view-no-shared-route = У этого контакта нет релея, а это приложение не работает через локальную сеть. Попросите приглашение с релеем или отправьте своё.
view-no-tor-here = Сообщения ждут, пока рядом не окажется этот человек или общий контакт. На расстоянии обоим нужен релей.
view-no-request = Запрос контакта для { $name } не отправляется. Отправленный ранее запрос мог дойти, и его ещё могут принять.
view-no-mailbox = Ваш запрос ждёт: ни один релей вас не принял, поэтому ответ от { $name } не дошёл бы.
view-own-relay-needed = Чтобы получить ответ, вам также нужен собственный работающий релей.
view-relay-unusable = Релей контакта { $name } ({ $address }) недоступен.
view-contact-key-disowned = Ключ контакта { $name } объявлен украденным, а новый ключ не подтверждён.
view-contact-key-disowned-advice = Спросите лично или по телефону, прежде чем принимать запрос от этого имени.
view-contact-unproved = Кто-то без доказательств утверждает, что это { $name } с новым ключом.
view-contact-unproved-advice = Спросите лично или по телефону и, если это так, удалите старый контакт.
view-contact-not-accepted = { $name } в сети, но вас нет в списке контактов этого человека.
view-contact-not-accepted-advice = Попросите добавить вас снова.
view-route-invite-expired = Приглашение контакта { $name } истекло.
view-route-invite-expired-advice = Попросите новое.
view-route-invite-silent = Запрос по приглашению контакта { $name } ещё не доставлен.
view-route-invite-silent-advice = Нужно быть в сети одновременно. Если оно закрыто, попросите новое.
view-route-offline = { $name }: нет соединения через Tor.
view-route-offline-advice = Без релея обоим нужно быть в сети одновременно и использовать Tor.
view-route-no-address = { $name } не рядом и не имеет ни доступного релея, ни onion-адреса.
view-route-no-address-advice = Попросите новое приглашение с Tor или релеем.
view-contact-no-onion = С контактом { $name } нельзя связаться через Tor: у вас нет его onion-адреса, а у него нет рабочего релея.
view-contact-unconfirmed = Контакт { $name } ещё не подтвердил ваш новый ключ и может писать на старый.
view-contact-no-key = Действующий ключ контакта { $name } неизвестен, поэтому сообщения ждут.
view-contact-unanswered = Контакт { $name } не отвечает больше суток.
view-route-local-invite = Приглашение контакта { $name } работает только в одной сети, через посредников или на флешке.
view-route-needs-tor = Для связи с контактом { $name } на расстоянии нужен Tor.
view-route-no-relay = { $name } не рядом и не имеет релея, поэтому сообщения ждут встречи или общего контакта.
view-route-tor-not-ready = Для связи с контактом { $name } на расстоянии нужен Tor, а он не подключён.
view-route-no-way-back = Ответы контакта { $name } не дойдут издалека: у вас нет релея.
view-group-relay-only = Ответы контакта { $name } не дойдут издалека: релей { $address } служит только вашей группе.
view-keep-relay-means = Став вашим релеем, он хранит сообщения от всех ваших контактов и может видеть их IP-адреса. Он останется, пока вы его не удалите.
view-route-invisible = У контакта { $name } нет релея, а вы не устанавливаете соединений, пока вас никто не видит.
view-through-relay = Связь через релей
view-away = Не в сети · сообщения ждут: { $name }
view-through-page = Получит сообщения, когда откроет torTalk
view-request-sent = Запрос отправлен
view-delivery-unsent = Ждёт отправки
view-delivery-no-internet = Ждёт интернета
view-cause-internet = Нет интернета. Сообщения уйдут позже.
view-no-connection = Нет соединения. Сообщения уйдут позже.
view-no-connection-advice = Проверьте Wi-Fi или мобильный интернет. Сообщения уходят, только пока эта страница открыта.
view-cause-relay = Релей контакта { $name } не отвечает.
view-cause-absent = { $name } не рядом.
view-clock-behind = Ваши часы отстают ({ $time }).
view-clock-ahead = Ваши часы спешат ({ $time }).
view-clock-wrong = Ваши часы идут неверно.
view-clock-blocks-behind = Нет соединения: ваши часы отстают ({ $time }).
view-clock-blocks-ahead = Нет соединения: ваши часы спешат ({ $time }).
view-clock-blocks-wrong = Нет соединения: ваши часы идут неверно.
view-clock-advice = Включите автоматическую установку даты и времени в настройках устройства.
view-file-keep-open = Идёт отправка файла. Не закрывайте страницу.
view-page-no-address-advice = Попросите приглашение с релеем у пользователя { $name }.
view-page-exposure = Участники узнают ваше имя и ваши релеи. Участник, владеющий релеем, узнает и ваш IP-адрес.
view-waiting-title = Ждём, когда { $name } примет запрос
view-waiting-unsent = torTalk отправит ваш запрос, как только сможет.
view-waiting-keep-open = Запрос отправляется. Не закрывайте страницу.
view-waiting-on-device = Ваш запрос на устройстве контакта { $name }.
view-waiting-at-relay = Ваш запрос на релее.
view-waiting-can-close = Ваш запрос на релее. Страницу можно закрыть.
view-waiting-more = Ваш запрос на релее. Остальные сообщения уйдут, когда { $name } примет его и эта страница будет открыта.
view-stranger = Не в контактах
view-key-changed = У контакта { $name } новый ключ, подтверждённый кодом восстановления.
view-claimed = Кто-то ещё выдаёт себя за { $name }, используя код восстановления. Сверьте код безопасности лично или по телефону.
view-route-relay-full = На релее контакта { $name } нет места для вашего сообщения.
view-keeps-trying = torTalk продолжает попытки.
view-if-online = Если этот человек был в сети, обменяйтесь новыми приглашениями.
view-check-clock = Сначала проверьте часы этого устройства.
view-older-node = Этот профиль открыт в старой версии torTalk. Перезапустите его в этой версии, чтобы видеть все предупреждения.
view-action-try-again = Повторить
view-action-network-settings = Настройки сети
view-action-set-clock = Настроить дату и время
view-action-how-to-fix = Как исправить
view-action-verify = Проверить
view-action-invites = Обменяться приглашениями
view-action-show-tor = Состояние Tor
view-action-add-relay = Добавить релей
view-action-keep-relay = Использовать для личных сообщений…
view-action-show-relays = Состояние релея
view-action-visibility = Изменить видимость
view-action-use-tor = Подключиться через Tor
view-action-block = Заблокировать…
view-delivery-some = Доставлено: { $count } из { $total }
view-failed = Не удалось загрузить предупреждения об этом человеке.
view-file-no-room = На релее контакта { $name } нет места для файла.
view-file-no-room-advice = Место освободится, если скачать или отменить предыдущие файлы.
view-file-no-room-here = На вашем релее не хватило места для файла от { $name }.
view-delivery-waiting = Ждёт { $name }
view-delivery-with = Несёт { $name }
view-delivery-with-others = { $count ->
    [one] Несут { $name } и ещё { $count } человек
    [few] Несут { $name } и ещё { $count } человека
    [many] Несут { $name } и ещё { $count } человек
   *[other] Несут { $name } и ещё { $count } человека
}
view-delivery-with-people = { $count ->
    [1] У того, кто может передать
    [one] У { $count } человека, который может передать
    [few] У { $count } человек, которые могут передать
    [many] У { $count } человек, которые могут передать
   *[other] У { $count } человек, которые могут передать
}
view-delivery-at-relay = На релее
view-delivery-on-device = На устройстве { $name }
view-delivery-read = { $name }: прочитано
view-delivery-no-word = Нет вестей от { $name }
view-delivery-stopped = Остановлено
view-delivery-reached = Дошло до устройства { $name }
view-newer-version = Для этого сообщения нужна более новая версия torTalk
view-relay-adopted = torTalk пробует использовать релей из приглашения и для ваших сообщений. Им будут пользоваться все ваши контакты. В настройках видно, работает ли он или требует вашего согласия; там же его можно удалить.
view-needs-update = Для реакций, правок, удаления у всех и исчезающих сообщений контакту { $name } нужна более новая версия torTalk.
view-needs-accept = Реакции, правки, удаление у всех и изменение таймера недоступны, пока { $name } не примет ваш запрос.
view-needs-contact = Недоступно, пока этот человек заблокирован или не является контактом.
view-deleted = Это сообщение удалено
view-change-pending = Изменение ещё не доставлено
view-change-failed = Изменение не подтверждено; отправка прекращена
view-deletion-pending = Удаление ещё не доставлено
view-deletion-failed = Удаление не подтверждено; отправка прекращена
view-delete-timer-pending = Изменение таймера можно удалить только после его доставки.
view-timer-set = { $name } включает исчезающие сообщения: { $time }
view-timer-unset = { $name } выключает исчезающие сообщения
view-timer-you-set = Вы включили исчезающие сообщения: { $time }
view-timer-you-unset = Вы выключили исчезающие сообщения
view-file-wait = Ожидание
view-file-received = Файл у контакта { $name }
view-file-available = Не скачано
view-file-paused = Приостановлено
view-file-at-relay = Загружено на релей
view-file-declined = Контакт { $name } отклонил файл
view-file-cancelled = Отменено
view-file-withdrawn = Контакт { $name } отменил передачу
view-file-gone-theirs = У контакта { $name } больше нет этого файла
view-file-gone = Исходный файл перемещён, изменён или удалён
view-file-displaced = Файла больше нет в папке, куда вы его скачали
view-file-removed = Удалено из torTalk на этом устройстве
view-file-unknown = Неизвестное состояние
view-file-receiving = Скачивается
view-file-sending = Отправляется
view-file-wait-turn = В очереди
view-file-wait-link = Ждёт, пока вы и { $name } будете на связи
view-file-wait-upload = Ждёт, пока { $name } подключится или загрузит файл
view-file-wait-recipient = Ждёт, пока { $name } скачает файл
view-file-wait-peer-paused = Приостановлено контактом { $name }
view-file-wait-peer-disk = У контакта { $name } заполнен диск
view-file-wait-old-version = Контакту { $name } нужна более новая версия torTalk
view-file-wait-contact = Ждёт, пока вы и { $name } станете контактами
view-file-wait-relay-limit = Превышен лимит релея { $limit }. Ждёт, пока вы будете на связи друг с другом
view-file-wait-relay-full = На релее сейчас нет места
view-file-wait-relay = Релей недоступен или отклоняет файл
view-file-wait-not-offered = { $name } не предоставляет этот файл
view-file-wait-bad-data = Получены повреждённые данные, они отброшены
view-file-wait-disk-full = Ваш диск заполнен
view-file-wait-disk-write = Не удаётся записать файл
view-file-wait-disk-read = Не удаётся прочитать файл

view-group-members = { $count ->
    [one] { $count } участник
    [few] { $count } участника
    [many] { $count } участников
   *[other] { $count } участника
}
view-group-invitation = Вас пригласили в эту группу
view-group-out = Вы не состоите в этой группе
view-group-exposure = Участники узнают ваше имя и ваши релеи. Без режима «Защита» участник, владеющий релеем, узнает и ваш IP-адрес.
view-group-split = Группу передали дважды, поэтому участники могут видеть разные группы. Создайте новую.
view-group-needs-update = Обновите torTalk, чтобы писать в эту группу
view-group-role-owner = Владелец
view-group-role-admin = Администратор
view-group-role-invited = Приглашение отправлено
view-group-no-route = Связь только через других участников
view-group-delivery = На устройствах участников: { $count } из { $total }
view-group-no-readers = Нет участников для доставки
view-group-sent-to = В пути: { $name }
view-group-awaits-key-of = Ожидается новый ключ: { $name }
view-group-created = { $by } создаёт группу «{ $title }»
view-group-invited = { $by } приглашает: { $name }
view-group-joined = { $name } теперь в группе
view-group-left = { $name } покидает группу
view-group-removed = { $by } исключает: { $name }
view-group-promoted = { $name } теперь администратор
view-group-demoted = { $name } больше не администратор
view-group-new-owner = { $name } теперь владелец
view-group-avatar = { $by } меняет изображение группы
view-group-renamed = { $by } меняет название группы на «{ $title }»
view-group-announcements-on = Писать могут только администраторы
view-group-announcements-off = Писать могут все участники
view-group-undone = Это отменяет изменения, сделанные в то же время:
view-group-key-retired = Ключ участника { $name } утерян или украден и больше не используется
view-group-deleted-by = Сообщение удалено администратором { $name }
view-group-blocked = Сообщение от заблокированного человека
view-group-action-accept = Вступить в группу
view-group-action-decline = Отклонить приглашение
view-group-action-leave = Покинуть группу
view-group-action-add = Пригласить: { $name }
view-group-action-remove = Исключить: { $name }
view-group-action-promote = Назначить администратором: { $name }
view-group-action-demote = Снять с должности администратора: { $name }
view-group-action-handover = Сделать владельцем: { $name }
view-group-new = Новая группа
view-group-name = Название группы
view-group-create = Создать группу
view-group-details = Сведения о группе
view-group-add-people = Добавить людей
view-group-refused = В этой группе это невозможно.
view-file-shared = Файл есть у участника, и он может передать его дальше
view-file-wait-holder = Ожидание участника, у которого есть файл
view-file-wait-member = Участники могут скачать его, пока вы на связи
view-group-offered = Предложен участникам: { $count } из { $total }
view-group-offered-to = Предложен: { $name }
view-group-keep-open = Идёт отправка: не закрывайте страницу
view-group-slow = В режиме «Защита» отправка стольким участникам идёт медленно и тратит много трафика.
view-group-no-mailbox = Ваш релей не принимает ваш ящик для групп. Попросите у оператора место или новый код приглашения.
view-group-too-many-relays = Релеи других групп не оставляют места для релея этой группы. Добавьте свой релей.
view-group-link = Ссылка на эту группу
view-group-link-approval = Любой, у кого есть эта ссылка, может попросить вас принять его.
view-group-link-open = Любой, у кого есть эта ссылка, будет принят, когда запрос дойдёт до вашего устройства.
view-group-link-life = Она действует 7 дней с момента создания и содержит ваше собственное приглашение.
view-group-link-near = У вас нет релея, поэтому она работает только рядом с вами, через флешку и для контактов участников.
view-group-link-contacts = У вас нет релея и вы скрыты от незнакомцев, поэтому она работает только для контактов участников.
view-group-action-link = Ссылка с одобрением
view-group-action-open-link = Ссылка без одобрения
view-group-action-revoke-link = Отозвать ссылку и запросы по ней
view-group-action-approve = Принять: { $name }
view-group-action-reject = Отклонить: { $name }
view-group-action-withdraw = Больше не запрашивать
view-group-role-asking = Просит принять
view-group-role-asking-again = Просит вступить после удаления
view-group-requested = Запрос на вступление: { $name }
view-group-requests = В сведениях о группе ждёт запрос на вступление.
view-group-join = Попросить о вступлении
view-group-join-found = Это ссылка на группу «{ $title }».
view-group-join-means = Если у вас нет релея, релей из ссылки будет служить только этой группе. Если её администратор недоступен, запрос получат ваши подключённые контакты, чтобы передать его.
view-group-join-requests = Ваши запросы на вступление
view-group-join-waiting = Ещё не отправлен: нужна связь с администратором, его релеем или контактом из группы
view-group-join-with-contacts = Передан вашим контактам: участники группы перешлют его
view-group-join-sent = Запрос отправлен. Об отказе или отзыве ссылки вам не сообщат
view-group-join-can-close = Запрос отправлен. Страницу можно закрыть. Об отказе или отзыве ссылки вам не сообщат
view-group-join-ended = За 7 дней ответа не было. Попросите новую ссылку
view-group-gap = Некоторые сообщения не дошли до вас за 30 дней, и их может здесь не быть
view-group-fetched-again = { $name }: уже доставленные сообщения запрошены снова и отправляются. Если этот человек не восстанавливал резервную копию и не менял устройство, ключ может быть у кого-то другого
view-group-unknown-change = { $by }: изменение, для которого нужен более новый torTalk
view-group-not-joined = { $name } получит его после вступления
view-group-daily-limit = Вы достигли дневного лимита этой группы. Писать снова можно будет в течение суток.
view-group-reconnecting = Отправлено администратору; его ответ восстановит связь
view-group-join-by-tor = Ещё не отправлен: он уйдёт через Tor, когда вы и администратор будете в сети одновременно
view-group-join-means-tor = Если администратор не рядом, запрос идёт через Tor, и вы станете его контактом. Ваши подключённые контакты тоже получат запрос, чтобы передать его.
view-group-link-tor = Она работает через Tor, пока вы в сети, и её владельцы это видят. Вступившие так становятся вашими контактами.
view-group-owner-lost = Ключ участника { $name } утерян, а администраторов, которые могли бы вернуть его, не осталось. Создайте новую группу с теми же людьми.
view-group-nobody-joined = Пока никто не вступил. Приглашённые получат ваши сообщения после вступления.
view-group-blocked-reader = Вы заблокировали участника { $name }, поэтому передать его могут только другие
view-group-succeeded = { $name }: новый ключ
view-group-undone-removal = Удаление отменено: { $name }. Написанного за это время у участника нет
view-group-undone-admission = Приглашение отменено: { $name }
view-group-undone-name = Группа снова называется «{ $title }»
view-group-undone-timer = Для исчезающих сообщений снова действует прежняя настройка
view-group-held-back = Не подтверждено: теперь пишут только администраторы
view-group-old-key = Подтвердили { $count } из { $total } участников. У остальных сообщения может не быть, так как ваш ключ изменился: отправьте его снова
view-no-network = У этого компьютера нет сети, поэтому сообщения для { $name } ждут.
view-no-network-hotspot = Подойдёт любой Wi-Fi, даже точка доступа телефона без интернета. Подключитесь к ней оба.
view-no-network-cable = Подойдёт и сетевой кабель между двумя компьютерами, без роутера.
view-no-network-drive = Сообщения и файлы можно переносить на флешке.
view-carried-by-strangers = Их могут доставить и незнакомые посредники поблизости, если у { $name } это включено.
view-action-carry = Передавать сообщения всех
view-action-drive = Использовать флешку
view-contact-no-relay = Ни один релей контакта { $name } нельзя использовать.
view-no-internet = Возможно, нет интернета: релей пользователя { $name } ({ $address }) недоступен.
view-no-internet-advice = Без интернета сообщения доходят по общей сети, через тех, кто передаёт сообщения всех, или на флешке.
view-relay-gone = Если интернет работает, а релея больше нет, выберите другой и обменяйтесь новыми приглашениями.
view-trust-advice = Если { $name } в этой сети, сделайте её доверенной, чтобы общаться без Tor. Если у собеседника включена функция «Защита», ему нужно сделать то же.
view-action-trust = Доверять этой сети
view-route-relay-busy = Релей пользователя { $name } переполнен или не работает и не принимает сообщения.
view-route-relay-busy-advice = Сообщите оператору, что его диск может быть заполнен, или попросите пользователя { $name } добавить другой релей.
view-group-no-address = { $name } не в ваших контактах и не имеет релея. Сообщения ждут, пока этот человек окажется рядом или их передаст другой участник.
view-group-no-key = Действующий ключ пользователя { $name } неизвестен. Сообщения ждут, пока этот человек окажется рядом или их передаст другой участник.
view-group-awaits-key = Исчезающие сообщения ждут нового ключа пользователя { $name }. Он придёт, когда этот человек будет в сети. После этого ваш torTalk должен работать, чтобы их отправить.
view-group-no-address-advice = Обменяйтесь приглашениями с пользователем { $name }, чтобы не зависеть от других участников. На расстоянии нужно приглашение с Tor или релеем.
view-group-also-waiting = То же относится к участникам: { $name }
view-group-join-no-route = В ссылке на { $name } нет релея, поэтому запрос ждёт связи с администратором или с вашим контактом из группы.
view-delivery-on-drive = Скопировано на флешку
view-delivery-in-pool = Предложено тем, кто передаёт сообщения всех
view-group-on-drive = Скопировано на флешку для пользователя { $name }
view-group-in-pool = Предложено тем, кто может передать это пользователю { $name }

view-step-wrote = Вы его написали
view-step-took = Отправилось в путь с { $name }
view-step-somebody = Кто-то рядом взял его с собой
view-step-others = Взяли с собой и другие: { $count }
view-step-relay = Релей подтвердил его своей подписью
view-step-relay-too = Ещё один релей подтвердил его своей подписью
view-step-no-room = Релей пока больше ничего не принимает для { $name }
view-step-stopped = Отправка остановлена
view-step-gave-up = Нет вестей от { $name } уже 90 дней
view-next-nobody = Получение пока никто не подтвердил
view-next-key = Уйдёт, когда устройство { $name } снова даст о себе знать
view-next-accept = Уйдёт, когда { $name } примет ваш запрос
view-next-met = Ожидание передачи: { $carrier } → { $name }, если они в контактах друг у друга
view-next-met-nobody = Ожидание, пока кто-то из них передаст его: { $name }, если они в контактах друг у друга
view-next-confirm = Устройство { $name } ещё не подтвердило его
view-next-relay = Ожидание, пока { $name } его получит и подтвердит
view-next-read = Пока неизвестно, прочитано ли оно у { $name }

view-web-link-copy = Копировать веб-ссылку
view-web-link-means = Для веб-ссылки нужен только браузер. Она требует доверия к оператору релея, чья страница могла бы прочитать приглашение и чаты любого, кто её откроет.

view-protection-own-key = Зашифровано отдельным ключом. Когда сообщение дойдёт и вы оба его удалите, ни одно из устройств не сможет открыть перехваченную копию.
view-protection-daily-key = До сих пор ваше устройство отправляло его только по действующим соединениям или с суточными ключами, которые устройства участников стирают через три дня.
view-protection-sealing-key = Зашифровано ключом, который хранится на устройстве получателя несколько недель, даже если сообщение удалено.
view-protection-too-large = Слишком велико для отдельного ключа. Зашифровано ключом, который хранится на устройстве получателя несколько недель, даже если сообщение удалено.
view-protection-old-program = Последняя известная версия torTalk у контакта { $name } была слишком старой для отдельных ключей. Зашифровано ключом, который хранится на устройстве получателя несколько недель, даже если сообщение удалено.
view-no-key-chains = Последняя известная версия torTalk у контакта { $name } хранит ключ исчезающих сообщений несколько недель.
view-awaits-prekey = Исчезающие сообщения ждут одного ответа от устройства контакта { $name }, чтобы каждое получило отдельный ключ. Затем для их отправки ваш torTalk должен быть запущен.

view-group-declined = { $name } отклоняет приглашение
view-group-joined-by-link = { $name } вступает по ссылке
view-group-avatar-removed = { $by } удаляет изображение группы
view-group-described = { $by } меняет описание
view-group-history-on = { $by } включает историю: сообщения с этого места 30 дней доступны тем, кто вступит позже
view-group-history-off = { $by } выключает историю: вступившие позже не получат прежних сообщений
view-group-purged = { $by } удаляет все сообщения участника { $name }
view-group-closed-by = { $by } закрывает группу
view-group-continued-by = { $by } продолжает эту группу в новой
view-group-fold-joined = { $count ->
    [0] { $name } теперь в группе
    [one] { $name } и ещё { $count } человек теперь в группе
    [few] { $name } и ещё { $count } человека теперь в группе
    [many] { $name } и ещё { $count } человек теперь в группе
   *[other] { $name } и ещё { $count } человека теперь в группе
}
view-group-fold-invited = { $count ->
    [0] { $name } получает приглашение
    [one] Приглашены { $name } и ещё { $count } человек
    [few] Приглашены { $name } и ещё { $count } человека
    [many] Приглашены { $name } и ещё { $count } человек
   *[other] Приглашены { $name } и ещё { $count } человека
}
view-group-fold-show = Показать
view-group-missing = Некоторые сообщения сюда ещё не дошли
view-group-you = Вы
view-group-not-contact = Это не ваш контакт { $name }
view-group-not-you = Это не вы
view-group-any-name = Кто угодно может выбрать любое имя.

view-group-you-created = Вы создали группу «{ $title }»
view-group-you-invited = Вы пригласили: { $name }
view-group-you-removed = Вы исключили: { $name }
view-group-you-purged = Вы удалили все сообщения участника { $name }
view-group-you-promoted = Вы назначили администратором: { $name }
view-group-you-demoted = Вы сняли с должности администратора: { $name }
view-group-you-handed-over = Вы сделали владельцем: { $name }
view-group-you-renamed = Вы изменили название группы на «{ $title }»
view-group-you-changed-avatar = Вы изменили изображение группы
view-group-you-removed-avatar = Вы удалили изображение группы
view-group-you-described = Вы изменили описание
view-group-you-history-on = Вы включили историю: сообщения с этого места 30 дней доступны тем, кто вступит позже
view-group-you-history-off = Вы выключили историю: вступившие позже не получат прежних сообщений
view-group-you-closed = Вы закрыли группу
view-group-you-continued = Вы продолжаете эту группу в новой
view-group-you-deleted = Вы удалили это сообщение

view-group-invited-you = { $by } приглашает вас
view-group-joined-you = Вы вступили в группу
view-group-joined-by-link-you = Вы вступили по ссылке
view-group-left-you = Вы покинули группу
view-group-declined-you = Вы отклонили приглашение
view-group-removed-you = { $by } исключает вас
view-group-purged-you = { $by } удаляет все ваши сообщения
view-group-promoted-you = Вы теперь администратор
view-group-demoted-you = Вы больше не администратор
view-group-new-owner-you = Вы теперь владелец
view-group-succeeded-you = У вас новый ключ
view-group-key-retired-you = Ваш прежний ключ больше не используется
view-group-undone-removal-you = Ваше исключение отменено. Написанного за это время у вас нет
view-group-undone-admission-you = Ваше приглашение отменено

view-group-fact-timer = Сообщения в этой группе исчезают после прочтения, срок: { $time }
view-group-fact-history = Вступившие позже получат сообщения за последние 30 дней
view-group-closed = Эта группа закрыта
view-group-continued = Эта группа продолжается в новом чате.
view-action-open-successor = Открыть
view-group-owner-gone = Ключ владельца утерян, поэтому сменить администраторов нельзя. Администратор может продолжить группу в новой.
view-group-storage-full = Эта группа достигла лимита хранилища ({ $limit }), поэтому новые сообщения не принимаются. Удалите часть сообщений или увеличьте лимит в настройках.
view-group-storage-total = Ваши группы достигли лимита хранилища ({ $limit }), поэтому новые сообщения не принимаются. Удалите часть сообщений или увеличьте лимит в настройках.
view-group-erase-owned = Эти группы принадлежат вам и останутся без владельца: { $title }. Сначала передайте или закройте их.
view-group-request-via = { $name } состоит в вашей группе «{ $title }».
view-group-files-full = Загруженные файлы достигли лимита хранилища ({ $limit }), поэтому файлы от тех, кого нет в ваших контактах, ждут, пока вы их загрузите.
view-member-request-refused = { $name } не принимает запросы в контакты через группы.
view-member-request-old = У пользователя { $name } в последний раз была старая версия torTalk: она получит ваш запрос, только когда вы в одной сети.
view-member-request-no-group = Сейчас у вас нет общей группы с пользователем { $name }, поэтому запрос не может пройти через группу.
view-member-request-advice = Попросите приглашение или передайте своё.

view-group-pinned-by = Закреплено участником { $name }
view-group-pinned-by-you = Закреплено вами
view-group-pin = Закрепить для всех
view-group-unpin = Открепить
view-group-pins-full = Закреплено три сообщения. Сначала открепите одно
view-group-pins-missing = Закреплены три сообщения, и не все они есть у вас. Попросите закрепившего их администратора открепить одно

view-group-admitted-by = Вступление одобрено участником { $name }
view-group-admitted-by-you = Вступление одобрено вами
view-group-offer-message = Написать
view-group-offer-message-hint = Отправит запрос на добавление в контакты
view-group-offer-promote = Назначить администратором
view-group-offer-demote = Снять с должности администратора
view-group-offer-approve = Принять
view-group-offer-reject = Отклонить
view-group-offer-handover = Сделать владельцем…
view-group-handover-title = Сделать участника { $name } владельцем?
view-group-handover-text = { $name } будет назначать администраторов, а вы станете обычным участником. Вернуть группу сможет только { $name }.
view-group-handover-button = Сделать владельцем
view-group-offer-block = Заблокировать…
view-group-block-title = Заблокировать участника { $name }?
view-group-block-text = Новые сообщения этого человека будут скрыты во всех ваших группах, и он не сможет вам писать. Он по-прежнему сможет читать то, что вы пишете здесь.
view-group-block-button = Заблокировать
view-group-offer-remove = Исключить из группы…
view-group-remove-title = Исключить участника { $name }?
view-group-remove-text = Этот человек перестанет получать сообщения, но сохранит уже полученные. Вернуть его сможет только администратор.
view-group-remove-button = Исключить
view-group-offer-purge = Исключить за спам…
view-group-purge-title = Исключить участника { $name } за спам?
view-group-purge-text = Все сообщения этого человека будут удалены у всех участников, а ссылка, по которой он вступил, перестанет работать. Это нельзя отменить.
view-group-purge-button = Исключить и удалить
view-group-leave-title = Покинуть группу «{ $title }»?
view-group-leave-text = Сообщения останутся у вас, но новые приходить не будут. Вернуть вас сможет только администратор.
view-group-leave-button = Покинуть
view-group-successor-title = Выберите нового владельца
view-group-successor-text = Чтобы вы могли выйти, группе «{ $title }» нужен владелец.
view-group-successor-button = Передать и покинуть
view-group-offer-close = Закрыть группу…
view-group-close-title = Закрыть группу «{ $title }» для всех?
view-group-close-text = Никто больше не сможет писать или вступать. Сообщения останутся у всех. Это нельзя отменить.
view-group-close-button = Закрыть группу
view-group-offer-continue = Продолжить без владельца…
view-group-continue-title = Продолжить «{ $title }» в новой группе?
view-group-continue-text = Вы станете владельцем новой группы с теми же настройками, администраторами и участниками. Прежние сообщения останутся в этом чате, а он будет указывать на новый. Нынешний владелец получит приглашение только с новым ключом.
view-group-continue-button = Продолжить
view-group-delete-member = Сообщения стираются только на этом устройстве. Вы остаётесь участником, и чат вернётся со следующим сообщением.
view-group-delete-invited = Приглашение действует, пока вы его не отклоните.
view-group-delete-ended = Сообщения стираются только на этом устройстве.
view-group-delete-and-leave = Покинуть и удалить

view-group-edit = Изменить
view-group-description = Описание
view-group-timer = Исчезающие сообщения
view-group-link-row = Ссылка на группу
view-group-link-until = До: { $title }
view-group-link-title = Ссылка на группу { $title }
view-group-link-approve = Одобрять новых участников
view-group-link-revoke = Отозвать ссылку
view-group-link-copy = Копировать ссылку
view-group-history = История для новых участников
view-group-history-hint = Вступившие получают написанное за последние 30 дней, пока эта настройка была включена, кроме исчезающих сообщений.
view-group-show-all = Показать всех
view-group-view-contact = Открыть контакт
view-group-asks = { $name } просит принять в группу
view-group-ask-count = { $count ->
    [one] { $count } запрос на вступление
    [few] { $count } запроса на вступление
    [many] { $count } запросов на вступление
   *[other] { $count } запроса на вступление
}
view-group-review = Рассмотреть
view-group-join-title = Вступить в группу «{ $title }»?
view-group-new-hint = До 200 человек

view-invite-anywhere = Работает рядом и издалека
view-invite-far = Работает через интернет
view-invite-near-tor = Работает рядом, а издалека до { $date }
view-invite-tor = Работает через Tor до { $date }
view-invite-near-onion = Работает рядом, а издалека через Tor
view-invite-onion = Работает только через Tor
view-invite-near-starting = Работает рядом · Tor запускается
view-invite-starting = Пока не работает · Tor запускается
view-invite-near-plain = Работает рядом и для тех, кто добавит ваш релей
view-invite-plain = Работает только для тех, кто добавит ваш релей
view-invite-near = Работает только рядом
view-invite-local = Работает только в сети вашего релея
view-invite-near-no-relay = Работает рядом · релей не подключён
view-invite-no-relay = Сейчас не работает · релей не подключён
view-invite-nowhere = Сейчас по нему с вами не связаться
view-card-invite = Приглашение
view-card-invite-of = Приглашение: { $name }
view-card-own = Ваше приглашение
view-card-name = { $name }
view-card-unknown = Новый человек
view-card-group = Ссылка на группу · до { $date }
view-card-group-expired = Ссылка на группу · истекла
view-card-group-of = Ссылка на { $name }
view-card-add = Добавить контакт
view-card-view = Посмотреть группу
view-card-open = Открыть чат
