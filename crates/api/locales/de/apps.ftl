# The texts that the desktop app and the web app share.

## Common

today = Heute
yesterday = Gestern
day-and-time = { $day } { $time }
back = Zurück
close = Schließen
cancel = Abbrechen
search = Suchen
settings = Einstellungen
title-unread = ({ $count }) torTalk
notify-new = Neue Nachricht
notify-hello = Neue Kontaktanfrage
machine-sheet-file = torTalk-Wiederherstellungsblatt
machine-no-camera = Keine Kamera gefunden. Öffne ein Bild oder füg die Einladung ein
machine-camera-busy = Ein anderes Programm benutzt die Kamera. Schließ es und versuch es noch einmal.
machine-camera-denied = torTalk hat keine Berechtigung für die Kamera.
machine-export-file = torTalk-Chat

## The chat list

side-add = Kontakt hinzufügen
side-somebody = Unbekannte Person
side-says-hello = Kontaktanfrage
side-draft = Entwurf:
side-nothing-yet = Noch keine Nachrichten
side-not-accepted = Anfrage ausstehend
side-unread = { $count ->
    [one] { $count } ungelesene Nachricht
   *[other] { $count } ungelesene Nachrichten
}
side-muted = stumm
side-here = verbunden
side-verified = überprüft
side-nearby = In der Nähe
side-say-hello = Hallo sagen
side-nobody-near = Sonst niemand in der Nähe
side-hidden = Deine Sichtbarkeit steht auf „Niemand“, daher werden keine Personen in der Nähe angezeigt.
side-contacts-only = Du bist nur für Kontakte sichtbar, daher werden andere in der Nähe nicht angezeigt.
side-people = Personen
side-messages = Nachrichten
side-searching = Deine Nachrichten werden durchsucht
side-nothing-found = Keine Nachrichten gefunden
side-mute = Stummschalten
side-unmute = Stummschaltung aufheben
side-block = Blockieren…
side-safety-details = Mehr dazu
side-elsewhere = Dieses Profil wird auch auf einem anderen Computer verwendet. Jede Nachricht erreicht nur einen davon: Beende torTalk auf einem. Lass den verbleibenden laufen, bis diese Warnung verschwindet. Wenn dieser Computer nicht dir gehört, wähle in den Einstellungen „Mein Schlüssel wurde gestohlen“.
side-elsewhere-before = Dieses Profil wurde auf einem anderen Computer verwendet oder aus einer älteren Kopie wiederhergestellt. Nutze es nur auf einem Computer: Jede Nachricht erreicht nur einen.
side-code-created = Dein Wiederherstellungscode ist bereit. Frühere Sicherungen akzeptieren ihn nicht, erstelle also eine neue Sicherung.

## Conversations

talk-rename = Umbenennen
talk-unblock = Nicht mehr blockieren
talk-remove = Aus Kontakten entfernen…
talk-missing = { $count ->
    [one] { $count } Nachricht vor dieser ist noch nicht da
   *[other] { $count } Nachrichten vor dieser sind noch nicht da
}
talk-asked-them = Kontaktanfrage an { $name }
talk-asked-me = { $name } hat dir eine Kontaktanfrage gesendet
talk-you = Du
talk-nothing = Noch keine Nachrichten mit { $name }
talk-nothing-accepted = { $name } hat deine Anfrage noch nicht angenommen. Deine Nachrichten werden danach gesendet.
talk-down = { $count ->
    [0] Zur neuesten Nachricht
    [one] { $count } neue Nachricht weiter unten
   *[other] { $count } neue Nachrichten weiter unten
}
talk-write-to = Nachricht an { $name }
talk-send = Senden
talk-emoji = Emoji
talk-where = Zustelldetails
talk-stop = Senden abbrechen
talk-stop-late = Bereits übergebene Kopien können noch ankommen.
talk-again = Noch einmal senden
talk-again-timer = Der Timer wurde geändert. Die neue Nachricht verschwindet später oder gar nicht.
talk-forget = Löschen
talk-copy = Kopieren
talk-link = Diesen Link öffnen?
talk-link-host = Er führt zu { $host }
talk-link-open-net = Dein Browser öffnet ihn über das Internet, ohne den Schutz von torTalk.
talk-link-open = Im Browser öffnen
talk-link-copy = Link kopieren
talk-empty = Noch keine Kontakte
talk-late = Gesendet { $written }, empfangen { $came }

## Profiles and contacts

