//! The account key, the certificate and the state of one CA, in the data directory.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

use instant_acme::Key;
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};
use url::Url;
use zeroize::Zeroizing;

use super::state::State;
use crate::key_file::{make_folder, write_atomically};
use crate::server::TlsFiles;

const FOLDER: &str = "acme";
const ACCOUNT_FILE: &str = "account.pem";
/// The chain and its key share a file, so that a crash cannot leave halves of two pairs.
const CERTIFICATE_FILE: &str = "certificate.pem";
const STATE_FILE: &str = "state.json";

pub(super) struct AcmeFolder(PathBuf);

impl AcmeFolder {
    /// Each directory URL has its own folder, so a test CA's certificate is not served later.
    pub(super) fn new(data: &Path, directory: &Url) -> Self {
        let host = directory.host_str().unwrap_or_default().replace([':', '[', ']'], "");
        let checksum = crc32fast::hash(directory.as_str().as_bytes());
        Self(data.join(FOLDER).join(format!("{host}-{checksum:08x}")))
    }

    pub(super) fn read_certificate(&self) -> Result<Option<TlsFiles>, String> {
        let both = |text: &str| TlsFiles { certificate: text.to_owned(), key: text.to_owned() };
        Ok(self.read(CERTIFICATE_FILE)?.map(|bytes| both(&String::from_utf8_lossy(&bytes))))
    }

    pub(super) fn write_certificate(&self, files: &TlsFiles) -> Result<(), String> {
        let text = Zeroizing::new(format!("{}\n{}", files.certificate, files.key));
        self.write(CERTIFICATE_FILE, &text)
    }

    /// Returns the default if the file is missing or damaged, since the relay can do without it.
    pub(super) fn read_state(&self) -> Result<State, String> {
        Ok(self.read(STATE_FILE)?.and_then(|bytes| State::from_json(&bytes)).unwrap_or_default())
    }

    pub(super) fn write_state(&self, state: &State) -> Result<(), String> {
        self.write(STATE_FILE, &state.to_json())
    }

    /// Returns the account key. A new one is stored before the CA sees it, so that repeated
    /// failures do not create an account each.
    pub(super) fn account_key(&self) -> Result<(Key, PrivateKeyDer<'static>), String> {
        let parse = |pem: &[u8]| {
            let der = PrivatePkcs8KeyDer::from_pem_slice(pem).ok()?;
            Some((Key::from_pkcs8_der(der.clone_key()).ok()?, der.into()))
        };
        if let Some(stored) = self.read(ACCOUNT_FILE)? {
            match parse(&stored) {
                Some(key) => return Ok(key),
                None => tracing::warn!("the stored ACME account key is damaged: creating another"),
            }
        }
        let key = rcgen::KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256)
            .map_err(|error| error.to_string())?;
        let pem = Zeroizing::new(key.serialize_pem());
        self.write(ACCOUNT_FILE, &pem)?;
        parse(pem.as_bytes()).ok_or_else(|| "cannot create an account key".to_owned())
    }

    fn read(&self, name: &str) -> Result<Option<Zeroizing<Vec<u8>>>, String> {
        match std::fs::read(self.0.join(name)) {
            Ok(bytes) => Ok(Some(Zeroizing::new(bytes))),
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(self.describe(name, &error)),
        }
    }

    fn write(&self, name: &str, text: &str) -> Result<(), String> {
        make_folder(&self.0)
            .and_then(|()| write_atomically(&self.0, name, text.as_bytes()))
            .map_err(|error| self.describe(name, &error))
    }

    fn describe(&self, name: &str, error: &io::Error) -> String {
        format!("{}: {error}", self.0.join(name).display())
    }
}
