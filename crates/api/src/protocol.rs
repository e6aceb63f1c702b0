//! Requests, responses and errors of the control socket.

mod calls;
mod chat_list;
mod conversations;
mod delays;
mod delivery;
mod devices;
mod diagnosis;
mod direct;
mod errors;
mod files;
mod group_offers;
mod groups;
mod invites;
mod lines;
mod markup;
mod media;
mod message_views;
mod messages;
mod off_grid;
mod people;
mod phones;
mod problems;
mod protection;
mod request_table;
mod requests;
mod responses;
mod routes;
mod safety;
mod settings;
mod views;
mod visibility;

pub use calls::{
    AudioFrame, CallAudio, CallButton, CallOutcome, CallResult, CallRoute, CallRow, CallState,
    CallView,
};
pub use chat_list::{ChatStanding, ChatSummary, Draft, Notification};
pub use conversations::{
    ActionSupport, ContentKind, ConversationLine, MessageChange, NOTE_TO_SELF,
    NOTE_TO_SELF_IDENTITY, Quote, ReactionLine, SHORT_ID_DIGITS, TimelineItem,
};
pub use delays::ChatDelay;
pub use delivery::DeliveryState;
pub use devices::{DeviceLine, DeviceOffer, DeviceRole, DevicesView};
pub use diagnosis::{
    BeaconLine, ClockLine, Diagnosis, DialLine, DialOutcome, LinkLine, NeighbourLine, Unreached,
};
pub use direct::{DirectConsent, DirectLink, DirectReason, DirectState, Nat};
pub use errors::{ErrorKind, RequestError};
pub use files::{
    FILE_PART_BYTES_MAX, FileKind, FileLimits, FileLine, FileMedia, FileRoute, FileState, FileWait,
    STAGED_BYTES_MAX, StorageLine,
};
pub use group_offers::{Confirmation, GroupOffer, PinLine};
pub use groups::{
    ALL_CHATS, GROUP_PREFIX, GroupAction, GroupLine, GroupLinkLine, GroupRole, JoinLine, JoinState,
    MemberLine, ReaderLine,
};
pub use invites::{CardAction, InviteReach, InviteView, LinkCard};
pub(crate) use lines::to_line;
pub use lines::{AnswerLine, RequestLine};
pub use markup::{EmojiChoice, EmojiCompletion, Span};
pub use media::{FileCategory, FileType, MediaSection};
pub use message_views::{
    Author, Delivery, DeliveryIcon, MessageAction, MessageOffer, MessageView, ReactionView,
};
pub use messages::{ChatLine, EvidenceLine, HISTORY_BYTES_MAX, MessageLine};
pub use off_grid::{
    BundleLine, BundlePool, ErrandLine, PackageLine, PoolLine, UplinkLine, UplinkState,
};
pub use people::{Face, LineTopic, LineView, MentionChoice, MentionCompletion, MentionRange};
pub use phones::{PhonesLine, PhonesState};
pub use problems::{ContactProblem, ProblemKind};
pub use protection::{ProtectionKind, ProtectionLine};
pub use request_table::RequestClass;
pub use requests::{Query, Request};
pub use responses::{
    Address, CarriedLine, ContactLine, ContactRelay, Dialled, Elsewhere, NearbyLine, OwnCard,
    Queued, RelayLine, RelayOperator, RelayState, RequestedLine, Response, SafetyNumber, Status,
};
pub use routes::{GroupRelay, NoRoute, NoRouteReason, Routes, TorConsent, TorInvite};
pub use safety::{
    HeldUp, MissingTor, NetworkLine, OnionServiceState, Safety, TorLine, TorState, Way, WayLine,
    WayTo, WhichTor,
};
pub use settings::{RelaySetting, SettingsLine};
pub use views::{
    ChatAction, ChatId, ChatStatus, ChatView, Notice, NoticeTopic, Offer, Severity, Text, Waiting,
    view_messages,
};
pub use visibility::Visible;

#[cfg(test)]
mod tests;
