# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Volver a conectar
people-add-reconnect-text = Úsalo si los mensajes ya no llegan. Si hace falta, envía una nueva solicitud de contacto con esta invitación.
people-add-reconnect-pending = Tu solicitud aún no se ha aceptado. El botón guarda esta invitación. Para asegurarte de que también envía una solicitud nueva, escribe un mensaje.
people-add-reconnected = Invitación guardada. Si hace falta, torTalk la usará para contactar con esta persona.

doctor-contact-key-disowned =
    La clave de { $name } se ha declarado robada y no se ha demostrado ninguna clave nueva.
    Pregúntale en persona o por teléfono antes de aceptar una solicitud en su nombre.
doctor-contact-unproved =
    Alguien dice ser { $name } con una clave nueva, sin pruebas.
    Pregúntale en persona o por teléfono y elimina el contacto anterior si es cierto.
doctor-contact-not-accepted =
    { $name } está en línea, pero no te tiene como contacto.
    Pídele que te vuelva a añadir.
doctor-contact-no-relay =
    No se puede usar ningún relé de { $name }. Su página de contacto indica el motivo.
    Si ya no existe, intercambien invitaciones nuevas en «Añadir contacto».
doctor-contact-no-onion =
    No se puede contactar con { $name } por Tor: no tienes su dirección onion y no tiene ningún relé utilizable.
    Pídele que actualice torTalk y conectaos una vez en una red de confianza para ambos. O pídele que añada un relé y te envíe una invitación nueva.
doctor-contact-unconfirmed =
    { $name } aún no ha confirmado tu clave nueva y puede seguir escribiendo a la anterior.
    Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto». Con Seguridad activada, hace falta un relé o una red en la que ambos confiéis.
doctor-contact-no-key =
    No se conoce ninguna clave vigente de { $name }, así que los mensajes esperan.
    Comprueba primero el reloj de este equipo. Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto».
doctor-contact-unanswered =
    { $name } lleva más de un día sin responder.
    Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto».
