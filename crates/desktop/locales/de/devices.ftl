# Linked devices. Model-translated.

devices-unnamed = ein Gerät ohne Namen
devices-join-invite = Das ist eine Einladung, kein Verknüpfungscode. Wähle auf deinem Hauptgerät „Gerät verknüpfen“.
devices-join-newer = Dieser Code stammt von einem neueren torTalk. Aktualisiere dieses Gerät.
devices-join-no-code = In diesem Bild wurde kein Verknüpfungscode gefunden. Nimm eines, das den ganzen QR-Code zeigt.
devices-group-picture = Wähle ihr Bild dann noch einmal.
devices-restore-link-means = Für einen anderen Computer. Beide erhalten deine Chats, und du brauchst keine Sicherung.
devices-restore-go-means = Das andere Gerät ist verloren, gelöscht oder nicht mehr in Gebrauch.
devices-move = Es ist ein Telefon: Profil hierher umziehen
devices-move-means = Dieser Computer wird dein Hauptgerät, und danach verknüpfst du das Telefon mit ihm.
devices-move-text = Öffne auf dem Telefon „Geräte“ in den Einstellungen und zieh dein Profil um. Das speichert die Sicherung und hält die Seite an.
devices-recover-other = Dieses Blatt gehört nicht zu deinem Hauptgerät. Erstelle ein neues Profil, um es wiederherzustellen.
devices-code-page = Öffne auf einem Telefon die torTalk-Seite, wähle „Mit meinem Hauptgerät verknüpfen“ und scanne diesen Code.
