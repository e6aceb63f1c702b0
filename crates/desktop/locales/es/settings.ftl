# model-translated

settings-save = Guardar

settings-restart = Algunos cambios valdrán cuando torTalk se reinicie.
settings-restart-now = Reiniciar torTalk
settings-restart-other = Otro programa hace funcionar torTalk para esta ventana. Algunos cambios valdrán cuando se reinicie ese programa.

settings-name = Tu nombre
settings-name-means = Los demás ven este nombre y estos colores
settings-name-long = Es demasiado largo para un nombre
settings-name-letters = Tiene una letra que nadie puede ver
settings-no-name = Aún sin nombre

settings-people = Personas
settings-visible = Quién puede verme aquí
settings-visible-also = ocultar escondido invisible privacidad visible
settings-visible-everyone = Todos
settings-visible-contacts = Contactos
settings-visible-nobody = Nadie
settings-visible-everyone-means = Todos los que tienen torTalk en esta red Wi-Fi ven tu nombre.
settings-visible-contacts-means = Solo tus contactos ven quién eres. Los demás pueden ver que torTalk funciona en este ordenador.
settings-visible-nobody-means = Nadie en esta red Wi-Fi te encuentra, y tú no encuentras a nadie.
settings-visible-untrusted = Seguridad está activada y aquí no hay redes de confianza, así que ahora nadie cercano te ve.
settings-carry = Llevar mensajes de amigos
settings-carry-means = Van cerrados: no puedes leerlos. { $count ->
    [0] Ahora no llevas ninguno.
    [one] Ahora llevas uno.
   *[other] Ahora llevas { $count }.
}
settings-read = Confirmaciones de lectura
settings-read-on = Tus contactos ven cuándo has leído sus mensajes.
settings-read-off = Tus contactos ven que un mensaje llegó, pero no que lo leíste.
settings-blocked = Personas bloqueadas
settings-blocked-means = { $count ->
    [0] Nadie
    [one] Una persona, cuyos mensajes no te llegan
   *[other] { $count } personas, cuyos mensajes no te llegan
}
settings-unblock = Desbloquear

settings-computer = Este equipo
settings-theme = Aspecto
settings-theme-also = tema colores oscuro claro noche
settings-theme-system = Como el sistema
settings-theme-light = Claro
settings-theme-dark = Oscuro
settings-animations = Animaciones
settings-animations-also = movimiento efectos reducir
settings-animations-system = Como el sistema
settings-animations-on = Sí
settings-animations-off = No
settings-size = Tamaño
settings-size-also = zoom escala más grande más pequeño texto letra
settings-size-means = También con Ctrl + y Ctrl −.
settings-language = Idioma
settings-language-system = Como el sistema
settings-clock = Formato de hora
settings-clock-system = Como el sistema
settings-clock-12 = 12 horas
settings-clock-24 = 24 horas
settings-notifications = Notificaciones
settings-notifications-also = sonido timbre aviso alerta mensaje
settings-notifications-means = Lo que pueden ver otros al mirar tu pantalla.
settings-notifications-all = Quién y qué
settings-notifications-names = Solo quién escribe
settings-notifications-hidden = Sin nombres
settings-notifications-off = Ninguna
settings-autostart = Abrir al encender el equipo
settings-background = Seguir al cerrar la ventana
settings-background-means = Los mensajes llegan, y llevas algunos de tus amigos.

settings-passphrase = Contraseña
settings-passphrase-also = clave frase bloqueo bloquear proteger cifrar
settings-passphrase-not-set = Sin definir: cualquiera con este ordenador puede leer tus chats.
settings-passphrase-is-set = Definida: tus chats están protegidos mientras torTalk está cerrado o bloqueado.
settings-passphrase-other = Otro programa tiene abierto este perfil. Ciérralo para cambiar la contraseña o bloquear torTalk.
settings-passphrase-set = Poner…
settings-passphrase-change = Cambiar…
settings-passphrase-old = Contraseña actual
settings-passphrase-new = Contraseña nueva
settings-passphrase-again = La misma otra vez
settings-passphrase-differs = Las dos son distintas
settings-passphrase-weak = Fácil de adivinar. Mejor unas cuantas palabras que no tengan nada que ver entre sí.
settings-passphrase-fair = Difícil de adivinar. Con una palabra más será segura.
settings-passphrase-strong = Muy difícil de adivinar
settings-passphrase-lost = Si la olvidas, nadie podrá volver a abrir tus chats.
settings-passphrase-removing = Sin contraseña, cualquiera con este ordenador puede leer tus chats.
settings-passphrase-set-now = Poner contraseña
settings-passphrase-change-now = Cambiar contraseña
settings-passphrase-remove = Quitar contraseña
settings-passphrase-remove-it = Quitarla…
settings-passphrase-show = Mostrar
settings-passphrase-hide = Ocultar
settings-lock = Bloqueo
settings-lock-now = Bloquear ahora
settings-lock-means = No se envía ni se recibe nada hasta que vuelvas a escribir la contraseña.

