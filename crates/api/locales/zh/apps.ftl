# The texts that the desktop app and the web app share.

## Common

today = 今天
yesterday = 昨天
day-and-time = { $day } { $time }
back = 返回
close = 关闭
cancel = 取消
search = 搜索
settings = 设置
title-unread = ({ $count }) torTalk
notify-new = 新消息
notify-hello = 新的联系人请求
machine-sheet-file = torTalk 恢复单
machine-no-camera = 没有摄像头，请打开图片或粘贴邀请码
machine-camera-busy = 另一个程序正在使用摄像头。请关闭它再试一次。
machine-camera-denied = 这台电脑不允许 torTalk 使用摄像头。
machine-export-file = torTalk 聊天

## The chat list

side-add = 添加联系人
side-somebody = 未知用户
side-says-hello = 联系人请求
side-draft = 草稿：
side-nothing-yet = 暂无消息
side-not-accepted = 请求待接受
side-unread = { $count ->
   *[other] { $count } 条未读消息
}
side-muted = 已静音
side-here = 已连接
side-verified = 已验证
side-nearby = 附近
side-say-hello = 打招呼
side-nobody-near = 附近没有其他人
side-hidden = 你的可见性设为“没有人”，因此不显示附近的人。
side-contacts-only = 你仅对联系人可见，因此不显示附近的其他人。
side-people = 联系人
side-messages = 消息
side-searching = 正在查找你的消息
side-nothing-found = 未找到消息
side-mute = 静音
side-unmute = 取消静音
side-block = 屏蔽…
side-safety-details = 详情
side-elsewhere = 此个人资料也在另一台电脑上使用。每条消息只会送达其中一台：请在一台上退出 torTalk。请让留下的那台保持运行，直到此警告消失。如果那台电脑不是你的，请在设置中选择“我的密钥被盗”。
side-elsewhere-before = 此个人资料曾在另一台电脑上使用，或是从较旧的副本恢复的。请只在一台电脑上使用：每条消息只会送达一台。
side-code-created = 恢复码已生效。以前的备份不接受此码，请重新备份。

## Conversations

talk-rename = 重命名
talk-unblock = 取消屏蔽
talk-remove = 从联系人中删除…
talk-missing = { $count ->
   *[other] 这条之前还有 { $count } 条消息没到
}
talk-asked-them = 发给 { $name } 的联系人请求
talk-asked-me = { $name } 向你发送了联系人请求
talk-you = 你
talk-nothing = 与 { $name } 暂无消息
talk-nothing-accepted = { $name } 还没有接受。你写的消息会在对方接受后马上发出。
talk-down = { $count ->
    [0] 回到最新消息
   *[other] 下面有 { $count } 条新消息
}
talk-write-to = 给 { $name } 发消息
talk-send = 发送
talk-emoji = 表情
talk-where = 送达详情
talk-stop = 取消发送
talk-stop-late = 已转交的副本仍可能送达。
talk-again = 重新发送
talk-again-timer = 计时器已更改。新消息会更晚消失，或不会消失。
talk-forget = 删除这条消息
talk-copy = 复制
talk-link = 打开此链接？
talk-link-host = 它通往 { $host }
talk-link-open-net = 浏览器会通过互联网打开它，torTalk 在那里不能替你隐藏什么。
talk-link-open = 在浏览器中打开
talk-link-copy = 复制链接
talk-empty = 暂无联系人
talk-late = { $written } 发送，{ $came } 收到

## Profiles and contacts

