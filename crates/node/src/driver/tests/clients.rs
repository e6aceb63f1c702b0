//! Requests made by user-facing clients.

use serde_json::{Value as Json, json};
use tortalk_keys::RelaySecret;
use tortalk_mesh::Evidence;
use tortalk_model::MessageId;
use tortalk_net::relays::own_relays;
use tortalk_settings::{Applies, SETTINGS_FILE, keep_onion, pin_relay};

use super::*;
use crate::control::protocol::{SettingsLine, Visible};

impl Bench {
    fn write_to(&mut self, who: u8, text: &str) -> String {
        let to = format!("p{who}");
        match self.ask(Request::Send { to, text: text.to_owned() }) {
            Ok(Response::Queued(queued)) => queued.message_id,
            other => panic!("{other:?}"),
        }
    }

    fn settings(&mut self, request: Request) -> SettingsLine {
        match self.ask(request) {
            Ok(Response::Settings(line)) => *line,
            other => panic!("{other:?}"),
        }
    }

    fn set(&mut self, key: &str, value: Json) -> SettingsLine {
        self.settings(Request::Set { key: key.to_owned(), value })
    }

    fn file(&self) -> String {
        std::fs::read_to_string(self.node.engine.driver().profile.dir().join(SETTINGS_FILE))
            .unwrap()
    }

    /// Returns true if the setting is in the file, and so survives a restart.
    fn is_persisted(&self, key: &str) -> bool {
        self.file().lines().any(|line| line.starts_with(key))
    }
}

#[test]
fn notes_are_stored_and_returned() {
    let mut bench = Bench::new();
    let kept = |bench: &mut Bench, key: &str| bench.ask(Request::Kept { key: key.to_owned() });
    let keep = |bench: &mut Bench, key: &str, text: &str| {
        bench.ask(Request::Keep { key: key.to_owned(), text: text.to_owned() })
    };
    assert_eq!(kept(&mut bench, "drafts"), Ok(Response::Kept { text: None }));
    assert_eq!(keep(&mut bench, "drafts", "hi"), Ok(Response::Done {}));
    assert_eq!(kept(&mut bench, "drafts"), Ok(Response::Kept { text: Some("hi".to_owned()) }));
    for (key, text, kind) in [
        ("No", "hi".to_owned(), ErrorKind::BadName),
        ("no", "x".repeat(300_000), ErrorKind::TextTooLong),
    ] {
        assert_eq!(keep(&mut bench, key, &text).unwrap_err().kind, kind);
    }
    let notes = bench.driver().profile.dir().join("notes");
    let file = std::fs::read_dir(notes).unwrap().next().unwrap().unwrap().path();
    std::fs::write(file, "damaged").unwrap();
    let refused = kept(&mut bench, "drafts").unwrap_err();
    assert_eq!(refused.kind, ErrorKind::NoteFailed);
    assert!(refused.message.contains("damaged"), "{}", refused.message);
    assert_eq!(keep(&mut bench, "drafts", "anew"), Ok(Response::Done {}));
}

#[test]
fn settings_that_cannot_be_saved_are_reported_as_they_are_in_effect() {
    let mut bench = Bench::new();
    // A folder takes the name of the temporary file.
    let obstacle = bench.driver().profile.dir().join(".settings.toml.new");
    std::fs::create_dir(obstacle).unwrap();
    let switches = |bench: &mut Bench| match bench.ask(Request::Settings) {
        Ok(Response::Settings(line)) => [line.read_receipts, line.request_receipts, line.carry],
        other => panic!("{other:?}"),
    };
    let keys = ["messages.read_receipts", "messages.request_receipts", "network.carry"];
    let mut expected = switches(&mut bench);
    for index in [0, 1, 2, 0] {
        expected[index] ^= true;
        let set = Request::Set { key: keys[index].to_owned(), value: expected[index].into() };
        assert_eq!(bench.ask(set).unwrap_err().kind, ErrorKind::SettingsFailed);
        assert_eq!(switches(&mut bench), expected);
    }
}

