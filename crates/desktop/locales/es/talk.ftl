# model-translated

talk-verified = Has verificado a { $name }

talk-safety-off = Seguridad apagada · los relés ven tu dirección IP
talk-safety-others = Seguridad apagada · los relés de tus contactos pueden ver tu IP
talk-safety-idle = Seguridad apagada
talk-safety-starting = Seguridad activada · envío en pausa hasta que Tor esté listo
talk-safety-starting-local = Seguridad activada · solo red local hasta que Tor esté listo
talk-safety-on = Seguridad activada · IP oculta fuera de tu red local
talk-safety-local = Tor no está conectado · solo red local
talk-safety-failed = Tor no está conectado · ningún mensaje sale de este equipo
talk-safety-turning-on = La seguridad aún no está activada
talk-safety-turning-off = La seguridad se está desactivando

talk-search = Buscar en este chat
talk-search-above = Resultado anterior
talk-search-below = Resultado siguiente
talk-search-close = Cerrar búsqueda
talk-hits = { $at } de { $count }
talk-no-hits = Sin resultados
talk-words-only = Solo palabras

talk-mark-read = Marcar como leído

talk-new = Nuevo
talk-reconnect-them = Solicitud para volver a conectar con { $name }
talk-reconnect-me = Solicitud de { $name } para volver a conectar
talk-said = { $name }: { $text }, { $time }

talk-up = { $count ->
    [one] { $count } mensaje nuevo arriba
   *[other] { $count } mensajes nuevos arriba
}

talk-emoji-search = Buscar emoji (en inglés)
talk-emoji-none = Sin resultados
talk-emoji-tone = Tono de piel
talk-emoji-smileys = Caras
talk-emoji-people = Personas
talk-emoji-nature = Animales y naturaleza
talk-emoji-food = Comida y bebida
talk-emoji-travel = Viajes y lugares
talk-emoji-activities = Actividades
talk-emoji-objects = Objetos
talk-emoji-symbols = Símbolos
talk-emoji-flags = Banderas
talk-too-long = { $count ->
    [one] Sobra { $count } carácter
   *[other] Sobran { $count } caracteres
}

talk-not-sent = No enviado
talk-not-sent-long = Demasiado largo para enviarlo

talk-no-own-relay = Puede que ya haya llegado. No tienes ningún relé que funcione, así que las confirmaciones y respuestas solo te llegan mientras hay conexión entre ambos, o por un contacto común. Revisa tus relés en Ajustes.

talk-shorten = Acortar y enviar de nuevo

talk-copy-marked = Copiar texto seleccionado
talk-copy-link = Copiar enlace
talk-where-short = Detalles de entrega

talk-link-doubt = Algunas letras de este nombre se parecen a otras. Míralas bien.

talk-choose = Elige un chat
talk-choose-hint = O saluda a alguien cercano.
talk-choose-alone = Tus chats están en la barra lateral.
talk-empty-hint =
    Las personas con torTalk en esta red aparecen automáticamente.
    Añade a las demás con una invitación.
talk-add = Añadir contacto
talk-empty-nearby = Hay gente cerca
talk-empty-nearby-hint = Elige a alguien de la lista y saluda.
talk-empty-request = Tienes una solicitud de contacto
talk-empty-request-hint = Ábrela al principio de la lista.
talk-empty-requests = Tienes solicitudes de contacto
talk-empty-requests-hint = Ábrelas al principio de la lista.
talk-emoji-complete = Tab inserta { $name }
