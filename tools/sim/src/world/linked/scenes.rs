//! Scenes of two contacts: linking, writing, reading, pushes and timers.

use tortalk_api::protocol::{DeliveryIcon, DeviceRole, ErrorKind, Request, Response, TimelineItem};

use super::screens::{Chat, content_of};
use super::users::Kind;
use super::{ALICE, BOB, CAROL, Stage, Step, lack_unless};
use crate::actions::EDIT_MARK;
use crate::device::PendingCommand;
use crate::linked::Scene;
use crate::time::{DAY, MINUTE, SECOND};

pub(super) const ALL: &[Scene] = &[
    Scene::new("wrong-digits", 1, wrong_digits),
    Scene::new("short-history", 1, |stage| history(stage, 60)),
    // With the two contact requests, these are 5,000 messages.
    Scene::new("long-history", 1, |stage| history(stage, 4_998)),
    Scene::new("first-texts", 2, first_texts),
    Scene::new("later-by-relay", 2, |stage| later(stage, 5)),
    Scene::new("later-on-a-link", 2, |stage| later(stage, 1)),
    Scene::new("closed-page", 2, closed_page),
    Scene::new("open-chat", 1, open_chat),
    Scene::new("write-and-close", 2, write_and_close),
    Scene::new("sixty-days", 1, sixty_days),
    Scene::new("timed", 2, timed),
    Scene::new("bystander", 1, bystander),
];

pub(super) const BOTH: &[usize] = &[ALICE, BOB];

impl Stage {
    /// Alice and Bob are contacts, and Alice has a phone, which this returns.
    pub(super) fn couple(&mut self) -> Step<usize> {
        self.cast(2, &[(ALICE, BOB)])?;
        self.watch().involved.insert(BOB);
        let phone = self.link(ALICE, Kind::Phone)?;
        self.wait(15 * SECOND).map(|()| phone)
    }

    /// Lets every running device of two contacts write to the other.
    pub(super) fn write_on_all(&mut self, a: usize, b: usize) -> Step<Vec<String>> {
        let chat = |person| Chat::With(if person == a { b } else { a });
        let devices = self.running(&[a, b]).into_iter();
        devices.map(|device| self.write(device, chat(self.owners[device]))).collect()
    }

    pub(super) fn pushes(&mut self, device: usize) -> u32 {
        self.watch().pushes.get(&device).copied().unwrap_or(0)
    }

    pub(super) fn set_timer(&mut self, device: usize, other: usize, seconds: u32) -> Step {
        let who = self.selector(device, Chat::With(other))?;
        self.command(device, Request::SetTimer { who, seconds })?;
        self.expect_agreement(5, "a new timer")?;
        self.wait(5 * SECOND)
    }
}

pub(super) fn icon(item: Option<&TimelineItem>) -> Option<DeliveryIcon> {
    item?.view().delivery.as_ref().map(|delivery| delivery.icon)
}

/// Three wrong entries end the linking, and the device that has asked gets nothing.
fn wrong_digits(stage: &mut Stage) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    let phone = stage.create_device(ALICE, Kind::Phone)?;
    stage.command(ALICE, Request::OpenDeviceLink)?;
    let code = stage.devices_view(ALICE)?.offer.unwrap_or_default().link;
    stage.command(phone, Request::LinkDevice { code, name: String::new(), without_tor: false })?;
    stage.within(10, "the main device asks for the digits", |stage| {
        let offer = stage.devices_view(ALICE)?.offer.unwrap_or_default();
        Ok(lack_unless(offer.asking.len() == 1, ALICE, "nobody asks"))
    })?;
    let is_listed = !stage.screen(ALICE)?.requests.is_empty();
    stage.ensure(!is_listed, ALICE, "the link request is shown as a contact request")?;
    let right = stage.devices_view(phone)?.digits.unwrap_or_default();
    let wrong = if right == "000000" { "000001" } else { "000000" };
    for digits in [wrong, wrong, wrong, &right] {
        let request = Request::ConfirmDeviceLink { digits: digits.to_owned(), replace: None };
        let error = stage.answer(ALICE, request)?.err().map(|error| error.kind);
        let is_refused =
            error == Some(ErrorKind::WrongDigits) || digits == right && error.is_some();
        stage.ensure(is_refused, ALICE, "the digits are not refused")?;
    }
    stage.wait(MINUTE)?;
    let is_linked = stage.devices_view(phone)?.role == DeviceRole::Linked
        || stage.screen(phone)?.chats.contains_key(&Chat::With(BOB));
    stage.ensure(!is_linked, phone, "it is linked without the digits")
}

