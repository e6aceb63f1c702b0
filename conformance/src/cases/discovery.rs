//! The target's handling of the suite's beacons, and whom it admits (`spec/discovery.md`).

pub mod beacons;

use std::net::{Ipv4Addr, SocketAddr, SocketAddrV4};
use std::time::Duration;

use prost::Message;
use serde_json::json;
use tokio::net::TcpStream;
use tokio::time::{Instant, sleep};

use super::dialled::{dialled_link, host};
use super::{Script, script};
use crate::ctx::{Ctx, unserved_verdict};
use crate::nearby::{BeaconListener, BeaconSender, Host, ReceivedDatagram, own_address};
use crate::peer::{InitiatorProgress, ReadError};
use crate::people::Person;
use crate::stack::frame::{Frame, raw};
use crate::stack::v1::{Beacon, ByeReason};
use crate::verdict::{CaseResult, Verdict, check};

/// Far longer than a dial on the same host takes.
const DIAL_WAIT: Duration = Duration::from_millis(300);
/// After a change in the neighbourhood, a beacon follows within 6 s (DSC-06).
const NEXT_BEACON: Duration = Duration::from_millis(6_500);

fn inconclusive(text: &str) -> Verdict {
    Verdict::Inconclusive(text.to_owned())
}

fn no_local_network(error: std::io::Error) -> Verdict {
    Verdict::NotTested(format!("the suite cannot act as a LAN peer: {error}"))
}

fn own(ctx: &Ctx) -> Result<Ipv4Addr, Verdict> {
    own_address(ctx.target).map_err(no_local_network)
}

fn open_beacon_listener(ctx: &Ctx) -> Result<BeaconListener, Verdict> {
    BeaconListener::open(own(ctx)?).map_err(no_local_network)
}

/// Waits until the target dials another host, which shows that it has processed all earlier
/// datagrams.
async fn marker(ctx: &mut Ctx) -> CaseResult {
    let other = host(ctx).await?;
    ctx.log.add(crate::peer::Direction::Note, "a valid beacon", &[]);
    let dialled = other.solicit_dial(ctx.deadline).await;
    dialled.map(|_| ()).ok_or_else(|| inconclusive("a valid beacon led to no dial"))
}

/// Gives a host a higher instance id than the target's. The dial to a lower one may wait (THN-09),
/// so it could follow the [`marker`] and go unnoticed.
fn dialled_promptly(mut host: Host) -> Host {
    host.instance_id[..8].fill(u8::MAX);
    host
}

/// Sends a datagram that must be dropped.
async fn dropped(ctx: &mut Ctx, make: fn(Beacon) -> Vec<u8>) -> CaseResult {
    let host = dialled_promptly(host(ctx).await?);
    let datagram = make(host.beacon());
    is_dropped(ctx, &host, &datagram).await
}

async fn is_dropped(ctx: &mut Ctx, host: &Host, datagram: &[u8]) -> CaseResult {
    host.send_datagram(datagram, "input that must be dropped");
    marker(ctx).await?;
    if host.dialled(Instant::now() + DIAL_WAIT).await.is_some() {
        return Err(Verdict::Fail("the target dials because of it".to_owned()));
    }
    // Control: a valid beacon from the same address.
    let dialled = host.solicit_dial(ctx.deadline).await;
    dialled
        .map(|_| ())
        .ok_or_else(|| inconclusive("the same input without the defect led to no dial"))
}

/// Sends a datagram that must lead to a dial.
async fn expect_dial(ctx: &mut Ctx, make: fn(Beacon) -> Vec<u8>) -> CaseResult {
    let host = host(ctx).await?;
    let datagram = make(host.beacon());
    for _ in 0..3 {
        host.send_datagram(&datagram, "input that must be accepted");
        if host.dialled(Instant::now() + DIAL_WAIT).await.is_some() {
            return Ok(());
        }
    }
    marker(ctx).await?;
    let dialled = host.dialled(Instant::now() + DIAL_WAIT).await.is_some();
    check(dialled, || "the target does not dial because of it".to_owned())
}

