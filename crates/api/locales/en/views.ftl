# The texts of chat views. They name no button or command, because every front end shows them.

view-notes = Never sent over the network
view-connected = Connected
view-direct = Connected · direct link
view-direct-pending = Direct link pending · messages go to their relay
view-direct-failed = Direct link failed · messages go to their relay
view-relay-untried = torTalk will try their relay
view-waits-for-contact = Not connected · messages wait for them or a mutual contact
view-not-connected = Not connected
view-waits-for-tor = Not connected · messages wait until Tor is connected
view-no-tor-no-network = Not connected · no Tor connection and no trusted network
view-invisible = Your visibility is Nobody · messages cannot reach people nearby
view-unreachable = Cannot be reached
view-request-pending = Contact request pending
view-request-ended = Has not accepted you
view-not-their-contact = Does not have you as a contact
view-blocked = Blocked · you do not receive their messages
view-revoked = Key revoked · you cannot write to each other
view-resent = { $count ->
    [one] { $name } requested a message that was already delivered, and it was sent again. This is normal after either of you has changed keys or devices, restored a backup or repaired a database. Otherwise, check in person: someone else may have their key.
   *[other] { $name } requested { $count } messages that were already delivered, and they were sent again. This is normal after either of you has changed keys or devices, restored a backup or repaired a database. Otherwise, check in person: someone else may have their key.
}
view-name-taken = You already have a contact named { $wanted }, so this one is shown as { $name }
view-throttled = { $name } is sending so much that further messages are delayed to keep your disk from filling up. Block them to stop this.
view-key-revoked = { $name } has revoked their key. Anyone who still uses it is someone else.
view-namesake = This may not be your contact { $name }
view-namesake-advice = Anyone can use this name. If they claim to be { $name } on a new device, ask { $name } by phone or in person before you accept.
view-namesake-verified = You have verified your safety number with { $name }, and this is a different key. If they claim to be { $name } on a new device, ask { $name } by phone or in person before you accept.
view-namesake-revoked = { $name }’s key was reported stolen
view-namesake-revoked-advice = This request may come from their new key, or from the thief. Ask { $name } by phone or in person before you accept. Accepting starts a new chat.
view-awaits-new-key = { $name } has changed their key. New messages wait until their device is reachable. If they have been online, exchange fresh invites.
view-relay-plain = { $name }'s relay ({ $address }) is not encrypted, so it is not used. Messages arrive only while you are connected to each other, or through a contact.
view-relay-plain-advice = Ask { $name } to use an https:// or onion relay.
view-relay-private = It is on a local network, which Tor cannot reach. Trust that network if you are on it, or ask your contact to add a relay on the internet.
view-relay-other-key = Its key is not the one that your contact has given you. If the relay was set up again, they must remove it and add it again. Then exchange fresh invites.
view-no-shared-route = This contact has no relay, and this app cannot use the local network. Ask for an invite that names a relay, or send them yours.
view-no-tor-here = Messages wait until this person or a mutual contact is nearby. From afar, you both need a relay.
view-no-request = No contact request is being sent to { $name }. They may still have a request that was sent before, and can accept it.
view-no-mailbox = Your request waits, because no relay has accepted you and { $name } could not answer.
view-own-relay-needed = You also need a working relay of your own to receive their answer.
view-relay-unusable = { $name }'s relay ({ $address }) cannot be used.
view-contact-key-disowned = { $name }’s key was reported stolen, and no new key is proved to be theirs.
view-contact-key-disowned-advice = Ask them in person or by phone before you accept a request in their name.
view-contact-unproved = Someone claims to be { $name } with a new key, without proof.
view-contact-unproved-advice = Ask them in person or by phone, and remove the old contact if it is true.
view-contact-not-accepted = { $name } is online but does not have you as a contact.
view-contact-not-accepted-advice = Ask them to add you again.
view-route-invite-expired = The invite of { $name } has expired.
view-route-invite-expired-advice = Ask for a new one.
view-route-invite-silent = The invite of { $name } has not taken your request yet.
view-route-invite-silent-advice = Both of you must be online at once. If they have closed it, ask for a new one.
view-route-offline = { $name } is not connected through Tor.
view-route-offline-advice = Without a relay, both of you must be online at once and use Tor.
view-route-no-address = { $name } is not nearby and has no usable relay or onion address.
view-route-no-address-advice = Ask for a new invite with Tor or a relay.
view-contact-no-onion = { $name } cannot be reached through Tor: you do not have their onion address, and they have no usable relay.
view-contact-unconfirmed = { $name } has not confirmed your new key yet and may still write to the old one.
view-contact-no-key = No current key of { $name } is known, so messages are waiting.
view-contact-unanswered = { $name } has not answered for more than a day.
view-route-local-invite = The invite of { $name } works only on the same network, through people who carry messages, or by stick.
view-route-needs-tor = Reaching { $name } from afar needs Tor.
view-route-no-relay = { $name } is not nearby and has no relay, so messages wait for them or a mutual contact.
view-route-tor-not-ready = Talking to { $name } from afar needs Tor, which is not connected.
view-route-no-way-back = Answers from { $name } cannot reach you from afar, because you have no relay.
view-group-relay-only = Answers from { $name } cannot reach you from afar: the relay { $address } serves only your group.
view-keep-relay-means = As your own relay, it holds messages from all your contacts, and can see their IP addresses. It stays until you remove it.
view-route-invisible = { $name } has no relay, and you make no connections while nobody can see you.
view-through-relay = Reachable through a relay
view-away = Offline · messages wait for { $name }
view-through-page = Reachable when they open torTalk
view-request-sent = Request sent
view-delivery-unsent = Waiting to send
view-delivery-no-internet = Waiting for internet
view-cause-internet = No internet. Messages are sent later.
view-no-connection = No connection. Messages are sent later.
view-no-connection-advice = Check your Wi-Fi or mobile data. Messages are sent only while this page is open.
view-cause-relay = { $name }'s relay does not answer.
view-cause-absent = { $name } is not nearby.
view-clock-behind = Your clock is { $time } behind.
view-clock-ahead = Your clock is { $time } ahead.
view-clock-wrong = Your clock is wrong.
view-clock-blocks-behind = Cannot connect: your clock is { $time } behind.
view-clock-blocks-ahead = Cannot connect: your clock is { $time } ahead.
view-clock-blocks-wrong = Cannot connect: your clock is wrong.
view-clock-advice = Turn on automatic date and time in this device's settings.
view-file-keep-open = Sending a file. Keep this page open.
view-page-no-address-advice = Ask { $name } for an invite with a relay.
view-page-exposure = Members learn your name and your relays. A member who runs a relay also learns your IP address.
view-waiting-title = Waiting for { $name } to accept
view-waiting-unsent = torTalk sends your request as soon as it can.
view-waiting-keep-open = Sending your request. Keep this page open.
view-waiting-on-device = Your request is on { $name }'s device.
view-waiting-at-relay = Your request is at the relay.
view-waiting-can-close = Your request is at the relay. You can close this page.
view-waiting-more = Your request is at the relay. Your other messages follow once { $name } has accepted and this page is open.
view-stranger = Not a contact
view-key-changed = { $name } has a new key, confirmed with their recovery code.
view-claimed = Someone else also claims to be { $name }, using their recovery code. Compare the safety number in person or by phone.
view-route-relay-full = The relay of { $name } has no room for your message.
view-keeps-trying = torTalk keeps trying.
view-if-online = If they have been online, exchange fresh invites.
view-check-clock = Check this device's clock first.
view-older-node = An older torTalk runs this profile. Restart it with this version to see all warnings.
view-action-try-again = Try again
view-action-network-settings = Network settings
view-action-set-clock = Set date and time
view-action-how-to-fix = How to fix
view-action-verify = Verify
view-action-invites = Exchange invites
view-action-show-tor = Tor status
view-action-add-relay = Add a relay
view-action-keep-relay = Use it for private messages…
view-action-show-relays = Relay status
view-action-visibility = Change visibility
view-action-use-tor = Connect through Tor
view-action-block = Block…
view-delivery-some = { $count } of { $total } delivered
view-failed = The warnings about this person could not be loaded.
view-file-no-room = The relay of { $name } has no room for your file.
view-file-no-room-advice = Downloading or cancelling earlier files makes room.
view-file-no-room-here = Your relay had no room for a file from { $name }.
view-delivery-waiting = Waiting for { $name }
view-delivery-with = With { $name }
view-delivery-with-others = { $count ->
    [one] With { $name } and { $count } other
   *[other] With { $name } and { $count } others
}
view-delivery-with-people = { $count ->
    [one] With someone who may pass it on
   *[other] With { $count } people who may pass it on
}
view-delivery-at-relay = At the relay
view-delivery-on-device = On { $name }'s device
view-delivery-read = { $name } has read it
view-delivery-no-word = No word from { $name }
view-delivery-stopped = Stopped
view-delivery-reached = { $name }'s device took it
view-newer-version = This message needs a newer version of torTalk
view-relay-adopted = torTalk tries to use the invite's relay for your messages too. All your contacts will use it. Settings shows whether it works or needs your approval, and lets you remove it.
view-needs-update = { $name } needs a newer version of torTalk for reactions, edits, deleting for everyone and disappearing messages.
view-needs-accept = Reactions, edits, deleting for everyone and changing the timer are not available until { $name } accepts your request.
view-needs-contact = Not available while this person is blocked or is not a contact.
view-deleted = This message was deleted
view-change-pending = Change not delivered yet
view-change-failed = Change not confirmed; sending has stopped
view-deletion-pending = Deletion not delivered yet
view-deletion-failed = Deletion not confirmed; sending has stopped
view-delete-timer-pending = A timer change can be deleted only after it has been delivered.
view-timer-set = { $name } set disappearing messages to { $time }
view-timer-unset = { $name } turned off disappearing messages
view-timer-you-set = You set disappearing messages to { $time }
view-timer-you-unset = You turned off disappearing messages
view-file-wait = Waiting
view-file-received = { $name } has the file
view-file-available = Not downloaded
view-file-paused = Paused
view-file-at-relay = Uploaded to the relay
view-file-declined = { $name } declined the file
view-file-cancelled = Cancelled
view-file-withdrawn = { $name } cancelled the transfer
view-file-gone-theirs = { $name } no longer has this file
view-file-gone = The original file was moved, changed or deleted
view-file-displaced = No longer in the folder that you downloaded it to
view-file-removed = Removed from torTalk on this device
view-file-unknown = Unknown state
view-file-receiving = Downloading
view-file-sending = Sending
view-file-wait-turn = Queued
view-file-wait-link = Waiting until you and { $name } are connected
view-file-wait-upload = Waiting for { $name } to connect or upload it
view-file-wait-recipient = Waiting for { $name } to download it
view-file-wait-peer-paused = Paused by { $name }
view-file-wait-peer-disk = { $name }'s disk is full
view-file-wait-old-version = { $name } needs a newer version of torTalk
view-file-wait-contact = Waiting until you and { $name } are contacts
view-file-wait-relay-limit = Over the relay's limit of { $limit }. Waiting until you are connected to each other
view-file-wait-relay-full = The relay has no room at the moment
view-file-wait-relay = The relay cannot be reached or refuses the file
view-file-wait-not-offered = { $name } is not offering this file
view-file-wait-bad-data = Damaged data arrived and was discarded
view-file-wait-disk-full = Your disk is full
view-file-wait-disk-write = The file cannot be written
view-file-wait-disk-read = The file cannot be read

