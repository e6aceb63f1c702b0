//! Fixtures that the tests of the state and of the window share.

pub(crate) mod chats;
pub(crate) mod node;
