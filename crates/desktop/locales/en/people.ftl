# First start, adding contacts, contact requests and safety numbers.
# $name is the user's name for a contact, or the name that a stranger has chosen.

## Start-up screens

people-start-title = What is your name?
people-start-text = No account, no phone number, no internet needed.
people-start-name = Your name
people-start-go = Start
# Button label while the profile is being created.
people-start-busy = Starting…
people-start-empty = Enter a name so that others can recognise you.
people-name-long = This name is too long.
people-name-unseen = This name contains an invisible character. Type it again.

people-choose-title = Choose a profile
people-choose-text = There are several profiles on this computer.

people-lock-title = Enter your passphrase
people-lock-text = It unlocks your messages on this computer.
people-lock-profile = Profile: { $name }
people-lock-elsewhere = Another program has this profile open, so your messages can be read without the passphrase until it stops.
people-lock-node-stopped = The program that ran this profile has stopped, so torTalk needs the passphrase to continue.
people-lock-field = Passphrase
people-lock-show = Show passphrase
people-lock-hide = Hide passphrase
people-lock-go = Unlock
people-lock-forgot = I forgot my passphrase
people-lock-busy = Unlocking…
people-locking = Locking…
people-lock-wrong = Wrong passphrase. Check Caps Lock and try again.

people-opening = Opening…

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

people-broken-title = torTalk could not start
people-broken-port = Use an automatic port
people-broken-again = Try again
people-broken-copy = Copy error details
people-broken-folder = Open profile folder

## Adding a contact

people-add-title = Add contact
# Headings of the dialog's two halves, which become tabs in a narrow window.
people-add-mine = Your invite
people-add-theirs = Enter an invite
people-add-mine-text = Anyone who scans this can send you a contact request.
# Replaces people-add-mine-text when the user has no relay.
people-add-mine-near = Anyone who scans this can send you a contact request while you are on the same network.
people-add-mine-hidden = Nobody can use this invite right now: you have no working relay, and strangers nearby cannot see you.
people-add-mine-forbidden = Nobody can use this invite right now: Safety does not allow a connection to your relay, and strangers nearby cannot see you.
people-add-mine-plain = Your relay is not encrypted. People on other networks can reach you only if they can connect to it and add it themselves.
people-add-mine-local = This invite works only on this computer: your relay has a loopback address, and strangers nearby cannot see you.
people-add-mine-down = Your relay is not working now, so requests from other networks arrive later or not at all.
people-add-theirs-text = Paste or scan the invite you received.
# Screen reader label of the QR code.
people-code-name = Your invite as a QR code
people-code-wait = Loading…
people-code-larger = Enlarge QR code
people-code-copy = Copy invite
people-code-copied = Copied
people-code-copy-picture = Copy image
people-code-save = Save image
people-code-print = Print
people-add-invite = Their invite
people-add-offered = Use the invite you just opened
people-add-camera = Scan QR code
people-add-camera-stop = Stop camera
people-add-camera-wait = Starting camera…
# Screen reader label of the camera image.
people-add-camera-name = Camera preview
people-add-camera-text = Hold their QR code in front of the camera.
people-add-picture = Open image
people-add-clipboard = Paste image
people-add-reading = Reading image…
people-add-nothing = No invite found in this image. Use one that shows the whole QR code in focus, including its white border.
people-add-drop-hint = You can also drag an image into this window.
people-add-found = This is a torTalk invite.
people-add-found-local = This is a torTalk invite. It names no relay, so your request arrives only on the same network, through people who carry messages, or by stick.
people-add-found-near = This is a short invite: it works only while its owner is nearby.
people-add-found-mine = This is your own invite. Send it to others, and paste their invite here.
people-add-found-friend = This invite is from { $name }, who is already a contact.
people-add-found-added = This invite is from { $name }, whom you have already added.
people-add-found-blocked = You have blocked the owner of this invite. Adding them unblocks them.
people-add-name = Nickname
people-add-name-hint = Nickname (optional)
people-add-words = Message
people-add-words-hint = Message (optional)
people-add-words-long = This message is too long for a contact request. Send the rest after they accept.
people-add-learn = They will see your name and how to reach you.
people-add-relay = You have no relay, so torTalk will try to receive messages through the one in this invite. With Safety off, it sees your IP address.
people-add-relay-onion = This invite's relay can be reached only through Tor. If you have no relay, torTalk may use it as yours.
people-add-go = Say hello
people-near-text = People nearby do not need an invite. They appear in the chat list.
# The result for each of several dropped images, shown below its file name.
people-dropped-invite = Invite found
people-dropped-friend = { $name }, already a contact
people-dropped-mine = Your own invite
people-dropped-blocked = Someone you have blocked
people-dropped-nothing = No invite
# Overlay shown while a file is dragged over the window.
people-drop = Drop a QR code image here

## Errors in a pasted invite

