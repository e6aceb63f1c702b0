doctor-node-silent =
    torTalk no responde
    Mira si este equipo o su disco están ocupados.
doctor-node-fails =
    torTalk no dice cómo está
    { $error }
doctor-node-runs = torTalk está en marcha
doctor-node-older =
    Para esta ventana funciona un torTalk más antiguo, así que no se ha mirado todo
    Ciérralo y vuelve a abrir este.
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
doctor-folder-closed = Solo tú puedes ver la carpeta de tus chats
doctor-folder-open =
    Otras personas en este equipo pueden ver la carpeta de tus chats
    Ciérrala para ellas: chmod 700 '{ $dir }'
doctor-disk-full =
    En este disco solo quedan { $free_mib } MB libres
    Libera algo de espacio.
doctor-disk-free = En este disco hay { $free_mib } MB libres
doctor-disk-unknown = No se sabe cuánto espacio libre hay en este disco
doctor-clock-long-ago =
    El reloj dice { $time }, y eso fue hace mucho
    Ponlo en hora.
doctor-clock-behind-stored =
    El reloj va { $off_ms } por detrás de lo que se guardó aquí
    Mira si está en hora.
doctor-clock-certificate =
    El reloj dice { $time }, y según eso el certificado de { $url } no es válido
    Ponlo en hora.
doctor-clock-right = El reloj dice { $time }
doctor-clock-behind =
    El reloj va { $off_ms } por detrás de otros { $count }
    Ponlo en hora.
doctor-clock-ahead =
    El reloj va { $off_ms } por delante de otros { $count }
    Ponlo en hora.
doctor-clock-behind-one =
    El reloj va { $off_ms } por detrás del de { $whose }
    Pon en hora el que esté mal.
doctor-clock-ahead-one =
    El reloj va { $off_ms } por delante del de { $whose }
    Pon en hora el que esté mal.
doctor-clock-of-ahead =
    El reloj de { $whose } va { $off_ms } adelantado
    Avisa, o mira si el tuyo está en hora.
doctor-clock-of-behind =
    El reloj de { $whose } va { $off_ms } atrasado
    Avisa, o mira si el tuyo está en hora.
doctor-port-open = torTalk espera a los demás en el puerto { $port }
doctor-port-free = El puerto { $port } está libre
doctor-port-in-use = El puerto { $port } está ocupado, así que torTalk usa otro
doctor-port-taken =
    Otro programa usa el puerto { $port }
    Ciérralo o elige otro puerto en los ajustes.
doctor-port-unusable =
    torTalk no puede usar el puerto { $port }
    Elige otro en los ajustes.
doctor-interfaces-unknown =
    No se pueden ver las redes de este equipo
    { $error }
doctor-interface-missing =
    La red { $name } no está
    Conéctala o elige otra en los ajustes.
doctor-interfaces-used = Redes en uso: { $names }
doctor-interfaces-none =
    Este equipo no está en ninguna red
    Conéctalo a una.
doctor-interfaces-virtual =
    Este equipo solo está en { $names }, que se omite por ser un túnel o una red virtual
    Conéctalo a otra, o elige esa en los ajustes.
doctor-firewall-lets = Las conexiones de este equipo consigo mismo funcionan
doctor-firewall-on =
    { $name } en este equipo solo deja entrar lo que se le ha permitido
    Para que otros lleguen, ejecuta: { $command }
doctor-firewall-blocks =
    El cortafuegos de este equipo bloquea el puerto { $port }
    Deja entrar el puerto TCP { $port }.
doctor-firewall-keeps-in =
    El cortafuegos de este equipo no deja salir nada hacia { $address }
    Deja salir TCP.
doctor-hidden = Has elegido que nadie pueda verte
doctor-discovery-off = No se busca a nadie: solo se prueban las direcciones de los ajustes
doctor-multicast-works = Nada en este equipo impide que la gente se encuentre
doctor-multicast-blocked =
    El cortafuegos de este equipo impide que la gente se encuentre
    Deja entrar y salir el puerto UDP { $port }.
