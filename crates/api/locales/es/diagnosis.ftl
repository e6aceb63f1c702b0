# The states of relays, and the findings of `doctor`.

## Relays

relay-up = Conectado
relay-captive-portal = Parece que esta red exige iniciar sesión. Hazlo desde un navegador.
relay-connecting = Conectando…
relay-private-address = Está en una red local, adonde Tor no llega. Confía en esa red o usa un relé de internet. En una red de confianza, indícalo por su dirección IP.
relay-other-key = La clave del relé ha cambiado. Si el operador lo confirma, quita el relé y vuelve a añadirlo.
relay-no-relay = El servidor de esta dirección no es un relé
relay-not-private = No se usa porque la conexión no es segura
relay-no-tor = Solo accesible por Tor, que no está conectado
relay-safety = No tiene un certificado válido, así que no se usa con la seguridad activada
relay-full = No admite a más personas. Usa otro relé o pregunta al operador
relay-refused = Conexión rechazada: no hay ningún relé en esta dirección
relay-silent = No responde
relay-no-way = No accesible desde esta red
relay-no-address = Dirección no encontrada. Comprueba que esté bien escrita.
relay-not-dialled = Solo accesible por Tor. Activa «Usar Tor con personas que están lejos» en Ajustes
relay-standby = En reserva: se está usando otra dirección del mismo relé
relay-unreachable = No disponible
relay-address-limit = Demasiadas personas usan este relé desde tu dirección IP. Espera o pregunta al operador
relay-overloaded = Este relé está sobrecargado. Espera o usa otro
relay-invite-required = Este relé exige un código de invitación del operador. Añádelo de nuevo como dirección#código
relay-invite-invalid = El código de invitación es incorrecto, se revocó o se agotó. Pide otro al operador
relay-closed = Este relé está cerrado a nuevos usuarios. Usa otro o pregunta al operador
relay-clock = El reloj de este equipo está mal, así que no se puede comprobar su certificado. Corrige la fecha y la hora.
relay-no-authorities = Este equipo no confía en ningún certificado. Instálalos, a menudo con el paquete ca-certificates.
relay-expired = Su certificado ha caducado. Comprueba si el reloj de este equipo está bien; si lo está, pide al operador que lo renueve.
relay-not-yet-valid = Su certificado aún no es válido. Pregunta al operador si su reloj está bien.
relay-other-name = Su certificado es para otro nombre. Escribe la dirección tal como te la dieron.
relay-unknown-issuer = Su certificado no es de una autoridad de confianza. Pide al operador un certificado de confianza o una dirección onion.
relay-no-tls = No admite conexiones cifradas. Comprueba la dirección o pide al operador una dirección onion. Para usarlo sin cifrar, quítalo y añádelo de nuevo con una dirección http://.
relay-other-tls = Su versión de TLS es demasiado antigua. Pide al operador que la actualice.
relay-in-the-clear = No se usa porque http:// no está cifrado. Usa https:// si el relé tiene certificado.

## Findings

doctor-node-silent =
    torTalk no responde
    Comprueba si este equipo o su disco están ocupados.
doctor-node-fails =
    No se pudo obtener el estado de torTalk
    { $error }
doctor-node-runs = torTalk está en marcha
doctor-node-older =
    Hay una versión anterior de torTalk en segundo plano, así que se omitieron algunas comprobaciones
    Ciérrala y reinicia esta aplicación.
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = Los mensajes nuevos se pueden guardar
doctor-store-fails =
    Los mensajes nuevos no se pueden guardar
    { $error }
doctor-messages-readable = torTalk puede abrir tus mensajes
doctor-messages-fail =
    torTalk no puede abrir tus mensajes
    { $error }
doctor-folder-closed = Solo tú tienes acceso a la carpeta de tu perfil
doctor-folder-open =
    Otros usuarios de este equipo tienen acceso a la carpeta de tu perfil
    Para restringirlo, ejecuta: chmod 700 '{ $dir }'
doctor-unprotected-copy =
    Una copia anterior de tus chats en { $folder } se abre sin contraseña.
    Borra esa carpeta si ya no la necesitas.
doctor-copy-with-own-passphrase =
    Una copia anterior de tus chats en { $folder } se abre con la contraseña que tenía entonces.
    Borra esa carpeta si ya no la necesitas.
doctor-disk-full =
    En este disco solo quedan { $free_mib } MiB libres
    Libera algo de espacio.
