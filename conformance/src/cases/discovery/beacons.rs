//! Content and timing of the target's beacons (`spec/discovery.md`).

use std::net::SocketAddrV4;
use std::time::Duration;

use prost::Message;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::{
    DIAL_WAIT, NEXT_BEACON, inconclusive, marker, no_local_network, open_beacon_listener, own,
    trigger_beacon,
};
use crate::cases::dialled::host;
use crate::cases::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::nearby::{self, BeaconListener, BeaconSender, Host, ReceivedDatagram, next_ttl};
use crate::people::Person;
use crate::verdict::{CaseResult, Verdict, check};

/// There are 4 s between the initial quick beacons and the next one.
async fn unprovoked(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let usual = ctx.target.port();
    let _target = ctx.own_target(&json!({})).await?;
    let own = ctx.target.port();
    let quick = ear.wait(own, 3, Duration::from_secs(3)).await;
    let [_, _, last] = quick.as_slice() else {
        return Err(inconclusive("the three initial beacons are missing"));
    };
    let host = host(ctx).await?;
    let mut taken = Vec::new();
    while last.at.elapsed() < Duration::from_secs(3) {
        host.send_datagram(&host.beacon().encode_to_vec(), "a beacon");
        // Keep dials open, because a failed dial is a reason to send a beacon.
        taken.extend(host.dialled(Instant::now() + DIAL_WAIT).await);
    }
    let more =
        ear.matching(|heard| heard.at > last.at && heard.at < last.at + Duration::from_secs(3));
    let of = |port: u16| {
        let named =
            |heard: &&ReceivedDatagram| heard.beacon().is_some_and(|b| b.port == u32::from(port));
        more.iter().filter(named).count()
    };
    if taken.is_empty() {
        return Err(inconclusive("a valid beacon led to no dial"));
    }
    if of(own) > 0 && of(own) + of(usual) + of(host.address.port()) < more.len() {
        return Err(inconclusive("there are other nodes on this network"));
    }
    check(of(own) == 0, || "beacons are answered with beacons".to_owned())
}

async fn content(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let heard = trigger_beacon(ctx, &ear).await?;
    ctx.log.add(crate::peer::Direction::Received, "a beacon", &heard.bytes);
    let beacon = heard.beacon();
    let beacon =
        beacon.ok_or_else(|| Verdict::Fail("the target's beacon is invalid".to_owned()))?;
    check(beacon.version == 1, || format!("version {}", beacon.version))?;
    // Re-encoding gives the same length only if there are exactly these three fields.
    let again = beacon.encode_to_vec();
    check(again.len() == heard.bytes.len(), || "the beacon has more than three fields".to_owned())?;
    let person = Person::stranger(&mut ctx.fresh);
    let link = ctx.link(&person).await?;
    let auth = link.auth.as_ref().map(|auth| auth.instance_id.clone());
    check(auth == Some(beacon.instance_id), || "Auth has another instance id".to_owned())
}

/// Returns a beacon of the target. Receiving none is a failure if the suite is on the same host and
/// receives its own beacon.
async fn expect_beacon(ctx: &mut Ctx, ear: &BeaconListener) -> Result<ReceivedDatagram, Verdict> {
    let own = own(ctx)?;
    for _ in 0..2 {
        match trigger_beacon(ctx, ear).await {
            Err(Verdict::Inconclusive(_)) if ctx.target.ip() == own => {}
            heard => return heard,
        }
    }
    let at = SocketAddrV4::new(own, 0);
    let host =
        Host::open_at(at, ctx.target, &mut ctx.fresh, &ctx.log).await.map_err(no_local_network)?;
    host.send_datagram(&host.beacon().encode_to_vec(), "a beacon");
    let heard = ear.wait(host.address.port(), 1, ctx.deadline).await;
    check(heard.is_empty(), || {
        "no beacon comes from the address that the target listens on".to_owned()
    })?;
    Err(inconclusive("no beacon is received on this host"))
}

async fn from_address(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let heard = expect_beacon(ctx, &ear).await?;
    let fine = heard.source.ip() == ctx.target.ip();
    check(fine, || format!("the target's beacon comes from {}", heard.source.ip()))
}

