# Routes and network problems. Translated by a language model.

settings-way-none = No se permite ninguna ruta
settings-relay-private-address = Está en una red local, adonde Tor no llega. Confía en esa red o usa un relé de internet. En una red de confianza, indícalo por su dirección IP.
settings-relay-captive-portal = Parece que esta red exige iniciar sesión. Hazlo desde un navegador.
doctor-captive-portal =
    Esta red redirige el tráfico web a { $page }, probablemente su página de acceso
    Inicia sesión desde un navegador.
doctor-portal-unknown =
    Una red que exige iniciar sesión también bloquea Tor, y con la seguridad activada torTalk no puede comprobarlo
    Si esta red tiene página de acceso, inicia sesión primero desde un navegador.