people-start-title = Wie heißt du?
people-start-name = Dein Name
people-start-go = Los geht’s
people-start-busy = Startet…
people-start-empty = Gib einen Namen ein, damit andere dich erkennen.
people-name-long = Dieser Name ist zu lang.
people-lock-title = Passwort eingeben
people-lock-field = Passwort
people-lock-go = Entsperren
people-lock-busy = Wird entsperrt…
people-lock-wrong = Falsches Passwort. Prüfe die Feststelltaste und versuche es erneut.
people-opening = Wird geöffnet…
people-broken-title = torTalk konnte nicht starten
people-broken-again = Noch einmal versuchen
people-add-title = Kontakt hinzufügen
people-add-mine = Deine Einladung
people-add-theirs = Einladung eingeben
people-code-name = Deine Einladung als QR-Code
people-code-wait = Wird geladen…
people-code-copy = Einladung kopieren
people-code-copied = Kopiert
people-add-invite = Einladung der anderen Person
people-add-camera = QR-Code scannen
people-add-camera-stop = Kamera ausschalten
people-add-camera-name = Kameravorschau
people-add-camera-text = Halte den QR-Code der anderen Person vor die Kamera.
people-add-picture = Bild öffnen
people-add-reading = Das Bild wird gelesen…
people-add-nothing = In diesem Bild ist keine Einladung. Nimm eins, auf dem der ganze QR-Code mit seinem weißen Rand scharf ist.
people-add-found-mine = Das ist deine eigene Einladung. Schick sie anderen, und füg hier ein, was du von ihnen bekommst.
people-add-found-friend = Diese Einladung ist von { $name }, bereits in deinen Kontakten.
people-add-found-added = Diese Einladung ist von { $name }. Du hast die Person schon hinzugefügt.
people-add-found-blocked = Du hast die Person blockiert, von der diese Einladung ist. Wenn du sie hinzufügst, kommen ihre Nachrichten wieder an.
people-add-name-hint = Spitzname (optional)
people-add-words-hint = Nachricht (optional)
people-add-learn = Die Person erfährt deinen Namen und wie sie dich erreicht.
people-add-go = Hallo sagen
people-dropped-invite = Einladung gefunden
people-invite-none = In diesem Text ist keine Einladung. Eine Einladung beginnt mit „mesh:“.
people-invite-typo = In dieser Einladung ist ein Tippfehler. Kopiere sie noch einmal ganz.
people-invite-made-wrongly = Diese Einladung ist ungültig. Bitte um eine neue.
people-request-head = Kontaktanfrage
people-request-title = „{ $name }“ möchte dich als Kontakt hinzufügen
people-request-title-nameless = Jemand ohne Namen möchte dich als Kontakt hinzufügen
people-digits = Die torTalk-ID beginnt mit { $digits }
people-request-accept = Annehmen
people-request-ignore = Ignorieren
people-request-block = Blockieren
people-request-learn = Die Person erfährt erst, dass du das gesehen hast, wenn du annimmst. Dann weiß sie auch, wie sie dich erreicht, und kann dir schreiben.
people-request-gone = Diese Anfrage gibt es nicht mehr
people-request-blocked = Blockiert
people-hello-title = „{ $name }“ ist in der Nähe
people-hello-title-nameless = Jemand ohne Namen ist in der Nähe
people-hello-learn = Die Person erfährt deinen Namen und wie sie dich erreicht. Dann entscheidet sie, ob sie annimmt.
people-verify-title = Sicherheitsnummer mit { $name } überprüfen
people-verify-text = Vergleicht diese Zahlen persönlich oder am Telefon. Ihr solltet beide dieselben sehen.
people-verify-same = Stimmen überein
people-verify-differ = Weichen ab
people-verify-done = Du hast diese Sicherheitsnummer bereits überprüft.
people-differ-title = Prüft die Zahlen noch einmal
people-differ-text = Am wahrscheinlichsten hat sich nur jemand versprochen.
people-differ-then = Wieder anders? Dann hat einer von euch die Einladung von jemand anderem. Schreib nichts, was nur { $name } wissen darf.
people-differ-do = Blockiere diesen Kontakt. Fügt euch dann neu hinzu, jeder vom Bildschirm des anderen.
people-differ-block = Diesen Kontakt blockieren
people-rename-title = { $name } umbenennen
people-rename-text = Diesen Namen siehst nur du.
people-rename-field = Name
people-rename-go = Umbenennen
people-remove-title = { $name } entfernen?
people-remove-talk = Ihr könnt euch nicht mehr schreiben, bis du { $name } wieder hinzufügst. Die Person kann dir eine neue Kontaktanfrage senden.
people-remove-waiting = Nicht zugestellte Nachrichten werden abgebrochen. Was ein Relay oder ein Kontakt schon hat, kann noch ankommen. „Für alle löschen“ wird weiterhin gesendet, daher kann die Person dich online sehen.
people-remove-kept = Eure Nachrichten bleiben auf beiden Geräten. Fügst du { $name } wieder hinzu, sind sie wieder hier. Sie erscheinen hier nicht wieder, wenn die Person inzwischen ihren Schlüssel wechselt.
people-remove-go = { $name } entfernen
people-block-title = { $name } blockieren?
people-block-in = Was { $name } schreibt, kommt nicht bei dir an, und du kannst { $name } nicht schreiben.
people-block-told = Die Person erfährt nichts davon, kann aber merken, dass nichts ankommt.
people-block-kept = Deine Nachrichten bleiben. Du kannst { $name } jederzeit wieder freigeben. Was bis dahin geschrieben wird, kann dann noch kommen.
people-block-go = { $name } blockieren
people-sheet-title = Dein Wiederherstellungsblatt
people-sheet-pending = Bis du bestätigst, ändert sich nichts.
people-sheet-confirm = Sicher verwahrt
contact-title = Kontaktdetails
contact-open-chat = Chat öffnen
contact-safety-number = Sicherheitsnummer
contact-verified = Überprüft
contact-unverified = Nicht überprüft

