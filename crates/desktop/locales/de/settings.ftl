# model-translated

settings-save = Speichern

settings-restart = Manches davon gilt erst, wenn torTalk neu gestartet ist.
settings-restart-now = torTalk neu starten
settings-restart-other = Ein anderes Programm führt torTalk für dieses Fenster aus. Manches hier gilt erst, wenn es neu gestartet ist.

settings-name = Dein Name
settings-name-means = Andere sehen diesen Namen und diese Farben
settings-name-long = Das ist zu lang für einen Namen
settings-name-letters = Darin steckt ein unsichtbares Zeichen
settings-no-name = Noch kein Name

settings-people = Leute
settings-visible = Wer mich hier sehen kann
settings-visible-also = verbergen versteckt unsichtbar privat sichtbar
settings-visible-everyone = Alle
settings-visible-contacts = Kontakte
settings-visible-nobody = Niemand
settings-visible-everyone-means = Alle mit torTalk in diesem Wi-Fi sehen deinen Namen.
settings-visible-contacts-means = Nur Kontakte sehen, wer du bist. Andere können sehen, dass torTalk auf diesem Computer läuft.
settings-visible-nobody-means = Niemand in diesem Wi-Fi findet dich, und du findest niemanden.
settings-visible-untrusted = Der Schutz ist an und kein Netz hier ist vertrauenswürdig, daher sieht dich gerade niemand in der Nähe.
settings-carry = Nachrichten für Freunde mitnehmen
settings-carry-means = Sie sind verschlossen, du kannst sie nicht lesen. { $count ->
    [0] Du hast gerade keine dabei.
    [one] Du hast gerade eine dabei.
   *[other] Du hast gerade { $count } dabei.
}
settings-read = Lesebestätigungen
settings-read-on = Kontakte sehen, wenn du ihre Nachrichten gelesen hast.
settings-read-off = Kontakte sehen, dass eine Nachricht ankam, aber nicht, ob du sie gelesen hast.
settings-blocked = Blockierte Leute
settings-blocked-means = { $count ->
    [0] Niemand
    [one] Eine Person, deren Nachrichten nicht ankommen
   *[other] { $count } Leute, deren Nachrichten nicht ankommen
}
settings-unblock = Freigeben

settings-computer = Dieser Computer
settings-theme = Aussehen
settings-theme-also = Design Farben dunkel hell Nacht
settings-theme-system = Wie das System
settings-theme-light = Hell
settings-theme-dark = Dunkel
settings-animations = Animationen
settings-animations-also = Bewegung Effekte weniger
settings-animations-system = Wie das System
settings-animations-on = An
settings-animations-off = Aus
settings-size = Größe
settings-size-also = Zoom Schrift größer kleiner Text
settings-size-means = Geht auch mit Strg + und Strg −.
settings-language = Sprache
settings-language-system = Wie das System
settings-clock = Zeitformat
settings-clock-system = Wie das System
settings-clock-12 = 12 Stunden
settings-clock-24 = 24 Stunden
settings-notifications = Mitteilungen
settings-notifications-also = Benachrichtigung Ton Klingel Hinweis Nachricht
settings-notifications-means = Was andere sehen können, die auf deinen Bildschirm schauen.
settings-notifications-all = Wer und was
settings-notifications-names = Nur, wer schreibt
settings-notifications-hidden = Keine Namen
settings-notifications-off = Keine
settings-autostart = Mit dem Computer starten
settings-background = Weiterlaufen, wenn das Fenster zu ist
settings-background-means = Nachrichten kommen an, und du nimmst welche für Freunde mit.

