# model-translated

more = Mehr
edit-cut = Ausschneiden
edit-copy = Kopieren
edit-paste = Einfügen
edit-select-all = Alles auswählen
edit-too-long = Nichts wurde eingefügt: Dieses Feld fasst höchstens { $limit } KiB Text. Füge einen kürzeren Teil ein.

notify-somebody = Du hast eine neue Nachricht
tray-open = torTalk öffnen
tray-pause = Benachrichtigungen pausieren
tray-quit = torTalk beenden

machine-invite-file = torTalk-Einladung
machine-saved = Gespeichert unter { $file }
machine-sheet-saved = Gespeichert unter { $file }. Verschiebe die Datei von diesem Computer weg.
machine-sheet-copied = Kopiert. Andere Apps können die Zwischenablage lesen: Füge es jetzt an einem sicheren Ort ein.
machine-no-printer = Kein Druckdialog und kein PDF-Betrachter gefunden. Speichere das Blatt oder schreibe es ab.
machine-no-browser = Es konnte kein Browser geöffnet werden. Lege einen Standardbrowser fest oder kopiere den Link.
machine-not-copied = Bilder lassen sich hier nicht kopieren. Speichere es stattdessen
machine-no-dialog = Es ist kein Dateidialog verfügbar. Kopiere das Bild und füge es hier ein.
machine-file-gone = Diese Datei gibt es nicht mehr.
machine-file-denied = Du darfst diese Datei nicht öffnen.
machine-file-unread = Diese Datei lässt sich nicht lesen.
machine-file-no-picture = Das ist kein Bild in PNG, JPEG oder WebP.
machine-file-large = Dieses Bild ist zu groß.
machine-nothing-copied = In der Zwischenablage ist kein Bild.
machine-camera-gone = Die Kamera wurde getrennt.
machine-camera-unknown = Das Videoformat dieser Kamera wird nicht unterstützt.

notify-join-request = Neue Beitrittsanfrage
notify-accepted = Deine Anfrage wurde angenommen
notify-reaction = Hat mit { $emoji } auf deine Nachricht reagiert
notify-reacted = Hat auf deine Nachricht reagiert