fn history(stage: &mut Stage, messages: usize) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    for number in 0..messages {
        let (from, to) = if number % 2 == 0 { (ALICE, BOB) } else { (BOB, ALICE) };
        let request = Request::Send { to: stage.world.identity_text(to), text: stage.next_text() };
        stage.world.devices[from].submit(request, PendingCommand::Other);
        if number % 50 == 49 || number + 1 == messages {
            BOTH.iter().try_for_each(|device| stage.world.wake(*device))?;
            stage.wait(5 * SECOND)?;
        }
    }
    let phone = stage.begin_link(ALICE, Kind::Phone)?;
    let unread = stage.screen(ALICE)?.chats[&Chat::With(BOB)].summary.unread;
    // Reading whole timelines at every glance would take longer than the transfer.
    stage.within(60, "the history after the digits", |stage| {
        let Response::ChatList { chats } = stage.query(phone, Request::ChatList)? else {
            return Ok(lack_unless(false, phone, "no chat list"));
        };
        let is_sent = stage.devices_view(ALICE)?.devices.iter().all(|line| line.waiting == 0);
        let is_there = is_sent && chats.iter().any(|chat| chat.unread == unread);
        Ok(lack_unless(is_there, phone, "messages are missing"))
    })?;
    stage.expect_agreement(0, "the same messages")?;
    let order = |stage: &mut Stage, device| -> Step<Vec<String>> {
        let screen = stage.screen(device)?;
        let mut all = Vec::from_iter(&screen.chats[&Chat::With(BOB)].messages);
        all.sort_by_key(|(_, item)| item.message.row);
        Ok(all.into_iter().map(|(text, _)| text.clone()).collect())
    };
    let (here, there) = (order(stage, phone)?, order(stage, ALICE)?);
    stage.ensure(here.len() == messages && here == there, phone, "the order differs")?;
    let is_silent = stage.watch().reported.iter().all(|(device, _)| *device != phone);
    stage.ensure(is_silent, phone, "an old message is reported as new")
}

/// Everybody writes as early as their screen allows.
fn first_texts(stage: &mut Stage) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    if stage.seed.is_multiple_of(2) {
        stage.link(BOB, Kind::Computer)?;
    }
    let phone = stage.begin_link(ALICE, Kind::Phone)?;
    let mut texts =
        vec![stage.write(BOB, Chat::With(ALICE))?, stage.write(ALICE, Chat::With(BOB))?];
    stage.expect_chats(phone, 10)?;
    texts.extend(stage.write_on_all(ALICE, BOB)?);
    stage.expect_texts(15, "texts right after linking", BOTH, &texts)?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same messages")?;
    let is_told = stage.notices(BOB, Chat::With(ALICE))?.iter().any(|it| it.contains("linked-by"));
    stage.ensure(is_told, BOB, "the contact is not told of the linking")
}

