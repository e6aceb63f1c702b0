# model-translated

system-close-title = Soll torTalk weiterlaufen?
system-close-text = Dieser Desktop hat keinen Infobereich, also zeigt kein Symbol an, dass torTalk läuft. Starte es erneut, um das Fenster zurückzuholen. Wenn du es beendest, warten Nachrichten bis zum nächsten Start.
system-close-locked = Dieser Desktop hat keinen Infobereich, daher zeigt kein Symbol, dass torTalk läuft. Es empfängt keine Nachrichten, bis du es erneut startest und dein Profil öffnest.
system-close-shared = Dieser Desktop hat keinen Infobereich, also zeigt kein Symbol, dass die App läuft. Wenn du sie beendest, empfängt ein anderer torTalk-Prozess weiter deine Nachrichten, aber du wirst nicht benachrichtigt.
system-close-keep = Weiterlaufen lassen
system-close-sheet = Bestätige dieses Blatt oder brich ab, bevor du torTalk schließt. Sein Code gilt erst, wenn du es bestätigst.
system-unsaved-title = Beenden, ohne zu speichern?
system-unsaved-text = Deine letzten Entwürfe und Nachrichten sind noch nicht gespeichert und können verloren gehen, wenn du jetzt beendest. Werden sie gespeichert, solange diese Frage offen ist, beendet sich torTalk von selbst.
system-background-off = Das Schließen des Fensters beendet torTalk.
system-background-no-tray = Dieser Desktop hat keinen Infobereich. Beim Schließen des Fensters wirst du gefragt, ob torTalk weiterlaufen soll.
system-not-receiving = Es können noch keine Nachrichten ankommen. Öffne torTalk, um fortzufahren.
system-paused = Benachrichtigungen sind pausiert
system-resume = Benachrichtigungen fortsetzen
system-no-notifications = Es können keine Benachrichtigungen erscheinen: Auf diesem Desktop antwortet kein Benachrichtigungsdienst.
system-no-opengl = torTalk braucht OpenGL 2.0 oder neuer und konnte es nicht starten. Installiere deinen Grafiktreiber oder diese Pakete. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk kann sich nicht mit der Anzeige verbinden. Prüfe, ob eine Desktop-Sitzung läuft und diese Pakete installiert sind. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = torTalk wurde beendet, weil sein Fenster nicht mehr gezeichnet werden konnte. Starte es erneut.
