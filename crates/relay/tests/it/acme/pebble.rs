//! Debian's test CA with a DNS server of its own, both on loopback.

use std::fs;
use std::io::Write as _;
use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use serde_json::json;
use tempfile::TempDir;

use crate::https::{Program, connect, get, reserve_address};
use crate::process::program;
use crate::support::eventually;

pub(super) struct Pebble {
    /// The address at which it checks every name.
    pub(super) relay: SocketAddr,
    api: SocketAddr,
    management: SocketAddr,
    dns_management: SocketAddr,
    certificate: String,
    folder: TempDir,
    running: Option<[Program; 2]>,
}

impl Pebble {
    /// Reserves the addresses, without starting the CA.
    pub(super) fn new() -> Self {
        let [relay, api, management, dns_management] = [(); 4].map(|()| reserve_address());
        let own = rcgen::generate_simple_self_signed([api.ip().to_string()]).expect("an address");
        let (folder, certificate) = (tempfile::tempdir().expect("a folder"), own.cert.pem());
        // The relay must read beyond the first certificate of `--acme-ca`.
        let bundle = [include_str!("../tls/ca.pem"), &certificate].concat();
        let key = own.signing_key.serialize_pem();
        for (name, text) in [("api.pem", &certificate), ("key.pem", &key), ("ca.pem", &bundle)] {
            fs::write(folder.path().join(name), text).expect("our own folder");
        }
        Self { relay, api, management, dns_management, certificate, folder, running: None }
    }

    /// Starts the CA, and returns its root. Its certificates last for `life_s`.
    pub(super) async fn start(&mut self, life_s: u64, names_resolve: bool) -> String {
        let (dns, dns_management) = (reserve_address(), self.dns_management);
        let answer = if names_resolve { self.relay.ip().to_string() } else { String::new() };
        let mut names = Command::new("pebble-challtestsrv");
        names.args(["-http01=", "-https01=", "-tlsalpn01=", "-defaultIPv6="]);
        names.args([format!("-dns01={dns}"), format!("-management={dns_management}")]);
        let names = Program::start(names.arg(format!("-defaultIPv4={answer}")));
        eventually("the DNS server", async || std::net::TcpStream::connect(dns).is_ok()).await;
        let config = json!({ "pebble": {
            "listenAddress": self.api, "managementListenAddress": self.management,
            "certificate": "api.pem", "privateKey": "key.pem",
            "tlsPort": self.relay.port(), "httpPort": self.relay.port(),
            "certificateValidityPeriod": life_s,
        }});
        fs::write(self.folder.path().join("pebble.json"), config.to_string()).expect("ours");
        let mut pebble = Command::new("pebble");
        pebble.args(["-strict", "-config", "pebble.json", "-dnsserver", &dns.to_string()]);
        pebble.envs([("PEBBLE_VA_NOSLEEP", "1"), ("PEBBLE_WFE_NONCEREJECT", "0")]);
        self.running = Some([Program::start(pebble.current_dir(self.folder.path())), names]);
        let host = self.api.ip().to_string();
        let open = async |address| connect(address, &host, &self.certificate).await;
        eventually("pebble", async || {
            open(self.api).await.is_ok() && open(self.management).await.is_ok()
        })
        .await;
        get(open(self.management).await.expect("it listens"), &host, "/roots/0").await
    }

    /// Makes a name resolve to the relay.
    pub(super) fn add_name(&self, name: &str) {
        let body = json!({ "host": name, "addresses": [self.relay.ip()] }).to_string();
        let request =
            format!("POST /add-a HTTP/1.0\r\nContent-Length: {}\r\n\r\n{body}", body.len());
        let mut stream = std::net::TcpStream::connect(self.dns_management).expect("it listens");
        stream.write_all(request.as_bytes()).expect("open");
        assert!(std::io::read_to_string(stream).expect("open").contains(" 200 "));
    }

    /// Returns the PEM certificate and key of the API, for a mock that takes its place.
    pub(super) fn identity(&self) -> [Vec<u8>; 2] {
        ["api.pem", "key.pem"].map(|name| fs::read(self.folder.path().join(name)).expect("ours"))
    }

    pub(super) fn stop(&mut self) {
        self.running = None;
    }

    pub(super) fn api(&self) -> SocketAddr {
        self.api
    }

    pub(super) fn log(&self) -> String {
        self.running.as_ref().expect("started")[0].output()
    }

    /// Returns the command for a relay that uses this CA, and has `home` as its home.
    pub(super) fn relay(&self, home: &Path, domain: &str) -> Command {
        let mut relay = program();
        relay.args(["run", "--domain", domain, "--metrics", "127.0.0.1:0"]);
        relay.arg(format!("--acme-directory=https://{}/dir", self.api));
        relay.env("TORTALK_RELAY_ACME_CA", self.folder.path().join("ca.pem"));
        relay.env("TORTALK_RELAY_LISTEN", self.relay.to_string());
        relay.env("HOME", home).env_remove("XDG_DATA_HOME").env("TORTALK_WEB", home.join("web"));
        crate::https::write_web_app(&home.join("web"));
        relay
    }
}
