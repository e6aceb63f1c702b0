# model-translated

settings-restart = 部分更改将在重启后生效。
settings-restart-now = 重启 torTalk
settings-restart-other = 另一个 torTalk 进程正在使用此个人资料。部分更改将在该进程重启后生效。

settings-own-id = 你的 torTalk ID 以 { $digits } 开头
settings-own-id-means = 当你的名字与别人相似时，对方会看到这些字符。
settings-name-long = 名字太长
settings-name-letters = 名字中含有不可见字符
settings-no-name = 还没有名字

settings-people = 隐私
settings-visible-also = 隐藏 隐身 看不见 隐私 可见
settings-visible-everyone-means = 此网络上用 torTalk 的人都能看到你的名字。
settings-visible-contacts-means = 只有联系人能看到你是谁。其他人能看到这台电脑在运行 torTalk。
settings-visible-nobody-means = 此网络上没有人能找到你，你也找不到别人。已连接的联系人会保持连接。
settings-visible-untrusted = 防护已开启且这里没有受信任的网络，所以现在附近没有人能看到你。这台电脑上的其他个人资料仍能看到你。
settings-visible-no-discovery = 你的网络设置关闭了此网络上的发现功能，因此找不到附近的人。此选项仍适用于连接到这台电脑地址的任何人。
settings-visible-no-tor = 你的可见性为“无人”，这也会阻止通过 Tor 与联系人建立新连接。没有连接时，消息需要中继或共同联系人转发。
settings-carry = 为联系人转发消息
settings-carry-means = 存储加密消息，并转发给同样是你联系人的收件人。你无法阅读这些消息。{ $count ->
    [0] 当前没有存储。
   *[other] 当前存有 { $count } 条。
}
settings-carry-count = 此数量包括回执和密钥更新。
settings-carry-off = 已存储的消息仍会转发，但不再接收新的消息。
settings-blocked-means = { $count ->
    [0] 没有人
   *[other] { $count } 人，收不到他们的消息
}

settings-further = 连接
settings-security = 保护
settings-computer = 通用
settings-theme = 主题
settings-theme-also = 外观 颜色 深色 浅色 夜间
settings-theme-system = 跟随系统
settings-theme-light = 浅色
settings-theme-dark = 深色
settings-animations = 动画
settings-animations-also = 动态 效果 减弱
settings-animations-system = 跟随系统
settings-animations-on = 开
settings-animations-off = 关
settings-size = 缩放级别
settings-size-also = 大小 放大 缩小 字体 文字
settings-size-means = 也可以用 Ctrl + 和 Ctrl −。
settings-clock = 时间格式
settings-clock-system = 跟随系统
settings-clock-12 = 12 小时制
settings-clock-24 = 24 小时制
settings-notifications-also = 声音 铃声 提醒 消息
settings-notifications-means = 能看到你屏幕的人都能看到通知。
settings-notifications-all = 名字和消息
settings-notifications-names = 仅名字
settings-notifications-hidden = 不显示名字和消息
settings-notifications-off = 关闭
settings-autostart = 登录时打开
settings-background = 在后台保持运行
settings-background-means = 关闭窗口后继续接收和转发消息。

settings-passphrase-also = 口令 锁 上锁 保护 加密
settings-passphrase-not-set = 未设置：任何拿到这台电脑的人都能读取你的聊天。
settings-passphrase-is-set = 已设置：torTalk 退出或锁定时，你的聊天受到保护。
settings-passphrase-copy = 已设置。 { $folder } 中较早的聊天副本无需密码即可打开。 如不再需要，请删除该文件夹。
settings-passphrase-old-copy = 已设置。 { $folder } 中较早的聊天副本仍可用当时的密码打开。 如不再需要，请删除该文件夹。
settings-passphrase-copies = 已设置。 { $folder } 中较早的多个聊天副本仍可用当时的密码打开；当时未设密码的则无需密码。 如不再需要，请删除这些文件夹。
settings-passphrase-other = 另一个 torTalk 进程正在使用此个人资料。请先退出它，才能更改密码或锁定 torTalk。
settings-passphrase-set = 设置…
settings-passphrase-change = 更改…
settings-passphrase-old = 当前密码
settings-passphrase-weak = 很容易猜到。最好用几个互不相关的词。
settings-passphrase-fair = 不容易猜到。再加一个词会更强。
settings-passphrase-strong = 很难猜到
settings-passphrase-removing = 没有密码时，任何拿到这台电脑的人都能读取你的聊天。
settings-passphrase-remove-it = 移除…
settings-passphrase-show = 显示
settings-passphrase-hide = 隐藏
settings-lock = 锁定

