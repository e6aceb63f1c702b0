# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = Die Einladung ist gespeichert. Bei Bedarf nutzt torTalk sie, um die Person zu erreichen.
