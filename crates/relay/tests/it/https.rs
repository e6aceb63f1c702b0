//! A TLS client, and servers of other projects that a test starts on loopback.

use std::io::{BufRead as _, BufReader, Read};
use std::net::{Ipv4Addr, SocketAddr};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicU16, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;
use tokio_rustls::rustls::crypto::ring;
use tokio_rustls::rustls::pki_types::CertificateDer;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::{ClientConfig, RootCertStore};

use crate::support::TEST_TIMEOUT;

/// Returns an address for a program that cannot pick its own port. The loopback address belongs to
/// this process, and the port is below those that the system hands out.
pub(crate) fn reserve_address() -> SocketAddr {
    static NEXT_PORT: AtomicU16 = AtomicU16::new(14_000);
    let ip = Ipv4Addr::from_bits(0x7f40_0000 | std::process::id());
    loop {
        let address = (ip, NEXT_PORT.fetch_add(1, Ordering::Relaxed)).into();
        // A listener could outlive this check in a child that another thread has just forked.
        let socket = tokio::net::TcpSocket::new_v4().expect("a socket");
        socket.set_reuseaddr(true).expect("a socket");
        if socket.bind(address).is_ok() {
            return address;
        }
    }
}

/// A process whose stdout and stderr are collected. It is killed on drop.
pub(crate) struct Program {
    pub(crate) child: Child,
    output: Arc<Mutex<String>>,
}

impl Program {
    pub(crate) fn start(command: &mut Command) -> Self {
        let child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = child.spawn().unwrap_or_else(|error| panic!("{command:?}: {error}"));
        let output = Arc::<Mutex<String>>::default();
        let collect = |pipe: Box<dyn Read + Send>| {
            let output = Arc::clone(&output);
            std::thread::spawn(move || {
                for line in BufReader::new(pipe).lines().map_while(Result::ok) {
                    output.lock().expect("no panic").push_str(&(line + "\n"));
                }
            });
        };
        collect(Box::new(child.stdout.take().expect("piped")));
        collect(Box::new(child.stderr.take().expect("piped")));
        Self { child, output }
    }

    pub(crate) fn output(&self) -> String {
        self.output.lock().expect("no panic").clone()
    }

    /// Waits for a line with this text, and returns the rest of that line.
    pub(crate) fn wait_for(&self, text: &str) -> String {
        let deadline = Instant::now() + TEST_TIMEOUT;
        loop {
            let output = self.output();
            if let Some((_, rest)) = output.lines().find_map(|line| line.split_once(text)) {
                return rest.to_owned();
            }
            assert!(Instant::now() < deadline, "no {text:?} in:\n{output}");
            std::thread::sleep(Duration::from_millis(20));
        }
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        let _ended = self.child.kill().and_then(|()| self.child.wait());
    }
}

/// Connects, trusting only `root`.
#[expect(deprecated, reason = "a local test connection needs no post-quantum key exchange")]
pub(crate) async fn connect(
    address: SocketAddr,
    name: &str,
    root: &str,
) -> std::io::Result<TlsStream<TcpStream>> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_slice(root.as_bytes()).expect("PEM")).expect("a CA");
    let config = ClientConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()
        .expect("ring has them")
        .with_root_certificates(roots)
        .with_no_client_auth();
    let (name, tcp) = (name.to_owned().try_into(), TcpStream::connect(address).await?);
    TlsConnector::from(Arc::new(config)).connect(name.expect("a name"), tcp).await
}

/// Returns the body of a response.
pub(crate) async fn get(mut stream: TlsStream<TcpStream>, host: &str, path: &str) -> String {
    let request = format!("GET {path} HTTP/1.0\r\nHost: {host}\r\n\r\n");
    stream.write_all(request.as_bytes()).await.expect("open");
    let mut response = Vec::new();
    let _maybe_without_close_notify = stream.read_to_end(&mut response).await;
    let response = String::from_utf8(response).expect("text");
    response.split_once("\r\n\r\n").expect("a response").1.to_owned()
}

/// Writes the least that passes for the web app. Its page is the text `the page`.
pub(crate) fn write_web_app(folder: &std::path::Path) {
    std::fs::create_dir_all(folder).expect("our own folder");
    std::fs::write(folder.join("index.html"), "the page").expect("our own folder");
    std::fs::write(folder.join("engine.wasm"), "").expect("our own folder");
}
