//! Property test for convergence. After any sequence of events between two users and a carrier,
//! every text eventually arrives exactly once, and both users know it.

use core::time::Duration;

use proptest::prelude::*;
use proptest::test_runner::Config;
use tortalk_mesh::{Command, DeliveryState, Event, Read};
use tortalk_model::MessageId;

use crate::world::World;

const DAY_MS: i64 = 24 * 3_600_000;

/// The next event in a scenario.
#[derive(Debug, Clone)]
enum Step {
    Send {
        from: usize,
        texts: usize,
    },
    Connect {
        from: usize,
    },
    /// One of the two users links with the carrier.
    Meet {
        who: usize,
    },
    /// All links close except those to the carrier.
    Part,
    BothDial,
    Cut(usize),
    Silence(usize),
    /// Texts are sent into dead links before a new link exists.
    SendIntoDeadLink {
        from: usize,
        texts: usize,
    },
    Restart(usize),
    DiskFails(usize),
    ChangeKey(usize),
    Block {
        who: usize,
        blocked: bool,
    },
    MarkRead(usize),
    SetClock {
        who: usize,
        offset_ms: i64,
    },
    Rounds(usize),
    Run,
    Wait(u64),
}

fn step() -> impl Strategy<Value = Step> {
    let person = || 0..2usize;
    let anybody = || 0..3usize;
    let offset_ms = prop_oneof![
        Just(0),
        -1_200_000..1_200_000i64,
        Just(3 * DAY_MS),
        Just(-3 * DAY_MS),
        Just(20 * DAY_MS),
        Just(-40 * DAY_MS),
    ];
    prop_oneof![
        6 => (person(), 1..4usize).prop_map(|(from, texts)| Step::Send { from, texts }),
        1 => person().prop_map(|from| Step::Send { from, texts: 300 }),
        5 => person().prop_map(|from| Step::Connect { from }),
        5 => person().prop_map(|who| Step::Meet { who }),
        3 => Just(Step::Part),
        2 => Just(Step::BothDial),
        3 => any::<usize>().prop_map(Step::Cut),
        1 => any::<usize>().prop_map(Step::Silence),
        3 => (person(), 1..4usize).prop_map(|(from, texts)| Step::SendIntoDeadLink { from, texts }),
        2 => anybody().prop_map(Step::Restart),
        2 => anybody().prop_map(Step::DiskFails),
        2 => person().prop_map(Step::ChangeKey),
        2 => (person(), any::<bool>()).prop_map(|(who, blocked)| Step::Block { who, blocked }),
        2 => person().prop_map(Step::MarkRead),
        1 => (anybody(), offset_ms).prop_map(|(who, offset_ms)| Step::SetClock { who, offset_ms }),
        8 => (1..9usize).prop_map(Step::Rounds),
        4 => Just(Step::Run),
        4 => prop_oneof![1..10u64, 1..7200u64].prop_map(Step::Wait),
    ]
}

/// Runs 16 cases unless `PROPTEST_CASES` is set.
fn config() -> Config {
    let asked = Config::default();
    let cases = if asked.cases == 256 { 16 } else { asked.cases };
    Config { cases, failure_persistence: None, max_shrink_iters: 200, ..asked }
}

proptest! {
    #![proptest_config(config())]

    // req: GSP-02, GSP-19, GSP-20, GSP-21, GSP-27, GSP-28, DLV-11
    // req: CAR-03, CAR-06, CAR-10, CAR-13
    #[test]
    fn in_the_end_everything_has_arrived_once(
        steps in prop::collection::vec(step(), 1..60),
        clocks_are_set in any::<bool>(),
        last in 0..2usize,
    ) {
        let is_set = |step: &Step| matches!(step, Step::SetClock { .. });
        run_scenario(steps.iter().filter(|step| clocks_are_set || !is_set(step)), last)?;
    }
}

