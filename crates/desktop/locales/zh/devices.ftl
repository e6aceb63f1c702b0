# Linked devices. Model-translated.

devices-unnamed = 未命名的设备
devices-join-invite = 这是邀请码，不是关联码。请在主设备上选择“关联设备”。
devices-join-newer = 此关联码来自更新版本的 torTalk。请更新此设备。
devices-join-no-code = 此图片中没有找到关联码。请使用能显示完整二维码的图片。
devices-group-picture = 届时请重新选择它的图片。
devices-restore-link-means = 适用于另一台电脑。两台都会收到你的聊天，无需备份。
devices-restore-go-means = 另一台设备已丢失、已清除或不再使用。
devices-move = 它是手机：把个人资料迁移到这里
devices-move-means = 这台电脑将成为你的主设备，然后你再把手机关联到它。
devices-move-text = 在手机的设置中打开“设备”并迁移个人资料。这会保存备份并停止该页面。
devices-recover-other = 这张恢复单不属于你的主设备。请新建个人资料来恢复它。
devices-code-page = 在手机上，打开 torTalk 页面，选择“关联到我的主设备”，然后扫描此二维码。
