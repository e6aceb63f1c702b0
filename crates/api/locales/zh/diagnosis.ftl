# The states of relays, and the findings of `doctor`.

## Relays

relay-up = 已连接
relay-captive-portal = 此网络似乎需要登录。请用浏览器登录。
relay-connecting = 正在连接…
relay-private-address = 位于 Tor 无法到达的本地网络。请信任该网络，或使用互联网上的中继。在受信任的网络中，请使用其 IP 地址。
relay-other-key = 中继的密钥已更改。如果运营者确认此事，请移除该中继后重新添加。
relay-no-relay = 此地址的服务器不是中继
relay-not-private = 连接不安全，因此未使用
relay-no-tor = 只能通过 Tor 访问，而 Tor 未连接
relay-safety = 它没有有效的证书，所以防护开启时不使用
relay-full = 它不再接收新用户。请换用其他中继，或问问运营者
relay-refused = 连接被拒绝：此地址没有运行中继
relay-silent = 没有回应
relay-no-way = 无法从此网络访问
relay-no-address = 找不到此地址。请检查拼写。
relay-not-dialled = 只能通过 Tor 访问。请在设置中打开“通过 Tor 联系远方的人”
relay-standby = 备用：正在使用同一中继的另一个地址
relay-unreachable = 连不上
relay-address-limit = 从你的 IP 地址使用此中继的人太多。请稍候，或联系运营者
relay-overloaded = 此中继已过载。请稍候，或换用其他中继
relay-invite-required = 此中继需要运营者提供的邀请码。请按“地址#邀请码”的格式重新添加
relay-invite-invalid = 邀请码有误、已撤销或已用完。请向运营者索取新的邀请码
relay-closed = 此中继已停止接收新用户。请换用其他中继，或联系运营者
relay-clock = 这台电脑的时钟不对，无法判断它的证书。请把时钟调准。
relay-no-authorities = 这台电脑不信任任何证书。请安装证书，通常是软件包 ca-certificates。
relay-expired = 它的证书已过期。先看看这台电脑的时钟对不对；如果对，请运营者更新证书。
relay-not-yet-valid = 它的证书还没有生效。问问运营者，那边的时钟对不对。
relay-other-name = 它的证书属于另一个名称。请完全照对方给你的写法填写地址。
relay-unknown-issuer = 这台电脑信任的机构都没有为它的证书担保。请运营者换一个证书，或索取它的 onion 地址。
relay-no-tls = 不支持加密连接。请检查地址，或向运营者索取 onion 地址。如需不加密使用，请先移除它，再用 http:// 地址重新添加。
relay-other-tls = 其 TLS 版本过旧。请运营者更新。
relay-in-the-clear = http:// 未加密，因此未使用。如果中继有证书，请使用 https://。

## Findings

doctor-node-silent =
    torTalk 没有回应
    看看这台电脑或它的硬盘是不是正忙。
doctor-node-fails =
    无法获取 torTalk 的状态
    { $error }
doctor-node-runs = torTalk 正在运行
doctor-node-older =
    后台正在运行旧版 torTalk，因此跳过了部分检查
    请退出它，然后重启本应用。
doctor-copies = { side-elsewhere }
doctor-copies-before = { side-elsewhere-before }
doctor-store-works = 新消息可以保存
doctor-store-fails =
    新消息无法保存
    { $error }
doctor-messages-readable = torTalk 能打开你的消息
doctor-messages-fail =
    torTalk 打不开你的消息
    { $error }
doctor-folder-closed = 只有你能访问个人资料文件夹
doctor-folder-open =
    这台电脑的其他用户可以访问你的个人资料文件夹
    要限制访问，请运行：chmod 700 '{ $dir }'
doctor-unprotected-copy =
    { $folder } 中较早的聊天副本无需密码即可打开。
    如不再需要，请删除该文件夹。
doctor-copy-with-own-passphrase =
    { $folder } 中较早的聊天副本仍可用当时的密码打开。
    如不再需要，请删除该文件夹。
doctor-disk-full =
    这个硬盘只剩 { $free_mib } MiB
    请腾出一些空间。
