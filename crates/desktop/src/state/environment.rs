//! The state around the chats: the profile, the node's process and the host's desktop.

use std::collections::BTreeSet;
use std::path::PathBuf;

use tortalk_client::profiles::KeyStoreFault;

use super::PersonId;

/// The profile's place and protection, and the operations that close and reopen it.
#[derive(Debug, Default)]
pub struct ProfileState {
    /// Directory of the profile that was last opened or tried.
    pub folder: Option<PathBuf>,
    /// Its passphrase status.
    pub passphrase: PassphraseStatus,
    /// The reason why the system's key store has not opened it.
    pub key_store_fault: Option<KeyStoreFault>,
    /// True until the user answers the offer to protect it.
    pub(super) is_protection_offered: bool,
    /// True if another program has it open while the app is locked.
    pub is_open_elsewhere: bool,
    /// The percentage done, while a slow migration of the database delays opening.
    pub migration: Option<u8>,
    /// The percentage done, while it is re-encrypted under a new key.
    pub key_change: Option<u8>,
    /// The earlier profiles that a restore has moved aside. Erasing deletes them too.
    pub replaced: Vec<PathBuf>,
    /// Those of them that open without a passphrase.
    pub unprotected: Vec<PathBuf>,
    /// True if the user locked the app during a restart, a passphrase change or a recovery
    /// operation.
    pub lock_is_pending: bool,
    /// True from "Restart torTalk" until the profile is open again, or has failed to open.
    pub(super) is_restarting: bool,
    /// The chat that was open when the user locked the app, until it is open again.
    pub(super) chat_before_lock: Option<PersonId>,
    /// True if another page covered that chat.
    pub(super) was_chat_covered: bool,
}

/// A profile's passphrase status.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct PassphraseStatus {
    /// True if the profile has a passphrase.
    pub is_set: bool,
    /// True while the passphrase is being set, changed or removed.
    pub is_changing: bool,
    /// True if the system's key store protects the profile instead.
    pub uses_key_store: bool,
}

impl PassphraseStatus {
    /// True if a copy of the profile's folder does not open by itself.
    pub const fn is_protected(self) -> bool {
        self.is_set || self.uses_key_store
    }
}

/// The condition of the node that runs the profile.
#[derive(Debug, Default)]
pub struct NodeState {
    /// True if another process runs it, so that it outlives the window.
    pub is_shared: bool,
    /// True while a shared node is overdue with the answer to a write.
    pub(crate) is_stalled: bool,
    /// True if the lock screen has replaced the chats because a shared node has stopped, until the
    /// user tries to unlock.
    pub was_lost: bool,
    /// True if it is too old to store drafts, mutes and notices. The app then keeps them.
    pub(crate) lacks_chat_state: bool,
    /// True while a setting is in effect that it has not been able to write.
    pub(crate) settings_unsaved: bool,
}

/// The user's work that the node has not stored yet.
#[derive(Debug, Default)]
pub(super) struct Pending {
    /// The number of texts from the composer that the node has not answered for.
    pub(super) texts: usize,
    /// The number of forwards of large files that wait for the profile to reopen.
    pub(super) forwards: u32,
    /// The ids of messages that were read while the store could not be written.
    pub(super) reads: BTreeSet<String>,
}

/// The abilities and the condition of the desktop. They outlast a profile.
#[derive(Debug, Clone, Copy, Default)]
pub struct HostState {
    /// True if the user is looking at the window.
    pub is_attended: bool,
    /// True if a camera is available for scanning.
    pub has_camera: bool,
    /// True if torTalk starts at login; `None` if that is unsupported.
    pub autostart: Option<bool>,
    /// True while notifications are paused from the tray menu.
    pub notifications_paused: bool,
    /// True if there was no notification service when the settings were last opened.
    pub notifier_missing: bool,
    /// True if there is no tray to hide in.
    pub tray_missing: bool,
    /// True if the window receives no dropped files, as on Wayland.
    pub drop_unsupported: bool,
    /// True if the system's settings can be opened.
    pub has_system_settings: bool,
    /// The settings of the idle lock and of "Erase at once".
    pub guard: crate::guard::Guard,
    /// For each [`super::EraseTrigger`], true if the user has tried it before arming it.
    pub tried: [bool; 2],
    /// True if a lock replaces the process.
    pub relaunches: bool,
    /// True while the process is about to be replaced.
    pub is_relaunching: bool,
}