view-group-members = { $count ->
    [one] 1 member
   *[other] { $count } members
}
view-group-invitation = You are invited to this group
view-group-out = You are not in this group
view-group-exposure = Members learn your name and your relays. Without Safety, a member who runs a relay also learns your IP address.
view-group-split = This group was handed over twice, so members may see different groups. Create a new one.
view-group-needs-update = Update torTalk to write to this group
view-group-role-owner = Owner
view-group-role-admin = Admin
view-group-role-invited = Invited
view-group-no-route = Only other members can reach them
view-group-delivery = On { $count } of { $total } members' devices
view-group-no-readers = No member to deliver it to
view-group-sent-to = On its way to { $name }
view-group-awaits-key-of = Waiting for a new key from { $name }
view-group-created = { $by } created the group “{ $title }”
view-group-invited = { $by } invited { $name }
view-group-joined = { $name } joined
view-group-left = { $name } left
view-group-removed = { $by } removed { $name }
view-group-promoted = { $name } is now an admin
view-group-demoted = { $name } is no longer an admin
view-group-new-owner = { $name } is now the owner
view-group-avatar = { $by } changed the group’s picture
view-group-renamed = { $by } renamed the group to “{ $title }”
view-group-announcements-on = Only admins can write
view-group-announcements-off = Every member can write
view-group-undone = This undoes changes that were made at the same time:
view-group-key-retired = The key of { $name } was lost or stolen, and is no longer used
view-group-deleted-by = { $name } deleted this message
view-group-blocked = Message from someone you have blocked
view-group-action-accept = Join group
view-group-action-decline = Decline invitation
view-group-action-leave = Leave group
view-group-action-add = Invite { $name }
view-group-action-remove = Remove { $name }
view-group-action-promote = Make { $name } an admin
view-group-action-demote = Dismiss { $name } as admin
view-group-action-handover = Make { $name } the owner
view-group-new = New group
view-group-name = Group name
view-group-create = Create group
view-group-details = Group details
view-group-add-people = Add people
view-group-refused = This is not possible in this group.
view-file-shared = A member has the file and can pass it on
view-file-wait-holder = Waiting for a member who has the file
view-file-wait-device = Waiting for your other device
view-file-wait-member = Members can download it while you are connected
view-group-offered = Offered to { $count } of { $total } members
view-group-offered-to = Offered to { $name }
view-group-keep-open = Sending: keep this page open
view-group-slow = With Safety on, sending to so many members is slow and uses much data.
view-group-no-mailbox = Your relay refuses your mailbox for groups. Ask its operator for room or a new invite code.
view-group-too-many-relays = The relays of other groups leave no room for this one's. Add a relay of your own.
view-group-link = Link to this group
view-group-link-approval = Anybody with this link can ask you to let them in.
view-group-link-open = Anybody with this link is let in when their request reaches your device.
view-group-link-life = It ends 7 days after you made it, and contains your own invite.
view-group-link-near = You have no relay, so it works only near you, by USB stick and for contacts of members.
view-group-link-contacts = You have no relay and are hidden from strangers, so it works only for contacts of members.
view-group-action-link = Use a link with approval
view-group-action-open-link = Use a link without approval
view-group-action-revoke-link = Revoke link and its requests
view-group-action-approve = Admit { $name }
view-group-action-reject = Decline { $name }
view-group-action-withdraw = Stop asking
view-group-role-asking = Asks to join
view-group-role-asking-again = Asks to join, after being removed
view-group-requested = { $name } asked to join
view-group-requests = A request to join waits in the group's details.
view-group-join = Ask to join
view-group-join-found = This is a link to the group “{ $title }”.
view-group-join-means = If you have no relay, you use the link's for this group only. If its admin is out of reach, your connected contacts get the request, to pass it on.
view-group-join-requests = Your requests to join
view-group-join-waiting = Not sent yet: it needs a connection to the admin, their relay or a contact in the group
view-group-join-with-contacts = Given to your contacts, who pass it on if they are members
view-group-join-sent = Request sent. You are not told if it is declined or the link was revoked
view-group-join-can-close = Request sent. You can close this page. You are not told if it is declined or the link was revoked
view-group-join-ended = No answer within 7 days. Ask for a new link
view-group-gap = Some messages did not reach you within 30 days, and may be missing here
view-group-fetched-again = { $name } asked again for messages that were already delivered, and gets them. If they have not restored a backup or changed devices, someone else may have their key
view-group-unknown-change = { $by } made a change that needs a newer torTalk
view-group-not-joined = { $name } gets it after joining
view-group-daily-limit = You have reached this group’s daily limit. You can write again within a day.
view-group-reconnecting = Sent to the admin, whose answer reconnects you
view-group-join-by-tor = Not sent yet: it goes through Tor while you and the admin are both online
view-group-join-means-tor = If its admin is not nearby, the request goes through Tor, and you become the admin’s contact. Your connected contacts get it too, to pass it on.
view-group-link-tor = It works through Tor while you are online, which its holders can see. People who join that way become your contacts.
view-group-owner-lost = { $name }'s key was lost, and no admin is left to let them back in. Create a new group with the same people.
view-group-nobody-joined = Nobody has joined yet. The people who are invited get your messages when they do.
view-group-blocked-reader = You have blocked { $name }, so only other members can pass it on
view-group-succeeded = { $name } has a new key
view-group-undone-removal = The removal of { $name } is void. They lack what was written without them
view-group-undone-admission = The invitation of { $name } is void
view-group-undone-name = The group is named “{ $title }” again
view-group-undone-timer = Disappearing messages have their earlier setting again
view-group-held-back = Not confirmed: only admins can write now
view-group-old-key = Confirmed by { $count } of { $total } members. The others may lack it, because your key has changed: send it again
view-no-network = This computer has no network, so messages to { $name } wait.
view-no-network-hotspot = Any Wi-Fi will do, even a phone's hotspot without internet. Both of you join it.
view-no-network-cable = A network cable between two computers works too, without a router.
view-no-network-drive = A USB stick can carry messages and files between you.
view-carried-by-strangers = Strangers nearby who carry for everyone may bring them too, if { $name } has that on.
view-action-carry = Carry for everyone
view-action-neighbours = Send through neighbours
view-neighbours-waiting = Messages are offered to neighbours, in case one of them shares their internet. No answer has come back that way yet.
view-neighbours-answering = Messages travel through a neighbour who shares their internet. That can take hours.
view-action-drive = Use a USB stick
view-contact-no-relay = No relay of { $name } can be used.
view-no-internet = The internet may be down: { $name }'s relay ({ $address }) cannot be reached.
view-no-internet-advice = Without internet, messages can travel on a network that both of you use, through people who carry for everyone, or on a USB stick.
view-relay-gone = If the internet works and the relay is gone for good, use another one and exchange fresh invites.
view-trust-advice = If { $name } is on this network, trust it to talk without Tor. With Safety on, they must trust it too.
view-action-trust = Trust this network
view-route-relay-busy = The relay of { $name } is full or out of service, and takes no messages.
view-route-relay-busy-advice = Tell its operator, whose disk may be full, or ask { $name } to add another relay.
view-group-no-address = { $name } is not your contact and has no relay, so messages wait until they are nearby or another member passes them on.
view-group-no-key = No usable key of { $name } is known, so messages wait until they are nearby or another member passes them on.
view-group-awaits-key = Disappearing messages wait for a new key from { $name }. It comes when they are online, and your torTalk must then be running to send them.
view-group-no-address-advice = Exchange invites with { $name } to reach them without other members. From afar, use an invite with Tor or a relay.
view-group-also-waiting = The same applies to: { $name }
view-group-join-no-route = The link to { $name } names no relay, so your request waits until the admin or a contact in the group is connected.
view-delivery-on-drive = Copied to a USB stick
view-delivery-in-pool = Offered to people who carry for everyone
view-group-on-drive = Copied to a USB stick for { $name }
view-group-in-pool = Offered to people who may carry it to { $name }

