//! End-to-end tests of `--onion` with real Tor in a local Tor network.
#![cfg(target_os = "linux")]

use std::collections::BTreeSet;
use std::fs;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdout, Command};
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};
use tokio::io::copy_bidirectional;
use tokio::net::TcpListener;
use tonic::transport::Endpoint;
use tortalk_keys::Signature;
use tortalk_keys::relay::Authority;
use tortalk_keys::relay_proof::info::{self, InfoClaim};
use tortalk_model::RelayKey;
use tortalk_relay::authority_text::parse_authority;
use tortalk_rpc::v1::relay_service_client::RelayServiceClient;
use tortalk_rpc::{AuthorityBytes, Info, InfoQuestion, PullStep, v1};
use tortalk_testkit::tor_network::TorNetwork;
use tortalk_testkit::{contains_bytes, hex};
use tortalk_tor::socks::{Credentials, Destination};
use tortalk_tor::{Options, PortAddress, Tor};

use crate::process::{init, now, program, run, text};
use crate::support::client::{DepositReply, PullStream, SyncStream, proof};
use crate::support::{Client, DAY, EnvelopeFactory, Owner};

/// Test timeout. In a new network, Tor takes seconds between retries.
const TOR_TIMEOUT: Duration = Duration::from_secs(180);

/// A child process that is killed on drop. One that outlived its directory would start a Tor
/// outside the test network.
struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        // It may have exited already.
        let _ended = self.0.kill();
        let _ended = self.0.wait();
    }
}

impl ChildGuard {
    fn pid(&self) -> Pid {
        Pid::from_child(&self.0)
    }

    /// Reads the process's log until it exits.
    fn log(&mut self) -> String {
        let mut log = String::new();
        self.0.stderr.take().expect("piped").read_to_string(&mut log).expect("UTF-8");
        log
    }
}

/// A relay that is reachable only through its onion service.
struct OnionRelay {
    process: ChildGuard,
    /// Its remaining standard output.
    lines: BufReader<ChildStdout>,
    /// `….onion:8443`.
    name: String,
    authority: Authority,
    key: RelayKey,
    started: Instant,
}

impl OnionRelay {
    fn start(folder: &Path, more: &[&str]) -> Self {
        let mut command = program();
        command.args(["run", "--onion", "--data"]).arg(folder).args(more);
        let started = Instant::now();
        let mut process = ChildGuard(command.spawn().expect("the program starts"));
        let mut lines = BufReader::new(process.0.stdout.take().expect("piped"));
        let mut said = String::new();
        while !said.contains("key = ") {
            let read = lines.read_line(&mut said).expect("lines");
            assert!(read > 0, "it has ended: {}", process.log());
        }
        println!("it says its address after {:.1?}", started.elapsed());
        let of = |start: &str| {
            let line = said.lines().find_map(|line| line.strip_prefix(start));
            line.unwrap_or_else(|| panic!("{start} in {said}")).trim_matches('"').to_owned()
        };
        let name = of("listening ");
        assert_eq!(of("url = "), format!("http://{name}"));
        let authority = parse_authority(&name).expect("an onion service");
        let key = RelayKey::from_bytes(hex::array(&of("key = ")));
        Self { process, lines, name, authority, key, started }
    }

    /// Shuts the relay down gracefully and returns its log.
    fn stop(mut self) -> String {
        kill_process(self.process.pid(), Signal::TERM).expect("our own process");
        let log = self.process.log();
        assert!(self.process.0.wait().expect("our own process").success(), "{log}");
        let mut rest = String::new();
        self.lines.read_to_string(&mut rest).expect("UTF-8");
        assert_eq!(rest, "\n", "it says its name once");
        log
    }
}

/// Creates a relay directory whose Tor joins the test network.
fn folder(network: &TorNetwork) -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    fs::create_dir(folder.path().join("tor")).expect("a free name");
    fs::write(folder.path().join("tor/torrc.more"), network.torrc()).expect("a free name");
    folder
}

/// Returns the running children of a process.
fn children_of(parent: Pid) -> Vec<Pid> {
    let processes = fs::read_dir("/proc").expect("Linux").flatten();
    let pids = processes.filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    let pids = pids.filter_map(Pid::from_raw);
    pids.filter(|pid| parent_of(*pid) == Some(parent)).collect()
}

/// Returns the parent process, or `None` if the process has exited, reaped or not.
fn parent_of(pid: Pid) -> Option<Pid> {
    let stat = fs::read_to_string(format!("/proc/{}/stat", pid.as_raw_nonzero())).ok()?;
    // The name may contain any character; state and parent follow it.
    let mut rest = stat.rsplit_once(") ")?.1.split(' ');
    let is_running = rest.next()? != "Z";
    Pid::from_raw(rest.next()?.parse().ok()?).filter(|_| is_running)
}

