# model-translated

more = Más
edit-cut = Cortar
edit-copy = Copiar
edit-paste = Pegar
edit-select-all = Seleccionar todo
edit-too-long = No se insertó nada: este campo admite como máximo { $limit } KiB de texto. Pega una parte más corta.

notify-somebody = Tienes un mensaje nuevo
tray-open = Abrir torTalk
tray-pause = Pausar notificaciones
tray-quit = Salir de torTalk

machine-invite-file = Invitación de torTalk
machine-saved = Guardado en { $file }
machine-sheet-saved = Guardada en { $file }. Saca el archivo de este equipo.
machine-sheet-copied = Copiada. Otras aplicaciones pueden leer el portapapeles: pégala ahora en un lugar seguro.
machine-no-printer = No se encontró un diálogo de impresión ni un visor de PDF. Guarda la hoja o cópiala a mano.
machine-no-browser = No se pudo abrir ningún navegador. Elige uno predeterminado o copia el enlace.
machine-not-copied = Aquí no se pueden copiar imágenes: guárdala
machine-no-dialog = No hay ningún diálogo de archivos disponible. Copia la imagen y pégala aquí.
machine-file-gone = Este archivo ya no está.
machine-file-denied = No tienes permiso para abrir este archivo.
machine-file-unread = Este archivo no se puede leer.
machine-file-no-picture = No es una imagen PNG, JPEG o WebP.
machine-file-large = Esta imagen es demasiado grande.
machine-nothing-copied = No hay ninguna imagen en el portapapeles.
machine-camera-gone = Se ha desconectado la cámara.
machine-camera-unknown = El formato de vídeo de esta cámara no es compatible.

notify-join-request = Nueva solicitud para unirse
notify-accepted = Tu solicitud fue aceptada
notify-reaction = Reaccionó con { $emoji } a tu mensaje
notify-reacted = Reaccionó a tu mensaje
