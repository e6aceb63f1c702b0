//! The session: display, window manager, session bus, accessibility bus and home folder.

use std::collections::BTreeMap;
use std::ffi::{OsStr, OsString};
use std::fs::{self, DirBuilder, File};
use std::os::unix::fs::{DirBuilderExt as _, chown, symlink};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use tempfile::TempDir;
use tortalk_desktop::prefs::Prefs;
use zbus::{Connection, block_on, connection};

use super::accessibility::ScreenReader;
use super::process::{Process, output};
use super::{App, LoginManager, Notifications, Profile, TIMEOUT, TrayHost, wait_eq, wait_until};

/// User and group id of `nobody`.
const NOBODY: u32 = 65534;
const HARNESS_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/screen/harness");

/// An X11 selection.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Selection {
    /// Used by Ctrl+C and Ctrl+V.
    Clipboard,
    /// Set by selecting text, pasted with the middle button.
    Primary,
}

/// A desktop session that shares nothing with the host or with other tests.
pub(crate) struct Desktop {
    pub(super) reader: ScreenReader,
    session: Session,
}

impl Desktop {
    /// An X11 session with room for the app's default window, without tray or notifications.
    pub(crate) fn new() -> Self {
        Self::with_screen(1440, 1000)
    }

    /// An X11 session with a screen of this size in pixels.
    pub(crate) fn with_screen(width: u32, height: u32) -> Self {
        let mut session = Session::new();
        session.start_x11(width, height);
        Self { reader: session.start_accessibility(), session }
    }

    /// A Wayland session under headless sway. The X11 helpers for windows, input and selections
    /// do not work in it; use `swaymsg`.
    pub(crate) fn wayland() -> Self {
        let mut session = Session::new();
        session.start_wayland();
        Self { reader: session.start_accessibility(), session }
    }

    /// Provides a file dialog in which the user chooses `ü.txt` in the home folder.
    pub(crate) fn install_file_dialog(&self) {
        let link = self.session.path("bin/zenity");
        fs::remove_file(&link).expect("the placeholder exists");
        symlink(Path::new(HARNESS_DIR).join("zenity"), link).expect("a symlink");
    }

    /// The home folder.
    pub(crate) fn home(&self) -> PathBuf {
        self.session.path("home")
    }

    /// The folder with the named profiles and `window.toml`.
    pub(crate) fn data_dir(&self) -> PathBuf {
        self.home().join(".local/share/torTalk")
    }

    /// Writes `window.toml`.
    pub(crate) fn set_prefs(&self, toml: &str) {
        fs::write(self.data_dir().join("window.toml"), toml).expect("the folder is writable");
    }

    /// Reads `window.toml`.
    pub(crate) fn prefs(&self) -> Prefs {
        Prefs::load(&self.data_dir().join("window.toml"))
    }

    /// A profile with an identity of this name, which opens straight to the contact list.
    pub(crate) fn profile(&self, name: &str) -> Profile {
        let profile = self.empty_profile(name);
        profile.create(name, None);
        profile
    }

    /// A profile folder with only network settings, which opens to the welcome screen.
    pub(crate) fn empty_profile(&self, name: &str) -> Profile {
        Profile::new(self.data_dir().join(name.to_lowercase()), self.session.path("peers"))
    }

