web-album = Album mit { $count }
web-remove-files = { $count } Dateien von diesem Gerät entfernen?
web-zoom = Zoome mit zwei Fingern oder dem Mausrad.
web-delete-members = „Für alle löschen“ hinterlässt hier einen Vermerk und bittet das torTalk jedes Mitglieds, dasselbe zu tun. Das lässt sich nicht rückgängig machen.

web-chat-missing = Ein Teil dieser Seite konnte nicht geladen werden.

web-gallery = Bild oder Video

web-call-experimental = Anrufe im Browser sind experimentell
web-call-keep-open = Lass diese Seite während des Anrufs geöffnet.
web-call-minimise = Anruf verkleinern
web-call-devices = Mikrofon und Lautsprecher
web-microphone-busy = Das Mikrofon ließ sich nicht öffnen. Vielleicht verwendet es eine andere App.
