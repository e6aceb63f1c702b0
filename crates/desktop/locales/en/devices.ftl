# Linked devices. The texts that the web app shares are in apps.ftl.

# Stands for the name of a device that has none.
devices-unnamed = a device without a name
devices-join-invite = This is an invite, not a linking code. Choose “Link a device” on your main device.
devices-join-newer = This code is from a newer torTalk. Update this device.
devices-join-no-code = No linking code found in this image. Use one that shows the whole QR code.
devices-group-picture = Choose its picture again then.
devices-restore-link-means = For another computer. Both get your chats, and no backup is needed.
devices-restore-go-means = The other device is lost, erased or no longer used.
devices-move = It is a phone: move my profile here
devices-move-means = This computer becomes your main device, and you then link the phone to it.
devices-move-text = On the phone, open Devices in the settings and move your profile. That saves the backup and stops the page.
devices-recover-other = This sheet is not that of your main device. Create a new profile to recover it.
devices-code-page = On a phone, open the torTalk page, choose “Link to my main device”, and scan this code.