    /// Starts the app and waits until its window has the keyboard focus.
    #[track_caller]
    pub(crate) fn launch(&self, profile: &Profile) -> App<'_> {
        let app = self.spawn(&mut self.app_command(profile));
        app.focus();
        app
    }

    /// The command line of [`Self::launch`], for adding arguments or environment variables.
    pub(crate) fn app_command(&self, profile: &Profile) -> Command {
        let mut command = self.command(env!("CARGO_BIN_EXE_tortalk-desktop"));
        command.arg("--profile").arg(profile.dir());
        // The lock must not talk to the host's login manager.
        command.env("DBUS_SYSTEM_BUS_ADDRESS", &self.session.env["DBUS_SESSION_BUS_ADDRESS"]);
        command
    }

    /// Starts the app without waiting for a window.
    pub(crate) fn spawn(&self, command: &mut Command) -> App<'_> {
        App::spawn(self, command)
    }

    /// A command that runs inside this session.
    pub(crate) fn command(&self, program: impl AsRef<OsStr>) -> Command {
        self.session.command(program)
    }

    /// Runs a tool inside this session. Returns its output, or `None` if it reports failure.
    #[track_caller]
    pub(crate) fn run(&self, program: &str, args: &[&str]) -> Option<String> {
        output(self.command(program).args(args))
    }

    /// Starts a notification daemon that records what it is asked to show.
    pub(crate) fn notifications(&self) -> Notifications {
        Notifications::start(self.session.connect())
    }

    /// Starts a stand-in for logind and the screen saver.
    pub(crate) fn login_manager(&self) -> LoginManager {
        LoginManager::start(self.session.connect())
    }

    /// Starts a tray host. Dropping it removes the tray.
    pub(crate) fn tray(&self) -> TrayHost {
        TrayHost::start(self.session.connect())
    }

    /// Starts an unlocked GNOME Keyring whose files are in the folder `name`. Dropping it stops it.
    #[track_caller]
    pub(crate) fn key_store(&self, name: &str) -> impl Sized + use<> {
        let password = self.session.path("password");
        fs::write(&password, "login password").expect("the folder is writable");
        let is_running = || {
            let mut ask = self.command("dbus-send");
            ask.args(["--print-reply", "--dest=org.freedesktop.secrets"]);
            ask.args(["/org/freedesktop/secrets", "org.freedesktop.Secret.Service.ReadAlias"]);
            output(ask.arg("string:default")).is_some_and(|reply| reply.contains("login"))
        };
        wait_until("the earlier key store to leave the bus", || !is_running());
        let mut daemon = self.command("gnome-keyring-daemon");
        daemon.args(["--foreground", "--unlock", "--components=secrets"]);
        daemon.env("XDG_DATA_HOME", self.session.path(name));
        let daemon = Process::server(daemon.stdin(File::open(password).expect("it was written")));
        wait_until("the key store", is_running);
        daemon
    }

    /// The text in a selection; empty if there is none.
    pub(crate) fn selection(&self, selection: Selection) -> String {
        // xclip waits without limit for an owner that does not answer.
        let args = ["10", "xclip", "-out", "-selection", selection.name()];
        self.run("timeout", &args).unwrap_or_default()
    }

    /// Puts text into a selection, as another application would.
    #[track_caller]
    pub(crate) fn set_selection(&self, selection: Selection, text: &str) {
        let file = self.session.path("selection");
        fs::write(&file, text).expect("the folder is writable");
        // xclip forks a process that serves the selection and exits with the X server.
        let mut xclip = self.command("xclip");
        xclip.args(["-in", "-selection", selection.name()]).stderr(Stdio::null());
        let status = xclip.stdin(File::open(file).expect("it was just written")).status();
        assert!(status.expect("xclip is installed").success());
        wait_eq(|| self.selection(selection), text);
    }

    /// Puts data of one media type on the clipboard, as another application would.
    #[track_caller]
    pub(crate) fn copy_data(&self, media_type: &str, data: &[u8]) {
        let file = self.session.path("selection");
        fs::write(&file, data).expect("the folder is writable");
        let mut xclip = self.command("xclip");
        xclip.args(["-in", "-selection", "clipboard", "-t", media_type]).arg(file);
        assert!(xclip.stderr(Stdio::null()).status().expect("xclip is installed").success());
        let list = ["10", "xclip", "-out", "-selection", "clipboard", "-t", "TARGETS"];
        let is_offered = || self.run("timeout", &list).is_some_and(|all| all.contains(media_type));
        wait_until("the clipboard's new owner", is_offered);
    }

    /// Puts a text on the clipboard, and stops the program that serves it until the result is
    /// dropped.
    #[track_caller]
    pub(crate) fn copy_and_freeze(&self) -> impl Sized + use<> {
        let file = self.session.path("selection");
        fs::write(&file, "frozen").expect("the folder is writable");
        let (copy, paste) = if self.session.env.contains_key("WAYLAND_DISPLAY") {
            (&["wl-copy", "--foreground", "frozen"][..], &["10", "wl-paste"][..])
        } else {
            let file = file.to_str().expect("a path in UTF-8");
            let paste = &["10", "xclip", "-out", "-selection", "clipboard"][..];
            (&["xclip", "-quiet", "-selection", "clipboard", file][..], paste)
        };
        let mut owner =
            Process::client(self.command(copy[0]).args(&copy[1..]).stderr(Stdio::null()));
        let is_copied = || self.run("timeout", paste).is_some_and(|text| text.contains("frozen"));
        wait_until("the clipboard's new owner", is_copied);
        owner.signal(rustix::process::Signal::STOP);
        owner
    }

    /// Starts PulseAudio with a speaker that discards sound, and a microphone that records it.
    #[track_caller]
    pub(crate) fn start_sound_server(&mut self) {
        let mut server = self.command("pulseaudio");
        server.args(["-n", "--daemonize=no", "--exit-idle-time=-1", "--use-pid-file=no"]);
        server.args(["--disable-shm", "--realtime=no", "--high-priority=no"]);
        server.args(["-L", "module-null-sink norewinds=1"]);
        server.args(["-L", "module-native-protocol-unix auth-anonymous=1"]);
        server.env("DBUS_SYSTEM_BUS_ADDRESS", &self.session.env["DBUS_SESSION_BUS_ADDRESS"]);
        self.session.servers.push(Process::server(&mut server));
        wait_until("the sound server", || self.session.path("run/pulse/native").exists());
    }

    /// The URLs and files that were passed to `xdg-open` or the browser, oldest first.
    pub(crate) fn opened(&self) -> Vec<String> {
        let log = fs::read_to_string(self.session.path("opened")).unwrap_or_default();
        log.lines().map(str::to_owned).collect()
    }
}

