# The states of relays, and the findings of `doctor`.

## Relays

relay-up = Verbunden
relay-captive-portal = Dieses Netzwerk verlangt offenbar eine Anmeldung. Melde dich in einem Browser an.
relay-connecting = Wird verbunden…
relay-private-address = Liegt in einem lokalen Netzwerk, das Tor nicht erreicht. Vertraue diesem Netzwerk oder verwende ein Relay im Internet. In einem vertrauten Netzwerk muss es mit seiner IP-Adresse angegeben sein.
relay-other-key = Der Schlüssel des Relays hat sich geändert. Wenn der Betreiber das bestätigt, entferne das Relay und füge es neu hinzu.
relay-no-relay = Der Server unter dieser Adresse ist kein Relay
relay-not-private = Nicht verwendet, weil die Verbindung nicht sicher ist
relay-no-tor = Nur über Tor erreichbar, und Tor ist nicht verbunden
relay-safety = Es hat kein gültiges Zertifikat, deshalb wird es nicht benutzt, solange der Schutz an ist
relay-full = Dieses Relay ist voll. Verwende ein anderes oder wende dich an den Betreiber
relay-refused = Verbindung abgelehnt: Unter dieser Adresse läuft kein Relay
relay-silent = Keine Antwort
relay-no-way = Aus diesem Netzwerk nicht erreichbar
relay-no-address = Adresse nicht gefunden. Prüfe die Schreibweise.
relay-not-dialled = Nur über Tor erreichbar. Schalte in den Einstellungen „Tor für weit entfernte Personen nutzen“ ein
relay-standby = In Reserve: Eine andere Adresse desselben Relays wird verwendet
relay-unreachable = Nicht erreichbar
relay-address-limit = Zu viele nutzen dieses Relay von deiner IP-Adresse aus. Warte oder wende dich an den Betreiber
relay-overloaded = Dieses Relay ist überlastet. Warte oder verwende ein anderes
relay-invite-required = Dieses Relay verlangt einen Einladungscode des Betreibers. Füge es erneut hinzu, als Adresse#Code
relay-invite-invalid = Der Einladungscode ist falsch, widerrufen oder aufgebraucht. Bitte den Betreiber um einen neuen
relay-closed = Dieses Relay nimmt niemanden mehr auf. Verwende ein anderes oder wende dich an den Betreiber
relay-clock = Das Zertifikat lässt sich nicht prüfen, weil die Systemuhr falsch geht. Stelle Datum und Uhrzeit richtig ein.
relay-no-authorities = Dieser Computer vertraut gar keinen Zertifikaten. Installier sie, oft als Paket ca-certificates.
relay-expired = Das Zertifikat ist abgelaufen. Wenn die Systemuhr stimmt, bitte den Betreiber, es zu erneuern.
relay-not-yet-valid = Sein Zertifikat gilt noch nicht. Frag den Betreiber, ob dessen Uhr stimmt.
relay-other-name = Sein Zertifikat ist für einen anderen Namen. Schreib die Adresse genau so, wie du sie bekommen hast.
relay-unknown-issuer = Das Zertifikat stammt von keiner vertrauenswürdigen Stelle. Bitte den Betreiber um ein vertrauenswürdiges Zertifikat oder eine Onion-Adresse.
relay-no-tls = Es unterstützt keine verschlüsselten Verbindungen. Prüfe die Adresse oder bitte den Betreiber um eine Onion-Adresse. Um es unverschlüsselt zu nutzen, entferne es und füge es mit einer http://-Adresse erneut hinzu.
relay-other-tls = Die TLS-Version ist zu alt. Bitte den Betreiber um ein Update.
relay-in-the-clear = Nicht verwendet, weil http:// unverschlüsselt ist. Verwende https://, wenn das Relay ein Zertifikat hat.

## Findings

doctor-node-silent =
    torTalk antwortet nicht
    Prüfe, ob dieser Computer oder seine Festplatte beschäftigt ist.
doctor-node-fails =
    Der Status von torTalk konnte nicht abgefragt werden
    { $error }
doctor-node-runs = torTalk läuft
doctor-node-older =
    Im Hintergrund läuft eine ältere Version von torTalk, daher wurden einige Prüfungen übersprungen
    Beende sie und starte diese App neu.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = Neue Nachrichten lassen sich speichern
