# The gateway for phones, and contacts who use a web page.

phones-title = Let phones join
phones-switch = Share torTalk on this network
phones-means = A phone that scans the code opens torTalk in its browser, with nothing to install. It lasts until you quit or lock torTalk.
phones-connected = Phones connected: { $count }
phones-scan = Scan this on the network of { $name }
phones-code = QR code for phones
phones-address = A browser keeps its chats for this address only. Before this computer changes its network or address, ask everyone to save a backup in the page's settings.
phones-moved = Phones last joined at { $address }, and their chats stay with that address. Back up in the old tab and restore in the new one.
phones-interface = Use the network of { $name } instead
phones-renew = Replace the code
phones-renew-means = Phones keep their chats, and must scan the new code.
phones-no-network = Waiting for a local network. Connect to a Wi-Fi, or start a hotspot.
phones-untrusted = Safety is on, so phones can join only on a network that you trust.
phones-no-port = Other programs use the TCP ports 45480 to 45487. Quit one of them.
phones-other-network = This computer is on another network now. Phones can join here only after you choose it below.
