//! Platform integration: executes each [`crate::state::Machine`] using [`crate::system`].

use std::ffi::{OsStr, OsString};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use eframe::egui::{Context, IconData, ViewportCommand};

use crate::backend::{Tell, folder_of_profiles};
use crate::notice_text::NoticeText;
use crate::options::Options;
use crate::prefs::{self, Notifications, Prefs};
use crate::say;
use crate::state::{About, Export, Machine, News, PersonId, Picture};
use crate::system::APP_NAME;
use crate::system::autostart::Autostart;
use crate::system::camera::{self, Camera, Fault, Watch};
use crate::system::files::{self, Dialog, Picked};
use crate::system::icon::{self, Mark};
use crate::system::motion;
use crate::system::notify::{Note, Notifier};
use crate::system::print::{self, Printed};
use crate::system::qr::{self, Code, ReadError, Source};
use crate::system::tray::{self, Tray};
use crate::words::Words;

mod sheet;

/// Pixels per module of a saved or copied QR code.
const CODE_SCALE: usize = 12;
/// File extensions of images that can be scanned for QR codes.
const PICTURES: &[&str] = &["png", "jpg", "jpeg", "webp"];

/// Key of the notification that no profile is open. All other keys are identities.
const NOT_RECEIVING: &str = "not-receiving";

/// Platform services: notifications, tray, clipboard, camera and files.
pub struct Surroundings {
    tell: Tell,
    prefs_file: Option<PathBuf>,
    notifier: Notifier,
    tray: Tray,
    /// True if the tray icon is visible.
    tray_shown: bool,
    paused: bool,
    autostart: Option<Autostart>,
    camera: Arc<Mutex<Option<Camera>>>,
    /// Watches for cameras while the user may need one.
    cameras: Option<Watch>,
    /// Holds the printable recovery sheet until its dialog closes.
    sheet_folder: Option<tempfile::TempDir>,
    /// The state last shown in the title and icons, so that they are only updated on change.
    shown: Option<(u64, bool, &'static str)>,
}

impl Surroundings {
    /// Starts the services available on this host.
    pub fn new(options: &Options, tell: Tell) -> Self {
        let profile = options.profile.as_ref().map(|dir| dir.clone().into_os_string());
        let arguments: Vec<OsString> =
            profile.map(|dir| vec!["--profile".into(), dir]).unwrap_or_default();
        let autostart = Autostart::here(&arguments).ok();
        if let Some(Err(error)) = autostart.as_ref().map(Autostart::follow) {
            tracing::warn!(%error, "could not update the autostart file");
        }
        tell.news(News::Autostart(autostart.as_ref().map(Autostart::is_on)));
        let clicked = tell.clone();
        let notifier = Notifier::start(move |click| {
            if click.chat != NOT_RECEIVING {
                clicked.news(News::Show(PersonId::new(&click.chat)));
            }
            clicked.news(News::Raise(click.activation_token));
        });
        let asked = tell.clone();
        motion::follow(move |less| asked.news(News::LessMotion(less)));
        let happened = tell.clone();
        let tray = Tray::start(look(&Words::of_system(), 0, false), move |event| {
            happened.news(News::Tray(event));
        });
        Self {
            prefs_file: prefs_file(options.folder.as_deref()),
            tell,
            notifier,
            tray,
            tray_shown: false,
            paused: false,
            autostart,
            camera: Arc::default(),
            cameras: None,
            sheet_folder: None,
            shown: None,
        }
    }

    /// Loads the preferences.
    pub fn prefs(&self) -> Prefs {
        self.prefs_file.as_deref().map_or_else(Prefs::default, Prefs::load)
    }

    /// Saves the preferences.
    pub fn save(&self, prefs: &Prefs) {
        let Some(file) = &self.prefs_file else { return };
        if let Err(error) = prefs.save(file) {
            let line =
                NoticeText::detailed("error-settings-save", format!("{}: {error}", file.display()));
            self.tell.news(News::Told(About::Page, line));
        }
    }