doctor-disk-free = 这个硬盘还有 { $free_mib } MiB 空间
doctor-disk-unknown = 不知道这个硬盘还有多少空间
doctor-clock-long-ago =
    时钟显示 { $time }，那是很久以前
    请设置正确的日期和时间。
doctor-clock-behind-stored =
    时钟比这里存下的内容慢 { $off_ms }
    看看它准不准。
doctor-clock-certificate =
    时钟显示 { $time }，照此 { $url } 的证书无效
    请设置正确的日期和时间。
doctor-clock-right = 时钟显示 { $time }
doctor-clock-behind =
    和另外 { $count } 个时钟相比，这个慢了 { $off_ms }
    请设置正确的日期和时间。
doctor-clock-ahead =
    和另外 { $count } 个时钟相比，这个快了 { $off_ms }
    请设置正确的日期和时间。
doctor-clock-behind-one =
    时钟比 { $whose } 的慢 { $off_ms }
    哪个不准就调哪个。
doctor-clock-ahead-one =
    时钟比 { $whose } 的快 { $off_ms }
    哪个不准就调哪个。
doctor-clock-behind-carriers =
    时钟比为所有人捎带消息的设备至少慢 { $off_ms }
    它们可能会丢弃你的消息。哪个时钟不准就调哪个。
doctor-clock-ahead-carriers =
    时钟比为所有人捎带消息的设备至少快 { $off_ms }
    它们可能会丢弃你的消息。哪个时钟不准就调哪个。
doctor-clock-of-ahead =
    { $whose } 的时钟快了 { $off_ms }
    告诉对方，或看看你的准不准。
doctor-clock-of-behind =
    { $whose } 的时钟慢了 { $off_ms }
    告诉对方，或看看你的准不准。
doctor-port-open = torTalk 正在监听端口 { $port }
doctor-port-free = 端口 { $port } 空闲
doctor-port-in-use = 端口 { $port } 已被占用，所以 torTalk 用另一个
doctor-port-taken =
    另一个程序正在使用端口 { $port }
    请关掉它，或在设置里选另一个端口。
doctor-port-unusable =
    torTalk 无法使用端口 { $port }
    请在设置里选另一个。
doctor-interfaces-unknown =
    无法列出网络接口
    { $error }
doctor-interface-missing =
    网络接口 { $name } 不可用
    请连接它，或在设置中选择其他接口。
doctor-interfaces-used = 已选的网络接口：{ $names }
doctor-interfaces-modem = 已通过调制解调器（{ $name }）连接。不会在其上寻找附近的人
doctor-interfaces-none =
    这台电脑没有连上任何网络
    任何 Wi-Fi 都可以，即使是没有互联网的手机热点。双方都连接它即可。 用一根网线连接两台电脑也可以，无需路由器。 U 盘可以在你们之间传递消息和文件。
doctor-interfaces-virtual =
    这台电脑只连着 { $names }，它是隧道或虚拟网络，所以没有用
    请连上别的网络，或在设置里选它。
doctor-firewall-lets = 这台电脑能连上自己
doctor-firewall-on =
    防火墙 { $name } 已开启，可能阻止入站连接
    要允许 torTalk，请运行：{ $command }
doctor-firewall-blocks =
    这台电脑的防火墙阻止了端口 { $port }
    请允许 TCP 端口 { $port } 的入站连接。
doctor-firewall-keeps-in =
    这台电脑的防火墙阻止了到 { $address } 的出站连接
    请允许出站 TCP 连接。
doctor-hidden = 你的可见性设为“没有人”
doctor-discovery-off = 自动发现已关闭：torTalk 只连接设置中的地址
doctor-multicast-works = 这台电脑能收到自己的测试信标
doctor-multicast-partial = 自动发现在 { $interface } 上可用，但地址 { $address } 除外
doctor-multicast-blocked =
    这台电脑的防火墙阻止了发现附近的人
    请允许 UDP 端口 { $port } 的入站和出站流量。
doctor-multicast-unsent =
    自动发现在 { $interface } 上不可用
    请用邀请码添加联系人，或在设置中输入对方的 IP 地址。
