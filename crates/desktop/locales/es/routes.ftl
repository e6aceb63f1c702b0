# Tor invites and missing routes. Model-translated.

routes-tor = Usar Tor con personas que están lejos
routes-tor-means = Habla sin servidor. Sin un relé, ambos deben estar en línea a la vez. Esto no te oculta: las personas cercanas te siguen viendo, tu red ve que usas Tor y tus contactos ven cuándo estás en línea.
routes-use-tor = Usar Tor
routes-no-tor = No usar Tor
routes-use-relay = Añadir un relé en su lugar
routes-invite = Invitar a alguien que está lejos
routes-invite-means = Copiada. Envíala y deja torTalk abierto. Quien la tenga puede ver cuándo estás en línea.
routes-invite-online = En línea por Tor. Caduca: { $time }
routes-invite-offline = Ahora no está en línea. Caduca: { $time }
routes-open-invite = Invitación abierta
routes-close-invite = Cerrar esta invitación
routes-found = Esta invitación funciona por Tor. Ambos deben estar en línea a la vez.
routes-found-expired = Esta invitación ha caducado y ya no funciona por Tor. Pide otra o envía la tuya.
routes-last-relay = Este es tu último relé. Quienes están lejos solo podrán escribirte mediante contactos en común, o por Tor mientras ambos estén en línea.
routes-own-addresses = Tus direcciones
routes-crowded = Esta red está llena y pueden faltar personas. Sus invitaciones siguen funcionando.
doctor-route-local-invite =
    La invitación de { $name } solo funciona en la misma red o mediante un contacto en común.
    Si está lejos, uno de los dos debe elegir «Invitar a alguien que está lejos».
doctor-route-invite-expired =
    La invitación de { $name } ha caducado.
    Pide otra.
doctor-route-needs-tor =
    Para llegar a { $name } a distancia hace falta Tor.
    Activa «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-no-relay =
    { $name } no está cerca ni tiene relé, así que los mensajes esperan a esa persona o a un contacto en común.
    A distancia, ambos deben activar «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-tor-not-ready =
    Para hablar con { $name } a distancia hace falta Tor, que no está conectado.
    Deja torTalk abierto.
doctor-route-invite-silent =
    La invitación de { $name } aún no ha recibido tu solicitud.
    Ambos deben estar en línea a la vez. Si la ha cerrado, pide otra.
doctor-route-offline =
    No hay conexión con { $name } por Tor.
    Sin un relé, ambos deben estar en línea a la vez y usar Tor.
doctor-route-no-way-back =
    Las respuestas de { $name } no te llegan a distancia porque no tienes relé.
    Añade uno, o activen ambos «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-invisible =
    { $name } no tiene relé, y tú no haces conexiones mientras nadie puede verte.
    Cambia tu visibilidad en Ajustes.
doctor-route-no-address =
    { $name } no está cerca ni tiene un relé utilizable o una dirección onion.
    Pide otra invitación con Tor o un relé.
