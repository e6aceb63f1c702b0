//! Test vectors for subscriptions, the allow-list and the quiet mark (spec/vectors/push.json).

use tortalk_model::{EnvelopeHeader, KeyId, MailboxKey, PurgeHash, UnixMillis};
use tortalk_rpc::v1::SetPush;
use tortalk_testkit::hex;
use tortalk_testkit::vectors::{Outcome, Vector, Verdict, check};

use super::{Change, PushHost};

const ABOUT: &str = "op `subscribe`: the fields of a SetPush; `rule` if the relay ends the stream. \
    `aud` is the audience of the subscription's tokens, and is empty if the message deletes the \
    subscription. op `allow`: `policy` unless a relay whose allow-list has one entry calls \
    `endpoint`. The entry is `port` with `host`, where `*.` stands for the names below a domain. \
    op `quiet`: `policy` unless an envelope with this `ext` is quiet.";

const PRIVATE_KEY: [u8; 32] = [1; 32];
/// The point of [`PRIVATE_KEY`].
const PUBLIC_KEY: &str = "046ff03b949241ce1dadd43519e6960e0a85b41a69a05c328103aa2bce1594ca16\
                          3c4f753a55bf01dc53f6c0b0c7eee78b40c6ff7d25a96e2282b989cef71c144a";

fn subscriptions() -> Vec<Vector> {
    let fields = |vector: Vector| {
        let vector = vector.text("op", "subscribe").hex("endpoint", "https://push.example/a");
        vector.hex("private_key", PRIVATE_KEY).text("public_key", PUBLIC_KEY).hex("payload", [7])
    };
    let ok = |id, comment, audience| {
        fields(Vector::ok(id, &["PSH-01", "PSH-05"], comment)).gives("aud", audience)
    };
    let bad = |id, comment| fields(Vector::refused(id, &["PSH-01"], comment, Verdict::Rule));
    let of_length = |length| format!("{:a<length$}", "https://push.example/");
    let public = hex::decode(PUBLIC_KEY);
    let compressed = [&[2 + public[64] % 2], &public[1..33]].concat();
    let origin = "https://push.example";
    vec![
        ok("subscribe", "a payload of one byte", origin),
        ok("subscribe-longest", "the longest endpoint and payload", origin)
            .hex("endpoint", of_length(2_048))
            .hex("payload", [7; 1_024]),
        ok("subscribe-port", "an origin has a port other than 443", "https://push.example:8443")
            .hex("endpoint", "https://push.example:8443/a?b=c"),
        ok("subscribe-port-443", "an origin is in lower case, and omits port 443", origin)
            .hex("endpoint", "https://PUSH.example:443/a"),
        fields(Vector::ok(
            "delete",
            &["PSH-19"],
            "an empty endpoint, with a key that is too short",
        ))
        .hex("endpoint", [])
        .hex("private_key", [1])
        .gives("aud", ""),
        bad("endpoint-2049", "an endpoint of 2,049 bytes").hex("endpoint", of_length(2_049)),
        bad("endpoint-relative", "no scheme").hex("endpoint", "push.example/a"),
        bad("endpoint-no-host", "no host").hex("endpoint", "https://"),
        bad("endpoint-space", "a space in the host").hex("endpoint", "https://push example/a"),
        bad("endpoint-port", "port 65,536").hex("endpoint", "https://push.example:65536/a"),
        bad("endpoint-latin-1", "not UTF-8").hex("endpoint", b"https://push.example/\xfc"),
        bad("payload-empty", "no payload").hex("payload", []),
        bad("payload-1025", "a payload of 1,025 bytes").hex("payload", [7; 1_025]),
        bad("private-31", "a scalar of 31 bytes").hex("private_key", [1; 31]),
        bad("private-33", "the right scalar after a zero byte")
            .hex("private_key", [&[0], &PRIVATE_KEY[..]].concat()),
        bad("private-zero", "the scalar 0").hex("private_key", [0; 32]),
        bad("private-other", "the scalar of another point").hex("private_key", [2; 32]),
        bad("public-empty", "no point").hex("public_key", []),
        bad("public-compressed", "the right point in compressed form")
            .hex("public_key", compressed),
    ]
}