settings-passphrase = Passwort
settings-passphrase-also = Passphrase Kennwort Sperre sperren verschlüsseln
settings-passphrase-not-set = Nicht gesetzt: Wer diesen Computer hat, kann deine Chats lesen.
settings-passphrase-is-set = Gesetzt: Deine Chats sind geschützt, solange torTalk beendet oder gesperrt ist.
settings-passphrase-other = Ein anderes Programm hat dieses Profil geöffnet. Beende es, um das Passwort zu ändern oder torTalk zu sperren.
settings-passphrase-set = Festlegen…
settings-passphrase-change = Ändern…
settings-passphrase-old = Bisheriges Passwort
settings-passphrase-new = Neues Passwort
settings-passphrase-again = Noch einmal dasselbe
settings-passphrase-differs = Die beiden sind verschieden
settings-passphrase-weak = Leicht zu erraten. Besser sind ein paar Wörter, die nichts miteinander zu tun haben.
settings-passphrase-fair = Schwer zu erraten. Mit einem Wort mehr ist es sicher.
settings-passphrase-strong = Sehr schwer zu erraten
settings-passphrase-lost = Wenn du es vergisst, kann niemand mehr deine Chats öffnen.
settings-passphrase-removing = Ohne Passwort kann jeder, der diesen Computer hat, deine Chats lesen.
settings-passphrase-set-now = Passwort festlegen
settings-passphrase-change-now = Passwort ändern
settings-passphrase-remove = Passwort entfernen
settings-passphrase-remove-it = Entfernen…
settings-passphrase-show = Zeigen
settings-passphrase-hide = Verbergen
settings-lock = Sperren
settings-lock-now = Jetzt sperren
settings-lock-means = Bis du das Passwort wieder eingibst, wird nichts gesendet oder empfangen.

settings-recovery-title = Verloren oder gestohlen
settings-recovery = Wiederherstellungscode
settings-recovery-also = verloren gestohlen Zettel Papier Schlüssel neues Gerät Notfall
settings-recovery-none = Auf Papier beweist er deinen Kontakten, dass du du bist, wenn dieser Computer weg ist. Du hast noch keinen.
settings-recovery-there = Du hast einen. Bewahre das Papier dort auf, wo es niemand findet, und nicht beim Computer.
settings-recovery-other = Ein anderes Programm führt torTalk für dieses Fenster aus. Beende es zuerst.
settings-recovery-make = Erstellen
settings-recovery-another = Neuer Code…
settings-recovery-another-means = Kontakte, die den ersten kennen, glauben keinem anderen. Erstelle nur dann einen neuen, wenn das Papier weg ist: Er gilt für Leute, die du von jetzt an hinzufügst.
settings-recovery-another-now = Neuen Code erstellen
settings-recovery-code = Wiederherstellungscode
settings-recovery-address = Meine Adresse
settings-recovery-begin = Was tun…
settings-recovery-group = Sieh dir Gruppe { $group } noch einmal an
settings-recovery-wrong = Vergleiche alle Gruppen mit deinem Papier
settings-stolen = Jemand anders kann als ich schreiben
settings-stolen-means = Dieser Computer war in fremden Händen, oder jemand hat eine Kopie deines Profils.
settings-stolen-none = Nichts beweist deinen Kontakten, dass du du bist. Sag es jedem selbst, und fang mit einem neuen Profil an.
settings-stolen-text = Du bekommst eine neue Adresse und einen neuen Wiederherstellungscode. Kontakte und Chats bleiben. Deine Kontakte folgen dir von selbst und weisen ab, wer mit dem alten Schlüssel kommt. Tippe den Code von deinem Papier ein.
settings-stolen-now = Den anderen aussperren
settings-stolen-greeting = Mein alter Schlüssel ist in fremden Händen. Das ist mein neuer.
settings-lost = Ich habe ein anderes Gerät verloren
settings-lost-means = Die Kontakte, die du dort hattest, erkennen dich hier wieder.
settings-lost-text = Tippe ein, was auf dem Papier des verlorenen Geräts steht. Füge dann deine Kontakte über ihre Einladungen hinzu, oder triff sie.
settings-lost-address = Adresse auf dem Papier
settings-lost-now = Mich erkennen lassen

