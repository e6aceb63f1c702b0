# model-translated

talk-here = 已连接
talk-away-friends = 未连接 · 消息会等待对方或共同联系人出现
talk-away-new-key = 未连接
talk-new-key-wait = { $name } 已更换密钥。新消息会等到对方设备可连接时再发送。如果对方曾上线，请交换新的邀请码。
talk-away-onion = 未连接 · 没有中继时，对方也需要 Tor
talk-away-relay = 未连接 · 消息将发往对方的中继
talk-away-relay-untried = 未连接 · torTalk 会尝试对方的中继
talk-away-relay-failed = 未连接 · 无法使用对方的中继
talk-relay-plain = { $name } 的中继（{ $address }）未加密，因此不会使用。消息只能直接送达或经联系人转交。
talk-relay-plain-ask = 请让 { $name } 改用 https:// 或 onion 中继。
talk-relay-plain-allow = 请让 { $name } 改用 https:// 或 onion 中继，或者在设置的“中继”中添加 { $url } 并允许未加密连接。
talk-relay-failed = 无法使用 { $name } 的中继（{ $address }）。{ $why }。torTalk 会继续尝试。
talk-no-mailbox = 你的请求正在等待，因为没有中继接受你，{ $name } 将无法回复。请在设置中添加其他中继，或连接到同一网络。
talk-own-relay-needed = 你还需要一个可用的中继才能收到对方的回复。请在设置中检查你的中继。
talk-not-accepted = 联系人请求待接受
talk-request-ended = 对方尚未接受你
talk-request-ended-remedy = 目前没有向 { $name } 发送联系人请求。要再次请求，请在“添加联系人”中粘贴对方的邀请，或重新发送已停止的请求。
talk-not-their-contact = 对方未将你添加为联系人
talk-moved = 安全码已更改：请验证
talk-claimed = 还有别人自称是这个人：打电话问问
talk-blocked = 已屏蔽 · 收不到对方的消息
talk-revoked = 密钥已撤销 · 无法互发消息
talk-verified = { $name } 已验证
talk-other-name = 你的列表里已经有 { $wanted }，所以这里叫 { $name }
talk-asked-again = { $count ->
   *[other] { $name } 又要了 { $count } 条早已收到的消息，已经重新发出。你们任何一方更换密钥或设备、恢复备份或修复数据库后都会这样。否则，请当面问一问：密钥可能在别人手里。
}
talk-too-much = { $name } 写得太多，其余的要等一等，不然会占满这块磁盘。屏蔽对方就不会再这样。
talk-given-up = { $name } 已撤销其密钥。仍在使用该密钥的是其他人。

talk-safety-off = 防护已关闭 · 中继能看到你的 IP 地址
talk-safety-others = 防护已关闭 · 联系人的中继可能看到你的 IP 地址
talk-safety-idle = 防护已关闭
talk-safety-starting = 防护已开启 · Tor 就绪前暂停发送
talk-safety-starting-local = 防护已开启 · Tor 就绪前仅限本地网络
talk-safety-on = 防护已开启 · IP 地址在本地网络之外已隐藏
talk-safety-local = Tor 未连接 · 仅限本地网络
talk-safety-failed = Tor 未连接 · 消息不会离开本机
talk-away-no-tor = 未连接 · 消息将等待 Tor 连接
talk-away-no-route = 未连接 · 没有 Tor 连接，也没有受信任的网络
talk-offline = 你已离线 · 消息将等待网络连接
talk-invisible = 你的可见性为“没有人” · 消息无法送达附近的人
talk-safety-turning-on = 防护还没开启
talk-safety-turning-off = 防护正在关闭

talk-search = 在这个聊天里搜索
talk-search-above = 上一个
talk-search-below = 下一个
talk-search-close = 结束搜索
talk-hits = 第 { $at } 个，共 { $count } 个
talk-no-hits = 无结果
talk-words-only = 仅限文字

talk-is-it = 验证 { $name }
talk-rename = 重命名
talk-mute = 静音
talk-mark-read = 标为已读
talk-unmute = 取消静音
talk-block = 屏蔽…
talk-unblock = 取消屏蔽
talk-remove = 从联系人中删除…

talk-new = 新消息
talk-missing = { $count ->
   *[other] 这条之前还有 { $count } 条消息没到
}
talk-late = { $written } 发送，{ $came } 收到
talk-newer-version = 要用更新版本的 torTalk 才能看这条消息
talk-asked-them = 发给 { $name } 的联系人请求
talk-asked-me = { $name } 向你发送了联系人请求
talk-reconnect-them = 与 { $name } 重新连接的请求
talk-reconnect-me = { $name } 发来的重新连接请求
talk-you = 你
talk-said = { $name }：{ $text }，{ $time }
talk-nothing = 与 { $name } 暂无消息
talk-nothing-accepted = { $name } 还没有接受。你写的消息会在对方接受后马上发出。

