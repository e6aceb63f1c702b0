# model-translated

people-start-title = Wie heißt du?
people-start-text = Kein Konto, keine Telefonnummer, kein Internet nötig.
people-start-name = Dein Name
people-start-go = Los geht’s
people-start-busy = Startet…
people-start-empty = Gib einen Namen ein, damit andere dich erkennen.
people-name-long = Dieser Name ist zu lang.
people-name-unseen = In diesem Namen steckt ein unsichtbares Zeichen. Tippe den Namen neu.

people-choose-title = Profil auswählen
people-choose-text = Auf diesem Computer gibt es mehrere Profile.

people-lock-title = Passwort eingeben
people-lock-text = Es entsperrt deine Nachrichten auf diesem Computer.
people-lock-elsewhere = Ein anderes Programm hat dieses Profil geöffnet. Bis es beendet wird, sind deine Nachrichten ohne Passwort lesbar.
people-lock-field = Passwort
people-lock-show = Passwort zeigen
people-lock-hide = Passwort verbergen
people-lock-go = Entsperren
people-lock-forgot = Ich habe mein Passwort vergessen
people-lock-busy = Wird entsperrt…
people-lock-wrong = Falsches Passwort. Prüfe die Feststelltaste und versuche es erneut.

people-opening = Wird geöffnet…

people-damaged-title = Deine Datenbank ist beschädigt
people-damaged-text = Ein Teil der Datei mit deinen Kontakten und Nachrichten ist nicht lesbar. Dein Identitätsschlüssel ist intakt.
people-damaged-contacts = Kontakte: { $saved } wiederherstellbar, { $lost } verloren
people-damaged-messages = Nachrichten: { $saved } wiederherstellbar, { $lost } verloren
people-damaged-after = Nach der Reparatur fordert torTalk die verlorenen Nachrichten deiner Kontakte aus den letzten 7 Tagen erneut an. Die beschädigte Datei bleibt neben der neuen erhalten.
people-damaged-add = Der Chat eines verlorenen Kontakts bleibt verborgen, bis du den Kontakt wieder hinzufügst.
people-damaged-go = Reparieren und fortfahren
people-damaged-busy = Wird repariert…

people-broken-title = torTalk konnte nicht starten
people-broken-port = Automatischen Port verwenden
people-broken-again = Noch einmal versuchen
people-broken-copy = Fehlerdetails kopieren
people-broken-folder = Profilordner öffnen

people-add-title = Kontakt hinzufügen
people-add-mine = Deine Einladung
people-add-theirs = Einladung eingeben
people-add-mine-text = Wer das scannt, kann dir eine Kontaktanfrage senden.
people-add-mine-near = Wer das scannt, kann dir eine Kontaktanfrage senden, solange ihr im selben Netzwerk seid.
people-add-mine-hidden = Diese Einladung kann gerade niemand nutzen: Du hast kein funktionierendes Relay, und Fremde in der Nähe sehen dich nicht.
people-add-mine-forbidden = Diese Einladung kann gerade niemand nutzen: Der Schutz erlaubt keine Verbindung zu deinem Relay, und Fremde in der Nähe sehen dich nicht.
people-add-mine-plain = Dein Relay ist unverschlüsselt. Wer in einem anderen Netz ist, muss es selbst hinzufügen, um dich zu erreichen.
people-add-mine-down = Dein Relay funktioniert gerade nicht. Anfragen aus anderen Netzwerken kommen daher später oder gar nicht an.
people-add-theirs-text = Füg die Einladung ein, die du bekommen hast, oder scanne sie.
people-code-name = Deine Einladung als QR-Code
people-code-wait = Wird geladen…
people-code-larger = QR-Code größer zeigen
people-code-copy = Einladung kopieren
people-code-copied = Kopiert
people-code-copy-picture = Bild kopieren
people-code-save = Bild speichern
people-code-print = Drucken
people-add-invite = Einladung der anderen Person
people-add-offered = Eben geöffnete Einladung verwenden
people-add-camera = QR-Code scannen
people-add-camera-stop = Kamera ausschalten
people-add-camera-wait = Die Kamera startet…
people-add-camera-name = Kameravorschau
people-add-camera-text = Halte den QR-Code der anderen Person vor die Kamera.
people-add-picture = Bild öffnen
people-add-clipboard = Bild einfügen
people-add-reading = Das Bild wird gelesen…
people-add-nothing = In diesem Bild ist keine Einladung. Nimm eins, auf dem der ganze QR-Code mit seinem weißen Rand scharf ist.
people-add-drop-hint = Du kannst auch ein Bild in dieses Fenster ziehen.
people-add-found = Das ist eine torTalk-Einladung.
people-add-found-local = Das ist eine torTalk-Einladung. Sie nennt kein Relay, daher kommt deine Anfrage nur an, wenn ihr im selben Netzwerk seid.
people-add-found-near = Das ist eine kurze Einladung. Sie geht nur, solange die Person in der Nähe ist.
people-add-found-mine = Das ist deine eigene Einladung. Schick sie anderen, und füg hier ein, was du von ihnen bekommst.
people-add-found-friend = Diese Einladung ist von { $name }, bereits in deinen Kontakten.
people-add-found-blocked = Du hast die Person blockiert, von der diese Einladung ist. Wenn du sie hinzufügst, kommen ihre Nachrichten wieder an.
people-add-name = Spitzname
people-add-name-hint = Spitzname (optional)
people-add-words = Nachricht
people-add-words-hint = Nachricht (optional)
people-add-words-long = Diese Nachricht ist zu lang für eine Kontaktanfrage. Sende den Rest, sobald sie angenommen wurde.
people-add-learn = Die Person erfährt deinen Namen und wie sie dich erreicht.
people-add-relay = Du hast kein Relay, deshalb versucht torTalk, Nachrichten über das aus dieser Einladung zu empfangen. Ohne Tor sieht es deine IP-Adresse.
people-add-relay-onion = Das Relay dieser Einladung ist nur über Tor erreichbar, schalte also den Schutz ein. Wenn du kein Relay hast, nutzt torTalk es eventuell als deines.
people-add-relay-adopted = Das Relay aus der Einladung wurde zu deinen Relays hinzugefügt. In den Einstellungen siehst du, ob es funktioniert, und kannst es entfernen.
people-add-go = Hallo sagen
people-add-open = Nachricht an { $name }
people-near-text = Personen in der Nähe brauchen keine Einladung. Sie erscheinen in der Chatliste.
people-dropped-invite = Einladung gefunden
people-dropped-friend = { $name }, bereits ein Kontakt
people-dropped-mine = Deine eigene Einladung
people-dropped-blocked = Jemand, den du blockiert hast
people-dropped-nothing = Keine Einladung
people-drop = Lass das Bild mit dem QR-Code hier los

