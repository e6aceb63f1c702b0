//! Edits change one value and nothing else.

use tortalk_settings::{
    Change, HostPort, SetError, Settings, SettingsError, TEMPLATE, TrustedNetwork, Value,
    keep_onion, pin_relay, set,
};

/// Sets a value in a file with this text and returns the new text.
fn after(text: &str, section: &str, key: &str, value: &Value) -> Result<String, SetError> {
    let (section, key, value) = (section.to_owned(), key.to_owned(), value.clone());
    changed(text, &Change::Set { section, key, value })
}

fn reset(text: &str, section: &str, key: &str) -> Result<String, SetError> {
    changed(text, &Change::Reset { section: section.to_owned(), key: key.to_owned() })
}

fn with_relay(text: &str, url: &str, insecure: bool) -> Result<String, SetError> {
    changed(text, &Change::AddRelay { url: url.to_owned(), insecure })
}

fn without_relay(text: &str, url: &str) -> Result<String, SetError> {
    changed(text, &Change::RemoveRelay { url: url.to_owned() })
}

/// Applies a change to a file with this text and returns the new text.
fn changed(text: &str, change: &Change) -> Result<String, SetError> {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    std::fs::write(&file, text).unwrap();
    let checked = change.check(&file);
    assert_eq!(std::fs::read_to_string(&file).unwrap(), text, "a check has written");
    let result = change.write(&file);
    assert_eq!(result, checked);
    let now = std::fs::read_to_string(&file).unwrap();
    let names = std::fs::read_dir(dir.path()).unwrap().count();
    let marker = result.as_ref().is_ok_and(|settings| settings.server.safety_mode);
    assert_eq!(names, 1 + usize::from(marker), "something was left beside the file");
    match result {
        Ok(settings) => {
            assert_eq!(Settings::load(&file).as_ref(), Ok(&settings));
            Ok(now)
        }
        Err(error) => {
            assert_eq!(now, text, "a refused change was written");
            Err(error)
        }
    }
}

fn name(text: &str) -> Value {
    Value::Text(text.to_owned())
}

#[test]
fn a_file_stays_as_its_editor_saves_it() {
    let text = "[user]\r\nusername = \"Jürgen 🦊\" # me\r\n";
    fn utf16(bytes: fn(u16) -> [u8; 2], text: &str) -> Vec<u8> {
        format!("\u{feff}{text}").encode_utf16().flat_map(bytes).collect()
    }
    type Saved = fn(&str) -> Vec<u8>;
    let as_utf8: Saved = |text| format!("\u{feff}{text}").into_bytes();
    let little: Saved = |text| utf16(u16::to_le_bytes, text);
    let big: Saved = |text| utf16(u16::to_be_bytes, text);
    for saved in [as_utf8, little, big] {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("settings.toml");
        std::fs::write(&file, saved(text)).unwrap();
        assert_eq!(Settings::load(&file).unwrap().user.username.as_deref(), Some("Jürgen 🦊"));
        let settings = set(&file, "server", "safety_mode", &Value::Flag(true)).unwrap();
        assert_eq!(Settings::load(&file), Ok(settings));
        let now = format!("{text}\r\n[server]\r\nsafety_mode = true\r\n");
        assert_eq!(std::fs::read(&file).unwrap(), saved(&now));
    }
}

#[test]
fn a_file_does_not_become_too_large_to_be_read() {
    let text = "#".repeat(64 * 1024 - 5);
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    std::fs::write(&file, &text).unwrap();
    let error = set(&file, "server", "safety_mode", &Value::Flag(true)).unwrap_err();
    assert!(matches!(error, SetError::Settings(SettingsError::TooLarge { .. })), "{error}");
    assert_eq!(std::fs::read_to_string(&file).unwrap(), text);
}

