//! The users' actions. Each is a request to the program on one of their devices.

use tortalk_api::protocol::{
    DeviceRole, GroupAction, GroupRole, Request, RequestClass, RequestError, Response,
};
use tortalk_keys::recovery::Code;

use super::screens::Chat;
use super::{Stage, Step, lack_unless};
use crate::Invariant;
use crate::device::{Device, PendingCommand, SealingKeys, internal_error};
use crate::plan::Person;

/// The kind of a new device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// It has no relay until it is linked.
    Computer,
    /// The relay's web page, with push.
    Phone,
}

impl Stage {
    /// Creates people with a main device each, and makes these pairs contacts.
    pub(super) fn cast(&mut self, people: usize, contacts: &[(usize, usize)]) -> Step {
        for person in 0..people {
            self.create_device(person, Kind::Computer)?;
            let relay = self.world.relays[0].address.clone();
            self.world.devices[person].set_relays(vec![relay]);
            self.identities.insert(self.world.identity_text(person), person);
            self.start(person)?;
        }
        self.wait(4 * crate::time::SECOND)?;
        for &(a, b) in contacts {
            self.add(a, b, "")?;
            self.add(b, a, "")?;
        }
        self.wait(8 * crate::time::SECOND)
    }

    /// Returns a stopped device with an empty profile.
    pub(super) fn create_device(&mut self, person: usize, kind: Kind) -> Step<usize> {
        let (world, is_phone) = (&mut self.world, kind == Kind::Phone);
        let index = world.devices.len();
        let settings = Person { place: Some(index), read_receipts: true, ..Person::default() };
        let relays = Vec::from_iter(is_phone.then(|| world.relays[0].address.clone()));
        let mut device = Device::new(index, self.seed, &settings, relays, world.dir.path())
            .map_err(|failure| failure.into_violation(world.now, Some(index)))?;
        (device.reports_network, device.is_page, device.has_push) = (true, is_phone, is_phone);
        if let Some(main) = world.devices.get(person).filter(|main| main.takes_calls) {
            (device.takes_calls, device.tor) = (true, main.tor);
            // Without a relay, the two have to be in one room.
            device.place = if main.relays().is_empty() { main.place } else { device.place };
        }
        world.people.insert(device.identity(), index);
        world.owners.extend(device.mailboxes().map(|mailbox| (mailbox, index)));
        world.devices.push(device);
        self.owners.push(person);
        Ok(index)
    }

    /// Links a new device, and returns as soon as the digits are typed.
    pub(super) fn begin_link(&mut self, person: usize, kind: Kind) -> Step<usize> {
        let device = self.create_device(person, kind)?;
        self.trace(format_args!("n{person} links n{device}, a {kind:?}"));
        self.within(30, "the main device asks for the digits", |stage| {
            Ok(lack_unless(stage.advance_link(device)?, device, "it is not listed"))
        })?;
        let key = self.world.identity_text(device);
        self.watch().device_keys.push(key);
        self.linked.push(device);
        Ok(device)
    }

    /// Takes the step that the two screens ask for. Returns true once the device is listed.
    fn advance_link(&mut self, device: usize) -> Step<bool> {
        let (person, key) = (self.owners[device], self.world.identity_text(device));
        let (main, new) = (self.devices_view(person)?, self.devices_view(device)?);
        if main.devices.iter().any(|line| line.id == key) {
            return Ok(true);
        }
        self.watch().involved.extend([person, device]);
        let (actor, request) = match (main.offer, new.digits) {
            (None, _) => (person, Request::OpenDeviceLink),
            // Just after a start, the code names no relay yet.
            (Some(_), None) if !self.is_registered(person)? => {
                return Ok(false);
            }
            (Some(offer), None) => {
                let (code, name) = (offer.link, format!("d{device}"));
                (device, Request::LinkDevice { code, name, without_tor: false })
            }
            (Some(offer), Some(_)) if offer.asking.is_empty() => return Ok(false),
            (Some(_), Some(digits)) => {
                (person, Request::ConfirmDeviceLink { digits, replace: None })
            }
        };
        let is_last = matches!(request, Request::ConfirmDeviceLink { .. });
        match self.attempt(actor, request)? {
            Some(Err(error)) => Err(self.refusal(actor, &error)),
            answer => Ok(is_last && answer.is_some()),
        }
    }