doctor-disk-free = En este disco hay { $free_mib } MiB libres
doctor-disk-unknown = No se sabe cuánto espacio libre hay en este disco
doctor-clock-long-ago =
    El reloj del sistema marca { $time }, y eso fue hace mucho
    Corrige la fecha y la hora.
doctor-clock-behind-stored =
    El reloj va { $off_ms } por detrás de lo que se guardó aquí
    Comprueba si está en hora.
doctor-clock-certificate =
    El reloj del sistema marca { $time }, y según eso el certificado de { $url } no es válido
    Corrige la fecha y la hora.
doctor-clock-right = El reloj del sistema marca { $time }
doctor-clock-behind =
    El reloj va { $off_ms } por detrás de otros { $count }
    Corrige la fecha y la hora.
doctor-clock-ahead =
    El reloj va { $off_ms } por delante de otros { $count }
    Corrige la fecha y la hora.
doctor-clock-behind-one =
    El reloj va { $off_ms } por detrás del de { $whose }
    Pon en hora el que esté mal.
doctor-clock-ahead-one =
    El reloj va { $off_ms } por delante del de { $whose }
    Pon en hora el que esté mal.
doctor-clock-behind-carriers =
    El reloj va al menos { $off_ms } por detrás de los dispositivos que llevan mensajes para todos
    Pueden descartar tus mensajes. Pon en hora el reloj que esté mal.
doctor-clock-ahead-carriers =
    El reloj va al menos { $off_ms } por delante de los dispositivos que llevan mensajes para todos
    Pueden descartar tus mensajes. Pon en hora el reloj que esté mal.
doctor-clock-of-ahead =
    El reloj de { $whose } va { $off_ms } adelantado
    Avisa, o mira si el tuyo está en hora.
doctor-clock-of-behind =
    El reloj de { $whose } va { $off_ms } atrasado
    Avisa, o mira si el tuyo está en hora.
doctor-port-open = torTalk escucha en el puerto { $port }
doctor-port-free = El puerto { $port } está libre
doctor-port-in-use = El puerto { $port } está ocupado, así que torTalk usa otro
doctor-port-taken =
    Otro programa usa el puerto { $port }
    Ciérralo o elige otro puerto en los ajustes.
doctor-port-unusable =
    torTalk no puede usar el puerto { $port }
    Elige otro en los ajustes.
doctor-interfaces-unknown =
    No se pudieron listar las interfaces de red
    { $error }
doctor-interface-missing =
    La interfaz de red { $name } no está disponible
    Conéctala o elige otra en los ajustes.
doctor-interfaces-used = Interfaces de red seleccionadas: { $names }
doctor-interfaces-modem = Conectado por módem ({ $name }). En él no se buscan personas cercanas
doctor-interfaces-none =
    Este equipo no está en ninguna red
    Sirve cualquier wifi, incluso el punto de acceso de un teléfono sin internet. Ambos deben conectarse a él. También sirve un cable de red entre dos equipos, sin router. Una memoria USB puede llevar mensajes y archivos entre ambos.
doctor-interfaces-virtual =
    Este equipo solo está en { $names }, que se omite por ser un túnel o una red virtual
    Conéctalo a otra, o elige esa en los ajustes.
doctor-firewall-lets = Las conexiones de este equipo consigo mismo funcionan
doctor-firewall-on =
    El cortafuegos { $name } está activo y puede bloquear conexiones entrantes
    Para permitir torTalk, ejecuta: { $command }
doctor-firewall-blocks =
    El cortafuegos de este equipo bloquea el puerto { $port }
    Permite conexiones entrantes en el puerto TCP { $port }.
doctor-firewall-keeps-in =
    El cortafuegos de este equipo bloquea las conexiones salientes a { $address }
    Permite las conexiones TCP salientes.
doctor-hidden = Tu visibilidad está en «Nadie»
doctor-discovery-off = La detección está desactivada: torTalk solo se conecta a las direcciones de los ajustes
doctor-multicast-works = Este equipo recibe sus propias balizas de prueba
doctor-multicast-partial = La detección automática funciona en { $interface }, pero no desde la dirección { $address }
doctor-multicast-blocked =
    El cortafuegos de este equipo bloquea la detección de personas cercanas
    Permite el tráfico entrante y saliente en el puerto UDP { $port }.
doctor-multicast-unsent =
    La detección automática no funciona en { $interface }
    Añade contactos por invitación o introduce sus direcciones IP en los ajustes.
