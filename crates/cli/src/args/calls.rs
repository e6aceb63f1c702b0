//! The options of `tortalk call` and `tortalk answer`.

use clap::Args;

/// Make a voice call
///
/// On a terminal, M mutes the microphone and Q hangs up. Ctrl-C hangs up too. If torTalk is not
/// running, this command runs it for the length of the call.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk call Bob",
    "tortalk call --list-devices",
    "tortalk call Bob --microphone headset --speaker headset"
))]
pub(crate) struct Call {
    /// The contact
    #[arg(required_unless_present = "list_devices")]
    pub(crate) who: Option<String>,

    /// List the microphones and speakers
    #[arg(long, conflicts_with = "who")]
    pub(crate) list_devices: bool,

    #[command(flatten)]
    pub(crate) devices: SoundDevices,
}

/// Wait for a voice call, or take the one that is ringing
///
/// On a terminal it rings, and asks whether to answer. Elsewhere, and with --json, it answers WHO
/// without asking. The microphone opens only at answering. The command ends with the call.
#[derive(Debug, Args)]
#[command(after_help = examples!(
    "tortalk answer",
    "tortalk answer Bob --json      answer when Bob calls",
    "tortalk answer --any           answer the first contact who calls"
))]
pub(crate) struct Answer {
    /// Answer only this contact
    pub(crate) who: Option<String>,

    /// Answer the first call of any contact, without asking
    #[arg(long, conflicts_with = "who")]
    pub(crate) any: bool,

    #[command(flatten)]
    pub(crate) devices: SoundDevices,
}

#[derive(Debug, Args)]
pub(crate) struct SoundDevices {
    /// The microphone's id, or a part of its name (default: the system's)
    #[arg(long, value_name = "NAME")]
    pub(crate) microphone: Option<String>,

    /// The speaker's id, or a part of its name (default: the system's)
    #[arg(long, value_name = "NAME")]
    pub(crate) speaker: Option<String>,
}
