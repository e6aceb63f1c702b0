//! Locking and erasing, both of which end in a [`Relaunch`].
//!
//! ```text
//! lock    save drafts, stop the node, withdraw notifications, erase opened copies, relaunch
//! erase   withdraw notifications, destroy the keys, relaunch, erase opened copies and the rest
//! ```

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::thread::{self, JoinHandle};
use std::time::Instant;

use eframe::egui::{Context, Event};
use tortalk_client::profiles::{self, DeleteError};
use tortalk_node::profile;

use super::erase_input::EraseInput;
use super::sentinel::{LOCK_GRACE, Orders, Sentinel, URGENT_GRACE};
use super::{App, idle, visibility};
use crate::guard::Guard;
use crate::notice_text::NoticeText;
use crate::relaunch::{Handover, Presence, Relaunch};
use crate::state::files::Opened;
use crate::state::{Action, BackendEvent, Dialog, Effect, NoticeScope, ProfileStage};

#[derive(Default)]
pub(super) struct Locking {
    /// `None` in an app that does not own its process, as in an example.
    sentinel: Option<Sentinel>,
    handover: Handover,
    /// The folder from which the guard was loaded.
    guarded: Option<PathBuf>,
    has_opened: bool,
    /// The lock was not the user's own action.
    is_automatic: bool,
    /// The window is closing for the relaunch.
    is_ready: bool,
    erase_input: EraseInput,
    key_eraser: Option<JoinHandle<()>>,
    /// Dropping these overwrites them, which must not keep the disk from the keys.
    opened_copies: BTreeMap<String, Opened>,
}

impl App {
    /// Lets the app replace its process. `earlier` comes from the process that this one replaces.
    pub(crate) fn own_process(&mut self, earlier: Option<Handover>) {
        self.locking.sentinel = Some(Sentinel::start(self.sender.clone()));
        self.state.host.relaunches = true;
        let Some(earlier) = earlier else { return };
        self.visibility.resume(earlier.window);
        self.is_in_background = earlier.window != Presence::Shown && !earlier.is_erased;
        if earlier.is_paused {
            self.platform.on_tray_event(crate::system::tray::Event::Pause);
        }
        if earlier.is_save_cancelled {
            self.sender.send(BackendEvent::SaveCancelled);
        }
    }

    /// Closes the app. Returns the process that has to replace this one.
    pub(crate) fn finish(mut self) -> Option<Relaunch> {
        if self.locking.key_eraser.take().is_some_and(|thread| thread.join().is_err()) {
            tracing::error!("erasing the keys has panicked; please report this bug");
        }
        let relaunch = self.relaunch().filter(|_| self.locking.is_ready);
        if relaunch.as_ref().is_some_and(|next| next.handover.is_erased) {
            self.backend.abandon();
        }
        relaunch
    }

    /// Looks at input as it arrives.
    pub(super) fn watch_input(&mut self, ctx: &Context, events: &[Event]) {
        if let Some(sentinel) = &self.locking.sentinel
            && events.iter().any(idle::is_user_input)
        {
            sentinel.record_input();
        }
        let (window, now) = (ctx.content_rect(), Instant::now());
        for event in events {
            let Some(trigger) = self.locking.erase_input.feed(event, window, now) else { continue };
            if self.state.host.guard.erase_at_once {
                self.erase(ctx);
            } else if self.state.dialog == Some(Dialog::ArmErase) {
                self.state.host.tried[trigger as usize] = true;
            }
        }
    }

    /// Executes [`Effect::Lock`].
    pub(super) fn lock(&mut self) {
        self.backend.submit(Effect::Lock);
        if let Some(sentinel) = &self.locking.sentinel {
            self.state.host.is_relaunching = true;
            sentinel.enforce(LOCK_GRACE);
        }
    }

    /// Executes [`Effect::Erase`]. It goes around the backend, which may be busy or stuck.
    pub(super) fn erase(&mut self, ctx: &Context) {
        let (Some(sentinel), Some(dir)) =
            (self.locking.sentinel.clone(), self.state.profile.folder.clone())
        else {
            return self.backend.submit(Effect::Erase);
        };
        if self.locking.key_eraser.is_some() {
            return;
        }
        // A lock that is under way must not end the process before the keys are gone.
        sentinel.stand_down();
        let sender = self.sender.clone();
        let erase_keys = move || {
            let erased = profiles::erase_keys(&dir);
            let remains = erased.as_ref().ok().map(|keys| keys.hard_linked.len());
            let has_begun = matches!(erased, Ok(_) | Err(DeleteError::File(_)));
            let is_marked = has_begun && profile::is_being_deleted(&dir);
            if is_marked {
                sentinel.enforce(URGENT_GRACE);
            }
            sender.send(BackendEvent::KeysErased { is_marked, is_linked: remains > Some(0) });
        };
        match thread::Builder::new().name("erase".to_owned()).spawn(erase_keys) {
            Ok(thread) => self.locking.key_eraser = Some(thread),
            Err(_) => return self.backend.submit(Effect::Erase),
        }
        self.begin_erasure(ctx);
    }

    fn begin_erasure(&mut self, ctx: &Context) {
        (self.locking.handover.is_erased, self.state.host.is_relaunching) = (true, true);
        self.locking.opened_copies = std::mem::take(&mut self.state.files.opened);
        let effects = self.state.handle_event(BackendEvent::Stage(ProfileStage::Erasing));
        self.execute(ctx, effects);
        self.sync_call();
        self.sync_sentinel(ctx);
        ctx.request_repaint();
    }

