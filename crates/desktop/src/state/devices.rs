//! The user's devices, and the linking of one as each of the two devices sees it.
//!
//! ```text
//! main device   Passphrase ─► Opening ─► Open ⇄ Confirming ─► Accepted
//! new device    form ─► empty profile ─► link_device ─► digits ─► chats
//! ```

use tortalk_node::control::protocol::{DeviceLine, DeviceRole, DevicesView, Request, Response};

use super::views::Refresh;
use super::{
    Action, Dialog, Effect, NoticeScope, Page, ProfileStage, RequestFailure, RequestTag, Secret,
    State,
};
use crate::notice_text::NoticeText;

/// The user's devices, and the progress of a linking.
#[derive(Debug, Default)]
pub struct Devices {
    /// The engine's view, once it has arrived. An older node has none.
    pub view: Option<DevicesView>,
    /// The step of "Link a device", while that dialog is open.
    pub step: Option<LinkStep>,
    /// True while the form for a main device's code replaces the other screens.
    pub shows_form: bool,
    /// True from submitting that form until the node has answered.
    pub is_asking: bool,
    /// The code and this device's name, until the new profile is open.
    pending: Option<(Secret, String)>,
    /// The ids of the devices that were linked before the dialog was opened.
    earlier: Vec<String>,
    /// True if "Link a device" opens with the profile, which was moved here from a phone.
    pub(super) links_next: bool,
    refresh: Refresh,
    /// True if a command has answered since the query in flight was sent.
    is_overtaken: bool,
}

/// A step of "Link a device".
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LinkStep {
    /// The profile's passphrase is needed.
    Passphrase {
        /// One is being checked.
        busy: bool,
    },
    /// The code is requested.
    Opening,
    /// The node has answered. The view has the code for as long as it is valid.
    Open,
    /// The digits are being checked.
    Confirming,
    /// The digits were right.
    Accepted,
}

/// A user action on the devices.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum DeviceAction {
    /// Show the code if this is the profile's passphrase.
    Authorize(Secret),
    /// Start again after the code has ended.
    NewCode,
    /// Link the device that shows these digits.
    Confirm {
        /// The six digits.
        digits: String,
        /// The id of a device to unlink in its place.
        replace: Option<String>,
    },
    /// Unlink the device with this id.
    Unlink(String),
    /// Open or close the form for a main device's code.
    ShowForm(bool),
    /// Ask to become a linked device. At the first start, this creates the profile.
    Ask {
        /// The main device's code.
        code: Secret,
        /// This device's name.
        name: String,
        /// The passphrase of the new profile.
        passphrase: Option<Secret>,
    },
    /// Withdraw that request.
    Withdraw,
}

/// The purpose of a request about devices.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeviceTag {
    /// The view is fetched.
    View,
    /// A code is requested.
    Opened,
    /// The digits were entered.
    Confirmed,
    /// A linking was ended.
    Cancelled,
    /// A device is unlinked.
    Unlinked,
    /// This device asks to be linked.
    Asked,
}

impl Devices {
    /// Returns this device's role.
    pub fn role(&self) -> DeviceRole {
        self.view.as_ref().map_or(DeviceRole::Main, |view| view.role)
    }

    /// Returns the main device and the linked ones.
    pub fn all(&self) -> &[DeviceLine] {
        self.view.as_ref().map_or(&[], |view| &view.devices)
    }

