//! Admission, refusal reasons and source addresses.

use std::net::SocketAddr;

use tokio::io::AsyncWriteExt as _;
use tokio::net::{TcpListener, TcpStream};
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Status};
use tortalk_relay::authority_text::parse_authority;
use tortalk_rpc::admission::{Operator, RefusalReason, set_invite_code};
use tortalk_rpc::{AuthorityBytes, Info, InfoQuestion, PullStep, v1};

use crate::process::{Process, fails, init, succeeds};
use crate::support::client::{PullStream, proof};
use crate::support::{Client, Owner, connect_from};

const ONION: &str = "vww6ybal4bd7szmgncyruucpgfkqahzddi37ktceo3ah7ngmcopnpyyd.onion";

fn start(options: &str) -> (Process, tempfile::TempDir) {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let options = format!("--metrics 127.0.0.1:0 {options}");
    (Process::start(folder.path(), &options.split(' ').collect::<Vec<_>>()), folder)
}

/// Registers a mailbox, after `edit` has changed the request. Returns the reason for a refusal.
async fn register(
    relay: &Process,
    client: &mut Client,
    owner: u8,
    edit: impl FnOnce(&mut tonic::metadata::MetadataMap),
) -> Result<PullStream, RefusalReason> {
    let reason = |status: Status| RefusalReason::of(&status).unwrap_or_else(|| panic!("{status}"));
    let (requests, outgoing) = tokio::sync::mpsc::channel(4);
    let mut request = Request::new(ReceiverStream::new(outgoing));
    edit(request.metadata_mut());
    let answers = client.pull(request).await.map_err(reason)?.into_inner();
    let mut stream = PullStream::read_challenge(requests, answers).await.map_err(reason)?;
    let proof = proof(&Owner::new(owner), relay.key, &relay.authority, stream.challenge);
    stream.send(PullStep::Proof(proof)).await;
    stream.next().await.map(|_| stream).map_err(reason)
}

async fn register_from(
    relay: &Process,
    source: u8,
    owner: u8,
) -> Result<PullStream, RefusalReason> {
    register(relay, &mut connect_from(relay.address, source).await, owner, |_| {}).await
}

pub(crate) async fn info(
    client: &mut Client,
    authority: &str,
) -> tonic::Response<v1::GetInfoResponse> {
    let authority = parse_authority(authority).expect("valid").to_bytes();
    let authority = AuthorityBytes::try_from(authority).expect("a short one");
    let question = v1::GetInfoRequest::from(InfoQuestion { nonce: [1; 32], authority });
    client.get_info(question).await.expect("an answer")
}

// req: RLY-88, RLY-89, RLY-97
#[tokio::test(flavor = "multi_thread")]
async fn invite_codes_are_created_counted_and_revoked_beside_a_running_relay() {
    let (relay, folder) =
        start("--registration invite --contact ops@school.example --terms Be-kind");
    let (data, mut client) = (folder.path(), relay.client().await);
    let answer = info(&mut client, &relay.address.to_string()).await;
    let Operator { contact, terms, .. } = Operator::read(answer.metadata());
    assert_eq!(
        (contact.as_deref(), terms.as_deref()),
        (Some("ops@school.example"), Some("Be-kind"))
    );
    let create = |more: &[&str]| {
        let output = succeeds(data, &[&["invite", "create"], more].concat());
        let words: Vec<_> = output.split_whitespace().map(str::to_owned).collect();
        (words[1].clone(), words[3].clone())
    };
    let ((small_id, small), (open_id, open)) =
        (create(&["--uses", "1", "--label", "7b"]), create(&[]));
    let mut with = async |owner, code: &str| {
        register(&relay, &mut client, owner, |to| set_invite_code(to, code)).await.map(drop)
    };
    assert_eq!(register_from(&relay, 1, 1).await.err(), Some(RefusalReason::InviteRequired));
    assert_eq!(with(1, "not-a-code").await, Err(RefusalReason::InviteInvalid));
    for owner in [1, 1, 2].into_iter().chain(10..40) {
        assert_eq!(with(owner, &small.to_uppercase()).await, Ok(()));
    }
    assert_eq!(with(3, &small).await, Err(RefusalReason::InviteInvalid));
    assert_eq!(with(3, &open).await, Ok(()));
    succeeds(data, &["invite", "revoke", &open_id]);
    fails(data, &["invite", "revoke", "00000000"], "invite list");
    assert_eq!(with(4, &open).await, Err(RefusalReason::InviteInvalid));
    let list = succeeds(data, &["invite", "list"]).split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(
        list.ends_with(&format!("{open_id} 1 - revoked {small_id} 32 32 used-up 7b")),
        "{list}"
    );
    assert_eq!(relay.metric("limit_hits_total{limit=\"invite_invalid\"}"), Some(3.0));
    relay.kill();

    let closed = Process::start(data, &["--registration", "closed"]);
    assert!(register_from(&closed, 1, 3).await.is_ok(), "existing mailboxes are served");
    assert_eq!(register_from(&closed, 1, 4).await.err(), Some(RefusalReason::Closed));
}