    /// Returns the event if the state has to handle it.
    pub(super) fn intercept(&mut self, ctx: &Context, event: BackendEvent) -> Option<BackendEvent> {
        let (is_relaunching, is_erased) =
            (self.state.host.is_relaunching, self.locking.handover.is_erased);
        match event {
            BackendEvent::LockDue if !is_relaunching && self.state.has_secrets_to_lock() => {
                self.locking.is_automatic = true;
                self.dispatch(ctx, Action::Lock);
            }
            BackendEvent::LockDue => {}
            BackendEvent::LockFinished if is_relaunching && !is_erased => self.leave(ctx),
            BackendEvent::KeysErased { is_marked: true, is_linked } => {
                self.locking.handover.is_key_linked = is_linked;
                self.leave(ctx);
            }
            // The backend tries again, and shows the error.
            BackendEvent::KeysErased { is_marked: false, .. } => {
                self.locking.key_eraser = None;
                self.locking.opened_copies.clear();
                (self.locking.handover.is_erased, self.state.host.is_relaunching) = (false, false);
                self.backend.submit(Effect::Erase);
            }
            // Another program is deleting the profile.
            BackendEvent::Stage(ProfileStage::Erasing) if self.must_follow_erasure() => {
                self.begin_erasure(ctx);
                self.leave(ctx);
            }
            BackendEvent::SaveCancelled if is_relaunching && !is_erased => {
                self.locking.handover.is_save_cancelled = true;
            }
            _ if is_relaunching => {}
            event => {
                self.follow_profile(&event);
                return Some(event);
            }
        }
        None
    }

    fn must_follow_erasure(&self) -> bool {
        let is_gone =
            |dir: &PathBuf| profile::is_being_deleted(dir) || !profile::can_be_deleted(dir);
        self.locking.sentinel.is_some()
            && self.locking.has_opened
            && !self.locking.handover.is_erased
            && self.state.profile.folder.as_ref().is_some_and(is_gone)
    }

    /// Keeps the guard in step with the profile.
    fn follow_profile(&mut self, event: &BackendEvent) {
        let guard = &mut self.state.host.guard;
        match event {
            BackendEvent::Opening(dir) if self.locking.guarded.as_ref() != Some(dir) => {
                *guard = Guard::load(dir).unwrap_or_default();
                self.locking.guarded = Some(dir.clone());
            }
            BackendEvent::Opened { .. } => {
                self.locking.has_opened = true;
                // A restore has moved the file aside with the former profile.
                if let Some(dir) = &self.locking.guarded
                    && *guard != Guard::default()
                    && Guard::load(dir).is_none()
                    && let Err(error) = guard.save(dir)
                {
                    tracing::warn!(%error, "could not keep the settings of the lock");
                }
            }
            BackendEvent::Erased(_) | BackendEvent::ProfileGone => *guard = Guard::default(),
            _ => {}
        }
    }

    /// Applies the guard only if it was saved, because it would not outlast the next lock.
    pub(super) fn set_guard(&mut self, ctx: &Context, guard: Guard) {
        let Some(dir) = &self.state.profile.folder else { return };
        match guard.save(dir) {
            Ok(()) => self.state.host.guard = guard,
            Err(error) => {
                let line = NoticeText::detailed("error-settings-save", error);
                let effects =
                    self.state.handle_event(BackendEvent::Failed(NoticeScope::Page, line));
                self.execute(ctx, effects);
            }
        }
    }

    /// Tells the sentinel the app's condition.
    pub(super) fn sync_sentinel(&mut self, ctx: &Context) {
        let state = &mut self.state;
        if state.dialog != Some(Dialog::ArmErase) {
            state.host.tried = Default::default();
        }
        let Some(sentinel) = self.locking.sentinel.clone() else { return };
        let is_ending = state.host.is_relaunching;
        let is_lockable = state.has_secrets_to_lock();
        if !is_ending && !is_lockable && !state.profile.lock_is_pending {
            sentinel.stand_down();
        }
        if !self.visibility.is_quitting {
            let handover = &mut self.locking.handover;
            handover.is_paused = self.platform.is_paused();
            handover.window = match self.visibility.presence(ctx) {
                // A new window would take the focus, and the keys meant for another program.
                Presence::Shown if self.locking.is_automatic && !visibility::has_focus(ctx) => {
                    Presence::Minimized
                }
                presence => presence,
            };
        }
        let is_locking = is_ending && !self.locking.handover.is_erased;
        sentinel.set_orders(Orders {
            lock_after: state.host.guard.lock_after().filter(|_| is_lockable || is_locking),
            is_busy: state.backup.is_running()
                || state.call().is_some()
                || self.voice.next_poll().is_some(),
            is_changing: state.is_reopening() || state.profile.migration.is_some(),
            relaunch: self
                .relaunch()
                .filter(|_| self.locking.is_ready || !self.visibility.is_quitting),
        });
    }

    /// Quits without a successor, as a signal asks.
    pub(super) fn quit_for_good(&mut self, ctx: &Context) {
        self.locking.is_ready = false;
        self.visibility.quit(ctx);
    }

    fn leave(&mut self, ctx: &Context) {
        self.locking.is_ready |= !self.visibility.is_quitting;
        self.visibility.quit(ctx);
    }

    fn relaunch(&self) -> Option<Relaunch> {
        let profile = self.state.profile.folder.clone()?;
        Some(Relaunch { profile, handover: self.locking.handover })
    }
}
