web-album = 相册（{ $count } 项）
web-remove-files = 要从此设备移除 { $count } 个文件吗？
web-zoom = 双指或滚轮可缩放。
web-delete-members = “为所有人删除”会在此留下标记，并请求每位成员的 torTalk 也这样做。此操作无法撤销。

web-chat-missing = 此页面的一部分未能加载。

web-gallery = 图片或视频
