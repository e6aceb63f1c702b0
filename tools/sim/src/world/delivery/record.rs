//! The users' actions, and how far each could have travelled by now.
//!
//! An item takes every hop that is open. Only three things hold it up, and each is an item too: a
//! sender needs the reader's current key and address, content waits until the sender has heard that
//! the reader has accepted, and a reader who has lost a message has to ask for it.

use core::mem::discriminant;
use std::collections::{BTreeMap, BTreeSet};

use super::OWNER;
use crate::delivery::Chat;

pub(super) type Users = BTreeSet<usize>;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ItemId(usize);

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Kind {
    /// The author's current key and address.
    Address,
    /// An answer that a program gives by itself.
    Answer,
    ContactRequest,
    JoinRequest,
    Invitation(Users),
    /// Of a contact request or an invitation.
    Acceptance,
    Removal(usize),
    /// A text, or the caption of a file.
    Message(String),
    /// The offer with this id, which shows as a missed call.
    Call(String),
    Edit(String),
    Deletion(String),
    /// An earlier message that the inviter gives to a newcomer.
    History(String),
    Change(Change),
    /// A contact request to a fellow member.
    PrivateRequest,
}

/// An organiser's change to a group.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Change {
    Description(String),
    /// A message, and whether it is pinned.
    Pin(String, bool),
    History(bool),
    Purge(usize),
    Admin(usize),
    /// The owner has handed over to this user, and left.
    Owner(usize),
    Closed,
    Continued,
}

#[derive(Clone)]
pub(super) struct Item {
    pub(super) kind: Kind,
    pub(super) author: usize,
    /// The users whom it must reach.
    pub(super) readers: Users,
    /// The users whom it must not reach.
    pub(super) outsiders: Users,
    /// True if its author saw that newcomers get the history.
    pub(super) is_shared: bool,
    /// The newcomers who get it for that reason. Its author does not count them.
    pub(super) late_readers: Users,
    /// The users who have it, or could have it.
    pub(super) holders: Users,
    /// The users who have ever seen it.
    pub(super) witnesses: Users,
    /// The item that its author needs first.
    pub(super) cause: Option<ItemId>,
    /// The address of its author that comes with it.
    address: ItemId,
}

/// The hops that are open for one step.
#[derive(Default)]
pub(super) struct Hops {
    /// The pairs who can connect, in both orders.
    pub(super) direct: Vec<(usize, usize)>,
    /// The users who reach the relay, the carrier or the stick.
    pub(super) at_store: Vec<usize>,
}

#[derive(Clone)]
pub(super) struct Record {
    chat: Chat,
    items: Vec<Item>,
    /// Each user's current address.
    addresses: Vec<ItemId>,
    /// The users who are in the chat, or invited to it.
    pub(super) members: Users,
    /// The acceptance that content for a user waits for. `None` until they accept.
    pub(super) acceptances: BTreeMap<usize, Option<ItemId>>,
    /// The request after which a lost item is sent to its reader again.
    resends: BTreeMap<(ItemId, usize), ItemId>,
    /// The items at the relay, with the carrier or on the stick, with their readers.
    stored: BTreeSet<(ItemId, usize)>,
    /// The users whose chat says that their messages wait, and why.
    pub(super) told: Users,
    /// The pairs in which the first has the invite of the second.
    invites: BTreeSet<(usize, usize)>,
}

impl Kind {
    /// Returns true if a reader can see whether it has arrived.
    pub(super) const fn is_visible(&self) -> bool {
        !matches!(self, Self::Address | Self::Answer)
    }

    pub(super) const fn is_content(&self) -> bool {
        matches!(self, Self::Message(_) | Self::Edit(_) | Self::Deletion(_))
    }
}

impl Record {
    pub(super) fn new(people: usize, chat: Chat) -> Self {
        let mut record = Self {
            chat,
            items: Vec::new(),
            addresses: (0..people).map(ItemId).collect(),
            members: Users::from([OWNER]),
            acceptances: BTreeMap::new(),
            resends: BTreeMap::new(),
            stored: BTreeSet::new(),
            told: Users::new(),
            invites: BTreeSet::new(),
        };
        for user in 0..people {
            record.add(Kind::Address, user, 0..people);
        }
        record
    }

    pub(super) fn add(
        &mut self,
        kind: Kind,
        author: usize,
        readers: impl IntoIterator<Item = usize>,
    ) -> ItemId {
        self.items.push(Item {
            kind,
            author,
            readers: readers.into_iter().filter(|reader| *reader != author).collect(),
            outsiders: Users::new(),
            is_shared: false,
            late_readers: Users::new(),
            holders: Users::from([author]),
            witnesses: Users::new(),
            cause: None,
            address: self.addresses[author],
        });
        ItemId(self.items.len() - 1)
    }

