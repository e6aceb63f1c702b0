# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Восстановить связь
people-add-reconnect-text = Нажмите, если сообщения перестали доходить. При необходимости по этому приглашению будет отправлен новый запрос.
people-add-reconnect-pending = Ваш запрос ещё не принят. Кнопка сохраняет это приглашение. Чтобы точно отправить и новый запрос, напишите сообщение.
people-add-reconnected = Приглашение сохранено. При необходимости torTalk свяжется по нему с контактом.

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    Ни один релей контакта { $name } нельзя использовать. Причина указана на странице контакта.
    Если он отключён навсегда, обменяйтесь новыми приглашениями в окне «Добавить контакт».
doctor-contact-no-onion =
    { view-contact-no-onion }
    Попросите обновить torTalk и один раз соединитесь в сети, которой вы оба доверяете. Или попросите добавить релей и прислать новое приглашение.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    Если этот человек был в сети, обменяйтесь новыми приглашениями в окне «Добавить контакт». При включённой Защите для этого нужен релей или сеть, которой доверяете вы оба.
doctor-contact-no-key =
    { view-contact-no-key }
    Сначала проверьте часы этого компьютера. Если этот человек был в сети, обменяйтесь новыми приглашениями в окне «Добавить контакт».
doctor-contact-unanswered =
    { view-contact-unanswered }
    Если этот человек был в сети, обменяйтесь новыми приглашениями в окне «Добавить контакт».
