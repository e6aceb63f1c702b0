# model-translated

settings-save = 保存

settings-restart = 有些改动要重新打开 torTalk 才生效。
settings-restart-now = 重新打开 torTalk
settings-restart-other = 这个窗口的 torTalk 由另一个程序运行。有些改动要等那个程序重新打开才生效。

settings-name = 你的名字
settings-name-means = 别人会看到这个名字和这些颜色
settings-name-long = 作为名字太长了
settings-name-letters = 里面有一个谁也看不见的字符
settings-no-name = 还没有名字

settings-people = 与他人
settings-visible = 这里谁能看到我
settings-visible-also = 隐藏 隐身 看不见 隐私 可见
settings-visible-everyone = 所有人
settings-visible-contacts = 联系人
settings-visible-nobody = 没有人
settings-visible-everyone-means = 这个 Wi-Fi 上用 torTalk 的人都能看到你的名字。
settings-visible-contacts-means = 只有联系人能看到你是谁。其他人能看到这台电脑在运行 torTalk。
settings-visible-nobody-means = 这个 Wi-Fi 上没有人能找到你，你也找不到别人。
settings-visible-untrusted = 防护已开启且这里没有受信任的网络，所以现在附近没有人能看到你。
settings-carry = 帮朋友捎消息
settings-carry-means = 消息是封好的，你看不到内容。{ $count ->
    [0] 你现在没有带着。
   *[other] 你现在带着 { $count } 条。
}
settings-read = 已读回执
settings-read-on = 联系人能看到你已读他们的消息。
settings-read-off = 联系人能看到消息已送达，但看不到你是否已读。
settings-blocked = 屏蔽的人
settings-blocked-means = { $count ->
    [0] 没有人
   *[other] { $count } 人，收不到他们的消息
}
settings-unblock = 取消屏蔽

settings-computer = 这台电脑
settings-theme = 外观
settings-theme-also = 主题 颜色 深色 浅色 夜间
settings-theme-system = 跟随系统
settings-theme-light = 浅色
settings-theme-dark = 深色
settings-animations = 动画
settings-animations-also = 动态 效果 减弱
settings-animations-system = 跟随系统
settings-animations-on = 开
settings-animations-off = 关
settings-size = 大小
settings-size-also = 缩放 放大 缩小 字体 文字
settings-size-means = 也可以用 Ctrl + 和 Ctrl −。
settings-language = 语言
settings-language-system = 跟随系统
settings-clock = 时间格式
settings-clock-system = 跟随系统
settings-clock-12 = 12 小时制
settings-clock-24 = 24 小时制
settings-notifications = 通知
settings-notifications-also = 声音 铃声 提醒 消息
settings-notifications-means = 别人看到你的屏幕时，能看到什么。
settings-notifications-all = 谁发的和内容
settings-notifications-names = 只显示谁发的
settings-notifications-hidden = 不显示名字
settings-notifications-off = 不通知
settings-autostart = 开机时自动打开
settings-background = 关掉窗口后继续运行
settings-background-means = 你能继续收到消息，也能帮朋友捎消息。

settings-passphrase = 密码
settings-passphrase-also = 口令 锁 上锁 保护 加密
settings-passphrase-not-set = 未设置：任何拿到这台电脑的人都能读取你的聊天。
settings-passphrase-is-set = 已设置：torTalk 退出或锁定时，你的聊天受到保护。
settings-passphrase-other = 另一个程序打开了此配置。请先退出它，才能更改密码或锁定 torTalk。
settings-passphrase-set = 设置…
settings-passphrase-change = 更改…
settings-passphrase-old = 现在的密码
settings-passphrase-new = 新密码
settings-passphrase-again = 再输一遍新密码
settings-passphrase-differs = 两次输入的不一样
settings-passphrase-weak = 很容易猜到。最好用几个互不相关的词。
settings-passphrase-fair = 不容易猜到。再加一个词就安全了。
settings-passphrase-strong = 很难猜到
settings-passphrase-lost = 如果忘了密码，谁也打不开你的聊天了。
settings-passphrase-removing = 没有密码时，任何拿到这台电脑的人都能读取你的聊天。
settings-passphrase-set-now = 设置密码
settings-passphrase-change-now = 更改密码
settings-passphrase-remove = 去掉密码
settings-passphrase-remove-it = 去掉…
settings-passphrase-show = 显示
settings-passphrase-hide = 隐藏
settings-lock = 锁定
settings-lock-now = 立即锁定
settings-lock-means = 再次输入密码之前，不会收发任何消息。

