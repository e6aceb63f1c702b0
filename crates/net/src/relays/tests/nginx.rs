//! A relay behind nginx, configured as in docs/relay/certificates.md.

use std::fs;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;
use tortalk_mesh::relay_io::RelayInput;

use super::failures::{called, test_roots, trusting};
use super::support::{Bench, DEADLINE, FixedDialler, Owner, QUICK, TestRelay, common};
use crate::relays::RelayContext;

/// The surrounding configuration. It is minimal, because the documented part must suffice.
const AROUND: &str = "
    daemon off; master_process off; pid nginx.pid; error_log stderr;
    events { worker_connections 64; }
    http {
        client_max_body_size 64k;
        client_body_timeout 1s; grpc_read_timeout 1s; grpc_send_timeout 1s; send_timeout 1s;
        keepalive_timeout 1s;
        ssl_protocols TLSv1.2;
        client_body_temp_path b; proxy_temp_path p; fastcgi_temp_path f; uwsgi_temp_path u;
        scgi_temp_path s;
";

/// An nginx process, stopped on drop.
struct Nginx {
    process: Child,
    socket: SocketAddr,
    _folder: TempDir,
}

impl Nginx {
    fn start(relay: &TestRelay) -> Self {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let page = fs::read_to_string(root.join("docs/relay/certificates.md")).unwrap();
        let documented = page.split("```nginx\n").nth(1).and_then(|rest| rest.split("```").next());
        let mut server = documented.expect("the page has the configuration").to_owned();
        let free = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        let socket = free.local_addr().unwrap();
        let tls = root.join("crates/relay/tests/it/tls");
        for (there, here) in [
            ("listen 443 ", format!("listen {socket} ")),
            ("/etc/letsencrypt/live/relay.example/fullchain.pem", file(&tls, "relay.pem")),
            ("/etc/letsencrypt/live/relay.example/privkey.pem", file(&tls, "relay-key.pem")),
            ("server_name relay.example", "server_name relay.test".to_owned()),
            ("grpc://127.0.0.1:8443", format!("grpc://{}", relay.socket)),
        ] {
            assert!(server.contains(there), "{there} is not in docs/relay/certificates.md");
            server = server.replace(there, &here);
        }
        let folder = tempfile::tempdir().unwrap();
        fs::write(folder.path().join("nginx.conf"), format!("{AROUND}{server}}}\n")).unwrap();
        drop(free);
        // Debian installs it there, outside an ordinary user's PATH.
        let path = format!("{}:/usr/sbin", std::env::var("PATH").unwrap_or_default());
        let process = Command::new("nginx")
            .env("PATH", path)
            .args(["-p", &file(folder.path(), ""), "-c", "nginx.conf", "-e", "stderr"])
            .stdin(Stdio::null())
            .spawn()
            .expect("there is no nginx here: install it (Debian: apt install nginx-light)");
        let mut nginx = Self { process, socket, _folder: folder };
        let began = Instant::now();
        while std::net::TcpStream::connect(socket).is_err() {
            assert!(nginx.process.try_wait().unwrap().is_none(), "nginx refuses its configuration");
            assert!(began.elapsed() < DEADLINE, "nginx does not listen");
            std::thread::sleep(Duration::from_millis(10));
        }
        nginx
    }
}

impl Drop for Nginx {
    fn drop(&mut self) {
        let _ended = self.process.kill();
        let _reaped = self.process.wait();
    }
}

fn file(folder: &Path, name: &str) -> String {
    folder.join(name).to_str().unwrap().to_owned()
}

#[tokio::test]
#[ignore = "slow: it waits out the timeouts of nginx"]
async fn streams_stay_open_behind_nginx_however_long_and_large_they_are() {
    let relay = TestRelay::start().await;
    let nginx = Nginx::start(&relay);
    let (address, owner) = (called("relay.test", &relay), Owner::new(1));
    let dialler = Box::new(FixedDialler::new(nginx.socket));
    let common = RelayContext { dialler, tls: trusting(test_roots()), ..common(QUICK) };
    let mut bench = Bench::up(common, &address).await;
    bench.pull(&address, &owner).await;
    let mut sent = 0;
    // Both directions, before and after an idle period.
    for _ in 0..2 {
        for _ in 0..100 {
            let (envelope, _) = owner.envelope();
            sent += envelope.as_bytes().len();
            bench.deposit(address.key(), &envelope, &owner.stamp(&envelope));
        }
        let (mut stored, mut pulled, mut last) = (0, 0, 0);
        while stored < 100 || pulled < 100 {
            match bench.next().await {
                RelayInput::Stored { receipt, .. } => stored += receipt.ids.len(),
                RelayInput::Pulled { seq, .. } => (pulled, last) = (pulled + 1, seq),
                other => panic!("{other:?}"),
            }
        }
        let (relay, mailbox) = (address.key(), owner.mailbox());
        bench.relays.apply(tortalk_mesh::RelayAction::Ack { relay, mailbox, up_to: last });
        assert!(bench.is_quiet(Duration::from_secs(4)).await, "it did not stay open");
    }
    assert!(sent > 2 * 64 * 1024, "{sent} bytes show nothing");
}
