//! Child processes that end with the test.

use std::io::{BufRead as _, BufReader};
use std::process::{Child, Command, ExitStatus, Stdio};

use rustix::process::{Pid, Signal, kill_process};

/// A child process, stopped and reaped on drop.
pub(super) struct Process {
    child: Child,
    stop_signal: Signal,
}

impl Process {
    /// Starts a server. It is stopped with SIGTERM, so it removes its sockets and children.
    #[track_caller]
    pub(super) fn server(command: &mut Command) -> Self {
        Self { child: spawn(command.stderr(Stdio::null())), stop_signal: Signal::TERM }
    }

    /// Starts a server that prints one line (its address) when it is ready.
    #[track_caller]
    pub(super) fn server_with_address(command: &mut Command) -> (Self, String) {
        let mut server = Self::server(command.stdout(Stdio::piped()));
        let mut line = String::new();
        let stdout = server.child.stdout.as_mut().expect("stdout is piped");
        BufReader::new(stdout).read_line(&mut line).expect("the address is text");
        assert!(!line.is_empty(), "{command:?} exited before it was ready");
        (server, line.trim().to_owned())
    }

    /// Starts a process that is stopped with SIGKILL, which also works after SIGSTOP.
    #[track_caller]
    pub(super) fn client(command: &mut Command) -> Self {
        Self { child: spawn(command), stop_signal: Signal::KILL }
    }

    pub(super) fn id(&self) -> u32 {
        self.child.id()
    }

    pub(super) fn exit_status(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().expect("the process is our child")
    }

    /// Does nothing once the process has exited, because its id may have been reused.
    pub(super) fn signal(&mut self, signal: Signal) {
        if self.exit_status().is_none() {
            kill_process(Pid::from_child(&self.child), signal).expect("the process is our child");
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        self.signal(self.stop_signal);
        let _reaped = self.child.wait();
    }
}

/// Runs a tool to completion. Returns its standard output, or `None` if it reports failure.
#[track_caller]
pub(super) fn output(command: &mut Command) -> Option<String> {
    let child = spawn(command.stdout(Stdio::piped()).stderr(Stdio::null()));
    let output = child.wait_with_output().expect("the process is our child");
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).into_owned())
}

#[track_caller]
fn spawn(command: &mut Command) -> Child {
    match command.spawn() {
        Ok(child) => child,
        Err(error) => {
            panic!("{:?} does not start ({error}): see .ci/lib/install.sh", command.get_program())
        }
    }
}
