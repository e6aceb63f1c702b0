//! What the relay remembers about a CA across restarts. Times are seconds since 1970.

use serde_json::{Value, json};
use zeroize::Zeroizing;

use super::renewal_info::Advice;

#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct State {
    /// The names of `--domain` to which the rest applies.
    pub(super) names: Vec<String>,
    /// The end of the CA's `Retry-After`.
    pub(super) retry_at: u64,
    /// The earliest renewal of a certificate that was obtained recently.
    pub(super) fresh_until: u64,
    pub(super) advice: Option<Advice>,
    pub(super) order: Option<PlacedOrder>,
}

/// An order whose certificate is not stored yet.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct PlacedOrder {
    pub(super) url: String,
    pub(super) names: Vec<String>,
    /// The key of its certificate, as PEM.
    pub(super) key: Zeroizing<String>,
    pub(super) placed_at: u64,
}

impl State {
    pub(super) fn to_json(&self) -> Zeroizing<String> {
        let Self { names, retry_at, fresh_until, advice, order } = self;
        let advice = advice.as_ref().map(|Advice { certificate, window, renew_at, ask_at }| {
            json!({
                "certificate": certificate, "window": window,
                "renew_at": renew_at, "ask_at": ask_at,
            })
        });
        let order = order.as_ref().map(|PlacedOrder { url, names, key, placed_at }| {
            json!({ "url": url, "names": names, "key": **key, "placed_at": placed_at })
        });
        let state = json!({
            "names": names, "retry_at": retry_at, "fresh_until": fresh_until,
            "advice": advice, "order": order,
        });
        Zeroizing::new(format!("{state:#}\n"))
    }

    /// Returns `None` if the text is damaged.
    pub(super) fn from_json(bytes: &[u8]) -> Option<Self> {
        let state: Value = serde_json::from_slice(bytes).ok()?;
        let text = |value: &Value| value.as_str().map(str::to_owned);
        let names = |of: &Value| of["names"].as_array()?.iter().map(text).collect::<Option<_>>();
        let advice = |advice: &Value| {
            Some(Advice {
                certificate: text(&advice["certificate"])?,
                window: advice["window"][0].as_u64().zip(advice["window"][1].as_u64()),
                renew_at: advice["renew_at"].as_u64(),
                ask_at: advice["ask_at"].as_u64()?,
            })
        };
        let order = |order: &Value| {
            Some(PlacedOrder {
                url: text(&order["url"])?,
                names: names(order)?,
                key: Zeroizing::new(text(&order["key"])?),
                placed_at: order["placed_at"].as_u64()?,
            })
        };
        Some(Self {
            names: names(&state)?,
            retry_at: state["retry_at"].as_u64()?,
            fresh_until: state["fresh_until"].as_u64()?,
            advice: advice(&state["advice"]),
            order: order(&state["order"]),
        })
    }
}
