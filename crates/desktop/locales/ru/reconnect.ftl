# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = Приглашение сохранено. При необходимости torTalk свяжется по нему с контактом.