/// Encodes a beacon, padded to `length` bytes with an unknown field.
fn padded(beacon: &Beacon, length: usize) -> Vec<u8> {
    let mut bytes = beacon.encode_to_vec();
    let room = length - bytes.len() - 2;
    // The field's length takes one byte up to 127, and two above that.
    let room = if room > 127 { room - 1 } else { room };
    bytes.push(0x7a);
    if room > 127 {
        bytes.push(room as u8 | 0x80);
    }
    bytes.push((if room > 127 { room >> 7 } else { room }) as u8);
    bytes.resize(length, 0);
    bytes
}

/// Encodes version, port and instance id as separate fields, for reassembly.
fn fields(beacon: &Beacon) -> [Vec<u8>; 3] {
    let only = |beacon: Beacon| beacon.encode_to_vec();
    [
        only(Beacon { version: beacon.version, ..Beacon::default() }),
        only(Beacon { port: beacon.port, ..Beacon::default() }),
        only(Beacon { instance_id: beacon.instance_id.clone(), ..Beacon::default() }),
    ]
}

async fn own_instance(ctx: &mut Ctx) -> CaseResult {
    let person = Person::stranger(&mut ctx.fresh);
    let link = ctx.link(&person).await?;
    let instance_id = link.auth.as_ref().map(|auth| auth.instance_id.clone());
    let host = host(ctx).await?;
    let beacon = Beacon { instance_id: instance_id.unwrap_or_default(), ..host.beacon() };
    is_dropped(ctx, &host, &beacon.encode_to_vec()).await
}

async fn low_port(ctx: &mut Ctx) -> CaseResult {
    let other = host(ctx).await?;
    let at = SocketAddrV4::new(*other.address.ip(), 1023);
    let low = Host::open_at(at, ctx.target, &mut ctx.fresh, &ctx.log).await;
    let low = low.map_err(|e| Verdict::NotTested(format!("cannot bind port 1023: {e}")))?;
    let low = dialled_promptly(low);
    low.send_datagram(&low.beacon().encode_to_vec(), "a beacon with port 1023");
    let dialled = other.solicit_dial(ctx.deadline).await;
    dialled.ok_or_else(|| inconclusive("a valid beacon led to no dial"))?;
    let wrong = low.dialled(Instant::now() + DIAL_WAIT).await.is_some();
    check(!wrong, || "the target dials port 1023".to_owned())
}

async fn far_source(ctx: &mut Ctx) -> CaseResult {
    let lo = own(ctx)?;
    // Nothing is sent there; this only finds the host's other address.
    let far = own_address(SocketAddr::from(([198, 51, 100, 1], 9))).map_err(no_local_network)?;
    if !lo.is_loopback() || far.is_loopback() {
        return Err(Verdict::NotTested("this host has no second address".to_owned()));
    }
    let at = SocketAddrV4::new(far, 0);
    let host =
        Host::open_at(at, ctx.target, &mut ctx.fresh, &ctx.log).await.map_err(no_local_network)?;
    let host = dialled_promptly(host);
    let mouth = BeaconSender::open_on(far, lo).map_err(no_local_network)?;
    let ear = open_beacon_listener(ctx)?;
    mouth.send(&host.beacon().encode_to_vec()).map_err(no_local_network)?;
    let heard = ear.wait(host.address.port(), 1, ctx.deadline).await;
    if heard.iter().all(|heard| heard.source.ip() != far) {
        return Err(Verdict::NotTested("the OS does not deliver such a datagram".to_owned()));
    }
    marker(ctx).await?;
    let wrong = host.dialled(Instant::now() + DIAL_WAIT).await.is_some();
    check(!wrong, || "the target dials a source that is not on-link".to_owned())
}

