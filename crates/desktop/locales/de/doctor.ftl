doctor-node-silent =
    torTalk antwortet nicht
    Schau, ob dieser Computer oder seine Festplatte beschäftigt ist.
doctor-node-fails =
    torTalk gibt keine Auskunft
    { $error }
doctor-node-runs = torTalk läuft
doctor-node-older =
    Für dieses Fenster läuft ein älteres torTalk, deshalb wurde nicht alles angesehen
    Beende es und starte dieses hier neu.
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
doctor-folder-closed = Nur du kannst in den Ordner deiner Chats sehen
doctor-folder-open =
    Andere an diesem Computer können in den Ordner deiner Chats sehen
    Schließ ihn für sie: chmod 700 '{ $dir }'
doctor-disk-full =
    Auf dieser Festplatte sind nur noch { $free_mib } MB frei
    Schaff etwas Platz.
doctor-disk-free = Auf dieser Festplatte sind { $free_mib } MB frei
doctor-disk-unknown = Wie viel auf dieser Festplatte frei ist, lässt sich nicht sagen
doctor-clock-long-ago =
    Die Uhr sagt { $time }, und das ist lange her
    Stell sie richtig.
doctor-clock-behind-stored =
    Die Uhr geht { $off_ms } nach, gemessen an dem, was hier gespeichert ist
    Schau, ob sie stimmt.
doctor-clock-certificate =
    Die Uhr sagt { $time }, und danach gilt das Zertifikat von { $url } nicht
    Stell sie richtig.
doctor-clock-right = Die Uhr sagt { $time }
doctor-clock-behind =
    Die Uhr geht { $off_ms } nach, verglichen mit { $count } anderen
    Stell sie richtig.
doctor-clock-ahead =
    Die Uhr geht { $off_ms } vor, verglichen mit { $count } anderen
    Stell sie richtig.
doctor-clock-behind-one =
    Die Uhr geht { $off_ms } nach, verglichen mit der von { $whose }
    Stell die richtig, die falsch geht.
doctor-clock-ahead-one =
    Die Uhr geht { $off_ms } vor, verglichen mit der von { $whose }
    Stell die richtig, die falsch geht.
doctor-clock-of-ahead =
    Die Uhr von { $whose } geht { $off_ms } vor
    Sag es ihnen, oder schau, ob deine stimmt.
doctor-clock-of-behind =
    Die Uhr von { $whose } geht { $off_ms } nach
    Sag es ihnen, oder schau, ob deine stimmt.
doctor-port-open = torTalk wartet an Port { $port } auf andere
doctor-port-free = Port { $port } ist frei
doctor-port-in-use = Port { $port } ist belegt, deshalb nimmt torTalk einen anderen
doctor-port-taken =
    Ein anderes Programm benutzt Port { $port }
    Beende es, oder wähl in den Einstellungen einen anderen Port.
doctor-port-unusable =
    torTalk kann Port { $port } nicht benutzen
    Wähl in den Einstellungen einen anderen.
doctor-interfaces-unknown =
    Die Netze dieses Computers lassen sich nicht auflisten
    { $error }
doctor-interface-missing =
    Das Netz { $name } ist nicht da
    Verbinde es, oder wähl in den Einstellungen ein anderes.
doctor-interfaces-used = Benutzte Netze: { $names }
doctor-interfaces-none =
    Dieser Computer ist in keinem Netz
    Verbinde ihn mit einem.
doctor-interfaces-virtual =
    Dieser Computer ist nur in { $names }, und das wird als Tunnel oder virtuelles Netz ausgelassen
    Verbinde ihn mit einem anderen, oder wähl dieses in den Einstellungen.
doctor-firewall-lets = Verbindungen dieses Computers mit sich selbst kommen durch
doctor-firewall-on =
    { $name } auf diesem Computer lässt nur herein, was man ihm erlaubt hat
    Damit andere durchkommen, führ das aus: { $command }
doctor-firewall-blocks =
    Die Firewall dieses Computers sperrt Port { $port }
    Lass TCP-Port { $port } herein.
doctor-firewall-keeps-in =
    Die Firewall dieses Computers lässt nichts zu { $address } hinaus
    Lass TCP hinaus.
doctor-hidden = Du hast gewählt, dass dich niemand sehen kann
doctor-discovery-off = Leute werden nicht gesucht: Nur Adressen aus den Einstellungen werden versucht
doctor-multicast-works = Nichts auf diesem Computer hindert Leute daran, einander zu finden
doctor-multicast-blocked =
    Die Firewall dieses Computers hindert Leute daran, einander zu finden
    Lass UDP-Port { $port } herein und hinaus.
