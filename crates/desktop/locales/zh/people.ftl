# model-translated

people-start-title = 你叫什么名字？
people-start-text = 不用账号，不用手机号，没有互联网也行。
people-start-name = 你的名字
people-start-go = 开始
people-start-busy = 正在开始…
people-start-empty = 写个名字，好让别人知道你是谁。
people-name-long = 名字太长了，改短一点吧。
people-name-unseen = 名字里有一个看不见的字符，请重新输入。

people-choose-title = 选择个人资料
people-choose-text = 这台电脑上有好几个人的资料。

people-lock-title = 输入密码
people-lock-text = 用它打开你在这台电脑上的消息。
people-lock-elsewhere = 另一个程序已打开此个人资料。在它停止之前，无需密码即可读取你的消息。
people-lock-field = 密码
people-lock-show = 显示密码
people-lock-hide = 隐藏密码
people-lock-go = 解锁
people-lock-forgot = 我忘记了密码
people-lock-busy = 正在解锁…
people-lock-wrong = 密码不对。看看大写锁定是不是开着，再试一次。

people-opening = 正在打开…

people-damaged-title = 数据库已损坏
people-damaged-text = 保存联系人和消息的文件有一部分无法读取。你的身份密钥完好。
people-damaged-contacts = 联系人：可恢复 { $saved }，丢失 { $lost }
people-damaged-messages = 消息：可恢复 { $saved }，丢失 { $lost }
people-damaged-after = 修复后，torTalk 会请联系人重新发送他们最近 7 天内丢失的消息。损坏的文件会保留在新文件旁边。
people-damaged-add = 丢失的联系人的聊天会保持隐藏，直到你重新添加该联系人。
people-damaged-go = 修复并继续
people-damaged-busy = 正在修复…

people-broken-title = torTalk 无法启动
people-broken-port = 使用自动端口
people-broken-again = 再试一次
people-broken-copy = 复制错误详情
people-broken-folder = 打开个人资料文件夹

people-add-title = 添加联系人
people-add-mine = 你的邀请码
people-add-theirs = 输入邀请码
people-add-mine-text = 扫描此码的人可以向你发送联系人请求。
people-add-mine-near = 扫描此码的人与你在同一网络时，可以向你发送联系人请求。
people-add-mine-hidden = 目前无人能使用此邀请：你没有可用的中继，附近的陌生人也看不到你。
people-add-mine-forbidden = 目前无人能使用此邀请：防护不允许连接你的中继，附近的陌生人也看不到你。
people-add-mine-plain = 你的中继未加密。其他网络上的人必须自行添加它才能联系你。
people-add-mine-down = 你的中继目前无法使用，来自其他网络的请求会延迟到达或无法到达。
people-add-theirs-text = 粘贴对方发来的邀请码，或者扫一扫。
people-code-name = 你的邀请码（二维码）
people-code-wait = 正在加载…
people-code-larger = 放大二维码
people-code-copy = 复制邀请码
people-code-copied = 已复制
people-code-copy-picture = 复制图片
people-code-save = 保存图片
people-code-print = 打印
people-add-invite = 对方的邀请码
people-add-offered = 使用刚打开的邀请码
people-add-camera = 扫描二维码
people-add-camera-stop = 关掉摄像头
people-add-camera-wait = 正在打开摄像头…
people-add-camera-name = 摄像头画面
people-add-camera-text = 把对方的二维码对准摄像头。
people-add-picture = 打开图片
people-add-clipboard = 粘贴图片
people-add-reading = 正在读取图片…
people-add-nothing = 这张图片里没有邀请码。请换一张，整个二维码连同白边都要清楚。
people-add-drop-hint = 也可以把图片直接拖到这个窗口里。
people-add-found = 这是一个 torTalk 邀请。
people-add-found-local = 这是 torTalk 邀请码。它不含中继，因此只有你们在同一网络时请求才能送达。
people-add-found-near = 这是短邀请码，只有对方在附近时才能用。
people-add-found-mine = 这是你自己的邀请码。把它发给别人，再把别人发来的粘贴到这里。
people-add-found-friend = 这是 { $name } 的邀请码，对方已是你的联系人。
people-add-found-blocked = 你屏蔽了这个邀请码的主人。添加之后，又会收到对方的消息。
people-add-name = 备注名
people-add-name-hint = 备注名（可选）
people-add-words = 消息
people-add-words-hint = 消息（可选）
people-add-words-long = 这条消息对联系人请求来说太长了。请在对方接受后再发送其余内容。
people-add-learn = 对方会知道你的名字和怎么联系你。
people-add-relay = 你没有中继，因此 torTalk 将尝试通过此邀请码中的中继接收消息。不使用 Tor 时，它能看到你的 IP 地址。
people-add-relay-onion = 此邀请的中继只能通过 Tor 访问，请开启防护。如果你没有中继，torTalk 可能会把它用作你的中继。
people-add-relay-adopted = 邀请码中的中继已添加到你的中继。可以在设置中查看它是否可用，或将其移除。
people-add-go = 打招呼
people-add-open = 给 { $name } 发消息
people-near-text = 附近的人不用邀请码，直接在列表里找。
people-dropped-invite = 已找到邀请码
people-dropped-friend = { $name }，已是联系人
people-dropped-mine = 你自己的邀请码
people-dropped-blocked = 你屏蔽的人
people-dropped-nothing = 没有邀请码
people-drop = 把二维码图片放到这里

