//! A running worker, as its parent sees it.

use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::Duration;
use std::{env, io, thread};

use super::message::{self, Reply, Request};
use super::{ARGUMENT, Worker, WorkerError};

/// The variables needed to load a program. The rest of the environment may hold secrets.
const INHERITED_VARIABLES: [&str; 5] =
    ["PATH", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH", "LIBHEIF_PLUGIN_PATH", "SystemRoot"];

/// A worker process, which is killed on drop. On Linux it also ends with the thread that started
/// it, so it must stay on that thread.
pub(crate) struct Process {
    child: Child,
    timeout: Duration,
    /// Ends the worker when this process exits.
    #[cfg(windows)]
    _job: Option<win32job::Job>,
}

impl Process {
    /// Starts a worker, in `directory` if one is given.
    pub(crate) fn start(worker: &Worker, directory: Option<&Path>) -> Result<Self, WorkerError> {
        let failed = |error: io::Error| WorkerError::Start(error.kind());
        let program = worker.program.clone().map_or_else(own_executable, Ok).map_err(failed)?;
        let mut command = Command::new(program);
        command.arg(ARGUMENT).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null());
        let inherited = INHERITED_VARIABLES.map(|name| Some((name, env::var_os(name)?)));
        command.env_clear().envs(inherited.into_iter().flatten());
        if let Some(directory) = directory {
            command.current_dir(directory);
        }
        // In its own process group, the worker survives a Ctrl-C that only ends a recording.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        #[cfg(windows)]
        std::os::windows::process::CommandExt::creation_flags(&mut command, CREATE_NO_WINDOW);
        let child = command.spawn().map_err(failed)?;
        Ok(Self {
            #[cfg(windows)]
            _job: assign_job(&child).ok(),
            child,
            timeout: worker.timeout,
        })
    }

    /// Sends a request and reads a reply of at most `bytes_max` bytes.
    pub(crate) fn call(
        &mut self,
        request: Request<'_>,
        bytes_max: usize,
    ) -> Result<Reply, WorkerError> {
        self.exchange(request, |output| message::read_reply(output, bytes_max))
    }

    /// Sends a request and passes the worker's output to `read`, all within the timeout.
    pub(crate) fn exchange<T: Send>(
        &mut self,
        request: Request<'_>,
        read: impl FnOnce(&mut ChildStdout) -> Result<T, WorkerError> + Send,
    ) -> Result<T, WorkerError> {
        let (mut input, mut output) = self.take_pipes()?;
        let (sender, receiver) = mpsc::channel();
        // Pipes have no portable timeout, so another thread blocks on them. Killing the worker
        // closes them and releases that thread.
        let transfer = move || {
            let written = request.write(&mut input).map_err(|_| WorkerError::Crashed);
            let result = written.and_then(|()| read(&mut output));
            sender.send(result.map(|value| (value, input, output))).ok();
        };
        let (value, input, output) = thread::scope(|scope| {
            let spawned = thread::Builder::new().spawn_scoped(scope, transfer);
            spawned.map_err(|error| WorkerError::Start(error.kind()))?;
            receiver.recv_timeout(self.timeout).unwrap_or_else(|error| {
                self.child.kill().ok();
                Err(match error {
                    RecvTimeoutError::Timeout => WorkerError::TimedOut,
                    RecvTimeoutError::Disconnected => WorkerError::Crashed,
                })
            })
        })?;
        (self.child.stdin, self.child.stdout) = (Some(input), Some(output));
        Ok(value)
    }

    /// Hands over the pipes, to a caller that then has to enforce [`Self::timeout`].
    pub(crate) fn take_pipes(&mut self) -> Result<(ChildStdin, ChildStdout), WorkerError> {
        self.child.stdin.take().zip(self.child.stdout.take()).ok_or(WorkerError::Crashed)
    }

    pub(crate) const fn timeout(&self) -> Duration {
        self.timeout
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        // Both fail only if the process has already been reaped.
        self.child.kill().ok();
        self.child.wait().ok();
    }
}

/// This also keeps the console's Ctrl-C from the worker.
#[cfg(windows)]
const CREATE_NO_WINDOW: u32 = 0x0800_0000;

/// Without a job, an orphaned worker still exits when it next uses its pipes.
#[cfg(windows)]
fn assign_job(child: &Child) -> Result<win32job::Job, win32job::JobError> {
    use std::os::windows::io::AsRawHandle as _;

    let mut limits = win32job::ExtendedLimitInfo::new();
    let job = win32job::Job::create_with_limit_info(limits.limit_kill_on_job_close())?;
    job.assign_process(child.as_raw_handle() as isize)?;
    Ok(job)
}

fn own_executable() -> io::Result<PathBuf> {
    // This link leads to the running file even after its path was replaced.
    let link = Path::new("/proc/self/exe");
    if cfg!(target_os = "linux") && link.exists() {
        Ok(link.to_owned())
    } else {
        env::current_exe()
    }
}
