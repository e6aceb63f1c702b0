//! How users find a relay: the redirect to https, the link of an invite code, and a new name.

use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;

use tortalk_rpc::admission::Operator;

use crate::access::info;
use crate::https::Program;
use crate::operation::{new_relay, write_certificate};
use crate::process::{Process, fails, program, succeeds, text};
use crate::support::{TEST_TIMEOUT, eventually};

const RELAY: &str = env!("CARGO_BIN_EXE_tortalk-relay");
/// A CA that cannot be reached, so that `--domain` leaves the test's host for nothing.
const NO_CA: &str = "--acme-directory=https://127.0.0.1:1/dir";
const FILES: &str = "--authority=relay.test:443 --tls-cert=chain.pem --tls-key=key.pem";

fn start(data: &Path, options: &str) -> Program {
    let mut run = program();
    run.args(["run", "--listen=127.0.0.1:0", "--data"]).arg(data).args(options.split(' '));
    let relay = Program::start(run.current_dir(data));
    relay.wait_for("listening ");
    relay
}

/// Returns the target of the permanent redirect with which `address` answers.
fn location(address: &str, target: &str, host: &str) -> Option<String> {
    let mut stream = TcpStream::connect(address).expect("it listens");
    stream.set_read_timeout(Some(TEST_TIMEOUT)).expect("a socket");
    stream.write_all(format!("GET {target} HTTP/1.1\r\nHost: {host}\r\n\r\n").as_bytes()).ok()?;
    let response = std::io::read_to_string(stream).ok()?;
    let headers = response.strip_prefix("HTTP/1.1 301 ")?;
    headers.lines().find_map(|line| line.strip_prefix("location: ")).map(str::to_owned)
}

#[test]
fn plain_http_leads_only_to_the_relays_own_names() {
    let data = new_relay();
    let names = "--authority=new.test:443,old.test:8443";
    let relay = start(data.path(), &format!("{names} --redirect-listen=127.0.0.1:0"));
    let port = relay.wait_for("redirect ");
    for (target, host, expected) in [
        ("/", "new.test", "https://new.test/"),
        ("/a?b=c", "OLD.test.:80", "https://old.test:8443/a?b=c"),
        ("/", "evil.test", "https://new.test/"),
        ("/", "new.test@evil.test", "https://new.test/"),
        ("//evil.test", "", "https://new.test//evil.test"),
        ("http://evil.test/a", "evil.test", "https://new.test/a"),
        ("*", "new.test", "https://new.test/"),
    ] {
        assert_eq!(location(&port, target, host).as_deref(), Some(expected), "{target} {host}");
    }
    assert_eq!(location(&port, &"/a".repeat(20_000), "new.test"), None);

    let mut silent: Vec<_> = (0..65).map(|_| TcpStream::connect(&port).expect("open")).collect();
    assert!(location(&port, "/", "new.test").is_some(), "silent clients keep nobody out");
    silent[0].set_nonblocking(true).expect("a socket");
    assert_eq!(silent[0].read(&mut [0]).ok(), Some(0), "the oldest has made room");
}

#[test]
fn a_taken_port_or_a_relay_without_https_gets_no_redirect() {
    let (data, taken) = (new_relay(), TcpListener::bind("127.0.0.1:0").expect("a port"));
    let taken = taken.local_addr().expect("bound");
    let relay = start(data.path(), &format!("--authority=a.test:443 --redirect-listen={taken}"));
    relay.wait_for("does not redirect to https");
    drop(relay);
    start(data.path(), "--redirect-listen=127.0.0.1:0").wait_for("has no effect");
}

#[test]
#[ignore = "needs a network namespace"]
fn only_a_domain_takes_port_80_unasked() {
    for (options, has_redirect) in [
        (format!("--domain=relay.test {NO_CA}"), true),
        (format!("--domain=relay.test {NO_CA} --no-redirect"), false),
        (format!("--domain=relay.test {NO_CA} --listen=0.0.0.0:8443"), false),
        (format!("--listen=0.0.0.0:443 {FILES}"), false),
    ] {
        let data = new_relay();
        write_certificate(data.path(), "relay.test", [-1, 90]);
        let script = "ip link set lo up && exec \"$0\" run --data . \"$@\"";
        let mut run = Command::new("unshare");
        run.args(["--net", "--map-root-user", "sh", "-c", script, RELAY]).args(options.split(' '));
        let relay = Program::start(run.current_dir(data.path()));
        relay.wait_for("listening ");
        let ask = "exec 3<>/dev/tcp/127.0.0.1/80 && \
                   printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3 && cat <&3";
        let mut browser = Command::new("nsenter");
        browser.args(["--preserve-credentials", "--user", "--net", "--target"]);
        let output = browser.arg(relay.child.id().to_string()).args(["bash", "-c", ask]).output();
        let output = output.expect("it starts");
        let shown = [text(&output.stdout), text(&output.stderr)].concat();
        let expected = if has_redirect { "location: https://relay.test/\r\n" } else { "refused" };
        assert!(shown.contains(expected), "{options}: {shown}");
    }
}

