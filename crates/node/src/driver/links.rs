//! The links known to the state machine, and their command channels.

use std::collections::BTreeMap;

use tortalk_mesh::{LinkAction, LinkId};
use tortalk_net::links::{LinkCommand, LinkCommandSender};
use tortalk_wire::Frame;

/// Every link between its `LinkUp` and its `LinkDown`.
#[derive(Debug, Default)]
pub(super) struct LinkTable(BTreeMap<LinkId, LinkCommandSender>);

impl LinkTable {
    pub(super) fn insert(&mut self, link: LinkId, orders: LinkCommandSender) {
        self.0.insert(link, orders);
    }

    pub(super) fn remove(&mut self, link: LinkId) {
        self.0.remove(&link);
    }

    /// Forwards actions to the links. A link's frames are batched into one command, so that the
    /// peer receives them together and stores the result in one commit.
    pub(super) fn apply(&self, actions: Vec<LinkAction>) {
        let mut together = BTreeMap::<LinkId, Vec<Frame>>::new();
        for action in actions {
            let (link, order) = match action {
                LinkAction::Send(link, frame) => {
                    together.entry(link).or_default().push(frame);
                    continue;
                }
                LinkAction::Admit(link) => (link, LinkCommand::Admit),
                LinkAction::Close(link, reason) => (link, LinkCommand::Close(reason)),
                LinkAction::Drop(link) => (link, LinkCommand::Drop),
            };
            if let Some(frames) = together.remove(&link) {
                self.order(link, LinkCommand::Send(frames));
            }
            self.order(link, order);
        }
        for (link, frames) in together {
            self.order(link, LinkCommand::Send(frames));
        }
    }

    fn order(&self, link: LinkId, order: LinkCommand) {
        if let Some(orders) = self.0.get(&link) {
            // The link may have just closed. Its LinkDown follows.
            let _ended = orders.send(order);
        }
    }
}