## Message actions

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
chat-editing = Nachricht bearbeiten
chat-edit-save = Änderung senden
chat-edit-cancel = Bearbeiten abbrechen
chat-replying = Antwort an { $name }
chat-replying-self = Antwort auf deine Nachricht
chat-reply-cancel = Antwort abbrechen
chat-quote = Zitat: { $quote }
chat-quote-missing = Ursprüngliche Nachricht nicht verfügbar
chat-edited = Bearbeitet · { $time }
chat-reacted = { $name } hat mit { $emoji } reagiert
chat-reacted-you = Du hast mit { $emoji } reagiert
chat-forward-title = { $count ->
    [one] Nachricht weiterleiten
   *[other] { $count } Nachrichten weiterleiten
}
chat-forward-search = Kontakte suchen
chat-forward-nobody = Wähle mindestens einen Chat.
chat-forward-to = An: { $names }
chat-forward-go = Weiterleiten
chat-forward-unchanged = Dateien werden unverändert weitergeleitet, samt etwaigen Standortdaten.
chat-forwarded = Weitergeleitet an { $names }
chat-delete-title = { $count ->
    [one] Diese Nachricht löschen?
   *[other] { $count } Nachrichten löschen?
}
chat-delete-everyone-means = „Für alle löschen“ hinterlässt hier einen Hinweis und bittet das torTalk von { $name }, dasselbe zu tun. Das lässt sich nicht rückgängig machen.
chat-delete-copies = Empfänger und Sicherungen können Kopien behalten.
chat-timer = Verschwindende Nachrichten
chat-timer-means = Neue Nachrichten werden nach dieser Zeit auf beiden Seiten gelöscht. Sie beginnt beim Absender mit der Zustellung und beim Empfänger mit dem Lesen. Er kann trotzdem eine Kopie behalten.
chat-timer-means-notes = Neue Notizen werden nach dieser Zeit gelöscht.
chat-timer-off = Aus
chat-timer-current = Verschwindende Nachrichten: { $time }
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
chat-clear-menu = Chat leeren…
chat-clear-title = Den Chat „{ $name }“ leeren?
chat-clear-kept = Auf dem Gerät von { $name } und in deinen Sicherungen wird nichts gelöscht.
chat-clear-go = Chat leeren
chat-delete-menu = Chat löschen…
chat-delete-chat-title = Den Chat „{ $name }“ löschen?
chat-delete-chat-means = Der Kontakt bleibt. Suche nach dem Namen, um wieder zu schreiben.
chat-erased-here = Die Nachrichten werden endgültig von diesem Gerät gelöscht.
chat-kept-by-contact = { $name } behält die eigenen Kopien.
chat-kept-by-members = Die anderen Mitglieder behalten ihre Kopien.
chat-stays-member = Du bleibst in der Gruppe und bekommst neue Nachrichten.
chat-group-forgotten = Du bist kein Mitglied mehr, daher wird auch die Gruppe vergessen.
chat-kept-in-backups = Deine Sicherungen und gespeicherten Dateien bleiben erhalten.
chat-delete-chat-go = Chat löschen
chat-export-menu = Chat exportieren…
chat-export-title = Chat exportieren
chat-export-html = Webseite (HTML)
chat-export-text = Einfacher Text
chat-export-json = Daten (JSON)
chat-export-plain = Die Datei ist nicht verschlüsselt. Wer sie hat, kann den Chat lesen.
chat-export-timed = Verschwindende Nachrichten werden ausgelassen.
chat-export-go = Speichern…
chat-note-to-self = Notiz an mich
chat-notes-empty = Notizen, die du hier schreibst, werden in deinem Profil gespeichert und an niemanden gesendet.
chat-notes-write = Notiz schreiben

