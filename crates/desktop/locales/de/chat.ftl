# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = Nicht verfügbar. Möglicherweise läuft auf diesem Profil eine andere Version von torTalk.

chat-reply-plain = Diese Antwort wird als einfacher Text ohne das Zitat gesendet.

chat-reacted-both = Du und { $name } habt mit { $emoji } reagiert

chat-interrupted-message = Die Nachricht wurde soeben gelöscht oder ist verschwunden.
chat-interrupted-contact = Dieser Kontakt wurde entfernt oder hat einen neuen Schlüssel und wurde daher nicht umbenannt.
chat-interrupted-key = Dieser Kontakt hat gerade seinen Schlüssel gewechselt.
chat-interrupted-removed = Dieser Kontakt wurde gerade entfernt.
chat-forward-location = Eine Datei enthält Standortdaten, die mit weitergeleitet werden.
chat-forwarding = Eine große Datei wird zum Weiterleiten vorbereitet. Lass torTalk geöffnet und entsperrt.
chat-forward-interrupted = torTalk wurde beim Weiterleiten einer großen Datei beendet, gesperrt oder neu gestartet. Prüfe die Chats der Empfänger und leite Fehlendes erneut weiter.
chat-delete-me-means = „Für mich löschen“ löscht nur auf diesem Computer. Das lässt sich nicht rückgängig machen.
chat-delete-undelivered = Nicht zugestellte Nachrichten werden nicht gesendet. Was ein Relay oder Kontakt schon hat, kann noch ankommen.
chat-delete-files = Dateien, die { $name } noch nicht geladen hat, bleiben bis zu 14 Tage abrufbar. Zum Zurückziehen die Übertragung vorher abbrechen.
chat-delete-saved-files = Dateien, die du in einem Ordner gespeichert oder dorthin heruntergeladen hast, bleiben dort.

chat-timer-menu = Verschwindende Nachrichten…
chat-expires = Verschwindet: { $time }
chat-timer-now = { $change } (jetzt: { $time })

chat-copy-draft = Entwurf kopieren
chat-archive-back = Archiv: zurück zu den Chats
chat-clear-still-sent = Ausnahme: Nicht zugestellte Kontaktanfragen, Timer-Änderungen und Löschungen für alle bleiben erhalten und werden noch gesendet.
chat-remove-history = Auch den Chatverlauf löschen
chat-remove-history-means = Der Chatverlauf wird endgültig von diesem Computer gelöscht. Auf dem Gerät von { $name } bleibt er.
chat-export-omitted = Gespeichert unter { $file }. Ausgelassene verschwindende Nachrichten: { $count }

chat-settings-failed = Die Systemeinstellungen konnten nicht geöffnet werden.

chat-menu-more = Weitere Aktionen
