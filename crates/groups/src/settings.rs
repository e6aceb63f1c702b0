//! The fields of `set` that the first programs with groups take for unknown ones
//! (spec/group-settings.md). They accept any value, so a malformed one changes nothing here.

use tortalk_model::bytes::Writer;
use tortalk_model::{IdentityKey, MessageId};

use crate::log::Node;
use crate::{GroupId, Log, Operation, State};

/// The most messages that are pinned (GRP-45).
pub const PINS_MAX: usize = 3;
/// The longest description whose parts are sure to fit, wherever its characters end.
pub(crate) const DESCRIPTION_BYTES_MAX: usize = 2000;

const DESCRIPTION: u8 = 5;
const PIN: u8 = 6;
const HISTORY: u8 = 7;
const PURGE: u8 = 8;
const CLOSE: u8 = 9;
const SUCCESSOR: u8 = 10;

/// The bit in the number of a description's part that says that another follows.
const MORE: u8 = 0x80;
const PARTS_MAX: u8 = 8;
/// The room in a control event's arguments beside the field and the number.
const PART_BYTES_MAX: usize = 254;

/// The change of such a field.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Setting {
    /// A part of the description, which takes effect with the last one.
    Description {
        /// Its number, from 0.
        index: u8,
        /// False if another follows.
        is_last: bool,
        /// Its text.
        text: String,
    },
    /// Pins a message, or with false unpins it.
    Pin(MessageId, bool),
    /// Sets whether newcomers get recent messages.
    History(bool),
    /// Erases the content of a person who is not admitted.
    Purge(IdentityKey),
    /// Ends the group.
    Close,
    /// Names the group that carries this one on.
    Successor(GroupId),
}

impl Setting {
    /// Splits a description into its parts.
    pub(crate) fn describing(mut text: &str) -> Vec<Self> {
        let mut parts = Vec::new();
        loop {
            let (part, rest) = text.split_at(text.floor_char_boundary(PART_BYTES_MAX));
            let (index, is_last) = (parts.len() as u8, rest.is_empty());
            parts.push(Self::Description { index, is_last, text: part.to_owned() });
            if is_last {
                return parts;
            }
            text = rest;
        }
    }

    // req: GRP-44
    pub(crate) fn read(field: u8, value: &[u8]) -> Option<Self> {
        Some(match (field, value) {
            (DESCRIPTION, [number, text @ ..]) if number & !MORE < PARTS_MAX => Self::Description {
                index: number & !MORE,
                is_last: number & MORE == 0,
                text: str::from_utf8(text).ok()?.to_owned(),
            },
            (PIN, [on @ (0 | 1), id @ ..]) => Self::Pin(id.try_into().ok()?, *on == 1),
            (HISTORY, [on @ (0 | 1)]) => Self::History(*on == 1),
            (PURGE, _) => Self::Purge(value.try_into().ok()?),
            (CLOSE, []) => Self::Close,
            (SUCCESSOR, _) => Self::Successor(value.try_into().ok()?),
            _ => return None,
        })
    }

    pub(crate) fn write(&self, writer: Writer) -> Writer {
        match self {
            Self::Description { index, is_last, text } => {
                let number = if *is_last { *index } else { index | MORE };
                writer.u8(DESCRIPTION).u8(number).raw(text.as_bytes())
            }
            Self::Pin(id, on) => writer.u8(PIN).u8((*on).into()).raw(id.as_bytes()),
            Self::History(on) => writer.u8(HISTORY).u8((*on).into()),
            Self::Purge(person) => writer.u8(PURGE).raw(person.as_bytes()),
            Self::Close => writer.u8(CLOSE),
            Self::Successor(id) => writer.u8(SUCCESSOR).raw(id.as_bytes()),
        }
    }

    /// Applies it as the setting of a counted event, in the order of GRP-06, rule 5.
    // req: GRP-45
    pub(crate) fn apply(&self, log: &Log, node: &Node, state: &mut State) {
        let author = node.event.author;
        match self {
            Self::Description { is_last: true, .. } => {
                if let Some(text) = description_up_to(log, node) {
                    state.description = text;
                }
            }
            Self::Description { .. } => {}
            Self::Pin(id, on) => {
                state.pins.retain(|(pinned, _)| pinned != id);
                if *on {
                    state.pins.truncate(PINS_MAX - 1);
                    state.pins.insert(0, (*id, author));
                }
            }
            Self::History(on) => state.shares_history = *on,
            Self::Purge(person) => state.purges.push((*person, node.index)),
            Self::Close => state.is_closed |= node.is_by_owner,
            Self::Successor(id) => state.successor = Some((*id, author)),
        }
    }
}

/// Joins a part and those before it, each of which is a head of the next.
fn description_up_to(log: &Log, node: &Node) -> Option<String> {
    let Operation::Set(Setting::Description { index, text, .. }) = &node.operation else {
        return None;
    };
    let Some(wanted) = index.checked_sub(1) else { return Some(text.clone()) };
    let is_previous = |head: &&Node| {
        head.event.author == node.event.author
            && matches!(
                head.operation,
                Operation::Set(Setting::Description { index, is_last: false, .. })
                    if index == wanted
            )
    };
    let mut heads = node.event.stamp.heads.iter().filter_map(|hash| log.node(hash));
    Some(description_up_to(log, heads.find(is_previous)?)? + text)
}
