//! A CA on loopback for what pebble lacks: renewal information, rate limits and outages. It checks
//! neither signatures nor challenges.

use std::io::{BufRead as _, BufReader, Read, Write};
use std::net::TcpListener;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use rcgen::{CertificateParams, Issuer, KeyIdMethod, KeyPair, PublicKeyData, SignatureAlgorithm};
use serde_json::{Value, json};
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{ServerConfig, ServerConnection, StreamOwned, crypto};
use x509_cert::der::Decode as _;
use x509_cert::request::CertReq;

use super::pebble::Pebble;
use crate::process::now;

/// The first certificate has the issuer and the serial number of the example in RFC 9773.
pub(super) const FIRST_ID: &str = "aYhba4dGQEHhs3uEe6CuLN4ByNQ.AIdlQyE";

#[derive(Clone)]
pub(super) struct MockCa(Arc<Mutex<State>>);

/// A status, further header lines and a body.
pub(super) type Response = (u16, String, String);

#[derive(Default)]
pub(super) struct State {
    base: String,
    /// The path of each request.
    pub(super) requests: Vec<String>,
    /// The payload of each request for an order, also of a refused one.
    pub(super) asked: Vec<Value>,
    pub(super) orders: Vec<Value>,
    certificates: Vec<String>,
    /// Responses that replace the next one for their path.
    pub(super) faults: Vec<(&'static str, Response)>,
    /// The renewal window of the first certificate, in days from now. Later ones have 60 to 62.
    pub(super) window: (i64, i64),
    /// A name that is refused in every order.
    pub(super) forbidden: Option<&'static str>,
    /// While true, an order stays in this status.
    pub(super) is_processing: bool,
    started_s: i64,
}

pub(super) fn problem(status: u16, kind: &str, detail: &str, headers: &str) -> Response {
    let body = json!({ "type": format!("urn:ietf:params:acme:error:{kind}"), "detail": detail });
    (status, headers.to_owned(), body.to_string())
}

impl MockCa {
    /// Listens in the place of a pebble that is not started.
    #[expect(deprecated, reason = "a local test connection needs no post-quantum key exchange")]
    pub(super) fn start(place: &Pebble) -> Self {
        let [certificate, key] = place.identity();
        let chain = vec![CertificateDer::from_pem_slice(&certificate).expect("PEM")];
        let key = PrivateKeyDer::from_pem_slice(&key).expect("PEM");
        let config =
            ServerConfig::builder_with_provider(Arc::new(crypto::ring::default_provider()));
        let config = config.with_safe_default_protocol_versions().expect("supported");
        let config =
            Arc::new(config.with_no_client_auth().with_single_cert(chain, key).expect("a pair"));
        let (base, started_s) = (format!("https://{}", place.api()), (now().0 / 1_000) as i64);
        let state = State { base, started_s, window: (60, 62), ..State::default() };
        let (ca, listener) = (Self(Arc::new(state.into())), TcpListener::bind(place.api()));
        let (own, listener) = (ca.clone(), listener.expect("reserved"));
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let tls = ServerConnection::new(Arc::clone(&config)).expect("valid");
                let _killed = own.serve(StreamOwned::new(tls, stream));
            }
        });
        ca
    }

    pub(super) fn state(&self) -> MutexGuard<'_, State> {
        self.0.lock().expect("no panic")
    }

    /// Returns the number of requests whose path starts like this.
    pub(super) fn count(&self, prefix: &str) -> usize {
        self.state().requests.iter().filter(|path| path.starts_with(prefix)).count()
    }

    fn serve(&self, stream: impl Read + Write) -> std::io::Result<()> {
        let (mut stream, mut head) = (BufReader::new(stream), String::new());
        while stream.read_line(&mut head)? > 2 {}
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: "));
        let mut body = vec![0; length.map_or(0, |length| length.parse().expect("a number"))];
        stream.read_exact(&mut body)?;
        let signed: Value = serde_json::from_slice(&body).unwrap_or_default();
        let payload = serde_json::from_slice(&decode(&signed["payload"])).unwrap_or_default();
        let path = head.split(' ').nth(1).ok_or(std::io::ErrorKind::UnexpectedEof)?;
        let (status, headers, body) = self.state().respond(path, &payload);
        let length = body.len();
        let fixed = format!("Replay-Nonce: n\r\nConnection: close\r\nContent-Length: {length}");
        write!(stream.get_mut(), "HTTP/1.1 {status} -\r\n{headers}{fixed}\r\n\r\n{body}")?;
        stream.get_mut().flush()
    }
}