#[test]
fn only_the_value_changes() {
    let port = Value::Number(5001);
    for (before, now) in [
        (
            "# mine\n[network]  # all\n  tcp_port   =  5000   # fixed\n\n[user]\n",
            "# mine\n[network]  # all\n  tcp_port   =  5001   # fixed\n\n[user]\n",
        ),
        ("network.tcp_port = 5000", "network.tcp_port = 5001"),
        (
            "network = { mdns = true, tcp_port = 5000 }",
            "network = { mdns = true, tcp_port = 5001 }",
        ),
        // A new key, at the end of its section.
        (
            "[network]\nmdns = true # on\n# spare\n\n[user]\nusername = \"a\"\n",
            "[network]\nmdns = true # on\ntcp_port = 5001\n# spare\n\n[user]\nusername = \"a\"\n",
        ),
        ("[network]\nmdns = true", "[network]\nmdns = true\ntcp_port = 5001\n"),
        (
            "[network]\r\npeers = [\r\n \"a:1\",\r\n]\r\n[user]\r\n",
            "[network]\r\npeers = [\r\n \"a:1\",\r\n]\r\ntcp_port = 5001\r\n[user]\r\n",
        ),
        ("[network]\n", "[network]\ntcp_port = 5001\n"),
        ("[network] # empty\n[user]\n", "[network] # empty\ntcp_port = 5001\n[user]\n"),
        // A new section, at the end of the file.
        ("", "[network]\ntcp_port = 5001\n"),
        ("[user]\n", "[user]\n\n[network]\ntcp_port = 5001\n"),
        ("[user]", "[user]\n\n[network]\ntcp_port = 5001\n"),
        // Text that only looks like a section.
        (
            "[user]\nusername = \"[network]\"\n#[network]\n",
            "[user]\nusername = \"[network]\"\n#[network]\n\n[network]\ntcp_port = 5001\n",
        ),
    ] {
        assert_eq!(after(before, "network", "tcp_port", &port).as_deref(), Ok(now), "{before}");
    }
}

#[test]
fn the_template_takes_every_value() {
    let list = Value::List(vec!["wlan0".to_owned(), "a \"b\"".to_owned()]);
    let mut text = TEMPLATE.to_owned();
    for (section, key, value) in [
        ("network", "interfaces", &list),
        ("server", "safety_mode", &Value::Flag(true)),
        ("server", "url", &name("http://127.0.0.1:1")),
        ("user", "username", &name("O'Neil \"Q\" \\ #1")),
        ("identity", "path", &name("/a b/c")),
    ] {
        text = after(&text, section, key, value).unwrap();
    }
    let settings = Settings::parse(&text).unwrap();
    assert_eq!(settings.network.interfaces, Some(vec!["wlan0".into(), "a \"b\"".into()]));
    assert!(settings.server.safety_mode);
    assert_eq!(settings.user.username.as_deref(), Some("O'Neil \"Q\" \\ #1"));
    // Each value replaces its example line in the template and keeps the comment.
    let set = ["# interfaces =", "# safety_mode =", "# url =", "# username =", "# path ="];
    let mut left = set.to_vec();
    for (line, now) in TEMPLATE.lines().zip(text.lines()) {
        match left.iter().position(|key| line.starts_with(key)) {
            Some(at) => {
                let key = left.remove(at).trim_start_matches("# ");
                assert!(now.starts_with(key), "{now}");
                let comment = line.rsplit_once("   # ").map_or("", |(_, comment)| comment);
                assert!(now.ends_with(comment), "{now}");
            }
            None => assert_eq!(line, now),
        }
    }
    assert_eq!((left.len(), text.lines().count()), (0, TEMPLATE.lines().count()));
    // Lines written by the user are left alone.
    let own = "[network]\n# tcp_port = 45454  # mine\n";
    let now = after(own, "network", "tcp_port", &Value::Number(5001)).unwrap();
    assert_eq!(now, "[network]\ntcp_port = 5001\n# tcp_port = 45454  # mine\n");
}

#[test]
fn example_lines_with_the_earlier_comments_are_filled_in_and_restored() {
    let before = "[network]\n# mdns = true                    # find others by mDNS\n";
    let set = after(before, "network", "mdns", &Value::Flag(false)).unwrap();
    assert_eq!(set, "[network]\nmdns = false                    # find others by mDNS\n");
    assert_eq!(reset(&set, "network", "mdns").as_deref(), Ok(before));
}

