# model-translated

talk-here = Gerade hier
talk-away-friends = Nicht da · Nachrichten warten auf sie oder einen gemeinsamen Kontakt
talk-away-relay = Nicht da · Relay hebt Nachrichten auf
talk-away-relay-untried = Nicht da · torTalk versucht es über ihr Relay
talk-away-relay-failed = Nicht da · ihr Relay ist nicht nutzbar
talk-relay-plain = Das Relay von { $name } ({ $address }) ist unverschlüsselt und wird nicht genutzt. Nachrichten kommen nur direkt oder über einen Kontakt an.
talk-relay-plain-ask = Bitte { $name }, ein https://- oder Onion-Relay zu nutzen.
talk-relay-plain-allow = Bitte { $name }, ein https://- oder Onion-Relay zu nutzen, oder füge { $url } in den Einstellungen unter Relays hinzu und erlaube eine unverschlüsselte Verbindung.
talk-relay-failed = Das Relay von { $name } ({ $address }) ist nicht nutzbar. { $why }. torTalk versucht es weiter; Nachrichten kommen auch an, wenn ihr im selben Netz seid.
talk-not-accepted = Hat noch nicht angenommen
talk-moved = Hat einen neuen Schlüssel: Vergleicht die Zahlen
talk-claimed = Noch jemand gibt sich für diese Person aus: Ruf sie an und frag
talk-blocked = Blockiert · hier kommt nichts an
talk-verified = Du hast geprüft, dass das { $name } ist
talk-other-name = { $wanted } gibt es schon in deiner Liste, darum steht hier { $name }
talk-asked-again = { $count ->
    [one] { $name } hat eine Nachricht noch einmal angefordert, die schon angekommen war. Das tut ein neues oder wiederhergestelltes Gerät. Gibt es keines, dann frag { $name } selbst: Jemand anderes könnte den Schlüssel haben.
   *[other] { $name } hat { $count } Nachrichten noch einmal angefordert, die schon angekommen waren. Das tut ein neues oder wiederhergestelltes Gerät. Gibt es keines, dann frag { $name } selbst: Jemand anderes könnte den Schlüssel haben.
}
talk-too-much = { $name } schreibt so viel, dass der Rest warten muss, sonst wäre dieser Speicher bald voll. Blockieren beendet das.
talk-given-up = { $name } hat den eigenen Schlüssel aufgegeben. Wer damit schreibt, ist jemand anderes.

talk-safety-off = Schutz ist aus · Relays sehen deine IP-Adresse
talk-safety-idle = Schutz ist aus
talk-safety-starting = Schutz ist an · nichts geht raus, bis Tor bereit ist
talk-safety-on = Schutz ist an · Relays sehen nicht, wo du bist
talk-safety-local = Tor ist nicht verbunden · nur lokales Netz
talk-safety-failed = Tor ist nicht verbunden · nichts wird gesendet
talk-away-no-tor = Nicht da · nichts geht raus, bis Tor geht
talk-safety-turning-on = Schutz ist noch nicht an
talk-safety-turning-off = Schutz wird ausgeschaltet

talk-search = In diesem Chat suchen
talk-search-above = Treffer darüber
talk-search-below = Treffer darunter
talk-search-close = Suche beenden
talk-hits = { $at } von { $count }
talk-no-hits = Nichts gefunden

talk-is-it = Ist das wirklich { $name }?
talk-rename = Umbenennen
talk-mute = Stummschalten
talk-unmute = Ton wieder an
talk-block = Blockieren
talk-unblock = Freigeben
talk-remove = Aus Kontakten entfernen…

talk-new = Neu
talk-missing = { $count ->
    [one] { $count } Nachricht vor dieser ist noch nicht da
   *[other] { $count } Nachrichten vor dieser sind noch nicht da
}
talk-late = Geschrieben { $written }, angekommen { $came }
talk-newer-version = Diese Nachricht braucht ein neueres torTalk
talk-asked-them = Du hast { $name } gefragt, ob ihr Kontakte sein wollt
talk-asked-me = { $name } hat gefragt, ob ihr Kontakte sein wollt
talk-you = Du
talk-said = { $name }: { $text }, { $time }
talk-nothing = Schreib { $name } das erste Wort
talk-nothing-accepted = { $name } hat noch nicht angenommen. Was du schreibst, geht danach sofort los.

