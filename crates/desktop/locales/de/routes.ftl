# Tor invites and missing routes. Model-translated.

routes-tor = Tor für weit entfernte Personen nutzen
routes-tor-means = Schreibt euch ohne Server. Ohne Relay müsst ihr gleichzeitig online sein. Das verbirgt dich nicht: Personen in der Nähe sehen dich weiterhin, dein Netzwerk sieht, dass du Tor nutzt, und Kontakte sehen, wann du online bist.
routes-further = Reichweite erhöhen…
routes-add-tor = Auch Tor nutzen…
routes-progress = { $line }, { $percent } %
routes-tor-title = Reichweite mit Tor erhöhen?
routes-tor-online = Es braucht keinen Server, aber ihr müsst beide online sein.
routes-tor-seen = Dein Netzwerk sieht, dass du Tor nutzt. Kontakte und alle mit deiner Einladung sehen, wann du online bist.
routes-tor-address = Es verbirgt deine IP-Adresse nicht. Das tut „Schutz“.
routes-blocked = Tor ist hier gesperrt
routes-relay-moves = Dein Relay { $old } meldet, dass es nach { $new } umzieht. Wechsle zur neuen Adresse, damit weiter Nachrichten ankommen.
routes-relay-follow = Neue Adresse nutzen
routes-use-tor = Tor nutzen
routes-no-tor = Jetzt nicht
routes-use-relay = Stattdessen Relay hinzufügen
routes-invite-means = Lass torTalk offen, bis die Antwort kommt. Wer diese Einladung hat, sieht, wann du online bist.
routes-invite-online = Über Tor online. Läuft ab: { $time }
routes-invite-offline = Zurzeit nicht online. Läuft ab: { $time }
routes-open-invite = Einladung über Tor
routes-close-invite = Diese Einladung schließen
routes-found = Diese Einladung funktioniert über Tor. Ihr müsst gleichzeitig online sein.
routes-found-expired = Diese Einladung ist abgelaufen und funktioniert nicht mehr über Tor. Bitte um eine neue oder schicke deine.
routes-own-addresses = Deine Adressen
