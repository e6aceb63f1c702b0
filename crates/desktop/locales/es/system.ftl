# model-translated

system-close-title = ¿Dejar torTalk en ejecución?
system-close-text = Este escritorio no tiene bandeja del sistema, así que ningún icono indicará que torTalk sigue en ejecución. Ábrelo de nuevo para recuperar la ventana. Si sales, los mensajes esperan hasta el próximo inicio.
system-close-locked = Este escritorio no tiene bandeja del sistema, así que ningún icono indicará que torTalk está en marcha. No recibe mensajes hasta que lo inicies de nuevo y abras tu perfil.
system-close-shared = Este escritorio no tiene bandeja del sistema, así que ningún icono mostrará que la aplicación sigue abierta. Si sales, otro proceso de torTalk seguirá recibiendo tus mensajes, pero no tendrás notificaciones.
system-close-keep = Dejar en ejecución
system-close-sheet = Confirma o cancela esta hoja antes de cerrar torTalk. Su código no es válido hasta que la confirmes.
system-unsaved-title = ¿Salir sin guardar?
system-unsaved-text = Tus últimos borradores y mensajes aún no están guardados y pueden perderse si sales ahora. Si se guardan mientras esta pregunta está abierta, torTalk se cerrará solo.
system-background-off = Al cerrar la ventana se sale de torTalk.
system-background-no-tray = Este escritorio no tiene bandeja del sistema: al cerrar la ventana se pregunta si torTalk debe seguir en ejecución.
system-not-receiving = Aún no pueden llegar mensajes. Abre torTalk para continuar.
system-paused = Las notificaciones están en pausa
system-resume = Reanudar notificaciones
system-no-notifications = No se pueden mostrar notificaciones: ningún servicio de notificaciones responde en este escritorio.
system-no-opengl = torTalk necesita OpenGL 2.0 o posterior y no pudo iniciarlo. Instala tu controlador gráfico o estos paquetes. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk no puede conectarse a la pantalla. Comprueba que haya una sesión de escritorio y que estos paquetes estén instalados. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = torTalk se cerró porque ya no podía dibujar su ventana. Ábrelo de nuevo.
