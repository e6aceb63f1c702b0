//! The relay as its operator sees it: configuration, certificates, readiness and monitoring.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use rustix::process::Signal;
use tonic::transport::Endpoint;
use tonic_health::pb::health_client::HealthClient;
use tonic_health::pb::{HealthCheckRequest, health_check_response::ServingStatus};

use crate::https::connect;
use crate::process::{Process, current_envelopes, fails, init, program, text};
use crate::support::disk::Disk;
use crate::support::{Owner, TEST_TIMEOUT, eventually};

const METRICS: [&str; 2] = ["--metrics", "127.0.0.1:0"];
const MONITORING: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../packaging/monitoring");

type TestIssuer = rcgen::CertifiedIssuer<'static, rcgen::KeyPair>;

pub(crate) fn new_relay() -> tempfile::TempDir {
    let folder = tempfile::tempdir().expect("a folder");
    init(folder.path());
    folder
}

#[test]
fn flags_override_the_environment_which_overrides_the_file() {
    let folder = new_relay();
    let file = folder.path().join("other.toml");
    let check = |config: &str, more: &[&str]| {
        fs::write(&file, config).expect("our own folder");
        let mut run = program();
        run.args(["run", "--check-config", "--config"]).arg(&file).args(more);
        let run = run.env("TORTALK_RELAY_GRACE", "2").env("TORTALK_RELAY_MAILBOXES", "2").output();
        let output = run.expect("it starts");
        (output.status.code(), [text(&output.stdout), text(&output.stderr)].concat())
    };
    let config = "\u{feff}data = '.'\r\ngrace = 3\nmailboxes = 3\ntotal-mib = 3\nverbose = true\n\
                  authority = ['a.example:1', 'b.example:2']";
    let (code, shown) = check(config, &["--grace", "1"]);
    assert_eq!(code, Some(0), "{shown}");
    for line in [
        "grace = 1 (flag)".to_owned(),
        "mailboxes = 2 (environment)".to_owned(),
        format!("total_mib = 3 ({})", file.display()),
        format!("authority = a.example:1, b.example:2 ({})", file.display()),
        "mailbox_mib = 32 (default)".to_owned(),
    ] {
        assert!(shown.lines().any(|shown| shown == line), "{line} in {shown}");
    }
    assert!(!folder.path().join("relay.sqlite").exists(), "a check writes nothing");
    for (config, error) in [
        ("totl_mib = 3", "unknown key `totl_mib`: did you mean `total_mib`?"),
        ("[limits]\ncalls = 3", "[limits]: this file has no sections"),
        ("grace = '10s'", "grace: expected a whole number without a unit"),
        ("listen = 8443", "listen: expected an IP address and a port"),
        ("tls_key = '~/key.pem'", "tls_key: `~` is not expanded"),
        ("onion = 'yes'", "onion: expected true or false"),
        ("registration = 'secret'", "registration: expected one of open, invite, closed"),
        ("shared_source = ['10.0.0.0/8']", "shared_source: expected an IP address; for a network"),
        ("\nstore = postgres://a:secret@b", "line 2"),
    ] {
        let (code, shown) = check(config, &[]);
        assert_eq!(code, Some(2), "{shown}");
        assert!(
            shown.contains(&format!("other.toml: {error}")) && !shown.contains("secret@"),
            "{shown}"
        );
    }
    fails(folder.path(), &["run", "--check-config", "--proxy-protocol"], "--trusted-proxy");
    let same = ["run", "--check-config", "--metrics", "127.0.0.1:8443"];
    fails(folder.path(), &same, "different ports");
    std::os::unix::fs::symlink("gone", folder.path().join("relay.toml")).expect("our own folder");
    let output = program().args(["run", "--check-config", "--data"]).arg(folder.path()).output();
    assert_eq!(output.expect("it starts").status.code(), Some(2), "a dangling link");
}

