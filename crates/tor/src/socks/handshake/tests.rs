use std::task::Waker;
use std::time::Duration;

use proptest::prelude::*;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};

use super::*;

const HOST: &str = "relay.example";
/// The offer of "no authentication" and username/password.
const GREETING: [u8; 4] = [5, 2, 0, 2];

type Outcome = Result<Option<IpAddr>, RequestError>;

fn destination() -> Destination {
    Destination { host: HOST.to_owned(), port: 443 }
}

/// Runs a handshake with a proxy that sends `script` and closes. Returns the outcome, the bytes
/// sent to the proxy, and the part of `script` that was not read.
fn run(mut script: &[u8]) -> (Outcome, Vec<u8>, &[u8]) {
    let (handshake, credentials, to) =
        (Handshake::default(), Credentials::generate(), destination());
    let mut sent = Vec::new();
    let stream = tokio::io::join(&mut script, &mut sent);
    let polled = Box::pin(handshake.run(stream, &credentials, Command::Connect, &to))
        .as_mut()
        .poll(&mut Context::from_waker(Waker::noop()));
    let Poll::Ready(outcome) = polled else { panic!("in-memory I/O is always ready") };
    (outcome, sent, script)
}

fn outcome_of_reply(reply: &[u8]) -> Outcome {
    run(&[&AUTHENTICATED, reply].concat()).0
}

/// A success reply of each address type, and the IP address in it.
fn replies() -> impl Strategy<Value = (Vec<u8>, Option<IpAddr>)> {
    let address = prop_oneof![
        any::<[u8; 4]>().prop_map(|ip| (1, ip.to_vec(), Some(ip.into()))),
        any::<[u8; 16]>().prop_map(|ip| (4, ip.to_vec(), Some(ip.into()))),
        "[a-z.]{0,255}".prop_map(|name| {
            let len = u8::try_from(name.len()).expect("at most 255");
            (3, [&[len], name.as_bytes()].concat(), None)
        }),
    ];
    (address, any::<[u8; 2]>()).prop_map(|((kind, address, ip), port)| {
        ([&[5, 0, 0, kind], &address[..], &port].concat(), ip)
    })
}

proptest! {
    // req: TOR-22
    #[test]
    fn exactly_the_reply_is_read_whatever_follows(
        (reply, ip) in replies(),
        follows in proptest::collection::vec(any::<u8>(), 0..30),
    ) {
        let script = [&AUTHENTICATED[..], &reply, &follows].concat();
        let (outcome, _, unread) = run(&script);
        prop_assert_eq!((outcome, unread), (Ok(ip), &follows[..]));
    }
}

// req: TOR-22
#[test]
fn a_failure_is_known_without_the_rest_of_its_reply() {
    let (handshake, credentials, to) =
        (Handshake::default(), Credentials::generate(), destination());
    let (script, (silence, _open)) = ([&AUTHENTICATED[..], &[5, 4]].concat(), tokio::io::duplex(1));
    let stream = tokio::io::join(script.as_slice().chain(silence), Vec::new());
    let polled = Box::pin(handshake.run(stream, &credentials, Command::Connect, &to))
        .as_mut()
        .poll(&mut Context::from_waker(Waker::noop()));
    assert_eq!(polled, Poll::Ready(Err(RequestError::Failed(4))));
}

// req: TOR-22
#[test]
fn of_a_failure_only_the_code_counts() {
    for code in 1..=u8::MAX {
        for rest in [&[][..], &[0, 0], &[0, 1, 0], &[9; 20]] {
            assert_eq!(
                outcome_of_reply(&[&[5, code], rest].concat()),
                Err(RequestError::Failed(code))
            );
        }
    }
}

#[test]
fn a_malformed_reply_is_rejected() {
    for bytes in [&b"HTTP/1.1 400"[..], &[4, 0], &[5, 0, 0, 0], &[5, 0, 0, 2, 1, 1, 1, 1, 1]] {
        let malformed = RequestError::Broken(io::ErrorKind::InvalidData);
        assert_eq!(outcome_of_reply(bytes), Err(malformed), "{bytes:?}");
    }
}

// req: TOR-16, TOR-24
#[test]
fn a_proxy_that_selects_another_method_is_sent_nothing_but_the_greeting() {
    for method in (0..=u8::MAX).filter(|method| *method != 2) {
        let script = [5, method, 5, 0, 0, 1, 0, 0, 0, 0, 0, 0];
        let (outcome, sent, _) = run(&script);
        assert_eq!((outcome, sent), (Err(RequestError::OtherMethod), GREETING.to_vec()));
    }
}

// req: TOR-16
#[test]
fn a_proxy_that_rejects_the_credentials_is_sent_no_name() {
    let (outcome, sent, _) = run(&[5, 2, 1, 1, 5, 0, 0, 1, 0, 0, 0, 0, 0, 0]);
    assert_eq!(outcome, Err(RequestError::OtherMethod));
    assert!(!tortalk_testkit::contains_bytes(&sent, HOST.as_bytes()));
}

// req: TOR-03, TOR-16
#[tokio::test]
async fn each_command_is_sent_with_credentials_even_one_byte_at_a_time() {
    for (command, byte) in [(Command::Connect, 1), (Command::Resolve, 0xf0)] {
        let (client, mut proxy) = tokio::io::duplex(1);
        let (handshake, credentials) = (Handshake::default(), Credentials::generate());
        let to = Destination { host: "192.0.2.7".to_owned(), port: 443 };
        let login = [&[1, 7][..], b"tortalk", &[32], credentials.password.as_bytes()].concat();
        let request = [&[5, byte, 0, 3, 9][..], b"192.0.2.7", &[1, 187]].concat();
        let reply = [5, 0, 0, 1, 192, 0, 2, 7, 0, 0];
        let serving = async {
            for (expected, answer) in
                [(&GREETING[..], &[5, 2][..]), (&login, &[1, 0]), (&request, &reply)]
            {
                let mut received = vec![0; expected.len()];
                proxy.read_exact(&mut received).await.expect("the client sends it");
                assert_eq!(received, expected);
                proxy.write_all(answer).await.expect("the client reads it");
            }
        };
        let both =
            async { tokio::join!(handshake.run(client, &credentials, command, &to), serving) };
        let finished = tokio::time::timeout(Duration::from_secs(20), both).await;
        let (outcome, ()) = finished.expect("neither side waits for more bytes");
        assert_eq!(outcome, Ok(Some([192, 0, 2, 7].into())));
    }
}
