//! Web Push from real relay processes.

pub(crate) mod pauses;
mod retries;
mod service;

use std::path::{Path, PathBuf};

use data_encoding::BASE64URL_NOPAD;
use ring::rand::SystemRandom;
use ring::signature::{self, EcdsaKeyPair, UnparsedPublicKey};
use tortalk_model::envelope::Urgency;
use tortalk_model::{Envelope, EnvelopeHeader};
use tortalk_rpc::PullStep;
use tortalk_rpc::v1::{self, PushResult, SetPush};

use crate::process::{Process, current_envelopes, init, now, succeeds};
use crate::support::client::{PullStream, SyncStream, proof};
use crate::support::{Owner, TEST_TIMEOUT, eventually};
use service::{CA_FILE, PAYLOAD, PushService};

fn start(folder: &Path, service: &PushService) -> Process {
    let options = ["--push-host", &service.address.to_string(), "--metrics", "127.0.0.1:0"];
    Process::start_with(folder, &options, &[("SSL_CERT_FILE", CA_FILE)])
}

fn subscription(service: &PushService, path: &str) -> SetPush {
    let pair = EcdsaKeyPair::generate_pkcs8(
        &signature::ECDSA_P256_SHA256_FIXED_SIGNING,
        &SystemRandom::new(),
    );
    let pair = pair.expect("randomness").as_ref().to_vec();
    SetPush {
        endpoint: format!("https://{}/secret/{path}", service.address).into_bytes(),
        private_key: pair[36..68].to_vec(),
        public_key: pair[pair.len() - 65..].to_vec(),
        payload: PAYLOAD.to_vec(),
        ..SetPush::default()
    }
}

async fn send(stream: &PullStream, message: SetPush) {
    let request = v1::PullRequest { step: Some(v1::pull_request::Step::SetPush(message)) };
    stream.requests.as_ref().expect("open").send(request).await.expect("open");
}

async fn result(stream: &mut PullStream) -> Result<PushResult, tonic::Code> {
    loop {
        let answer =
            tokio::time::timeout(TEST_TIMEOUT, stream.answers.message()).await.expect("in time");
        if let Some(v1::pull_response::Step::Push(status)) =
            answer.map_err(|it| it.code())?.expect("more").step
        {
            return Ok(status.result());
        }
    }
}

async fn subscribe(
    relay: &Process,
    owner: &Owner,
    message: SetPush,
) -> (PullStream, Result<PushResult, tonic::Code>) {
    let mut stream = PullStream::challenge(&mut relay.client().await).await.expect("a challenge");
    send(&stream, message).await;
    stream.send(PullStep::Proof(proof(owner, relay.key, &relay.authority, stream.challenge))).await;
    let result = result(&mut stream).await;
    (stream, result)
}

/// Runs one process per folder, on one store. Each path has a mailbox of its own.
pub(crate) async fn check_pushes(folders: &[PathBuf]) {
    let service = PushService::start();
    let start_all = || Vec::from_iter(folders.iter().map(|folder| start(folder, &service)));
    let (relays, mut maker, mut frozen) = (start_all(), current_envelopes(1), Vec::new());
    let (first, last) = (&relays[0], &relays[relays.len() - 1]);
    let expected = [
        ("open", 0),
        ("quiet", 0),
        ("unstamped", 0),
        ("withdrawn", 0),
        ("elsewhere", 0),
        ("stranger", 1),
        ("hundred", 1),
        ("after-quiet", 1),
        ("200", 1),
        ("302", 1),
        ("410", 1),
        ("429", 2),
        ("hang", 2),
    ];
    for ((path, _), owner) in expected.into_iter().zip((1..).map(Owner::new)) {
        let message = SetPush { strangers: path == "stranger", ..subscription(&service, path) };
        let (mut stream, answer) = subscribe(first, &owner, message).await;
        assert_eq!(answer, Ok(PushResult::Accepted));
        let mut all = Vec::from_iter((0..100).map(|_| maker.envelope(owner.mailbox())));
        all.truncate(if path == "hundred" { 100 } else { 3 });
        let quiet = [("quiet", 3), ("after-quiet", 2)]
            .iter()
            .find(|(it, _)| *it == path)
            .map_or(0, |it| it.1);
        for one in &mut all[..quiet] {
            let header = EnvelopeHeader { ext: Urgency::Quiet.to_ext(), ..one.header().clone() };
            *one = Envelope::build(&header, one.sealed()).expect("valid");
        }
        if let "unstamped" | "stranger" = path {
            let mut sync = SyncStream::open(&mut last.client().await, last.key).await;
            sync.send(&all[0], &[]).await;
            sync.outcomes(1).await;
        } else {
            last.deposit(&owner, &all).await;
        }
        match path {
            "open" => {
                let fetched = stream.envelopes(3).await;
                stream.ack(fetched[2].0).await;
            }
            "withdrawn" => send(&stream, SetPush::default()).await,
            "elsewhere" => drop(last.pull(&owner).await.expect("opened")),
            _ => {}
        }
        frozen.push(stream);
    }
    let total = |name| relays.iter().filter_map(|relay| relay.metric(name)).sum::<f64>();
    eventually("the first pushes", async || {
        total("pushes_sent_total") >= 5.0 && !service.requests("hang").is_empty()
    })
    .await;
    assert_eq!(total("pushes_gone_total"), 1.0);

    // One push is under way at the kill, and one is not due yet.
    let late = Owner::new(99);
    assert_eq!(
        subscribe(first, &late, subscription(&service, "late")).await.1,
        Ok(PushResult::Accepted)
    );
    first.deposit(&late, &[maker.envelope(late.mailbox())]).await;
    relays.into_iter().for_each(Process::kill);
    let _relays = start_all();
    eventually("the interrupted pushes", async || {
        ["hang", "429", "late"].map(|path| service.requests(path).len()) == [2, 2, 1]
    })
    .await;
    assert_eq!(expected.map(|(path, _)| (path, service.requests(path).len())), expected);
    assert!(service.requests("moved").is_empty());

    let backup = tempfile::tempdir().expect("a folder");
    let backup = backup.path().join("new");
    succeeds(&folders[0], &["backup", backup.to_str().expect("UTF-8")]);
    assert!(!holds(&backup, "/secret/") && !holds(&folders[0], "/secret/410"));
}

