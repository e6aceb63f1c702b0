# model-translated

people-start-title = Как вас зовут?
people-start-text = Без аккаунта, без номера телефона, и интернет не нужен.
people-start-name = Ваше имя
people-start-go = Начать
people-start-busy = Запускается…
people-start-empty = Введите имя, чтобы другие могли вас узнать.
people-name-long = Имя слишком длинное.
people-name-unseen = В этом имени есть невидимый знак. Наберите имя заново.

people-choose-title = Выберите профиль
people-choose-text = На этом компьютере несколько профилей.

people-lock-title = Введите пароль
people-lock-text = Он открывает ваши сообщения на этом компьютере.
people-lock-elsewhere = Этот профиль открыт в другой программе. Пока она работает, ваши сообщения можно прочитать без пароля.
people-lock-field = Пароль
people-lock-show = Показать пароль
people-lock-hide = Скрыть пароль
people-lock-go = Разблокировать
people-lock-forgot = Я не помню пароль
people-lock-busy = Разблокировка…
people-lock-wrong = Пароль не подошёл. Проверьте, не включён ли Caps Lock, и попробуйте ещё раз.

people-opening = Открывается…

people-damaged-title = База данных повреждена
people-damaged-text = Часть файла с контактами и сообщениями не читается. Ваш личный ключ не повреждён.
people-damaged-contacts = Контакты: можно восстановить { $saved }, потеряно { $lost }
people-damaged-messages = Сообщения: можно восстановить { $saved }, потеряно { $lost }
people-damaged-after = После восстановления torTalk запросит у контактов их потерянные сообщения за последние 7 дней. Повреждённый файл останется рядом с новым.
people-damaged-add = Чат с потерянным контактом скрыт, пока вы не добавите этот контакт снова.
people-damaged-go = Восстановить и продолжить
people-damaged-busy = Восстановление…

people-broken-title = Не удалось запустить torTalk
people-broken-port = Выбрать порт автоматически
people-broken-again = Попробовать ещё раз
people-broken-copy = Копировать текст ошибки
people-broken-folder = Открыть папку профиля

people-add-title = Добавить контакт
people-add-mine = Ваше приглашение
people-add-theirs = Ввести приглашение
people-add-mine-text = Любой, кто отсканирует код, сможет отправить вам запрос.
people-add-mine-near = Любой, кто отсканирует код, сможет отправить вам запрос, пока вы в одной сети.
people-add-mine-hidden = Сейчас этим приглашением нельзя воспользоваться: у вас нет работающего релея, а незнакомые рядом вас не видят.
people-add-mine-forbidden = Сейчас этим приглашением нельзя воспользоваться: Защита не разрешает соединение с вашим релеем, а незнакомые рядом вас не видят.
people-add-mine-plain = Ваш релей не зашифрован. Людям из других сетей нужно добавить его самим, чтобы связаться с вами.
people-add-theirs-text = Вставьте приглашение, которое вам прислали, или отсканируйте его.
people-code-name = Ваше приглашение в виде QR-кода
people-code-wait = Загрузка…
people-code-larger = Показать QR-код крупнее
people-code-copy = Скопировать приглашение
people-code-copied = Скопировано
people-code-copy-picture = Копировать QR-код
people-code-save = Сохранить QR-код
people-code-print = Напечатать
people-add-invite = Приглашение собеседника
people-add-offered = Взять только что открытое приглашение
people-add-camera = Сканировать QR-код
people-add-camera-stop = Выключить камеру
people-add-camera-wait = Камера включается…
people-add-camera-name = Изображение с камеры
people-add-camera-text = Поднесите QR-код собеседника к камере.
people-add-picture = Открыть изображение
people-add-clipboard = Вставить изображение
people-add-reading = Чтение изображения…
people-add-nothing = Приглашение не найдено. Нужно изображение, на котором чётко виден весь QR-код с белыми полями.
people-add-drop-hint = Изображение можно перетащить в это окно.
people-add-found = Это приглашение torTalk.
people-add-found-local = Это приглашение torTalk. В нём нет релея, поэтому ваш запрос дойдёт, только когда вы будете в одной сети.
people-add-found-near = Это короткое приглашение. Оно работает, только пока его владелец рядом.
people-add-found-mine = Это ваше собственное приглашение. Отправьте его другим, а сюда вставьте то, что пришлют вам.
people-add-found-friend = Это приглашение от { $name }: контакт уже добавлен.
people-add-found-blocked = Вы заблокировали владельца этого приглашения. Если добавить его, его сообщения снова будут приходить.
people-add-name = Имя контакта
people-add-name-hint = Имя контакта (необязательно)
people-add-words = Сообщение
people-add-words-hint = Сообщение (необязательно)
people-add-words-long = Сообщение слишком длинное для запроса. Отправьте остальное, когда его примут.
people-add-learn = Этот человек узнает ваше имя и то, как с вами связаться.
people-add-relay = У вас нет релея, поэтому torTalk попробует получать сообщения через указанный в приглашении. Без Tor он видит ваш IP-адрес.
people-add-relay-adopted = Релей из приглашения добавлен к вашим релеям. В настройках видно, работает ли он; там же его можно удалить.
people-add-go = Поздороваться
people-add-open = Написать: { $name }
people-near-text = Тем, кто рядом, приглашение не нужно. Они видны в списке.
people-dropped-invite = Приглашение найдено
people-dropped-friend = { $name }, уже в контактах
people-dropped-mine = Ваше собственное приглашение
people-dropped-blocked = Человек, которого вы заблокировали
people-dropped-nothing = Нет приглашения
people-drop = Перетащите сюда изображение с QR-кодом

