# model-translated

people-start-title = Как вас зовут?
people-start-text = Без аккаунта, без номера телефона, и интернет не нужен.
people-start-name = Ваше имя
people-start-go = Начать
people-start-busy = Запускается…
people-start-empty = Напишите имя, чтобы другие знали, кто вы.
people-name-long = Имя слишком длинное. Сделайте его чуть короче.
people-name-unseen = В этом имени есть невидимый знак. Наберите имя заново.

people-choose-title = Кто вы?
people-choose-text = На этом компьютере несколько профилей.

people-lock-title = Ваш пароль
people-lock-text = Он открывает ваши сообщения на этом компьютере.
people-lock-field = Пароль
people-lock-show = Показать пароль
people-lock-hide = Скрыть пароль
people-lock-go = Открыть
people-lock-busy = Открывается…
people-lock-wrong = Пароль не подошёл. Проверьте, не включён ли Caps Lock, и попробуйте ещё раз.

people-opening = Открывается…

people-damaged-title = Ваши сообщения повреждены
people-damaged-text = Файл с контактами и сообщениями больше не читается целиком. Ваша личность в безопасности.
people-damaged-contacts = Контакты: спасено { $saved }, потеряно { $lost }
people-damaged-messages = Сообщения: спасено { $saved }, потеряно { $lost }
people-damaged-after = Затем у ваших контактов будет запрошено то, что они писали и что потеряно. Повреждённый файл останется рядом с новым.
people-damaged-go = Продолжить с тем, что спасено
people-damaged-busy = Спасаем…
people-damaged-backup = Если у вас есть резервная копия, положите вместо этого её файлы в папку и попробуйте ещё раз.

people-broken-title = torTalk не запускается
people-broken-again = Попробовать ещё раз
people-broken-copy = Скопировать этот текст
people-broken-folder = Показать папку

people-add-title = Добавить человека
people-add-mine = Показать своё
people-add-theirs = Принять чужое
people-add-mine-text = Кто это отсканирует, сможет с вами поздороваться.
people-add-mine-near = Кто это отсканирует, сможет с вами поздороваться, пока вы в одной сети Wi-Fi.
people-add-theirs-text = Вставьте приглашение, которое вам прислали, или отсканируйте его.
people-code-name = Ваше приглашение в виде QR-кода
people-code-wait = Секунду…
people-code-larger = Показать QR-код крупнее
people-code-copy = Скопировать приглашение
people-code-copied = Скопировано
people-code-copy-picture = Скопировать картинку
people-code-save = Сохранить картинку
people-code-print = Напечатать
people-add-invite = Приглашение собеседника
people-add-camera = Сканировать камерой
people-add-camera-stop = Выключить камеру
people-add-camera-wait = Камера включается…
people-add-camera-name = То, что видит камера
people-add-camera-text = Поднесите QR-код собеседника к камере.
people-add-picture = Открыть картинку
people-add-clipboard = Вставить скопированную картинку
people-add-reading = Картинка читается…
people-add-nothing = На этой картинке нет приглашения. Возьмите такую, где чётко виден весь QR-код с белыми краями.
people-add-drop-hint = Картинку можно и просто перетащить в это окно.
people-add-found = Это приглашение.
people-add-found-near = Это короткое приглашение. Оно работает, только пока его владелец рядом.
people-add-found-mine = Это ваше собственное приглашение. Отправьте его другим, а сюда вставьте то, что пришлют вам.
people-add-found-friend = Это приглашение от { $name }, этот человек уже есть в вашем списке.
people-add-found-blocked = Вы заблокировали владельца этого приглашения. Если добавить его, его сообщения снова будут приходить.
people-add-name = Как вы его назовёте
people-add-name-hint = Как вы его назовёте (можно потом)
people-add-words = Пара слов от вас
people-add-words-hint = Пара слов от вас (не обязательно)
people-add-words-long = Для первого привета слишком длинно. Остальное напишете, когда ваш запрос примут.
people-add-learn = Этот человек узнает ваше имя и то, как с вами связаться.
people-add-go = Поздороваться
people-add-open = Написать: { $name }
people-near-text = Тем, кто рядом, приглашение не нужно. Они видны в списке.
people-dropped-invite = Приглашение
people-dropped-friend = { $name }, уже в вашем списке
people-dropped-mine = Ваше собственное приглашение
people-dropped-blocked = Человек, которого вы заблокировали
people-dropped-nothing = Нет приглашения
people-drop = Отпустите картинку с QR-кодом здесь

