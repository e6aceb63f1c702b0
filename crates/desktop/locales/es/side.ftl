# model-translated

side-profile = Tu perfil

side-request-accepted = Solicitud aceptada
side-ask-more = { $count ->
    [one] { $count } solicitud más
   *[other] { $count } solicitudes más
}

side-unsent = No enviado:

side-asks = solicitud de contacto

side-add-back = Añadir
side-looking = Quien abra torTalk en tu red aparecerá aquí.
side-no-discovery = Tus ajustes de red desactivan la detección en esta red, así que no se encuentra a nadie cerca.
side-change = Cambiar visibilidad
side-why-nobody = Diagnóstico de red
side-near-below = { $count ->
    [one] Una persona nueva cerca
   *[other] { $count } personas nuevas cerca
}

side-words-only = La búsqueda encuentra palabras y números, no emojis ni símbolos.
side-removed-found = Las coincidencias en chats con contactos eliminados están ocultas.
side-more-found = Solo se muestran las coincidencias más recientes.
side-nobody-found = No se encontraron personas
side-you = Tú:

side-menu = Opciones de { $name }
side-really = Verificar a { $name }

side-safety = Seguridad
side-safety-off = Apagada · los relés ven tu IP
side-safety-others = Apagada · otros relés pueden ver tu IP
side-safety-idle = Apagada · no se usa Tor
side-safety-onion = No · algunas conexiones usan Tor
side-safety-starting = Envío en pausa · Tor { $percent } %
side-safety-starting-local = Solo red local · Tor { $percent } %
side-safety-on = Activada · IP oculta en internet
side-safety-local = Sin Tor · solo red local
side-safety-later = Inactiva · hay que reiniciar
side-safety-failed = Sin Tor · no salen mensajes

side-safety-off-means = Seguridad envía por Tor todo lo que sale de tu red local, lo que oculta tu dirección IP a relés y contactos. Los mensajes tardan más, y solo se encuentra a gente cercana en redes de confianza.
side-safety-on-means = Todo lo que sale de tu red local pasa por Tor, que oculta tu dirección IP.
side-safety-later-means = Otro proceso de torTalk está usando este perfil. La seguridad se aplicará cuando se reinicie ese proceso.
side-safety-starting-means = Ninguna conexión sale de tu red local hasta que Tor esté listo.
side-safety-no-tor = Tor no está conectado
side-safety-turn-off = Desactivar
side-safety-turn-on = Activar
side-safety-turning-on = Aún no · un momento
side-safety-turning-off = Desactivando · un momento
side-safety-turning-on-means = Cerrando las conexiones que podrían revelar tu dirección IP.
side-safety-turning-off-means = La seguridad sigue activada. Cuando se desactive, los relés verán tu dirección IP.
side-safety-failed-means = Ninguna conexión sale de tu red local hasta que Tor se conecte.
side-untrusted = La seguridad está activada, así que no se busca a nadie en una red en la que no confías.
side-relays-down = Ninguno de tus relés funciona. Los mensajes enviados a través de ellos se retrasan.
side-trust = Confiar en esta red

side-palette = Buscar personas, comandos y ajustes
side-palette-nothing = Sin resultados
side-palette-safety-on = Activar la seguridad
side-palette-safety-off = Desactivar la seguridad
side-palette-copy-invite = Copiar mi invitación
side-palette-quit = Salir de torTalk

side-keys = Atajos de teclado
side-keys-find = Buscar personas, comandos y ajustes
side-keys-search = Buscar en este chat
side-keys-next = Chat anterior o siguiente
side-keys-first = Ir al chat 1 a 9
side-keys-send = Enviar
side-keys-line = Nueva línea
side-keys-again = Editar tu último mensaje (con el campo vacío)
side-keys-through = Control siguiente o anterior
side-keys-close = Cerrar o volver
side-keys-close-window = Cerrar la ventana
side-keys-size = Ampliar, reducir, restablecer el zoom
side-keys-this = Mostrar atajos de teclado

side-drafts-unsaved = Tus borradores son demasiado largos para guardarse y se perderán al salir. Envía o acorta algunos.
side-drafts-failed = Ahora no se pueden guardar los borradores ni los mensajes sin enviar. Se perderán si cierras o bloqueas torTalk.
side-drafts-unreadable = No se pueden leer tus borradores, mensajes sin enviar y chats silenciados guardados. Los nuevos no se guardarán hasta que puedan leerse o los descartes.
side-drafts-discard = Descartar borradores guardados
side-node-stalled = El programa que ejecuta este perfil no responde. Tus últimos mensajes y borradores aún no se han guardado y pueden perderse si sales. Reanuda o cierra ese programa.
side-settings-unsaved = Un ajuste modificado aún no se puede guardar. Se deshará si torTalk se detiene o se bloquea antes, aunque se trate de Seguridad.
side-key-change = Cifrando tus chats con una clave nueva: { $percent } %
side-key-replaced = Tienes una clave nueva; tus contactos la usarán en cuanto se les localice. Ahora define una contraseña nueva, haz otra copia de seguridad y destruye la hoja de recuperación antigua.
side-lost-claimed = El código está guardado, pero solo tus contactos pueden comprobarlo. Vuelve a añadirlos: si el código no es de tu hoja más reciente, no te reconocerán. Después haz otra copia de seguridad.
side-sheet-void = La hoja de recuperación que cancelaste no es válida. Borra o destruye las copias que hiciste.
side-sheet-interrupted = torTalk se detuvo con una nueva hoja de recuperación abierta. Si no la confirmaste, no es válida y no ha cambiado nada.
