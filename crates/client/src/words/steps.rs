//! "Where is my message?": what has happened to it, and what comes next. Nothing is said
//! that nobody has confirmed.

use tortalk_node::control::protocol::{DeliveryState, EvidenceLine, MessageLine};

use super::Sentence;

/// Carriers that have a step of their own; of the others only the number is said.
const CARRIERS_SHOWN: usize = 3;

/// One thing that has happened to a message, or the one that comes next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step<'a> {
    /// What.
    pub said: Sentence<'a>,
    /// When, in Unix milliseconds; what has no time has not happened yet.
    pub at: Option<u64>,
}

/// What has happened to a message with its evidence, oldest first, and what comes next.
/// `name` is what the recipient is called in a sentence, `accepted` whether they have
/// accepted us.
pub fn steps<'a>(message: &'a MessageLine, name: &'a str, accepted: bool) -> Vec<Step<'a>> {
    let carriers = carriers(&message.evidence);
    let mut steps = vec![Step { said: Sentence::Wrote, at: Some(message.sent_at) }];
    let mut relays = 0;
    for line in &message.evidence {
        let said = match line.kind.as_str() {
            "handed" => match took(line, &carriers, message, name) {
                Some(said) => said,
                None => continue,
            },
            "at_relay" => {
                relays += 1;
                if relays == 1 { Sentence::RelayHas } else { Sentence::AnotherRelayHas }
            }
            "no_room" => Sentence::NoRoom(name),
            "delivered" => Sentence::OnDevice(name),
            "read" => Sentence::Read(name),
            "cancelled" => Sentence::YouStopped,
            "gave_up" => Sentence::GaveUp(name),
            // Something that this version has no word for.
            _ => continue,
        };
        steps.push(Step { said, at: Some(line.at) });
    }
    let next = match message.delivery_state() {
        Some(DeliveryState::Queued) => Some(Sentence::NobodyYet),
        Some(DeliveryState::WaitingForKey) if accepted => Some(Sentence::NeedsDevice(name)),
        Some(DeliveryState::WaitingForKey) => Some(Sentence::NeedsYes(name)),
        Some(DeliveryState::Handed) => Some(next_of_carriers(message, &carriers, name)),
        Some(DeliveryState::AtRelay) => Some(Sentence::NotPickedUp(name)),
        Some(DeliveryState::Delivered) => Some(Sentence::NotRead(name)),
        _ => None,
    };
    steps.extend(next.map(|said| Step { said, at: None }));
    steps
}

/// Who took it along, each once, in the order in which they did.
pub(super) fn carriers(evidence: &[EvidenceLine]) -> Vec<&EvidenceLine> {
    let mut carriers: Vec<&EvidenceLine> = Vec::new();
    for line in evidence.iter().filter(|line| line.kind == "handed") {
        if carriers.iter().all(|other| other.peer != line.peer) {
            carriers.push(line);
        }
    }
    carriers
}

/// `None` for somebody who was told of before, or is one of a number.
fn took<'a>(
    line: &'a EvidenceLine,
    carriers: &[&EvidenceLine],
    message: &MessageLine,
    name: &'a str,
) -> Option<Sentence<'a>> {
    let place = carriers.iter().position(|carrier| std::ptr::eq(*carrier, line))?;
    let rest = carriers.len().saturating_sub(CARRIERS_SHOWN);
    match (place, &line.name) {
        _ if line.peer.as_ref() == Some(&message.identity) => Some(Sentence::Reached(name)),
        (CARRIERS_SHOWN, _) if rest > 1 => Some(Sentence::OthersTook(rest)),
        (place, _) if place > CARRIERS_SHOWN => None,
        (_, Some(carrier)) => Some(Sentence::Took(carrier)),
        (_, None) => Some(Sentence::SomebodyTook),
    }
}

fn next_of_carriers<'a>(
    message: &MessageLine,
    carriers: &[&'a EvidenceLine],
    name: &'a str,
) -> Sentence<'a> {
    if carriers.iter().any(|carrier| carrier.peer.as_ref() == Some(&message.identity)) {
        return Sentence::NotConfirmed(name);
    }
    match carriers {
        [EvidenceLine { name: Some(carrier), .. }] => Sentence::NotMet(carrier, name),
        _ => Sentence::NoneMet(name),
    }
}
