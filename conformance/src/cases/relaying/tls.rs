//! Relays with TLS and invalid certificates (`spec/relay.md`, section 2).

use std::io;

use serde_json::json;

use super::RELAY_TIMEOUT;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::mock_relay::{Call, MockRelay, Signer};
use crate::verdict::{CaseResult, Verdict, check};

/// Address of the suite's relays.
const HOST: &str = "127.0.0.1";

/// The defect of a certificate.
#[derive(Debug, Clone, Copy)]
enum CertificateDefect {
    /// Its issuer is not trusted.
    Signer,
    /// It is for another host.
    Host,
    /// It has expired.
    Expired,
}

/// Configures two relays that differ only in their certificates.
async fn refused(ctx: &mut Ctx, fault: CertificateDefect) -> CaseResult {
    let broken = |error: io::Error| Verdict::Error(error.to_string());
    let trusted = Signer::new().map_err(broken)?;
    let certificate = match fault {
        CertificateDefect::Signer => Signer::new().and_then(|other| other.certify(HOST)),
        CertificateDefect::Host => trusted.certify("relay.test"),
        CertificateDefect::Expired => trusted.certify_expired(HOST),
    };
    let bad = MockRelay::start_tls(ctx, "bad", certificate.map_err(broken)?).await?;
    let good = MockRelay::start_tls(ctx, "good", trusted.certify(HOST).map_err(broken)?).await?;
    let trusts = ctx.program()?.file(&trusted.pem()).map_err(broken)?;
    let relays = [bad.setting(), good.setting()];
    let _target = ctx.own_target(&json!({"relays": relays, "trusts": trusts})).await?;
    let pull = |call: &Call| matches!(call, Call::Pull).then_some(());
    good.first("nothing is fetched from the relay with a valid certificate", RELAY_TIMEOUT, pull)
        .await?;
    bad.first("TLS is not attempted", RELAY_TIMEOUT, |call| Some(call.clone())).await?;
    // A retry might verify less strictly than the first attempt.
    let calls = bad.wait(2, RELAY_TIMEOUT, |call| Some(call.clone())).await;
    let ended = |call: &Call| matches!(call, Call::Tls { spoke: false });
    check(calls.iter().all(|(_, call)| ended(call)), || {
        "the target talks to a relay with an invalid certificate".to_owned()
    })
}

/// The cases of this module.
#[rustfmt::skip] // a table
pub const SCRIPTS: &[Script] = &[
    script!("relays.certificate-signer", "RLY-68",
        "Two TLS relays, one with a certificate from an untrusted issuer. The target closes that \
         connection without sending anything, and uses the other.",
        refused, CertificateDefect::Signer).managed(),
    script!("relays.certificate-host", "RLY-68",
        "Two TLS relays, one with a certificate for another host. The target uses only the other.",
        refused, CertificateDefect::Host).managed(),
    script!("relays.certificate-ended", "RLY-68",
        "Two TLS relays, one with a certificate that expired yesterday. The target uses only the \
         other.", refused, CertificateDefect::Expired).managed(),
];
