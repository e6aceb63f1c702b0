//! A client that keeps every chat on screen, and fetches a view only when it is told to.

use std::rc::Rc;

use tortalk_api::protocol::{ChatId, ChatView, NOTE_TO_SELF, Request};
use tortalk_engine::{ClientId, Engine, EngineInput};
use tortalk_mesh::Read as _;

use super::driver::SimDriver;
use super::outbox::SimResponder;
use super::{Disk, PendingCommand, drain, internal_error};
use crate::rng::SimRng;
use crate::violation::{CheckFailure, CheckResult, Invariant};

/// The chance in a thousand that the user dismisses a notice after a step.
const DISMISSAL_CHANCE: u64 = 20;

pub(crate) struct ViewObserver {
    /// They outlast a restart, so that lost notices are found.
    views: Vec<ChatView>,
    /// The copy of the profile that they came from.
    location: u64,
    /// The wall clock at the last step.
    seen_at: u64,
    /// A source of its own, so that observing does not change the rest of a run.
    dice: SimRng,
}

impl ViewObserver {
    pub(crate) const fn new(dice: SimRng) -> Self {
        Self { views: Vec::new(), location: 0, seen_at: 0, dice }
    }

    /// Checks the views after a step of the engine, and sometimes dismisses a notice.
    pub(super) fn observe(&mut self, engine: &mut Engine<SimDriver>) -> CheckResult {
        if engine.driver().has_crashed {
            return Ok(());
        }
        self.refresh(engine, None)?;
        let stored = self
            .views
            .iter()
            .find_map(|view| view.id.zip(view.notices.iter().find_map(|notice| notice.id)));
        let can_write =
            engine.driver().disk == Disk::Works && engine.driver().crash_point.is_none();
        let Some((chat, notice)) =
            stored.filter(|_| can_write && self.dice.chance(DISMISSAL_CHANCE))
        else {
            return Ok(());
        };
        let request = Box::new(Request::DismissNotice { who: chat.to_string(), notice });
        let responder = SimResponder { asked: PendingCommand::Other, outbox: Rc::default() };
        engine.driver_mut().inbox.push_back(EngineInput::Request(
            ClientId::new(1),
            request,
            responder,
        ));
        drain(engine)?;
        self.refresh(engine, Some(chat))?;
        let view = fetch(engine, &chat.to_string())?;
        check(
            view.notices.iter().all(|one| one.id != Some(notice)),
            "a dismissed notice stays",
            [&view],
        )
    }

    fn refresh(
        &mut self,
        engine: &mut Engine<SimDriver>,
        dismissed: Option<ChatId>,
    ) -> CheckResult {
        let driver = engine.driver_mut();
        if core::mem::replace(&mut self.location, driver.location) != driver.location {
            self.views.clear();
        }
        let (events, now) = (core::mem::take(&mut driver.view_events), driver.now.wall.0);
        // No deadline can foresee that the clock is set back.
        let is_set_back = now < core::mem::replace(&mut self.seen_at, now);
        let all = is_set_back || events.contains(&None);
        let ids: Vec<_> = self.views.iter().map(|view| view.id).collect();
        for held in &mut self.views {
            let fresh = fetch(engine, &held.identity)?;
            let is_named = events.iter().flatten().flatten().any(|chat| Some(*chat) == held.id);
            let is_due = all || is_named || held.valid_until.is_some_and(|until| until <= now);
            check(is_due || fresh == *held, "a view is outdated", [held, &fresh])?;
            // A successor who was added before their proof arrived takes over the earlier chat.
            let is_merged =
                fresh.id != held.id && fresh.identity == held.identity && ids.contains(&fresh.id);
            if !is_merged
                && [&*held, &fresh].iter().all(|view| view.status.text.id != "view-stranger")
                && held.id.is_some()
            {
                check(fresh.id == held.id, "a chat has another id", [held, &fresh])?;
                let is_kept =
                    warns_of_resends(&fresh) || !warns_of_resends(held) || held.id == dismissed;
                check(is_kept, "a notice is lost", [held, &fresh])?;
            }
            *held = fresh;
        }
        if all { self.open_new_chats(engine) } else { Ok(()) }
    }

    fn open_new_chats(&mut self, engine: &mut Engine<SimDriver>) -> CheckResult {
        let core = engine.core();
        let contacts = core.store().contacts().map_err(|e| internal_error(&e))?;
        let contacts =
            contacts.iter().filter(|one| one.recovery.ended.is_none()).map(|one| one.identity);
        let parties = contacts.chain(core.mesh().requests().map(|request| request.identity));
        let parties: Vec<_> = parties.map(|party| party.to_string()).collect();
        // Events begin with the first view.
        if self.views.is_empty() {
            self.views.push(fetch(engine, NOTE_TO_SELF)?);
        }
        for party in parties {
            if self.views.iter().all(|view| view.identity != party) {
                self.views.push(fetch(engine, &party)?);
            }
        }
        Ok(())
    }
}

fn warns_of_resends(view: &ChatView) -> bool {
    view.notices.iter().any(|notice| notice.text.id == "view-resent")
}

fn fetch(engine: &mut Engine<SimDriver>, who: &str) -> Result<ChatView, CheckFailure> {
    engine
        .chat_view(who)
        .map_err(|e| CheckFailure::new(Invariant::NoInternalError, format!("{e:?}")))
}

fn check<const N: usize>(holds: bool, fault: &str, views: [&ChatView; N]) -> CheckResult {
    if holds {
        Ok(())
    } else {
        Err(CheckFailure::new(Invariant::Truth, format!("{fault}: {views:?}")))
    }
}
