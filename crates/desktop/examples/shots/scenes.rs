//! The scene for each screenshot.

use tortalk_desktop::state::files::{
    FileAction, FileEvent, FileJob, Media, MediaKey, OutboxAction, StorageQuery, Variant,
};
use tortalk_desktop::state::{
    Action, BackendEvent, CallAction, Dialog, Effect, Finding, MessageAction, Page, PersonId,
    ProfileStage, RequestTag, State, Unsent, Verdict,
};
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    CallButton, CallRoute, CallState, CarriedLine, ChatStatus, ChatSummary, ChatView, ContentKind,
    DeliveryState, DirectLink, DirectReason, DirectState, ErrandLine, HeldUp, InviteReach,
    InviteView, Nat, NetworkLine, Notice, OnionServiceState, PoolLine, RelayLine, RelaySetting,
    RelayState, Request, Response, Safety, SafetyNumber, SettingsLine, Severity, Status, Text,
    TimelineItem, TorConsent, TorLine, TorState, UplinkLine, Visible, Way, WayLine, WayTo,
    WhichTor,
};

use crate::chats::{chat_list, summary};
use crate::{calls, files, group, people};

/// Default screenshot size.
pub(crate) const SIZE: eframe::egui::Vec2 = eframe::egui::vec2(1280.0, 860.0);

/// The setup for one screenshot.
pub(crate) struct Scene {
    pub(crate) name: &'static str,
    pub(crate) state: State,
    pub(crate) language: &'static str,
    pub(crate) dark: bool,
    pub(crate) scale: f32,
    pub(crate) size: Option<eframe::egui::Vec2>,
    /// Position to click before the screenshot is taken.
    pub(crate) click: Option<[f32; 2]>,
    messages: Vec<TimelineItem>,
    safety: Box<Safety>,
}

impl Scene {
    fn new(name: &'static str, change: impl FnOnce(&mut Self)) -> Self {
        let mut scene = Self {
            name,
            state: State::default(),
            language: "en",
            dark: false,
            scale: 1.0,
            size: None,
            click: None,
            messages: people::timeline(),
            safety: Box::default(),
        };
        scene.open();
        change(&mut scene);
        scene
    }

    /// Opens the profile and loads all fixture contacts.
    fn open(&mut self) {
        self.handle_event(BackendEvent::Opened { shared: false });
        self.answer(RequestTag::ChatList, chat_list(Self::chats()));
        let nearby = [("0da10da10da10da1", "Dana"), ("70a5470a5470a547", "Tomás")];
        let nearby = nearby.map(|(identity, name)| people::nearby_line(identity, name)).into();
        self.answer(RequestTag::Nearby, Response::Nearby { people: nearby });
        self.state.me.name = "Alice".into();
        self.state.me.id = PersonId::new(people::ALICE);
        self.state.host.is_attended = true;
    }

    fn chats() -> Vec<ChatSummary> {
        let mut bob = people::contact(people::BOB, "Bob", false);
        bob.unread = 2;
        let last = people::timeline().pop().map(|last| last.message.into());
        let others =
            people::other_chats().into_iter().map(|(who, last)| summary(who, Some(last.into())));
        others.chain([summary(bob, last)]).collect()
    }

    /// Applies a user action and answers the resulting requests.
    pub(crate) fn act(&mut self, action: Action) {
        let orders = self.state.handle_action(action);
        self.execute(orders);
    }

    fn handle_event(&mut self, news: BackendEvent) {
        let orders = self.state.handle_event(news);
        self.execute(orders);
    }

    fn view(&self, who: &PersonId) -> ChatView {
        let mut view = ChatView::default();
        match self.state.person(who) {
            Some(_) if who.as_str() == group::HIKERS => view = group::view(),
            Some(person) if person.linked => {
                view.status = ChatStatus::new(Severity::Good, "view-connected")
            }
            Some(_) if self.safety.tor.held_up.is_some() => {
                view.status = ChatStatus::new(Severity::Neutral, "view-waits-for-contact");
            }
            Some(_) => view.status = ChatStatus::new(Severity::Good, "view-through-relay"),
            None if self.state.name_of(who) == "Bob" => {
                let notice =
                    Notice::new(Severity::Danger, Text::new("view-namesake").with("name", "Bob"));
                view.notices.push(notice.with_detail("view-namesake-verified"));
            }
            None => {}
        }
        view.call = self.state.person(who).filter(|it| !it.is_group).map(|_| CallButton::default());
        view
    }

