# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = The invite was saved. If needed, torTalk uses it to reach them.
