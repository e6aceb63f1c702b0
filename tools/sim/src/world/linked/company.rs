//! Scenes in which a linked device meets new people and writes in groups.

use tortalk_api::protocol::{ChatStanding, DeliveryState, ErrorKind, Request};

use super::scenes::BOTH;
use super::screens::Chat;
use super::users::Kind;
use super::{ALICE, BOB, CAROL, Stage, Step, lack_unless};
use crate::linked::Scene;
use crate::time::{MINUTE, SECOND};

pub(super) const ALL: &[Scene] = &[
    Scene::new("phone-adds", 2, |stage| meet(stage, true)),
    Scene::new("phone-is-added", 2, |stage| meet(stage, false)),
    Scene::new("phone-answers", 2, phone_answers),
    Scene::new("phone-blocks", 1, phone_blocks),
    Scene::new("main-adds", 1, main_adds),
    Scene::new("group-confirmations", 1, confirmations),
    Scene::new("group-of-contacts", 2, |stage| group(stage, &[(BOB, CAROL)])),
    Scene::new("group-of-strangers", 2, |stage| group(stage, &[])),
    Scene::new("group-joining", 1, joining),
    Scene::new("group-rings", 1, group_rings),
    Scene::new("waiting-members", 1, waiting_members),
    Scene::new("waiting-commands", 1, waiting_commands),
];

const EVERYBODY: &[usize] = &[ALICE, BOB, CAROL];

impl Stage {
    pub(super) fn accept_request(&mut self, device: usize, from: usize) -> Step {
        self.within(15, "the request", |stage| {
            let requests = stage.screen(device)?.requests.clone();
            Ok(lack_unless(requests == [from], device, format!("the requests are {requests:?}")))
        })?;
        let who = self.world.identity_text(from);
        self.command(device, Request::Accept { who, name: String::new() }).map(drop)
    }

    /// Lets every running device write in the group as soon as it can.
    fn write_in_group(&mut self) -> Step<Vec<String>> {
        let mut texts = Vec::new();
        for device in self.running(EVERYBODY) {
            self.within(15, "the group can be written in", |stage| {
                Ok(lack_unless(stage.screen(device)?.can_write(Chat::Group), device, "it cannot"))
            })?;
            texts.push(self.write(device, Chat::Group)?);
        }
        Ok(texts)
    }
}

/// Alice meets Bob with her computer off. In even seeds, his is off too.
fn meet(stage: &mut Stage, alice_asks: bool) -> Step {
    stage.cast(2, &[])?;
    stage.watch().involved.insert(BOB);
    let phone = stage.link(ALICE, Kind::Phone)?;
    let bob = if stage.seed.is_multiple_of(2) { stage.link(BOB, Kind::Phone)? } else { BOB };
    stage.wait(15 * SECOND)?;
    stage.stop(ALICE);
    if bob != BOB {
        stage.stop(BOB);
    }
    let (asker, asked) = if alice_asks { (phone, bob) } else { (bob, phone) };
    let greeting = stage.next_text();
    stage.add(asker, asked, &greeting)?;
    stage.accept_request(asked, stage.owners[asker])?;
    let mut texts = stage.write_on_all(ALICE, BOB)?;
    stage.expect_texts(15, "texts right after adding", BOTH, &texts)?;
    BOTH.iter().try_for_each(|device| stage.start(*device))?;
    texts.push(greeting);
    stage.expect_texts(15, "the texts on the computer", BOTH, &texts)?;
    let texts = stage.write_on_all(ALICE, BOB)?;
    stage.expect_texts(15, "texts from every device", BOTH, &texts)?;
    stage.wait(MINUTE)?;
    for (person, other) in [(ALICE, BOB), (BOB, ALICE)] {
        let screen = stage.screen(person)?;
        let is_accepted =
            screen.chats[&Chat::With(other)].summary.standing == ChatStanding::Accepted;
        stage.ensure(is_accepted && screen.requests.is_empty(), person, "a request is left")?;
    }
    stage.expect_agreement(0, "the same chats")
}

/// Bob asks both of Alice's devices while her computer is off. In even seeds she declines.
fn phone_answers(stage: &mut Stage) -> Step {
    stage.cast(2, &[])?;
    stage.watch().involved.insert(BOB);
    let phone = stage.link(ALICE, Kind::Phone)?;
    stage.wait(15 * SECOND)?;
    stage.stop(ALICE);
    let greeting = stage.next_text();
    stage.add(BOB, phone, &greeting)?;
    stage.wait(15 * SECOND)?;
    let (who, declines) = (stage.world.identity_text(BOB), stage.seed.is_multiple_of(2));
    if declines {
        stage.command(phone, Request::Decline { who })?;
    } else {
        stage.accept_request(phone, BOB)?;
    }
    stage.wait(15 * SECOND)?;
    stage.start(ALICE)?;
    stage.wait(MINUTE)?;
    let is_asked = !stage.screen(ALICE)?.requests.is_empty();
    stage.ensure(!is_asked, ALICE, "the computer asks again")?;
    let is_shown = stage.find(ALICE, &greeting)?.is_some();
    stage.ensure(is_shown != declines, ALICE, "the greeting does not match the answer")?;
    stage.expect_agreement(0, "the same chats")
}