people-start-title = 你叫什么名字？
people-start-name = 你的名字
people-start-go = 开始
people-start-busy = 正在开始…
people-start-empty = 写个名字，好让别人知道你是谁。
people-name-long = 名字太长了，改短一点吧。
people-lock-title = 输入密码
people-lock-field = 密码
people-lock-go = 解锁
people-lock-busy = 正在解锁…
people-lock-wrong = 密码不对。看看大写锁定是不是开着，再试一次。
people-opening = 正在打开…
people-broken-title = torTalk 无法启动
people-broken-again = 再试一次
people-add-title = 添加联系人
people-add-mine = 你的邀请码
people-add-theirs = 输入邀请码
people-code-name = 你的邀请码（二维码）
people-code-wait = 正在加载…
people-code-copy = 复制邀请码
people-code-copied = 已复制
people-add-invite = 对方的邀请码
people-add-camera = 扫描二维码
people-add-camera-stop = 关掉摄像头
people-add-camera-name = 摄像头画面
people-add-camera-text = 把对方的二维码对准摄像头。
people-add-picture = 打开图片
people-add-reading = 正在读取图片…
people-add-nothing = 这张图片里没有邀请码。请换一张，整个二维码连同白边都要清楚。
people-add-found-mine = 这是你自己的邀请码。把它发给别人，再把别人发来的粘贴到这里。
people-add-found-friend = 这是 { $name } 的邀请码，对方已是你的联系人。
people-add-found-added = 这是 { $name } 的邀请码，你已添加过对方。
people-add-found-blocked = 你屏蔽了这个邀请码的主人。添加之后，又会收到对方的消息。
people-add-name-hint = 备注名（可选）
people-add-words-hint = 消息（可选）
people-add-learn = 对方会知道你的名字和怎么联系你。
people-add-go = 打招呼
people-dropped-invite = 已找到邀请码
people-invite-none = 这段文字里没有邀请码。邀请码以“mesh:”开头。
people-invite-typo = 这个邀请码有错字。请重新完整复制一次。
people-invite-made-wrongly = 邀请码无效。请向对方索取新的邀请码。
people-request-head = 联系人请求
people-request-title = “{ $name }”请求添加你为联系人
people-request-title-nameless = 一位未命名的用户请求添加你为联系人
people-digits = 对方的 torTalk ID 以 { $digits } 开头
people-request-accept = 接受
people-request-ignore = 忽略
people-request-block = 屏蔽
people-request-learn = 在你接受之前，对方不会知道你有没有看到。接受之后，对方会知道怎么联系你，并能给你发消息。
people-request-gone = 此请求已失效
people-request-blocked = 已屏蔽
people-hello-title = “{ $name }”就在附近
people-hello-title-nameless = 附近有个没写名字的人
people-hello-learn = 对方会知道你的名字和怎么联系你，然后决定要不要接受。
people-verify-title = 验证与 { $name } 的安全码
people-verify-text = 请当面或通过电话核对这些数字。双方看到的应该相同。
people-verify-same = 一致
people-verify-differ = 不一致
people-verify-done = 你已验证过此安全码。
people-differ-title = 请再核对一次
people-differ-text = 很可能只是念错了。
people-differ-then = 还是不一样？那你们当中有一个人拿到的是别人的邀请码。只能让 { $name } 知道的事，先不要写。
people-differ-do = 屏蔽这个联系人，然后当面看着对方的屏幕，重新互相添加。
people-differ-block = 屏蔽这个联系人
people-rename-title = 重命名 { $name }
people-rename-text = 这个名字只有你能看到。
people-rename-field = 名字
people-rename-go = 重命名
people-remove-title = 要删除 { $name } 吗？
people-remove-talk = 你们不能再互相发消息，除非你重新添加 { $name }。对方可以请你这样做。
people-remove-waiting = 未送达的消息会被取消。已在中继或联系人那里的消息仍可能送达。“为所有人删除”仍会发送，因此对方可能看到你在线。
people-remove-kept = 你们的消息会留在两边的设备上。重新添加 { $name } 后，又会出现在这里。如果对方在此期间更换密钥，记录不会在这里重新出现。
people-remove-go = 删除 { $name }
people-block-title = 要屏蔽 { $name } 吗？
people-block-in = { $name } 写的不会传到你这里，你也不能给 { $name } 发消息。
people-block-told = 对方不会收到通知，但可能会发现消息送不到。
people-block-kept = 你的消息会保留。你随时可以取消屏蔽 { $name }，在那之前对方写的消息，之后仍可能送到。
people-block-go = 屏蔽 { $name }
people-sheet-title = 你的恢复单
people-sheet-pending = 确认之前不会有任何更改。
people-sheet-confirm = 我已妥善保存
contact-title = 联系人详情
contact-open-chat = 打开聊天
contact-safety-number = 安全码
contact-verified = 已验证
contact-unverified = 未验证