## Reconnecting

people-add-reconnect = Neu verbinden
people-add-reconnect-text = Nutze das, wenn eure Nachrichten nicht mehr ankommen. Bei Bedarf sendet es mit dieser Einladung eine neue Kontaktanfrage.
people-add-reconnect-pending = Deine Anfrage wurde noch nicht angenommen. Die Schaltfläche speichert diese Einladung. Schreibe eine Nachricht, damit sicher auch eine neue Anfrage gesendet wird.

## Settings

settings-save = Speichern
settings-name = Dein Name
settings-name-means = Für neue Personen. Kontakte behalten den gespeicherten Namen.
settings-invite = Einladung ersetzen
settings-invite-means = Falls deine Einladung an die Falschen geraten ist.
settings-invite-old = Kontaktanfragen mit einer früheren Einladung erreichen dich nicht mehr über ein Relay. Das gilt auch für gedruckte QR-Codes und lässt sich nicht rückgängig machen.
settings-invite-contacts = Deine Kontakte und Chats bleiben, wie sie sind.
settings-invite-nearby = Leute in deinem lokalen Netzwerk können dir weiterhin Anfragen senden, solange du für alle sichtbar bist.
settings-invite-go = Ersetzen
settings-visible = Wer mich in der Nähe sehen kann
settings-visible-everyone = Alle
settings-visible-contacts = Kontakte
settings-visible-nobody = Niemand
settings-read = Lesebestätigungen
settings-read-on = Kontakte sehen, wenn du ihre Nachrichten gelesen hast.
settings-read-off = Kontakte sehen, dass eine Nachricht ankam, aber nicht, ob du sie gelesen hast.
settings-blocked = Blockierte Nutzer
settings-unblock = Nicht mehr blockieren
settings-language = Sprache
settings-language-system = Systemstandard
settings-notifications = Benachrichtigungen
settings-passphrase = Passwort
settings-passphrase-new = Neues Passwort
settings-passphrase-again = Passwort bestätigen
settings-passphrase-differs = Die Passwörter stimmen nicht überein
settings-passphrase-lost = Wenn du es vergisst, kann niemand mehr deine Chats öffnen.
settings-passphrase-set-now = Passwort festlegen
settings-passphrase-change-now = Passwort ändern
settings-passphrase-remove = Passwort entfernen
settings-passphrase-saved = Dein neues Passwort ist gesetzt. Vorhandene Sicherungen lassen sich weiterhin wie bisher öffnen.
settings-passphrase-removed = Dein Passwort wurde entfernt.
settings-lock-now = Jetzt sperren
settings-lock-means = Bis du entsperrst, wird nichts gesendet oder empfangen.
settings-lock-discarded = Beim Sperren wurden eine Bearbeitung oder Anhänge verworfen, die du noch nicht gesendet hattest.
settings-recovery = Wiederherstellungscode
settings-recovery-earlier = Wenn du eine Sicherung wiederhergestellt hast, die älter als dein Wiederherstellungsblatt ist, bewahre das Blatt auf: Deine bisherigen Kontakte akzeptieren nur seinen Code.
settings-recovery-make = Erstellen
settings-recovery-another = Ersetzen…
settings-recovery-another-means = Kontakte, die deinen ersten Code kennen, akzeptieren keinen neuen; er gilt nur für künftige Kontakte. Ersetze den Code nur, wenn du das Wiederherstellungsblatt verloren hast.
settings-recovery-another-now = Neuen Code erstellen
settings-recovery-code = Wiederherstellungscode
settings-recovery-address = Deine Einladung
settings-recovery-wrong = Vergleiche den ganzen Code mit deinem Wiederherstellungsblatt
settings-stolen = Mein Schlüssel wurde gestohlen
settings-lost = Ich habe ein anderes Gerät verloren
settings-lost-text = Gib die Daten vom Wiederherstellungsblatt des verlorenen Geräts ein. Füge dann deine Kontakte erneut hinzu, per Einladung oder in der Nähe.
settings-lost-address = Einladung auf dem Blatt (mesh:…)
settings-lost-now = Identität wiederherstellen
settings-relays = Relays
settings-relays-none = Relays speichern Nachrichten, bis der Empfänger online ist. Du hast noch keines hinzugefügt.
settings-relays-means = Relays speichern Nachrichten, bis der Empfänger online ist. { $count ->
    [0] Keines ist verbunden.
    [one] { $count } ist verbunden.
   *[other] { $count } sind verbunden.
}
settings-relays-most = Mehr als vier Relays gehen nicht.
settings-relay-address = Relay-Adresse
settings-relay-wrong = Gib eine Adresse ein wie https://relay.example:8443
settings-relay-twice = Dieses Relay hast du schon
settings-relay-add = Hinzufügen
settings-relay-remove = { $url } entfernen
settings-relay-remove-means = Über dieses Relay erhältst du keine Nachrichten mehr. Bereits geteilte Einladungen funktionieren dann vielleicht nicht mehr.
settings-relay-remove-now = Relay entfernen
settings-relay-adopted = { $how }. Kam mit einer Einladung oder einem Link.
settings-relay-of-groups = Nur für { $title }. Es endet, wenn du austrittst.
settings-relay-keep = Zu meinem Relay machen
settings-relay-contact = Betreiber: { $text }
settings-relay-terms = Bedingungen: { $text }
settings-version = Version { $version }
settings-help = Hilfe
settings-help-means = Das Handbuch im Browser lesen (auf Englisch)
settings-credits = Lizenzen
settings-erase = Alles löschen
settings-erase-title = Alles löschen?
settings-erase-contacts = Deine Kontakte erfahren nichts davon und behalten ihre Kopien eurer Chats. Nicht zugestellte Nachrichten werden nicht gesendet. Was ein Relay oder Kontakt schon hat, kann noch ankommen.

