//! Finds the data directory that a command line leaves out, and explains one that has no key.

use std::env;
use std::error::Error;
use std::ffi::{OsStr, OsString};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use clap::Command;
use tortalk_relay::key_file::{KEY_FILE, KeyFileError};

use crate::{config_file, package};

/// Files that show that a relay has served from a directory.
const TRACES_OF_USE: [&str; 3] = ["relay.sqlite", "relay.stores", "segment-00000001"];

/// A data directory that needs no `--data`. Neither depends on the working directory, because a
/// start elsewhere would then create another key.
pub(crate) enum DataDirectory {
    /// That of `run --domain`.
    User(PathBuf),
    /// That of the Debian package's service.
    Service,
}

impl DataDirectory {
    /// Makes this the default of `--data` in every subcommand.
    pub(crate) fn make_default(&self, command: Command) -> Command {
        let folder: &OsStr = Box::leak(self.path().as_os_str().into());
        let command = command.mut_subcommands(|subcommand| self.make_default(subcommand));
        command.mut_args(|option| match option.get_id().as_str() {
            "data" => option.required(false).default_value(folder),
            _ => option,
        })
    }

    fn path(&self) -> &Path {
        match self {
            Self::User(folder) => folder,
            Self::Service => Path::new(package::DATA),
        }
    }

    fn of_user() -> Option<Self> {
        let base =
            env::var_os("XDG_DATA_HOME").map(PathBuf::from).filter(|base| base.is_absolute());
        let base = base.or_else(|| Some(env::home_dir()?.join(".local").join("share")))?;
        Some(Self::User(base.join("tortalk-relay")))
    }

    fn has_key(&self) -> bool {
        self.path().join(KEY_FILE).exists()
    }
}

/// Returns the directory for a command line that names none. `init` and a start without `--domain`
/// get none, so that no second relay is started on the service's data by mistake.
///
/// # Errors
///
/// A line with the remedy, if there are two relays or the service's is not accessible.
pub(crate) fn find(
    command: &Command,
    arguments: &[OsString],
) -> Result<Option<DataDirectory>, String> {
    // The real parse reports errors, and prints the help.
    let Ok(given) = command.clone().ignore_errors(true).try_get_matches_from(arguments) else {
        return Ok(None);
    };
    let (chosen, given) = config_file::subcommand(command, &given);
    let takes = |id| chosen.get_arguments().any(|option| option.get_id() == id);
    let has = |id| takes(id) && given.contains_id(id);
    if has("domain") {
        return Ok(DataDirectory::of_user());
    }
    let is_check = matches!(given.try_get_one("check_config"), Ok(Some(true)));
    let is_start = matches!(chosen.get_name(), "init" | "run") && !is_check;
    if is_start || !takes("data") || has("data") || has("config") {
        return Ok(None);
    }
    let (own, service) = (DataDirectory::of_user(), DataDirectory::Service);
    match own.filter(DataDirectory::has_key) {
        Some(own) if service.has_key() => Err(format!(
            "there are two relays: choose --data {} for the service, or --data {}",
            package::DATA,
            own.path().display()
        )),
        Some(own) => Ok(Some(own)),
        None if is_service_closed() => {
            Err(format!("only root can read the service's data in {}: use sudo", package::DATA))
        }
        None => Ok((service.has_key() || package::is_installed()).then_some(service)),
    }
}

/// Describes a failure. A missing key gets the remedy that fits: `init` is one only where no relay
/// is known, because clients refuse a relay with a new key.
pub(crate) fn explain(error: &(dyn Error + 'static)) -> String {
    let Some(KeyFileError::Missing { path }) = error.downcast_ref() else {
        return error.to_string();
    };
    let folder = path.parent().unwrap_or(path);
    let service = package::DATA;
    let remedy = if TRACES_OF_USE.iter().any(|name| folder.join(name).exists()) {
        format!("this relay has been in use, so copy {KEY_FILE} from a backup")
    } else if folder == Path::new(service) {
        "the service creates it when it first starts: `systemctl start tortalk-relay`".to_owned()
    } else if DataDirectory::Service.has_key() || is_service_closed() {
        format!("the service keeps its data in {service}: use sudo, and leave out --data")
    } else if let Some(own) = DataDirectory::of_user().filter(DataDirectory::has_key) {
        format!("your relay keeps its data in {}: name that in --data", own.path().display())
    } else {
        "create one with `tortalk-relay init` if this is a new relay, or else check --data"
            .to_owned()
    };
    format!("{error}: {remedy}")
}

fn is_service_closed() -> bool {
    let key = Path::new(package::DATA).join(KEY_FILE).try_exists();
    key.is_err_and(|error| error.kind() == ErrorKind::PermissionDenied)
}
