# Tor invites and missing routes. Model-translated.

routes-tor = Usar Tor con personas que están lejos
routes-tor-means = Habla sin servidor. Sin un relé, ambos deben estar en línea a la vez. Esto no te oculta: las personas cercanas te siguen viendo, tu red ve que usas Tor y tus contactos ven cuándo estás en línea.
routes-further = Llegar más lejos…
routes-add-tor = Usar también Tor…
routes-progress = { $line }, { $percent } %
routes-tor-title = ¿Usar Tor para llegar más lejos?
routes-tor-online = No necesita servidor, pero ambos deben estar en línea.
routes-tor-seen = Tu red ve que usas Tor. Tus contactos y quien tenga tu invitación ven cuándo estás en línea.
routes-tor-address = No oculta tu dirección IP. Eso lo hace Seguridad.
routes-blocked = Tor está bloqueado aquí
routes-relay-moves = Tu relé { $old } indica que se traslada a { $new }. Cambia a la nueva dirección para seguir recibiendo mensajes.
routes-relay-follow = Usar la nueva dirección
routes-use-tor = Usar Tor
routes-no-tor = Ahora no
routes-use-relay = Añadir un relé en su lugar
routes-invite-means = Deja torTalk abierto hasta que respondan. Quien tenga esta invitación puede ver cuándo estás en línea.
routes-invite-online = En línea por Tor. Caduca: { $time }
routes-invite-offline = Ahora no está en línea. Caduca: { $time }
routes-open-invite = Invitación por Tor
routes-close-invite = Cerrar esta invitación
routes-found = Esta invitación funciona por Tor. Ambos deben estar en línea a la vez.
routes-found-expired = Esta invitación ha caducado y ya no funciona por Tor. Pide otra o envía la tuya.
routes-own-addresses = Tus direcciones