settings-recovery-title = 恢复
settings-recovery-also = 丢失 被盗 纸 密钥 新设备
settings-recovery-none = 尚未创建。这台电脑丢失或被盗时，它能向联系人证明你的身份。
settings-recovery-there = 已创建。请将恢复单存放在安全的地方，远离这台电脑。
settings-recovery-other = 另一个 torTalk 进程正在使用此个人资料。请先退出该进程。
settings-recovery-begin = 恢复…
settings-recovery-group = 请检查恢复码的第 { $group } 组
settings-stolen-means = 有人使用过这台电脑或复制了你的个人资料，可能冒充你。
settings-stolen-none = 没有恢复码，你无法向联系人证明身份。请逐一提醒他们，并创建新的个人资料。
settings-stolen-text = 你将获得新的密钥、邀请码和恢复码，联系人和聊天会保留。创建恢复单之后联系过的联系人会自动改用新密钥。其他人（包括在你更换恢复码之前认识你的人）会收到请求；开启防护时，该请求需要中继或双方都信任的网络。请输入恢复单上的恢复码。
settings-stolen-now = 更换我的密钥
settings-stolen-greeting = 我的旧密钥被盗了。这是我的新密钥。
settings-stolen-sends = 被屏蔽的联系人不会收到通知，可能仍会信任旧密钥。其他联系人都会收到你的这条消息，不带计时器：“{ $text }”
settings-lost-means = 你在那台设备上的联系人会在这里认出你。

settings-relays-also = 服务器 互联网
settings-relay-wrong-onion = 请输入完整的 onion 地址和端口，不要加 https://
settings-relay-plain = 此地址未加密。请使用 https://，或在下方允许未加密连接。
settings-relay-key = 已固定的密钥：{ $key }…
settings-relay-insecure = 已允许未加密连接
settings-relay-open = 允许未加密连接
settings-relay-open-means = 网络上的其他人能看到你在使用此中继，但看不到你写的内容。
settings-relay-fill-in = 在下方填入此地址
settings-relay-superseded = 一旦你自己添加的中继接受了你，联系人就不再使用它。
settings-relay-adopted-no-tls = 不支持加密连接。请检查地址，或向运营者索取 onion 地址。如需不加密使用，请用 http:// 地址添加它。
settings-ways = 连接
settings-way-onion = 经过 Tor，双方 IP 地址均隐藏
settings-way-tor = 经过 Tor
settings-way-network = 本机或本地网络
settings-way-direct = 通过互联网，不经 Tor，IP 地址可见
settings-way-other = 其他路由
settings-way-stranger = { $name }（不是联系人）
settings-way-other-relay = { $name }（他人的中继）
settings-way-down = 没有连上。{ $way }
settings-way-none = 没有允许使用的线路
settings-other-ways = 使用新的 Tor 线路
settings-tor-off = 未使用
settings-tor-starting = 正在连接 · { $percent } %
settings-tor-private = 已连接，由 torTalk 启动
settings-tor-running = 已连接，使用 { $at } 的 Tor
settings-tor-fails = 未连接
settings-service = 不经中继的连接
settings-service-up = 使用 Tor 且有你洋葱地址的联系人可以通过 Tor 联系你。
settings-service-soon = 联系人很快就能通过 Tor 找到你。
settings-service-relays = 联系人只能通过中继联系你：此 Tor 实例不允许 torTalk 提供洋葱服务。
settings-last-error = 上次错误
settings-networks = 当前网络
settings-networks-means = 防护开启时，你和附近的人只能在你信任的网络上互相发现。每个网络下方显示的是其路由器的 MAC 地址或其 IP 范围。
settings-networks-earlier = 有路由器的网络会一直受信任，再次连接到它时会显示在这里。没有路由器的网络（以 IP 范围显示）只在断开连接或 torTalk 停止、锁定或更换密钥之前受信任。
settings-trust-unknown = 尚不知道路由器的地址
settings-trust = 信任 { $name } 所连的网络
settings-bridges = 网桥
settings-bridges-means = 网桥可在封锁 Tor 的网络上连接 Tor。请到 { $page } 获取，然后粘贴到这里。
settings-bridge-wrong = 这里面没有网桥。网桥里会有一个地址，例如 192.0.2.7:443

