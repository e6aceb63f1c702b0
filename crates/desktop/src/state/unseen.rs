//! Notifications for messages that arrive in the open conversation, but out of view.
//!
//! Only the view knows where a message lands, and it marks what it shows as read. So a message that
//! is still unread after the first frame that could have shown it is out of view.

use tortalk_node::control::protocol::{ContentKind, MessageLine};

use super::{Effect, LoadState, PersonId, State};

/// The messages that arrived while the user was looking at their conversation.
#[derive(Debug, Default)]
pub(super) struct Arrivals {
    /// The conversations and ids of those that no frame has had the chance to show.
    pub(super) pending: Vec<(PersonId, String)>,
    /// The last message of the open conversation that was notified.
    pub(super) notified: Option<(PersonId, String)>,
}

impl State {
    /// Notifies of new messages that the last frame has left unread, and withdraws the notification
    /// once its message is read. Call it after that frame's actions are applied.
    pub fn notify_of_unseen(&mut self) -> Vec<Effect> {
        let mut effects = Vec::new();
        for (who, id) in std::mem::take(&mut self.arrivals.pending) {
            let is_loading = self
                .threads
                .get(&who)
                .is_some_and(|thread| [thread.since, thread.newer].contains(&LoadState::Loading));
            if is_loading {
                self.arrivals.pending.push((who, id));
            } else if let Some(message) = self.loaded_text(&who, &id)
                && message.read == Some(false)
            {
                effects.push(Effect::Notify {
                    who: who.clone(),
                    name: self.name_of(&who).to_owned(),
                    text: message.text.clone().unwrap_or_default(),
                    message_id: id.clone(),
                });
                self.arrivals.notified = Some((who, id));
            }
        }
        let is_read = self.arrivals.notified.as_ref().is_some_and(|(who, id)| {
            self.loaded_text(who, id).is_some_and(|message| message.read == Some(true))
        });
        if let Some((who, message_id)) = self.arrivals.notified.take_if(|_| is_read) {
            effects.push(Effect::ReviseNotification { who, message_id, text: None });
        }
        effects
    }

    /// Finds a message in the loaded range, or else as the newest of its conversation.
    fn loaded_text(&self, who: &PersonId, id: &str) -> Option<&MessageLine> {
        let newest = || self.people.get(who)?.chat.last.as_deref();
        let item = self.threads.get(who).and_then(|thread| thread.find(id)).or_else(newest)?;
        (item.message.message_id == id && item.kind != ContentKind::Deleted)
            .then_some(&item.message)
    }
}
