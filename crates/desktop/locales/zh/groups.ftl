# The "New" dialog, and the screens of groups. Model-translated.

side-new = 新建
side-new-search = 搜索联系人，或粘贴邀请
side-new-contact-hint = 分享你的邀请，或输入对方的邀请
side-new-contacts = 联系人
group-on = 开启
group-invite = 邀请
group-edit-title = 编辑群组
group-chip-remove = 取消选择 { $name }
group-link-create = 创建链接
group-join-seen = 成员将看到你的名字和中继。
group-join-address = 如果有成员运行中继，该中继可以看到你的 IP 地址。
group-mentioned = 有人提到了你
group-preview-author = { $name }：
group-delete-everyone-means = “为所有人删除”会在此留下标记，并请求每位成员的 torTalk 也这样做。此操作无法撤销。

group-member-requests = 来自群组成员的联系人请求
group-member-requests-means = 你所在群组的成员可以向你发送联系人请求。
group-storage = 单个群组的存储上限（MiB）
group-storage-total = 所有群组的存储上限（MiB）
group-storage-means = 达到上限后，不再接收新消息。
