//! The peer: a queue table with a unique id, written and read in batches by prepared statements.

use std::time::Duration;

use tokio_postgres::{Client, Config, NoTls, Statement};
use tortalk_testkit::postgres::{PASSWORD, Postgres};

use crate::Failure;
use crate::workload::{Item, Queue, secret};

/// Tuning that keeps full durability.
pub(crate) const SETTINGS: &str = "shared_buffers = 1GB\nwal_buffers = 64MB\nmax_wal_size = 8GB\n\
    min_wal_size = 2GB\ncheckpoint_timeout = 30min\nautovacuum_naptime = 5s\njit = off\n\
    enable_seqscan = off\nenable_bitmapscan = off";

const TABLE: &str = "
    CREATE TABLE queue (mailbox bytea, seq bigserial, id bytea NOT NULL UNIQUE, body bytea NOT NULL,
        PRIMARY KEY (mailbox, seq));
    ALTER TABLE queue ALTER body SET STORAGE PLAIN";
const INSERT: &str = "
    INSERT INTO queue (mailbox, id, body)
    SELECT * FROM unnest($1::bytea[], $2::bytea[], $3::bytea[]) ON CONFLICT (id) DO NOTHING";
const INSERT_ONE: &str =
    "INSERT INTO queue (mailbox, id, body) VALUES ($1, $2, $3) ON CONFLICT (id) DO NOTHING";
/// Each mailbox has one sender here, so its numbers are committed in order without a lock.
const SELECT: &str =
    "SELECT seq, body FROM queue WHERE mailbox = $1 AND seq > $2 ORDER BY seq LIMIT 256";
const DELETE: &str = "DELETE FROM queue WHERE mailbox = $1 AND seq > $2 AND seq <= $3";
/// Pause of an owner who finds nothing.
const POLL_INTERVAL: Duration = Duration::from_millis(20);

pub(crate) struct QueueTable(Config);

impl QueueTable {
    /// Empties the database and returns its URL.
    pub(crate) fn reset(server: &Postgres) -> String {
        let sql = "DROP SCHEMA public CASCADE; CREATE SCHEMA public AUTHORIZATION relay";
        server.sql(0, "relay", sql);
        server.sql(0, "relay", "CHECKPOINT");
        server.url("relay")
    }

    pub(crate) async fn create(server: &Postgres) -> Result<Self, Failure> {
        let mut config: Config = Self::reset(server).parse()?;
        config.password(PASSWORD);
        let table = Self(config);
        table.connect([]).await?.0.batch_execute(TABLE).await?;
        Ok(table)
    }

    async fn connect<const N: usize>(
        &self,
        statements: [&str; N],
    ) -> Result<(Client, Vec<Statement>), Failure> {
        let (client, connection) = self.0.connect(NoTls).await?;
        tokio::spawn(connection);
        let prepared =
            futures_util::future::try_join_all(statements.map(|sql| client.prepare(sql)));
        let prepared = prepared.await?;
        Ok((client, prepared))
    }
}

impl Queue for QueueTable {
    type Sender = (Client, Vec<Statement>);
    type Receiver = (Client, Vec<Statement>);

    async fn sender(&self) -> Result<Self::Sender, Failure> {
        self.connect([INSERT, INSERT_ONE]).await
    }

    async fn receiver(&self) -> Result<Self::Receiver, Failure> {
        self.connect([SELECT, DELETE]).await
    }

    async fn send(
        &self,
        (client, statements): &mut Self::Sender,
        items: Vec<&Item>,
        window: usize,
    ) -> Result<(), Failure> {
        for batch in items.chunks(window) {
            let envelopes = || batch.iter().map(|item| &item.envelope);
            let mailboxes: Vec<&[u8]> =
                envelopes().map(|envelope| &envelope.header().mailbox.as_bytes()[..]).collect();
            let ids: Vec<_> =
                envelopes().map(|envelope| envelope.id().as_bytes().to_vec()).collect();
            let bodies: Vec<&[u8]> = envelopes().map(|envelope| envelope.as_bytes()).collect();
            let stored = match batch {
                [_] => {
                    client.execute(&statements[1], &[&mailboxes[0], &ids[0], &bodies[0]]).await?
                }
                _ => client.execute(&statements[0], &[&mailboxes, &ids, &bodies]).await?,
            };
            assert_eq!(stored, batch.len() as u64);
        }
        Ok(())
    }

    async fn fetch(
        &self,
        (client, statements): Self::Receiver,
        owner: usize,
        mut count: usize,
    ) -> Result<(), Failure> {
        let (mailbox, mut after) = (secret(owner).public().as_bytes().to_vec(), 0_i64);
        while count > 0 {
            let rows = client.query(&statements[0], &[&mailbox, &after]).await?;
            let Some(last) = rows.last().map(|row| row.get::<_, i64>(0)) else {
                tokio::time::sleep(POLL_INTERVAL).await;
                continue;
            };
            client.execute(&statements[1], &[&mailbox, &after, &last]).await?;
            (after, count) = (last, count - rows.len());
        }
        Ok(())
    }
}