## Errors

error-with-detail = { $summary } Details: { $detail }
error-unexpected = Ein Fehler ist aufgetreten.
error-not-a-contact = Diese Person ist kein Kontakt von dir.
error-blocked = Dieser Kontakt ist blockiert oder hat seinen Schlüssel widerrufen.
error-text-too-long = Diese Nachricht ist zu lang.
error-text-empty = Diese Nachricht ist leer.
error-name = Dieser Name kann nicht verwendet werden.
error-card-outdated = Du hast bereits neuere Daten zu diesem Kontakt.
error-no-message = Diese Nachricht existiert nicht mehr.
error-unreachable = Von dieser Adresse kam keine Antwort.
error-offline = torTalk läuft ohne Netzwerkzugriff.
error-no-network = Dieses Netzwerk kann nicht verwendet werden.
error-database = Nachrichten konnten nicht gelesen oder gespeichert werden. Prüfe, ob der Datenträger beschreibbar und nicht voll ist.
error-profile-file = Eine Datei oder ein Ordner dieses Profils konnte nicht gelesen oder geschrieben werden.
error-settings-save = Die Einstellungen konnten nicht gespeichert werden.
error-setting = Diese Einstellung kann nicht übernommen werden.
error-stopping = torTalk wird beendet.
error-busy = Zu viele Programme sind mit torTalk verbunden. Beende eines und versuche es erneut.
error-recovery-itself = Dieses Profil hat diese Identität bereits. Wenn du es aus einer Sicherung wiederhergestellt hast und jemand das verlorene Gerät haben könnte, wähle „Mein Schlüssel wurde gestohlen“.
error-recovery-taken = Dieses Profil hat bereits eine andere Identität wiederhergestellt. Erstelle für diese ein neues Profil.
error-not-allowed = Das geht bei dieser Nachricht nicht. Eine Nachricht lässt sich 7 Tage lang bearbeiten oder für alle löschen.
error-unsupported = Es ist nicht bekannt, dass das torTalk des Kontakts das unterstützt. Sind verschwindende Nachrichten an, schalte sie zum Senden aus.

## Backups

backup-title = Sicherung
backup-means = Speichert deine Identität, Kontakte, Nachrichten, Dateien und Einstellungen in einer verschlüsselten Datei.
backup-begin = Sichern…
backup-passphrase = Passwort der Sicherung
backup-now = Sicherung speichern
backup-writing = Sicherung wird geschrieben…
backup-restoring = Wird wiederhergestellt…
backup-restore = Aus Sicherung wiederherstellen
backup-restore-now = Wiederherstellen
backup-restore-anyway = Trotzdem wiederherstellen
backup-restored = Deine Sicherung wurde wiederhergestellt. torTalk bittet deine Kontakte, neuere Nachrichten erneut zu senden, die in den letzten 7 Tagen zugestellt wurden und die sie nicht gelöscht haben.
backup-restored-undone = Deine eigenen späteren privaten Nachrichten werden nicht wiederhergestellt. Spätere Änderungen sind rückgängig gemacht, auch Blockierungen und eine ersetzte Einladung.
backup-wrong-passphrase = Das ist nicht das Passwort dieser Sicherung.
backup-not-one = Diese Datei ist keine torTalk-Sicherung.
backup-newer = Diese Sicherung braucht eine neuere Version von torTalk. Aktualisiere torTalk.
backup-truncated = Diese Sicherung ist unvollständig. Kopiere die Datei noch einmal oder nimm eine andere Sicherung.
backup-damaged = Diese Sicherung ist beschädigt. Kopiere die Datei noch einmal oder nimm eine andere Sicherung.
backup-failed = Die Sicherung oder Wiederherstellung ist fehlgeschlagen. Nichts wurde geändert.
backup-review = Diese waren beim Erstellen der Sicherung noch nicht angekommen. Die ausgewählten werden gesendet, die anderen abgebrochen.
backup-restored-timers = Für verschwindende Nachrichten gelten die Zeiten der Sicherung, bis der Kontakt erreicht ist. Bitte vor dem Schreiben prüfen.
backup-lacks-files = In dieser Sicherung fehlen Dateien oder sind beschädigt.
backup-saved-with-losses = Die Sicherung wurde gespeichert, aber ohne fehlende oder beschädigte Dateien. Frühere Sicherungen bitte aufbewahren.