settings-recovery-title = 丢失或被盗
settings-recovery = 恢复码
settings-recovery-also = 丢失 被盗 纸 密钥 新设备
settings-recovery-none = 写在纸上。这台电脑丢失或被盗时，它能向联系人证明你就是你。你还没有恢复码。
settings-recovery-there = 你已经有一个。把那张纸放在别人找不到的地方，不要和这台电脑放在一起。
settings-recovery-other = 这个窗口的 torTalk 由另一个程序运行。先退出那个程序。
settings-recovery-make = 创建
settings-recovery-another = 另建一个…
settings-recovery-another-means = 知道第一个恢复码的联系人不会相信别的。只有那张纸不见了才另建一个：它对你以后添加的人有用。
settings-recovery-another-now = 另建一个恢复码
settings-recovery-code = 恢复码
settings-recovery-address = 我的地址
settings-recovery-begin = 怎么办…
settings-recovery-group = 再看看第 { $group } 组
settings-recovery-wrong = 把每一组都和你的纸对照一遍
settings-stolen = 别人能冒充我写消息
settings-stolen-means = 这台电脑到过别人手里，或者有人有你的资料副本。
settings-stolen-none = 没有什么能向联系人证明你就是你。请亲自告诉每个人，然后用新的资料重新开始。
settings-stolen-text = 你会得到新地址和新恢复码。联系人和聊天都会保留。联系人会自动跟随你，并拒绝用旧密钥来的人。请输入你纸上的恢复码。
settings-stolen-now = 把那个人挡在外面
settings-stolen-greeting = 我的旧密钥落到了别人手里。这是我的新密钥。
settings-lost = 我丢了另一台设备
settings-lost-means = 你在那台设备上的联系人会在这里认出你。
settings-lost-text = 输入丢失设备那张纸上的内容。然后用邀请添加你的联系人，或者和他们见面。
settings-lost-address = 纸上的地址
settings-lost-now = 让他们认出我

settings-further = 更远的地方
settings-relays = 中继
settings-relays-also = 服务器 互联网
settings-relays-none = 它们替你保管消息，等对方回来再取。你还没有中继。
settings-relays-means = 它们替你保管消息，等对方回来再取。{ $count ->
    [0] 现在一个都连不上。
   *[other] 现在能连上 { $count } 个。
}
settings-relays-most = 最多四个中继。
settings-relay-address = 中继的地址
settings-relay-wrong = 请这样写：https://relay.example:8443
settings-relay-plain = 路上可能有人偷听。请写 https://，或在下面允许。
settings-relay-twice = 这个中继已经有了
settings-relay-add = 添加
settings-relay-remove = 删除 { $url }
settings-relay-key = 凭它的密钥 { $key }… 来辨认
settings-relay-insecure = 去那里的路上可能有人偷听
settings-relay-open = 允许未加密连接
settings-relay-open-means = 网络上的其他人能看到你在使用此中继，但看不到你写的内容。
settings-relay-adopted = { $how }。来自一个邀请码。
settings-relay-up = 能连上
settings-relay-connecting = 正在找它
settings-relay-safety = 它没有有效的证书，所以防护开启时不使用
settings-relay-no-tor = 只能通过 Tor 连上，而 Tor 现在不能用
settings-relay-not-dialled = 只能通过 Tor 连上；防护开启时，或用于你自己添加的中继时，才会使用 Tor
settings-relay-refused = 那里现在没有中继在运行
settings-relay-silent = 没有回应
settings-relay-no-way = 从这个网络到不了那里
settings-relay-no-address = 没人知道这个地址。看看是不是写对了。
settings-relay-unreachable = 连不上
settings-relay-other-key = 它的密钥和以前不一样。先问问管理它的人，再决定要不要相信它。
settings-relay-no-relay = 那里回应的不是中继
settings-relay-not-private = 路上可能有人偷听，所以没有使用
settings-relay-clock = 这台电脑的时钟不对，无法判断它的证书。请把时钟调准。
settings-relay-expired = 它的证书已过期。先看看这台电脑的时钟对不对；如果对，请管理它的人更新证书。
settings-relay-not-yet-valid = 它的证书还没有生效。问问管理它的人，那边的时钟对不对。
settings-relay-other-name = 它的证书属于另一个名称。请完全照对方给你的写法填写地址。
settings-relay-unknown-issuer = 这台电脑信任的机构都没有为它的证书担保。请管理它的人换一个证书，或索取它的 onion 地址。
settings-relay-no-tls = 它不加密线路，别人可能偷听。看看地址对不对，或索取它的 onion 地址。
settings-relay-other-tls = 它的加密方式太旧。请管理它的人更新。
settings-relay-in-the-clear = 用 http:// 时路上可能有人偷听，所以没有使用。如果它有证书，请写 https://。
settings-relay-no-authorities = 这台电脑不信任任何证书。请安装证书，通常是软件包 ca-certificates。
settings-relay-full = 它不再接收新用户。请换用其他中继，或问问管理它的人
settings-ways = 连接走哪条路
settings-way-onion = 经过 Tor，双方都看不到对方在哪里
settings-way-tor = 经过 Tor
settings-way-network = 在这个 Wi-Fi 上
settings-way-direct = 经过公开的互联网，别人能看到你在哪里
settings-way-other = 走另一条路
settings-way-down = 没有连上。{ $way }
settings-other-ways = 换别的路经过 Tor
settings-tor-off = 现在没有用到
settings-tor-starting = 正在准备 · { $percent } %
settings-tor-private = 能用，由 torTalk 启动
settings-tor-running = 能用，在 { $at }
settings-tor-fails = 未连接
settings-service = 不经过中继
settings-service-up = 联系人可以通过 Tor 找到你。
settings-service-soon = 联系人很快就能通过 Tor 找到你。
settings-service-relays = 联系人只能通过中继找到你：这个 Tor 只允许这样。
settings-last-error = 最近一次出了什么问题
settings-networks = 网络
settings-networks-means = 防护开启时，只有在你信任的 Wi-Fi 上，同一网络的人才能找到你，你也才能找到他们。
settings-trust = 信任 { $name }
settings-bridges = 网桥
settings-bridges-means = 在封锁 Tor 的网络上进入 Tor 的路。请到 { $page } 获取，然后粘贴到这里。
settings-bridge-wrong = 这里面没有网桥。网桥里会有一个地址，例如 192.0.2.7:443

