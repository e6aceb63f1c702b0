//! Tests for the limits on unauthenticated clients.

use std::net::SocketAddr;
use std::time::Duration;

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};
use tokio::time::{Instant, timeout};
use tonic::Code;
use tonic::transport::Endpoint;
use tortalk_relay::rules::config::{Config, Rate};
use tortalk_rpc::{PullStep, v1};

use crate::support::client::{
    DepositReply, PullStream, SyncStream, deposit, is_admitted, proof, register,
};
use crate::support::{
    Client, ClientRoute, EnvelopeFactory, Options, Owner, TEST_TIMEOUT, TestRelay,
    limit_clock_speed,
};

/// The HTTP/2 client connection preface.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";

async fn connect(address: SocketAddr) -> TcpStream {
    TcpStream::connect(address).await.expect("a relay that listens")
}

// req: RLY-58
#[tokio::test]
async fn connections_beyond_the_limits_are_closed_and_an_end_makes_room() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| {
                config.bounds.connections = 3;
                config.bounds.connections_per_source = 2;
            }),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let mut first = connect(test.address).await;
        let mut second = connect(test.address).await;
        assert!(is_admitted(&mut first).await && is_admitted(&mut second).await);
        assert!(!is_admitted(&mut connect(test.address).await).await, "the third of one address");
        drop(first);
        let started = Instant::now();
        while !is_admitted(&mut connect(test.address).await).await {
            assert!(started.elapsed() < TEST_TIMEOUT, "the end of the first made no room");
        }
        drop(second);
        test.stop().await;
    }
}

// req: RLY-70
#[tokio::test]
async fn an_address_that_uses_up_its_connections_leaves_others_served() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| config.bounds.connections_per_source = 2),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let mut greedy = Vec::new();
        for place in 0..4 {
            let socket = TcpSocket::new_v4().expect("a socket");
            socket.bind(([127, 0, 0, 2], 0).into()).expect("all of 127/8 is loopback");
            let mut stream = socket.connect(test.address).await.expect("it listens");
            assert_eq!(is_admitted(&mut stream).await, place < 2, "its limit is two");
            greedy.push(stream);
        }
        // Not HTTP/2 at all.
        greedy[0].write_all(&[0xff; 64]).await.expect("it is open");
        assert!(is_admitted(&mut connect(test.address).await).await);
        drop(greedy);
        test.stop().await;
    }
}

// req: RLY-58
#[tokio::test]
async fn a_shared_address_has_only_the_global_limit() {
    let options = Options {
        edit: Some(|config| {
            config.bounds.connections = 3;
            config.bounds.connections_per_source = 1;
            config.bounds.shared_sources = vec!["127.0.0.1".parse().expect("an address")];
        }),
        ..Options::default()
    };
    let test = TestRelay::with(options).await;
    let mut open = Vec::new();
    for _ in 0..3 {
        let mut stream = connect(test.address).await;
        assert!(is_admitted(&mut stream).await);
        open.push(stream);
    }
    assert!(!is_admitted(&mut connect(test.address).await).await);
    drop(open);
    test.stop().await;
}

// req: RLY-59
#[tokio::test(start_paused = true)]
async fn a_connection_that_says_nothing_is_closed() {
    limit_clock_speed();
    for way in ClientRoute::ALL {
        let test = TestRelay::with(Options { way, ..Options::default() }).await;
        for said in [&b""[..], &PREFACE[..23]] {
            let mut stream = connect(test.address).await;
            stream.write_all(said).await.expect("it is open");
            let started = Instant::now();
            let mut left = Vec::new();
            let read = stream.read_to_end(&mut left).await;
            let waited = started.elapsed();
            assert!(read.is_err() || left.len() < 64, "{left:?}");
            assert!(waited >= Duration::from_secs(9), "{way:?}: {waited:?}");
            assert!(waited < Duration::from_secs(15), "{way:?}: {waited:?}");
        }
        test.stop().await;
    }
}

// req: RLY-59
#[tokio::test(start_paused = true)]
async fn a_connection_without_a_call_is_closed_after_five_minutes() {
    limit_clock_speed();
    for way in ClientRoute::ALL {
        let test = TestRelay::with(Options { way, ..Options::default() }).await;
        let mut stream = connect(test.address).await;
        stream.write_all(PREFACE).await.expect("it is open");
        let started = Instant::now();
        // Answer the keepalive pings, so that only idleness closes the connection.
        let mut bytes = Vec::new();
        loop {
            let mut some = [0; 256];
            match stream.read(&mut some).await {
                Ok(0) | Err(_) => break,
                Ok(count) => bytes.extend_from_slice(&some[..count]),
            }
            assert!(started.elapsed() < Duration::from_secs(600), "it is never closed");
            while let Some(frame) = take_frame(&mut bytes) {
                if frame[3] == 0x06 && frame[4] == 0 {
                    let mut pong = frame;
                    pong[4] = 1;
                    stream.write_all(&pong).await.expect("it is open");
                }
            }
        }
        let waited = started.elapsed();
        assert!(waited >= Duration::from_secs(299), "{waited:?}");
        assert!(waited < Duration::from_secs(330), "{waited:?}");
        test.stop().await;
    }
}

