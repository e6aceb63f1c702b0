# model-translated

side-add = Jemanden hinzufügen
side-profile = Dein Profil
side-somebody = Jemand Neues

side-says-hello = Sagt Hallo
side-ask-more = { $count ->
    [one] Noch jemand sagt Hallo
   *[other] { $count } weitere sagen Hallo
}

side-draft = Entwurf:
side-unsent = Nicht gesendet:
side-needs-update = Braucht ein neueres torTalk
side-nothing-yet = Noch nichts geschrieben
side-not-accepted = Hat noch nicht geantwortet

side-unread = { $count ->
    [one] eine neue Nachricht
   *[other] { $count } neue Nachrichten
}
side-muted = stumm
side-here = gerade in der Nähe
side-verified = Zahlen verglichen
side-asks = möchte dein Kontakt sein

side-nearby = In der Nähe
side-say-hello = Hallo sagen
side-add-back = Hinzufügen
side-nobody-near = Im Moment sonst niemand
side-looking = Schaut sich in diesem Wi-Fi um. Wer torTalk öffnet, erscheint hier.
side-hidden = Du willst von niemandem gesehen werden, deshalb erscheint auch hier niemand.
side-change = Ändern
side-why-nobody = Warum sehe ich niemanden?
side-near-below = { $count ->
    [one] Jemand Neues in der Nähe
   *[other] { $count } neue Leute in der Nähe
}

side-people = Leute
side-messages = Nachrichten
side-searching = Deine Nachrichten werden durchsucht
side-nothing-found = Diese Wörter stehen in keiner Nachricht
side-nobody-found = Niemand heißt so
side-you = Du:

side-menu = Was du mit { $name } tun kannst
side-really = Ist das wirklich { $name }?
side-rename = Umbenennen
side-mute = Stummschalten
side-unmute = Ton wieder an
side-block = Blockieren…
side-remove = Aus Kontakten entfernen…

side-safety = Schutz
side-safety-off = Aus · Relays sehen deine IP
side-safety-idle = Aus · Tor wird nicht genutzt
side-safety-starting = Noch geht nichts raus · { $percent } %
side-safety-on = An · Ort vor Relays verborgen
side-safety-local = Kein Tor · nur lokales Netz
side-safety-later = Noch nicht · starte torTalk neu
side-safety-failed = Kein Tor · nichts wird gesendet

side-safety-off-means = Der Schutz leitet alles, was dein lokales Netz verlässt, über Tor. So bleibt deine IP-Adresse vor Relays und Kontakten verborgen. Nachrichten brauchen länger, und Leute in der Nähe werden nur in Netzen gefunden, denen du vertraust.
side-safety-on-means = Was über dieses Wi-Fi hinausgeht, geht durch Tor. Tor verbirgt, woher es kommt.
side-safety-later-means = Ein anderes Programm führt torTalk für dieses Fenster aus. Der Schutz gilt, sobald es neu gestartet ist.
side-safety-starting-means = Nichts verlässt dieses Wi-Fi, bis Tor bereit ist.
side-safety-no-tor = Tor ist nicht verbunden
side-safety-turn-off = Ausschalten
side-safety-turn-on = Einschalten
side-safety-turning-on = Noch nicht an · einen Moment
side-safety-turning-off = Wird ausgeschaltet · einen Moment
side-safety-turning-on-means = Verbindungen, die zeigen, wo du bist, werden gerade geschlossen.
side-safety-turning-off-means = Er gilt noch. Sobald er aus ist, sehen Relays, von wo du sie erreichst.
side-safety-failed-means = Nichts verlässt dieses Wi-Fi, bis Tor geht.
side-safety-details = Mehr dazu
side-untrusted = Der Schutz ist an. In einem Wi-Fi, dem du nicht vertraust, wird deshalb niemand gesucht.
side-trust = Diesem Wi-Fi vertrauen

side-palette = Wer oder was?
side-palette-nothing = Niemand und nichts heißt so
side-palette-safety-on = Schutz einschalten
side-palette-safety-off = Schutz ausschalten
side-palette-copy-invite = Meine Einladung kopieren
side-palette-quit = torTalk beenden

side-keys = Tasten
side-keys-find = Jemanden oder etwas finden
side-keys-search = In diesem Chat suchen
side-keys-next = Der Chat darüber, darunter
side-keys-first = Die ersten neun Chats
side-keys-send = Senden
side-keys-line = Neue Zeile beginnen
side-keys-again = Im leeren Feld: die letzte Nachricht, die nicht rausging
side-keys-through = Alles der Reihe nach durchgehen
side-keys-close = Schließen, was offen ist, dann zurück
side-keys-size = Größer, kleiner, 100 %
side-keys-this = Diese Liste

side-elsewhere = Dein torTalk läuft auch auf einem anderen Computer. Jede Nachricht kommt nur auf einem davon an: Beende torTalk auf einem.
side-elsewhere-before = Dein torTalk lief auf einem anderen Computer, oder eine ältere Kopie davon wurde zurückgelegt. Nutze es nur auf einem Computer: Jede Nachricht kommt nur auf einem an.
side-drafts-unsaved = Deine Entwürfe sind zu lang zum Speichern und gehen beim Beenden verloren. Sende oder kürze einige.
side-key-change = Deine Chats werden mit einem neuen Schlüssel verschlüsselt: { $percent } %
side-key-replaced = Du hast einen neuen Schlüssel; Kontakte wechseln zu ihm, sobald sie erreicht werden. Setze jetzt ein neues Passwort, erstelle eine neue Sicherung und vernichte das alte Wiederherstellungsblatt.
side-sheet-void = Das abgebrochene Wiederherstellungsblatt ist ungültig. Lösche oder vernichte deine Kopien davon.