/// One device of Alice acts, and the others follow within `limit_s`.
fn later(stage: &mut Stage, limit_s: u64) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    let (laptop, _) = (stage.link(ALICE, Kind::Computer)?, stage.link(BOB, Kind::Computer)?);
    if limit_s == 1 {
        stage.wait(15 * SECOND)?;
        (0..stage.owners.len()).for_each(|device| stage.world.move_device(device, Some(ALICE)));
    }
    stage.wait(30 * SECOND)?;
    let actor = if stage.seed.is_multiple_of(2) { laptop } else { ALICE };
    let (own, theirs) =
        (stage.write(actor, Chat::With(BOB))?, stage.write(BOB, Chat::With(ALICE))?);
    stage.expect_texts(limit_s, "a text", BOTH, &[own.clone(), theirs.clone()])?;
    stage.within(limit_s, "its delivery", |stage| {
        stage.lack_of(&[ALICE], &own, |item| icon(item) == Some(DeliveryIcon::Delivered))
    })?;
    stage.read(actor, &theirs)?;
    stage.within(limit_s, "reading", |stage| {
        stage.lack_of(&[ALICE], &theirs, |it| it.is_some_and(|it| it.message.read == Some(true)))
    })?;
    stage.within(5, "the read receipt", |stage| {
        stage.lack_of(&[BOB], &theirs, |item| icon(item) == Some(DeliveryIcon::Read))
    })?;
    stage.act_on(actor, &own, |id| Request::Edit { id, text: format!("{own}{EDIT_MARK}new") })?;
    stage.act_on(actor, &own, |id| Request::React { id, emoji: "👍".to_owned() })?;
    stage.within(limit_s, "an edit and a reaction", |stage| {
        let is_changed = |content: String| content.contains("new") && content.contains('👍');
        stage.lack_of(BOTH, &own, |item| item.map(content_of).is_some_and(is_changed))
    })?;
    stage.act_on(actor, &own, |id| Request::DeleteForEveryone { id })?;
    stage.act_on(actor, &theirs, |id| Request::Delete { id })?;
    stage.within(limit_s, "deleting", |stage| {
        let local = stage.lack_of(&[ALICE], &theirs, |item| item.is_none())?;
        Ok(local.or(stage.lack_of(BOTH, &own, |item| item.is_none())?))
    })?;
    let who = stage.selector(actor, Chat::With(BOB))?;
    stage.command(actor, Request::Rename { who: who.clone(), name: "Robert".to_owned() })?;
    stage.command(actor, Request::Verify { who: who.clone(), yes: true })?;
    stage.command(actor, Request::Pin { who: who.clone(), yes: true })?;
    let note = stage.write(actor, Chat::Notes)?;
    stage.expect_agreement(limit_s, "a name, a pin and a note")?;
    stage.expect_texts(0, "the note", &[ALICE], &[note])?;
    let last = stage.write_on_all(ALICE, BOB)?;
    stage.expect_texts(limit_s, "a text", BOTH, &last)?;
    stage.command(actor, Request::ClearConversation { who })?;
    stage.within(limit_s, "clearing", |stage| {
        stage.lack_of(&[ALICE], &last[0], |it| it.is_none())
    })?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same messages")?;
    stage.expect_texts(0, "the contact keeps theirs", &[BOB], &[theirs])
}

/// The computer is off and the page closed.
fn closed_page(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    if stage.seed.is_multiple_of(2) {
        stage.set_timer(ALICE, BOB, 3_600)?;
    }
    stage.stop(ALICE);
    stage.stop(phone);
    let text = stage.write(BOB, Chat::With(ALICE))?;
    stage.within(15, "a push", |stage| Ok(lack_unless(stage.pushes(phone) > 0, phone, "none")))?;
    stage.wait(MINUTE)?;
    stage.start(phone)?;
    stage.expect_texts(5, "the text after opening", BOTH, std::slice::from_ref(&text))?;
    stage.within(5, "its delivery", |stage| {
        stage.lack_of(&[BOB], &text, |item| icon(item) == Some(DeliveryIcon::Delivered))
    })?;
    stage.stop(phone);
    stage.start(ALICE)?;
    stage.expect_texts(5, "the text on the computer", BOTH, &[text])?;
    stage.wait(MINUTE)?;
    let pushes = stage.pushes(phone);
    stage.ensure(pushes == 1, phone, "one text rings more than once")
}

/// The phone is silent while the user reads at the computer, and rings once they have left.
fn open_chat(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(phone);
    for _ in 0..3 {
        let text = stage.write(BOB, Chat::With(ALICE))?;
        stage.expect_texts(5, "a text", BOTH, std::slice::from_ref(&text))?;
        stage.read(ALICE, &text)?;
        stage.write(ALICE, Chat::With(BOB))?;
    }
    stage.wait(2 * MINUTE)?;
    let pushes = stage.pushes(phone);
    stage.ensure(pushes == 0, phone, "it rings for what was read at once")?;
    stage.write(BOB, Chat::With(ALICE))?;
    // The relay may pause for one of the 75 s that users allow.
    stage.within(15, "a push", |stage| Ok(lack_unless(stage.pushes(phone) > 0, phone, "none")))
}

