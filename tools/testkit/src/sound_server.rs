//! A private PulseAudio server, whose microphones a test speaks into and whose speakers it records.

use std::fs::{self, File};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use tempfile::TempDir;

/// The samples of [`crate::speech`].
const FORMAT: [&str; 5] =
    ["--raw", "--format=float32le", "--rate=16000", "--channels=1", "--latency-msec=200"];
const BYTES_PER_SECOND: u64 = 64_000;

/// A running server. Every method panics if PulseAudio or its tools are missing or fail.
pub struct SoundServer {
    _process: Running,
    folder: TempDir,
}

/// A microphone or speaker that can be unplugged.
pub struct Plug(String);

impl SoundServer {
    /// Starts a server whose default devices have the names `microphone` and `speaker`.
    pub fn start() -> Self {
        let server = Self::without_devices();
        server.add_speaker("speaker");
        server.add_microphone("microphone");
        server.control(&["set-default-sink", "speaker"]);
        server.control(&["set-default-source", "microphone"]);
        server
    }

    /// Starts a server that has no devices yet.
    pub fn without_devices() -> Self {
        let folder = tempfile::tempdir().expect("a folder");
        let (root, mut command) = (folder.path(), Command::new("pulseaudio"));
        command.args(["-n", "--daemonize=no", "--exit-idle-time=-1", "--use-pid-file=no"]);
        command.args(["--disable-shm", "--realtime=no", "--high-priority=no", "-L"]);
        let socket = root.join("socket").display().to_string();
        command.arg(format!("module-native-protocol-unix auth-anonymous=1 socket={socket}"));
        // Without the user's environment, the server cannot find their session.
        command.env_clear().envs(std::env::var_os("PATH").map(|path| ("PATH", path)));
        command.env("HOME", root).env("XDG_RUNTIME_DIR", root).stderr(Stdio::null());
        for bus in ["DBUS_SESSION_BUS_ADDRESS", "DBUS_SYSTEM_BUS_ADDRESS"] {
            command.env(bus, format!("unix:path={}/no-bus", root.display()));
        }
        let server = Self { _process: Running::start(&mut command), folder };
        let answers = || server.client("pactl").arg("info").output().expect("pactl").status;
        wait_until("the server starts", || answers().success());
        server
    }

    /// Returns the path of the socket, which is also the value for `PULSE_SERVER`.
    pub fn socket(&self) -> PathBuf {
        self.folder.path().join("socket")
    }

    /// Plugs in a speaker.
    pub fn add_speaker(&self, name: &str) -> Plug {
        let properties = format!("sink_properties=device.description={name}");
        let name = format!("sink_name={name}");
        let format = ["norewinds=1", "rate=16000", "channels=1"];
        Plug(self.control(
            &[&["load-module", "module-null-sink", &name, &properties], &format[..]].concat(),
        ))
    }

    /// Plugs in a microphone. It hears the speaker `before_NAME`, which is added too, because a
    /// call does not take a speaker's monitor for a microphone.
    pub fn add_microphone(&self, name: &str) -> Plug {
        self.add_speaker(&format!("before_{name}"));
        let master = format!("master=before_{name}.monitor");
        let properties = format!("source_properties=device.description={name}");
        let name = format!("source_name={name}");
        Plug(self.control(&["load-module", "module-remap-source", &master, &name, &properties]))
    }

    /// Removes a device.
    pub fn unplug(&self, plug: Plug) {
        self.control(&["unload-module", plug.0.trim()]);
    }

    /// Runs `pactl`, and returns its output.
    pub fn control(&self, arguments: &[&str]) -> String {
        let output = self.client("pactl").args(arguments).output().expect("pactl");
        assert!(output.status.success(), "{arguments:?}: {output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    /// Returns the names of the microphones from which torTalk records.
    pub fn microphones_in_use(&self) -> Vec<String> {
        self.in_use("source-outputs", "sources", "Source: ")
    }

    /// Returns the names of the speakers to which torTalk plays.
    pub fn speakers_in_use(&self) -> Vec<String> {
        self.in_use("sink-inputs", "sinks", "Sink: ")
    }

    /// Speaks into a microphone, and returns when that is done.
    pub fn speak(&self, microphone: &str, samples: &[f32]) {
        let path = self.folder.path().join(format!("{microphone}.spoken"));
        fs::write(&path, Vec::from_iter(samples.iter().flat_map(|it| it.to_le_bytes())))
            .expect("a file");
        let mut player = self.client("pacat");
        player.args(FORMAT).arg(format!("--device=before_{microphone}")).arg(path);
        assert!(player.status().expect("pacat").success(), "cannot speak into {microphone}");
    }

    /// Returns what a speaker plays during `action` and for 1.5 s after it.
    pub fn record(&self, speaker: &str, action: impl FnOnce()) -> Vec<f32> {
        let path = self.folder.path().join(format!("{speaker}.heard"));
        let mut recorder = self.client("pacat");
        recorder.arg("--record").args(FORMAT).arg(format!("--device={speaker}.monitor"));
        let _recorder = Running::start(recorder.stdout(File::create(&path).expect("a file")));
        let length = || fs::metadata(&path).expect("the recording").len();
        wait_until("the recording starts", || length() > 0);
        action();
        let end = length() + BYTES_PER_SECOND * 3 / 2;
        wait_until("the recording goes on", || length() >= end);
        let bytes = fs::read(&path).expect("the recording");
        bytes.as_chunks().0.iter().copied().map(f32::from_le_bytes).collect()
    }

    fn in_use(&self, streams: &str, devices: &str, label: &str) -> Vec<String> {
        let (streams, devices) =
            (self.control(&["list", streams]), self.control(&["list", "short", devices]));
        let name = |stream: &str| {
            let index = stream.lines().find_map(|line| line.trim().strip_prefix(label))?;
            let row = devices.lines().find_map(|row| row.strip_prefix(&format!("{index}\t")))?;
            row.split('\t').next().map(str::to_owned)
        };
        let ours = streams.split("\n\n").filter(|it| it.contains("application.name = \"torTalk\""));
        ours.filter_map(name).collect()
    }

    fn client(&self, program: &str) -> Command {
        let (mut command, root) = (Command::new(program), self.folder.path());
        command.env("HOME", root).env("XDG_RUNTIME_DIR", root).env("LC_ALL", "C");
        command.arg("--server").arg(self.socket());
        command
    }
}

fn wait_until(what: &str, mut check: impl FnMut() -> bool) {
    let deadline = Instant::now() + Duration::from_secs(30);
    while !check() {
        assert!(Instant::now() < deadline, "timed out before {what}");
        std::thread::sleep(Duration::from_millis(20));
    }
}

struct Running(Child);

impl Running {
    fn start(command: &mut Command) -> Self {
        Self(command.spawn().expect("PulseAudio and its tools are installed"))
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        let _ended = self.0.kill().and_then(|()| self.0.wait());
    }
}
