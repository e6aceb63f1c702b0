//! Releases the engine's output after the commit.

use std::collections::BTreeSet;

use tortalk_api::event::{EventLine, NodeEvent};
use tortalk_api::protocol::{Request, Response};
use tortalk_mesh::{Answer, Event, LinkAction, LinkId, PunchAction, Ready};
use tortalk_store::StoreError;
use tortalk_wire::ByeReason;

use crate::batch::Commands;
use crate::failure::is_fatal;
use crate::requests::PostCommit;
use crate::{Batch, Driver, Engine, Responder as _};

impl<D: Driver> Engine<D> {
    /// Dispatches the output of a committed batch.
    pub(crate) fn dispatch(&mut self, mut batch: Batch<D>) -> Result<(), StoreError> {
        let changes = self.core.store.take_changes();
        if batch.awake {
            self.finish_restore();
            self.core.state.mark_running();
        }
        if batch.open && self.core.state.store_works() {
            tracing::info!("storage has recovered");
            self.emit(NodeEvent::StoreWorks);
        }
        self.start_calls(&mut batch);
        for (error, responder) in batch.refused {
            responder.respond(Err(error));
        }
        if batch.ready.events.iter().any(|event| matches!(event, Event::ContactMoved { .. })) {
            self.transfers.invalidate();
        }
        let mut files = self.update_transfers(&changes);
        self.dispatch_ready(batch.ready, &mut batch.commands);
        self.emit_group_changes();
        self.emit_changes(changes);
        self.emit_place_changes();
        self.emit_device_changes();
        files.append(&mut batch.progressed);
        files.dedup();
        self.emit_file_changes(files);
        for responder in batch.confirmations {
            responder.respond(Ok(Response::Done {}));
        }
        self.answer_clears(None);
        for (request, responder) in batch.deferred {
            // These are the host's settings, except for a client's notes.
            if !matches!(request, Request::Keep { .. }) {
                self.views.invalidate_all();
            }
            if let Err(error) = self.reply(&request, responder) {
                self.fatal_error.get_or_insert(error);
            }
        }
        self.fatal_error.take().map_or(Ok(()), Err)
    }

    /// Handles a failure to read committed data. Nothing is rolled back. Corruption stops the node
    /// after the remaining output is dispatched.
    pub(crate) fn on_read_error(&mut self, error: StoreError) {
        tracing::error!("cannot read back committed data: {error}");
        if is_fatal(&error) {
            self.fatal_error.get_or_insert(error);
        }
    }

    pub(crate) fn dispatch_ready(&mut self, ready: Ready, commands: &mut Commands<D>) {
        if let Some(acquaintances) = ready.acquaintances {
            self.driver.set_acquaintances(acquaintances);
        }
        let mut links = ready.links;
        // A link may have closed later in the same batch.
        links.retain(|action| self.core.links.contains_key(&link_of(action)));
        self.driver.apply_links(links);
        if !ready.relays.is_empty() {
            self.driver.set_intro_mailbox(self.core.keyring().intro_mailbox.public());
        }
        self.driver.apply_relays(ready.relays);
        for Answer { request, outcome } in ready.answers {
            match commands.remove(&request) {
                Some((PostCommit::Cleared(party), responder)) if outcome.is_ok() => {
                    self.clears.push((party, responder));
                }
                Some((then, responder)) => responder.respond(self.finish_command(then, outcome)),
                None => {}
            }
        }
        let (mut missed, mut changed_contacts) = (0, BTreeSet::new());
        for event in ready.events {
            let Some(event) = self.pass_to_driver(event) else { continue };
            // The holder of the old key has every secret that we shared with its owner.
            if matches!(
                event,
                Event::ContactMoved { .. }
                    | Event::ContactRevoked { .. }
                    | Event::DeviceUnlinked { .. }
            ) {
                self.key_schedule.secrets_exposed();
            }
            match &event {
                Event::ContactChanged(contact) => changed_contacts.extend([contact.identity]),
                Event::ContactRemoved { identity } => changed_contacts.extend([*identity]),
                _ => {}
            }
            match self.render_event(event) {
                Ok(Some(event)) => self.emit(event),
                Ok(None) => {}
                Err(error) => {
                    missed += 1;
                    self.on_read_error(error);
                }
            }
        }
        let changes = changed_contacts.iter().filter_map(|contact| self.support_change(contact));
        self.emit_changes(changes.collect());
        // This prompts subscribers to reload their state.
        if missed > 0 {
            self.emit(NodeEvent::Missed { count: missed });
        }
        for dial in ready.dials {
            self.driver.dial(dial);
        }
        if let Some(access) = ready.access {
            self.driver.set_onion_access(access);
        }
        for dial in ready.onion_dials {
            self.driver.dial_onion(dial);
        }
        if ready.beacon {
            self.driver.send_beacon();
        }
    }

    /// Executes an event that is an action for the driver, and returns any other.
    fn pass_to_driver(&mut self, event: Event) -> Option<Event> {
        match event {
            Event::Punch(action) => self.driver.punch(action),
            Event::ServeInvites(invites) => self.driver.serve_invites(invites),
            Event::DialInvite(dial) => self.driver.dial_invite(dial),
            Event::ServePool(is_served) => self.driver.serve_pool(is_served),
            Event::DialPool(address) => self.driver.dial_pool(address),
            Event::Uplink(action) => self.driver.run_errands(action),
            event => return Some(event),
        }
        None
    }

    /// Closes all links and relay connections before the state machine is rebuilt.
    pub(crate) fn reset_connections(&mut self, reason: ByeReason) {
        self.views.invalidate_all();
        for person in self.core.nearby() {
            let contact = person.contact.then_some(person.name);
            self.emit(NodeEvent::PeerDown { identity: person.identity.to_string(), contact });
        }
        if self.core.mesh.elsewhere().is_some() {
            self.emit(NodeEvent::ProfileElsewhere { how: None });
        }
        self.close_links(reason);
        self.driver.disconnect_relays();
        self.driver.run_errands(tortalk_mesh::errand_io::UplinkAction::Stop);
        self.driver.serve_invites(Vec::new());
        self.driver.serve_pool(false);
        self.core.state.mark_stale();
        for contact in self.core.mesh.active_direct_links().collect::<Vec<_>>() {
            self.driver.punch(PunchAction::Stop(contact));
            // The store may be the cause of the reset.
            if let Ok(link) = self.direct_link(&contact) {
                self.emit(NodeEvent::DirectLink { link });
            }
        }
    }

    /// Closes and forgets all links. Further input from them is ignored.
    pub(crate) fn close_links(&mut self, reason: ByeReason) {
        let links = core::mem::take(&mut self.core.links).into_keys();
        self.driver.apply_links(links.map(|link| LinkAction::Close(link, reason)).collect());
    }

    pub(crate) fn emit(&mut self, event: NodeEvent) {
        let at = self.driver.now().wall.0;
        self.driver.emit(EventLine { at, event });
    }
}

pub(crate) const fn link_of(action: &LinkAction) -> LinkId {
    let (LinkAction::Admit(link)
    | LinkAction::Send(link, _)
    | LinkAction::Close(link, _)
    | LinkAction::Drop(link)) = action;
    *link
}
