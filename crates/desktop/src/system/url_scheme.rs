//! Registers the app for `mesh:` links on Windows, which has no installer to do it.

use std::io;
use std::path::Path;

use windows_registry::CURRENT_USER;

const KEY: &str = r"Software\Classes\mesh";

/// Makes this executable the user's handler, unless another one is registered and still exists.
pub(crate) fn register() -> io::Result<()> {
    let command_key = format!(r"{KEY}\shell\open\command");
    let registered = CURRENT_USER.open(&command_key).and_then(|key| key.get_string(""));
    if registered.is_ok_and(|command| !is_stale(&command)) {
        return Ok(());
    }
    // After `--`, a link that contains a quote cannot add options.
    let command = format!(r#""{}" -- "%1""#, std::env::current_exe()?.display());
    let scheme = CURRENT_USER.create(KEY)?;
    scheme.set_string("", "URL:torTalk invite")?;
    scheme.set_string("URL Protocol", "")?;
    Ok(CURRENT_USER.create(command_key)?.set_string("", command)?)
}

/// True if the command starts with the quoted path of a program that is gone.
fn is_stale(command: &str) -> bool {
    let quoted = command.strip_prefix('"').and_then(|rest| rest.split_once('"'));
    quoted.is_some_and(|(program, _)| !Path::new(program).exists())
}
