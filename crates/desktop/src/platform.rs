//! Platform integration: executes each [`crate::state::PlatformCommand`] using
//! [`crate::system`].

use std::collections::BTreeMap;
use std::ffi::OsStr;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use eframe::egui::{Context, IconData, ViewportCommand};
use tortalk_media::Worker;

use crate::backend::{EventSender, profiles_dir};
use crate::i18n::Translator;
use crate::notice_text::NoticeText;
use crate::options::Options;
use crate::prefs::{self, Notifications};
use crate::state::{
    BackendEvent, Export, GreyFrame, NoticeScope, PersonId, PlatformCommand, RecoverySheet, State,
};
use crate::system::APP_NAME;
use crate::system::camera::{self, Camera, CameraError, CameraWatch};
use crate::system::files::{self, Dialog, Picked};
use crate::system::icon::{self, Badge};
use crate::system::notify::{INCOMING_CALL, Notification, Notifier};
use crate::system::print::{self, PrintOutcome};
use crate::system::private_folder::PrivateFolder;
use crate::system::qr::{self, Code, ReadError, Source};
use crate::system::tray::{self, Tray};
use crate::tr;

mod attachments;
mod autostart;
mod backup;
mod export;
mod indicators;
mod sheet;
mod voice;

use autostart::ProfileAutostart;
use indicators::Indicators;
pub(crate) use voice::Voice;

/// Pixels per module of a saved or copied QR code.
const CODE_SCALE: usize = 12;
/// File extensions of images that can be scanned for QR codes.
const IMAGE_EXTENSIONS: &[&str] = &["png", "jpg", "jpeg", "webp"];

/// Key of the notification that no profile is open. A chat's key is its identity.
const NOT_RECEIVING: &str = "not-receiving";

/// Platform services: notifications, tray, clipboard, camera and files.
pub struct PlatformServices {
    sender: EventSender,
    worker: Worker,
    notifier: Notifier,
    /// The subject of each contact's notification.
    notified: BTreeMap<PersonId, NotifiedMessage>,
    tray: Tray,
    /// True if the tray icon is visible.
    tray_shown: bool,
    paused: bool,
    /// True while the notification that no profile is open may be on screen.
    is_not_receiving_shown: bool,
    /// The id of the call that a notification announces, and its title.
    announced_call: Option<(u64, String)>,
    autostart: ProfileAutostart,
    camera: Arc<Mutex<Option<Camera>>>,
    /// Watches for cameras while the user may need one.
    camera_watch: Option<CameraWatch>,
    /// True if the notification service was probed for the settings page that is open.
    has_probed: bool,
    /// Holds the printable recovery sheet until its dialog closes.
    sheet_folder: Option<PrivateFolder>,
    /// The state last shown in the title and icons, so that they are only updated on change.
    shown: Option<(Indicators, &'static str)>,
}

/// The message that a notification is about.
struct NotifiedMessage {
    id: String,
    /// The notification's title, if its body is the message's text.
    title: Option<String>,
}

impl PlatformServices {
    /// Starts the services available on this host.
    pub fn new(options: &Options, sender: EventSender) -> Self {
        let profile = options.profile.as_deref().or(options.implied_profile.as_deref());
        let autostart = ProfileAutostart::new(profile);
        sender.send(BackendEvent::Autostart(autostart.is_on()));
        let clicked = sender.clone();
        let notifier = Notifier::start(move |click| {
            if ![NOT_RECEIVING, INCOMING_CALL].contains(&&*click.chat) {
                clicked.send(BackendEvent::ShowChat(PersonId::new(&click.chat)));
            }
            clicked.send(BackendEvent::Raise(click.activation_token));
        });
        #[cfg(target_os = "linux")]
        crate::system::motion::watch_reduced_motion({
            let sender = sender.clone();
            move |less| sender.send(BackendEvent::ReducedMotion(less))
        });
        let happened = sender.clone();
        let tray = Tray::start(
            Indicators::default().tray(&Translator::for_system_language()),
            move |event| {
                happened.send(BackendEvent::Tray(event));
            },
        );
        Self {
            sender,
            worker: options.worker.clone(),
            notifier,
            notified: BTreeMap::new(),
            tray,
            tray_shown: false,
            paused: false,
            is_not_receiving_shown: false,
            announced_call: None,
            autostart,
            camera: Arc::default(),
            camera_watch: None,
            has_probed: false,
            sheet_folder: None,
            shown: None,
        }
    }

    /// True while notifications are paused.
    pub const fn is_paused(&self) -> bool {
        self.paused
    }