// req: RLY-88
#[tokio::test(flavor = "multi_thread")]
async fn each_limit_is_named_to_the_client_counted_and_logged_once() {
    use RefusalReason::{AddressLimit, Full, Overloaded};
    for (limit, reason) in [
        ("connections", Overloaded),
        ("connections_per_source", AddressLimit),
        ("pull_streams", Overloaded),
        ("pull_streams_per_source", AddressLimit),
        ("new_mailboxes", Overloaded),
        ("new_mailboxes_per_source", AddressLimit),
        ("mailboxes", Full),
    ] {
        let (mut relay, _folder) =
            start(&format!("--log-format json --{} 1", limit.replace('_', "-")));
        let first = register_from(&relay, 2, 1).await.expect("within the limit");
        for owner in 2..4 {
            assert_eq!(register_from(&relay, 2, owner).await.err(), Some(reason), "{limit}");
        }
        assert_eq!(register_from(&relay, 3, 9).await.is_ok(), reason == AddressLimit, "{limit}");
        assert!(relay.metric(&format!("limit_hits_total{{limit=\"{limit}\"}}")) >= Some(2.0));
        drop(first);
        let log = relay.stop();
        let lines =
            log.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).expect(line));
        assert_eq!(lines.filter(|line| line["limit"] == limit).count(), 1, "{log}");
        assert!(!log.contains("127.0.0"), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_school_behind_one_address_is_served_by_default() {
    let (relay, _folder) = start("--grace 1");
    let mut online = Vec::new();
    for pupil in 0..150 {
        online.push(register_from(&relay, 2, pupil).await.expect("within the limits"));
    }
    assert_eq!(relay.metric("connections"), Some(150.0));
}

/// Forwards connections to the relay, each with this header in front.
async fn proxy(relay: SocketAddr, header: Vec<u8>) -> SocketAddr {
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("bound");
    tokio::spawn(async move {
        let (mut client, _) = listener.accept().await.expect("one connection");
        let mut server = TcpStream::connect(relay).await.expect("it listens");
        server.write_all(&header).await.expect("open");
        let _closed = tokio::io::copy_bidirectional(&mut client, &mut server).await;
    });
    address
}

// req: RLY-94
#[tokio::test(flavor = "multi_thread")]
async fn only_a_trusted_proxy_can_name_the_client() {
    let limits =
        "--new-mailboxes-per-source 1 --shared-network 198.51.100.0/24 --trusted-proxy 127.0.0.1";
    let (relay, _folder) = start(&format!("{limits} --proxy-protocol"));
    let first = |client: &str| format!("PROXY TCP4 {client} 192.0.2.9 1 443\r\n").into_bytes();
    let second = [&b"\r\n\r\n\0\r\nQUIT\n\x21\x11\0\x0c"[..], &[192, 0, 2, 1], &[1; 8]].concat();
    // The longest header, filled up with a no-op field.
    let (fixed, addresses) = (&second[..14], [&[192, 0, 2, 3][..], &[1; 8]].concat());
    let longest = [fixed, &[0xff, 0xff], &addresses, &[4, 0xff, 0xf0], &[0; 0xfff0]].concat();
    for (owner, (header, is_admitted)) in (1..).zip([
        (first("192.0.2.1"), true),
        (second, false),
        (first("192.0.2.2"), true),
        (longest, true),
        (first("192.0.2.3"), false),
        (first("198.51.100.7"), true),
        (first("198.51.100.7"), true),
    ]) {
        let mut client = connect_from(proxy(relay.address, header).await, 1).await;
        assert_eq!(
            register(&relay, &mut client, owner, |_| {}).await.is_ok(),
            is_admitted,
            "{owner}"
        );
    }
    assert!(register_from(&relay, 2, 9).await.is_ok(), "others connect without a header");

    let (relay, _folder) = start(&format!("{limits} --proxy-header X-Forwarded-For"));
    for (owner, (source, header, is_admitted)) in (1..).zip([
        (1, "192.0.2.1", true),
        (1, "192.0.2.2", true),
        (1, "192.0.2.3, 192.0.2.1", false),
        (2, "192.0.2.4", true),
        (2, "192.0.2.5", false),
    ]) {
        let mut client = connect_from(relay.address, source).await;
        let named = register(&relay, &mut client, owner, |metadata| {
            metadata.insert("x-forwarded-for", header.parse().expect("ASCII"));
        });
        assert_eq!(named.await.is_ok(), is_admitted, "{owner}");
    }
}

// req: RLY-94
#[tokio::test(flavor = "multi_thread")]
async fn a_proxy_can_name_the_client_in_forwarded() {
    let (relay, _folder) =
        start("--new-mailboxes-per-source 1 --trusted-proxy 127.0.0.1 --proxy-header Forwarded");
    for (owner, (header, is_admitted)) in (1..).zip([
        ("for=192.0.2.1;proto=https", true),
        ("for=\"[2001:db8::1]:4711\"", true),
        ("for=192.0.2.3, for=192.0.2.1", false),
    ]) {
        let mut client = relay.client().await;
        let named = register(&relay, &mut client, owner, |metadata| {
            metadata.insert("forwarded", header.parse().expect("ASCII"));
        });
        assert_eq!(named.await.is_ok(), is_admitted, "{owner}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_onion_service_of_the_operator_is_announced_and_served() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let options = ["--new-mailboxes-per-source", "1"];
    let relay = Process::start_with(folder.path(), &options, &[("MESH_ONION", ONION)]);
    let answer = info(&mut relay.client().await, &format!("{ONION}:80")).await;
    let info = Info::try_from(answer.into_inner()).expect("valid");
    assert_eq!(info.onion, tortalk_tor::onion_name::to_key(ONION).map(|key| (key, 80)));
    for owner in 1..3 {
        assert!(register_from(&relay, 1, owner).await.is_ok(), "Tor's clients share its address");
    }
}