    /// Handles a tray event. Returns true if the app should quit.
    pub fn at_tray(&mut self, event: tray::Event) -> bool {
        match event {
            tray::Event::Shown(shown) => self.tray_shown = shown,
            tray::Event::Open(token) => self.tell.news(News::Raise(token)),
            tray::Event::Pause => self.paused = !self.paused,
            tray::Event::Quit => return true,
        }
        false
    }

    /// Shows a notification for a message, or for a contact request if `name` is empty.
    pub fn notify(
        &self,
        words: &Words,
        how: Notifications,
        who: &PersonId,
        name: &str,
        text: &str,
    ) {
        if self.paused || how == Notifications::Off {
            return;
        }
        let somebody = || "torTalk".to_owned();
        let (title, text) = match how {
            // A stranger's text is only shown where it is labelled as coming from a stranger.
            _ if name.is_empty() => (somebody(), say!(words, "notify-hello").into_owned()),
            Notifications::All => (name.to_owned(), text.to_owned()),
            Notifications::Names => (name.to_owned(), say!(words, "notify-new").into_owned()),
            _ => (somebody(), say!(words, "notify-somebody").into_owned()),
        };
        self.notifier.show(who.as_str(), Note { title, text, actions: Vec::new() });
    }

    /// Reports that a hidden start got no further than a passphrase prompt or an error.
    pub fn notify_not_receiving(&self, words: &Words) {
        let text = say!(words, "system-not-receiving").into_owned();
        let note = Note { title: APP_NAME.to_owned(), text, actions: Vec::new() };
        self.notifier.show(NOT_RECEIVING, note);
    }

    /// Prepares for a new window, whose title and icon do not show the unread count yet.
    pub fn window_opened(&mut self) {
        self.shown = None;
        self.notifier.withdraw(NOT_RECEIVING);
    }

    /// Withdraws the notification about `who`.
    pub fn withdraw(&self, who: &PersonId) {
        self.notifier.withdraw(who.as_str());
    }

    /// True if a tray icon can restore the window after it is closed.
    pub const fn has_tray(&self) -> bool {
        self.tray_shown
    }

    /// Starts or stops watching for cameras.
    pub fn look_for_cameras(&mut self, wanted: bool) {
        if !wanted {
            self.cameras = None;
        } else if self.cameras.is_none() {
            let tell = self.tell.clone();
            self.cameras = Some(Watch::start(move |is| tell.news(News::HasCamera(is))));
        }
    }

    /// Shows the unread count in the title and icons.
    pub fn show_unread(&mut self, ctx: &Context, words: &Words, unread: u64) {
        let now = (unread, self.paused, words.language.code);
        let before = self.shown.replace(now);
        if before == Some(now) {
            return;
        }
        self.tray.show(look(words, unread, self.paused));
        let title = match unread {
            0 => "torTalk".to_owned(),
            count => say!(words, "title-unread", count = count),
        };
        ctx.send_viewport_cmd(ViewportCommand::Title(title));
        if before.is_none_or(|(before, ..)| (before == 0) != (unread == 0)) {
            ctx.send_viewport_cmd(ViewportCommand::Icon(Some(Arc::new(window_icon(unread)))));
        }
    }

    /// Executes the commands that the app does not handle itself.
    pub fn carry_out(&mut self, words: &Arc<Words>, machine: Machine) {
        match machine {
            Machine::CopyCode(invite) => self.copy_code(words, &invite),
            Machine::SaveCode(invite) => self.save_code(words, &invite),
            Machine::PrintCode(invite) => self.print_code(words, &invite),
            Machine::OpenPicture => self.open_picture(words),
            Machine::ReadPictures(paths) => read_dropped(paths, words, &self.tell),
            Machine::ReadClipboard => read(Source::Clipboard, words, &self.tell),
            Machine::Camera(on) => self.look_through(words, on),
            Machine::Autostart(on) => self.start_with_computer(on),
            Machine::Show(folder) => {
                let (tell, line) = (
                    self.tell.clone(),
                    NoticeText::detailed("error-open-folder", folder.display()),
                );
                files::show(folder.into(), move |shown| {
                    if !shown {
                        tell.news(News::Told(About::Page, line));
                    }
                });
            }
            Machine::Browse(url) => {
                let (tell, line) =
                    (self.tell.clone(), say!(words, "machine-no-browser").into_owned());
                files::show(url.into(), move |shown| {
                    if !shown {
                        tell.news(News::Told(About::App, line.into()));
                    }
                });
            }
            Machine::ExportSheet(Export::Print, sheet) => {
                self.sheet_folder = sheet::print(&sheet, words, &self.tell);
            }
            Machine::ExportSheet(Export::Save, sheet) => sheet::save(&sheet, words, &self.tell),
            Machine::DiscardSheet => self.sheet_folder = None,
            Machine::Copy(_)
            | Machine::ExportSheet(Export::Copy, _)
            | Machine::Prefs(_)
            | Machine::Quit => {}
        }
    }

