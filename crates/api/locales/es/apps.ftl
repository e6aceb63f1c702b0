# The texts that the desktop app and the web app share.

## Common

today = Hoy
yesterday = Ayer
day-and-time = { $day } { $time }
back = Atrás
close = Cerrar
cancel = Cancelar
search = Buscar
settings = Ajustes
title-unread = ({ $count }) torTalk
notify-new = Mensaje nuevo
notify-hello = Nueva solicitud de contacto
machine-sheet-file = Hoja de recuperación de torTalk
machine-no-camera = No hay cámara: abre una imagen o pega la invitación
machine-camera-busy = Otro programa está usando la cámara. Ciérralo e inténtalo de nuevo.
machine-camera-denied = torTalk no tiene permiso para usar la cámara.
machine-export-file = Chat de torTalk

## The chat list

side-add = Añadir contacto
side-somebody = Persona desconocida
side-says-hello = Solicitud de contacto
side-draft = Borrador:
side-nothing-yet = Aún no hay mensajes
side-not-accepted = Solicitud pendiente
side-unread = { $count ->
    [one] { $count } mensaje sin leer
   *[other] { $count } mensajes sin leer
}
side-muted = en silencio
side-here = con conexión
side-verified = verificado
side-nearby = Cerca
side-say-hello = Saludar
side-nobody-near = No hay nadie más cerca
side-hidden = Tu visibilidad está en «Nadie», así que no se muestran personas cercanas.
side-contacts-only = Solo tus contactos pueden verte, así que no se muestran otras personas cercanas.
side-people = Personas
side-messages = Mensajes
side-searching = Buscando en tus mensajes
side-nothing-found = No se encontraron mensajes
side-mute = Silenciar
side-unmute = Dejar de silenciar
side-block = Bloquear…
side-safety-details = Detalles
side-elsewhere = Este perfil también está en uso en otro equipo. Cada mensaje llega solo a uno de los dos: cierra torTalk en uno. Deja el que quede en marcha hasta que desaparezca este aviso. Si ese equipo no es tuyo, elige «Me han robado la clave» en los ajustes.
side-elsewhere-before = Este perfil se usó en otro equipo o se restauró de una copia antigua. Úsalo en un solo equipo: cada mensaje llega solo a uno.
side-code-created = Tu código de recuperación está listo. Las copias anteriores no lo aceptan, así que haz otra copia de seguridad.

## Conversations

talk-rename = Cambiar nombre
talk-unblock = Desbloquear
talk-remove = Quitar de los contactos…
talk-missing = { $count ->
    [one] Falta por llegar { $count } mensaje anterior a este
   *[other] Faltan por llegar { $count } mensajes anteriores a este
}
talk-asked-them = Solicitud de contacto para { $name }
talk-asked-me = { $name } te envió una solicitud de contacto
talk-you = Tú
talk-nothing = Aún no hay mensajes con { $name }
talk-nothing-accepted = { $name } aún no ha aceptado tu solicitud. Tus mensajes se enviarán cuando lo haga.
talk-down = { $count ->
    [0] Ir al mensaje más nuevo
    [one] { $count } mensaje nuevo abajo
   *[other] { $count } mensajes nuevos abajo
}
talk-write-to = Mensaje para { $name }
talk-send = Enviar
talk-emoji = Emoji
talk-where = Detalles de entrega
talk-stop = Cancelar envío
talk-stop-late = Las copias que ya salieron aún pueden llegar.
talk-again = Enviar de nuevo
talk-again-timer = El temporizador ha cambiado. El mensaje nuevo desaparecerá más tarde, o no desaparecerá.
talk-forget = Eliminar
talk-copy = Copiar
talk-link = ¿Abrir este enlace?
talk-link-host = Lleva a { $host }
talk-link-open-net = Tu navegador lo abre por internet, sin la protección de torTalk.
talk-link-open = Abrir en el navegador
talk-link-copy = Copiar enlace
talk-empty = Aún no hay contactos
talk-late = Enviado: { $written }; recibido: { $came }

## Profiles and contacts

