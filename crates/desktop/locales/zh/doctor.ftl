doctor-node-silent =
    torTalk 没有回应
    看看这台电脑或它的硬盘是不是正忙。
doctor-node-fails =
    torTalk 没有说明自己的状态
    { $error }
doctor-node-runs = torTalk 正在运行
doctor-node-older =
    这个窗口用的是旧版 torTalk，所以没有全部检查
    请关掉它，再重新打开这一个。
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
doctor-folder-closed = 只有你能看到存放聊天的文件夹
doctor-folder-open =
    这台电脑上的其他人能看到存放聊天的文件夹
    不让他们看：chmod 700 '{ $dir }'
doctor-disk-full =
    这个硬盘只剩 { $free_mib } MB
    请腾出一些空间。
doctor-disk-free = 这个硬盘还有 { $free_mib } MB 空间
doctor-disk-unknown = 不知道这个硬盘还有多少空间
doctor-clock-long-ago =
    时钟显示 { $time }，那是很久以前
    请把它调准。
doctor-clock-behind-stored =
    时钟比这里存下的内容慢 { $off_ms }
    看看它准不准。
doctor-clock-certificate =
    时钟显示 { $time }，照此 { $url } 的证书无效
    请把它调准。
doctor-clock-right = 时钟显示 { $time }
doctor-clock-behind =
    和另外 { $count } 个时钟相比，这个慢了 { $off_ms }
    请把它调准。
doctor-clock-ahead =
    和另外 { $count } 个时钟相比，这个快了 { $off_ms }
    请把它调准。
doctor-clock-behind-one =
    时钟比 { $whose } 的慢 { $off_ms }
    哪个不准就调哪个。
doctor-clock-ahead-one =
    时钟比 { $whose } 的快 { $off_ms }
    哪个不准就调哪个。
doctor-clock-of-ahead =
    { $whose } 的时钟快了 { $off_ms }
    告诉对方，或看看你的准不准。
doctor-clock-of-behind =
    { $whose } 的时钟慢了 { $off_ms }
    告诉对方，或看看你的准不准。
doctor-port-open = torTalk 在端口 { $port } 等待别人
doctor-port-free = 端口 { $port } 空闲
doctor-port-in-use = 端口 { $port } 已被占用，所以 torTalk 用另一个
doctor-port-taken =
    另一个程序正在使用端口 { $port }
    请关掉它，或在设置里选另一个端口。
doctor-port-unusable =
    torTalk 无法使用端口 { $port }
    请在设置里选另一个。
doctor-interfaces-unknown =
    无法列出这台电脑的网络
    { $error }
doctor-interface-missing =
    网络 { $name } 不在
    请连上它，或在设置里选另一个。
doctor-interfaces-used = 正在使用的网络：{ $names }
doctor-interfaces-none =
    这台电脑没有连上任何网络
    请连上一个。
doctor-interfaces-virtual =
    这台电脑只连着 { $names }，它是隧道或虚拟网络，所以没有用
    请连上别的网络，或在设置里选它。
doctor-firewall-lets = 这台电脑能连上自己
doctor-firewall-on =
    这台电脑上的 { $name } 只放行被允许的连接
    要让别人连进来，请运行：{ $command }
doctor-firewall-blocks =
    这台电脑自己的防火墙挡住了端口 { $port }
    请放行进来的 TCP 端口 { $port }。
doctor-firewall-keeps-in =
    这台电脑自己的防火墙不让任何东西发往 { $address }
    请放行出去的 TCP。
doctor-hidden = 你选择了不让任何人看到你
doctor-discovery-off = 没有在找人，只尝试设置里的地址
doctor-multicast-works = 这台电脑上没有什么妨碍大家互相找到
doctor-multicast-blocked =
    这台电脑自己的防火墙让大家无法互相找到
    请放行进出的 UDP 端口 { $port }。
doctor-multicast-unsent =
    在 { $interface } 上大家不会自动互相找到
    请用邀请码添加，或在设置里填写他们的地址。
doctor-multicast-unheard =
    另一个程序让大家无法互相找到
    看看是哪个在用 UDP 端口 { $port }。
doctor-multicast-lost =
    { $address } 已连上，但这里大家不会自动互相找到
    要么是这个网络不允许，要么是对方隐藏了。请在设置里填写别人的地址。
doctor-neighbour-refuses = 听到了 { $address }，但端口 { $port } 没有回应
doctor-neighbour-blocked =
    { $address } 有回应，但端口 { $port } 没有：那边或这边的防火墙挡住了
    请在那边放行进来的 TCP 端口 { $port }，在这边放行出去的 TCP。
doctor-neighbours-silent =
    听得到 { $addresses }，但连不上，别人却可以
    也许那边的防火墙挡住了一切。
doctor-neighbours-apart =
    这个网络把设备互相隔开，或者它们的防火墙挡住了一切
    听得到 { $addresses }，但连不上。请换个网络，比如手机热点，或使用中继。
doctor-neighbours-none =
    没有听到任何人：这里没有人，或者这个网络让大家无法互相找到
    你可以在设置里填写某人的地址。
doctor-neighbours-here = 听到：{ $heard } · 已连上：{ $linked }
doctor-relays-unknown = 不知道你的中继情况如何
doctor-safety-on = 防护已开启：不在这个 Wi-Fi 上的都连不上
doctor-tor-clock-ahead =
    时钟快了 { $off_ms }，而 Tor 需要准确的时间
    请把它调准。
doctor-tor-clock-behind =
    时钟慢了 { $off_ms }，而 Tor 需要准确的时间
    请把它调准。
doctor-tor-clock =
    时钟不准，而 Tor 需要准确的时间
    请把它调准。
doctor-tor-no-network =
    Tor 找不到网络
    请把这台电脑连上一个。
doctor-tor-blocked =
    从这里连不上 Tor，也许是这个网络封锁了它
    请到 { $bridges } 获取网桥，并填到“防护”里。
doctor-tor-transport =
    缺少你的网桥需要的程序：{ $name }
    请安装：{ $command }
doctor-tor-transport-unknown =
    缺少你的网桥需要的程序
    请安装用于 { $name } 的程序。
doctor-tor-missing-here =
    这台电脑上没有 Tor
    可以在这里获取：{ $page }
doctor-tor-other-program =
    Tor 的位置 { $socks } 上是另一个程序
    请关掉它，然后启动 Tor。
doctor-tor-silent =
    Tor 在 { $socks } 上没有回应
    请启动它。
doctor-tor-unproved =
    还没有通过 { $socks } 上的 Tor 连上过任何地方，它也不说明自己能不能用
    请添加一个中继，或让 torTalk 使用 Tor 的控制端口。
doctor-tor-fails =
    Tor 没有进展
    { $error }
doctor-tor-folder =
    另一个程序正在使用这个 torTalk 的 Tor
    请关掉它。
doctor-tor-settings =
    按现在的设置，Tor 不能用
    { $error }
doctor-tor-unknown = Tor 不能用
doctor-tor-works = Tor 能用
doctor-tor-starting = Tor 正在准备：{ $percent } %
doctor-network-not-trusted =
    防护已开启，所以不会在 { $interface } 上找人
    如果这是你自己或朋友的网络，可以信任它。
doctor-local-relay =
    { $url } 在某个本地网络里，Tor 到不了那里
    请信任它所在的网络，或使用互联网上的中继。
doctor-tor-missing =
    这台电脑上没有 Tor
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
doctor-settings-wrong =
    设置文件里有错误
    { $error }

doctor-minutes = { $count } 分钟
doctor-hours = { $count } 小时
doctor-days = { $count } 天

doctor-relay = 某个中继