people-invite-none = No invite found in this text. Invites start with “mesh:”.
people-invite-cut = This invite is incomplete. Copy the whole invite again.
people-invite-typo = This invite contains a typo. Copy the whole invite again.
people-invite-behind = There are extra characters after this invite. Copy only the invite.
people-invite-several = This text contains two different invites. Copy only the one you want.
people-invite-newer = This invite needs a newer version of torTalk. Update torTalk to use it.
people-invite-made-wrongly = This invite is invalid. Ask for a new one.

## Contact requests and people nearby

people-request-head = Contact request
people-request-title = “{ $name }” wants to add you as a contact
people-request-title-nameless = Someone without a name wants to add you as a contact
# $digits is the start of the person's identity key, such as 5742 a9e5.
people-digits = Their torTalk ID starts with { $digits }
people-request-wordless = No message was included.
people-request-accept = Accept
people-request-ignore = Ignore
people-request-block = Block
people-request-learn = They will not know you have seen this request until you accept. If you accept, they will see how to reach you and can message you.
people-request-gone = This request is no longer available
people-request-gone-text = It was answered, or it has expired.
people-request-blocked = Blocked
people-request-blocked-text = You will not receive messages or contact requests from them.
people-request-unblock = Unblock

# Warning when a stranger uses the name of a contact. $name is that contact's name.

people-hello-title = “{ $name }” is nearby
people-hello-title-nameless = Someone without a name is nearby
people-hello-wants = “{ $name }” is nearby and has added you
people-hello-wants-nameless = Someone without a name is nearby and has added you
people-hello-learn = They will see your name and how to reach you, and can choose whether to accept.
people-hello-accept-learn = They will see how to reach you, and you can message each other.
people-hello-gone = They are no longer nearby
people-hello-gone-text = They will appear in the chat list when they return.
people-hello-hidden = They are no longer shown

## Verifying a safety number

people-verify-title = Verify safety number with { $name }
people-verify-text = Compare these numbers in person or on a call. You should both see the same numbers.
people-verify-wait = Loading…
people-verify-same = They match
people-verify-differ = They do not match
people-verify-why = If they do not match, either this is not { $name }, or { $name } has added someone else instead of you.
people-verify-done = You have already verified this safety number.
people-differ-title = Check the numbers again
people-differ-text = Most likely, a digit was misread.
people-differ-then = If they still do not match, one of you has used someone else's invite. Do not send anything that only { $name } should know.
people-differ-do = Block this contact, then add each other again directly from each other's screens.
people-differ-again = Compare again
people-differ-block = Block this contact

## Renaming, removing and blocking a contact

people-rename-title = Rename { $name }
people-rename-text = Only you see this name.
people-rename-field = Name
people-rename-go = Rename
people-rename-empty = Enter a name.
people-rename-twice = Another contact already has this name.

people-remove-title = Remove { $name }?
people-remove-talk = You will not be able to message each other unless you add { $name } again. They can send you a new contact request.
people-remove-unblocks = This also unblocks { $name }. To keep them blocked, cancel.
people-remove-waiting = Undelivered messages are cancelled. This includes deletions for everyone. One that a relay or a contact already has may still arrive.
people-remove-told = Their torTalk can tell them that you have removed them.
people-remove-forgets = Your name for them and their verification are not kept.
people-remove-kept = The chat history stays on both devices and reappears if you add { $name } again. It does not reappear here if they change their key meanwhile.
people-remove-revoked = The chat leaves the list for good, because a revoked key cannot be added again. Its messages stay on this computer. To keep reading them, archive the chat instead.
people-remove-draft = Your unsent draft is deleted.
people-remove-go = Remove { $name }

people-block-title = Block { $name }?
people-block-in = You will not receive messages from { $name }, and you cannot message { $name }.
people-block-told = They will not be notified, but may notice that their messages are not delivered.
people-block-sent = Messages already sent are not recalled. They may still reach { $name }, who may also still carry your encrypted messages to others, but cannot read those.
people-block-waiting = Your undelivered messages and deletions for everyone wait until you unblock them.
people-block-kept = The chat history is kept. You can unblock { $name } at any time; messages sent while blocked may then still arrive.
people-block-go = Block { $name }
people-block-stranger = Block this person?
people-block-request = Their contact request is deleted. Unblocking does not restore it.

## The recovery sheet

people-sheet-title = Your recovery sheet
people-sheet-text = Print it, save it or write it down, and keep it away from this computer. Anyone who has it can take over your identity. It will not be shown again.
people-sheet-pending = Nothing changes until you confirm.
people-sheet-confirm = I have stored it safely

## The contact page

contact-title = Contact details
contact-open-chat = Open chat
contact-safety-number = Safety number
contact-verified = Verified
contact-unverified = Not verified
contact-mute = Mute notifications
contact-no-relay = No relay
contact-copy-relay = Copy relay address
contact-no-relay-means = Messages arrive directly, or through a mutual contact.
contact-relay-untried = Not tried yet
contact-relay-reached = Reached at the last attempt
contact-added = Added: { $date }

people-migrating = Updating your chat history
people-migrating-text = This happens once, after an update. Nothing is lost if it is interrupted.
