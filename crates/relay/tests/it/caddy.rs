//! A relay behind Caddy, configured as in docs/relay/certificates.md.

use std::fs;
use std::process::Command;

use tonic::transport::{Certificate, ClientTlsConfig, Endpoint};
use tortalk_wire::call::SOCKET_PATH;

use crate::https::{Program, connect, get, reserve_address, write_web_app};
use crate::process::{Process, current_envelopes, init};
use crate::support::client::{DepositReply, SyncStream};
use crate::support::{Client, Owner, eventually};

const NAME: &str = "relay.test";
const ROOT: &str = include_str!("tls/ca.pem");
const TLS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/tls");

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs caddy"]
async fn the_documented_caddy_carries_calls_and_browsers_and_logs_no_client() {
    let (folder, address) = (tempfile::tempdir().expect("a folder"), reserve_address());
    let (data, web) = (folder.path().join("relay"), folder.path().join("web"));
    init(&data);
    write_web_app(&web);
    let options = "--trusted-proxy 127.0.0.1 --proxy-header X-Forwarded-For \
                   --new-mailboxes-per-source 12 --web";
    let options: Vec<_> = options.split(' ').chain(web.to_str()).collect();
    let relay = Process::start(&data, &options);

    let page = include_str!("../../../../docs/relay/certificates.md");
    let documented = page.split("```caddyfile\n").nth(1).and_then(|rest| rest.split("```").next());
    let (ip, port) = (address.ip(), address.port());
    let site = format!("{NAME}:{port} {{\nbind {ip}\ntls {TLS}/relay.pem {TLS}/relay-key.pem");
    let config = documented
        .expect("the page has the configuration")
        .replacen("{\n", "{\nadmin off\nauto_https off\n", 1)
        .replace("relay.example {", &site)
        .replace("127.0.0.1:8443", &relay.address.to_string());
    assert!(config.starts_with("{\nadmin off") && config.contains(&site), "{config}");
    fs::write(folder.path().join("Caddyfile"), config).expect("our own folder");
    let mut caddy = Command::new("caddy");
    caddy.envs(["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"].map(|name| (name, folder.path())));
    let mut caddy = Program::start(caddy.arg("run").current_dir(folder.path()));
    caddy.wait_for("serving initial configuration");

    let open = async || connect(address, NAME, ROOT).await.expect("trusted");
    assert_eq!(get(open().await, NAME, "/").await, "the page");
    let url = format!("wss://{NAME}:{port}{SOCKET_PATH}");
    tokio_tungstenite::client_async(url, open().await).await.expect("it upgrades");
    let client_from = async |last: u8| {
        let tls = ClientTlsConfig::new().ca_certificate(Certificate::from_pem(ROOT));
        let endpoint = Endpoint::from_shared(format!("https://{address}")).expect("a URI");
        let endpoint = endpoint.origin(format!("https://{NAME}:{port}").parse().expect("a URI"));
        let endpoint = endpoint.local_address(Some([127, 0, 0, last].into()));
        let endpoint = endpoint.tls_config(tls.domain_name(NAME)).expect("valid");
        Client::new(endpoint.connect().await.expect("trusted"))
    };
    // More streams than one connection to the relay carries, and a limit for each client.
    let (mut clients, mut pulls) = ([client_from(77).await, client_from(78).await], Vec::new());
    for number in 0..24 {
        let client = &mut clients[usize::from(number / 12)];
        pulls.push(relay.pull_with(client, &Owner::new(number)).await.expect("within the limit"));
    }
    assert!(relay.pull_with(&mut clients[0], &Owner::new(99)).await.is_err());
    let (owner, mut stream) = (Owner::new(0), SyncStream::open(&mut clients[1], relay.key).await);
    let mut envelopes = current_envelopes(1);
    for _ in 0..2 {
        let envelope = envelopes.envelope(owner.mailbox());
        stream.send(&envelope, &owner.stamp(&envelope)).await;
        assert_eq!(stream.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
        assert_eq!(pulls[0].envelopes(1).await[0].1, envelope.id());
    }

    // Caddy would log the clients of broken streams and of failed requests.
    relay.kill();
    let mut late = client_from(77).await;
    assert!(late.get_card(tortalk_rpc::v1::GetCardRequest::default()).await.is_err());
    drop((clients, pulls, stream, late));
    let pid = rustix::process::Pid::from_child(&caddy.child);
    rustix::process::kill_process(pid, rustix::process::Signal::TERM).expect("our own process");
    eventually("caddy ends", async || caddy.child.try_wait().expect("ours").is_some()).await;
    caddy.wait_for("shutdown complete");
    assert!(!caddy.output().contains("127.0.0.7"), "{}", caddy.output());
}
