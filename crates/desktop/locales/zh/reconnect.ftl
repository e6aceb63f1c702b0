# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = 重新连接
people-add-reconnect-text = 如果你们的消息无法再送达，请使用此项。必要时，它会用这个邀请码发送新的联系人请求。
people-add-reconnect-pending = 你的请求尚未被接受。此按钮会保存这份邀请。要确保同时发送新请求，请写一条消息。
people-add-reconnected = 邀请码已保存。必要时，torTalk 会用它联系对方。

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    { $name } 的中继均无法使用。原因见联系人页面。
    如果中继已永久停用，请在“添加联系人”中交换新的邀请码。
doctor-contact-no-onion =
    { view-contact-no-onion }
    请对方更新 torTalk，然后在双方都信任的网络上连接一次；或请对方添加中继并发来新的邀请。
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    如果对方上过线，请在“添加联系人”中交换新的邀请码。开启防护时，这需要中继或双方都信任的网络。
doctor-contact-no-key =
    { view-contact-no-key }
    请先检查这台电脑的时钟。如果对方上过线，请在“添加联系人”中交换新的邀请码。
doctor-contact-unanswered =
    { view-contact-unanswered }
    如果对方上过线，请在“添加联系人”中交换新的邀请码。