impl Selection {
    const fn name(self) -> &'static str {
        match self {
            Self::Clipboard => "clipboard",
            Self::Primary => "primary",
        }
    }
}

/// The servers of a session and the environment that leads to them.
struct Session {
    servers: Vec<Process>,
    env: BTreeMap<&'static str, OsString>,
    dir: TempDir,
    /// Separate from `dir`, because the compositor may run as another user.
    compositor_dir: Option<TempDir>,
}

impl Session {
    fn new() -> Self {
        let dir = tempfile::tempdir().expect("a temporary folder");
        let path = |name: &str| dir.path().join(name);
        for folder in ["home/.local/share/torTalk", "run", "bin"] {
            let made = DirBuilder::new().recursive(true).mode(0o700).create(path(folder));
            made.expect("the folder is writable");
        }
        // A script written here could fail with "Text file busy" while other threads fork.
        symlink(Path::new(HARNESS_DIR).join("xdg-open"), path("bin/xdg-open")).expect("a symlink");
        // The session has no file dialog, whatever the host has installed.
        symlink("/bin/false", path("bin/zenity")).expect("a symlink");
        let mut search_path = path("bin").into_os_string();
        search_path.push(":");
        search_path.push(std::env::var_os("PATH").unwrap_or_default());
        let env = BTreeMap::from([
            ("PATH", search_path),
            ("HOME", path("home").into()),
            ("XDG_RUNTIME_DIR", path("run").into()),
            ("LANG", "C.UTF-8".into()),
            ("GSETTINGS_BACKEND", "memory".into()),
            ("LIBGL_ALWAYS_SOFTWARE", "1".into()),
            // Xvfb reports an arbitrary physical size, from which winit would derive a scale.
            ("WINIT_X11_SCALE_FACTOR", "1".into()),
        ]);
        let mut session = Self { servers: Vec::new(), env, dir, compositor_dir: None };
        let mut bus = session.command("dbus-daemon");
        bus.arg(format!("--config-file={HARNESS_DIR}/session.conf"));
        let (bus, address) =
            Process::server_with_address(bus.args(["--nofork", "--print-address"]));
        session.servers.push(bus);
        session.env.insert("DBUS_SESSION_BUS_ADDRESS", address.into());
        session
    }

