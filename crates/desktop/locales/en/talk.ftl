# A conversation: its header, its messages, the field to write in, and where a message is.

# What stands under somebody's name.
talk-here = Here now
talk-away-friends = Away · messages wait for them or a mutual contact
# A relay is a computer that keeps messages until people come back.
talk-away-relay = Away · the relay keeps your messages
talk-away-relay-untried = Away · torTalk will try their relay
talk-away-relay-failed = Away · their relay cannot be used
talk-relay-plain = The relay of { $name } ({ $address }) is not encrypted, so it is not used. Messages arrive only directly or through a contact.
talk-relay-plain-ask = Ask { $name } to use an https:// or onion relay.
talk-relay-plain-allow = Ask { $name } to use an https:// or onion relay, or add { $url } under Relays in Settings and allow an unencrypted connection.
talk-relay-failed = The relay of { $name } ({ $address }) cannot be used. { $why }. torTalk keeps trying; messages also arrive when you are on the same network.
talk-not-accepted = Has not accepted yet
talk-moved = Has a new key: compare the numbers
talk-claimed = Somebody else claims to be them, too: call them and ask
talk-blocked = Blocked · nothing of theirs comes in
talk-verified = You have checked that this is { $name }
talk-other-name = You have another { $wanted } already, so this one is { $name }
talk-asked-again = { $count ->
    [one] { $name } asked again for a message that had come, and got it. A new or restored device does that. If { $name } has none, ask them in person: somebody else may have their key.
   *[other] { $name } asked again for { $count } messages that had come, and got them. A new or restored device does that. If { $name } has none, ask them in person: somebody else may have their key.
}
talk-too-much = { $name } writes so much that the rest has to wait, or it would fill this disk. Blocking them ends it.
talk-given-up = { $name } has given up their key. Whoever writes with it is somebody else.

# The state of Safety, where the list with its switch is out of view. Relays are
# computers that keep messages until people come back.
talk-safety-off = Safety is off · relays see your IP address
talk-safety-idle = Safety is off
talk-safety-starting = Safety is on · nothing leaves until Tor is ready
talk-safety-on = Safety is on · location hidden from relays
talk-safety-local = Tor is not connected · local network only
talk-safety-failed = Tor is not connected · nothing is sent
# Beside the name of somebody who is not there, while Tor does not work.
talk-away-no-tor = Away · nothing leaves until Tor works
talk-safety-turning-on = Safety is not on yet
talk-safety-turning-off = Safety is being turned off

talk-search = Search in this chat
talk-search-above = The one above
talk-search-below = The one below
talk-search-close = Stop searching
talk-hits = { $at } of { $count }
talk-no-hits = Nothing found

# The menu of a conversation.
talk-is-it = Is this really { $name }?
talk-rename = Rename
talk-mute = Mute
talk-unmute = Make sounds again
talk-block = Block
talk-unblock = Unblock
talk-remove = Remove from contacts…

# Above the first message that was not seen yet.
talk-new = New
talk-missing = { $count ->
    [one] { $count } message before this one has not come yet
   *[other] { $count } messages before this one have not come yet
}
# Both times of a message that came late.
talk-late = Written { $written }, came { $came }
talk-newer-version = This message needs a newer version of torTalk
talk-asked-them = You asked { $name } to be your contact
talk-asked-me = { $name } asked to be your contact
talk-you = You
# What a screen reader says of a message: who, what, when.
talk-said = { $name }: { $text }, { $time }
# In a conversation without a message.
talk-nothing = Write the first word to { $name }
talk-nothing-accepted = { $name } has not accepted yet. What you write leaves as soon as they have.

talk-down = { $count ->
    [0] To the newest message
    [one] { $count } new message below
   *[other] { $count } new messages below
}
talk-up = { $count ->
    [one] { $count } new message above
   *[other] { $count } new messages above
}

# The field to write in.
talk-write-to = Write to { $name }
talk-send = Send
talk-emoji = Emoji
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
    [one] Too long by { $count } letter
   *[other] Too long by { $count } letters
}

# Where a message of mine is, in the bubble.
talk-waiting = Waiting for { $name }
talk-with = With { $name }
talk-with-others = { $count ->
    [one] With { $name } and { $count } other
   *[other] With { $name } and { $count } others
}
talk-with-people = { $count ->
    [one] With somebody on the way
   *[other] With { $count } people on the way
}
talk-at-relay = At the relay
talk-on-device = On { $name }'s device
talk-read = { $name } has read it
talk-no-word = No word from { $name }
talk-stopped = Stopped
talk-not-sent = Not sent
talk-not-sent-long = Too long to send

# The card "Where is my message?": what has happened to it.
talk-where = Where is my message?
talk-step-wrote = You wrote it
talk-step-took = { $name } took it along
talk-step-somebody = Somebody nearby took it along
# After three people with a line of their own.
talk-step-others = { $count } others took it along
talk-step-reached = { $name }'s device took it
talk-step-relay = The relay confirmed it, signed
talk-step-relay-too = Another relay confirmed it, signed
talk-step-no-room = The relay takes nothing more for { $name } now
talk-step-stopped = Sending was stopped
talk-step-gave-up = No word from { $name } in 90 days

# The last line of the card: what has not happened yet.
talk-next-nobody = Nobody has taken it along yet
talk-next-key = It leaves when { $name }'s device is heard of again
talk-next-accept = It leaves when { $name } has accepted you
talk-next-met = { $carrier } has not met { $name } yet
talk-next-met-nobody = None of them has met { $name } yet
talk-next-confirm = { $name }'s device has not confirmed it yet
talk-next-relay = { $name } has not picked it up yet
# Many people do not let others know what they have read.
talk-next-read = No word yet that { $name } read it

talk-stop = Stop sending it
# Below "Stop sending it", when others have it already.
talk-stop-late = Whoever has it already may still bring it.
talk-again = Send it again
talk-shorten = Shorten it and send again
talk-forget = Delete it

# The menu of a message.
talk-copy = Copy
talk-copy-marked = Copy what is marked
talk-where-short = Where is it?

# Before an address of a message is opened.
talk-link = Open this page?
talk-link-host = It leads to { $host }
talk-link-open-net = Your browser opens it over the internet, without the protection of torTalk.
talk-link-doubt = Some letters of this name can look like others. Compare them well.
talk-link-open = Open in the browser
talk-link-copy = Copy the address

# While nobody was chosen.
talk-choose = Choose a chat
talk-choose-hint = Or say hello to somebody nearby.
talk-choose-alone = Select a conversation from the list.
talk-empty = Nobody here yet
talk-empty-hint =
    People with torTalk on this Wi-Fi appear by themselves.
    For everybody else there is an invite.
talk-add = Add somebody
talk-why-nobody = Why do I see nobody?
talk-empty-nearby = People are nearby
talk-empty-nearby-hint = Choose somebody under “Nearby” and say hello.
talk-empty-request = You have a contact request
talk-empty-request-hint = Open it at the top of the list.
