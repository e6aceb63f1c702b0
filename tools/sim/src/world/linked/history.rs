//! A random history of three people with up to three devices each.

use std::collections::{BTreeMap, BTreeSet};

use tortalk_api::protocol::{ChatStanding, DeviceRole, MessageAction, Request};
use tortalk_keys::recovery::Code;

use super::losses::CRASH_POINTS;
use super::screens::{Chat, content_of};
use super::users::Kind;
use super::{ALICE, BOB, CAROL, Lack, Stage, Step, lack_unless};
use crate::actions::EDIT_MARK;
use crate::time::{MINUTE, SECOND};

const PEOPLE: [usize; 3] = [ALICE, BOB, CAROL];
const DEVICES_MAX: usize = 3;
/// The time in which everything must arrive once all devices are online.
const CALM_S: u64 = 90;
const PAUSES_MS: [u64; 6] = [0, 0, 300, 2 * SECOND, 6 * SECOND, 20 * SECOND];

/// What the users have done, and expect.
#[derive(Default)]
struct History {
    texts: BTreeMap<String, Text>,
    members: Vec<usize>,
    codes: BTreeMap<usize, Code>,
    backups: BTreeSet<usize>,
    /// The devices that were unlinked.
    unlinked: Vec<usize>,
    /// The people who have lost a device, a key or a contact since the last calm.
    disturbed: BTreeSet<usize>,
    /// Counts the calms.
    epoch: usize,
}

struct Text {
    /// The author and the readers.
    people: Vec<usize>,
    /// The epoch of the last action on it.
    epoch: usize,
    has_timer: bool,
    /// The people who have deleted it, or for whom its author has.
    erased: BTreeSet<usize>,
    /// The people who may have cleared it on a device that did not show it yet.
    cleared: BTreeSet<usize>,
    /// False if a loss has cut it or an action on it off.
    is_owed: bool,
}

pub(crate) fn play(stage: &mut Stage) -> Step {
    let mut history = History::default();
    let contacts = [(ALICE, BOB), (ALICE, CAROL), (BOB, CAROL)];
    let contacts = &contacts[..2 + stage.dice.index(2)];
    stage.cast(PEOPLE.len(), contacts)?;
    let recovering = stage.dice.index(PEOPLE.len());
    history.codes.insert(recovering, stage.make_code(recovering)?);
    if stage.dice.chance(400) {
        stage.found_group(ALICE, &[BOB, CAROL])?;
        history.members = PEOPLE.to_vec();
    }
    stage.wait(10 * SECOND)?;
    for step in 0..stage.dice.between(12..=28) {
        let person = if stage.dice.chance(400) { ALICE } else { stage.dice.index(PEOPLE.len()) };
        let devices = stage.devices_of(person);
        let device = *stage.dice.pick(&devices);
        match stage.dice.below(100) {
            _ if step == 1 => history.link(stage, person, contacts)?,
            0..8 if devices.len() < DEVICES_MAX => history.link(stage, person, contacts)?,
            8..12 if device != person => {
                stage.unlink(device)?;
                history.lose_devices(person, vec![device]);
            }
            12..16 => history.recover(stage, person)?,
            16..19 => history.calm(stage)?,
            19..33 => interrupt(stage, device),
            33..47 => history.arrange(stage, device)?,
            47..72 => history.act(stage, device)?,
            _ => history.write(stage, device)?,
        }
        let pause = *stage.dice.pick(&PAUSES_MS);
        stage.wait(pause)?;
    }
    history.calm(stage)?;
    for device in stage.running(&PEOPLE) {
        history.write(stage, device)?;
    }
    history.calm(stage)?;
    history.unlinked.into_iter().try_for_each(|device| {
        stage.stop(device);
        stage.within(15, "a device says that it is unlinked", |stage| {
            let role = stage.devices_view(device)?.role;
            Ok(lack_unless(role != DeviceRole::Linked, device, "it seems linked"))
        })
    })
}

/// Stops a device, takes its network away or gives it back, or lets it crash.
fn interrupt(stage: &mut Stage, device: usize) {
    match stage.dice.below(4) {
        0 => stage.stop(device),
        1 => {
            let place = stage.world.devices[device].place.xor(Some(device));
            stage.trace(format_args!("n{device} is in the network {place:?}"));
            stage.world.move_device(device, place);
        }
        _ => stage.world.devices[device].crash = Some((*stage.dice.pick(&CRASH_POINTS), SECOND)),
    }
}

