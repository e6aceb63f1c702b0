//! The text of a finding: an English line, and the same as data for clients with their own
//! translations.

use std::collections::BTreeMap;
use std::fmt;

use tortalk_node::control::protocol::Notice;

use crate::strings::catalogue;

/// A value interpolated into a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Value {
    /// A name, an address or a path.
    Text(String),
    /// A count or a port.
    Number(u64),
    /// A duration in milliseconds, displayed in words.
    Span(u64),
    /// The notice of a chat that the finding repeats.
    Notice(Notice),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::Number(number) => number.fmt(f),
            Self::Notice(notice) => f.write_str(&crate::views::notice_line(notice)),
            // Round to the nearest minute, since the compared times include network latency.
            Self::Span(ms) => f.write_str(&crate::time_format::span(ms.saturating_add(30_000))),
        }
    }
}

impl From<String> for Value {
    fn from(text: String) -> Self {
        Self::Text(text)
    }
}

impl From<&str> for Value {
    fn from(text: &str) -> Self {
        Self::Text(text.to_owned())
    }
}

impl From<u64> for Value {
    fn from(number: u64) -> Self {
        Self::Number(number)
    }
}

impl From<u16> for Value {
    fn from(number: u16) -> Self {
        Self::Number(number.into())
    }
}

impl From<usize> for Value {
    fn from(number: usize) -> Self {
        Self::Number(number as u64)
    }
}

/// A finding's text, before its check and verdict are assigned.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct FindingText {
    pub(super) id: &'static str,
    pub(super) line: String,
    pub(super) values: BTreeMap<&'static str, Value>,
}

impl FindingText {
    /// Words a finding with the catalogue's message `doctor-ID`.
    pub(super) fn new(id: &'static str, values: BTreeMap<&'static str, Value>) -> Self {
        let args = values.iter().map(|(name, value)| match value {
            Value::Number(number) => (*name, number.into()),
            other => (*name, other.to_string().into()),
        });
        Self { id, line: catalogue::line(&format!("doctor-{id}"), args), values }
    }
}

/// Builds a finding's text from a stable id and the arguments of its message:
/// `says!("disk-free", free_mib = free / MIB)`.
macro_rules! says {
    ($id:literal $(, $name:ident = $value:expr)* $(,)?) => {
        $crate::doctor::finding::FindingText::new(
            $id,
            [$((stringify!($name), $crate::doctor::Value::from($value))),*].into(),
        )
    };
}

pub(super) use says;
