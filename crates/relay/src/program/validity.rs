//! The properties of a certificate chain that clients check.

use tokio_rustls::rustls::RootCertStore;
use tokio_rustls::rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use tokio_rustls::rustls::pki_types::pem::PemObject as _;
use tokio_rustls::rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use tokio_rustls::rustls::server::ParsedCertificate;
use x509_cert::der::Decode as _;
use x509_cert::ext::pkix::AuthorityInfoAccessSyntax;
use x509_cert::name::Name;
use x509_cert::{Certificate, TbsCertificate};

use crate::server::TlsFiles;

pub(super) const OTHER_NAME: &str = "is not valid for every name of --authority";
pub(super) const FULL_CHAIN: &str =
    "--tls-cert needs the whole chain, such as certbot's fullchain.pem";

/// A parsed chain. Times are seconds since 1970.
pub(super) struct Validity {
    pub(super) from: u64,
    pub(super) until: u64,
    /// For each of the relay's host names, true if the certificate is valid for it.
    pub(super) covers: Vec<bool>,
    chain: Vec<CertificateDer<'static>>,
    issuers: Issuers,
}

/// The path from a certificate through the issuers in its file, followed by name.
struct Issuers {
    intermediates: usize,
    /// The CA that a client must already have.
    anchor: Name,
    is_self_issued: bool,
    /// True if the certificate says where its issuer is published, as those of public CAs do.
    is_published: bool,
}

impl Validity {
    pub(super) fn of(files: &TlsFiles, names: &[ServerName<'_>]) -> Result<Self, String> {
        let invalid = "the certificate file contains no valid PEM certificate";
        let chain = CertificateDer::pem_slice_iter(files.certificate.as_bytes());
        let chain: Vec<_> = chain.collect::<Result<_, _>>().or(Err(invalid))?;
        let (der, others) = chain.split_first().ok_or(invalid)?;
        let leaf = Certificate::from_der(der).or(Err(invalid))?.tbs_certificate().clone();
        let parsed = ParsedCertificate::try_from(der).or(Err(invalid))?;
        Ok(Self {
            from: leaf.validity().not_before.to_unix_duration().as_secs(),
            until: leaf.validity().not_after.to_unix_duration().as_secs(),
            covers: names.iter().map(|name| verify_server_name(&parsed, name).is_ok()).collect(),
            issuers: Issuers::of(&leaf, others),
            chain,
        })
    }

    /// Returns the reason that every client refuses it now, if any.
    pub(super) fn out_of_date(&self, now: u64) -> Option<String> {
        if now > self.until {
            return Some(format!("expired at {}", format_time(self.until)));
        }
        (now < self.from).then(|| format!("is not valid before {}", format_time(self.from)))
    }

    /// Returns the reason that it must not replace `current`, if any.
    pub(super) fn worse_than(
        &self,
        current: &Self,
        roots: &RootCertStore,
        now: u64,
    ) -> Option<String> {
        let out_of_date = self.out_of_date(now);
        if out_of_date.is_some() || current.out_of_date(now).is_some() {
            return out_of_date;
        }
        if current.covers.iter().zip(&self.covers).any(|(old, new)| *old && !new) {
            return Some(OTHER_NAME.to_owned());
        }
        if self.is_trusted(roots, now) {
            return None;
        }
        // This host need not trust a private CA, so only the previous chain shows what is missing.
        let (new, old) = (&self.issuers, &current.issuers);
        if new.intermediates < old.intermediates && new.anchor != old.anchor && !new.is_self_issued
        {
            return Some(format!("lacks an intermediate certificate: {FULL_CHAIN}"));
        }
        let untrusted = "leads to no CA that this host trusts, unlike the previous one";
        current.is_trusted(roots, now).then(|| format!("{untrusted}: {FULL_CHAIN}"))
    }

    /// Returns true if the chain probably lacks an intermediate. Without a previous chain this is
    /// not certain, because a private root may have issued the certificate directly.
    pub(super) fn seems_incomplete(&self, roots: &RootCertStore, now: u64) -> bool {
        let Issuers { intermediates, is_self_issued, is_published, .. } = self.issuers;
        let is_alone = intermediates == 0 && self.chain.len() == 1 && !is_self_issued;
        is_alone && is_published && self.out_of_date(now).is_none() && !self.is_trusted(roots, now)
    }

    fn is_trusted(&self, roots: &RootCertStore, now: u64) -> bool {
        let now = UnixTime::since_unix_epoch(std::time::Duration::from_secs(now));
        let algorithms = crate::tls_crypto::provider().signature_verification_algorithms.all;
        ParsedCertificate::try_from(&self.chain[0]).is_ok_and(|leaf| {
            let others = &self.chain[1..];
            verify_server_cert_signed_by_trust_anchor(&leaf, roots, others, now, algorithms).is_ok()
        })
    }
}

impl Issuers {
    fn of(leaf: &TbsCertificate, others: &[CertificateDer<'_>]) -> Self {
        let others = others.iter().filter_map(|der| Certificate::from_der(der).ok());
        let mut others: Vec<_> = others.map(|other| other.tbs_certificate().clone()).collect();
        others.retain(|other| other.subject() != other.issuer());
        let (mut anchor, mut intermediates) = (leaf.issuer().clone(), 0);
        while let Some(index) = others.iter().position(|other| *other.subject() == anchor) {
            (anchor, intermediates) = (others.remove(index).issuer().clone(), intermediates + 1);
        }
        let is_published = matches!(leaf.get_extension::<AuthorityInfoAccessSyntax>(), Ok(Some(_)));
        Self {
            intermediates,
            anchor,
            is_self_issued: leaf.subject() == leaf.issuer(),
            is_published,
        }
    }
}

pub(super) fn format_time(seconds: u64) -> String {
    let time = i64::try_from(seconds).ok().and_then(|s| jiff::Timestamp::from_second(s).ok());
    time.unwrap_or(jiff::Timestamp::MAX).to_string()
}
