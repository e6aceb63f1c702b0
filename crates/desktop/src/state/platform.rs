//! Platform commands and their state: clipboard, images and camera.

use std::path::PathBuf;
use std::sync::Arc;

use tortalk_node::invite::{GroupLink, Invite};

use super::{Effect, ExportFormat, NoticeScope, PersonId, RecoverySheet, State};
use crate::prefs::Prefs;

/// A command for the platform layer.
#[derive(Debug, Clone, PartialEq)]
pub enum PlatformCommand {
    /// Copy text to the clipboard.
    Copy(String),
    /// Copy the invite to the clipboard as a QR code image.
    CopyCode(String),
    /// Save the invite as an image, asking the user where.
    SaveCode(String),
    /// Print the invite.
    PrintCode(String),
    /// Print, save or copy the recovery sheet.
    ExportSheet(Export, RecoverySheet),
    /// Delete the temporary files of the recovery sheet.
    DiscardSheet,
    /// Ask where to save a backup, suggesting this file.
    ChooseBackupTarget(PathBuf),
    /// Ask where to export the conversation with the contact of this name.
    ChooseExportFile(PersonId, String, ExportFormat),
    /// Ask for a drive.
    ChooseDrive(super::DriveUse),
    /// Ask for a backup to restore.
    ChooseBackupSource,
    /// Choose, paste or show attachments.
    File(super::files::FileCommand),
    /// Scan an invite from an image that the user picks.
    OpenPicture,
    /// Scan invites from these files.
    ReadPictures(Vec<PathBuf>),
    /// Scan an invite from the clipboard.
    ReadClipboard,
    /// Start or stop the camera.
    Camera(bool),
    /// Open a URL in the browser.
    Browse(String),
    /// Open a panel of the system's settings.
    OpenSettings(crate::system::settings::Panel),
    /// Save and apply these preferences.
    Prefs(Box<Prefs>),
    /// Save and apply these settings of the idle lock and of "Erase at once".
    Guard(crate::guard::Guard),
    /// End the pause of notifications.
    ResumeNotifications,
    /// Enable or disable starting at login.
    Autostart(bool),
    /// Remove every autostart entry that opens the profile.
    RemoveAutostart,
    /// Reveal a directory or file.
    Show(PathBuf),
    /// Quit, including the background process.
    Quit,
    /// Open the manual in the browser.
    OpenManual,
}

/// A destination for the recovery sheet.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Export {
    /// To a printer.
    Print,
    /// To a text file.
    Save,
    /// To the clipboard.
    Copy,
}

/// State of scanning an invite from an image or camera.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Scan {
    /// True while a scan is in progress.
    pub busy: bool,
    /// The invite that the dialog asks about.
    pub invite: Option<String>,
    /// True if the last scan found no invite.
    pub found_nothing: bool,
    /// The camera.
    pub camera: CameraState,
    /// Results so far for several images dropped at once.
    pub dropped: Vec<DroppedImage>,
}

/// The result for one of several dropped images, or for one invite in it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DroppedImage {
    /// The file name.
    pub file: String,
    /// The scan result.
    pub content: ImageContent,
}

/// The result of scanning an image.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImageContent {
    /// An invite.
    Invite(String),
    /// No invite.
    Nothing,
    /// The image could not be read, for this reason.
    Unreadable(String),
}

/// The camera state.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum CameraState {
    /// The camera is not in use.
    #[default]
    Off,
    /// The camera is running. Holds its latest frame.
    On(Option<GreyFrame>),
}

/// A greyscale camera frame, one byte per pixel.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GreyFrame {
    /// Width in pixels.
    pub width: usize,
    /// Height in pixels.
    pub height: usize,
    /// The pixels in row-major order.
    pub grey: Arc<[u8]>,
}

