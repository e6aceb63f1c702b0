# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Neu verbinden
people-add-reconnect-text = Nutze das, wenn eure Nachrichten nicht mehr ankommen. Bei Bedarf sendet es mit dieser Einladung eine neue Kontaktanfrage.
people-add-reconnect-pending = Deine Anfrage wurde noch nicht angenommen. Die Schaltfläche speichert diese Einladung. Schreibe eine Nachricht, damit sicher auch eine neue Anfrage gesendet wird.
people-add-reconnected = Die Einladung ist gespeichert. Bei Bedarf nutzt torTalk sie, um die Person zu erreichen.

doctor-contact-key-disowned =
    Der Schlüssel von { $name } wurde als gestohlen gemeldet, und kein neuer Schlüssel ist nachgewiesen.
    Frag persönlich oder am Telefon nach, bevor du eine Anfrage in diesem Namen annimmst.
doctor-contact-unproved =
    Jemand behauptet ohne Nachweis, { $name } mit einem neuen Schlüssel zu sein.
    Frag persönlich oder am Telefon nach und entferne den alten Kontakt, wenn es stimmt.
doctor-contact-not-accepted =
    { $name } ist online, hat dich aber nicht als Kontakt.
    Bitte darum, wieder hinzugefügt zu werden.
doctor-contact-no-relay =
    Kein Relay von { $name } ist nutzbar. Die Kontaktseite nennt den Grund.
    Wenn es dauerhaft weg ist, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
doctor-contact-no-onion =
    { $name } ist über Tor nicht erreichbar: Dir fehlt die Onion-Adresse, und es gibt kein nutzbares Relay.
    Bitte um ein Update von torTalk und verbindet euch einmal in einem Netz, dem ihr beide vertraut. Oder bitte um ein Relay und eine neue Einladung.
doctor-contact-unconfirmed =
    { $name } hat deinen neuen Schlüssel noch nicht bestätigt und schreibt vielleicht noch an den alten.
    Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus. Bei eingeschaltetem Schutz braucht das ein Relay oder ein Netzwerk, dem ihr beide vertraut.
doctor-contact-no-key =
    Kein aktueller Schlüssel von { $name } ist bekannt, deshalb warten Nachrichten.
    Prüfe zuerst die Uhr dieses Computers. Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
doctor-contact-unanswered =
    { $name } hat seit mehr als einem Tag nicht geantwortet.
    Wenn die Person online war, tauscht unter „Kontakt hinzufügen“ neue Einladungen aus.
