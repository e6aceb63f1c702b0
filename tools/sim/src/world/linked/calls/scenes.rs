//! Scripted calls. The seed selects the layout.

use tortalk_api::protocol::{CallOutcome, CallRoute, ErrorKind};

use super::episodes::Ending;
use super::{Callers, Layout, Setting};
use crate::linked::Scene;
use crate::time::{DAY, MINUTE, SECOND};
use crate::world::linked::{ALICE, BOB, CAROL, Stage, Step};
use crate::world::phones::Button;

const LAYOUTS: u64 = Layout::ALL.len() as u64;

pub(crate) const ALL: &[Scene] = &[
    Scene::new("stale-offer", LAYOUTS, stale_offer),
    Scene::new("wrong-clocks", LAYOUTS, wrong_clocks),
    Scene::new("both-at-once", LAYOUTS, both_at_once),
    Scene::new("network-change", LAYOUTS, network_change),
    Scene::new("muting", LAYOUTS, muting),
    Scene::new("ringing-hides", 2, ringing_hides),
    Scene::new("reasons", 1, reasons),
    Scene::new("block", LAYOUTS, block),
    Scene::new("timer", LAYOUTS, timer),
    Scene::new("every-device", LAYOUTS, every_device),
    Scene::new("declined-elsewhere", LAYOUTS, declined_elsewhere),
    Scene::new("main-device-off", LAYOUTS, main_device_off),
];

fn begin<'a>(stage: &'a mut Stage, linked: &[usize]) -> Step<Callers<'a>> {
    let layout = Layout::ALL[(stage.seed % LAYOUTS) as usize];
    Callers::new(stage, &Setting { layout, linked: linked.to_vec(), ..Setting::default() })
}

/// An old offer does not ring, and is a missed call.
fn stale_offer(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    callers.leave_stale_offer(ALICE, BOB)?;
    callers.calm()?;
    // The offer is still on its way when the caller gives up.
    callers.call(ALICE, BOB)?;
    callers.stage.world.press(ALICE, Button::HangUp);
    callers.finish()?;
    let has_rung = callers.stage.world.phones.calls.iter().any(|call| !call.rung.is_empty());
    callers.stage.ensure(!has_rung, BOB, "a cancelled offer has rung")
}

fn wrong_clocks(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    let [minutes, days] = [7 * MINUTE, 2 * DAY].map(u64::cast_signed);
    for offset_ms in [minutes, -minutes, -days, days] {
        callers.set_clock(BOB, offset_ms);
        callers.stage.wait(10 * SECOND)?;
        for (device, person) in [(ALICE, BOB), (BOB, ALICE)] {
            let pair = callers.converse(device, person)?;
            callers.end(pair, Ending::HangUp)?;
        }
    }
    callers.finish()
}

/// Each of the two also has a stale offer waiting once.
fn both_at_once(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    for stale in [None, Some((ALICE, BOB)), Some((BOB, ALICE))] {
        if let Some((device, person)) = stale {
            callers.leave_stale_offer(device, person)?;
            callers.stage.wait(callers.route_limit(3))?;
        }
        callers.cross([ALICE, BOB])?;
        callers.calm()?;
    }
    callers.finish()
}

fn network_change(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    let [caller, callee] = callers.converse(ALICE, BOB)?;
    for pair in [[caller, callee], [callee, caller], [caller, callee]] {
        callers.change_network(pair)?;
    }
    callers.restart_relays([caller, callee])?;
    callers.finish()
}

fn muting(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    let [caller, callee] = callers.converse(ALICE, BOB)?;
    callers.fall_silent([caller, callee], true)?;
    callers.fall_silent([callee, caller], false)?;
    callers.finish()
}

