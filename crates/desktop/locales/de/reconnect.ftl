# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = Neu verbinden
people-add-reconnect-text = Nutze das, wenn eure Nachrichten nicht mehr ankommen. Bei Bedarf sendet es mit dieser Einladung eine neue Kontaktanfrage.
people-add-reconnect-pending = Deine Anfrage wurde noch nicht angenommen. Die Schaltfläche speichert diese Einladung. Schreibe eine Nachricht, damit sicher auch eine neue Anfrage gesendet wird.
people-add-reconnected = Die Einladung ist gespeichert. Bei Bedarf nutzt torTalk sie, um die Person zu erreichen.