/// Returns the TCP ports a process listens on.
fn ports_of(pid: Pid) -> Vec<String> {
    let pid = pid.as_raw_nonzero();
    let open = fs::read_dir(format!("/proc/{pid}/fd")).expect("our own process").flatten();
    let sockets: BTreeSet<PathBuf> = open.filter_map(|fd| fs::read_link(fd.path()).ok()).collect();
    let tables = ["tcp", "tcp6"].map(|name| fs::read_to_string(format!("/proc/{pid}/net/{name}")));
    let lines = tables.iter().flatten().flat_map(|table| table.lines().skip(1));
    let listening = lines.filter_map(|line| {
        let words: Vec<&str> = line.split_whitespace().collect();
        let socket = PathBuf::from(format!("socket:[{}]", words[9]));
        (words[3] == "0A" && sockets.contains(&socket)).then(|| words[1].to_owned())
    });
    listening.collect()
}

/// A route through Tor to one destination, as a node would use.
struct TorRoute {
    tor: Tor,
    to: Destination,
}

impl TorRoute {
    fn new(network: &TorNetwork, to: &OnionRelay) -> Self {
        let socks = Some(PortAddress::Tcp(network.socks()));
        let (host, port) = to.name.rsplit_once(':').expect("host and port");
        let to = Destination { host: host.to_owned(), port: port.parse().expect("a port") };
        Self { tor: Tor::start(Options { socks, ..Options::default() }), to }
    }

    /// Returns a client connected on its own circuit.
    async fn client(&self) -> Client {
        let credentials = Credentials::generate();
        let started = Instant::now();
        // About one in 200 new circuits fails in such a small network.
        let mut stream = loop {
            match self.tor.connect(&self.to, &credentials).await {
                Ok(stream) => break stream,
                Err(error) => assert!(started.elapsed() < TOR_TIMEOUT, "{error}"),
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        };
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
        let address = listener.local_addr().expect("bound");
        tokio::spawn(async move {
            let (mut client, _) = listener.accept().await.expect("one connection");
            // Either side may disconnect first.
            let _gone = copy_bidirectional(&mut client, &mut stream).await;
        });
        let endpoint = Endpoint::from_shared(format!("http://{address}")).expect("a URI");
        RelayServiceClient::new(endpoint.connect().await.expect("a way to the relay"))
    }
}

async fn info_of(client: &mut Client, authority: &Authority) -> Info {
    let authority = AuthorityBytes::try_from(authority.to_bytes()).expect("a short one");
    let request = v1::GetInfoRequest::from(InfoQuestion { nonce: [1; 32], authority });
    let answer = client.get_info(request).await.expect("its own address");
    Info::try_from(answer.into_inner()).expect("well-formed")
}

// req: RLY-07, RLY-67, RLY-72, RLY-76
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "slow: a Tor network"]
async fn a_relay_with_nothing_but_an_onion_service_keeps_messages_and_no_trace_of_who_came() {
    let network = TorNetwork::shared();
    let folder = folder(network);
    let relay = OnionRelay::start(folder.path(), &["--verbose", "--connections-per-source", "1"]);
    for pid in children_of(relay.process.pid()).into_iter().chain([relay.process.pid()]) {
        assert_eq!(ports_of(pid), Vec::<String>::new(), "nobody told it to listen elsewhere");
    }

    let way = TorRoute::new(network, &relay);
    let mut fetching = way.client().await;
    let told = info_of(&mut fetching, &relay.authority).await;
    println!("the first client has an answer after {:.1?}", relay.started.elapsed());
    assert_eq!(told.onion.map(|(_, port)| port), Some(8443));
    let claim = InfoClaim {
        nonce: &[1; 32],
        authority: &relay.authority,
        now: told.now,
        epoch: told.epoch,
        versions: &told.versions,
        onion: told.onion,
    };
    let signature = Signature::from_bytes(told.signature);
    info::verify(&relay.key, &claim, &signature).expect("signed by the key that was printed");

    let owner = Owner::new(1);
    let mut pull = PullStream::challenge(&mut fetching).await.expect("a stream is taken");
    let proof = proof(&owner, relay.key, &relay.authority, pull.challenge);
    pull.send(PullStep::Proof(proof)).await;
    pull.next().await.expect("the proof is good");
    // Each address is limited to one connection here; Tor clients must not count as one address.
    let mut leaving = way.client().await;
    let mut sync = SyncStream::open(&mut leaving, relay.key).await;
    let mut maker = EnvelopeFactory::new(1);
    maker.expires_at = now().saturating_add(DAY).ceil_to_hour();
    let envelope = maker.envelope(owner.mailbox());
    sync.send(&envelope, &owner.stamp(&envelope)).await;
    assert_eq!(sync.outcomes(1).await, [(envelope.id(), DepositReply::Stored)]);
    assert_eq!(pull.envelopes(1).await[0].1, envelope.id());
    drop((pull, sync, fetching, leaving));
    let of_tor = children_of(relay.process.pid()).into_iter();
    let of_tor =
        of_tor.filter_map(|pid| tortalk_testkit::resident_bytes(pid.as_raw_pid().cast_unsigned()));
    println!("its Tor takes {} MiB", of_tor.sum::<u64>() >> 20);

    let log = relay.stop();
    assert!(log.contains("stopped"), "{log}");
    let kept = fs::read_dir(folder.path()).expect("our own").flatten().map(|entry| entry.path());
    let kept = kept.filter(|path| path.is_file()).map(|path| fs::read(path).expect("our own"));
    for bytes in kept.chain([log.into_bytes()]) {
        // The prefix of Tor's circuit addresses, as text and as bytes.
        assert!(!contains_bytes(&bytes, b"fc00:dead") && !contains_bytes(&bytes, b"127.0.0.1"));
        assert!(!contains_bytes(&bytes, &[0xfc, 0, 0xde, 0xad, 0xbe, 0xef]));
    }
}