settings-advanced = 高级
settings-more-means = 端口、网络、别人的地址
settings-port = 端口
settings-port-any = 任意空闲端口
settings-port-means = torTalk 正在监听端口 { $port }。
settings-port-none = torTalk 没有监听任何端口。
settings-port-wrong = 端口是 1024 到 65535 之间的数字
settings-interfaces = 使用所有合适的网络
settings-interfaces-on = 使用除隧道和虚拟网络以外的所有网络。
settings-interfaces-off = 只使用下面选中的网络。
settings-interface-gone = 现在不在
settings-peers = 有固定地址的人
settings-peers-means = 用于大家不能自动找到彼此的网络。
settings-peer-address = 地址和端口
settings-peer-wrong = 请这样写：192.168.1.7:45454
settings-peer-add = 添加
settings-peer-remove = 删除 { $address }
settings-hello = 让陌生人知道招呼已送到
settings-hello-on = 陌生人能看到他们的请求已送达。
settings-hello-off = 在你接受之前，陌生人不会收到回执。

settings-about = 关于
settings-folder = 你的聊天存在哪里
settings-folder-show = 显示
settings-version = 版本 { $version }
settings-credits = 别人的作品
settings-credits-own = torTalk 是自由软件，两种许可证任你选
settings-credits-others = 字体和图片
settings-credits-parts = 别人编写的部分

settings-network = 为什么我看不到人？
settings-network-looking = 正在看看周围
settings-network-again = 再找一次
settings-network-add = 用邀请码添加朋友
settings-network-looked = 刚才检查了什么
settings-network-people = { $count ->
   *[other] 你能看到 { $count } 个人
}
settings-network-fine = 这台电脑和它的网络都没有问题。
settings-network-nobody = 这里没有别人
settings-network-alone = 一切正常。谁在这个 Wi-Fi 上打开 torTalk，就会自动出现。
settings-network-now = 此刻
settings-network-friends = 在这里的联系人
settings-network-no-friend = 暂时没有人
settings-network-strangers = { $count ->
    [0] 这里没有其他人
   *[other] 这里还有 { $count } 个人
}
settings-network-relays = { $all } 个中能连上 { $up } 个
settings-network-carried = { $count ->
    [0] 你没有替别人带消息
   *[other] 你替别人带着 { $count } 条消息
}
settings-network-waiting = { $count ->
    [0] 你的消息都已出发或送到。
   *[other] 你有 { $count } 条消息还只在这台电脑上。
}