view-step-wrote = You wrote it
view-step-took = Handed to { $name } for delivery
view-step-somebody = Handed to someone nearby for delivery
view-step-others = Handed to { $count } others for delivery
view-step-relay = Stored at the relay (signed confirmation)
view-step-relay-too = Stored at another relay (signed confirmation)
view-step-no-room = The relay has no room for messages to { $name } now
view-step-stopped = Sending was stopped
view-step-gave-up = No word from { $name } in 90 days
view-next-nobody = No one has confirmed taking it yet
view-next-key = Will be sent when { $name }'s device is reachable again
view-next-accept = Will be sent when { $name } accepts your request
view-next-met = Waiting for { $carrier } to pass it on to { $name }, if they are contacts
view-next-met-nobody = Waiting for one of them to pass it on to { $name }, if they are contacts
view-next-confirm = { $name }'s device has not confirmed it yet
view-next-relay = Waiting for { $name } to pick it up and confirm it
view-next-read = No read receipt from { $name } yet

view-web-link-copy = Copy web link
view-web-link-means = A web link needs only a browser. It trusts the relay's operator, whose page could read the invite and the chats of anyone who opens it.

view-protection-own-key = Encrypted with a key of its own. Once it has arrived and both of you have deleted it, neither device can open a recorded copy.
view-protection-daily-key = So far, your device has sent it only over live connections or with daily keys, which the members' devices erase after three days.
view-protection-sealing-key = Encrypted with a key that a recipient's device keeps for several weeks, even if the message is deleted.
view-protection-too-large = Too large for a key of its own. Encrypted with a key that a recipient's device keeps for several weeks, even if the message is deleted.
view-protection-old-program = { $name }'s last known version of torTalk was too old for a key per message. Encrypted with a key that a recipient's device keeps for several weeks, even if the message is deleted.
view-no-key-chains = { $name }'s last known version of torTalk keeps the key for disappearing messages for several weeks.
view-awaits-prekey = Disappearing messages wait until { $name }'s device has answered once, so that each gets a key of its own. Your torTalk must then be running to send them.

