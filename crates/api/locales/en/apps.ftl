# The texts that the desktop app and the web app share.
# $name is the user's name for a contact, or the name that a stranger has chosen. An id ending in
# -means is the description below a setting.

## Common

today = Today
yesterday = Yesterday
# Example: Yesterday 15:57
day-and-time = { $day } { $time }
back = Back
close = Close
cancel = Cancel
search = Search
settings = Settings
# Window title while there are unread messages.
title-unread = ({ $count }) torTalk
notify-new = New message
notify-hello = New contact request
machine-sheet-file = torTalk recovery sheet
machine-no-camera = No camera found. Open an image or paste the invite.
machine-camera-busy = Another app is using the camera. Close it and try again.
machine-camera-denied = torTalk does not have permission to use the camera.
machine-export-file = torTalk chat

## The chat list

# Opens the dialog for exchanging invites.
side-add = Add contact
# Shown in place of a name that is not known.
side-somebody = Unknown person
# Subtitle of a contact request in the chat list.
side-says-hello = Contact request
# Prefix of the preview of a draft.
side-draft = Draft:
# Shown in place of the message preview.
side-nothing-yet = No messages yet
# The contact has not accepted the user's request yet.
side-not-accepted = Request pending
# Screen reader additions to a row's name, preview and time.
side-unread = { $count ->
    [one] { $count } unread message
   *[other] { $count } unread messages
}
side-muted = muted
side-here = connected
side-verified = verified
# Heading above people on the local network who are not contacts.
side-nearby = Nearby
# Opens the page for sending a contact request to a person nearby.
side-say-hello = Say hello
side-nobody-near = Nobody else nearby
# Shown while visibility is set to "Nobody".
side-hidden = Your visibility is set to Nobody, so people nearby are not shown.
side-contacts-only = Your visibility is set to Contacts, so other people nearby are not shown.
# Search results.
side-people = People
side-messages = Messages
side-searching = Searching messages…
side-nothing-found = No messages found
side-mute = Mute
side-unmute = Unmute
side-block = Block…
side-safety-details = Details
# Banners at the top of the window.
side-elsewhere = This profile is also in use on another computer. Each message reaches only one of them, so quit torTalk on one. Leave the remaining one running until this warning is gone. If that computer is not yours, choose “My key was stolen” in Settings.
side-elsewhere-before = This profile was used on another computer, or restored from an older copy. Use it on one computer only: each message reaches just one.
side-code-created = Your recovery code is ready. Earlier backups do not accept it, so make a new backup.

## Conversations

# The chat menu.
talk-rename = Rename
talk-unblock = Unblock
talk-remove = Remove from contacts…
talk-missing = { $count ->
    [one] { $count } earlier message has not arrived yet
   *[other] { $count } earlier messages have not arrived yet
}
talk-asked-them = Contact request to { $name }
talk-asked-me = { $name } sent you a contact request
talk-you = You
# Placeholders of an empty chat.
talk-nothing = No messages with { $name } yet
talk-nothing-accepted = { $name } has not accepted your request yet. Your messages will be sent once they do.
talk-down = { $count ->
    [0] Scroll to the latest message
    [one] { $count } new message below
   *[other] { $count } new messages below
}
# The message field.
talk-write-to = Message { $name }
talk-send = Send
talk-emoji = Emoji
# Delivery details: the steps that a message has completed.
talk-where = Delivery details
talk-stop = Cancel sending
# Shown below talk-stop when a carrier or relay already has the message.
talk-stop-late = Copies that were already handed over may still arrive.
talk-again = Send again
talk-again-timer = The timer has changed. The new message will disappear later, or not at all.
talk-forget = Delete
# Context menu of a message.
talk-copy = Copy
# Confirmation before a link in a message is opened.
talk-link = Open this link?
talk-link-host = It leads to { $host }
talk-link-open-net = Your browser opens it over the internet, without torTalk's protection.
talk-link-open = Open in browser
talk-link-copy = Copy link
talk-empty = No contacts yet
# Timestamps of a delayed message.
talk-late = Sent { $written }, received { $came }

