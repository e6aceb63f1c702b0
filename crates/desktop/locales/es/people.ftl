# model-translated

people-start-title = ¿Cómo te llamas?
people-start-text = Sin cuenta, sin número de teléfono y sin necesidad de internet.
people-start-name = Tu nombre
people-start-go = Empezar
people-start-busy = Empezando…
people-start-empty = Escribe un nombre para que los demás sepan quién eres.
people-name-long = Este nombre es demasiado largo. Acórtalo un poco.
people-name-unseen = En este nombre hay un carácter que no se ve. Escríbelo de nuevo.

people-choose-title = Elige un perfil
people-choose-text = En este equipo hay varios perfiles.

people-lock-title = Introduce tu contraseña
people-lock-text = Desbloquea tus mensajes en este equipo.
people-lock-elsewhere = Otro programa tiene abierto este perfil. Hasta que se cierre, tus mensajes se pueden leer sin la contraseña.
people-lock-field = Contraseña
people-lock-show = Mostrar la contraseña
people-lock-hide = Ocultar la contraseña
people-lock-go = Desbloquear
people-lock-forgot = He olvidado mi contraseña
people-lock-busy = Desbloqueando…
people-lock-wrong = Contraseña incorrecta. Comprueba Bloq Mayús e inténtalo de nuevo.

people-opening = Abriendo…

people-damaged-title = Tu base de datos está dañada
people-damaged-text = No se puede leer parte del archivo con tus contactos y mensajes. Tu clave de identidad está intacta.
people-damaged-contacts = Contactos: { $saved } recuperables, { $lost } perdidos
people-damaged-messages = Mensajes: { $saved } recuperables, { $lost } perdidos
people-damaged-after = Tras la reparación, torTalk pide a tus contactos que reenvíen sus mensajes perdidos de los últimos 7 días. El archivo dañado se conserva junto al nuevo.
people-damaged-add = El chat de un contacto perdido queda oculto hasta que vuelvas a añadirlo.
people-damaged-go = Reparar y continuar
people-damaged-busy = Reparando…

people-broken-title = No se pudo iniciar torTalk
people-broken-port = Usar un puerto automático
people-broken-again = Probar otra vez
people-broken-copy = Copiar detalles del error
people-broken-folder = Abrir carpeta del perfil

people-add-title = Añadir contacto
people-add-mine = Tu invitación
people-add-theirs = Introducir invitación
people-add-mine-text = Quien escanee esto podrá enviarte una solicitud de contacto.
people-add-mine-near = Quien escanee esto podrá enviarte una solicitud de contacto mientras estén en la misma red.
people-add-mine-hidden = Nadie puede usar esta invitación ahora: no tienes un relé que funcione y los desconocidos cercanos no pueden verte.
people-add-mine-forbidden = Nadie puede usar esta invitación ahora: Seguridad no permite conectar con tu relé y los desconocidos cercanos no pueden verte.
people-add-mine-plain = Tu relé no está cifrado. Quien esté en otra red debe añadirlo para poder contactarte.
people-add-mine-down = Tu relé no funciona ahora, así que las solicitudes de otras redes llegan más tarde o no llegan.
people-add-theirs-text = Pega la invitación que te han enviado o escanéala.
people-code-name = Tu invitación como código QR
people-code-wait = Cargando…
people-code-larger = Ver el código QR más grande
people-code-copy = Copiar invitación
people-code-copied = Copiada
people-code-copy-picture = Copiar imagen
people-code-save = Guardar imagen
people-code-print = Imprimir
people-add-invite = Su invitación
people-add-offered = Usar la invitación recién abierta
people-add-camera = Escanear código QR
people-add-camera-stop = Apagar la cámara
people-add-camera-wait = Encendiendo la cámara…
people-add-camera-name = Vista previa de la cámara
people-add-camera-text = Pon su código QR delante de la cámara.
people-add-picture = Abrir una imagen
people-add-clipboard = Pegar imagen
people-add-reading = Leyendo la imagen…
people-add-nothing = En esta imagen no hay ninguna invitación. Usa una en la que se vea nítido todo el código QR, con su borde blanco.
people-add-drop-hint = También puedes soltar una imagen en esta ventana.
people-add-found = Esta es una invitación de torTalk.
people-add-found-local = Es una invitación de torTalk. No indica ningún relé, así que tu solicitud solo llega cuando estéis en la misma red.
people-add-found-near = Es una invitación corta: solo sirve mientras esa persona esté cerca.
people-add-found-mine = Esta es tu propia invitación. Envíala a otros y pega aquí la que te envíen.
people-add-found-friend = Esta invitación es de { $name }, que ya es tu contacto.
people-add-found-blocked = Has bloqueado a la persona de esta invitación. Si la añades, sus mensajes volverán a llegarte.
people-add-name = Apodo
people-add-name-hint = Apodo (opcional)
people-add-words = Mensaje
people-add-words-hint = Mensaje (opcional)
people-add-words-long = El mensaje es demasiado largo para una solicitud de contacto. Envía el resto cuando la acepte.
people-add-learn = Sabrá tu nombre y cómo llegar a ti.
people-add-relay = No tienes relé, así que torTalk intentará recibir los mensajes por el de esta invitación. Sin Tor, verá tu dirección IP.
people-add-relay-onion = Al relé de esta invitación solo se llega por Tor, así que activa Seguridad. Si no tienes relé, torTalk puede usarlo como tuyo.
people-add-relay-adopted = El relé de la invitación se ha añadido a tus relés. En Ajustes puedes ver si funciona y quitarlo.
people-add-go = Saludar
people-add-open = Mensaje para { $name }
people-near-text = Quien está cerca no necesita invitación. Aparece en la lista.
people-dropped-invite = Invitación encontrada
people-dropped-friend = { $name }, ya es tu contacto
people-dropped-mine = Tu propia invitación
people-dropped-blocked = Alguien a quien has bloqueado
people-dropped-nothing = Sin invitación
people-drop = Suelta aquí la imagen de un código QR

