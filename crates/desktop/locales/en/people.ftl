# Meeting people: the first start, adding somebody, who asks, comparing numbers.
# { $name } is what the user calls somebody, or what a stranger calls themselves.

## Before a profile is open

people-start-title = What do people call you?
people-start-text = No account, no phone number, no internet needed.
people-start-name = Your name
people-start-go = Start
# On the button while it works.
people-start-busy = Starting…
people-start-empty = Write a name, so that others know who is there.
people-name-long = This name is too long. Make it a little shorter.
people-name-unseen = There is a character in this name that cannot be seen. Type the name anew.

people-choose-title = Who are you?
people-choose-text = There are several profiles on this computer.

people-lock-title = Your passphrase
people-lock-text = It opens your messages on this computer.
people-lock-field = Passphrase
people-lock-show = Show the passphrase
people-lock-hide = Hide the passphrase
people-lock-go = Open
people-lock-busy = Opening…
people-lock-wrong = This is not the passphrase. Look whether Caps Lock is on, and try again.

people-opening = Opening…

people-damaged-title = Your messages are damaged
people-damaged-text = The file with your contacts and messages cannot be read in full any more. Who you are is safe.
people-damaged-contacts = Contacts: { $saved } saved, { $lost } lost
people-damaged-messages = Messages: { $saved } saved, { $lost } lost
people-damaged-after = Your contacts are then asked for what they wrote and is lost. The damaged file is kept beside the new one.
people-damaged-go = Go on with what is saved
people-damaged-busy = Saving…
people-damaged-backup = If you have a backup, put its files into the folder instead, then try again.

people-broken-title = torTalk does not start
people-broken-again = Try again
people-broken-copy = Copy these words
people-broken-folder = Show the folder

## Adding somebody

people-add-title = Add somebody
# The two halves of the dialog. In small windows they are tabs.
people-add-mine = Show yours
people-add-theirs = Take theirs
people-add-mine-text = Whoever scans this can say hello to you.
# The same while no relay keeps messages for one.
people-add-mine-near = Whoever scans this can say hello to you, as long as you are on the same Wi-Fi.
people-add-theirs-text = Paste the invite that they sent you, or scan it.
# Read by screen readers in place of the picture.
people-code-name = Your invite as a QR code
people-code-wait = One moment…
people-code-larger = Show your QR code larger
people-code-copy = Copy invite
people-code-copied = Copied
people-code-copy-picture = Copy picture
people-code-save = Save picture
people-code-print = Print
people-add-invite = Their invite
people-add-camera = Scan with the camera
people-add-camera-stop = Stop the camera
people-add-camera-wait = The camera starts…
# Read by screen readers in place of the picture.
people-add-camera-name = What the camera sees
people-add-camera-text = Hold their QR code in front of the camera.
people-add-picture = Open a picture
people-add-clipboard = Picture from the clipboard
people-add-reading = Reading the picture…
people-add-nothing = There is no invite in this picture. Take one on which the whole QR code is sharp, with its white edge.
people-add-drop-hint = You can also drop a picture on this window.
people-add-found = This is an invite.
people-add-found-near = This is a short invite: it works only while its owner is near.
people-add-found-mine = This is your own invite. Send it to others, and paste here what they send you.
people-add-found-friend = This is the invite of { $name }, who is in your list already.
people-add-found-blocked = You have blocked the owner of this invite. Adding them lets their messages in again.
people-add-name = What you call them
people-add-name-hint = What you call them (can wait)
people-add-words = A few words to them
people-add-words-hint = A few words to them (can be empty)
people-add-words-long = This is too long for a first hello. Write the rest when they have accepted.
people-add-learn = They learn your name and how to reach you.
people-add-go = Say hello
people-add-open = Write to { $name }
people-near-text = People nearby need no invite. You find them in the list.
# What is in each of several pictures, below the name of its file.
people-dropped-invite = An invite
people-dropped-friend = { $name }, in your list already
people-dropped-mine = Your own invite
people-dropped-blocked = Somebody you have blocked
people-dropped-nothing = No invite
# Covers the window while somebody holds a file over it.
people-drop = Drop a picture of a QR code here

## What is wrong with a pasted invite

