use super::*;

const GOOD: EnvelopeFacts =
    EnvelopeFacts { newest: true, tried: false, forwarded: false, expires_soon: false };
const OLDER: EnvelopeFacts = EnvelopeFacts { newest: false, ..GOOD };

fn facts(sealed: Option<EnvelopeFacts>, cause: RetryCause) -> MessageFacts {
    MessageFacts { efforts: DeliveryEffort::Full, has_key: true, sealed, cause }
}

/// The table of actions in spec/rationale.md.
// req: GSP-39
#[test]
fn each_row_of_the_table_holds() {
    let every = [
        RetryCause::Change,
        RetryCause::NewStore,
        RetryCause::Resync,
        RetryCause::Refused,
        RetryCause::Unproved,
        RetryCause::Time,
    ];
    for cause in every {
        assert_eq!(next_action(facts(None, cause)), NextAction::Seal, "{cause:?}");
        assert_eq!(
            next_action(MessageFacts { has_key: false, ..facts(None, cause) }),
            NextAction::Wait,
            "{cause:?}"
        );
        let in_vain = EnvelopeFacts { tried: true, ..OLDER };
        assert_eq!(next_action(facts(Some(in_vain), cause)), NextAction::Seal, "{cause:?}");
        let without_key = MessageFacts { has_key: false, ..facts(Some(in_vain), cause) };
        assert_eq!(next_action(without_key), NextAction::Wait, "{cause:?}");
        let older = if cause == RetryCause::Change { NextAction::Wait } else { NextAction::Seal };
        assert_eq!(next_action(facts(Some(OLDER), cause)), older, "{cause:?}");
        let good = if cause == RetryCause::Time { NextAction::Resend } else { NextAction::Wait };
        assert_eq!(next_action(facts(Some(GOOD), cause)), good, "{cause:?}");
        let forwarded = facts(Some(EnvelopeFacts { forwarded: true, ..GOOD }), cause);
        let again = if cause == RetryCause::Resync { NextAction::Seal } else { good };
        assert_eq!(next_action(forwarded), again, "{cause:?}");
        for sealed in [GOOD, OLDER] {
            let ends = EnvelopeFacts { expires_soon: true, ..sealed };
            assert_eq!(next_action(facts(Some(ends), cause)), NextAction::Seal, "{cause:?}");
        }
    }
}

#[test]
fn nothing_is_sealed_or_sent_for_what_is_blocked_over_or_ended() {
    let decided = [
        (DeliveryEffort::Paused, NextAction::Wait),
        (DeliveryEffort::Expired, NextAction::GiveUp),
        (DeliveryEffort::Ended, NextAction::End),
    ];
    for (efforts, expected) in decided {
        for sealed in [None, Some(GOOD), Some(OLDER)] {
            for cause in [RetryCause::Change, RetryCause::Refused, RetryCause::Time] {
                assert_eq!(next_action(MessageFacts { efforts, ..facts(sealed, cause) }), expected);
            }
        }
    }
}