    /// Makes "Open at login" refer to a profile that the user chose after the start.
    pub fn set_autostart_profile(&mut self, dir: &Path) {
        self.autostart = ProfileAutostart::new(Some(dir));
        self.report_autostart();
    }

    /// Reads and reports whether the profile opens at login.
    pub fn report_autostart(&self) {
        self.sender.send(BackendEvent::Autostart(self.autostart.is_on()));
    }

    /// Handles a tray event. Returns true if the app should quit.
    pub fn on_tray_event(&mut self, event: tray::Event) -> bool {
        match event {
            tray::Event::Shown(shown) => self.tray_shown = shown,
            tray::Event::Open(token) => self.sender.send(BackendEvent::Raise(token)),
            tray::Event::Pause => self.paused = !self.paused,
            tray::Event::Quit => return true,
        }
        false
    }

    /// Shows a notification for a message, or for a contact request if `name` is empty.
    pub fn notify(
        &mut self,
        words: &Translator,
        how: Notifications,
        (who, message_id): (&PersonId, &str),
        name: &str,
        text: &str,
    ) {
        if self.paused || how == Notifications::Off {
            return;
        }
        let somebody = || "torTalk".to_owned();
        let (title, text) = match how {
            // A stranger's text is only shown where it is labelled as coming from a stranger.
            _ if name.is_empty() => (somebody(), tr!(words, "notify-hello").into_owned()),
            Notifications::All => (name.to_owned(), text.to_owned()),
            Notifications::Names => (name.to_owned(), tr!(words, "notify-new").into_owned()),
            _ => (somebody(), tr!(words, "notify-somebody").into_owned()),
        };
        let shows_text = how == Notifications::All && !name.is_empty();
        let subject =
            NotifiedMessage { id: message_id.to_owned(), title: shows_text.then(|| title.clone()) };
        self.notified.insert(who.clone(), subject);
        self.notifier.show(who.as_str(), Notification { title, text, actions: Vec::new() });
    }

    /// Gives the notification about a message its new text, or withdraws it if there is none.
    pub fn revise(&mut self, who: &PersonId, message_id: &str, text: Option<String>) {
        let Some(subject) = self.notified.get(who).filter(|subject| subject.id == message_id)
        else {
            return;
        };
        match (text, subject.title.clone()) {
            (None, _) => self.withdraw(who),
            (Some(text), Some(title)) => {
                self.notifier
                    .update(who.as_str(), Notification { title, text, actions: Vec::new() });
            }
            (Some(_), None) => {}
        }
    }

    /// Announces the call with this id under this title, or withdraws the announcement.
    pub fn announce_call(&mut self, words: &Translator, call: Option<(u64, String)>) {
        let call = call.filter(|_| !self.paused);
        if call == self.announced_call {
            return;
        }
        match call.clone() {
            // No button answers, because the system's lock screen may show it.
            Some((_, title)) => {
                let text = words.tr("view-call-incoming").into_owned();
                self.notifier
                    .show(INCOMING_CALL, Notification { title, text, actions: Vec::new() });
            }
            None => self.notifier.withdraw(INCOMING_CALL),
        }
        self.announced_call = call;
    }

    /// Reports that the app, which is out of sight, is at a passphrase prompt or an error.
    pub fn notify_not_receiving(&mut self, words: &Translator) {
        let text = tr!(words, "system-not-receiving").into_owned();
        let note = Notification { title: APP_NAME.to_owned(), text, actions: Vec::new() };
        self.notifier.show(NOT_RECEIVING, note);
        self.is_not_receiving_shown = true;
    }

    /// Withdraws the notification of [`Self::notify_not_receiving`].
    pub fn withdraw_not_receiving(&mut self) {
        if std::mem::take(&mut self.is_not_receiving_shown) {
            self.notifier.withdraw(NOT_RECEIVING);
        }
    }

    /// Prepares for a new window, whose title and icon do not show the unread count yet.
    pub fn window_opened(&mut self) {
        self.shown = None;
    }

    /// Withdraws the notification about `who`.
    pub fn withdraw(&mut self, who: &PersonId) {
        self.notified.remove(who);
        self.notifier.withdraw(who.as_str());
    }

    /// True if a tray icon can restore the window after it is closed.
    pub const fn has_tray(&self) -> bool {
        self.tray_shown
    }

    /// Starts or stops watching for cameras.
    pub fn watch_cameras(&mut self, wanted: bool) {
        if !wanted {
            self.camera_watch = None;
        } else if self.camera_watch.is_none() {
            let sender = self.sender.clone();
            self.camera_watch =
                Some(CameraWatch::start(move |is| sender.send(BackendEvent::HasCamera(is))));
        }
    }