#[test]
fn trusted_networks_come_and_go_and_the_rest_stays() {
    let networks = |count: u8| -> Value {
        Value::List((0..count).map(|i| format!("wlan0 02:00:00:00:00:{:02x}", i + 1)).collect())
    };
    let before = "[network]\nmdns = true # mine\n# spare\n[user]\n";
    let one = after(before, "network", "trusted", &networks(1)).unwrap();
    let line = "trusted = [\"wlan0 02:00:00:00:00:01\"]\n";
    assert_eq!(one, format!("[network]\nmdns = true # mine\n{line}# spare\n[user]\n"));
    assert_eq!(reset(&one, "network", "trusted").as_deref(), Ok(before));
    assert!(after(before, "network", "trusted", &networks(64)).is_ok());
    assert!(after(before, "network", "trusted", &networks(65)).is_err());
}

#[test]
fn a_trusted_network_comes_and_goes_where_others_stand() {
    let (home, work) = ("wlan0 02:00:00:00:00:01", "eth0 02:00:00:00:00:02");
    let network = |text: &str| text.parse::<TrustedNetwork>().unwrap();
    for (without, with) in [
        ("", "[network]\ntrusted = [\"HOME\"]\n"),
        ("[network]\n# mine\n", "[network]\ntrusted = [\"HOME\"]\n# mine\n"),
        (
            "[network]\ntrusted = [\"WORK\"] # office\n[user]\n",
            "[network]\ntrusted = [\"WORK\", \"HOME\"] # office\n[user]\n",
        ),
        (
            "[network]\ntrusted = [\n\t\"WORK\", # office, a, b\n]\n",
            "[network]\ntrusted = [\n\t\"WORK\", # office, a, b\n\t\"HOME\",\n]\n",
        ),
        (
            "[network]\r\ntrusted = [\r\n  \"WORK\", # office\r\n]\r\nmdns = true\r\n",
            "[network]\r\ntrusted = [\r\n  \"WORK\", # office\r\n  \"HOME\",\r\n]\r\n\
             mdns = true\r\n",
        ),
    ] {
        let [without, with] =
            [without, with].map(|text| text.replace("HOME", home).replace("WORK", work));
        assert_eq!(changed(&without, &Change::Trust(network(home))).as_ref(), Ok(&with));
        assert_eq!(changed(&with, &Change::Trust(network(home))).as_ref(), Ok(&with));
        let again = changed(&with, &Change::Distrust(network(home))).unwrap();
        // A section that was created for it stays.
        let rest = if without.is_empty() { "[network]\n" } else { &without };
        assert_eq!(again, rest);
        assert_eq!(changed(&again, &Change::Distrust(network(home))).as_ref(), Ok(&again));
    }
}