    fn is_registered(&mut self, device: usize) -> Step<bool> {
        let response = self.query(device, Request::Address)?;
        Ok(self.world.devices[device].relays().is_empty()
            || matches!(response, Response::Address(invite) if !invite.relays.is_empty()))
    }

    /// Links a new device, and waits until it shows the chats.
    pub(super) fn link(&mut self, person: usize, kind: Kind) -> Step<usize> {
        let device = self.begin_link(person, kind)?;
        self.expect_chats(device, 10)?;
        Ok(device)
    }

    pub(super) fn expect_chats(&mut self, device: usize, limit_s: u64) -> Step {
        let person = self.owners[device];
        self.within(limit_s, "chats after the digits", |stage| {
            let (main, new) = (stage.screen(person)?, stage.screen(device)?);
            let lacking = main.chats.keys().find(|chat| !new.chats.contains_key(chat));
            let is_linked = stage.devices_view(device)?.role == DeviceRole::Linked;
            Ok(lack_unless(is_linked && lacking.is_none(), device, format!("no {lacking:?}")))
        })
    }

    /// Unlinks a device on its main device, which may then seal one farewell to it.
    pub(super) fn unlink(&mut self, device: usize) -> Step {
        let person = self.owners[device];
        self.trace(format_args!("n{person} unlinks n{device}"));
        self.start(person)?;
        self.world.wake(person)?;
        self.watch().farewells.insert((person, device), 1);
        self.linked.retain(|one| *one != device);
        self.command(person, Request::Unlink { device: self.world.identity_text(device) }).map(drop)
    }

    /// Records that these devices must know by now that another is unlinked. Its main device keeps
    /// its one farewell, because a restored backup hears of the device only when that asks.
    pub(super) fn forbid_sealing(&mut self, devices: &[usize], unlinked: usize) {
        let main = self.owners[unlinked];
        for device in devices {
            let left = self.watch().farewells.entry((*device, unlinked));
            if *device == main {
                left.or_insert(1);
            } else {
                left.insert_entry(0);
            }
        }
    }

    /// Adds the invite that another device shows.
    pub(super) fn add(&mut self, device: usize, inviter: usize, text: &str) -> Step {
        let Response::Address(invite) = self.query(inviter, Request::Address)? else {
            return self.ensure(false, inviter, "no invite is shown");
        };
        let (address, name, text) = (invite.address, String::new(), text.to_owned());
        self.command(device, Request::Add { address, name, text }).map(drop)
    }

    /// Creates the group on a device, and lets the others accept on their main devices.
    pub(super) fn found_group(&mut self, device: usize, others: &[usize]) -> Step {
        let people = others.iter().map(|person| self.world.identity_text(*person)).collect();
        self.command(
            device,
            Request::GroupCreate { name: "group".to_owned(), people, from: None },
        )?;
        others.iter().try_for_each(|person| self.accept_group(*person))
    }

    pub(super) fn accept_group(&mut self, device: usize) -> Step {
        let me = self.world.identity_text(self.owners[device]);
        self.within(15, "the invitation to a group", |stage| {
            let screen = stage.screen(device)?;
            let role = screen.chats.get(&Chat::Group).and_then(|chat| chat.members.get(&me));
            Ok(lack_unless(role == Some(&GroupRole::Invited), device, "no invitation"))
        })?;
        let group = self.selector(device, Chat::Group)?;
        self.command(device, Request::GroupChange { group, action: GroupAction::Accept, who: None })
            .map(drop)
    }

    pub(super) fn next_text(&mut self) -> String {
        self.texts += 1;
        format!("text{:04}", self.texts)
    }

    /// Writes a new text, and returns it.
    pub(super) fn write(&mut self, device: usize, chat: Chat) -> Step<String> {
        let (to, text) = (self.selector(device, chat)?, self.next_text());
        self.command(device, Request::Send { to, text: text.clone() })?;
        Ok(text)
    }

    /// Runs a request about the message with this text.
    pub(super) fn act_on(
        &mut self,
        device: usize,
        text: &str,
        request: impl FnOnce(String) -> Request,
    ) -> Step {
        match self.find(device, text)? {
            Some(item) => self.command(device, request(item.message.message_id)).map(drop),
            None => self.ensure(false, device, &format!("{text} is not shown")),
        }
    }

