# The sidebar (chat list, search, Safety switch), the command palette and keyboard shortcuts.

side-profile = Your profile

side-request-accepted = Request accepted
# Row that expands the remaining contact requests.
side-ask-more = { $count ->
    [one] { $count } more request
   *[other] { $count } more requests
}

# Prefix of the preview of a message that could not be sent.
side-unsent = Not sent:

side-asks = contact request

side-add-back = Add contact
side-looking = People who open torTalk appear here if they are on your network.
side-no-discovery = Your network settings turn off discovery on this network, so people nearby are not found.
side-change = Change visibility
side-why-nobody = Network diagnostics
# Button at the bottom of a long chat list; scrolls to the people nearby.
side-near-below = { $count ->
    [one] { $count } new person nearby
   *[other] { $count } new people nearby
}

side-words-only = Search finds words and numbers, not emoji or symbols.
side-removed-found = Matches in chats with removed contacts are hidden.
side-more-found = Only the newest matches are shown.
side-nobody-found = No people found
# Prefix of a search result that the user wrote.
side-you = You:

# Context menu of a chat. side-menu is its screen reader label.
side-menu = Options for { $name }
side-really = Verify { $name }

# Safety is the mode that routes all traffic leaving the local network through Tor.
# The status lines below it have room for about 32 characters.
side-safety = Safety
side-safety-off = Off · relays see your IP address
side-safety-others = Off · relays may see your IP
side-safety-idle = Off · Tor is not used
side-safety-onion = Off · some connections use Tor
side-safety-starting = Sending paused · Tor { $percent } %
side-safety-starting-local = Local network only · Tor { $percent } %
side-safety-on = On · IP hidden on the internet
side-safety-local = No Tor · local network only
side-safety-later = Not on yet · restart needed
side-safety-failed = No Tor · messages stay here

side-safety-off-means = Safety sends everything that leaves your local network through Tor, which hides your IP address from relays and contacts. Messages take longer, and people nearby are found only on networks that you trust.
# Tor is the name of the anonymity network; do not translate it.
side-safety-on-means = Everything that leaves your local network goes through Tor, which hides your IP address.
side-safety-later-means = Another torTalk process is running this profile. Safety takes effect when that process is restarted.
side-safety-starting-means = No connection leaves your local network until Tor is ready.
side-safety-no-tor = Tor is not connected
side-safety-turn-off = Turn off
side-safety-turn-on = Turn on
side-safety-turning-on = Not on yet · please wait
side-safety-turning-off = Turning off · please wait
side-safety-turning-on-means = Closing the connections that could reveal your IP address.
side-safety-turning-off-means = Safety is still on. Once it is off, relays can see your IP address.
side-safety-failed-means = No connection leaves your local network until Tor is connected.
side-untrusted = Safety is on, so torTalk does not look for people on untrusted networks.
side-relays-down = None of your relays is working. Messages sent through them are delayed.
side-trust = Trust this network

# The command palette (Ctrl K), which searches people, commands and settings.
side-palette = Search people, commands and settings
side-palette-nothing = No results
side-palette-safety-on = Turn Safety on
side-palette-safety-off = Turn Safety off
side-palette-copy-invite = Copy my invite
side-palette-quit = Quit torTalk

# The list of keyboard shortcuts.
side-keys = Keyboard shortcuts
side-keys-find = Search people, commands and settings
side-keys-search = Search in chat
side-keys-next = Previous or next chat
side-keys-first = Go to chat 1 to 9
side-keys-send = Send
side-keys-line = New line
side-keys-again = Edit your last message (in an empty message field)
side-keys-through = Next or previous control
side-keys-close = Close or go back
side-keys-close-window = Close the window
side-keys-size = Zoom in, zoom out, reset zoom
side-keys-this = Show keyboard shortcuts

side-drafts-unsaved = Your drafts are too long to be saved and will be lost when you quit. Send or shorten some of them.
side-drafts-failed = Drafts and messages marked “Not sent” cannot be saved right now. They will be lost if you quit or lock torTalk.
side-drafts-unreadable = Your saved drafts, unsent messages and muted chats cannot be read. New ones are not saved until they can be read again or you discard them.
side-drafts-discard = Discard saved drafts
side-node-stalled = The program that runs this profile is not responding. Your latest messages and drafts are not saved yet, and may be lost if you quit. Resume or end that program.
side-settings-unsaved = A changed setting cannot be saved yet. It is undone if torTalk stops or is locked before then, even if it is Safety.
side-key-change = Encrypting your chats with a new key: { $percent } %
side-key-replaced = You have a new key; contacts switch to it once they are reached. Now set a new passphrase, make a new backup and destroy the old recovery sheet.
side-lost-claimed = The code is saved, but only your contacts can check it. Add them again: if the code is not from your latest sheet, they will not recognise you. Then make a new backup.
side-sheet-void = The recovery sheet that you cancelled is not valid. Delete or destroy the copies that you made.
side-sheet-interrupted = torTalk stopped while a new recovery sheet was open. Unless you had confirmed that sheet, it is not valid and nothing has changed.