people-invite-none = 这段文字里没有邀请码。邀请码以“mesh:”开头。
people-invite-cut = 这个邀请码少了结尾。请重新完整复制一次。
people-invite-typo = 这个邀请码有错字。请重新完整复制一次。
people-invite-behind = 这个邀请码后面多了别的内容。请只复制邀请码。
people-invite-several = 这段文字里有两个不同的邀请码。请只复制你要的那一个。
people-invite-newer = 这个邀请码来自更新版本的 torTalk。请先更新你的 torTalk。
people-invite-made-wrongly = 邀请码无效。请向对方索取新的邀请码。

people-request-head = 联系人请求
people-request-title = “{ $name }”请求添加你为联系人
people-request-title-nameless = 一位未命名的用户请求添加你为联系人
people-digits = 对方的 torTalk ID 以 { $digits } 开头
people-request-wordless = 对方没有留言。
people-request-accept = 接受
people-request-ignore = 忽略
people-request-block = 屏蔽
people-request-learn = 在你接受之前，对方不会知道你有没有看到。接受之后，对方会知道怎么联系你，你们就能互相发消息了。
people-request-gone = 此请求已失效
people-request-gone-text = 该请求已处理或已过期。
people-request-blocked = 已屏蔽
people-request-blocked-text = 你不会再收到对方的消息或联系人请求。
people-request-unblock = 取消屏蔽

people-namesake = 这可能不是你的联系人 { $name }
people-namesake-text = 谁都可以用这个名字。对方说自己就是 { $name }，只是换了设备？那就先给 { $name } 打电话或当面问清楚，再决定要不要接受。
people-namesake-verified = 你已与 { $name } 验证过安全码，而这是另一个密钥。如果对方自称是换了设备的 { $name }，请先打电话或当面向 { $name } 确认，再接受请求。
people-namesake-revoked = { $name } 的密钥已被报告失窃
people-namesake-revoked-text = 此请求可能来自对方的新密钥，也可能来自窃贼。接受前请打电话或当面向 { $name } 确认。接受后会开始新的聊天。

people-hello-title = “{ $name }”就在附近
people-hello-title-nameless = 附近有个没写名字的人
people-hello-wants = “{ $name }”就在附近，已经添加了你
people-hello-wants-nameless = 附近有个没写名字的人，已经添加了你
people-hello-learn = 对方会知道你的名字和怎么联系你，然后决定要不要接受。
people-hello-accept-learn = 对方会知道怎么联系你，你们就能互相发消息了。
people-hello-gone = 对方已经不在附近了
people-hello-gone-text = 等对方回来，你会在列表里看到。

