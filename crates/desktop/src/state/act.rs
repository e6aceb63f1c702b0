//! User actions and their handling.

use std::path::PathBuf;

use serde_json::Value;
use tortalk_node::control::protocol::{Request, Safety, Visible};

use super::thread::Toward;
use super::{
    About, Dialog, End, Findings, Machine, Notice, Order, Page, PersonId, Recover, Search, Secret,
    Stage, State, Tone, Unsent, Why,
};
use crate::notice_text::NoticeText;

/// Maximum number of search results.
const HITS: usize = 100;

/// A user action, as returned by views.
#[derive(Debug, Clone, PartialEq)]
pub enum Action {
    /// Choose one of several profiles.
    Choose(PathBuf),
    /// Create the first profile, with this display name.
    Begin(String),
    /// Open the profile with this passphrase.
    Unlock(Secret),
    /// Continue with what can be salvaged from a damaged profile.
    Repair,
    /// Navigate to a page.
    Go(Page),
    /// Return from settings or a similar page to the previous one.
    Back,
    /// Open a dialog.
    Ask(Dialog),
    /// Close the dialog.
    Close,
    /// Dismiss the notice.
    Understood,
    /// Send a text message.
    Send(PersonId, String),
    /// Update the draft for a contact.
    Draft(PersonId, String),
    /// Retry a message that the node rejected, with its current text.
    Again(Unsent, String),
    /// Discard a rejected message.
    Forget(Unsent),
    /// Stop trying to deliver a message.
    Cancel(String),
    /// Send a message's text again, as a new message.
    Resend(PersonId, String),
    /// Load another page of a conversation.
    More(PersonId, Toward),
    /// Jump to the newest message of a conversation, which is not loaded.
    Latest(PersonId),
    /// Mark this message as read, along with the unread ones directly above it.
    Seen(PersonId, u64),
    /// Fetch the carriers of a message.
    Carriers(String),
    /// Show the delivery details of a message.
    Where(String),
    /// Close the delivery details.
    WhereDone,
    /// Open an invite found in a text.
    Invite(String),
    /// Add a contact by invite, with an optional name.
    Add {
        /// `mesh:…`
        invite: String,
        /// The local name for the contact; may be empty.
        name: String,
        /// The greeting to send; may be empty.
        text: String,
    },
    /// Accept a contact request.
    Accept(PersonId),
    /// Discard a contact request without notifying the sender.
    Ignore(PersonId),
    /// Rename a contact.
    Rename(PersonId, String),
    /// Record the result of comparing safety numbers.
    Verify(PersonId, bool),
    /// Block a contact.
    Block(PersonId),
    /// Unblock a contact.
    Unblock(PersonId),
    /// Remove a contact.
    Remove(PersonId),
    /// Mute or unmute a contact.
    Mute(PersonId, bool),
    /// Record that a contact or command was chosen by typing.
    Used(String),
    /// Search. An empty query ends the search.
    Search(String, Option<PersonId>),
    /// Show a search result in its conversation.
    Jump(PersonId, u64),
    /// Record that the conversation has scrolled to the result.
    Jumped,
    /// Turn Safety on or off.
    Safety(bool),
    /// Trust or distrust the network that an interface is on.
    Trust(String, bool),
    /// Switch to new Tor circuits.
    NewWays,
    /// Set the user's display name.
    SetName(String),
    /// Set who can see the user.
    SetVisible(Visible),
    /// Change a setting in `settings.toml`; `null` restores its default.
    Set(&'static str, Value),
    /// Add a relay.
    AddRelay {
        /// The relay's URL.
        url: String,
        /// Allows a connection without TLS to a remote host.
        insecure: bool,
    },
    /// Remove a relay.
    RemoveRelay(String),
    /// Restart the node to apply changed settings.
    Restart,
    /// Change the passphrase.
    ChangePassphrase {
        /// The current passphrase.
        old: Option<Secret>,
        /// The new one; `None` removes it.
        new: Option<Secret>,
    },
    /// Start a recovery operation.
    Recover(Recover),
    /// Confirm that the new recovery sheet is stored safely.
    ConfirmSheet,
    /// Dismiss the result of a recovery operation.
    DismissOutcome,
    /// Close the profile until the passphrase is entered again.
    Lock,
    /// An emoji was picked.
    UseEmoji(&'static str),
    /// Choose the skin tone for emoji.
    SetSkinTone(usize),
    /// Run the `doctor` checks.
    Examine,
    /// Record whether the user is looking at the window.
    Look(bool),
    /// Execute a platform command.
    Machine(Machine),
}

impl State {
    /// Handles a user action and returns the resulting effects.
    pub fn act(&mut self, action: Action) -> Vec<Order> {
        match action {
            Action::Choose(dir) => {
                self.stage = Stage::Opening;
                vec![Order::Open(dir, None)]
            }
            Action::Begin(name) => {
                self.stage = Stage::Welcome { busy: true, trouble: None };
                vec![Order::Create { name: name.trim().to_owned() }]
            }
            Action::Unlock(passphrase) => {
                self.stage = Stage::Locked { busy: true, wrong: false };
                vec![Order::Open(PathBuf::new(), Some(passphrase))]
            }
            Action::Repair => {
                if let Stage::Damaged { busy, .. } = &mut self.stage {
                    *busy = true;
                }
                vec![Order::Repair]
            }
            Action::Go(page) => self.go(page),
            Action::Back => {
                let page = self.trail.pop().unwrap_or_default();
                let trail = std::mem::take(&mut self.trail);
                let orders = self.go(page);
                self.trail = trail;
                orders
            }
            Action::Ask(dialog) => self.open_dialog(dialog),
            Action::Close if self.dialog == Some(Dialog::Sheet) => self.settle_sheet(false),
            Action::Close => {
                self.dialog = None;
                self.number = None;
                self.drop_notice(&About::Dialog);
                self.scan_done()
            }
            Action::DismissOutcome => {
                self.recovery.outcome = None;
                Vec::new()
            }
            Action::Understood => {
                self.notice = None;
                self.drop_remark();
                Vec::new()
            }
            Action::Look(looking) => {
                self.looking = looking;
                let open = self.open_chat().cloned();
                if !looking
                    && let Some(thread) = open.as_ref().and_then(|who| self.threads.get_mut(who))
                {
                    // Messages that arrive from now on are new to the user on return.
                    thread.first_unread = None;
                }
                open.filter(|_| looking).map(Order::Withdraw).into_iter().collect()
            }
            Action::Examine => {
                self.findings.busy = true;
                vec![Order::Examine]
            }
            Action::Restart => self.after_saving_notes(Order::Restart),
            Action::Lock => self.lock(),
            Action::Machine(machine) => self.let_machine(machine),
            Action::ChangePassphrase { old, new } => {
                self.drop_notice(&About::Page);
                self.passphrase.is_changing = true;
                self.after_saving_notes(Order::ChangePassphrase { old, new })
            }
            Action::Recover(what) => self.recover(what),
            Action::ConfirmSheet => self.settle_sheet(true),
            other => self.act_with_people(other),
        }
    }

    fn act_with_people(&mut self, action: Action) -> Vec<Order> {
        match action {
            Action::Resend(to, text) => vec![send(to, text)],
            Action::Send(to, text) => {
                self.notes.drafts.remove(to.as_str());
                self.notes.changed = true;
                vec![send(to, text)]
            }
            Action::Draft(to, text) => {
                self.note_draft(&to, text);
                Vec::new()
            }
            Action::Again(unsent, text) => {
                self.forget(&unsent);
                vec![send(PersonId::new(&unsent.to), text)]
            }
            Action::Forget(unsent) => {
                self.forget(&unsent);
                Vec::new()
            }
            Action::Cancel(id) => {
                vec![Order::Ask(Request::Cancel { id: id.clone() }, Why::Evidence(id))]
            }
            Action::More(who, toward) => self.more(&who, toward),
            Action::Latest(who) => self.latest(&who),
            Action::Seen(who, row) => self.seen(&who, row),
            Action::Carriers(id) => {
                vec![Order::Ask(Request::Message { id }, Why::Carriers)]
            }
            Action::Where(id) => {
                self.evidence = None;
                vec![Order::Ask(Request::Message { id: id.clone() }, Why::Evidence(id))]
            }
            Action::WhereDone => {
                self.evidence = None;
                Vec::new()
            }
            Action::Invite(invite) => {
                self.scan.invite = Some(invite);
                self.open_dialog(Dialog::Add)
            }
            Action::Add { invite, name, text } => {
                let request = Request::Add { address: invite, name, text };
                vec![Order::Ask(request, Why::Added)]
            }
            Action::Accept(who) => {
                let request = Request::Accept { who: who.as_str().to_owned(), name: String::new() };
                vec![Order::Ask(request, Why::Added)]
            }
            Action::Ignore(who) => {
                let request = Request::Decline { who: who.as_str().to_owned() };
                vec![Order::Ask(request, Why::Ignored(who))]
            }
            Action::Mute(who, muted) => {
                if muted {
                    self.notes.muted.insert(who.as_str().to_owned());
                } else {
                    self.notes.muted.remove(who.as_str());
                }
                self.notes.changed = true;
                Vec::new()
            }
            Action::Used(key) => {
                self.notes.count_use(key);
                Vec::new()
            }
            Action::UseEmoji(emoji) => {
                self.notes.use_emoji(emoji);
                Vec::new()
            }
            Action::SetSkinTone(tone) => {
                (self.notes.skin_tone, self.notes.changed) = (tone, true);
                Vec::new()
            }
            Action::Rename(..)
            | Action::Verify(..)
            | Action::Block(_)
            | Action::Unblock(_)
            | Action::Remove(_) => change(action),
            other => self.act_elsewhere(other),
        }
    }

    fn act_elsewhere(&mut self, action: Action) -> Vec<Order> {
        match action {
            Action::Search(words, with) => self.look_for(words, with),
            Action::Jump(who, row) => self.jump(who, row),
            Action::Jumped => {
                self.search.jump = None;
                Vec::new()
            }
            Action::Safety(on) => {
                self.drop_notice(&About::Page);
                vec![Order::Ask(Request::SetSafety { on }, Why::Turned(on))]
            }
            Action::Trust(interface, yes) => {
                vec![Order::Ask(Request::Trust { interface, yes }, Why::Ways)]
            }
            Action::NewWays => vec![Order::Ask(Request::NewCircuits, Why::Ways)],
            Action::SetName(name) => {
                vec![Order::Ask(Request::SetName { name }, Why::Settings)]
            }
            Action::SetVisible(value) => {
                vec![Order::Ask(Request::Visibility { value }, Why::Settings)]
            }
            Action::Set(key, value) => set(key, value, Why::Settings),
            Action::AddRelay { url, insecure } => {
                vec![Order::Ask(Request::AddRelay { url, insecure }, Why::Settings)]
            }
            Action::RemoveRelay(url) => {
                vec![Order::Ask(Request::RemoveRelay { url }, Why::Settings)]
            }
            _ => Vec::new(),
        }
    }

    /// Dismisses the notice above the open conversation.
    fn drop_remark(&mut self) {
        if let Page::Chat(who) = &self.page {
            self.remarks.remove(who);
        }
    }

    fn go(&mut self, page: Page) -> Vec<Order> {
        self.drop_notice(&About::Page);
        if self.page != page {
            self.drop_remark();
        }
        self.note_way(&page);
        self.evidence = None;
        let mut orders = Vec::new();
        match &page {
            Page::Chat(who) => {
                // The unread divider stays until the user reopens the conversation.
                if self.page != page
                    && let Some(thread) = self.threads.get_mut(who)
                {
                    thread.first_unread = None;
                    thread.note_unread();
                }
                // Discard a range from the middle of the history that a search jumped to.
                if self.threads.get(who).is_none_or(|thread| thread.newer == End::Open) {
                    orders.extend(self.latest(who));
                }
                orders.push(Order::Withdraw(who.clone()));
            }
            Page::Settings => orders.extend([
                Order::Ask(Request::Settings, Why::Settings),
                Order::Ask(Request::Status, Why::Status),
            ]),
            Page::Safety => orders.push(Order::Ask(Request::Safety, Why::Safety)),
            Page::Network if self.findings.all.is_empty() => {
                orders.extend(self.act(Action::Examine))
            }
            Page::Request(who) => orders.push(Order::Withdraw(who.clone())),
            _ => {}
        }
        self.page = page;
        orders.extend(self.ask_contact_relays());
        orders
    }

    /// Requests the relays of the contact in view.
    pub(super) fn ask_contact_relays(&self) -> Option<Order> {
        let (Page::Chat(who) | Page::Contact(who)) = &self.page else { return None };
        let request = Request::ContactRelays { who: who.as_str().to_owned() };
        let has_relays = self.people.get(who).is_some_and(|person| person.relays > 0);
        has_relays.then(|| Order::Ask(request, Why::ContactRelays(who.clone())))
    }

    /// Forgets everything that came from the profile, and withdraws its notifications.
    fn lock(&mut self) -> Vec<Order> {
        let mut orders = self.scan_done();
        let requesters = self.requests.iter().map(|request| PersonId::new(&request.identity));
        let senders = self.people.values().filter(|person| person.unread > 0);
        orders
            .extend(senders.map(|person| person.id.clone()).chain(requesters).map(Order::Withdraw));
        orders.extend(self.after_saving_notes(Order::Lock));
        orders.push(Order::Machine(Machine::DiscardSheet));
        *self = Self {
            stage: Stage::Locked { busy: false, wrong: false },
            folder: self.folder.take(),
            passphrase: self.passphrase,
            prefs: std::mem::take(&mut self.prefs),
            autostart: self.autostart,
            looking: self.looking,
            recovery: self.recovery.after_lock(),
            ..Self::default()
        };
        orders
    }

    /// Precedes an effect that closes the profile with a write of the notes, which are read back
    /// when the profile reopens.
    pub(super) fn after_saving_notes(&mut self, order: Order) -> Vec<Order> {
        self.write_notes().into_iter().chain([order]).collect()
    }

    /// Updates the back stack for navigation to `to`.
    fn note_way(&mut self, to: &Page) {
        if !to.has_way_back() {
            self.trail.clear();
        } else if let Some(at) = self.trail.iter().position(|page| page == to) {
            self.trail.truncate(at);
        } else if self.page != *to {
            self.trail.push(self.page.clone());
        }
    }

    fn open_dialog(&mut self, dialog: Dialog) -> Vec<Order> {
        if self.dialog == Some(Dialog::Sheet) {
            return Vec::new();
        }
        self.drop_notice(&About::Dialog);
        let mut orders = Vec::new();
        match &dialog {
            Dialog::Verify(who) => {
                let request = Request::SafetyNumber { who: who.as_str().to_owned() };
                orders.push(Order::Ask(request, Why::Number(who.clone())));
            }
            Dialog::Add => orders.push(Order::Ask(Request::Address, Why::Address)),
            _ => {}
        }
        self.dialog = Some(dialog);
        orders
    }

    fn note_draft(&mut self, to: &PersonId, text: String) {
        if self.notes.draft(to) == text {
            return;
        }
        if text.is_empty() {
            self.notes.drafts.remove(to.as_str());
        } else {
            self.notes.drafts.insert(to.as_str().to_owned(), text);
        }
        self.notes.changed = true;
    }

    fn forget(&mut self, unsent: &Unsent) {
        self.notes.unsent.retain(|other| other != unsent);
        self.notes.changed = true;
    }

    fn look_for(&mut self, words: String, with: Option<PersonId>) -> Vec<Order> {
        let jump = self.search.jump;
        self.search = Search { words: words.clone(), with: with.clone(), hits: None, jump };
        if words.trim().is_empty() {
            return Vec::new();
        }
        let request = Request::History {
            with: with.map(|who| who.as_str().to_owned()),
            before: None,
            below: None,
            after: None,
            limit: Some(HITS),
            search: Some(words.clone()),
        };
        vec![Order::Ask(request, Why::Found(words))]
    }

    pub(super) fn drop_notice(&mut self, about: &About) {
        if self.notice.as_ref().is_some_and(|notice| notice.about == *about) {
            self.notice = None;
        }
    }

    pub(super) fn tell(&mut self, about: About, line: NoticeText) {
        self.notice = Some(Notice { about, line, tone: Tone::Problem });
    }

    /// Resets the state for a newly opened profile and requests everything that the UI shows.
    pub(super) fn opened(&mut self) -> Vec<Order> {
        self.stage = Stage::Open;
        self.findings = Findings::default();
        *self.safety = Safety::default();
        self.node_is_older = false;
        self.asked.clear();
        self.threads.clear();
        let mut orders =
            vec![Order::Ask(Request::Kept { key: super::notes::KEY.into() }, Why::Notes)];
        orders.extend(self.ask_all());
        orders
    }

    /// Requests all state that can be refreshed at any time, including after missed events.
    pub(super) fn ask_all(&mut self) -> Vec<Order> {
        let mut orders = vec![
            Order::Ask(Request::Status, Why::Status),
            Order::Ask(Request::Contacts, Why::Contacts),
            Order::Ask(Request::Chats, Why::Chats),
            Order::Ask(Request::Requests, Why::Requests),
            Order::Ask(Request::Nearby, Why::Nearby),
            Order::Ask(Request::Settings, Why::Settings),
            Order::Ask(Request::Safety, Why::Safety),
            Order::Ask(Request::Address, Why::Address),
        ];
        if let Some(who) = self.open_chat().cloned() {
            orders.extend(self.follow(&who));
        }
        orders
    }

    /// Returns the effect that saves the notes, if they have changed. Called periodically and
    /// before the window closes.
    pub fn write_notes(&mut self) -> Option<Order> {
        if self.stage != Stage::Open || !std::mem::take(&mut self.notes.changed) {
            return None;
        }
        let (key, text) = (super::notes::KEY.to_owned(), self.notes.to_text());
        Some(Order::Ask(Request::Keep { key, text }, Why::Noted))
    }
}

fn send(to: PersonId, text: String) -> Order {
    let request = Request::Send { to: to.as_str().to_owned(), text: text.clone() };
    Order::Ask(request, Why::Sent(to, text))
}

pub(super) fn set(key: &str, value: Value, why: Why) -> Vec<Order> {
    vec![Order::Ask(Request::Set { key: key.to_owned(), value }, why)]
}

/// Handles the actions that only modify a contact.
fn change(action: Action) -> Vec<Order> {
    let digits = |who: &PersonId| who.as_str().to_owned();
    let (request, who) = match action {
        Action::Rename(who, name) => (Request::Rename { who: digits(&who), name }, who),
        Action::Verify(who, yes) => (Request::Verify { who: digits(&who), yes }, who),
        Action::Block(who) => (Request::Block { who: digits(&who) }, who),
        Action::Unblock(who) => (Request::Unblock { who: digits(&who) }, who),
        Action::Remove(who) => (Request::Remove { who: digits(&who) }, who),
        _ => return Vec::new(),
    };
    vec![Order::Ask(request, Why::Changed(who))]
}