talk-down = { $count ->
    [0] 回到最新消息
   *[other] 下面有 { $count } 条新消息
}
talk-up = { $count ->
   *[other] 上面有 { $count } 条新消息
}

talk-write-to = 给 { $name } 发消息
talk-send = 发送
talk-emoji = 表情
talk-emoji-search = 搜索表情（英文）
talk-emoji-none = 没有结果
talk-emoji-tone = 肤色
talk-emoji-smileys = 笑脸
talk-emoji-people = 人物
talk-emoji-nature = 动物与自然
talk-emoji-food = 食物与饮料
talk-emoji-travel = 旅行与地点
talk-emoji-activities = 活动
talk-emoji-objects = 物品
talk-emoji-symbols = 符号
talk-emoji-flags = 旗帜
talk-too-long = { $count ->
   *[other] 超出 { $count } 个字
}

talk-waiting = 等待 { $name }
talk-with = 在 { $name } 那里
talk-with-others = { $count ->
   *[other] 在 { $name } 和另外 { $count } 人那里
}
talk-with-people = { $count ->
   *[other] 在 { $count } 位可能转交的人那里
}
talk-at-relay = 在中继那里
talk-on-device = 已到 { $name } 的设备
talk-read = { $name } 已读
talk-no-word = 没有 { $name } 的音信
talk-stopped = 已停止
talk-not-sent = 没有发出
talk-not-sent-long = 太长了，发不出去

talk-where = 送达详情
talk-step-wrote = 你写好了
talk-step-took = { $name } 带上了它
talk-step-somebody = 附近有人带上了它
talk-step-others = 另外 { $count } 人也带上了它
talk-step-reached = { $name } 的设备收下了它
talk-step-relay = 中继签名确认收到
talk-step-relay-too = 另一个中继也签名确认收到
talk-step-no-room = 中继目前不再接收给 { $name } 的消息
talk-step-stopped = 已停止发送
talk-step-gave-up = 已有 90 天没有 { $name } 的音信

talk-next-nobody = 还没有人确认收到
talk-next-key = 再有 { $name } 的设备的音信时，它就会出发
talk-next-accept = { $name } 接受你之后，它就会出发
talk-next-met = 等待 { $carrier } 转交给 { $name }（需双方互为联系人）
talk-next-met-nobody = 等待其中一人转交给 { $name }（需双方互为联系人）
talk-next-confirm = { $name } 的设备还没有确认收到
talk-next-relay = 等待 { $name } 接收并确认
talk-no-own-relay = 它可能已经送达。你没有可用的中继，因此回执和回复只能直接送达或经由共同联系人送达。请在设置中检查中继。
talk-next-read = 还不知道 { $name } 有没有看

talk-stop = 取消发送
talk-stop-late = 已转交的副本仍可能送达。
talk-again = 重新发送
talk-again-timer = 计时器已更改。新消息会更晚消失，或不会消失。
talk-shorten = 改短后重新发送
talk-forget = 删除这条消息

talk-copy = 复制
talk-copy-marked = 复制选中的内容
talk-copy-link = 复制链接
talk-where-short = 送达详情

talk-link = 打开此链接？
talk-link-host = 它通往 { $host }
talk-link-open-net = 浏览器会通过互联网打开它，torTalk 在那里不能替你隐藏什么。
talk-link-doubt = 这个名字里有些字母和别的字母很像，请仔细看清楚。
talk-link-open = 在浏览器中打开
talk-link-copy = 复制链接

talk-choose = 选择聊天
talk-choose-hint = 或者跟附近的人打个招呼。
talk-choose-alone = 你的聊天列在侧边栏中。
talk-empty = 暂无联系人
talk-empty-hint =
    同一网络上使用 torTalk 的人会自动出现。
    其他人可以用邀请码添加。
talk-add = 添加联系人
talk-why-nobody = 网络诊断
talk-empty-nearby = 附近有人
talk-empty-nearby-hint = 从列表中选一个人打个招呼。
talk-empty-request = 你有一个联系人请求
talk-empty-request-hint = 请在列表顶部打开。
talk-empty-requests = 你有多个联系人请求
talk-empty-requests-hint = 请在列表顶部打开。
