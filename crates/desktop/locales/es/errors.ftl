# model-translated

error-port = torTalk no puede escuchar en su puerto de red.
error-disk-full = El disco está lleno. Libera espacio e inténtalo de nuevo.
error-settings-file = El archivo de ajustes no se puede leer o contiene un error.
error-profile-missing = No hay un perfil completo en esta carpeta.
error-profile-in-use = Otro proceso de torTalk está usando este perfil. Ciérralo e inténtalo de nuevo.
error-folder-not-empty = No se puede crear un perfil aquí porque la carpeta no está vacía.
error-key-file = Un archivo de claves de este perfil falta o está dañado. Restáuralo desde una copia de seguridad.
error-newer = Este perfil necesita una versión más reciente de torTalk. Actualiza torTalk.
error-clock = El reloj del sistema está mal. Corrige la fecha y la hora.
error-passphrase = La contraseña actual es incorrecta.
error-passphrase-unfinished = Se cambió la contraseña, pero el nuevo cifrado no terminó. Continuará en el próximo inicio.
error-start = torTalk no pudo obtener los recursos del sistema que necesita. Cierra otras aplicaciones e inténtalo de nuevo.
error-connection = No se pudo comunicar con el proceso de torTalk que usa este perfil.
error-version = Otra versión de torTalk está usando este perfil. Actualiza la más antigua.
error-recovery-other-code = Este no es el código de recuperación actual de este perfil. Comprueba que tienes la hoja correcta. Una copia de seguridad anterior a la hoja no conoce su código.
error-recovery-unfinished = El cambio de clave se interrumpió. Conserva ambas hojas de recuperación hasta saber cuál es válida.
error-recovery-unchanged = Tu clave no ha cambiado. Conserva la hoja de recuperación anterior y desecha la nueva.
error-save-file = No se pudo guardar el archivo.
error-clipboard-frozen = No se pegó nada porque el programa del que copiaste no responde.
error-print = No se pudo imprimir.
error-open-manual = No se pudo abrir el manual.
error-open-folder = No se pudo abrir la carpeta.
error-autostart = No se pudo cambiar el ajuste «Abrir al iniciar sesión».

error-profile-change = Tu cambio de contraseña, clave o código de recuperación no se completó.
error-save-cancelled = No se guardó una exportación o un archivo porque el perfil se bloqueó o se volvió a abrir mientras tanto. Guárdalo de nuevo.
error-erase = El perfil no se eliminó por completo.