#[test]
fn a_trusted_network_is_taken_out_of_every_form_of_the_list() {
    let network: TrustedNetwork = "a 02:00:00:00:00:01".parse().unwrap();
    for (before, now) in [
        (r#"["A", "B"]"#, r#"["B"]"#),
        (r#"["B", "A"]"#, r#"["B"]"#),
        (r#"["A", "B", "A"]"#, r#"["B"]"#),
        ("[\"A\" # x\n, \"B\"]", "[\"B\"]"),
        ("[ # all\n \"A\", \"B\", # x\n]", "[ # all\n \"B\", # x\n]"),
        ("[\n \"B\",\n 'A' # x\n]", "[\n \"B\",\n]"),
    ] {
        let text = |list: &str| {
            let list = list.replace('A', "a 02:00:00:00:00:01").replace('B', "b 02:00:00:00:00:02");
            format!("[network]\ntrusted = {list}\n")
        };
        let changed = changed(&text(before), &Change::Distrust(network.clone()));
        assert_eq!(changed, Ok(text(now)), "{before}");
    }
}

#[test]
fn a_value_that_is_not_allowed_is_not_written() {
    for (section, key, value, line) in [
        (
            "network",
            "tcp_port",
            Value::Number(80),
            "settings.toml line 2: `tcp_port` in [network] must be a whole number from 1024 to \
             65535, not 80",
        ),
        (
            "user",
            "username",
            name("a\nb"),
            "settings.toml line 5: `username` in [user] must be a name of at most 64 bytes \
             without control characters, not \"a\\nb\"",
        ),
        (
            "network",
            "colour",
            Value::Flag(true),
            "settings.toml line 3: unknown key `colour` in [network]",
        ),
        ("colours", "a", Value::Flag(true), "settings.toml line 4: unknown section [colours]"),
    ] {
        let before = "[network]\ntcp_port = 5000\n";
        let error = after(before, section, key, &value).unwrap_err();
        assert_eq!(error.to_string(), line);
    }
}

#[test]
fn a_file_with_a_mistake_is_left_alone() {
    let error = after("[network]\ntcp_prot = 1\n", "user", "username", &name("a")).unwrap_err();
    assert!(matches!(error, SetError::Settings(SettingsError::UnknownKey { .. })), "{error:?}");
}

#[test]
fn a_form_that_cannot_be_edited_is_left_alone() {
    for before in ["network = { mdns = true }\n", "network.mdns = true\n[user]\n"] {
        let error = after(before, "network", "tcp_port", &Value::Number(5001)).unwrap_err();
        assert_eq!(
            error.to_string(),
            "settings.toml: [network] uses a syntax that cannot be edited automatically: set \
             `tcp_port` by hand"
        );
    }
}

#[test]
fn a_key_cannot_carry_a_second_line() {
    let before = "[network]\n";
    for key in ["tcp_port = 5000\nmdns", "\"", "a.b", "", "# "] {
        let error = after(before, "network", key, &Value::Flag(true)).unwrap_err();
        let line = error.to_string();
        assert!(!line.is_empty() && !line.contains('\n'), "{line}");
    }
}

#[cfg(unix)]
#[test]
fn rights_and_links_stay() {
    use std::os::unix::fs::PermissionsExt as _;
    let dir = tempfile::tempdir().unwrap();
    let real = dir.path().join("real.toml");
    let file = dir.path().join("settings.toml");
    std::fs::write(&real, "").unwrap();
    std::fs::set_permissions(&real, std::fs::Permissions::from_mode(0o640)).unwrap();
    std::os::unix::fs::symlink(&real, &file).unwrap();
    set(&file, "user", "username", &name("Bob")).unwrap();
    assert!(std::fs::symlink_metadata(&file).unwrap().is_symlink());
    assert_eq!(std::fs::metadata(&real).unwrap().permissions().mode() & 0o777, 0o640);
    assert_eq!(std::fs::read_to_string(&real).unwrap(), "[user]\nusername = \"Bob\"\n");
}

#[cfg(unix)]
#[test]
fn a_symlink_at_the_temporary_name_is_not_followed() {
    let dir = tempfile::tempdir().unwrap();
    let (file, other) = (dir.path().join("settings.toml"), dir.path().join("other"));
    std::fs::write(&file, "[user]\nusername = \"Alice\"\n").unwrap();
    std::fs::write(&other, "unrelated").unwrap();
    std::os::unix::fs::symlink(&other, dir.path().join(".settings.toml.new")).unwrap();
    set(&file, "user", "username", &name("Bob")).unwrap();
    assert_eq!(std::fs::read_to_string(&other).unwrap(), "unrelated");
    assert!(std::fs::symlink_metadata(&file).unwrap().is_file());
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "[user]\nusername = \"Bob\"\n");
}

#[test]
fn a_missing_file_is_not_made() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    let error = set(&file, "user", "username", &name("Bob")).unwrap_err();
    assert_eq!(error, SetError::Settings(SettingsError::Missing { path: file.clone() }));
    assert!(!file.exists());
}

/// Uses a read-only mount, because root ignores permission bits.
#[cfg(target_os = "linux")]
#[test]
#[ignore = "needs root, to mount a file system"]
fn a_disk_that_cannot_be_written_keeps_the_file() {
    use std::process::{Command, Stdio};
    let run = |program: &str, arguments: &[&str]| {
        let mut command = Command::new(program);
        command.args(arguments).stderr(Stdio::null());
        command.status().is_ok_and(|status| status.success())
    };
    let dir = tempfile::tempdir().unwrap();
    let at = dir.path().to_str().unwrap();
    assert!(
        run("mount", &["-t", "tmpfs", "-o", "size=64k", "tortalk-test", at]),
        "mounting needs root"
    );
    let file = dir.path().join("settings.toml");
    std::fs::write(&file, TEMPLATE).unwrap();
    let ballast = dir.path().join("ballast");
    let _full = std::fs::write(&ballast, vec![1; 128 * 1024]);
    let full = set(&file, "user", "username", &name("Bob"));
    let names = std::fs::read_dir(dir.path()).unwrap().count();
    // The remount fails while a process being spawned by another test holds our descriptors.
    let remounted = (0..1000).any(|_| run("mount", &["-o", "remount,ro", at]));
    let read_only = set(&file, "user", "username", &name("Bob"));
    let text = std::fs::read_to_string(&file);
    let unmounted = run("umount", &["-l", at]);

    assert!(remounted && unmounted);
    assert_eq!(names, 2, "something was left beside the file");
    assert_eq!(text.unwrap(), TEMPLATE);
    for (result, reason) in [(full, "no storage space"), (read_only, "read-only filesystem")] {
        let line = result.unwrap_err().to_string();
        assert!(
            line.contains("settings.toml: cannot write the file") && line.contains(reason),
            "{line}"
        );
    }
}

#[test]
fn a_key_is_pinned_beside_its_relay() {
    let (key, hex) = ([0xab; 32], "ab".repeat(32));
    let pinned = |text: &str, url: &str| {
        let dir = tempfile::tempdir().unwrap();
        let file = dir.path().join("settings.toml");
        std::fs::write(&file, text).unwrap();
        let settings = pin_relay(&file, &url.parse().unwrap(), &key)?;
        let relay = settings.all_relays().into_iter().find(|r| r.url == url.parse().unwrap());
        assert_eq!(relay.unwrap().key, Some(key), "{text}");
        Ok::<_, SetError>(std::fs::read_to_string(&file).unwrap())
    };
    let two = "[[relays]]  # one\nurl = \"https://a:1\"  # here\n\n[[relays]]\n\
               url = \"https://b:1\"\ninsecure = true";
    let now = two.replace("# here\n", &format!("# here\nkey = \"{hex}\"\n"));
    assert_eq!(pinned(two, "https://a:1"), Ok(now));
    assert_eq!(pinned(two, "https://b:1"), Ok(format!("{two}\nkey = \"{hex}\"\n")));
    let (old, new) = (format!("key = '{}'", "0".repeat(64)), format!("key = \"{hex}\""));
    let with_key = format!("[[relays]]\n{old} # old\nurl = 'https://a:1'\n");
    assert_eq!(pinned(&with_key, "https://a:1"), Ok(with_key.replace(&old, &new)));
    // A relay that is only in [server], or has been removed.
    let server = "[server]\nurl = \"http://127.0.0.1:7\"\n";
    let added = format!("{server}\n[[relays]]\nurl = \"http://127.0.0.1:7\"\n{new}\n");
    assert_eq!(pinned(server, "http://127.0.0.1:7"), Ok(added));
    // Syntax that cannot be edited in place is left alone.
    let inline = "relays = [{ url = \"https://a:1\" }]\n";
    assert!(matches!(pinned(inline, "https://a:1"), Err(SetError::Form { .. })));
}

#[test]
fn an_onion_service_is_kept_beside_its_relay() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    let text = "[[relays]]\nurl = \"https://a:1\"  # mine\n\n[user]\n";
    std::fs::write(&file, text).unwrap();
    let name = |letter: &str| format!("{}d.onion:80", letter.repeat(55));
    for letter in ["a", "b"] {
        let onion: HostPort = name(letter).parse().unwrap();
        let settings = keep_onion(&file, &"https://a:1".parse().unwrap(), &onion).unwrap();
        assert_eq!(settings.relays[0].onion.as_ref(), Some(&onion));
        let now = text.replace("# mine\n", &format!("# mine\nonion = \"{onion}\"\n"));
        assert_eq!(std::fs::read_to_string(&file).unwrap(), now);
    }
    for wrong in ["a.onion:80", &name("1"), &name("a").replace(".onion", ".example")] {
        let text = format!("[[relays]]\nurl = \"https://a:1\"\nonion = \"{wrong}\"\n");
        let error = Settings::parse(&text).unwrap_err().to_string();
        assert!(error.contains("line 3: `onion` in [[relays]] must be"), "{error}");
    }
}

