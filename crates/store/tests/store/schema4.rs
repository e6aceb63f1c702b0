//! Turns a database into one that a released version could have written, using only the public
//! vault and the documented layouts.

use std::path::Path;

use rusqlite::Connection;
use tortalk_model::entropy;

use crate::world::{entropy as random, key};

const RELEASED: [&str; 4] = [
    include_str!("../../migrations/0001_first.sql"),
    include_str!("../../migrations/0002_order.sql"),
    include_str!("../../migrations/0003_size.sql"),
    include_str!("../../migrations/0004_recovery.sql"),
];
/// The tables that migration 5 does not touch.
const UNCHANGED: &str =
    "meta person contact request incoming unread proof envelope handed unopened";

/// Encodes the numbers of a row's associated data.
pub(crate) fn numbers(values: &[i64]) -> Vec<u8> {
    values.iter().flat_map(|value| value.to_be_bytes()).collect()
}

pub(crate) fn nullable(value: Option<i64>) -> Vec<u8> {
    value.map_or_else(|| vec![0], |value| [&[1], &value.to_be_bytes()[..]].concat())
}

pub(crate) fn seal(purpose: &'static str, context: &[u8], plaintext: &[u8]) -> Vec<u8> {
    key().seal(purpose, context, plaintext, entropy::array(&mut *random()))
}

/// Rewrites a closed database, whose messages have no annotations, in schema 4. Seen envelopes and
/// declined requests are lost, because their ids are hashed.
pub(crate) fn to_schema_4(path: &Path) -> Connection {
    let current = path.with_extension("current");
    std::fs::rename(path, &current).expect("a closed database");
    let db = Connection::open(path).expect("a new file");
    db.execute_batch("PRAGMA foreign_keys = OFF; PRAGMA journal_mode = WAL").expect("pragmas");
    db.execute_batch(&RELEASED.concat()).expect("the released schema");
    db.execute_batch("PRAGMA application_id = 0x74745046; PRAGMA user_version = 4").expect("marks");
    db.execute("ATTACH ?1 AS new", [current.to_str()]).expect("the current database");
    db.execute_batch("BEGIN").expect("a transaction");
    for table in UNCHANGED.split(' ').chain(["evidence"]) {
        db.execute(&format!("INSERT INTO {table} SELECT * FROM new.{table}"), []).expect(table);
    }
    copy_messages(&db).expect("the messages");
    db.execute_batch("COMMIT; DETACH new").expect("a commit");
    std::fs::remove_file(current).expect("the file");
    db
}

fn copy_messages(db: &Connection) -> rusqlite::Result<()> {
    let mut select = db.prepare(
        "SELECT id, conversation, direction, shown, number, place, bytes, m.sealed,
             retry_at, d.sealed
         FROM new.message m JOIN new.nonce n ON n.message = id
         LEFT JOIN new.delivery d ON d.message = id",
    )?;
    let mut rows = select.query([])?;
    while let Some(row) = rows.next()? {
        let [id, person, direction, shown] = [0, 1, 2, 3].map(|at| row.get_unwrap::<_, i64>(at));
        let (number, place): (Option<i64>, Option<i64>) = (row.get(4)?, row.get(5)?);
        let head = numbers(&[id, person, direction, shown]);
        let sealed = [row.get::<_, Vec<u8>>(6)?, row.get(7)?].concat();
        let context = [head.clone(), nullable(number)].concat();
        let plaintext = key().open("store/message", &context, &sealed).expect("its own key");
        // The layout, the id, no annotations, and the length of the rest.
        let (message_id, fixed) = (&plaintext[1..33], &plaintext[38..]);
        let context = [&head, message_id, &nullable(number)].concat();
        let sealed = seal("store/message", &context, fixed);
        db.prepare_cached("INSERT INTO message VALUES (?, ?, ?, ?, ?, ?, ?, ?)")?
            .execute((id, person, direction, shown, message_id, number, sealed, place))?;

        let Some(state) = row.get::<_, Option<Vec<u8>>>(9)? else { continue };
        let retry_at: Option<i64> = row.get(8)?;
        let context = [numbers(&[id, person]), nullable(retry_at)].concat();
        let state = key().open("store/delivery", &context, &state).expect("its own key");
        let waiting_for = (state[1] == 0).then_some(person);
        let context = [numbers(&[id]), nullable(waiting_for), nullable(retry_at)].concat();
        let sealed = seal("store/outgoing", &context, &state);
        db.prepare_cached("INSERT INTO outgoing VALUES (?, ?, ?, ?, ?)")?.execute((
            id,
            waiting_for,
            retry_at,
            sealed,
            retry_at.map(|_| person),
        ))?;
    }
    Ok(())
}