people-start-title = ¿Cómo te llamas?
people-start-name = Tu nombre
people-start-go = Empezar
people-start-busy = Empezando…
people-start-empty = Escribe un nombre para que los demás sepan quién eres.
people-name-long = Este nombre es demasiado largo. Acórtalo un poco.
people-lock-title = Introduce tu contraseña
people-lock-field = Contraseña
people-lock-go = Desbloquear
people-lock-busy = Desbloqueando…
people-lock-wrong = Contraseña incorrecta. Comprueba Bloq Mayús e inténtalo de nuevo.
people-opening = Abriendo…
people-broken-title = No se pudo iniciar torTalk
people-broken-again = Probar otra vez
people-add-title = Añadir contacto
people-add-mine = Tu invitación
people-add-theirs = Introducir invitación
people-code-name = Tu invitación como código QR
people-code-wait = Cargando…
people-code-copy = Copiar invitación
people-code-copied = Copiada
people-add-invite = Su invitación
people-add-camera = Escanear código QR
people-add-camera-stop = Apagar la cámara
people-add-camera-name = Vista previa de la cámara
people-add-camera-text = Pon su código QR delante de la cámara.
people-add-picture = Abrir una imagen
people-add-reading = Leyendo la imagen…
people-add-nothing = En esta imagen no hay ninguna invitación. Usa una en la que se vea nítido todo el código QR, con su borde blanco.
people-add-found-mine = Esta es tu propia invitación. Envíala a otros y pega aquí la que te envíen.
people-add-found-friend = Esta invitación es de { $name }, que ya es tu contacto.
people-add-found-added = Esta invitación es de { $name }, a quien ya has añadido.
people-add-found-blocked = Has bloqueado a la persona de esta invitación. Si la añades, sus mensajes volverán a llegarte.
people-add-name-hint = Apodo (opcional)
people-add-words-hint = Mensaje (opcional)
people-add-learn = Sabrá tu nombre y cómo llegar a ti.
people-add-go = Saludar
people-dropped-invite = Invitación encontrada
people-invite-none = En este texto no hay ninguna invitación. Las invitaciones empiezan por «mesh:».
people-invite-typo = Hay una errata en esta invitación. Cópiala otra vez, entera.
people-invite-made-wrongly = Esta invitación no es válida. Pide una nueva.
people-request-head = Solicitud de contacto
people-request-title = «{ $name }» quiere añadirte como contacto
people-request-title-nameless = Alguien sin nombre quiere añadirte como contacto
people-digits = Su ID de torTalk empieza por { $digits }
people-request-accept = Aceptar
people-request-ignore = Ignorar
people-request-block = Bloquear
people-request-learn = No sabrá si has visto esto hasta que aceptes. Entonces sabrá cómo llegar a ti y podrá escribirte.
people-request-gone = Esta solicitud ya no está disponible
people-request-blocked = Persona bloqueada
people-hello-title = «{ $name }» está cerca
people-hello-title-nameless = Alguien sin nombre está cerca
people-hello-learn = Sabrá tu nombre y cómo llegar a ti, y decidirá si acepta.
people-verify-title = Verificar número de seguridad con { $name }
people-verify-text = Comparen estos números en persona o por llamada. Ambos deberían ver los mismos.
people-verify-same = Coinciden
people-verify-differ = No coinciden
people-verify-done = Ya has verificado este número de seguridad.
people-differ-title = Comprueben los números otra vez
people-differ-text = Lo más probable es que alguien haya leído mal.
people-differ-then = ¿Siguen siendo distintos? Entonces uno de los dos tiene la invitación de otra persona. No escribas nada que solo deba saber { $name }.
people-differ-do = Bloquea este contacto. Luego vuelvan a añadirse, cada cual desde la pantalla del otro.
people-differ-block = Bloquear este contacto
people-rename-title = Cambiar el nombre de { $name }
people-rename-text = Este nombre solo lo ves tú.
people-rename-field = Nombre
people-rename-go = Cambiar nombre
people-remove-title = ¿Quitar a { $name }?
people-remove-talk = No podrán escribirse a menos que vuelvas a añadir a { $name }. Puede enviarte una nueva solicitud de contacto.
people-remove-waiting = Los mensajes sin entregar se cancelan. Los que ya tenga un relé o un contacto aún pueden llegar. Las eliminaciones para todos se siguen enviando, así que puede verte en línea.
people-remove-kept = Los mensajes se quedan en los dos dispositivos. Si vuelves a añadir a { $name }, estarán aquí. No reaparece aquí si mientras tanto cambia su clave.
people-remove-go = Quitar a { $name }
people-block-title = ¿Bloquear a { $name }?
people-block-in = Nada de lo que escriba { $name } te llegará, y no podrás escribir a { $name }.
people-block-told = No se le notificará, pero puede notar que sus mensajes no se entregan.
people-block-kept = Tus mensajes se quedan. Puedes desbloquear a { $name } cuando quieras; lo que escriba hasta entonces aún puede llegar.
people-block-go = Bloquear a { $name }
people-sheet-title = Tu hoja de recuperación
people-sheet-pending = Nada cambia hasta que confirmes.
people-sheet-confirm = La he guardado bien
contact-title = Datos del contacto
contact-open-chat = Abrir chat
contact-safety-number = Número de seguridad
contact-verified = Verificado
contact-unverified = Sin verificar