    fn invite(&self) -> InviteView {
        let mut view = InviteView::default();
        (view.link, view.address) = (people::INVITE.into(), people::INVITE.into());
        view.can_reach_further = self.state.routes.line.tor == TorConsent::Unasked;
        (view.reach, view.line) = match view.can_reach_further {
            true => (InviteReach::Nearby, Text::new("view-invite-near")),
            false => (InviteReach::Far, Text::new("view-invite-anywhere")),
        };
        view
    }

    fn answer(&mut self, why: RequestTag, response: Response) {
        self.handle_event(BackendEvent::Response(why, Ok(response)));
    }

    fn execute(&mut self, orders: Vec<Effect>) {
        for order in orders {
            if let Effect::File(FileJob::Load(key, ..)) = &order {
                let loaded = FileEvent::Loaded(key.clone(), files::media(key));
                self.handle_event(BackendEvent::File(loaded));
            }
            if let Effect::File(FileJob::LoadAvatar(who, version)) = &order
                && let Media::Picture(frames) =
                    files::media(&MediaKey { id: version.clone(), variant: Variant::Tile })
            {
                let loaded = FileEvent::Avatar(who.clone(), (version.clone(), Some(frames)));
                self.handle_event(BackendEvent::File(loaded));
            }
            let Effect::Request(request, why) = order else { continue };
            let response = match request {
                Request::Timeline { before: None, after: None, search: None, .. } => {
                    Response::Timeline { items: self.messages.iter().rev().cloned().collect() }
                }
                Request::Timeline { .. } => Response::Timeline { items: Vec::new() },
                Request::Item { id } => {
                    let found = self.messages.iter().find(|item| item.message.message_id == id);
                    Response::Item { item: Box::new(found.expect("it was shown").clone()) }
                }
                Request::SafetyNumber { .. } => Response::SafetyNumber(SafetyNumber {
                    number: "30771 94205 11863 58240 67019 42388 90512 73346".into(),
                    identity: people::BOB.into(),
                    verified: false,
                }),
                Request::ContactRelays { .. } => {
                    let relay =
                        serde_json::json!({ "address": "relay.example:8443", "state": "up" });
                    let relay = serde_json::from_value(relay).expect("it is a relay line");
                    Response::ContactRelays { relays: vec![relay] }
                }
                Request::DirectLink { .. } => {
                    let mut link = direct_link(DirectState::Failed);
                    link.reason = Some(DirectReason::NoPath);
                    (link.own_nat, link.their_nat) = (Some(Nat::Cone), Some(Nat::Symmetric));
                    Response::DirectLink { link }
                }
                Request::ChatView { who } => {
                    Response::ChatView(Box::new(self.view(&PersonId::new(&who))))
                }
                Request::Group { .. } => Response::Group(Box::new(group::line())),
                Request::Invite { .. } => Response::Invite(Box::new(self.invite())),
                Request::FileLimits { .. } => files::limits(),
                Request::AllStorage => files::storage(),
                Request::Files { .. } => Response::Timeline { items: self.messages.clone() },
                Request::Media { with, before: None, .. } if with == group::HIKERS => {
                    Response::Timeline { items: group::pictures() }
                }
                Request::Media { .. } => Response::Timeline { items: Vec::new() },
                Request::Settings => Response::Settings(Box::new(settings())),
                Request::Status => Response::Status(Box::new(status())),
                Request::Safety => Response::Safety(self.safety.clone()),
                _ => continue,
            };
            self.answer(why, response);
        }
    }

    /// Opens the page "Without internet" with every switch on.
    fn open_off_grid(&mut self) {
        let (mut pool, mut errands, mut uplink) =
            (PoolLine::default(), ErrandLine::default(), UplinkLine::default());
        (pool.wrappers, pool.bytes, pool.neighbours) = (1840, 4_300_000, 3);
        (errands.in_use, errands.answered, errands.waiting) = (true, true, 2);
        (uplink.used_bytes, uplink.daily_bytes) = (23_400_000, 100_000_000);
        (uplink.errands, uplink.answers, uplink.waiting) = (412, 367, 5);
        let routes = &mut self.state.routes.line;
        (routes.pool, routes.errands, routes.uplink) = (Some(pool), Some(errands), Some(uplink));
        self.state.setting_values.insert("uplink.daily_mb".to_owned(), 100.into());
        self.act(Action::Navigate(Page::OffGrid));
    }