/// An envelope resealed for a carrier whose clock is 20 days ahead expires by that clock.
#[test]
fn carrier_expires_envelopes_taken_while_its_clock_was_ahead() {
    let steps = [
        Step::Part,
        Step::SetClock { who: CARRIER, offset_ms: 20 * DAY_MS },
        Step::Send { from: 0, texts: 1 },
        Step::SendIntoDeadLink { from: 1, texts: 2 },
        Step::Meet { who: 1 },
        Step::Rounds(8),
        Step::Wait(6),
        Step::ChangeKey(0),
    ];
    run_scenario(steps.iter(), 0).expect("it ends as every story");
}

fn run_scenario<'a>(
    steps: impl Iterator<Item = &'a Step>,
    last: usize,
) -> Result<(), TestCaseError> {
    let mut story = Scenario::new();
    steps.for_each(|step| story.apply(step));
    story.clear_failures();
    story.check_links()?;
    story.lose_the_link_of(last);
    story.check_links()?;
    story.heal();
    story.check()?;
    story.check_carrier()
}

/// The third user, who only carries.
const CARRIER: usize = 2;

struct Scenario {
    world: World,
    /// Texts and their message ids, per sender.
    sent: [Vec<(String, MessageId)>; 2],
    blocked: [bool; 2],
    /// True if a clock was changed, so a link may have an outdated reading.
    clocks_set: bool,
    /// The largest amount by which any clock was ahead.
    ahead_ms: i64,
}

impl Scenario {
    fn new() -> Self {
        let mut world = World::new(&["alice", "bob", "carol"]);
        world.pace = Duration::from_secs(600);
        world.people[1].set_read_receipts(true);
        world.restart(1);
        world.befriend(0, 1);
        world.befriend(0, CARRIER);
        world.befriend(1, CARRIER);
        world.connect(0, 1);
        world.run();
        let sent = [Vec::new(), Vec::new()];
        Self { world, sent, blocked: [false; 2], clocks_set: false, ahead_ms: 0 }
    }

    fn apply(&mut self, step: &Step) {
        match *step {
            Step::Send { from, texts } => self.send(from, texts),
            Step::Connect { from } => {
                self.world.connect(from, 1 - from);
            }
            Step::Meet { who } => {
                self.world.connect(who, CARRIER);
            }
            Step::Part => {
                for id in self.world.connections_between(0, 1) {
                    self.world.cut(id);
                }
            }
            Step::BothDial => {
                self.world.connect(0, 1);
                self.world.connect(1, 0);
            }
            Step::Cut(n) => {
                if let Some(id) = self.cable(n) {
                    self.world.cut(id);
                }
            }
            Step::Silence(n) => {
                if let Some(id) = self.cable(n) {
                    self.world.silence(id);
                }
            }
            Step::SendIntoDeadLink { from, texts } => {
                for id in self.world.connections_between(0, 1) {
                    self.world.silence(id);
                }
                self.send(from, texts);
            }
            Step::ChangeKey(who) => self.world.change_key(who),
            Step::Restart(who) => self.world.restart(who),
            Step::DiskFails(who) => self.world.people[who].fails_next = true,
            Step::Block { who, blocked } => self.block(who, blocked),
            Step::MarkRead(who) => self.mark_read(who),
            Step::SetClock { who, offset_ms } => {
                self.world.people[who].clock_offset_ms = offset_ms;
                self.clocks_set = true;
                self.ahead_ms = self.ahead_ms.max(offset_ms);
            }
            Step::Rounds(rounds) => self.world.run_rounds(rounds),
            Step::Run => self.world.run(),
            Step::Wait(seconds) => self.world.advance(Duration::from_secs(seconds)),
        }
    }

    fn cable(&self, n: usize) -> Option<u64> {
        let ids = self.world.connection_ids();
        ids.get(n.checked_rem(ids.len())?).copied()
    }

    fn send(&mut self, from: usize, texts: usize) {
        if self.blocked[from] || self.world.people[from].fails_next {
            return;
        }
        let first = self.sent[from].len();
        let texts: Vec<_> = (first..first + texts).map(|i| format!("{from} says {i}")).collect();
        let ids = self.world.send_all(from, 1 - from, &texts);
        self.sent[from].extend(texts.into_iter().zip(ids));
    }