impl History {
    fn link(&mut self, stage: &mut Stage, person: usize, contacts: &[(usize, usize)]) -> Step {
        let known = contacts.iter().filter(|(a, b)| [*a, *b].contains(&person));
        stage
            .watch()
            .involved
            .extend(known.flat_map(|(a, b)| [*a, *b]).chain(self.members.clone()));
        stage.world.move_device(person, Some(person));
        let kind = *stage.dice.pick(&[Kind::Computer, Kind::Phone]);
        stage.begin_link(person, kind).map(drop)
    }

    fn lose_devices(&mut self, person: usize, devices: Vec<usize>) {
        self.unlinked.extend(devices);
        self.disturbed.insert(person);
    }

    /// Makes a backup, restores it, or changes the key.
    fn recover(&mut self, stage: &mut Stage, person: usize) -> Step {
        let unlinked = if !self.backups.contains(&person) && stage.dice.chance(600) {
            self.backups.insert(person);
            return stage.back_up(person);
        } else if self.backups.remove(&person) {
            let theirs = self.texts.values_mut().filter(|text| text.people.contains(&person));
            theirs.for_each(|text| text.is_owed = false);
            stage.restore(person)?
        } else if let Some(code) = self.codes.remove(&person) {
            stage.change_key(person, &code)?
        } else {
            return Ok(());
        };
        self.lose_devices(person, unlinked);
        Ok(())
    }

    fn write(&mut self, stage: &mut Stage, device: usize) -> Step {
        let (screen, person) = (stage.screen(device)?, stage.owners[device]);
        let chats = Vec::from_iter(screen.chats.iter().filter(|(_, it)| it.summary.can_write));
        if chats.is_empty() {
            return Ok(());
        }
        let (chat, shown) = *stage.dice.pick(&chats);
        let (to, text) = (shown.selector.clone(), stage.next_text());
        if !attempt(stage, device, Request::Send { to, text: text.clone() })? {
            return Ok(());
        }
        let people = match chat {
            Chat::With(other) | Chat::Former(other) => vec![person, *other],
            Chat::Group => self.members.clone(),
            Chat::Notes => vec![person],
        };
        let has_timer = stage.find(device, &text)?.is_some_and(|item| item.timer_s.is_some());
        let (epoch, (erased, cleared)) = (self.epoch, Default::default());
        self.texts.insert(text, Text { people, epoch, has_timer, erased, cleared, is_owed: true });
        Ok(())
    }

    /// Does something with a message that a device shows.
    fn act(&mut self, stage: &mut Stage, device: usize) -> Step {
        let screen = stage.screen(device)?;
        let shown = Vec::from_iter(screen.chats.values().flat_map(|chat| &chat.messages));
        if shown.is_empty() {
            return self.write(stage, device);
        }
        let (name, item) = *stage.dice.pick(&shown);
        let (id, now) = (item.message.message_id.clone(), stage.world.now.wall().0);
        let permits = |action| item.view().permits(action, now);
        let request = match stage.dice.below(8) {
            0 => Request::Delete { id },
            1 if permits(MessageAction::DeleteForEveryone) => Request::DeleteForEveryone { id },
            2 | 3 if permits(MessageAction::Edit) => {
                Request::Edit { id, text: format!("{name}{EDIT_MARK}{}", stage.dice.below(1_000)) }
            }
            4..7 if !item.is_mine() => Request::MarkRead { id },
            _ => Request::React { id, emoji: (*stage.dice.pick(&["👍", "🎉", ""])).to_owned() },
        };
        let Some(text) = self.texts.get_mut(name) else { return Ok(()) };
        if attempt(stage, device, request.clone())? {
            text.epoch = self.epoch;
            match request {
                Request::Delete { .. } => text.erased.extend([stage.owners[device]]),
                Request::DeleteForEveryone { .. } => text.erased.extend(&text.people),
                _ => {}
            }
        }
        Ok(())
    }

