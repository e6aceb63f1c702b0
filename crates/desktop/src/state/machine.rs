//! What the machine around the window does for it: clipboard, pictures, camera.

use std::path::PathBuf;
use std::sync::Arc;

use tortalk_node::invite::Invite;

use super::{About, Order, PersonId, Sheet, State};
use crate::prefs::Prefs;

/// Something that the machine around the window is to do.
#[derive(Debug, Clone, PartialEq)]
pub enum Machine {
    /// Put a text into the clipboard.
    Copy(String),
    /// Put the invite into the clipboard, as a picture.
    CopyCode(String),
    /// Save the invite as a picture; the person is asked where.
    SaveCode(String),
    /// Print the invite.
    PrintCode(String),
    /// Print, save or copy the recovery sheet.
    ExportSheet(Export, Sheet),
    /// Delete the temporary files of the recovery sheet.
    DiscardSheet,
    /// Read an invite from a picture; the person is asked which.
    OpenPicture,
    /// Read one from these files.
    ReadPictures(Vec<PathBuf>),
    /// Read one from the clipboard.
    ReadClipboard,
    /// Look through the camera, or stop.
    Camera(bool),
    /// Open an address in the browser.
    Browse(String),
    /// The person likes it so.
    Prefs(Box<Prefs>),
    /// Start with the computer, or not any more.
    Autostart(bool),
    /// Show a folder, or a file.
    Show(PathBuf),
    /// End torTalk, also in the background.
    Quit,
}

/// A way to get the recovery sheet out of the app.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Export {
    /// To a printer.
    Print,
    /// To a text file.
    Save,
    /// To the clipboard.
    Copy,
}

/// An invite that is read from a picture or a camera.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Scan {
    /// Something is being read.
    pub busy: bool,
    /// What was read, for the field of the dialog.
    pub invite: Option<String>,
    /// No code was found in it.
    pub nothing: bool,
    /// The camera.
    pub camera: Camera,
    /// Several pictures that were dropped at once, as far as they were read.
    pub dropped: Vec<Dropped>,
}

/// One of several pictures, or one of the invites in it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Dropped {
    /// The name of its file.
    pub file: String,
    /// What is in it.
    pub holds: Holds,
}

/// What is in a picture.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Holds {
    /// An invite.
    Invite(String),
    /// None.
    Nothing,
    /// It was not looked at: why.
    Unread(String),
}

/// The camera.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Camera {
    /// Nobody looks through it.
    #[default]
    Off,
    /// What it saw last.
    On(Option<Picture>),
}

/// A picture of a camera, a byte of grey for each point.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Picture {
    /// Points in a row.
    pub width: usize,
    /// Rows.
    pub height: usize,
    /// The points, row after row.
    pub grey: Arc<[u8]>,
}

impl State {
    pub(super) fn let_machine(&mut self, machine: Machine) -> Vec<Order> {
        match &machine {
            Machine::OpenPicture | Machine::ReadPictures(_) | Machine::ReadClipboard => {
                self.scan.busy = true;
                self.scan.nothing = false;
                (self.scan.invite, self.scan.dropped) = Default::default();
            }
            Machine::Camera(on) => {
                self.scan.camera = if *on { Camera::On(None) } else { Camera::Off };
            }
            Machine::ExportSheet(..) => self.recovery.is_exported = true,
            Machine::Prefs(prefs) => self.prefs = (**prefs).clone(),
            _ => {}
        }
        vec![Order::Machine(machine)]
    }

    /// Nobody is added any more.
    pub(super) fn scan_done(&mut self) -> Vec<Order> {
        let camera = std::mem::take(&mut self.scan).camera;
        let off = Order::Machine(Machine::Camera(false));
        if camera == Camera::Off { Vec::new() } else { vec![off] }
    }

    pub(super) fn scanned(&mut self, texts: Vec<String>) -> Vec<Order> {
        self.scan.busy = false;
        let invite = texts.into_iter().find(|text| is_invite(text));
        self.scan.nothing = invite.is_none();
        if invite.is_none() {
            return Vec::new();
        }
        self.scan.invite = invite;
        self.drop_notice(&About::Dialog);
        self.let_machine(Machine::Camera(false))
    }

    /// One of several pictures was read: the texts of its codes, or why there are none.
    pub(super) fn read_dropped(&mut self, file: &str, found: Result<Vec<String>, String>) {
        let mut holds: Vec<Holds> = match found {
            Ok(texts) => texts.into_iter().filter(|t| is_invite(t)).map(Holds::Invite).collect(),
            Err(line) => vec![Holds::Unread(line)],
        };
        if holds.is_empty() {
            holds.push(Holds::Nothing);
        }
        let first = !self.scan.dropped.iter().any(|dropped| self.is_new(dropped));
        let dropped = holds.into_iter().map(|holds| Dropped { file: file.to_owned(), holds });
        self.scan.dropped.extend(dropped);
        if first {
            self.take_dropped();
        }
    }

    /// Puts the next invite of somebody new into the field. False where there is none.
    pub(super) fn take_dropped(&mut self) -> bool {
        let next = self.scan.dropped.iter().find(|dropped| self.is_new(dropped));
        let Some(Dropped { holds: Holds::Invite(invite), .. }) = next else { return false };
        self.scan.invite = Some(invite.clone());
        true
    }

    fn is_new(&self, dropped: &Dropped) -> bool {
        let Holds::Invite(text) = &dropped.holds else { return false };
        Invite::find(text).is_ok_and(|invite| {
            let who = PersonId::new(&invite.identity().to_string());
            who != self.me.id && !self.people.contains_key(&who)
        })
    }
}

fn is_invite(text: &str) -> bool {
    text.trim().get(..5).is_some_and(|start| start.eq_ignore_ascii_case("mesh:"))
}
