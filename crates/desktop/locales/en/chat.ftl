# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

# Message actions.
chat-reply = Reply
chat-react = React
chat-react-more = More emoji
chat-edit = Edit
chat-forward = Forward
chat-select = Select
chat-more = Message actions
chat-delete-me = Delete for me
chat-delete-everyone = Delete for everyone
chat-selected = { $count } selected
chat-select-end = Cancel selection

# The reasons why actions are disabled.
chat-needs-node = Not available. Another version of torTalk may be running on this profile.

# The composer.
chat-editing = Edit message
chat-edit-save = Send edit
chat-edit-cancel = Cancel editing
chat-replying = Replying to { $name }
chat-replying-self = Replying to yourself
chat-reply-cancel = Cancel reply
chat-reply-plain = This reply is sent as plain text, without the quote.

# Parts of a message.
chat-quote = Quote: { $quote }
chat-quote-missing = Original message not available
chat-edited = Edited · { $time }
chat-reacted = { $name } reacted with { $emoji }
chat-reacted-you = You reacted with { $emoji }
chat-reacted-both = You and { $name } reacted with { $emoji }

# Forwarding and deleting messages.
chat-forward-title = { $count ->
    [one] Forward message
   *[other] Forward { $count } messages
}
chat-forward-search = Search contacts
chat-forward-nobody = Choose at least one chat.
chat-forward-to = To: { $names }
chat-forward-go = Forward
chat-interrupted-message = The message has just been deleted or has disappeared.
chat-interrupted-contact = This contact was removed or has a new key, so they were not renamed.
chat-interrupted-key = This contact has just changed their key.
chat-interrupted-removed = This contact has just been removed.
chat-forward-unchanged = Files are forwarded unchanged, with any location data in them.
chat-forward-location = A file contains location data, which is forwarded with it.
chat-forwarded = Forwarded to { $names }
chat-forwarding = Preparing to forward a large file. Keep torTalk open and unlocked.
chat-forward-interrupted = torTalk was closed, locked or restarted while it was forwarding a large file. Check the recipients' chats, and forward again what is missing.
chat-delete-title = { $count ->
    [one] Delete this message?
   *[other] Delete { $count } messages?
}
chat-delete-me-means = “Delete for me” deletes from this computer only. It cannot be undone.
chat-delete-undelivered = Undelivered messages are not sent. One that a relay or a contact already has may still arrive.
chat-delete-files = Files that { $name } has not downloaded yet stay available to them for up to 14 days. To withdraw one, cancel it first.
chat-delete-everyone-means = “Delete for everyone” leaves a marker here, and asks { $name }'s torTalk to do the same. It cannot be undone.
chat-delete-copies = Recipients and backups may keep copies.
chat-delete-saved-files = Files that you saved or downloaded to a folder stay there.

# Disappearing messages.
chat-timer = Disappearing messages
chat-timer-menu = Disappearing messages…
chat-timer-means = New messages are deleted on both sides after this time. It starts on delivery for the sender, and on reading for the recipient, who can still keep a copy.
chat-timer-means-notes = New notes are deleted after this time.
chat-timer-off = Off
chat-timer-current = Disappearing messages: { $time }
chat-expires = Disappears: { $time }
chat-timer-now = { $change } (now: { $time })
chat-seconds = { $count ->
    [one] { $count } second
   *[other] { $count } seconds
}
chat-minutes = { $count ->
    [one] { $count } minute
   *[other] { $count } minutes
}
chat-hours = { $count ->
    [one] { $count } hour
   *[other] { $count } hours
}
chat-days = { $count ->
    [one] { $count } day
   *[other] { $count } days
}
chat-weeks = { $count ->
    [one] { $count } week
   *[other] { $count } weeks
}

# Whole chats.
chat-pin = Pin chat
chat-unpin = Unpin chat
chat-pinned = pinned
chat-archive = Archive chat
chat-unarchive = Unarchive chat
chat-archived = Archived ({ $count })
chat-copy-draft = Copy draft
chat-archive-back = Archived: back to chats
chat-clear-menu = Clear chat…
chat-clear-title = Clear the chat “{ $name }”?
chat-clear-means = All messages in this chat are deleted from this computer. This cannot be undone.
chat-clear-kept = Nothing is deleted on { $name }'s device or in your backups.
chat-clear-still-sent = Exception: an undelivered contact request, timer change or deletion for everyone is kept and still sent.
chat-clear-go = Clear chat
chat-delete-menu = Delete chat…
chat-delete-chat-title = Delete the chat “{ $name }”?
chat-delete-chat-means = The contact stays. Search for their name to write to them again.
chat-delete-chat-go = Delete chat
chat-remove-history = Also delete the chat history
chat-remove-history-means = The chat history is permanently deleted from this computer. It stays on { $name }'s device.
chat-export-menu = Export chat…
chat-export-title = Export chat
chat-export-html = Web page (HTML)
chat-export-text = Plain text
chat-export-json = Data (JSON)
chat-export-plain = The file is not encrypted. Anyone who has it can read the chat.
chat-export-timed = Disappearing messages are left out.
chat-export-go = Save…
chat-export-omitted = Saved to { $file }. Disappearing messages left out: { $count }
chat-note-to-self = Note to self
chat-notes-empty = Notes that you write here are stored in your profile and are not sent to anyone.
chat-notes-write = Write a note
