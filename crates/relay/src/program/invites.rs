//! The operator's commands on invite codes.

use std::io::IsTerminal as _;
use std::path::Path;

use data_encoding::{BASE32_NOPAD, HEXLOWER};
use tortalk_model::entropy;
use tortalk_rpc::admission::Operator;

use super::link::qr_code;
use super::served::Served;
use super::storage::Store;
use super::{Failure, StoreOptions, print_line};
use crate::env::OsEntropy;
use crate::key_file;
use crate::rules::access::{MAILBOXES_PER_USE, invite_hash};
use crate::store::admin::Invite;

/// Bytes of a code's hash that identify it to the operator.
const ID_BYTES: usize = 4;

/// Creates and prints a code that admits the mailboxes of `uses` people, or any number.
///
/// # Errors
///
/// A one-line description of the failure, here and in the other commands.
pub fn create(
    folder: &Path,
    options: &StoreOptions,
    label: Option<&str>,
    uses: Option<u32>,
) -> Result<(), Failure> {
    create_code(folder, options, label, uses).map(drop)
}

/// Like [`create`], and also prints the link that contains the code, with its QR code.
///
/// # Errors
///
/// As [`create`].
pub fn create_with_link(
    folder: &Path,
    options: &StoreOptions,
    label: Option<&str>,
    uses: Option<u32>,
) -> Result<(), Failure> {
    let code = create_code(folder, options, label, uses)?;
    let Some(url) = Served::read(folder).link else {
        tracing::warn!(
            "there is no link, because the relay has not run with a public address yet: users \
             add `#` and the code to its address"
        );
        return Ok(());
    };
    let link = format!("{url}#{code}");
    Ok(print_line(&format!("{}link {link}", qr_code(&link, std::io::stdout().is_terminal())))?)
}

/// Prints all codes, with the mailboxes that each has admitted and may admit.
///
/// # Errors
///
/// As [`create`].
pub fn list(folder: &Path, options: &StoreOptions) -> Result<(), Failure> {
    let invites = open(folder, options)?.admin().invites()?;
    print_line(&format!("{:8}  {:>7}  {:>7}  {:7}  label", "id", "used", "limit", "state"))?;
    for invite in invites {
        let Invite { label, used, uses_max, is_revoked, .. } = &invite;
        let mailboxes_max = uses_max.map(|uses| uses.saturating_mul(MAILBOXES_PER_USE.into()));
        let limit = mailboxes_max.map_or_else(|| "-".to_owned(), |max| max.to_string());
        let state = match mailboxes_max {
            _ if *is_revoked => "revoked",
            Some(max) if *used >= max => "used-up",
            _ => "active",
        };
        print_line(
            format!("{}  {used:7}  {limit:>7}  {state:7}  {label}", id_of(&invite)).trim_end(),
        )?;
    }
    Ok(())
}

/// Revokes the code with this id. A running relay refuses it at once.
///
/// # Errors
///
/// As [`create`].
pub fn revoke(folder: &Path, options: &StoreOptions, id: &str) -> Result<(), Failure> {
    let store = open(folder, options)?;
    let store = store.admin();
    let is_named = |invite: &Invite| id_of(invite).eq_ignore_ascii_case(id.trim());
    let invite = store.invites()?.into_iter().find(is_named);
    let invite = invite.ok_or("no invite code has this id: see `tortalk-relay invite list`")?;
    store.revoke_invite(&invite.hash)?;
    Ok(print_line("revoked")?)
}

fn create_code(
    folder: &Path,
    options: &StoreOptions,
    label: Option<&str>,
    uses: Option<u32>,
) -> Result<String, Failure> {
    let label = label.unwrap_or_default().trim().to_owned();
    if !label.is_empty() && !Operator::is_valid_text(&label) {
        return Err("the label must be one short line".into());
    }
    let letters = BASE32_NOPAD.encode(&entropy::array::<15>(&mut OsEntropy)).to_ascii_lowercase();
    let groups = letters.as_bytes().chunks(6).map(String::from_utf8_lossy);
    let code = groups.collect::<Vec<_>>().join("-");
    let (hash, uses_max) = (invite_hash(&code), uses.map(u64::from));
    let invite = Invite { hash, label, used: 0, uses_max, is_revoked: false };
    open(folder, options)?.admin().add_invite(&invite)?;
    print_line(&format!("id {}\ncode {code}", id_of(&invite)))?;
    Ok(code)
}

fn open(folder: &Path, options: &StoreOptions) -> Result<Store, Failure> {
    let store = options.open_live(folder, key_file::read(folder)?.public())?;
    super::host::return_to_owner(folder)?;
    Ok(store)
}

fn id_of(invite: &Invite) -> String {
    HEXLOWER.encode(&invite.hash[..ID_BYTES])
}
