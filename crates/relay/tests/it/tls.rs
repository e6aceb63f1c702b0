//! TLS tests. The certificates come from test CAs and are valid for a hundred years; their private
//! keys are public and have no other use.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::sync::mpsc;

use rustix::process::Signal;
use tonic::transport::{Certificate, ClientTlsConfig, Endpoint};
use tortalk_relay::server::{Tls, TlsError, TlsFiles};
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_rpc::{AuthorityBytes, InfoQuestion, v1};

use crate::process::{Process, init};
use crate::support::client::{DepositReply, PullStream, SyncStream};
use crate::support::{Client, EnvelopeFactory, Options, Owner, TEST_TIMEOUT, TestRelay};

/// A certificate with its key and issuing CA.
struct TestCertificate {
    files: TlsFiles,
    authority: &'static str,
}

fn first() -> TestCertificate {
    let certificate = include_str!("tls/relay.pem").to_owned();
    let key = include_str!("tls/relay-key.pem").to_owned();
    TestCertificate { files: TlsFiles { certificate, key }, authority: include_str!("tls/ca.pem") }
}

fn renewed() -> TestCertificate {
    let certificate = include_str!("tls/renewed.pem").to_owned();
    let key = include_str!("tls/renewed-key.pem").to_owned();
    TestCertificate {
        files: TlsFiles { certificate, key },
        authority: include_str!("tls/renewed-ca.pem"),
    }
}

/// Connects, trusting a single CA. Returns `None` if the relay presents a certificate from another.
async fn connect(address: SocketAddr, issued: &TestCertificate) -> Option<Client> {
    let tls = ClientTlsConfig::new()
        .ca_certificate(Certificate::from_pem(issued.authority))
        .domain_name("relay.test");
    let endpoint = Endpoint::from_shared(format!("https://{address}"))
        .and_then(|endpoint| endpoint.tls_config(tls))
        .expect("a valid configuration");
    endpoint.connect().await.ok().map(RelayServiceClient::new)
}

#[tokio::test]
async fn a_relay_serves_over_tls_and_not_without() {
    let tls = Tls::new(&first().files).expect("a certificate");
    let test = TestRelay::with(Options { tls: Some(tls), ..Options::default() }).await;
    let mut client = connect(test.address, &first()).await.expect("a handshake");
    let owner = Owner::new(1);
    let pull = PullStream::open(&test, &mut client, &owner).await;
    let envelope = EnvelopeFactory::new(1).envelope(owner.mailbox());
    let mut stream = SyncStream::open(&mut client, test.key).await;
    stream.send(&envelope, &owner.stamp(&envelope)).await;
    assert_eq!(stream.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
    drop(pull);

    let authority = AuthorityBytes::try_from(test.authority.to_bytes()).expect("a short one");
    let question = InfoQuestion { nonce: [1; 32], authority };
    let plain = Endpoint::from_shared(format!("http://{}", test.address)).expect("a URI");
    let answered = match plain.connect().await {
        Ok(channel) => {
            let request = v1::GetInfoRequest::from(question);
            RelayServiceClient::new(channel).get_info(request).await.is_ok()
        }
        Err(_) => false,
    };
    assert!(!answered);
    drop((client, stream));
    test.stop().await;
}

#[test]
fn invalid_certificate_files_give_distinct_errors() {
    let (first, renewed) = (first().files, renewed().files);
    let with = |certificate: &str, key: &str| {
        let files = TlsFiles { certificate: certificate.to_owned(), key: key.to_owned() };
        Tls::new(&files).map(|_| ())
    };
    assert_eq!(with(&first.certificate, &first.key), Ok(()));
    assert_eq!(with("none", &first.key), Err(TlsError::NoCertificate));
    assert_eq!(with(&first.certificate, &first.certificate), Err(TlsError::NoKey));
    let other = with(&first.certificate, &renewed.key);
    assert!(matches!(other, Err(TlsError::Unusable(_))), "{other:?}");
}

/// An external program renews the certificate files while the relay runs.
#[tokio::test]
#[ignore = "slow: a relay looks at its certificate every 10 s"]
async fn a_renewed_certificate_is_shown_to_new_clients_and_open_connections_go_on() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().join("relay");
    init(&data);
    let [chain, key] = ["chain.pem", "key.pem"].map(|name| folder.path().join(name));
    let write = |files: &TlsFiles| {
        fs::write(&chain, &files.certificate).expect("our own folder");
        fs::write(&key, &files.key).expect("our own folder");
    };
    let (first, renewed) = (first(), renewed());
    write(&first.files);
    let path = |path: &std::path::Path| path.to_str().expect("UTF-8").to_owned();
    let more = ["--tls-cert", &path(&chain), "--tls-key", &path(&key)];
    let mut process = Process::start(&data, &more);
    let log = BufReader::new(process.stderr());
    let (line, lines) = mpsc::channel();
    std::thread::spawn(move || log.lines().map_while(Result::ok).try_for_each(|it| line.send(it)));
    let says = |words: &str| {
        while !lines.recv_timeout(TEST_TIMEOUT).expect(words).contains(words) {}
    };
    let mut before = connect(process.address, &first).await.expect("a handshake");
    let owner = Owner::new(1);
    let mut pull = process.pull_with(&mut before, &owner).await.expect("opened");

    // The relay detects the change without a signal.
    write(&renewed.files);
    says("reloaded the certificate");
    assert!(connect(process.address, &first).await.is_none());
    let mut after = connect(process.address, &renewed).await.expect("a handshake");

    // A broken certificate is ignored, and SIGHUP is handled immediately.
    fs::write(&key, "").expect("our own folder");
    process.signal(Signal::HUP);
    says("keeping the previous one");
    assert!(connect(process.address, &renewed).await.is_some());
    write(&first.files);
    process.signal(Signal::HUP);
    says("reloaded the certificate");
    assert!(connect(process.address, &first).await.is_some());

    // A connection that stayed open throughout is unaffected.
    let mut maker = EnvelopeFactory::new(1);
    maker.expires_at = crate::process::now().saturating_add(crate::support::DAY).ceil_to_hour();
    let envelope = maker.envelope(owner.mailbox());
    let mut stream = SyncStream::open(&mut after, process.key).await;
    stream.send(&envelope, &owner.stamp(&envelope)).await;
    assert_eq!(stream.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
    assert_eq!(pull.envelopes(1).await[0].1, envelope.id());
    drop((before, after, stream, pull));
    process.kill();
}
