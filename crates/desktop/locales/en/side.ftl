# The list of people, its search, and Safety at its foot.

# Opens the dialog with the own invite.
side-add = Add somebody
side-profile = Your profile
# Somebody whose name is not known (yet).
side-somebody = Somebody new

# Below the name of somebody who asks to be a contact; names one thing they do.
side-says-hello = Says hello
# A row that shows the others who ask, when clicked.
side-ask-more = { $count ->
    [one] One more says hello
   *[other] { $count } more say hello
}

# Below a name: what was begun and not sent. The text follows.
side-draft = Draft:
# Below a name: what could not be sent. The text follows.
side-unsent = Not sent:
# Below a name, in place of a message.
side-needs-update = Needs a newer torTalk
side-nothing-yet = Nothing written yet
# They have not accepted us as a contact yet.
side-not-accepted = Has not answered yet

# What a screen reader says of a row besides name, message and time.
side-unread = { $count ->
    [one] one new message
   *[other] { $count } new messages
}
side-muted = muted
side-here = nearby now
side-verified = numbers compared
side-asks = asks to be a contact

# Heading above people on the same network who are no contacts.
side-nearby = Nearby
# Opens a page on which one writes to somebody nearby.
side-say-hello = Say hello
side-add-back = Add contact
side-nobody-near = Nobody else at the moment
side-looking = Looking around on this Wi-Fi. Whoever opens torTalk appears here.
# The own setting is that nobody may see one.
side-hidden = You have chosen that nobody can see you, so nobody appears here.
side-change = Change it
side-why-nobody = Why do I see nobody?
# At the foot of a long list; a click leads to them.
side-near-below = { $count ->
    [one] One new person nearby
   *[other] { $count } new people nearby
}

# Headings of what was found.
side-people = People
side-messages = Messages
side-searching = Looking through your messages
side-nothing-found = No message has these words
side-nobody-found = Nobody of that name
# In front of a message that was found and that one wrote.
side-you = You:

# The menu of a conversation.
side-menu = What to do with { $name }
side-really = Is this really { $name }?
side-rename = Rename
side-mute = Mute
side-unmute = Make a sound again
side-block = Block…
side-remove = Remove from contacts…

# The switch that keeps everything that leaves the local network within Tor.
side-safety = Safety
side-safety-off = Off · relays see your IP address
side-safety-idle = Off · Tor is not used
side-safety-starting = Nothing leaves yet · { $percent } %
side-safety-on = On · location hidden from relays
side-safety-local = No Tor · local network only
side-safety-later = Not yet · start torTalk anew
side-safety-failed = No Tor · nothing is sent

side-safety-off-means = Safety sends everything that leaves your local network through Tor, which hides your IP address from relays and contacts. Messages take longer, and people nearby are found only on networks that you trust.
# Tor is a name: the network that hides from where somebody comes.
side-safety-on-means = Everything that goes beyond this Wi-Fi goes through Tor, which hides from where it comes.
side-safety-later-means = Another program runs torTalk for this window. Safety holds as soon as that program is started anew.
side-safety-starting-means = Nothing leaves this Wi-Fi until Tor is ready.
side-safety-no-tor = Tor is not connected
side-safety-turn-off = Turn off
side-safety-turn-on = Turn on
side-safety-turning-on = Not on yet · one moment
side-safety-turning-off = Turning off · one moment
side-safety-turning-on-means = Connections that could show where you are get closed first.
side-safety-turning-off-means = It still holds. As soon as it is off, relays see from where you reach them.
side-safety-failed-means = Nothing leaves this Wi-Fi until Tor works.
side-safety-details = Details
side-untrusted = Safety is on, so nobody is looked for on a Wi-Fi that you do not trust.
side-trust = Trust this Wi-Fi

# Ctrl K: a field in which one types whom or what one looks for.
side-palette = Who or what?
side-palette-nothing = Nobody and nothing of that name
side-palette-safety-on = Turn Safety on
side-palette-safety-off = Turn Safety off
side-palette-copy-invite = Copy my invite
side-palette-quit = End torTalk

# The list of keys, and what each of them does.
side-keys = Keys
side-keys-find = Find somebody or something to do
side-keys-search = Search in this conversation
side-keys-next = The conversation above, below
side-keys-first = The first nine conversations
side-keys-send = Send
side-keys-line = Begin a new line
# In an empty field.
side-keys-again = In an empty field: the last message that did not go out
side-keys-through = Go through everything
side-keys-close = Close what is open, then go back
side-keys-size = Larger, smaller, 100 %
side-keys-this = This list

# Above everything, while two computers share one profile.
side-elsewhere = Your torTalk is in use on another computer, too. Each message reaches only one of them: quit torTalk on one.
side-elsewhere-before = Your torTalk was in use on another computer, or an older copy of it was put back. Use it on one computer only: each message reaches just one.
side-drafts-unsaved = Your drafts are too long to be saved and will be lost when you quit. Send or shorten some of them.
side-key-change = Encrypting your chats with a new key: { $percent } %
side-key-replaced = You have a new key; contacts switch to it once they are reached. Now set a new passphrase, make a new backup and destroy the old recovery sheet.
side-sheet-void = The recovery sheet that you cancelled is not valid. Delete or destroy the copies that you made.
