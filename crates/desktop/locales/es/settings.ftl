# model-translated

settings-restart = Algunos cambios se aplicarán al reiniciar.
settings-restart-now = Reiniciar torTalk
settings-restart-other = Otro proceso de torTalk está usando este perfil. Algunos cambios se aplicarán cuando se reinicie ese proceso.

settings-own-id = Tu ID de torTalk empieza por { $digits }
settings-own-id-means = Los demás lo ven si tu nombre se parece al de otra persona.
settings-name-long = Este nombre es demasiado largo
settings-name-letters = Este nombre contiene un carácter invisible
settings-no-name = Aún sin nombre

settings-people = Privacidad
settings-visible-also = ocultar escondido invisible privacidad visible
settings-visible-everyone-means = Todos los que tienen torTalk en esta red ven tu nombre.
settings-visible-contacts-means = Solo tus contactos ven quién eres. Los demás pueden ver que torTalk funciona en este equipo.
settings-visible-nobody-means = Nadie en esta red te encuentra, y tú no encuentras a nadie. Los contactos que ya están conectados siguen conectados.
settings-visible-untrusted = Seguridad está activada y aquí no hay redes de confianza, así que ahora nadie cercano te ve. Otros perfiles de este ordenador sí te ven.
settings-visible-no-discovery = Tus ajustes de red desactivan la detección en esta red, así que no se encuentra a nadie cerca. Esta opción sigue aplicándose a quien se conecte a la dirección de este equipo.
settings-visible-no-tor = Tu visibilidad es «Nadie», lo que también impide nuevas conexiones con contactos por Tor. Sin conexión, los mensajes necesitan un relé o un contacto común que los reenvíe.
settings-carry = Llevar mensajes de contactos
settings-carry-means = Guarda mensajes cifrados y los reenvía si el destinatario también es tu contacto. No puedes leerlos. { $count ->
    [0] Ahora no hay ninguno guardado.
    [one] Ahora hay { $count } guardado.
   *[other] Ahora hay { $count } guardados.
}
settings-carry-count = El recuento incluye confirmaciones y actualizaciones de claves.
settings-carry-off = Los mensajes guardados se siguen reenviando, pero no se aceptan nuevos.
settings-blocked-means = { $count ->
    [0] Nadie
    [one] Una persona, cuyos mensajes no te llegan
   *[other] { $count } personas, cuyos mensajes no te llegan
}

settings-further = Conexiones
settings-security = Protección
settings-computer = General
settings-theme = Tema
settings-theme-also = aspecto apariencia colores oscuro claro noche
settings-theme-system = Del sistema
settings-theme-light = Claro
settings-theme-dark = Oscuro
settings-animations = Animaciones
settings-animations-also = movimiento efectos reducir
settings-animations-system = Del sistema
settings-animations-on = Sí
settings-animations-off = No
settings-size = Nivel de zoom
settings-size-also = tamaño escala más grande más pequeño texto letra
settings-size-means = También con Ctrl + y Ctrl −.
settings-clock = Formato de hora
settings-clock-system = Del sistema
settings-clock-12 = 12 horas
settings-clock-24 = 24 horas
settings-notifications-also = sonido timbre aviso alerta mensaje
settings-notifications-means = Cualquiera que vea tu pantalla puede leerlas.
settings-notifications-all = Nombre y mensaje
settings-notifications-names = Solo el nombre
settings-notifications-hidden = Sin nombre ni texto
settings-notifications-off = Desactivadas
settings-autostart = Abrir al iniciar sesión
settings-background = Seguir en segundo plano
settings-background-means = Sigue recibiendo y reenviando mensajes con la ventana cerrada.

settings-passphrase-also = clave frase bloqueo bloquear proteger cifrar
settings-passphrase-not-set = Sin definir: cualquiera con este equipo puede leer tus chats.
settings-passphrase-is-set = Definida: tus chats están protegidos mientras torTalk está cerrado o bloqueado.
settings-passphrase-copy = Definida. Una copia anterior de tus chats en { $folder } se abre sin contraseña. Borra esa carpeta si ya no la necesitas.
settings-passphrase-old-copy = Definida. Una copia anterior de tus chats en { $folder } se abre con la contraseña que tenía entonces. Borra esa carpeta si ya no la necesitas.
settings-passphrase-copies = Definida. Las copias anteriores de tus chats en { $folder } se abren con la contraseña que tenían entonces, o sin ella si no tenían ninguna. Borra esas carpetas si ya no las necesitas.
settings-passphrase-other = Otro proceso de torTalk está usando este perfil. Ciérralo para cambiar la contraseña o bloquear torTalk.
settings-passphrase-set = Poner…
settings-passphrase-change = Cambiar…
settings-passphrase-old = Contraseña actual
settings-passphrase-weak = Fácil de adivinar. Mejor unas cuantas palabras que no tengan nada que ver entre sí.
settings-passphrase-fair = Difícil de adivinar. Añade otra palabra para reforzarla.
settings-passphrase-strong = Muy difícil de adivinar
settings-passphrase-removing = Sin contraseña, cualquiera con este equipo puede leer tus chats.
settings-passphrase-remove-it = Quitarla…
settings-passphrase-show = Mostrar
settings-passphrase-hide = Ocultar
settings-lock = Bloqueo

