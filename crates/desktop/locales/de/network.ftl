# Routes and network problems. Translated by a language model.

settings-way-none = Keine Route ist erlaubt
settings-relay-private-address = Liegt in einem lokalen Netzwerk, das Tor nicht erreicht. Vertraue diesem Netzwerk oder verwende ein Relay im Internet. In einem vertrauten Netzwerk muss es mit seiner IP-Adresse angegeben sein.
settings-relay-captive-portal = Dieses Netzwerk verlangt offenbar eine Anmeldung. Melde dich in einem Browser an.
doctor-captive-portal =
    Dieses Netzwerk leitet Webzugriffe auf { $page } um, vermutlich seine Anmeldeseite
    Melde dich in einem Browser an.
doctor-portal-unknown =
    Auch ein Netzwerk mit Anmeldepflicht blockiert Tor, und mit eingeschaltetem Schutz kann torTalk das nicht prüfen
    Falls dieses Netzwerk eine Anmeldeseite hat, melde dich zuerst in einem Browser an.