#[test]
fn live_settings_apply_immediately_and_others_need_a_restart() {
    let mut bench = Bench::new();
    let first = bench.settings(Request::Settings);
    assert_eq!((first.tcp_port, first.carry, first.restart), (None, true, false));
    assert!(first.interfaces_here.contains(&"lo".to_owned()), "{:?}", first.interfaces_here);

    assert!(!bench.set("network.visibility", json!("contacts")).restart);
    assert_eq!(*bench.driver().context.visibility.borrow(), Visibility::Contacts);
    assert!(!bench.set("network.carry", json!(false)).carry);
    assert!(bench.set("messages.read_receipts", json!(true)).read_receipts);
    let line = bench.set("messages.request_receipts", json!(true));
    assert!(line.read_receipts && line.request_receipts && !line.restart);
    assert!(!bench.set("user.username", json!("Ärger")).restart);
    let config = bench.node.engine.core().config();
    assert_eq!((config.name.as_str(), config.visibility), ("Ärger", Visibility::Contacts));
    assert!(config.read_receipts && config.request_receipts && !config.carry);
    let Ok(Response::Status(status)) = bench.ask(Request::Status) else { panic!("no status") };
    assert_eq!((status.name.as_str(), status.visibility), ("Ärger", Visible::Contacts));

    let line = bench.set("network.tcp_port", json!(5001));
    assert_eq!((line.tcp_port, line.restart), (Some(5001), true));
    let peers = json!(["192.0.2.7:45454", "[2001:db8::7]:1"]);
    assert_eq!(bench.set("network.peers", peers).peers.len(), 2);
    assert!(bench.set("network.peers", Json::Null).restart, "the port is still another");
    // Back at the startup values, no restart is needed.
    assert!(!bench.set("network.tcp_port", Json::Null).restart);
    assert!(!bench.set("network.visibility", Json::Null).restart);
    assert_eq!(bench.node.engine.core().config().visibility, Visibility::Everyone);
    assert!(!bench.set("user.username", Json::Null).restart);
    assert_eq!(bench.node.engine.core().config().name, "");
    assert!(bench.is_persisted("carry = false") && bench.is_persisted("read_receipts = true"));
    // The older equivalent requests need no restart either.
    bench.ask(Request::SetName { name: "me".into() }).unwrap();
    bench.ask(Request::Visibility { value: Visible::Nobody }).unwrap();
    assert!(!bench.settings(Request::Settings).restart);
    // Any manual edit of the file needs a restart.
    let file = bench.driver().profile.dir().join(SETTINGS_FILE);
    std::fs::write(file, bench.file().replace("carry = false", "carry = true")).unwrap();
    assert!(bench.settings(Request::Settings).restart);
}

#[test]
fn every_settable_key_is_read_back_and_applies_as_declared() {
    let samples = json!({
        "groups.storage_mib": 512, "groups.total_storage_mib": 2048,
        "network.tcp_port": 5001, "network.interfaces": ["lo"], "network.visibility": "nobody",
        "network.peers": ["127.0.0.1:9"], "network.stun": ["127.0.0.1:3478"],
        "network.trusted": ["wlan0 00:11:22:33:44:55"], "server.url": "https://relay.test:1",
        "server.tor_socks": "127.0.0.1:9", "tor.control": "127.0.0.1:9",
        "tor.listen": "127.0.0.1:9", "tor.bridges": ["192.0.2.1:443"],
        "tor.transports": ["obfs4 exec /none"], "tor.far_contacts": false, "user.username": "Ann",
        "uplink.dial": "any", "uplink.listed_relays": ["relay.test:443"], "uplink.daily_mb": 5,
    });
    let values = |bench: &mut Bench| match bench.ask(Request::SettingValues) {
        Ok(Response::SettingValues { values }) => values,
        other => panic!("{other:?}"),
    };
    let mut bench = Bench::new();
    let before = values(&mut bench);
    assert!(samples.as_object().unwrap().keys().all(|key| before.contains_key(key)));
    for (key, old) in &before {
        let (section, name) = key.split_once('.').unwrap();
        let applies = Applies::of(section, name).unwrap();
        if applies == Applies::ByHand {
            continue;
        }
        let new = old.as_bool().map_or_else(|| samples[key].clone(), |on| json!(!on));
        assert_ne!(new, *old, "{key} needs a sample");
        let restart = bench.set(key, new.clone()).restart;
        let mut expected = before.clone();
        expected.insert(key.clone(), new);
        let carrying = "network.carry_for_everyone";
        let implies_carrying =
            ["network.through_neighbours", "uplink.share_internet"].contains(&&**key);
        expected.extend(implies_carrying.then(|| (carrying.to_owned(), json!(true))));
        assert_eq!(values(&mut bench), expected, "{key}");
        if applies != Applies::TorIdle {
            assert_eq!(restart, applies == Applies::Restart, "{key}");
        }
        if implies_carrying {
            bench.set(carrying, json!(false));
            assert_eq!(values(&mut bench), before, "{key} ends with carrying");
        }
        assert!(!bench.set(key, old.clone()).restart, "{key}");
    }
}

