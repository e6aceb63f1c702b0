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
phones-not-built = The web app is not installed. Install a torTalk package, or run “cargo xtask web --install” in the source tree.
contact-web = Uses a web page
contact-web-means = Messages arrive only while it is open, and its host could serve a modified page that reads them.
doctor-phones-waiting =
    Phones cannot join
    { $error }
doctor-phones-reached = A phone has reached { $address }
doctor-phones-unreached =
    No phone has reached { $address } with this code yet
    If the page does not load, join the same Wi-Fi and allow TCP port { $port } in the firewall. Guest and public Wi-Fi often isolates devices. Then start a hotspot on this computer or on a phone, and join that with all of them.
phones-other-network = This computer is on another network now. Phones can join here only after you choose it below.
