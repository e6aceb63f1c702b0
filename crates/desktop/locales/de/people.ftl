# model-translated

people-start-welcome = Willkommen bei torTalk
people-start-what = Ein privater Messenger mit Ende-zu-Ende-Verschlüsselung, für Menschen nah und fern.
people-start-text = Kein Konto, keine Telefonnummer, kein Internet nötig.
people-name-unseen = In diesem Namen steckt ein unsichtbares Zeichen. Tippe den Namen neu.

people-choose-title = Profil auswählen
people-choose-text = Auf diesem Computer gibt es mehrere Profile.

people-lock-text = Es entsperrt deine Nachrichten auf diesem Computer.
people-lock-profile = Profil: { $name }
people-lock-elsewhere = Ein anderes Programm hat dieses Profil geöffnet. Bis es beendet wird, sind deine Nachrichten ohne Passwort lesbar.
people-lock-node-stopped = Das Programm, das dieses Profil ausgeführt hat, wurde beendet. torTalk braucht das Passwort, um fortzufahren.
people-lock-show = Passwort zeigen
people-lock-hide = Passwort verbergen
people-lock-forgot = Ich habe mein Passwort vergessen
people-locking = Wird gesperrt…

people-damaged-title = Deine Datenbank ist beschädigt
people-damaged-text = Die Datei mit deinen Kontakten und Nachrichten ist teilweise unlesbar oder fehlt. Wenn du sie verschoben hast, lege sie zurück und versuche es erneut. Dein Identitätsschlüssel ist intakt.
people-damaged-contacts = Kontakte: { $saved } wiederherstellbar, { $lost } verloren
people-damaged-messages = Nachrichten: { $saved } wiederherstellbar, { $lost } verloren
people-damaged-unknown = unbekannt viele
people-damaged-after = Auch Anhänge, Kontaktanfragen und Chat-Einstellungen wie Timer können verloren sein. Nach der Reparatur fordert torTalk bei den geretteten Kontakten verlorene Nachrichten der letzten 7 Tage erneut an, außer solchen, die älter als eine gelöschte sind. Eine beschädigte Datei bleibt neben der neuen erhalten.
people-damaged-add = Der Chat eines verlorenen Kontakts bleibt verborgen, bis du den Kontakt wieder hinzufügst. torTalk vergisst auch, ob er blockiert oder sein Schlüssel widerrufen war.
people-damaged-go = Reparieren und fortfahren
people-damaged-busy = Wird repariert…
people-repaired = Deine Datenbank wurde repariert.
people-repaired-aside = Das Löschen einer Nachricht entfernt sie nicht aus der beschädigten Kopie. Wenn sicher nichts fehlt, lösche die Dateien mit „.damaged“ im Namen aus dem Profilordner.

people-broken-port = Automatischen Port verwenden
people-broken-copy = Fehlerdetails kopieren
people-broken-folder = Profilordner öffnen

people-add-share = Teile deine Einladung
people-add-enter = Gib ihre Einladung ein
people-add-paste = Einladung oder Gruppenlink einfügen
people-add-ask = Diese Person hinzufügen?
people-add-ask-named = { $name } hinzufügen?
people-add-unusable = Diese Einladung kannst du nicht nutzen
people-add-name-offer = Spitznamen vergeben
people-add-turn-round = Stattdessen deine Einladung teilen
people-invite-copied = Deine Einladung wurde kopiert.
people-code-more = Weitere Wege zum Teilen
people-code-copy-plain = Ohne Weblink kopieren
people-code-replace = Einladung ersetzen…
people-code-larger = QR-Code größer zeigen
people-code-copy-picture = Bild kopieren
people-code-as-picture = Als Bild kopieren
people-code-save = Bild speichern…
people-code-print = Drucken
people-code-on-paper = Drucken…
people-add-offered = Eben geöffnete Einladung verwenden
people-add-camera-wait = Die Kamera startet…
people-add-clipboard = Bild einfügen
people-add-drop-hint = Oder zieh ein Bild ihres QR-Codes hierher.
people-add-found-local = Diese Einladung nennt kein Relay. Deine Anfrage kommt nur im selben Netzwerk an, über Personen, die Nachrichten mitnehmen, oder per Stick.
people-add-found-near = Das ist eine kurze Einladung. Sie geht nur, solange die Person in der Nähe ist.
people-add-name = Spitzname
people-add-words = Nachricht
people-add-words-long = Diese Nachricht ist zu lang für eine Kontaktanfrage. Sende den Rest, sobald sie angenommen wurde.
people-add-relay = Du hast kein Relay, deshalb versucht torTalk, Nachrichten über das aus dieser Einladung zu empfangen. Bei ausgeschaltetem Schutz sieht es deine IP-Adresse. Alle deine Kontakte werden es nutzen.
people-add-relay-onion = Das Relay dieser Einladung ist nur über Tor erreichbar. Hast du kein Relay, nutzt torTalk es vielleicht als deines.
people-near-text = In der Nähe, keine Einladung nötig
people-dropped-friend = { $name }, bereits ein Kontakt
people-dropped-mine = Deine eigene Einladung
people-dropped-blocked = Jemand, den du blockiert hast
people-dropped-nothing = Keine Einladung
people-drop = Lass das Bild mit dem QR-Code hier los