    /// Turns Safety on with the given Tor status.
    fn enable_safety(&mut self, tor: TorLine) {
        let way = |what, name: &str, way| WayLine { what, name: name.into(), way, up: true };
        let network = |interface: &str, identity: &str, trusted| NetworkLine {
            interface: interface.into(),
            identity: identity.into(),
            trusted,
        };
        let works = tor.state == TorState::Working;
        *self.safety = Safety {
            on: true,
            ways: vec![
                WayLine { up: works, ..way(WayTo::Relay, RELAY, Way::Tor) },
                way(WayTo::Contact, "Carol", Way::Network),
            ],
            networks: vec![network("wlan0", "00:11:22:33:44:55", true)],
            onion_service: if works { OnionServiceState::Up } else { OnionServiceState::None },
            tor,
            ..Safety::default()
        };
        let event = NodeEvent::Safety(self.safety.clone());
        self.handle_event(BackendEvent::Node(EventLine { at: people::NOW, event }));
    }

    /// Ends the conversation with a deleted message, a timer change and a disappearing message.
    fn show_timer_and_deletion(&mut self) {
        const HOUR_S: u32 = 3_600;
        if let [.., deleted, change, timed] = &mut self.messages[..] {
            (deleted.kind, deleted.message.text) = (ContentKind::Deleted, None);
            deleted.action_state = Some(DeliveryState::AtRelay);
            (change.kind, change.message.text) = (ContentKind::Timer, None);
            (change.timer_s, timed.timer_s) = (Some(HOUR_S), Some(HOUR_S));
            (change.message.read, timed.message.read) = (Some(true), Some(true));
        }
        if let Some(bob) = self.state.people.get_mut(&PersonId::new(people::BOB)) {
            (bob.chat.timer_s, bob.chat.pinned, bob.unread) = (HOUR_S, true, 0);
        }
    }

    fn open_chat_with_files(&mut self) {
        self.messages = files::timeline();
        if let Some(bob) = self.state.people.get_mut(&PersonId::new(people::BOB)) {
            (bob.chat.last, bob.unread) = (self.messages.last().cloned(), 0);
        }
        self.open_chat_with_bob();
    }

    /// Opens Bob's chat with the rows of earlier calls.
    fn open_chat_with_calls(&mut self) {
        let line = |text, minutes, state| people::message_line(people::BOB, text, minutes, state);
        let lines = vec![
            line("", 298, Some("read")),
            line("", 210, None),
            line("Sorry, I was on the train", 199, Some("delivered")),
            line("", 195, None),
            line("Here is the gate code: 4711", 1, None),
        ];
        self.messages = people::numbered(lines, 1_000);
        let minutes = calls::text("minutes").map(|text| text.with("count", 6));
        for (at, title, detail) in [
            (0, "outgoing", calls::text("no-answer")),
            (1, "missed", None),
            (3, "incoming", minutes),
        ] {
            self.messages[at] = calls::row(self.messages[at].message.clone(), title, detail);
        }
        if let Some(bob) = self.state.people.get_mut(&PersonId::new(people::BOB)) {
            (bob.chat.last, bob.unread) = (self.messages.last().cloned(), 0);
        }
        self.open_chat_with_bob();
    }

    fn talk_to_bob(&mut self) {
        self.open_chat_with_calls();
        self.act(Action::Call(CallAction::Place(PersonId::new(people::BOB))));
        let mut call = calls::call(people::BOB, CallState::Talking, "", "relay");
        (call.route, call.since) = (Some(CallRoute::Relay), Some(people::NOW - 252_000));
        self.handle_event(BackendEvent::Node(calls::event(call, people::NOW)));
    }

    fn open_group(&mut self) {
        self.messages = group::timeline();
        let mut list = chat_list(Self::chats().into_iter().chain([group::summary()]));
        if let Response::ChatList { chats } = &mut list {
            group::add_avatars(chats);
        }
        self.answer(RequestTag::ChatList, list);
        self.act(Action::Navigate(Page::Chat(PersonId::new(group::HIKERS))));
    }

    fn open_grid(&mut self) {
        self.open_group();
        self.act(Action::Navigate(Page::Media(PersonId::new(group::HIKERS))));
    }

    fn open_editor(&mut self) {
        let (who, mut items) = (PersonId::new(group::HIKERS), files::attachments());
        items.truncate(1);
        let key = items[0].key;
        self.open_group();
        self.act(Action::File(who.clone(), FileAction::Outbox(OutboxAction::Add(Vec::new()))));
        self.handle_event(BackendEvent::File(FileEvent::Added(who.clone(), items, None)));
        self.act(Action::OpenDialog(Dialog::EditPicture(who, key)));
        self.click = Some([200.0, 430.0]);
    }

