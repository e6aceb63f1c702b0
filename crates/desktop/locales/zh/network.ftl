# Routes and network problems. Translated by a language model.

settings-way-none = 没有允许使用的线路
settings-relay-private-address = 位于 Tor 无法到达的本地网络。请信任该网络，或使用互联网上的中继。在受信任的网络中，请使用其 IP 地址。
settings-relay-captive-portal = 此网络似乎需要登录。请用浏览器登录。
doctor-captive-portal =
    此网络把网页流量重定向到 { $page }，这可能是它的登录页面
    请用浏览器登录。
doctor-portal-unknown =
    需要登录的网络也会阻断 Tor，而开启防护时 torTalk 无法检查这一点
    如果此网络有登录页面，请先用浏览器登录。
