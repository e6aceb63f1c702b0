# Words that stand in several places. Names that are put in stand in { }.

today = Today
yesterday = Yesterday
# Yesterday 15:57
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
edit-too-long = Nothing was inserted: this field holds at most { $limit } KB of text. Paste a shorter part.

# The title of the window with unread messages.
title-unread = ({ $count }) torTalk
notify-new = New message
notify-somebody = Somebody wrote to you
notify-hello = Somebody new says hello
tray-open = Open torTalk
tray-pause = Pause notifications
tray-quit = Quit torTalk

# The name of a file, without its ending.
machine-invite-file = torTalk invite
machine-saved = Saved to { $file }
machine-sheet-file = torTalk recovery sheet
machine-sheet-saved = Saved to { $file }. Move the file off this computer.
machine-sheet-copied = Copied. Other apps can read the clipboard, so paste it somewhere safe now.
machine-no-printer = No print dialog or PDF viewer was found. Save the sheet or write it down.
machine-no-browser = No browser could be opened. Set a default browser, or copy the link.
machine-not-copied = This desktop does not take pictures: save it instead
machine-no-dialog = There is no window for choosing files here: drag the picture into this window
machine-no-camera = There is no camera: open a picture, or paste the invite
# Why a picture or a camera cannot be read.
machine-file-gone = This file is not there any more.
machine-file-denied = You are not allowed to open this file.
machine-file-unread = This file cannot be read.
machine-file-no-picture = This is no PNG, JPEG or WebP picture.
machine-file-large = This picture is too large.
machine-nothing-copied = No picture was copied.
machine-camera-gone = The camera is not there any more.
machine-camera-busy = Another program uses the camera. Close it and try again.
machine-camera-denied = This computer does not let torTalk use the camera.
machine-camera-unknown = This camera gives no pictures that torTalk can read.