doctor-multicast-unheard =
    Otra aplicación bloquea la detección de personas cercanas
    Comprueba cuál usa el puerto UDP { $port }.
doctor-multicast-lost =
    { $address } está conectado, pero la detección automática no encuentra a nadie
    O esta red la bloquea, o los demás están ocultos. Introduce sus direcciones IP en los ajustes.
doctor-neighbour-refuses = Se detectó { $address }, pero no acepta conexiones en el puerto { $port }
doctor-neighbour-blocked =
    { $address } responde, pero un cortafuegos de ese dispositivo o de este bloquea el puerto { $port }
    Permite allí el puerto TCP { $port } entrante y aquí el TCP saliente.
doctor-neighbours-silent =
    Detectados pero inaccesibles: { $addresses }. Otros dispositivos sí son accesibles
    Puede que su cortafuegos bloquee todas las conexiones.
doctor-neighbours-apart =
    Esta red aísla los dispositivos entre sí, o sus cortafuegos bloquean todas las conexiones
    Detectados pero inaccesibles: { $addresses }. Usa otra red, como el punto de acceso de un teléfono, o un relé.
doctor-neighbours-none =
    No se encontraron dispositivos: no hay nadie cerca, están ocultos o tienen Seguridad activada, o esta red bloquea la detección
    Puedes introducir la dirección IP de un dispositivo en los ajustes.
doctor-neighbours-here = Detectados: { $heard } · conectados: { $linked }
doctor-neighbours-loopback = Tus ajustes de red desactivan la detección en esta red, así que no se encuentra a nadie cerca
doctor-relays-unknown = Se desconoce el estado de tus relés
doctor-safety-on = La seguridad está activada: no hay acceso a nada fuera de la red local
doctor-tor-clock-ahead =
    El reloj va { $off_ms } adelantado, y Tor necesita la hora correcta
    Corrige la fecha y la hora.
doctor-tor-clock-behind =
    El reloj va { $off_ms } atrasado, y Tor necesita la hora correcta
    Corrige la fecha y la hora.
doctor-tor-clock =
    El reloj va mal, y Tor necesita la hora correcta
    Corrige la fecha y la hora.
doctor-tor-no-network =
    Tor no tiene salida a internet
    Conecta este equipo a una red con acceso a internet. { view-no-internet-advice }
doctor-tor-blocked =
    Desde aquí no se llega a Tor, quizá porque esta red lo bloquea
    Consigue puentes en { $bridges } y escríbelos en Seguridad. Si ya usas puentes, prueba otros.
doctor-tor-transport =
    Falta un programa que tus puentes necesitan: { $name }
    Instálalo: { $command }
doctor-tor-transport-unknown =
    Falta un programa que tus puentes necesitan
    Instala el de { $name }.
doctor-tor-missing-here =
    Tor no está instalado
    Consíguelo aquí: { $page }
doctor-tor-other-program =
    El programa que escucha en { $socks } no es Tor
    Ciérralo e inicia Tor.
doctor-tor-silent =
    Tor no responde en { $socks }
    Inícialo.
doctor-tor-system-silent =
    El Tor del sistema no se está ejecutando
    Inícialo. Este sistema no permite que torTalk inicie su propio Tor.
doctor-tor-unproved =
    Aún no se ha logrado ninguna conexión por Tor en { $socks }, y Tor no informa de su estado
    Añade un relé o da a torTalk acceso al puerto de control de Tor.
doctor-tor-fails =
    Tor no avanza
    { $error }
doctor-tor-folder =
    Otro programa usa la instancia de Tor de este perfil
    Ciérralo.
doctor-tor-too-old =
    Tor { $version } es demasiado antiguo
    Descarga la versión 0.4.6 o posterior de { $page }
doctor-tor-settings =
    No se puede usar Tor con los ajustes actuales
    { $error }
doctor-tor-unknown = Tor no funciona
doctor-tor-works = Tor está conectado
doctor-tor-starting = Conectando a Tor: { $percent } %
doctor-network-not-trusted =
    La seguridad está activada, así que no se busca a nadie en { $interface }
    Confía en esta red si es tuya o de amigos.
doctor-moved-relay =
    Tu relé { $url } indica que se traslada a { $new }
    Añade la nueva dirección para seguir recibiendo mensajes.
doctor-local-relay =
    { $url } está en alguna red local, adonde Tor no llega
    Confía en la red en la que está, o usa un relé de internet. En una red de confianza, indícalo por su dirección IP.
