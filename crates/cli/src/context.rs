//! Context shared by all commands: the profile and the output format.

use std::ffi::OsStr;
use std::path::PathBuf;

use tortalk_client::call::Phone;
use tortalk_client::profiles::{
    self, FolderError, NoPassphrase, Passphrase, PassphraseAttempt, Profile, given,
};
use tortalk_client::session::{Reach, Session};
use tortalk_media::{Audio, Worker};
use tortalk_node::control::protocol::{Request, Response};

use crate::args::Global;
use crate::exit::{Exit, Failure};
use crate::output::{Format, Output};
use crate::{passphrase, progress};

/// Number of passphrase attempts allowed on a terminal.
pub(crate) const PASSPHRASE_ATTEMPTS: usize = 3;

/// The result of an operation that may need network access.
#[derive(Debug)]
pub(crate) enum Attempt<T> {
    Complete(T),
    /// A partial result, which network access could improve.
    Partial(T),
}

/// Context shared by all commands.
#[derive(Debug)]
pub(crate) struct Context {
    /// The profile directory.
    pub(crate) dir: PathBuf,
    pub(crate) out: Output,
    pub(crate) passphrase_file: Option<PathBuf>,
}

impl Context {
    pub(crate) fn new(global: &Global) -> Result<Self, Failure> {
        let format = if global.json { Format::Json } else { Format::Human };
        Ok(Self {
            dir: folder(&global.profile)?,
            out: Output::new(format, global.color),
            passphrase_file: global.passphrase_file.clone(),
        })
    }

    /// Returns the profile's phone, with the system's default devices.
    pub(crate) fn phone(&self) -> Phone {
        Phone::new(&self.dir, Audio::new(Worker::new()))
    }

    /// Opens the profile, with its passphrase if it has one.
    pub(crate) fn open_profile(&self) -> Result<Profile, Failure> {
        Ok(profiles::open(&self.dir, self.passphrase_source())?)
    }

    /// Connects to the running node or starts one, and shows the progress of a migration. `known`
    /// is as in [`Session::open_with`].
    pub(crate) async fn session(
        &self,
        reach: Reach,
        known: &mut Option<Passphrase>,
    ) -> Result<Session, Failure> {
        let (ask, progress) = (self.passphrase_source(), progress::show_migration(self.out));
        Ok(Session::open_with_progress(&self.dir, reach, known, ask, progress).await?)
    }

    /// Runs `work` with a node session and then closes the session.
    pub(crate) async fn with_node<T>(
        &self,
        reach: Reach,
        work: impl AsyncFnOnce(&Session) -> Result<T, Failure>,
    ) -> Result<T, Failure> {
        self.session(reach, &mut None).await?.with(work).await
    }

    /// Runs `work` with the running node, or offline on the profile if there is none. If the
    /// offline result is partial, runs it again with an embedded node on the network.
    pub(crate) async fn with_network_if_needed<T>(
        &self,
        work: impl AsyncFn(&Session, Reach) -> Result<Attempt<T>, Failure>,
    ) -> Result<T, Failure> {
        let mut known = None;
        let session = self.session(Reach::Profile, &mut known).await?;
        let reach = if session.is_running() { Reach::Network } else { Reach::Profile };
        match session.with(async |session| work(session, reach).await).await? {
            Attempt::Partial(_) if reach == Reach::Profile => {}
            Attempt::Complete(found) | Attempt::Partial(found) => return Ok(found),
        }
        let session = Session::open(&self.dir, Reach::Network, given(known)).await?;
        match session.with(async |session| work(session, Reach::Network).await).await? {
            Attempt::Complete(found) | Attempt::Partial(found) => Ok(found),
        }
    }

    /// Sends one request that needs no network access.
    pub(crate) async fn request(&self, request: Request) -> Result<Response, Failure> {
        self.with_node(Reach::Profile, async |session| Ok(session.request(request).await?)).await
    }

    /// Returns a passphrase source that reads the passphrase file, or prompts a few times on the
    /// terminal.
    pub(crate) fn passphrase_source(
        &self,
    ) -> impl FnMut(PassphraseAttempt) -> Result<Passphrase, NoPassphrase> {
        let mut tries = 0;
        let mut marked = None;
        let mut name = "Passphrase";
        move |asked| {
            if let PassphraseAttempt::RecoveryCode(fault) = asked {
                name = "Recovery code";
                if self.passphrase_file.is_none() {
                    if !passphrase::is_interactive() {
                        return Err(NoPassphrase::None);
                    }
                    crate::output::warn(&format!("{fault}: the recovery code opens the profile"));
                }
            }
            if asked == PassphraseAttempt::Again {
                if let Some(marked) = marked.take() {
                    return Ok(marked);
                }
                if self.passphrase_file.is_some() || tries == PASSPHRASE_ATTEMPTS {
                    return Err(NoPassphrase::None);
                }
                crate::output::warn(&format!("the {} is wrong: try again", name.to_lowercase()));
            }
            tries += 1;
            let passphrase = match &self.passphrase_file {
                Some(file) => passphrase::read(file).map(|(passphrase, other)| {
                    marked = other;
                    passphrase
                }),
                None => passphrase::ask(name),
            };
            passphrase.map_err(|failure| NoPassphrase::Failed(failure.line))
        }
    }
}

/// Resolves `--profile` to a directory.
fn folder(profile: impl AsRef<OsStr>) -> Result<PathBuf, Failure> {
    let profile = profile.as_ref();
    profiles::folder(profile).map_err(|error| {
        let line = match error {
            FolderError::NoHome => {
                format!("{error}: specify the profile folder with --profile PATH")
            }
            error => format!("--profile {}: {error}", profile.display()),
        };
        Failure::new(Exit::Usage, line)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_name_and_no_path_is_a_wrong_command_line() {
        for bad in ["", ".hidden", "a:b"] {
            assert_eq!(folder(bad).map_err(|failure| failure.exit), Err(Exit::Usage), "{bad}");
        }
    }
}
