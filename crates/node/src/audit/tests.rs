use std::fs;

use super::Severity::{Error, Unused};
use super::*;

const ONION: &str = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion";
const ON: &str = "server.safety_mode = true\n";
const SOCKS: &str = "server.tor_socks = '127.0.0.1:9050'\n";
const BRIDGE: &str = "tor.bridges = ['192.0.2.1:443']\n";
const TRANSPORT: &str = "tor.transports = ['obfs4,meek_lite exec /bin/sh']\n";
const CONTROL: &str = "tor.control = '127.0.0.1:9051'\n";

fn issues(toml: &[&str], torrc: &str, tor: Option<&TorLine>) -> Vec<(&'static str, Severity)> {
    let dir = tempfile::tempdir().expect("a temporary folder");
    fs::create_dir(dir.path().join("tor")).expect("created");
    fs::write(dir.path().join("tor/torrc.more"), torrc).expect("written");
    let settings = Settings::parse(&toml.concat()).expect("released versions accept it");
    check(&settings, dir.path(), tor).iter().map(|issue| (issue.key, issue.severity)).collect()
}

// req: TOR-65
#[test]
fn each_setting_without_effect_is_reported() {
    let misspelt = ONION.replacen('v', "a", 1);
    let relay = |url: &str, onion: &str| format!("[[relays]]\nurl='{url}'\nonion='{onion}:80'\n");
    let cases: &[(&[&str], &str, Severity)] = &[
        (&[ON, SOCKS, BRIDGE], "tor", Error),
        (&[ON, "server.tor_socks = 'torbox:9050'"], "tor", Error),
        (&[ON, "tor.bridges = ['obfs4 192.0.2.1:443']"], "tor", Error),
        (&[ON, TRANSPORT], "tor.transports", Unused),
        (&[ON, BRIDGE, TRANSPORT], "tor.transports", Unused),
        (&[ON, SOCKS, TRANSPORT], "tor.transports", Unused),
        (&[ON, SOCKS, "tor.control = 'torbox:9051'"], "tor.control", Error),
        (&[ON, CONTROL], "tor.control", Unused),
        (&[ON, SOCKS, "tor.listen = 'desk:45455'"], "tor.listen", Error),
        (&[ON, SOCKS, "tor.listen = '0.0.0.0:45455'"], "tor.listen", Error),
        (&[ON, "tor.listen = '192.0.2.1:45455'"], "tor.listen", Unused),
        (&[SOCKS], "server.tor_socks", Unused),
        (&[BRIDGE], "tor.bridges", Unused),
        (&["server.url = 'https://my_relay.example'"], "server.url", Error),
        (&[&format!("server.url = 'https://{ONION}'")], "server.url", Error),
        (&["server.url='http://[::1]:1'\n[[relays]]\nurl='https://[::1]:1'"], "server.url", Error),
        (&[&relay("https://relay.example", &misspelt)], "relays.onion", Error),
        (&[&relay("http://127.0.0.1:1", ONION)], "relays.onion", Unused),
        (&[ON, "network.peers = ['desk.example:45454']"], "network.peers", Error),
        (&[&format!("network.peers = ['{ONION}:45454']")], "network.peers", Error),
        (&["network.peers = ['[::1]:1']\nnetwork.visibility = 'nobody'"], "network.peers", Unused),
        (&["network.trusted = ['tun0 00:11:22:33:44:55']"], "network.trusted", Unused),
        (
            &["network.interfaces = ['eth0']\nnetwork.trusted = ['wlan0 00:11:22:33:44:55']"],
            "network.trusted",
            Unused,
        ),
    ];
    for (toml, key, severity) in cases {
        assert_eq!(issues(toml, "", None), [(*key, *severity)], "{toml:?}");
    }
}

#[test]
fn settings_that_take_effect_are_not_reported() {
    let obfs4 =
        format!("tor.bridges = ['obfs4 192.0.2.1:443 cert={} iat-mode=0']\n", "a".repeat(70));
    let cases: &[&[&str]] = &[
        &[tortalk_settings::TEMPLATE],
        &[ON, &obfs4, TRANSPORT],
        &[ON, SOCKS, CONTROL, "tor.listen = '192.0.2.1:45455'"],
        &[ON, "network.peers = ['192.0.2.1:1', '[fe80::1%wlan0]:1']"],
        &["network.peers = ['desk.example:45454']"],
        &["network.trusted = ['wlan0 00:11:22:33:44:55']"],
        &["server.url = 'https://a.example'\n[[relays]]\nurl = 'https://a.example'"],
    ];
    for toml in cases {
        assert_eq!(issues(toml, "", None), [], "{toml:?}");
    }
}

#[test]
fn the_extra_tor_configuration_is_checked_too() {
    assert_eq!(issues(&[ON, SOCKS], "UseBridges 1\n", None), [("tor", Error)]);
    assert_eq!(issues(&[ON, SOCKS], "Log notice stdout\n", None), [("tor", Unused)]);
    assert_eq!(issues(&[ON, TRANSPORT], "Bridge obfs4 192.0.2.1:443\n", None), []);
}

#[test]
fn a_control_port_is_judged_by_what_the_running_node_found() {
    let running = |control| TorLine {
        which: Some(WhichTor::Running),
        control: Some(control),
        ..TorLine::default()
    };
    assert_eq!(issues(&[ON, CONTROL], "", Some(&running(true))), []);
    assert_eq!(issues(&[ON, SOCKS, CONTROL], "", Some(&running(false))), [("tor.control", Error)]);
}

#[test]
fn bridges_are_not_called_useless_when_an_uplink_dials_through_them() {
    let dir = tempfile::tempdir().expect("a temporary folder");
    for (dial, effect) in [("tor", "only to neighbours' messages"), ("any", "no effect")] {
        let toml = format!("{BRIDGE}[uplink]\nshare_internet = true\ndial = '{dial}'\n");
        fs::write(dir.path().join(SETTINGS_FILE), &toml).expect("written");
        let found = check(&Settings::parse(&toml).expect("valid"), dir.path(), None);
        assert!(found.iter().any(|issue| issue.message.contains(effect)), "{found:?}");
    }
}