settings-recovery-title = Recuperación
settings-recovery-also = perdido robado papel clave nuevo dispositivo emergencia
settings-recovery-none = Aún no creado. Demuestra tu identidad a tus contactos si pierdes este equipo o te lo roban.
settings-recovery-there = Creado. Guarda la hoja de recuperación en un lugar seguro, lejos de este equipo.
settings-recovery-other = Otro proceso de torTalk está usando este perfil. Ciérralo primero.
settings-recovery-begin = Recuperar…
settings-recovery-group = Comprueba el grupo { $group } del código
settings-stolen-means = Alguien tuvo acceso a este equipo o tiene una copia de tu perfil, y podría suplantarte.
settings-stolen-none = Sin código de recuperación no puedes demostrar tu identidad a tus contactos. Avisa tú a cada uno y crea un perfil nuevo.
settings-stolen-text = Obtienes una clave, una invitación y un código de recuperación nuevos, y conservas tus contactos y chats. Los contactos con los que has hablado desde que creaste la hoja de recuperación pasan automáticamente a la clave nueva. Los demás, incluidos quienes te conocían con un código que has reemplazado, reciben una solicitud, para la que, con Seguridad activada, hace falta un relé o una red en la que ambos confiéis. Introduce el código de tu hoja de recuperación.
settings-stolen-now = Reemplazar mi clave
settings-stolen-greeting = Me han robado la clave anterior. Esta es la nueva.
settings-stolen-sends = Los contactos bloqueados no reciben aviso y pueden seguir confiando en la clave antigua. Los demás reciben de tu parte este mensaje, sin temporizador: «{ $text }»
settings-lost-means = Los contactos que tenías allí te reconocen aquí.

settings-relays-also = servidor internet relay repetidor
settings-relay-wrong-onion = Escribe la dirección onion completa y su puerto, sin https://
settings-relay-plain = Esta dirección no está cifrada. Usa https:// o permite abajo una conexión sin cifrar.
settings-relay-key = Clave fijada: { $key }…
settings-relay-insecure = Conexión sin cifrar permitida
settings-relay-open = Permitir una conexión sin cifrar
settings-relay-open-means = Otros en la red ven que usas este relé, pero no lo que escribes.
settings-relay-fill-in = Introducir esta dirección abajo
settings-relay-superseded = Tus contactos dejan de usarlo en cuanto te acepta un relé añadido por ti.
settings-relay-adopted-no-tls = No admite conexiones cifradas. Comprueba la dirección o pide al operador una dirección onion. Para usarlo sin cifrar, añádelo con una dirección http://.
settings-ways = Conexiones
settings-way-onion = Por Tor, ambas direcciones IP ocultas
settings-way-tor = Por Tor
settings-way-network = En este equipo o en la red local
settings-way-direct = Por internet sin Tor, dirección IP visible
settings-way-other = Otra ruta
settings-way-stranger = { $name } (no es un contacto)
settings-way-other-relay = { $name } (relé de otra persona)
settings-way-down = Sin conexión. { $way }
settings-way-none = No se permite ninguna ruta
settings-other-ways = Usar circuitos de Tor nuevos
settings-tor-off = Ahora no se usa
settings-tor-starting = Conectando · { $percent } %
settings-tor-private = Conectado, iniciado por torTalk
settings-tor-running = Conectado, usando Tor en { $at }
settings-tor-fails = Sin conexión
settings-service = Conexiones sin relé
settings-service-up = Los contactos que usan Tor y tienen tu dirección onion pueden llegar a ti por Tor.
settings-service-soon = Tus contactos pronto llegarán a ti por Tor.
settings-service-relays = Tus contactos solo pueden contactarte por relés: esta instancia de Tor no permite a torTalk alojar un servicio onion.
settings-last-error = Último error
settings-networks = Redes actuales
settings-networks-means = Con la seguridad activada, tú y las personas cercanas solo se encuentran en redes de tu confianza. Debajo de cada red aparece la dirección MAC de su router o su rango de IP.
settings-networks-earlier = Una red con router sigue siendo de confianza y aparece aquí cuando vuelves a estar en ella. Una sin router, indicada por su rango de IP, solo lo es hasta que se desconecta o torTalk se detiene, se bloquea o cambia sus claves.
settings-trust-unknown = Aún no se conoce la dirección del router
settings-trust = Confiar en la red de { $name }
settings-bridges = Puentes
settings-bridges-means = Los puentes te conectan a Tor en redes que lo bloquean. Consíguelos en { $page } y pégalos aquí.
settings-bridge-wrong = Aquí no hay ningún puente. Un puente contiene una dirección como 192.0.2.7:443