## Profiles and contacts

people-start-title = What is your name?
people-start-name = Your name
people-start-go = Start
# Button label while the profile is being created.
people-start-busy = Starting…
people-start-empty = Enter a name so that others can recognise you.
people-name-long = This name is too long.
people-lock-title = Enter your passphrase
people-lock-field = Passphrase
people-lock-go = Unlock
people-lock-busy = Unlocking…
people-lock-wrong = Wrong passphrase. Check Caps Lock and try again.
people-opening = Opening…
people-broken-title = torTalk could not start
people-broken-again = Try again
people-add-title = Add contact
# Headings of the dialog's two halves, which become tabs in a narrow window.
people-add-mine = Your invite
people-add-theirs = Enter an invite
# Screen reader label of the QR code.
people-code-name = Your invite as a QR code
people-code-wait = Loading…
people-code-copy = Copy invite
people-code-copied = Copied
people-add-invite = Their invite
people-add-camera = Scan QR code
people-add-camera-stop = Stop camera
# Screen reader label of the camera image.
people-add-camera-name = Camera preview
people-add-camera-text = Hold their QR code in front of the camera.
people-add-picture = Open image
people-add-reading = Reading image…
people-add-nothing = No invite found in this image. Use one that shows the whole QR code in focus, including its white border.
people-add-found-mine = This is your own invite. Send it to others, and paste their invite here.
people-add-found-friend = This invite is from { $name }, who is already a contact.
people-add-found-added = This invite is from { $name }, whom you have already added.
people-add-found-blocked = You have blocked the owner of this invite. Adding them unblocks them.
people-add-name-hint = Nickname (optional)
people-add-words-hint = Message (optional)
people-add-learn = They will see your name and how to reach you.
people-add-go = Say hello
# The result for each of several dropped images, shown below its file name.
people-dropped-invite = Invite found
people-invite-none = No invite found in this text. Invites start with “mesh:”.
people-invite-typo = This invite contains a typo. Copy the whole invite again.
people-invite-made-wrongly = This invite is invalid. Ask for a new one.
people-request-head = Contact request
people-request-title = “{ $name }” wants to add you as a contact
people-request-title-nameless = Someone without a name wants to add you as a contact
# $digits is the start of the person's identity key, such as 5742 a9e5.
people-digits = Their torTalk ID starts with { $digits }
people-request-accept = Accept
people-request-ignore = Ignore
people-request-block = Block
people-request-learn = They will not know you have seen this request until you accept. If you accept, they will see how to reach you and can message you.
people-request-gone = This request is no longer available
people-request-blocked = Blocked
people-hello-title = “{ $name }” is nearby
people-hello-title-nameless = Someone without a name is nearby
people-hello-learn = They will see your name and how to reach you, and can choose whether to accept.
people-verify-title = Verify safety number with { $name }
people-verify-text = Compare these numbers in person or on a call. You should both see the same numbers.
people-verify-same = They match
people-verify-differ = They do not match
people-verify-done = You have already verified this safety number.
people-differ-title = Check the numbers again
people-differ-text = Most likely, a digit was misread.
people-differ-then = If they still do not match, one of you has used someone else's invite. Do not send anything that only { $name } should know.
people-differ-do = Block this contact, then add each other again directly from each other's screens.
people-differ-block = Block this contact
people-rename-title = Rename { $name }
people-rename-text = Only you see this name.
people-rename-field = Name
people-rename-go = Rename
people-remove-title = Remove { $name }?
people-remove-talk = You will not be able to message each other unless you add { $name } again. They can send you a new contact request.
people-remove-waiting = Undelivered messages are cancelled. One that a relay or a contact already has may still arrive. A deletion for everyone is still sent, so they may see you online.
people-remove-kept = The chat history stays on both devices and reappears if you add { $name } again. It does not reappear here if they change their key meanwhile.
people-remove-go = Remove { $name }
people-block-title = Block { $name }?
people-block-in = You will not receive messages from { $name }, and you cannot message { $name }.
people-block-told = They will not be notified, but may notice that their messages are not delivered.
people-block-kept = The chat history is kept. You can unblock { $name } at any time; messages sent while blocked may then still arrive.
people-block-go = Block { $name }
people-sheet-title = Your recovery sheet
people-sheet-pending = Nothing changes until you confirm.
people-sheet-confirm = I have stored it safely
contact-title = Contact details
contact-open-chat = Open chat
contact-safety-number = Safety number
contact-verified = Verified
contact-unverified = Not verified