impl State {
    fn respond(&mut self, path: &str, payload: &Value) -> Response {
        self.requests.push(path.to_owned());
        self.asked.extend((path == "/new-order").then(|| payload.clone()));
        if let Some(index) = self.faults.iter().position(|(at, _)| *at == path) {
            return self.faults.remove(index).1;
        }
        let (kind, id) = path[1..].split_once('/').unwrap_or_else(|| (&path[1..], ""));
        let (base, index) = (self.base.clone(), id.parse().unwrap_or(self.orders.len()));
        let location = |path: &str| format!("Location: {base}/{path}\r\n");
        let (headers, body) = match kind {
            "dir" => {
                let [nonce, account, order, info] =
                    ["nonce", "account", "new-order", "info"].map(|path| format!("{base}/{path}"));
                let directory = json!({
                    "newNonce": nonce, "newAccount": account, "newOrder": order,
                    "renewalInfo": info,
                });
                (String::new(), directory)
            }
            "nonce" => return (200, String::new(), String::new()),
            "account" => (location("account"), json!({ "status": "valid" })),
            "new-order" => {
                let is_ordered = |name: &&str| names(payload).contains(&(*name).to_owned());
                if let Some(name) = self.forbidden.filter(is_ordered) {
                    let detail = format!("Cannot issue for {name:?}: forbidden by policy");
                    return problem(400, "rejectedIdentifier", &detail, "");
                }
                self.orders.push(json!({
                    "status": "ready", "authorizations": [],
                    "identifiers": payload["identifiers"], "replaces": payload["replaces"],
                    "finalize": format!("{base}/finalize/{index}"),
                }));
                (location(&format!("order/{index}")), self.orders[index].clone())
            }
            "finalize" => {
                let certificate = self.issue(&names(&self.orders[index]), &decode(&payload["csr"]));
                let url = format!("{base}/certificate/{}", self.certificates.len());
                self.certificates.push(certificate);
                self.orders[index]["certificate"] = url.into();
                self.orders[index]["status"] = "processing".into();
                (String::new(), self.orders[index].clone())
            }
            "order" => {
                if self.orders[index]["status"] == "processing" && !self.is_processing {
                    self.orders[index]["status"] = "valid".into();
                }
                (String::new(), self.orders[index].clone())
            }
            "certificate" => return (200, String::new(), self.certificates[index].clone()),
            "info" => {
                let days = <[_; 2]>::from(if id == FIRST_ID { self.window } else { (60, 62) });
                let time = |days| jiff::Timestamp::from_second(self.started_s + days * 86_400);
                let [start, end] = days.map(|days| time(days).expect("near").to_string());
                let info = json!({
                    "suggestedWindow": { "start": start, "end": end },
                    "explanationURL": "https://ca.test/why",
                });
                ("Retry-After: 21600\r\n".to_owned(), info)
            }
            other => panic!("a request for {other}"),
        };
        (200, headers, body.to_string())
    }

    fn issue(&self, names: &[String], request: &[u8]) -> String {
        let key = CertReq::from_der(request).expect("a request").info.public_key;
        let mut issuer = CertificateParams::default();
        let id = BASE64URL_NOPAD.decode(&FIRST_ID.as_bytes()[..27]).expect("a constant");
        issuer.key_identifier_method = KeyIdMethod::PreSpecified(id);
        let issuer = Issuer::new(issuer, KeyPair::generate().expect("randomness"));
        let mut params = CertificateParams::new(names).expect("names");
        params.use_authority_key_identifier_extension = true;
        params.serial_number = Some((0x8765_4321 + self.certificates.len() as u64).into());
        params.not_before = rcgen::date_time_ymd(1970, 1, 1) + Duration::from_millis(now().0);
        params.not_after = params.not_before + Duration::from_hours(90 * 24);
        let key = RequestedKey(key.subject_public_key.raw_bytes().to_vec());
        params.signed_by(&key, &issuer).expect("valid").pem()
    }
}

struct RequestedKey(Vec<u8>);

impl PublicKeyData for RequestedKey {
    fn der_bytes(&self) -> &[u8] {
        &self.0
    }

    fn algorithm(&self) -> &'static SignatureAlgorithm {
        &rcgen::PKCS_ECDSA_P256_SHA256
    }
}

pub(super) fn names(order: &Value) -> Vec<String> {
    let all = order["identifiers"].as_array().expect("identifiers").iter();
    all.map(|one| one["value"].as_str().expect("a name").to_owned()).collect()
}

fn decode(text: &Value) -> Vec<u8> {
    BASE64URL_NOPAD.decode(text.as_str().unwrap_or_default().as_bytes()).expect("base64url")
}
