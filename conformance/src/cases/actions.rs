//! Replies, reactions, edits, deletions and timers (`spec/actions.md`).
//!
//! This module has the fixtures. A case is `unsupported` for a target whose contact card lacks
//! feature bit 8.

pub mod bodies;
pub mod deleting;
pub(super) mod sending;
pub mod targets;
pub mod timers;

use serde_json::{Value, json};

use super::fixtures::{Contact, Message};
use crate::control::{Control, ControlledTarget, hex};
use crate::ctx::Ctx;
use crate::received::ReceivedMessage;
use crate::stack::body::Body;
use crate::stage::LinkOptions;
use crate::verdict::{CaseResult, Verdict, check};

/// Feature bits 5 (cancellation notices) and 8 (message actions).
const CURRENT_PROGRAM: &[u8] = &[0x20, 0x01];
/// The features of a program that does not know message actions.
const OLDER_PROGRAM: &[u8] = &[];

impl Contact {
    /// Links as Ada with a current program.
    async fn ada(ctx: &mut Ctx) -> Result<Self, Verdict> {
        Self::connect(ctx, 0, CURRENT_PROGRAM, LinkOptions::default()).await
    }

    /// Links as the contact with this number to a target that has message actions.
    async fn connect(
        ctx: &mut Ctx,
        number: usize,
        features: &[u8],
        options: LinkOptions,
    ) -> Result<Self, Verdict> {
        Self::with_features(ctx, number, features, options, 8).await
    }
}

/// Starts a target with a control channel, and links Ada to it.
async fn start(ctx: &mut Ctx) -> Result<(ControlledTarget, Contact), Verdict> {
    let user = ctx.own_controlled_target(&json!({})).await?;
    Ok((user, Contact::ada(ctx).await?))
}

/// Returns the arguments of a control request about a message.
fn about(id: [u8; 32], mut arguments: Value) -> Value {
    arguments["message_id"] = hex(&id).into();
    arguments
}

/// Makes the user act on a message.
async fn act(control: &mut Control, what: &str, id: [u8; 32], arguments: Value) -> CaseResult {
    control.execute(what, about(id, arguments)).await.map(drop)
}

/// Returns a message as the user sees it, or `None` if the target does not have it.
pub(super) async fn shown(control: &mut Control, id: [u8; 32]) -> Result<Option<Value>, Verdict> {
    match control.request("message", about(id, json!({}))).await? {
        Ok(message) => Ok(Some(message)),
        Err(declined) if declined.error == "unknown" => Ok(None),
        Err(declined) => Err(declined.verdict("message")),
    }
}

/// Checks the fields of a displayed message that `expected` names; null stands for an absent one.
async fn expect_shown(control: &mut Control, id: [u8; 32], expected: Value) -> CaseResult {
    let message = shown(control, id).await?;
    let message = message.ok_or_else(|| Verdict::Fail("the message is not shown".to_owned()))?;
    let mut fields = expected.as_object().into_iter().flatten();
    check(fields.all(|(name, value)| message[name] == *value), || {
        format!("expected a message with {expected}, got {message}")
    })
}

/// Checks that a message from the target has this body.
fn expect_body(message: &ReceivedMessage, expected: &Body) -> CaseResult {
    let found = &message.opened.body;
    check(found == expected, || format!("expected {expected:?}, got {found:?}"))
}
