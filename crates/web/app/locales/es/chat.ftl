web-album = Álbum de { $count }
web-remove-files = ¿Quitar { $count } archivos de este dispositivo?
web-zoom = Amplía con dos dedos o con la rueda.
web-delete-members = «Eliminar para todos» deja aquí una marca y pide lo mismo al torTalk de cada miembro. No se puede deshacer.

web-chat-missing = No se pudo cargar una parte de esta página.

web-gallery = Imagen o vídeo

web-call-experimental = Las llamadas en el navegador son experimentales
web-call-keep-open = Mantén esta página abierta durante la llamada.
web-call-minimise = Minimizar la llamada
web-call-devices = Micrófono y altavoz
web-microphone-busy = No se pudo abrir el micrófono. Puede que otra aplicación lo esté usando.