    pub(super) fn read(&mut self, device: usize, text: &str) -> Step {
        self.act_on(device, text, |id| Request::MarkRead { id })
    }

    pub(super) fn back_up(&mut self, person: usize) -> Step {
        self.stop(person);
        self.world.on_device(person, |device| {
            device.back_up(SealingKeys::Omitted)?;
            device.delete_timed_messages_in_backup()
        })?;
        self.start(person)
    }

    /// Restores the backup of a main device. Returns the devices that this unlinks.
    pub(super) fn restore(&mut self, person: usize) -> Step<Vec<usize>> {
        self.trace(format_args!("n{person} restores the backup"));
        self.stop(person);
        self.world.on_device(person, Device::restore_backup)?;
        self.watch().reported.retain(|(device, _)| *device != person);
        self.watch().farewells.retain(|(device, _), _| *device != person);
        self.start_without_devices(person)
    }

    /// Makes a recovery code, which contacts learn from the next card.
    pub(super) fn make_code(&mut self, person: usize) -> Step<Code> {
        self.stop(person);
        let code = self.world.on_device(person, crate::world::life::new_code)?;
        self.start(person).map(|()| code)
    }

    /// Reports the key of a main device stolen. Returns the devices that this unlinks.
    pub(super) fn change_key(&mut self, person: usize, code: &Code) -> Step<Vec<usize>> {
        self.trace(format_args!("n{person} reports the key stolen"));
        self.stop(person);
        self.world.on_device(person, |device| {
            device.rotate_identity(code)?.map_err(|error| internal_error(&error))
        })?;
        let unlinked = self.start_without_devices(person)?;
        self.world.people.insert(self.world.devices[person].identity(), person);
        self.identities.insert(self.world.identity_text(person), person);
        Ok(unlinked)
    }

    fn start_without_devices(&mut self, person: usize) -> Step<Vec<usize>> {
        let unlinked = self.devices_of(person).split_off(1);
        self.linked.retain(|device| !unlinked.contains(device));
        self.watch().farewells.extend(unlinked.iter().map(|device| ((person, *device), 1)));
        self.watch().changed.insert(person);
        self.start(person)?;
        let is_alone = self.devices_view(person)?.devices.iter().all(|line| line.is_main);
        self.ensure(is_alone, person, "a linked device is still listed").map(|()| unlinked)
    }

    pub(super) fn start(&mut self, device: usize) -> Step {
        self.world.ensure_running(device)
    }

    pub(super) fn stop(&mut self, device: usize) {
        if self.world.devices[device].is_on() {
            self.world.stop_node(device);
        }
    }

    /// Runs a request that must succeed. A pending crash waits for a later commit.
    pub(super) fn query(&mut self, device: usize, request: Request) -> Step<Response> {
        self.answer(device, request)?.map_err(|error| self.refusal(device, &error))
    }

    /// Like [`Self::query`], with a line in the trace.
    pub(super) fn command(&mut self, device: usize, request: Request) -> Step<Response> {
        self.trace(format_args!("n{device} runs {:.150}", format!("{request:?}")));
        self.query(device, request)
    }

    /// Runs a request that may be refused. A pending crash waits for a later commit.
    pub(super) fn answer(
        &mut self,
        device: usize,
        request: Request,
    ) -> Step<Result<Response, RequestError>> {
        while !self.world.devices[device].is_on() {
            self.start(device)?;
        }
        let crash = self.world.devices[device].crash.take();
        let answer = self.attempt(device, request)?;
        self.world.devices[device].crash = self.world.devices[device].crash.or(crash);
        answer.ok_or_else(|| {
            self.world.violation(device, Invariant::NoInternalError, "a request has no answer")
        })
    }

    /// Runs a request, which has no answer if the program crashes.
    fn attempt(
        &mut self,
        device: usize,
        request: Request,
    ) -> Step<Option<Result<Response, RequestError>>> {
        self.start(device)?;
        if request.class() != RequestClass::Query {
            self.watch().changed.insert(device);
        }
        self.world.devices[device].submit(request, PendingCommand::Awaited);
        self.world.wake(device)?;
        Ok(self.world.life.response.take())
    }

    fn refusal(&self, device: usize, error: &RequestError) -> crate::Violation {
        self.world.violation(device, Invariant::Complete, format!("a request is refused: {error}"))
    }
}
