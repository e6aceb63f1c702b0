//! The limits of an uplink against a neighbour, observed from outside.

use std::io::{Read as _, Write as _};
use std::net::{IpAddr, Ipv4Addr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};
use std::time::SystemTime;
use std::{fs, thread};

use tortalk_errands::{Errand, ReplyKey, Request};
use tortalk_keys::RelaySecret;
use tortalk_keys::relay::{RelayAddress, RelayHost};
use tortalk_model::limits::pool::{WORK_MIN, WRAPPER_LIFE};
use tortalk_model::wrapper::pack_head;
use tortalk_model::{MailboxKey, UnixMillis};
use tortalk_testkit::Seeded;
use tortalk_testkit::hosts::Host;
use tortalk_testkit::namespace::{self, ip};

use super::{RELAY_IP, bundle, routes, shell, start_on};
use crate::common::{Home, Profile, wait_until};

/// Serves every address of the namespace, and lists the address of each connection.
fn serve(port: u16, mut handle: impl FnMut(TcpStream) + Send + 'static) -> Arc<Mutex<Vec<IpAddr>>> {
    let (listener, dialled) =
        (TcpListener::bind(("0.0.0.0", port)).unwrap(), Arc::new(Mutex::default()));
    let list: Arc<Mutex<Vec<_>>> = Arc::clone(&dialled);
    thread::spawn(move || {
        for stream in listener.incoming().take(1000).flatten() {
            list.lock().unwrap().push(stream.local_addr().unwrap().ip());
            handle(stream);
        }
    });
    dialled
}

/// Brings the uplink an errand for each of these hosts, on a stick.
fn bring_errands(uplink: &Profile<'_>, hosts: &[&str]) {
    let now = UnixMillis(SystemTime::UNIX_EPOCH.elapsed().unwrap().as_millis() as u64);
    let (mut entropy, mut wrappers) = (Seeded::new(88), Vec::new());
    let key = RelaySecret::from_seed([1; 32]).public();
    let asked = (&ReplyKey::new([2; 32]), &Request::Get(MailboxKey::from_bytes([3; 32])));
    for host in hosts {
        let relay = RelayAddress::new(RelayHost::Name((*host).to_owned()), 443, key).unwrap();
        let errand = Errand::seal(&relay, now.saturating_add(WRAPPER_LIFE), asked, &mut entropy);
        let mut wrapper = errand.unwrap().wrap(&mut entropy).unwrap();
        assert!(wrapper.mine(WORK_MIN, u64::MAX));
        wrappers.extend(wrapper.as_bytes());
    }
    let stick = tempfile::tempdir().unwrap();
    let folder = stick.path().join("tortalk-bundle");
    fs::create_dir(&folder).unwrap();
    let file = [&pack_head(24 + wrappers.len() as u64)[..], &wrappers].concat();
    fs::write(folder.join(format!("{:032x}-{:016x}-0.pool", 1, 1)), file).unwrap();
    assert_eq!(bundle(uplink, stick.path())["pool"]["taken"], hosts.len());
}

/// Returns a host whose own network has addresses that look public, like that of a modem.
fn start_host() -> Host {
    let host = Host::start(1, "eth0");
    ip(&["addr", "add", &format!("{RELAY_IP}/24"), "dev", "lo"]);
    ip(&["addr", "add", "11.9.0.1/24", "dev", "to1"]);
    shell(&host, "ip addr add 11.9.0.2/24 dev eth0");
    host
}