async fn source(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    // Listen on the same port at another local address, which no beacon announces.
    let at = SocketAddrV4::new(own(ctx)?, host.address.port());
    let other =
        Host::open_at(at, ctx.target, &mut ctx.fresh, &ctx.log).await.map_err(no_local_network)?;
    let dialled = host.solicit_dial(ctx.deadline).await;
    let wrong = other.dialled(Instant::now() + DIAL_WAIT).await.is_some();
    check(!wrong, || "the target dials an address other than the datagram's source".to_owned())?;
    dialled.map(|_| ()).ok_or_else(|| inconclusive("a valid beacon led to no dial"))
}

async fn unanswered(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let dialled = host.solicit_dial(ctx.deadline).await;
    dialled.ok_or_else(|| inconclusive("a valid beacon led to no dial"))?;
    check(!host.beacon_sender.was_answered(), || "a datagram answers a beacon".to_owned())
}

/// Changes the target's neighbourhood and returns its next beacon.
async fn trigger_beacon(ctx: &mut Ctx, ear: &BeaconListener) -> Result<ReceivedDatagram, Verdict> {
    let person = Person::stranger(&mut ctx.fresh);
    let link = ctx.link(&person).await?;
    let moment = Instant::now();
    drop(link);
    let heard = ear.after(ctx.target.port(), moment, NEXT_BEACON).await;
    heard.ok_or_else(|| inconclusive("no beacon from the target is received"))
}

async fn dialled_once(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let first = host.solicit_dial(ctx.deadline).await;
    drop(first.ok_or_else(|| inconclusive("a valid beacon led to no dial"))?);
    let until = Instant::now() + Duration::from_millis(1_200);
    let beacon = host.beacon().encode_to_vec();
    while Instant::now() < until {
        host.send_datagram(&beacon, "the beacon again");
        if host.dialled(Instant::now() + DIAL_WAIT).await.is_some() {
            return Err(Verdict::Fail("a second dial within 5 s".to_owned()));
        }
    }
    marker(ctx).await
}

async fn dialled_again(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    // The dial cannot start before its beacon, whenever the suite observes it.
    let began = Instant::now();
    let first = host.solicit_dial(ctx.deadline).await;
    drop(first.ok_or_else(|| inconclusive("a valid beacon led to no dial"))?);
    let second = host.solicit_dial(Duration::from_secs(9)).await;
    second.ok_or_else(|| inconclusive("the target does not dial again"))?;
    let after = began.elapsed();
    check(after >= Duration::from_secs(5), || format!("the second dial after {after:?}"))
}

async fn in_progress(ctx: &mut Ctx) -> CaseResult {
    const MOST: usize = 16;
    let mut hosts = Vec::new();
    for _ in 0..MOST + 6 {
        hosts.push(host(ctx).await?);
    }
    let mut held: Vec<Option<TcpStream>> = hosts.iter().map(|_| None).collect();
    let until = Instant::now() + Duration::from_millis(1_500);
    while Instant::now() < until {
        for (host, held) in hosts.iter().zip(&mut held).filter(|(_, held)| held.is_none()) {
            host.send_datagram(&host.beacon().encode_to_vec(), "a beacon");
            *held = host.dialled(Instant::now() + Duration::from_millis(5)).await;
        }
        let count = held.iter().flatten().filter(|stream| !has_ended(stream)).count();
        check(count <= MOST, || format!("{count} dials in progress"))?;
        sleep(DIAL_WAIT).await;
    }
    if held.iter().flatten().count() == 0 {
        return Err(inconclusive("no beacon led to a dial"));
    }
    // Once those end, further dials start, so it was the limit that held them back.
    let waiting = held.iter().position(Option::is_none);
    held.clear();
    match waiting {
        None => Ok(()),
        Some(at) => {
            let dialled = hosts[at].solicit_dial(ctx.deadline).await;
            dialled.map(|_| ()).ok_or_else(|| inconclusive("no further dial afterwards"))
        }
    }
}

