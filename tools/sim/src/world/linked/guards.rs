//! Scenes that test the limits on sending and accepting device messages.

use tortalk_mesh::{Input, Read as _, RelayInput};
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{ChainId, Nonce};
use tortalk_seal::{Body, DeviceBody, Draft, Recipient, SignedMessage, seal, stored_fields};

use super::screens::Chat;
use super::users::Kind;
use super::{ALICE, BOB, CAROL, Stage, Step};
use crate::device::internal_error;
use crate::linked::Scene;
use crate::time::{DAY, MINUTE, SECOND};

pub(super) const ALL: &[Scene] = &[
    Scene::new("foreign-copies", 1, foreign_copies),
    Scene::new("expired-certificate", 1, expired_certificate),
    Scene::new("lasting-history", 1, lasting_history),
    Scene::new("ended-record", 1, ended_record),
];

impl Stage {
    /// Writes a text on an offline device, and returns it with the items that wait for a person.
    fn intercept(&mut self, device: usize, chat: Chat, to: usize) -> Step<(String, Body)> {
        let text = self.write(device, chat)?;
        self.waiting_items(device, &text, to).map(|body| (text, body))
    }

    /// Returns the items with this text that wait on an offline device.
    fn waiting_items(&mut self, device: usize, text: &str, to: usize) -> Step<Body> {
        let (to, mut found) = (self.world.devices[to].identity(), None);
        if let Some(store) = self.world.devices[device].core().map(|core| core.store()) {
            for id in store.unfinished(Some(&to)).unwrap_or_default() {
                let message = store.outgoing(&id).ok().flatten();
                if let Some(Body::Device(body)) =
                    message.and_then(|it| stored_fields(&it.signed)).map(|fields| fields.body)
                    && body.items.windows(text.len()).any(|one| one == text.as_bytes())
                {
                    found = Some(Body::Device(DeviceBody::new(0, Vec::new(), body.items)));
                }
            }
        }
        self.ensure(found.is_some(), device, "no copy waits")?;
        Ok(found.expect("it was just checked"))
    }

    /// Gives a running device a body that another has signed.
    fn inject(&mut self, from: usize, to: usize, body: Body) -> Step {
        let (sender, reader) = (self.world.devices[from].keyring(), &self.world.devices[to]);
        let now = self.world.now.wall();
        let draft = Draft {
            audience: reader.identity(),
            device_id: sender.device_id,
            nonce: Nonce::from_bytes(self.dice.bytes()),
            sent_at: now,
            chain_id: ChainId::from_bytes([0; 8]),
            counter: 0,
            body,
        };
        let key = reader.keyring().sealing.last().expect("a profile has a key").secret.public();
        let recipient = Recipient { mailbox: reader.mailboxes()[1], key };
        let expires_at = now.saturating_add(core::time::Duration::from_millis(DAY));
        let sealed = SignedMessage::sign(&sender.identity, draft)
            .map_err(|error| internal_error(&error))
            .and_then(|signed| {
                seal(&signed, &recipient, expires_at, &mut self.dice)
                    .map_err(|e| internal_error(&e))
            });
        let (relay, mailbox) = (self.world.relays[0].key(), recipient.mailbox);
        let envelope = self.world.on_device(from, |_| sealed)?.envelope.as_bytes().to_vec();
        let pulled = RelayInput::Pulled { relay, mailbox, seq: 0, envelope };
        self.world.enqueue_input(to, Input::Relay(pulled));
        self.wait(SECOND)
    }

    fn ensure_shown(&mut self, device: usize, text: &str, is_expected: bool) -> Step {
        let is_shown = self.find(device, text)?.is_some();
        self.ensure(is_shown == is_expected, device, &format!("{text} is shown: {is_shown}"))
    }
}