## Message actions

chat-reply = Responder
chat-react = Reaccionar
chat-react-more = Más emojis
chat-edit = Editar
chat-forward = Reenviar
chat-select = Seleccionar
chat-more = Acciones del mensaje
chat-delete-me = Eliminar para mí
chat-delete-everyone = Eliminar para todos
chat-selected = Seleccionados: { $count }
chat-select-end = Cancelar la selección
chat-editing = Editar mensaje
chat-edit-save = Enviar la edición
chat-edit-cancel = Cancelar la edición
chat-replying = Respondiendo a { $name }
chat-replying-self = Respondiendo a tu mensaje
chat-reply-cancel = Cancelar la respuesta
chat-quote = Cita: { $quote }
chat-quote-missing = Mensaje original no disponible
chat-edited = Editado · { $time }
chat-reacted = { $name } reaccionó con { $emoji }
chat-reacted-you = Reaccionaste con { $emoji }
chat-forward-title = { $count ->
    [one] Reenviar mensaje
   *[other] Reenviar { $count } mensajes
}
chat-forward-search = Buscar contactos
chat-forward-nobody = Elige al menos un chat.
chat-forward-to = Para: { $names }
chat-forward-go = Reenviar
chat-forward-unchanged = Los archivos se reenvían sin cambios, con los datos de ubicación que tengan.
chat-forwarded = Reenviado a { $names }
chat-delete-title = { $count ->
    [one] ¿Eliminar este mensaje?
   *[other] ¿Eliminar { $count } mensajes?
}
chat-delete-everyone-means = «Eliminar para todos» deja aquí un aviso y pide al torTalk de { $name } que haga lo mismo. No se puede deshacer.
chat-delete-copies = Los destinatarios y las copias de seguridad pueden conservar copias.
chat-timer = Mensajes temporales
chat-timer-means = Los mensajes nuevos se eliminan en ambos lados tras este tiempo. Empieza con la entrega para quien envía y con la lectura para quien recibe, que aun así puede guardar una copia.
chat-timer-means-notes = Las notas nuevas se eliminan tras este tiempo.
chat-timer-off = Desactivado
chat-timer-current = Mensajes temporales: { $time }
chat-seconds = { $count ->
    [one] { $count } segundo
   *[other] { $count } segundos
}
chat-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
}
chat-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
}
chat-days = { $count ->
    [one] { $count } día
   *[other] { $count } días
}
chat-weeks = { $count ->
    [one] { $count } semana
   *[other] { $count } semanas
}
chat-pin = Fijar chat
chat-unpin = Desfijar chat
chat-pinned = fijado
chat-archive = Archivar chat
chat-unarchive = Desarchivar chat
chat-archived = Archivados ({ $count })
chat-clear-menu = Vaciar chat…
chat-clear-title = ¿Vaciar el chat «{ $name }»?
chat-clear-kept = No se elimina nada en el dispositivo de { $name } ni en tus copias de seguridad.
chat-clear-go = Vaciar chat
chat-delete-menu = Eliminar chat…
chat-delete-chat-title = ¿Eliminar el chat «{ $name }»?
chat-delete-chat-means = El contacto se conserva. Busca su nombre para volver a escribirle.
chat-erased-here = Sus mensajes se borran de este dispositivo para siempre.
chat-kept-by-contact = { $name } conserva sus copias.
chat-kept-by-members = Los demás miembros conservan sus copias.
chat-stays-member = Sigues en el grupo y recibes los mensajes nuevos.
chat-group-forgotten = Ya no eres miembro, así que también se olvida el grupo.
chat-kept-in-backups = Tus copias de seguridad y los archivos que guardaste se conservan.
chat-delete-chat-go = Eliminar chat
chat-export-menu = Exportar chat…
chat-export-title = Exportar chat
chat-export-html = Página web (HTML)
chat-export-text = Texto sin formato
chat-export-json = Datos (JSON)
chat-export-plain = El archivo no está cifrado. Quien lo tenga puede leer el chat.
chat-export-timed = Los mensajes temporales se omiten.
chat-export-go = Guardar…
chat-note-to-self = Notas personales
chat-notes-empty = Las notas que escribas aquí se guardan en tu perfil y no se envían a nadie.
chat-notes-write = Escribe una nota