## Message actions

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
# The composer.
chat-editing = Edit message
chat-edit-save = Send edit
chat-edit-cancel = Cancel editing
chat-replying = Replying to { $name }
chat-replying-self = Replying to yourself
chat-reply-cancel = Cancel reply
# Parts of a message.
chat-quote = Quote: { $quote }
chat-quote-missing = Original message not available
chat-edited = Edited · { $time }
chat-reacted = { $name } reacted with { $emoji }
chat-reacted-you = You reacted with { $emoji }
# Forwarding and deleting messages.
chat-forward-title = { $count ->
    [one] Forward message
   *[other] Forward { $count } messages
}
chat-forward-search = Search contacts
chat-forward-nobody = Choose at least one chat.
chat-forward-to = To: { $names }
chat-forward-go = Forward
chat-forward-unchanged = Files are forwarded unchanged, with any location data in them.
chat-forwarded = Forwarded to { $names }
chat-delete-title = { $count ->
    [one] Delete this message?
   *[other] Delete { $count } messages?
}
chat-delete-everyone-means = “Delete for everyone” leaves a marker here, and asks { $name }'s torTalk to do the same. It cannot be undone.
chat-delete-copies = Recipients and backups may keep copies.
# Disappearing messages.
chat-timer = Disappearing messages
chat-timer-means = New messages are deleted on both sides after this time. It starts on delivery for the sender, and on reading for the recipient, who can still keep a copy.
chat-timer-means-notes = New notes are deleted after this time.
chat-timer-off = Off
chat-timer-current = Disappearing messages: { $time }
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
chat-clear-menu = Clear chat…
chat-clear-title = Clear the chat “{ $name }”?
chat-clear-kept = Nothing is deleted on { $name }'s device or in your backups.
chat-clear-go = Clear chat
chat-delete-menu = Delete chat…
chat-delete-chat-title = Delete the chat “{ $name }”?
chat-delete-chat-means = The contact stays. Search for their name to write to them again.
chat-erased-here = Its messages are erased from this device for good.
chat-kept-by-contact = { $name } keeps their copies.
chat-kept-by-members = The other members keep their copies.
chat-stays-member = You stay in the group, and get new messages.
chat-group-forgotten = You are no longer a member, so the group is forgotten too.
chat-kept-in-backups = Your backups and the files that you have saved keep their copies.
chat-delete-chat-go = Delete chat
chat-export-menu = Export chat…
chat-export-title = Export chat
chat-export-html = Web page (HTML)
chat-export-text = Plain text
chat-export-json = Data (JSON)
chat-export-plain = The file is not encrypted. Anyone who has it can read the chat.
chat-export-timed = Disappearing messages are left out.
chat-export-go = Save…
chat-note-to-self = Note to self
chat-notes-empty = Notes that you write here are stored in your profile and are not sent to anyone.
chat-notes-write = Write a note

## Reconnecting

people-add-reconnect = Reconnect
people-add-reconnect-text = Use this if your messages no longer reach each other. If needed, it sends a new contact request with this invite.
people-add-reconnect-pending = Your request has not been accepted yet. Reconnect saves this invite. To be sure that it also sends a new request, write a message.

## Settings