talk-down = { $count ->
    [0] Zur neuesten Nachricht
    [one] { $count } neue Nachricht weiter unten
   *[other] { $count } neue Nachrichten weiter unten
}
talk-up = { $count ->
    [one] { $count } neue Nachricht weiter oben
   *[other] { $count } neue Nachrichten weiter oben
}

talk-write-to = An { $name } schreiben
talk-send = Senden
talk-emoji = Emoji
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

talk-waiting = Wartet auf { $name }
talk-with = Bei { $name }
talk-with-others = { $count ->
    [one] Bei { $name } und { $count } anderen Person
   *[other] Bei { $name } und { $count } anderen
}
talk-with-people = { $count ->
    [one] Mit jemandem unterwegs
   *[other] Mit { $count } Leuten unterwegs
}
talk-at-relay = Beim Relay
talk-on-device = Auf dem Gerät von { $name }
talk-read = { $name } hat es gelesen
talk-no-word = Nichts von { $name } gehört
talk-stopped = Gestoppt
talk-not-sent = Nicht gesendet
talk-not-sent-long = Zu lang zum Senden

talk-where = Wo ist meine Nachricht?
talk-step-wrote = Du hast sie geschrieben
talk-step-took = { $name } hat sie mitgenommen
talk-step-somebody = Jemand in der Nähe hat sie mitgenommen
talk-step-others = { $count } andere haben sie mitgenommen
talk-step-reached = Das Gerät von { $name } hat sie angenommen
talk-step-relay = Das Relay hat sie bestätigt, mit Unterschrift
talk-step-relay-too = Noch ein Relay hat sie bestätigt, mit Unterschrift
talk-step-no-room = Das Relay nimmt gerade nichts mehr für { $name } an
talk-step-stopped = Das Senden wurde gestoppt
talk-step-gave-up = Seit 90 Tagen nichts von { $name } gehört

talk-next-nobody = Noch hat sie niemand mitgenommen
talk-next-key = Sie geht los, sobald sich das Gerät von { $name } wieder meldet
talk-next-accept = Sie geht los, sobald { $name } dich angenommen hat
talk-next-met = { $carrier } hat { $name } noch nicht getroffen
talk-next-met-nobody = Von ihnen hat noch niemand { $name } getroffen
talk-next-confirm = Das Gerät von { $name } hat sie noch nicht bestätigt
talk-next-relay = { $name } hat sie noch nicht abgeholt
talk-next-read = Ob { $name } sie gelesen hat, ist noch nicht bekannt

talk-stop = Nicht weiter senden
talk-stop-late = Wer sie schon hat, bringt sie vielleicht trotzdem.
talk-again = Noch einmal senden
talk-shorten = Kürzen und noch einmal senden
talk-forget = Löschen

talk-copy = Kopieren
talk-copy-marked = Markiertes kopieren
talk-where-short = Wo ist sie?

talk-link = Diese Seite öffnen?
talk-link-host = Sie führt zu { $host }
talk-link-open-net = Dein Browser öffnet sie über das Internet. torTalk kann dort nichts für dich verbergen.
talk-link-doubt = Manche Buchstaben in diesem Namen sehen anderen ähnlich. Schau genau hin.
talk-link-open = Im Browser öffnen
talk-link-copy = Adresse kopieren

talk-choose = Wähl einen Chat
talk-choose-hint = Oder sag jemandem in der Nähe Hallo.
talk-choose-alone = Wähle eine Unterhaltung aus der Liste.
talk-empty = Noch niemand da
talk-empty-hint =
    Leute mit torTalk in diesem Wi-Fi erscheinen von selbst.
    Für alle anderen gibt es eine Einladung.
talk-add = Jemanden hinzufügen
talk-why-nobody = Warum sehe ich niemanden?
talk-empty-nearby = Es sind Leute in der Nähe
talk-empty-nearby-hint = Wähle jemanden aus der Liste und sag Hallo.
talk-empty-request = Du hast eine Kontaktanfrage
talk-empty-request-hint = Öffne sie oben in der Liste.