## Reconnecting

people-add-reconnect = Volver a conectar
people-add-reconnect-text = Úsalo si los mensajes ya no llegan. Si hace falta, envía una nueva solicitud de contacto con esta invitación.
people-add-reconnect-pending = Tu solicitud aún no se ha aceptado. El botón guarda esta invitación. Para asegurarte de que también envía una solicitud nueva, escribe un mensaje.

## Settings

settings-save = Guardar
settings-name = Tu nombre
settings-name-means = Lo ven las personas nuevas. Tus contactos conservan el que guardaron.
settings-invite = Reemplazar tu invitación
settings-invite-means = Úsalo si tu invitación ha llegado a quien no debía.
settings-invite-old = Las solicitudes de contacto que usen una invitación anterior ya no te llegarán por un relé. Esto incluye los códigos QR impresos y no se puede deshacer.
settings-invite-contacts = Tus contactos y chats no cambian.
settings-invite-nearby = Las personas de tu red local aún pueden enviarte una solicitud mientras seas visible para todos.
settings-invite-go = Reemplazar
settings-visible = Quién puede verme cerca
settings-visible-everyone = Todos
settings-visible-contacts = Contactos
settings-visible-nobody = Nadie
settings-read = Confirmaciones de lectura
settings-read-on = Tus contactos ven cuándo has leído sus mensajes.
settings-read-off = Tus contactos ven que un mensaje llegó, pero no que lo leíste.
settings-blocked = Usuarios bloqueados
settings-unblock = Desbloquear
settings-language = Idioma
settings-language-system = Del sistema
settings-notifications = Notificaciones
settings-passphrase = Contraseña
settings-passphrase-new = Contraseña nueva
settings-passphrase-again = Confirmar contraseña
settings-passphrase-differs = Las contraseñas no coinciden
settings-passphrase-lost = Si la olvidas, nadie podrá volver a abrir tus chats.
settings-passphrase-set-now = Poner contraseña
settings-passphrase-change-now = Cambiar contraseña
settings-passphrase-remove = Quitar contraseña
settings-passphrase-saved = Tu nueva contraseña está definida. Las copias existentes se siguen abriendo como antes.
settings-passphrase-removed = Se ha quitado tu contraseña.
settings-lock-now = Bloquear ahora
settings-lock-means = No se envía ni se recibe nada hasta que desbloquees.
settings-lock-discarded = Al bloquear se descartó una edición o unos adjuntos que no habías enviado.
settings-recovery = Código de recuperación
settings-recovery-earlier = Si restauraste una copia anterior a tu hoja de recuperación, conserva esa hoja: tus contactos actuales solo aceptan su código.
settings-recovery-make = Crear
settings-recovery-another = Reemplazar…
settings-recovery-another-means = Los contactos que conocen tu primer código no aceptarán uno nuevo: solo servirá para los que añadas a partir de ahora. Reemplázalo solo si has perdido la hoja de recuperación.
settings-recovery-another-now = Crear código nuevo
settings-recovery-code = Código de recuperación
settings-recovery-address = Tu invitación
settings-recovery-wrong = Compara todo el código con tu hoja de recuperación
settings-stolen = Me han robado la clave
settings-lost = He perdido otro dispositivo
settings-lost-text = Introduce los datos de la hoja de recuperación del dispositivo perdido. Después vuelve a añadir a tus contactos, por invitación o estando cerca.
settings-lost-address = Invitación de la hoja (mesh:…)
settings-lost-now = Recuperar identidad
settings-relays = Relés
settings-relays-none = Los relés guardan los mensajes hasta que el destinatario se conecta. No has añadido ninguno.
settings-relays-means = Los relés guardan los mensajes hasta que el destinatario se conecta. { $count ->
    [0] Ninguno está conectado.
    [one] { $count } está conectado.
   *[other] { $count } están conectados.
}
settings-relays-most = Cuatro relés es el máximo.
settings-relay-address = Dirección del relé
settings-relay-wrong = Introduce una dirección como https://relay.example:8443
settings-relay-twice = Ya tienes este relé
settings-relay-add = Añadir
settings-relay-remove = Quitar { $url }
settings-relay-remove-means = Dejarás de recibir mensajes a través de este relé. Las invitaciones que ya compartiste pueden dejar de funcionar.
settings-relay-remove-now = Quitar relé
settings-relay-adopted = { $how }. Llegó con una invitación o un enlace.
settings-relay-of-groups = Solo para { $title }. Deja de usarse cuando salgas.
settings-relay-keep = Hacerlo mi relé
settings-relay-contact = Operador: { $text }
settings-relay-terms = Condiciones: { $text }
settings-version = Versión { $version }
settings-help = Ayuda
settings-help-means = Lee el manual en el navegador (en inglés)
settings-credits = Licencias
settings-erase = Eliminarlo todo
settings-erase-title = ¿Eliminarlo todo?
settings-erase-contacts = No se avisa a tus contactos, que conservan sus copias de los chats. Los mensajes no entregados no se envían. Los que ya tenga un relé o un contacto aún pueden llegar.

