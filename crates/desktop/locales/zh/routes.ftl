# Tor invites and missing routes. Model-translated.

routes-tor = 通过 Tor 联系远方的人
routes-tor-means = 无需服务器即可聊天。没有中继时，双方必须同时在线。这不会隐藏你：附近的人仍能看到你，你的网络能看到你在使用 Tor，联系人能看到你何时在线。
routes-further = 扩大范围…
routes-add-tor = 同时使用 Tor…
routes-progress = { $line }，{ $percent }%
routes-tor-title = 使用 Tor 联系远方的人？
routes-tor-online = 无需服务器，但双方必须同时在线。
routes-tor-seen = 你的网络能看到你在使用 Tor。联系人和持有你邀请的人能看到你何时在线。
routes-tor-address = 这不会隐藏你的 IP 地址，“防护”才会。
routes-blocked = 这里封锁了 Tor
routes-relay-moves = 你的中继 { $old } 表示将迁移到 { $new }。请切换到新地址，以便继续接收消息。
routes-relay-follow = 使用新地址
routes-use-tor = 使用 Tor
routes-no-tor = 暂不
routes-use-relay = 改为添加中继
routes-invite-means = 在对方回应前请保持 torTalk 开启。持有此邀请的人都能看到你何时在线。
routes-invite-online = 已通过 Tor 上线。到期时间：{ $time }
routes-invite-offline = 目前不在线。到期时间：{ $time }
routes-open-invite = 通过 Tor 的邀请
routes-close-invite = 关闭此邀请
routes-found = 此邀请通过 Tor 使用。双方必须同时在线。
routes-found-expired = 此邀请已过期，无法再通过 Tor 使用。请对方发送新邀请，或发送你的邀请。
routes-own-addresses = 你的地址