/// Returns true if the target has closed a connection. On a busy host, its 5 s timeout (LNK-45) may
/// have passed.
fn has_ended(stream: &TcpStream) -> bool {
    let mut bytes = [0; 1024];
    loop {
        match stream.try_read(&mut bytes) {
            Ok(0) => return true,
            Ok(_) => {}
            Err(error) => return error.kind() != std::io::ErrorKind::WouldBlock,
        }
    }
}

async fn one_source(ctx: &mut Ctx) -> CaseResult {
    const MANY: usize = 30;
    let first = host(ctx).await?;
    let mut hosts = Vec::new();
    for _ in 0..MANY {
        let at = SocketAddrV4::new(*first.address.ip(), 0);
        let next = Host::open_at(at, ctx.target, &mut ctx.fresh, &ctx.log).await;
        hosts.push(next.map_err(no_local_network)?);
    }
    let began = Instant::now();
    for host in &hosts {
        host.send_datagram(&host.beacon().encode_to_vec(), "one of many");
    }
    if began.elapsed() > DIAL_WAIT {
        return Err(inconclusive("the burst took too long"));
    }
    let mut dials = 0;
    let too_many = |dials| format!("{dials} of {MANY} datagrams led to a dial");
    // Also collect before the marker, because a target with all dial slots in use would not dial
    // the marker.
    for last in [false, true] {
        if last {
            marker(ctx).await?;
        }
        for host in &hosts {
            let dialled = host.dialled(Instant::now() + Duration::from_millis(20)).await;
            dials += usize::from(dialled.is_some());
        }
        check(dials <= 11, || too_many(dials))?;
    }
    check(dials > 0, || too_many(dials))
}

async fn hidden(ctx: &mut Ctx) -> CaseResult {
    let ear = open_beacon_listener(ctx)?;
    let _target = ctx.own_target(&json!({"visibility": "nobody"})).await?;
    let hidden = host(ctx).await?;
    for _ in 0..4 {
        hidden.send_datagram(&hidden.beacon().encode_to_vec(), "a beacon");
        // Wait as long as the three initial beacons take.
        if hidden.dialled(Instant::now() + DIAL_WAIT).await.is_some() {
            return Err(Verdict::Fail(
                "with visibility nobody the target dials a beacon".to_owned(),
            ));
        }
    }
    let heard = ear.of_port(ctx.target.port());
    check(heard.is_empty(), || "with visibility nobody the target sends beacons".to_owned())?;
    // Control: a visible target does send beacons and dial.
    let _other = ctx.own_target(&json!({})).await?;
    trigger_beacon(ctx, &ear).await?;
    marker(ctx).await
}

async fn refused_by_visibility(ctx: &mut Ctx, visibility: &str) -> CaseResult {
    let _target = ctx.own_target(&json!({"visibility": visibility})).await?;
    let stranger = Person::stranger(&mut ctx.fresh);
    let ada = Person::contact(0);
    for (person, lets_in) in [(&stranger, false), (&ada, visibility == "contacts")] {
        let plan = ctx.plan(person);
        match (ctx.dial(&plan).await?, lets_in) {
            (InitiatorProgress::Up(mut link), true) => {
                link.ping().await.map_err(|ended| unserved_verdict("no pong", &ended))?;
            }
            (InitiatorProgress::Up(_), false) => {
                return Err(Verdict::Fail(format!("{} is admitted", person.name)));
            }
            (InitiatorProgress::Second(ReadError::Closed, 0), false) => {}
            // A target that answers no one need not wait to learn the peer's identity.
            (InitiatorProgress::First(ReadError::Closed, 0), false) if visibility == "nobody" => {}
            (InitiatorProgress::First(ended, _) | InitiatorProgress::Second(ended, _), _) => {
                return Err(unserved_verdict(&format!("{}: {ended}", person.name), &ended));
            }
        }
    }
    Ok(())
}

