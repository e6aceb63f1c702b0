//! A cable between two hosts that is slow, long and lossy, for kernels without netem.
//!
//! This program copies the Ethernet frames between two TAP devices, and counts them.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use super::{Host, ip, wait_until_stable};
use crate::Problem;

/// The addresses of the two hosts.
pub(super) const ADDRESSES: [&str; 2] = ["10.77.0.1", "10.77.0.2"];

/// The properties of each direction. Its queue has no limit, as in a modem with a large buffer.
#[derive(Clone, Copy)]
#[cfg_attr(not(target_os = "linux"), expect(dead_code, reason = "only Linux has the devices"))]
pub(super) struct Shape {
    kbit: u64,
    delay: Duration,
    loss_percent: usize,
    seed: u64,
}

impl Shape {
    pub(super) const LAN: Self = Self::fast(Duration::from_millis(1), 0, 0);

    /// 100 Mbit/s.
    pub(super) const fn fast(delay: Duration, loss_percent: usize, seed: u64) -> Self {
        Self { kbit: 100_000, delay, loss_percent, seed }
    }

    /// A round trip of 600 ms, and 5 % loss.
    pub(super) const fn thin(kbit: u64, seed: u64) -> Self {
        Self { kbit, delay: Duration::from_millis(300), loss_percent: 5, seed }
    }
}

/// What both hosts have sent.
#[derive(Clone, Default)]
pub(super) struct Tally {
    pub(super) bytes: u64,
    /// The TCP connections, by their lower and higher port.
    pub(super) connections: BTreeMap<[u16; 2], Connection>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Connection {
    pub(super) bytes: u64,
    pub(super) has_ended: bool,
}

impl Tally {
    #[cfg_attr(not(target_os = "linux"), allow(dead_code))]
    fn add(&mut self, frame: &[u8]) {
        const FIN_OR_RST: u8 = 0b101;
        self.bytes += frame.len() as u64;
        if let Some(&[a, b, c, d, .., flags]) = tcp_segment(frame).and_then(|tcp| tcp.get(..14)) {
            let mut ports = [u16::from_be_bytes([a, b]), u16::from_be_bytes([c, d])];
            ports.sort_unstable();
            let connection = self.connections.entry(ports).or_default();
            connection.bytes += frame.len() as u64;
            connection.has_ended |= flags & FIN_OR_RST != 0;
        }
    }
}

fn tcp_segment(frame: &[u8]) -> Option<&[u8]> {
    const TCP: u8 = 6;
    let packet = frame.get(14..)?;
    match frame[12..14] {
        [0x08, 0x00] if packet.get(9) == Some(&TCP) => {
            packet.get(usize::from(packet[0] & 15) * 4..)
        }
        [0x86, 0xdd] if packet.get(6) == Some(&TCP) => packet.get(40..),
        _ => None,
    }
}

/// Two hosts and the cable between them.
pub(super) struct Wire {
    pub(super) hosts: [Host; 2],
    cable: Cable,
}

impl Wire {
    pub(super) fn new(shape: Shape) -> Result<Self, Problem> {
        let hosts = [Host::new()?, Host::new()?];
        Ok(Self { cable: Cable::lay(shape, "lan0", hosts.each_ref(), ADDRESSES)?, hosts })
    }

    /// Returns the traffic since the last call.
    pub(super) fn take_tally(&self) -> Tally {
        self.cable.take_tally()
    }
}

/// A cable, which lasts as long as its hosts.
pub(super) struct Cable(Arc<Mutex<Tally>>);

impl Cable {
    /// Gives both hosts the interface `name`. Returns once they can use IPv4 and IPv6 on it.
    pub(super) fn lay(
        shape: Shape,
        name: &str,
        hosts: [&Host; 2],
        addresses: [&str; 2],
    ) -> Result<Self, Problem> {
        let tally = Arc::default();
        for ((host, device), address) in hosts.iter().zip(connect(shape, &tally)?).zip(addresses) {
            ip(&["link", "set", &device, "netns", &host.pid().to_string()])?;
            host.shell(&format!(
                "ip link set {device} name {name} && ip addr add {address}/24 dev {name} && \
                 ip link set {name} up"
            ))?;
        }
        for host in hosts {
            let look = || host.shell(&format!("ip -6 addr show dev {name} tentative"));
            wait_until_stable("an IPv6 address", Duration::from_secs(1), look, String::is_empty)?;
        }
        Ok(Self(tally))
    }

    /// Returns the traffic since the last call.
    pub(super) fn take_tally(&self) -> Tally {
        std::mem::take(&mut lock(&self.0))
    }
}

fn lock(tally: &Mutex<Tally>) -> MutexGuard<'_, Tally> {
    tally.lock().expect("no panic while it is held")
}

/// Creates two connected devices and returns their names. They last as long as their namespaces.
#[cfg(target_os = "linux")]
fn connect(shape: Shape, tally: &Arc<Mutex<Tally>>) -> Result<[String; 2], Problem> {
    use std::sync::mpsc;
    use std::thread;
    use std::time::Instant;

    use crate::random::Random;

    let create = || {
        let device = tun_tap::Iface::without_packet_info("thin%d", tun_tap::Mode::Tap);
        device.map(Arc::new).map_err(|error| format!("cannot create a TAP device: {error}"))
    };
    let (ends, mut seeds) = ([create()?, create()?], Random(shape.seed));
    for (from, to) in [(0, 1), (1, 0)] {
        let (from, to, tally) = (Arc::clone(&ends[from]), Arc::clone(&ends[to]), Arc::clone(tally));
        let ((queue, queued), mut random) =
            (mpsc::channel::<(Instant, Vec<u8>)>(), Random(seeds.next()));
        thread::spawn(move || {
            let (mut frame, mut idle_at) = ([0; 2048], Instant::now());
            while let Ok(length) = from.recv(&mut frame) {
                lock(&tally).add(&frame[..length]);
                let sending = Duration::from_micros(length as u64 * 8000 / shape.kbit);
                idle_at = idle_at.max(Instant::now()) + sending;
                if random.below(100) >= shape.loss_percent {
                    let _ended = queue.send((idle_at + shape.delay, frame[..length].to_vec()));
                }
            }
        });
        thread::spawn(move || {
            for (due, frame) in queued {
                thread::sleep(due.saturating_duration_since(Instant::now()));
                let _lost = to.send(&frame);
            }
        });
    }
    Ok(ends.map(|end| end.name().to_owned()))
}

#[cfg(not(target_os = "linux"))]
fn connect(_shape: Shape, _tally: &Arc<Mutex<Tally>>) -> Result<[String; 2], Problem> {
    Err("shaping a link needs Linux".to_owned())
}
