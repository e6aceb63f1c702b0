//! The options of `tortalk demo`.

use clap::Args;

/// Arguments of `tortalk demo`.
#[derive(Debug, Args)]
pub(crate) struct DemoArgs {
    /// Run only the first part: two users on one network, without a relay
    #[arg(long)]
    pub(crate) lan: bool,
}