fn holds(folder: &Path, text: &str) -> bool {
    let files = std::fs::read_dir(folder).expect("ours").flatten();
    files
        .flat_map(|file| std::fs::read(file.path()))
        .any(|bytes| String::from_utf8_lossy(&bytes).contains(text))
}

// req: PSH-02, PSH-04, PSH-07, PSH-19, PSH-21
#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: waits for a claim to run out"]
async fn only_unacknowledged_news_is_pushed_and_a_kill_loses_none() {
    let folder = tempfile::tempdir().unwrap();
    init(folder.path());
    check_pushes(&[folder.path().to_owned()]).await;
    assert!(holds(folder.path(), "/secret/hundred"));
}

// req: PSH-01, PSH-03, PSH-05, PSH-15, PSH-20, PSH-22
#[tokio::test(flavor = "multi_thread")]
async fn a_test_push_is_signed_and_each_refusal_is_told() {
    let (folder, service) = (tempfile::tempdir().unwrap(), PushService::start());
    init(folder.path());
    let (mut relay, other) = (start(folder.path(), &service), PushService::start());
    let (good, malformed) = (subscription(&service, "good"), Err(tonic::Code::InvalidArgument));
    for (message, expected) in [
        (subscription(&service, "404"), Ok(PushResult::Gone)),
        (subscription(&service, "403"), Ok(PushResult::Failed)),
        (subscription(&other, "good"), Ok(PushResult::Forbidden)),
        (SetPush { private_key: vec![1; 32], ..good.clone() }, malformed),
        (SetPush { payload: vec![1; 1_025], ..good.clone() }, malformed),
        (good.clone(), Ok(PushResult::Sent)),
    ] {
        assert_eq!(
            subscribe(&relay, &Owner::new(1), SetPush { test: true, ..message }).await.1,
            expected
        );
    }
    assert!(other.requests("good").is_empty());

    let [head] = &service.requests("good")[..] else { panic!("not one request") };
    let again = SetPush { test: true, ..good.clone() };
    assert_eq!(subscribe(&relay, &Owner::new(2), again).await.1, Ok(PushResult::Sent));
    assert_eq!(&service.requests("good")[1], head, "the token is reused");
    for line in ["content-encoding: aes128gcm", "ttl: 86400", "urgency: high", "topic: news"] {
        assert!(head.lines().any(|it| it == line), "{head}");
    }
    let token = head.lines().find_map(|line| line.strip_prefix("authorization: vapid t=")).unwrap();
    let decode = |text: &str| BASE64URL_NOPAD.decode(text.as_bytes()).unwrap();
    let (token, key) = token.split_once(", k=").unwrap();
    let (signed, proof) = token.rsplit_once('.').unwrap();
    assert_eq!(decode(key), good.public_key);
    let key = UnparsedPublicKey::new(&signature::ECDSA_P256_SHA256_FIXED, &good.public_key);
    key.verify(signed.as_bytes(), &decode(proof)).unwrap();
    let claims: serde_json::Value =
        serde_json::from_slice(&decode(signed.split_once('.').unwrap().1)).unwrap();
    assert_eq!(claims["aud"], format!("https://{}", service.address));
    assert_eq!(claims.get("sub"), None, "the relay has only a local address");
    assert!(claims["exp"].as_u64().unwrap().abs_diff(now().0 / 1_000 + 12 * 3_600) < 600);

    let told = relay.counters() + &relay.stop();
    assert!(told.contains("status 403") && !told.contains("secret"), "{told}");
}

// req: PSH-17, PSH-18
#[tokio::test(flavor = "multi_thread")]
async fn push_is_announced_and_sixteen_changes_are_answered_in_order() {
    let (folder, service) = (tempfile::tempdir().unwrap(), PushService::start());
    init(folder.path());
    let (relay, other) = (start(folder.path(), &service), PushService::start());
    let question = v1::GetInfoRequest { nonce: vec![1; 32], authority: relay.authority.to_bytes() };
    let info = relay.client().await.get_info(question).await.unwrap();
    assert_eq!(info.metadata().get("tortalk-features").unwrap(), "push,errands,calls");

    let (mut stream, first) = subscribe(&relay, &Owner::new(1), SetPush::default()).await;
    assert_eq!(first, Ok(PushResult::Accepted));
    let changes = [(&other, PushResult::Forbidden), (&service, PushResult::Accepted)];
    let changes = Vec::from_iter(changes.into_iter().cycle().take(15));
    for (host, _) in &changes {
        send(&stream, subscription(host, "good")).await;
    }
    for (_, expected) in changes {
        assert_eq!(result(&mut stream).await, Ok(expected));
    }
    send(&stream, SetPush::default()).await;
    assert_eq!(result(&mut stream).await, Err(tonic::Code::ResourceExhausted));
}
