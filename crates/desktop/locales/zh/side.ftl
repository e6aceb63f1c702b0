# model-translated

side-add = 添加朋友
side-profile = 你的个人资料
side-somebody = 新朋友

side-says-hello = 跟你打招呼
side-ask-more = { $count ->
   *[other] 还有 { $count } 人跟你打招呼
}

side-draft = 草稿：
side-unsent = 没有发出：
side-needs-update = 需要更新版本的 torTalk
side-nothing-yet = 还没有写过什么
side-not-accepted = 还没有回应

side-unread = { $count ->
   *[other] { $count } 条新消息
}
side-muted = 已静音
side-here = 现在就在附近
side-verified = 核对过数字
side-asks = 想加你为联系人

side-nearby = 附近
side-say-hello = 打招呼
side-add-back = 添加
side-nobody-near = 暂时没有别人
side-looking = 正在这个 Wi-Fi 上找人。谁打开 torTalk，就会出现在这里。
side-hidden = 你选择了不让任何人看到你，所以这里也不会出现别人。
side-change = 更改
side-why-nobody = 为什么我看不到人？
side-near-below = { $count ->
   *[other] 附近有 { $count } 位新朋友
}

side-people = 联系人
side-messages = 消息
side-searching = 正在查找你的消息
side-nothing-found = 没有消息包含这些字
side-nobody-found = 没有叫这个名字的人
side-you = 你：

side-menu = 对 { $name } 的操作
side-really = 这真的是 { $name } 吗？
side-rename = 重命名
side-mute = 静音
side-unmute = 取消静音
side-block = 屏蔽…
side-remove = 从联系人中删除…

side-safety = 防护
side-safety-off = 已关闭 · 中继能看到你的 IP 地址
side-safety-idle = 已关闭 · 未使用 Tor
side-safety-starting = 暂时什么都不会发出 · { $percent } %
side-safety-on = 已开启 · 中继看不到你在哪里
side-safety-local = Tor 未连接 · 仅限本地网络
side-safety-later = 还没生效 · 请重新打开 torTalk
side-safety-failed = Tor 未连接 · 不发送任何内容

side-safety-off-means = 防护会让所有离开本地网络的流量经过 Tor，从而对中继和联系人隐藏你的 IP 地址。消息会变慢，并且只在你信任的网络上查找附近的人。
side-safety-on-means = 凡是离开这个 Wi-Fi 的内容，都会经过 Tor，它会隐藏这些内容来自哪里。
side-safety-later-means = 这个窗口的 torTalk 由另一个程序运行。那个程序重新打开后，防护就会生效。
side-safety-starting-means = Tor 准备好之前，什么都不会离开这个 Wi-Fi。
side-safety-no-tor = Tor 未连接
side-safety-turn-off = 关闭
side-safety-turn-on = 开启
side-safety-turning-on = 还没开启 · 请稍等
side-safety-turning-off = 正在关闭 · 请稍等
side-safety-turning-on-means = 正在断开会暴露你在哪里的连接。
side-safety-turning-off-means = 防护还在生效。一旦关闭，中继就能看到你从哪里连过去。
side-safety-failed-means = Tor 能用之前，什么都不会离开这个 Wi-Fi。
side-safety-details = 详情
side-untrusted = 防护已开启，所以不会在你不信任的 Wi-Fi 上找人。
side-trust = 信任这个 Wi-Fi

side-palette = 找谁，或者找什么？
side-palette-nothing = 没有叫这个名字的人或功能
side-palette-safety-on = 开启防护
side-palette-safety-off = 关闭防护
side-palette-copy-invite = 复制我的邀请码
side-palette-quit = 退出 torTalk

side-keys = 快捷键
side-keys-find = 找人或找功能
side-keys-search = 在这个聊天里搜索
side-keys-next = 上一个聊天，下一个聊天
side-keys-first = 最前面的九个聊天
side-keys-send = 发送
side-keys-line = 换行
side-keys-again = 输入框为空时：上一条没发出的消息
side-keys-through = 依次走过每一项
side-keys-close = 关掉打开的内容，然后返回
side-keys-size = 放大，缩小，100 %
side-keys-this = 这个列表

side-elsewhere = 你的 torTalk 也在另一台电脑上开着。每条消息只会到其中一台：请在一台上退出 torTalk。
side-elsewhere-before = 你的 torTalk 在另一台电脑上用过，或者恢复了较旧的副本。请只在一台电脑上使用：每条消息只会到一台。
side-drafts-unsaved = 草稿太长，无法保存，退出后会丢失。请发送或缩短其中一些。
side-key-change = 正在用新密钥加密你的聊天：{ $percent } %
side-key-replaced = 你已有新密钥；联系人连上后会改用它。现在请设置新密码、重新备份，并销毁旧的恢复单。
side-sheet-void = 你取消的恢复单无效。请删除或销毁已制作的副本。
