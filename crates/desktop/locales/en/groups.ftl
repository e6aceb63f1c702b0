# The "New" dialog, and the screens of groups.

side-new = New
side-new-search = Search contacts, or paste an invite
side-new-contact-hint = Share your invite, or enter theirs
side-new-contacts = Contacts
group-on = On
group-invite = Invite
group-edit-title = Edit group
group-chip-remove = Deselect { $name }
group-link-create = Create link
group-join-seen = Members will see your name and your relays.
group-join-address = If one runs a relay, it can see your IP address.
group-mentioned = mentions you
group-preview-author = { $name }:
group-delete-everyone-means = “Delete for everyone” leaves a marker here, and asks each member's torTalk to do the same. It cannot be undone.

group-member-requests = Contact requests from group members
group-member-requests-means = Members of your groups can send you contact requests.
group-storage = Storage limit for one group, in MiB
group-storage-total = Storage limit for all groups, in MiB
group-storage-means = At the limit, new messages are not accepted.
