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
routes-own-addresses = Deine Adressen