/// Ringing uses only the callee's relays. A direct link follows the answer, unless Safety is on.
fn ringing_hides(stage: &mut Stage) -> Step {
    let layout = if stage.seed.is_multiple_of(2) { Layout::Relays } else { Layout::Safety };
    let setting = Setting { layout, allows_direct: true, ..Setting::default() };
    let mut callers = Callers::new(stage, &setting)?;
    let (index, ringing) = callers.ring(ALICE, BOB)?;
    callers.stage.wait(20 * SECOND)?;
    let pair = callers.answer(index, &ringing)?;
    let route = if layout == Layout::Safety { CallRoute::Tor } else { CallRoute::Direct };
    callers.stage.wait(3 * SECOND)?;
    callers.until(10 * SECOND, "the call has its best route", |callers| {
        let view = |device| callers.stage.world.front_end(device)?.view.as_ref();
        pair.iter().all(|device| view(*device).is_some_and(|view| view.route == Some(route)))
    })?;
    callers.finish()
}

/// Whatever keeps a call from ringing, the caller is told.
fn reasons(stage: &mut Stage) -> Step {
    let setting = Setting {
        layout: Layout::Relays,
        has_carol: true,
        is_carol_old: true,
        old_relays: vec![ALICE],
        ..Setting::default()
    };
    let mut callers = Callers::new(stage, &setting)?;
    let kind = callers.try_call(ALICE, CAROL)?.err().map(|error| error.kind);
    callers.stage.ensure(kind == Some(ErrorKind::NoCallSupport), ALICE, "Carol can be called")?;
    callers.call(BOB, ALICE)?;
    callers.expect_outcome(BOB, 3 * SECOND, CallOutcome::NoBridge)?;
    callers.stage.world.attend(BOB, false);
    callers.call(ALICE, BOB)?;
    callers.expect_outcome(ALICE, 5 * SECOND, CallOutcome::Unavailable)?;
    callers.stage.stop(BOB);
    callers.call(ALICE, BOB)?;
    callers.expect_outcome(ALICE, 61 * SECOND, CallOutcome::NotReached)?;
    [BOB, 3].into_iter().for_each(|relay| callers.stage.world.switch_relay(relay, false));
    callers.call(ALICE, BOB)?;
    callers.expect_outcome(ALICE, 12 * SECOND, CallOutcome::NotReached)?;
    callers.finish()
}

/// Blocking ends the call, and the next one does not ring.
fn block(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[])?;
    let [caller, callee] = callers.converse(ALICE, BOB)?;
    callers.end([callee, caller], Ending::Block)?;
    callers.call_in_vain(ALICE, BOB)?;
    callers.finish()
}

/// An answered and a missed call disappear from every device.
fn timer(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[BOB])?;
    callers.set_timer(ALICE, BOB, 300)?;
    let pair = callers.converse(ALICE, BOB)?;
    callers.end(pair, Ending::HangUp)?;
    callers.ring(ALICE, BOB)?;
    callers.stage.world.press(ALICE, Button::HangUp);
    callers.calm()?;
    for device in callers.devices() {
        let count = callers.rows(device)?.len();
        callers.stage.ensure(count == 2, device, "a row is missing before its time")?;
    }
    callers.finish()
}

/// Every device rings, the first answer wins, and the others stop without a missed call.
fn every_device(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[BOB])?;
    let devices = callers.stage.devices_of(BOB);
    for answering in [&devices[1..], &devices[..]] {
        let (index, _) = callers.ring(ALICE, BOB)?;
        let pair = callers.answer(index, answering)?;
        callers.end(pair, Ending::HangUp)?;
    }
    // The main device runs as a service, without a client that could ring.
    callers.stage.world.attend(BOB, false);
    callers.converse(ALICE, BOB)?;
    callers.finish()
}

/// A device hears from another that the call was declined, and then loses the caller.
fn declined_elsewhere(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[BOB])?;
    callers.ring(ALICE, BOB)?;
    callers.leave(ALICE, BOB, Ending::Crash)?;
    callers.stage.world.press(BOB, Button::HangUp);
    callers.expect_end(&callers.devices(), 16 * SECOND)?;
    callers.finish()
}

fn main_device_off(stage: &mut Stage) -> Step {
    let mut callers = begin(stage, &[ALICE])?;
    let linked = callers.stage.devices_of(ALICE)[1];
    callers.stage.stop(ALICE);
    for (device, person) in [(linked, BOB), (BOB, ALICE)] {
        let pair = callers.converse(device, person)?;
        callers.end(pair, Ending::HangUp)?;
    }
    callers.finish()
}
