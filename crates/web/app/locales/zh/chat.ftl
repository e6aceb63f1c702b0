web-album = 相册（{ $count } 项）
web-remove-files = 要从此设备移除 { $count } 个文件吗？
web-zoom = 双指或滚轮可缩放。
web-delete-members = “为所有人删除”会在此留下标记，并请求每位成员的 torTalk 也这样做。此操作无法撤销。

web-chat-missing = 此页面的一部分未能加载。

web-gallery = 图片或视频

web-call-experimental = 浏览器通话为实验性功能
web-call-keep-open = 通话期间请保持此页面打开。
web-call-minimise = 最小化通话
web-call-devices = 麦克风和扬声器
web-microphone-busy = 无法打开麦克风。可能有其他应用正在使用它。