people-invite-none = En este texto no hay ninguna invitación. Las invitaciones empiezan por «mesh:».
people-invite-cut = Falta el final de esta invitación. Cópiala otra vez, entera.
people-invite-typo = Hay una errata en esta invitación. Cópiala otra vez, entera.
people-invite-behind = Hay algo más detrás de esta invitación. Copia solo la invitación.
people-invite-several = En este texto hay dos invitaciones distintas. Copia solo la que quieras.
people-invite-newer = Esta invitación es de un torTalk más nuevo. Actualiza el tuyo para usarla.
people-invite-made-wrongly = Esta invitación no es válida. Pide una nueva.

people-request-head = Solicitud de contacto
people-request-title = «{ $name }» quiere añadirte como contacto
people-request-title-nameless = Alguien sin nombre quiere añadirte como contacto
people-digits = Su ID de torTalk empieza por { $digits }
people-request-wordless = No incluye ningún mensaje.
people-request-accept = Aceptar
people-request-ignore = Ignorar
people-request-block = Bloquear
people-request-learn = No sabrá si has visto esto hasta que aceptes. Entonces sabrá cómo llegar a ti y podrán escribirse.
people-request-gone = Esta solicitud ya no está disponible
people-request-gone-text = Ya se respondió o ha caducado.
people-request-blocked = Persona bloqueada
people-request-blocked-text = No recibirás mensajes ni solicitudes de contacto de esta persona.
people-request-unblock = Desbloquear

people-namesake = Puede que no sea tu contacto { $name }
people-namesake-text = Cualquiera puede ponerse este nombre. ¿Dice que es { $name } con un dispositivo nuevo? Entonces llama a { $name } o ve en persona, y pregunta antes de aceptar.
people-namesake-verified = Has verificado tu número de seguridad con { $name }, y esta es otra clave. Si dice ser { $name } con un dispositivo nuevo, pregunta a { $name } por teléfono o en persona antes de aceptar.
people-namesake-revoked = La clave de { $name } se ha declarado robada
people-namesake-revoked-text = Esta solicitud puede venir de su clave nueva o del ladrón. Pregunta a { $name } por teléfono o en persona antes de aceptar. Al aceptar empieza un chat nuevo.

people-hello-title = «{ $name }» está cerca
people-hello-title-nameless = Alguien sin nombre está cerca
people-hello-wants = «{ $name }» está cerca y te ha añadido
people-hello-wants-nameless = Alguien sin nombre está cerca y te ha añadido
people-hello-learn = Sabrá tu nombre y cómo llegar a ti, y decidirá si acepta.
people-hello-accept-learn = Sabrá cómo llegar a ti y podrán escribirse.
people-hello-gone = Ya no está cerca
people-hello-gone-text = Cuando vuelva, aparecerá en la lista.

