use std::collections::BTreeSet;

use proptest::prelude::*;

use super::*;
use crate::store::sqlite::SCHEMA;

/// One transaction.
#[derive(Debug, Clone)]
struct Step {
    /// Which of two connections runs it.
    writer: usize,
    changes: Vec<(Entry, bool)>,
    merged: usize,
    commits: bool,
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let changes = prop::collection::vec((prop::array::uniform4(-1..1_i64), any::<bool>()), 0..8);
    let step = (prop::bool::weighted(0.1), changes, 0..6_usize, prop::bool::weighted(0.8));
    let step = step.prop_map(|(is_other, changes, merged, commits)| Step {
        writer: is_other.into(),
        changes,
        merged,
        commits,
    });
    prop::collection::vec(step, 1..30)
}

fn connect(folder: &tempfile::TempDir) -> Connection {
    let connection = tortalk_sqlite::open(&folder.path().join("db"), &SCHEMA).unwrap();
    connection.pragma_update(None, "synchronous", "OFF").unwrap();
    connection
}

/// Lists the entries whose purge hash and tag are -1 or 0, with repetitions.
fn listed(index: &IdIndex, connection: &Connection) -> Vec<Entry> {
    let mut found = Vec::new();
    for (purge, tag) in [(-1, -1), (-1, 0), (0, -1), (0, 0)] {
        let visit = |mailbox, seq| {
            found.push([purge, tag, mailbox, seq]);
            Ok(ControlFlow::Continue(()))
        };
        assert!(index.search(connection, purge, tag..=tag, visit).unwrap().is_continue());
    }
    found.sort_unstable();
    found
}

fn rows(connection: &Connection, table: &str) -> i64 {
    connection.query_row(&format!("SELECT count(*) FROM {table}"), [], |row| row.get(0)).unwrap()
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 48,
        rng_seed: prop::test_runner::RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn it_is_a_set_despite_partial_merges_rollbacks_and_a_second_writer(steps in steps()) {
        let folder = tempfile::tempdir().unwrap();
        let mut writers = [0, 1].map(|_| (connect(&folder), IdIndex::default()));
        let mut committed = BTreeSet::new();
        for Step { writer, changes, merged, commits } in steps {
            let (connection, index) = &mut writers[writer];
            let transaction = connection.transaction().unwrap();
            index.refresh(&transaction).unwrap();
            let mut expected = committed.clone();
            for (entry, is_present) in changes {
                index.record(entry, is_present);
                if is_present { expected.insert(entry) } else { expected.remove(&entry) };
            }
            index.flush(&transaction).unwrap();
            index.merge(&transaction, merged).unwrap();
            prop_assert_eq!(listed(index, &transaction), Vec::from_iter(expected.clone()));
            if commits {
                transaction.commit().unwrap();
                index.confirm();
                committed = expected;
            }
        }
        let (connection, index) = &mut writers[0];
        index.refresh(connection).unwrap();
        index.maintain(connection).unwrap();
        prop_assert_eq!(rows(connection, "known_log"), 0);
        prop_assert_eq!(listed(&IdIndex::default(), connection), Vec::from_iter(committed));
    }
}

#[test]
fn commits_alone_bound_the_memory() {
    let folder = tempfile::tempdir().unwrap();
    let (mut connection, mut index) = (connect(&folder), IdIndex::default());
    let transaction = connection.transaction().unwrap();
    (0..BUFFERED_MAX as i64 + 7).for_each(|seq| index.insert([0, 0, 0, seq]));
    index.flush(&transaction).unwrap();
    assert_eq!(index.merging.len() + index.recent.len(), BUFFERED_MAX);
    assert_eq!(rows(&transaction, "known"), 7);
}
