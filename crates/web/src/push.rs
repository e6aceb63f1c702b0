//! The user's Web Push subscription, and the mailboxes that get it (spec/push.md).

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tortalk_engine::{Core, format_relay_address};
use tortalk_model::MailboxKey;
use tortalk_model::limits::relay::PUSH_ENDPOINT_BYTES_MAX;
use tortalk_rpc::v1::{PushResult, SetPush};

use crate::{Failure, Page, Records};

/// The record is not part of a backup, because a subscription belongs to one browser.
const RECORD: &str = "push";

/// The subscription of each mailbox that has one.
pub(crate) type Subscriptions = BTreeMap<MailboxKey, SetPush>;

#[derive(Serialize, Deserialize)]
pub(crate) struct PushSetting {
    endpoint: String,
    /// The language of the payloads.
    language: String,
    private_key: Vec<u8>,
    public_key: Vec<u8>,
    /// The payloads for a message and, if the user wants that, for a contact request.
    message: Vec<u8>,
    request: Option<Vec<u8>>,
    /// The relays and the intro mailbox that have been ours since it was created.
    #[serde(default)]
    holders: BTreeSet<String>,
    /// True if one of them is not ours any more, so that we cannot withdraw it there.
    #[serde(skip)]
    is_exposed: bool,
}

impl PushSetting {
    pub(crate) fn load(records: &Records) -> Option<Self> {
        serde_json::from_slice(&records.get(RECORD).ok()??).ok()
    }

    /// Records who gets the subscription now, and returns what each mailbox gets.
    // req: PSH-12, PSH-13
    pub(crate) fn assign(
        &mut self,
        core: &Core,
        relays: impl Iterator<Item = String>,
        records: &Records,
    ) -> Subscriptions {
        let intro = core.keyring().intro_mailbox.public();
        let holders = BTreeSet::from_iter(relays.chain([intro.to_string()]));
        self.is_exposed = !self.holders.is_subset(&holders);
        if !holders.is_subset(&self.holders) {
            self.holders.extend(holders);
            // Without storage, the page connects to no relay.
            let _offline = store(Some(self), records);
        }
        let with = |payload: &Vec<u8>, strangers| SetPush {
            endpoint: self.endpoint.clone().into_bytes(),
            private_key: self.private_key.clone(),
            public_key: self.public_key.clone(),
            payload: payload.clone(),
            strangers,
            test: false,
        };
        let messages =
            core.mesh().notifying_mailboxes().map(|mailbox| (mailbox, with(&self.message, false)));
        messages.chain(self.request.iter().map(|payload| (intro, with(payload, true)))).collect()
    }
}

impl Page {
    /// Replaces the subscription with one in JSON, or removes it.
    ///
    /// # Errors
    /// `bad_request` or `store_failed`.
    pub fn set_push(&mut self, setting: Option<&str>) -> Result<(), Failure> {
        // A relay would end the stream, and with it the delivery of messages.
        let fits = |setting: &PushSetting| setting.endpoint.len() <= PUSH_ENDPOINT_BYTES_MAX;
        let parse = |text| {
            let setting = serde_json::from_str(text).ok().filter(fits);
            setting.ok_or_else(|| Failure::new("bad_request", "the subscription is not usable"))
        };
        let (setting, records) = (setting.map(parse).transpose()?, self.records.clone());
        let driver = self.running()?.driver_mut();
        store(setting.as_ref(), &records)?;
        driver.push = setting;
        Ok(())
    }

    /// Describes the subscription and each relay's answer to it, as JSON.
    ///
    /// # Errors
    /// `locked` or `damaged`.
    pub fn push_state(&mut self) -> Result<String, Failure> {
        let (driver, core) = self.running()?.parts_mut();
        driver.assign_push(core).map_err(Failure::damaged)?;
        let Some(PushSetting { endpoint, language, request, is_exposed, .. }) = &driver.push else {
            return Ok(Value::Null.to_string());
        };
        let (contact, member) = (core.keyring().contact_mailbox.public(), member_mailbox(core));
        let own = driver.own_relays(core).map_err(Failure::damaged)?.into_iter();
        let borrowed = core.group_relays().filter_map(|one| {
            Some((format_relay_address(&one.address), one.address.authority(), member?))
        });
        let relays = own.map(|(line, at)| (line.url, at, contact)).chain(borrowed).map(
            |(url, at, mailbox)| {
                let session = driver.relays.session(&at);
                let state = match session
                    .map(|it| (it.channel.operator.has_push, it.push_result(&mailbox)))
                {
                    Some((false, _)) => "unsupported",
                    None | Some((_, None)) => "waiting",
                    Some((_, Some(PushResult::Accepted))) => "accepted",
                    Some((_, Some(PushResult::Sent))) => "sent",
                    Some((_, Some(PushResult::Forbidden))) => "forbidden",
                    Some((_, Some(PushResult::Gone))) => "gone",
                    Some(_) => "failed",
                };
                json!({ "url": url, "state": state })
            },
        );
        let state = json!({
            "endpoint": endpoint,
            "language": language,
            "requests": request.is_some(),
            "is_exposed": is_exposed,
            "relays": Vec::from_iter(relays),
        });
        Ok(state.to_string())
    }

    /// Asks each connected relay for a push.
    ///
    /// # Errors
    /// `locked` or `damaged`.
    pub fn test_push(&mut self) -> Result<(), Failure> {
        let (driver, core) = self.running()?.parts_mut();
        let has_own = !driver.own_relays(core).map_err(Failure::damaged)?.is_empty();
        let member = member_mailbox(core).filter(|_| !has_own);
        driver.relays.test_push(&member.unwrap_or_else(|| core.keyring().contact_mailbox.public()));
        Ok(())
    }
}

/// Returns the only mailbox that the relay of a group's link has.
fn member_mailbox(core: &Core) -> Option<MailboxKey> {
    let contact = core.keyring().contact_mailbox.public();
    core.mesh().notifying_mailboxes().find(|mailbox| *mailbox != contact)
}

fn store(setting: Option<&PushSetting>, records: &Records) -> Result<(), Failure> {
    let bytes = setting.map(|setting| json!(setting).to_string().into_bytes());
    records.put(RECORD, bytes.as_deref()).map_err(|error| Failure::new("store_failed", error))
}
