//! Captures a host's outgoing packets.

use std::io::{BufRead as _, BufReader};
use std::process::Stdio;
use std::sync::mpsc::{self, Receiver};
use std::time::{SystemTime, UNIX_EPOCH};

use super::super::Problem;
use super::super::child::{DEFAULT_TIMEOUT, parent_bound_command, spawn_parent_bound};
use super::tor::{TOR_IP, is_tor_port};
use super::{ChildGuard, Host, run_checked};

/// Unused destination of the marker packet that ends a count.
const MARK: &str = "10.77.9.254.9:";

/// A capture of all packets that leave one host on any interface, including ones added later.
pub(super) struct Capture {
    /// Runs a program on the host.
    wrapper: Vec<String>,
    _process: ChildGuard,
    lines: Receiver<String>,
}

/// Outgoing packets, by destination.
#[derive(Debug, Default)]
pub(super) struct OutgoingPackets {
    /// Number of packets to Tor relays.
    pub(super) to_tor: usize,
    /// Number of the kernel's own replies to packets for a closed port.
    pub(super) refusals: usize,
    /// All other packets, one tcpdump line each.
    pub(super) elsewhere: Vec<String>,
}

impl Capture {
    pub(super) fn start(host: &Host) -> Result<Self, Problem> {
        let mut command = parent_bound_command(&host.wrapper());
        command.args(["tcpdump", "-tt", "-i", "any", "-n", "-l", "--immediate-mode", "not arp"]);
        let mut process =
            spawn_parent_bound(command.stdout(Stdio::piped()).stderr(Stdio::piped()))?;
        let (Some(stdout), Some(stderr)) = (process.stdout.take(), process.stderr.take()) else {
            return Err("tcpdump has no output".to_owned());
        };
        let mut said = String::new();
        let mut stderr = BufReader::new(stderr);
        while !said.contains("listening on") {
            let read = stderr.read_line(&mut said).map_err(|error| format!("tcpdump: {error}"))?;
            if read == 0 {
                return Err(format!(
                    "cannot capture packets (Debian: apt install tcpdump): {}",
                    said.trim()
                ));
            }
        }
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            // tcpdump would block on a full pipe.
            std::thread::spawn(move || stderr.lines().count());
            for line in BufReader::new(stdout).lines().map_while(Result::ok) {
                if sender.send(line).is_err() {
                    return;
                }
            }
        });
        Ok(Self { wrapper: host.wrapper(), _process: ChildGuard(process), lines })
    }

    /// Returns the packets sent since the last call.
    pub(super) fn collect(&mut self) -> Result<OutgoingPackets, Problem> {
        // Packets are captured in order, so all earlier ones have arrived once the marker has.
        let marker = ["bash", "-c", "echo > /dev/udp/10.77.9.254/9"];
        run_checked(parent_bound_command(&self.wrapper).args(marker))?;
        let mut left = OutgoingPackets::default();
        loop {
            let line = self.lines.recv_timeout(DEFAULT_TIMEOUT);
            let line = line.map_err(|_| "the capture misses sent packets".to_owned())?;
            if line.contains(MARK) {
                return Ok(left);
            }
            match classify(&line) {
                Some(PacketClass::ToTor) => left.to_tor += 1,
                Some(PacketClass::Refusal) => left.refusals += 1,
                Some(PacketClass::Elsewhere) => left.elsewhere.push(line),
                None => {}
            }
        }
    }
}

impl OutgoingPackets {
    /// Discards packets sent before `moment`, and returns how many there were.
    pub(super) fn forget_before(&mut self, moment: SystemTime) -> usize {
        let moment = moment.duration_since(UNIX_EPOCH).unwrap_or_default().as_secs_f64();
        let all = self.elsewhere.len();
        self.elsewhere.retain(|line| time_of(line).is_none_or(|time| time >= moment));
        all - self.elsewhere.len()
    }
}

/// Returns the timestamp of a tcpdump line.
fn time_of(line: &str) -> Option<f64> {
    line.split_whitespace().next()?.parse().ok()
}