/// Writes a certificate that is valid between these days from now, and returns its expiry.
pub(crate) fn write_certificate(folder: &Path, name: &str, days: [i64; 2]) -> f64 {
    let today = crate::process::now().0 as i64 / 86_400_000;
    let [from, until] = days.map(|days| Duration::from_secs((today + days) as u64 * 86_400));
    let mut params = rcgen::CertificateParams::new([name.to_owned()]).expect("a name");
    let start = rcgen::date_time_ymd(1970, 1, 1);
    (params.not_before, params.not_after) = (start + from, start + until);
    let key = rcgen::KeyPair::generate().expect("a key");
    fs::write(folder.join("key.pem"), key.serialize_pem()).expect("our own folder");
    fs::write(folder.join("chain.pem"), params.self_signed(&key).expect("valid").pem())
        .expect("ours");
    until.as_secs_f64()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_bad_certificate_never_replaces_a_good_one() {
    let folder = new_relay();
    let config = "tls_cert = 'chain.pem'\ntls_key = 'key.pem'\nauthority = 'relay.test:443'";
    fs::write(folder.path().join("relay.toml"), config).expect("our own folder");
    let good = write_certificate(folder.path(), "relay.test", [-80, 10]);
    let mut relay = Process::start(folder.path(), &METRICS);
    let (line, lines) = std::sync::mpsc::channel();
    let log = BufReader::new(relay.stderr());
    std::thread::spawn(move || log.lines().map_while(Result::ok).try_for_each(|it| line.send(it)));
    let logs = |text| while !lines.recv_timeout(TEST_TIMEOUT).expect(text).contains(text) {};
    logs("the certificate expires at");
    for (name, days, error) in [
        ("relay.test", [-90, -1], "expired at"),
        ("relay.test", [2, 90], "is not valid before"),
        ("other.test", [-1, 90], "is not valid for every name"),
    ] {
        write_certificate(folder.path(), name, days);
        relay.signal(Signal::HUP);
        logs(error);
        fails(folder.path(), &["run", "--check-config"], error);
        assert_eq!(relay.metric("certificate_expiry_timestamp_seconds"), Some(good));
    }
    let renewed = write_certificate(folder.path(), "relay.test", [-1, 90]);
    relay.signal(Signal::HUP);
    eventually("the new expiry is exported", async || {
        relay.metric("certificate_expiry_timestamp_seconds") == Some(renewed)
    })
    .await;
}

/// Returns a certificate for relay.test from `issuer`, or with a name that of a CA.
fn issue(ca_name: Option<&str>, issuer: Option<&TestIssuer>) -> TestIssuer {
    let mut params = rcgen::CertificateParams::new(["relay.test".to_owned()]).expect("a name");
    params.distinguished_name.push(rcgen::DnType::CommonName, ca_name.unwrap_or("relay"));
    if ca_name.is_some() {
        params.is_ca = rcgen::IsCa::Ca(rcgen::BasicConstraints::Unconstrained);
    }
    // Authority information access, with the issuer at the URI `x`.
    let access = [&[0x30, 15, 0x30, 13, 6, 8, 0x2b, 6, 1, 5, 5, 7, 0x30, 2, 0x86, 1][..], b"x"];
    let oid = [1, 3, 6, 1, 5, 5, 7, 1, 1];
    params.custom_extensions.push(rcgen::CustomExtension::from_oid_content(&oid, access.concat()));
    let key = rcgen::KeyPair::generate().expect("a key");
    match issuer {
        Some(issuer) => TestIssuer::signed_by(params, key, issuer),
        None => TestIssuer::self_signed(params, key),
    }
    .expect("valid")
}

#[tokio::test(flavor = "multi_thread")]
async fn a_certificate_without_its_intermediate_is_refused_and_reported() {
    let root = issue(Some("root"), None);
    let [old, new] = ["old", "new"].map(|name| issue(Some(name), Some(&root)));
    for trusted in [root.pem(), issue(Some("another root"), None).pem()] {
        let folder = new_relay();
        let write = |name, text: &str| fs::write(folder.path().join(name), text).expect("ours");
        let renew = |issuer, rest: &str| {
            let leaf = issue(None, Some(issuer));
            write("key.pem", &leaf.key().serialize_pem());
            write("chain.pem", &(leaf.pem() + rest));
        };
        write("relay.toml", "tls_cert = 'chain.pem'\ntls_key = 'key.pem'");
        write("roots.pem", &trusted);
        let roots = folder.path().join("roots.pem");
        let variables = [("SSL_CERT_FILE", roots.to_str().expect("UTF-8"))];
        let reports = async |relay: &Process, failing: f64| {
            relay.signal(Signal::HUP);
            eventually("the metric", async || relay.metric("certificate_failing") == Some(failing))
                .await;
        };
        renew(&old, &old.pem());
        let mut relay = Process::start_with(folder.path(), &METRICS, &variables);
        for rest in [String::new(), old.pem(), root.pem()] {
            renew(&new, &rest);
            reports(&relay, 1.0).await;
            connect(relay.address, "relay.test", &root.pem()).await.expect("the previous chain");
            renew(&new, &new.pem());
            reports(&relay, 0.0).await;
        }
        renew(&root, "");
        relay.signal(Signal::HUP);
        eventually("a certificate straight from the root is accepted", async || {
            let stream = connect(relay.address, "relay.test", &root.pem()).await.expect("trusted");
            stream.get_ref().1.peer_certificates().is_some_and(|chain| chain.len() == 1)
        })
        .await;
        assert!(relay.stop().contains("previous one: it lacks an intermediate"));

        // A start has no previous chain to keep.
        renew(&new, "");
        let mut relay = Process::start_with(folder.path(), &METRICS, &variables);
        assert_eq!(relay.metric("certificate_failing"), Some(1.0));
        assert!(relay.stop().contains("seems to lack its intermediate"));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_relay_with_an_expired_certificate_is_not_ready() {
    let folder = new_relay();
    let config = "tls_cert = 'chain.pem'\ntls_key = 'key.pem'";
    fs::write(folder.path().join("relay.toml"), config).expect("our own folder");
    write_certificate(folder.path(), "relay.test", [-90, -1]);
    let relay = Process::start(folder.path(), &METRICS);
    relay.wait_for_state("no_certificate").await;
    write_certificate(folder.path(), "relay.test", [-1, 90]);
    relay.signal(Signal::HUP);
    relay.wait_for_state("ready").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn sighup_does_not_end_a_relay_without_tls() {
    let folder = new_relay();
    let mut relay = Process::start(folder.path(), &[]);
    relay.signal(Signal::HUP);
    assert!(relay.pull(&Owner::new(1)).await.is_ok());
    assert!(relay.stop().contains("no certificate to reload"));
}

#[test]
fn the_file_limit_is_raised_and_a_low_one_is_named() {
    let folder = new_relay();
    let script =
        "ulimit -Sn 256 && ulimit -Hn 2000 && exec \"$0\" run --check-config --data \"$1\"";
    let mut shell = Command::new("sh");
    let output = shell.args(["-c", script, env!("CARGO_BIN_EXE_tortalk-relay")]).arg(folder.path());
    let log = output.output().expect("it starts").stderr;
    assert!(
        text(&log).contains("open files is 2000, so --connections is reduced from 49152 to 1488")
    );
}

async fn wait_for_health(relay: &Process, status: ServingStatus) {
    let endpoint = Endpoint::from_shared(format!("http://{}", relay.address)).expect("a URI");
    let mut health = HealthClient::new(endpoint.connect().await.expect("it listens"));
    eventually("the gRPC health follows", async || {
        let answer = health.check(HealthCheckRequest::default()).await.expect("an answer");
        answer.into_inner().status() == status
    })
    .await;
}

// req: RLY-77
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root, to mount a file system"]
async fn a_stopped_relay_starts_on_a_full_disk_and_is_not_ready() {
    let disk = Disk::new("size=32m");
    let (data, owner) = (disk.path().join("relay"), Owner::new(1));
    init(&data);
    let mut relay = Process::start(&data, &METRICS);
    drop(relay.pull(&owner).await);
    relay.deposit(&owner, &[current_envelopes(1).envelope(owner.mailbox())]).await;
    relay.stop();
    let ballast = disk.fill(0);
    let relay = Process::start(&data, &METRICS);
    relay.pull(&owner).await.expect("owners are served").envelopes(1).await;
    relay.wait_for_state("full").await;
    wait_for_health(&relay, ServingStatus::NotServing).await;
    assert!(relay.get("/livez").starts_with("HTTP/1.0 200"));
    fs::remove_file(ballast).expect("our own file");
    relay.wait_for_state("ready").await;
    wait_for_health(&relay, ServingStatus::Serving).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: the relay waits 5 s for the lock"]
async fn a_locked_store_is_not_ready() {
    let folder = new_relay();
    let relay = Process::start(folder.path(), &METRICS);
    let other = rusqlite::Connection::open(folder.path().join("relay.sqlite")).expect("a store");
    other.execute_batch("BEGIN IMMEDIATE").expect("the relay is idle");
    relay.wait_for_state("locked").await;
    drop(other);
    relay.wait_for_state("ready").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn idle_connections_do_not_delay_a_scrape() {
    let folder = new_relay();
    let relay = Process::start(folder.path(), &METRICS);
    let connect = |_| TcpStream::connect(relay.metrics.expect("set")).expect("it listens");
    let idle: Vec<_> = (0..40).map(connect).collect();
    assert_eq!(relay.metric("mailboxes"), Some(0.0));
    // The scrape did not wait for this one's timeout, because it is still open.
    let mut newest = &idle[39];
    newest.write_all(b"GET /livez HTTP/1.0\r\n\r\n").expect("open");
    assert!(std::io::read_to_string(newest).expect("open").ends_with("alive\n"));
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "slow: needs promtool, and waits 5 s for the oldest envelope"]
async fn the_metrics_and_the_rules_pass_promtool_and_fit_each_other() {
    let (folder, owner) = (new_relay(), Owner::new(1));
    let relay = Process::start(folder.path(), &METRICS);
    let envelope = current_envelopes(1).envelope(owner.mailbox());
    drop(relay.pull(&owner).await);
    relay.deposit(&owner, std::slice::from_ref(&envelope)).await;
    let expiry = (envelope.header().expires_at.0 / 1_000) as f64;
    eventually("the oldest envelope is exported", async || {
        relay.metric("oldest_envelope_expiry_timestamp_seconds") == Some(expiry)
    })
    .await;
    assert_eq!(relay.metric("commit_seconds_count"), Some(2.0));
    let response = relay.get("/metrics");
    let page = response.split_once("\r\n\r\n").expect("a body").1;
    let mut promtool = Command::new("promtool");
    let child = promtool.args(["check", "metrics"]).stdin(Stdio::piped()).spawn();
    let mut child = child.expect("promtool is installed");
    child.stdin.take().expect("piped").write_all(page.as_bytes()).expect("it reads");
    assert!(child.wait().expect("it ends").success());

    let read = |name| fs::read_to_string(Path::new(MONITORING).join(name)).expect("in the tree");
    let dashboard: serde_json::Value = serde_json::from_str(&read("dashboard.json")).expect("JSON");
    let panels = dashboard["panels"].as_array().expect("panels").iter();
    let queries = panels.flat_map(|panel| panel["targets"].as_array().expect("targets"));
    let rule = |query: &serde_json::Value| {
        let query = query["expr"].to_string().replace("$__rate_interval", "5m");
        format!("  - {{record: panel, expr: {query}}}\n")
    };
    let rules =
        format!("groups:\n- name: panels\n  rules:\n{}", queries.map(rule).collect::<String>());
    fs::write(folder.path().join("panels.yml"), &rules).expect("our own folder");
    let promtool = |arguments: &[&str], file: &Path| {
        let output = Command::new("promtool").args(arguments).arg(file).output().expect("found");
        assert!(output.status.success(), "{}{}", text(&output.stdout), text(&output.stderr));
    };
    promtool(&["check", "rules", "--lint=none"], &folder.path().join("panels.yml"));
    promtool(&["check", "rules"], &Path::new(MONITORING).join("alerts.yml"));
    let used = rules + &read("alerts.yml");
    let words = used.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    for name in words.filter(|word| word.starts_with("tortalk_relay_")) {
        let is_exported = |line: &str| line.split([' ', '{']).next() == Some(name);
        assert!(page.lines().any(is_exported) || name.contains("certificate_expiry"), "{name}");
    }
}
