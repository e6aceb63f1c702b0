//! Localised delivery status of outgoing messages, for the bubble and for the steps of the delivery
//! details. [`tortalk_client::words`] chooses the sentences, for the CLI too.

use tortalk_client::strings::{self, Sentence};
use tortalk_node::control::protocol::{DeliveryIcon, MessageLine, TimelineItem};

use crate::design::icons::DeliveryIcon as Sign;
use crate::i18n::Translator;

/// A past or upcoming delivery step.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Step {
    /// Its icon.
    pub(super) sign: Sign,
    /// Its description.
    pub(super) words: String,
    /// Its time; `None` if it has not happened yet.
    pub(super) at: Option<u64>,
}

/// Returns the icon of a message that shows its delivery.
pub(in crate::window) fn message_icon(item: &TimelineItem) -> Option<Sign> {
    Some(match item.view().delivery.as_ref()?.icon {
        DeliveryIcon::Sent => Sign::Sent,
        DeliveryIcon::Carried => Sign::WithCarrier,
        DeliveryIcon::AtRelay => Sign::AtRelay,
        DeliveryIcon::Delivered => Sign::Delivered,
        DeliveryIcon::Read => Sign::Read,
        DeliveryIcon::Failed => Sign::Failed,
        _ => Sign::Waiting,
    })
}

/// Returns a message's delivery steps, oldest first, followed by the next one. `accepted` is true
/// if the recipient has accepted us.
pub(super) fn steps(
    words: &Translator,
    message: &MessageLine,
    name: &str,
    accepted: bool,
) -> Vec<Step> {
    let steps = strings::steps(message, name, accepted).into_iter();
    steps
        .map(|strings::Step { said, at }| Step {
            sign: step_icon(said),
            words: translate(words, said),
            at,
        })
        .collect()
}

/// Returns the icon of a step. An upcoming step is drawn hollow regardless.
const fn step_icon(step: Sentence<'_>) -> Sign {
    match step {
        Sentence::Took(_) | Sentence::SomebodyTook | Sentence::OthersTook(_) => Sign::WithCarrier,
        Sentence::OnDrive => Sign::WithCarrier,
        Sentence::Reached(_) => Sign::Sent,
        Sentence::RelayHas | Sentence::AnotherRelayHas => Sign::AtRelay,
        Sentence::OnDevice(_) => Sign::Delivered,
        Sentence::Read(_) => Sign::Read,
        Sentence::YouStopped | Sentence::GaveUp(_) => Sign::Failed,
        _ => Sign::Waiting,
    }
}

/// Translates a sentence into the UI language.
fn translate(words: &Translator, sentence: Sentence<'_>) -> String {
    words.text(&sentence.text())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    /// Every sentence, in singular and plural where it has both.
    const ALL: [Sentence<'static>; 33] = [
        Sentence::Waiting("Bob"),
        Sentence::With("Carol"),
        Sentence::WithOthers("Carol", 1),
        Sentence::WithOthers("Carol", 2),
        Sentence::WithPeople(1),
        Sentence::WithPeople(2),
        Sentence::AtRelay,
        Sentence::OnDevice("Bob"),
        Sentence::Read("Bob"),
        Sentence::NoWord("Bob"),
        Sentence::Stopped,
        Sentence::OnDrive,
        Sentence::InPool,
        Sentence::Wrote,
        Sentence::Took("Carol"),
        Sentence::SomebodyTook,
        Sentence::OthersTook(2),
        Sentence::Reached("Bob"),
        Sentence::RelayHas,
        Sentence::AnotherRelayHas,
        Sentence::NoRoom("Bob"),
        Sentence::YouStopped,
        Sentence::GaveUp("Bob"),
        Sentence::NobodyYet,
        Sentence::NeedsDevice("Bob"),
        Sentence::NeedsYes("Bob"),
        Sentence::NotMet("Carol", "Bob"),
        Sentence::NoneMet("Bob"),
        Sentence::NotConfirmed("Bob"),
        Sentence::NotPickedUp("Bob"),
        Sentence::NotRead("Bob"),
        Sentence::WithOthers("Carol", 21),
        Sentence::WithPeople(21),
    ];

    #[test]
    fn desktop_and_cli_use_the_same_wording() {
        let english = Translator::for_language("en");
        for sentence in ALL {
            // Names are wrapped in bidi isolation marks.
            let said = translate(&english, sentence).replace(['\u{2068}', '\u{2069}'], "");
            assert_eq!(said, sentence.to_string());
        }
    }

    #[test]
    fn waiting_and_carried_counts_match_the_cli_wording() {
        let english = Translator::for_language("en");
        for count in [0_u64, 1, 2] {
            let said = |id| english.format(id, &[("count", count.into())]);
            let said = |id| said(id).replace(['\u{2068}', '\u{2069}'], "");
            assert_eq!(said("settings-network-carried"), strings::carried(count));
            if count > 0 {
                assert_eq!(said("settings-network-waiting"), strings::waiting(count));
            }
        }
    }

    #[test]
    fn only_a_carrier_gets_the_carrier_icon() {
        let mut message = super::super::tests::message_line("out", "Hello", 0);
        message.state = Some("handed".to_owned());
        assert_eq!(message_icon(&message.clone().into()).unwrap(), Sign::WithCarrier);
        message.request = true;
        assert_eq!(message_icon(&message.clone().into()).unwrap(), Sign::WithCarrier);
        let taken = serde_json::json!({"kind": "handed", "at": 1, "peer": message.identity});
        message.evidence.push(serde_json::from_value(taken).unwrap());
        assert_eq!(message_icon(&message.clone().into()).unwrap(), Sign::Sent);
    }

    /// Guards against a sentence missing from the list above.
    #[test]
    fn every_sentence_is_compared() {
        let kinds = ALL.map(|sentence| format!("{sentence:?}"));
        let kinds = kinds.iter().filter_map(|kind| kind.split('(').next());
        let compared = kinds.collect::<BTreeSet<_>>().len();
        let source = include_str!("../../../../wording/src/sentence.rs");
        let said = source.split("fn text(").nth(1).and_then(|rest| rest.split("\n}").next());
        let arms = said.unwrap_or_default().matches("        Self::").count();
        assert_eq!(compared, arms);
    }
}