people-invite-none = В этом тексте нет приглашения. Приглашение начинается с «mesh:».
people-invite-cut = У этого приглашения не хватает конца. Скопируйте его ещё раз целиком.
people-invite-typo = В этом приглашении опечатка. Скопируйте его ещё раз целиком.
people-invite-behind = После этого приглашения есть что-то лишнее. Скопируйте только само приглашение.
people-invite-several = В этом тексте два разных приглашения. Скопируйте только то, которое вам нужно.
people-invite-newer = Это приглашение из более новой версии torTalk. Обновите свою, чтобы его открыть.
people-invite-made-wrongly = Приглашение недействительно. Попросите новое.

people-request-head = Запрос на добавление
people-request-title = «{ $name }» хочет добавить вас в контакты
people-request-title-nameless = Пользователь без имени хочет добавить вас в контакты
people-digits = ID в torTalk начинается с { $digits }
people-request-wordless = Без сообщения.
people-request-accept = Принять
people-request-ignore = Пропустить
people-request-block = Блокировать
people-request-learn = Пока вы не примете запрос, этот человек не узнает, видели ли вы его. Потом он узнает, как с вами связаться, и вы сможете переписываться.
people-request-gone = Этого запроса больше нет
people-request-gone-text = На него уже ответили, или срок истёк.
people-request-blocked = Контакт заблокирован
people-request-blocked-text = Вы не будете получать сообщения и запросы от этого человека.
people-request-unblock = Разблокировать

people-namesake = Возможно, это не ваш контакт { $name }
people-namesake-text = Так назваться может кто угодно. Этот человек говорит, что он { $name } и у него новое устройство? Тогда свяжитесь с { $name } по телефону или лично и спросите, прежде чем принять.
people-namesake-verified = Вы сверили код безопасности с { $name }, а это другой ключ. Если он утверждает, что это { $name } с нового устройства, спросите { $name } по телефону или лично, прежде чем принять запрос.
people-namesake-revoked = Ключ контакта { $name } объявлен украденным
people-namesake-revoked-text = Этот запрос может быть отправлен с нового ключа или вором. Спросите { $name } по телефону или лично, прежде чем принять. После принятия начнётся новый чат.

people-hello-title = «{ $name }» рядом
people-hello-title-nameless = Рядом кто-то без имени
people-hello-wants = «{ $name }» рядом, и вы есть в его контактах
people-hello-wants-nameless = Рядом кто-то без имени и хочет общаться с вами
people-hello-learn = Этот человек узнает ваше имя и то, как с вами связаться, и решит, принять ли запрос.
people-hello-accept-learn = Этот человек узнает, как с вами связаться, и вы сможете переписываться.
people-hello-gone = Этого человека уже нет рядом
people-hello-gone-text = Когда он вернётся, вы увидите его в списке.

