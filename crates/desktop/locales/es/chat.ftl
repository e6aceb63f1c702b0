# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = No disponible. Puede que otra versión de torTalk esté usando este perfil.

chat-reply-plain = Esta respuesta se envía como texto normal, sin la cita.

chat-reacted-both = Tú y { $name } reaccionasteis con { $emoji }

chat-interrupted-message = El mensaje acaba de borrarse o ha desaparecido.
chat-interrupted-contact = Este contacto se ha eliminado o tiene una clave nueva, así que no se ha cambiado su nombre.
chat-interrupted-key = Este contacto acaba de cambiar su clave.
chat-interrupted-removed = Este contacto acaba de eliminarse.
chat-forward-location = Un archivo contiene datos de ubicación, que se reenvían con él.
chat-forwarding = Preparando el reenvío de un archivo grande. Mantén torTalk abierto y desbloqueado.
chat-forward-interrupted = torTalk se cerró, se bloqueó o se reinició mientras reenviaba un archivo grande. Revisa los chats de los destinatarios y reenvía lo que falte.
chat-delete-me-means = «Eliminar para mí» solo elimina en este ordenador. No se puede deshacer.
chat-delete-undelivered = Los mensajes no entregados no se envían. Los que ya tenga un relé o un contacto aún pueden llegar.
chat-delete-files = Los archivos que { $name } aún no ha descargado siguen disponibles hasta 14 días. Para retirar uno, hay que cancelarlo antes.
chat-delete-saved-files = Los archivos que guardaste o descargaste en una carpeta se quedan allí.

chat-timer-menu = Mensajes temporales…
chat-expires = Desaparece: { $time }
chat-timer-now = { $change } (ahora: { $time })

chat-copy-draft = Copiar el borrador
chat-archive-back = Archivados: volver a los chats
chat-clear-still-sent = Excepción: una solicitud de contacto, un cambio de temporizador o una eliminación para todos sin entregar se conserva y se envía.
chat-remove-history = Eliminar también el historial
chat-remove-history-means = El historial se elimina definitivamente de este ordenador. Se conserva en el dispositivo de { $name }.
chat-export-omitted = Guardado en { $file }. Mensajes temporales omitidos: { $count }

chat-settings-failed = No se han podido abrir los ajustes del sistema.

chat-menu-more = Más acciones
