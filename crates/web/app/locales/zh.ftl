# The messages that only the web app has. It shares the others with the desktop app.
# Model-translated.

web-limits = 网页版的限制
web-limit-page = 提供此页面的人，或在地址以 http:// 开头时控制 Wi-Fi 的人，可能用假页面读取你的消息。
web-limit-closed = 没有 Tor；页面关闭时不会收发任何内容。
web-limit-storage = 你的密钥和聊天只保存在此浏览器中。七天未访问时 Safari 可能将其清除，无痕标签页关闭时也会清除。
web-limit-address = 如果共享此页面的电脑更换了地址，浏览器将从空白开始。请保留备份，并在新地址恢复。
web-elsewhere = torTalk 已在另一个标签页中打开
web-use-here = 在此使用
web-no-storage = 此浏览器不允许页面存储数据。请允许网站数据，或换用其他浏览器。
web-store-failed = 浏览器无法存储数据，因此不会收发任何内容。释放一些空间后，torTalk 会自动继续。
web-no-room = 浏览器没有空间存放此文件
web-gateway-down = 无法连接共享此页面的电脑。请检查 Wi-Fi，并确认它仍在共享。如果其地址已更改，请立即备份，扫描新二维码后再恢复。
web-gateway-refused = 二维码缺失或已失效。请重新扫描电脑上的二维码。
web-gateway-outdated = 电脑运行的是其他版本的 torTalk。请刷新此页面。
web-gateway-full = 电脑无法再接入更多手机。torTalk 会继续尝试。
web-no-relay = 目前无法联系任何人。请添加中继，或添加邀请中包含中继的联系人。
web-relays-down = 你的中继均未连接，因此收不到消息。
web-host-title = { $name } 共享了此页面
web-host-text = 成为联系人后，对方的电脑可在此页面关闭时为你保存加密消息。
web-backup-keep = 只有备份的密码才能恢复它，可在此处或桌面应用中恢复。不包含限时消息。
web-backup-made = 请确认 { $file } 已在下载内容中。如果没有，请再次保存。
web-restore = 请先停止在其他地方使用此个人资料。它只能在一处运行。
web-restore-safety = 此个人资料已开启防护。网页没有 Tor，因此中继会看到你的 IP 地址。
web-passphrase-not-set = 未设置：密钥与聊天存放在一起，拿到此设备的人都能读取。
web-passphrase-set = 已设置：每次打开此页面都需要输入。
web-delete = 从此设备删除后无法撤销。
web-erase = 你的密钥、联系人、消息和文件将从此浏览器中清除，且无法撤销。备份和已保存的文件会保留。
web-take-photo = 拍照
web-file = 文件
web-unplayable = 此浏览器无法播放这条语音消息
web-passphrase-offer = 过短的密码短语容易被猜到。请使用几个不相关的词，或记下并输入这一个：
web-folder = 文件夹
web-folder-unreadable = 此文件夹中有文件无法读取，或其名称含有反斜杠。
web-save-later = 仍在下载的文件：{ $count }。请在下载完成后再保存。
web-save-missing = 不在本机而未保存的文件：{ $count }
web-unplayable-file = 此浏览器无法播放该文件。请改为保存。
