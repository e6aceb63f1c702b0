# model-translated

settings-save = 保存

settings-restart = 部分更改将在重启后生效。
settings-restart-now = 重启 torTalk
settings-restart-other = 另一个 torTalk 进程正在使用此个人资料。部分更改将在该进程重启后生效。

settings-name = 你的名字
settings-name-means = 向新认识的人显示。联系人保留其已保存的名称。
settings-own-id = 你的 torTalk ID 以 { $digits } 开头
settings-own-id-means = 你发送联系人请求时，对方会看到它。
settings-invite = 更换你的邀请
settings-invite-means = 如果你的邀请落入了不该得到的人手中，请使用此项。
settings-invite-old = 使用旧邀请的联系人请求将无法再通过中继送达。这也包括已打印的二维码，且无法撤销。
settings-invite-contacts = 你的联系人和聊天保持不变。
settings-invite-nearby = 只要你对所有人可见，本地网络中的人仍可向你发送请求。
settings-invite-go = 更换邀请
settings-name-long = 名字太长
settings-name-letters = 名字中含有不可见字符
settings-no-name = 还没有名字

settings-people = 隐私
settings-visible = 附近谁能看到我
settings-visible-also = 隐藏 隐身 看不见 隐私 可见
settings-visible-everyone = 所有人
settings-visible-contacts = 联系人
settings-visible-nobody = 没有人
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
settings-read = 已读回执
settings-read-on = 联系人能看到你已读他们的消息。
settings-read-off = 联系人能看到消息已送达，但看不到你是否已读。
settings-blocked = 已屏蔽的用户
settings-blocked-means = { $count ->
    [0] 没有人
   *[other] { $count } 人，收不到他们的消息
}
settings-unblock = 取消屏蔽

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
settings-language = 语言
settings-language-system = 跟随系统
settings-clock = 时间格式
settings-clock-system = 跟随系统
settings-clock-12 = 12 小时制
settings-clock-24 = 24 小时制
settings-notifications = 通知
settings-notifications-also = 声音 铃声 提醒 消息
settings-notifications-means = 能看到你屏幕的人都能看到通知。
settings-notifications-all = 名字和消息
settings-notifications-names = 仅名字
settings-notifications-hidden = 不显示名字和消息
settings-notifications-off = 关闭
settings-autostart = 登录时打开
settings-background = 在后台保持运行
settings-background-means = 关闭窗口后继续接收和转发消息。

settings-passphrase = 密码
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
settings-passphrase-new = 新密码
settings-passphrase-again = 确认密码
settings-passphrase-differs = 两次输入的密码不一致
settings-passphrase-weak = 很容易猜到。最好用几个互不相关的词。
settings-passphrase-fair = 不容易猜到。再加一个词会更强。
settings-passphrase-strong = 很难猜到
settings-passphrase-lost = 如果忘了密码，谁也打不开你的聊天了。
settings-passphrase-removing = 没有密码时，任何拿到这台电脑的人都能读取你的聊天。
settings-passphrase-set-now = 设置密码
settings-passphrase-change-now = 更改密码
settings-passphrase-remove = 去掉密码
settings-passphrase-saved = 新密码已设置。已有的备份仍按原来的方式打开。
settings-passphrase-removed = 密码已去掉。
settings-passphrase-remove-it = 移除…
settings-passphrase-show = 显示
settings-passphrase-hide = 隐藏
settings-lock = 锁定
settings-lock-now = 立即锁定
settings-lock-means = 再次输入密码之前，不会收发任何消息。