## Files

files-picture = Bild
files-voice = Sprachnachricht
files-attach = Dateien anhängen
files-caption = Beschriftung hinzufügen
files-preparing = Senden wird vorbereitet: { $count }
files-detach = { $file } entfernen
files-as-file = Als Datei senden
files-as-file-off = Große Bilder werden verkleinert. Standort und andere Metadaten werden entfernt.
files-as-file-mixed = Mit Metadaten gesendet, außer einem gefundenen Standort: { $count } der Dateien, zuerst { $file }. Die übrigen Bilder werden bei Bedarf verkleinert und verlieren ihre Metadaten.
files-as-file-on = Originale werden mit ihren Metadaten gesendet, die den Aufnahmeort enthalten können.
files-too-large = { $file } überschreitet die Grenze von { $limit }.
files-record = Sprachnachricht aufnehmen
files-recording = Aufnahme { $time }
files-record-discard = Aufnahme verwerfen
files-record-stop = Aufnahme beenden
files-record-send = Aufnahme senden
files-play = Abspielen
files-pause-voice = Wiedergabe pausieren
files-position = Position: { $done } von { $total }
files-progress = { $done } von { $total }
files-download = Herunterladen
files-pause = Übertragung pausieren
files-resume = Übertragung fortsetzen
files-retry = Erneut übertragen
files-cancel = Übertragung abbrechen
files-save = In Downloads speichern
files-remove = Von diesem Gerät entfernen
files-remove-go = Entfernen
files-remove-all = Alle entfernen
files-remove-title = Diese Datei von diesem Gerät entfernen?
files-remove-all-title = Die Dateien dieses Chats von diesem Gerät entfernen?
files-remove-keeps = Nachrichten, Vorschauen, kleine Dateien und gespeicherte Kopien bleiben erhalten.
files-remove-loses = Laufende Übertragungen werden abgebrochen. Eine entfernte Datei kannst du möglicherweise nicht erneut herunterladen.
files-view = Bild ansehen
files-preview = Vorschau eines Bildes
files-viewer = Bildbetrachter
files-undecodable = Dieses Bild kann nicht angezeigt werden
files-previous = Vorheriges Bild
files-next = Nächstes Bild
files-auto-download = Automatisch herunterladen
files-auto-download-means = Von Kontakten und Gruppen: bis 16 MiB für Bilder und im lokalen Netzwerk, sonst 1 MiB, und 128 MiB zum Weitergeben an ein Mitglied.
files-storage = Speicher
files-storage-means = Dateien in deinen Chats ansehen und entfernen.
files-storage-total = Dateien belegen { $size }
files-storage-about = Anderswo gespeicherte Kopien zählen nicht mit.
files-storage-line = { $size } · Dateien, die Platz belegen: { $count }
files-error-file = Es gab ein Problem mit einer Datei.
files-error-no-file = Diese Datei ist nicht auf diesem Gerät, oder sie wurde verschoben oder geändert.
files-error-too-large = Die Datei ist zu groß.
files-error-picture = Ein Bild konnte nicht umgewandelt werden. Entferne es oder wähle „Als Datei senden“.
files-error-no-microphone = Kein Mikrofon gefunden.
files-error-nothing-recorded = Es wurde nichts aufgenommen.
files-error-timer = Die Zeit für verschwindende Nachrichten wurde geändert, deshalb wurde der Rest nicht gesendet. Prüfe die Einstellung und sende ihn erneut.
files-error-location = Diese Datei kann Standortdaten enthalten, die sich nicht entfernen lassen. Mit „Als Datei senden“ wird sie trotzdem gesendet.
files-folder-unchanged = Dateien in einem Ordner behalten ihre Metadaten, etwa den Aufnahmeort eines Fotos.
files-hidden-left = Versteckte Dateien wie { $file } werden ausgelassen. Mitsenden
files-hidden-sent = Versteckte Dateien wie { $file } werden mitgesendet. Auslassen
files-stop-voice = Wiedergabe beenden
files-voice-speed = Tempo: { $speed }
files-open = Öffnen
files-open-refused = torTalk öffnet diese Datei nicht, weil ihr Inhalt keine bekannte Art von Dokument, Bild, Audio oder Video ist. Speichere sie nur, wenn du dem Absender vertraust.
files-save-all = Alle speichern
files-tile = { $file }, { $number } von { $count }
files-media = Medien, Dateien und Links
files-media-pictures = Medien
files-media-files = Dateien
files-media-links = Links
files-media-empty = Dieser Chat hat keine
files-show-in-chat = Im Chat zeigen
files-jump-date = Zu Datum springen
files-edit = Zuschneiden oder abdecken
files-edit-cover = Abdecken
files-edit-cover-means = Übermale, was nicht gesendet werden darf.
files-edit-crop = Zuschneiden
files-edit-crop-means = Ziehe über den Teil, der bleiben soll.
files-edit-brush = Pinselgröße ändern
files-edit-undo = Rückgängig
files-edit-done = Fertig
files-avatar-choose = Bild auswählen
files-avatar-own = Nur deine Kontakte erhalten es, ohne Metadaten.
files-avatar-group = Nur die Mitglieder erhalten es, ohne Metadaten.
files-avatar-remove = Bild entfernen