people-invite-none = There is no invite in this text. An invite begins with “mesh:”.
people-invite-cut = The end of this invite is missing. Copy it again, all of it.
people-invite-typo = There is a typing error in this invite. Copy it again, all of it.
people-invite-behind = There is something behind the end of this invite. Copy the invite alone.
people-invite-several = There are two different invites in this text. Copy the one you want alone.
people-invite-newer = This invite is of a newer torTalk. Update yours to use it.
people-invite-made-wrongly = This invite was made wrongly. Ask for a new one.

## Somebody asks, or is near

people-request-head = Somebody new
people-request-title = Somebody called “{ $name }” says hello
people-request-title-nameless = Somebody without a name says hello
# The start of who somebody is, as on the other device: 5742 a9e5.
people-digits = Their torTalk number begins with { $digits }
people-request-wordless = They wrote nothing with it.
people-request-accept = Accept
people-request-ignore = Ignore
people-request-block = Block
people-request-learn = They do not learn whether you have seen this until you accept. Then they learn how to reach you, and you can write to each other.
people-request-gone = They do not ask any more
people-request-gone-text = You have decided, or it was too long ago. They can ask again.
people-request-blocked = Blocked
people-request-blocked-text = Nothing that they write reaches you, and they cannot ask again.
people-request-unblock = Let them ask again

# Somebody uses the name of a contact. { $name } is that contact's name.
people-namesake = This is not the { $name } in your list
people-namesake-text = Anybody can take this name. Do they say that they are { $name } with a new device? Then call { $name } or go there, and ask, before you accept.
people-namesake-verified = You have compared numbers with { $name }, and this is somebody else. Do they say that they are { $name } with a new device? Then call { $name } or go there, and ask, before you accept.

people-hello-title = “{ $name }” is near
people-hello-title-nameless = Somebody without a name is near
people-hello-wants = “{ $name }” is near and has added you
people-hello-wants-nameless = Somebody without a name is near and has added you
people-hello-learn = They learn your name and how to reach you, and decide whether they accept.
people-hello-accept-learn = They learn how to reach you, and you can write to each other.
people-hello-gone = They are not near any more
people-hello-gone-text = When they come back, you find them in the list.

## Comparing numbers

people-verify-title = Is this really { $name }?
people-verify-text = Sit together or call, and read these numbers to each other. Both of you see the same ones.
people-verify-wait = One moment…
people-verify-same = They are the same
people-verify-differ = They differ
people-verify-why = If they differ, this is not { $name }, or { $name } has somebody else in place of you.
people-verify-done = You have compared them before, and they were the same.
people-differ-title = Read one line again
people-differ-text = A slip of the tongue is more likely than anything else.
people-differ-then = Do they differ again? Then one of you has the invite of somebody else. Write nothing that only { $name } may know.
people-differ-do = Block this contact. Then add each other anew, each from the screen of the other.
people-differ-again = Compare again
people-differ-block = Block this contact

## Changing a contact

people-rename-title = What do you call { $name }?
people-rename-text = Only you see this name.
people-rename-field = Name
people-rename-go = Rename
people-rename-empty = Write a name.
people-rename-twice = Somebody else in your list is called so, too.

people-remove-title = Remove { $name }?
people-remove-talk = You cannot write to each other any more, unless you add { $name } again. They can ask you to.
people-remove-waiting = Undelivered messages are cancelled. One that a relay or a contact already has may still arrive.
people-remove-told = They are not told. What they know of how to reach you does not work any more.
people-remove-kept = Your messages stay on both devices. When you add { $name } again, they are here again.
people-remove-go = Remove { $name }

people-block-title = Block { $name }?
people-block-in = Nothing that { $name } writes reaches you, and you cannot write to { $name }.
people-block-told = They are not told, but can notice that nothing arrives.
people-block-kept = Your messages stay. You can unblock { $name } at any time; what they write until then can still come.
people-block-go = Block { $name }

## The recovery sheet

people-sheet-title = Your recovery sheet
people-sheet-text = Print it, save it or write it down, and keep it apart from this computer. Anyone who has it can take your place. It is not shown again.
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
contact-no-relay-means = Messages arrive directly, or through a mutual contact.
contact-relay-untried = Not tried yet
contact-added = Added: { $date }
