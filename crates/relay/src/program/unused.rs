//! Options that have no effect. They are logged at start and are not errors, because released
//! versions accepted them.

use std::env;

use clap::{Args as _, Command};
use tortalk_keys::relay::RelayHost;

use super::storage::{DISK, SQLITE};
use super::{Options, Run, onion};

const VARIABLE_PREFIX: &str = "TORTALK_RELAY_";
/// The variables of the options that only the binary has.
const PROGRAM_VARIABLES: [&str; 4] = [
    "TORTALK_RELAY_CONFIG",
    "TORTALK_RELAY_LOG_FORMAT",
    "TORTALK_RELAY_WEB",
    "TORTALK_RELAY_NO_WEB",
];

/// Returns one line for each option of `run` that has no effect.
// req: TOR-65
pub(super) fn warnings(options: &Run, more: &Options) -> Vec<String> {
    let mut lines = unknown_variables();
    lines.extend(more.store.unused().map(|name| format!("{name} has no effect with this store")));
    let mut warn_if = |applies: bool, line: &str| lines.extend(applies.then(|| line.to_owned()));
    let onion_only = options.onion && options.listen.is_none() && !more.acme.is_on();
    warn_if(
        onion_only && !options.shared_source.is_empty(),
        "--shared-source has no effect with --onion unless --listen is given",
    );
    let has_name = options.authority.iter().any(|at| matches!(at.host(), RelayHost::Name(_)));
    warn_if(
        onion_only && has_name,
        "--authority names a host, but with --onion no port is opened unless --listen is given",
    );
    warn_if(
        onion_only && more.redirect.redirect_listen.is_some(),
        "--redirect-listen has no effect with --onion unless --listen is given",
    );
    warn_if(more.acme.is_unused(), "--acme-… options have no effect without --domain");
    let is_uncertified = |host: &RelayHost| match host {
        RelayHost::Name(name) => !more.acme.domain.contains(name),
        RelayHost::Onion(_) => false,
    };
    warn_if(
        more.acme.is_on() && options.authority.iter().any(|at| is_uncertified(at.host())),
        "--authority names a host that the certificate will lack: add it with --domain",
    );
    warn_if(
        options.mailbox_mib > options.total_mib,
        "--mailbox-mib is larger than --total-mib, which limits each mailbox too",
    );
    warn_if(
        options.connections_per_source > options.connections
            && options.connections_per_source != super::CONNECTIONS_PER_SOURCE,
        "--connections-per-source is larger than --connections, which limits each source too",
    );
    warn_if(
        more.store.store != SQLITE && more.store.blobs == DISK && more.blobs.blob_mib > 0,
        "attachments are on this host's disk, where other processes cannot serve them: see --blobs",
    );
    let folder = options.folder.data.join(onion::FOLDER);
    warn_if(
        !options.onion
            && !tortalk_tor::Options { folder, ..Default::default() }.extra_options().is_empty(),
        "tor/torrc.more has no effect without --onion",
    );
    lines
}

/// Unlike a misspelt flag, a misspelt environment variable is invisible to the argument parser.
fn unknown_variables() -> Vec<String> {
    let command = Options::augment_args(Run::augment_args(Command::new("run")));
    let is_known = |name: &str| {
        PROGRAM_VARIABLES.contains(&name)
            || command.get_arguments().any(|argument| argument.get_env() == Some(name.as_ref()))
    };
    env::vars_os()
        .filter_map(|(name, _)| name.into_string().ok())
        .filter(|name| name.starts_with(VARIABLE_PREFIX) && !is_known(name))
        .map(|name| format!("{name} is not a known variable: see `tortalk-relay run --help`"))
        .collect()
}
