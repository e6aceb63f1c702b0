//! The record of the link and the certificate that a relay serves.
//!
//! Both follow from options that only `run` gets, and the files of a certificate can differ from
//! the one in use. The other commands therefore read this record.

use std::fs;
use std::net::IpAddr;
use std::path::Path;
use std::time::Duration;

use toml::{Table, Value};
use tortalk_model::UnixMillis;
use x509_cert::Certificate;
use x509_cert::der::Decode as _;
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;

use super::address::Addresses;
use super::validity::format_time;
use crate::key_file::write_atomically;
use crate::server::Tls;
use crate::service::Relay;

/// It does not exist for a relay that has neither a certificate nor a public address.
const SERVED_FILE: &str = "relay.served";
const LINK: &str = "link";
/// The relay's own certificate as hexadecimal DER, which is empty before it has one.
const CERTIFICATE: &str = "certificate";
/// Interval between looks for a new certificate or onion address.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// What a relay serves, or has served last.
pub(super) struct Served {
    pub(super) link: Option<String>,
    /// `None` for a relay without TLS.
    pub(super) certificate: Option<CertificateSummary>,
}

/// What an operator needs to know about a certificate. Times are seconds since 1970.
pub(super) enum CertificateSummary {
    Missing,
    Issued { names: Vec<String>, from: u64, until: u64 },
}

impl Served {
    /// Reads the record. A damaged one counts as empty, and the next start replaces it.
    pub(super) fn read(folder: &Path) -> Self {
        let text = fs::read_to_string(folder.join(SERVED_FILE)).unwrap_or_default();
        let table: Table = text.parse().unwrap_or_default();
        let text = |key| table.get(key).and_then(Value::as_str);
        let der =
            text(CERTIFICATE).and_then(|hex| data_encoding::HEXLOWER.decode(hex.as_bytes()).ok());
        let link = text(LINK).filter(|link| is_one_word(link)).map(str::to_owned);
        Self { link, certificate: der.map(|der| CertificateSummary::of(&der)) }
    }
}

impl CertificateSummary {
    pub(super) fn of(der: &[u8]) -> Self {
        let Ok(certificate) = Certificate::from_der(der) else { return Self::Missing };
        let certificate = certificate.tbs_certificate();
        let names = certificate.get_extension::<SubjectAltName>().ok().flatten();
        let names = names.iter().flat_map(|(_, names)| &names.0).filter_map(name_of);
        Self::Issued {
            names: names.filter(|name| is_one_word(name)).collect(),
            from: certificate.validity().not_before.to_unix_duration().as_secs(),
            until: certificate.validity().not_after.to_unix_duration().as_secs(),
        }
    }

    /// Returns the lines of `status` and `--check-config`.
    pub(super) fn lines(&self, now: UnixMillis) -> String {
        let Self::Issued { names, from, until } = self else {
            return "certificate missing".to_owned();
        };
        let state = match now.0 / 1_000 {
            now if now > *until => "expired",
            now if now < *from => "not-yet-valid",
            _ => "valid",
        };
        let (names, until) = (names.join(","), format_time(*until));
        format!("certificate {state}\ncertificate-names {names}\ncertificate-expires {until}")
    }

    /// Returns the reason that every client refuses it now, if any.
    pub(super) fn out_of_date(&self, now: UnixMillis) -> Option<String> {
        let (&Self::Issued { from, until, .. }, now) = (self, now.0 / 1_000) else { return None };
        if now > until {
            return Some(format!("expired at {}", format_time(until)));
        }
        (now < from).then(|| format!("is not valid before {}", format_time(from)))
    }
}

/// Writes the record, and starts a task that keeps it up to date.
pub(super) fn keep_recorded(folder: &Path, addresses: Addresses, relay: Relay, tls: Option<Tls>) {
    let (folder, mut written) = (folder.to_owned(), None);
    let mut update = move || {
        let der = tls.as_ref().map(|tls| data_encoding::HEXLOWER.encode(&tls.certificate()));
        let entries = [(LINK, addresses.link(&relay.authorities())), (CERTIFICATE, der)];
        let entry = |(key, value): (&str, Option<String>)| Some((key.to_owned(), value?.into()));
        let table: Table = entries.into_iter().filter_map(entry).collect();
        if written.as_ref() == Some(&table) {
            return;
        }
        // On a full disk the relay must still serve, and no record is better than an outdated one.
        if !table.is_empty()
            && write_atomically(&folder, SERVED_FILE, table.to_string().as_bytes()).is_ok()
        {
            written = Some(table);
        } else {
            let _missing = fs::remove_file(folder.join(SERVED_FILE));
            written = table.is_empty().then_some(table);
        }
    };
    update();
    tokio::spawn(async move {
        loop {
            tokio::time::sleep(POLL_INTERVAL).await;
            tokio::task::block_in_place(&mut update);
        }
    });
}

fn name_of(name: &GeneralName) -> Option<String> {
    match name {
        GeneralName::DnsName(name) => Some(name.to_string()),
        GeneralName::IpAddress(bytes) => {
            let v4 = <[u8; 4]>::try_from(bytes.as_bytes()).map(IpAddr::from);
            let address = v4.or_else(|_| <[u8; 16]>::try_from(bytes.as_bytes()).map(IpAddr::from));
            address.ok().map(|address| address.to_string())
        }
        _ => None,
    }
}

/// Root prints what the service's user has written, so control characters are kept out.
fn is_one_word(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_graphic())
}