## Errors

error-with-detail = { $summary } Detalles: { $detail }
error-unexpected = Se ha producido un error.
error-not-a-contact = Esta persona no está en tus contactos.
error-blocked = Este contacto está bloqueado o ha revocado su clave.
error-text-too-long = Este mensaje es demasiado largo.
error-text-empty = Este mensaje está vacío.
error-name = No se puede usar este nombre.
error-card-outdated = Ya tienes datos más recientes de este contacto.
error-no-message = Este mensaje ya no existe.
error-unreachable = No hubo respuesta de esta dirección.
error-offline = torTalk se está ejecutando sin acceso a la red.
error-no-network = No se puede usar esta red.
error-database = No se pudieron leer o guardar los mensajes. Comprueba que el disco admita escritura y no esté lleno.
error-profile-file = No se pudo leer o escribir un archivo o una carpeta de este perfil.
error-settings-save = No se pudieron guardar los ajustes.
error-setting = No se puede aplicar este ajuste.
error-stopping = torTalk se está cerrando.
error-busy = Hay demasiados programas conectados a torTalk. Cierra uno e inténtalo de nuevo.
error-recovery-itself = Este perfil ya tiene esa identidad. Si lo restauraste de una copia y alguien puede tener el dispositivo perdido, elige «Me han robado la clave».
error-recovery-taken = Este perfil ya ha recuperado otra identidad. Crea un perfil nuevo para esta.
error-not-allowed = No es posible con este mensaje. Un mensaje se puede editar o eliminar para todos durante 7 días.
error-unsupported = No consta que el torTalk del contacto lo admita. Si los mensajes temporales están activados, desactívalos para enviar.

## Backups