settings-save = Save
settings-name = Your name
settings-name-means = Shown to new people. Contacts keep the name they saved.
settings-invite = Replace your invite
settings-invite-means = Use this if your invite has reached the wrong people.
settings-invite-old = Contact requests that use an earlier invite no longer reach you through a relay. This includes printed QR codes, and cannot be undone.
settings-invite-contacts = Your contacts and chats stay as they are.
settings-invite-nearby = People on your local network can still send you a request while you are visible to everyone.
settings-invite-go = Replace invite
settings-visible = Who can see me nearby
settings-visible-everyone = Everybody
settings-visible-contacts = Contacts
settings-visible-nobody = Nobody
settings-read = Read receipts
settings-read-on = Contacts see when you have read their messages.
settings-read-off = Contacts see that a message arrived, but not that you read it.
settings-blocked = Blocked users
settings-unblock = Unblock
settings-language = Language
settings-language-system = System default
settings-notifications = Notifications
settings-passphrase = Passphrase
settings-passphrase-new = New passphrase
settings-passphrase-again = Confirm passphrase
settings-passphrase-differs = The passphrases do not match
settings-passphrase-lost = If you forget it, your chats cannot be recovered.
settings-passphrase-set-now = Set passphrase
settings-passphrase-change-now = Change passphrase
settings-passphrase-remove = Remove passphrase
settings-passphrase-saved = Your new passphrase is set. Existing backups still open as before.
settings-passphrase-removed = Your passphrase was removed.
settings-lock-now = Lock now
settings-lock-means = Nothing is sent or received until you unlock.
settings-lock-discarded = Locking has discarded an edit or attachments that you had not sent.
settings-recovery = Recovery code
settings-recovery-earlier = If you restored a backup that is older than your recovery sheet, keep that sheet: your existing contacts accept only its code.
settings-recovery-make = Create
settings-recovery-another = Replace…
settings-recovery-another-means = A new code works only with contacts you add from now on. Existing contacts still accept only the old one. Replace the code only if you have lost the recovery sheet.
settings-recovery-another-now = Create new code
settings-recovery-code = Recovery code
settings-recovery-address = Your invite
settings-recovery-wrong = Check the whole code against your recovery sheet
settings-stolen = My key was stolen
settings-lost = I lost my previous device
settings-lost-text = Enter the details from the lost device's recovery sheet. Then add your contacts again, with their invites or from the Nearby list.
settings-lost-address = Invite on the sheet (mesh:…)
settings-lost-now = Recover identity
settings-relays = Relays
settings-relays-none = Relays store messages until the recipient is online. You have not added any.
settings-relays-means = Relays store messages until the recipient is online. { $count ->
    [0] None is connected.
    [one] { $count } is connected.
   *[other] { $count } are connected.
}
settings-relays-most = You can add up to four relays.
settings-relay-address = Relay address
settings-relay-wrong = Enter an address like https://relay.example:8443
settings-relay-twice = This relay has already been added
settings-relay-add = Add
settings-relay-remove = Remove { $url }
settings-relay-remove-means = You will no longer receive messages through this relay. Invites that you have already shared may stop working.
settings-relay-remove-now = Remove relay
# $how is one of the relay states in diagnosis.ftl.
settings-relay-adopted = { $how }. From someone's invite or link.
settings-relay-of-groups = Only for { $title }. It ends when you leave.
settings-relay-keep = Make it my relay
settings-relay-contact = Operator: { $text }
settings-relay-terms = Terms: { $text }
settings-version = Version { $version }
settings-help = Help
settings-help-means = Read the manual in your browser
settings-credits = Licences
settings-erase = Delete everything
settings-erase-title = Delete everything?
settings-erase-contacts = Your contacts are not told, and keep their copies of your chats. Undelivered messages are not sent. One that a relay or a contact already has may still arrive.

## Errors