## Lines in a group

view-group-declined = { $name } declined the invitation
view-group-joined-by-link = { $name } joined by link
view-group-avatar-removed = { $by } removed the group’s picture
view-group-described = { $by } changed the description
view-group-history-on = { $by } turned on history: people who join later get the messages from here on, for 30 days
view-group-history-off = { $by } turned off history: people who join later get no earlier messages
view-group-purged = { $by } deleted all messages of { $name }
view-group-closed-by = { $by } ended the group
view-group-continued-by = { $by } carries this group on in a new one
view-group-fold-joined = { $count ->
    [0] { $name } joined
    [one] { $name } and 1 other joined
   *[other] { $name } and { $count } others joined
}
view-group-fold-invited = { $count ->
    [0] { $name } was invited
    [one] { $name } and 1 other were invited
   *[other] { $name } and { $count } others were invited
}
view-group-fold-show = Show
view-group-missing = Messages have not arrived here yet
view-group-you = You
view-group-not-contact = Not your contact { $name }
view-group-not-you = Not you
view-group-any-name = Anyone can choose any name.

## Lines about a change that the user has made

view-group-you-created = You created the group “{ $title }”
view-group-you-invited = You invited { $name }
view-group-you-removed = You removed { $name }
view-group-you-purged = You deleted all messages of { $name }
view-group-you-promoted = You made { $name } an admin
view-group-you-demoted = You dismissed { $name } as admin
view-group-you-handed-over = You made { $name } the owner
view-group-you-renamed = You renamed the group to “{ $title }”
view-group-you-changed-avatar = You changed the group’s picture
view-group-you-removed-avatar = You removed the group’s picture
view-group-you-described = You changed the description
view-group-you-history-on = You turned on history: people who join later get the messages from here on, for 30 days
view-group-you-history-off = You turned off history: people who join later get no earlier messages
view-group-you-closed = You ended the group
view-group-you-continued = You carry this group on in a new one
view-group-you-deleted = You deleted this message