    /// Returns the id of the text that says where a deletion applies. `alone` is for one device.
    pub fn deletion_text(&self, alone: &'static str) -> &'static str {
        let has_others = self.view.as_ref().is_some_and(DevicesView::has_others);
        if has_others { "devices-deletes-on-all" } else { alone }
    }

    /// Returns the device that the open dialog has linked, once the engine lists it.
    pub fn newly_linked(&self) -> Option<&DeviceLine> {
        let is_new = |one: &&DeviceLine| !one.is_main && !self.earlier.contains(&one.id);
        self.all().iter().find(is_new).filter(|_| self.step == Some(LinkStep::Accepted))
    }

    /// True while this device's own linking takes the place of the chats.
    pub fn covers_chats(&self) -> bool {
        self.shows_form || self.role() == DeviceRole::Linking
    }

    /// True if this device was unlinked, so that it can only be read.
    pub fn is_read_only(&self) -> bool {
        self.role() == DeviceRole::Unlinked
    }

    pub(super) fn refresh(&mut self) -> Option<Effect> {
        self.refresh.start().then(|| request(Request::Devices, DeviceTag::View))
    }

    /// Ends the dialog's linking. Returns the request that cancels its code, if it may have one.
    pub(crate) fn end_linking(&mut self) -> Option<Effect> {
        let step = self.step.take()?;
        self.view.iter_mut().for_each(|view| view.offer = None);
        matches!(step, LinkStep::Opening | LinkStep::Open | LinkStep::Confirming)
            .then(|| request(Request::CancelDeviceLink, DeviceTag::Cancelled))
    }
}

impl State {
    pub(super) fn handle_device_action(&mut self, action: DeviceAction) -> Vec<Effect> {
        self.drop_notice(&NoticeScope::Dialog);
        let devices = &mut self.devices;
        match (action, devices.step) {
            (DeviceAction::Authorize(passphrase), Some(LinkStep::Passphrase { busy: false })) => {
                devices.step = Some(LinkStep::Passphrase { busy: true });
                vec![Effect::CheckPassphrase(passphrase)]
            }
            (DeviceAction::NewCode, Some(LinkStep::Open)) => Vec::from_iter(self.begin_linking()),
            (DeviceAction::Confirm { digits, replace }, Some(LinkStep::Open)) => {
                devices.step = Some(LinkStep::Confirming);
                vec![request(Request::ConfirmDeviceLink { digits, replace }, DeviceTag::Confirmed)]
            }
            (DeviceAction::Unlink(device), _) => {
                vec![request(Request::Unlink { device }, DeviceTag::Unlinked)]
            }
            (DeviceAction::ShowForm(is_shown), _) => {
                (devices.shows_form, devices.is_asking, devices.pending) = (is_shown, false, None);
                self.backup.shows_restore = false;
                self.reset_scan()
            }
            (DeviceAction::Ask { code, name, passphrase }, _) => {
                (devices.pending, devices.is_asking) = (Some((code.clone(), name)), true);
                let mut effects = self.reset_scan();
                if self.stage == ProfileStage::Open {
                    effects.extend(self.ask_to_be_linked());
                } else {
                    self.stage = ProfileStage::Welcome { busy: true, trouble: None };
                    effects.push(Effect::CreateForLinking { code, passphrase });
                }
                effects
            }
            (DeviceAction::Withdraw, _) => {
                vec![request(Request::CancelDeviceLink, DeviceTag::Cancelled)]
            }
            _ => Vec::new(),
        }
    }

    /// Starts "Link a device" from its first step.
    pub(super) fn begin_linking(&mut self) -> Option<Effect> {
        self.devices.earlier = self.devices.all().iter().map(|one| one.id.clone()).collect();
        if self.profile.passphrase.is_set {
            self.devices.step = Some(LinkStep::Passphrase { busy: false });
            return None;
        }
        Some(self.request_code())
    }

    /// Cancels the code once its dialog is gone, whatever has closed or replaced it.
    pub(super) fn end_closed_linking(&mut self) -> Option<Effect> {
        let is_shown = self.dialog == Some(Dialog::LinkDevice) && self.stage == ProfileStage::Open;
        if is_shown {
            return None;
        }
        self.dialog.take_if(|dialog| *dialog == Dialog::LinkDevice);
        self.devices.end_linking()
    }

    pub(super) fn on_passphrase_checked(&mut self, result: Result<(), NoticeText>) -> Vec<Effect> {
        if self.devices.step != Some(LinkStep::Passphrase { busy: true }) {
            return Vec::new();
        }
        let Err(line) = result else { return vec![self.request_code()] };
        self.devices.step = Some(LinkStep::Passphrase { busy: false });
        self.show_error(NoticeScope::Dialog, line);
        Vec::new()
    }

