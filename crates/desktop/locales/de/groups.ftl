# The "New" dialog, and the screens of groups. Model-translated.

side-new = Neu
side-new-search = Kontakte suchen oder Einladung einfügen
side-new-contact-hint = Teile deine Einladung oder gib eine ein
side-new-contacts = Kontakte
group-on = An
group-invite = Einladen
group-edit-title = Gruppe bearbeiten
group-chip-remove = { $name } abwählen
group-link-create = Link erstellen
group-join-seen = Mitglieder sehen deinen Namen und deine Relays.
group-join-address = Betreibt eines ein Relay, kann dieses deine IP-Adresse sehen.
group-mentioned = erwähnt dich
group-preview-author = { $name }:
group-delete-everyone-means = „Für alle löschen“ hinterlässt hier einen Vermerk und bittet das torTalk jedes Mitglieds, dasselbe zu tun. Das lässt sich nicht rückgängig machen.

group-member-requests = Kontaktanfragen von Gruppenmitgliedern
group-member-requests-means = Mitglieder deiner Gruppen können dir Kontaktanfragen senden.
group-storage = Speicherlimit für eine Gruppe, in MiB
group-storage-total = Speicherlimit für alle Gruppen, in MiB
group-storage-means = Ist das Limit erreicht, werden keine neuen Nachrichten angenommen.