#[test]
fn other_changes_leave_relays_alone() {
    let text = "[[relays]]\nurl = \"https://a:1\"\n";
    let now = after(text, "user", "username", &name("Alice")).unwrap();
    assert_eq!(now, format!("{text}\n[user]\nusername = \"Alice\"\n"));
}

#[test]
fn relays_that_are_pinned_at_the_same_time_all_stay_pinned() {
    const RELAYS: u16 = 4;
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    for round in 0..8 {
        let one = |relay: u16| format!("[[relays]]\nurl = \"https://a:{}\"\n", relay + 1);
        std::fs::write(&file, (0..RELAYS).map(one).collect::<String>()).unwrap();
        std::thread::scope(|scope| {
            for relay in 0..RELAYS {
                let file = &file;
                scope.spawn(move || {
                    let url = format!("https://a:{}", relay + 1).parse().unwrap();
                    pin_relay(file, &url, &[7; 32]).unwrap();
                });
            }
        });
        let settings = Settings::load(&file).unwrap();
        let pinned = settings.relays.iter().filter(|relay| relay.key.is_some()).count();
        assert_eq!(pinned, usize::from(RELAYS), "round {round}");
    }
}

#[test]
fn a_value_goes_with_its_line_and_leaves_its_comment() {
    for (before, now) in [
        ("[network]\n  tcp_port = 5000\nmdns = true\n", "[network]\nmdns = true\n"),
        ("[network]\ntcp_port = 5000", "[network]\n"),
        ("[network]\r\ntcp_port = 5000  \r\n\r\n[user]\r\n", "[network]\r\n\r\n[user]\r\n"),
        ("[network]\n\ttcp_port = 5000 # why\n", "[network]\n# why\n"),
        ("network.tcp_port = 5000\nnetwork.mdns = true\n", "network.mdns = true\n"),
        // The key was not set.
        ("[network]\n# tcp_port = 5000\n", "[network]\n# tcp_port = 5000\n"),
        ("", ""),
    ] {
        assert_eq!(reset(before, "network", "tcp_port").as_deref(), Ok(now), "{before}");
    }
    let list = "[network]\npeers = [ # two\n \"a:1\",\n \"b:1\"\n]\nmdns = true\n";
    assert_eq!(reset(list, "network", "peers").as_deref(), Ok("[network]\nmdns = true\n"));
    // Setting and resetting leaves no trace.
    let set = after(TEMPLATE, "network", "tcp_port", &Value::Number(5000)).unwrap();
    assert_eq!(reset(&set, "network", "tcp_port").as_deref(), Ok(TEMPLATE));
}

