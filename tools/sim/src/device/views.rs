//! A client that keeps every chat on screen, and fetches a view only when it is told to.

mod chats;
mod promises;

use std::rc::Rc;

use tortalk_api::protocol::{ChatId, ChatView, NOTE_TO_SELF, Request};
use tortalk_engine::{ClientId, Engine, EngineInput};
use tortalk_mesh::Read as _;

use super::driver::SimDriver;
use super::outbox::SimResponder;
use super::{Disk, PendingCommand, drain, internal_error};
use crate::rng::SimRng;
use crate::violation::{CheckFailure, CheckResult, Invariant};

/// The chance in a thousand that the user changes a notice, a draft or a mute after a step.
const CHANGE_CHANCE: u64 = 20;

pub(crate) struct ViewObserver {
    /// They outlast a restart, so that lost notices are found.
    views: Vec<ChatView>,
    chats: chats::Chats,
    /// `None` in a run with injected failures, which can break a promise.
    promises: Option<promises::Promises>,
    /// The copy of the profile that they came from.
    location: u64,
    /// The wall clock at the last step.
    seen_at: u64,
    /// A source of its own, so that observing does not change the rest of a run.
    dice: SimRng,
}

impl ViewObserver {
    pub(crate) fn new(dice: SimRng, has_failures: bool) -> Self {
        let (chats, promises) = (chats::Chats::default(), (!has_failures).then(Default::default));
        Self { views: Vec::new(), chats, promises, location: 0, seen_at: 0, dice }
    }

    pub(super) fn on_request(&mut self, request: &Request) {
        self.chats.on_request(request);
    }

    /// Checks the views after a step of the engine, and sometimes changes one.
    pub(super) fn observe(&mut self, engine: &mut Engine<SimDriver>) -> CheckResult {
        if engine.driver().has_crashed {
            return Ok(());
        }
        self.refresh(engine, None)?;
        if let Some(promises) = &mut self.promises {
            promises.check(engine, &self.views)?;
        }
        let stored = self
            .views
            .iter()
            .find_map(|view| view.id.zip(view.notices.iter().find_map(|notice| notice.id)));
        let can_write =
            engine.driver().disk == Disk::Works && engine.driver().crash_point.is_none();
        if !(can_write && self.dice.chance(CHANGE_CHANCE)) {
            return Ok(());
        }
        let Some((chat, notice)) = stored else {
            let Some(request) = self.chats.change(&mut self.dice) else { return Ok(()) };
            return perform(engine, request).and_then(|()| self.refresh(engine, None));
        };
        perform(engine, Request::DismissNotice { who: chat.to_string(), notice })?;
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
            (self.views, self.chats) = Default::default();
        }
        let (events, now) = (core::mem::take(&mut driver.view_events), driver.now.wall.0);
        // No deadline can foresee that the clock is set back.
        let is_set_back = now < core::mem::replace(&mut self.seen_at, now);
        let all = is_set_back || events.contains(&None);
        self.chats
            .replace(engine.chat_list().map_err(|e| internal_error(&e))?, !events.is_empty())?;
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

fn perform(engine: &mut Engine<SimDriver>, request: Request) -> CheckResult {
    let responder = SimResponder { asked: PendingCommand::Other, outbox: Rc::default() };
    let input = EngineInput::Request(ClientId::new(1), Box::new(request), responder);
    engine.driver_mut().inbox.push_back(input);
    drain(engine)
}

fn warns_of_resends(view: &ChatView) -> bool {
    view.notices.iter().any(|notice| notice.text.id == "view-resent")
}

fn fetch(engine: &mut Engine<SimDriver>, who: &str) -> Result<ChatView, CheckFailure> {
    engine
        .chat_view(who)
        .map_err(|e| CheckFailure::new(Invariant::NoInternalError, format!("{e:?}")))
}

fn check(holds: bool, fault: &str, views: impl core::fmt::Debug) -> CheckResult {
    if holds {
        Ok(())
    } else {
        Err(CheckFailure::new(Invariant::Truth, format!("{fault}: {views:?}")))
    }
}