    fn start_x11(&mut self, width: u32, height: u32) {
        let mut xvfb = self.command("Xvfb");
        xvfb.args(["-displayfd", "1", "-nolisten", "tcp", "-noreset", "-screen", "0"]);
        let (xvfb, number) = Process::server_with_address(xvfb.arg(format!("{width}x{height}x24")));
        self.servers.push(xvfb);
        self.env.insert("DISPLAY", format!(":{number}").into());
        // Openbox misses windows that are mapped before it runs its start-up command.
        let ready = self.path("openbox-ready");
        let mut openbox = self.command("openbox");
        openbox.arg("--config-file").arg(format!("{HARNESS_DIR}/openbox.xml"));
        openbox.args(["--startup", "touch ../openbox-ready"]);
        self.servers.push(Process::server(&mut openbox));
        wait_until("the window manager", || ready.exists());
    }

    fn start_wayland(&mut self) {
        let dir = self.compositor_dir.insert(tempfile::tempdir().expect("a folder")).path();
        let (config, ipc, display) = (dir.join("config"), dir.join("ipc"), dir.join("wayland-1"));
        let settings = "xwayland disable\nswaybg_command -\noutput * resolution 1280x860\n";
        fs::write(&config, settings).expect("the folder is writable");
        let mut sway = Command::new("sway");
        sway.env_clear().env("PATH", &self.env["PATH"]).current_dir(dir).stdin(Stdio::null());
        sway.envs([("WLR_BACKENDS", "headless"), ("WLR_RENDERER", "pixman")]);
        sway.env("XDG_RUNTIME_DIR", dir).env("SWAYSOCK", &ipc).arg("--config").arg(&config);
        // Sway must run as an unprivileged user.
        if rustix::process::geteuid().is_root() {
            for path in [dir, &config] {
                chown(path, Some(NOBODY), Some(NOBODY)).expect("root may change owners");
            }
            sway.uid(NOBODY).gid(NOBODY);
        }
        self.servers.push(Process::server(&mut sway));
        self.env.extend([("SWAYSOCK", ipc.into()), ("WAYLAND_DISPLAY", display.into())]);
        let version = || output(self.command("swaymsg").args(["-t", "get_version"]));
        wait_until("the compositor", || version().is_some());
    }

    fn start_accessibility(&mut self) -> ScreenReader {
        let mut launcher = self.command("/usr/libexec/at-spi-bus-launcher");
        self.servers.push(Process::server(launcher.arg("--launch-immediately")));
        ScreenReader::enable(&self.connect())
    }

    fn path(&self, name: &str) -> PathBuf {
        self.dir.path().join(name)
    }

    fn command(&self, program: impl AsRef<OsStr>) -> Command {
        let mut command = Command::new(program);
        command.env_clear().envs(&self.env).current_dir(self.path("home"));
        command.stdin(Stdio::null()).stdout(Stdio::null());
        command
    }

    fn connect(&self) -> Connection {
        connect(&self.env["DBUS_SESSION_BUS_ADDRESS"].to_string_lossy())
    }
}

impl Drop for Session {
    fn drop(&mut self) {
        // Later servers depend on earlier ones.
        while self.servers.pop().is_some() {}
    }
}

/// Connects to the bus at `address`.
pub(super) fn connect(address: &str) -> Connection {
    let builder = connection::Builder::address(address);
    block_on(builder.method_timeout(TIMEOUT / 6).build()).expect("the bus is running")
}
