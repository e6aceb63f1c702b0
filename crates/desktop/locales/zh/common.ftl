# model-translated

more = 更多
edit-cut = 剪切
edit-copy = 复制
edit-paste = 粘贴
edit-select-all = 全选
edit-too-long = 未插入任何内容：此输入框最多容纳 { $limit } KiB 文本。请粘贴较短的一部分。

notify-somebody = 你有一条新消息
tray-open = 打开 torTalk
tray-pause = 暂停通知
tray-quit = 退出 torTalk

machine-invite-file = torTalk 邀请码
machine-saved = 已保存到 { $file }
machine-sheet-saved = 已保存到 { $file }。请把文件移出这台电脑。
machine-sheet-copied = 已复制。其他应用可以读取剪贴板，请立即粘贴到安全的地方。
machine-no-printer = 找不到打印对话框或 PDF 阅读器。请保存或抄写恢复单。
machine-no-browser = 无法打开浏览器。请设置默认浏览器，或复制链接。
machine-not-copied = 这里不能复制图片，请改为保存
machine-no-dialog = 没有可用的文件对话框。请复制图片并粘贴到这里。
machine-file-gone = 这个文件已经不在了。
machine-file-denied = 你没有打开这个文件的权限。
machine-file-unread = 这个文件读不了。
machine-file-no-picture = 这不是 PNG、JPEG 或 WebP 图片。
machine-file-large = 这张图片太大了。
machine-nothing-copied = 剪贴板中没有图片。
machine-camera-gone = 摄像头已断开。
machine-camera-unknown = 不支持此摄像头的视频格式。

notify-join-request = 新的入群申请
notify-accepted = 你的请求已被接受
notify-reaction = 对你的消息回应了 { $emoji }
notify-reacted = 回应了你的消息
