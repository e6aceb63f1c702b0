//! A push service on loopback. A path that is a number is answered with that status, and
//! `date` once with 503 and a date.

use std::io::{BufRead as _, BufReader, Read as _};
use std::net::{SocketAddr, TcpListener};
use std::sync::{Arc, Mutex};
use std::time::Instant;

use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{ServerConfig, ServerConnection, StreamOwned, crypto};

pub(super) const CA_FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/tls/ca.pem");
pub(super) const PAYLOAD: [u8; 9] = *b"encrypted";

#[derive(Clone)]
pub(super) struct PushService {
    pub(super) address: SocketAddr,
    heads: Arc<Mutex<Vec<(Instant, String)>>>,
}

impl PushService {
    #[expect(deprecated, reason = "a local test connection needs no post-quantum key exchange")]
    pub(super) fn start() -> Self {
        let chain =
            vec![CertificateDer::from_pem_slice(include_bytes!("../tls/relay.pem")).expect("PEM")];
        let key =
            PrivateKeyDer::from_pem_slice(include_bytes!("../tls/relay-key.pem")).expect("PEM");
        let config =
            ServerConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()));
        let config = config.with_safe_default_protocol_versions().expect("supported");
        let config =
            Arc::new(config.with_no_client_auth().with_single_cert(chain, key).expect("a pair"));
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let service =
            Self { address: listener.local_addr().expect("bound"), heads: Arc::default() };
        let own = service.clone();
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let (own, tls) =
                    (own.clone(), ServerConnection::new(Arc::clone(&config)).expect("valid"));
                std::thread::spawn(move || own.serve(StreamOwned::new(tls, stream)));
            }
        });
        service
    }

    /// Returns the heads of the requests for a path.
    pub(super) fn requests(&self, path: &str) -> Vec<String> {
        self.find(path).into_iter().map(|(_, head)| head).collect()
    }

    /// Returns the seconds between the requests for a path.
    pub(super) fn gaps(&self, path: &str) -> Vec<u64> {
        self.find(path).windows(2).map(|pair| (pair[1].0 - pair[0].0).as_secs()).collect()
    }

    fn find(&self, path: &str) -> Vec<(Instant, String)> {
        let (heads, target) = (self.heads.lock().expect("no panic"), format!(" /secret/{path} "));
        heads.iter().filter(|(_, head)| head.contains(&target)).cloned().collect()
    }

    fn serve(&self, stream: impl std::io::Read + std::io::Write) -> std::io::Result<()> {
        let (mut stream, mut head, mut body) =
            (BufReader::new(stream), String::new(), [0; PAYLOAD.len()]);
        while stream.read_line(&mut head)? > 2 {}
        if head.starts_with("POST") {
            stream.read_exact(&mut body)?;
            assert_eq!(body, PAYLOAD);
        }
        let path = head.split([' ', '/']).nth(3).unwrap_or_default().to_owned();
        self.heads.lock().expect("no panic").push((Instant::now(), head));
        // Only the first request hangs or is throttled.
        let status = match (path.as_str(), self.requests(&path).len()) {
            ("hang", 1) => return stream.read_exact(&mut [0]),
            ("429", 2..) => 201,
            ("date", 1) => 503,
            _ => path.parse().unwrap_or(201),
        };
        let wait = match path.as_str() {
            "date" => "Sun, 06 Nov 1994 08:49:25 GMT\r\nDate: Sun, 06 Nov 1994 08:49:00 GMT",
            _ => "2",
        };
        let more = format!(
            "Location: /secret/moved\r\nRetry-After: {wait}\r\nContent-Length: 0\r\n\
             Connection: close"
        );
        write!(stream.get_mut(), "HTTP/1.1 {status} -\r\n{more}\r\n\r\n")?;
        stream.get_mut().flush()
    }
}