doctor-multicast-unheard =
    另一个应用阻止了发现附近的人
    请检查哪个应用在使用 UDP 端口 { $port }。
doctor-multicast-lost =
    { $address } 已连接，但自动发现找不到任何人
    可能是此网络阻止了自动发现，或对方已隐身。请在设置中输入对方的 IP 地址。
doctor-neighbour-refuses = 已发现 { $address }，但其端口 { $port } 不接受连接
doctor-neighbour-blocked =
    { $address } 有回应，但端口 { $port } 没有：那边或这边的防火墙挡住了
    请在那边放行进来的 TCP 端口 { $port }，在这边放行出去的 TCP。
doctor-neighbours-silent =
    已发现但无法连接：{ $addresses }。其他设备可以连接
    这些设备的防火墙可能阻止了所有连接。
doctor-neighbours-apart =
    此网络隔离了各设备，或它们的防火墙阻止了所有连接
    已发现但无法连接：{ $addresses }。请使用其他网络（如手机热点）或中继。
doctor-neighbours-none =
    未发现设备：附近没有人，对方已隐身或开启了 防护，或此网络阻止了自动发现
    你可以在设置中输入设备的 IP 地址。
doctor-neighbours-here = 已发现：{ $heard } · 已连接：{ $linked }
doctor-neighbours-loopback = 你的网络设置关闭了此网络上的发现功能，因此找不到附近的人
doctor-relays-unknown = 中继状态未知
doctor-safety-on = 防护已开启：无法访问本地网络以外的地址
doctor-tor-clock-ahead =
    时钟快了 { $off_ms }，而 Tor 需要准确的时间
    请设置正确的日期和时间。
doctor-tor-clock-behind =
    时钟慢了 { $off_ms }，而 Tor 需要准确的时间
    请设置正确的日期和时间。
doctor-tor-clock =
    时钟不准，而 Tor 需要准确的时间
    请设置正确的日期和时间。
doctor-tor-no-network =
    Tor 无法连接互联网
    请把这台电脑连接到可以访问互联网的网络。 { view-no-internet-advice }
doctor-tor-blocked =
    从这里连不上 Tor，也许是这个网络封锁了它
    请到 { $bridges } 获取网桥，并填到“防护”里。如果已在使用网桥，请换其他网桥。
doctor-tor-transport =
    缺少你的网桥需要的程序：{ $name }
    请安装：{ $command }
doctor-tor-transport-unknown =
    缺少你的网桥需要的程序
    请安装用于 { $name } 的程序。
doctor-tor-missing-here =
    未安装 Tor
    可以在这里获取：{ $page }
doctor-tor-other-program =
    在 { $socks } 监听的程序不是 Tor
    请退出该程序并启动 Tor。
doctor-tor-silent =
    Tor 在 { $socks } 上没有回应
    请启动它。
doctor-tor-system-silent =
    系统的 Tor 未运行
    请启动它。此系统不允许 torTalk 启动自己的 Tor。
doctor-tor-unproved =
    尚未通过 { $socks } 的 Tor 成功连接，且 Tor 未报告状态
    请添加中继，或允许 torTalk 访问 Tor 的控制端口。
doctor-tor-fails =
    Tor 没有进展
    { $error }
doctor-tor-folder =
    另一个程序正在使用此个人资料的 Tor 实例
    请退出该程序。
doctor-tor-too-old =
    Tor { $version } 版本过旧
    请从此处获取 0.4.6 或更高版本：{ $page }
doctor-tor-settings =
    按现在的设置，Tor 不能用
    { $error }
doctor-tor-unknown = Tor 无法工作
doctor-tor-works = Tor 已连接
doctor-tor-starting = 正在连接 Tor：{ $percent } %
doctor-network-not-trusted =
    防护已开启，所以不会在 { $interface } 上找人
    如果这是你自己或朋友的网络，可以信任它。
doctor-moved-relay =
    你的中继 { $url } 表示将迁移到 { $new }
    请添加新地址，以便继续接收消息。
