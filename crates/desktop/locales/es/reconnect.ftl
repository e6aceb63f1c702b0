# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = Volver a conectar
people-add-reconnect-text = Úsalo si los mensajes ya no llegan. Si hace falta, envía una nueva solicitud de contacto con esta invitación.
people-add-reconnect-pending = Tu solicitud aún no se ha aceptado. El botón guarda esta invitación. Para asegurarte de que también envía una solicitud nueva, escribe un mensaje.
people-add-reconnected = Invitación guardada. Si hace falta, torTalk la usará para contactar con esta persona.
