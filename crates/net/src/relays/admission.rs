//! Admission to the user's relays: invite codes, refusals and the operators' details.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use tortalk_api::protocol::{RelayOperator, Unreached};
use tortalk_keys::relay::Authority;
use tortalk_model::MailboxKey;
use tortalk_relay_client::{explain, new_address};
use tortalk_rpc::admission::{Operator, RefusalReason};
use tortalk_settings::{ExtraSettings, InviteCode};

use super::own::authority;

/// Maximum relays in each table. A node talks to far fewer.
const RELAYS_MAX: usize = 256;

/// The latest statements of relays about admission.
#[derive(Debug, Default)]
pub(crate) struct Admissions(Mutex<Tables>);

#[derive(Debug, Default)]
struct Tables {
    /// The mailbox whose registration each relay refused last.
    refusals: BTreeMap<Authority, (MailboxKey, Unreached)>,
    operators: BTreeMap<Authority, Operator>,
    /// The relays that have asked for a code and have not judged it yet.
    undecided: BTreeSet<Authority>,
}

/// One relay's part of [`Admissions`].
pub(super) struct Admission {
    pub(super) all: Arc<Admissions>,
    /// The relay's address in the settings.
    pub(super) relay: Authority,
    pub(super) settings_file: PathBuf,
}

impl Admissions {
    pub(super) fn refusal(&self, relay: &Authority) -> Option<Unreached> {
        self.lock().refusals.get(relay).map(|(_, reason)| *reason)
    }

    pub(super) fn is_undecided(&self, relay: &Authority) -> bool {
        self.lock().undecided.contains(relay)
    }

    /// Returns true if the relay has refused a mailbox or may yet do so.
    pub(super) fn needs_retry(&self, relay: &Authority) -> bool {
        let Tables { refusals, undecided, .. } = &*self.lock();
        refusals.contains_key(relay) || undecided.contains(relay)
    }

    pub(super) fn operator(&self, url: String, relay: &Authority) -> Option<RelayOperator> {
        let known = self.lock().operators.get(relay)?.clone();
        let mut operator = RelayOperator::default();
        operator.moved_to = new_address(&known, relay);
        known.contact.as_ref().or(known.terms.as_ref()).or(operator.moved_to.as_ref())?;
        (operator.url, operator.contact, operator.terms) = (url, known.contact, known.terms);
        Some(operator)
    }

    pub(super) fn has_page(&self, relay: &Authority) -> bool {
        self.lock().operators.get(relay).is_some_and(|known| known.has_page)
    }

    pub(super) fn runs_errands(&self, relay: &Authority) -> Option<bool> {
        self.lock().operators.get(relay).map(|known| known.has_errands)
    }

    pub(super) fn call_port(&self, relay: &Authority) -> Option<u16> {
        self.lock().operators.get(relay)?.call_port.filter(|port| *port != relay.port())
    }

    pub(super) fn stun_ports(&self, relay: &Authority) -> Vec<u16> {
        self.lock().operators.get(relay).map(|known| known.stun_ports.clone()).unwrap_or_default()
    }

    pub(super) fn record_operator(&self, relay: &Authority, operator: Operator) {
        let operators = &mut self.lock().operators;
        operators.remove(relay);
        if operator != Operator::default() && operators.len() < RELAYS_MAX {
            operators.insert(relay.clone(), operator);
        }
    }

    fn lock(&self) -> MutexGuard<'_, Tables> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Admission {
    /// Reads the relay's invite code from the settings, which the user may just have edited.
    pub(super) async fn load_code(&self) -> Option<InviteCode> {
        // Before the settings are read, so that a later change to them causes a retry.
        self.record_undecided();
        let file = self.settings_file.clone();
        let settings = tokio::task::spawn_blocking(move || ExtraSettings::load(&file)).await;
        let mut codes = settings.ok()?.ok()?.invite_codes.into_iter();
        codes
            .find(|(url, _)| authority(&url.at).as_ref() == Some(&self.relay))
            .map(|(_, code)| code)
    }

    pub(super) fn record_undecided(&self) {
        self.all.lock().undecided.insert(self.relay.clone());
    }

    pub(super) fn record_refusal(&self, mailbox: MailboxKey, reason: Option<RefusalReason>) {
        let Tables { refusals, undecided, .. } = &mut *self.all.lock();
        undecided.remove(&self.relay);
        refusals.remove(&self.relay);
        if let Some(reason) = reason.and_then(explain).filter(|_| refusals.len() < RELAYS_MAX) {
            refusals.insert(self.relay.clone(), (mailbox, reason));
        }
    }

    pub(super) fn record_registration(&self, mailbox: MailboxKey) {
        let Tables { refusals, undecided, .. } = &mut *self.all.lock();
        undecided.remove(&self.relay);
        if refusals.get(&self.relay).is_some_and(|(refused, _)| *refused == mailbox) {
            refusals.remove(&self.relay);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_relay_is_undecided_until_it_has_judged_the_code() {
        let dir = tempfile::tempdir().expect("a folder");
        let settings_file = dir.path().join("settings.toml");
        let text = "[[relays]]\nurl = \"https://relay.example:8443\"\ninvite = \"code\"\n";
        std::fs::write(&settings_file, text).expect("a file");
        let settings = ExtraSettings::load(&settings_file).expect("valid settings");
        let relay = authority(&settings.invite_codes[0].0.at).expect("a valid address");
        let admission = Admission { all: Arc::default(), relay, settings_file };
        let is_undecided = || admission.all.is_undecided(&admission.relay);
        let mailbox = MailboxKey::from_bytes([1; 32]);
        for is_accepted in [false, true] {
            assert_eq!(admission.load_code().await.expect("it is configured").as_str(), "code");
            assert!(is_undecided());
            if is_accepted {
                admission.record_registration(mailbox);
            } else {
                admission.record_refusal(mailbox, Some(RefusalReason::InviteInvalid));
            }
            assert!(!is_undecided());
        }
    }
}