async fn linked_already(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = dialled_link(ctx, &host, &person).await?;
    // Our Auth is the last message, so only a reply shows that the target has the link.
    link.ping().await.map_err(|ended| unserved_verdict("the new link", &ended))?;
    let other = super::dialled::host(ctx).await?;
    let same = Beacon { instance_id: host.instance_id.to_vec(), ..other.beacon() };
    other.send_datagram(&same.encode_to_vec(), "the instance of a link, at another address");
    marker(ctx).await?;
    let dialled = other.dialled(Instant::now() + DIAL_WAIT).await.is_some();
    link.ping().await.map_err(|ended| unserved_verdict("the existing link", &ended))?;
    check(!dialled, || "the target dials an instance that it already has a link with".to_owned())
}

async fn link_stays(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = dialled_link(ctx, &host, &person).await?;
    for _ in 0..3 {
        let other = super::dialled::host(ctx).await?;
        let same = Beacon { instance_id: host.instance_id.to_vec(), ..other.beacon() };
        other.send_datagram(&same.encode_to_vec(), "an impostor claims to be the peer of a link");
    }
    marker(ctx).await?;
    link.ping().await.map_err(|ended| unserved_verdict("the existing link", &ended))
}

async fn after_fault(ctx: &mut Ctx) -> CaseResult {
    let host = host(ctx).await?;
    let person = Person::stranger(&mut ctx.fresh);
    let mut link = dialled_link(ctx, &host, &person).await?;
    for (least, most) in [(4_800, 9_000), (9_800, 16_000)] {
        link.ping().await.map_err(|ended| unserved_verdict("before the violation", &ended))?;
        let broken = raw(0x8fff, b"later");
        link.send_plain(&broken, "an unknown critical frame").await;
        let _ended = link.to_end().await;
        let reason = ByeReason::Protocol as i32;
        let protocol = |frame: &Frame| matches!(frame, Frame::Bye(b) if b.reason == reason);
        if !link.skipped_frames.iter().any(protocol) {
            return Err(inconclusive("the link did not end with Bye{PROTOCOL}"));
        }
        let ended = Instant::now();
        let stream = host.solicit_dial(Duration::from_millis(most)).await;
        let stream = stream.ok_or_else(|| inconclusive("the target does not dial again"))?;
        let after = ended.elapsed();
        check(after > Duration::from_millis(least), || {
            format!("the target dials again after {after:?}")
        })?;
        let mut plan = ctx.plan(&person);
        plan.instance_id = host.instance_id;
        let answered =
            crate::peer::answer(stream, &plan, &mut ctx.fresh, ctx.deadline, &ctx.log).await;
        let crate::peer::ResponderProgress::Up(again) = answered else {
            return Err(inconclusive("the next link does not come up"));
        };
        link = again;
    }
    Ok(())
}

/// Returns a beacon whose port is above 2^16, with the real port in the low 16 bits.
fn too_large(beacon: Beacon) -> Vec<u8> {
    Beacon { port: beacon.port + 0x1_0000, ..beacon }.encode_to_vec()
}

fn instance(beacon: Beacon, length: usize) -> Vec<u8> {
    let mut instance_id = beacon.instance_id.clone();
    instance_id.resize(length, 7);
    Beacon { instance_id, ..beacon }.encode_to_vec()
}

/// Returns a beacon with the port encoded as fixed32.
fn fixed_port(beacon: Beacon) -> Vec<u8> {
    let [version, _, instance] = fields(&beacon);
    [version, vec![0x15], beacon.port.to_le_bytes().to_vec(), instance].concat()
}

fn cut(beacon: Beacon) -> Vec<u8> {
    let mut bytes = beacon.encode_to_vec();
    bytes.pop();
    bytes
}

