//! Detects local firewalls that a self-test misses because they allow the host's own traffic. Their
//! enabled state can be read, but their rules seldom can.

use std::fs;
use std::path::Path;
use std::process::Command;

use tortalk_node::control::protocol::Diagnosis;
use tortalk_node::discovery::beacon::Groups;
use tortalk_node::discovery::interfaces::{Interface, InterfaceKind};

use super::{FindingText, says};

/// A default-deny firewall.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Firewall {
    Ufw,
    Firewalld,
    Nftables,
    Windows,
    MacOs,
}

const WINDOWS_NAME: &str = "Windows Firewall (changed in an administrator's PowerShell)";
const MACOS_NAME: &str = "the macOS firewall";
/// The command-line interface of the macOS firewall.
const MACOS_TOOL: &str = "/usr/libexec/ApplicationFirewall/socketfilterfw";

/// Returns a finding for a firewall that may block peers, or `None` if there is none or peers have
/// got through.
pub(super) fn check(
    root: &Path,
    port: u16,
    chosen: &[Interface],
    diagnosis: Option<&Diagnosis>,
) -> Option<FindingText> {
    let come_in = diagnosis.is_some_and(|seen| seen.accepted > 0 && !seen.neighbours.is_empty());
    let is_alone = chosen.iter().all(|interface| interface.kind == InterfaceKind::Loopback);
    if come_in || is_alone {
        return None;
    }
    let udp = Groups::PROTOCOL.port;
    let (name, command) = match active(root, port, udp)? {
        Firewall::Ufw => ("ufw", format!("sudo ufw allow {port}/tcp; sudo ufw allow {udp}/udp")),
        Firewall::Firewalld => (
            "firewalld",
            format!(
                "sudo firewall-cmd --permanent --add-port={port}/tcp --add-port={udp}/udp; sudo \
                 firewall-cmd --reload"
            ),
        ),
        Firewall::Nftables => (
            "nftables",
            format!(
                "sudo nft add rule inet filter input tcp dport {port} accept; sudo nft add rule \
                 inet filter input udp dport {udp} accept"
            ),
        ),
        Firewall::Windows => {
            (WINDOWS_NAME, format!("{}; {}", windows_rule("TCP", port), windows_rule("UDP", udp)))
        }
        Firewall::MacOs => (MACOS_NAME, macos_rule()?),
    };
    Some(says!(
        "firewall-on",
        clients = "peers",
        name = name,
        port = port,
        udp = udp,
        command = command
    ))
}

/// Returns the name of a firewall that may block this TCP port, and the command that opens it.
pub(super) fn command_for_tcp(root: &Path, port: u16) -> Option<(&'static str, String)> {
    Some(match active(root, port, port)? {
        Firewall::Ufw => ("ufw", format!("sudo ufw allow {port}/tcp")),
        Firewall::Firewalld => ("firewalld", format!("sudo firewall-cmd --add-port={port}/tcp")),
        Firewall::Nftables => {
            ("nftables", format!("sudo nft add rule inet filter input tcp dport {port} accept"))
        }
        Firewall::Windows => (WINDOWS_NAME, windows_rule("TCP", port)),
        Firewall::MacOs => (MACOS_NAME, macos_rule()?),
    })
}

/// Returns the PowerShell command that opens a port.
fn windows_rule(protocol: &str, port: u16) -> String {
    format!("New-NetFirewallRule -DisplayName torTalk -Protocol {protocol} -LocalPort {port}")
}

/// Returns the command that admits this program. The macOS firewall has no rules for ports.
fn macos_rule() -> Option<String> {
    let program = std::env::current_exe().ok()?.to_str()?.replace('\'', r"'\''");
    Some(format!("sudo {MACOS_TOOL} --add '{program}' --unblockapp '{program}'"))
}

/// True if Windows Firewall is on for private or public networks.
#[cfg(windows)]
fn is_windows_firewall_on() -> bool {
    const POLICY: &str =
        r"SYSTEM\CurrentControlSet\Services\SharedAccess\Parameters\FirewallPolicy";
    ["StandardProfile", "PublicProfile"].into_iter().any(|profile| {
        let key = windows_registry::LOCAL_MACHINE.open(format!(r"{POLICY}\{profile}"));
        key.and_then(|key| key.get_u32("EnableFirewall")).is_ok_and(|value| value != 0)
    })
}

#[cfg(not(windows))]
const fn is_windows_firewall_on() -> bool {
    false
}

fn is_macos_firewall_on() -> bool {
    let state = || Command::new(MACOS_TOOL).arg("--getglobalstate").output();
    // It prints, for example, "Firewall is enabled. (State = 1)".
    cfg!(target_os = "macos")
        && state().is_ok_and(|state| !String::from_utf8_lossy(&state.stdout).contains("disabled"))
}