settings-further = Weiter weg
settings-relays = Relays
settings-relays-also = Server Internet
settings-relays-none = Sie heben deine Nachrichten auf, bis die Leute wieder da sind. Du hast noch keins.
settings-relays-means = Sie heben deine Nachrichten auf, bis die Leute wieder da sind. { $count ->
    [0] Gerade ist keins erreichbar.
    [one] Gerade ist eins erreichbar.
   *[other] Gerade sind { $count } erreichbar.
}
settings-relays-most = Mehr als vier Relays gehen nicht.
settings-relay-address = Adresse eines Relays
settings-relay-wrong = Schreib sie so: https://relay.example:8443
settings-relay-plain = Auf dem Weg dorthin könnten andere mithören. Schreib https://, oder erlaube es unten.
settings-relay-twice = Dieses Relay hast du schon
settings-relay-add = Hinzufügen
settings-relay-remove = { $url } entfernen
settings-relay-key = Am Schlüssel { $key }… wiedererkannt
settings-relay-insecure = Auf dem Weg dorthin können andere mithören
settings-relay-open = Unverschlüsselte Verbindung erlauben
settings-relay-open-means = Andere im Netz sehen, dass du dieses Relay nutzt, aber nicht, was du schreibst.
settings-relay-adopted = { $how }. Kam mit einer Einladung.
settings-relay-up = Erreichbar
settings-relay-connecting = Wird gesucht
settings-relay-safety = Es hat kein gültiges Zertifikat, deshalb wird es nicht benutzt, solange der Schutz an ist
settings-relay-no-tor = Nur über Tor erreichbar, das gerade nicht geht
settings-relay-not-dialled = Nur über Tor erreichbar, das benutzt wird, wenn der Schutz an ist, oder für Relays, die du selbst hinzugefügt hast
settings-relay-refused = Dort läuft gerade kein Relay
settings-relay-silent = Keine Antwort
settings-relay-no-way = Von diesem Netz aus führt kein Weg dorthin
settings-relay-no-address = Diese Adresse kennt niemand. Schau, ob sie richtig geschrieben ist.
settings-relay-unreachable = Nicht erreichbar
settings-relay-other-key = Es hat einen anderen Schlüssel als bisher. Frag, wer es betreibt, bevor du ihm vertraust.
settings-relay-no-relay = Was dort antwortet, ist kein Relay
settings-relay-not-private = Andere könnten auf dem Weg mithören, deshalb wird es nicht benutzt
settings-relay-clock = Die Uhr dieses Computers geht falsch, deshalb lässt sich sein Zertifikat nicht beurteilen. Stell sie richtig.
settings-relay-expired = Sein Zertifikat ist abgelaufen. Schau, ob die Uhr dieses Computers stimmt; wenn ja, bitte den, der es betreibt, es zu erneuern.
settings-relay-not-yet-valid = Sein Zertifikat gilt noch nicht. Frag den, der es betreibt, ob dessen Uhr stimmt.
settings-relay-other-name = Sein Zertifikat ist für einen anderen Namen. Schreib die Adresse genau so, wie du sie bekommen hast.
settings-relay-unknown-issuer = Für sein Zertifikat steht niemand ein, dem dieser Computer vertraut. Bitte den, der es betreibt, um ein anderes oder um die Onion-Adresse.
settings-relay-no-tls = Es verschlüsselt den Weg nicht, andere könnten also mithören. Schau, ob die Adresse stimmt, oder frag nach der Onion-Adresse.
settings-relay-other-tls = Seine Verschlüsselung ist zu alt. Bitte den, der es betreibt, sie zu aktualisieren.
settings-relay-in-the-clear = Mit http:// könnten andere auf dem Weg mithören, deshalb wird es nicht benutzt. Schreib https://, wenn es ein Zertifikat hat.
settings-relay-no-authorities = Dieser Computer vertraut gar keinen Zertifikaten. Installier sie, oft als Paket ca-certificates.
settings-relay-full = Es nimmt niemanden mehr auf. Nimm ein anderes Relay oder frag, wer es betreibt
settings-ways = Wo Verbindungen entlanggehen
settings-way-onion = Durch Tor, auf beiden Seiten verborgen
settings-way-tor = Durch Tor
settings-way-network = In diesem Wi-Fi
settings-way-direct = Über das offene Internet, wo andere sehen, wo du bist
settings-way-other = Auf einem anderen Weg
settings-way-down = Nicht verbunden. { $way }
settings-other-ways = Andere Wege durch Tor nehmen
settings-tor-off = Wird gerade nicht gebraucht
settings-tor-starting = Wird vorbereitet · { $percent } %
settings-tor-private = Geht, von torTalk gestartet
settings-tor-running = Geht, unter { $at }
settings-tor-fails = Nicht verbunden
settings-service = Ohne Relay
settings-service-up = Kontakte erreichen dich durch Tor.
settings-service-soon = Kontakte erreichen dich bald durch Tor.
settings-service-relays = Kontakte erreichen dich nur über Relays: Mehr lässt dieses Tor nicht zu.
settings-last-error = Was zuletzt schiefging
settings-networks = Netze
settings-networks-means = Solange der Schutz an ist, finden dich Leute im selben Wi-Fi und du sie nur dort, wo du ihm vertraust.
settings-trust = { $name } vertrauen
settings-bridges = Brücken
settings-bridges-means = Wege in Tor hinein für Netze, die es sperren. Hol dir welche bei { $page } und füg sie hier ein.
settings-bridge-wrong = Darin ist keine Brücke. Eine enthält eine Adresse wie 192.0.2.7:443