    fn block(&mut self, who: usize, blocked: bool) {
        if self.world.people[who].fails_next {
            return;
        }
        let identity = self.world.identity(1 - who);
        self.world.command(who, Command::SetBlocked { identity, blocked }).expect("a contact");
        self.blocked[who] = blocked;
    }

    fn mark_read(&mut self, who: usize) {
        let newest = self.world.people[who].events.iter().rev().find_map(|event| match event {
            Event::Received(message) => Some(message.message_id),
            _ => None,
        });
        if let Some(message_id) = newest.filter(|_| !self.world.people[who].fails_next) {
            self.world.command(who, Command::MarkRead { message_id }).expect("it was received");
        }
    }

    /// Removes all injected failures.
    fn clear_failures(&mut self) {
        for person in &mut self.world.people {
            person.fails_next = false;
            person.clock_offset_ms = 0;
        }
        for who in 0..2 {
            self.block(who, false);
        }
        self.world.run();
        // Let dead links time out and duplicates close.
        self.world.advance(Duration::from_secs(46));
        self.world.advance(Duration::from_secs(6));
    }

    /// Sends texts into a dead link and brings up another before the failure is detected.
    fn lose_the_link_of(&mut self, from: usize) {
        self.world.connect(from, 1 - from);
        self.world.run();
        self.world.advance(Duration::from_secs(6));
        self.apply(&Step::SendIntoDeadLink { from, texts: 2 });
        self.world.run();
        self.world.connect(1 - from, from);
        self.world.run();
        self.world.advance(Duration::from_secs(46));
    }

    /// Checks that nothing is pending while a link is up.
    fn check_links(&self) -> Result<(), TestCaseError> {
        let links = self.world.connections_between(0, 1).len();
        if self.clocks_set || links == 0 {
            return Ok(());
        }
        prop_assert_eq!(links, 1, "one link of several stays");
        self.check_texts()
    }

    /// Gives each pair a new link and runs timed retries for a day and a half.
    fn heal(&mut self) {
        self.world.connect(0, 1);
        self.world.connect(0, CARRIER);
        self.world.connect(1, CARRIER);
        self.world.run();
        for _ in 0..36 {
            if self.check().is_ok() {
                return;
            }
            self.world.advance(Duration::from_secs(3600));
        }
    }

    fn check_texts(&self) -> Result<(), TestCaseError> {
        for from in 0..2 {
            let mut received = self.world.people[1 - from].received();
            let mut expected: Vec<String> =
                self.sent[from].iter().map(|(text, _)| text.clone()).collect();
            received.sort_unstable();
            expected.sort_unstable();
            prop_assert_eq!(received, expected, "from {}", from);
        }
        Ok(())
    }

    fn check(&self) -> Result<(), TestCaseError> {
        self.check_texts()?;
        for from in 0..2 {
            let store = &self.world.people[from].store;
            for (text, id) in &self.sent[from] {
                let state = self.world.state(from, id);
                let arrived = matches!(state, DeliveryState::Delivered | DeliveryState::Read);
                prop_assert!(arrived, "{} is {:?}", text, state);
                let message = store.outgoing(id).expect("readable").expect("ours");
                let envelope = message.envelope_id.expect("it was sealed");
                prop_assert!(store.envelope(&envelope).expect("readable").is_none(), "{}", text);
            }
            let pending = store.pending_for(&self.world.identity(1 - from), None, 9);
            prop_assert!(pending.expect("readable").is_empty(), "held for {}", 1 - from);
        }
        Ok(())
    }

    /// Checks that carried envelopes are deleted by their expiry at the latest. Those resealed for
    /// a carrier whose clock was ahead (CAR-18) expire correspondingly later.
    fn check_carrier(&mut self) -> Result<(), TestCaseError> {
        for _ in 0..(17 * DAY_MS + self.ahead_ms) / (DAY_MS / 4) {
            self.world.pace = Duration::from_secs(6 * 3600);
            self.world.advance(Duration::from_secs(6 * 3600));
        }
        for (who, person) in self.world.people.iter().enumerate() {
            let carried = person.store.carried();
            prop_assert_eq!(carried, Ok(vec![]), "{} carries", who);
        }
        Ok(())
    }
}
