# model-translated

talk-verified = { $name } 已验证

talk-safety-off = 防护已关闭 · 中继能看到你的 IP 地址
talk-safety-others = 防护已关闭 · 联系人的中继可能看到你的 IP 地址
talk-safety-idle = 防护已关闭
talk-safety-starting = 防护已开启 · Tor 就绪前暂停发送
talk-safety-starting-local = 防护已开启 · Tor 就绪前仅限本地网络
talk-safety-on = 防护已开启 · IP 地址在本地网络之外已隐藏
talk-safety-local = Tor 未连接 · 仅限本地网络
talk-safety-failed = Tor 未连接 · 消息不会离开本机
talk-safety-turning-on = 防护还没开启
talk-safety-turning-off = 防护正在关闭

talk-search = 在这个聊天里搜索
talk-search-above = 上一个
talk-search-below = 下一个
talk-search-close = 结束搜索
talk-hits = 第 { $at } 个，共 { $count } 个
talk-no-hits = 无结果
talk-words-only = 仅限文字

talk-mark-read = 标为已读

talk-new = 新消息
talk-reconnect-them = 与 { $name } 重新连接的请求
talk-reconnect-me = { $name } 发来的重新连接请求
talk-said = { $name }：{ $text }，{ $time }

talk-up = { $count ->
   *[other] 上面有 { $count } 条新消息
}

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

talk-not-sent = 没有发出
talk-not-sent-long = 太长了，发不出去

talk-no-own-relay = 它可能已经送达。你没有可用的中继，因此回执和回复只能在双方互相连接时送达，或经由共同联系人送达。请在设置中检查中继。

talk-shorten = 改短后重新发送

talk-copy-marked = 复制选中的内容
talk-copy-link = 复制链接
talk-where-short = 送达详情

talk-link-doubt = 这个名字里有些字母和别的字母很像，请仔细看清楚。

talk-choose = 选择聊天
talk-choose-hint = 或者跟附近的人打个招呼。
talk-choose-alone = 你的聊天列在侧边栏中。
talk-empty-hint =
    同一网络上使用 torTalk 的人会自动出现。
    其他人可以用邀请码添加。
talk-add = 添加联系人
talk-empty-nearby = 附近有人
talk-empty-nearby-hint = 从列表中选一个人打个招呼。
talk-empty-request = 你有一个联系人请求
talk-empty-request-hint = 请在列表顶部打开。
talk-empty-requests = 你有多个联系人请求
talk-empty-requests-hint = 请在列表顶部打开。
talk-emoji-complete = 按 Tab 插入 { $name }