# $summary is one of the messages below; $detail is the original error, in English.
error-with-detail = { $summary } Details: { $detail }
error-unexpected = Something went wrong.
error-not-a-contact = This person is not in your contacts.
error-blocked = This contact is blocked or has revoked their key.
error-text-too-long = This message is too long.
error-text-empty = This message is empty.
error-name = This name cannot be used.
error-card-outdated = You already have newer details for this contact.
error-no-message = This message no longer exists.
error-unreachable = There was no response from this address.
error-offline = torTalk is running without network access.
error-no-network = This network cannot be used.
error-database = Messages could not be read or saved. Check that the disk is writable and not full.
error-profile-file = A file or folder of this profile could not be read or written.
error-settings-save = The settings could not be saved.
error-setting = This setting cannot be applied.
error-stopping = torTalk is shutting down.
error-busy = Too many programs are connected to torTalk. Quit one and try again.
error-recovery-itself = This profile already has that identity. If you restored it from a backup and someone may have the lost device, choose “My key was stolen”.
error-recovery-taken = This profile has already recovered another identity. Create a new profile for this one.
error-not-allowed = This is not possible for this message. A message can be edited or deleted for everyone for 7 days.
error-unsupported = The contact's torTalk is not known to support this. If disappearing messages are on, turn them off to send.

## Backups

backup-title = Backup
backup-means = Saves your identity, contacts, messages, files and settings in one encrypted file.
backup-begin = Back up…
backup-passphrase = Backup passphrase
backup-now = Save backup
backup-writing = Writing the backup…
backup-restoring = Restoring…
backup-restore = Restore from a backup
backup-restore-now = Restore
backup-restore-anyway = Restore anyway
backup-restored = Your backup was restored. torTalk asks your contacts to resend newer messages that were delivered in the last 7 days and that they have not deleted.
backup-restored-undone = Your later private messages are not restored. Later changes are undone, including blocked contacts and a replaced invite.
backup-wrong-passphrase = This is not the passphrase of this backup.
backup-not-one = This file is not a torTalk backup.
backup-newer = This backup needs a newer version of torTalk. Update torTalk.
backup-truncated = This backup is incomplete. Copy the file again, or use another backup.
backup-damaged = This backup is damaged. Copy the file again, or use another backup.
backup-failed = The backup or restore failed. Nothing has changed.
backup-review = These had not arrived when the backup was made. Choose the ones to send. The others are cancelled.
backup-restored-timers = Timers for disappearing messages are those of the backup until the contact is reached. Check them before you write.
backup-lacks-files = Some files are missing or damaged in this backup.
backup-saved-with-losses = The backup was saved, but lacks files that are missing or damaged. Keep your earlier backups.

## Files