settings-recovery-title = Perdido o robado
settings-recovery = Código de recuperación
settings-recovery-also = perdido robado papel clave nuevo dispositivo emergencia
settings-recovery-none = En papel, demuestra a tus contactos que eres tú si pierdes este equipo o te lo roban. Aún no tienes ninguno.
settings-recovery-there = Tienes uno. Guarda el papel donde nadie lo encuentre, y no junto a este equipo.
settings-recovery-other = Otro programa hace funcionar torTalk para esta ventana. Ciérralo primero.
settings-recovery-make = Crear
settings-recovery-another = Crear otro…
settings-recovery-another-means = Los contactos que conocen el primero no creen en ningún otro. Crea otro solo si perdiste el papel: vale para la gente que añadas desde ahora.
settings-recovery-another-now = Crear otro código
settings-recovery-code = Código de recuperación
settings-recovery-address = Mi dirección
settings-recovery-begin = Qué hacer…
settings-recovery-group = Mira otra vez el grupo { $group }
settings-recovery-wrong = Compara todos los grupos con tu papel
settings-stolen = Otra persona puede escribir como yo
settings-stolen-means = Este equipo estuvo en otras manos, o alguien tiene una copia de tu perfil.
settings-stolen-none = Nada demuestra a tus contactos que eres tú. Díselo tú a cada uno y empieza con un perfil nuevo.
settings-stolen-text = Recibes una dirección nueva y un código de recuperación nuevo. Los contactos y los chats se quedan. Tus contactos te siguen solos y rechazan a quien venga con la clave vieja. Escribe el código de tu papel.
settings-stolen-now = Dejar fuera a la otra persona
settings-stolen-greeting = Mi clave vieja está en otras manos. Esta es la nueva.
settings-lost = He perdido otro dispositivo
settings-lost-means = Los contactos que tenías allí te reconocen aquí.
settings-lost-text = Escribe lo que pone en el papel del dispositivo perdido. Después añade a tus contactos con sus invitaciones, o encuéntrate con ellos.
settings-lost-address = Dirección del papel
settings-lost-now = Que me reconozcan

settings-further = Más lejos
settings-relays = Relés
settings-relays-also = servidor internet relay repetidor
settings-relays-none = Guardan tus mensajes hasta que vuelve la gente. Aún no tienes ninguno.
settings-relays-means = Guardan tus mensajes hasta que vuelve la gente. { $count ->
    [0] Ahora no se llega a ninguno.
    [one] Ahora se llega a uno.
   *[other] Ahora se llega a { $count }.
}
settings-relays-most = Cuatro relés es el máximo.
settings-relay-address = Dirección de un relé
settings-relay-wrong = Escríbela así: https://relay.example:8443
settings-relay-plain = Otros podrían escuchar en el camino. Escribe https://, o permítelo abajo.
settings-relay-twice = Ya tienes este relé
settings-relay-add = Añadir
settings-relay-remove = Quitar { $url }
settings-relay-key = Se le reconoce por su clave { $key }…
settings-relay-insecure = Otros podrían escuchar en el camino hasta él
settings-relay-open = Permitir una conexión sin cifrar
settings-relay-open-means = Otros en la red ven que usas este relé, pero no lo que escribes.
settings-relay-adopted = { $how }. Llegó con una invitación.
settings-relay-up = Disponible
settings-relay-connecting = Buscándolo
settings-relay-safety = No tiene un certificado válido, así que no se usa con la seguridad activada
settings-relay-no-tor = Solo se llega por Tor, que ahora no funciona
settings-relay-not-dialled = Solo se llega por Tor, que se usa con la seguridad activada o para relés que hayas añadido tú
settings-relay-refused = Ahora no funciona ningún relé ahí
settings-relay-silent = No responde
settings-relay-no-way = Desde esta red no hay camino hasta él
settings-relay-no-address = Nadie conoce esta dirección. Mira si está bien escrita.
settings-relay-unreachable = No disponible
settings-relay-other-key = Tiene otra clave que antes. Pregunta a quien lo lleva antes de fiarte.
settings-relay-no-relay = Lo que responde ahí no es un relé
settings-relay-not-private = Otros podrían escuchar en el camino, por eso no se usa
settings-relay-clock = El reloj de este equipo está mal, así que no se puede comprobar su certificado. Ponlo en hora.
settings-relay-expired = Su certificado ha caducado. Mira si el reloj de este equipo está bien; si lo está, pide a quien lo lleva que lo renueve.
settings-relay-not-yet-valid = Su certificado aún no es válido. Pregunta a quien lo lleva si su reloj está bien.
settings-relay-other-name = Su certificado es para otro nombre. Escribe la dirección tal como te la dieron.
settings-relay-unknown-issuer = Nadie en quien confíe este equipo responde por su certificado. Pide a quien lo lleva otro, o su dirección onion.
settings-relay-no-tls = No cifra el camino, así que otros podrían escuchar. Mira si la dirección es correcta, o pide su dirección onion.
settings-relay-other-tls = Su cifrado es demasiado antiguo. Pide a quien lo lleva que lo actualice.
settings-relay-in-the-clear = Con http:// otros podrían escuchar en el camino, por eso no se usa. Escribe https:// si tiene certificado.
settings-relay-no-authorities = Este equipo no confía en ningún certificado. Instálalos, a menudo con el paquete ca-certificates.
settings-relay-full = No admite a más personas. Usa otro relé o pregunta a quien lo lleva
settings-ways = Por dónde van las conexiones
settings-way-onion = Por Tor, oculto en ambos lados
settings-way-tor = Por Tor
settings-way-network = En esta red Wi-Fi
settings-way-direct = Por internet abierto, donde otros ven dónde estás
settings-way-other = Por otro camino
settings-way-down = Sin conexión. { $way }
settings-other-ways = Ir por otros caminos de Tor
settings-tor-off = Ahora no se usa
settings-tor-starting = Preparándose · { $percent } %
settings-tor-private = Funciona, lo inició torTalk
settings-tor-running = Funciona, en { $at }
settings-tor-fails = Sin conexión
settings-service = Sin relé
settings-service-up = Tus contactos llegan a ti por Tor.
settings-service-soon = Tus contactos pronto llegarán a ti por Tor.
settings-service-relays = Tus contactos solo llegan a ti por relés: este Tor no permite más.
settings-last-error = Lo último que falló
settings-networks = Redes
settings-networks-means = Con la seguridad activada, la gente de la misma red Wi-Fi te encuentra, y tú a ella, solo donde confías en la red.
settings-trust = Confiar en { $name }
settings-bridges = Puentes
settings-bridges-means = Caminos de entrada a Tor para redes que lo bloquean. Consigue algunos en { $page } y pégalos aquí.
settings-bridge-wrong = Aquí no hay ningún puente. Un puente contiene una dirección como 192.0.2.7:443

