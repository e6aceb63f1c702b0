//! An isolated network namespace, with no route in or out.

use std::process::{Command, Stdio};

use super::Problem;

/// Environment variable that is set for the process inside the namespace.
const INSIDE: &str = "TORTALK_SHOW_INSIDE_NAMESPACE";

/// One veth pair, for two nodes in one namespace.
pub(crate) const ONE_PAIR: &str = "ip link add lan0 type veth peer name lan1\n\
    ip addr add 10.77.0.1/24 dev lan0\n\
    ip link set lan0 up\n\
    ip link set lan1 up\n";

/// Returns only inside a new network namespace, configured by the shell script `setup`. Outside
/// one, this process execs `unshare` and then itself again with `arguments`.
///
/// The namespace is anonymous, so it disappears with all its contents when its last process exits,
/// for whatever reason.
pub(crate) fn enter(arguments: &[String], setup: &str) -> Result<(), Problem> {
    if std::env::var_os(INSIDE).is_some() {
        return Ok(());
    }
    let this = std::env::current_exe()
        .map_err(|error| format!("cannot find the current executable: {error}"))?;
    // Non-root users also need a user namespace.
    let is_root = Command::new("id").arg("-u").output().is_ok_and(|out| out.stdout == b"0\n");
    let flags = if is_root { "-n" } else { "-rn" };
    check(flags)?;
    let setup = format!("set -e\nip link set lo up\n{setup}exec \"$@\"");
    let mut command = Command::new("unshare");
    command.args([flags, "sh", "-c", &setup, "sh"]).arg(this).args(arguments);
    command.env(INSIDE, "1").stdin(Stdio::null());
    Err(become_it(&mut command))
}

/// Execs the command; returns only on failure.
#[cfg(unix)]
fn become_it(command: &mut Command) -> Problem {
    use std::os::unix::process::CommandExt as _;
    format!("cannot start unshare: {}", command.exec())
}

#[cfg(not(unix))]
fn become_it(_command: &mut Command) -> Problem {
    "network namespaces need Linux".to_owned()
}

/// Checks that namespaces can be created and that `ip` is installed.
fn check(flags: &str) -> Result<(), Problem> {
    for (program, arguments, package) in
        [("unshare", [flags, "true"], "util-linux"), ("ip", ["-Version", ""], "iproute2")]
    {
        let arguments = arguments.iter().filter(|argument| !argument.is_empty());
        let output = Command::new(program)
            .args(arguments)
            .output()
            .map_err(|error| format!("cannot start {program} ({error}): install {package}"))?;
        if !output.status.success() {
            let why = String::from_utf8_lossy(&output.stderr);
            return Err(format!(
                "network namespaces are unavailable ({}): run as root, or allow user namespaces",
                why.trim()
            ));
        }
    }
    Ok(())
}