## Message actions

chat-reply = 回复
chat-react = 回应
chat-react-more = 更多表情
chat-edit = 编辑
chat-forward = 转发
chat-select = 选择
chat-more = 消息操作
chat-delete-me = 为我删除
chat-delete-everyone = 为所有人删除
chat-selected = 已选择 { $count } 条
chat-select-end = 取消选择
chat-editing = 编辑消息
chat-edit-save = 发送修改
chat-edit-cancel = 取消编辑
chat-replying = 回复 { $name }
chat-replying-self = 回复自己
chat-reply-cancel = 取消回复
chat-quote = 引用：{ $quote }
chat-quote-missing = 原消息不可用
chat-edited = 已编辑 · { $time }
chat-reacted = { $name } 回应了 { $emoji }
chat-reacted-you = 你回应了 { $emoji }
chat-forward-title = 转发 { $count } 条消息
chat-forward-search = 搜索联系人
chat-forward-nobody = 请至少选择一个聊天。
chat-forward-to = 发送给：{ $names }
chat-forward-go = 转发
chat-forward-unchanged = 文件将原样转发，包括其中可能含有的位置数据。
chat-forwarded = 已转发给 { $names }
chat-delete-title = 删除 { $count } 条消息？
chat-delete-everyone-means = “为所有人删除”会在这里留下标记，并请求 { $name } 的 torTalk 同样处理，且无法撤销。
chat-delete-copies = 收件人和备份可能仍保留副本。
chat-timer = 限时消息
chat-timer-means = 新消息会在这段时间后从双方删除。发送方从送达时计时，接收方从阅读时计时，但接收方仍可保留副本。
chat-timer-means-notes = 新笔记会在这段时间后删除。
chat-timer-off = 关闭
chat-timer-current = 限时消息：{ $time }
chat-seconds = { $count } 秒
chat-minutes = { $count } 分钟
chat-hours = { $count } 小时
chat-days = { $count } 天
chat-weeks = { $count } 周
chat-pin = 置顶聊天
chat-unpin = 取消置顶
chat-pinned = 已置顶
chat-archive = 归档聊天
chat-unarchive = 取消归档
chat-archived = 已归档（{ $count }）
chat-clear-menu = 清空聊天…
chat-clear-title = 清空聊天“{ $name }”？
chat-clear-kept = { $name } 的设备和你的备份中的内容不会被删除。
chat-clear-go = 清空聊天
chat-delete-menu = 删除聊天…
chat-delete-chat-title = 删除聊天“{ $name }”？
chat-delete-chat-means = 联系人会保留。搜索其名字即可再次发消息。
chat-erased-here = 其中的消息将从此设备永久删除。
chat-kept-by-contact = { $name } 的副本会保留。
chat-kept-by-members = 其他成员的副本会保留。
chat-stays-member = 你仍在群组中，并会收到新消息。
chat-group-forgotten = 你已不是成员，因此该群组也会被移除。
chat-kept-in-backups = 你的备份和已保存的文件会保留。
chat-delete-chat-go = 删除聊天
chat-export-menu = 导出聊天…
chat-export-title = 导出聊天
chat-export-html = 网页（HTML）
chat-export-text = 纯文本
chat-export-json = 数据（JSON）
chat-export-plain = 文件未加密，任何拿到它的人都能阅读聊天内容。
chat-export-timed = 不包含限时消息。
chat-export-go = 保存…
chat-note-to-self = 备忘录
chat-notes-empty = 在这里写的笔记保存在你的个人资料中，不会发送给任何人。
chat-notes-write = 写笔记

## Reconnecting

people-add-reconnect = 重新连接
people-add-reconnect-text = 如果你们的消息无法再送达，请使用此项。必要时，它会用这个邀请码发送新的联系人请求。
people-add-reconnect-pending = 你的请求尚未被接受。此按钮会保存这份邀请。要确保同时发送新请求，请写一条消息。

