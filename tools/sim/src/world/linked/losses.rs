//! Scenes in which a device crashes, is unlinked or loses its main device.

use tortalk_api::protocol::{DeviceRole, ErrorKind, Request};

use super::scenes::BOTH;
use super::screens::Chat;
use super::users::Kind;
use super::{ALICE, BOB, Stage, Step, lack_unless};
use crate::linked::Scene;
use crate::plan::CrashPoint;
use crate::time::{DAY, MINUTE, SECOND};

pub(super) const ALL: &[Scene] = &[
    Scene::new("unlinking", 2, unlinking),
    Scene::new("stolen-phone", 1, stolen_phone),
    Scene::new("leaving", 1, leaving),
    Scene::new("crash-while-linking", 9 * LINKING_COMMITS, crash_while_linking),
    Scene::new("restore", 2, restore),
    Scene::new("key-change", 1, key_change),
    Scene::new("last-sync", 1, last_sync),
    Scene::new("missed-unlinking", 1, missed_unlinking),
    Scene::new("contact-with-new-key", 2, contact_with_new_key),
];

pub(super) const CRASH_POINTS: [CrashPoint; 3] =
    [CrashPoint::BeforeCommit, CrashPoint::BeforeOutput, CrashPoint::MidOutput];
/// More commits than a device makes for a linking.
const LINKING_COMMITS: u64 = 16;

impl Stage {
    /// Waits until a device says that it is unlinked, and checks that it is read-only.
    fn expect_unlinked(&mut self, device: usize, limit_s: u64) -> Step {
        self.within(limit_s, "the device says that it is unlinked", |stage| {
            let role = stage.devices_view(device)?.role;
            Ok(lack_unless(role == DeviceRole::Unlinked, device, format!("it is {role:?}")))
        })?;
        let request = Request::Send { to: self.world.identity_text(BOB), text: self.next_text() };
        let error = self.answer(device, request)?.err().map(|error| error.kind);
        self.ensure(error == Some(ErrorKind::Unlinked), device, "it still writes")
    }

    /// Checks that after 15 s the others talk, and that none of them seals to the device.
    fn expect_excluded(&mut self, device: usize) -> Step {
        self.wait(15 * SECOND)?;
        self.forbid_sealing(&self.running(BOTH), device);
        let texts = self.write_on_all(ALICE, BOB)?;
        self.expect_texts(15, "texts among the others", BOTH, &texts)?;
        self.wait(MINUTE)?;
        let is_read = self.find(device, &texts[0])?.is_some();
        self.ensure(!is_read, device, "it still reads")
    }

    /// Checks that the user can link a new device and write on it.
    fn expect_new_link(&mut self) -> Step {
        self.link(ALICE, Kind::Phone)?;
        let texts = self.write_on_all(ALICE, BOB)?;
        self.expect_texts(15, "texts right after linking", BOTH, &texts)
    }
}

/// Alice unlinks one of two devices. In even seeds Bob has only his phone on.
fn unlinking(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.link(ALICE, Kind::Computer)?;
    stage.link(BOB, Kind::Phone)?;
    let kept = stage.write_on_all(ALICE, BOB)?;
    stage.expect_texts(15, "texts right after linking", BOTH, &kept)?;
    stage.wait(15 * SECOND)?;
    if stage.seed.is_multiple_of(2) {
        stage.stop(BOB);
    }
    stage.unlink(phone)?;
    stage.expect_excluded(phone)?;
    stage.expect_unlinked(phone, 0)?;
    let is_kept = stage.find(phone, &kept[0])?.is_some();
    stage.ensure(is_kept, phone, "it cannot be read any more")?;
    stage.start(BOB)?;
    stage.within(15, "the contact is told", |stage| {
        let notices = stage.notices(BOB, Chat::With(ALICE))?;
        Ok(lack_unless(notices.iter().any(|id| id.contains("unlinked-by")), BOB, "no notice"))
    })?;
    stage.expect_agreement(15, "the same chats")
}

/// The phone is offline when it is unlinked, and sends what was written on it afterwards.
fn stolen_phone(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    let kept = stage.write(BOB, Chat::With(ALICE))?;
    stage.expect_texts(5, "a text", BOTH, std::slice::from_ref(&kept))?;
    stage.world.move_device(phone, None);
    stage.unlink(phone)?;
    stage.expect_excluded(phone)?;
    let forged = stage.write(phone, Chat::With(BOB))?;
    stage.act_on(phone, &kept, |id| Request::Delete { id })?;
    stage.world.move_device(phone, Some(phone));
    stage.expect_unlinked(phone, 15)?;
    stage.wait(MINUTE)?;
    stage.within(0, "its text is refused", |stage| {
        stage.lack_of(BOTH, &forged, |it| it.is_none())
    })?;
    stage.expect_texts(0, "its deletion is refused", BOTH, &[kept])
}