    /// Checks for a notification service, once each time that it becomes `wanted`.
    pub fn probe_notifications(&mut self, wanted: bool) {
        let is_due = !std::mem::replace(&mut self.has_probed, wanted) && wanted;
        if is_due {
            let sender = self.sender.clone();
            crate::system::notify::probe(move |is| sender.send(BackendEvent::CanNotify(is)));
        }
    }

    /// Keeps the title and the icons in step with the state.
    pub fn show_indicators(&mut self, ctx: &Context, words: &Translator, state: &State) {
        let indicators = Indicators::of(state);
        let now = (indicators.clone(), words.language.code);
        let before = self.shown.replace(now.clone());
        if before == Some(now) {
            return;
        }
        self.tray.show(indicators.tray(words));
        ctx.send_viewport_cmd(ViewportCommand::Title(indicators.title(words)));
        let unread = indicators.unread;
        if before.is_none_or(|(before, _)| (before.unread == 0) != (unread == 0)) {
            ctx.send_viewport_cmd(ViewportCommand::Icon(Some(Arc::new(window_icon(unread)))));
        }
    }

    /// Prints a profile's recovery sheet.
    pub fn print_sheet(&mut self, words: &Translator, sheet: &RecoverySheet, dir: Option<&Path>) {
        self.sheet_folder = sheet::print(sheet, dir, words, &self.sender);
    }

    /// Executes the commands that the app does not handle itself.
    pub fn execute(&mut self, words: &Arc<Translator>, machine: PlatformCommand) {
        match machine {
            PlatformCommand::CopyCode(invite) => self.copy_code(words, &invite),
            PlatformCommand::SaveCode(invite) => self.save_code(words, &invite),
            PlatformCommand::PrintCode(invite) => self.print_code(words, &invite),
            PlatformCommand::ChooseBackupTarget(file) => {
                backup::choose_target(&file, words, &self.sender)
            }
            PlatformCommand::ChooseBackupSource => backup::choose_source(words, &self.sender),
            PlatformCommand::ChooseExportFile(who, name, format) => {
                export::choose_file(who, &name, format, words, &self.sender);
            }
            PlatformCommand::ChooseDrive(purpose) => {
                attachments::choose_drive(purpose, words, &self.sender)
            }
            PlatformCommand::File(command) => attachments::execute(command, words, &self.sender),
            PlatformCommand::OpenPicture => self.open_picture(words),
            PlatformCommand::ReadPictures(paths) => {
                scan_images(&self.worker, paths, words, &self.sender)
            }
            PlatformCommand::ReadClipboard => {
                scan_image(&self.worker, Source::Clipboard, words, &self.sender)
            }
            PlatformCommand::Camera(on) => self.set_camera(words, on),
            PlatformCommand::ResumeNotifications => self.paused = false,
            PlatformCommand::Autostart(on) => self.set_autostart(on, NoticeScope::Page),
            PlatformCommand::RemoveAutostart => self.set_autostart(false, NoticeScope::Start),
            PlatformCommand::Show(folder) => {
                let (sender, line) = (
                    self.sender.clone(),
                    NoticeText::detailed("error-open-folder", folder.display()),
                );
                files::show(folder.into(), move |shown| {
                    if !shown {
                        sender.send(BackendEvent::Failed(NoticeScope::Page, line));
                    }
                });
            }
            PlatformCommand::OpenSettings(panel) => {
                let (sender, line) =
                    (self.sender.clone(), tr!(words, "chat-settings-failed").into_owned());
                crate::system::settings::open(panel, move || {
                    sender.send(BackendEvent::Failed(NoticeScope::App, line.into()));
                });
            }
            PlatformCommand::Browse(url) => {
                let (sender, line) =
                    (self.sender.clone(), tr!(words, "machine-no-browser").into_owned());
                files::show(url.into(), move |shown| {
                    if !shown {
                        sender.send(BackendEvent::Failed(NoticeScope::App, line.into()));
                    }
                });
            }
            PlatformCommand::OpenManual => self.open_manual(),
            PlatformCommand::ExportSheet(Export::Save, sheet) => {
                sheet::save(&sheet, words, &self.sender)
            }
            PlatformCommand::DiscardSheet => self.sheet_folder = None,
            PlatformCommand::Copy(_)
            | PlatformCommand::ExportSheet(Export::Copy | Export::Print, _)
            | PlatformCommand::Prefs(_)
            | PlatformCommand::Guard(_)
            | PlatformCommand::Quit => {}
        }
    }

