//! Accepted file contents.

use std::path::Path;

use tortalk_settings::{
    ExtraSettings, HostPort, Relay, Settings, SettingsError, TEMPLATE, Visibility,
};

#[test]
fn an_empty_file_and_the_template_mean_the_defaults() {
    for text in ["", "\n# nothing\n", "[network]\n[user]\n", TEMPLATE] {
        assert_eq!(Settings::parse(text), Ok(Settings::default()), "{text}");
    }
    let defaults = Settings::default();
    assert_eq!(defaults.identity.path, Path::new("identity.bin"));
    assert_eq!(defaults.storage.path, Path::new("store.sqlite"));
    assert_eq!(defaults.network.tcp_port, None);
    assert_eq!(defaults.network.visibility, Visibility::Everyone);
    assert!(defaults.network.beacons && defaults.network.mdns);
    assert!(!defaults.server.safety_mode);
    assert!(!defaults.messages.read_receipts && !defaults.messages.request_receipts);
}

#[test]
fn every_line_of_the_template_can_be_switched_on() {
    let on: String = TEMPLATE
        .lines()
        .map(|line| match line.strip_prefix("# ") {
            Some(rest) if rest.contains(" = ") || rest == "[[relays]]" => format!("{rest}\n"),
            _ => format!("{line}\n"),
        })
        .collect();
    let settings = Settings::parse(&on).unwrap();
    assert_eq!(settings.network.tcp_port, Some(45_454));
    assert_eq!(settings.network.interfaces, Some(vec!["wlan0".into(), "lo".into()]));
    assert_eq!(settings.user.username.as_deref(), Some("Alice"));
    // Apart from the example values, the template shows the defaults.
    let mut settings = settings;
    settings.network.tcp_port = None;
    settings.network.interfaces = None;
    settings.network.peers.clear();
    assert_eq!(settings.network.trusted.len(), 1);
    settings.network.trusted.clear();
    settings.server.url = None;
    settings.server.tor_socks = None;
    assert_eq!(settings.tor.bridges.len(), 1);
    settings.tor = tortalk_settings::Tor::default();
    settings.user.username = None;
    assert_eq!(settings.relays.len(), 1);
    settings.relays.clear();
    assert_eq!(settings, Settings::default());
    assert_eq!(on.lines().filter(|line| line.contains(" = ")).count(), 37);
}

#[test]
fn every_setting_is_parsed() {
    let text = r#"
[identity]
path = "/keys/identity.bin"
[storage]
path = "data/store.sqlite"
[network]
tcp_port = 5_000
interfaces = ["wlan0", "lo"]
beacons = false
mdns = false
visibility = "contacts"
peers = [
    "192.168.1.7:45454",
    "[fe80::1]:45454",
]
carry = false
trusted = ["wlan0 00:11:22:33:44:55", "Ethernet 2 0A:00:00:00:00:01"]
[server]
url = "https://Relay.Example:8443/"
safety_mode = true
tor_socks = "socks5h://127.0.0.1:9150"
[user]
username = "Алиса 🦊"
[messages]
read_receipts = true
request_receipts = true
"#;
    let settings = Settings::parse(text).unwrap().in_folder(Path::new("/p"));
    assert_eq!(settings.identity.path, Path::new("/keys/identity.bin"));
    assert_eq!(settings.storage.path, Path::new("/p/data/store.sqlite"));
    assert_eq!(settings.network.tcp_port, Some(5000));
    assert_eq!(settings.network.interfaces, Some(vec!["wlan0".into(), "lo".into()]));
    assert!(!settings.network.beacons && !settings.network.mdns);
    assert_eq!(settings.network.visibility, Visibility::Contacts);
    assert_eq!(settings.network.peers[1], HostPort { host: "fe80::1".into(), port: 45_454 });
    let trusted: Vec<_> = settings.network.trusted.iter().map(ToString::to_string).collect();
    assert_eq!(trusted, ["wlan0 00:11:22:33:44:55", "Ethernet 2 0a:00:00:00:00:01"]);
    assert_eq!(settings.server.url.as_deref(), Some("https://relay.example:8443"));
    assert!(settings.server.safety_mode);
    assert_eq!(settings.server.tor_socks.unwrap().to_string(), "127.0.0.1:9150");
    assert_eq!(settings.user.username.as_deref(), Some("Алиса 🦊"));
    assert!(settings.messages.read_receipts && settings.messages.request_receipts);
}

#[test]
fn other_ways_to_write_the_same() {
    let plain = Settings::parse("[network]\ntcp_port = 5000\n").unwrap();
    for text in [
        "network.tcp_port = 5000",
        "network = { tcp_port = 5000 }",
        "[network]\r\n\"tcp_port\" = 0x1388 # hexadecimal\r\n",
    ] {
        assert_eq!(Settings::parse(text).as_ref(), Ok(&plain), "{text}");
    }
}

