# The texts of a chat.

web-album = Album of { $count }
web-remove-files = Remove { $count } files from this device?
web-zoom = Pinch or scroll to zoom.
web-delete-members = “Delete for everyone” leaves a marker here, and asks each member's torTalk to do the same. It cannot be undone.

web-chat-missing = A part of this page could not be loaded.

web-gallery = Picture or video
