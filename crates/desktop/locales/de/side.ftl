# model-translated

side-profile = Dein Profil

side-request-accepted = Anfrage angenommen
side-ask-more = { $count ->
    [one] { $count } weitere Anfrage
   *[other] { $count } weitere Anfragen
}

side-unsent = Nicht gesendet:

side-asks = Kontaktanfrage

side-add-back = Hinzufügen
side-looking = Wer torTalk in deinem Netzwerk öffnet, erscheint hier.
side-no-discovery = Deine Netzwerkeinstellungen schalten die Suche in diesem Netzwerk ab, daher wird niemand in der Nähe gefunden.
side-change = Sichtbarkeit ändern
side-why-nobody = Netzwerkdiagnose
side-near-below = { $count ->
    [one] Jemand Neues in der Nähe
   *[other] { $count } neue Personen in der Nähe
}

side-words-only = Die Suche findet Wörter und Zahlen, keine Emojis oder Symbole.
side-removed-found = Treffer in Chats mit entfernten Kontakten sind ausgeblendet.
side-more-found = Nur die neuesten Treffer werden angezeigt.
side-nobody-found = Keine Personen gefunden
side-you = Du:

side-menu = Optionen für { $name }
side-really = { $name } überprüfen

side-safety = Schutz
side-safety-off = Aus · Relays sehen deine IP
side-safety-others = Aus · andere Relays sehen ggf. IP
side-safety-idle = Aus · Tor wird nicht genutzt
side-safety-onion = Aus · manche Verbindungen nutzen Tor
side-safety-starting = Senden pausiert · Tor { $percent } %
side-safety-starting-local = Nur lokales Netz · Tor { $percent } %
side-safety-on = An · IP im Internet verborgen
side-safety-local = Kein Tor · nur lokales Netz
side-safety-later = Noch aus · Neustart nötig
side-safety-failed = Kein Tor · Nachrichten bleiben hier

side-safety-off-means = Der Schutz leitet alles, was dein lokales Netz verlässt, über Tor. So bleibt deine IP-Adresse vor Relays und Kontakten verborgen. Nachrichten brauchen länger, und Personen in der Nähe werden nur in Netzen gefunden, denen du vertraust.
side-safety-on-means = Alles, was dein lokales Netzwerk verlässt, läuft über Tor. So bleibt deine IP-Adresse verborgen.
side-safety-later-means = Ein anderer torTalk-Prozess verwendet dieses Profil. Der Schutz wird nach dessen Neustart wirksam.
side-safety-starting-means = Keine Verbindung verlässt dein lokales Netz, bis Tor bereit ist.
side-safety-no-tor = Tor ist nicht verbunden
side-safety-turn-off = Ausschalten
side-safety-turn-on = Einschalten
side-safety-turning-on = Noch nicht an · einen Moment
side-safety-turning-off = Wird ausgeschaltet · einen Moment
side-safety-turning-on-means = Verbindungen, die deine IP-Adresse verraten könnten, werden geschlossen.
side-safety-turning-off-means = Der Schutz ist noch an. Sobald er aus ist, sehen Relays deine IP-Adresse.
side-safety-failed-means = Keine Verbindung verlässt dein lokales Netz, bis Tor verbunden ist.
side-untrusted = Der Schutz ist an, daher sucht torTalk nur in vertrauenswürdigen Netzwerken nach Personen.
side-relays-down = Keines deiner Relays funktioniert. Nachrichten, die darüber gesendet werden, verzögern sich.
side-trust = Diesem Netzwerk vertrauen

side-palette = Personen, Befehle und Einstellungen suchen
side-palette-nothing = Keine Ergebnisse
side-palette-safety-on = Schutz einschalten
side-palette-safety-off = Schutz ausschalten
side-palette-copy-invite = Meine Einladung kopieren
side-palette-quit = torTalk beenden

side-keys = Tastenkürzel
side-keys-find = Personen, Befehle und Einstellungen suchen
side-keys-search = In diesem Chat suchen
side-keys-next = Vorheriger oder nächster Chat
side-keys-first = Zu Chat 1 bis 9 wechseln
side-keys-send = Senden
side-keys-line = Neue Zeile
side-keys-again = Deine letzte Nachricht bearbeiten (im leeren Eingabefeld)
side-keys-through = Nächstes oder vorheriges Element
side-keys-close = Schließen oder zurück
side-keys-close-window = Fenster schließen
side-keys-size = Vergrößern, verkleinern, zurücksetzen
side-keys-this = Tastenkürzel anzeigen

side-drafts-unsaved = Deine Entwürfe sind zu lang zum Speichern und gehen beim Beenden verloren. Sende oder kürze einige.
side-drafts-failed = Entwürfe und nicht gesendete Nachrichten können gerade nicht gespeichert werden. Sie gehen verloren, wenn du torTalk beendest oder sperrst.
side-drafts-unreadable = Deine gespeicherten Entwürfe, nicht gesendeten Nachrichten und stummgeschalteten Chats lassen sich nicht lesen. Neue werden erst gespeichert, wenn sie wieder lesbar sind oder du sie verwirfst.
side-drafts-discard = Gespeicherte Entwürfe verwerfen
side-node-stalled = Das Programm, das dieses Profil ausführt, antwortet nicht. Deine letzten Nachrichten und Entwürfe sind noch nicht gespeichert und können beim Beenden verloren gehen. Setze das Programm fort oder beende es.
side-settings-unsaved = Eine geänderte Einstellung kann noch nicht gespeichert werden. Sie geht verloren, wenn torTalk vorher beendet oder gesperrt wird. Das gilt auch für den Schutz.
side-key-change = Deine Chats werden mit einem neuen Schlüssel verschlüsselt: { $percent } %
side-key-replaced = Du hast einen neuen Schlüssel; Kontakte wechseln zu ihm, sobald sie erreicht werden. Setze jetzt ein neues Passwort, erstelle eine neue Sicherung und vernichte das alte Wiederherstellungsblatt.
side-lost-claimed = Der Code ist gespeichert, aber nur deine Kontakte können ihn prüfen. Füge sie erneut hinzu: Stammt der Code nicht von deinem neuesten Blatt, erkennen sie dich nicht. Erstelle dann eine neue Sicherung.
side-sheet-void = Das abgebrochene Wiederherstellungsblatt ist ungültig. Lösche oder vernichte deine Kopien davon.
side-sheet-interrupted = torTalk wurde beendet, während ein neues Wiederherstellungsblatt geöffnet war. Wenn du es nicht bestätigt hast, ist es ungültig und nichts wurde geändert.