    /// Continues a linking that has waited for the profile.
    pub(super) fn resume_linking(&mut self) -> Vec<Effect> {
        let mut effects = Vec::from_iter(self.ask_to_be_linked());
        if std::mem::take(&mut self.devices.links_next) {
            effects.extend(self.navigate(Page::Devices));
            effects.extend(self.open_dialog(Dialog::LinkDevice));
        }
        effects
    }

    /// Forgets the previous node's query, which has no response.
    pub(super) fn reset_device_query(&mut self) {
        (self.devices.refresh, self.devices.is_overtaken) = Default::default();
    }

    pub(super) fn on_devices(
        &mut self,
        tag: DeviceTag,
        outcome: Result<Response, RequestFailure>,
    ) -> Vec<Effect> {
        let devices = &mut self.devices;
        let (is_current, is_due) = if tag == DeviceTag::View {
            (!std::mem::take(&mut devices.is_overtaken), devices.refresh.finish())
        } else {
            devices.is_overtaken = devices.refresh != Refresh::Idle;
            (true, true)
        };
        let mut effects = self.end_device_request(tag, outcome.is_ok());
        match outcome {
            Ok(Response::Devices(view)) if is_current => effects.extend(self.put_devices(*view)),
            Err(refusal) if tag != DeviceTag::View => {
                if self.dialog.is_some() || self.devices.covers_chats() {
                    self.show_error(NoticeScope::Dialog, refusal.into());
                } else if tag != DeviceTag::Cancelled {
                    self.show_refusal(refusal);
                }
            }
            _ => {}
        }
        effects.extend(is_due.then(|| self.devices.refresh()).flatten());
        effects
    }

    fn end_device_request(&mut self, tag: DeviceTag, has_worked: bool) -> Vec<Effect> {
        let devices = &mut self.devices;
        match (tag, devices.step) {
            (DeviceTag::Confirmed, Some(LinkStep::Confirming)) if has_worked => {
                devices.step = Some(LinkStep::Accepted);
            }
            (DeviceTag::Opened, Some(LinkStep::Opening))
            | (DeviceTag::Confirmed, Some(LinkStep::Confirming)) => {
                devices.step = Some(LinkStep::Open);
            }
            (DeviceTag::Asked, _) => (devices.is_asking, devices.shows_form) = (false, !has_worked),
            (DeviceTag::Unlinked, _)
                if has_worked && matches!(self.dialog, Some(Dialog::UnlinkDevice(_))) =>
            {
                return self.handle_action(Action::CloseDialog);
            }
            _ => {}
        }
        Vec::new()
    }

    fn put_devices(&mut self, mut view: DevicesView) -> Vec<Effect> {
        let (before, devices) = (self.devices.role(), &mut self.devices);
        // Another client may have a code open, which is not this window's to hold.
        view.offer.take_if(|_| devices.step.is_none());
        if devices.view.is_none() {
            devices.earlier = view.devices.iter().map(|one| one.id.clone()).collect();
        }
        let has_changed = view.role != before;
        devices.shows_form |= has_changed && before == DeviceRole::Linking && view.can_be_linked;
        devices.view = Some(view);
        // The user's identity, name and relays depend on the role.
        if has_changed { self.refresh_all() } else { Vec::new() }
    }

    fn request_code(&mut self) -> Effect {
        self.devices.step = Some(LinkStep::Opening);
        request(Request::OpenDeviceLink, DeviceTag::Opened)
    }

    fn ask_to_be_linked(&mut self) -> Option<Effect> {
        let (code, name) = self.devices.pending.take()?;
        let ask = Request::LinkDevice { code: code.as_str().to_owned(), name, without_tor: false };
        Some(request(ask, DeviceTag::Asked))
    }
}

const fn request(request: Request, tag: DeviceTag) -> Effect {
    Effect::Request(request, RequestTag::Devices(tag))
}
