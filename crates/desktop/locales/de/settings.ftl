# model-translated

settings-restart = Einige Änderungen werden nach einem Neustart wirksam.
settings-restart-now = torTalk neu starten
settings-restart-other = Ein anderer torTalk-Prozess verwendet dieses Profil. Einige Änderungen werden nach dessen Neustart wirksam.

settings-own-id = Deine torTalk-ID beginnt mit { $digits }
settings-own-id-means = Andere sehen das, wenn dein Name wie der einer anderen Person aussieht.
settings-name-long = Dieser Name ist zu lang
settings-name-letters = Darin steckt ein unsichtbares Zeichen
settings-no-name = Noch kein Name

settings-people = Datenschutz
settings-visible-also = verbergen versteckt unsichtbar privat sichtbar
settings-visible-everyone-means = Alle mit torTalk in diesem Netzwerk sehen deinen Namen.
settings-visible-contacts-means = Nur Kontakte sehen, wer du bist. Andere können sehen, dass torTalk auf diesem Computer läuft.
settings-visible-nobody-means = Niemand in diesem Netzwerk findet dich, und du findest niemanden. Bereits verbundene Kontakte bleiben verbunden.
settings-visible-untrusted = Der Schutz ist an und kein Netz hier ist vertrauenswürdig, daher sieht dich gerade niemand in der Nähe. Andere Profile auf diesem Computer sehen dich weiterhin.
settings-visible-no-discovery = Deine Netzwerkeinstellungen schalten die Suche in diesem Netzwerk ab, daher wird niemand in der Nähe gefunden. Diese Auswahl gilt weiter für alle, die sich mit der Adresse dieses Computers verbinden.
settings-visible-no-tor = Deine Sichtbarkeit ist „Niemand“. Das verhindert auch neue Verbindungen mit Kontakten über Tor. Ohne Verbindung brauchen Nachrichten ein Relay oder einen gemeinsamen Kontakt, der sie weiterleitet.
settings-carry = Nachrichten für Kontakte weiterleiten
settings-carry-means = Verschlüsselte Nachrichten speichern und weiterleiten, wenn der Empfänger auch dein Kontakt ist. Du kannst sie nicht lesen. { $count ->
    [0] Derzeit ist keine gespeichert.
    [one] Derzeit ist { $count } gespeichert.
   *[other] Derzeit sind { $count } gespeichert.
}
settings-carry-count = Die Zahl enthält auch Bestätigungen und Schlüsselaktualisierungen.
settings-carry-off = Gespeicherte Nachrichten werden noch weitergeleitet, neue werden nicht angenommen.
settings-blocked-means = { $count ->
    [0] Niemand
    [one] Eine Person, deren Nachrichten nicht ankommen
   *[other] { $count } Personen, deren Nachrichten nicht ankommen
}

settings-further = Verbindungen
settings-security = Schutz
settings-computer = Allgemein
settings-theme = Design
settings-theme-also = Aussehen Farben dunkel hell Nacht
settings-theme-system = Systemstandard
settings-theme-light = Hell
settings-theme-dark = Dunkel
settings-animations = Animationen
settings-animations-also = Bewegung Effekte weniger
settings-animations-system = Systemstandard
settings-animations-on = An
settings-animations-off = Aus
settings-size = Zoomstufe
settings-size-also = Größe Schrift größer kleiner Text
settings-size-means = Geht auch mit Strg + und Strg −.
settings-clock = Zeitformat
settings-clock-system = Systemstandard
settings-clock-12 = 12 Stunden
settings-clock-24 = 24 Stunden
settings-notifications-also = Benachrichtigung Ton Klingel Hinweis Nachricht
settings-notifications-means = Wer deinen Bildschirm sieht, kann sie lesen.
settings-notifications-all = Name und Nachricht
settings-notifications-names = Nur Name
settings-notifications-hidden = Kein Name, kein Text
settings-notifications-off = Aus
settings-autostart = Bei der Anmeldung öffnen
settings-background = Im Hintergrund weiterlaufen
settings-background-means = Nachrichten auch bei geschlossenem Fenster empfangen und weiterleiten.