impl State {
    pub(super) fn handle_platform_command(&mut self, machine: PlatformCommand) -> Vec<Effect> {
        match &machine {
            PlatformCommand::OpenPicture
            | PlatformCommand::ReadPictures(_)
            | PlatformCommand::ReadClipboard => {
                self.scan.busy = true;
                self.scan.found_nothing = false;
                (self.scan.invite, self.scan.dropped) = Default::default();
            }
            PlatformCommand::Camera(on) => {
                self.scan.camera = if *on { CameraState::On(None) } else { CameraState::Off };
            }
            PlatformCommand::File(super::files::FileCommand::ChooseAvatar(of)) => {
                self.avatar_choice.is_for_group = !of.is_note_to_self();
            }
            PlatformCommand::ExportSheet(..) => self.recovery.is_exported = true,
            PlatformCommand::Prefs(prefs) => {
                let before = std::mem::replace(&mut self.prefs, (**prefs).clone());
                // The notifications on screen may show more than the new setting allows.
                if before.notifications < prefs.notifications {
                    let effect = Effect::Platform(machine);
                    return self.withdraw_notifications().into_iter().chain([effect]).collect();
                }
            }
            _ => {}
        }
        vec![Effect::Platform(machine)]
    }

    /// Resets the scan state and stops the camera.
    pub(super) fn reset_scan(&mut self) -> Vec<Effect> {
        let effects = Vec::from_iter(self.stop_camera());
        self.scan = Scan::default();
        effects
    }

    pub(super) fn stop_camera(&mut self) -> Option<Effect> {
        let was_on = std::mem::take(&mut self.scan.camera) != CameraState::Off;
        was_on.then_some(Effect::Platform(PlatformCommand::Camera(false)))
    }

    pub(super) fn on_scanned(&mut self, texts: Vec<String>) -> Vec<Effect> {
        self.scan.busy = false;
        let invite = texts.into_iter().find(|text| is_invite(text));
        self.scan.found_nothing = invite.is_none();
        if invite.is_none() {
            return Vec::new();
        }
        self.scan.invite = invite;
        self.drop_notice(&NoticeScope::Dialog);
        self.handle_platform_command(PlatformCommand::Camera(false))
    }

    /// Records the result for one of several dropped images: its QR code texts, or an error.
    pub(super) fn on_dropped_image(&mut self, file: &str, found: Result<Vec<String>, String>) {
        let mut holds: Vec<ImageContent> = match found {
            Ok(texts) => {
                texts.into_iter().filter(|t| is_invite(t)).map(ImageContent::Invite).collect()
            }
            Err(line) => vec![ImageContent::Unreadable(line)],
        };
        if holds.is_empty() {
            holds.push(ImageContent::Nothing);
        }
        let first = !self.scan.dropped.iter().any(|dropped| self.is_new(dropped));
        let dropped =
            holds.into_iter().map(|holds| DroppedImage { file: file.to_owned(), content: holds });
        self.scan.dropped.extend(dropped);
        if first {
            self.next_dropped_invite();
        }
    }

    /// Puts the next dropped invite of a non-contact into the field. Returns false if there is
    /// none.
    pub(super) fn next_dropped_invite(&mut self) -> bool {
        let next = self.scan.dropped.iter().find(|dropped| self.is_new(dropped));
        let Some(DroppedImage { content: ImageContent::Invite(invite), .. }) = next else {
            return false;
        };
        self.scan.invite = Some(invite.clone());
        true
    }

    fn is_new(&self, dropped: &DroppedImage) -> bool {
        let ImageContent::Invite(text) = &dropped.content else { return false };
        GroupLink::find(text).is_ok()
            || Invite::find(text).is_ok_and(|invite| {
                let who = PersonId::new(&invite.identity().to_string());
                who != self.me.id && !self.people.contains_key(&who)
            })
    }
}

/// A damaged invite and a linking code count too, so that each is explained.
fn is_invite(text: &str) -> bool {
    text.trim().get(..5).is_some_and(|start| start.eq_ignore_ascii_case("mesh:"))
        || Invite::find(text).is_ok()
        || GroupLink::find(text).is_ok()
        || tortalk_client::devices::has_linking_code(text)
}
