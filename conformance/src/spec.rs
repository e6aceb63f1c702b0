//! The requirements of `spec/`, parsed from the documents.

use std::sync::LazyLock;

/// The documents that contain requirements, by file name.
pub const DOCUMENTS: &[(&str, &str)] = &[
    ("README.md", include_str!("../../spec/README.md")),
    ("identity.md", include_str!("../../spec/identity.md")),
    ("envelope.md", include_str!("../../spec/envelope.md")),
    ("seal.md", include_str!("../../spec/seal.md")),
    ("discovery.md", include_str!("../../spec/discovery.md")),
    ("link.md", include_str!("../../spec/link.md")),
    ("gossip.md", include_str!("../../spec/gossip.md")),
    ("carrying.md", include_str!("../../spec/carrying.md")),
    ("delivery.md", include_str!("../../spec/delivery.md")),
    ("actions.md", include_str!("../../spec/actions.md")),
    ("attachments.md", include_str!("../../spec/attachments.md")),
    ("groups.md", include_str!("../../spec/groups.md")),
    ("group-delivery.md", include_str!("../../spec/group-delivery.md")),
    ("group-files.md", include_str!("../../spec/group-files.md")),
    ("group-links.md", include_str!("../../spec/group-links.md")),
    ("group-settings.md", include_str!("../../spec/group-settings.md")),
    ("group-keys.md", include_str!("../../spec/group-keys.md")),
    ("avatars.md", include_str!("../../spec/avatars.md")),
    ("key-chains.md", include_str!("../../spec/key-chains.md")),
    ("devices.md", include_str!("../../spec/devices.md")),
    ("calls.md", include_str!("../../spec/calls.md")),
    ("wrappers.md", include_str!("../../spec/wrappers.md")),
    ("errands.md", include_str!("../../spec/errands.md")),
    ("thin-links.md", include_str!("../../spec/thin-links.md")),
    ("contacts.md", include_str!("../../spec/contacts.md")),
    ("relay.md", include_str!("../../spec/relay.md")),
    ("relaying.md", include_str!("../../spec/relaying.md")),
    ("blobs.md", include_str!("../../spec/blobs.md")),
    ("call-bridges.md", include_str!("../../spec/call-bridges.md")),
    ("push.md", include_str!("../../spec/push.md")),
    ("nat.md", include_str!("../../spec/nat.md")),
    ("limits.md", include_str!("../../spec/limits.md")),
    ("tor.md", include_str!("../../spec/tor.md")),
    ("invites.md", include_str!("../../spec/invites.md")),
    ("hybrid-links.md", include_str!("../../spec/hybrid-links.md")),
    ("history.md", include_str!("../../spec/history.md")),
    ("clocks.md", include_str!("../../spec/clocks.md")),
    ("restores.md", include_str!("../../spec/restores.md")),
    ("recovery.md", include_str!("../../spec/recovery.md")),
    ("versioning.md", include_str!("../../spec/versioning.md")),
];

/// Every page of `spec/`, by file name, including those whose requirements have no cases.
pub const PAGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/pages.rs"));

/// A requirement's level, from its first BCP 14 keyword.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// MUST and MUST NOT.
    Must,
    /// SHOULD and SHOULD NOT.
    Should,
    /// MAY.
    May,
}

impl Level {
    /// Returns the keyword.
    #[must_use]
    pub fn keyword(self) -> &'static str {
        match self {
            Self::Must => "MUST",
            Self::Should => "SHOULD",
            Self::May => "MAY",
        }
    }
}

/// A requirement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Requirement {
    /// Its id, such as `LNK-12`.
    pub id: String,
    /// The file's name.
    pub document: &'static str,
    /// Its text, without the id.
    pub sentence: String,
    /// Its level.
    pub level: Level,
}

/// Returns all requirements, in document order.
#[must_use]
pub fn requirements() -> &'static [Requirement] {
    static ALL: LazyLock<Vec<Requirement>> = LazyLock::new(|| read(DOCUMENTS));
    &ALL
}

/// Returns the requirements in these documents, in their order.
#[must_use]
pub fn read(documents: &[(&'static str, &str)]) -> Vec<Requirement> {
    let mut all = Vec::new();
    for (document, text) in documents {
        for line in text.lines() {
            let Some((_, marked)) = line.split_once("**[") else { continue };
            let Some((id, sentence)) = marked.split_once("]**") else { continue };
            let level = [("MUST", Level::Must), ("SHOULD", Level::Should), ("MAY", Level::May)]
                .into_iter()
                .find(|(word, _)| sentence.contains(word));
            let Some((_, level)) = level else { continue };
            let (id, sentence) = (id.to_owned(), sentence.trim().to_owned());
            all.push(Requirement { id, document, sentence, level });
        }
    }
    all
}

/// Looks up a requirement by id.
#[must_use]
pub fn requirement(id: &str) -> Option<&'static Requirement> {
    requirements().iter().find(|requirement| requirement.id == id)
}

/// Returns a fingerprint of the spec: 8 bytes of a hash over all documents.
#[must_use]
pub fn fingerprint() -> String {
    let parts: Vec<&[u8]> = DOCUMENTS.iter().map(|(_, text)| text.as_bytes()).collect();
    data_encoding::HEXLOWER.encode(&crate::stack::crypto::blake2b_256(&parts)[..8])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requirements_are_found_with_their_level() {
        let all = requirements();
        assert!(all.len() > 400, "only {}", all.len());
        let found = requirement("LNK-15").expect("it is in link.md");
        assert_eq!((found.document, found.level), ("link.md", Level::Must));
        assert_eq!(requirement("LNK-24").map(|r| r.level), Some(Level::Should));
        assert_eq!(requirement("LNK-48").map(|r| r.level), Some(Level::May));
    }

    #[test]
    fn ids_are_unique() {
        let mut ids: Vec<String> = requirements().iter().map(|r| r.id.clone()).collect();
        let count = ids.len();
        ids.sort();
        ids.dedup();
        assert_eq!(ids.len(), count);
    }
}