/// The phone writes with the computer off, and is closed as soon as the text is at the relay.
fn write_and_close(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    if stage.seed.is_multiple_of(2) {
        stage.set_timer(phone, BOB, 3_600)?;
    }
    stage.stop(ALICE);
    stage.stop(BOB);
    let text = stage.write(phone, Chat::With(BOB))?;
    stage.within(5, "\"At the relay\"", |stage| {
        stage.lack_of(&[ALICE], &text, |item| icon(item) == Some(DeliveryIcon::AtRelay))
    })?;
    stage.stop(phone);
    stage.start(BOB)?;
    stage.expect_texts(15, "the text at the contact", BOTH, std::slice::from_ref(&text))?;
    stage.start(ALICE)?;
    stage.start(phone)?;
    stage.within(15, "its delivery", |stage| {
        stage.lack_of(&[ALICE], &text, |item| icon(item) == Some(DeliveryIcon::Delivered))
    })?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same messages")
}

fn sixty_days(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    let old = stage.write(BOB, Chat::With(ALICE))?;
    stage.expect_texts(5, "a text", BOTH, std::slice::from_ref(&old))?;
    stage.stop(phone);
    stage.act_on(ALICE, &old, |id| Request::Delete { id })?;
    for _ in 0..12 {
        stage.write_on_all(ALICE, BOB)?;
        stage.wait(MINUTE)?;
        BOTH.iter().for_each(|device| stage.stop(*device));
        stage.wait(5 * DAY)?;
        BOTH.iter().try_for_each(|device| stage.start(*device))?;
        stage.wait(MINUTE)?;
    }
    stage.start(phone)?;
    stage.expect_agreement(60, "the same chats after 60 days")?;
    stage.stop(ALICE);
    let texts = stage.write_on_all(ALICE, BOB)?;
    stage.expect_texts(15, "texts without the computer", BOTH, &texts)
}

/// Timed texts are read on one device each. In even seeds the phone is closed until they end.
fn timed(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.set_timer(BOB, ALICE, 30)?;
    let mut texts = vec![stage.write(phone, Chat::With(BOB))?];
    stage.expect_texts(5, "a timed text", BOTH, &texts)?;
    if stage.seed.is_multiple_of(2) {
        stage.stop(phone);
    }
    texts.extend([stage.write(ALICE, Chat::With(BOB))?, stage.write(BOB, Chat::With(ALICE))?]);
    stage.expect_texts(5, "a timed text", BOTH, &texts)?;
    for (reader, text) in [BOB, BOB, ALICE].into_iter().zip(&texts) {
        stage.read(reader, text)?;
    }
    stage.wait(35 * SECOND)?;
    stage.start(phone)?;
    stage.wait(15 * SECOND)?;
    for text in &texts {
        stage.within(0, "the end", |stage| stage.lack_of(BOTH, text, |item| item.is_none()))?;
        let result = stage.world.check_erased(text);
        stage.world.on_device(ALICE, |_| result)?;
    }
    Ok(())
}

/// Carol knows only Bob, whose contact Alice has a phone. A text costs her what it always did.
fn bystander(stage: &mut Stage) -> Step {
    stage.cast(3, &[(ALICE, BOB), (BOB, CAROL)])?;
    stage.watch().involved.insert(BOB);
    let count_deposits = |stage: &mut Stage| -> Step<usize> {
        stage.wait(MINUTE)?;
        let before = stage.watch().recording.len();
        for (from, to) in [(BOB, CAROL), (CAROL, BOB)] {
            stage.write(from, Chat::With(to))?;
            stage.wait(MINUTE)?;
        }
        Ok(stage.watch().recording.len() - before)
    };
    let before = count_deposits(stage)?;
    stage.link(ALICE, Kind::Phone)?;
    let after = count_deposits(stage)?;
    let seen = format!("two texts and their receipts take {before} and {after} envelopes");
    stage.ensure([before, after] == [4, 4], CAROL, &seen)
}