## Settings

settings-save = 保存
settings-name = 你的名字
settings-name-means = 向新认识的人显示。联系人保留其已保存的名称。
settings-invite = 更换你的邀请
settings-invite-means = 如果你的邀请落入了不该得到的人手中，请使用此项。
settings-invite-old = 使用旧邀请的联系人请求将无法再通过中继送达。这也包括已打印的二维码，且无法撤销。
settings-invite-contacts = 你的联系人和聊天保持不变。
settings-invite-nearby = 只要你对所有人可见，本地网络中的人仍可向你发送请求。
settings-invite-go = 更换邀请
settings-visible = 附近谁能看到我
settings-visible-everyone = 所有人
settings-visible-contacts = 联系人
settings-visible-nobody = 没有人
settings-read = 已读回执
settings-read-on = 联系人能看到你已读他们的消息。
settings-read-off = 联系人能看到消息已送达，但看不到你是否已读。
settings-blocked = 已屏蔽的用户
settings-unblock = 取消屏蔽
settings-language = 语言
settings-language-system = 跟随系统
settings-notifications = 通知
settings-passphrase = 密码
settings-passphrase-new = 新密码
settings-passphrase-again = 确认密码
settings-passphrase-differs = 两次输入的密码不一致
settings-passphrase-lost = 如果忘了密码，谁也打不开你的聊天了。
settings-passphrase-set-now = 设置密码
settings-passphrase-change-now = 更改密码
settings-passphrase-remove = 去掉密码
settings-passphrase-saved = 新密码已设置。已有的备份仍按原来的方式打开。
settings-passphrase-removed = 密码已去掉。
settings-lock-now = 立即锁定
settings-lock-means = 解锁之前，不会收发任何消息。
settings-lock-discarded = 锁定时已丢弃你尚未发送的编辑或附件。
settings-recovery = 恢复码
settings-recovery-earlier = 如果你恢复的备份早于恢复单，请保留那张恢复单：现有联系人只接受它的恢复码。
settings-recovery-make = 创建
settings-recovery-another = 更换…
settings-recovery-another-means = 已知第一个恢复码的联系人不会接受新码，因此新码只对以后添加的联系人有效。请仅在恢复单丢失时更换。
settings-recovery-another-now = 创建新恢复码
settings-recovery-code = 恢复码
settings-recovery-address = 你的邀请码
settings-recovery-wrong = 请对照恢复单检查整个恢复码
settings-stolen = 我的密钥被盗
settings-lost = 我丢了另一台设备
settings-lost-text = 请输入丢失设备的恢复单上的信息，然后通过邀请码或在附近重新添加联系人。
settings-lost-address = 恢复单上的邀请码（mesh:…）
settings-lost-now = 恢复身份
settings-relays = 中继
settings-relays-none = 中继会存储消息，直到收件人上线。你还没有添加中继。
settings-relays-means = 中继会存储消息，直到收件人上线。{ $count ->
    [0] 均未连接。
   *[other] 已连接 { $count } 个。
}
settings-relays-most = 最多四个中继。
settings-relay-address = 中继地址
settings-relay-wrong = 请输入地址，例如 https://relay.example:8443
settings-relay-twice = 这个中继已经有了
settings-relay-add = 添加
settings-relay-remove = 删除 { $url }
settings-relay-remove-means = 你将不再通过此中继接收消息。已分享的邀请码可能会失效。
settings-relay-remove-now = 删除中继
settings-relay-adopted = { $how }。来自邀请码或链接。
settings-relay-of-groups = 仅用于 { $title }。你退出后即停用。
settings-relay-keep = 设为我的中继
settings-relay-contact = 运营者：{ $text }
settings-relay-terms = 条款：{ $text }
settings-version = 版本 { $version }
settings-help = 帮助
settings-help-means = 在浏览器中阅读手册（英文）
settings-credits = 许可证
settings-erase = 删除所有内容
settings-erase-title = 删除所有内容？
settings-erase-contacts = 联系人不会收到通知，并会保留他们的聊天副本。未送达的消息不会再发送。中继或联系人已持有的消息仍可能送达。