people-verify-title = Verificar número de seguridad con { $name }
people-verify-text = Comparen estos números en persona o por llamada. Ambos deberían ver los mismos.
people-verify-wait = Cargando…
people-verify-same = Coinciden
people-verify-differ = No coinciden
people-verify-why = Si no coinciden, o no es { $name }, o { $name } ha añadido a otra persona en tu lugar.
people-verify-done = Ya has verificado este número de seguridad.
people-differ-title = Comprueben los números otra vez
people-differ-text = Lo más probable es que alguien haya leído mal.
people-differ-then = ¿Siguen siendo distintos? Entonces uno de los dos tiene la invitación de otra persona. No escribas nada que solo deba saber { $name }.
people-differ-do = Bloquea este contacto. Luego vuelvan a añadirse, cada cual desde la pantalla del otro.
people-differ-again = Comparar otra vez
people-differ-block = Bloquear este contacto

people-rename-title = Cambiar el nombre de { $name }
people-rename-text = Este nombre solo lo ves tú.
people-rename-field = Nombre
people-rename-go = Cambiar nombre
people-rename-empty = Escribe un nombre.
people-rename-twice = Ya hay otro contacto con este nombre.

people-remove-title = ¿Quitar a { $name }?
people-remove-talk = No podrán escribirse a menos que vuelvas a añadir a { $name }. Puede enviarte una nueva solicitud de contacto.
people-remove-unblocks = Esto también desbloquea a { $name }. Para mantener el bloqueo, cancela.
people-remove-waiting = Los mensajes sin entregar se cancelan. Esto incluye las eliminaciones para todos. Los que ya tenga un relé o un contacto aún pueden llegar.
people-remove-told = Su torTalk puede indicarle que le has quitado. Los datos que usa para contactarte dejarán de funcionar.
people-remove-kept = Los mensajes se quedan en los dos dispositivos. Si vuelves a añadir a { $name }, estarán aquí. No reaparece aquí si mientras tanto cambia su clave.
people-remove-revoked = El chat sale de la lista para siempre, porque una clave revocada no se puede volver a añadir. Sus mensajes quedan en este equipo. Para seguir leyéndolos, archiva el chat en su lugar.
people-remove-draft = Se eliminará tu borrador sin enviar.
people-remove-go = Quitar a { $name }

people-block-title = ¿Bloquear a { $name }?
people-block-in = Nada de lo que escriba { $name } te llegará, y no podrás escribir a { $name }.
people-block-told = No se le notificará, pero puede notar que sus mensajes no se entregan.
people-block-sent = Los mensajes ya enviados no se retiran. Aún pueden llegar a { $name }, que quizá también siga llevando tus mensajes cifrados para otras personas, aunque no puede leerlos.
people-block-waiting = Tus mensajes y eliminaciones para todos sin entregar esperan hasta que quites el bloqueo.
people-block-kept = Tus mensajes se quedan. Puedes desbloquear a { $name } cuando quieras; lo que escriba hasta entonces aún puede llegar.
people-block-go = Bloquear a { $name }

people-sheet-title = Tu hoja de recuperación
people-sheet-text = Imprímela, guárdala o anótala, y tenla lejos de este equipo. Quien la tenga puede suplantarte. No se volverá a mostrar.
people-sheet-pending = Nada cambia hasta que confirmes.
people-sheet-confirm = La he guardado bien

contact-title = Datos del contacto
contact-open-chat = Abrir chat
contact-safety-number = Número de seguridad
contact-verified = Verificado
contact-unverified = Sin verificar
contact-mute = Silenciar notificaciones
contact-no-relay = Sin relé
contact-copy-relay = Copiar la dirección del relé
contact-no-relay-means = Los mensajes llegan directamente o por un contacto común.
contact-relay-untried = Aún sin probar
contact-relay-reached = Respondió en el último intento
contact-relay-private = Está en una red local a la que Tor no llega. Confía en esa red si estás en ella, o pide a tu contacto que añada un relé en internet.
contact-relay-other-key = Su clave no es la que te dio tu contacto. Si el relé se volvió a instalar, tu contacto debe quitarlo y añadirlo de nuevo.
contact-added = Añadido: { $date }

people-migrating = Actualizando tu historial
people-migrating-text = Ocurre una vez, tras una actualización. No se pierde nada si se interrumpe.