// req: ERD-22, ERD-24
#[test]
#[ignore = "needs network namespaces"]
fn a_flood_reaches_no_private_address_and_keeps_the_limit_across_a_restart() {
    if !namespace::is_inside() {
        return namespace::run(
            "off_grid::uplink::guards::\
             a_flood_reaches_no_private_address_and_keeps_the_limit_across_a_restart",
        );
    }
    let (home, host) = (Home::new(), start_host());
    let names = home.path().join("hosts");
    fs::write(&names, "10.78.1.1 printer.example\n11.9.0.1 modem.example\n").unwrap();
    shell(&host, &format!("mount --bind {} /etc/hosts", names.display()));
    let dialled = serve(443, |mut stream| drop(stream.write_all(&vec![0x17; 1 << 20])));
    let traffic = || -> u64 {
        let counters = shell(&host, "grep eth0 /proc/net/dev");
        let counters = Vec::from_iter(counters.split_whitespace());
        counters[1].parse::<u64>().unwrap() + counters[9].parse::<u64>().unwrap()
    };
    let uplink = home.profile("uplink");
    uplink.run(&["uplink", "on", "--dial", "any", "--daily-mb", "1"]).ok();
    let mut node = start_on(&host, &uplink);

    bring_errands(&uplink, &["10.78.1.1", "printer.example", "11.9.0.1", "modem.example"]);
    wait_until("the refusals", || routes(&mut node)["uplink"]["state"] == "unreachable");
    assert_eq!(*dialled.lock().unwrap(), [] as [IpAddr; 0]);

    let servers = Vec::from_iter((1..=8).map(|last| format!("11.0.0.{last}")));
    bring_errands(&uplink, &Vec::from_iter(servers.iter().map(String::as_str)));
    wait_until("the limit", || routes(&mut node)["uplink"]["state"] == "limited");
    let used = routes(&mut node)["uplink"]["used_bytes"].as_u64().unwrap();
    node.signal(rustix::process::Signal::KILL);
    node.wait();
    let (calls, mut node) = (dialled.lock().unwrap().len(), start_on(&host, &uplink));
    wait_until("the limit after the restart", || routes(&mut node)["uplink"]["state"] == "limited");

    let dialled = dialled.lock().unwrap();
    assert!(dialled.iter().all(|ip| servers.contains(&ip.to_string())), "{dialled:?}");
    assert!(
        calls > 0 && used > 100_000 && traffic() <= 1_000_000,
        "{calls}, {used}, {}",
        traffic()
    );
    assert!(routes(&mut node)["uplink"]["used_bytes"].as_u64().unwrap() >= traffic() * 9 / 10);
}

// req: ERD-21
#[test]
#[ignore = "needs network namespaces"]
fn by_default_nothing_leaves_outside_tor() {
    if !namespace::is_inside() {
        return namespace::run("off_grid::uplink::guards::by_default_nothing_leaves_outside_tor");
    }
    let (home, host) = (Home::new(), start_host());
    // Any packet that is neither for the SOCKS port nor local upkeep is counted.
    shell(
        &host,
        "nft 'add table ip watch; add chain ip watch out { type filter hook output priority 0; }; \
         add rule ip watch out ip daddr != { 10.78.1.1, 127.0.0.0/8, 224.0.0.0/4 } counter; \
         add rule ip watch out udp dport 53 counter'",
    );
    let asked = Arc::new(Mutex::new(Vec::<u8>::new()));
    let heard = Arc::clone(&asked);
    serve(9050, move |mut stream| {
        // The greeting, the password and the request, which is refused.
        for answer in [&[5, 2][..], &[1, 0], &[5, 4, 0, 1, 0, 0, 0, 0, 0, 0]] {
            let mut request = [0; 600];
            let len = stream.read(&mut request).unwrap_or(0);
            heard.lock().unwrap().extend(&request[..len]);
            // Tor is recognised by its answer to RESOLVE with an IPv4 address.
            let answer = match &request[..len] {
                [5, 0xf0, 0, 3, _, name @ .., _, _] => {
                    let ip: Ipv4Addr = str::from_utf8(name).unwrap().parse().unwrap();
                    [&[5, 0, 0, 1][..], &ip.octets(), &[0, 0]].concat()
                }
                _ => answer.to_vec(),
            };
            drop(stream.write_all(&answer));
        }
    });
    let uplink = home.profile("uplink");
    let network = "[network]\nbeacons = false\nmdns = false\n";
    fs::write(uplink.dir.join("settings.toml"), network).unwrap();
    uplink.run(&["uplink", "on"]).ok();
    let mut node = start_on(&host, &uplink);
    bring_errands(&uplink, &[RELAY_IP, "relay.example"]);
    wait_until("the missing Tor", || routes(&mut node)["uplink"]["state"] == "no_tor");
    assert_eq!(routes(&mut node)["uplink"]["waiting"], 2);
    node.stop();

    let settings = fs::read_to_string(uplink.dir.join("settings.toml")).unwrap();
    let socks = "[server]\ntor_socks = \"socks5h://10.78.1.1:9050\"\n";
    fs::write(uplink.dir.join("settings.toml"), settings + socks).unwrap();
    let _node = start_on(&host, &uplink);
    wait_until("the request to Tor", || {
        asked.lock().unwrap().windows(13).any(|it| it == b"relay.example")
    });
    let counters = shell(&host, "nft list table ip watch");
    assert_eq!(counters.matches("packets 0 ").count(), 2, "{counters}");
}
