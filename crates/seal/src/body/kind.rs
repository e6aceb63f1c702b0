//! The table of body types and their properties.

use super::BodyType;

/// A body type as this version understands it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BodyKind {
    /// [`BodyType::TEXT`].
    Text,
    /// [`BodyType::RECEIPT`].
    Receipt,
    /// [`BodyType::CONTACT_REQUEST`].
    ContactRequest,
    /// [`BodyType::CONTACT_ACCEPT`].
    ContactAccept,
    /// [`BodyType::CARD`].
    Card,
    /// [`BodyType::RESEND_REQUEST`].
    ResendRequest,
    /// [`BodyType::CANCELLATION`].
    Cancellation,
    /// [`BodyType::REACTION`].
    Reaction,
    /// [`BodyType::REPLY`].
    Reply,
    /// [`BodyType::TIMED`].
    Timed,
    /// [`BodyType::EDIT`].
    Edit,
    /// [`BodyType::DELETE`].
    Delete,
    /// [`BodyType::TIMER_CHANGE`].
    TimerChange,
    /// [`BodyType::TIMER_STATE`].
    TimerState,
    /// [`BodyType::FILE`].
    File,
    /// [`BodyType::FILE_REPORT`].
    FileReport,
    /// [`BodyType::SIGNAL`].
    Signal,
    /// A type from a newer version.
    Unknown,
    /// [`BodyType::GROUP`].
    Group,
    /// [`BodyType::AVATAR`].
    Avatar,
    /// [`BodyType::DEVICE`].
    Device,
    /// [`BodyType::CALL`].
    Call,
}

/// How a node treats the bodies of one type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct BodyProperties {
    /// The body has a position in its sender's chain (SEA-14).
    pub sequenced: bool,
    /// The recipient sends a receipt as soon as it has stored the body.
    pub acknowledged: bool,
    /// The body is an item of the conversation.
    pub shown: bool,
    /// The body changes another message.
    pub modifies: bool,
}

impl BodyType {
    /// Returns the kind of body that this number stands for.
    pub const fn kind(self) -> BodyKind {
        match self {
            Self::TEXT => BodyKind::Text,
            Self::RECEIPT => BodyKind::Receipt,
            Self::CONTACT_REQUEST => BodyKind::ContactRequest,
            Self::CONTACT_ACCEPT => BodyKind::ContactAccept,
            Self::CARD => BodyKind::Card,
            Self::RESEND_REQUEST => BodyKind::ResendRequest,
            Self::CANCELLATION => BodyKind::Cancellation,
            Self::REACTION => BodyKind::Reaction,
            Self::REPLY => BodyKind::Reply,
            Self::TIMED => BodyKind::Timed,
            Self::EDIT => BodyKind::Edit,
            Self::DELETE => BodyKind::Delete,
            Self::TIMER_CHANGE => BodyKind::TimerChange,
            Self::TIMER_STATE => BodyKind::TimerState,
            Self::FILE => BodyKind::File,
            Self::FILE_REPORT => BodyKind::FileReport,
            Self::SIGNAL => BodyKind::Signal,
            Self::GROUP => BodyKind::Group,
            Self::AVATAR => BodyKind::Avatar,
            Self::DEVICE => BodyKind::Device,
            Self::CALL => BodyKind::Call,
            _ => BodyKind::Unknown,
        }
    }

    /// Returns the properties of this type.
    pub const fn properties(self) -> BodyProperties {
        use BodyKind as Kind;
        let (sequenced, acknowledged, shown, modifies) = match self.kind() {
            Kind::Text
            | Kind::Reply
            | Kind::File
            | Kind::Timed
            | Kind::TimerChange
            | Kind::Call => (true, true, true, false),
            Kind::Reaction | Kind::Edit | Kind::Delete => (false, true, false, true),
            Kind::Receipt | Kind::Signal | Kind::Group => (false, false, false, false),
            // It precedes the chain, and its acceptance confirms it.
            Kind::ContactRequest => (false, false, true, false),
            Kind::ContactAccept
            | Kind::Card
            | Kind::ResendRequest
            | Kind::Cancellation
            | Kind::FileReport
            | Kind::Avatar
            | Kind::Device
            | Kind::TimerState => (false, true, false, false),
            // req: SEA-36, SEA-37
            Kind::Unknown => (true, !self.is_critical(), true, false),
        };
        BodyProperties { sequenced, acknowledged, shown, modifies }
    }
}