    fn start_with_computer(&self, on: bool) {
        let Some(autostart) = &self.autostart else { return };
        let changed = if on { autostart.turn_on() } else { autostart.turn_off() };
        if let Err(error) = changed {
            self.tell.news(News::Told(About::Page, NoticeText::detailed("error-autostart", error)));
        }
        self.tell.news(News::Autostart(Some(autostart.is_on())));
    }

    fn copy_code(&self, words: &Words, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let (tell, failed) = (self.tell.clone(), say!(words, "machine-not-copied").into_owned());
        qr::copy(code.picture(CODE_SCALE), move |copied| {
            if copied.is_err() {
                tell.news(News::Told(About::Dialog, failed.into()));
            }
        });
    }

    fn save_code(&self, words: &Arc<Words>, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let name = say!(words, "machine-invite-file").into_owned();
        let (tell, words) = (self.tell.clone(), Arc::clone(words));
        let dialog = Dialog::new().set_file_name(format!("{name}.png")).add_filter("PNG", &["png"]);
        files::save(dialog, move |picked| {
            let path = match picked {
                Picked::Nothing => return,
                Picked::File(path) => path,
                Picked::NotHere => home().join(format!("{name}.png")),
            };
            let saved = say!(words, "machine-saved", file = &path.display().to_string());
            qr::save(code.picture(CODE_SCALE), path, move |done| {
                tell.news(match done {
                    Ok(()) => News::Succeeded(About::Dialog, saved),
                    Err(error) => {
                        News::Told(About::Dialog, NoticeText::detailed("error-save-file", error))
                    }
                });
            });
        });
    }

    fn print_code(&self, words: &Words, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let name = say!(words, "machine-invite-file").into_owned();
        let file = home().join(format!("{name}.pdf"));
        let saved = say!(words, "machine-saved", file = &file.display().to_string());
        let tell = self.tell.clone();
        print::print(code.page(), name, file, move |printed| {
            tell.news(match printed {
                Ok(Printed::Sent | Printed::Cancelled | Printed::Opened(_)) => return,
                Ok(Printed::Saved(_)) => News::Succeeded(About::Dialog, saved),
                Err(error) => News::Told(About::Dialog, NoticeText::detailed("error-print", error)),
            });
        });
    }

    fn open_picture(&self, words: &Arc<Words>) {
        let (tell, words) = (self.tell.clone(), Arc::clone(words));
        files::open(Dialog::new().add_filter("PNG, JPEG, WebP", PICTURES), move |picked| {
            match picked {
                Picked::File(path) => read(Source::File(path), &words, &tell),
                Picked::Nothing => tell.news(News::ScanOver),
                Picked::NotHere => {
                    tell.news(News::ScanOver);
                    let line = say!(words, "machine-no-dialog").into_owned();
                    tell.news(News::Told(About::Dialog, line.into()));
                }
            }
        });
    }

