# The chat view: header, messages, message field and delivery details.

# Status line below the contact's name. "Not connected" means that the two nodes have no link.
# The contact may well be online at a relay, so do not say "away" or "offline".
# A relay is a server that stores messages until the recipient is online.
talk-verified = { $name } is verified

# Safety status, shown when the sidebar is hidden and as the heading of the Safety page.
talk-safety-off = Safety is off · relays see your IP address
talk-safety-others = Safety is off · your contacts' relays may see your IP address
talk-safety-idle = Safety is off
talk-safety-starting = Safety is on · sending paused until Tor is ready
talk-safety-starting-local = Safety is on · local network only until Tor is ready
talk-safety-on = Safety is on · IP address hidden outside your local network
talk-safety-local = Tor is not connected · local network only
talk-safety-failed = Tor is not connected · no message leaves this computer
# Status line of a contact who is not connected while Safety is on and Tor is not connected.
talk-safety-turning-on = Safety is not on yet
talk-safety-turning-off = Safety is turning off

talk-search = Search in chat
talk-search-above = Previous result
talk-search-below = Next result
talk-search-close = Close search
talk-hits = { $at } of { $count }
talk-no-hits = No results
talk-words-only = Words only

talk-mark-read = Mark as read

# Divider above the first unread message.
talk-new = New
talk-reconnect-them = Request to reconnect with { $name }
talk-reconnect-me = Request from { $name } to reconnect
# Screen reader label of a message: sender, text, time.
talk-said = { $name }: { $text }, { $time }

talk-up = { $count ->
    [one] { $count } new message above
   *[other] { $count } new messages above
}

talk-emoji-search = Search emoji
talk-emoji-none = No results
talk-emoji-tone = Skin tone
talk-emoji-smileys = Smileys
talk-emoji-people = People and body
talk-emoji-nature = Animals and nature
talk-emoji-food = Food and drink
talk-emoji-travel = Travel and places
talk-emoji-activities = Activities
talk-emoji-objects = Objects
talk-emoji-symbols = Symbols
talk-emoji-flags = Flags
talk-too-long = { $count ->
    [one] { $count } character too long
   *[other] { $count } characters too long
}

# Delivery state of an outgoing message, shown in its bubble. "With" names the carriers:
# people who store the encrypted message and forward it to the recipient.
talk-not-sent = Not sent
talk-not-sent-long = Too long to send

# Summarises the carriers after the first three.

# Last line of the delivery details: the step that is still pending.
talk-no-own-relay = It may have arrived already. You have no working relay, so receipts and replies reach you only while you are connected to each other, or through a mutual contact. Check your relays in Settings.
# The recipient may have turned read receipts off, so do not say "unread".

talk-shorten = Shorten and send again

talk-copy-marked = Copy selected text
talk-copy-link = Copy link
talk-where-short = Delivery details

talk-link-doubt = This address contains characters that can look like others. Check it carefully.

# Placeholders while no chat is open.
talk-choose = Select a chat
talk-choose-hint = Or say hello to someone nearby.
talk-choose-alone = Your chats are listed in the sidebar.
talk-empty-hint =
    People using torTalk on this network appear automatically.
    Add anyone else with an invite.
talk-add = Add contact
talk-empty-nearby = People are nearby
talk-empty-nearby-hint = Select someone under “Nearby” and say hello.
talk-empty-request = You have a contact request
talk-empty-request-hint = Open it at the top of the list.
talk-empty-requests = You have contact requests
talk-empty-requests-hint = Open them at the top of the list.
talk-emoji-complete = Tab inserts { $name }
