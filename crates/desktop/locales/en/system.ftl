# Closing, running in the background, and errors from the desktop.

# Asked when the window is closed on a desktop without a tray.
system-close-title = Keep torTalk running?
system-close-text = This desktop has no system tray, so no icon will show that torTalk is running. Start it again to get the window back. If you quit, messages wait until the next start.
system-close-locked = This desktop has no system tray, so no icon will show that torTalk is running. It receives no messages until you start it again and open your profile.
system-close-shared = This desktop has no system tray, so no icon will show that the app is running. If you quit, another torTalk process still receives your messages, but you get no notifications.
system-close-keep = Keep running
system-close-sheet = Confirm or cancel this sheet before you close torTalk. Its code is not valid until you confirm it.
system-unsaved-title = Quit without saving?
system-unsaved-text = Your latest drafts and messages are not saved yet, and may be lost if you quit now. torTalk quits by itself if they are saved while this question is open.

# Below the switch for running in the background.
system-background-off = Closing the window quits torTalk.
system-background-no-tray = This desktop has no system tray, so closing the window asks whether to keep running.

# A notification after a hidden start, when the profile needs a passphrase or does not open.
system-not-receiving = No messages can arrive yet. Open torTalk to continue.

# Below the notification setting.
system-paused = Notifications are paused
system-resume = Resume notifications
system-no-notifications = No notifications can be shown: no notification service answers on this desktop.

# Errors at start-up. Package names are not translated.
system-no-opengl = torTalk needs OpenGL 2.0 or newer and could not start it. Install your graphics driver or these packages. Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk cannot connect to the display. Check that a desktop session is running and that these packages are installed. Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = torTalk has quit because its window could no longer be drawn. Start it again.
