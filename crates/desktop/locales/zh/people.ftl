# model-translated

people-start-welcome = 欢迎使用 torTalk
people-start-what = 端到端加密的私密聊天工具，远近皆可联系。
people-start-text = 不用账号，不用手机号，没有互联网也行。
people-name-unseen = 名字里有一个看不见的字符，请重新输入。

people-choose-title = 选择个人资料
people-choose-text = 这台电脑上有好几个人的资料。

people-lock-text = 用它打开你在这台电脑上的消息。
people-lock-profile = 个人资料：{ $name }
people-lock-elsewhere = 另一个程序已打开此个人资料。在它停止之前，无需密码即可读取你的消息。
people-lock-node-stopped = 运行此个人资料的程序已停止，torTalk 需要密码才能继续。
people-lock-show = 显示密码
people-lock-hide = 隐藏密码
people-lock-forgot = 我忘记了密码
people-locking = 正在锁定…

people-damaged-title = 数据库已损坏
people-damaged-text = 保存联系人和消息的文件部分无法读取或已丢失。如果你移动过它，请放回原处后重试。你的身份密钥完好。
people-damaged-contacts = 联系人：可恢复 { $saved }，丢失 { $lost }
people-damaged-messages = 消息：可恢复 { $saved }，丢失 { $lost }
people-damaged-unknown = 数量未知
people-damaged-after = 附件、联系人请求和聊天设置（如定时器）也可能丢失。修复后，torTalk 会请已恢复的联系人重新发送最近 7 天内丢失的消息，早于已删除消息的除外。损坏的文件会保留在新文件旁边。
people-damaged-add = 丢失的联系人的聊天会保持隐藏，直到你重新添加该联系人。torTalk 也不再记得对方是否被屏蔽或其密钥是否已撤销。
people-damaged-go = 修复并继续
people-damaged-busy = 正在修复…
people-repaired = 数据库已修复。
people-repaired-aside = 删除消息不会将其从损坏的副本中移除。确认没有缺失后，请从个人资料文件夹中删除名称含“.damaged”的文件。

people-broken-port = 使用自动端口
people-broken-copy = 复制错误详情
people-broken-folder = 打开个人资料文件夹

people-add-share = 分享你的邀请
people-add-enter = 输入对方的邀请
people-add-paste = 粘贴邀请或群组链接
people-add-ask = 添加此人？
people-add-ask-named = 添加 { $name }？
people-add-unusable = 无法使用此邀请
people-add-name-offer = 设置昵称
people-add-turn-round = 改为分享你的邀请
people-invite-copied = 已复制你的邀请。
people-code-more = 更多分享方式
people-code-copy-plain = 复制（不含网页链接）
people-code-replace = 更换邀请…
people-code-larger = 放大二维码
people-code-copy-picture = 复制图片
people-code-as-picture = 复制为图片
people-code-save = 保存图片…
people-code-print = 打印
people-code-on-paper = 打印…
people-add-offered = 使用刚打开的邀请码
people-add-camera-wait = 正在打开摄像头…
people-add-clipboard = 粘贴图片
people-add-drop-hint = 或把二维码图片拖到这里。
people-add-found-local = 此邀请没有中继，你的请求只能通过同一网络、携带消息的人或 U 盘送达。
people-add-found-near = 这是短邀请码，只有对方在附近时才能用。
people-add-name = 备注名
people-add-words = 消息
people-add-words-long = 这条消息对联系人请求来说太长了。请在对方接受后再发送其余内容。
people-add-relay = 你没有中继，因此 torTalk 将尝试通过此邀请码中的中继接收消息。关闭防护时，它能看到你的 IP 地址。你的所有联系人都会使用它。
people-add-relay-onion = 此邀请的中继只能通过 Tor 访问。如果你没有中继，torTalk 可能会把它用作你的中继。
people-near-text = 附近的人，无需邀请
people-dropped-friend = { $name }，已是联系人
people-dropped-mine = 你自己的邀请码
people-dropped-blocked = 你屏蔽的人
people-dropped-nothing = 没有邀请码
people-drop = 把二维码图片放到这里

people-invite-cut = 这个邀请码少了结尾。请重新完整复制一次。
people-invite-behind = 这个邀请码后面多了别的内容。请只复制邀请码。
people-invite-several = 这段文字里有两个不同的邀请码。请只复制你要的那一个。
people-invite-newer = 这个邀请码来自更新版本的 torTalk。请先更新你的 torTalk。

people-request-wordless = 对方没有留言。
people-request-gone-text = 该请求已处理或已过期。
people-request-blocked-text = 你不会再收到对方的消息或联系人请求。
people-request-unblock = 取消屏蔽

people-hello-wants = “{ $name }”就在附近，已经添加了你
people-hello-wants-nameless = 附近有个没写名字的人，已经添加了你
people-hello-accept-learn = 对方会知道怎么联系你，你们就能互相发消息了。
people-hello-gone = 对方已经不在附近了
people-hello-gone-text = 等对方回来，你会在列表里看到。
people-hello-hidden = 对方已不再显示

people-verify-wait = 正在加载…
people-verify-why = 如果不一样，说明这不是 { $name }，或者 { $name } 那边加的不是你，而是别人。
people-differ-again = 再核对一次

people-rename-empty = 请输入名字。
people-rename-twice = 已有同名联系人。

people-remove-unblocks = 这也会解除对 { $name } 的屏蔽。如需保持屏蔽，请取消。
people-remove-told = 对方的 torTalk 可能会显示你已将其删除。
people-remove-forgets = 你为对方设置的名称和验证状态不会保留。
people-remove-revoked = 此聊天将永久离开列表，因为已撤销的密钥无法再次添加。消息仍保留在这台电脑上。若想继续阅读，请改为归档此聊天。
people-remove-draft = 未发送的草稿将被删除。

people-block-sent = 已发出的消息不会被撤回，仍可能送达 { $name }。对方也可能仍在转交你发给别人的加密消息，但无法读取这些消息。
people-block-waiting = 你未送达的消息会等到你解除屏蔽后再发送。“为所有人删除”仍会发送，因此对方可能看到你在线。
people-block-stranger = 要屏蔽此人吗？
people-block-request = 对方的联系人请求将被删除，取消屏蔽不会将其恢复。

people-sheet-text = 请打印、保存或抄写，并与这台电脑分开存放。任何拿到它的人都能冒充你。它不会再次显示。

contact-mute = 通知静音
contact-no-relay = 没有中继
contact-copy-relay = 复制中继地址
contact-no-relay-means = 消息会在双方互相连接时送达，或经共同联系人转交。
contact-relay-untried = 尚未尝试
contact-relay-reached = 上次尝试时可以连接
contact-added = 添加时间：{ $date }

people-migrating = 正在更新聊天记录
people-migrating-text = 更新后只需进行一次，即使中断也不会丢失任何内容。

people-position = 调整图片位置
people-position-hint = 拖动图片，或使用方向键。
people-position-go = 使用图片
