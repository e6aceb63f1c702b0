# The messages that only the web app has. It shares the others with the desktop app.
# Model-translated.

web-limits = Grenzen einer Webseite
web-limit-page = Wer diese Seite ausliefert oder, bei einer Adresse mit http://, das WLAN kontrolliert, könnte eine gefälschte Seite ausliefern, die deine Nachrichten mitliest.
web-limit-closed = Es gibt kein Tor, und solange diese Seite geschlossen ist, wird nichts gesendet oder empfangen.
web-limit-storage = Deine Schlüssel und Chats liegen nur in diesem Browser. Safari kann sie nach sieben Tagen ohne Besuch löschen, ein privater Tab löscht sie beim Schließen.
web-limit-address = Ändert sich die Adresse des Computers, der diese Seite teilt, startet der Browser leer. Lege eine Sicherung an und stelle sie unter der neuen Adresse wieder her.
web-elsewhere = torTalk ist in einem anderen Tab geöffnet
web-use-here = Hier verwenden
web-no-storage = Dieser Browser lässt die Seite keine Daten speichern. Erlaube Websitedaten oder nutze einen anderen Browser.
web-store-failed = Der Browser kann nichts speichern, daher wird nichts gesendet oder empfangen. Gib Speicher frei, dann macht torTalk von selbst weiter.
web-no-room = Der Browser hat keinen Platz für diese Datei
web-gateway-down = Der Computer, der diese Seite teilt, ist nicht erreichbar. Prüfe das WLAN und ob er sie noch teilt. Hat sich seine Adresse geändert, lege jetzt eine Sicherung an und stelle sie nach dem Scannen des neuen Codes wieder her.
web-gateway-refused = Der Code fehlt oder gilt nicht mehr. Scanne den Code des Computers erneut.
web-gateway-outdated = Auf dem Computer läuft eine andere Version von torTalk. Lade diese Seite neu.
web-gateway-full = Der Computer hat keinen Platz für ein weiteres Telefon. torTalk versucht es weiter.
web-no-relay = Noch ist niemand erreichbar. Füge ein Relay hinzu oder einen Kontakt, dessen Einladung eines nennt.
web-relays-down = Keines deiner Relays ist verbunden, daher kommen keine Nachrichten an.
web-host-title = { $name } teilt diese Seite
web-host-text = Als dein Kontakt kann dieser Computer verschlüsselte Nachrichten für dich aufbewahren, während die Seite geschlossen ist.
web-backup-keep = Nur mit ihrem Passwort lässt sich eine Sicherung wiederherstellen, hier oder in der Desktop-App. Verschwindende Nachrichten sind nicht enthalten.
web-backup-made = Prüfe, ob { $file } in deinen Downloads liegt. Falls nicht, speichere es erneut.
web-restore = Beende dieses Profil zuerst überall sonst. Es kann nur an einem Ort laufen.
web-restore-safety = In diesem Profil ist Schutz an. Eine Webseite hat kein Tor, daher würden Relays deine IP-Adresse sehen.
web-passphrase-not-set = Nicht gesetzt: Der Schlüssel liegt neben deinen Chats, daher kann sie jeder mit diesem Gerät lesen.
web-passphrase-set = Gesetzt: Es wird bei jedem Öffnen dieser Seite benötigt.
web-delete = Das Löschen von diesem Gerät lässt sich nicht rückgängig machen.
web-erase = Deine Schlüssel, Kontakte, Nachrichten und Dateien werden unwiderruflich aus diesem Browser gelöscht. Sicherungen und gespeicherte Dateien bleiben.
web-take-photo = Foto aufnehmen
web-file = Datei
web-unplayable = Dieser Browser kann diese Sprachnachricht nicht abspielen
web-passphrase-offer = Eine kurze Passphrase ist leicht zu erraten. Besser sind mehrere unzusammenhängende Wörter oder diese zum Aufschreiben und Eingeben:
web-folder = Ordner
web-folder-unreadable = Eine Datei in diesem Ordner ist nicht lesbar oder hat einen Backslash im Namen.
web-save-later = Dateien, die noch geladen werden: { $count }. Speichere erneut, sobald sie da sind.
web-save-missing = Dateien, die nicht hier sind und nicht gespeichert wurden: { $count }
web-unplayable-file = Dieser Browser kann die Datei nicht abspielen. Speichere sie stattdessen.
