# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

chat-needs-node = 不可用。可能有其他版本的 torTalk 正在使用此个人资料。

chat-reply-plain = 此回复将以普通文本发送，不含引用。

chat-reacted-both = 你和 { $name } 回应了 { $emoji }

chat-interrupted-message = 该消息刚刚被删除或已消失。
chat-interrupted-contact = 此联系人已被移除或更换了密钥，因此未重命名。
chat-interrupted-key = 此联系人刚刚更换了密钥。
chat-interrupted-removed = 该联系人刚刚已被移除。
chat-forward-location = 有文件含有位置数据，将随文件一起转发。
chat-forwarding = 正在准备转发大文件。请保持 torTalk 打开且未锁定。
chat-forward-interrupted = 转发大文件时，torTalk 被关闭、锁定或重启。请检查收件人的聊天，并重新转发缺少的内容。
chat-delete-me-means = “为我删除”只会从这台电脑上删除，且无法撤销。
chat-delete-undelivered = 未送达的消息不会再发送。中继或联系人已持有的消息仍可能送达。
chat-delete-files = { $name } 尚未下载的文件在最多 14 天内仍可下载。如要撤回，请先取消传输。
chat-delete-saved-files = 已保存或下载到文件夹的文件仍会保留。

chat-timer-menu = 限时消息…
chat-expires = 消失时间：{ $time }
chat-timer-now = { $change } (现在：{ $time })

chat-copy-draft = 复制草稿
chat-archive-back = 已归档：返回聊天
chat-clear-still-sent = 例外：未送达的联系人请求、定时器更改或“为所有人删除”会保留并继续发送。
chat-remove-history = 同时删除聊天记录
chat-remove-history-means = 聊天记录会从这台电脑上永久删除，但仍保留在 { $name } 的设备上。
chat-export-omitted = 已保存到 { $file }。未包含的限时消息：{ $count } 条

chat-settings-failed = 无法打开系统设置。

chat-menu-more = 更多操作
