//! The delivery table: what users expect of each kind of chat, on each route, in each situation.

use core::fmt;

use crate::{Outcome, TraceRetention, Violation};

/// The kind of chat.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Chat {
    /// Two contacts.
    Private,
    /// Three to five people, who are contacts only of the owner.
    Group,
}

/// The only way between the users.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Route {
    /// A local network.
    Lan,
    /// Relays.
    Relay,
    /// Onion services.
    Tor,
    /// A contact of all, who visits them in turn.
    Friends,
    /// A stranger who carries for everyone, and visits them in turn.
    Strangers,
    /// A stick that they pass on.
    Stick,
    /// Relays, which one user reaches only through a stranger who shares their internet.
    Uplink,
    /// A stick with the pools of two strangers, each in one neighbourhood.
    Courier,
}

/// The event that occurs while the users write.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Situation {
    /// They add each other, or create the group and invite one more.
    FirstContact,
    /// Nothing, until they lose the route and follow the chat's advice.
    Established,
    /// One restores a backup.
    Restore,
    /// One reports their key stolen.
    KeyChange,
    /// One blocks or removes another.
    Block,
    /// The relay that they have used disappears.
    RelayLoss,
    /// One has a wrong clock.
    WrongClock,
    /// One writes and reads on a linked device, and their main device stays off.
    Linked,
}

/// A cell of the table. Its name has the form `group/stick/restore`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Cell {
    /// The kind of chat.
    pub chat: Chat,
    /// The route.
    pub route: Route,
    /// The situation.
    pub situation: Situation,
}

/// The conditions of a run. Any eight consecutive seeds have all combinations.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Variation {
    /// A round trip takes 300 ms.
    pub(crate) is_slow: bool,
    /// No more people are online at once than the route needs.
    pub(crate) is_apart: bool,
    /// A program runs for one command, or for the time that one hop may take.
    pub(crate) is_brief: bool,
}

impl Route {
    /// All routes.
    pub const ALL: [Self; 8] = [
        Self::Lan,
        Self::Relay,
        Self::Tor,
        Self::Friends,
        Self::Strangers,
        Self::Stick,
        Self::Uplink,
        Self::Courier,
    ];

    pub(crate) const fn has_relays(self) -> bool {
        matches!(self, Self::Relay | Self::Uplink)
    }

    /// Returns its part of a cell's name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lan => "lan",
            Self::Relay => "relay",
            Self::Tor => "tor",
            Self::Friends => "friends",
            Self::Strangers => "strangers",
            Self::Stick => "stick",
            Self::Uplink => "uplink",
            Self::Courier => "courier",
        }
    }
}

impl Situation {
    /// All situations.
    pub const ALL: [Self; 8] = [
        Self::FirstContact,
        Self::Established,
        Self::Restore,
        Self::KeyChange,
        Self::Block,
        Self::RelayLoss,
        Self::WrongClock,
        Self::Linked,
    ];

    /// Returns its part of a cell's name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::FirstContact => "first-contact",
            Self::Established => "established",
            Self::Restore => "restore",
            Self::KeyChange => "key-change",
            Self::Block => "block",
            Self::RelayLoss => "relay-loss",
            Self::WrongClock => "wrong-clock",
            Self::Linked => "linked",
        }
    }
}

impl Chat {
    /// Returns its part of a cell's name.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Private => "private",
            Self::Group => "group",
        }
    }
}

impl Cell {
    /// Returns the cells whose name contains `text`, row by row.
    pub fn matching(text: &str) -> Vec<Self> {
        let rows =
            [Chat::Private, Chat::Group].into_iter().flat_map(|chat| Route::ALL.map(|r| (chat, r)));
        rows.flat_map(|(chat, route)| {
            Situation::ALL.map(|situation| Self { chat, route, situation })
        })
        .filter(|cell| cell.is_promised() && cell.to_string().contains(text))
        .collect()
    }

    /// Without a relay, members who are not contacts reach a linked device only through its main
    /// one, and the chat says so.
    fn is_promised(self) -> bool {
        (self.chat, self.situation) != (Chat::Group, Situation::Linked)
            || self.route == Route::Relay
    }

    /// Runs the cell, and returns the first failure of each expectation.
    pub fn run(self, seed: u64, keep: TraceRetention) -> (Outcome, Vec<Violation>) {
        crate::world::delivery::run(self, seed, keep)
    }
}

impl fmt::Display for Cell {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}/{}", self.chat.name(), self.route.name(), self.situation.name())
    }
}

impl Variation {
    pub(crate) const fn of(seed: u64) -> Self {
        Self { is_slow: seed & 1 != 0, is_apart: seed & 2 != 0, is_brief: seed & 4 != 0 }
    }
}
