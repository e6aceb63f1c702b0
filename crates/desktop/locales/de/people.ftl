# model-translated

people-start-title = Wie nennen dich die Leute?
people-start-text = Kein Konto, keine Telefonnummer, kein Internet nötig.
people-start-name = Dein Name
people-start-go = Los geht’s
people-start-busy = Startet…
people-start-empty = Schreib einen Namen, damit andere wissen, wer du bist.
people-name-long = Dieser Name ist zu lang. Mach ihn etwas kürzer.
people-name-unseen = In diesem Namen steckt ein unsichtbares Zeichen. Tippe den Namen neu.

people-choose-title = Wer bist du?
people-choose-text = Auf diesem Computer gibt es mehrere Profile.

people-lock-title = Dein Passwort
people-lock-text = Es öffnet deine Nachrichten auf diesem Computer.
people-lock-field = Passwort
people-lock-show = Passwort zeigen
people-lock-hide = Passwort verbergen
people-lock-go = Öffnen
people-lock-busy = Wird geöffnet…
people-lock-wrong = Das ist nicht das Passwort. Schau, ob die Feststelltaste an ist, und versuch es noch einmal.

people-opening = Wird geöffnet…

people-damaged-title = Deine Nachrichten sind beschädigt
people-damaged-text = Die Datei mit deinen Kontakten und Nachrichten lässt sich nicht mehr ganz lesen. Wer du bist, ist sicher.
people-damaged-contacts = Kontakte: { $saved } gerettet, { $lost } verloren
people-damaged-messages = Nachrichten: { $saved } gerettet, { $lost } verloren
people-damaged-after = Deine Kontakte werden dann nach dem gefragt, was sie geschrieben haben und was verloren ist. Die beschädigte Datei bleibt neben der neuen liegen.
people-damaged-go = Mit dem Geretteten weitermachen
people-damaged-busy = Wird gerettet…
people-damaged-backup = Wenn du eine Sicherung hast, lege stattdessen ihre Dateien in den Ordner und versuche es noch einmal.

people-broken-title = torTalk startet nicht
people-broken-again = Noch einmal versuchen
people-broken-copy = Diesen Text kopieren
people-broken-folder = Ordner zeigen

people-add-title = Jemanden hinzufügen
people-add-mine = Deine zeigen
people-add-theirs = Andere annehmen
people-add-mine-text = Wer das scannt, kann dir Hallo sagen.
people-add-mine-near = Wer das scannt, kann dir Hallo sagen, solange ihr im selben Wi-Fi seid.
people-add-theirs-text = Füg die Einladung ein, die du bekommen hast, oder scanne sie.
people-code-name = Deine Einladung als QR-Code
people-code-wait = Einen Moment…
people-code-larger = QR-Code größer zeigen
people-code-copy = Einladung kopieren
people-code-copied = Kopiert
people-code-copy-picture = Bild kopieren
people-code-save = Bild speichern
people-code-print = Drucken
people-add-invite = Einladung der anderen Person
people-add-camera = Mit der Kamera scannen
people-add-camera-stop = Kamera ausschalten
people-add-camera-wait = Die Kamera startet…
people-add-camera-name = Was die Kamera sieht
people-add-camera-text = Halte den QR-Code der anderen Person vor die Kamera.
people-add-picture = Bild öffnen
people-add-clipboard = Kopiertes Bild einfügen
people-add-reading = Das Bild wird gelesen…
people-add-nothing = In diesem Bild ist keine Einladung. Nimm eins, auf dem der ganze QR-Code mit seinem weißen Rand scharf ist.
people-add-drop-hint = Du kannst auch ein Bild in dieses Fenster ziehen.
people-add-found = Das ist eine Einladung.
people-add-found-near = Das ist eine kurze Einladung. Sie geht nur, solange die Person in der Nähe ist.
people-add-found-mine = Das ist deine eigene Einladung. Schick sie anderen, und füg hier ein, was du von ihnen bekommst.
people-add-found-friend = Das ist die Einladung von { $name }, und { $name } steht schon in deiner Liste.
people-add-found-blocked = Du hast die Person blockiert, von der diese Einladung ist. Wenn du sie hinzufügst, kommen ihre Nachrichten wieder an.
people-add-name = Wie du die Person nennst
people-add-name-hint = Wie du die Person nennst (hat Zeit)
people-add-words = Ein paar Worte dazu
people-add-words-hint = Ein paar Worte dazu (wenn du magst)
people-add-words-long = Für ein erstes Hallo ist das zu lang. Schreib den Rest, wenn du angenommen bist.
people-add-learn = Die Person erfährt deinen Namen und wie sie dich erreicht.
people-add-go = Hallo sagen
people-add-open = An { $name } schreiben
people-near-text = Leute in der Nähe brauchen keine Einladung. Du findest sie in der Liste.
people-dropped-invite = Eine Einladung
people-dropped-friend = { $name }, schon in deiner Liste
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
people-invite-made-wrongly = Mit dieser Einladung stimmt etwas nicht. Lass dir eine neue geben.

