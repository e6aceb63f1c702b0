//! Property test: the store and the oracle agree on random sequences of writes.

use std::marker::PhantomData;

use proptest::prelude::*;
use proptest::test_runner::Config;
use proptest_state_machine::{ReferenceStateMachine, StateMachineTest, prop_state_machine};
use tortalk_records::Write;
use tortalk_store::Store;
use tortalk_store::vault::ProfileKey;

use crate::oracle::Oracle;
use crate::world::{World, entropy, key};
use crate::writes::{envelope_step, step};

pub(crate) const PEOPLE: u8 = 3;
pub(crate) const MESSAGES: u8 = 6;
pub(crate) const ENVELOPES: u8 = 6;
pub(crate) const HOURS: u64 = 8;
/// Lower-case words that differ in their first three letters.
pub(crate) const WORDS: [&str; 4] = ["harbour", "lantern", "über", "river"];

/// The next operation on the store.
#[derive(Debug, Clone)]
pub(crate) enum Step {
    Write(Box<Write>),
    Commit,
    Rollback,
    Reopen,
    /// Commits, and copies the database to another key and back.
    ChangeKey,
}

/// The expected state inside the open transaction, and after a rollback.
#[derive(Debug, Clone, Default)]
pub(crate) struct Expected {
    now: Oracle,
    committed: Oracle,
}

/// A source of steps.
pub(crate) trait StepSource: 'static {
    fn step() -> BoxedStrategy<Step>;
}

/// Writes of all kinds.
pub(crate) struct AllWrites;

impl StepSource for AllWrites {
    fn step() -> BoxedStrategy<Step> {
        step().boxed()
    }
}

/// Writes over few envelopes and users, so that each sees every operation.
pub(crate) struct EnvelopeWrites;

impl StepSource for EnvelopeWrites {
    fn step() -> BoxedStrategy<Step> {
        envelope_step().boxed()
    }
}

/// State machine test that runs the oracle next to a file-backed store with an open transaction.
pub(crate) struct OracleTest<D>(PhantomData<D>);

impl<D: StepSource> ReferenceStateMachine for OracleTest<D> {
    type State = Expected;
    type Transition = Step;

    fn init_state() -> BoxedStrategy<Expected> {
        Just(Expected::default()).boxed()
    }

    fn transitions(_: &Expected) -> BoxedStrategy<Step> {
        D::step()
    }

    fn apply(mut expected: Expected, step: &Step) -> Expected {
        match step {
            Step::Write(write) => expected.now.apply(write),
            Step::Commit | Step::ChangeKey => expected.committed = expected.now.clone(),
            // Uncommitted writes are lost when the process ends.
            Step::Rollback | Step::Reopen => expected.now = expected.committed.clone(),
        }
        expected
    }
}

impl<D: StepSource> StateMachineTest for OracleTest<D> {
    type SystemUnderTest = World;
    type Reference = Self;

    fn init_test(_: &Expected) -> World {
        let mut world = World::new();
        world.store.begin().expect("a transaction");
        world
    }

    fn apply(mut world: World, expected: &Expected, step: Step) -> World {
        let reads_texts = expected.now.messages().is_multiple_of(2);
        match step {
            Step::Write(write) => {
                world.store.apply(std::slice::from_ref(&*write)).expect("a write");
                return world;
            }
            Step::Commit => world.store.commit().expect("a commit"),
            Step::Rollback => world.store.rollback().expect("a rollback"),
            Step::ChangeKey => {
                world.store.commit().expect("a commit");
                let (path, copy) = (world.path(), world.dir.path().join("copy.sqlite"));
                let other = ProfileKey::from_bytes([1; 32]);
                world.store.copy_with_key(&copy, other.clone(), &mut |_, _| {}).expect("a copy");
                world.store = Store::open(&copy, other, entropy()).expect("the new key opens it");
                expected.now.check(&world.store);
                std::fs::remove_file(&path).expect("the old database");
                world.store.copy_with_key(&path, key(), &mut |_, _| {}).expect("a copy");
                world = world.reopen();
                std::fs::remove_file(&copy).expect("the first copy");
            }
            Step::Reopen => {
                world = world.reopen();
                // Search must work both before and after indexing.
                while reads_texts && world.store.has_work() {
                    world.store.work().expect("readable texts");
                }
            }
        }
        world.store.begin().expect("a transaction");
        world
    }

    fn check_invariants(world: &World, expected: &Expected) {
        expected.now.check(&world.store);
    }

    fn teardown(mut world: World, expected: Expected) {
        world.store.commit().expect("a commit");
        expected.now.check(&world.store);
        expected.now.check(&world.reopen().store);
    }
}

prop_state_machine! {
    #![proptest_config(Config { cases: 32, failure_persistence: None, ..Config::default() })]

    #[test]
    fn every_answer_is_the_oracles(sequential 1..60 => OracleTest<AllWrites>);

    #[test]
    fn envelopes_in_every_order(sequential 1..60 => OracleTest<EnvelopeWrites>);
}
