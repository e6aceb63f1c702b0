# Reconnecting with a contact whom messages may not reach.

people-add-reconnected = 邀请码已保存。必要时，torTalk 会用它联系对方。