    fn set_autostart(&self, on: bool, scope: NoticeScope) {
        if let Err(error) = self.autostart.set(on) {
            let line = NoticeText::detailed("error-autostart", error);
            self.sender.send(BackendEvent::Failed(scope, line));
        }
        self.report_autostart();
    }

    fn copy_code(&self, words: &Translator, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let (sender, failed) = (self.sender.clone(), tr!(words, "machine-not-copied").into_owned());
        let done = tr!(words, "people-code-copied").into_owned();
        qr::copy(code.picture(CODE_SCALE), move |copied| {
            sender.send(match copied {
                Ok(()) => BackendEvent::Succeeded(NoticeScope::Dialog, done),
                Err(_) => BackendEvent::Failed(NoticeScope::Dialog, failed.into()),
            });
        });
    }

    fn save_code(&self, words: &Arc<Translator>, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let name = tr!(words, "machine-invite-file").into_owned();
        let (sender, words) = (self.sender.clone(), Arc::clone(words));
        let dialog = titled(&words, "people-code-save");
        let dialog = dialog.set_file_name(format!("{name}.png")).add_filter("PNG", &["png"]);
        files::save(dialog, move |picked| {
            let path = match picked {
                Picked::Cancelled => return,
                Picked::File(path) => path,
                Picked::Unsupported => unused_path(&name, "png"),
            };
            let saved = tr!(words, "machine-saved", file = &path.display().to_string());
            qr::save(code.picture(CODE_SCALE), path, move |done| {
                sender.send(match done {
                    Ok(()) => BackendEvent::Succeeded(NoticeScope::Dialog, saved),
                    Err(error) => BackendEvent::Failed(
                        NoticeScope::Dialog,
                        NoticeText::detailed("error-save-file", error),
                    ),
                });
            });
        });
    }

    fn print_code(&self, words: &Translator, invite: &str) {
        let Some(code) = Code::new(invite) else { return };
        let name = tr!(words, "machine-invite-file").into_owned();
        let file = unused_path(&name, "pdf");
        let saved = tr!(words, "machine-saved", file = &file.display().to_string());
        let sender = self.sender.clone();
        print::print(code.page(), name, file, move |printed| {
            sender.send(match printed {
                Ok(PrintOutcome::Sent | PrintOutcome::Cancelled) => return,
                Ok(PrintOutcome::Opened(_) | PrintOutcome::Saved(_)) => {
                    BackendEvent::Succeeded(NoticeScope::Dialog, saved)
                }
                Err(error) => BackendEvent::Failed(
                    NoticeScope::Dialog,
                    NoticeText::detailed("error-print", error),
                ),
            });
        });
    }

    fn open_manual(&self) {
        let sender = self.sender.clone();
        let fail = move |line| sender.send(BackendEvent::Failed(NoticeScope::App, line));
        match tortalk_client::manual::front_page() {
            Ok(page) => {
                let line = NoticeText::detailed("error-open-manual", page.display());
                files::show(page.into(), move |shown| {
                    if !shown {
                        fail(line);
                    }
                });
            }
            Err(error) => fail(NoticeText::detailed("error-open-manual", error)),
        }
    }

    fn open_picture(&self, words: &Arc<Translator>) {
        let (sender, words) = (self.sender.clone(), Arc::clone(words));
        let dialog = titled(&words, "people-add-picture");
        let worker = self.worker.clone();
        files::open_many(dialog.add_filter("PNG, JPEG, WebP", IMAGE_EXTENSIONS), move |picked| {
            match picked {
                Ok(paths) if paths.is_empty() => sender.send(BackendEvent::ScanFinished),
                Ok(paths) => scan_images(&worker, paths, &words, &sender),
                Err(_) => {
                    sender.send(BackendEvent::ScanFinished);
                    let line = tr!(words, "machine-no-dialog").into_owned();
                    sender.send(BackendEvent::Failed(NoticeScope::Dialog, line.into()));
                }
            }
        });
    }