doctor-multicast-unsent =
    In { $interface } finden Leute einander nicht von selbst
    Füg sie mit einer Einladung hinzu, oder trag ihre Adressen in den Einstellungen ein.
doctor-multicast-unheard =
    Ein anderes Programm hindert Leute daran, einander zu finden
    Schau, welches UDP-Port { $port } benutzt.
doctor-multicast-lost =
    { $address } ist verbunden, aber hier finden Leute einander nicht von selbst
    Entweder verhindert es dieses Netz, oder sie verstecken sich. Trag Adressen von Leuten in den Einstellungen ein.
doctor-neighbour-refuses = { $address } war zu hören, antwortet aber nicht an Port { $port }
doctor-neighbour-blocked =
    { $address } antwortet, aber nicht an Port { $port }: Eine Firewall dort oder hier ist im Weg
    Lass dort TCP-Port { $port } herein und hier TCP hinaus.
doctor-neighbours-silent =
    { $addresses } ist zu hören, aber nicht zu erreichen, andere schon
    Vielleicht sperrt dort eine Firewall alles.
doctor-neighbours-apart =
    Dieses Netz hält Geräte getrennt, oder ihre Firewalls sperren alles
    { $addresses } ist zu hören, aber nicht zu erreichen. Nimm ein anderes Netz, zum Beispiel den Hotspot eines Handys, oder ein Relay.
doctor-neighbours-none =
    Niemand ist zu hören: Niemand ist hier, oder dieses Netz hindert Leute daran, einander zu finden
    Du kannst in den Einstellungen die Adresse von jemandem eintragen.
doctor-neighbours-here = Zu hören: { $heard } · verbunden: { $linked }
doctor-relays-unknown = Wie es um deine Relays steht, ist nicht bekannt
doctor-safety-on = Der Schutz ist an: Was nicht in diesem Wi-Fi ist, wird nicht erreicht
doctor-tor-clock-ahead =
    Die Uhr geht { $off_ms } vor, und Tor braucht sie richtig
    Stell sie richtig.
doctor-tor-clock-behind =
    Die Uhr geht { $off_ms } nach, und Tor braucht sie richtig
    Stell sie richtig.
doctor-tor-clock =
    Die Uhr geht falsch, und Tor braucht sie richtig
    Stell sie richtig.
doctor-tor-no-network =
    Tor findet kein Netz
    Verbinde diesen Computer mit einem.
doctor-tor-blocked =
    Tor ist von hier aus nicht erreichbar, vielleicht sperrt dieses Netz es
    Hol dir Brücken von { $bridges } und trag sie unter Schutz ein.
doctor-tor-transport =
    Ein Programm fehlt, das deine Brücken brauchen: { $name }
    Installier es: { $command }
doctor-tor-transport-unknown =
    Ein Programm fehlt, das deine Brücken brauchen
    Installier das für { $name }.
doctor-tor-missing-here =
    Tor ist nicht auf diesem Computer
    Hier gibt es das: { $page }
doctor-tor-other-program =
    Wo Tor sein sollte, ist ein anderes Programm: { $socks }
    Beende es und starte Tor.
doctor-tor-silent =
    Tor antwortet nicht unter { $socks }
    Starte es.
doctor-tor-unproved =
    Über das Tor unter { $socks } wurde noch nichts erreicht, und es sagt nicht, ob es geht
    Füg ein Relay hinzu, oder lass torTalk den Control-Port von Tor benutzen.
doctor-tor-fails =
    Tor kommt nicht weiter
    { $error }
doctor-tor-folder =
    Ein anderes Programm benutzt das Tor von diesem torTalk
    Beende es.
doctor-tor-settings =
    So, wie es in den Einstellungen steht, geht Tor nicht
    { $error }
doctor-tor-unknown = Tor geht nicht
doctor-tor-works = Tor geht
doctor-tor-starting = Tor wird vorbereitet: { $percent } %
doctor-network-not-trusted =
    Der Schutz ist an, deshalb wird in { $interface } niemand gesucht
    Vertrau diesem Netz, wenn es deins ist oder das von Freunden.
doctor-local-relay =
    { $url } ist in irgendeinem lokalen Netz, wohin Tor nicht führt
    Vertrau dem Netz, in dem es ist, oder nimm ein Relay im Internet.
doctor-tor-missing =
    Tor ist nicht auf diesem Computer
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
doctor-settings-wrong =
    In der Datei mit den Einstellungen ist ein Fehler
    { $error }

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
