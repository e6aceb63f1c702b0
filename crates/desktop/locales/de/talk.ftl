# model-translated

talk-verified = { $name } ist überprüft

talk-safety-off = Schutz ist aus · Relays sehen deine IP-Adresse
talk-safety-others = Schutz ist aus · Relays deiner Kontakte sehen ggf. deine IP-Adresse
talk-safety-idle = Schutz ist aus
talk-safety-starting = Schutz ist an · Senden pausiert, bis Tor bereit ist
talk-safety-starting-local = Schutz ist an · nur lokales Netz, bis Tor bereit ist
talk-safety-on = Schutz ist an · IP-Adresse außerhalb deines lokalen Netzes verborgen
talk-safety-local = Tor ist nicht verbunden · nur lokales Netz
talk-safety-failed = Tor ist nicht verbunden · keine Nachricht verlässt diesen Computer
talk-safety-turning-on = Schutz ist noch nicht an
talk-safety-turning-off = Schutz wird ausgeschaltet

talk-search = In diesem Chat suchen
talk-search-above = Vorheriger Treffer
talk-search-below = Nächster Treffer
talk-search-close = Suche beenden
talk-hits = { $at } von { $count }
talk-no-hits = Keine Ergebnisse
talk-words-only = Nur Wörter

talk-mark-read = Als gelesen markieren

talk-new = Neu
talk-reconnect-them = Anfrage, den Kontakt mit { $name } wiederherzustellen
talk-reconnect-me = Anfrage von { $name }, den Kontakt wiederherzustellen
talk-said = { $name }: { $text }, { $time }

talk-up = { $count ->
    [one] { $count } neue Nachricht weiter oben
   *[other] { $count } neue Nachrichten weiter oben
}

talk-emoji-search = Emoji suchen (auf Englisch)
talk-emoji-none = Keine Ergebnisse
talk-emoji-tone = Hautton
talk-emoji-smileys = Smileys
talk-emoji-people = Menschen
talk-emoji-nature = Tiere und Natur
talk-emoji-food = Essen und Trinken
talk-emoji-travel = Reisen und Orte
talk-emoji-activities = Aktivitäten
talk-emoji-objects = Objekte
talk-emoji-symbols = Symbole
talk-emoji-flags = Flaggen
talk-too-long = { $count ->
    [one] { $count } Zeichen zu lang
   *[other] { $count } Zeichen zu lang
}

talk-not-sent = Nicht gesendet
talk-not-sent-long = Zu lang zum Senden

talk-no-own-relay = Sie ist vielleicht schon angekommen. Du hast kein funktionierendes Relay, daher erreichen dich Bestätigungen und Antworten nur, während ihr miteinander verbunden seid, oder über einen gemeinsamen Kontakt. Prüfe deine Relays in den Einstellungen.

talk-shorten = Kürzen und noch einmal senden

talk-copy-marked = Auswahl kopieren
talk-copy-link = Link kopieren
talk-where-short = Zustelldetails

talk-link-doubt = Manche Buchstaben in diesem Namen sehen anderen ähnlich. Schau genau hin.

talk-choose = Wähl einen Chat
talk-choose-hint = Oder sag jemandem in der Nähe Hallo.
talk-choose-alone = Deine Chats stehen in der Seitenleiste.
talk-empty-hint =
    Personen mit torTalk in diesem Netzwerk erscheinen automatisch.
    Alle anderen fügst du per Einladung hinzu.
talk-add = Kontakt hinzufügen
talk-empty-nearby = Es sind Personen in der Nähe
talk-empty-nearby-hint = Wähle jemanden aus der Liste und sag Hallo.
talk-empty-request = Du hast eine Kontaktanfrage
talk-empty-request-hint = Öffne sie oben in der Liste.
talk-empty-requests = Du hast Kontaktanfragen
talk-empty-requests-hint = Öffne sie oben in der Liste.
talk-emoji-complete = Tab fügt { $name } ein