settings-recovery-title = 恢复
settings-recovery = 恢复码
settings-recovery-also = 丢失 被盗 纸 密钥 新设备
settings-recovery-none = 尚未创建。这台电脑丢失或被盗时，它能向联系人证明你的身份。
settings-recovery-earlier = 如果你恢复的备份早于恢复单，请保留那张恢复单：现有联系人只接受它的恢复码。
settings-recovery-there = 已创建。请将恢复单存放在安全的地方，远离这台电脑。
settings-recovery-other = 另一个 torTalk 进程正在使用此个人资料。请先退出该进程。
settings-recovery-make = 创建
settings-recovery-another = 更换…
settings-recovery-another-means = 已知第一个恢复码的联系人不会接受新码，因此新码只对以后添加的联系人有效。请仅在恢复单丢失时更换。
settings-recovery-another-now = 创建新恢复码
settings-recovery-code = 恢复码
settings-recovery-address = 你的邀请码
settings-recovery-begin = 恢复…
settings-recovery-group = 请检查恢复码的第 { $group } 组
settings-recovery-wrong = 请对照恢复单检查整个恢复码
settings-stolen = 我的密钥被盗
settings-stolen-means = 有人使用过这台电脑或复制了你的个人资料，可能冒充你。
settings-stolen-none = 没有恢复码，你无法向联系人证明身份。请逐一提醒他们，并创建新的个人资料。
settings-stolen-text = 你将获得新的密钥、邀请码和恢复码，联系人和聊天会保留。创建恢复单之后联系过的联系人会自动改用新密钥。其他人（包括在你更换恢复码之前认识你的人）会收到请求；开启防护时，该请求需要中继或双方都信任的网络。请输入恢复单上的恢复码。
settings-stolen-now = 更换我的密钥
settings-stolen-greeting = 我的旧密钥被盗了。这是我的新密钥。
settings-stolen-sends = 被屏蔽的联系人不会收到通知，可能仍会信任旧密钥。其他联系人都会收到你的这条消息，不带计时器：“{ $text }”
settings-lost = 我丢了另一台设备
settings-lost-means = 你在那台设备上的联系人会在这里认出你。
settings-lost-text = 请输入丢失设备的恢复单上的信息，然后通过邀请码或在附近重新添加联系人。
settings-lost-address = 恢复单上的邀请码（mesh:…）
settings-lost-now = 恢复身份