#[test]
fn unambiguous_spellings_are_accepted() {
    for (meant, written) in [
        (
            "[network]\nvisibility = \"contacts\"",
            &["visibility = \"Contacts\"", "visibility = \" CONTACTS \""][..],
        ),
        (
            "[network]\ntcp_port = 45454",
            &["tcp_port = \"45454\"", "tcp_port = \" 45454\\n\"", "tcp_port = '45454'"],
        ),
        (
            "[network]\nbeacons = false",
            &[
                "beacons = \" false\"",
                "beacons = \"False\"",
                "beacons = \"no\"",
                "beacons = \"OFF\"",
                "beacons = 0",
            ],
        ),
        (
            "[network]\ninterfaces = [\"wlan0\", \"lo\"]",
            &["interfaces = \"wlan0, lo\"", "interfaces = [\" wlan0\", \"lo \"]"],
        ),
        (
            "[network]\npeers = [\"192.168.1.7:45454\"]",
            &["peers = \"192.168.1.7:45454\"", "peers = [\"192.168.1.7:45454 \"]"],
        ),
        ("", &["peers = []", "trusted = []", "peers = \"\""]),
        (
            "[network]\ntrusted = [\"Wi-Fi 0a:11:22:33:44:55\"]",
            &["trusted = [\"Wi-Fi 0A-11-22-33-44-55\"]", "trusted = \"Wi-Fi 0a:11:22:33:44:55\""],
        ),
        (
            "[server]\nsafety_mode = true",
            &["safety_mode = \" true\"", "safety_mode = \"On\"", "safety_mode = 1"],
        ),
        (
            "[server]\ntor_socks = \"socks5h://127.0.0.1:9050\"",
            &["tor_socks = \"socks5://127.0.0.1:9050\"", "tor_socks = \"127.0.0.1:9050 \""],
        ),
        ("", &["url = \"\"", "tor_socks = \"\""]),
        (
            "[tor]\nbridges = [\"obfs4 192.0.2.7:443 a,b\"]",
            &[
                "bridges = \"obfs4 192.0.2.7:443 a,b\"",
                "bridges = '''\nobfs4\n192.0.2.7:443 a,b\n'''",
            ],
        ),
        ("[user]\nusername = \"007\"", &["username = '007'"]),
        ("[user]\nusername = \"1984\"", &["username = 1984"]),
    ] {
        let expected = Settings::parse(meant).unwrap();
        for line in written {
            let section = ["network", "server", "tor", "user"]
                .into_iter()
                .find_map(|section| Settings::parse(&format!("[{section}]\n{line}\n")).ok());
            assert_eq!(section.as_ref(), Some(&expected), "{line}");
        }
    }
}

#[test]
fn a_file_is_read_from_its_folder() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    std::fs::write(&file, TEMPLATE).unwrap();
    let settings = Settings::load(&file).unwrap();
    assert_eq!(settings.identity.path, dir.path().join("identity.bin"));
    assert_eq!(settings.storage.path, dir.path().join("store.sqlite"));
}

#[test]
fn files_that_cannot_be_read() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    let missing = Settings::load(&file).unwrap_err();
    assert_eq!(missing, SettingsError::Missing { path: file.clone() });
    assert_eq!(
        missing.to_string(),
        format!(
            "{}: no such file; create an empty one for the defaults (Safety off)",
            file.display()
        )
    );

    std::fs::write(&file, b"[user]\nusername = \"\xff\"\n").unwrap();
    assert_eq!(
        Settings::load(&file).unwrap_err().to_string(),
        "settings.toml line 2: not UTF-8 text; save the file as UTF-8"
    );

    std::fs::write(&file, "#".repeat(64 * 1024 + 1)).unwrap();
    assert_eq!(
        Settings::load(&file).unwrap_err().to_string(),
        "settings.toml: larger than 65536 bytes; is this the right file?"
    );

    let folder = Settings::load(dir.path()).unwrap_err();
    assert!(matches!(folder, SettingsError::Unreadable { .. }), "{folder:?}");
}

#[test]
fn relays_of_the_list_and_of_the_server_section() {
    let text = r#"
[[relays]]
url = "https://Relay.Example:8443/"
key = "00112233445566778899AABBCCDDEEFF00112233445566778899aabbccddeeff"
onion = "2gzyxa5ihm7nsggfxnu52rck2vv4rvmdlkiu3zzui5du4xyclen53wid.onion:80"
[server]
url = "http://127.0.0.1:7"
[[relays]]
url = "http://198.51.100.7:80"
insecure = true
"#;
    let settings = Settings::parse(text).unwrap();
    let (all, listed) = (settings.all_relays(), &settings.relays);
    assert_eq!(all[1..], listed[..]);
    assert_eq!(listed[0].url.to_string(), "https://relay.example:8443");
    let key = listed[0].key.unwrap();
    assert_eq!((key[0], key[15], key[31]), (0, 0xff, 0xff));
    assert!(!listed[0].insecure && listed[1].insecure);
    let url = "http://127.0.0.1:7".parse().unwrap();
    assert_eq!(all[0], Relay { url, key: None, insecure: false, onion: None });
    let onion = listed[0].onion.clone().unwrap();
    assert_eq!((onion.host.len(), onion.port), (62, 80));
    // The same relay in both places counts once, with the list's key.
    let text = "[server]\nurl = \"http://[::1]:7\"\n[[relays]]\nurl = \"http://[::1]:7\"\n";
    assert_eq!(Settings::parse(text).unwrap().all_relays().len(), 1);
}

#[test]
fn a_storage_limit_is_a_positive_number_of_mebibytes() {
    let limit = |value: &str| {
        let settings = ExtraSettings::parse(&format!("[groups]\nstorage_mib = {value}\n"));
        settings.ok().map(|settings| settings.storage_mib)
    };
    assert_eq!([limit("1"), limit("\"1048576\"")], [Some(1), Some(1_048_576)]);
    for value in ["0", "-1", "1048577", "1.5", "\"1 GiB\""] {
        assert_eq!(limit(value), None, "{value}");
    }
}
