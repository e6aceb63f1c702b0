# Linked devices. Model-translated.

devices-unnamed = un dispositivo sin nombre
devices-join-invite = Esto es una invitación, no un código de vinculación. Elige «Vincular un dispositivo» en tu dispositivo principal.
devices-join-newer = Este código es de un torTalk más reciente. Actualiza este dispositivo.
devices-join-no-code = No se encontró ningún código de vinculación en esta imagen. Usa una que muestre el código QR completo.
devices-group-picture = Vuelve a elegir su imagen entonces.
devices-restore-link-means = Para otro ordenador. Ambos reciben tus chats y no hace falta ninguna copia.
devices-restore-go-means = El otro dispositivo se ha perdido, se ha borrado o ya no se usa.
devices-move = Es un teléfono: trasladar mi perfil aquí
devices-move-means = Este ordenador pasa a ser tu dispositivo principal, y después le vinculas el teléfono.
devices-move-text = En el teléfono, abre Dispositivos en los ajustes y traslada tu perfil. Así se guarda la copia y se detiene la página.
devices-recover-other = Esta hoja no es la de tu dispositivo principal. Crea un perfil nuevo para recuperarla.
devices-code-page = En un teléfono, abre la página de torTalk, elige «Vincular a mi dispositivo principal» y escanea este código.