/// Returns the enabled firewall, unless its readable rules allow these ports.
fn active(root: &Path, tcp: u16, udp: u16) -> Option<Firewall> {
    if is_windows_firewall_on() {
        return Some(Firewall::Windows);
    }
    if is_macos_firewall_on() {
        return Some(Firewall::MacOs);
    }
    let read = |path: &str| fs::read_to_string(root.join(path)).unwrap_or_default();
    let says = |path: &str, key: &str, values: &[&str]| {
        read(path).lines().filter_map(|line| line.trim().strip_prefix(key)).any(|value| {
            let value = value.trim_matches(['"', '\'', ' ']).to_ascii_lowercase();
            values.contains(&&*value)
        })
    };
    let names_both = |rules: &str| {
        let mut words = rules.split(|c: char| !c.is_ascii_digit());
        words.clone().any(|word| word == tcp.to_string())
            && words.any(|word| word == udp.to_string())
    };
    if says("etc/ufw/ufw.conf", "ENABLED=", &["yes"])
        && !says("etc/default/ufw", "DEFAULT_INPUT_POLICY=", &["accept"])
        && !names_both(&read("etc/ufw/user.rules"))
    {
        return Some(Firewall::Ufw);
    }
    // This exists while the service runs.
    if root.join("sys/fs/cgroup/system.slice/firewalld.service").exists() {
        return Some(Firewall::Firewalld);
    }
    let wanted = "etc/systemd/system/sysinit.target.wants/nftables.service";
    let rules = read("etc/nftables.conf");
    let drops = rules.contains("hook input") && rules.contains("policy drop");
    (root.join(wanted).is_symlink() && drops && !names_both(&rules)).then_some(Firewall::Nftables)
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use std::net::{IpAddr, Ipv4Addr};
    use std::os::unix::fs::symlink;

    use tortalk_node::control::protocol::NeighbourLine;

    use super::*;

    /// Creates a fake root with these files.
    fn system(files: &[(&str, &str)]) -> tempfile::TempDir {
        let root = tempfile::tempdir().expect("a folder");
        for (path, text) in files {
            let path = root.path().join(path);
            fs::create_dir_all(path.parent().expect("it is in a folder")).expect("a folder");
            fs::write(path, text).expect("a file");
        }
        root
    }

    fn found(root: &Path) -> Option<Firewall> {
        active(root, 45_454, 54_545)
    }

    #[test]
    fn an_enabled_firewall_without_rules_for_the_ports_is_reported() {
        const ON: (&str, &str) = ("etc/ufw/ufw.conf", "# ufw\nENABLED=yes\nLOGLEVEL=low\n");
        const DROPS: (&str, &str) =
            ("etc/default/ufw", "IPV6=yes\nDEFAULT_INPUT_POLICY=\"DROP\"\n");
        const LETS: (&str, &str) = ("etc/default/ufw", "DEFAULT_INPUT_POLICY=\"ACCEPT\"\n");
        const TOLD: (&str, &str) = (
            "etc/ufw/user.rules",
            "### tuple ### allow tcp 45454 0.0.0.0/0 any 0.0.0.0/0 in\n\
             ### tuple ### allow udp 54545 0.0.0.0/0 any 0.0.0.0/0 in\n",
        );
        assert_eq!(found(system(&[]).path()), None);
        assert_eq!(found(system(&[("etc/ufw/ufw.conf", "ENABLED=no\n"), DROPS]).path()), None);
        assert_eq!(found(system(&[ON, DROPS]).path()), Some(Firewall::Ufw));
        assert_eq!(found(system(&[ON, LETS]).path()), None);
        assert_eq!(found(system(&[ON, DROPS, TOLD]).path()), None);
        let firewalld = [("sys/fs/cgroup/system.slice/firewalld.service/cgroup.procs", "7\n")];
        assert_eq!(found(system(&firewalld).path()), Some(Firewall::Firewalld));
    }

    #[test]
    fn rules_of_nftables_count_where_they_are_loaded_and_drop() {
        let rules = "chain input { type filter hook input priority 0; policy drop; }";
        let conf = |rules| system(&[("etc/nftables.conf", rules)]);
        let enable = |root: &Path| {
            let wants = root.join("etc/systemd/system/sysinit.target.wants");
            fs::create_dir_all(&wants).expect("a folder");
            symlink("/usr/lib/systemd/system/nftables.service", wants.join("nftables.service"))
                .expect("a link");
        };
        let root = conf(rules);
        assert_eq!(found(root.path()), None, "nothing loads them");
        enable(root.path());
        assert_eq!(found(root.path()), Some(Firewall::Nftables));
        let root = conf("type filter hook input priority filter;");
        enable(root.path());
        assert_eq!(found(root.path()), None, "Debian's own lets everything in");
    }

    #[test]
    fn nothing_is_reported_if_peers_got_through_or_only_loopback_is_used() {
        let root = system(&[("etc/ufw/ufw.conf", "ENABLED=yes\n")]);
        let interface = |kind| Interface {
            name: "x".to_owned(),
            index: 1,
            ip: IpAddr::V4(Ipv4Addr::LOCALHOST),
            prefix_len: 8,
            kind,
        };
        let says = |kind, diagnosis: Option<&Diagnosis>| {
            check(root.path(), 45_454, &[interface(kind)], diagnosis).map(|said| said.line)
        };
        assert_eq!(
            says(InterfaceKind::Network, None).as_deref(),
            Some(
                "ufw is active, so others can connect only if it allows TCP port 45454 and UDP \
                 port 54545: `sudo ufw allow 45454/tcp; sudo ufw allow 54545/udp`"
            )
        );
        assert_eq!(says(InterfaceKind::Loopback, None), None);
        let mut seen = Diagnosis { accepted: 1, ..Diagnosis::default() };
        assert!(says(InterfaceKind::Network, Some(&seen)).is_some(), "beacons may be kept out");
        seen.neighbours.push(NeighbourLine {
            instance: String::new(),
            addresses: Vec::new(),
            heard_ms_ago: 1,
            linked: true,
        });
        assert_eq!(says(InterfaceKind::Network, Some(&seen)), None);
    }
}
