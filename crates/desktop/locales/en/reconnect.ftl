# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Reconnect
people-add-reconnect-text = Use this if your messages no longer reach each other. If needed, it sends a new contact request with this invite.
people-add-reconnect-pending = Your request has not been accepted yet. Reconnect saves this invite. To be sure that it also sends a new request, write a message.
people-add-reconnected = The invite was saved. If needed, torTalk uses it to reach them.

doctor-contact-key-disowned =
    { $name }’s key was reported stolen, and no new key is proved to be theirs.
    Ask them in person or by phone before you accept a request in their name.
doctor-contact-unproved =
    Someone claims to be { $name } with a new key, without proof.
    Ask them in person or by phone, and remove the old contact if it is true.
doctor-contact-not-accepted =
    { $name } is online but does not have you as a contact.
    Ask them to add you again.
doctor-contact-no-relay =
    No relay of { $name } can be used. Their contact page shows why.
    If it is gone for good, exchange fresh invites under “Add contact”.
doctor-contact-no-onion =
    { $name } cannot be reached through Tor: you do not have their onion address, and they have no usable relay.
    Ask them to update torTalk, then connect once on a network that you both trust. Or ask them to add a relay and send you a new invite.
doctor-contact-unconfirmed =
    { $name } has not confirmed your new key yet and may still write to the old one.
    If they have been online, exchange fresh invites under “Add contact”. With Safety on, that needs a relay or a network that you both trust.
doctor-contact-no-key =
    No current key of { $name } is known, so messages are waiting.
    Check this computer's clock first. If they have been online, exchange fresh invites under “Add contact”.
doctor-contact-unanswered =
    { $name } has not answered for more than a day.
    If they have been online, exchange fresh invites under “Add contact”.
