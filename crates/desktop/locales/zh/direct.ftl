# Direct links through NATs.

direct-title = 直连
direct-consent = 允许直连
direct-reveals = { $name } 将看到你的 IP 地址和大致位置。
direct-never = 从不
direct-ask = 询问
direct-always = 始终
direct-always-means = 选择“始终”后，torTalk 会接受此联系人的请求，并为超过 16 MiB 的文件或已接听的通话自动发起直连。
direct-allow-once = 允许一次
direct-not-now = 暂不
direct-decline = 拒绝此请求
direct-decline-means = { $name } 不会收到通知，并且可以再次请求。
direct-connect = 连接
direct-disconnect = 断开
direct-refused = 现在无法发起直连。

## States

direct-idle = 未建立直连
direct-suggested = 大文件可能需要直连，或通过直连传输更快
direct-required = 有文件无法通过中继传输，需要直连
direct-asked = { $name } 请求直连
direct-waiting = 正在等待 { $name } 回应
direct-connecting = 正在连接…
direct-up = 已通过直连连接
direct-linked = 已通过其他方式连接，例如本地网络
direct-unavailable = 不可用
direct-failed = 上次尝试失败
direct-unknown = 状态未知

## Causes of "Not available" and of a failure

direct-reason-safety = 防护已开启，而直连会暴露你的 IP 地址。
direct-reason-offline = torTalk 正在无网络模式下运行。
direct-reason-never = 你选择了“从不”。
direct-reason-not-accepted = 你和 { $name } 必须已互相接受为联系人。
direct-reason-old-version = { $name } 使用的是旧版 torTalk 或网页版，不支持直连。
direct-reason-no-own-relay = 直连需要通过中继协商，而你没有可用的中继。请在设置中添加或检查中继。
direct-reason-no-peer-relay = 直连需要通过中继协商，而 { $name } 没有中继。
direct-reason-no-answer = { $name } 没有及时回应，可能已离线或已拒绝。
direct-reason-no-path = 未能在双方的网络之间找到通路。
direct-reason-busy = 同时进行的其他尝试过多，请重试。
direct-own-nat = 你的网络：{ $nat }
direct-their-nat = { $name } 的网络：{ $nat }
direct-nat-none = 公网地址，无 NAT
direct-nat-cone = 锥形 NAT，通常允许直连
direct-nat-symmetric = 对称型 NAT，常会阻止直连
direct-nat-no-response = 没有 STUN 服务器回应，UDP 可能被屏蔽
direct-nat-no-server = 未知，因为没有 STUN 服务器，或它只看到了私有地址
direct-nat-unknown = 类型未知的 NAT

## A contact's request, in the chat list and in a notification

direct-preview-lead = 请求：
direct-preview = 直连
direct-asks = 请求直连
direct-asks-anonymous = 有联系人请求直连