## Lines about the user

view-group-invited-you = { $by } invited you
view-group-joined-you = You joined
view-group-joined-by-link-you = You joined by link
view-group-left-you = You left
view-group-declined-you = You declined the invitation
view-group-removed-you = { $by } removed you
view-group-purged-you = { $by } deleted all your messages
view-group-promoted-you = You are now an admin
view-group-demoted-you = You are no longer an admin
view-group-new-owner-you = You are now the owner
view-group-succeeded-you = You have a new key
view-group-key-retired-you = Your earlier key is no longer used
view-group-undone-removal-you = Your removal is void. You lack what was written without you
view-group-undone-admission-you = Your invitation is void

## The state of a group

view-group-fact-timer = Messages in this group disappear { $time } after they are read
view-group-fact-history = People who join later get the messages of the last 30 days
view-group-closed = This group has ended
view-group-continued = This group goes on in a new chat.
view-action-open-successor = Open it
view-group-owner-gone = The owner’s key was lost, so the admins cannot be changed. An admin can carry the group on in a new one.
view-group-storage-full = This group has reached its storage limit of { $limit }, so new messages are not accepted. Delete some, or raise the limit in the settings.
view-group-storage-total = Your groups have reached their storage limit of { $limit }, so new messages are not accepted. Delete some, or raise the limit in the settings.
view-group-erase-owned = You own these groups, which would be left without an owner: { $title }. Hand them over or end them first.
view-group-request-via = { $name } is in your group “{ $title }”.
view-group-files-full = Downloaded files have reached the storage limit of { $limit }, so files from people who are not your contacts wait until you download them.
view-member-request-refused = { $name } takes no contact requests through groups.
view-member-request-old = { $name } last used an older torTalk, which gets your request only when you are on the same network.
view-member-request-no-group = You share no group with { $name } now, so your request cannot go through one.
view-member-request-advice = Ask for their invite, or give them yours.

