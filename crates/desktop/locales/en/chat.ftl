# Replies, reactions, edits, deletion, disappearing messages and actions on a whole chat.

# The reasons why actions are disabled.
chat-needs-node = Not available. Another version of torTalk may be running on this profile.

chat-reply-plain = This reply is sent as plain text, without the quote.

chat-reacted-both = You and { $name } reacted with { $emoji }

chat-interrupted-message = The message has just been deleted or has disappeared.
chat-interrupted-contact = This contact was removed or has a new key, so they were not renamed.
chat-interrupted-key = This contact has just changed their key.
chat-interrupted-removed = This contact has just been removed.
chat-forward-location = A file contains location data, which is forwarded with it.
chat-forwarding = Preparing to forward a large file. Keep torTalk open and unlocked.
chat-forward-interrupted = torTalk was closed, locked or restarted while it was forwarding a large file. Check the recipients' chats, and forward again what is missing.
chat-delete-me-means = “Delete for me” deletes from this computer only. It cannot be undone.
chat-delete-undelivered = Undelivered messages are not sent. One that a relay or a contact already has may still arrive.
chat-delete-files = Files that { $name } has not downloaded yet stay available to them for up to 14 days. To withdraw one, cancel it first.
chat-delete-saved-files = Files that you saved or downloaded to a folder stay there.

chat-timer-menu = Disappearing messages…
chat-expires = Disappears: { $time }
chat-timer-now = { $change } (now: { $time })

chat-copy-draft = Copy draft
chat-archive-back = Archived: back to chats
chat-clear-still-sent = Exception: an undelivered contact request, timer change or deletion for everyone is kept and still sent.
chat-remove-history = Also delete the chat history
chat-remove-history-means = The chat history is permanently deleted from this computer. It stays on { $name }'s device.
chat-export-omitted = Saved to { $file }. Disappearing messages left out: { $count }

chat-settings-failed = The system's settings could not be opened.

chat-menu-more = More actions