    fn open_chat_with_bob(&mut self) {
        self.act(Action::Navigate(Page::Chat(PersonId::new(people::BOB))));
    }
}

fn direct_link(state: DirectState) -> DirectLink {
    let mut link = DirectLink::default();
    (link.identity, link.state) = (people::BOB.into(), state);
    link
}

fn settings() -> SettingsLine {
    SettingsLine {
        tcp_port: None,
        interfaces: None,
        interfaces_here: vec!["wlan0".into()],
        beacons: true,
        mdns: true,
        peers: Vec::new(),
        visibility: Visible::Everyone,
        carry: true,
        read_receipts: true,
        request_receipts: false,
        safety_mode: false,
        tor_socks: None,
        bridges: Vec::new(),
        relays: vec![RelaySetting {
            url: RELAY.into(),
            key: Some("6a1c93e0".into()),
            insecure: false,
        }],
        restart: false,
    }
}

fn status() -> Status {
    let relay =
        RelayLine { url: RELAY.into(), state: RelayState::Up, reason: None, adopted: false };
    Status {
        version: env!("CARGO_PKG_VERSION").into(),
        pid: 1,
        name: "Alice".into(),
        identity: people::ALICE.into(),
        instance: String::new(),
        port: 45454,
        visibility: Visible::Everyone,
        profile: "~/.local/share/torTalk/default".into(),
        started_at: 0,
        now: people::NOW,
        contacts: 6,
        contacts_linked: 3,
        strangers_linked: 2,
        unread: 4,
        carried: CarriedLine { envelopes: 3, bytes: 5_100 },
        waiting: 1,
        store_failed: None,
        elsewhere: None,
        recovery: Some(false),
        relays: vec![relay],
    }
}

const RELAY: &str = "https://relay.example:8443";