#[test]
fn learned_relay_data_needs_no_restart() {
    let mut bench = Bench::new();
    let url = "https://relay.test:1";
    let added = bench.settings(Request::AddRelay { url: url.to_owned(), insecure: false });
    assert!(!added.restart);
    let file = bench.driver().profile.dir().join(SETTINGS_FILE);
    let onion = format!("{}d.onion:80", "a".repeat(55)).parse().unwrap();
    keep_onion(&file, &url.parse().unwrap(), &onion).unwrap();
    pin_relay(&file, &url.parse().unwrap(), &[7; 32]).unwrap();
    assert!(!bench.settings(Request::Settings).restart);
}

#[test]
fn an_invalid_setting_changes_nothing() {
    let mut bench = Bench::new();
    let before = bench.file();
    for (key, value, part) in [
        ("network.tcp_port", json!(80), "must be a whole number from 1024 to 65535, not 80"),
        ("network.tcp_port", json!("50x0"), "must be a whole number"),
        ("network.tcp_port", json!(1.5), "a setting must be"),
        ("network.visibility", json!("contact"), "did you mean `contacts`?"),
        ("user.username", json!("a\nb"), "without control characters"),
        ("network.tcp_prot", Json::Null, "did you mean `tcp_port`?"),
        ("tcp_port", json!(5000), "such as `network.tcp_port`"),
        ("network.peers", json!([1]), "a setting must be"),
        ("network.interfaces", json!([]), "not an empty list"),
        ("identity.path", json!("elsewhere"), "by hand"),
        ("tor.bridges", json!(["192.0.2.1:443", "obfs4 192.0.2.1:443"]), "copy the whole line"),
        ("network.carry = 1\n[user]\n", json!(true), "settings.toml"),
    ] {
        let request = Request::Set { key: key.to_owned(), value };
        let refused = bench.ask(request).unwrap_err();
        assert_eq!(refused.kind, ErrorKind::BadSetting, "{key}");
        assert!(refused.message.contains(part), "{key}: {}", refused.message);
        assert!(!refused.message.contains('\n'));
    }
    let relay = |url: &str| Request::AddRelay { url: url.to_owned(), insecure: false };
    for (request, part) in [
        (relay("relay.example"), "must be an address such as"),
        (relay("http://192.0.2.1"), "does not use TLS"),
        (relay(&format!("http://{}.onion", "a".repeat(55) + "d")), "a character is wrong"),
        (
            Request::RemoveRelay { url: "https://relay.example".into() },
            "no relay https://relay.example:443 is configured",
        ),
    ] {
        let refused = bench.ask(request).unwrap_err();
        assert_eq!(refused.kind, ErrorKind::BadSetting);
        assert!(refused.message.contains(part), "{}", refused.message);
    }
    assert_eq!(bench.file(), before);
    assert_eq!(bench.node.engine.core().config().name, "me");
}

#[test]
fn evidence_names_contacts_and_relays_of_ours() {
    let mut bench = Bench::new();
    let bob = bench.add(7);
    let message_id = bench.write_to(7, "by many ways");
    let id = MessageId::from_bytes(tortalk_testkit::hex::array(&message_id));
    let relays = [1, 2].map(|seed| RelaySecret::from_seed([seed; 32]).public());
    let text = format!("[[relays]]\nurl = \"https://relay.test:1\"\nkey = \"{}\"\n", relays[0]);
    bench.driver().context.own_relays = own_relays(&Settings::parse(&text).unwrap());
    let stranger = tortalk_keys::IdentitySecret::from_seed([8; 32]).public();
    let at = UnixMillis(5);
    let handed = [bob, stranger].map(|peer| Evidence::Handed { peer, at });
    let stored =
        relays.map(|relay| Evidence::AtRelay { relay, at, store_until: at, proof: [1].into() });
    let add = |evidence| Write::AddEvidence { message_id: id, evidence };
    let writes: Vec<_> = handed.into_iter().chain(stored).map(add).collect();
    let mut bench = bench.restart_with(&writes);
    let Ok(Response::Message { message }) = bench.ask(Request::Message { id: message_id }) else {
        panic!("no message")
    };
    let names: Vec<_> = message.evidence.iter().map(|line| line.name.as_deref()).collect();
    assert_eq!(names, [Some("p7"), None, Some("https://relay.test:1"), None]);
}