settings-advanced = 高级
settings-more-means = 端口、网络接口、固定 IP 地址
settings-port = 端口
settings-port-any = 自动
settings-port-means = torTalk 正在监听端口 { $port }。
settings-port-none = torTalk 没有监听任何端口。
settings-port-wrong = 端口是 1024 到 65535 之间的数字
settings-interfaces = 自动选择网络接口
settings-interfaces-on = 通过除隧道和虚拟接口以外的所有接口联系附近的人。中继和 Tor 使用系统路由。
settings-interfaces-off = 只在下方选中的接口上查找附近的人。中继、Tor 和其他地址使用系统路由。
settings-interface-gone = 当前不可用
settings-peers = 通过地址连接
settings-peers-means = 用于无法自动发现的网络。
settings-peers-unused = 当你对所有人不可见时，不会使用这些地址。
settings-peers-reveal = 位于你所添加 IP 地址的任何人都会知道你是谁，陌生人也不例外。
settings-peer-name-unused = 未使用：解析主机名会绕过 Tor
settings-peer-address = 地址和端口
settings-peer-wrong = 请输入地址，例如 192.168.1.7:45454
settings-peer-add = 添加
settings-peer-remove = 删除 { $address }
settings-hello = 联系人请求的送达回执
settings-hello-on = 与你相连的发送者能看到请求已送达。在你接受之前，不会通过中继发送回执。
settings-hello-off = 在你接受之前，发送者不会收到回执。但对方仍可能看到你的设备已收下请求。

settings-about = 关于
settings-folder = 个人资料文件夹
settings-folder-show = 打开
settings-credits-own = torTalk 是自由软件，两种许可证任你选
settings-credits-others = 字体和图标
settings-credits-parts = 第三方库

settings-network = 网络诊断
settings-network-looking = 正在检查…
settings-network-again = 重新检查
settings-network-relay = 中继 { $url } 有问题
settings-network-add = 用邀请码添加联系人
settings-network-looked = 上次检查的结果
settings-network-people = { $count ->
   *[other] 已与 { $count } 人连接
}
settings-network-fine = 未发现这台电脑或其网络有问题。
settings-network-nobody = 附近没有已连接的人
settings-network-alone = 未发现问题。在此网络上打开 torTalk 的人会自动出现，除非对方已隐身或被屏蔽。
settings-network-now = 当前状态
settings-network-friends = 已连接的联系人
settings-network-no-friend = 暂时没有人
settings-network-strangers = { $count ->
    [0] 附近没有其他人
   *[other] 附近还有 { $count } 人
}
settings-network-relays = 已连接 { $up } 个，共 { $all } 个
settings-network-carried = { $count ->
    [0] 你没有替别人带消息
   *[other] 你替别人带着 { $count } 条消息
}
settings-network-waiting = 等待从此电脑发送：{ $count }（消息、回执和密钥更新）。

settings-erase-means = 从这台电脑上抹除此个人资料：密钥、联系人和消息
settings-erase-what = 你的密钥、联系人、消息、草稿和此个人资料的设置都会从这台电脑上抹除，且无法撤销。
settings-erase-forgot = 没有密码就无法打开此个人资料。如果有备份，请取消并恢复备份。否则可以删除个人资料后重新开始。如有恢复单，之后请在设置中选择“{ $lost }”。
settings-erase-backups = 备份、导出的聊天、其他个人资料，以及你保存的文件、邀请和恢复码不会被删除。
settings-erase-copy = 恢复时移到 { $folder } 的个人资料也会被抹除。
settings-erase-shared = 正在使用此个人资料的另一个程序会被停止。
settings-erase-busy = 正在删除所有内容…
settings-erase-done = 个人资料已删除。
settings-erase-gone = 个人资料已被删除或移动。
settings-erase-foreign = 个人资料已删除。其文件夹中不属于 torTalk 的文件已保留。
settings-erase-linked = 个人资料已删除，但部分文件另有硬链接，其内容仍保留在那里。