// req: TOR-31, TOR-32
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "slow: a Tor network"]
async fn address_survives_kills_and_no_tor_is_orphaned() {
    let network = TorNetwork::shared();
    let folder = folder(network);
    let relay = OnionRelay::start(folder.path(), &[]);
    let way = TorRoute::new(network, &relay);
    let (name, key) = (relay.name.clone(), relay.key);
    let tor = children_of(relay.process.pid());
    assert_eq!(tor.len(), 1, "{tor:?}");

    kill_process(tor[0], Signal::KILL).expect("the test's own");
    wait_for("another Tor", || children_of(relay.process.pid()).iter().any(|pid| *pid != tor[0]))
        .await;
    let tor = children_of(relay.process.pid());
    assert_eq!(info_of(&mut way.client().await, &relay.authority).await.relay_key, key);

    drop(relay);
    wait_for("Tor's end", || tor.iter().all(|pid| parent_of(*pid).is_none())).await;

    let again = OnionRelay::start(folder.path(), &[]);
    assert_eq!((&again.name, again.key), (&name, key));
    assert_eq!(info_of(&mut way.client().await, &again.authority).await.relay_key, key);
    println!("who knew it from before has an answer after {:.1?}", again.started.elapsed());
    let tor = children_of(again.process.pid());
    again.stop();
    assert!(tor.iter().all(|pid| parent_of(*pid).is_none()), "Tor ends with its relay");
}

async fn wait_for(what: &str, is_so: impl Fn() -> bool) {
    let started = Instant::now();
    while !is_so() {
        assert!(started.elapsed() < TOR_TIMEOUT, "{what} takes too long");
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
}

#[test]
fn without_tor_one_line_says_how_to_get_it() {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    let asked: [&dyn Fn(&mut Command) -> &mut Command; 2] =
        [&|command| command.arg("--onion"), &|command| command.env("TORTALK_RELAY_ONION", "yes")];
    for ask in asked {
        let mut command = program();
        command.args(["run", "--data"]).arg(folder.path()).env("TOR_BINARY", "/none/tor");
        let output = ask(&mut command).output().expect("the program starts");
        let said = text(&output.stderr);
        assert_eq!((output.status.code(), said.lines().count()), (Some(1), 1), "{said}");
        assert!(said.contains("install tor") || said.contains("torproject.org"), "{said}");
    }
}

#[test]
fn tls_without_a_port_is_a_mistake() {
    let folder = tempfile::tempdir().expect("a folder");
    let data = folder.path().to_str().expect("UTF-8");
    init(folder.path());
    let files = [folder.path().join("chain.pem"), folder.path().join("key.pem")];
    let files = files.each_ref().map(|path| path.to_str().expect("UTF-8"));
    files.iter().for_each(|path| fs::write(path, "").expect("a free name"));
    let tls = ["run", "--onion", "--data", data, "--tls-cert", files[0], "--tls-key", files[1]];
    let output = run(&tls);
    assert!(text(&output.stderr).contains("--listen"), "{}", text(&output.stderr));
}
