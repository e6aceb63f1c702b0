//! Sharing the room for open invitations among those who invite.

use std::collections::BTreeMap;

use tortalk_model::IdentityKey;
use tortalk_model::limits::groups::INVITATIONS_MAX;

use crate::groups::Shared;
use crate::host::Context;
use crate::{Group, GroupId, Groups, Host, Standing};

/// The party whose share an invitation uses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Share {
    Contact(IdentityKey),
    /// New identities cost nothing, so this one counts only against others of its kind.
    Other(Option<IdentityKey>),
}

impl Groups {
    /// Returns true if the invitation to a group can be stored. If the list is full, it takes the
    /// place of one from the inviter who has the most.
    // req: GRP-19
    pub(super) fn make_room_for(&mut self, host: &mut dyn Host, id: &GroupId) -> bool {
        if self.count(Standing::Invited) < INVITATIONS_MAX {
            return true;
        }
        let share_of = |group: &Group| match group.inviter() {
            Some(one) if host.contact(&one).is_some() => Share::Contact(one),
            inviter => Share::Other(inviter.filter(|one| self.is_fellow(one))),
        };
        let mut shares = BTreeMap::<_, Vec<_>>::new();
        for group in self.iter().filter(|group| group.is_only_an_invitation(&self.shared)) {
            shares.entry(share_of(group)).or_default().push(group.id);
        }
        let Some(own) = self.all.get(id).map(share_of) else { return false };
        let count = shares.get(&own).map_or(0, Vec::len);
        let rank = |share: &Share| matches!(share, Share::Other(_));
        let largest = shares.iter().max_by_key(|(share, ids)| (rank(share), ids.len()));
        let evicted =
            largest.filter(|(share, ids)| (rank(share), ids.len()) > (rank(&own), count + 1));
        let Some(group) = evicted.and_then(|(_, ids)| self.all.get_mut(ids.last()?)) else {
            return false;
        };
        group.discard(&mut self.shared.context(host));
        true
    }
}

impl Group {
    /// Drops an invitation from somebody whom the user has blocked.
    pub(super) fn drop_if_invited_by(&mut self, cx: &mut Context<'_>, blocked: &IdentityKey) {
        if self.is_kept && self.is_only_an_invitation(cx.shared) && self.inviter() == Some(*blocked)
        {
            self.discard(cx);
        }
    }

    /// Returns true if the user is invited, and has no earlier messages here.
    fn is_only_an_invitation(&self, shared: &Shared) -> bool {
        let mut own = shared.former.iter().chain([&self.me]);
        self.standing() == Standing::Invited
            && !own.any(|key| self.attendance(*key).any(|joins| joins))
    }
}
