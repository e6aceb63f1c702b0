# model-translated

people-start-welcome = Te damos la bienvenida a torTalk
people-start-what = Una mensajería privada con cifrado de extremo a extremo, para gente cerca y lejos.
people-start-text = Sin cuenta, sin número de teléfono y sin necesidad de internet.
people-name-unseen = En este nombre hay un carácter que no se ve. Escríbelo de nuevo.

people-choose-title = Elige un perfil
people-choose-text = En este equipo hay varios perfiles.

people-lock-text = Desbloquea tus mensajes en este equipo.
people-lock-profile = Perfil: { $name }
people-lock-elsewhere = Otro programa tiene abierto este perfil. Hasta que se cierre, tus mensajes se pueden leer sin la contraseña.
people-lock-node-stopped = El programa que ejecutaba este perfil se ha detenido, así que torTalk necesita la contraseña para continuar.
people-lock-show = Mostrar la contraseña
people-lock-hide = Ocultar la contraseña
people-lock-forgot = He olvidado mi contraseña
people-locking = Bloqueando…

people-damaged-title = Tu base de datos está dañada
people-damaged-text = El archivo con tus contactos y mensajes es en parte ilegible o falta. Si lo moviste, devuélvelo y vuelve a intentarlo. Tu clave de identidad está intacta.
people-damaged-contacts = Contactos: { $saved } recuperables, { $lost } perdidos
people-damaged-messages = Mensajes: { $saved } recuperables, { $lost } perdidos
people-damaged-unknown = un número desconocido
people-damaged-after = También pueden perderse adjuntos, solicitudes de contacto y ajustes de chat, como los temporizadores. Tras la reparación, torTalk pide a los contactos recuperados que reenvíen los mensajes perdidos de los últimos 7 días, salvo los anteriores a uno eliminado. Un archivo dañado se conserva junto al nuevo.
people-damaged-add = El chat de un contacto perdido queda oculto hasta que vuelvas a añadirlo. torTalk también olvida si estaba bloqueado o si su clave estaba revocada.
people-damaged-go = Reparar y continuar
people-damaged-busy = Reparando…
people-repaired = Tu base de datos se ha reparado.
people-repaired-aside = Eliminar un mensaje no lo quita de la copia dañada. Cuando compruebes que no falta nada, elimina de la carpeta del perfil los archivos con «.damaged» en el nombre.

people-broken-port = Usar un puerto automático
people-broken-copy = Copiar detalles del error
people-broken-folder = Abrir carpeta del perfil

people-add-share = Comparte tu invitación
people-add-enter = Introduce su invitación
people-add-paste = Pega una invitación o un enlace de grupo
people-add-ask = ¿Añadir a esta persona?
people-add-ask-named = ¿Añadir a { $name }?
people-add-unusable = No puedes usar esta invitación
people-add-name-offer = Ponerle un apodo
people-add-turn-round = Compartir tu invitación en su lugar
people-invite-copied = Se copió tu invitación.
people-code-more = Más formas de compartir
people-code-copy-plain = Copiar sin enlace web
people-code-replace = Reemplazar invitación…
people-code-larger = Ver el código QR más grande
people-code-copy-picture = Copiar imagen
people-code-as-picture = Copiar como imagen
people-code-save = Guardar imagen…
people-code-print = Imprimir
people-code-on-paper = Imprimir…
people-add-offered = Usar la invitación recién abierta
people-add-camera-wait = Encendiendo la cámara…
people-add-clipboard = Pegar imagen
people-add-drop-hint = O suelta aquí una imagen de su código QR.
people-add-found-local = Esta invitación no indica ningún relé: tu solicitud solo llega en la misma red, con personas que llevan mensajes o en una memoria USB.
people-add-found-near = Es una invitación corta: solo sirve mientras esa persona esté cerca.
people-add-name = Apodo
people-add-words = Mensaje
people-add-words-long = El mensaje es demasiado largo para una solicitud de contacto. Envía el resto cuando la acepte.
people-add-relay = No tienes relé, así que torTalk intentará recibir los mensajes por el de esta invitación. Con Seguridad desactivada, verá tu dirección IP. Todos tus contactos lo usarán.
people-add-relay-onion = El relé de esta invitación solo es accesible por Tor. Si no tienes ninguno, torTalk puede usarlo como tuyo.
people-near-text = Cerca, sin necesidad de invitación
people-dropped-friend = { $name }, ya es tu contacto
people-dropped-mine = Tu propia invitación
people-dropped-blocked = Alguien a quien has bloqueado
people-dropped-nothing = Sin invitación
people-drop = Suelta aquí la imagen de un código QR