## Errors

error-with-detail = { $summary }详情：{ $detail }
error-unexpected = 出错了。
error-not-a-contact = 此人不在你的联系人中。
error-blocked = 此联系人已被屏蔽或已撤销其密钥。
error-text-too-long = 消息太长。
error-text-empty = 消息为空。
error-name = 无法使用此名字。
error-card-outdated = 你已有此联系人更新的信息。
error-no-message = 此消息已不存在。
error-unreachable = 此地址没有响应。
error-offline = torTalk 正在无网络模式下运行。
error-no-network = 无法使用此网络。
error-database = 无法读取或保存消息。请确认磁盘可写且未满。
error-profile-file = 无法读取或写入此个人资料的文件或文件夹。
error-settings-save = 无法保存设置。
error-setting = 无法应用此设置。
error-stopping = torTalk 正在退出。
error-busy = 连接到 torTalk 的程序过多。请退出一个后重试。
error-recovery-itself = 当前个人资料已经是该身份。如果你是从备份恢复的，且丢失的设备可能在他人手中，请选择“我的密钥被盗”。
error-recovery-taken = 此个人资料已恢复过另一个身份。请为这个身份新建个人资料。
error-not-allowed = 无法对此消息执行该操作。消息只能在 7 天内编辑或为所有人删除。
error-unsupported = 尚不确定对方的 torTalk 支持此功能。如果已开启限时消息，请关闭后再发送。

## Backups

backup-title = 备份
backup-means = 把你的身份、联系人、消息、文件和设置保存到一个加密文件中。
backup-begin = 备份…
backup-passphrase = 备份密码
backup-now = 保存备份
backup-writing = 正在写入备份…
backup-restoring = 正在恢复…
backup-restore = 从备份恢复
backup-restore-now = 恢复
backup-restore-anyway = 仍然恢复
backup-restored = 备份已恢复。torTalk 会请联系人重新发送此后且在最近 7 天内送达、对方尚未删除的消息。
backup-restored-undone = 你自己此后发送的私聊消息不会恢复。此后的更改已撤销，包括屏蔽的联系人和更换的邀请码。
backup-wrong-passphrase = 这不是此备份的密码。
backup-not-one = 此文件不是 torTalk 备份。
backup-newer = 此备份需要更新版本的 torTalk。请更新 torTalk。
backup-truncated = 此备份不完整。请重新复制文件，或使用其他备份。
backup-damaged = 此备份已损坏。请重新复制文件，或使用其他备份。
backup-failed = 备份或恢复失败。没有任何改动。
backup-review = 备份时这些内容尚未送达。请选择要发送的内容，其余将被取消。
backup-restored-timers = 在联系上对方之前，限时消息的计时器沿用备份中的设置。请在发消息前检查。
backup-lacks-files = 此备份中有些文件缺失或已损坏。
backup-saved-with-losses = 备份已保存，但不含缺失或损坏的文件。请保留之前的备份。

## Files

