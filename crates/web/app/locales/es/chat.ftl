web-album = Álbum de { $count }
web-remove-files = ¿Quitar { $count } archivos de este dispositivo?
web-zoom = Amplía con dos dedos o con la rueda.
web-delete-members = «Eliminar para todos» deja aquí una marca y pide lo mismo al torTalk de cada miembro. No se puede deshacer.

web-chat-missing = No se pudo cargar una parte de esta página.

web-gallery = Imagen o vídeo