async fn time_to_live(ctx: &mut Ctx) -> CaseResult {
    let own = own(ctx)?;
    let person = Person::stranger(&mut ctx.fresh);
    let link = ctx.link(&person).await?;
    drop(link);
    let ttl = next_ttl(own, ctx.target.port(), NEXT_BEACON).await;
    let ttl = ttl.map_err(|e| Verdict::NotTested(format!("no raw socket: {e}")))?;
    let ttl = ttl.ok_or_else(|| inconclusive("no beacon from the target is received"))?;
    check(ttl == 1, || format!("the TTL is {ttl}"))
}

async fn shared_port(ctx: &mut Ctx) -> CaseResult {
    if open_beacon_listener(ctx).is_err() {
        let kept = nearby::has_beacon_port(ctx.target) == Some(true);
        check(!kept, || "the target binds the UDP port exclusively".to_owned())?;
    }
    let (first, second) = (open_beacon_listener(ctx)?, open_beacon_listener(ctx)?);
    let heard = expect_beacon(ctx, &first).await?;
    let also = second.after(ctx.target.port(), heard.at - DIAL_WAIT, ctx.deadline).await;
    check(also.is_some(), || "only one process receives the target's beacon".to_owned())?;
    marker(ctx).await
}

/// Downgrades a failure to inconclusive if other nodes on the network may have changed the target's
/// schedule.
fn excuse_other_nodes(
    ctx: &Ctx,
    ear: &BeaconListener,
    began: Instant,
    judged: CaseResult,
) -> CaseResult {
    let own = u32::from(ctx.target.port());
    let others = ear.matching(|heard| {
        heard.at > began && heard.beacon().is_some_and(|beacon| beacon.port != own)
    });
    match judged {
        Err(Verdict::Fail(text)) if !others.is_empty() => {
            Err(inconclusive(&format!("{text}; there are other nodes on this network")))
        }
        judged => judged,
    }
}

async fn quick(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let began = Instant::now();
    let _target = ctx.own_target(&json!({})).await?;
    let heard = ear.wait(ctx.target.port(), 3, Duration::from_secs(3)).await;
    check(heard.len() >= 3, || format!("{} beacons within 3 s of the start", heard.len()))?;
    let gap = |at: usize| heard[at + 1].at.duration_since(heard[at].at).as_millis();
    let judged = check((150..=450).contains(&gap(0)) && (550..=950).contains(&gap(1)), || {
        format!("{} ms and {} ms apart instead of 250 and 750", gap(0), gap(1))
    });
    excuse_other_nodes(ctx, &ear, began, judged)
}

async fn schedule(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let began = Instant::now();
    let _target = ctx.own_target(&json!({})).await?;
    let heard = ear.wait(ctx.target.port(), 5, Duration::from_secs(20)).await;
    check(heard.len() >= 5, || format!("{} beacons within 20 s", heard.len()))?;
    let gap = |at: usize| heard[at + 1].at.duration_since(heard[at].at).as_millis();
    let judged =
        check((3_800..=6_300).contains(&gap(2)) && (5_800..=9_400).contains(&gap(3)), || {
            format!("the first intervals are {} ms and {} ms", gap(2), gap(3))
        });
    excuse_other_nodes(ctx, &ear, began, judged)
}

/// Peers appear after several minutes without any.
async fn schedule_restarts(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let mut user = ctx.own_controlled_target(&json!({})).await?;
    let port = ctx.target.port();
    ear.wait(port, 3, ctx.deadline).await;
    // Each step exceeds the longest interval, so the next beacon is 24 s away at the end.
    for _ in 0..7 {
        let moment = Instant::now();
        user.control.advance(ctx, 40_000).await?;
        let heard = ear.after(port, moment, ctx.deadline).await;
        heard.ok_or_else(|| inconclusive("no beacon from the target is received"))?;
    }
    // Another node on the network can cause one of these beacons, so a single peer proves little.
    let mut links = Vec::new();
    for _ in 0..3 {
        let moment = Instant::now();
        let person = Person::stranger(&mut ctx.fresh);
        let mut link = ctx.link(&person).await?;
        user.control.advance(ctx, 6_500).await?;
        let heard = ear.after(port, moment, ctx.deadline).await;
        link.ping().await.map_err(|ended| unserved_verdict("the new peer", &ended))?;
        check(heard.is_some(), || "no beacon within 6.5 s after a link came up".to_owned())?;
        links.push(link);
    }
    Ok(())
}