backup-title = Copia de seguridad
backup-means = Guarda tu identidad, contactos, mensajes, archivos y ajustes en un solo archivo cifrado.
backup-begin = Crear copia…
backup-passphrase = Contraseña de la copia
backup-now = Guardar copia
backup-writing = Escribiendo la copia…
backup-restoring = Restaurando…
backup-restore = Restaurar una copia de seguridad
backup-restore-now = Restaurar
backup-restore-anyway = Restaurar de todos modos
backup-restored = Tu copia se ha restaurado. torTalk pide a tus contactos que reenvíen los mensajes posteriores entregados en los últimos 7 días que no hayan eliminado.
backup-restored-undone = Tus propios mensajes privados posteriores no se restauran. Los cambios posteriores se han deshecho, incluidos los bloqueos y una invitación reemplazada.
backup-wrong-passphrase = Esta no es la contraseña de esta copia.
backup-not-one = Este archivo no es una copia de seguridad de torTalk.
backup-newer = Esta copia necesita una versión más reciente de torTalk. Actualiza torTalk.
backup-truncated = Esta copia está incompleta. Vuelve a copiar el archivo o usa otra copia.
backup-damaged = Esta copia está dañada. Vuelve a copiar el archivo o usa otra copia.
backup-failed = La copia o restauración ha fallado. No ha cambiado nada.
backup-review = Estos no habían llegado cuando se hizo la copia. Se envían los elegidos y se cancelan los demás.
backup-restored-timers = Los temporizadores de los mensajes son los de la copia hasta que se alcance al contacto. Conviene revisarlos antes de escribir.
backup-lacks-files = En esta copia faltan archivos o están dañados.
backup-saved-with-losses = La copia se guardó, pero sin los archivos perdidos o dañados. Conviene conservar las copias anteriores.

## Files

files-picture = Imagen
files-voice = Mensaje de voz
files-attach = Adjuntar archivos
files-caption = Añade un comentario
files-preparing = Preparando el envío: { $count }
files-detach = Quitar { $file }
files-as-file = Enviar como archivo
files-as-file-off = Las imágenes grandes se reducen. Se eliminan la ubicación y otros metadatos.
files-as-file-mixed = Se envían con sus metadatos, salvo la ubicación que se encuentre: { $count } de los archivos, empezando por { $file }. Las demás imágenes se reducen si son grandes y pierden sus metadatos.
files-as-file-on = Los originales se envían con sus metadatos, que pueden incluir dónde se tomaron.
files-too-large = { $file } supera el límite de { $limit }.
files-record = Grabar un mensaje de voz
files-recording = Grabando { $time }
files-record-discard = Descartar la grabación
files-record-stop = Detener la grabación
files-record-send = Enviar la grabación
files-play = Reproducir
files-pause-voice = Pausar la reproducción
files-position = Posición: { $done } de { $total }
files-progress = { $done } de { $total }
files-download = Descargar
files-pause = Pausar la transferencia
files-resume = Reanudar la transferencia
files-retry = Reintentar la transferencia
files-cancel = Cancelar la transferencia
files-save = Guardar en Descargas
files-remove = Eliminar del dispositivo
files-remove-go = Eliminar
files-remove-all = Eliminar todos
files-remove-title = ¿Eliminar este archivo de este dispositivo?
files-remove-all-title = ¿Eliminar los archivos de este chat de este dispositivo?
files-remove-keeps = Se conservan los mensajes, las vistas previas, los archivos pequeños y las copias que guardaste.
files-remove-loses = Se cancelan las transferencias sin terminar. Quizá no puedas volver a descargar un archivo eliminado.
files-view = Ver la imagen
files-preview = Vista previa de una imagen
files-viewer = Visor de imágenes
files-undecodable = No se puede mostrar esta imagen
files-previous = Imagen anterior
files-next = Imagen siguiente
files-auto-download = Descargar automáticamente
files-auto-download-means = De contactos y grupos: hasta 16 MiB para imágenes y en la red local, 1 MiB en los demás casos y 128 MiB para reenviar a un miembro.
files-storage = Almacenamiento
files-storage-means = Consulta y elimina los archivos de tus chats.
files-storage-total = Los archivos ocupan { $size }
files-storage-about = No se cuentan las copias que guardaste en otro lugar.
files-storage-line = { $size } · Archivos que ocupan espacio: { $count }
files-error-file = Hubo un problema con un archivo.
files-error-no-file = Este archivo no está en este dispositivo, o se ha movido o modificado.
files-error-too-large = El archivo es demasiado grande.
files-error-picture = No se pudo convertir una imagen. Quítala o elige «Enviar como archivo».
files-error-no-microphone = No se encontró ningún micrófono.
files-error-nothing-recorded = No se grabó nada.
files-error-timer = La duración de los mensajes temporales ha cambiado, así que el resto no se ha enviado. Compruébala y vuelve a enviarlo.
files-error-location = Este archivo puede contener datos de ubicación que no se pueden quitar. Con «Enviar como archivo» se envía de todos modos.
files-folder-unchanged = Los archivos de una carpeta conservan sus metadatos, como el lugar de una foto.
files-hidden-left = Se omiten los archivos ocultos, como { $file }. Incluirlos
files-hidden-sent = Se incluyen los archivos ocultos, como { $file }. Omitirlos
files-stop-voice = Detener la reproducción
files-voice-speed = Velocidad: { $speed }
files-open = Abrir
files-open-refused = torTalk no abre este archivo, porque su contenido no es un tipo conocido de documento, imagen, audio o vídeo. Guárdalo solo si confías en quien lo envió.
files-save-all = Guardar todo
files-tile = { $file }, { $number } de { $count }
files-media = Multimedia, archivos y enlaces
files-media-pictures = Multimedia
files-media-files = Archivos
files-media-links = Enlaces
files-media-empty = No hay en este chat
files-show-in-chat = Mostrar en el chat
files-jump-date = Ir a una fecha
files-edit = Recortar o tapar
files-edit-cover = Tapar
files-edit-cover-means = Pinta encima de lo que no debe enviarse.
files-edit-crop = Recortar
files-edit-crop-means = Arrastra sobre la parte que se conserva.
files-edit-brush = Cambiar el tamaño del pincel
files-edit-undo = Deshacer
files-edit-done = Listo
files-avatar-choose = Elegir una imagen
files-avatar-own = Solo la reciben tus contactos, sin metadatos.
files-avatar-group = Solo la reciben los miembros, sin metadatos.
files-avatar-remove = Quitar la imagen