    fn look_through(&self, words: &Arc<Words>, on: bool) {
        let slot = Arc::clone(&self.camera);
        *slot.lock().unwrap_or_else(PoisonError::into_inner) = None;
        if !on {
            return;
        }
        let (tell, words) = (self.tell.clone(), Arc::clone(words));
        camera::list(move |devices| {
            let Some(device) = devices.into_iter().next() else {
                tell.news(News::CameraOff);
                let line = say!(words, "machine-no-camera").into_owned();
                return tell.news(News::Told(About::Dialog, line.into()));
            };
            let seen = tell.clone();
            let camera = Camera::start(device, move |event| match event {
                camera::Event::Frame(picture) => seen.news(News::Seen(grey(&picture))),
                camera::Event::Codes(codes) if codes.is_empty() => {}
                camera::Event::Codes(codes) => seen.news(News::Scanned(codes)),
                camera::Event::Ended(fault) => {
                    seen.news(News::CameraOff);
                    let line = words.say(why_no_pictures(fault)).into_owned();
                    seen.news(News::Told(About::Dialog, line.into()));
                }
            });
            *slot.lock().unwrap_or_else(PoisonError::into_inner) = Some(camera);
        });
    }
}

fn read(source: Source, words: &Arc<Words>, tell: &Tell) {
    let (words, tell) = (Arc::clone(words), tell.clone());
    qr::read(source, move |found| match found {
        Ok(codes) => tell.news(News::Scanned(codes)),
        Err(error) => {
            tell.news(News::ScanOver);
            tell.news(News::Told(About::Dialog, words.say(why_unread(error)).into_owned().into()));
        }
    });
}

/// Scans dropped images. If there are several, each is reported separately.
fn read_dropped(paths: Vec<PathBuf>, words: &Arc<Words>, tell: &Tell) {
    if let [path] = &paths[..] {
        return read(Source::File(path.clone()), words, tell);
    }
    let (words, tell, mut left) = (Arc::clone(words), tell.clone(), paths.len());
    qr::read_all(paths, move |path, found| {
        let file = path.file_name().map(OsStr::to_string_lossy).unwrap_or_default().into_owned();
        let found = found.map_err(|error| words.say(why_unread(error)).into_owned());
        tell.news(News::Dropped(file, found));
        left -= 1;
        if left == 0 {
            tell.news(News::ScanOver);
        }
    });
}

/// Returns the message id that explains why an image could not be scanned.
const fn why_unread(error: ReadError) -> &'static str {
    match error {
        ReadError::Unreadable(ErrorKind::NotFound) => "machine-file-gone",
        ReadError::Unreadable(ErrorKind::PermissionDenied) => "machine-file-denied",
        ReadError::Unreadable(_) => "machine-file-unread",
        ReadError::NotAPicture => "machine-file-no-picture",
        ReadError::TooLarge => "machine-file-large",
        ReadError::NothingCopied => "machine-nothing-copied",
    }
}

/// Returns the message id that explains a camera error.
const fn why_no_pictures(fault: Fault) -> &'static str {
    match fault {
        Fault::Gone => "machine-camera-gone",
        Fault::Busy => "machine-camera-busy",
        Fault::Denied => "machine-camera-denied",
        Fault::Unknown => "machine-camera-unknown",
    }
}

fn look(words: &Words, unread: u64, paused: bool) -> tray::Look {
    tray::Look {
        mark: if unread == 0 { Mark::Plain } else { Mark::Unread },
        paused,
        open: say!(words, "tray-open").into_owned(),
        pause: say!(words, "tray-pause").into_owned(),
        quit: say!(words, "tray-quit").into_owned(),
    }
}

fn grey(picture: &crate::system::Picture) -> Picture {
    let [width, height] = picture.size;
    let light = |dot: &[u8]| {
        let sum: u16 = dot[..3].iter().map(|&part| u16::from(part)).sum();
        u8::try_from(sum / 3).unwrap_or(u8::MAX)
    };
    Picture { width, height, grey: picture.rgba.chunks_exact(4).map(light).collect() }
}

/// Returns the default directory for saved files.
fn home() -> PathBuf {
    std::env::home_dir().unwrap_or_else(std::env::temp_dir)
}

/// Returns the path of the preferences file.
pub fn prefs_file(folder: Option<&Path>) -> Option<PathBuf> {
    Some(folder_of_profiles(folder)?.join(prefs::FILE))
}

/// Returns the window icon.
pub fn window_icon(unread: u64) -> IconData {
    let mark = if unread == 0 { Mark::Plain } else { Mark::Unread };
    let picture = icon::icon(64, mark);
    let [width, height] = picture.size.map(|side| u32::try_from(side).unwrap_or(0));
    IconData { rgba: picture.rgba, width, height }
}

#[cfg(test)]
mod tests;
