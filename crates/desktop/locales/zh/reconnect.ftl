# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = 重新连接
people-add-reconnect-text = 如果你们的消息无法再送达，请使用此项。必要时，它会用这个邀请码发送新的联系人请求。
people-add-reconnect-pending = 你的请求尚未被接受。此按钮会保存这份邀请。要确保同时发送新请求，请写一条消息。
people-add-reconnected = 邀请码已保存。必要时，torTalk 会用它联系对方。

doctor-contact-key-disowned =
    { $name } 的密钥已被报告失窃，且没有经过证实的新密钥。
    接受以其名义发来的请求之前，请当面或打电话确认。
doctor-contact-unproved =
    有人自称是换了新密钥的 { $name }，但没有证明。
    请当面或打电话确认；如果属实，请删除旧联系人。
doctor-contact-not-accepted =
    { $name } 在线，但联系人中没有你。
    请对方重新添加你。
doctor-contact-no-relay =
    { $name } 的中继均无法使用。原因见联系人页面。
    如果中继已永久停用，请在“添加联系人”中交换新的邀请码。
doctor-contact-no-onion =
    无法通过 Tor 联系 { $name }：你没有对方的 onion 地址，对方也没有可用的中继。
    请对方更新 torTalk，然后在双方都信任的网络上连接一次；或请对方添加中继并发来新的邀请。
doctor-contact-unconfirmed =
    { $name } 尚未确认你的新密钥，可能仍在向旧密钥发消息。
    如果对方上过线，请在“添加联系人”中交换新的邀请码。开启防护时，这需要中继或双方都信任的网络。
doctor-contact-no-key =
    没有 { $name } 的有效密钥，消息正在等待。
    请先检查这台电脑的时钟。如果对方上过线，请在“添加联系人”中交换新的邀请码。
doctor-contact-unanswered =
    { $name } 已超过一天没有回应。
    如果对方上过线，请在“添加联系人”中交换新的邀请码。
