use serde_json::{Value, json};

use super::*;

fn parse(line: &str) -> Result<RequestLine, (Option<u64>, RequestError)> {
    RequestLine::parse(line.as_bytes())
}

#[test]
fn a_request_round_trips() {
    for request in [
        Request::Status,
        Request::Add { address: "mesh:abc".into(), name: "Bob".into(), text: "hi".into() },
        Request::Requests,
        Request::Accept { who: "01234567".into(), name: String::new() },
        Request::Decline { who: "01234567".into() },
        Request::History {
            with: None,
            before: Some(9),
            below: None,
            after: None,
            limit: None,
            search: Some("a b".into()),
        },
        Request::History {
            with: None,
            before: None,
            below: None,
            after: Some(9),
            limit: Some(1),
            search: None,
        },
        Request::Visibility { value: Visible::Contacts },
        Request::Chats,
        Request::Keep { key: "drafts".into(), text: "{\"a\n\":1}".into() },
        Request::Kept { key: "drafts".into() },
        Request::Settings,
        Request::Set { key: "network.tcp_port".into(), value: Value::Null },
        Request::Set { key: "network.peers".into(), value: json!(["a:1", "b:2"]) },
        Request::AddRelay { url: "https://relay.example".into(), insecure: true },
        Request::RemoveRelay { url: "https://relay.example".into() },
        Request::Verify { who: "bob".into(), yes: true },
        Request::Message { id: "ab".into() },
        Request::Cancel { id: "ab".into() },
        Request::MarkRead { id: "ab".into() },
        Request::Safety,
        Request::SetSafety { on: true },
        Request::NewCircuits,
        Request::Trust { interface: "wlan0".into(), yes: false },
    ] {
        let line = RequestLine { id: 7, request };
        let bytes = line.to_line();
        assert_eq!(bytes.iter().filter(|&&byte| byte == b'\n').count(), 1);
        assert_eq!(RequestLine::parse(&bytes), Ok(line));
    }
}

