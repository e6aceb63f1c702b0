# model-translated

people-start-title = ¿Cómo te llaman?
people-start-text = Sin cuenta, sin número de teléfono y sin necesidad de internet.
people-start-name = Tu nombre
people-start-go = Empezar
people-start-busy = Empezando…
people-start-empty = Escribe un nombre para que los demás sepan quién eres.
people-name-long = Este nombre es demasiado largo. Acórtalo un poco.
people-name-unseen = En este nombre hay un carácter que no se ve. Escríbelo de nuevo.

people-choose-title = ¿Quién eres?
people-choose-text = En este equipo hay varios perfiles.

people-lock-title = Tu contraseña
people-lock-text = Abre tus mensajes en este equipo.
people-lock-field = Contraseña
people-lock-show = Mostrar la contraseña
people-lock-hide = Ocultar la contraseña
people-lock-go = Abrir
people-lock-busy = Abriendo…
people-lock-wrong = Esta no es la contraseña. Mira si están activadas las mayúsculas y prueba otra vez.

people-opening = Abriendo…

people-damaged-title = Tus mensajes están dañados
people-damaged-text = El archivo con tus contactos y mensajes ya no se puede leer entero. Tu identidad está a salvo.
people-damaged-contacts = Contactos: { $saved } salvados, { $lost } perdidos
people-damaged-messages = Mensajes: { $saved } salvados, { $lost } perdidos
people-damaged-after = Después se pide a tus contactos lo que escribieron y se ha perdido. El archivo dañado se conserva junto al nuevo.
people-damaged-go = Seguir con lo salvado
people-damaged-busy = Salvando…
people-damaged-backup = Si tienes una copia de seguridad, pon sus archivos en la carpeta y prueba otra vez.

people-broken-title = torTalk no arranca
people-broken-again = Probar otra vez
people-broken-copy = Copiar este texto
people-broken-folder = Mostrar la carpeta

people-add-title = Añadir a alguien
people-add-mine = Mostrar la tuya
people-add-theirs = Usar la suya
people-add-mine-text = Quien escanee esto podrá saludarte.
people-add-mine-near = Quien escanee esto podrá saludarte mientras ambos estén en la misma red Wi-Fi.
people-add-theirs-text = Pega la invitación que te han enviado o escanéala.
people-code-name = Tu invitación como código QR
people-code-wait = Un momento…
people-code-larger = Ver el código QR más grande
people-code-copy = Copiar invitación
people-code-copied = Copiada
people-code-copy-picture = Copiar imagen
people-code-save = Guardar imagen
people-code-print = Imprimir
people-add-invite = Su invitación
people-add-camera = Escanear con la cámara
people-add-camera-stop = Apagar la cámara
people-add-camera-wait = Encendiendo la cámara…
people-add-camera-name = Lo que ve la cámara
people-add-camera-text = Pon su código QR delante de la cámara.
people-add-picture = Abrir una imagen
people-add-clipboard = Pegar imagen copiada
people-add-reading = Leyendo la imagen…
people-add-nothing = En esta imagen no hay ninguna invitación. Usa una en la que se vea nítido todo el código QR, con su borde blanco.
people-add-drop-hint = También puedes soltar una imagen en esta ventana.
people-add-found = Esto es una invitación.
people-add-found-near = Es una invitación corta: solo sirve mientras esa persona esté cerca.
people-add-found-mine = Esta es tu propia invitación. Envíala a otros y pega aquí la que te envíen.
people-add-found-friend = Es la invitación de { $name }, que ya está en tu lista.
people-add-found-blocked = Has bloqueado a la persona de esta invitación. Si la añades, sus mensajes volverán a llegarte.
people-add-name = Cómo la llamas
people-add-name-hint = Cómo la llamas (puede esperar)
people-add-words = Unas palabras para saludar
people-add-words-hint = Unas palabras para saludar (si quieres)
people-add-words-long = Es demasiado largo para un primer saludo. Escribe el resto cuando haya aceptado.
people-add-learn = Sabrá tu nombre y cómo llegar a ti.
people-add-go = Saludar
people-add-open = Escribir a { $name }
people-near-text = Quien está cerca no necesita invitación. Aparece en la lista.
people-dropped-invite = Una invitación
people-dropped-friend = { $name }, ya en tu lista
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
people-invite-made-wrongly = Esta invitación está mal hecha. Pide una nueva.