doctor-store-fails =
    Neue Nachrichten lassen sich nicht speichern
    { $error }
doctor-messages-readable = torTalk kann deine Nachrichten öffnen
doctor-messages-fail =
    torTalk kann deine Nachrichten nicht öffnen
    { $error }
doctor-folder-closed = Nur du hast Zugriff auf deinen Profilordner
doctor-folder-open =
    Andere Nutzer dieses Computers haben Zugriff auf deinen Profilordner
    So schränkst du den Zugriff ein: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    Eine frühere Kopie deiner Chats in { $folder } lässt sich ohne Passwort öffnen.
    Lösche den Ordner, wenn du ihn nicht mehr brauchst.
doctor-copy-with-own-passphrase =
    Eine frühere Kopie deiner Chats in { $folder } lässt sich mit ihrem damaligen Passwort öffnen.
    Lösche den Ordner, wenn du ihn nicht mehr brauchst.
doctor-disk-full =
    Auf dieser Festplatte sind nur noch { $free_mib } MiB frei
    Schaff etwas Platz.
doctor-disk-free = Auf dieser Festplatte sind { $free_mib } MiB frei
doctor-disk-unknown = Wie viel auf dieser Festplatte frei ist, lässt sich nicht sagen
doctor-clock-long-ago =
    Die Systemuhr steht auf { $time }, weit in der Vergangenheit
    Stelle Datum und Uhrzeit richtig ein.
doctor-clock-behind-stored =
    Die Systemuhr geht { $off_ms } nach, gemessen an dem, was hier gespeichert ist
    Prüfe, ob sie stimmt.
doctor-clock-certificate =
    Die Systemuhr steht auf { $time }; zu dieser Zeit ist das Zertifikat von { $url } ungültig
    Stelle Datum und Uhrzeit richtig ein.
doctor-clock-right = Systemuhr: { $time }
doctor-clock-behind =
    Die Systemuhr geht { $off_ms } nach, verglichen mit { $count } anderen
    Stelle Datum und Uhrzeit richtig ein.
doctor-clock-ahead =
    Die Systemuhr geht { $off_ms } vor, verglichen mit { $count } anderen
    Stelle Datum und Uhrzeit richtig ein.
doctor-clock-behind-one =
    Die Systemuhr geht { $off_ms } nach, verglichen mit der von { $whose }
    Stell die richtig, die falsch geht.
doctor-clock-ahead-one =
    Die Systemuhr geht { $off_ms } vor, verglichen mit der von { $whose }
    Stell die richtig, die falsch geht.
doctor-clock-behind-carriers =
    Die Systemuhr geht mindestens { $off_ms } nach, verglichen mit den Geräten, die für alle weitertragen
    Sie verwerfen vielleicht deine Nachrichten. Stell die Uhr richtig, die falsch geht.
doctor-clock-ahead-carriers =
    Die Systemuhr geht mindestens { $off_ms } vor, verglichen mit den Geräten, die für alle weitertragen
    Sie verwerfen vielleicht deine Nachrichten. Stell die Uhr richtig, die falsch geht.
doctor-clock-of-ahead =
    Die Systemuhr von { $whose } geht { $off_ms } vor
    Sag es ihnen, oder schau, ob deine stimmt.
doctor-clock-of-behind =
    Die Systemuhr von { $whose } geht { $off_ms } nach
    Sag es ihnen, oder schau, ob deine stimmt.
doctor-port-open = torTalk lauscht auf Port { $port }
doctor-port-free = Port { $port } ist frei
doctor-port-in-use = Port { $port } ist belegt, deshalb nimmt torTalk einen anderen
doctor-port-taken =
    Ein anderes Programm benutzt Port { $port }
    Beende es, oder wähl in den Einstellungen einen anderen Port.
doctor-port-unusable =
    torTalk kann Port { $port } nicht benutzen
    Wähl in den Einstellungen einen anderen.
doctor-interfaces-unknown =
    Die Netzwerkschnittstellen konnten nicht aufgelistet werden
    { $error }
doctor-interface-missing =
    Die Netzwerkschnittstelle { $name } ist nicht verfügbar
    Verbinde sie oder wähle in den Einstellungen eine andere.