#[test]
fn optional_fields_may_be_omitted() {
    assert_eq!(
        parse(r#"{"id":1,"do":"history"}"#).map(|line| line.request),
        Ok(Request::History {
            with: None,
            before: None,
            below: None,
            after: None,
            limit: None,
            search: None
        })
    );
    assert_eq!(
        parse(r#"{"id":1,"do":"add","address":"mesh:x"}"#).map(|line| line.request),
        Ok(Request::Add { address: "mesh:x".into(), name: String::new(), text: String::new() })
    );
}

#[test]
fn a_bad_line_gets_a_specific_error() {
    for (line, id, part) in [
        ("", None, "not a JSON object"),
        ("[1]", None, "not a JSON object"),
        ("{\"do\":\"status\"}", None, "`id` is missing"),
        ("{\"id\":-1,\"do\":\"status\"}", None, "`id` is missing"),
        ("{\"id\":4}", Some(4), "`do` is missing"),
        ("{\"id\":4,\"do\":\"fly\"}", Some(4), "unknown variant `fly`"),
        ("{\"id\":4,\"do\":\"send\",\"to\":\"b\"}", Some(4), "missing field `text`"),
        ("{\"id\":4,\"do\":\"set\",\"key\":\"a.b\"}", Some(4), "missing field `value`"),
        (
            "{\"id\":4,\"do\":\"set\",\"key\":\"a.b\",\"value\":[0.1]}",
            Some(4),
            "settings do not accept fractional numbers",
        ),
        (
            "{\"id\":4,\"do\":\"send\",\"to\":\"b\",\"text\":\"\",\"x\":1}",
            Some(4),
            "unknown field `x`",
        ),
    ] {
        let (found, error) = parse(line).expect_err(line);
        assert_eq!((found, error.kind), (id, ErrorKind::BadRequest), "{line}");
        assert!(error.message.contains(part), "{line}: {}", error.message);
    }
}

#[test]
fn a_response_is_parsed_according_to_its_request() {
    let queued = Queued { message_id: "ab".into(), state: "queued".into() };
    let answer = AnswerLine { id: Some(3), outcome: Ok(Response::Queued(queued.clone())) };
    let line = answer.to_line();
    assert_eq!(line, b"{\"id\":3,\"ok\":{\"message_id\":\"ab\",\"state\":\"queued\"}}\n");
    let value: Value = serde_json::from_slice(&line).unwrap();
    let send = Request::Send { to: "b".into(), text: "t".into() };
    assert_eq!(
        Response::from_value(&send, value["ok"].clone()).ok(),
        Some(Response::Queued(queued))
    );
    assert!(Response::from_value(&Request::Status, value["ok"].clone()).is_err());
}

#[test]
fn unblocking_a_stranger_has_an_empty_response() {
    let unblock = Request::Unblock { who: "01234567".into() };
    assert_eq!(Response::from_value(&unblock, json!({})).ok(), Some(Response::Done {}));
    assert!(Response::from_value(&Request::Block { who: "01234567".into() }, json!({})).is_err());
}

#[test]
fn changes_of_groups_are_ordered_with_messages() {
    use RequestClass::{Command, File, Host};

    for (fields, class) in [
        (r#""send","to":"b","text":"t""#, Command),
        (r#""group_create","name":"g""#, Command),
        (r#""group_change","group":"g","action":"remove","who":"b""#, Command),
        (r#""group_set","group":"g""#, Command),
        (r#""group_join","link":"l""#, Command),
        (r#""set_avatar","group":"g","data":"""#, Command),
        (r#""set_safety","on":true"#, Command),
        (r#""group_link","link":"l""#, RequestClass::Query),
        (r#""settings""#, RequestClass::Query),
        // These can take long, and would hold up the commands behind them.
        (r#""send_file","to":"b""#, File),
        (r#""bundle","folder":"/f""#, File),
        (r#""dial","address":"a""#, Host),
    ] {
        let request = parse(&format!(r#"{{"id":1,"do":{fields}}}"#)).expect(fields).request;
        assert_eq!(request.class(), class, "{fields}");
        assert_eq!(Query::of(&request).is_some(), class == RequestClass::Query, "{fields}");
    }
}

#[test]
fn responses_round_trip() {
    let settings = SettingsLine {
        tcp_port: None,
        interfaces: Some(vec!["lo".into()]),
        interfaces_here: vec!["lo".into(), "wlan0".into()],
        beacons: true,
        mdns: false,
        peers: vec!["192.0.2.7:45454".into()],
        visibility: Visible::Nobody,
        carry: false,
        read_receipts: true,
        request_receipts: false,
        safety_mode: false,
        tor_socks: None,
        bridges: Vec::new(),
        relays: vec![RelaySetting { url: "https://a:1".into(), key: None, insecure: true }],
        restart: true,
    };
    let safety = Safety {
        on: true,
        tor: TorLine {
            state: TorState::Starting,
            percent: Some(45),
            held_up: Some(HeldUp::Clock),
            clock_ahead_s: Some(-7200),
            ..TorLine::default()
        },
        ways: vec![WayLine {
            what: WayTo::Relay,
            name: "https://a:1".into(),
            way: Way::Tor,
            up: false,
        }],
        ..Safety::default()
    };
    let kept = Request::Kept { key: "a".into() };
    for (request, response) in [
        (kept.clone(), Response::Kept { text: None }),
        (kept, Response::Kept { text: Some(String::new()) }),
        (Request::Chats, Response::Chats { chats: Vec::new() }),
        (Request::Settings, Response::Settings(Box::new(settings))),
        (Request::SetSafety { on: true }, Response::Safety(Box::new(safety))),
    ] {
        let answer = AnswerLine { id: Some(3), outcome: Ok(response.clone()) };
        let value: Value = serde_json::from_slice(&answer.to_line()).unwrap();
        assert_eq!(Response::from_value(&request, value["ok"].clone()).ok(), Some(response));
    }
}

#[test]
fn safety_from_a_newer_node_is_parsed_leniently() {
    let line = r#"{"on":true,"tor":{"state":"melted","held_up":"glacier","x":1},"new":[],
        "ways":[{"what":"satellite","name":"a","way":"laser","up":true}]}"#;
    let safety: Safety = serde_json::from_str(line).unwrap();
    assert_eq!((safety.tor.state, safety.tor.held_up), (TorState::Other, Some(HeldUp::Other)));
    assert_eq!((safety.ways[0].what, safety.ways[0].way), (WayTo::Other, Way::Other));
    assert!(serde_json::from_str::<Safety>("{}").is_err(), "whether it is on has to be said");
}

#[test]
fn a_kind_of_a_newer_node_is_other() {
    let error: RequestError =
        serde_json::from_str(r#"{"kind":"from_the_future","message":"m"}"#).unwrap();
    assert_eq!(error.kind, ErrorKind::Other);
}

#[test]
fn quoted_input_is_sanitised_and_truncated() {
    let long = "x".repeat(100_000);
    for word in ["s\\nnd", "\\u001b[2J", "\\u0085", &long] {
        let line = format!("{{\"id\":4,\"do\":\"{word}\"}}");
        let (_, error) = parse(&line).expect_err(word);
        assert!(!error.message.contains(char::is_control), "{:?}", error.message);
        assert!(error.message.starts_with("unknown variant") && error.message.len() < 2_000);
    }
}
