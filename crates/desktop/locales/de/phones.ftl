# The gateway for phones, and contacts who use a web page.

phones-title = Telefone beitreten lassen
phones-switch = torTalk in diesem Netzwerk teilen
phones-means = Ein Telefon, das den Code scannt, öffnet torTalk ohne Installation im Browser. Das gilt, bis du torTalk beendest oder sperrst.
phones-connected = Verbundene Telefone: { $count }
phones-scan = Im Netzwerk von { $name } scannen
phones-code = QR-Code für Telefone
phones-address = Ein Browser speichert seine Chats nur für diese Adresse. Bitte alle, in den Einstellungen der Seite eine Sicherung anzulegen, bevor dieser Computer Netzwerk oder Adresse wechselt.
phones-moved = Telefone waren zuletzt unter { $address } verbunden, und ihre Chats bleiben bei dieser Adresse. Sichere im alten Tab und stelle im neuen wieder her.
phones-interface = Stattdessen das Netzwerk von { $name } nutzen
phones-renew = Code ersetzen
phones-renew-means = Telefone behalten ihre Chats und müssen den neuen Code scannen.
phones-no-network = Warte auf ein lokales Netzwerk. Verbinde dich mit einem WLAN oder starte einen Hotspot.
phones-untrusted = Schutz ist an, daher können Telefone nur in einem Netzwerk beitreten, dem du vertraust.
phones-no-port = Andere Programme belegen die TCP-Ports 45480 bis 45487. Beende eines davon.
phones-other-network = Dieser Computer ist jetzt in einem anderen Netz. Telefone können hier erst beitreten, wenn es unten gewählt wird.
