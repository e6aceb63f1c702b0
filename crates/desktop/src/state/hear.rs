//! Handling of events from the node and the platform.

use std::time::{SystemTime, UNIX_EPOCH};

use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, ErrorKind, MessageLine, Request, Response, Safety, SettingsLine,
};

use super::act::set;
use super::{
    About, Action, Camera, Dialog, Findings, Machine, Near, News, Notes, Notice, Order, Outcome,
    Page, Person, PersonId, Refusal, Remark, Stage, State, Tone, Unsent, Why,
};
use crate::notice_text::NoticeText;

impl State {
    /// Handles a backend event and returns the resulting effects.
    pub fn hear(&mut self, news: News) -> Vec<Order> {
        match news {
            News::Stage(stage) => {
                self.stage = stage;
                Vec::new()
            }
            News::KeyChange(percent) => {
                self.key_change = Some(percent);
                Vec::new()
            }
            News::HasPassphrase(is_set) => {
                self.passphrase.is_set = is_set;
                Vec::new()
            }
            // These were in flight when the profile was locked.
            News::Event(_) | News::Answer(..) if matches!(self.stage, Stage::Locked { .. }) => {
                Vec::new()
            }
            News::Succeeded(about, line) => {
                self.notice = Some(Notice { about, line: line.into(), tone: Tone::Success });
                Vec::new()
            }
            News::Opens(folder) => {
                self.folder = Some(folder);
                Vec::new()
            }
            News::Opened { shared } => {
                self.node_is_shared = shared;
                self.opened()
            }
            News::Event(event) => self.happened(event),
            // Stale page: the user has since jumped to another part of the conversation.
            News::Answer(Why::Page(who, .., part), _)
                if self.threads.get(&who).is_none_or(|thread| thread.part != part) =>
            {
                Vec::new()
            }
            News::Answer(why, Ok(response)) => self.answered(why, response),
            News::Answer(why, Err(refusal)) => self.refused(why, refusal),
            News::Examined(all) => {
                self.findings = Findings { busy: false, all };
                Vec::new()
            }
            News::Told(about, line) => {
                self.findings.busy = false;
                if about == About::Page {
                    self.end_profile_change();
                }
                self.tell(about, line);
                Vec::new()
            }
            News::Scanned(texts) => self.scanned(texts),
            News::Seen(picture) => {
                if let Camera::On(seen) = &mut self.scan.camera {
                    *seen = Some(picture);
                }
                Vec::new()
            }
            // The app handles these itself.
            News::Raise(_) | News::Tray(_) | News::LessMotion(_) => Vec::new(),
            News::Dropped(file, found) => {
                self.read_dropped(&file, found);
                Vec::new()
            }
            News::HasCamera(has_camera) => {
                self.has_camera = has_camera;
                Vec::new()
            }
            News::ScanOver => {
                self.scan.busy = false;
                Vec::new()
            }
            News::CameraOff => {
                self.scan.camera = Camera::Off;
                Vec::new()
            }
            News::Quit => self.act(Action::Machine(Machine::Quit)),
            News::Show(who) => {
                let asks = self.requests.iter().any(|request| request.identity == who.as_str());
                self.act(Action::Go(if asks { Page::Request(who) } else { Page::Chat(who) }))
            }
            News::Invite(invite) => self.act(Action::Invite(invite)),
            News::Autostart(autostart) => {
                self.autostart = autostart;
                Vec::new()
            }
            News::Sheet(sheet) => {
                self.show_sheet(sheet);
                Vec::new()
            }
            News::Done(about) => {
                self.drop_notice(&about);
                if about == About::Page {
                    if self.recovery.replaces_key {
                        self.recovery.outcome = Some(Outcome::KeyReplaced);
                    }
                    self.end_profile_change();
                }
                if about == About::Dialog {
                    self.dialog = None;
                }
                Vec::new()
            }
        }
    }

    /// Clears the busy flags after a passphrase change or a recovery operation.
    const fn end_profile_change(&mut self) {
        self.passphrase.is_changing = false;
        (self.recovery.busy, self.recovery.replaces_key) = (false, false);
        self.key_change = None;
    }