settings-passphrase-also = Passphrase Kennwort Sperre sperren verschlüsseln
settings-passphrase-not-set = Nicht gesetzt: Wer diesen Computer hat, kann deine Chats lesen.
settings-passphrase-is-set = Gesetzt: Deine Chats sind geschützt, solange torTalk beendet oder gesperrt ist.
settings-passphrase-copy = Gesetzt. Eine frühere Kopie deiner Chats in { $folder } lässt sich ohne Passwort öffnen. Lösche den Ordner, wenn du ihn nicht mehr brauchst.
settings-passphrase-old-copy = Gesetzt. Eine frühere Kopie deiner Chats in { $folder } lässt sich mit ihrem damaligen Passwort öffnen. Lösche den Ordner, wenn du ihn nicht mehr brauchst.
settings-passphrase-copies = Gesetzt. Frühere Kopien deiner Chats in { $folder } lassen sich mit ihrem damaligen Passwort öffnen, oder ohne, falls keines gesetzt war. Lösche die Ordner, wenn du sie nicht mehr brauchst.
settings-passphrase-other = Ein anderer torTalk-Prozess verwendet dieses Profil. Beende ihn, um das Passwort zu ändern oder torTalk zu sperren.
settings-passphrase-set = Festlegen…
settings-passphrase-change = Ändern…
settings-passphrase-old = Aktuelles Passwort
settings-passphrase-weak = Leicht zu erraten. Besser sind ein paar Wörter, die nichts miteinander zu tun haben.
settings-passphrase-fair = Schwer zu erraten. Ein weiteres Wort macht es stärker.
settings-passphrase-strong = Sehr schwer zu erraten
settings-passphrase-removing = Ohne Passwort kann jeder, der diesen Computer hat, deine Chats lesen.
settings-passphrase-remove-it = Entfernen…
settings-passphrase-show = Zeigen
settings-passphrase-hide = Verbergen
settings-lock = Sperren

settings-recovery-title = Wiederherstellung
settings-recovery-also = verloren gestohlen Zettel Papier Schlüssel neues Gerät Notfall
settings-recovery-none = Noch nicht erstellt. Er beweist deinen Kontakten deine Identität, wenn dieser Computer verloren geht oder gestohlen wird.
settings-recovery-there = Erstellt. Bewahre das Wiederherstellungsblatt sicher und getrennt von diesem Computer auf.
settings-recovery-other = Ein anderer torTalk-Prozess verwendet dieses Profil. Beende ihn zuerst.
settings-recovery-begin = Wiederherstellen…
settings-recovery-group = Prüfe Gruppe { $group } des Codes
settings-stolen-means = Jemand hatte Zugriff auf diesen Computer oder hat eine Kopie deines Profils und könnte sich als du ausgeben.
settings-stolen-none = Ohne Wiederherstellungscode kannst du deinen Kontakten deine Identität nicht beweisen. Warne sie selbst und erstelle ein neues Profil.
settings-stolen-text = Schlüssel, Einladung und Wiederherstellungscode werden erneuert; Kontakte und Chats bleiben. Kontakte, mit denen du seit dem Erstellen des Wiederherstellungsblatts verbunden warst, wechseln automatisch zum neuen Schlüssel. Die anderen, auch wer dich schon mit einem inzwischen ersetzten Code kannte, erhalten eine Anfrage. Bei eingeschaltetem Schutz braucht diese ein Relay oder ein Netzwerk, dem ihr beide vertraut. Gib den Code von deinem Wiederherstellungsblatt ein.
settings-stolen-now = Schlüssel ersetzen
settings-stolen-greeting = Mein alter Schlüssel wurde gestohlen. Das ist mein neuer.
settings-stolen-sends = Blockierte Kontakte erfahren nichts davon und vertrauen womöglich weiter dem alten Schlüssel. Jeder andere Kontakt erhält von dir diese Nachricht, ohne Timer: „{ $text }“
settings-lost-means = Die Kontakte, die du dort hattest, erkennen dich hier wieder.