doctor-multicast-unsent =
    En { $interface } la gente no se encuentra sola
    Añádela con una invitación o escribe sus direcciones en los ajustes.
doctor-multicast-unheard =
    Otro programa impide que la gente se encuentre
    Mira cuál usa el puerto UDP { $port }.
doctor-multicast-lost =
    { $address } está conectado, pero aquí la gente no se encuentra sola
    O lo impide esta red, o se ocultan. Escribe direcciones de personas en los ajustes.
doctor-neighbour-refuses = Se ha oído a { $address }, pero no responde en el puerto { $port }
doctor-neighbour-blocked =
    { $address } responde, pero no en el puerto { $port }: lo impide un cortafuegos, allí o aquí
    Deja entrar allí el puerto TCP { $port } y salir TCP aquí.
doctor-neighbours-silent =
    Se oye a { $addresses }, pero no se llega; a otros sí
    Quizá un cortafuegos allí lo bloquea todo.
doctor-neighbours-apart =
    Esta red mantiene separados los dispositivos, o sus cortafuegos lo bloquean todo
    Se oye a { $addresses }, pero no se llega. Usa otra red, por ejemplo la de un teléfono, o un relé.
doctor-neighbours-none =
    No se oye a nadie: no hay nadie, o esta red impide que la gente se encuentre
    Puedes escribir la dirección de alguien en los ajustes.
doctor-neighbours-here = Se oye a: { $heard } · conectados: { $linked }
doctor-relays-unknown = No se sabe cómo están tus relés
doctor-safety-on = La seguridad está activada: no se llega a lo que no está en esta red Wi-Fi
doctor-tor-clock-ahead =
    El reloj va { $off_ms } adelantado, y Tor lo necesita en hora
    Ponlo en hora.
doctor-tor-clock-behind =
    El reloj va { $off_ms } atrasado, y Tor lo necesita en hora
    Ponlo en hora.
doctor-tor-clock =
    El reloj va mal, y Tor lo necesita en hora
    Ponlo en hora.
doctor-tor-no-network =
    Tor no encuentra ninguna red
    Conecta este equipo a una.
doctor-tor-blocked =
    Desde aquí no se llega a Tor, quizá porque esta red lo bloquea
    Consigue puentes en { $bridges } y escríbelos en Seguridad.
doctor-tor-transport =
    Falta un programa que tus puentes necesitan: { $name }
    Instálalo: { $command }
doctor-tor-transport-unknown =
    Falta un programa que tus puentes necesitan
    Instala el de { $name }.
doctor-tor-missing-here =
    Tor no está en este equipo
    Consíguelo aquí: { $page }
doctor-tor-other-program =
    Hay otro programa donde debería estar Tor, en { $socks }
    Ciérralo e inicia Tor.
doctor-tor-silent =
    Tor no responde en { $socks }
    Inícialo.
doctor-tor-unproved =
    Aún no se ha llegado a nada por el Tor de { $socks }, y no dice si funciona
    Añade un relé, o deja que torTalk use el puerto de control de Tor.
doctor-tor-fails =
    Tor no avanza
    { $error }
doctor-tor-folder =
    Otro programa usa el Tor de este torTalk
    Ciérralo.
doctor-tor-settings =
    Tor no se puede usar como dicen los ajustes
    { $error }
doctor-tor-unknown = Tor no funciona
doctor-tor-works = Tor funciona
doctor-tor-starting = Tor se está preparando: { $percent } %
doctor-network-not-trusted =
    La seguridad está activada, así que no se busca a nadie en { $interface }
    Confía en esta red si es tuya o de amigos.
doctor-local-relay =
    { $url } está en alguna red local, adonde Tor no llega
    Confía en la red en la que está, o usa un relé de internet.
doctor-tor-missing =
    Tor no está en este equipo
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
doctor-settings-wrong =
    Hay un error en el archivo de los ajustes
    { $error }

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