doctor-local-relay =
    { $url } 在某个本地网络里，Tor 到不了那里
    请信任它所在的网络，或使用互联网上的中继。在受信任的网络中，请使用其 IP 地址。
doctor-tor-missing =
    未安装 Tor
    请安装：{ $command }
doctor-setting-unusable =
    有一项设置无法使用
    { $error }
doctor-setting-unused =
    有一项设置不起作用
    { $error }
doctor-settings-restart =
    更改的设置尚未生效
    请重启 torTalk 使其生效。
doctor-settings-unsaved =
    有一项已更改的设置暂时无法保存
    如果 torTalk 在此之前停止或被锁定，更改将被撤销，防护也不例外。
doctor-settings-wrong =
    设置文件里有错误
    { $error }
doctor-captive-portal =
    此网络把网页流量重定向到 { $page }，这可能是它的登录页面
    请用浏览器登录。
doctor-portal-unknown =
    需要登录的网络也会阻断 Tor，而开启防护时 torTalk 无法检查这一点
    如果此网络有登录页面，请先用浏览器登录。
doctor-errands-offer =
    你的中继都无法连接
    如果有邻居能上网并共享网络，你的消息可以通过他们发送。请在设置中开启“通过邻居发送”。
doctor-errands-answered = 最近三天内有中继通过邻居作出了答复
doctor-errands-unanswered =
    尚未通过邻居收到答复
    需要有转发者或 U 盘能到达的人共享网络，中继也需要是较新的版本。
doctor-errands-old-relay =
    中继 { $url } 版本太旧，无法通过邻居连接
    趁还能上网，请让运营者更新。
doctor-uplink-on = 你正在与邻居共享网络
doctor-uplink-no-tor =
    Tor 无法工作，邻居的消息正在等待
    请让 Tor 连接成功，或在设置中列出可以不用 Tor 连接的中继。
doctor-uplink-limited =
    由于共享网络已达上限，邻居的消息正在等待
    有额度后即会发出，最迟在 UTC 午夜之后。
doctor-uplink-unlisted =
    邻居需要的中继不在你的列表中
    这些消息不会通过你发出。请检查名称和端口。
doctor-uplink-unreachable = 你正在共享网络，但最近尝试的中继无法使用
doctor-phones-waiting =
    手机无法加入
    { $error }
doctor-phones-reached = 已有手机访问 { $address }
doctor-phones-unreached =
    还没有手机用此二维码访问 { $address }
    如果页面无法加载，请连接同一 Wi-Fi，并在防火墙中允许 TCP 端口 { $port }。访客和公共 Wi-Fi 常会隔离设备，此时请在此电脑或某部手机上开启热点，并让所有设备连接它。
doctor-direct-up = 已与 { $name } 建立直连
doctor-direct-no-server =
    无法与 { $name } 直连
    没有 STUN 服务器看到你的公网地址。请让中继运营者启用 STUN，或在 settings.toml 中设置 network.stun。位于你私有网络内的服务器不起作用。
doctor-direct-udp-blocked =
    无法与 { $name } 直连
    没有 STUN 服务器回应。此网络或服务器的防火墙屏蔽了 UDP。
doctor-direct-peer-no-address =
    无法与 { $name } 直连
    没有 STUN 服务器看到对方的公网地址，或对方无法使用 UDP。
doctor-direct-symmetric =
    无法与 { $name } 直连
    你位于对称型 NAT 之后，这在移动网络和公司网络中很常见。请换一个网络试试。
doctor-direct-peer-symmetric =
    无法与 { $name } 直连
    对方位于对称型 NAT 之后，可以请对方换一个网络试试。
doctor-direct-no-path =
    无法与 { $name } 直连
    双方之间的路由器或防火墙丢弃了探测包。
doctor-file-no-room =
    { view-file-no-room }
    { view-file-no-room-advice }
doctor-file-no-room-here =
    { view-file-no-room-here }
    { view-file-no-room-advice }
doctor-minutes = { $count } 分钟
doctor-hours = { $count } 小时
doctor-days = { $count } 天
doctor-relay = 某个中继