## Pins

view-group-pinned-by = Pinned by { $name }
view-group-pinned-by-you = Pinned by you
view-group-pin = Pin for everyone
view-group-unpin = Unpin
view-group-pins-full = Three messages are pinned. Unpin one first
view-group-pins-missing = Three messages are pinned, and you do not have all of them. Ask the admin who pinned them to unpin one

## The menus of a group and of its members

view-group-admitted-by = Admitted by { $name }
view-group-admitted-by-you = Admitted by you
view-group-offer-message = Message
view-group-offer-message-hint = Sends a contact request
view-group-offer-promote = Make admin
view-group-offer-demote = Dismiss as admin
view-group-offer-approve = Admit
view-group-offer-reject = Decline
view-group-offer-handover = Make owner…
view-group-handover-title = Make { $name } the owner?
view-group-handover-text = { $name } will choose the admins, and you become an ordinary member. Only { $name } can give the group back.
view-group-handover-button = Make owner
view-group-offer-block = Block…
view-group-block-title = Block { $name }?
view-group-block-text = Their new messages are hidden in all your groups, and they cannot write to you. They can still read what you write here.
view-group-block-button = Block
view-group-offer-remove = Remove from group…
view-group-remove-title = Remove { $name }?
view-group-remove-text = They get no further messages, and keep those that they have. Only an admin can let them back in.
view-group-remove-button = Remove
view-group-offer-purge = Remove as spammer…
view-group-purge-title = Remove { $name } as a spammer?
view-group-purge-text = All their messages are deleted for every member, and the link that they used stops working. This cannot be undone.
view-group-purge-button = Remove and delete
view-group-leave-title = Leave “{ $title }”?
view-group-leave-text = You keep the messages, and get no new ones. Only an admin can let you back in.
view-group-leave-button = Leave
view-group-successor-title = Choose a new owner
view-group-successor-text = “{ $title }” needs an owner before you can leave.
view-group-successor-button = Hand over and leave
view-group-offer-close = End group…
view-group-close-title = End “{ $title }” for everybody?
view-group-close-text = Nobody can write or join any more. Everybody keeps the messages. This cannot be undone.
view-group-close-button = End group
view-group-offer-continue = Carry on without the owner…
view-group-continue-title = Carry “{ $title }” on in a new group?
view-group-continue-text = You become the owner of a new group with the same settings, admins and members. Earlier messages stay in this chat, which points to the new one. The present owner is invited only under a new key.
view-group-continue-button = Carry on
view-group-delete-member = Its messages are erased only for you. You stay a member, and the chat returns with the next message.
view-group-delete-invited = The invitation stays open until you decline it.
view-group-delete-ended = Its messages are erased only for you.
view-group-delete-and-leave = Leave and delete

