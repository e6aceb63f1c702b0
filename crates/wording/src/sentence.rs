//! The phrases for the delivery of a message.

use core::fmt;

use tortalk_api::protocol::Text;

use crate::text;

/// The phrases for an outgoing message's delivery: first the status labels, then the steps of
/// "Where is my message?", then the pending steps.
///
/// This is the only such list. The CLI displays it in English and the desktop app in each of its
/// languages, where a test checks the English texts against these. In a phrase about a carrier the
/// first name is the carrier's. Every other name is the recipient's.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Sentence<'a> {
    /// No peer or relay has acknowledged it. One may have it, if its answer was lost.
    Waiting(&'a str),
    /// One contact is carrying it.
    With(&'a str),
    /// So are this many others.
    WithOthers(&'a str, usize),
    /// This many unnamed peers are carrying it.
    WithPeople(usize),
    /// A relay stores it.
    AtRelay,
    /// The recipient's device has it. Also a step.
    OnDevice(&'a str),
    /// The recipient has read it. Also a step.
    Read(&'a str),
    /// Delivery was abandoned after too long without a response.
    NoWord(&'a str),
    /// The user cancelled it.
    Stopped,

    /// The first step.
    Wrote,
    /// A contact took it for forwarding.
    Took(&'a str),
    /// An unnamed peer took it for forwarding.
    SomebodyTook,
    /// This many more peers took it.
    OthersTook(usize),
    /// The recipient's device stored it but has not yet confirmed opening it.
    Reached(&'a str),
    /// A relay signed a storage receipt.
    RelayHas,
    /// Another relay did too.
    AnotherRelayHas,
    /// A relay has no room for the recipient.
    NoRoom(&'a str),
    /// The user cancelled it.
    YouStopped,
    /// There was no response for too long.
    GaveUp(&'a str),

    /// Only this computer has it.
    NobodyYet,
    /// The recipient's known keys have expired.
    NeedsDevice(&'a str),
    /// The recipient has not accepted us yet.
    NeedsYes(&'a str),
    /// A carrier has it, and no receipt has arrived.
    NotMet(&'a str, &'a str),
    /// Several carriers have it, and no receipt has arrived.
    NoneMet(&'a str),
    /// The recipient's device took it and has not confirmed it.
    NotConfirmed(&'a str),
    /// It is still at the relay.
    NotPickedUp(&'a str),
    /// There is no read receipt.
    NotRead(&'a str),

    /// It was written to a drive. A label and a step.
    OnDrive,
    /// It is in this node's pool, from which strangers can take it. A label and a pending step.
    InPool,
}

impl fmt::Display for Sentence<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let safe = text::one_line;
        match *self {
            Self::Waiting(name) => write!(f, "Waiting for {}", safe(name)),
            Self::With(carrier) => write!(f, "With {}", safe(carrier)),
            Self::WithOthers(carrier, 1) => write!(f, "With {} and 1 other", safe(carrier)),
            Self::WithOthers(carrier, n) => write!(f, "With {} and {n} others", safe(carrier)),
            Self::WithPeople(1) => f.write_str("With someone who may pass it on"),
            Self::WithPeople(n) => write!(f, "With {n} people who may pass it on"),
            Self::AtRelay => f.write_str("At the relay"),
            Self::OnDevice(name) => write!(f, "On {}'s device", safe(name)),
            Self::Read(name) => write!(f, "{} has read it", safe(name)),
            Self::NoWord(name) => write!(f, "No word from {}", safe(name)),
            Self::Stopped => f.write_str("Stopped"),
            Self::OnDrive => f.write_str("Copied to a USB stick"),
            Self::InPool => f.write_str("Offered to people who carry for everyone"),

            Self::Wrote => f.write_str("You wrote it"),
            Self::Took(carrier) => write!(f, "Handed to {} for delivery", safe(carrier)),
            Self::SomebodyTook => f.write_str("Handed to someone nearby for delivery"),
            Self::OthersTook(n) => write!(f, "Handed to {n} others for delivery"),
            Self::Reached(name) => write!(f, "{}'s device took it", safe(name)),
            Self::RelayHas => f.write_str("Stored at the relay (signed confirmation)"),
            Self::AnotherRelayHas => f.write_str("Stored at another relay (signed confirmation)"),
            Self::NoRoom(name) => {
                write!(f, "The relay has no room for messages to {} now", safe(name))
            }
            Self::YouStopped => f.write_str("Sending was stopped"),
            Self::GaveUp(name) => write!(f, "No word from {} in 90 days", safe(name)),

            Self::NobodyYet => f.write_str("No one has confirmed taking it yet"),
            Self::NeedsDevice(name) => {
                write!(f, "Will be sent when {}'s device is reachable again", safe(name))
            }
            Self::NeedsYes(name) => {
                write!(f, "Will be sent when {} accepts your request", safe(name))
            }
            Self::NotMet(carrier, name) => {
                let (carrier, name) = (safe(carrier), safe(name));
                write!(f, "Waiting for {carrier} to pass it on to {name}, if they are contacts")
            }
            Self::NoneMet(name) => {
                let name = safe(name);
                write!(f, "Waiting for one of them to pass it on to {name}, if they are contacts")
            }
            Self::NotConfirmed(name) => {
                write!(f, "{}'s device has not confirmed it yet", safe(name))
            }
            Self::NotPickedUp(name) => {
                write!(f, "Waiting for {} to pick it up and confirm it", safe(name))
            }
            Self::NotRead(name) => write!(f, "No read receipt from {} yet", safe(name)),
        }
    }
}

impl Sentence<'_> {
    /// Returns the phrase in the form that a front end translates.
    pub fn text(self) -> Text {
        let of = |id, name: &str| Text::new(id).with("name", name);
        let many = |id, count: usize| Text::new(id).with("count", count);
        match self {
            Self::Waiting(name) => of("view-delivery-waiting", name),
            Self::With(name) => of("view-delivery-with", name),
            Self::WithOthers(name, count) => {
                of("view-delivery-with-others", name).with("count", count)
            }
            Self::WithPeople(count) => many("view-delivery-with-people", count),
            Self::AtRelay => Text::new("view-delivery-at-relay"),
            Self::OnDevice(name) => of("view-delivery-on-device", name),
            Self::Read(name) => of("view-delivery-read", name),
            Self::NoWord(name) => of("view-delivery-no-word", name),
            Self::Stopped => Text::new("view-delivery-stopped"),
            Self::OnDrive => Text::new("view-delivery-on-drive"),
            Self::InPool => Text::new("view-delivery-in-pool"),

            Self::Wrote => Text::new("view-step-wrote"),
            Self::Took(name) => of("view-step-took", name),
            Self::SomebodyTook => Text::new("view-step-somebody"),
            Self::OthersTook(count) => many("view-step-others", count),
            Self::Reached(name) => of("view-delivery-reached", name),
            Self::RelayHas => Text::new("view-step-relay"),
            Self::AnotherRelayHas => Text::new("view-step-relay-too"),
            Self::NoRoom(name) => of("view-step-no-room", name),
            Self::YouStopped => Text::new("view-step-stopped"),
            Self::GaveUp(name) => of("view-step-gave-up", name),

            Self::NobodyYet => Text::new("view-next-nobody"),
            Self::NeedsDevice(name) => of("view-next-key", name),
            Self::NeedsYes(name) => of("view-next-accept", name),
            Self::NotMet(carrier, name) => of("view-next-met", name).with("carrier", carrier),
            Self::NoneMet(name) => of("view-next-met-nobody", name),
            Self::NotConfirmed(name) => of("view-next-confirm", name),
            Self::NotPickedUp(name) => of("view-next-relay", name),
            Self::NotRead(name) => of("view-next-read", name),
        }
    }
}
