# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = Invitación guardada. Si hace falta, torTalk la usará para contactar con esta persona.
