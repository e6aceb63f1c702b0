# First start, adding contacts, contact requests and safety numbers.
# $name is the user's name for a contact, or the name that a stranger has chosen.

## Start-up screens

people-start-welcome = Welcome to torTalk
people-start-what = A private messenger with end-to-end encryption, for people nearby and far away.
people-start-text = No account, no phone number, no internet needed.
people-name-unseen = This name contains an invisible character. Type it again.

people-choose-title = Choose a profile
people-choose-text = There are several profiles on this computer.

people-lock-text = It unlocks your messages on this computer.
people-lock-profile = Profile: { $name }
people-lock-elsewhere = Another program has this profile open, so your messages can be read without the passphrase until it stops.
people-lock-node-stopped = The program that ran this profile has stopped, so torTalk needs the passphrase to continue.
people-lock-show = Show passphrase
people-lock-hide = Hide passphrase
people-lock-forgot = I forgot my passphrase
people-locking = Locking…

people-damaged-title = Your database is damaged
people-damaged-text = The file that stores your contacts and messages is partly unreadable or missing. If you moved it, put it back and try again. Your identity key is intact.
people-damaged-contacts = Contacts: { $saved } recoverable, { $lost } lost
people-damaged-messages = Messages: { $saved } recoverable, { $lost } lost
people-damaged-unknown = an unknown number
people-damaged-after = Attachments, contact requests and chat settings, such as timers, may be lost too. After the repair, torTalk asks the recovered contacts to resend lost messages of the last 7 days, except those older than a deleted one. A damaged file is kept next to the new one.
people-damaged-add = A lost contact’s chat stays hidden until you add that contact again. torTalk also forgets whether they were blocked or their key was revoked.
people-damaged-go = Repair and continue
people-damaged-busy = Repairing…
people-repaired = Your database was repaired.
people-repaired-aside = Deleting a message does not remove it from the damaged copy. Once you are sure that nothing is missing, delete the files whose names contain “.damaged” from the profile folder.

people-broken-port = Use an automatic port
people-broken-copy = Copy error details
people-broken-folder = Open profile folder

## Adding a contact

people-add-share = Share your invite
people-add-enter = Enter their invite
people-add-paste = Paste an invite or a group link
people-add-ask = Add this person?
people-add-ask-named = Add { $name }?
people-add-unusable = You cannot use this invite
people-add-name-offer = Give them a nickname
people-add-turn-round = Share your invite instead
people-invite-copied = Your invite was copied.
people-code-more = More ways to share
people-code-copy-plain = Copy without web link
people-code-replace = Replace invite…
people-code-larger = Enlarge QR code
people-code-copy-picture = Copy image
people-code-as-picture = Copy as image
people-code-save = Save image…
people-code-print = Print
people-code-on-paper = Print…
people-add-offered = Use the invite you just opened
people-add-camera-wait = Starting camera…
people-add-clipboard = Paste image
people-add-drop-hint = Or drop a picture of its QR code here.
people-add-found-local = This invite names no relay, so your request arrives only on the same network, through people who carry messages, or by stick.
people-add-found-near = This is a short invite: it works only while its owner is nearby.
people-add-name = Nickname
people-add-words = Message
people-add-words-long = This message is too long for a contact request. Send the rest after they accept.
people-add-relay = You have no relay, so torTalk will try to receive messages through the one in this invite. With Safety off, it sees your IP address. All your contacts will use it.
people-add-relay-onion = This invite's relay can be reached only through Tor. If you have no relay, torTalk may use it as yours.
people-near-text = Nearby, no invite needed
people-dropped-friend = { $name }, already a contact
people-dropped-mine = Your own invite
people-dropped-blocked = Someone you have blocked
people-dropped-nothing = No invite
# Overlay shown while a file is dragged over the window.
people-drop = Drop a QR code image here

## Errors in a pasted invite

people-invite-cut = This invite is incomplete. Copy the whole invite again.
people-invite-behind = There are extra characters after this invite. Copy only the invite.
people-invite-several = This text contains two different invites. Copy only the one you want.
people-invite-newer = This invite needs a newer version of torTalk. Update torTalk to use it.

## Contact requests and people nearby

people-request-wordless = No message was included.
people-request-gone-text = It was answered, or it has expired.
people-request-blocked-text = You will not receive messages or contact requests from them.
people-request-unblock = Unblock

# Warning when a stranger uses the name of a contact. $name is that contact's name.

people-hello-wants = “{ $name }” is nearby and has added you
people-hello-wants-nameless = Someone without a name is nearby and has added you
people-hello-accept-learn = They will see how to reach you, and you can message each other.
people-hello-gone = They are no longer nearby
people-hello-gone-text = They will appear in the chat list when they return.
people-hello-hidden = They are no longer shown

## Verifying a safety number

people-verify-wait = Loading…
people-verify-why = If they do not match, either this is not { $name }, or { $name } has added someone else instead of you.
people-differ-again = Compare again

## Renaming, removing and blocking a contact

people-rename-empty = Enter a name.
people-rename-twice = Another contact already has this name.

people-remove-unblocks = This also unblocks { $name }. To keep them blocked, cancel.
people-remove-told = Their torTalk can tell them that you have removed them.
people-remove-forgets = Your name for them and their verification are not kept.
people-remove-revoked = The chat leaves the list for good, because a revoked key cannot be added again. Its messages stay on this computer. To keep reading them, archive the chat instead.
people-remove-draft = Your unsent draft is deleted.

people-block-sent = Messages already sent are not recalled. They may still reach { $name }, who may also still carry your encrypted messages to others, but cannot read those.
people-block-waiting = Your undelivered messages wait until you unblock them. A deletion for everyone is still sent, so they may see you online.
people-block-stranger = Block this person?
people-block-request = Their contact request is deleted. Unblocking does not restore it.

## The recovery sheet

people-sheet-text = Print it, save it or write it down, and keep it away from this computer. Anyone who has it can take over your identity. It will not be shown again.

## The contact page

contact-mute = Mute notifications
contact-no-relay = No relay
contact-copy-relay = Copy relay address
contact-no-relay-means = Messages arrive while you are connected to each other, or through a mutual contact.
contact-relay-untried = Not tried yet
contact-relay-reached = Reached at the last attempt
contact-added = Added: { $date }

people-migrating = Updating your chat history
people-migrating-text = This happens once, after an update. Nothing is lost if it is interrupted.

## A new picture for the user or a group

people-position = Position the picture
people-position-hint = Drag it, or use the arrow keys.
people-position-go = Use picture