/// Removes and returns the first complete HTTP/2 frame.
fn take_frame(bytes: &mut Vec<u8>) -> Option<Vec<u8>> {
    let length = match bytes[..] {
        [a, b, c, ..] => usize::from(a) << 16 | usize::from(b) << 8 | usize::from(c),
        _ => return None,
    };
    (bytes.len() >= 9 + length).then(|| bytes.drain(..9 + length).collect())
}

// req: RLY-60
#[tokio::test]
async fn a_seventeenth_call_on_a_connection_waits() {
    for way in ClientRoute::ALL {
        let test = TestRelay::with(Options { way, ..Options::default() }).await;
        let mut client = test.client().await;
        let mut open = Vec::new();
        for _ in 0..16 {
            open.push(PullStream::challenge(&mut client).await.expect("a call is taken"));
        }
        let mut more = client.clone();
        let more = PullStream::challenge(&mut more);
        tokio::pin!(more);
        let early = timeout(Duration::from_millis(300), &mut more).await;
        assert!(early.is_err(), "the seventeenth was taken");
        open.pop();
        timeout(TEST_TIMEOUT, more).await.expect("an end makes room").expect("a call is taken");
        drop(open);
        test.stop().await;
    }
}

pub(crate) const NEVER: Rate = Rate { burst: 5, refill: 1, per: Duration::from_secs(3600) };

async fn calls_until_refused(client: &mut Client) -> usize {
    for i in 0..100 {
        let request = v1::GetCardRequest { mailbox: vec![1; 32] };
        let status = client.get_card(request).await.expect_err("there is no card");
        match status.code() {
            Code::NotFound => {}
            Code::ResourceExhausted => return i,
            other => panic!("{other:?}"),
        }
    }
    panic!("a hundred calls were taken")
}

// req: RLY-61
#[tokio::test]
async fn calls_of_one_address_have_a_rate() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| config.bounds.calls_per_source = NEVER),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let owner = Owner::new(1);
        register(&test, &owner).await;
        let mut client = test.client().await;
        assert_eq!(calls_until_refused(&mut client).await, 4, "one was used up by the pull");
        let refused = client.purge(v1::PurgeRequest::default()).await.expect_err("the rate");
        assert_eq!(refused.code(), Code::ResourceExhausted);
        let refused = PullStream::challenge(&mut client).await.map(|_| ()).expect_err("the rate");
        assert_eq!(refused.code(), Code::ResourceExhausted);
        // Deposits are limited by other means.
        let envelope = EnvelopeFactory::new(1).envelope(owner.mailbox());
        let said = deposit(&test, &[(envelope.clone(), owner.stamp(&envelope))]).await;
        assert_eq!(said, [(envelope.id(), DepositReply::Stored)]);
        drop(client);
        test.stop().await;
    }
}

// req: RLY-61
#[tokio::test]
async fn calls_of_all_have_a_rate_and_a_purge_counts_as_four() {
    for way in ClientRoute::ALL {
        let options =
            Options { edit: Some(|config| config.bounds.calls = NEVER), way, ..Options::default() };
        let test = TestRelay::with(options).await;
        let mut client = test.client().await;
        client.purge(v1::PurgeRequest::default()).await.expect("four of five");
        let refused = client.purge(v1::PurgeRequest::default()).await.expect_err("one is left");
        assert_eq!(refused.code(), Code::ResourceExhausted);
        // Clients of the onion service get four of the five.
        let left = usize::from(way == ClientRoute::Port);
        assert_eq!(calls_until_refused(&mut client).await, left);
        drop(client);
        test.stop().await;
    }
}

// req: RLY-62
#[tokio::test]
async fn new_mailboxes_of_one_address_have_a_rate_and_known_ones_do_not() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| {
                config.bounds.mailboxes_per_source = Rate { burst: 2, ..NEVER };
            }),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        for _ in 0..3 {
            register(&test, &Owner::new(1)).await;
        }
        register(&test, &Owner::new(2)).await;
        let mut client = test.client().await;
        let mut stream = PullStream::challenge(&mut client).await.expect("a stream is taken");
        let third = proof(&Owner::new(3), test.key, &test.authority, stream.challenge);
        stream.send(PullStep::Proof(third)).await;
        let status = stream.next().await.expect_err("one too many");
        assert_eq!(status.code(), Code::ResourceExhausted);
        register(&test, &Owner::new(1)).await;
        drop((client, stream));
        test.stop().await;
    }
}