/// Bob writes after Alice has blocked him on her phone, and before her computer starts.
fn phone_blocks(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(ALICE);
    stage.command(phone, Request::Block { who: stage.world.identity_text(BOB) })?;
    stage.wait(5 * SECOND)?;
    let text = stage.write(BOB, Chat::With(ALICE))?;
    stage.wait(5 * SECOND)?;
    stage.start(ALICE)?;
    stage.wait(MINUTE)?;
    stage
        .within(0, "his text is refused", |stage| stage.lack_of(&[ALICE], &text, |it| it.is_none()))
}

/// Every device of Alice shows who has her texts, and a timed one ends without the computer.
fn confirmations(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.found_group(ALICE, &[BOB])?;
    stage.wait(15 * SECOND)?;
    let expect_delivered = |stage: &mut Stage, limit_s, text: &str| {
        stage.within(limit_s, "a group's text is shown as delivered", |stage| {
            stage.lack_of(&[ALICE], text, |item| {
                item.is_some_and(|it| it.message.delivery_state() == Some(DeliveryState::Delivered))
            })
        })
    };
    let first = stage.write(ALICE, Chat::Group)?;
    expect_delivered(stage, 10, &first)?;
    stage.stop(ALICE);
    let second = stage.write(phone, Chat::Group)?;
    expect_delivered(stage, 5, &second)?;
    stage.start(ALICE)?;
    expect_delivered(stage, 10, &second)?;
    let who = stage.selector(ALICE, Chat::Group)?;
    stage.command(ALICE, Request::SetTimer { who, seconds: 30 })?;
    stage.link(ALICE, Kind::Computer)?;
    expect_delivered(stage, 10, &first)?;
    stage.link(BOB, Kind::Phone)?;
    stage.wait(5 * SECOND)?;
    stage.stop(BOB);
    let third = stage.write(ALICE, Chat::Group)?;
    expect_delivered(stage, 5, &third)?;
    stage.stop(ALICE);
    let timed = stage.write(phone, Chat::Group)?;
    stage.expect_texts(5, "a timed text in a group", BOTH, std::slice::from_ref(&timed))?;
    stage.within(40, "it ends", |stage| stage.lack_of(&[ALICE], &timed, |item| item.is_none()))
}

/// Bob asks Alice's computer, and she accepts on her phone.
fn main_adds(stage: &mut Stage) -> Step {
    stage.cast(2, &[])?;
    stage.watch().involved.insert(BOB);
    let phone = stage.link(ALICE, Kind::Phone)?;
    let greeting = stage.next_text();
    stage.add(BOB, ALICE, &greeting)?;
    stage.accept_request(phone, BOB)?;
    let texts =
        [greeting, stage.write(phone, Chat::With(BOB))?, stage.write(BOB, Chat::With(ALICE))?];
    stage.expect_texts(15, "texts right after adding", BOTH, &texts)?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same chats")
}

/// Bob and Carol, who are contacts of the owner, use their phones with their computers off. In
/// even seeds they link them after joining.
fn group(stage: &mut Stage, further_contacts: &[(usize, usize)]) -> Step {
    stage.cast(3, &[&[(ALICE, BOB), (ALICE, CAROL)], further_contacts].concat())?;
    stage.watch().involved.extend(EVERYBODY);
    let mut texts = Vec::new();
    if stage.seed.is_multiple_of(2) {
        stage.found_group(ALICE, &[BOB, CAROL])?;
        texts = stage.write_in_group()?;
    }
    let (phone, _) = (stage.link(BOB, Kind::Phone)?, stage.link(CAROL, Kind::Phone)?);
    if stage.seed % 2 == 1 {
        stage.found_group(ALICE, &[BOB, CAROL])?;
    }
    stage.wait(15 * SECOND)?;
    stage.stop(BOB);
    stage.stop(CAROL);
    texts.extend(stage.write_in_group()?);
    stage.expect_texts(15, "group texts, computers off", EVERYBODY, &texts)?;
    let (own, other) = (stage.write(phone, Chat::Group)?, stage.write(ALICE, Chat::Group)?);
    stage.expect_texts(5, "later group texts", EVERYBODY, &[own.clone(), other.clone()])?;
    stage.act_on(phone, &other, |id| Request::React { id, emoji: "👍".to_owned() })?;
    stage.act_on(phone, &own, |id| Request::DeleteForEveryone { id })?;
    stage.read(phone, &other)?;
    for (limit_s, what) in [(5, "a reaction and a deletion"), (15, "the same on the computers")] {
        stage.within(limit_s, what, |stage| {
            let is_liked = |it: Option<&_>| it.map(super::screens::content_of);
            let liked = stage.lack_of(EVERYBODY, &other, |it| {
                is_liked(it).is_some_and(|it| it.contains('👍'))
            })?;
            Ok(liked.or(stage.lack_of(EVERYBODY, &own, |item| item.is_none())?))
        })?;
        EVERYBODY.iter().try_for_each(|device| stage.start(*device))?;
    }
    stage.expect_texts(15, "the texts on the computers", EVERYBODY, &texts)?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same chats")
}

