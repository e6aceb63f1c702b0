# Tor invites and missing routes. Model-translated.

routes-tor = 通过 Tor 联系远方的人
routes-tor-means = 无需服务器即可聊天。没有中继时，双方必须同时在线。这不会隐藏你：附近的人仍能看到你，你的网络能看到你在使用 Tor，联系人能看到你何时在线。
routes-use-tor = 使用 Tor
routes-no-tor = 不使用 Tor
routes-use-relay = 改为添加中继
routes-invite = 邀请远方的人
routes-invite-means = 已复制。请发给对方并保持 torTalk 打开。持有它的人能看到你何时在线。
routes-invite-online = 已通过 Tor 上线。到期时间：{ $time }
routes-invite-offline = 目前不在线。到期时间：{ $time }
routes-open-invite = 有效的邀请
routes-close-invite = 关闭此邀请
routes-found = 此邀请通过 Tor 使用。双方必须同时在线。
routes-found-expired = 此邀请已过期，无法再通过 Tor 使用。请对方发送新邀请，或发送你的邀请。
routes-own-addresses = 你的地址
