# Strings shared by several screens, notifications, the tray, and file and camera errors.
# Do not translate the variable names in { }.

today = Today
yesterday = Yesterday
# Example: Yesterday 15:57
day-and-time = { $day } { $time }

back = Back
close = Close
cancel = Cancel
more = More
search = Search
settings = Settings
edit-cut = Cut
edit-copy = Copy
edit-paste = Paste
edit-select-all = Select all
edit-too-long = Nothing was inserted: this field holds at most { $limit } KiB of text. Paste a shorter part.

# Window title while there are unread messages.
title-unread = ({ $count }) torTalk
notify-new = New message
notify-somebody = You have a new message
notify-hello = New contact request
tray-open = Open torTalk
tray-pause = Pause notifications
tray-quit = Quit torTalk

# File name, without the extension.
machine-invite-file = torTalk invite
machine-saved = Saved to { $file }
machine-sheet-file = torTalk recovery sheet
machine-sheet-saved = Saved to { $file }. Move the file off this computer.
machine-sheet-copied = Copied. Other apps can read the clipboard, so paste it somewhere safe now.
machine-no-printer = No print dialog or PDF viewer was found. Save the sheet or write it down.
machine-no-browser = No browser could be opened. Set a default browser, or copy the link.
machine-not-copied = Images cannot be copied on this desktop. Save the image instead.
machine-no-dialog = No file dialog is available. Copy the image and paste it here.
machine-no-camera = No camera found. Open an image or paste the invite.
# Errors from reading an image or the camera.
machine-file-gone = This file no longer exists.
machine-file-denied = You do not have permission to open this file.
machine-file-unread = This file cannot be read.
machine-file-no-picture = This file is not a PNG, JPEG or WebP image.
machine-file-large = This image is too large.
machine-nothing-copied = There is no image on the clipboard.
machine-camera-gone = The camera was disconnected.
machine-camera-busy = Another app is using the camera. Close it and try again.
machine-camera-denied = torTalk does not have permission to use the camera.
machine-camera-unknown = This camera's video format is not supported.

notify-reaction = Reacted with { $emoji } to your message
notify-reacted = Reacted to your message
machine-export-file = torTalk chat