## Phones

phones-not-built = Die Web-App ist nicht installiert. Installiere ein torTalk-Paket oder führe „cargo xtask web --install“ im Quellordner aus.
contact-web = Nutzt eine Webseite
contact-web-means = Nachrichten kommen nur an, solange sie geöffnet ist, und wer sie ausliefert, könnte eine gefälschte ausliefern, die mitliest.

## Without internet

offgrid-carry = Für alle weiterleiten
offgrid-carry-means = Verschlüsselte Nachrichten mit Fremden in der Nähe austauschen, die das eingeschaltet haben, damit deine und ihre weiterreisen. Auch der Empfänger braucht es. Wer weiterleitet, kann die Nachrichten nicht lesen, und sie nennen niemanden. Andere in deinem Netz können erkennen, dass du weiterleitest. Das braucht bis zu 70 MiB und etwas Rechenzeit für jede Nachricht, die du sendest.
offgrid-carry-status = Gespeichert: { $count } ({ $size }). Weiterleitende in der Nähe: { $nearby }.
offgrid-carry-invisible = Solange du für niemanden sichtbar bist, wird nichts ausgetauscht.
offgrid-neighbours = Über Nachbarn senden
offgrid-neighbours-means = Texte, Bestätigungen und Gruppennachrichten erreichen Relays über Nachbarn, die ihr Internet teilen. Große Dateien und Anfragen neuer Personen nicht.
offgrid-neighbours-seen = Weiterleitende und diese Nachbarn sehen, welches Relay du nutzt und wie groß jede Nachricht ist. Lesen können sie sie nicht.
offgrid-also-carries = Das schaltet auch „Für alle weiterleiten“ ein.
offgrid-neighbours-idle = Gerade nicht in Gebrauch. Es beginnt, wenn ein Relay nicht erreichbar ist.
offgrid-neighbours-unanswered = Noch keine Antwort über Nachbarn.
offgrid-neighbours-answered = In den letzten drei Tagen kamen Antworten über Nachbarn zurück.
offgrid-neighbours-waiting = Nachrichten und Bestätigungen, die noch kein Relay quittiert hat: { $count }
offgrid-neighbours-no-relay = Du hast kein Relay, deshalb erreichen dich Antworten auf diesem Weg nicht.
offgrid-neighbours-old-relay = Dein Relay { $url } ist dafür zu alt. Bitte den Betreiber, es zu aktualisieren.
offgrid-stop-you = Du
offgrid-stop-neighbours = Nachbarn
offgrid-stop-uplink = Geteiltes Internet
offgrid-stop-relay = Relay

## Routes

routes-last-relay = Das ist dein letztes Relay. Weit entfernte Personen erreichen dich dann nur über gemeinsame Kontakte oder über Tor, während ihr beide online seid.
routes-crowded = Dieses Netzwerk ist voll, daher fehlen vielleicht Personen. Ihre Einladungen funktionieren trotzdem.