/// The phone unlinks itself, after writing while the computer is off.
fn leaving(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(ALICE);
    let last = stage.write(phone, Chat::With(BOB))?;
    stage.wait(5 * SECOND)?;
    stage.command(phone, Request::Unlink { device: stage.world.identity_text(phone) })?;
    stage.linked.clear();
    stage.expect_unlinked(phone, 0)?;
    stage.wait(5 * SECOND)?;
    stage.start(ALICE)?;
    stage.expect_texts(5, "its last text", BOTH, &[last])?;
    stage.expect_excluded(phone)?;
    let is_alone = stage.devices_view(ALICE)?.devices.iter().all(|line| line.is_main);
    stage.ensure(is_alone, ALICE, "the phone is still listed")?;
    stage.expect_new_link()
}

/// The seed selects a device, one of its commits and a point in it.
fn crash_while_linking(stage: &mut Stage) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    let mut texts = stage.write_on_all(ALICE, BOB)?;
    stage.wait(5 * SECOND)?;
    let variant = usize::try_from(stage.seed % 9).expect("it is below 9");
    let (victim, point) = (variant % 3, CRASH_POINTS[variant / 3]);
    match (stage.seed / 9 % LINKING_COMMITS).checked_sub(1) {
        Some(commits) => stage.watch().crash = Some((victim, commits, point)),
        None if victim <= BOB => stage.world.devices[victim].crash = Some((point, SECOND)),
        None => {}
    }
    let phone = stage.begin_link(ALICE, Kind::Phone)?;
    stage.expect_chats(phone, 15)?;
    stage.wait(15 * SECOND)?;
    stage.watch().crash = None;
    for device in [ALICE, BOB, phone] {
        stage.start(device)?;
        stage.world.devices[device].crash = None;
    }
    stage.wait(5 * SECOND)?;
    stage.stop(ALICE);
    texts.extend(stage.write_on_all(ALICE, BOB)?);
    stage.expect_texts(15, "texts without the computer", BOTH, &texts)
}

/// Alice restores a backup, which in even seeds is older than the linking.
fn restore(stage: &mut Stage) -> Step {
    stage.cast(2, &[(ALICE, BOB)])?;
    stage.watch().involved.insert(BOB);
    stage.back_up(ALICE)?;
    let phone = stage.link(ALICE, Kind::Phone)?;
    stage.wait(15 * SECOND)?;
    if stage.seed % 2 == 1 {
        stage.back_up(ALICE)?;
    }
    stage.restore(ALICE)?;
    stage.expect_excluded(phone)?;
    // A backup without the phone cannot address it, so the phone finds out when it is next opened.
    stage.stop(phone);
    stage.expect_unlinked(phone, 15)?;
    stage.expect_new_link()
}

fn key_change(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    let code = stage.make_code(ALICE)?;
    stage.link(BOB, Kind::Phone)?;
    stage.wait(15 * SECOND)?;
    stage.change_key(ALICE, &code)?;
    stage.expect_excluded(phone)?;
    stage.expect_unlinked(phone, 0)?;
    stage.expect_new_link()?;
    stage.expect_agreement(15, "the same chats")
}

/// The phone stays closed until the relay has dropped the notice of its unlinking.
fn missed_unlinking(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(phone);
    stage.unlink(phone)?;
    stage.wait(MINUTE)?;
    BOTH.iter().for_each(|device| stage.stop(*device));
    stage.wait(20 * DAY)?;
    stage.start(ALICE)?;
    stage.wait(MINUTE)?;
    stage.watch().farewells.insert((ALICE, phone), 1);
    stage.expect_unlinked(phone, 15)
}

/// Bob replaces his key before Alice links her second device. In even seeds she has blocked him.
fn contact_with_new_key(stage: &mut Stage) -> Step {
    stage.couple()?;
    let code = stage.make_code(BOB)?;
    stage.wait(15 * SECOND)?;
    if stage.seed.is_multiple_of(2) {
        stage.command(ALICE, Request::Block { who: stage.world.identity_text(BOB) })?;
    }
    stage.change_key(BOB, &code)?;
    stage.wait(15 * SECOND)?;
    stage.link(ALICE, Kind::Computer)?;
    stage.wait(MINUTE)?;
    stage.expect_agreement(0, "the same chats")
}

/// The phone confirms and writes, and is lost an hour before the computer fetches that.
fn last_sync(stage: &mut Stage) -> Step {
    let phone = stage.couple()?;
    stage.stop(phone);
    stage.write(ALICE, Chat::Notes)?;
    stage.wait(5 * SECOND)?;
    stage.stop(ALICE);
    stage.wait(10 * MINUTE)?;
    stage.write(phone, Chat::Notes)?;
    stage.wait(5 * SECOND)?;
    stage.stop(phone);
    let lost_at = stage.world.now.wall().0;
    stage.wait(60 * MINUTE)?;
    stage.start(ALICE)?;
    stage.wait(15 * SECOND)?;
    let synced_at = stage.devices_view(ALICE)?.devices.last().and_then(|line| line.synced_at);
    let is_true = synced_at.is_some_and(|at| at.abs_diff(lost_at) <= 2 * MINUTE);
    stage.ensure(is_true, ALICE, "the last sync is not when the phone last ran")
}