// req: RLY-64
#[tokio::test]
async fn streams_have_limits() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| {
                config.bounds.sync_streams = 1;
                config.bounds.pull_streams = 1;
            }),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let mut client = test.client().await;
        let mut sync = SyncStream::open(&mut client, test.key).await;
        let other = SyncStream::open(&mut client, test.key).await;
        assert_eq!(sync.status().await, Code::Ok, "it gives way to the other");
        let pull = PullStream::challenge(&mut client).await.expect("the first");
        let refused = PullStream::challenge(&mut client).await.map(|_| ());
        assert_eq!(refused.expect_err("one too many").code(), Code::ResourceExhausted);
        drop((sync, other, pull));
        let started = Instant::now();
        while PullStream::challenge(&mut client).await.is_err() {
            assert!(started.elapsed() < TEST_TIMEOUT, "an end made no room");
        }
        drop(client);
        test.stop().await;
    }
}

// req: RLY-70, RLY-83
#[tokio::test]
async fn two_addresses_that_hold_all_streams_leave_one_to_a_third() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| config.bounds.sync_streams = 32),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let owner = Owner::new(1);
        register(&test, &owner).await;
        let mut held = Vec::new();
        for last in [2, 3] {
            let mut client = test.client_from(last).await;
            for _ in 0..16 {
                // Each stream beyond the limit evicts one from the address that holds the most.
                held.push(SyncStream::open(&mut client, test.key).await);
            }
        }
        let envelope = EnvelopeFactory::new(1).envelope(owner.mailbox());
        let said = deposit(&test, &[(envelope.clone(), owner.stamp(&envelope))]).await;
        assert_eq!(said, [(envelope.id(), DepositReply::Stored)]);
        drop(held);
        test.stop().await;
    }
}

// req: RLY-82, RLY-83
#[tokio::test]
async fn an_evicted_stream_gets_its_responses_and_ends_gracefully() {
    for way in ClientRoute::ALL {
        let options = Options {
            edit: Some(|config| config.bounds.sync_streams_per_source = 3),
            way,
            ..Options::default()
        };
        let test = TestRelay::with(options).await;
        let (owner, mut maker) = (Owner::new(1), EnvelopeFactory::new(1));
        register(&test, &owner).await;
        let mut client = test.client().await;
        let mut streams = Vec::new();
        for _ in 0..3 {
            let mut stream = SyncStream::open(&mut client, test.key).await;
            let envelope = maker.envelope(owner.mailbox());
            stream.send(&envelope, &owner.stamp(&envelope)).await;
            assert_eq!(stream.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
            test.clock.advance(Duration::from_secs(1));
            streams.push(stream);
        }
        // Use the first again, so that the second has been idle longest.
        let envelope = maker.envelope(owner.mailbox());
        streams[0].send(&envelope, &owner.stamp(&envelope)).await;
        assert_eq!(streams[0].outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
        streams.push(SyncStream::open(&mut client, test.key).await);
        assert_eq!(streams[1].status().await, Code::Ok);
        for open in [0, 2, 3] {
            let envelope = maker.envelope(owner.mailbox());
            streams[open].send(&envelope, &owner.stamp(&envelope)).await;
            assert_eq!(streams[open].outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
        }
        drop(streams);
        test.stop().await;
    }
}

// req: RLY-83
#[tokio::test]
async fn a_stalled_stream_keeps_no_slot() {
    let edit: fn(&mut Config) = |config| config.bounds.sync_streams = 4;
    let test = TestRelay::with(Options { edit: Some(edit), ..Options::default() }).await;
    let owner = Owner::new(1);
    register(&test, &owner).await;
    let endpoint = Endpoint::from_shared(format!("http://{}", test.address)).expect("a URI");
    let endpoint =
        endpoint.local_address(Some([127, 0, 0, 2].into())).initial_stream_window_size(0_u32);
    let mut client = Client::new(endpoint.connect().await.expect("a relay that listens"));
    let mut deaf = Vec::new();
    for i in 0..4 {
        let stream = SyncStream::open(&mut client, test.key).await;
        // Its flow control window blocks all responses.
        for j in 0..8 {
            stream.send_raw(&[i, j], &[]).await;
        }
        deaf.push(stream);
    }
    for i in 0..8 {
        let envelope = EnvelopeFactory::new(i).envelope(owner.mailbox());
        let said = deposit(&test, &[(envelope.clone(), owner.stamp(&envelope))]).await;
        assert_eq!(said, [(envelope.id(), DepositReply::Stored)]);
    }
    drop((deaf, client));
    test.stop().await;
}
