//! Each pairing of routers, with fresh routers and profiles in every run. Bob's router, not the
//! node, tells which route the file has taken.

use std::time::Duration;

use super::pair::{Layout, Pair};
use super::router::Nat;
use super::{Internet, Options};
use crate::files::MIB;
use crate::parallel::in_parallel;
use crate::table::percentile;
use crate::{Problem, files, random};

const BASIC: [Nat; 6] = [
    Nat::FullCone,
    Nat::AddressRestricted,
    Nat::PortRestricted,
    Nat::Bare,
    Nat::Symmetric,
    Nat::UdpBlocked,
];
const SPECIAL: [Layout; 9] = [
    Layout::Apart(Nat::Carrier, Nat::PortRestricted),
    Layout::Apart(Nat::PortRestricted, Nat::Carrier),
    Layout::Apart(Nat::Carrier, Nat::Carrier),
    Layout::Apart(Nat::Ipv6Firewall, Nat::Ipv6Firewall),
    Layout::Apart(Nat::SmallMtu, Nat::PortRestricted),
    Layout::Apart(Nat::PortRestricted, Nat::SmallMtu),
    Layout::Apart(Nat::ShortTimeout, Nat::AddressRestricted),
    Layout::OneRouter { is_isolated: false },
    Layout::OneRouter { is_isolated: true },
];
/// More than twice the short timeout.
const IDLE_TIME: Duration = Duration::from_secs(45);
const FILE_MIB: u64 = 1;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Route {
    Direct,
    Relay,
    Lan,
}

/// Returns the best route that the design allows.
fn expected(layout: Layout) -> Route {
    use Nat::{Bare, PortRestricted, Symmetric, UdpBlocked};
    match layout {
        Layout::OneRouter { is_isolated: false } => Route::Lan,
        // The router does not hairpin.
        Layout::OneRouter { is_isolated: true }
        | Layout::Apart(UdpBlocked, _)
        | Layout::Apart(_, UdpBlocked)
        | Layout::Apart(Symmetric, Symmetric | PortRestricted | Bare)
        | Layout::Apart(PortRestricted | Bare, Symmetric) => Route::Relay,
        Layout::Apart(..) => Route::Direct,
    }
}

pub(super) fn run(internet: &Internet, options: &Options) -> bool {
    let basic = BASIC.iter().flat_map(|alices| BASIC.map(|bobs| Layout::Apart(*alices, bobs)));
    let mut layouts: Vec<Layout> = basic.chain(SPECIAL).collect();
    if let Some(count) = options.sample {
        layouts = random::sample(layouts, count, options.seed);
    }
    let runs = options.runs.max(1);
    let jobs: Vec<Layout> = (0..runs).flat_map(|_| layouts.iter().copied()).collect();
    let results = in_parallel(&jobs, options.workers, |layout| run_once(internet, *layout));
    println!(
        "{:<20}{:<20}{:<8}{:<10}link up after consent",
        "offerer", "answerer", "route", "runs"
    );
    for (index, layout) in layouts.iter().enumerate() {
        let own: Vec<_> = results.iter().skip(index).step_by(layouts.len()).collect();
        print_row(*layout, &own);
    }
    results.iter().all(Result::is_ok)
}

fn print_row(layout: Layout, results: &[&Result<Option<Duration>, Problem>]) {
    let (offerer, answerer) = match layout {
        Layout::Apart(alices, bobs) => (alices.name(), bobs.name()),
        Layout::OneRouter { is_isolated: false } => ("one router", ""),
        Layout::OneRouter { is_isolated: true } => ("one router", "clients isolated"),
    };
    let route = format!("{:?}", expected(layout)).to_lowercase();
    let passed: Vec<_> = results.iter().filter_map(|result| result.as_ref().ok()).collect();
    let times: Vec<Duration> = passed.iter().copied().flatten().copied().collect();
    let [median, slowest] = [50, 100].map(|percent| percentile(&times, percent).as_secs_f64());
    let times = match times.len() {
        0 => String::new(),
        _ => format!("median {median:.2} s, slowest {slowest:.2} s"),
    };
    let runs = format!("{} of {}", passed.len(), results.len());
    println!("{offerer:<20}{answerer:<20}{route:<8}{runs:<10}{times}");
    for problem in results.iter().filter_map(|result| result.as_ref().err()).take(3) {
        println!("    FAILED: {problem}");
    }
}

/// Returns the time that a direct link took to come up.
fn run_once(internet: &Internet, layout: Layout) -> Result<Option<Duration>, Problem> {
    let (mut pair, route) = (Pair::start(internet, layout)?, expected(layout));
    let took = match route {
        Route::Direct => Some(pair.connect()?),
        Route::Relay => pair.agree().map(|_| None)?,
        Route::Lan => pair.alice.await_state(&["linked"]).map(|_| None)?,
    };
    if matches!(layout, Layout::Apart(Nat::ShortTimeout, _)) {
        std::thread::sleep(IDLE_TIME);
    }
    pair.create_source(FILE_MIB)?;
    let source = pair.source();
    let message = files::send(&mut pair.alice.node, &source)?;
    // A file of this size is downloaded automatically.
    files::wait_for_state(&mut pair.bob.node, &message, "complete")?;
    files::wait_for_state(&mut pair.alice.node, &message, "complete")?;
    let inbound = pair.bobs_site().inbound()?;
    let taken = match (inbound.udp >= FILE_MIB * MIB, inbound.tcp >= FILE_MIB * MIB) {
        (true, false) => Route::Direct,
        (false, false) => Route::Lan,
        (_, true) => Route::Relay,
    };
    if taken != route {
        return Err(format!("the file took the route {taken:?}: {inbound:?}"));
    }
    if route == Route::Relay {
        check_explanation(&mut pair, layout)?;
    }
    Ok(took)
}

/// Checks that both users are told the kinds of NAT.
fn check_explanation(pair: &mut Pair, layout: Layout) -> Result<(), Problem> {
    let kind = |nat| match nat {
        Nat::Symmetric => "symmetric",
        Nat::UdpBlocked => "no_response",
        _ => "cone",
    };
    let (alices, bobs) = match layout {
        Layout::Apart(alices, bobs) => (kind(alices), kind(bobs)),
        Layout::OneRouter { .. } => ("cone", "cone"),
    };
    for (user, own, theirs) in [(&mut pair.alice, alices, bobs), (&mut pair.bob, bobs, alices)] {
        let link = user.await_state(&["failed"])?;
        if link["reason"] != "no_path" || link["own_nat"] != own || link["their_nat"] != theirs {
            return Err(format!("the failure is explained wrongly: {link}"));
        }
    }
    Ok(())
}
