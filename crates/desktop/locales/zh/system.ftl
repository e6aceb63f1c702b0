# model-translated

system-close-title = 让 torTalk 继续运行吗？
system-close-text = 此桌面没有系统托盘，因此不会有图标显示 torTalk 正在运行。再次启动即可找回窗口。如果退出，消息要等到下次启动才能收到。
system-close-locked = 此桌面没有系统托盘，因此不会有图标显示 torTalk 正在运行。在你再次启动它并打开个人资料之前，它不会接收消息。
system-close-shared = 此桌面没有系统托盘，因此不会有图标显示应用正在运行。如果退出，另一个 torTalk 进程仍会接收消息，但你不会收到通知。
system-close-keep = 继续运行
system-close-sheet = 关闭 torTalk 之前，请先确认或取消此恢复单。确认之后，其中的代码才有效。
system-unsaved-title = 不保存就退出？
system-unsaved-text = 你最近的草稿和消息尚未保存，现在退出可能会丢失。如果它们在此提示打开期间保存完成，torTalk 会自动退出。
system-background-off = 关闭窗口会退出 torTalk。
system-background-no-tray = 此桌面没有系统托盘，关闭窗口时会询问是否继续运行。
system-not-receiving = 目前还无法接收消息。请打开 torTalk 以继续。
system-paused = 通知已暂停
system-resume = 恢复通知
system-no-notifications = 无法显示通知：此桌面上没有通知服务响应。
system-no-opengl = torTalk 需要 OpenGL 2.0 或更高版本，但无法启动它。请安装显卡驱动或以下软件包。Debian, Ubuntu: libgl1 libegl1 libgl1-mesa-dri. Fedora: mesa-libGL mesa-libEGL mesa-dri-drivers.
system-no-display = torTalk 无法连接到显示服务。请确认桌面会话正在运行，并已安装以下软件包。Debian, Ubuntu: libx11-xcb1 libxcursor1 libxi6 libxkbcommon-x11-0 libwayland-client0 libwayland-egl1.
system-window-lost = 窗口无法继续绘制，torTalk 已退出。请重新启动。
