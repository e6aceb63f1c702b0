//! Networks that get between a node and its relay.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

use crate::common::{ChildGuard, Home};
use crate::doctor::lan::{Host, Lan};
use crate::doctor::people::Person;
use crate::doctor::relays::RelayProcess;
use crate::doctor::table::first_line;

/// The relay's address, which is behind the router.
const RELAY: &str = "198.51.100.7:8443";

/// Adds the router, which also runs the relay.
fn router(lan: &Lan) -> (Host, RelayProcess) {
    let router = lan.host(254);
    router.shell("ip addr add 198.51.100.7/32 dev lo; ip link set lan0 gso_max_segs 1");
    let relay = RelayProcess::start_at(&router, RELAY, 1, None);
    (router, relay)
}

/// Adds a user who can reach others only through the relay.
fn user<'h>(home: &'h Home, lan: &Lan, name: &str, number: u8) -> Person<'h> {
    let person = Person::new(home, lan, name, number);
    // One segment per packet, as on a real wire.
    person.host.shell("ip route add default via 10.77.0.254; ip link set lan0 gso_max_segs 1");
    person.settings(&format!(
        "[network]\nbeacons = false\nmdns = false\n\
         [[relays]]\nurl = \"http://{RELAY}\"\ninsecure = true\n"
    ));
    person
}

#[test]
#[ignore = "needs network namespaces"]
fn messages_pass_a_path_that_silently_drops_large_packets() {
    let lan = Lan::new();
    let home = Home::new();
    let (router, _relay) = router(&lan);
    let (alice, bob) = (user(&home, &lan, "alice", 1), user(&home, &lan, "bob", 2));
    for host in [&router, &alice.host, &bob.host] {
        host.filter("input", "iifname lan0 meta length > 1400 drop");
    }
    let (mut of_alice, of_bob) = (alice.start(), bob.start());
    alice.profile.add(&bob.profile, "Bob");
    bob.profile.add(&alice.profile, "Alice");
    let text = "long enough for several segments ".repeat(200);
    of_alice.request(json!({"do": "send", "to": "Bob", "text": text.trim()}));
    of_bob.line("the message", |line| line["message"]["text"] == text.trim());
}

/// Starts an nginx that redirects every request to a login page.
fn start_portal(router: &Host, folder: &Path) -> Option<ChildGuard> {
    let mut nginx = ["/usr/sbin/nginx", "/usr/bin/nginx"].into_iter();
    let mut command = Command::new(nginx.find(|path| Path::new(path).exists())?);
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path {name};"))
        .concat();
    let config = format!(
        "daemon off; master_process off; pid nginx.pid; events {{}} \
         http {{ {temporary} access_log requests; server {{ listen 80; \
         return 302 http://login.cafe.test/welcome?client=$remote_addr; }} }}"
    );
    fs::write(folder.join("nginx.conf"), config).unwrap();
    command.arg("-p").arg(folder).args(["-c", "nginx.conf", "-e", "stderr"]);
    let portal = ChildGuard(router.command(&command).spawn().unwrap());
    router.shell("timeout 30 sh -c 'until ss -ltn | grep -q \":80 \"; do sleep 0.1; done'");
    Some(portal)
}

// req: TOR-01
#[test]
#[ignore = "needs network namespaces"]
fn a_captive_portal_is_named_and_left_behind_after_the_login() {
    let lan = Lan::new();
    let home = Home::new();
    let (router, _relay) = router(&lan);
    let portal = start_portal(&router, home.path()).expect("nginx is installed");
    router.filter("input", "tcp dport 8443 reject with tcp reset");
    let (alice, bob) = (user(&home, &lan, "alice", 1), user(&home, &lan, "bob", 2));
    bob.profile.run(&["safety", "on"]).ok();
    let of_bob = bob.start_with_tor("/nowhere/tor");
    of_bob.event("relay_down");
    let mut of_alice = alice.start();
    let page = [("page", "http://login.cafe.test/welcome")];
    alice.wait_for_finding(&first_line("captive portal", &page));
    let status = of_alice.request(json!({"do": "status"}));
    assert_eq!(status["ok"]["relays"][0]["reason"], "captive_portal");
    let requests = fs::read_to_string(home.path().join("requests")).unwrap();
    let is_alices = |line: &str| line.starts_with("10.77.0.1 ");
    assert!(requests.lines().all(is_alices), "Bob has Safety on: {requests}");

    router.let_through();
    drop(portal);
    of_alice.event("relay_up");
    alice.recovers();
}