/// Bob takes a copy only from a device of its author, only if it is for him, and nothing but
/// copies.
fn foreign_copies(stage: &mut Stage) -> Step {
    stage.cast(3, &[(ALICE, BOB), (ALICE, CAROL), (BOB, CAROL)])?;
    stage.watch().involved.insert(BOB);
    stage.watch().involved.insert(CAROL);
    stage.found_group(ALICE, &[BOB, CAROL])?;
    let (alices, carols) = (stage.link(ALICE, Kind::Phone)?, stage.link(CAROL, Kind::Phone)?);
    stage.wait(30 * SECOND)?;
    [alices, carols].into_iter().for_each(|phone| stage.world.move_device(phone, None));
    for chat in [Chat::With(BOB), Chat::Group] {
        let (text, copy) = stage.intercept(carols, chat, BOB)?;
        stage.inject(alices, BOB, copy.clone())?;
        stage.ensure_shown(BOB, &text, false)?;
        stage.inject(carols, BOB, copy)?;
        stage.ensure_shown(BOB, &text, true)?;
    }
    let (text, copy) = stage.intercept(alices, Chat::With(CAROL), CAROL)?;
    stage.inject(alices, BOB, copy)?;
    stage.ensure_shown(BOB, &text, false)?;

    let text = stage.next_text();
    stage.inject(alices, BOB, Body::Text(text.clone()))?;
    let is_reported = stage.watch().reported.contains(&(BOB, text.clone()));
    let core = stage.world.devices[BOB].core();
    let is_stored = core.is_some_and(|core| {
        let device = stage.world.devices[alices].identity();
        core.store().ids_below(&device, u64::MAX).is_ok_and(|ids| !ids.is_empty())
    });
    stage.ensure(!is_reported && !is_stored, BOB, "a text that a device has signed is taken")?;
    stage.ensure_shown(BOB, &text, false)
}

/// A device that has not heard from its main one for a month cannot ask strangers in its name.
fn expired_certificate(stage: &mut Stage) -> Step {
    stage.cast(2, &[])?;
    stage.watch().involved.insert(BOB);
    let phone = stage.link(ALICE, Kind::Phone)?;
    stage.wait(15 * SECOND)?;
    [ALICE, BOB, phone].into_iter().for_each(|device| stage.stop(device));
    stage.wait(29 * DAY)?;
    [BOB, phone].into_iter().try_for_each(|device| stage.start(device))?;
    stage.wait(MINUTE)?;
    stage.add(phone, BOB, "")?;
    stage.wait(MINUTE)?;
    let is_asked = !stage.screen(BOB)?.requests.is_empty();
    stage.ensure(!is_asked, BOB, "a request with an expired certificate is shown")?;
    stage.start(ALICE)?;
    stage.accept_request(BOB, ALICE)
}

/// A new device gets no earlier text that has a timer, even if that is read only later.
fn lasting_history(stage: &mut Stage) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    let lasting = stage.write(BOB, Chat::With(ALICE))?;
    stage.set_timer(BOB, ALICE, 3600)?;
    let timed = stage.write(BOB, Chat::With(ALICE))?;
    stage.wait(5 * SECOND)?;
    let phone = stage.link(ALICE, Kind::Phone)?;
    stage.read(ALICE, &timed)?;
    stage.wait(MINUTE)?;
    stage.ensure_shown(ALICE, &timed, true)?;
    stage.ensure_shown(phone, &lasting, true)?;
    stage.ensure_shown(phone, &timed, false)
}

/// A device that first hears of a timed text after its end does not announce it.
fn ended_record(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.set_timer(BOB, ALICE, 30)?;
    let text = stage.write(BOB, Chat::With(ALICE))?;
    stage.wait(10 * SECOND)?;
    let place = stage.world.devices[ALICE].place;
    stage.world.move_device(ALICE, None);
    stage.read(ALICE, &text)?;
    stage.wait(10 * SECOND)?;
    let record = stage.waiting_items(ALICE, &text, phone)?;
    stage.world.move_device(ALICE, place);
    stage.wait(MINUTE)?;
    let computer = stage.link(ALICE, Kind::Computer)?;
    stage.inject(ALICE, computer, record)?;
    let is_reported = stage.watch().reported.contains(&(computer, text.clone()));
    stage.ensure(!is_reported, computer, "an ended text is reported as new")?;
    stage.ensure_shown(computer, &text, false)
}
