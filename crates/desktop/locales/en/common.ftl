# Strings shared by several screens, notifications, the tray, and file and camera errors.
# Do not translate the variable names in { }.

more = More
edit-cut = Cut
edit-copy = Copy
edit-paste = Paste
edit-select-all = Select all
edit-too-long = Nothing was inserted: this field holds at most { $limit } KiB of text. Paste a shorter part.

notify-somebody = You have a new message
tray-open = Open torTalk
tray-pause = Pause notifications
tray-quit = Quit torTalk

# File name, without the extension.
machine-invite-file = torTalk invite
machine-saved = Saved to { $file }
machine-sheet-saved = Saved to { $file }. Move the file off this computer.
machine-sheet-copied = Copied. Other apps can read the clipboard, so paste it somewhere safe now.
machine-no-printer = No print dialog or PDF viewer was found. Save the sheet or write it down.
machine-no-browser = No browser could be opened. Set a default browser, or copy the link.
machine-not-copied = Images cannot be copied on this desktop. Save the image instead.
machine-no-dialog = No file dialog is available. Copy the image and paste it here.
# Errors from reading an image or the camera.
machine-file-gone = This file no longer exists.
machine-file-denied = You do not have permission to open this file.
machine-file-unread = This file cannot be read.
machine-file-no-picture = This file is not a PNG, JPEG or WebP image.
machine-file-large = This image is too large.
machine-nothing-copied = There is no image on the clipboard.
machine-camera-gone = The camera was disconnected.
machine-camera-unknown = This camera's video format is not supported.

notify-join-request = New request to join
notify-accepted = Your request was accepted
notify-reaction = Reacted with { $emoji } to your message
notify-reacted = Reacted to your message