settings-advanced = Erweitert
settings-more-means = Port, Netze, Adressen von Leuten
settings-port = Port
settings-port-any = Irgendein freier
settings-port-means = torTalk lauscht auf Port { $port }.
settings-port-none = torTalk lauscht auf keinem Port.
settings-port-wrong = Ein Port ist eine Zahl von 1024 bis 65535
settings-interfaces = Jedes passende Netz benutzen
settings-interfaces-on = Alle Netze außer Tunneln und virtuellen Netzen werden genutzt.
settings-interfaces-off = Nur die unten gewählten Netze werden genutzt.
settings-interface-gone = Gerade nicht da
settings-peers = Leute mit fester Adresse
settings-peers-means = Für ein Netz, in dem sich die Leute nicht von selbst finden.
settings-peer-address = Adresse und Port
settings-peer-wrong = Schreib sie so: 192.168.1.7:45454
settings-peer-add = Hinzufügen
settings-peer-remove = { $address } entfernen
settings-hello = Fremde wissen lassen, dass ihr Hallo ankam
settings-hello-on = Fremde sehen, dass ihre Anfrage ankam.
settings-hello-off = Fremde erhalten keine Bestätigung, bis du annimmst.

settings-about = Über torTalk
settings-folder = Wo deine Chats liegen
settings-folder-show = Zeigen
settings-version = Version { $version }
settings-credits = Was andere gemacht haben
settings-credits-own = torTalk ist frei, unter dieser oder jener Lizenz, wie du magst
settings-credits-others = Schriften und Bilder
settings-credits-parts = Teile, die andere geschrieben haben

settings-network = Warum sehe ich niemanden?
settings-network-looking = Schaut sich um
settings-network-again = Noch einmal schauen
settings-network-add = Jemanden mit Einladung hinzufügen
settings-network-looked = Was gerade geprüft wurde
settings-network-people = { $count ->
    [one] Du siehst eine Person
   *[other] Du siehst { $count } Leute
}
settings-network-fine = Auf diesem Computer und in seinem Netz ist nichts im Weg.
settings-network-nobody = Sonst ist niemand hier
settings-network-alone = Nichts ist im Weg. Wer torTalk in diesem Wi-Fi öffnet, erscheint von selbst.
settings-network-now = Jetzt gerade
settings-network-friends = Kontakte, die hier sind
settings-network-no-friend = Im Moment niemand
settings-network-strangers = { $count ->
    [0] Sonst ist niemand hier
    [one] Noch eine Person ist hier
   *[other] Noch { $count } Leute sind hier
}
settings-network-relays = { $up } von { $all } erreichbar
settings-network-carried = { $count ->
    [0] Du hast nichts für andere dabei
    [one] Du hast eine Nachricht für andere dabei
   *[other] Du hast { $count } Nachrichten für andere dabei
}
settings-network-waiting = { $count ->
    [0] Deine sind alle unterwegs oder angekommen.
    [one] Eine von deinen ist noch nur auf diesem Computer.
   *[other] { $count } von deinen sind noch nur auf diesem Computer.
}
