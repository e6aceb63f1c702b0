//! What somebody has on paper for the day on which their device is lost or stolen.

use super::{About, Dialog, Machine, Order, Secret, State};

/// What is known of it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Recovery {
    /// Something is being done with it.
    pub busy: bool,
    /// The new sheet, until the user confirms or cancels it.
    pub sheet: Option<Sheet>,
}

/// A sheet that is shown once.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sheet {
    /// The recovery code.
    pub code: Secret,
    /// Whose it is: `mesh:…`
    pub address: String,
}

/// What can be done about it; the profile's node is closed meanwhile.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Recover {
    /// Make a recovery code.
    Make,
    /// Somebody else has the key: go on with another one.
    Stolen {
        /// The code of this profile.
        code: Secret,
        /// What contacts with an older torTalk read.
        greeting: String,
    },
    /// Another device is lost: let its contacts recognise this profile.
    Lost {
        /// The address on its sheet.
        address: String,
        /// The code on its sheet.
        code: Secret,
    },
}

impl State {
    pub(super) fn recover(&mut self, what: Recover) -> Vec<Order> {
        self.drop_notice(&About::Page);
        self.recovery.busy = true;
        self.after_saving_notes(Order::Recover(what))
    }

    pub(super) fn show_sheet(&mut self, sheet: Sheet) {
        self.drop_notice(&About::Dialog);
        self.recovery.sheet = Some(sheet);
        self.dialog = Some(Dialog::Sheet);
    }

    /// Closes the sheet and commits or discards its operation.
    pub(super) fn settle_sheet(&mut self, confirmed: bool) -> Vec<Order> {
        self.drop_notice(&About::Dialog);
        (self.recovery.sheet, self.dialog) = (None, None);
        let mut orders = self.after_saving_notes(Order::SettleSheet { confirmed });
        orders.push(Order::Machine(Machine::DiscardSheet));
        orders
    }
}
