# model-translated

error-port = torTalk kann seinen Netzwerkport nicht öffnen.
error-disk-full = Der Speicher ist voll. Gib Platz frei und versuche es erneut.
error-settings-file = Die Einstellungsdatei ist nicht lesbar oder enthält einen Fehler.
error-profile-missing = In diesem Ordner liegt kein vollständiges Profil.
error-profile-in-use = Ein anderer torTalk-Prozess verwendet dieses Profil. Beende ihn und versuche es erneut.
error-folder-not-empty = Hier kann kein Profil erstellt werden, weil der Ordner nicht leer ist.
error-key-file = Eine Schlüsseldatei dieses Profils fehlt oder ist beschädigt. Stelle sie aus einer Sicherung wieder her.
error-newer = Dieses Profil benötigt eine neuere Version von torTalk. Aktualisiere torTalk.
error-clock = Die Systemuhr geht falsch. Stelle Datum und Uhrzeit richtig ein.
error-passphrase = Das aktuelle Passwort ist falsch.
error-passphrase-unfinished = Das Passwort wurde geändert, aber die Neuverschlüsselung ist nicht abgeschlossen. Sie wird beim nächsten Start fortgesetzt.
error-start = torTalk fehlen Systemressourcen. Schließe andere Apps und versuche es erneut.
error-connection = Keine Verbindung zum torTalk-Prozess, der dieses Profil verwendet.
error-version = Eine andere Version von torTalk verwendet dieses Profil. Aktualisiere die ältere.
error-recovery-other-code = Das ist nicht der aktuelle Wiederherstellungscode dieses Profils. Prüfe, ob du das richtige Blatt hast. Eine Sicherung, die älter als das Blatt ist, kennt seinen Code nicht.
error-recovery-unfinished = Der Schlüsselwechsel wurde unterbrochen. Bewahre beide Wiederherstellungsblätter auf, bis du weißt, welches gültig ist.
error-recovery-unchanged = Dein Schlüssel wurde nicht geändert. Behalte das alte Wiederherstellungsblatt und vernichte das neue.
error-save-file = Die Datei konnte nicht gespeichert werden.
error-clipboard-frozen = Es wurde nichts eingefügt, weil das Programm, aus dem du kopiert hast, nicht antwortet.
error-print = Das Drucken ist fehlgeschlagen.
error-open-manual = Das Handbuch konnte nicht geöffnet werden.
error-open-folder = Der Ordner konnte nicht geöffnet werden.
error-autostart = Die Einstellung „Bei der Anmeldung öffnen“ konnte nicht geändert werden.

error-profile-change = Deine Änderung des Passworts, des Schlüssels oder des Wiederherstellungscodes wurde nicht abgeschlossen.
error-save-cancelled = Ein Export oder eine Datei wurde nicht gespeichert, weil das Profil inzwischen gesperrt oder neu geöffnet wurde. Speichere erneut.
error-erase = Das Profil wurde nicht vollständig gelöscht.