    /// Changes a chat or a contact.
    fn arrange(&mut self, stage: &mut Stage, device: usize) -> Step {
        let (screen, person) = (stage.screen(device)?, stage.owners[device]);
        let chats = Vec::from_iter(&screen.chats);
        if chats.is_empty() {
            return Ok(());
        }
        let (chat, shown) = *stage.dice.pick(&chats);
        let (who, yes) = (shown.selector.clone(), stage.dice.chance(700));
        let name = format!("name{}", stage.dice.below(1_000));
        let request = match (stage.dice.below(9), chat) {
            _ if shown.summary.standing == ChatStanding::Blocked => Request::Unblock { who },
            (0, Chat::With(_)) => Request::Block { who },
            (1, Chat::With(_)) => Request::Verify { who, yes },
            (2, Chat::With(_)) => Request::Rename { who, name },
            (0..3, Chat::Group) => {
                Request::GroupSet { group: who, name: Some(name), announcements: None }
            }
            (3, _) => Request::Pin { who, yes },
            (4, _) => Request::Archive { who, yes },
            (5, Chat::With(_)) if yes => Request::DeleteConversation { who },
            (5, _) => Request::ClearConversation { who },
            _ => Request::SetTimer { who, seconds: *stage.dice.pick(&[0, 30, 86_400, 86_400]) },
        };
        if !attempt(stage, device, request.clone())? {
            return Ok(());
        }
        match request {
            Request::Block { .. } => self.disturbed.extend([person]),
            Request::ClearConversation { .. } | Request::DeleteConversation { .. } => {
                for (name, text) in &mut self.texts {
                    if shown.messages.contains_key(name) {
                        text.erased.insert(person);
                        text.epoch = self.epoch;
                    } else if text.epoch == self.epoch {
                        text.cleared.insert(person);
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Brings all devices online, ends the blocks, and checks what everybody expects.
    fn calm(&mut self, stage: &mut Stage) -> Step {
        stage.trace(format_args!("everybody is online"));
        for device in 0..stage.owners.len() {
            stage.world.devices[device].crash = None;
            stage.world.move_device(device, Some(device));
            stage.start(device)?;
        }
        stage.wait(30 * SECOND)?;
        for person in PEOPLE {
            for chat in stage.screen(person)?.chats.values() {
                if chat.summary.standing == ChatStanding::Blocked {
                    stage.command(person, Request::Unblock { who: chat.selector.clone() })?;
                }
            }
        }
        for text in self.texts.values_mut().filter(|text| text.epoch == self.epoch) {
            text.is_owed &= !text.people.iter().any(|person| self.disturbed.contains(person));
        }
        if !core::mem::take(&mut self.disturbed).is_empty() {
            stage.wait(MINUTE)?;
        }
        stage.within(CALM_S, "once all are online", |stage| self.lack(stage))?;
        self.epoch += 1;
        let devices = stage.running(&PEOPLE);
        self.unlinked.iter().for_each(|unlinked| stage.forbid_sealing(&devices, *unlinked));
        Ok(())
    }

    fn lack(&self, stage: &mut Stage) -> Step<Lack> {
        for person in PEOPLE {
            let exempt = self.timed_before_linking(stage, person)?;
            if let lack @ Some(_) = stage.disagreement(person, &exempt)? {
                return Ok(lack);
            }
        }
        for (name, text) in self.texts.iter().filter(|(_, text)| text.is_owed) {
            let mut contents = BTreeSet::new();
            for person in &text.people {
                let item = stage.find(*person, name)?;
                // Deleting a message stops its delivery, and that of the actions on it.
                let may_lack =
                    text.has_timer || !text.erased.is_empty() || !text.cleared.is_empty();
                let is_right = match item {
                    Some(_) => !text.erased.contains(person),
                    None => may_lack,
                };
                if !is_right {
                    let state = if item.is_some() { "not deleted" } else { "missing" };
                    return Ok(lack_unless(false, *person, format!("{name} is {state}")));
                }
                contents.extend(item.as_ref().filter(|_| !may_lack).map(content_of));
            }
            if contents.len() > 1 {
                return Ok(lack_unless(false, text.people[0], format!("people see {contents:?}")));
            }
        }
        Ok(None)
    }

    /// Returns the timed texts that are older than one of a person's devices. The manual says that
    /// a new device does not get them.
    fn timed_before_linking(&self, stage: &mut Stage, person: usize) -> Step<Vec<&str>> {
        let linked_at =
            stage.devices_view(person)?.devices.iter().filter_map(|it| it.linked_at).max();
        let mut exempt = Vec::new();
        for (name, _) in self.texts.iter().filter(|(_, text)| text.has_timer) {
            if stage.find(person, name)?.is_some_and(|it| Some(it.message.stored_at) <= linked_at) {
                exempt.push(name.as_str());
            }
        }
        Ok(exempt)
    }
}

/// Runs a request, and returns false if it is refused, which tells the user.
fn attempt(stage: &mut Stage, device: usize, request: Request) -> Step<bool> {
    stage.trace(format_args!("n{device} runs {request:?}"));
    let answer = stage.answer(device, request)?;
    if let Err(error) = &answer {
        stage.trace(format_args!("n{device} may not: {error}"));
    }
    Ok(answer.is_ok())
}
