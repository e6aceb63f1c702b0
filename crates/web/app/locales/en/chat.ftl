# The texts of a chat.

web-album = Album of { $count }
web-remove-files = Remove { $count } files from this device?
web-zoom = Pinch or scroll to zoom.
web-delete-members = “Delete for everyone” leaves a marker here, and asks each member's torTalk to do the same. It cannot be undone.

web-chat-missing = A part of this page could not be loaded.

web-gallery = Picture or video

web-call-experimental = Calls in a browser are experimental
web-call-keep-open = Keep this page open during the call.
web-call-minimise = Minimise the call
web-call-devices = Microphone and speaker
web-microphone-busy = The microphone could not be opened. Another app may be using it.