doctor-tor-missing =
    Tor no está instalado
    Instálalo: { $command }
doctor-setting-unusable =
    No se puede usar un ajuste
    { $error }
doctor-setting-unused =
    Un ajuste no tiene efecto
    { $error }
doctor-settings-restart =
    Los ajustes modificados aún no se aplican
    Reinicia torTalk para aplicarlos.
doctor-settings-unsaved =
    Un ajuste modificado aún no se puede guardar
    Se deshará si torTalk se detiene o se bloquea antes, aunque se trate de Seguridad.
doctor-settings-wrong =
    Hay un error en el archivo de los ajustes
    { $error }
doctor-captive-portal =
    Esta red redirige el tráfico web a { $page }, probablemente su página de acceso
    Inicia sesión desde un navegador.
doctor-portal-unknown =
    Una red que exige iniciar sesión también bloquea Tor, y con la seguridad activada torTalk no puede comprobarlo
    Si esta red tiene página de acceso, inicia sesión primero desde un navegador.
doctor-errands-offer =
    No se puede llegar a ninguno de tus relés
    Si un vecino tiene internet y lo comparte, tus mensajes pueden pasar por él. Activa «Enviar a través de vecinos» en los ajustes.
doctor-errands-answered = Un relé ha respondido a través de los vecinos en los últimos tres días
doctor-errands-unanswered =
    Aún no ha llegado ninguna respuesta a través de los vecinos
    Alguien a quien lleguen los portadores o una memoria USB tiene que compartir su internet, y el relé necesita una versión actual.
doctor-errands-old-relay =
    El relé { $url } es demasiado antiguo para llegar a él a través de los vecinos
    Pide a su operador que lo actualice mientras aún tienes conexión.
doctor-uplink-on = Compartes tu internet con los vecinos
doctor-uplink-no-tor =
    Los mensajes de tus vecinos esperan porque Tor no funciona
    Haz que Tor se conecte, o indica en los ajustes los relés a los que se puede conectar sin él.
doctor-uplink-limited =
    Los mensajes de tus vecinos esperan por el límite para compartir tu internet
    Saldrán cuando permita más, como tarde después de la medianoche UTC.
doctor-uplink-unlisted =
    Tus vecinos piden relés que no están en tu lista
    Esos mensajes no salen a través de ti. Comprueba los nombres y los puertos.
doctor-uplink-unreachable = Compartes tu internet, pero no se pudo usar el último relé que se intentó
doctor-phones-waiting =
    Los teléfonos no pueden unirse
    { $error }
doctor-phones-reached = Un teléfono ha llegado a { $address }
doctor-phones-unreached =
    Ningún teléfono ha llegado aún a { $address } con este código
    Si la página no carga, usa la misma wifi y permite el puerto TCP { $port } en el cortafuegos. Las wifis públicas y de invitados suelen aislar los dispositivos. En ese caso, crea un punto de acceso en este ordenador o en un teléfono y conéctalos todos a él.
doctor-direct-up = Hay un enlace directo con { $name }
doctor-direct-no-server =
    No hay enlace directo con { $name }
    Ningún servidor STUN ha visto una dirección pública tuya. Pide al operador de tu relé que active STUN o define network.stun en settings.toml. Un servidor de tu red privada no sirve.
doctor-direct-udp-blocked =
    No hay enlace directo con { $name }
    Ningún servidor STUN respondió. Esta red, o el cortafuegos del servidor, bloquea UDP.
doctor-direct-peer-no-address =
    No hay enlace directo con { $name }
    Ningún servidor STUN ha visto una dirección pública suya, o no puede usar UDP.
doctor-direct-symmetric =
    No hay enlace directo con { $name }
    Estás detrás de un NAT simétrico, algo habitual en redes móviles y de empresa. Prueba con otra red.
doctor-direct-peer-symmetric =
    No hay enlace directo con { $name }
    Está detrás de un NAT simétrico. Podría probar con otra red.
doctor-direct-no-path =
    No hay enlace directo con { $name }
    Un router o un cortafuegos intermedio descartó los paquetes de prueba.
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-minutes = { $count ->
    [one] { $count } minuto
   *[other] { $count } minutos
}
doctor-hours = { $count ->
    [one] { $count } hora
   *[other] { $count } horas
}
doctor-days = { $count ->
    [one] { $count } día
   *[other] { $count } días
}
doctor-relay = un relé
