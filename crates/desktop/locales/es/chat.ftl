# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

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

chat-needs-node = No disponible. Puede que otra versión de torTalk esté usando este perfil.

chat-editing = Editar mensaje
chat-edit-save = Enviar la edición
chat-edit-cancel = Cancelar la edición
chat-replying = Respondiendo a { $name }
chat-replying-self = Respondiendo a tu mensaje
chat-reply-cancel = Cancelar la respuesta
chat-reply-plain = Esta respuesta se envía como texto normal, sin la cita.

chat-quote = Cita: { $quote }
chat-quote-missing = Mensaje original no disponible
chat-edited = Editado · { $time }
chat-reacted = { $name } reaccionó con { $emoji }
chat-reacted-you = Reaccionaste con { $emoji }
chat-reacted-both = Tú y { $name } reaccionasteis con { $emoji }

chat-forward-title = { $count ->
    [one] Reenviar mensaje
   *[other] Reenviar { $count } mensajes
}
chat-forward-search = Buscar contactos
chat-forward-nobody = Elige al menos un chat.
chat-forward-to = Para: { $names }
chat-forward-go = Reenviar
chat-interrupted-message = El mensaje acaba de borrarse o ha desaparecido.
chat-interrupted-contact = Este contacto se ha eliminado o tiene una clave nueva, así que no se ha cambiado su nombre.
chat-interrupted-key = Este contacto acaba de cambiar su clave.
chat-interrupted-removed = Este contacto acaba de eliminarse.
chat-forward-unchanged = Los archivos se reenvían sin cambios, con los datos de ubicación que tengan.
chat-forward-location = Un archivo contiene datos de ubicación, que se reenvían con él.
chat-forwarded = Reenviado a { $names }
chat-forwarding = Preparando el reenvío de un archivo grande. Mantén torTalk abierto y desbloqueado.
chat-forward-interrupted = torTalk se cerró, se bloqueó o se reinició mientras reenviaba un archivo grande. Revisa los chats de los destinatarios y reenvía lo que falte.
chat-delete-title = { $count ->
    [one] ¿Eliminar este mensaje?
   *[other] ¿Eliminar { $count } mensajes?
}
chat-delete-me-means = «Eliminar para mí» solo elimina en este ordenador. No se puede deshacer.
chat-delete-undelivered = Los mensajes no entregados no se envían. Los que ya tenga un relé o un contacto aún pueden llegar.
chat-delete-files = Los archivos que { $name } aún no ha descargado siguen disponibles hasta 14 días. Para retirar uno, hay que cancelarlo antes.
chat-delete-everyone-means = «Eliminar para todos» deja aquí un aviso y pide al torTalk de { $name } que haga lo mismo. No se puede deshacer.
chat-delete-copies = Los destinatarios y las copias de seguridad pueden conservar copias.
chat-delete-saved-files = Los archivos que guardaste o descargaste en una carpeta se quedan allí.

chat-timer = Mensajes temporales
chat-timer-menu = Mensajes temporales…
chat-timer-means = Los mensajes nuevos se eliminan en ambos lados tras este tiempo. Empieza con la entrega para quien envía y con la lectura para quien recibe, que aun así puede guardar una copia.
chat-timer-means-notes = Las notas nuevas se eliminan tras este tiempo.
chat-timer-off = Desactivado
chat-timer-current = Mensajes temporales: { $time }
chat-expires = Desaparece: { $time }
chat-timer-now = { $change } (ahora: { $time })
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
chat-copy-draft = Copiar el borrador
chat-archive-back = Archivados: volver a los chats
chat-clear-menu = Vaciar chat…
chat-clear-title = ¿Vaciar el chat «{ $name }»?
chat-clear-means = Todos los mensajes de este chat se eliminan de este ordenador. No se puede deshacer.
chat-clear-kept = No se elimina nada en el dispositivo de { $name } ni en tus copias de seguridad.
chat-clear-still-sent = Excepción: una solicitud de contacto, un cambio de temporizador o una eliminación para todos sin entregar se conserva y se envía.
chat-clear-go = Vaciar chat
chat-delete-menu = Eliminar chat…
chat-delete-chat-title = ¿Eliminar el chat «{ $name }»?
chat-delete-chat-means = El contacto se conserva. Busca su nombre para volver a escribirle.
chat-delete-chat-go = Eliminar chat
chat-remove-history = Eliminar también el historial
chat-remove-history-means = El historial se elimina definitivamente de este ordenador. Se conserva en el dispositivo de { $name }.
chat-export-menu = Exportar chat…
chat-export-title = Exportar chat
chat-export-html = Página web (HTML)
chat-export-text = Texto sin formato
chat-export-json = Datos (JSON)
chat-export-plain = El archivo no está cifrado. Quien lo tenga puede leer el chat.
chat-export-timed = Los mensajes temporales se omiten.
chat-export-go = Guardar…
chat-export-omitted = Guardado en { $file }. Mensajes temporales omitidos: { $count }
chat-note-to-self = Notas personales
chat-notes-empty = Las notas que escribas aquí se guardan en tu perfil y no se envían a nadie.
chat-notes-write = Escribe una nota