people-verify-title = 验证与 { $name } 的安全码
people-verify-text = 请当面或通过电话核对这些数字。双方看到的应该相同。
people-verify-wait = 正在加载…
people-verify-same = 一致
people-verify-differ = 不一致
people-verify-why = 如果不一样，说明这不是 { $name }，或者 { $name } 那边加的不是你，而是别人。
people-verify-done = 你已验证过此安全码。
people-differ-title = 请再核对一次
people-differ-text = 很可能只是念错了。
people-differ-then = 还是不一样？那你们当中有一个人拿到的是别人的邀请码。只能让 { $name } 知道的事，先不要写。
people-differ-do = 屏蔽这个联系人，然后当面看着对方的屏幕，重新互相添加。
people-differ-again = 再核对一次
people-differ-block = 屏蔽这个联系人

people-rename-title = 重命名 { $name }
people-rename-text = 这个名字只有你能看到。
people-rename-field = 名字
people-rename-go = 重命名
people-rename-empty = 请输入名字。
people-rename-twice = 已有同名联系人。

people-remove-title = 要删除 { $name } 吗？
people-remove-talk = 你们不能再互相发消息，除非你重新添加 { $name }。对方可以请你这样做。
people-remove-unblocks = 这也会解除对 { $name } 的屏蔽。如需保持屏蔽，请取消。
people-remove-waiting = 未送达的消息会被取消。这也包括“为所有人删除”。已在中继或联系人那里的消息仍可能送达。
people-remove-told = 对方的 torTalk 可能会显示你已将其删除。以前联系你的方法不能再用了。
people-remove-kept = 你们的消息会留在两边的设备上。重新添加 { $name } 后，又会出现在这里。如果对方在此期间更换密钥，记录不会在这里重新出现。
people-remove-revoked = 此聊天将永久离开列表，因为已撤销的密钥无法再次添加。消息仍保留在这台电脑上。若想继续阅读，请改为归档此聊天。
people-remove-draft = 未发送的草稿将被删除。
people-remove-go = 删除 { $name }

people-block-title = 要屏蔽 { $name } 吗？
people-block-in = { $name } 写的不会传到你这里，你也不能给 { $name } 发消息。
people-block-told = 对方不会收到通知，但可能会发现消息送不到。
people-block-sent = 已发出的消息不会被撤回，仍可能送达 { $name }。对方也可能仍在转交你发给别人的加密消息，但无法读取这些消息。
people-block-waiting = 你未送达的消息和“为所有人删除”会等到你解除屏蔽后再发送。
people-block-kept = 你的消息会保留。你随时可以取消屏蔽 { $name }，在那之前对方写的消息，之后仍可能送到。
people-block-go = 屏蔽 { $name }

people-sheet-title = 你的恢复单
people-sheet-text = 请打印、保存或抄写，并与这台电脑分开存放。任何拿到它的人都能冒充你。它不会再次显示。
people-sheet-pending = 确认之前不会有任何更改。
people-sheet-confirm = 我已妥善保存

contact-title = 联系人详情
contact-open-chat = 打开聊天
contact-safety-number = 安全码
contact-verified = 已验证
contact-unverified = 未验证
contact-mute = 通知静音
contact-no-relay = 没有中继
contact-copy-relay = 复制中继地址
contact-no-relay-means = 消息会直接送达，或经共同联系人转交。
contact-relay-untried = 尚未尝试
contact-relay-reached = 上次尝试时可以连接
contact-relay-private = 它位于 Tor 无法访问的本地网络。如果你在该网络中，请信任它；否则请让联系人添加互联网上的中继。
contact-relay-other-key = 它的密钥与联系人提供给你的不一致。如果该中继已重新搭建，对方需要将其移除后重新添加。
contact-added = 添加时间：{ $date }

people-migrating = 正在更新聊天记录
people-migrating-text = 更新后只需进行一次，即使中断也不会丢失任何内容。
