# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Neu verbinden
people-add-reconnect-text = Nutze das, wenn eure Nachrichten nicht mehr ankommen. Bei Bedarf sendet es mit dieser Einladung eine neue Kontaktanfrage.
people-add-reconnect-pending = Deine Anfrage wurde noch nicht angenommen. Die Schaltfläche speichert diese Einladung. Schreibe eine Nachricht, damit sicher auch eine neue Anfrage gesendet wird.
people-add-reconnected = Die Einladung ist gespeichert. Bei Bedarf nutzt torTalk sie, um die Person zu erreichen.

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
    Kein Relay von { $name } ist nutzbar. Die Kontaktseite nennt den Grund.
    Wenn es dauerhaft weg ist, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
doctor-contact-no-onion =
    { view-contact-no-onion }
    Bitte um ein Update von torTalk und verbindet euch einmal in einem Netz, dem ihr beide vertraut. Oder bitte um ein Relay und eine neue Einladung.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus. Bei eingeschaltetem Schutz braucht das ein Relay oder ein Netzwerk, dem ihr beide vertraut.
doctor-contact-no-key =
    { view-contact-no-key }
    Prüfe zuerst die Uhr dieses Computers. Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
doctor-contact-unanswered =
    { view-contact-unanswered }
    Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
