# model-translated

side-profile = 你的个人资料

side-request-accepted = 已接受请求
side-ask-more = { $count ->
   *[other] 还有 { $count } 个请求
}

side-unsent = 没有发出：

side-asks = 联系人请求

side-add-back = 添加
side-looking = 在你的网络中打开 torTalk 的人会显示在这里。
side-no-discovery = 你的网络设置关闭了此网络上的发现功能，因此找不到附近的人。
side-change = 更改可见性
side-why-nobody = 网络诊断
side-near-below = { $count ->
   *[other] 附近有 { $count } 位新用户
}

side-words-only = 搜索只能找到文字和数字，不包括表情或符号。
side-removed-found = 与已移除联系人的聊天中的匹配结果已隐藏。
side-more-found = 仅显示最新的匹配项。
side-nobody-found = 未找到用户
side-you = 你：

side-menu = 对 { $name } 的操作
side-really = 验证 { $name }

side-safety = 防护
side-safety-off = 已关闭 · 中继能看到你的 IP 地址
side-safety-others = 已关闭 · 其他中继可能看到你的 IP
side-safety-idle = 已关闭 · 未使用 Tor
side-safety-onion = 已关闭 · 部分连接使用 Tor
side-safety-starting = 发送已暂停 · Tor { $percent } %
side-safety-starting-local = 仅本地网络 · Tor { $percent } %
side-safety-on = 已开启 · IP 在互联网上已隐藏
side-safety-local = Tor 未连接 · 仅限本地网络
side-safety-later = 尚未生效 · 需要重启
side-safety-failed = Tor 未连接 · 消息留在本机

side-safety-off-means = 防护会让所有离开本地网络的流量经过 Tor，从而对中继和联系人隐藏你的 IP 地址。消息会变慢，并且只在你信任的网络上查找附近的人。
side-safety-on-means = 离开本地网络的所有流量都经过 Tor，从而隐藏你的 IP 地址。
side-safety-later-means = 另一个 torTalk 进程正在使用此个人资料。该进程重启后防护才会生效。
side-safety-starting-means = Tor 就绪前，不会有连接离开你的本地网络。
side-safety-no-tor = Tor 未连接
side-safety-turn-off = 关闭
side-safety-turn-on = 开启
side-safety-turning-on = 还没开启 · 请稍等
side-safety-turning-off = 正在关闭 · 请稍等
side-safety-turning-on-means = 正在断开可能暴露你 IP 地址的连接。
side-safety-turning-off-means = 防护仍然生效。关闭后，中继将能看到你的 IP 地址。
side-safety-failed-means = Tor 连接前，不会有连接离开你的本地网络。
side-untrusted = 防护已开启，因此 torTalk 不会在不受信任的网络上查找用户。
side-relays-down = 你的中继都无法使用。通过它们发送的消息会延迟。
side-trust = 信任此网络

side-palette = 搜索用户、命令和设置
side-palette-nothing = 无结果
side-palette-safety-on = 开启防护
side-palette-safety-off = 关闭防护
side-palette-copy-invite = 复制我的邀请码
side-palette-quit = 退出 torTalk

side-keys = 快捷键
side-keys-find = 搜索用户、命令和设置
side-keys-search = 在这个聊天里搜索
side-keys-next = 上一个聊天，下一个聊天
side-keys-first = 转到第 1 至 9 个聊天
side-keys-send = 发送
side-keys-line = 换行
side-keys-again = 编辑你的上一条消息（输入框为空时）
side-keys-through = 下一个或上一个控件
side-keys-close = 关闭或返回
side-keys-close-window = 关闭窗口
side-keys-size = 放大、缩小、重置缩放
side-keys-this = 显示快捷键

side-drafts-unsaved = 草稿太长，无法保存，退出后会丢失。请发送或缩短其中一些。
side-drafts-failed = 目前无法保存草稿和未发送的消息。退出或锁定 torTalk 后它们将丢失。
side-drafts-unreadable = 无法读取已保存的草稿、未发送的消息和静音的聊天。在恢复读取或你将其丢弃之前，新内容不会保存。
side-drafts-discard = 丢弃已保存的草稿
side-node-stalled = 运行此个人资料的程序没有响应。你最新的消息和草稿尚未保存，退出时可能会丢失。请恢复或结束该程序。
side-settings-unsaved = 有一项已更改的设置暂时无法保存。如果 torTalk 在此之前停止或被锁定，更改将被撤销，防护也不例外。
side-key-change = 正在用新密钥加密你的聊天：{ $percent } %
side-key-replaced = 你已有新密钥；联系人连上后会改用它。现在请设置新密码、重新备份，并销毁旧的恢复单。
side-lost-claimed = 恢复码已保存，但只有你的联系人才能验证它。请重新添加他们：如果此码不是来自最新的恢复单，他们将无法认出你。然后请重新备份。
side-sheet-void = 你取消的恢复单无效。请删除或销毁已制作的副本。
side-sheet-interrupted = torTalk 在新的恢复单打开时停止了运行。如果你当时没有确认，该恢复单无效，一切均未更改。
