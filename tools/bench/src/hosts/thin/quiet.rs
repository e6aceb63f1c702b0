//! The traffic of nodes whose users send nothing.

use std::slice;
use std::thread::sleep;
use std::time::Duration;

use serde_json::json;

use super::super::wire::{ADDRESSES, Shape, Wire};
use super::super::{Bridge, Host, Traffic};
use super::{CARRYING, MEETING_TIME, Stage, all_at_once, kilobytes, median, report};
use crate::Problem;
use crate::child::wait_registered;
use crate::relay::Relay;

const MEETING_KB_MAX: f64 = 15.0;
const RELAY_KB_MAX: f64 = 50.0;
/// The bridge, the settings and the limit of each crowd.
const CROWDS: [(u8, &str, f64); 2] = [(1, "", 400.0), (2, CARRYING, 600.0)];
const STRANGERS: u8 = 10;
/// The time after which the intervals of beacons, queries and pings have stopped growing.
const SETTLING_TIME: Duration = Duration::from_secs(150);

/// Counts everything from the start of the second node until shortly after both are linked.
pub(super) fn measure_meeting(stage: &Stage) -> Result<Vec<bool>, Problem> {
    let orders = [("one arrives later", MEETING_TIME), ("both start at once", Duration::ZERO)];
    all_at_once(&orders, |&(order, head_start)| {
        let tallies = all_at_once(&stage.seeds, |_| {
            let (wire, profiles) = (Wire::new(Shape::LAN)?, stage.contacts("")?);
            let _first = stage.start(&profiles[0], &wire.hosts[0])?;
            sleep(head_start);
            wire.take_tally();
            let mut second = stage.start(&profiles[1], &wire.hosts[1])?;
            second.wait_for("the link", |line| line["event"] == "peer_up")?;
            sleep(MEETING_TIME);
            Ok(wire.take_tally())
        })?;
        let rounds = tallies.iter().map(|tally| {
            let tcp = tally.connections.values().map(|it| it.bytes).sum();
            let (all, count) = (kilobytes(tally.bytes), tally.connections.len());
            format!("{all:.1} kB ({:.1} in {count} TCP)", kilobytes(tcp))
        });
        println!("meeting, {order}: {}", Vec::from_iter(rounds).join(", "));
        let size = kilobytes(median(tallies.iter().map(|tally| tally.bytes)));
        let connections = median(tallies.iter().map(|tally| tally.connections.len()));
        let what = format!("meeting, {order}; connections: {connections}");
        Ok(report(&what, size, MEETING_KB_MAX, "kB") && connections == 1)
    })
}

/// Counts the connections to the relay. Beacons and mDNS do not leave the local network.
pub(super) fn measure_relay(stage: &Stage) -> Result<Vec<bool>, Problem> {
    let (wire, listen) = (Wire::new(Shape::LAN)?, format!("{}:8443", ADDRESSES[0]));
    let mut relay = Relay::init(&stage.relay, &stage.new_path(), &listen, wire.hosts[0].wrapper())?;
    relay.start()?;
    let mut node = stage.start(&stage.profile(&relay.settings())?, &wire.hosts[1])?;
    wait_registered(&mut node, ADDRESSES[0])?;
    sleep(SETTLING_TIME);
    wire.take_tally();
    sleep(stage.idle_time);
    let tally = wire.take_tally();
    if tally.connections.is_empty() || tally.connections.values().any(|it| it.has_ended) {
        return Err("the idle node did not stay connected to its relay".to_owned());
    }
    let size = per_hour(stage, tally.connections.values().map(|it| it.bytes).sum());
    let local = per_hour(stage, tally.bytes) - size;
    let what = format!("an idle hour at a relay (and {local:.0} kB on the LAN)");
    Ok(vec![report(&what, size, RELAY_KB_MAX, "kB")])
}

/// Counts what each node sends and receives, and reports the median.
pub(super) fn measure_strangers(stage: &Stage) -> Result<Vec<bool>, Problem> {
    all_at_once(&CROWDS, |&(bridge, settings, limit)| {
        let (bridge, mut hosts, mut ports) = (Bridge::new(bridge)?, Vec::new(), Vec::new());
        let mut nodes = Vec::new();
        for number in 1..=STRANGERS {
            let mut host = Host::new()?;
            ports.push(host.join(&bridge, number)?);
            nodes.push(stage.start(&stage.profile(settings)?, &host)?);
            hosts.push(host);
        }
        let count = || -> Result<Vec<u64>, Problem> {
            let both_ways =
                |port| Ok(Traffic::from_hosts(port)?.bytes + Traffic::to_hosts(port)?.bytes);
            ports.iter().map(slice::from_ref).map(both_ways).collect()
        };
        sleep(SETTLING_TIME);
        let before = count()?;
        sleep(stage.idle_time);
        let bytes = median(count()?.iter().zip(before).map(|(after, before)| after - before));
        // A node that has lost its neighbours would be cheap.
        for node in &mut nodes {
            let nearby = node.request(json!({"do": "nearby"}))?;
            if nearby["people"].as_array().map(Vec::len) != Some(usize::from(STRANGERS) - 1) {
                return Err(format!("a node does not see all the others: {nearby}"));
            }
            if node.request(json!({"do": "routes"}))?["pool"]["neighbours"] == 0 {
                return Err("a node that carries has no neighbour".to_owned());
            }
        }
        let carrying = if settings.is_empty() { "" } else { " who carry" };
        let what = format!("an idle hour among ten strangers{carrying}");
        Ok(report(&what, per_hour(stage, bytes), limit, "kB"))
    })
}

fn per_hour(stage: &Stage, bytes: u64) -> f64 {
    kilobytes(bytes) * 3600.0 / stage.idle_time.as_secs_f64()
}
