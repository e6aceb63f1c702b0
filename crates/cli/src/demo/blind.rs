//! Checks that the relay's disk holds nothing that the relay could read.

use std::fs;
use std::path::Path;

use super::actor::{Actor, Problem};
use super::picture::DemoPicture;
use super::relay_process::Relay;
use super::search::{Needle, NeedleMatch, files_under, search};
use super::stage::{Narrator, Sent, address};

/// The relay's folder for attachments.
const BLOBS_FOLDER: &str = "blobs";

/// The secrets that the relay must not have stored, and the mailbox keys that it does store.
pub(super) struct Secrets {
    needles: Vec<Needle>,
    mailboxes: Vec<Vec<u8>>,
}

impl Secrets {
    /// Collects every name and identity, and parts of the picture.
    pub(super) async fn collect(
        people: &mut [&mut Actor],
        picture: &DemoPicture,
    ) -> Result<Self, Problem> {
        let mut needles = Vec::new();
        let mut mailboxes = Vec::new();
        for person in people.iter_mut() {
            let own = address(person).await?;
            needles
                .push(Needle::new(format!("{}'s name", person.name), person.full_name.as_bytes()));
            let identity = unhex(&own.identity)?;
            needles.push(Needle::new(format!("{}'s identity", person.name), &identity));
            mailboxes.push(intro_mailbox(&own.address)?);
        }
        needles.extend(picture.needles());
        Ok(Self { needles, mailboxes })
    }
}

/// Searches the directory of a killed relay, including its log file and its blobs, for the secrets
/// and the texts. Then verifies that the search finds planted data.
pub(super) async fn play(
    stage: Narrator,
    relay: &mut Relay,
    Secrets { mut needles, mailboxes }: Secrets,
    sent: &[Sent],
) -> Result<(), Problem> {
    stage.scene("Searching the relay's files for plaintext")?;
    for sent in sent {
        needles.push(Needle::new(format!("“{}”", sent.text), sent.text.as_bytes()));
    }
    // Killing it preserves the write-ahead log and the freed pages.
    relay.kill().await?;
    let found = search(&relay.dir, &needles)?;
    if let Some(NeedleMatch { what, form, file, offset }) = found.first() {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        return Err(format!("the relay stored {what} ({form}, in {name} at byte {offset})"));
    }
    let files = files_under(&relay.dir)?;
    if !files.iter().any(|file| file.starts_with(relay.dir.join(BLOBS_FOLDER))) {
        return Err("the search did not cover the picture: the relay has no blob".to_owned());
    }
    let bytes: u64 = files.iter().filter_map(|file| file.metadata().ok()).map(|m| m.len()).sum();
    let forms: usize = needles.iter().map(Needle::forms).sum();
    stage.step(&format!(
        "{} files, {bytes} bytes: found none of {} messages, names, identities and parts of the \
         picture, in {forms} encodings",
        files.len(),
        needles.len(),
    ))?;
    // Positive control: a relay does know its users' mailbox keys, so these must be found.
    let known: Vec<Needle> =
        mailboxes.iter().map(|mailbox| Needle::new("a mailbox", mailbox)).collect();
    let found = search(&relay.dir, &known)?;
    if found.is_empty() {
        return Err(
            "the search failed to find the mailbox keys that the relay does store".to_owned()
        );
    }
    stage.step(&format!(
        "control: the mailbox keys, which the relay does store, were found {} times",
        found.len()
    ))?;
    find_canaries(stage, &relay.dir, &needles)
}

/// Plants each form of the needles in every file in turn, and checks that it is found.
fn find_canaries(stage: Narrator, folder: &Path, needles: &[Needle]) -> Result<(), Problem> {
    let mut planted = 0;
    for file in files_under(folder)? {
        let problem = |error: std::io::Error| format!("{}: {error}", file.display());
        let content = fs::read(&file).map_err(problem)?;
        for needle in needles.iter().take(3) {
            for (form, text) in needle.texts() {
                let mut with = content.clone();
                with.push(b' ');
                with.extend_from_slice(text);
                fs::write(&file, &with).map_err(problem)?;
                let found = search(folder, core::slice::from_ref(needle))?;
                if !found.iter().any(|found| found.file == file && found.form == form) {
                    return Err(format!("{} was planted as {form} but not found", needle.what));
                }
                planted += 1;
            }
        }
        fs::write(&file, content).map_err(problem)?;
    }
    stage.step(&format!("control: planted {planted} canaries and found them all"))
}

/// Extracts the intro mailbox from the text of a full invite (spec/contacts.md, section 7.1).
fn intro_mailbox(address: &str) -> Result<Vec<u8>, Problem> {
    let text = address.strip_prefix("mesh:").unwrap_or(address).to_uppercase();
    let bytes = data_encoding::BASE32_NOPAD.decode(text.as_bytes());
    let bytes = bytes.map_err(|error| format!("invalid invite: {error}"))?;
    bytes.get(33..65).map(<[u8]>::to_vec).ok_or_else(|| "the invite is too short".to_owned())
}

fn unhex(digits: &str) -> Result<Vec<u8>, Problem> {
    let bytes = data_encoding::HEXLOWER_PERMISSIVE.decode(digits.as_bytes());
    bytes.map_err(|error| format!("invalid identity: {error}"))
}