doctor-interfaces-used = Gewählte Netzwerkschnittstellen: { $names }
doctor-interfaces-modem = Über ein Modem verbunden ({ $name }). Dort wird nicht nach Leuten in der Nähe gesucht
doctor-interfaces-none =
    Dieser Computer ist in keinem Netz
    Jedes WLAN genügt, auch der Hotspot eines Telefons ohne Internet. Verbindet euch beide damit. Auch ein Netzwerkkabel zwischen zwei Computern genügt, ohne Router. Ein USB-Stick kann Nachrichten und Dateien zwischen euch transportieren.
doctor-interfaces-virtual =
    Dieser Computer ist nur in { $names }, und das wird als Tunnel oder virtuelles Netz ausgelassen
    Verbinde ihn mit einem anderen, oder wähl dieses in den Einstellungen.
doctor-firewall-lets = Verbindungen dieses Computers mit sich selbst kommen durch
doctor-firewall-on =
    Die Firewall { $name } ist aktiv und blockiert möglicherweise eingehende Verbindungen
    So erlaubst du torTalk: { $command }
doctor-firewall-blocks =
    Die Firewall dieses Computers blockiert Port { $port }
    Erlaube eingehende Verbindungen auf TCP-Port { $port }.
doctor-firewall-keeps-in =
    Die Firewall dieses Computers blockiert ausgehende Verbindungen zu { $address }
    Erlaube ausgehende TCP-Verbindungen.
doctor-hidden = Deine Sichtbarkeit steht auf „Niemand“
doctor-discovery-off = Die Erkennung ist aus: torTalk verbindet sich nur mit den Adressen aus den Einstellungen
doctor-multicast-works = Dieser Computer empfängt seine eigenen Test-Beacons
doctor-multicast-partial = Die automatische Suche funktioniert auf { $interface }, aber nicht von der Adresse { $address } aus
doctor-multicast-blocked =
    Die Firewall dieses Computers blockiert die Erkennung von Personen in der Nähe
    Erlaube ein- und ausgehenden Verkehr auf UDP-Port { $port }.
doctor-multicast-unsent =
    Die automatische Erkennung funktioniert auf { $interface } nicht
    Füge Kontakte per Einladung hinzu oder trage ihre IP-Adressen in den Einstellungen ein.
doctor-multicast-unheard =
    Eine andere App blockiert die Erkennung von Personen in der Nähe
    Prüfe, welche App UDP-Port { $port } verwendet.
doctor-multicast-lost =
    { $address } ist verbunden, aber die automatische Erkennung findet niemanden
    Entweder blockiert dieses Netzwerk sie, oder die anderen sind unsichtbar. Trage ihre IP-Adressen in den Einstellungen ein.
doctor-neighbour-refuses = { $address } wurde erkannt, nimmt aber auf Port { $port } keine Verbindungen an
doctor-neighbour-blocked =
    { $address } antwortet, aber eine Firewall dort oder hier blockiert Port { $port }
    Erlaube dort eingehend TCP-Port { $port } und hier ausgehendes TCP.
doctor-neighbours-silent =
    Erkannt, aber nicht erreichbar: { $addresses }. Andere Geräte sind erreichbar
    Möglicherweise blockiert dort eine Firewall alle Verbindungen.
doctor-neighbours-apart =
    Dieses Netzwerk isoliert Geräte voneinander, oder ihre Firewalls blockieren alle Verbindungen
    Erkannt, aber nicht erreichbar: { $addresses }. Verwende ein anderes Netzwerk, etwa einen Handy-Hotspot, oder ein Relay.
doctor-neighbours-none =
    Keine Geräte gefunden: Niemand ist in der Nähe, die anderen sind verborgen oder haben Schutz an, oder dieses Netzwerk blockiert die Erkennung
    Du kannst die IP-Adresse eines Geräts in den Einstellungen eintragen.
doctor-neighbours-here = Erkannt: { $heard } · verbunden: { $linked }
doctor-neighbours-loopback = Deine Netzwerkeinstellungen schalten die Suche in diesem Netzwerk ab, daher wird niemand in der Nähe gefunden
doctor-relays-unknown = Der Status deiner Relays ist unbekannt
doctor-safety-on = Der Schutz ist an: Außerhalb des lokalen Netzwerks ist nichts erreichbar
doctor-tor-clock-ahead =
    Die Systemuhr geht { $off_ms } vor, und Tor benötigt die genaue Zeit
    Stelle Datum und Uhrzeit richtig ein.