/// Returns all scenes.
pub(crate) fn all() -> Vec<Scene> {
    let unsent = Unsent {
        reply_to: None,
        to: people::BOB.into(),
        text: "Here is the whole list for tonight".into(),
        at: people::NOW - 19 * 60_000,
        why: "2,114 bytes over the limit".into(),
        kind: Some(tortalk_node::control::protocol::ErrorKind::TextTooLong),
    };
    let talk = |scene: &mut Scene| scene.open_chat_with_bob();
    let found = |verdict, id, values: &[(&'static str, &str)]| Finding {
        verdict,
        check: String::new(),
        line: String::new(),
        id,
        values: values.iter().map(|(name, value)| (*name, (*value).into())).collect(),
    };
    vec![
        Scene::new("start", |scene| {
            scene.state = State::default();
            scene.handle_event(BackendEvent::Stage(ProfileStage::Welcome {
                busy: false,
                trouble: None,
            }));
        }),
        Scene::new("talk-light", |scene| {
            scene.state.notes.unsent.push(unsent);
            scene.open_chat_with_bob();
        }),
        Scene::new("talk-dark", |scene| {
            scene.dark = true;
            scene.open_chat_with_bob();
        }),
        Scene::new("files", Scene::open_chat_with_files),
        Scene::new("call", Scene::talk_to_bob),
        Scene::new("group", Scene::open_group),
        Scene::new("group-details", |scene| {
            scene.open_group();
            scene.act(Action::Navigate(Page::Contact(PersonId::new(group::HIKERS))));
        }),
        Scene::new("grid", Scene::open_grid),
        Scene::new("editor-dark", |scene| {
            scene.dark = true;
            scene.open_editor();
        }),
        Scene::new("attach-dark", |scene| {
            let bob = || PersonId::new(people::BOB);
            let outbox = |action| Action::File(bob(), FileAction::Outbox(action));
            scene.dark = true;
            scene.open_chat_with_files();
            scene.act(outbox(OutboxAction::Add(Vec::new())));
            scene.handle_event(BackendEvent::File(FileEvent::Added(
                bob(),
                files::attachments(),
                None,
            )));
            scene.act(outbox(OutboxAction::SetAsFiles(true)));
        }),
        Scene::new("viewer-dark", |scene| {
            scene.dark = true;
            scene.open_chat_with_files();
            scene.act(Action::OpenDialog(Dialog::Picture(PersonId::new(people::BOB), "m1".into())));
        }),
        Scene::new("storage", |scene| {
            scene.open_chat_with_files();
            scene.act(Action::Navigate(Page::Storage));
            let with = Some(PersonId::new(people::BOB));
            scene.act(Action::ListFiles(StorageQuery { with, before: None }));
        }),
        Scene::new("where-dark", |scene| {
            scene.dark = true;
            scene.open_chat_with_bob();
            scene.click = Some([1160.0, 383.0]);
        }),
        Scene::new("reply", |scene| {
            scene.show_timer_and_deletion();
            scene.open_chat_with_bob();
            let id = format!("m{}", people::RADIO + 2);
            scene.act(Action::Message(PersonId::new(people::BOB), MessageAction::StartReply(id)));
        }),
        Scene::new("select-dark", |scene| {
            scene.dark = true;
            scene.open_chat_with_bob();
            let ids = [1, 2].map(|offset| format!("m{}", people::RADIO + offset)).into();
            scene.act(Action::Message(PersonId::new(people::BOB), MessageAction::Select(ids)));
        }),
        Scene::new("add", |scene| {
            scene.handle_event(BackendEvent::HasCamera(true));
            scene.state.routes.line.tor = TorConsent::Unasked;
            scene.act(Action::OpenDialog(Dialog::Add));
        }),
        Scene::new("add-invite", |scene| scene.act(Action::Invite(people::INVITE.into()))),
        Scene::new("request", |scene| {
            scene.answer(
                RequestTag::Requests,
                Response::Requests { requests: vec![people::request()] },
            );
            scene.act(Action::Navigate(Page::Request(PersonId::new(people::OTHER_BOB))));
        }),
        Scene::new("verify", |scene| {
            scene.open_chat_with_bob();
            scene.act(Action::OpenDialog(Dialog::Verify(PersonId::new(people::BOB))));
        }),
        Scene::new("contact", |scene| {
            scene.act(Action::Navigate(Page::Contact(PersonId::new(people::BOB))));
        }),
        Scene::new("direct-link", |scene| {
            scene.open_chat_with_files();
            let event = NodeEvent::DirectLink { link: direct_link(DirectState::Asked) };
            scene.handle_event(BackendEvent::Node(EventLine { at: people::NOW, event }));
        }),
        Scene::new("emoji", |scene| {
            scene.open_chat_with_bob();
            scene.click = Some([1120.0, 822.0]);
        }),
        Scene::new("settings-dark", |scene| {
            scene.dark = true;
            scene.act(Action::Navigate(Page::Settings));
        }),
        Scene::new("network", |scene| {
            scene.act(Action::Navigate(Page::Network));
            scene.handle_event(BackendEvent::DoctorFindings(vec![
                found(Verdict::Wrong, "neighbours-apart", &[("addresses", "192.0.2.17")]),
                found(Verdict::Good, "interfaces-used", &[("names", "wlan0")]),
                found(Verdict::Good, "port-open", &[("port", "45454")]),
                found(Verdict::Good, "relay-up", &[("url", RELAY)]),
                found(Verdict::Good, "disk-free", &[("free_mib", "20480")]),
                found(Verdict::Good, "clock-right", &[("time", "2026-03-12 15:59")]),
            ]));
        }),
        Scene::new("off-grid", Scene::open_off_grid),
        Scene::new("share-internet-dark", |scene| {
            scene.dark = true;
            scene.open_off_grid();
            scene.state.routes.line.uplink = None;
            scene.act(Action::OpenDialog(Dialog::ShareInternet));
        }),
        Scene::new("safety", |scene| {
            let which = Some(WhichTor::Private);
            scene.enable_safety(TorLine { state: TorState::Working, which, ..TorLine::default() });
            scene.act(Action::Navigate(Page::Safety));
        }),
        Scene::new("no-tor-dark", |scene| {
            scene.dark = true;
            let (state, held_up) = (TorState::Starting, Some(HeldUp::Blocked));
            scene.enable_safety(TorLine { state, held_up, percent: Some(5), ..TorLine::default() });
            scene.open_chat_with_bob();
        }),
        Scene::new("scripts", |scene| {
            // Row numbers above any in the chat list.
            scene.messages = people::numbered(people::scripts(), 1_000);
            scene.open_chat_with_bob();
        }),
        Scene::new("persian", |scene| {
            scene.language = "fa";
            scene.open_chat_with_bob();
        }),
        Scene::new("narrow", |scene| {
            scene.size = Some(eframe::egui::vec2(420.0, 860.0));
            talk(scene);
        }),
        Scene::new("twice-as-large", |scene| {
            scene.scale = 2.0;
            talk(scene);
        }),
    ]
}
