//! The messages and files that a backup would still send. The user may have withdrawn them since.

use std::collections::BTreeMap;

use tortalk_files::Role;
use tortalk_model::{MessageId, UnixMillis};
use tortalk_records::{Evidence, FileStatus, GroupWrite, Read as _, Write};
use tortalk_seal::{Body, BodyType, Content, stored_fields};
use tortalk_store::{Store, StoreError};

/// The treatment of the backup's outbox in a restore.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Outbox {
    /// Send all of it.
    #[default]
    Send,
    /// Stop with [`super::BackupError::Unreviewed`] unless it is empty.
    Review,
    /// Send these messages, and cancel the others.
    SendOnly(Vec<MessageId>),
}

/// A message, edit, reaction or file that had not arrived when the backup was made.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Unsent {
    /// The message.
    pub message_id: MessageId,
    /// The recipient's name.
    pub to: String,
    /// The start of the text, or the name of the file.
    pub summary: String,
}

impl core::fmt::Debug for Unsent {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "Unsent({})", self.message_id)
    }
}

const SUMMARY_CHARS_MAX: usize = 80;

impl Outbox {
    /// Applies the choice to a restored store that no node has opened. Returns what is left to
    /// send, oldest first.
    ///
    /// # Errors
    /// If the store cannot be read or written.
    pub fn apply(&self, store: &mut Store, now: UnixMillis) -> Result<Vec<Unsent>, StoreError> {
        let all = list(store)?;
        let Self::SendOnly(chosen) = self else { return Ok(all) };
        let (kept, withdrawn): (Vec<_>, Vec<_>) =
            all.into_iter().partition(|one| chosen.contains(&one.message_id));
        store.begin()?;
        for Unsent { message_id, .. } in withdrawn {
            if let Some(mut file) =
                store.claim_file(&message_id)?.filter(|file| !file.record.is_inline)
            {
                file.record.status = FileStatus::Cancelled;
                store.put_attachment(&message_id, &file.record)?;
            }
            for id in store.own_actions_on(&message_id)?.into_iter().chain([message_id]) {
                cancel(store, id, now)?;
            }
        }
        store.commit().map(|()| kept)
    }
}

fn list(store: &Store) -> Result<Vec<Unsent>, StoreError> {
    let mut ids = store.unfinished(None)?;
    for name in store.pending_files()? {
        let Some(file) = store.file(name)? else { continue };
        if (file.record.role, file.record.status, file.is_cancelled)
            == (Role::Sender, FileStatus::Active, false)
        {
            ids.push(file.message_id);
        }
    }
    let names: BTreeMap<_, _> =
        store.contacts()?.into_iter().map(|one| (one.identity, one.name)).collect();
    let mut unsent = BTreeMap::new();
    for message_id in ids {
        let Some(message) = store.outgoing(&message_id)? else { continue };
        let Some(fields) = stored_fields(&message.signed) else { continue };
        let annotations = store.annotations(&message_id)?;
        let summary = match (
            fields.body.content().map(|content| annotations.applied_to(content)),
            fields.body,
        ) {
            (Some(Content::File(manifest)), _) => tortalk_files::name::sanitize(&manifest.name),
            (Some(content), _) => content.text().unwrap_or_default().to_owned(),
            (None, Body::Edit { text, .. } | Body::Reaction { emoji: text, .. }) => text,
            (None, _) => continue,
        };
        let summary: String = summary.chars().take(SUMMARY_CHARS_MAX).collect();
        if let Some(to) = names.get(&message.contact).filter(|_| !summary.is_empty()) {
            unsent.insert(
                (message.written_at, message.counter, message_id),
                Unsent { message_id, to: to.clone(), summary },
            );
        }
    }
    for entry in store.unconfirmed_group_messages()? {
        let message_id = entry.message.message_id;
        let text = match &entry.content {
            Content::File(manifest) => tortalk_files::name::sanitize(&manifest.name),
            content => content.text().unwrap_or_default().to_owned(),
        };
        let (to, summary) = (
            format!("group:{:.8}", entry.message.contact.to_string()),
            text.chars().take(SUMMARY_CHARS_MAX).collect(),
        );
        unsent.insert(
            (entry.message.at, entry.message.row, message_id),
            Unsent { message_id, to, summary },
        );
    }
    Ok(unsent.into_values().collect())
}

fn cancel(store: &mut Store, message_id: MessageId, at: UnixMillis) -> Result<(), StoreError> {
    let mut annotations = store.annotations(&message_id)?;
    if let Some(part) = &mut annotations.group {
        (part.event, part.actions) = (Vec::new(), Vec::new());
        return store.apply(&[Write::Group(Box::new(GroupWrite::Annotate(
            message_id,
            annotations,
            at,
        )))]);
    }
    let message = store.outgoing(&message_id)?;
    let Some(message) = message
        .filter(|message| message.next_try.is_some() && message.body_type != BodyType::DELETE)
    else {
        return Ok(());
    };
    let mut writes = vec![
        Write::AddEvidence { message_id, evidence: Evidence::Cancelled { at } },
        Write::NextTry { message_id, attempts: message.attempts, at: None },
    ];
    writes.extend(message.envelope_id.map(Write::DropEnvelope));
    store.apply(&writes)
}