## Phones

phones-not-built = La aplicación web no está instalada. Instala un paquete de torTalk o ejecuta «cargo xtask web --install» en el código fuente.
contact-web = Usa una página web
contact-web-means = Los mensajes solo llegan mientras está abierta, y quien la sirve podría servir una falsa que los lea.

## Without internet

offgrid-carry = Llevar mensajes de todos
offgrid-carry-means = Intercambia mensajes cifrados con desconocidos cercanos que lo tengan activado, para que los tuyos y los suyos sigan viajando. El destinatario también lo necesita. Quienes los llevan no pueden leerlos, y los mensajes no nombran a nadie. En tu red se puede saber que llevas mensajes. Ocupa hasta 70 MiB y algo de cálculo por cada mensaje que envías.
offgrid-carry-status = Guardados: { $count } ({ $size }). Portadores cerca: { $nearby }.
offgrid-carry-invisible = No se intercambia nada mientras no seas visible para nadie.
offgrid-neighbours = Enviar a través de vecinos
offgrid-neighbours-means = Los textos, las confirmaciones y los mensajes de grupo llegan a los relés a través de un vecino que comparte su internet. Los archivos grandes y las solicitudes de personas nuevas, no.
offgrid-neighbours-seen = Los portadores y ese vecino ven qué relé usas y el tamaño de cada mensaje. No pueden leerlo.
offgrid-also-carries = Esto también activa «Llevar mensajes de todos».
offgrid-neighbours-idle = Ahora no se usa. Empieza cuando no se puede llegar a un relé.
offgrid-neighbours-unanswered = Aún no hay respuesta a través de los vecinos.
offgrid-neighbours-answered = Han llegado respuestas a través de los vecinos en los últimos tres días.
offgrid-neighbours-waiting = Mensajes y confirmaciones que esperan el acuse de un relé: { $count }
offgrid-neighbours-no-relay = No tienes relé, así que las respuestas no pueden llegarte por esta vía.
offgrid-neighbours-old-relay = Tu relé { $url } es demasiado antiguo para esto. Pide a su operador que lo actualice.
offgrid-stop-you = Tú
offgrid-stop-neighbours = Vecinos
offgrid-stop-uplink = Internet compartido
offgrid-stop-relay = Relé

## Routes

routes-last-relay = Este es tu último relé. Quienes están lejos solo podrán escribirte mediante contactos en común, o por Tor mientras ambos estén en línea.
routes-crowded = Esta red está llena y pueden faltar personas. Sus invitaciones siguen funcionando.