people-invite-none = In diesem Text ist keine Einladung. Eine Einladung beginnt mit „mesh:“.
people-invite-cut = Das Ende dieser Einladung fehlt. Kopiere sie noch einmal ganz.
people-invite-typo = In dieser Einladung ist ein Tippfehler. Kopiere sie noch einmal ganz.
people-invite-behind = Hinter dieser Einladung steht noch etwas. Kopiere nur die Einladung.
people-invite-several = In diesem Text stehen zwei verschiedene Einladungen. Kopiere nur die, die du möchtest.
people-invite-newer = Diese Einladung ist von einem neueren torTalk. Aktualisiere deins, um sie zu benutzen.
people-invite-made-wrongly = Diese Einladung ist ungültig. Bitte um eine neue.

people-request-head = Kontaktanfrage
people-request-title = „{ $name }“ möchte dich als Kontakt hinzufügen
people-request-title-nameless = Jemand ohne Namen möchte dich als Kontakt hinzufügen
people-digits = Die torTalk-ID beginnt mit { $digits }
people-request-wordless = Die Anfrage enthält keine Nachricht.
people-request-accept = Annehmen
people-request-ignore = Ignorieren
people-request-block = Blockieren
people-request-learn = Die Person erfährt erst, dass du das gesehen hast, wenn du annimmst. Dann weiß sie auch, wie sie dich erreicht, und ihr könnt euch schreiben.
people-request-gone = Diese Anfrage gibt es nicht mehr
people-request-gone-text = Sie wurde beantwortet oder ist abgelaufen.
people-request-blocked = Blockiert
people-request-blocked-text = Du erhältst von dieser Person weder Nachrichten noch Kontaktanfragen.
people-request-unblock = Freigeben

people-namesake = Das ist vielleicht nicht dein Kontakt { $name }
people-namesake-text = Diesen Namen kann sich jeder geben. Behauptet die Person, { $name } mit einem neuen Gerät zu sein? Dann ruf { $name } an oder geh hin und frag nach, bevor du annimmst.
people-namesake-verified = Du hast die Sicherheitsnummer mit { $name } überprüft, und das hier ist ein anderer Schlüssel. Behauptet die Person, { $name } mit einem neuen Gerät zu sein, frag { $name } telefonisch oder persönlich, bevor du annimmst.
people-namesake-revoked = Der Schlüssel von { $name } wurde als gestohlen gemeldet
people-namesake-revoked-text = Diese Anfrage kann vom neuen Schlüssel stammen oder vom Dieb. Frag { $name } am Telefon oder persönlich, bevor du annimmst. Das Annehmen beginnt einen neuen Chat.

people-hello-title = „{ $name }“ ist in der Nähe
people-hello-title-nameless = Jemand ohne Namen ist in der Nähe
people-hello-wants = „{ $name }“ ist in der Nähe und hat dich hinzugefügt
people-hello-wants-nameless = Jemand ohne Namen ist in der Nähe und hat dich hinzugefügt
people-hello-learn = Die Person erfährt deinen Namen und wie sie dich erreicht. Dann entscheidet sie, ob sie annimmt.
people-hello-accept-learn = Die Person erfährt, wie sie dich erreicht, und ihr könnt euch schreiben.
people-hello-gone = Nicht mehr in der Nähe
people-hello-gone-text = Ist die Person wieder da, findest du sie in der Liste.