people-verify-title = Проверка кода безопасности: { $name }
people-verify-text = Сравните эти числа лично или по телефону. У вас обоих они должны совпадать.
people-verify-wait = Загрузка…
people-verify-same = Совпадают
people-verify-differ = Не совпадают
people-verify-why = Если они не совпадают, то это не { $name } или у { $name } вместо вас кто-то другой.
people-verify-done = Вы уже проверили этот код безопасности.
people-differ-title = Сверьте числа ещё раз
people-differ-text = Скорее всего, кто-то просто оговорился.
people-differ-then = Снова не совпадают? Значит, у кого-то из вас приглашение другого человека. Не пишите ничего, что должно остаться между вами и { $name }.
people-differ-do = Заблокируйте этот контакт. Потом добавьте друг друга заново, каждый с экрана другого.
people-differ-again = Сверить ещё раз
people-differ-block = Заблокировать этот контакт

people-rename-title = Переименовать: { $name }
people-rename-text = Это имя видите только вы.
people-rename-field = Имя
people-rename-go = Переименовать
people-rename-empty = Введите имя.
people-rename-twice = Контакт с таким именем уже есть.

people-remove-title = Удалить { $name }?
people-remove-talk = Вы больше не сможете переписываться, пока снова не добавите { $name }. Этот человек может вас об этом попросить.
people-remove-unblocks = При этом блокировка контакта { $name } снимается. Чтобы сохранить её, нажмите «Отмена».
people-remove-waiting = Недоставленные сообщения отменяются. Это касается и удаления у всех. То, что уже есть у релея или контакта, ещё может дойти.
people-remove-told = torTalk может показать этому человеку, что вы его удалили. Прежний способ связаться с вами больше не сработает.
people-remove-kept = Сообщения останутся на обоих устройствах. Если снова добавить { $name }, они опять будут здесь.
people-remove-revoked = Чат навсегда исчезнет из списка: отозванный ключ нельзя добавить снова. Сообщения останутся на этом компьютере. Чтобы читать их и дальше, лучше архивируйте чат.
people-remove-draft = Ваш неотправленный черновик будет удалён.
people-remove-go = Удалить { $name }

people-block-title = Заблокировать { $name }?
people-block-in = Сообщения от { $name } не будут до вас доходить, и вы не сможете писать { $name }.
people-block-told = Этому человеку не сообщат, но он может заметить, что ничего не доходит.
people-block-sent = Уже отправленные сообщения не отзываются, и { $name } ещё может их получить. У этого человека также могут оставаться ваши зашифрованные сообщения для передачи другим, но прочитать их он не может.
people-block-kept = Ваши сообщения останутся. Разблокировать { $name } можно когда угодно. То, что будет написано до этого, ещё может прийти.
people-block-go = Заблокировать { $name }

people-sheet-title = Ваш лист восстановления
people-sheet-text = Распечатайте, сохраните или перепишите его и храните отдельно от этого компьютера. Любой, у кого он есть, может выдать себя за вас. Больше он показан не будет.
people-sheet-pending = Пока вы не подтвердите, ничего не изменится.
people-sheet-confirm = Я сохранил(а) его

contact-title = О контакте
contact-open-chat = Открыть чат
contact-safety-number = Код безопасности
contact-verified = Проверен
contact-unverified = Не проверен
contact-mute = Отключить уведомления
contact-no-relay = Нет релея
contact-copy-relay = Копировать адрес релея
contact-no-relay-means = Сообщения доходят напрямую или через общего знакомого.
contact-relay-untried = Ещё не проверялся
contact-relay-reached = Был доступен при последней попытке
contact-relay-private = Он находится в локальной сети, недоступной через Tor. Доверьтесь этой сети, если вы в ней, или попросите контакт добавить релей в интернете.
contact-relay-other-key = Его ключ отличается от того, который сообщил ваш контакт. Если релей настроен заново, контакт должен удалить его и добавить снова.
contact-added = Добавлен: { $date }

people-migrating = Обновление истории чатов
people-migrating-text = Это делается один раз после обновления. При прерывании ничего не потеряется.
