//! The observer's chat list, drafts and mutes.

use std::collections::BTreeMap;

use tortalk_api::protocol::{ChatId, ChatSummary, Draft, Request};

use super::check;
use crate::rng::SimRng;
use crate::violation::CheckResult;

#[derive(Default)]
pub(super) struct Chats {
    list: Vec<ChatSummary>,
    /// The drafts and mutes that the user has set.
    expected: BTreeMap<ChatId, (Option<String>, Option<bool>)>,
}

impl Chats {
    /// Takes a fresh list, which may differ from the last only if it `is_due`.
    pub(super) fn replace(&mut self, fresh: Vec<ChatSummary>, is_due: bool) -> CheckResult {
        check(
            is_due || self.list.is_empty() || self.list == fresh,
            "the list is outdated",
            (&self.list, &fresh),
        )?;
        // Two chats become one if a successor was added before their proof arrived.
        let has_shrunk = self.list.iter().any(|held| fresh.iter().all(|one| one.id != held.id));
        self.expected.retain(|id, _| fresh.iter().any(|one| one.id == Some(*id)));
        for chat in &fresh {
            let Some((draft, muted)) = chat.id.and_then(|id| self.expected.get_mut(&id)) else {
                continue;
            };
            muted.take_if(|muted| has_shrunk && !*muted);
            let text = chat.draft.as_ref().map_or("", |draft| &draft.text);
            let is_kept = draft.as_ref().is_none_or(|draft| text.starts_with(draft))
                && muted.is_none_or(|muted| muted == chat.muted);
            check(is_kept, "a draft or a mute is lost", (draft, muted, chat))?;
        }
        self.list = fresh;
        Ok(())
    }

    /// Returns a random change of a draft or a mute, and expects its effect from now on.
    pub(super) fn change(&mut self, dice: &mut SimRng) -> Option<Request> {
        let chat = dice.pick(&self.list);
        let (who, (draft, muted)) =
            (chat.id?.to_string(), self.expected.entry(chat.id?).or_default());
        Some(if dice.chance(500) {
            Request::SetMuted { who, yes: *muted.insert(!chat.muted) }
        } else {
            let text = draft.insert(format!("draft {}", dice.next())).clone();
            Request::SetDraft { who, draft: Draft::new(text, None) }
        })
    }

    pub(super) fn on_request(&mut self, request: &Request) {
        if let Request::DeleteConversation { who } = request {
            let deleted = self.list.iter().find(|chat| chat.identity == *who);
            self.expected.retain(|id, _| deleted.is_none_or(|chat| chat.id != Some(*id)));
        }
    }
}
