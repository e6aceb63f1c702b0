# Contacts whom messages may not reach. The first line is the cause, the second the remedy.

people-add-reconnect = Reconnect
people-add-reconnect-text = Use this if your messages no longer reach each other. If needed, it sends a new contact request with this invite.
people-add-reconnect-pending = Your request has not been accepted yet. Reconnect saves this invite. To be sure that it also sends a new request, write a message.
people-add-reconnected = The invite was saved. If needed, torTalk uses it to reach them.

doctor-contact-key-disowned =
    { view-contact-key-disowned }
    { view-contact-key-disowned-advice }
doctor-contact-unproved =
    { view-contact-unproved }
    { view-contact-unproved-advice }
doctor-contact-not-accepted =
    { view-contact-not-accepted }
    { view-contact-not-accepted-advice }
doctor-contact-no-relay =
    No relay of { $name } can be used. Their contact page shows why.
    If it is gone for good, exchange fresh invites under “Add contact”.
doctor-contact-no-onion =
    { view-contact-no-onion }
    Ask them to update torTalk, then connect once on a network that you both trust. Or ask them to add a relay and send you a new invite.
doctor-contact-unconfirmed =
    { view-contact-unconfirmed }
    If they have been online, exchange fresh invites under “Add contact”. With Safety on, that needs a relay or a network that you both trust.
doctor-contact-no-key =
    { view-contact-no-key }
    Check this computer's clock first. If they have been online, exchange fresh invites under “Add contact”.
doctor-contact-unanswered =
    { view-contact-unanswered }
    If they have been online, exchange fresh invites under “Add contact”.