    fn happened(&mut self, line: EventLine) -> Vec<Order> {
        match line.event {
            NodeEvent::Received { message } => self.received(*message),
            NodeEvent::State { message_id, identity, state, peers, .. } => {
                let who = PersonId::new(&identity);
                let mut orders = self.fetch_if_unknown(&who, &message_id);
                orders.extend(self.state_changed(&who, &message_id, &state, peers));
                orders
            }
            NodeEvent::PeerUp { identity, contact } => {
                let mut orders = self.here(&PersonId::new(&identity), contact.is_some(), true);
                orders.extend(self.ask_ways());
                orders
            }
            NodeEvent::PeerDown { identity, contact } => {
                let mut orders = self.here(&PersonId::new(&identity), contact.is_some(), false);
                orders.extend(self.ask_ways());
                orders
            }
            NodeEvent::PeerNamed { identity, own_name } => {
                if let Some(near) = self.nearby.get_mut(&PersonId::new(&identity)) {
                    near.name = own_name;
                }
                Vec::new()
            }
            NodeEvent::NameTaken { identity, wanted, .. } => {
                self.remark(&identity, Remark::OtherName(wanted))
            }
            NodeEvent::WantsContact { .. } => vec![Order::Ask(Request::Nearby, Why::Nearby)],
            NodeEvent::ContactRequest { request } => {
                let who = PersonId::new(&request.identity);
                self.requests.retain(|other| other.identity != request.identity);
                self.requests.push(request);
                if self.page == Page::Hello(who.clone()) {
                    self.page = Page::Request(who.clone());
                }
                vec![Order::Notify { who, name: String::new(), text: String::new() }]
            }
            NodeEvent::Contact { contact } => {
                self.put(&contact);
                self.ask_contact_relays().into_iter().collect()
            }
            NodeEvent::ContactRelay {} => self.ask_contact_relays().into_iter().collect(),
            NodeEvent::SentAgain { identity, count, .. } => {
                self.remark(&identity, Remark::AskedAgain(count))
            }
            NodeEvent::TooMuch { identity, .. } => self.remark(&identity, Remark::TooMuch),
            NodeEvent::ContactRevoked { identity, .. } => self.remark(&identity, Remark::GivenUp),
            NodeEvent::ContactRemoved { identity } => {
                self.gone(&PersonId::new(&identity));
                vec![Order::Ask(Request::Nearby, Why::Nearby)]
            }
            NodeEvent::ContactMoved { identity, before, .. } => {
                self.moved(&PersonId::new(&before), &PersonId::new(&identity))
            }
            NodeEvent::PlaceClaimed { identity, .. } => {
                self.claimed.insert(PersonId::new(&identity));
                Vec::new()
            }
            NodeEvent::Gap { identity, missing, .. } => {
                if let Some(person) = self.people.get_mut(&PersonId::new(&identity)) {
                    person.missing = missing;
                }
                Vec::new()
            }
            NodeEvent::Safety(safety) => {
                self.safety = safety;
                Vec::new()
            }
            NodeEvent::RelayUp { .. }
            | NodeEvent::RelayDown { .. }
            | NodeEvent::RelayAdopted { .. }
            | NodeEvent::RelayClockDiffers { .. }
            | NodeEvent::ProfileElsewhere { .. }
            | NodeEvent::ClockDiffers { .. } => {
                let mut orders = vec![Order::Ask(Request::Status, Why::Status)];
                orders.extend(self.ask_ways());
                orders.extend(self.ask_contact_relays());
                orders
            }
            NodeEvent::StoreFailed { message } => {
                self.tell(About::Store, NoticeText::rejected(ErrorKind::StoreFailed, &message));
                Vec::new()
            }
            NodeEvent::StoreWorks => {
                self.drop_notice(&About::Store);
                Vec::new()
            }
            NodeEvent::Missed { .. } => self.ask_all(),
            _ => Vec::new(),
        }
    }

    /// Refreshes the routes on the Safety page. The node reports them when Safety changes, but not
    /// when connections open or close.
    fn ask_ways(&self) -> Option<Order> {
        (self.page == Page::Safety).then_some(Order::Ask(Request::Safety, Why::Safety))
    }

