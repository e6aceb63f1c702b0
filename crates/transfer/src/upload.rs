//! Uploads a file to a relay, and drops it there.

use std::sync::Arc;

use tortalk_engine::files::blob_expiry;
use tortalk_engine::files::scheduler::{Failure, Feedback};
use tortalk_files::PieceCipher;
use tortalk_keys::relay::RelayAddress;
use tortalk_model::MailboxKey;
use tortalk_net::blobs::{DropToken, Upload, WriteToken};

use crate::disk::{DiskError, PieceStore};
use crate::task::{Task, relay_failure};

/// Pieces that are read and encrypted together.
const BATCH_PIECES: usize = 4;

pub(crate) async fn run(
    task: Task,
    relay: RelayAddress,
    (mailbox, deposit_key): (MailboxKey, [u8; 32]),
) -> Result<Feedback, Failure> {
    let (context, job) = (task.context(), &task.job);
    let (key, count) = (job.contents.key(), job.record.layout.pieces());
    let token = WriteToken::from_bytes(job.write_token(&relay.key()));
    let drop_hash = DropToken::from_bytes(job.drop_token(&relay.key())).hash();
    let (blob_id, expires) = (token.blob_id(), blob_expiry(context.clock.wall()));
    let cipher = Arc::new(PieceCipher::new(key.blob_key(&relay.key())));
    let store = {
        let (folder, job) = (context.folder.clone(), Arc::clone(job));
        context.blocking(move || PieceStore::open(&folder, &job.contents, &job.record))
    };
    let store = Arc::new(store.await?);

    let upload = Upload::new(mailbox, &deposit_key, token, drop_hash, count, expires);
    let mut uploader = task.blobs()?.put(&relay, upload).await.map_err(relay_failure)?;
    let held = uploader.held();
    let is_held = |index: &u32| {
        held.get(held.partition_point(|range| range.end <= *index))
            .is_some_and(|r| r.contains(index))
    };
    let wanted: Vec<u32> =
        job.wanted_pieces().into_iter().flatten().filter(|i| !is_held(i)).collect();
    let done = count - wanted.len() as u32;
    task.report(Feedback::Moved(done));

    let (expires, mut durable) = (uploader.expires(), uploader.progress());
    let sending = async {
        for batch in wanted.chunks(BATCH_PIECES) {
            let (store, cipher, batch) = (Arc::clone(&store), Arc::clone(&cipher), batch.to_vec());
            let seal = move |index| {
                let mut piece = store.read(index)?;
                cipher.seal(index, &mut piece);
                Ok::<_, DiskError>((index, piece))
            };
            let sealing = context
                .blocking(move || batch.into_iter().map(seal).collect::<Result<Vec<_>, _>>());
            for (index, piece) in sealing.await? {
                uploader.send(index, piece.into()).await.map_err(relay_failure)?;
                task.report(Feedback::Sent);
            }
        }
        uploader.finish().await.map_err(relay_failure)
    };
    // Megabytes of sent pieces can wait in buffers, so only acknowledged ones are progress.
    let showing = async {
        while durable.changed().await.is_ok() {
            let stored = *durable.borrow_and_update();
            task.report(Feedback::Moved(done + stored));
        }
        Ok(())
    };
    tokio::try_join!(sending, showing)?;
    Ok(Feedback::Uploaded(*blob_id.as_bytes(), expires))
}

pub(crate) async fn drop_blob(task: Task, relay: RelayAddress) -> Result<Feedback, Failure> {
    let token = DropToken::from_bytes(task.job.drop_token(&relay.key()));
    task.blobs()?.drop(&relay, &token).await.map(|()| Feedback::Done).map_err(relay_failure)
}