people-invite-cut = Falta el final de esta invitación. Cópiala otra vez, entera.
people-invite-behind = Hay algo más detrás de esta invitación. Copia solo la invitación.
people-invite-several = En este texto hay dos invitaciones distintas. Copia solo la que quieras.
people-invite-newer = Esta invitación es de un torTalk más nuevo. Actualiza el tuyo para usarla.

people-request-wordless = No incluye ningún mensaje.
people-request-gone-text = Ya se respondió o ha caducado.
people-request-blocked-text = No recibirás mensajes ni solicitudes de contacto de esta persona.
people-request-unblock = Desbloquear

people-hello-wants = «{ $name }» está cerca y te ha añadido
people-hello-wants-nameless = Alguien sin nombre está cerca y te ha añadido
people-hello-accept-learn = Sabrá cómo llegar a ti y podrán escribirse.
people-hello-gone = Ya no está cerca
people-hello-gone-text = Cuando vuelva, aparecerá en la lista.
people-hello-hidden = Ya no se muestra

people-verify-wait = Cargando…
people-verify-why = Si no coinciden, o no es { $name }, o { $name } ha añadido a otra persona en tu lugar.
people-differ-again = Comparar otra vez

people-rename-empty = Escribe un nombre.
people-rename-twice = Ya hay otro contacto con este nombre.

people-remove-unblocks = Esto también desbloquea a { $name }. Para mantener el bloqueo, cancela.
people-remove-told = Su torTalk puede indicarle que le has quitado.
people-remove-forgets = No se conservan el nombre que le diste ni su verificación.
people-remove-revoked = El chat sale de la lista para siempre, porque una clave revocada no se puede volver a añadir. Sus mensajes quedan en este equipo. Para seguir leyéndolos, archiva el chat en su lugar.
people-remove-draft = Se eliminará tu borrador sin enviar.

people-block-sent = Los mensajes ya enviados no se retiran. Aún pueden llegar a { $name }, que quizá también siga llevando tus mensajes cifrados para otras personas, aunque no puede leerlos.
people-block-waiting = Tus mensajes sin entregar esperan hasta que quites el bloqueo. Las eliminaciones para todos se siguen enviando, así que puede verte en línea.
people-block-stranger = ¿Bloquear a esta persona?
people-block-request = Su solicitud de contacto se elimina. Desbloquear no la restaura.

people-sheet-text = Imprímela, guárdala o anótala, y tenla lejos de este equipo. Quien la tenga puede suplantarte. No se volverá a mostrar.

contact-mute = Silenciar notificaciones
contact-no-relay = Sin relé
contact-copy-relay = Copiar la dirección del relé
contact-no-relay-means = Los mensajes llegan mientras hay conexión entre ambos, o por un contacto común.
contact-relay-untried = Aún sin probar
contact-relay-reached = Respondió en el último intento
contact-added = Añadido: { $date }

people-migrating = Actualizando tu historial
people-migrating-text = Ocurre una vez, tras una actualización. No se pierde nada si se interrumpe.

people-position = Ajusta la imagen
people-position-hint = Arrástrala o usa las teclas de flecha.
people-position-go = Usar imagen