doctor-tor-clock-behind =
    Die Systemuhr geht { $off_ms } nach, und Tor benötigt die genaue Zeit
    Stelle Datum und Uhrzeit richtig ein.
doctor-tor-clock =
    Die Systemuhr geht falsch, und Tor benötigt die genaue Zeit
    Stelle Datum und Uhrzeit richtig ein.
doctor-tor-no-network =
    Tor hat keinen Weg ins Internet
    Verbinde diesen Computer mit einem Netz, das Internetzugang hat. { view-no-internet-advice }
doctor-tor-blocked =
    Tor ist von hier aus nicht erreichbar, vielleicht sperrt dieses Netz es
    Hol dir Brücken von { $bridges } und trag sie unter Schutz ein. Nutzt du schon Brücken, probier andere.
doctor-tor-transport =
    Ein Programm fehlt, das deine Brücken brauchen: { $name }
    Installier es: { $command }
doctor-tor-transport-unknown =
    Ein Programm fehlt, das deine Brücken brauchen
    Installier das für { $name }.
doctor-tor-missing-here =
    Tor ist nicht installiert
    Hier gibt es das: { $page }
doctor-tor-other-program =
    Das Programm unter { $socks } ist nicht Tor
    Beende es und starte Tor.
doctor-tor-silent =
    Tor antwortet nicht unter { $socks }
    Starte es.
doctor-tor-system-silent =
    Das Tor des Systems läuft nicht
    Starte es. Auf diesem System darf torTalk kein eigenes Tor starten.
doctor-tor-unproved =
    Über Tor unter { $socks } kam noch keine Verbindung zustande, und Tor meldet seinen Status nicht
    Füge ein Relay hinzu oder gib torTalk Zugriff auf den Control-Port von Tor.
doctor-tor-fails =
    Tor kommt nicht weiter
    { $error }
doctor-tor-folder =
    Ein anderes Programm verwendet die Tor-Instanz dieses Profils
    Beende es.
doctor-tor-too-old =
    Tor { $version } ist zu alt
    Version 0.4.6 oder neuer gibt es hier: { $page }
doctor-tor-settings =
    Mit den aktuellen Einstellungen kann Tor nicht verwendet werden
    { $error }
doctor-tor-unknown = Tor funktioniert nicht
doctor-tor-works = Tor ist verbunden
doctor-tor-starting = Verbindung zu Tor wird aufgebaut: { $percent } %
doctor-network-not-trusted =
    Der Schutz ist an, deshalb wird in { $interface } niemand gesucht
    Vertrau diesem Netz, wenn es deins ist oder das von Freunden.
doctor-moved-relay =
    Dein Relay { $url } meldet, dass es nach { $new } umzieht
    Füge die neue Adresse hinzu, damit weiter Nachrichten ankommen.
doctor-local-relay =
    { $url } liegt in einem lokalen Netzwerk, das Tor nicht erreicht
    Vertraue diesem Netzwerk oder verwende ein Relay im Internet. In einem vertrauten Netzwerk muss es mit seiner IP-Adresse angegeben sein.
doctor-tor-missing =
    Tor ist nicht installiert
    Installier es: { $command }
doctor-setting-unusable =
    Eine Einstellung kann nicht verwendet werden
    { $error }
doctor-setting-unused =
    Eine Einstellung hat keine Wirkung
    { $error }
doctor-settings-restart =
    Geänderte Einstellungen gelten noch nicht
    Starte torTalk neu, um sie anzuwenden.
doctor-settings-unsaved =
    Eine geänderte Einstellung kann noch nicht gespeichert werden
    Sie geht verloren, wenn torTalk vorher beendet oder gesperrt wird. Das gilt auch für den Schutz.
doctor-settings-wrong =
    In der Datei mit den Einstellungen ist ein Fehler
    { $error }
doctor-captive-portal =
    Dieses Netzwerk leitet Webzugriffe auf { $page } um, vermutlich seine Anmeldeseite
    Melde dich in einem Browser an.
