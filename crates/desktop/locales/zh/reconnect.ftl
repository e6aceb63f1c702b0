# Reconnecting with a contact whom messages may not reach.

people-add-reconnect = 重新连接
people-add-reconnect-text = 如果你们的消息无法再送达，请使用此项。必要时，它会用这个邀请码发送新的联系人请求。
people-add-reconnect-pending = 你的请求尚未被接受。此按钮会保存这份邀请。要确保同时发送新请求，请写一条消息。
people-add-reconnected = 邀请码已保存。必要时，torTalk 会用它联系对方。
