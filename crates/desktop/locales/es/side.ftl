# model-translated

side-add = Añadir a alguien
side-profile = Tu perfil
side-somebody = Alguien nuevo

side-says-hello = Te saluda
side-ask-more = { $count ->
    [one] Otra persona te saluda
   *[other] Otras { $count } personas te saludan
}

side-draft = Borrador:
side-unsent = No enviado:
side-needs-update = Necesita un torTalk más nuevo
side-nothing-yet = Aún no hay nada escrito
side-not-accepted = Aún no ha respondido

side-unread = { $count ->
    [one] un mensaje nuevo
   *[other] { $count } mensajes nuevos
}
side-muted = en silencio
side-here = cerca ahora
side-verified = números comparados
side-asks = quiere ser tu contacto

side-nearby = Cerca
side-say-hello = Saludar
side-add-back = Añadir
side-nobody-near = Nadie más por ahora
side-looking = Buscando en esta red Wi-Fi. Quien abra torTalk aparecerá aquí.
side-hidden = Has elegido que nadie te vea, por eso aquí no aparece nadie.
side-change = Cambiarlo
side-why-nobody = ¿Por qué no veo a nadie?
side-near-below = { $count ->
    [one] Una persona nueva cerca
   *[other] { $count } personas nuevas cerca
}

side-people = Personas
side-messages = Mensajes
side-searching = Buscando en tus mensajes
side-nothing-found = Ningún mensaje tiene estas palabras
side-nobody-found = Nadie se llama así
side-you = Tú:

side-menu = Opciones de { $name }
side-really = ¿Es de verdad { $name }?
side-rename = Cambiar nombre
side-mute = Silenciar
side-unmute = Volver a sonar
side-block = Bloquear…
side-remove = Quitar de los contactos…

side-safety = Seguridad
side-safety-off = Apagada · los relés ven tu IP
side-safety-idle = Apagada · no se usa Tor
side-safety-starting = Aún no sale nada · { $percent } %
side-safety-on = Activa · los relés no te ubican
side-safety-local = Sin Tor · solo red local
side-safety-later = Aún no · reinicia torTalk
side-safety-failed = Sin Tor · no se envía nada

side-safety-off-means = Seguridad envía por Tor todo lo que sale de tu red local, lo que oculta tu dirección IP a relés y contactos. Los mensajes tardan más, y solo se encuentra a gente cercana en redes de confianza.
side-safety-on-means = Todo lo que sale de esta red Wi-Fi pasa por Tor, que oculta de dónde viene.
side-safety-later-means = Otro programa hace funcionar torTalk para esta ventana. La seguridad valdrá en cuanto se reinicie ese programa.
side-safety-starting-means = Nada sale de esta red Wi-Fi hasta que Tor esté listo.
side-safety-no-tor = Tor no está conectado
side-safety-turn-off = Desactivar
side-safety-turn-on = Activar
side-safety-turning-on = Aún no · un momento
side-safety-turning-off = Desactivando · un momento
side-safety-turning-on-means = Se están cerrando las conexiones que muestran dónde estás.
side-safety-turning-off-means = Todavía vale. En cuanto se desactive, los relés verán desde dónde te conectas.
side-safety-failed-means = Nada sale de esta red Wi-Fi hasta que Tor funcione.
side-safety-details = Detalles
side-untrusted = La seguridad está activada, así que no se busca a nadie en una red Wi-Fi en la que no confías.
side-trust = Confiar en esta red Wi-Fi

side-palette = ¿Quién o qué?
side-palette-nothing = Nadie ni nada se llama así
side-palette-safety-on = Activar la seguridad
side-palette-safety-off = Desactivar la seguridad
side-palette-copy-invite = Copiar mi invitación
side-palette-quit = Salir de torTalk

side-keys = Teclas
side-keys-find = Encontrar a alguien o algo que hacer
side-keys-search = Buscar en este chat
side-keys-next = El chat de arriba, el de abajo
side-keys-first = Los nueve primeros chats
side-keys-send = Enviar
side-keys-line = Empezar otra línea
side-keys-again = En un campo vacío: el último mensaje que no salió
side-keys-through = Recorrerlo todo
side-keys-close = Cerrar lo que está abierto, luego volver atrás
side-keys-size = Más grande, más pequeño, 100 %
side-keys-this = Esta lista

side-elsewhere = Tu torTalk también está en uso en otro equipo. Cada mensaje llega solo a uno de los dos: cierra torTalk en uno.
side-elsewhere-before = Tu torTalk se usó en otro equipo, o se restauró una copia antigua. Úsalo en un solo equipo: cada mensaje llega solo a uno.
side-drafts-unsaved = Tus borradores son demasiado largos para guardarse y se perderán al salir. Envía o acorta algunos.
side-key-change = Cifrando tus chats con una clave nueva: { $percent } %
side-key-replaced = Tienes una clave nueva; tus contactos la usarán en cuanto se les localice. Ahora define una contraseña nueva, haz otra copia de seguridad y destruye la hoja de recuperación antigua.
side-sheet-void = La hoja de recuperación que cancelaste no es válida. Borra o destruye las copias que hiciste.
