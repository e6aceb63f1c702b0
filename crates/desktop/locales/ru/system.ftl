# model-translated

system-close-title = Оставить torTalk работать?
system-close-text = На этом рабочем столе нет системного лотка StatusNotifier, поэтому значка работающего torTalk не будет. Чтобы вернуть окно, запустите его снова. Если выйти, сообщения будут ждать следующего запуска.
system-close-locked = В этой среде нет области уведомлений StatusNotifier, поэтому значок не покажет, что torTalk работает. Он не получает сообщений, пока вы не запустите его снова и не откроете профиль.
system-close-shared = На этом рабочем столе нет трея StatusNotifier, поэтому значка приложения не будет. Если выйти, другой процесс torTalk продолжит получать сообщения, но уведомлений не будет.
system-close-keep = Оставить работать
system-close-sheet = Подтвердите или отмените этот лист, прежде чем закрыть torTalk. Его код действует только после подтверждения.
system-unsaved-title = Выйти без сохранения?
system-unsaved-text = Последние черновики и сообщения ещё не сохранены и могут пропасть, если выйти сейчас. Если они сохранятся, пока открыт этот вопрос, torTalk завершится сам.
system-background-off = Закрытие окна завершает работу torTalk.
system-background-no-tray = На этом рабочем столе нет системного лотка StatusNotifier, поэтому при закрытии окна torTalk спросит, продолжать ли работу.
system-not-receiving = Сообщения пока не могут приходить. Откройте torTalk, чтобы продолжить.
system-paused = Уведомления приостановлены
system-resume = Возобновить уведомления
system-no-notifications = Уведомления не показываются: служба уведомлений на этом рабочем столе не отвечает.
system-no-opengl = Для torTalk нужен OpenGL 2.0 или новее, но запустить его не удалось. Установите видеодрайвер или эти пакеты. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk не может подключиться к дисплею. Проверьте, что запущен графический сеанс и установлены эти пакеты. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = torTalk завершил работу, потому что не смог отрисовать окно. Запустите его снова.
