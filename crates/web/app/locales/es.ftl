# The messages that only the web app has. It shares the others with the desktop app.
# Model-translated.

web-limits = Límites de una página web
web-limit-page = Quien sirve esta página, o controla la wifi si la dirección empieza por http://, podría servir una falsa que lea tus mensajes.
web-limit-closed = No hay Tor, y no se envía ni se recibe nada mientras esta página está cerrada.
web-limit-storage = Tus claves y chats solo están en este navegador. Safari puede borrarlos tras siete días sin visitas, y una pestaña privada los borra al cerrarse.
web-limit-address = Si cambia la dirección del ordenador que comparte esta página, el navegador empieza vacío. Guarda una copia de seguridad y restáurala en la nueva dirección.
web-elsewhere = torTalk está abierto en otra pestaña
web-use-here = Usarlo aquí
web-no-storage = Este navegador no deja que la página guarde datos. Permite los datos de sitios o usa otro navegador.
web-store-failed = El navegador no puede guardar nada, así que no se envía ni se recibe nada. Libera espacio y torTalk continuará solo.
web-no-room = El navegador no tiene espacio para este archivo
web-gateway-down = No se puede conectar con el ordenador que comparte esta página. Comprueba la wifi y que siga compartiéndola. Si su dirección ha cambiado, haz una copia ahora y restáurala tras escanear su nuevo código.
web-gateway-refused = Falta el código o ya no es válido. Vuelve a escanear el código del ordenador.
web-gateway-outdated = El ordenador usa otra versión de torTalk. Recarga esta página.
web-gateway-full = El ordenador no admite más teléfonos. torTalk sigue intentándolo.
web-no-relay = Aún no se puede contactar con nadie. Añade un relé, o un contacto cuya invitación incluya uno.
web-relays-down = Ninguno de tus relés está conectado, así que no llegan mensajes.
web-host-title = { $name } comparte esta página
web-host-text = Como contacto tuyo, su ordenador puede guardarte mensajes cifrados mientras esta página está cerrada.
web-backup-keep = Una copia solo se restaura con su contraseña, aquí o en la aplicación de escritorio. No incluye los mensajes temporales.
web-backup-made = Comprueba que { $file } está en tus descargas. Si no, guárdalo de nuevo.
web-restore = Deja de usar antes este perfil en cualquier otro sitio. Solo puede funcionar en un lugar.
web-restore-safety = Este perfil tiene la Seguridad activada. Una página web no tiene Tor, así que los relés verían tu dirección IP.
web-passphrase-not-set = Sin establecer: la clave se guarda junto a tus chats, así que cualquiera con este dispositivo puede leerlos.
web-passphrase-set = Establecida: se pide cada vez que se abre esta página.
web-delete = Borrar de este dispositivo no se puede deshacer.
web-erase = Tus claves, contactos, mensajes y archivos se borran de este navegador. No se puede deshacer. Las copias y los archivos guardados se conservan.
web-take-photo = Hacer una foto
web-file = Archivo
web-unplayable = Este navegador no puede reproducir este mensaje de voz
web-passphrase-offer = Una frase corta es fácil de adivinar. Es mejor usar varias palabras sin relación, o anotar e introducir esta:
web-folder = Carpeta
web-folder-unreadable = Un archivo de esta carpeta no se puede leer o tiene una barra invertida en su nombre.
web-save-later = Archivos que aún se descargan: { $count }. Vuelve a guardar cuando lleguen.
web-save-missing = Archivos que no están aquí y no se guardaron: { $count }
web-unplayable-file = Este navegador no puede reproducir el archivo. Guárdalo.
