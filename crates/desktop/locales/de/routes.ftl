# Tor invites and missing routes. Model-translated.

routes-tor = Tor für weit entfernte Personen nutzen
routes-tor-means = Schreibt euch ohne Server. Ohne Relay müsst ihr gleichzeitig online sein. Das verbirgt dich nicht: Personen in der Nähe sehen dich weiterhin, dein Netzwerk sieht, dass du Tor nutzt, und Kontakte sehen, wann du online bist.
routes-use-tor = Tor nutzen
routes-no-tor = Tor nicht nutzen
routes-use-relay = Stattdessen Relay hinzufügen
routes-invite = Jemanden in der Ferne einladen
routes-invite-means = Kopiert. Verschicke sie und lass torTalk geöffnet. Wer sie hat, sieht, wann du online bist.
routes-invite-online = Über Tor online. Läuft ab: { $time }
routes-invite-offline = Zurzeit nicht online. Läuft ab: { $time }
routes-open-invite = Offene Einladung
routes-close-invite = Diese Einladung schließen
routes-found = Diese Einladung funktioniert über Tor. Ihr müsst gleichzeitig online sein.
routes-found-expired = Diese Einladung ist abgelaufen und funktioniert nicht mehr über Tor. Bitte um eine neue oder schicke deine.
routes-last-relay = Das ist dein letztes Relay. Weit entfernte Personen erreichen dich dann nur über gemeinsame Kontakte oder über Tor, während ihr beide online seid.
routes-own-addresses = Deine Adressen
routes-crowded = Dieses Netzwerk ist voll, daher fehlen vielleicht Personen. Ihre Einladungen funktionieren trotzdem.
doctor-route-local-invite =
    Die Einladung von { $name } funktioniert nur im selben Netzwerk oder über einen gemeinsamen Kontakt.
    Seid ihr weit entfernt, wählt einer von euch „Jemanden in der Ferne einladen“.
doctor-route-invite-expired =
    Die Einladung von { $name } ist abgelaufen.
    Bitte um eine neue.
doctor-route-needs-tor =
    Um { $name } aus der Ferne zu erreichen, ist Tor nötig.
    Schalte in den Einstellungen „Tor für weit entfernte Personen nutzen“ ein.
doctor-route-no-relay =
    { $name } ist nicht in der Nähe und hat kein Relay. Nachrichten warten auf die Person oder einen gemeinsamen Kontakt.
    Aus der Ferne schaltet ihr beide in den Einstellungen „Tor für weit entfernte Personen nutzen“ ein.
doctor-route-tor-not-ready =
    Für { $name } ist aus der Ferne Tor nötig, das nicht verbunden ist.
    Lass torTalk geöffnet.
doctor-route-invite-silent =
    Die Einladung von { $name } hat deine Anfrage noch nicht entgegengenommen.
    Ihr müsst gleichzeitig online sein. Wurde sie geschlossen, bitte um eine neue.
doctor-route-offline =
    { $name } ist nicht über Tor verbunden.
    Ohne Relay müsst ihr gleichzeitig online sein und Tor nutzen.
doctor-route-no-way-back =
    Antworten von { $name } erreichen dich aus der Ferne nicht, weil du kein Relay hast.
    Füge eines hinzu, oder schaltet beide in den Einstellungen „Tor für weit entfernte Personen nutzen“ ein.
doctor-route-invisible =
    { $name } hat kein Relay, und du baust keine Verbindungen auf, solange dich niemand sehen kann.
    Ändere deine Sichtbarkeit in den Einstellungen.
doctor-route-no-address =
    { $name } ist nicht in der Nähe und hat weder ein nutzbares Relay noch eine Onion-Adresse.
    Bitte um eine neue Einladung mit Tor oder Relay.