#[test]
fn a_value_that_cannot_be_taken_out_stays() {
    for before in
        ["network = { tcp_port = 5000 }\n", "network = { tcp_port = 5000, mdns = true }\n"]
    {
        let error = reset(before, "network", "tcp_port").unwrap_err();
        assert!(matches!(error, SetError::Form { .. }), "{error:?}");
    }
    for (section, key, line) in [
        ("network", "tcp_prot", "unknown key `tcp_prot` in [network]; did you mean `tcp_port`?"),
        ("netwrok", "tcp_port", "unknown section [netwrok]; did you mean [network]?"),
    ] {
        let error = reset("", section, key).unwrap_err().to_string();
        assert!(error.ends_with(line), "{error}");
    }
}

#[test]
fn a_relay_that_is_added_and_removed_leaves_the_file_as_it_was() {
    let two = "# mine\n[[relays]] # first\nurl = \"https://a:1\" # here\n\n\
               [[relays]]\nurl = 'https://b:1'\n";
    for before in ["[user]\n", "[user]\r\n\r\n", TEMPLATE, two] {
        for (url, insecure) in [("https://relay.example:8443", false), ("http://192.0.2.1", true)] {
            let now = with_relay(before, url, insecure).unwrap();
            let relays = Settings::parse(&now).unwrap().relays;
            let added = relays.last().unwrap();
            assert_eq!((&added.url, added.insecure), (&url.parse().unwrap(), insecure));
            assert!(now.starts_with(before), "{now}");
            assert_eq!(without_relay(&now, url).as_deref(), Ok(before));
        }
    }
    assert_eq!(
        without_relay(two, "https://A:1/").as_deref(),
        Ok("# mine\n\n[[relays]]\nurl = 'https://b:1'\n")
    );
}