people-request-head = Alguien nuevo
people-request-title = Alguien que se llama «{ $name }» te saluda
people-request-title-nameless = Alguien sin nombre te saluda
people-digits = Su número de torTalk empieza por { $digits }
people-request-wordless = No ha escrito nada más.
people-request-accept = Aceptar
people-request-ignore = Ignorar
people-request-block = Bloquear
people-request-learn = No sabrá si has visto esto hasta que aceptes. Entonces sabrá cómo llegar a ti y podrán escribirse.
people-request-gone = Esta solicitud ya no está
people-request-gone-text = Ya decidiste, o pasó demasiado tiempo. Puede pedírtelo otra vez.
people-request-blocked = Persona bloqueada
people-request-blocked-text = Nada de lo que escriba te llega, y no puede volver a pedírtelo.
people-request-unblock = Dejar que lo pida otra vez

people-namesake = No es { $name } de tu lista
people-namesake-text = Cualquiera puede ponerse este nombre. ¿Dice que es { $name } con un dispositivo nuevo? Entonces llama a { $name } o ve en persona, y pregunta antes de aceptar.
people-namesake-verified = Has comparado números con { $name }, y esta es otra persona. ¿Dice que es { $name } con un dispositivo nuevo? Entonces llama a { $name } o ve en persona, y pregunta antes de aceptar.

people-hello-title = «{ $name }» está cerca
people-hello-title-nameless = Alguien sin nombre está cerca
people-hello-wants = «{ $name }» está cerca y te ha añadido
people-hello-wants-nameless = Alguien sin nombre está cerca y te ha añadido
people-hello-learn = Sabrá tu nombre y cómo llegar a ti, y decidirá si acepta.
people-hello-accept-learn = Sabrá cómo llegar a ti y podrán escribirse.
people-hello-gone = Ya no está cerca
people-hello-gone-text = Cuando vuelva, aparecerá en la lista.

people-verify-title = ¿Es de verdad { $name }?
people-verify-text = Siéntense juntos o llámense, y léanse estos números. Los dos ven los mismos.
people-verify-wait = Un momento…
people-verify-same = Son iguales
people-verify-differ = Son distintos
people-verify-why = Si son distintos, no es { $name }, o { $name } tiene a otra persona en tu lugar.
people-verify-done = Ya los compararon, y eran iguales.
people-differ-title = Lean una línea otra vez
people-differ-text = Lo más probable es que alguien haya leído mal.
people-differ-then = ¿Siguen siendo distintos? Entonces uno de los dos tiene la invitación de otra persona. No escribas nada que solo deba saber { $name }.
people-differ-do = Bloquea este contacto. Luego vuelvan a añadirse, cada cual desde la pantalla del otro.
people-differ-again = Comparar otra vez
people-differ-block = Bloquear este contacto

people-rename-title = ¿Cómo llamas a { $name }?
people-rename-text = Este nombre solo lo ves tú.
people-rename-field = Nombre
people-rename-go = Cambiar nombre
people-rename-empty = Escribe un nombre.
people-rename-twice = Ya hay alguien en tu lista que se llama así.

people-remove-title = ¿Quitar a { $name }?
people-remove-talk = Ya no podrán escribirse, a no ser que vuelvas a añadir a { $name }. Puede pedírtelo.
people-remove-waiting = Los mensajes sin entregar se cancelan. Los que ya tenga un relé o un contacto aún pueden llegar.
people-remove-told = Nadie se lo dirá. Lo que sabe para llegar a ti dejará de servir.
people-remove-kept = Los mensajes se quedan en los dos dispositivos. Si vuelves a añadir a { $name }, estarán aquí.
people-remove-go = Quitar a { $name }

people-block-title = ¿Bloquear a { $name }?
people-block-in = Nada de lo que escriba { $name } te llegará, y no podrás escribir a { $name }.
people-block-told = Nadie se lo dirá, pero puede notar que nada llega.
people-block-kept = Tus mensajes se quedan. Puedes desbloquear a { $name } cuando quieras; lo que escriba hasta entonces aún puede llegar.
people-block-go = Bloquear a { $name }

people-sheet-title = Tu hoja de recuperación
people-sheet-text = Imprímela, guárdala o anótala, y tenla lejos de este ordenador. Quien la tenga puede suplantarte. No se volverá a mostrar.
people-sheet-pending = Nada cambia hasta que confirmes.
people-sheet-confirm = La he guardado bien

contact-title = Datos del contacto
contact-open-chat = Abrir chat
contact-safety-number = Número de seguridad
contact-verified = Verificado
contact-unverified = Sin verificar
contact-mute = Silenciar notificaciones
contact-no-relay = Sin relé
contact-no-relay-means = Los mensajes llegan directamente o por un contacto común.
contact-relay-untried = Aún sin probar
contact-added = Añadido: { $date }