files-picture = Picture
files-voice = Voice message
files-attach = Attach files
files-caption = Add a caption
files-preparing = Preparing to send: { $count }
files-detach = Remove { $file }
files-as-file = Send as file
files-as-file-off = Large pictures are scaled down. Location and other metadata are removed.
files-as-file-mixed = Sent with their metadata, except any location that is found: { $count } of the files, starting with { $file }. The other pictures are scaled down if large, and lose their metadata.
files-as-file-on = Originals are sent with their metadata, which can include where they were taken.
files-too-large = { $file } is larger than the limit of { $limit }.
files-record = Record a voice message
files-recording = Recording { $time }
files-record-discard = Discard recording
files-record-stop = Stop recording
files-record-send = Send recording
files-play = Play
files-pause-voice = Pause playback
files-position = Position: { $done } of { $total }
files-progress = { $done } of { $total }
files-download = Download
files-pause = Pause transfer
files-resume = Resume transfer
files-retry = Retry transfer
files-cancel = Cancel transfer
files-save = Save to Downloads
files-remove = Remove from this device
files-remove-go = Remove
files-remove-all = Remove all
files-remove-title = Remove this file from this device?
files-remove-all-title = Remove this chat's files from this device?
files-remove-keeps = Messages, previews, small files and copies that you saved remain.
files-remove-loses = Unfinished transfers are cancelled. You may not be able to download a removed file again.
files-view = View picture
files-preview = Preview of a picture
files-viewer = Picture viewer
files-undecodable = This picture cannot be shown
files-previous = Previous picture
files-next = Next picture
files-auto-download = Download automatically
files-auto-download-means = From contacts and groups: up to 16 MiB for pictures and on the local network, 1 MiB otherwise, and 128 MiB to pass on to a member.
files-storage = Storage
files-storage-means = See and remove the files in your chats.
files-storage-total = Files take { $size }
files-storage-about = Copies that you saved elsewhere are not counted.
files-storage-line = { $size } · Files that take space: { $count }
files-error-file = There was a problem with a file.
files-error-no-file = This file is not on this device, or it was moved or changed.
files-error-too-large = The file is too large.
files-error-picture = A picture could not be converted. Remove it, or choose "Send as file".
files-error-no-microphone = No microphone was found.
files-error-nothing-recorded = Nothing was recorded.
files-error-timer = The timer for disappearing messages has changed, so the rest was not sent. Check the timer and send it again.
files-error-location = This file may contain location data that cannot be removed. To send it anyway, turn on “Send as file”.
files-folder-unchanged = Files in a folder keep their metadata, such as where a photo was taken.
files-hidden-left = Hidden files such as { $file } are left out. Include them
files-hidden-sent = Hidden files such as { $file } are included. Leave them out
files-stop-voice = Stop playback
files-voice-speed = Speed: { $speed }
files-open = Open
files-open-refused = torTalk does not open this file, because its content is not a known type of document, picture, audio or video. Save it only if you trust the sender.
files-save-all = Save all
files-tile = { $file }, { $number } of { $count }
files-media = Media, files and links
files-media-pictures = Media
files-media-files = Files
files-media-links = Links
files-media-empty = This chat has none
files-show-in-chat = Show in chat
files-jump-date = Jump to date
files-edit = Crop or cover
files-edit-cover = Cover
files-edit-cover-means = Paint over what must not be sent.
files-edit-crop = Crop
files-edit-crop-means = Drag over the part to keep.
files-edit-brush = Change brush size
files-edit-undo = Undo
files-edit-done = Done
files-avatar-choose = Choose a picture
files-avatar-own = Only your contacts get it, without its metadata.
files-avatar-group = Only the members get it, without its metadata.
files-avatar-remove = Remove the picture

## Phones

phones-not-built = The web app is not installed. Install a torTalk package, or run “cargo xtask web --install” in the source tree.
contact-web = Uses a web page
contact-web-means = Messages arrive only while it is open, and its host could serve a modified page that reads them.

## Without internet

offgrid-carry = Carry for everyone
offgrid-carry-means = Exchange encrypted messages with strangers nearby who have this on, so that yours and theirs travel on. The recipient needs it too. Carriers cannot read the messages, which name nobody. People on your network can tell that you carry. It takes up to 70 MiB, and some computing for each message that you send.
offgrid-carry-status = Carried: { $count } ({ $size }). Carriers nearby: { $nearby }.
offgrid-carry-invisible = Nothing is exchanged while you are visible to nobody.
offgrid-neighbours = Send through neighbours
offgrid-neighbours-means = Texts, receipts and group messages reach relays through a neighbour who shares their internet. Large files and requests from new people do not.
offgrid-neighbours-seen = Carriers and that neighbour see which relay you use and the size of each message. They cannot read it.
offgrid-also-carries = This also turns on “Carry for everyone”.
offgrid-neighbours-idle = Not in use now. It starts when a relay cannot be reached.
offgrid-neighbours-unanswered = No answer through neighbours yet.
offgrid-neighbours-answered = Answers have come back through neighbours in the last three days.
offgrid-neighbours-waiting = Messages and receipts that wait for a relay's confirmation: { $count }
offgrid-neighbours-no-relay = You have no relay, so replies cannot reach you this way.
offgrid-neighbours-old-relay = Your relay { $url } is too old for this. Ask its operator to update it.
offgrid-stop-you = You
offgrid-stop-neighbours = Neighbours
offgrid-stop-uplink = Shared internet
offgrid-stop-relay = Relay