    fn received(&mut self, message: MessageLine) -> Vec<Order> {
        let who = PersonId::new(&message.identity);
        let text = message.text.clone().unwrap_or_default();
        let seen = self.looking && self.open_chat() == Some(&who);
        // A request can arrive together with its contact line, which counts it as unread already.
        let mut orders = if message.request { self.ask_person(&who) } else { Vec::new() };
        match self.people.get_mut(&who) {
            Some(person) => {
                person.unread += u64::from(message.read == Some(false));
                person.last = Some(Box::new(message));
                if !seen && !self.notes.is_muted(&who) {
                    let name = person.name.clone();
                    orders.push(Order::Notify { who: who.clone(), name, text });
                }
            }
            None => orders.extend(self.ask_person(&who)),
        }
        if self.threads.contains_key(&who) {
            orders.extend(self.follow(&who));
        }
        orders
    }

    /// Fetches an outgoing message that another client, or the node itself, has sent.
    fn fetch_if_unknown(&mut self, who: &PersonId, id: &str) -> Vec<Order> {
        let last = self.people.get(who).and_then(|person| person.last.as_ref());
        let in_thread = self.threads.get_mut(who).map(|thread| thread.find_mut(id).is_some());
        if in_thread.unwrap_or_else(|| last.is_some_and(|last| last.message_id == id)) {
            return Vec::new();
        }
        let mut orders = self.ask_person(who);
        if in_thread.is_some() {
            orders.extend(self.follow(who));
        }
        orders
    }

    fn state_changed(
        &mut self,
        who: &PersonId,
        id: &str,
        state: &str,
        peers: Option<u32>,
    ) -> Vec<Order> {
        let put = |message: &mut MessageLine| {
            message.state = Some(state.to_owned());
            message.peers = peers;
        };
        if let Some(message) = self.threads.get_mut(who).and_then(|thread| thread.find_mut(id)) {
            put(message);
        }
        let last = self.people.get_mut(who).and_then(|person| person.last.as_mut());
        if let Some(last) = last.filter(|last| last.message_id == id) {
            put(last);
        }
        let open = self.evidence.as_ref().is_some_and(|message| message.message_id == id);
        let again =
            Order::Ask(Request::Message { id: id.to_owned() }, Why::Evidence(id.to_owned()));
        if open { vec![again] } else { Vec::new() }
    }

    fn here(&mut self, who: &PersonId, is_contact: bool, here: bool) -> Vec<Order> {
        if let Some(person) = self.people.get_mut(who) {
            person.here = here;
            return Vec::new();
        }
        if is_contact {
            return self.ask_person(who);
        }
        if here {
            let near = Near { id: who.clone(), name: String::new(), wants_contact: false };
            self.nearby.entry(who.clone()).or_insert(near);
        } else {
            self.nearby.remove(who);
        }
        Vec::new()
    }

    fn ask_person(&mut self, who: &PersonId) -> Vec<Order> {
        if !self.asked.insert(who.clone()) {
            return Vec::new();
        }
        let request = Request::Contact { who: who.as_str().to_owned() };
        vec![Order::Ask(request, Why::Person(who.clone()))]
    }

    fn put(&mut self, line: &ContactLine) -> PersonId {
        let who = PersonId::new(&line.identity);
        let last = self.people.remove(&who).and_then(|person| person.last);
        self.people.insert(who.clone(), Person::from_line(line, last));
        self.nearby.remove(&who);
        self.requests.retain(|request| request.identity != who.as_str());
        who
    }

    /// Moves the draft and the open page to a contact's new identity.
    fn moved(&mut self, before: &PersonId, now: &PersonId) -> Vec<Order> {
        let (from, to) = (before.as_str(), now.as_str());
        if let Some(draft) = self.notes.drafts.remove(from) {
            self.notes.drafts.insert(to.to_owned(), draft);
        }
        if self.notes.muted.remove(from) {
            self.notes.muted.insert(to.to_owned());
        }
        self.notes.changed = true;
        let mut orders = vec![Order::Ask(Request::Chats, Why::Chats)];
        if self.open_chat() == Some(before) {
            orders.extend(self.act(Action::Go(Page::Chat(now.clone()))));
        }
        orders
    }

    fn remark(&mut self, identity: &str, remark: Remark) -> Vec<Order> {
        self.remarks.insert(PersonId::new(identity), remark);
        Vec::new()
    }

    fn gone(&mut self, who: &PersonId) {
        self.people.remove(who);
        self.remarks.remove(who);
        self.threads.remove(who);
        self.notes.drafts.remove(who.as_str());
        self.notes.muted.remove(who.as_str());
        self.notes.used.remove(who.as_str());
        self.notes.changed = true;
        let is_theirs =
            |page: &Page| matches!(page, Page::Chat(of) | Page::Contact(of) if of == who);
        self.trail.retain(|page| !is_theirs(page));
        if is_theirs(&self.page) {
            self.page = Page::Nobody;
        }
    }