devices-title = Geräte
devices-means = Nutze dieselben Chats auf deinem Telefon und deinen anderen Computern.
devices-linked-means = Dein Hauptgerät verwahrt deinen Schlüssel und verknüpft weitere Geräte.
devices-this = Dieses Gerät
devices-synced = Zuletzt abgeglichen: { $time }
devices-never-synced = Noch nicht abgeglichen
devices-waiting = Wartende Änderungen: { $count }
devices-unlink = Trennen
devices-unlink-title = „{ $name }“ trennen?
devices-unlink-this-title = Dieses Gerät trennen?
devices-unlink-stops = Sobald deine Kontakte davon erfahren haben, erhält es keine Nachrichten mehr und kann nicht mehr in deinem Namen schreiben.
devices-unlink-unsynced = Nachrichten und Kontakte, die es seit der letzten Synchronisierung hinzugefügt hat, erreichen dieses Gerät nie. Füge diese Personen hier erneut hinzu, sonst schreiben sie weiter dorthin.
devices-unlink-unsent = Änderungen, die dieses Gerät noch nicht verlassen haben, gehen verloren.
devices-unlink-no-wipe = Auf ihm wird nichts gelöscht: Es gibt keine Fernlöschung. Wer es hat, kann lesen, was schon darauf ist.
devices-unlink-this-keeps = Die Chats bleiben lesbar, bis du sie löschst.
devices-unlink-number = Deine Sicherheitsnummern bleiben gleich.
devices-erase = Daten auf diesem Gerät löschen…
devices-link = Gerät verknüpfen
devices-passphrase = Gib dein Passwort ein, um ein Gerät zu verknüpfen.
devices-continue = Weiter
devices-code = QR-Code zum Verknüpfen eines Geräts
devices-code-phone = Scanne diesen Code mit dem Telefon.
devices-code-computer = Wähle auf einem Computer beim ersten Start „Mit meinem Hauptgerät verknüpfen“ und füge den Code ein.
devices-code-secret = Verwende ihn nur auf einem eigenen Gerät.
devices-code-left = Noch { $time } gültig
devices-code-copy = Code kopieren
devices-code-ended = Dieser Code gilt nicht mehr.
devices-code-new = Neuen Code zeigen
devices-digits-title = Gib die sechs Ziffern ein
devices-digits-asking = Möchte verknüpft werden: { $name }
devices-digits-warning = Das neue Gerät wird alle deine Chats lesen und in deinem Namen schreiben. Gib nur Ziffern ein, die du auf einem eigenen Gerät siehst, niemals solche, die dir jemand schickt oder nennt.
devices-digits = Sechs Ziffern
devices-digits-tries = Verbleibende Versuche: { $count }
devices-replace = „{ $name }“ ersetzen und damit trennen
devices-confirm = Verknüpfen
devices-finishing = Das neue Gerät ist noch nicht fertig. Lass torTalk auf beiden geöffnet.
devices-done-title = „{ $name }“ ist verknüpft
devices-done = Deine Kontakte, Gruppen und neueren Nachrichten werden dorthin kopiert. Lass torTalk vorerst auf beiden geöffnet.
devices-ok = Fertig
devices-join = Mit meinem Hauptgerät verknüpfen
devices-join-text = Öffne auf deinem Hauptgerät die Einstellungen, dann „Geräte“, und wähle „Gerät verknüpfen“.
devices-join-paste = Verknüpfungscode einfügen
devices-join-name = Name dieses Geräts
devices-join-digits = Gib diese Ziffern auf deinem Hauptgerät ein
devices-join-waiting = Warten auf dein Hauptgerät…
devices-join-again = Neu beginnen
devices-not-invite = Das ist ein Code zum Verknüpfen eines Geräts, keine Einladung. Er funktioniert nur auf einem neuen Gerät, unter „Mit meinem Hauptgerät verknüpfen“.
devices-group-waits = Dein Hauptgerät wird die Gruppe erstellen. Danach erscheint sie hier.
devices-restore-title = Nutzt du das Gerät noch, von dem die Sicherung stammt?
devices-restore-text = Ein wiederhergestelltes Profil darf nicht auf zwei Geräten laufen: Jedem würden Nachrichten fehlen. Verknüpfte Geräte erhalten beide alles.
devices-restore-link = Ja, dieses Gerät damit verknüpfen
devices-restore-go = Nein, Sicherung wiederherstellen
devices-deletes-on-all = Das löscht auf allen deinen Geräten und lässt sich nicht rückgängig machen.
devices-backup-means = Sichert die Nachrichten und Dateien dieses Geräts zum Lesen. Nur eine Sicherung deines Hauptgeräts enthält deinen Schlüssel.

## Calls
call-start = Anrufen
call-answer = Annehmen
call-decline = Ablehnen
call-end = Auflegen
call-mute = Stumm
call-unmute = Ton an
call-back = Zurückrufen
call-again = Erneut anrufen
call-microphone = Mikrofon
call-speaker = Lautsprecher
call-default-device = Systemstandard
