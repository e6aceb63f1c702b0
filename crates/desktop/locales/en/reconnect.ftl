# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = Reconnect
people-add-reconnect-text = Use this if your messages no longer reach each other. If needed, it sends a new contact request with this invite.
people-add-reconnect-pending = Your request has not been accepted yet. Reconnect saves this invite. To be sure that it also sends a new request, write a message.
people-add-reconnected = The invite was saved. If needed, torTalk uses it to reach them.