settings-advanced = Avanzado
settings-more-means = Puerto, interfaces de red, direcciones IP fijas
settings-port = Puerto
settings-port-any = Automático
settings-port-means = torTalk escucha en el puerto { $port }.
settings-port-none = torTalk no escucha en ningún puerto.
settings-port-wrong = Un puerto es un número del 1024 al 65535
settings-interfaces = Elegir interfaces de red automáticamente
settings-interfaces-on = Con las personas cercanas se usan todas las interfaces salvo túneles y virtuales. Los relés y Tor siguen las rutas del sistema.
settings-interfaces-off = Solo se buscan personas cercanas en las interfaces seleccionadas abajo. Los relés, Tor y otras direcciones siguen las rutas del sistema.
settings-interface-gone = No disponible ahora
settings-peers = Conectar por dirección
settings-peers-means = Para redes en las que no funciona la detección automática.
settings-peers-unused = Estas direcciones no se usan mientras nadie pueda verte.
settings-peers-reveal = Quien esté en una dirección IP que añadas sabrá quién eres, aunque sea un desconocido.
settings-peer-name-unused = No se usa: resolver un nombre de host eludiría Tor
settings-peer-address = Dirección y puerto
settings-peer-wrong = Introduce una dirección como 192.168.1.7:45454
settings-peer-add = Añadir
settings-peer-remove = Quitar { $address }
settings-hello = Confirmación de entrega de solicitudes
settings-hello-on = Los remitentes conectados contigo ven que su solicitud llegó. No se envía ninguna confirmación por un relé hasta que aceptes.
settings-hello-off = Los remitentes no reciben confirmación hasta que aceptes. Aun así, pueden ver que tu dispositivo recogió la solicitud.

settings-about = Acerca de torTalk
settings-folder = Carpeta del perfil
settings-folder-show = Abrir
settings-credits-own = torTalk es software libre, bajo cualquiera de estas licencias
settings-credits-others = Fuentes e iconos
settings-credits-parts = Bibliotecas de terceros

settings-network = Diagnóstico de red
settings-network-looking = Comprobando…
settings-network-again = Volver a comprobar
settings-network-relay = Problema con el relé { $url }
settings-network-add = Añadir contacto por invitación
settings-network-looked = Resultados de la última comprobación
settings-network-people = { $count ->
    [one] Conexión con { $count } persona
   *[other] Conexión con { $count } personas
}
settings-network-fine = No se encontraron problemas en este equipo ni en su red.
settings-network-nobody = Nadie conectado cerca
settings-network-alone = No se encontraron problemas. Quien abra torTalk en esta red aparecerá automáticamente, salvo que esté oculto o bloqueado.
settings-network-now = Estado actual
settings-network-friends = Contactos conectados
settings-network-no-friend = Nadie por ahora
settings-network-strangers = { $count ->
    [0] No hay más personas cerca
    [one] { $count } persona más cerca
   *[other] { $count } personas más cerca
}
settings-network-relays = Conectados: { $up } de { $all }
settings-network-carried = { $count ->
    [0] No llevas nada de otros
    [one] Llevas un mensaje de otros
   *[other] Llevas { $count } mensajes de otros
}
settings-network-waiting = Pendientes de envío desde este equipo: { $count } (mensajes, confirmaciones y actualizaciones de claves).

settings-erase-means = Borrar este perfil de este ordenador: claves, contactos y mensajes
settings-erase-what = Tus claves, contactos, mensajes, borradores y los ajustes de este perfil se borran de este ordenador. No se puede deshacer.
settings-erase-forgot = Sin su contraseña, este perfil no se puede abrir. Si tienes una copia de seguridad, cancela y restáurala. Si no, puedes borrar el perfil y empezar de nuevo. Con tu hoja de recuperación, elige después «{ $lost }» en los ajustes.
settings-erase-backups = No se eliminan las copias de seguridad, los chats exportados, otros perfiles ni los archivos, invitaciones y códigos de recuperación que hayas guardado.
settings-erase-copy = También se borra el perfil que una restauración movió a { $folder }.
settings-erase-shared = Se detiene el otro programa que tiene abierto este perfil.
settings-erase-busy = Eliminándolo todo…
settings-erase-done = El perfil se ha eliminado.
settings-erase-gone = El perfil se eliminó o se movió.
settings-erase-foreign = El perfil se ha eliminado. Se han dejado los archivos de su carpeta que no son de torTalk.
settings-erase-linked = El perfil se ha eliminado, pero algunos archivos tienen otro enlace duro en el que sigue su contenido.