devices-title = Dispositivos
devices-means = Usa los mismos chats en tu teléfono y en tus otros ordenadores.
devices-linked-means = Tu dispositivo principal guarda tu clave y vincula otros dispositivos.
devices-this = Este dispositivo
devices-synced = Última sincronización: { $time }
devices-never-synced = Aún sin sincronizar
devices-waiting = Cambios en espera: { $count }
devices-unlink = Desvincular
devices-unlink-title = ¿Desvincular «{ $name }»?
devices-unlink-this-title = ¿Desvincular este dispositivo?
devices-unlink-stops = Dejará de recibir tus mensajes y de escribir en tu nombre cuando tus contactos se enteren.
devices-unlink-unsynced = Los mensajes y contactos que haya añadido desde su última sincronización nunca llegarán a este dispositivo. Vuelve a añadir aquí a esas personas, o seguirán escribiéndole.
devices-unlink-unsent = Se pierden los cambios que aún no han salido de este dispositivo.
devices-unlink-no-wipe = No se borra nada en él: no hay borrado remoto. Quien lo tenga puede leer lo que ya contiene.
devices-unlink-this-keeps = Sus chats se pueden leer hasta que los borres.
devices-unlink-number = Tus números de seguridad no cambian.
devices-erase = Borrar este dispositivo…
devices-link = Vincular un dispositivo
devices-passphrase = Introduce tu contraseña para vincular un dispositivo.
devices-continue = Continuar
devices-code = Código QR para vincular un dispositivo
devices-code-phone = En un teléfono, escanea este código.
devices-code-computer = En un ordenador, elige «Vincular a mi dispositivo principal» en el primer inicio y pega el código.
devices-code-secret = Úsalo solo en un dispositivo tuyo.
devices-code-left = Válido durante { $time }
devices-code-copy = Copiar código
devices-code-ended = Este código ya no funciona.
devices-code-new = Mostrar otro código
devices-digits-title = Introduce los seis dígitos
devices-digits-asking = Solicita la vinculación: { $name }
devices-digits-warning = Ese dispositivo leerá todos tus chats y escribirá en tu nombre. Introduce solo dígitos que veas en un dispositivo tuyo, nunca los que alguien te envíe o te diga.
devices-digits = Seis dígitos
devices-digits-tries = Intentos restantes: { $count }
devices-replace = Sustituir «{ $name }», que quedará desvinculado
devices-confirm = Vincular
devices-finishing = Esperando a que termine el nuevo dispositivo. Mantén torTalk abierto en ambos.
devices-done-title = «{ $name }» está vinculado
devices-done = Se le están copiando tus contactos, grupos y mensajes recientes. Por ahora, mantén torTalk abierto en ambos.
devices-ok = Listo
devices-join = Vincular a mi dispositivo principal
devices-join-text = En tu dispositivo principal, abre Ajustes, luego Dispositivos, y elige «Vincular un dispositivo».
devices-join-paste = Pega el código de vinculación
devices-join-name = Nombre de este dispositivo
devices-join-digits = Introduce estos dígitos en tu dispositivo principal
devices-join-waiting = Esperando a tu dispositivo principal…
devices-join-again = Empezar de nuevo
devices-not-invite = Este es un código para vincular un dispositivo, no una invitación. Solo funciona en un dispositivo nuevo, en «Vincular a mi dispositivo principal».
devices-group-waits = Tu dispositivo principal creará el grupo. Después aparecerá aquí.
devices-restore-title = ¿Sigues usando el dispositivo que hizo la copia?
devices-restore-text = Un perfil restaurado no debe funcionar en dos dispositivos: a cada uno le faltarían mensajes. Los dispositivos vinculados lo reciben todo.
devices-restore-link = Sí, vincular este dispositivo a él
devices-restore-go = No, restaurar la copia
devices-deletes-on-all = Esto elimina en todos tus dispositivos y no se puede deshacer.
devices-backup-means = Guarda los mensajes y archivos de este dispositivo para leerlos. Solo una copia de tu dispositivo principal contiene tu clave.

## Calls
call-start = Llamar
call-answer = Contestar
call-decline = Rechazar
call-end = Colgar
call-mute = Silenciar
call-unmute = Activar
call-back = Devolver llamada
call-again = Volver a llamar
call-microphone = Micrófono
call-speaker = Altavoz
call-default-device = Predeterminado del sistema
