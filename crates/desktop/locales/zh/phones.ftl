# The gateway for phones, and contacts who use a web page.

phones-title = 让手机加入
phones-switch = 在此网络上共享 torTalk
phones-means = 手机扫描二维码即可在浏览器中打开 torTalk，无需安装。退出或锁定 torTalk 后停止。
phones-connected = 已连接的手机：{ $count }
phones-scan = 请在 { $name } 的网络中扫描
phones-code = 手机二维码
phones-address = 浏览器只为此地址保存聊天。在此电脑更换网络或地址之前，请让所有人在页面设置中保存备份。
phones-moved = 手机上次通过 { $address } 加入，聊天仍保存在该地址下。请在旧标签页备份，再在新标签页恢复。
phones-interface = 改用 { $name } 的网络
phones-renew = 更换二维码
phones-renew-means = 手机会保留聊天，但需扫描新的二维码。
phones-no-network = 正在等待本地网络。请连接 Wi-Fi 或开启热点。
phones-untrusted = 防护已开启，手机只能在你信任的网络上加入。
phones-no-port = TCP 端口 45480 至 45487 被其他程序占用。请退出其中一个。
phones-other-network = 这台电脑现在位于另一个网络。在下方选择它之后，手机才能加入。