## Routes

routes-last-relay = This is your last relay. People who are far away will reach you only through mutual contacts, or through Tor while both of you are online.
routes-crowded = This network is crowded, so some people may be missing. Their invites still work.

## Linked devices
# In this section, $name is the name of one of the user's devices.

devices-title = Devices
devices-means = Use the same chats on your phone and your other computers.
devices-linked-means = Your main device holds your key, and links other devices.
devices-this = This device
# $time is a day and a time, such as "Yesterday 15:57".
devices-synced = Last sync: { $time }
devices-never-synced = Not synced yet
devices-waiting = Changes waiting: { $count }
devices-unlink = Unlink
devices-unlink-title = Unlink “{ $name }”?
devices-unlink-this-title = Unlink this device?
devices-unlink-stops = It stops getting your messages and writing as you, once your contacts have heard of it.
devices-unlink-unsynced = The messages and contacts that it has added since its last sync will never reach this device. Add those people again here, or they keep writing to it.
devices-unlink-unsent = Changes that have not left this device yet are lost.
devices-unlink-no-wipe = Nothing is erased on it: there is no remote wipe. Anybody who has it can read what it already holds.
devices-unlink-this-keeps = Its chats stay readable until you erase them.
devices-unlink-number = Your safety numbers stay the same.
devices-erase = Erase this device…
# On the main device.
devices-link = Link a device
devices-passphrase = Enter your passphrase to link a device.
devices-continue = Continue
devices-code = QR code for linking a device
devices-code-phone = On a phone, scan this code.
devices-code-computer = On a computer, choose “Link to my main device” at the first start, and paste the code.
devices-code-secret = Use it only on a device of your own.
# $time is minutes and seconds, such as 9:41.
devices-code-left = Valid for { $time }
devices-code-copy = Copy code
devices-code-ended = This code no longer works.
devices-code-new = Show a new code
devices-digits-title = Enter the six digits
devices-digits-asking = Asking to be linked: { $name }
devices-digits-warning = That device will read all your chats and write as you. Enter only digits that you see on a device of your own, never digits that somebody sends or tells you.
devices-digits = Six digits
devices-digits-tries = Tries left: { $count }
devices-replace = Replace “{ $name }”, which is then unlinked
devices-confirm = Link device
devices-finishing = Waiting for the new device to finish. Keep torTalk open on both.
devices-done-title = “{ $name }” is linked
devices-done = Your contacts, groups and recent messages are being copied to it. Keep torTalk open on both for now.
devices-ok = Done
# On the new device.
devices-join = Link to my main device
devices-join-text = On your main device, open Settings, then Devices, and choose “Link a device”.
devices-join-paste = Paste the linking code
devices-join-name = Name of this device
devices-join-digits = Enter these digits on your main device
devices-join-waiting = Waiting for your main device…
devices-join-again = Start again
devices-not-invite = This is a code for linking a device, not an invite. It works only on a new device, under “Link to my main device”.
devices-group-waits = Your main device will create the group. It then appears here.
# Before a backup is restored.
devices-restore-title = Do you still use the device that made the backup?
devices-restore-text = A restored profile must not run on two devices: each would miss messages. Linked devices both get everything.
devices-restore-link = Yes, link this device to it
devices-restore-go = No, restore the backup
devices-deletes-on-all = This deletes from all your devices, and cannot be undone.
devices-backup-means = Saves this device's messages and files for reading. Only a backup of your main device has your key.

## Calls
call-start = Call
call-answer = Answer
call-decline = Decline
call-end = End
call-mute = Mute
call-unmute = Unmute
call-back = Call back
call-again = Call again
call-microphone = Microphone
call-speaker = Speaker
call-default-device = System default
