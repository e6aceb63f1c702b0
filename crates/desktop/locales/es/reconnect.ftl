# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Volver a conectar
people-add-reconnect-text = Úsalo si los mensajes ya no llegan. Si hace falta, envía una nueva solicitud de contacto con esta invitación.
people-add-reconnect-pending = Tu solicitud aún no se ha aceptado. El botón guarda esta invitación. Para asegurarte de que también envía una solicitud nueva, escribe un mensaje.
people-add-reconnected = Invitación guardada. Si hace falta, torTalk la usará para contactar con esta persona.

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    No se puede usar ningún relé de { $name }. Su página de contacto indica el motivo.
    Si ya no existe, intercambien invitaciones nuevas en «Añadir contacto».
doctor-contact-no-onion =
    { view-contact-no-onion }
    Pídele que actualice torTalk y conectaos una vez en una red de confianza para ambos. O pídele que añada un relé y te envíe una invitación nueva.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto». Con Seguridad activada, hace falta un relé o una red en la que ambos confiéis.
doctor-contact-no-key =
    { view-contact-no-key }
    Comprueba primero el reloj de este equipo. Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto».
doctor-contact-unanswered =
    { view-contact-unanswered }
    Si ha estado en línea, intercambien invitaciones nuevas en «Añadir contacto».
