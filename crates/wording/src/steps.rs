//! "Where is my message?": a message's delivery history and next step. Only confirmed facts are
//! reported.

use tortalk_api::protocol::{DeliveryState, EvidenceLine, MessageLine};

use super::Sentence;

/// Maximum carriers listed individually. The rest are only counted.
const CARRIERS_SHOWN: usize = 3;

/// One past or pending step of a message's delivery.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Step<'a> {
    /// The step's description.
    pub said: Sentence<'a>,
    /// The time in Unix milliseconds, or `None` for a pending step.
    pub at: Option<u64>,
}

/// Returns a message's steps from its evidence, oldest first, followed by the pending step. `name`
/// is the recipient's display name, and `accepted` is true if they have accepted us.
pub fn steps<'a>(message: &'a MessageLine, name: &'a str, accepted: bool) -> Vec<Step<'a>> {
    let carriers = carriers(&message.evidence);
    let mut steps = vec![Step { said: Sentence::Wrote, at: Some(message.sent_at) }];
    let mut relays = 0;
    for line in &message.evidence {
        let said = match line.kind.as_str() {
            "handed" => match carrier_step(line, &carriers, message, name) {
                Some(said) => said,
                None => continue,
            },
            "at_relay" => {
                relays += 1;
                if relays == 1 { Sentence::RelayHas } else { Sentence::AnotherRelayHas }
            }
            "on_drive" => Sentence::OnDrive,
            "no_room" => Sentence::NoRoom(name),
            "delivered" => Sentence::OnDevice(name),
            "read" => Sentence::Read(name),
            "cancelled" => Sentence::YouStopped,
            "gave_up" => Sentence::GaveUp(name),
            // A kind unknown to this version.
            _ => continue,
        };
        steps.push(Step { said, at: Some(line.at) });
    }
    let has_reached = |step: &Step<'_>| matches!(step.said, Sentence::Reached(_));
    let is_pooled = message.evidence.iter().any(|line| line.kind == "in_pool");
    let next = match message.delivery_state() {
        Some(DeliveryState::Queued) if is_pooled => Some(Sentence::InPool),
        Some(DeliveryState::Queued) => Some(Sentence::NobodyYet),
        Some(DeliveryState::WaitingForKey) if accepted || message.request => {
            Some(Sentence::NeedsDevice(name))
        }
        Some(DeliveryState::WaitingForKey) => Some(Sentence::NeedsYes(name)),
        Some(DeliveryState::Handed) => Some(next_of_carriers(message, &carriers, name)),
        // A request gets no receipt until it is accepted, so it may have been picked up.
        Some(DeliveryState::AtRelay) if message.request || steps.iter().any(has_reached) => {
            Some(Sentence::NotConfirmed(name))
        }
        Some(DeliveryState::AtRelay) => Some(Sentence::NotPickedUp(name)),
        Some(DeliveryState::Delivered) => Some(Sentence::NotRead(name)),
        _ => None,
    };
    steps.extend(next.map(|said| Step { said, at: None }));
    steps
}

/// Returns the distinct carriers in the order in which they took the message.
pub fn carriers(evidence: &[EvidenceLine]) -> Vec<&EvidenceLine> {
    let mut carriers: Vec<&EvidenceLine> = Vec::new();
    for line in evidence.iter().filter(|line| line.kind == "handed") {
        if carriers.iter().all(|other| other.peer != line.peer) {
            carriers.push(line);
        }
    }
    carriers
}

/// Returns a carrier's step, or `None` if it was already listed or is only counted.
fn carrier_step<'a>(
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