    fn answered(&mut self, why: Why, response: Response) -> Vec<Order> {
        match (why, response) {
            (Why::Status, Response::Status(status)) => {
                self.me.name.clone_from(&status.name);
                self.me.id = PersonId::new(&status.identity);
                match &status.store_failed {
                    Some(line) => {
                        self.tell(About::Store, NoticeText::rejected(ErrorKind::StoreFailed, line))
                    }
                    None => self.drop_notice(&About::Store),
                }
                self.status = Some(status);
            }
            (Why::Contacts, Response::Contacts { contacts }) => {
                let here: Vec<PersonId> = contacts.iter().map(|line| self.put(line)).collect();
                self.people.retain(|who, _| here.contains(who));
                return self.ask_contact_relays().into_iter().collect();
            }
            (Why::ContactRelays(who), Response::ContactRelays { relays }) => {
                self.contact_relays = Some((who, relays));
            }
            (Why::Chats, Response::Chats { chats }) => {
                for chat in chats {
                    if let Some(person) = self.people.get_mut(&PersonId::new(&chat.identity)) {
                        person.last = Some(Box::new(chat.last));
                    }
                }
            }
            (Why::Requests, Response::Requests { requests }) => self.requests = requests,
            (Why::Nearby, Response::Nearby { people }) => {
                let strangers = people.iter().filter(|line| line.contact.is_none());
                self.nearby = strangers
                    .map(|line| (PersonId::new(&line.identity), Near::from_line(line)))
                    .collect();
            }
            (Why::Address, Response::Address(address)) => {
                self.me.invite_is_near = address.relays.is_empty();
                self.me.invite = address.address;
            }
            (Why::Noted, _) => self.drafts_unsaved = false,
            (Why::Notes, Response::Kept { text }) => {
                self.notes = text.as_deref().map(Notes::parse).unwrap_or_default();
            }
            (Why::Page(who, toward, asked, _), Response::History { messages }) => {
                self.threads.entry(who.clone()).or_default().arrive();
                return self.read(&who, toward, asked, messages);
            }
            (Why::Evidence(id), response) => return self.evidence_of(id, response),
            (Why::Carriers, Response::Message { message }) => {
                let thread = self.threads.get_mut(&PersonId::new(&message.identity));
                let known = thread.and_then(|thread| thread.find_mut(&message.message_id));
                if let Some(known) = known {
                    known.evidence = message.evidence;
                }
            }
            (Why::Number(who), Response::SafetyNumber(number)) => {
                self.number = Some((who, number.number));
            }
            (Why::Found(words), Response::History { messages }) => {
                if self.search.words == words {
                    self.search.hits = Some(messages);
                }
            }
            (why, response) => return self.changed(why, response),
        }
        Vec::new()
    }

    /// Handles responses to mutating requests.
    fn changed(&mut self, why: Why, response: Response) -> Vec<Order> {
        match (why, response) {
            (Why::Settings, Response::Settings(settings)) => return self.take_settings(settings),
            (Why::Safety | Why::Ways, Response::Safety(safety)) => self.safety = safety,
            (Why::Turned(_), Response::Safety(safety)) => {
                self.safety = safety;
                return vec![Order::Ask(Request::Settings, Why::Settings)];
            }
            (Why::Settings, Response::Done {}) => {
                return vec![
                    Order::Ask(Request::Settings, Why::Settings),
                    Order::Ask(Request::Status, Why::Status),
                ];
            }
            (Why::Sent(to, _), Response::Queued(_)) => {
                self.drop_notice(&About::Chat(to.clone()));
                return self.follow(&to);
            }
            (Why::Added, Response::Contact { contact }) => {
                let who = self.put(&contact);
                let mut orders = vec![Order::Ask(Request::Requests, Why::Requests)];
                // If several invites were dropped, the dialog moves on to the next one.
                if self.dialog != Some(Dialog::Add) || !self.take_dropped() {
                    self.dialog = None;
                    orders.extend(self.scan_done());
                    orders.extend(self.act(Action::Go(Page::Chat(who))));
                }
                return orders;
            }
            (Why::Changed(_), Response::Contact { contact }) => {
                let (differs, blocked) = (!contact.verified, contact.standing == "blocked");
                let who = self.put(&contact);
                // If the numbers differ, the dialog stays open to explain what to do.
                if self.dialog != Some(Dialog::Verify(who)) || !differs || blocked {
                    self.dialog = None;
                }
            }
            (Why::Changed(who), Response::Done {}) => {
                self.gone(&who);
                self.dialog = None;
            }
            (Why::Person(who) | Why::Read(who), Response::Contact { contact }) => {
                self.asked.remove(&who);
                self.put(&contact);
                return vec![Order::Ask(Request::Chats, Why::Chats)];
            }
            (Why::Ignored(who), _) => {
                self.requests.retain(|request| request.identity != who.as_str());
                if self.page == Page::Request(who) {
                    self.page = Page::Nobody;
                }
            }
            _ => {}
        }
        Vec::new()
    }