#[derive(Debug, PartialEq, Eq)]
enum PacketClass {
    ToTor,
    Refusal,
    Elsewhere,
}

/// Classifies a tcpdump line, `TIME INTERFACE Out IP FROM > TO: …`. Returns `None` for a packet
/// that does not leave the host.
fn classify(line: &str) -> Option<PacketClass> {
    let mut words = line.split_whitespace().skip(1);
    let (interface, direction) = (words.next()?, words.next()?);
    if direction != "Out" {
        return None;
    }
    let to = line.split(" > ").nth(1)?.split_whitespace().next()?.trim_end_matches(':');
    let (host, port) = to.rsplit_once('.').unwrap_or((to, ""));
    if interface == "lo" {
        // A local resolver may forward the query.
        return (port == "53").then_some(PacketClass::Elsewhere);
    }
    // Neighbour discovery, the IPv6 equivalent of ARP.
    if line.contains("ICMP6, neighbor") {
        return None;
    }
    let is_tcp = line.contains("Flags [");
    Some(if is_tcp && host == TOR_IP && port.parse().is_ok_and(is_tor_port) {
        PacketClass::ToTor
    } else if line.contains("Flags [R") || (line.contains(": ICMP ") && line.contains(" udp port "))
    {
        PacketClass::Refusal
    } else {
        PacketClass::Elsewhere
    })
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn packets_before_a_moment_are_discarded() {
        let line = |time: &str| format!("{time} lan0  Out IP 10.77.1.1.1 > 10.77.1.2.2: UDP");
        let elsewhere = ["1798000030.999999", "1798000031.000001"].map(line).into();
        let mut left = OutgoingPackets { elsewhere, ..OutgoingPackets::default() };
        assert_eq!(left.forget_before(UNIX_EPOCH + Duration::from_secs(1_798_000_031)), 1);
        assert_eq!(left.elsewhere, [line("1798000031.000001")]);
    }

    #[test]
    fn packets_are_classified_by_destination() {
        for (line, goes) in [
            (
                "1798000030.1 lan0  Out IP 10.77.1.1.40000 > 10.77.9.1.25010: Flags [S], seq 1",
                Some(PacketClass::ToTor),
            ),
            (
                "1798000030.1 lan0  Out IP 10.77.1.1.40000 > 10.77.9.1.8443: Flags [S], seq 1",
                Some(PacketClass::Elsewhere),
            ),
            (
                "1798000030.1 lan0  Out IP 10.77.1.1.5353 > 224.0.0.251.5353: 0 PTR (QM)",
                Some(PacketClass::Elsewhere),
            ),
            (
                "1798000030.1 lan0  Out IP 10.77.1.1.45454 > 10.77.1.2.50000: Flags [R.], seq 0",
                Some(PacketClass::Refusal),
            ),
            (
                "1798000030.1 lan0  Out IP 10.0.0.1 > 11.1.1.2: ICMP 10.0.0.1 udp port 5 unreach",
                Some(PacketClass::Refusal),
            ),
            (
                "1798000030.1 lan0  Out IP6 fe80::1 > ff02::1:ff00:2: ICMP6, neighbor solicitation",
                None,
            ),
            (
                "1798000030.1 lan0  Out IP6 fe80::1 > ff02::16: HBH ICMP6, multicast",
                Some(PacketClass::Elsewhere),
            ),
            ("1798000030.1 lan0  In  IP 10.77.9.1.25010 > 10.77.1.1.40000: Flags [.]", None),
            ("1798000030.1 lo    Out IP 127.0.0.1.40000 > 127.0.0.1.9050: Flags [S]", None),
            (
                "1798000030.1 lo    Out IP 127.0.0.1.40000 > 127.0.0.53.53: 1+ A? relay.example.",
                Some(PacketClass::Elsewhere),
            ),
        ] {
            assert_eq!(classify(line), goes, "{line}");
        }
    }
}
