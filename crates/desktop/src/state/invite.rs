//! The user's invite. The engine chooses it, and says where it works.
//!
//! Requesting it can open a Tor invite, which shows when the user is online. It is therefore
//! requested only while it is on screen, or to copy it.

use tortalk_node::control::protocol::{
    Address, ErrorKind, InviteReach, InviteView, Request, Response, Text,
};

use super::{
    Action, Dialog, Effect, GroupDialog, NoticeScope, PlatformCommand, ProfileStage,
    RequestFailure, RequestTag, State, groups,
};
use crate::notice_text::NoticeText;

/// The number of responses for which a replaced invite waits until a relay has registered it.
const RETRIES: u8 = 5;

#[derive(Debug, Default)]
pub(super) struct OwnInvite {
    view: Option<InviteView>,
    /// True once the user has asked for Tor in the open dialog.
    with_tor: bool,
    /// The number of times that a replaced invite is still withheld if it lacks its relay.
    retries: u8,
}

/// The reason for requesting the invite.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InviteUse {
    /// The dialog shows it.
    Show,
    /// It goes to the clipboard.
    Copy,
}

impl State {
    /// Returns the invite for the open dialog, once it has arrived.
    pub const fn own_invite(&self) -> Option<&InviteView> {
        self.invite.view.as_ref()
    }

    /// True if asking for Tor could change the invite.
    pub fn can_add_tor(&self) -> bool {
        self.routes.is_available()
            && !self.is_invisible()
            && !self.invite.with_tor
            && self.own_invite().is_some_and(|view| view.tor_invite.is_none())
    }

    /// Opens the confirmation for somebody else's invite, or for a link to a group.
    pub(super) fn open_invite(&mut self, text: String) -> Vec<Effect> {
        // An open dialog may hold a greeting, so it decides itself when to move on.
        if self.dialog != Some(Dialog::Add) && groups::is_group_link(&text) {
            return self.open_dialog(Dialog::Group(GroupDialog::Join(text)));
        }
        let mut effects = Vec::from_iter(self.stop_camera());
        self.scan.invite = Some(text);
        effects.extend(self.open_dialog(Dialog::Add));
        effects
    }

    /// Forgets the last dialog's invite, which may have been replaced since.
    pub(super) fn begin_showing_invite(&mut self) -> Option<Effect> {
        (self.invite.view, self.invite.with_tor) = (None, false);
        self.refresh_invite()
    }

    pub(super) fn refresh_invite(&self) -> Option<Effect> {
        let is_shown = self.stage == ProfileStage::Open
            && self.dialog == Some(Dialog::Add)
            && self.scan.invite.is_none();
        is_shown.then(|| request(self.invite.with_tor, InviteUse::Show))
    }

    pub(super) fn add_tor_to_invite(&mut self) -> Option<Effect> {
        self.invite.with_tor = true;
        self.refresh_invite()
    }

    pub(super) fn on_invite(
        &mut self,
        purpose: InviteUse,
        outcome: Result<Response, RequestFailure>,
    ) -> Vec<Effect> {
        let view = match outcome {
            Ok(Response::Invite(view)) => *view,
            Ok(Response::Address(address)) => of_older_node(address),
            Ok(_) => return Vec::new(),
            Err(refusal) => return Vec::from_iter(self.on_invite_refused(purpose, refusal)),
        };
        if purpose == InviteUse::Copy {
            let mut lines = vec![NoticeText::Message("people-invite-copied")];
            lines.push(NoticeText::View(view.line));
            self.announce(NoticeText::Several(lines));
            return vec![Effect::Platform(PlatformCommand::Copy(view.link))];
        }
        let invite = &mut self.invite;
        let is_withheld = view.reach == InviteReach::RelayDown && invite.retries > 0;
        invite.retries = if is_withheld { invite.retries - 1 } else { 0 };
        invite.view = (!is_withheld).then_some(view);
        Vec::new()
    }

    /// Shows the new invite, ready to be shared.
    pub(super) fn on_invite_renewed(&mut self) -> Vec<Effect> {
        self.invite.retries = RETRIES;
        if self.dialog != Some(Dialog::RenewInvite) {
            return Vec::new();
        }
        self.handle_action(Action::OpenDialog(Dialog::Add))
    }

    fn on_invite_refused(&mut self, purpose: InviteUse, refusal: RequestFailure) -> Option<Effect> {
        match (refusal.kind, purpose) {
            (ErrorKind::BadRequest, _) => {
                return Some(Effect::Request(Request::Address, RequestTag::Address(purpose)));
            }
            (_, InviteUse::Copy) => self.show_refusal(refusal),
            _ if self.dialog == Some(Dialog::Add) && self.invite.view.is_none() => {
                self.show_error(NoticeScope::Dialog, refusal.into());
            }
            _ => {}
        }
        None
    }
}

pub(super) const fn request(tor: bool, purpose: InviteUse) -> Effect {
    Effect::Request(Request::Invite { tor }, RequestTag::Invite(purpose))
}

/// Such a node does not say where its invite works, so the line promises nothing.
fn of_older_node(address: Address) -> InviteView {
    let mut view = InviteView::default();
    (view.link, view.line) = (address.address.clone(), Text::new("view-older-node"));
    view.address = address.address;
    view
}
