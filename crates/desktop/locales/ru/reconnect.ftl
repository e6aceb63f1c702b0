# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = Восстановить связь
people-add-reconnect-text = Нажмите, если сообщения перестали доходить. При необходимости по этому приглашению будет отправлен новый запрос.
people-add-reconnect-pending = Ваш запрос ещё не принят. Кнопка сохраняет это приглашение. Чтобы точно отправить и новый запрос, напишите сообщение.
people-add-reconnected = Приглашение сохранено. При необходимости torTalk свяжется по нему с контактом.
