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
routes-own-addresses = Tus direcciones