files-picture = 图片
files-voice = 语音消息
files-attach = 添加附件
files-caption = 添加说明
files-preparing = 正在准备发送：{ $count }
files-detach = 移除 { $file }
files-as-file = 作为文件发送
files-as-file-off = 大图片会被缩小。位置和其他元数据会被移除。
files-as-file-mixed = { $file } 等 { $count } 个文件将连同元数据发送，但会移除找到的位置。其余图片过大时会缩小，并移除元数据。
files-as-file-on = 原图会连同元数据一起发送，其中可能包含拍摄地点。
files-too-large = { $file } 超过了 { $limit } 的上限。
files-record = 录制语音消息
files-recording = 正在录音 { $time }
files-record-discard = 丢弃录音
files-record-stop = 停止录音
files-record-send = 发送录音
files-play = 播放
files-pause-voice = 暂停播放
files-position = 位置：{ $done } / { $total }
files-progress = { $done } / { $total }
files-download = 下载
files-pause = 暂停传输
files-resume = 继续传输
files-retry = 重试传输
files-cancel = 取消传输
files-save = 保存到“下载”
files-remove = 从此设备移除
files-remove-go = 移除
files-remove-all = 全部移除
files-remove-title = 从此设备移除这个文件？
files-remove-all-title = 从此设备移除这个聊天的文件？
files-remove-keeps = 消息、预览、小文件和你保存的副本会保留。
files-remove-loses = 未完成的传输会被取消。移除的文件可能无法再次下载。
files-view = 查看图片
files-preview = 图片预览
files-viewer = 图片查看器
files-undecodable = 无法显示这张图片
files-previous = 上一张图片
files-next = 下一张图片
files-auto-download = 自动下载
files-auto-download-means = 来自联系人和群组：图片及局域网内的文件不超过 16 MiB，其他情况 1 MiB，为转交给成员则为 128 MiB。
files-storage = 存储空间
files-storage-means = 查看和移除聊天中的文件。
files-storage-total = 文件占用 { $size }
files-storage-about = 保存在别处的副本不计算在内。
files-storage-line = { $size } · 占用空间的文件：{ $count }
files-error-file = 处理文件时出现问题。
files-error-no-file = 此文件不在本设备上，或已被移动或修改。
files-error-too-large = 文件太大。
files-error-picture = 有一张图片无法转换。请将其移除，或选择“作为文件发送”。
files-error-no-microphone = 未找到麦克风。
files-error-nothing-recorded = 没有录到任何内容。
files-error-timer = 限时消息的时长已更改，因此其余内容未发送。请检查时长后重新发送。
files-error-location = 此文件可能含有无法移除的位置数据。如仍要发送，请打开“作为文件发送”。
files-folder-unchanged = 文件夹中的文件会保留元数据，例如照片的拍摄地点。
files-hidden-left = 不包含 { $file } 等隐藏文件。包含它们
files-hidden-sent = 包含 { $file } 等隐藏文件。排除它们
files-stop-voice = 停止播放
files-voice-speed = 速度：{ $speed }
files-open = 打开
files-open-refused = torTalk 不会打开此文件，因为其内容不是已知类型的文档、图片、音频或视频。只有信任发送者时才保存它。
files-save-all = 全部保存
files-tile = { $file }，第 { $number } 个，共 { $count } 个
files-media = 媒体、文件和链接
files-media-pictures = 媒体
files-media-files = 文件
files-media-links = 链接
files-media-empty = 此聊天中没有
files-show-in-chat = 在聊天中显示
files-jump-date = 跳到日期
files-edit = 裁剪或遮盖
files-edit-cover = 遮盖
files-edit-cover-means = 涂掉不应发送的部分。
files-edit-crop = 裁剪
files-edit-crop-means = 拖动以框选要保留的部分。
files-edit-brush = 更改画笔大小
files-edit-undo = 撤销
files-edit-done = 完成
files-avatar-choose = 选择头像
files-avatar-own = 只有你的联系人会收到，不含元数据。
files-avatar-group = 只有成员会收到，不含元数据。
files-avatar-remove = 移除头像

## Phones

phones-not-built = 未安装网页应用。请安装 torTalk 软件包，或在源码目录中运行“cargo xtask web --install”。
contact-web = 使用网页版
contact-web-means = 仅在页面打开时才能收到消息，且提供页面的人可能用假页面读取消息。

## Without internet

offgrid-carry = 为所有人转发
offgrid-carry-means = 与附近同样开启此功能的陌生人交换加密消息，让你和他们的消息继续传递。收件人也需要开启。转发者无法阅读消息，消息也不会显示任何人的身份。同一网络上的人能看出你在转发。最多占用 70 MiB，你每发一条消息都需要少量计算。
offgrid-carry-status = 已存储：{ $count }（{ $size }）。附近的转发者：{ $nearby }。
offgrid-carry-invisible = 当你对所有人不可见时，不会交换任何内容。

## Routes

routes-last-relay = 这是你的最后一个中继。远方的人将只能通过共同联系人，或在双方都在线时通过 Tor 联系你。
routes-crowded = 此网络人数较多，列表可能不完整。他们的邀请仍然有效。
