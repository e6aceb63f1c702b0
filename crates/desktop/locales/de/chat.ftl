# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-reply = Antworten
chat-react = Reagieren
chat-react-more = Weitere Emojis
chat-edit = Bearbeiten
chat-forward = Weiterleiten
chat-select = Auswählen
chat-more = Nachrichtenaktionen
chat-delete-me = Für mich löschen
chat-delete-everyone = Für alle löschen
chat-selected = { $count } ausgewählt
chat-select-end = Auswahl aufheben

chat-needs-node = Nicht verfügbar. Möglicherweise läuft auf diesem Profil eine andere Version von torTalk.

chat-editing = Nachricht bearbeiten
chat-edit-save = Änderung senden
chat-edit-cancel = Bearbeiten abbrechen
chat-replying = Antwort an { $name }
chat-replying-self = Antwort auf deine Nachricht
chat-reply-cancel = Antwort abbrechen
chat-reply-plain = Diese Antwort wird als einfacher Text ohne das Zitat gesendet.

chat-quote = Zitat: { $quote }
chat-quote-missing = Ursprüngliche Nachricht nicht verfügbar
chat-edited = Bearbeitet · { $time }
chat-reacted = { $name } hat mit { $emoji } reagiert
chat-reacted-you = Du hast mit { $emoji } reagiert
chat-reacted-both = Du und { $name } habt mit { $emoji } reagiert

chat-forward-title = { $count ->
    [one] Nachricht weiterleiten
   *[other] { $count } Nachrichten weiterleiten
}
chat-forward-search = Kontakte suchen
chat-forward-nobody = Wähle mindestens einen Chat.
chat-forward-to = An: { $names }
chat-forward-go = Weiterleiten
chat-interrupted-message = Die Nachricht wurde soeben gelöscht oder ist verschwunden.
chat-interrupted-contact = Dieser Kontakt wurde entfernt oder hat einen neuen Schlüssel und wurde daher nicht umbenannt.
chat-interrupted-key = Dieser Kontakt hat gerade seinen Schlüssel gewechselt.
chat-interrupted-removed = Dieser Kontakt wurde gerade entfernt.
chat-forward-unchanged = Dateien werden unverändert weitergeleitet, samt etwaigen Standortdaten.
chat-forward-location = Eine Datei enthält Standortdaten, die mit weitergeleitet werden.
chat-forwarded = Weitergeleitet an { $names }
chat-forwarding = Eine große Datei wird zum Weiterleiten vorbereitet. Lass torTalk geöffnet und entsperrt.
chat-forward-interrupted = torTalk wurde beim Weiterleiten einer großen Datei beendet, gesperrt oder neu gestartet. Prüfe die Chats der Empfänger und leite Fehlendes erneut weiter.
chat-delete-title = { $count ->
    [one] Diese Nachricht löschen?
   *[other] { $count } Nachrichten löschen?
}
chat-delete-me-means = „Für mich löschen“ löscht nur auf diesem Computer. Das lässt sich nicht rückgängig machen.
chat-delete-undelivered = Nicht zugestellte Nachrichten werden nicht gesendet. Was ein Relay oder Kontakt schon hat, kann noch ankommen.
chat-delete-files = Dateien, die { $name } noch nicht geladen hat, bleiben bis zu 14 Tage abrufbar. Zum Zurückziehen die Übertragung vorher abbrechen.
chat-delete-everyone-means = „Für alle löschen“ hinterlässt hier einen Hinweis und bittet das torTalk von { $name }, dasselbe zu tun. Das lässt sich nicht rückgängig machen.
chat-delete-copies = Empfänger und Sicherungen können Kopien behalten.
chat-delete-saved-files = Dateien, die du in einem Ordner gespeichert oder dorthin heruntergeladen hast, bleiben dort.

chat-timer = Verschwindende Nachrichten
chat-timer-menu = Verschwindende Nachrichten…
chat-timer-means = Neue Nachrichten werden nach dieser Zeit auf beiden Seiten gelöscht. Sie beginnt beim Absender mit der Zustellung und beim Empfänger mit dem Lesen. Er kann trotzdem eine Kopie behalten.
chat-timer-means-notes = Neue Notizen werden nach dieser Zeit gelöscht.
chat-timer-off = Aus
chat-timer-current = Verschwindende Nachrichten: { $time }
chat-expires = Verschwindet: { $time }
chat-timer-now = { $change } (jetzt: { $time })
chat-seconds = { $count ->
    [one] { $count } Sekunde
   *[other] { $count } Sekunden
}
chat-minutes = { $count ->
    [one] { $count } Minute
   *[other] { $count } Minuten
}
chat-hours = { $count ->
    [one] { $count } Stunde
   *[other] { $count } Stunden
}
chat-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tage
}
chat-weeks = { $count ->
    [one] { $count } Woche
   *[other] { $count } Wochen
}

chat-pin = Chat anheften
chat-unpin = Chat lösen
chat-pinned = angeheftet
chat-archive = Chat archivieren
chat-unarchive = Aus dem Archiv holen
chat-archived = Archiviert ({ $count })
chat-copy-draft = Entwurf kopieren
chat-archive-back = Archiv: zurück zu den Chats
chat-clear-menu = Chat leeren…
chat-clear-title = Den Chat „{ $name }“ leeren?
chat-clear-means = Alle Nachrichten dieses Chats werden von diesem Computer gelöscht. Das lässt sich nicht rückgängig machen.
chat-clear-kept = Auf dem Gerät von { $name } und in deinen Sicherungen wird nichts gelöscht.
chat-clear-still-sent = Ausnahme: Nicht zugestellte Kontaktanfragen, Timer-Änderungen und Löschungen für alle bleiben erhalten und werden noch gesendet.
chat-clear-go = Chat leeren
chat-delete-menu = Chat löschen…
chat-delete-chat-title = Den Chat „{ $name }“ löschen?
chat-delete-chat-means = Der Kontakt bleibt. Suche nach dem Namen, um wieder zu schreiben.
chat-delete-chat-go = Chat löschen
chat-remove-history = Auch den Chatverlauf löschen
chat-remove-history-means = Der Chatverlauf wird endgültig von diesem Computer gelöscht. Auf dem Gerät von { $name } bleibt er.
chat-export-menu = Chat exportieren…
chat-export-title = Chat exportieren
chat-export-html = Webseite (HTML)
chat-export-text = Einfacher Text
chat-export-json = Daten (JSON)
chat-export-plain = Die Datei ist nicht verschlüsselt. Wer sie hat, kann den Chat lesen.
chat-export-timed = Verschwindende Nachrichten werden ausgelassen.
chat-export-go = Speichern…
chat-export-omitted = Gespeichert unter { $file }. Ausgelassene verschwindende Nachrichten: { $count }
chat-note-to-self = Notiz an mich
chat-notes-empty = Notizen, die du hier schreibst, werden in deinem Profil gespeichert und an niemanden gesendet.
chat-notes-write = Notiz schreiben