doctor-portal-unknown =
    Auch ein Netzwerk mit Anmeldepflicht blockiert Tor, und mit eingeschaltetem Schutz kann torTalk das nicht prüfen
    Falls dieses Netzwerk eine Anmeldeseite hat, melde dich zuerst in einem Browser an.
doctor-errands-offer =
    Keines deiner Relays ist erreichbar
    Wenn Nachbarn Internet haben und es teilen, können deine Nachrichten über sie gehen. Schalte „Über Nachbarn senden“ in den Einstellungen ein.
doctor-errands-answered = Ein Relay hat in den letzten drei Tagen über Nachbarn geantwortet
doctor-errands-unanswered =
    Über Nachbarn kam noch keine Antwort zurück
    Jemand, den Weiterleitende oder ein USB-Stick erreichen, muss sein Internet teilen, und das Relay braucht eine aktuelle Version.
doctor-errands-old-relay =
    Das Relay { $url } ist zu alt, um über Nachbarn erreichbar zu sein
    Bitte den Betreiber, es zu aktualisieren, solange du noch online bist.
doctor-uplink-on = Du teilst dein Internet mit Nachbarn
doctor-uplink-no-tor =
    Die Nachrichten deiner Nachbarn warten, weil Tor nicht funktioniert
    Bring Tor zum Laufen, oder trage in den Einstellungen die Relays ein, die ohne Tor angewählt werden dürfen.
doctor-uplink-limited =
    Die Nachrichten deiner Nachbarn warten wegen des Limits für das Teilen deines Internets
    Sie gehen hinaus, sobald es mehr erlaubt, spätestens nach Mitternacht UTC.
doctor-uplink-unlisted =
    Nachbarn fragen nach Relays, die nicht auf deiner Liste stehen
    Diese Nachrichten gehen nicht über dich hinaus. Prüfe die Namen und Ports.
doctor-uplink-unreachable = Du teilst dein Internet, aber das zuletzt versuchte Relay war nicht nutzbar
doctor-phones-waiting =
    Telefone können nicht beitreten
    { $error }
doctor-phones-reached = Ein Telefon hat { $address } erreicht
doctor-phones-unreached =
    Noch kein Telefon hat { $address } mit diesem Code erreicht
    Lädt die Seite nicht, nutze dasselbe WLAN und erlaube TCP-Port { $port } in der Firewall. Gast- und öffentliche WLANs trennen Geräte oft. Starte dann einen Hotspot auf diesem Computer oder einem Telefon und verbinde alle damit.
doctor-direct-up = Eine Direktverbindung zu { $name } besteht
doctor-direct-no-server =
    Keine Direktverbindung zu { $name }
    Kein STUN-Server hat eine öffentliche Adresse von dir gesehen. Bitte den Betreiber deines Relays, STUN einzuschalten, oder setze network.stun in settings.toml. Ein Server in deinem privaten Netzwerk hilft nicht.
doctor-direct-udp-blocked =
    Keine Direktverbindung zu { $name }
    Kein STUN-Server hat geantwortet. Dieses Netzwerk oder die Firewall des Servers sperrt UDP.
doctor-direct-peer-no-address =
    Keine Direktverbindung zu { $name }
    Kein STUN-Server hat eine öffentliche Adresse der Gegenseite gesehen, oder sie kann UDP nicht nutzen.
doctor-direct-symmetric =
    Keine Direktverbindung zu { $name }
    Du bist hinter einem symmetrischen NAT, wie es in Mobilfunk- und Firmennetzen üblich ist. Versuche ein anderes Netzwerk.
doctor-direct-peer-symmetric =
    Keine Direktverbindung zu { $name }
    Die Gegenseite ist hinter einem symmetrischen NAT und könnte ein anderes Netzwerk versuchen.
doctor-direct-no-path =
    Keine Direktverbindung zu { $name }
    Ein Router oder eine Firewall zwischen euch hat die Testpakete verworfen.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-minutes = { $count ->
    [one] { $count } Minute
   *[other] { $count } Minuten
}
doctor-hours = { $count ->
    [one] { $count } Stunde
   *[other] { $count } Stunden
}
doctor-days = { $count ->
    [one] { $count } Tag
   *[other] { $count } Tage
}
doctor-relay = einem Relay