    fn set_camera(&self, words: &Arc<Translator>, on: bool) {
        let slot = Arc::clone(&self.camera);
        *slot.lock().unwrap_or_else(PoisonError::into_inner) = None;
        if !on {
            return;
        }
        let (sender, words) = (self.sender.clone(), Arc::clone(words));
        camera::list(move |devices| {
            let Some(device) = devices.into_iter().next() else {
                sender.send(BackendEvent::CameraOff);
                let line = tr!(words, "machine-no-camera").into_owned();
                return sender.send(BackendEvent::Failed(NoticeScope::Dialog, line.into()));
            };
            let seen = sender.clone();
            let camera = Camera::start(device, move |event| match event {
                camera::Event::Frame(picture) => {
                    seen.send(BackendEvent::CameraFrame(to_greyscale(&picture)))
                }
                camera::Event::Codes(codes) if codes.is_empty() => {}
                camera::Event::Codes(codes) => seen.send(BackendEvent::Scanned(codes)),
                camera::Event::Ended(fault) => {
                    seen.send(BackendEvent::CameraOff);
                    let line = words.tr(camera_error_message_id(fault)).into_owned();
                    seen.send(BackendEvent::Failed(NoticeScope::Dialog, line.into()));
                }
            });
            *slot.lock().unwrap_or_else(PoisonError::into_inner) = Some(camera);
        });
    }
}

fn scan_image(worker: &Worker, source: Source, words: &Arc<Translator>, sender: &EventSender) {
    let (words, sender) = (Arc::clone(words), sender.clone());
    qr::read(worker.clone(), source, move |found| match found {
        Ok(codes) => sender.send(BackendEvent::Scanned(codes)),
        Err(error) => {
            sender.send(BackendEvent::ScanFinished);
            sender.send(BackendEvent::Failed(
                NoticeScope::Dialog,
                words.tr(read_error_message_id(error)).into_owned().into(),
            ));
        }
    });
}

/// Scans dropped or chosen images. If there are several, each is reported separately.
fn scan_images(
    worker: &Worker,
    paths: Vec<PathBuf>,
    words: &Arc<Translator>,
    sender: &EventSender,
) {
    if let [path] = &paths[..] {
        return scan_image(worker, Source::File(path.clone()), words, sender);
    }
    let (words, sender, mut left) = (Arc::clone(words), sender.clone(), paths.len());
    qr::read_all(worker.clone(), paths, move |path, found| {
        let file = path.file_name().map(OsStr::to_string_lossy).unwrap_or_default().into_owned();
        let found = found.map_err(|error| words.tr(read_error_message_id(error)).into_owned());
        sender.send(BackendEvent::Dropped(file, found));
        left -= 1;
        if left == 0 {
            sender.send(BackendEvent::ScanFinished);
        }
    });
}

/// Returns the message id that explains why an image could not be scanned.
const fn read_error_message_id(error: ReadError) -> &'static str {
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
const fn camera_error_message_id(fault: CameraError) -> &'static str {
    match fault {
        CameraError::Gone => "machine-camera-gone",
        CameraError::Busy => "machine-camera-busy",
        CameraError::Denied => "machine-camera-denied",
        CameraError::Unknown => "machine-camera-unknown",
    }
}

fn to_greyscale(picture: &crate::system::Picture) -> GreyFrame {
    let [width, height] = picture.size;
    let light = |dot: &[u8; 4]| {
        let sum: u16 = dot[..3].iter().map(|&part| u16::from(part)).sum();
        u8::try_from(sum / 3).unwrap_or(u8::MAX)
    };
    GreyFrame { width, height, grey: picture.rgba.as_chunks::<4>().0.iter().map(light).collect() }
}

/// Returns a file dialog that is named after the control which opens it.
fn titled(words: &Translator, id: &str) -> Dialog {
    Dialog::new().set_title(format!("{} – {APP_NAME}", words.tr(id).trim_end_matches('…')))
}

/// Returns the default directory for saved files.
fn home() -> PathBuf {
    std::env::home_dir().unwrap_or_else(std::env::temp_dir)
}

/// Returns a free name in that directory, for a file whose place the user has not chosen.
fn unused_path(stem: &str, extension: &str) -> PathBuf {
    let mut file = home().join(format!("{stem}.{extension}"));
    let mut number = 1;
    while file.symlink_metadata().is_ok() {
        number += 1;
        file.set_file_name(format!("{stem} {number}.{extension}"));
    }
    file
}

/// Returns the path of the preferences file.
pub fn prefs_file(folder: Option<&Path>) -> Option<PathBuf> {
    Some(profiles_dir(folder)?.join(prefs::FILE))
}

/// Returns the window icon.
pub fn window_icon(unread: u64) -> IconData {
    let mark = if unread == 0 { Badge::Plain } else { Badge::Unread };
    let picture = icon::icon(64, mark);
    let [width, height] = picture.size.map(|side| u32::try_from(side).unwrap_or(0));
    IconData { rgba: picture.rgba, width, height }
}

#[cfg(test)]
mod tests;
