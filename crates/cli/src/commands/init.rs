//! `tortalk init`

use std::time::Duration;

use serde_json::json;
use tortalk_client::profiles;
use tortalk_client::session::{Reach, Session};
use tortalk_node::entropy::OsEntropy;
use tortalk_node::profile;

use super::{address, recovery};
use crate::args::Init;
use crate::context::Context;
use crate::exit::Failure;
use crate::output::Style;
use crate::passphrase;

pub(crate) async fn init(context: &Context, args: &Init) -> Result<(), Failure> {
    // Fail before prompting for a passphrase if the profile exists.
    if profile::exists(&context.dir) {
        profiles::create(&context.dir, &args.name, None)?;
    }
    let passphrase = match &context.passphrase_file {
        Some(file) => Some(passphrase::from_file(file)?),
        None if args.passphrase => Some(passphrase::ask_for_new()?),
        None => None,
    };
    // Validate the invite and code before creating anything.
    let lost = args.lost.as_deref().map(recovery::read_lost_identity).transpose()?;
    let mut profile = profiles::create(&context.dir, &args.name, passphrase.as_ref())?;
    let code = profile.make_recovery(&mut OsEntropy)?;
    let out = context.out;
    let dir = context.dir.display().to_string();
    if !out.is_json() {
        out.line(&format!("Created your profile in {dir}"))?;
        if passphrase.is_none() {
            out.line(&out.paint(
                Style::Faint,
                "It has no passphrase, so anyone who can read the folder can act as you. Set one \
                 with `tortalk passphrase set`.",
            ))?;
        }
        // Print the sheet before anything else can fail: it is shown only once.
        recovery::print_sheet(out, &code, &profile.bare_address())?;
    }
    if let Some((earlier, of_earlier)) = lost {
        profile.claim_succession(earlier.identity(), &of_earlier, &mut OsEntropy)?;
    }
    // Existing settings may list relays, which the invite should name.
    let has_relays = !profile.settings().all_relays().is_empty();
    let reach = if has_relays { Reach::Network } else { Reach::Profile };
    let session = Session::start(profile, reach).await?;
    let own = session
        .with(async |session| address::wait_for_invite(session, reach, Duration::ZERO).await)
        .await?;
    own.warn();
    let address = &own.address;
    if out.is_json() {
        return out.object(&json!({
            "profile": dir,
            "identity": address.identity,
            "address": address.address,
            "passphrase": passphrase.is_some(),
            "recovery_code": *code.to_text(),
        }));
    }
    out.line("This is your invite. Share it with people who want to reach you:")?;
    out.line(&out.paint(Style::Strong, &address.address))?;
    own.show_reach(out)?;
    if args.lost.is_some() {
        out.line(recovery::RECOGNISED)?;
    }
    let next =
        "To chat, run `tortalk chat` with someone's invite. To stay online, run `tortalk run`.";
    out.line(&out.paint(Style::Faint, next))
}