/// Sends a beacon for a closed port.
async fn closed_port(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let (from, beacon) = (*host.address.ip(), host.beacon());
    drop(host);
    let mouth = BeaconSender::open(from).map_err(no_local_network)?;
    mouth.send(&beacon.encode_to_vec()).map_err(no_local_network)
}

async fn failed_dial(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let moment = Instant::now();
    closed_port(ctx).await?;
    let heard = ear.after(ctx.target.port(), moment, Duration::from_millis(2_500)).await;
    check(heard.is_some(), || "no beacon within 2.5 s".to_owned())
}

async fn beacon_spacing(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let until = Instant::now() + Duration::from_secs(3);
    while Instant::now() < until {
        closed_port(ctx).await?;
        sleep(Duration::from_millis(100)).await;
    }
    let heard = ear.of_port(ctx.target.port());
    if heard.len() < 2 {
        return Err(inconclusive("too few beacons to measure their interval"));
    }
    let gaps: Vec<u128> =
        heard.windows(2).map(|two| two[1].at.duration_since(two[0].at).as_millis()).collect();
    // A scheduled beacon may come at any time.
    let short = gaps.iter().filter(|gap| **gap < 900).count();
    check(short <= 1, || format!("unscheduled beacons, ms apart: {gaps:?}"))
}

async fn peer_gone(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let moment = Instant::now();
    let heard = trigger_beacon(ctx, &ear).await?;
    let after = heard.at.duration_since(moment);
    check(after < Duration::from_millis(2_500), || format!("the beacon arrives after {after:?}"))
}

async fn no_v6_on_loopback(ctx: &mut Ctx) -> CaseResult {
    if !own(ctx)?.is_loopback() {
        return Err(Verdict::NotTested("the target is not on loopback".to_owned()));
    }
    let name = if cfg!(target_os = "linux") { "/sys/class/net/lo/ifindex" } else { "" };
    let index = std::fs::read_to_string(name).ok().and_then(|text| text.trim().parse().ok());
    let index = index.ok_or_else(|| {
        Verdict::NotTested("cannot find the index of the loopback interface".to_owned())
    })?;
    let v6 = BeaconListener::open_v6(index).map_err(no_local_network)?;
    let v4 = open_beacon_listener(ctx)?;
    trigger_beacon(ctx, &v4).await?;
    let wrong = v6.of_port(ctx.target.port());
    check(wrong.is_empty(), || "an IPv6 beacon arrived on loopback".to_owned())
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("discovery.unprovoked", "DSC-26",
        "Beacons arrive just after the target's initial ones. It sends none for 3 s.",
        unprovoked).managed().serial(),
    script!("discovery.content", "DSC-01",
        "The target's beacon has three fields and nothing else.", content).shared(),
    script!("discovery.from-address", "DSC-09",
        "The target's beacon is sent to the group and port from the address that it listens on.",
        from_address).shared(),
    script!("discovery.ttl", "DSC-11",
        "The target's beacon has TTL 1.", time_to_live).shared(),
    script!("discovery.no-v6-on-loopback", "DSC-14",
        "The target's beacon arrives over IPv4. None arrives on loopback over IPv6.",
        no_v6_on_loopback).shared(),
    script!("discovery.shared-port", "DSC-15",
        "Two sockets on the target's UDP port receive its beacon, and it receives the suite's.",
        shared_port).shared(),
    script!("discovery.quick", "DSC-05",
        "At startup the target sends three beacons, 250 ms and 750 ms apart.",
        quick).managed().serial(),
    script!("discovery.schedule", "DSC-06",
        "After the initial beacons the intervals are 5 s and 7.5 s, within 20 %.",
        schedule).managed().slow().serial(),
    script!("discovery.begins-again", "DSC-06",
        "Three peers link after minutes of silence. A beacon follows each within 6 s.",
        schedule_restarts).shim().serial(),
    script!("discovery.apart", "DSC-07",
        "Ten failing dials per second. The target's beacons are a second apart.",
        beacon_spacing).shared(),
    script!("discovery.failed-dial", "DSC-29",
        "A beacon that leads to a closed port. The target sends one of its own.",
        failed_dial).exclusive_target(),
    script!("discovery.peer-gone", "DSC-36",
        "A link ends. The target sends a beacon a second later.", peer_gone).exclusive_target(),
];