    /// Adds the answer that a program gives once it has `cause`.
    pub(super) fn add_answer(&mut self, author: usize, cause: ItemId) -> ItemId {
        let id = self.add(Kind::Answer, author, self.members.clone());
        self.item_mut(id).cause = Some(cause);
        id
    }

    /// Adds a change, which replaces an earlier one of its kind.
    pub(super) fn add_change(&mut self, author: usize, change: Change) {
        for item in &mut self.items {
            if matches!(&item.kind, Kind::Change(old) if discriminant(old) == discriminant(&change))
            {
                item.readers.clear();
            }
        }
        self.add(Kind::Change(change), author, self.members.clone());
    }

    /// Returns the changes that are in force, oldest first.
    pub(super) fn changes(&self) -> impl Iterator<Item = &Change> {
        self.items.iter().filter_map(|item| match &item.kind {
            Kind::Change(change) if !item.readers.is_empty() => Some(change),
            _ => None,
        })
    }

    pub(super) fn item(&self, id: ItemId) -> &Item {
        &self.items[id.0]
    }

    pub(super) fn item_mut(&mut self, id: ItemId) -> &mut Item {
        &mut self.items[id.0]
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = ItemId> + use<> {
        (0..self.items.len()).map(ItemId)
    }

    pub(super) fn items_mut(&mut self) -> impl Iterator<Item = &mut Item> {
        self.items.iter_mut()
    }

    pub(super) fn find(&self, kind: &Kind) -> Option<ItemId> {
        self.ids().find(|id| self.item(*id).kind == *kind)
    }

    pub(super) fn describe(&self, id: ItemId) -> String {
        format!("{:?} of n{}", self.item(id).kind, self.item(id).author)
    }

    /// Returns the visible items that have not reached a reader, with that reader.
    pub(super) fn pending(&self) -> impl Iterator<Item = (ItemId, usize)> {
        let visible = self.ids().filter(|id| self.item(*id).kind.is_visible());
        visible.flat_map(|id| {
            let Item { readers, holders, .. } = self.item(id);
            readers.difference(holders).map(move |reader| (id, *reader))
        })
    }

    pub(super) fn give_invite(&mut self, of: usize, to: usize) {
        self.invites.insert((to, of));
    }

    /// Records that two users have become contacts before the story begins.
    pub(super) fn introduce(&mut self, a: usize, b: usize) {
        for (of, to) in [(a, b), (b, a)] {
            self.give_invite(of, to);
            self.arrive(self.addresses[of], to);
        }
    }

    /// Gives a user a new key or address. What is on its way to the old one is lost.
    pub(super) fn renew_address(&mut self, user: usize) -> ItemId {
        self.addresses[user] = ItemId(self.items.len());
        let items = &self.items;
        self.stored.retain(|(id, to)| *to != user || items[id.0].kind == Kind::Address);
        self.add(Kind::Address, user, 0..self.addresses.len())
    }

    /// Records that a user cannot rely on the addresses that they had.
    pub(super) fn forget_addresses(&mut self, user: usize) {
        for (_, id) in self.addresses.iter().enumerate().filter(|(of, _)| *of != user) {
            self.items[id.0].holders.remove(&user);
        }
    }

    /// Records that a user has put back a backup which has only the items in `kept`.
    pub(super) fn restore(&mut self, user: usize, kept: &BTreeSet<ItemId>) {
        self.renew_address(user);
        self.forget_addresses(user);
        let request = self.add(Kind::Answer, user, self.members.clone());
        for id in self.ids().filter(|id| !kept.contains(id)) {
            let item = &mut self.items[id.0];
            if item.kind.is_content() && item.holders.remove(&user) {
                self.resends.insert((id, user), request);
                if item.author == user {
                    // Its only copy may be gone.
                    item.readers.retain(|reader| item.holders.contains(reader));
                }
            }
        }
    }

    /// Empties the relay, the carrier or the stick of what `is_lost` selects by its author.
    pub(super) fn lose_stored(&mut self, is_lost: impl Fn(usize) -> bool) {
        let items = &self.items;
        self.stored.retain(|(id, _)| !is_lost(items[id.0].author));
    }

    /// Returns true if `user` has heard that `other` is invited.
    pub(super) fn knows_invitation(&self, user: usize, other: usize) -> bool {
        let names =
            |item: &Item| matches!(&item.kind, Kind::Invitation(all) if all.contains(&other));
        self.chat == Chat::Private
            || other == OWNER
            || self.items.iter().any(|item| names(item) && item.holders.contains(&user))
    }

    /// Gives an item to a user. Returns true if they lacked it.
    pub(super) fn arrive(&mut self, id: ItemId, user: usize) -> bool {
        let Item { kind, address, .. } = self.item(id);
        if matches!(kind, Kind::Acceptance | Kind::ContactRequest | Kind::JoinRequest) {
            let address = *address;
            self.item_mut(address).holders.insert(user);
        }
        self.item_mut(id).holders.insert(user)
    }

    /// Moves each visible item by one hop, and the others as far as they get. A relay or a carrier
    /// that both ends reach is no hop of its own. Returns true if anything has moved.
    pub(super) fn advance(&mut self, hops: &Hops) -> bool {
        let mut has_moved = false;
        while self.hop(hops, |kind| !kind.is_visible()) {
            has_moved = true;
        }
        self.hop(hops, Kind::is_visible) || has_moved
    }

    fn hop(&mut self, hops: &Hops, is_selected: fn(&Kind) -> bool) -> bool {
        let (stored_before, mut arrivals) = (self.stored.len(), Vec::new());
        for id in self.ids() {
            if !is_selected(&self.item(id).kind) {
                continue;
            }
            for to in self.item(id).readers.clone() {
                let mut senders = hops.at_store.iter();
                if senders.any(|from| self.stores(id, *from) && self.can_send(id, *from, to)) {
                    self.stored.insert((id, to));
                }
                let is_fetched = hops.at_store.contains(&to) && self.stored.contains(&(id, to));
                let mut neighbours = hops.direct.iter().filter(|(_, other)| *other == to);
                if is_fetched || neighbours.any(|(from, _)| self.can_hand_over(id, *from, to)) {
                    arrivals.push((id, to));
                }
            }
        }
        arrivals.retain(|(id, to)| self.arrive(*id, *to));
        !arrivals.is_empty() || self.stored.len() > stored_before
    }

    /// Returns true if this user leaves the item for absent readers. That is its author, and for an
    /// acceptance also the inviter, who alone knows everybody's address.
    fn stores(&self, id: ItemId, user: usize) -> bool {
        let item = self.item(id);
        item.author == user || item.kind == Kind::Acceptance && user == OWNER
    }

    fn can_hand_over(&self, id: ItemId, from: usize, to: usize) -> bool {
        let item = self.item(id);
        // A new key has joined once it has heard of its admission.
        let is_given = |one: &Option<ItemId>| one.is_some_and(|id| self.has_cause(id));
        let has_joined =
            |user| self.members.contains(&user) && self.acceptances.get(&user).is_none_or(is_given);
        let is_greeting = item.kind == Kind::Acceptance
            && item.author == from
            && has_joined(to)
            && self.knows_invitation(from, to)
            && self.knows_invitation(to, from);
        is_greeting || (item.author == from || has_joined(from)) && self.can_send(id, from, to)
    }

    fn has_cause(&self, id: ItemId) -> bool {
        let Item { cause, author, .. } = self.item(id);
        cause.is_none_or(|cause| self.item(cause).holders.contains(author))
    }

    fn can_send(&self, id: ItemId, from: usize, to: usize) -> bool {
        let (item, holds) = (self.item(id), |id| self.item(id).holders.contains(&from));
        let has_address = holds(self.addresses[to]);
        let is_accepted = self.acceptances.get(&to).is_none_or(|one| one.is_some_and(holds));
        let is_ready = match &item.kind {
            // Anyone with the invite can pick up the key.
            Kind::Address if self.invites.contains(&(to, item.author)) => item.author == from,
            Kind::Address => has_address && is_accepted && self.members.contains(&to),
            Kind::Answer | Kind::ContactRequest | Kind::JoinRequest => has_address,
            // A stranger cannot invite anybody.
            Kind::Invitation(invitees) if invitees.contains(&to) => has_address && from == OWNER,
            // Other members have no part in these.
            Kind::History(_) | Kind::PrivateRequest | Kind::Change(Change::Continued) => {
                has_address && is_accepted && from == item.author
            }
            _ => has_address && is_accepted,
        };
        is_ready
            && holds(id)
            && self.has_cause(id)
            && self.resends.get(&(id, to)).is_none_or(|request| holds(*request))
            && !(item.kind.is_visible() && self.told.contains(&from))
    }
}