people-invite-cut = Das Ende dieser Einladung fehlt. Kopiere sie noch einmal ganz.
people-invite-behind = Hinter dieser Einladung steht noch etwas. Kopiere nur die Einladung.
people-invite-several = In diesem Text stehen zwei verschiedene Einladungen. Kopiere nur die, die du möchtest.
people-invite-newer = Diese Einladung ist von einem neueren torTalk. Aktualisiere deins, um sie zu benutzen.

people-request-wordless = Die Anfrage enthält keine Nachricht.
people-request-gone-text = Sie wurde beantwortet oder ist abgelaufen.
people-request-blocked-text = Du erhältst von dieser Person weder Nachrichten noch Kontaktanfragen.
people-request-unblock = Freigeben

people-hello-wants = „{ $name }“ ist in der Nähe und hat dich hinzugefügt
people-hello-wants-nameless = Jemand ohne Namen ist in der Nähe und hat dich hinzugefügt
people-hello-accept-learn = Die Person erfährt, wie sie dich erreicht, und ihr könnt euch schreiben.
people-hello-gone = Nicht mehr in der Nähe
people-hello-gone-text = Ist die Person wieder da, findest du sie in der Liste.
people-hello-hidden = Wird nicht mehr angezeigt

people-verify-wait = Wird geladen…
people-verify-why = Weichen sie ab, ist das entweder nicht { $name }, oder { $name } hat statt dir jemand anderen hinzugefügt.
people-differ-again = Noch einmal vergleichen

people-rename-empty = Gib einen Namen ein.
people-rename-twice = Ein anderer Kontakt hat bereits diesen Namen.

people-remove-unblocks = Dadurch wird { $name } auch entsperrt. Brich ab, wenn die Blockierung bleiben soll.
people-remove-told = Das torTalk der Person kann ihr anzeigen, dass du sie entfernt hast.
people-remove-forgets = Dein Name für die Person und ihre Verifizierung werden nicht gespeichert.
people-remove-revoked = Der Chat verschwindet für immer aus der Liste, denn ein widerrufener Schlüssel lässt sich nicht wieder hinzufügen. Die Nachrichten bleiben auf diesem Computer. Wenn du sie weiter lesen willst, archiviere den Chat stattdessen.
people-remove-draft = Dein nicht gesendeter Entwurf wird gelöscht.

people-block-sent = Bereits gesendete Nachrichten werden nicht zurückgeholt und können { $name } noch erreichen. Die Person trägt vielleicht auch noch deine verschlüsselten Nachrichten an andere, kann diese aber nicht lesen.
people-block-waiting = Deine nicht zugestellten Nachrichten warten, bis du die Blockierung aufhebst. „Für alle löschen“ wird weiterhin gesendet, daher kann die Person dich online sehen.
people-block-stranger = Diese Person blockieren?
people-block-request = Die Kontaktanfrage wird gelöscht. Das Aufheben der Blockierung stellt sie nicht wieder her.

people-sheet-text = Drucke, speichere oder notiere es und bewahre es getrennt von diesem Computer auf. Wer es hat, kann deine Identität übernehmen. Es wird nicht noch einmal angezeigt.

contact-mute = Benachrichtigungen stummschalten
contact-no-relay = Kein Relay
contact-copy-relay = Relay-Adresse kopieren
contact-no-relay-means = Nachrichten kommen an, während ihr miteinander verbunden seid, oder über einen gemeinsamen Kontakt.
contact-relay-untried = Noch nicht versucht
contact-relay-reached = Beim letzten Versuch erreicht
contact-added = Hinzugefügt: { $date }

people-migrating = Dein Chatverlauf wird aktualisiert
people-migrating-text = Das geschieht einmal nach einem Update. Bei einer Unterbrechung geht nichts verloren.

people-position = Bild ausrichten
people-position-hint = Zieh es, oder nutze die Pfeiltasten.
people-position-go = Bild verwenden
