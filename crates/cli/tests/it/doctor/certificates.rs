//! Failures of a relay's certificate, and of the clock that validates it.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};

use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, IsCa, KeyPair, KeyUsagePurpose};

use super::lan::Lan;
use super::people::{HEALTHY, Person, assert_first_line};
use super::relays::{ADDRESS, RelayProcess};
use super::table::first_line;
use crate::common::fake_clock::{build_fake_clock, with_fake_clock};
use crate::common::{Home, Outcome, RunningNode};

const DAY: Duration = Duration::from_secs(24 * 3600);
const DAY_S: i64 = 24 * 3600;

/// A certificate authority. Trusting the file `name.pem` trusts its certificates.
struct Signer {
    issuer: CertifiedIssuer<'static, KeyPair>,
    trusted: PathBuf,
}

impl Signer {
    fn new(folder: &Path, name: &str) -> Self {
        let mut params = CertificateParams::default();
        params.is_ca = IsCa::Ca(BasicConstraints::Unconstrained);
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
        let issuer = CertifiedIssuer::self_signed(params, KeyPair::generate().unwrap()).unwrap();
        let trusted = folder.join(format!("{name}.pem"));
        fs::write(&trusted, issuer.pem()).unwrap();
        Self { issuer, trusted }
    }

    /// Issues a certificate for a host that expires in `days`. Returns the directory that holds it
    /// and its key.
    fn certify(&self, host: &str, days: i32) -> PathBuf {
        let mut params = CertificateParams::new(vec![host.to_owned()]).unwrap();
        let end = match days {
            0.. => SystemTime::now() + DAY * days.unsigned_abs(),
            _ => SystemTime::now() - DAY * days.unsigned_abs(),
        };
        (params.not_before, params.not_after) = ((end - 30 * DAY).into(), end.into());
        let key = KeyPair::generate().unwrap();
        let folder = self.trusted.with_extension(format!("{host} {days}"));
        fs::create_dir(&folder).unwrap();
        let certificate = params.signed_by(&key, &self.issuer).unwrap();
        fs::write(folder.join("chain.pem"), certificate.pem()).unwrap();
        fs::write(folder.join("key.pem"), key.serialize_pem()).unwrap();
        folder
    }
}

#[test]
#[ignore = "needs network namespaces"]
fn each_fault_of_a_certificate_and_a_wrong_clock() {
    let lan = Lan::new();
    let home = Home::new();
    let alice = Person::new(&home, &lan, "alice", 1);
    let url = format!("https://{ADDRESS}");
    alice.settings(&format!("[[relays]]\nurl = \"{url}\"\n"));
    let folder = tempfile::tempdir().unwrap();
    let [known, stranger] = ["known", "stranger"].map(|name| Signer::new(folder.path(), name));
    let command = |arguments: &[&str]| {
        let mut command = alice.host.command(&alice.profile.command(arguments));
        command.env("SSL_CERT_FILE", &known.trusted);
        command
    };
    // Valid since yesterday.
    let good = known.certify("127.0.0.1", 29);
    let faults = [
        ("certificate expired", Some(known.certify("127.0.0.1", -1)), "expired"),
        ("certificate for another name", Some(known.certify("relay.test", 29)), "other_name"),
        (
            "certificate from an unknown issuer",
            Some(stranger.certify("127.0.0.1", 29)),
            "unknown_issuer",
        ),
        ("no TLS", None, "no_tls"),
    ];
    for (fault, tls, reason) in &faults {
        let _relay = RelayProcess::start_with(&alice.host, 1, tls.as_deref());
        let mut node = RunningNode::start(command(&["run", "--json"]));
        let down = node.event("relay_down");
        assert_eq!((&down["state"], &down["reason"]), (&"not_private".into(), &(*reason).into()));
        alice.wait_for_finding(&first_line(fault, &[("url", &url)]));
        assert_eq!(node.stop(), Some(0));
    }
    let _relay = RelayProcess::start_with(&alice.host, 1, Some(&good));
    let liar = build_fake_clock(home.path());
    let lied = |arguments: &[&str]| with_fake_clock(command(arguments), &liar, -100 * DAY_S);
    let mut node = RunningNode::start(lied(&["run", "--json"]));
    assert_eq!(node.event("relay_down")["reason"], "clock");
    let line = first_line("clock wrong according to a certificate", &[("url", &url)]);
    assert_first_line(&Outcome::of(lied(&["doctor"])), &line);
    assert_eq!(node.stop(), Some(0));
    let node = RunningNode::start(command(&["run", "--json"]));
    node.event("relay_up");
    alice.wait_for_finding(HEALTHY);
}