fn reversed(beacon: Beacon) -> Vec<u8> {
    let [version, port, instance] = fields(&beacon);
    [instance, port, version].concat()
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("discovery.too-long", "DSC-02",
        "A beacon of 65 bytes. The target does not dial.", dropped, |b| padded(&b, 65)).shared(),
    script!("discovery.much-too-long", "DSC-02",
        "A beacon of 1,200 bytes. The target does not dial.",
        dropped, |b| padded(&b, 1200)).shared(),
    script!("discovery.cut-off", "DSC-02",
        "A beacon whose last byte is missing. The target does not dial.", dropped, cut).shared(),
    script!("discovery.wire-type", "DSC-02",
        "A port of another wire type. The target does not dial.", dropped, fixed_port).shared(),
    script!("discovery.version-0", "DSC-03", "Version 0. The target does not dial.",
        dropped, |b| Beacon { version: 0, ..b }.encode_to_vec()).shared(),
    script!("discovery.port-65536", "DSC-03",
        "A port that is 65,536 too large. The target does not dial the truncated value.",
        dropped, too_large).shared(),
    script!("discovery.port-1023", "DSC-03",
        "Port 1023. The target does not dial.", low_port).shared(),
    script!("discovery.instance-15", "DSC-03",
        "An instance id of 15 bytes. The target does not dial.",
        dropped, |b| instance(b, 15)).shared(),
    script!("discovery.instance-17", "DSC-03",
        "An instance id of 17 bytes. The target does not dial.",
        dropped, |b| instance(b, 17)).shared(),
    script!("discovery.instance-none", "DSC-03",
        "No instance id. The target does not dial.", dropped, |b| instance(b, 0)).shared(),
    script!("discovery.later", "DSC-04",
        "Version 9 and an unknown field, 64 bytes. The target dials.",
        expect_dial, |b| padded(&Beacon { version: 9, ..b }, 64)).shared(),
    script!("discovery.field-order", "DSC-04",
        "The fields in another order. The target dials.", expect_dial, reversed).shared(),
    script!("discovery.own-instance", "DSC-17",
        "A beacon with the target's own instance id. It does not dial.", own_instance).shared(),
    script!("discovery.far-source", "DSC-18",
        "A beacon on loopback from an address of another network. The target does not dial.",
        far_source).shared(),
    script!("discovery.source", "DSC-16",
        "The target dials the datagram's source with the beacon's port, and nothing else.",
        source).shared(),
    script!("discovery.unanswered", "DSC-26",
        "A beacon. The target dials, and no datagram comes back.", unanswered).shared(),
    script!("discovery.dials", "DSC-28",
        "A beacon from a new instance. The target dials.",
        expect_dial, |b| b.encode_to_vec()).shared(),
    script!("discovery.linked", "DSC-27",
        "A linked peer's instance id, from another address. The target does not dial.",
        linked_already).shared(),
    script!("discovery.link-stays", "DSC-25",
        "Others claim a linked peer's instance. The link continues.", link_stays).shared(),
    script!("discovery.dialled-once", "DSC-19",
        "Repeated beacons after a dial. No second dial follows within a second.",
        dialled_once).shared(),
    script!("discovery.dialled-again", "DSC-19",
        "Repeated beacons after a dial. The second dial follows after 5 s.",
        dialled_again).slow().shared(),
    script!("discovery.dials-16", "DSC-20",
        "22 hosts that accept connections and stay silent. At most 16 are dialled concurrently.",
        in_progress).exclusive_target(),
    script!("discovery.one-source", "DSC-21",
        "A burst of 30 beacons from one address. At most 10 are acted on; one from another \
         address still is.",
        one_source).exclusive_target(),
    script!("discovery.after-fault", "DSC-37",
        "Links to one address end with protocol errors. The backoff is 5 s, then 10 s.",
        after_fault).slow().shared(),
    script!("discovery.nobody", "DSC-22",
        "Visibility nobody: no beacon in the first second, and no dial.", hidden).managed(),
    script!("discovery.contacts-only", "DSC-23",
        "Visibility contacts: a stranger gets no Auth, a contact does.",
        refused_by_visibility, "contacts").managed(),
    script!("discovery.nobody-answers", "DSC-23",
        "Visibility nobody: neither a stranger nor a contact gets an Auth.",
        refused_by_visibility, "nobody").managed(),
];
