# Direct links through NATs.

direct-title = Direktverbindung
direct-consent = Direktverbindung erlauben
direct-reveals = { $name } wird deine IP-Adresse und deinen ungefähren Standort sehen.
direct-never = Nie
direct-ask = Fragen
direct-always = Immer
direct-always-means = Bei „Immer“ nimmt torTalk die Anfragen dieses Kontakts an und startet für eine Datei über 16 MiB oder einen angenommenen Anruf selbst eine Verbindung.
direct-allow-once = Einmal erlauben
direct-not-now = Jetzt nicht
direct-decline = Diese Anfrage ablehnen
direct-decline-means = { $name } erfährt es nicht und kann erneut fragen.
direct-connect = Verbinden
direct-disconnect = Trennen
direct-refused = Eine Direktverbindung lässt sich gerade nicht starten.

## States

direct-idle = Keine Direktverbindung
direct-suggested = Eine große Datei braucht vielleicht eine Direktverbindung oder wäre damit schneller
direct-required = Eine Datei kann nicht über das Relay gehen und braucht eine Direktverbindung
direct-asked = { $name } bittet um eine Direktverbindung
direct-waiting = Wartet auf eine Antwort von { $name }
direct-connecting = Verbindet…
direct-up = Über eine Direktverbindung verbunden
direct-linked = Bereits anders verbunden, etwa über das lokale Netzwerk
direct-unavailable = Nicht verfügbar
direct-failed = Der letzte Versuch ist fehlgeschlagen
direct-unknown = Unbekannter Zustand

## Causes of "Not available" and of a failure

direct-reason-safety = Der Schutz ist an, und eine Direktverbindung würde deine IP-Adresse verraten.
direct-reason-offline = torTalk läuft ohne Netzwerk.
direct-reason-never = Du hast „Nie“ gewählt.
direct-reason-not-accepted = Du und { $name } müsst euch gegenseitig angenommen haben.
direct-reason-old-version = { $name } nutzt ein älteres torTalk oder die Web-App, die keine Direktverbindungen haben.
direct-reason-no-own-relay = Eine Direktverbindung wird über Relays ausgehandelt, und du hast kein funktionierendes. Füge in den Einstellungen ein Relay hinzu oder prüfe es dort.
direct-reason-no-peer-relay = Eine Direktverbindung wird über Relays ausgehandelt, und { $name } hat keins.
direct-reason-no-answer = { $name } hat nicht rechtzeitig geantwortet, ist also vielleicht offline oder hat abgelehnt.
direct-reason-no-path = Zwischen euren Netzwerken wurde kein Weg gefunden.
direct-reason-busy = Es liefen zu viele andere Versuche. Versuche es noch einmal.
direct-own-nat = Dein Netzwerk: { $nat }
direct-their-nat = Netzwerk von { $name }: { $nat }
direct-nat-none = öffentliche Adresse, kein NAT
direct-nat-cone = Cone-NAT, das Direktverbindungen meist zulässt
direct-nat-symmetric = symmetrisches NAT, das Direktverbindungen oft verhindert
direct-nat-no-response = kein STUN-Server hat geantwortet, UDP ist also wohl gesperrt
direct-nat-no-server = unbekannt, weil kein STUN-Server eingerichtet ist oder er nur eine private Adresse sah
direct-nat-unknown = NAT unbekannter Art

## A contact's request, in the chat list and in a notification

direct-preview-lead = Anfrage:
direct-preview = Direktverbindung
direct-asks = Bittet um eine Direktverbindung
direct-asks-anonymous = Ein Kontakt bittet um eine Direktverbindung