people-request-head = Jemand Neues
people-request-title = Jemand namens „{ $name }“ sagt Hallo
people-request-title-nameless = Jemand ohne Namen sagt Hallo
people-digits = Die torTalk-Nummer dieser Person beginnt mit { $digits }
people-request-wordless = Es stand nichts dabei.
people-request-accept = Annehmen
people-request-ignore = Ignorieren
people-request-block = Blockieren
people-request-learn = Die Person erfährt erst, dass du das gesehen hast, wenn du annimmst. Dann weiß sie auch, wie sie dich erreicht, und ihr könnt euch schreiben.
people-request-gone = Diese Anfrage gibt es nicht mehr
people-request-gone-text = Du hast schon entschieden, oder es ist zu lange her. Die Person kann noch einmal fragen.
people-request-blocked = Blockiert
people-request-blocked-text = Was diese Person schreibt, kommt nicht bei dir an, und sie kann nicht noch einmal fragen.
people-request-unblock = Wieder fragen lassen

people-namesake = Das ist nicht { $name } aus deiner Liste
people-namesake-text = Diesen Namen kann sich jeder geben. Behauptet die Person, { $name } mit einem neuen Gerät zu sein? Dann ruf { $name } an oder geh hin und frag nach, bevor du annimmst.
people-namesake-verified = Du hast mit { $name } Zahlen verglichen, und das hier ist jemand anders. Behauptet die Person, { $name } mit einem neuen Gerät zu sein? Dann ruf { $name } an oder geh hin und frag nach, bevor du annimmst.

people-hello-title = „{ $name }“ ist in der Nähe
people-hello-title-nameless = Jemand ohne Namen ist in der Nähe
people-hello-wants = „{ $name }“ ist in der Nähe und hat dich hinzugefügt
people-hello-wants-nameless = Jemand ohne Namen ist in der Nähe und hat dich hinzugefügt
people-hello-learn = Die Person erfährt deinen Namen und wie sie dich erreicht. Dann entscheidet sie, ob sie annimmt.
people-hello-accept-learn = Die Person erfährt, wie sie dich erreicht, und ihr könnt euch schreiben.
people-hello-gone = Nicht mehr in der Nähe
people-hello-gone-text = Ist die Person wieder da, findest du sie in der Liste.

people-verify-title = Ist das wirklich { $name }?
people-verify-text = Setzt euch zusammen oder telefoniert, und lest euch diese Zahlen vor. Ihr seht beide dieselben.
people-verify-wait = Einen Moment…
people-verify-same = Sie sind gleich
people-verify-differ = Sie sind anders
people-verify-why = Sind sie anders, dann ist das nicht { $name }, oder { $name } hat jemand anders an deiner Stelle.
people-verify-done = Ihr habt sie schon einmal verglichen, und sie waren gleich.
people-differ-title = Lest eine Zeile noch einmal
people-differ-text = Am wahrscheinlichsten hat sich nur jemand versprochen.
people-differ-then = Wieder anders? Dann hat einer von euch die Einladung von jemand anderem. Schreib nichts, was nur { $name } wissen darf.
people-differ-do = Blockiere diesen Kontakt. Fügt euch dann neu hinzu, jeder vom Bildschirm des anderen.
people-differ-again = Noch einmal vergleichen
people-differ-block = Diesen Kontakt blockieren

people-rename-title = Wie nennst du { $name }?
people-rename-text = Diesen Namen siehst nur du.
people-rename-field = Name
people-rename-go = Umbenennen
people-rename-empty = Schreib einen Namen.
people-rename-twice = So heißt schon jemand in deiner Liste.

people-remove-title = { $name } entfernen?
people-remove-talk = Ihr könnt euch dann nicht mehr schreiben, außer du fügst { $name } wieder hinzu. Danach fragen kann { $name } dich.
people-remove-waiting = Nicht zugestellte Nachrichten werden abgebrochen. Was ein Relay oder ein Kontakt schon hat, kann noch ankommen.
people-remove-told = Die Person erfährt nichts davon. Ihr bisheriger Weg zu dir geht aber nicht mehr.
people-remove-kept = Eure Nachrichten bleiben auf beiden Geräten. Fügst du { $name } wieder hinzu, sind sie wieder hier.
people-remove-go = { $name } entfernen

people-block-title = { $name } blockieren?
people-block-in = Was { $name } schreibt, kommt nicht bei dir an, und du kannst { $name } nicht schreiben.
people-block-told = Die Person erfährt nichts davon, kann aber merken, dass nichts ankommt.
people-block-kept = Deine Nachrichten bleiben. Du kannst { $name } jederzeit wieder freigeben. Was bis dahin geschrieben wird, kann dann noch kommen.
people-block-go = { $name } blockieren

people-sheet-title = Dein Wiederherstellungsblatt
people-sheet-text = Drucke, speichere oder notiere es und bewahre es getrennt von diesem Computer auf. Wer es hat, kann deinen Platz einnehmen. Es wird nicht noch einmal angezeigt.
people-sheet-pending = Bis du bestätigst, ändert sich nichts.
people-sheet-confirm = Sicher verwahrt

contact-title = Kontaktdetails
contact-open-chat = Chat öffnen
contact-safety-number = Sicherheitsnummer
contact-verified = Überprüft
contact-unverified = Nicht überprüft
contact-mute = Benachrichtigungen stummschalten
contact-no-relay = Kein Relay
contact-no-relay-means = Nachrichten kommen direkt oder über einen gemeinsamen Kontakt an.
contact-relay-untried = Noch nicht versucht
contact-added = Hinzugefügt: { $date }