## The screens of groups

view-group-edit = Edit
view-group-description = Description
view-group-timer = Disappearing messages
view-group-link-row = Group link
view-group-link-until = Until { $title }
view-group-link-title = Link to { $title }
view-group-link-approve = Approve new members
view-group-link-revoke = Revoke link
view-group-link-copy = Copy link
view-group-history = History for newcomers
view-group-history-hint = People who join get what was written in the last 30 days while this was on, except disappearing messages.
view-group-show-all = Show all
view-group-view-contact = View contact
view-group-asks = { $name } asks to join
view-group-ask-count = { $count ->
    [one] 1 request to join
   *[other] { $count } requests to join
}
view-group-review = Review
view-group-join-title = Join “{ $title }”?
view-group-new-hint = Up to 200 people

## The user's invite, and the cards of links

view-invite-anywhere = Works nearby and far away
view-invite-far = Works over the internet
view-invite-near-tor = Works nearby, and far away until { $date }
view-invite-tor = Works through Tor until { $date }
view-invite-near-onion = Works nearby, and far away through Tor
view-invite-onion = Works only through Tor
view-invite-near-starting = Works nearby · starting Tor
view-invite-starting = Does not work yet · starting Tor
view-invite-near-plain = Works nearby, and for people who add your relay
view-invite-plain = Works only for people who add your relay
view-invite-near = Works only nearby
view-invite-local = Works only on your relay's network
view-invite-near-no-relay = Works nearby · your relay is not connected
view-invite-no-relay = Does not work now · your relay is not connected
view-invite-nowhere = Nobody can reach you with it now
view-card-invite = Invite
view-card-invite-of = Invite of { $name }
view-card-own = Your invite
view-card-name = { $name }
view-card-unknown = Somebody new
view-card-group = Group link · until { $date }
view-card-group-expired = Group link · expired
view-card-group-of = Link to { $name }
view-card-add = Add contact
view-card-view = View group
view-card-open = Open chat