settings-relays = 中继
settings-relays-also = 服务器 互联网
settings-relays-none = 中继会存储消息，直到收件人上线。你还没有添加中继。
settings-relays-means = 中继会存储消息，直到收件人上线。{ $count ->
    [0] 均未连接。
   *[other] 已连接 { $count } 个。
}
settings-relays-most = 最多四个中继。
settings-relay-address = 中继地址
settings-relay-wrong = 请输入地址，例如 https://relay.example:8443
settings-relay-wrong-onion = 请输入完整的 onion 地址和端口，不要加 https://
settings-relay-plain = 此地址未加密。请使用 https://，或在下方允许未加密连接。
settings-relay-twice = 这个中继已经有了
settings-relay-add = 添加
settings-relay-remove = 删除 { $url }
settings-relay-remove-means = 你将不再通过此中继接收消息。已分享的邀请码可能会失效。
settings-relay-remove-now = 删除中继
settings-relay-key = 已固定的密钥：{ $key }…
settings-relay-insecure = 已允许未加密连接
settings-relay-open = 允许未加密连接
settings-relay-open-means = 网络上的其他人能看到你在使用此中继，但看不到你写的内容。
settings-relay-adopted = { $how }。来自一个邀请码。
settings-relay-fill-in = 在下方填入此地址
settings-relay-superseded = 一旦你自己添加的中继接受了你，联系人就不再使用它。
settings-relay-up = 已连接
settings-relay-connecting = 正在连接…
settings-relay-safety = 它没有有效的证书，所以防护开启时不使用
settings-relay-no-tor = 只能通过 Tor 访问，而 Tor 未连接
settings-relay-not-dialled = 只能通过 Tor 访问。请在设置中打开“通过 Tor 联系远方的人”
settings-relay-refused = 连接被拒绝：此地址没有运行中继
settings-relay-silent = 没有回应
settings-relay-no-way = 无法从此网络访问
settings-relay-no-address = 找不到此地址。请检查拼写。
settings-relay-unreachable = 连不上
settings-relay-other-key = 中继的密钥已更改。如果运营者确认此事，请移除该中继后重新添加。
settings-relay-standby = 备用：正在使用同一中继的另一个地址
settings-relay-no-relay = 此地址的服务器不是中继
settings-relay-not-private = 连接不安全，因此未使用
settings-relay-clock = 这台电脑的时钟不对，无法判断它的证书。请把时钟调准。
settings-relay-expired = 它的证书已过期。先看看这台电脑的时钟对不对；如果对，请运营者更新证书。
settings-relay-not-yet-valid = 它的证书还没有生效。问问运营者，那边的时钟对不对。
settings-relay-other-name = 它的证书属于另一个名称。请完全照对方给你的写法填写地址。
settings-relay-unknown-issuer = 这台电脑信任的机构都没有为它的证书担保。请运营者换一个证书，或索取它的 onion 地址。
settings-relay-no-tls = 不支持加密连接。请检查地址，或向运营者索取 onion 地址。如需不加密使用，请先移除它，再用 http:// 地址重新添加。
settings-relay-adopted-no-tls = 不支持加密连接。请检查地址，或向运营者索取 onion 地址。如需不加密使用，请用 http:// 地址添加它。
settings-relay-other-tls = 其 TLS 版本过旧。请运营者更新。
settings-relay-in-the-clear = http:// 未加密，因此未使用。如果中继有证书，请使用 https://。
settings-relay-no-authorities = 这台电脑不信任任何证书。请安装证书，通常是软件包 ca-certificates。
settings-relay-full = 它不再接收新用户。请换用其他中继，或问问运营者
settings-relay-address-limit = 从你的 IP 地址使用此中继的人太多。请稍候，或联系运营者
settings-relay-overloaded = 此中继已过载。请稍候，或换用其他中继
settings-relay-invite-required = 此中继需要运营者提供的邀请码。请按“地址#邀请码”的格式重新添加
settings-relay-invite-invalid = 邀请码有误、已撤销或已用完。请向运营者索取新的邀请码
settings-relay-closed = 此中继已停止接收新用户。请换用其他中继，或联系运营者
settings-relay-contact = 运营者：{ $text }
settings-relay-terms = 条款：{ $text }
settings-ways = 连接
settings-way-onion = 经过 Tor，双方 IP 地址均隐藏
settings-way-tor = 经过 Tor
settings-way-network = 本机或本地网络
settings-way-direct = 通过互联网直连，IP 地址可见
settings-way-other = 其他路由
settings-way-stranger = { $name }（不是联系人）
settings-way-other-relay = { $name }（他人的中继）
settings-way-down = 没有连上。{ $way }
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
settings-version = 版本 { $version }
settings-credits = 许可证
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

settings-erase = 删除所有内容
settings-erase-means = 从这台电脑上抹除此个人资料：密钥、联系人和消息
settings-erase-title = 删除所有内容？
settings-erase-what = 你的密钥、联系人、消息、草稿和此个人资料的设置都会从这台电脑上抹除，且无法撤销。
settings-erase-forgot = 没有密码就无法打开此个人资料。如果有备份，请取消并恢复备份。否则可以删除个人资料后重新开始。如有恢复单，之后请在设置中选择“{ $lost }”。
settings-erase-contacts = 联系人不会收到通知，并会保留他们的聊天副本。未送达的消息不会再发送。中继或联系人已持有的消息仍可能送达。
settings-erase-backups = 备份、导出的聊天、其他个人资料，以及你保存的文件、邀请和恢复码不会被删除。
settings-erase-copy = 恢复时移到 { $folder } 的个人资料也会被抹除。
settings-erase-shared = 正在使用此个人资料的另一个程序会被停止。
settings-erase-busy = 正在删除所有内容…
settings-erase-done = 个人资料已删除。
settings-erase-gone = 个人资料已被删除或移动。
settings-erase-foreign = 个人资料已删除。其文件夹中不属于 torTalk 的文件已保留。
settings-erase-linked = 个人资料已删除，但部分文件另有硬链接，其内容仍保留在那里。
