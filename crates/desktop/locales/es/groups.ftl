# The "New" dialog, and the screens of groups. Model-translated.

side-new = Nuevo
side-new-search = Busca contactos o pega una invitación
side-new-contact-hint = Comparte tu invitación o introduce la suya
side-new-contacts = Contactos
group-on = Activado
group-invite = Invitar
group-edit-title = Editar grupo
group-chip-remove = Quitar a { $name } de la selección
group-link-create = Crear enlace
group-join-seen = Los miembros verán tu nombre y tus relés.
group-join-address = Si uno gestiona un relé, este puede ver tu dirección IP.
group-mentioned = te menciona
group-preview-author = { $name }:
group-delete-everyone-means = «Eliminar para todos» deja aquí una marca y pide lo mismo al torTalk de cada miembro. No se puede deshacer.

group-member-requests = Solicitudes de contacto de miembros de grupos
group-member-requests-means = Los miembros de tus grupos pueden enviarte solicitudes de contacto.
group-storage = Límite de almacenamiento por grupo, en MiB
group-storage-total = Límite de almacenamiento de todos los grupos, en MiB
group-storage-means = Al alcanzar el límite, no se aceptan mensajes nuevos.