settings-relays-also = Server Internet
settings-relay-wrong-onion = Gib die vollständige Onion-Adresse mit Port ein, ohne https://
settings-relay-plain = Diese Adresse ist unverschlüsselt. Verwende https:// oder erlaube unten eine unverschlüsselte Verbindung.
settings-relay-key = Hinterlegter Schlüssel: { $key }…
settings-relay-insecure = Unverschlüsselte Verbindung erlaubt
settings-relay-open = Unverschlüsselte Verbindung erlauben
settings-relay-open-means = Andere im Netz sehen, dass du dieses Relay nutzt, aber nicht, was du schreibst.
settings-relay-fill-in = Diese Adresse unten eintragen
settings-relay-superseded = Kontakte nutzen es nicht mehr, sobald dich ein selbst hinzugefügtes Relay angenommen hat.
settings-relay-adopted-no-tls = Es unterstützt keine verschlüsselten Verbindungen. Prüfe die Adresse oder bitte den Betreiber um eine Onion-Adresse. Um es unverschlüsselt zu nutzen, füge es mit einer http://-Adresse hinzu.
settings-ways = Verbindungen
settings-way-onion = Über Tor, beide IP-Adressen verborgen
settings-way-tor = Über Tor
settings-way-network = Auf diesem Computer oder im lokalen Netzwerk
settings-way-direct = Über das Internet ohne Tor, IP-Adresse sichtbar
settings-way-other = Andere Route
settings-way-stranger = { $name } (kein Kontakt)
settings-way-other-relay = { $name } (Relay einer anderen Person)
settings-way-down = Nicht verbunden. { $way }
settings-way-none = Keine Route ist erlaubt
settings-other-ways = Neue Tor-Kanäle verwenden
settings-tor-off = Nicht in Verwendung
settings-tor-starting = Wird verbunden · { $percent } %
settings-tor-private = Verbunden, von torTalk gestartet
settings-tor-running = Verbunden, über Tor unter { $at }
settings-tor-fails = Nicht verbunden
settings-service = Verbindungen ohne Relay
settings-service-up = Kontakte, die Tor nutzen und deine Onion-Adresse haben, erreichen dich über Tor.
settings-service-soon = Kontakte erreichen dich bald durch Tor.
settings-service-relays = Kontakte erreichen dich nur über Relays: Diese Tor-Instanz erlaubt torTalk keinen Onion-Dienst.
settings-last-error = Letzter Fehler
settings-networks = Aktuelle Netzwerke
settings-networks-means = Solange der Schutz an ist, findet ihr euch in der Nähe nur in Netzwerken, denen du vertraust. Unter jedem Netzwerk steht die MAC-Adresse seines Routers oder sein IP-Bereich.
settings-networks-earlier = Ein Netzwerk mit Router bleibt vertrauenswürdig und erscheint hier, wenn du wieder damit verbunden bist. Eines ohne Router, erkennbar am IP-Bereich, bleibt es nur, bis es getrennt oder torTalk beendet oder gesperrt wird oder seine Schlüssel ändert.
settings-trust-unknown = Die Adresse des Routers ist noch nicht bekannt
settings-trust = Netzwerk an { $name } vertrauen
settings-bridges = Brücken
settings-bridges-means = Brücken verbinden dich mit Tor, wenn ein Netzwerk es sperrt. Hol dir Brücken bei { $page } und füge sie hier ein.
settings-bridge-wrong = Keine Brücke gefunden. Eine Brückenzeile enthält eine Adresse wie 192.0.2.7:443

settings-advanced = Erweitert
settings-more-means = Port, Netzwerkschnittstellen, feste IP-Adressen
settings-port = Port
settings-port-any = Automatisch
settings-port-means = torTalk lauscht auf Port { $port }.
settings-port-none = torTalk lauscht auf keinem Port.
settings-port-wrong = Ein Port ist eine Zahl von 1024 bis 65535
settings-interfaces = Netzwerkschnittstellen automatisch wählen
settings-interfaces-on = Personen in der Nähe werden über alle Schnittstellen außer Tunneln und virtuellen erreicht. Relays und Tor folgen den Routen des Systems.
settings-interfaces-off = Personen in der Nähe werden nur über die unten gewählten Schnittstellen gefunden. Relays, Tor und andere Adressen folgen den Routen des Systems.
settings-interface-gone = Derzeit nicht verfügbar
settings-peers = Über Adresse verbinden
settings-peers-means = Für Netzwerke, in denen die automatische Erkennung nicht funktioniert.
settings-peers-unused = Diese Adressen werden nicht verwendet, solange du für niemanden sichtbar bist.
settings-peers-reveal = Wer unter einer von dir eingetragenen IP-Adresse erreichbar ist, erfährt, wer du bist, auch Fremde.
settings-peer-name-unused = Nicht verwendet: Die Auflösung eines Hostnamens würde Tor umgehen
settings-peer-address = Adresse und Port
settings-peer-wrong = Gib eine Adresse ein wie 192.168.1.7:45454
settings-peer-add = Hinzufügen
settings-peer-remove = { $address } entfernen
settings-hello = Zustellbestätigungen für Kontaktanfragen
settings-hello-on = Absender, die mit dir verbunden sind, sehen, dass ihre Anfrage angekommen ist. Über ein Relay wird erst eine Bestätigung gesendet, wenn du annimmst.
settings-hello-off = Absender erhalten keine Bestätigung, bis du annimmst. Sie sehen aber womöglich, dass dein Gerät die Anfrage übernommen hat.

