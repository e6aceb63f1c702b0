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
    { view-route-local-invite }
    Si está lejos, uno de los dos debe elegir «Invitar a alguien que está lejos».
doctor-route-invite-expired =
    { view-route-invite-expired }
    { view-route-invite-expired-advice }
doctor-route-needs-tor =
    { view-route-needs-tor }
    Activa «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-no-relay =
    { view-route-no-relay }
    A distancia, ambos deben activar «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-tor-not-ready =
    { view-route-tor-not-ready }
    Deja torTalk abierto.
doctor-route-invite-silent =
    { view-route-invite-silent }
    { view-route-invite-silent-advice }
doctor-route-offline =
    { view-route-offline }
    { view-route-offline-advice }
doctor-route-no-way-back =
    { view-route-no-way-back }
    Añade uno, o activen ambos «Usar Tor con personas que están lejos» en Ajustes.
doctor-route-invisible =
    { view-route-invisible }
    Cambia tu visibilidad en Ajustes.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-route-relay-full =
    { view-route-relay-full }
    { view-keeps-trying }
doctor-route-no-address =
    { view-route-no-address }
    { view-route-no-address-advice }