/// Everybody writes right after joining, and Bob accepts on his phone.
fn joining(stage: &mut Stage) -> Step {
    stage.cast(3, &[(ALICE, BOB), (ALICE, CAROL)])?;
    stage.watch().involved.extend(EVERYBODY);
    let (phone, _) = (stage.link(BOB, Kind::Phone)?, stage.link(CAROL, Kind::Phone)?);
    let people = [BOB, CAROL].map(|person| stage.world.identity_text(person)).to_vec();
    stage.command(ALICE, Request::GroupCreate { name: "group".to_owned(), people, from: None })?;
    let mut texts = vec![stage.write(ALICE, Chat::Group)?];
    stage.accept_group(CAROL)?;
    stage.accept_group(phone)?;
    texts.extend(stage.write_in_group()?);
    stage.expect_texts(15, "texts right after joining", EVERYBODY, &texts)?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same chats")
}

/// A contact and a stranger write in the group while Bob's computer is off and his page closed.
fn group_rings(stage: &mut Stage) -> Step {
    stage.cast(3, &[(ALICE, BOB), (ALICE, CAROL)])?;
    stage.watch().involved.extend(EVERYBODY);
    stage.found_group(ALICE, &[BOB, CAROL])?;
    let phone = stage.link(BOB, Kind::Phone)?;
    stage.wait(30 * SECOND)?;
    stage.stop(BOB);
    for author in [ALICE, CAROL] {
        stage.stop(phone);
        let (before, text) = (stage.pushes(phone), stage.write(author, Chat::Group)?);
        stage.within(15, "a push for a group", |stage| {
            Ok(lack_unless(stage.pushes(phone) > before, phone, "none"))
        })?;
        stage.start(phone)?;
        stage.expect_texts(5, "the text after opening", EVERYBODY, &[text])?;
        stage.wait(15 * SECOND)?;
    }
    Ok(())
}

/// Timed texts between members who are not contacts wait for the main device, and the chat says so.
fn waiting_members(stage: &mut Stage) -> Step {
    stage.cast(3, &[(ALICE, BOB), (ALICE, CAROL)])?;
    stage.watch().involved.extend(EVERYBODY);
    stage.found_group(ALICE, &[BOB, CAROL])?;
    let phone = stage.link(BOB, Kind::Phone)?;
    stage.wait(15 * SECOND)?;
    stage.stop(BOB);
    let says_so = |stage: &mut Stage| -> Step<bool> {
        Ok(stage.notices(phone, Chat::Group)?.iter().any(|id| id == "view-device-members-wait"))
    };
    let is_early = says_so(stage)?;
    stage.ensure(!is_early, phone, "it says that texts without a timer wait")?;
    let who = stage.selector(ALICE, Chat::Group)?;
    stage.command(ALICE, Request::SetTimer { who, seconds: 86_400 })?;
    stage.within(2, "the notice that texts wait", |stage| {
        Ok(lack_unless(says_so(stage)?, phone, "no notice"))
    })?;
    let texts = stage.write_in_group()?;
    stage.wait(MINUTE)?;
    stage.start(BOB)?;
    stage.expect_texts(15, "the texts once the computer runs", EVERYBODY, &texts)
}

/// The phone creates a group with the computer off, and says that this waits.
fn waiting_commands(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(ALICE);
    let error = stage.answer(phone, Request::OpenDeviceLink)?.err().map(|error| error.kind);
    stage.ensure(error == Some(ErrorKind::MainDeviceOnly), phone, "it links another device")?;
    let people = vec![stage.world.identity_text(BOB)];
    stage.command(phone, Request::GroupCreate { name: "group".to_owned(), people, from: None })?;
    let says_so = |stage: &mut Stage| -> Step<bool> {
        let notices = stage.devices_view(phone)?.notices;
        Ok(notices.iter().any(|notice| notice.text.id == "view-device-commands-wait"))
    };
    stage.within(2, "the notice that it waits", |stage| {
        Ok(lack_unless(says_so(stage)?, phone, "no notice"))
    })?;
    stage.wait(10 * MINUTE)?;
    stage.start(ALICE)?;
    stage.within(15, "the group once the computer runs", |stage| {
        let is_done = stage.screen(phone)?.can_write(Chat::Group) && !says_so(stage)?;
        Ok(lack_unless(is_done, phone, "it still waits"))
    })?;
    stage.accept_group(BOB)?;
    let group = stage.selector(phone, Chat::Group)?;
    for name in ["first", "second"] {
        let (group, name) = (group.clone(), Some(name.to_owned()));
        stage.command(phone, Request::GroupSet { group, name, announcements: None })?;
    }
    stage.wait(15 * SECOND)?;
    let name = stage.screen(BOB)?.chats[&Chat::Group].summary.conversation.name.clone();
    stage.ensure(name == "second", BOB, "the commands have not run in order")?;
    stage.expect_agreement(0, "the same chats")
}