people-invite-none = В этом тексте нет приглашения. Приглашение начинается с «mesh:».
people-invite-cut = У этого приглашения не хватает конца. Скопируйте его ещё раз целиком.
people-invite-typo = В этом приглашении опечатка. Скопируйте его ещё раз целиком.
people-invite-behind = После этого приглашения есть что-то лишнее. Скопируйте только само приглашение.
people-invite-several = В этом тексте два разных приглашения. Скопируйте только то, которое вам нужно.
people-invite-newer = Это приглашение из более новой версии torTalk. Обновите свою, чтобы его открыть.
people-invite-made-wrongly = Это приглашение составлено неправильно. Попросите новое.

people-request-head = Кто-то новый
people-request-title = С вами здоровается «{ $name }»
people-request-title-nameless = С вами здоровается кто-то без имени
people-digits = Номер этого человека в torTalk начинается с { $digits }
people-request-wordless = Без сообщения.
people-request-accept = Принять
people-request-ignore = Пропустить
people-request-block = Блокировать
people-request-learn = Пока вы не примете запрос, этот человек не узнает, видели ли вы его. Потом он узнает, как с вами связаться, и вы сможете переписываться.
people-request-gone = Этого запроса больше нет
people-request-gone-text = Вы уже решили, или прошло слишком много времени. Этот человек может попросить ещё раз.
people-request-blocked = Контакт заблокирован
people-request-blocked-text = Ничего из написанного этим человеком до вас не дойдёт, и попросить ещё раз он не сможет.
people-request-unblock = Разрешить попросить снова

people-namesake = Это не { $name } из вашего списка
people-namesake-text = Так назваться может кто угодно. Этот человек говорит, что он { $name } и у него новое устройство? Тогда свяжитесь с { $name } по телефону или лично и спросите, прежде чем принять.
people-namesake-verified = С { $name } вы сверяли числа, и это кто-то другой. Этот человек говорит, что он { $name } и у него новое устройство? Тогда свяжитесь с { $name } по телефону или лично и спросите, прежде чем принять.

people-hello-title = «{ $name }» рядом
people-hello-title-nameless = Рядом кто-то без имени
people-hello-wants = «{ $name }» рядом и хочет общаться с вами
people-hello-wants-nameless = Рядом кто-то без имени и хочет общаться с вами
people-hello-learn = Этот человек узнает ваше имя и то, как с вами связаться, и решит, принять ли запрос.
people-hello-accept-learn = Этот человек узнает, как с вами связаться, и вы сможете переписываться.
people-hello-gone = Этого человека уже нет рядом
people-hello-gone-text = Когда он вернётся, вы увидите его в списке.

people-verify-title = Это точно { $name }?
people-verify-text = Сядьте рядом или созвонитесь и прочитайте друг другу эти числа. У вас обоих они одинаковые.
people-verify-wait = Секунду…
people-verify-same = Совпадают
people-verify-differ = Не совпадают
people-verify-why = Если они не совпадают, то это не { $name } или у { $name } вместо вас кто-то другой.
people-verify-done = Вы уже сверяли их, и они совпали.
people-differ-title = Прочитайте одну строку ещё раз
people-differ-text = Скорее всего, кто-то просто оговорился.
people-differ-then = Снова не совпадают? Значит, у кого-то из вас приглашение другого человека. Не пишите ничего, что должно остаться между вами и { $name }.
people-differ-do = Заблокируйте этот контакт. Потом добавьте друг друга заново, каждый с экрана другого.
people-differ-again = Сверить ещё раз
people-differ-block = Заблокировать этот контакт

people-rename-title = Как вы называете { $name }?
people-rename-text = Это имя видите только вы.
people-rename-field = Имя
people-rename-go = Переименовать
people-rename-empty = Напишите имя.
people-rename-twice = В вашем списке так зовут ещё кого-то.

people-remove-title = Удалить { $name }?
people-remove-talk = Вы больше не сможете переписываться, пока снова не добавите { $name }. Этот человек может вас об этом попросить.
people-remove-waiting = Недоставленные сообщения отменяются. То, что уже есть у релея или контакта, ещё может дойти.
people-remove-told = Этому человеку не сообщат. Прежний способ связаться с вами больше не сработает.
people-remove-kept = Сообщения останутся на обоих устройствах. Если снова добавить { $name }, они опять будут здесь.
people-remove-go = Удалить { $name }

people-block-title = Заблокировать { $name }?
people-block-in = Сообщения от { $name } не будут до вас доходить, и вы не сможете писать { $name }.
people-block-told = Этому человеку не сообщат, но он может заметить, что ничего не доходит.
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
contact-no-relay-means = Сообщения доходят напрямую или через общего знакомого.
contact-relay-untried = Ещё не проверялся
contact-added = Добавлен: { $date }