fn endpoints() -> Vec<Vector> {
    use Verdict::{Ok, Policy};
    let (host, domain) = ("push.example", "*.push.example");
    #[rustfmt::skip] // a table
    let rows = [
        ("host", Ok, host, 443, "https://push.example/a", "the listed host"),
        ("case", Ok, host, 443, "https://PUSH.example:443/a", "upper case, and the default port"),
        ("port", Ok, host, 8443, "https://push.example:8443/a", "the listed port"),
        ("domain", Ok, domain, 443, "https://a.b.push.example/a", "two labels below the domain"),
        ("http", Policy, host, 443, "http://push.example:443/a", "no TLS"),
        ("other-port", Policy, host, 443, "https://push.example:8443/a", "another port"),
        ("default-port", Policy, host, 8443, "https://push.example/a", "443 is not listed"),
        ("below-host", Policy, host, 443, "https://a.push.example/a", "a name below a host"),
        ("prefix", Policy, host, 443, "https://push.example.test/a", "the host begins the name"),
        ("domain-itself", Policy, domain, 443, "https://push.example/a", "not below the domain"),
        ("inside-label", Policy, domain, 443, "https://apush.example/a", "no label boundary"),
        ("user", Policy, host, 443, "https://user@push.example/a", "a user name"),
        ("as-user", Policy, host, 443, "https://push.example@a.test/", "the host as a user name"),
        ("in-path", Policy, host, 443, "https://a.test/push.example", "the host in the path"),
    ];
    let vector = |(id, expect, host, port, endpoint, comment)| {
        let vector = Vector::refused(&format!("allow-{id}"), &["PSH-03"], comment, expect);
        vector
            .text("op", "allow")
            .text("host", host)
            .number("port", port)
            .text("endpoint", endpoint)
    };
    rows.map(vector).into()
}

fn marks() -> Vec<Vector> {
    let rows = [
        ("quiet", Verdict::Ok, "00010000", "the mark alone"),
        ("quiet-first", Verdict::Ok, "000100000002000107", "the mark before another item"),
        ("quiet-no-ext", Verdict::Policy, "", "an empty ext"),
        ("quiet-second", Verdict::Policy, "0000000000010000", "the mark after another item"),
        ("quiet-value", Verdict::Policy, "0001000100", "the item has a value"),
        ("quiet-cut", Verdict::Policy, "000100", "the item is cut off"),
    ];
    let vector = |(id, expect, ext, comment)| {
        Vector::refused(id, &["PSH-04"], comment, expect).text("op", "quiet").text("ext", ext)
    };
    rows.map(vector).into()
}

fn subscribe(vector: &Vector) -> Outcome {
    let message = SetPush {
        endpoint: vector.bytes("endpoint"),
        private_key: vector.bytes("private_key"),
        public_key: vector.bytes("public_key"),
        payload: vector.bytes("payload"),
        ..SetPush::default()
    };
    let Some(change) = Change::parse(&message) else { return Verdict::Rule.into() };
    let audience = change.subscription.map(|it| it.endpoint.origin().ascii_serialization());
    Outcome::ok().value("aud", audience.unwrap_or_default())
}

fn is_allowed(vector: &Vector) -> bool {
    let entry: PushHost = format!("{}:{}", vector.str("host"), vector.u64("port")).parse().unwrap();
    entry.permits(&vector.str("endpoint").parse().unwrap())
}

fn is_quiet(vector: &Vector) -> bool {
    let header = EnvelopeHeader {
        suite: 1,
        mailbox: MailboxKey::from_bytes([1; 32]),
        key_id: KeyId::from_bytes([1; 8]),
        expires_at: UnixMillis(0),
        purge_hash: PurgeHash::from_bytes([1; 32]),
        ext: vector.bytes("ext"),
    };
    header.is_quiet()
}

// req: PSH-01, PSH-03, PSH-19
#[test]
fn push_vectors_are_current_and_pass() {
    let verdict = |holds| if holds { Verdict::Ok } else { Verdict::Policy }.into();
    let all = [subscriptions(), endpoints(), marks()].concat();
    check("push.json", ABOUT, all, |vector| match vector.str("op") {
        "subscribe" => subscribe(vector),
        "allow" => verdict(is_allowed(vector)),
        _ => verdict(is_quiet(vector)),
    });
}
