# The gateway for phones, and contacts who use a web page.

phones-title = Dejar que se unan teléfonos
phones-switch = Compartir torTalk en esta red
phones-means = El teléfono que escanee el código abre torTalk en su navegador, sin instalar nada. Dura hasta que cierres o bloquees torTalk.
phones-connected = Teléfonos conectados: { $count }
phones-scan = Escanea esto en la red de { $name }
phones-code = Código QR para teléfonos
phones-address = El navegador guarda sus chats solo para esta dirección. Antes de que este ordenador cambie de red o de dirección, pide a todos que guarden una copia en los ajustes de la página.
phones-moved = Los teléfonos se unieron por última vez en { $address } y sus chats siguen en esa dirección. Haz una copia en la pestaña antigua y restáurala en la nueva.
phones-interface = Usar la red de { $name }
phones-renew = Cambiar el código
phones-renew-means = Los teléfonos conservan sus chats y deben escanear el nuevo código.
phones-no-network = Esperando una red local. Conéctate a una wifi o crea un punto de acceso.
phones-untrusted = La Seguridad está activada, así que los teléfonos solo pueden unirse en una red de confianza.
phones-no-port = Otros programas usan los puertos TCP 45480 a 45487. Cierra uno.
phones-other-network = Este equipo está ahora en otra red. Los teléfonos solo podrán unirse tras elegirla abajo.