#[test]
fn an_invite_code_comes_with_its_link_on_request() {
    let data = new_relay();
    let create = |more: &[&str]| succeeds(data.path(), &[&["invite", "create"], more].concat());
    assert_eq!(create(&["--link"]).lines().count(), 2, "no address is known yet");
    for (options, url) in [
        ("--authority=relay.test:8443".to_owned(), "https://relay.test:8443"),
        (format!("--domain=relay.test {NO_CA}"), "https://relay.test"),
        (
            "--authority=old.test:443,new.test:443 --moved-to=new.test".to_owned(),
            "https://new.test",
        ),
    ] {
        let _relay = start(data.path(), &options);
        let shown = create(&["--link"]);
        let code =
            shown.lines().nth(1).and_then(|line| line.strip_prefix("code ")).expect("a code");
        assert!(
            shown.contains("█▀") && shown.ends_with(&format!("\nlink {url}#{code}\n")),
            "{shown}"
        );
        assert_eq!(create(&[]).split_whitespace().count(), 4, "scripts get `id ID code CODE`");
    }
}

#[test]
#[ignore = "needs script"]
fn a_terminal_gets_the_link_unasked() {
    let data = new_relay();
    let _relay = start(data.path(), "--authority=relay.test:443");
    let mut terminal = Command::new("script");
    terminal.args(["-qec", "\"$RELAY\" invite create --data .", "/dev/null"]).env("RELAY", RELAY);
    let output = terminal.current_dir(data.path()).output().expect("it starts");
    let shown = text(&output.stdout);
    assert!(shown.contains("█▀") && shown.contains("link https://relay.test#"), "{shown}");
}

#[tokio::test(flavor = "multi_thread")]
async fn status_follows_the_certificate_files_in_use() {
    let data = new_relay();
    write_certificate(data.path(), "relay.test", [-90, -1]);
    let relay = start(data.path(), FILES);
    let status = || succeeds(data.path(), &["status"]);
    assert!(status().contains("\ncertificate expired\ncertificate-names relay.test\n"));
    let until = write_certificate(data.path(), "relay.test", [-1, 90]);
    let until = jiff::Timestamp::from_second(until as i64).expect("a time");
    let pid = rustix::process::Pid::from_child(&relay.child);
    rustix::process::kill_process(pid, rustix::process::Signal::HUP).expect("our own process");
    let valid =
        format!("certificate valid\ncertificate-names relay.test\ncertificate-expires {until}\n");
    eventually("the renewal is reported", async || status().ends_with(&valid)).await;
    drop(relay);
    drop(start(data.path(), "--verbose"));
    assert!(!status().contains("certificate"), "{}", status());
}

#[test]
fn an_expired_automatic_certificate_is_reported() {
    let data = new_relay();
    let (data, options) = (data.path(), format!("--domain=relay.test {NO_CA}"));
    let reports = |expected: &str| {
        let _relay = start(data, &options);
        for command in [&["status"][..], &["run", "--check-config", "--domain=relay.test", NO_CA]] {
            let shown = succeeds(data, command);
            assert!(shown.contains(expected), "{command:?}: {shown}");
        }
    };
    reports("certificate missing\n");
    write_certificate(data, "relay.test", [-90, -1]);
    let checksum = crc32fast::hash(NO_CA.split_once('=').expect("a value").1.as_bytes());
    let stored = data.join(format!("acme/127.0.0.1-{checksum:08x}"));
    let both = ["chain.pem", "key.pem"].map(|name| fs::read(data.join(name)).expect("written"));
    fs::create_dir_all(&stored).expect("our own folder");
    fs::write(stored.join("certificate.pem"), both.concat()).expect("our own folder");
    reports("certificate expired\ncertificate-names relay.test\n");
}

#[tokio::test]
async fn a_relay_announces_only_a_new_address_that_it_serves() {
    let data = new_relay();
    let names = "--authority=old.test:443,new.test:8443";
    let check = |url| ["run", "--check-config", names, "--moved-to", url];
    fails(data.path(), &check("https://new.test"), "does not serve --moved-to");
    for url in ["http://new.test:8443", "https://new.test:8443/a", "https://a@new.test:8443"] {
        let output = program().args(check(url)).arg("--data").arg(data.path()).output();
        assert_eq!(output.expect("it starts").status.code(), Some(2), "{url}");
    }
    let relay = Process::start(data.path(), &[names, "--moved-to=New.test:8443/"]);
    let answer = info(&mut relay.client().await, "old.test:443").await;
    assert_eq!(
        Operator::read(answer.metadata()).moved_to.as_deref(),
        Some("https://new.test:8443")
    );
}