#[test]
fn a_relay_is_removed_wherever_it_stands() {
    let server = "[server]\nurl = \"http://127.0.0.1:7\"\nsafety_mode = false\n";
    let without = "[server]\nsafety_mode = false\n";
    assert_eq!(without_relay(server, "http://127.0.0.1:7").as_deref(), Ok(without));
    // With its key beside it, as after pinning.
    let pinned = format!(
        "{server}\n[[relays]]\nurl = \"http://127.0.0.1:7\"\nkey = \"{}\"\n",
        "ab".repeat(32)
    );
    assert_eq!(without_relay(&pinned, "http://127.0.0.1:7").as_deref(), Ok(without));
    assert_eq!(without_relay(&pinned, "127.0.0.1:7").as_deref(), Ok(without));
    for url in ["https://127.0.0.1:7", "127.0.0.1:8", "\n[user]"] {
        let error = without_relay(&pinned, url).unwrap_err();
        assert!(matches!(error, SetError::NoSuchRelay { .. }), "{error:?}");
        assert!(!error.to_string().contains('\n'));
    }
    let inline = "relays = [{ url = \"https://a:1\" }, { url = \"https://b:1\" }]\n";
    assert!(matches!(without_relay(inline, "https://a:1"), Err(SetError::Form { .. })));
}

#[test]
fn a_relay_that_the_settings_would_refuse_is_not_added() {
    let one = "[[relays]]\nurl = \"https://a:1\"\n";
    let four: String = (1..=4).map(|n| format!("[[relays]]\nurl = \"https://a:{n}\"\n")).collect();
    for (before, url, part) in [
        (one, "a:2", "line 5: `url` in [[relays]] must be an address such as"),
        (one, "https://a\"\ninsecure = true", "must be an address such as"),
        (one, "http://192.0.2.1:1", "line 4: `url` in [[relays]] does not use TLS"),
        (one, "https://a:1", "already in your settings"),
        (&four, "https://b:1", "more than 4 relays"),
    ] {
        let error = with_relay(before, url, false).unwrap_err().to_string();
        assert!(error.contains(part), "{error}");
    }
    let inline = "relays = [{ url = \"https://a:1\" }]\n";
    assert!(matches!(with_relay(inline, "https://b:1", false), Err(SetError::Form { .. })));
}

#[test]
fn a_key_that_comes_late_does_not_bring_its_relay_back() {
    let dir = tempfile::tempdir().unwrap();
    let file = dir.path().join("settings.toml");
    std::fs::write(&file, "[user]\n").unwrap();
    let late = pin_relay(&file, &"https://a:1".parse().unwrap(), &[7; 32]);
    assert!(matches!(late, Err(SetError::NoSuchRelay { .. })), "{late:?}");
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "[user]\n");
}