settings-about = Über torTalk
settings-folder = Profilordner
settings-folder-show = Öffnen
settings-credits-own = torTalk ist freie Software, wahlweise unter einer dieser Lizenzen
settings-credits-others = Schriften und Symbole
settings-credits-parts = Bibliotheken von Dritten

settings-network = Netzwerkdiagnose
settings-network-looking = Wird geprüft…
settings-network-again = Erneut prüfen
settings-network-relay = Problem mit dem Relay { $url }
settings-network-add = Kontakt per Einladung hinzufügen
settings-network-looked = Ergebnisse der letzten Prüfung
settings-network-people = { $count ->
    [one] Mit { $count } Person verbunden
   *[other] Mit { $count } Personen verbunden
}
settings-network-fine = Auf diesem Computer und in seinem Netzwerk wurden keine Probleme gefunden.
settings-network-nobody = Niemand in der Nähe verbunden
settings-network-alone = Keine Probleme gefunden. Wer torTalk in diesem Netzwerk öffnet, erscheint automatisch, sofern nicht verborgen oder blockiert.
settings-network-now = Aktueller Status
settings-network-friends = Verbundene Kontakte
settings-network-no-friend = Im Moment niemand
settings-network-strangers = { $count ->
    [0] Keine weiteren Personen in der Nähe
    [one] { $count } weitere Person in der Nähe
   *[other] { $count } weitere Personen in der Nähe
}
settings-network-relays = { $up } von { $all } verbunden
settings-network-carried = { $count ->
    [0] Du hast nichts für andere dabei
    [one] Du hast eine Nachricht für andere dabei
   *[other] Du hast { $count } Nachrichten für andere dabei
}
settings-network-waiting = Noch von diesem Computer zu senden: { $count } (Nachrichten, Bestätigungen und Schlüsselaktualisierungen).

settings-erase-means = Dieses Profil von diesem Computer löschen: Schlüssel, Kontakte und Nachrichten
settings-erase-what = Deine Schlüssel, Kontakte, Nachrichten, Entwürfe und die Einstellungen dieses Profils werden von diesem Computer gelöscht. Das lässt sich nicht rückgängig machen.
settings-erase-forgot = Ohne das Passwort lässt sich dieses Profil nicht öffnen. Wenn du eine Sicherung hast, brich ab und stelle sie wieder her. Sonst kannst du das Profil löschen und neu anfangen. Mit deinem Wiederherstellungsblatt wählst du danach „{ $lost }“ in den Einstellungen.
settings-erase-backups = Sicherungen, exportierte Chats, andere Profile sowie gespeicherte Dateien, Einladungen und Wiederherstellungscodes werden nicht gelöscht.
settings-erase-copy = Das Profil, das eine Wiederherstellung nach { $folder } verschoben hat, wird ebenfalls gelöscht.
settings-erase-shared = Das andere Programm, das dieses Profil geöffnet hat, wird beendet.
settings-erase-busy = Alles wird gelöscht…
settings-erase-done = Das Profil wurde gelöscht.
settings-erase-gone = Das Profil wurde gelöscht oder verschoben.
settings-erase-foreign = Das Profil wurde gelöscht. Dateien in seinem Ordner, die nicht zu torTalk gehören, sind geblieben.
settings-erase-linked = Das Profil wurde gelöscht, aber einige Dateien haben einen weiteren Hardlink, unter dem ihr Inhalt erhalten bleibt.
