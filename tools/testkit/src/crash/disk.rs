//! Model of a disk's durable and pending data.

use std::collections::BTreeMap;

use super::log::{FileId, Op};

/// The unit that a device writes atomically.
pub(crate) const SECTOR: usize = 512;

/// A directory's files, by name.
pub(crate) type Image = BTreeMap<String, Vec<u8>>;

/// The disk state between two operations.
///
/// Syncing a file makes its earlier writes durable. Syncing the directory makes earlier creations,
/// renames and removals durable. Neither implies the other, although most file systems give more.
#[derive(Debug, Clone, Default)]
pub(crate) struct Disk<'l> {
    names: BTreeMap<String, FileId>,
    files: BTreeMap<FileId, Vec<u8>>,
    pending: Vec<&'l Op>,
}

/// The outcome of an unsynced operation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum OpOutcome {
    /// It survived.
    Whole,
    /// It was lost.
    Lost,
    /// The file was extended for it, with zeros.
    Grown,
    /// Only this many leading bytes survived.
    Head(usize),
    /// The same, and the file was extended for the rest.
    HeadGrown(usize),
    /// All but this many leading bytes survived.
    Tail(usize),
}

impl<'l> Disk<'l> {
    /// Applies the next operation.
    pub(crate) fn push(&mut self, op: &'l Op) {
        let now = |pending: &Op| match (op, pending) {
            (Op::Sync { file }, Op::Write { file: of, .. } | Op::Truncate { file: of, .. }) => {
                file == of
            }
            (Op::SyncFolder, pending) => is_directory_op(pending),
            _ => false,
        };
        if !matches!(op, Op::Sync { .. } | Op::SyncFolder) {
            self.pending.push(op);
            return;
        }
        let (durable, pending) = self.pending.iter().partition(|pending| now(pending));
        self.pending = pending;
        let durable: Vec<&Op> = durable;
        for op in durable {
            apply(&mut self.names, &mut self.files, op, OpOutcome::Whole);
        }
    }

    /// Returns the unsynced operations, in order.
    pub(crate) fn pending(&self) -> &[&'l Op] {
        &self.pending
    }

    /// Returns the directory after a power loss: the durable state, plus the listed pending
    /// operations, applied in order with their outcomes.
    pub(crate) fn image(&self, fates: &[(usize, OpOutcome)]) -> Image {
        let mut names = self.names.clone();
        let mut files = self.files.clone();
        for (number, fate) in fates {
            apply(&mut names, &mut files, self.pending[*number], *fate);
        }
        names
            .into_iter()
            .map(|(name, file)| (name, files.get(&file).cloned().unwrap_or_default()))
            .collect()
    }
}

/// Returns true if an operation changes directory entries rather than file data.
pub(crate) fn is_directory_op(op: &Op) -> bool {
    matches!(op, Op::Create { .. } | Op::Unlink { .. } | Op::Rename { .. })
}

/// Returns the offsets within a write at which it can tear: its sector boundaries.
pub(crate) fn sector_boundaries(op: &Op) -> Vec<usize> {
    let Op::Write { offset, bytes, .. } = op else { return Vec::new() };
    let first = SECTOR - offset % SECTOR;
    (first..bytes.len()).step_by(SECTOR).collect()
}

fn apply(
    names: &mut BTreeMap<String, FileId>,
    files: &mut BTreeMap<FileId, Vec<u8>>,
    op: &Op,
    fate: OpOutcome,
) {
    if fate == OpOutcome::Lost {
        return;
    }
    match op {
        Op::Create { name, file } => {
            names.insert(name.clone(), *file);
        }
        Op::Unlink { name } => {
            names.remove(name);
        }
        Op::Rename { from, to } => {
            if let Some(file) = names.remove(from) {
                names.insert(to.clone(), file);
            }
        }
        Op::Write { file, offset, bytes } => {
            let content = files.entry(*file).or_default();
            let all = bytes.len();
            let (from, to, grown) = match fate {
                OpOutcome::Whole => (0, all, false),
                OpOutcome::Lost => return,
                OpOutcome::Grown => (0, 0, true),
                OpOutcome::Head(count) => (0, count.min(all), false),
                OpOutcome::HeadGrown(count) => (0, count.min(all), true),
                OpOutcome::Tail(count) => (count.min(all), all, false),
            };
            let end = offset + if grown { all } else { to };
            if content.len() < end && (grown || from < to) {
                content.resize(end, 0);
            }
            if from < to {
                content[offset + from..offset + to].copy_from_slice(&bytes[from..to]);
            }
        }
        Op::Truncate { file, len } => files.entry(*file).or_default().resize(*len, 0),
        Op::Sync { .. } | Op::SyncFolder => {}
    }
}

#[cfg(test)]
mod tests;