## Linked devices

view-device-main = Main device
view-device-named = { $name }
view-device-page = Phone or browser
view-device-computer = Computer
view-device-main-only = Only your main device can do this.
view-device-unlinked = This device is not linked. You can read what it has, and erase it.
view-device-wrong-digits = These are not the digits that the new device shows.
view-device-bad-code = This is not a complete linking code. Choose “Link a device” on your main device, and scan or copy it again.
view-device-no-tor = Your main device has Safety on, but this page cannot use Tor. Relays will see this device's address.
view-device-page-cannot-link = A browser can erase this page, so it cannot be the main device for others. Move your profile to a computer first.
view-device-full = You have linked { $count } devices, which is the limit. Unlink or replace one.
view-device-expired = The main device has not linked this one. Its code may have expired: start again with a new one.
view-device-no-relay = You have no relay, so your devices exchange messages only on the same network.
view-device-hidden = The new device cannot find this one until you set “Who can see me nearby” to “Everybody”.
view-device-needs-update = Another of your devices has sent something that this version cannot read. Update torTalk here.
view-device-statement-dropped = Your card has no room left for your oldest key change. Contacts who still have that key must add you again.
view-device-contact-waits = { $name } has an older torTalk. Messages between you pass through your main device, and wait while it is off.
view-device-members-wait = Messages to and from { $count } of the members pass through your main device, and wait while it is off.
view-device-commands-wait = Changes that wait for your main device: { $count }
view-device-refused = Your main device could not make a change: { $reason }
view-delivery-waits-for-main = Waits for your main device
view-delivery-with-main = With your main device
view-group-sent-from-device = Sent
view-device-linked-by = { $name } has linked a device, which can read this chat.
view-device-unlinked-by = { $name } has unlinked a device.