settings-advanced = Avanzado
settings-more-means = Puerto, redes, direcciones de personas
settings-port = Puerto
settings-port-any = Cualquiera que esté libre
settings-port-means = torTalk escucha en el puerto { $port }.
settings-port-none = torTalk no escucha en ningún puerto.
settings-port-wrong = Un puerto es un número del 1024 al 65535
settings-interfaces = Usar todas las redes que sirvan
settings-interfaces-on = Se usan todas las redes salvo túneles y redes virtuales.
settings-interfaces-off = Solo se usan las redes elegidas abajo.
settings-interface-gone = Ahora no está
settings-peers = Personas con dirección fija
settings-peers-means = Para redes en las que la gente no se encuentra sola.
settings-peer-address = Dirección y puerto
settings-peer-wrong = Escríbela así: 192.168.1.7:45454
settings-peer-add = Añadir
settings-peer-remove = Quitar { $address }
settings-hello = Avisar a desconocidos de que su saludo llegó
settings-hello-on = Los desconocidos ven que su solicitud llegó.
settings-hello-off = Los desconocidos no reciben confirmación hasta que aceptes.

settings-about = Acerca de torTalk
settings-folder = Dónde están tus chats
settings-folder-show = Mostrar
settings-version = Versión { $version }
settings-credits = Lo que han hecho otros
settings-credits-own = torTalk es libre con una licencia o con la otra, como prefieras
settings-credits-others = Letras e imágenes
settings-credits-parts = Partes que han escrito otros

settings-network = ¿Por qué no veo a nadie?
settings-network-looking = Mirando alrededor
settings-network-again = Mirar otra vez
settings-network-add = Añadir a alguien con invitación
settings-network-looked = Lo que se acaba de mirar
settings-network-people = { $count ->
    [one] Ves a una persona
   *[other] Ves a { $count } personas
}
settings-network-fine = Nada en este equipo ni en su red lo impide.
settings-network-nobody = No hay nadie más aquí
settings-network-alone = Nada lo impide. Quien abra torTalk en esta red Wi-Fi aparecerá solo.
settings-network-now = Ahora mismo
settings-network-friends = Contactos que están aquí
settings-network-no-friend = Nadie por ahora
settings-network-strangers = { $count ->
    [0] No hay nadie más aquí
    [one] Hay una persona más aquí
   *[other] Hay { $count } personas más aquí
}
settings-network-relays = Disponibles: { $up } de { $all }
settings-network-carried = { $count ->
    [0] No llevas nada de otros
    [one] Llevas un mensaje de otros
   *[other] Llevas { $count } mensajes de otros
}
settings-network-waiting = { $count ->
    [0] Los tuyos están todos en camino o han llegado.
    [one] Uno de los tuyos aún está solo en este equipo.
   *[other] { $count } de los tuyos aún están solo en este equipo.
}