people-verify-title = Sicherheitsnummer mit { $name } überprüfen
people-verify-text = Vergleicht diese Zahlen persönlich oder am Telefon. Ihr solltet beide dieselben sehen.
people-verify-wait = Wird geladen…
people-verify-same = Stimmen überein
people-verify-differ = Weichen ab
people-verify-why = Weichen sie ab, ist das entweder nicht { $name }, oder { $name } hat statt dir jemand anderen hinzugefügt.
people-verify-done = Du hast diese Sicherheitsnummer bereits überprüft.
people-differ-title = Prüft die Zahlen noch einmal
people-differ-text = Am wahrscheinlichsten hat sich nur jemand versprochen.
people-differ-then = Wieder anders? Dann hat einer von euch die Einladung von jemand anderem. Schreib nichts, was nur { $name } wissen darf.
people-differ-do = Blockiere diesen Kontakt. Fügt euch dann neu hinzu, jeder vom Bildschirm des anderen.
people-differ-again = Noch einmal vergleichen
people-differ-block = Diesen Kontakt blockieren

people-rename-title = { $name } umbenennen
people-rename-text = Diesen Namen siehst nur du.
people-rename-field = Name
people-rename-go = Umbenennen
people-rename-empty = Gib einen Namen ein.
people-rename-twice = Ein anderer Kontakt hat bereits diesen Namen.

people-remove-title = { $name } entfernen?
people-remove-talk = Ihr könnt euch nicht mehr schreiben, bis du { $name } wieder hinzufügst. Die Person kann dir eine neue Kontaktanfrage senden.
people-remove-unblocks = Dadurch wird { $name } auch entsperrt. Brich ab, wenn die Blockierung bleiben soll.
people-remove-waiting = Nicht zugestellte Nachrichten werden abgebrochen. Das gilt auch für „Für alle löschen“. Was ein Relay oder ein Kontakt schon hat, kann noch ankommen.
people-remove-told = Das torTalk der Person kann ihr anzeigen, dass du sie entfernt hast. Die Daten, mit denen sie dich erreicht, werden ungültig.
people-remove-kept = Eure Nachrichten bleiben auf beiden Geräten. Fügst du { $name } wieder hinzu, sind sie wieder hier. Sie erscheinen hier nicht wieder, wenn die Person inzwischen ihren Schlüssel wechselt.
people-remove-revoked = Der Chat verschwindet für immer aus der Liste, denn ein widerrufener Schlüssel lässt sich nicht wieder hinzufügen. Die Nachrichten bleiben auf diesem Computer. Wenn du sie weiter lesen willst, archiviere den Chat stattdessen.
people-remove-draft = Dein nicht gesendeter Entwurf wird gelöscht.
people-remove-go = { $name } entfernen

people-block-title = { $name } blockieren?
people-block-in = Was { $name } schreibt, kommt nicht bei dir an, und du kannst { $name } nicht schreiben.
people-block-told = Die Person erfährt nichts davon, kann aber merken, dass nichts ankommt.
people-block-sent = Bereits gesendete Nachrichten werden nicht zurückgeholt und können { $name } noch erreichen. Die Person trägt vielleicht auch noch deine verschlüsselten Nachrichten an andere, kann diese aber nicht lesen.
people-block-waiting = Deine nicht zugestellten Nachrichten und Löschungen für alle warten, bis du die Blockierung aufhebst.
people-block-kept = Deine Nachrichten bleiben. Du kannst { $name } jederzeit wieder freigeben. Was bis dahin geschrieben wird, kann dann noch kommen.
people-block-go = { $name } blockieren

people-sheet-title = Dein Wiederherstellungsblatt
people-sheet-text = Drucke, speichere oder notiere es und bewahre es getrennt von diesem Computer auf. Wer es hat, kann deine Identität übernehmen. Es wird nicht noch einmal angezeigt.
people-sheet-pending = Bis du bestätigst, ändert sich nichts.
people-sheet-confirm = Sicher verwahrt

contact-title = Kontaktdetails
contact-open-chat = Chat öffnen
contact-safety-number = Sicherheitsnummer
contact-verified = Überprüft
contact-unverified = Nicht überprüft
contact-mute = Benachrichtigungen stummschalten
contact-no-relay = Kein Relay
contact-copy-relay = Relay-Adresse kopieren
contact-no-relay-means = Nachrichten kommen direkt oder über einen gemeinsamen Kontakt an.
contact-relay-untried = Noch nicht versucht
contact-relay-reached = Beim letzten Versuch erreicht
contact-relay-private = Es liegt in einem lokalen Netzwerk, das Tor nicht erreicht. Vertraue diesem Netzwerk, wenn du darin bist, oder bitte deinen Kontakt, ein Relay im Internet hinzuzufügen.
contact-relay-other-key = Sein Schlüssel ist nicht der, den dein Kontakt dir gegeben hat. Wurde das Relay neu eingerichtet, muss dein Kontakt es entfernen und wieder hinzufügen.
contact-added = Hinzugefügt: { $date }

people-migrating = Dein Chatverlauf wird aktualisiert
people-migrating-text = Das geschieht einmal nach einem Update. Bei einer Unterbrechung geht nichts verloren.