    fn take_settings(&mut self, settings: Box<SettingsLine>) -> Vec<Order> {
        self.settings = Some(settings);
        vec![Order::Ask(Request::Status, Why::Status), Order::Ask(Request::Safety, Why::Safety)]
    }

    /// Infers the Safety status of a node that predates the request from the settings in effect.
    fn older_safety(&self) -> Safety {
        let settings = self.settings.as_ref();
        let wanted = settings.is_some_and(|settings| settings.safety_mode);
        let on = wanted && settings.is_some_and(|settings| !settings.restart);
        Safety { on, switching: wanted != on, ..Safety::default() }
    }

    fn evidence_of(&mut self, id: String, response: Response) -> Vec<Order> {
        match response {
            Response::Message { message } => {
                let who = PersonId::new(&message.identity);
                let (state, peers) = (message.state.clone().unwrap_or_default(), message.peers);
                self.evidence = None;
                self.state_changed(&who, &id, &state, peers);
                self.evidence = Some(message);
                Vec::new()
            }
            // The message was cancelled: fetch its current state.
            _ => vec![Order::Ask(Request::Message { id: id.clone() }, Why::Evidence(id))],
        }
    }

    fn refused(&mut self, why: Why, refusal: Refusal) -> Vec<Order> {
        match why {
            Why::Sent(to, text) => {
                let (to, at) = (to.as_str().to_owned(), now());
                let (why, kind) = (refusal.line, Some(refusal.kind));
                self.notes.unsent.push(Unsent { to, text, at, why, kind });
                self.notes.changed = true;
            }
            Why::Page(who, toward, ..) => {
                if let Some(thread) = self.threads.get_mut(&who) {
                    thread.turn_back();
                    thread.was_refused(toward);
                }
                self.tell(About::Chat(who), refusal.into());
            }
            Why::Person(who) => {
                self.asked.remove(&who);
            }
            Why::Found(_) => self.search.hits = Some(Vec::new()),
            Why::Changed(who) if self.dialog.is_none() => {
                self.tell(About::Chat(who), refusal.into());
            }
            // Trying again cannot help until a draft is shortened or sent.
            Why::Noted if refusal.kind == ErrorKind::TextTooLong => self.drafts_unsaved = true,
            Why::Noted => self.notes.changed = true,
            Why::Safety if refusal.kind == ErrorKind::BadRequest => {
                self.node_is_older = true;
                *self.safety = self.older_safety();
            }
            // Older nodes expose this as a setting instead.
            Why::Turned(on) if refusal.kind == ErrorKind::BadRequest => {
                return set("server.safety_mode", on.into(), Why::Settings);
            }
            Why::Turned(_) | Why::Ways => {
                let orders = self.act(Action::Go(Page::Safety));
                self.tell(About::Page, refusal.into());
                return orders;
            }
            // Older nodes do not support these requests; do without the data.
            Why::Chats
            | Why::Notes
            | Why::Carriers
            | Why::ContactRelays(_)
            | Why::Read(_)
            | Why::Status
            | Why::Safety => {}
            Why::Added if !matches!(self.dialog, Some(Dialog::Add)) => {
                self.tell(About::Page, refusal.into());
            }
            _ => {
                let about = if self.dialog.is_some() { About::Dialog } else { About::Page };
                self.tell(about, refusal.into());
            }
        }
        Vec::new()
    }
}

/// Returns the Unix time in milliseconds. An unsent message has no timestamp from the node.
fn now() -> u64 {
    let since = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    u64::try_from(since.as_millis()).unwrap_or(u64::MAX)
}
