//! Relays with TLS and invalid certificates (`spec/relay.md`, section 2).

use std::io;

use serde_json::json;

use super::PATIENCE;
use crate::cases::{Script, script};
use crate::ctx::Ctx;
use crate::served::{Call, Served, Signer};
use crate::verdict::{Judged, Verdict, check};

/// Address of the suite's relays.
const HOST: &str = "127.0.0.1";

/// The defect of a certificate.
#[derive(Debug, Clone, Copy)]
enum Fault {
    /// Its issuer is not trusted.
    Signer,
    /// It is for another host.
    Host,
    /// It has expired.
    Ended,
}

/// Configures two relays that differ only in their certificates.
async fn refused(ctx: &mut Ctx, fault: Fault) -> Judged {
    let broken = |error: io::Error| Verdict::Error(error.to_string());
    let trusted = Signer::new().map_err(broken)?;
    let certificate = match fault {
        Fault::Signer => Signer::new().and_then(|other| other.certify(HOST)),
        Fault::Host => trusted.certify("relay.test"),
        Fault::Ended => trusted.certify_ended(HOST),
    };
    let bad = Served::secured(ctx, "bad", certificate.map_err(broken)?).await?;
    let good = Served::secured(ctx, "good", trusted.certify(HOST).map_err(broken)?).await?;
    let trusts = ctx.program()?.file(&trusted.pem()).map_err(broken)?;
    let relays = [bad.setting(), good.setting()];
    let _target = ctx.own_target(&json!({"relays": relays, "trusts": trusts})).await?;
    let pull = |call: &Call| matches!(call, Call::Pull).then_some(());
    good.first("nothing is fetched from the relay with a valid certificate", PATIENCE, pull)
        .await?;
    bad.first("TLS is not attempted", PATIENCE, |call| Some(call.clone())).await?;
    // A retry might verify less strictly than the first attempt.
    let calls = bad.wait(2, PATIENCE, |call| Some(call.clone())).await;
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
        refused, Fault::Signer).managed(),
    script!("relays.certificate-host", "RLY-68",
        "Two TLS relays, one with a certificate for another host. The target uses only the other.",
        refused, Fault::Host).managed(),
    script!("relays.certificate-ended", "RLY-68",
        "Two TLS relays, one with a certificate that expired yesterday. The target uses only the \
         other.", refused, Fault::Ended).managed(),
];
