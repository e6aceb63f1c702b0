# Direct links through NATs.

direct-title = Enlace directo
direct-consent = Permitir un enlace directo
direct-reveals = { $name } verá tu dirección IP y tu ubicación aproximada.
direct-never = Nunca
direct-ask = Preguntar
direct-always = Siempre
direct-always-means = Con «Siempre», torTalk acepta las solicitudes de este contacto e inicia un enlace por sí mismo para un archivo de más de 16 MiB o una llamada contestada.
direct-allow-once = Permitir una vez
direct-not-now = Ahora no
direct-decline = Rechazar esta solicitud
direct-decline-means = No se avisa a { $name }, que puede volver a pedirlo.
direct-connect = Conectar
direct-disconnect = Desconectar
direct-refused = Ahora no se puede iniciar un enlace directo.

## States

direct-idle = Sin enlace directo
direct-suggested = Un archivo grande puede necesitar un enlace directo, o ir más rápido con uno
direct-required = Un archivo no puede pasar por el relé y necesita un enlace directo
direct-asked = { $name } pide un enlace directo
direct-waiting = Esperando la respuesta de { $name }
direct-connecting = Conectando…
direct-up = Conectado por un enlace directo
direct-linked = Ya hay conexión por otra vía, como la red local
direct-unavailable = No disponible
direct-failed = El último intento falló
direct-unknown = Estado desconocido

## Causes of "Not available" and of a failure

direct-reason-safety = Seguridad está activada y un enlace directo revelaría tu dirección IP.
direct-reason-offline = torTalk se está ejecutando sin red.
direct-reason-never = Has elegido «Nunca».
direct-reason-not-accepted = { $name } y tú debéis haberos aceptado como contactos.
direct-reason-old-version = { $name } usa un torTalk antiguo o la aplicación web, que no tienen enlaces directos.
direct-reason-no-own-relay = Un enlace directo se acuerda a través de relés y no tienes ninguno que funcione. Añade o revisa un relé en los ajustes.
direct-reason-no-peer-relay = Un enlace directo se acuerda a través de relés y { $name } no tiene ninguno.
direct-reason-no-answer = { $name } no respondió a tiempo. Puede que no tenga conexión o que lo haya rechazado.
direct-reason-no-path = No se encontró ninguna ruta entre las dos redes.
direct-reason-busy = Había demasiados intentos en curso. Vuelve a intentarlo.
direct-own-nat = Tu red: { $nat }
direct-their-nat = Red de { $name }: { $nat }
direct-nat-none = dirección pública, sin NAT
direct-nat-cone = NAT de cono, que suele permitir enlaces directos
direct-nat-symmetric = NAT simétrico, que a menudo impide los enlaces directos
direct-nat-no-response = ningún servidor STUN respondió, así que UDP probablemente está bloqueado
direct-nat-no-server = desconocida, porque no hay servidor STUN o solo vio una dirección privada
direct-nat-unknown = NAT de tipo desconocido

## A contact's request, in the chat list and in a notification

direct-preview-lead = Solicitud:
direct-preview = enlace directo
direct-asks = Pide un enlace directo
direct-asks-anonymous = Un contacto pide un enlace directo
