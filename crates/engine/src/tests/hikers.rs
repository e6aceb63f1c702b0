//! A group of engines. The first owns it, and is the only contact and link of each other one.

use tortalk_api::protocol::{
    ALL_CHATS, ChatSummary, GroupAction, MemberLine, MentionCompletion, TimelineItem,
};

use super::*;

pub(super) const GROUP: &str = "group:Hikers";

pub(super) struct Hikers {
    pub(super) users: Vec<Bench>,
    /// The sender, the recipient and the frames of each direction of a link.
    wires: Vec<(usize, usize, mpsc::Receiver<LinkAction>)>,
}

impl Hikers {
    pub(super) fn new(names: &[&str]) -> Self {
        let mut hikers = Self { users: Vec::new(), wires: Vec::new() };
        for (user, name) in names.iter().enumerate() {
            hikers.users.push(Bench::new());
            let instance_id = InstanceId::from_bytes([user as u8 + 10; 16]);
            hikers.users[user]
                .engine
                .run_batch_with(Some(EngineInput::Moved(instance_id)))
                .unwrap();
            hikers.ask(user, Request::SetName { name: (*name).into() });
        }
        hikers.ask(0, Request::GroupCreate { name: "Hikers".into(), people: vec![], from: None });
        for user in 1..names.len() {
            for (from, to) in [(0, user), (user, 0)] {
                let Response::OwnCard(own) = hikers.ask(to, Request::OwnCard) else { panic!() };
                hikers.ask(from, Request::Import { card: own.card, name: String::new() });
            }
            hikers.link(user);
            hikers.change(0, GroupAction::Add, Some(user));
            hikers.change(user, GroupAction::Accept, None);
        }
        hikers
    }

    pub(super) fn id(&self, user: usize) -> String {
        self.users[user].engine.core.mesh.me().to_string()
    }

    /// Makes a request that must succeed, and delivers its effects.
    pub(super) fn ask(&mut self, user: usize, request: Request) -> Response {
        let is_query = request.class() == tortalk_api::protocol::RequestClass::Query;
        let response = self.users[user].ask(request).unwrap();
        if !is_query {
            self.settle();
        }
        response
    }

    pub(super) fn change(&mut self, user: usize, action: GroupAction, who: Option<usize>) {
        let who = who.map(|who| self.id(who));
        self.ask(user, Request::GroupChange { group: GROUP.into(), action, who });
    }

    /// Makes one user a contact of another, under a private name.
    pub(super) fn call(&mut self, user: usize, other: usize, name: &str) {
        let (address, name) = (self.id(other), name.into());
        self.ask(user, Request::Add { address, name, text: String::new() });
    }

    pub(super) fn send(&mut self, user: usize, text: &str) -> String {
        match self.ask(user, Request::Send { to: GROUP.into(), text: text.into() }) {
            Response::Queued(queued) => queued.message_id,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn item(&mut self, user: usize, id: &str) -> TimelineItem {
        match self.ask(user, Request::Item { id: id.into() }) {
            Response::Item { item } => *item,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn text(&mut self, user: usize, id: &str) -> String {
        self.item(user, id).message.text.unwrap()
    }

    /// Returns the items of all chats, or those that a search finds, newest first.
    pub(super) fn items(&mut self, user: usize, search: Option<&str>) -> Vec<TimelineItem> {
        let (with, search) = (Some(ALL_CHATS.into()), search.map(str::to_owned));
        let (before, below, after, limit) = (None, None, None, Some(200));
        match self.ask(user, Request::Timeline { with, before, below, after, limit, search }) {
            Response::Timeline { items } => items,
            other => panic!("{other:?}"),
        }
    }

    pub(super) fn member(&mut self, user: usize, other: usize) -> MemberLine {
        let Response::Group(group) = self.ask(user, Request::Group { group: GROUP.into() }) else {
            panic!("no group");
        };
        group.members.into_iter().find(|one| one.identity == self.id(other)).unwrap()
    }

    pub(super) fn chat(&mut self, user: usize) -> ChatSummary {
        self.users[user].engine.chat_list().unwrap().into_iter().find(|one| one.is_group).unwrap()
    }

    /// Asks for the completion at the end of a draft.
    pub(super) fn complete(&mut self, user: usize, text: &str) -> MentionCompletion {
        let (group, cursor) = (GROUP.into(), text.chars().count());
        match self.ask(user, Request::CompleteMention { group, text: text.into(), cursor }) {
            Response::Mentions(completion) => completion,
            other => panic!("{other:?}"),
        }
    }

    /// Calls a user's groups in a batch of its own, and delivers nothing.
    pub(super) fn with_host<T>(
        &mut self,
        user: usize,
        call: impl FnOnce(&mut tortalk_groups::Groups, &mut dyn tortalk_groups::Host) -> T,
    ) -> T {
        let (engine, mut batch) = (&mut self.users[user].engine, Batch::default());
        engine.wake(&mut batch).unwrap();
        let result = engine.with_groups(&mut batch, call).unwrap();
        engine.commit_batch(&mut batch).unwrap();
        engine.dispatch(batch).unwrap();
        engine.maintain().unwrap();
        result
    }

    fn link(&mut self, user: usize) {
        for (from, to, role) in [(0, user, Role::Responder), (user, 0, Role::Initiator)] {
            let (core, (orders, given)) = (&self.users[to].engine.core, mpsc::channel());
            let peer = PeerAuth {
                identity: core.mesh.me(),
                device_id: core.keyring.device_id,
                instance_id: core.config.instance_id,
            };
            let (engine, link) = (&mut self.users[from].engine, LinkId(user as u64));
            engine.driver.links.insert(link, orders);
            let (own, handshake_hash) = (engine.core.config.instance_id, [user as u8; 64]);
            let way = Transport::Address(([192, 0, 2, 1 + to as u8], 45_454).into());
            let up = EngineInput::LinkUp { link, own, role, peer, handshake_hash, way };
            engine.run_batch_with(Some(up)).unwrap();
            self.wires.push((from, to, given));
        }
        self.settle();
    }

    /// Lets some seconds pass, in which every frame arrives.
    fn settle(&mut self) {
        for _ in 0..8 {
            for user in &mut self.users {
                user.engine.driver.advance(Duration::from_secs(1));
                user.engine.run_batch().unwrap();
            }
            while self.deliver() {}
        }
        for user in &mut self.users {
            user.engine.maintain().unwrap();
        }
    }

    fn deliver(&mut self) -> bool {
        let mut has_delivered = false;
        for (from, to, wire) in &self.wires {
            let frames = Vec::from_iter(wire.try_iter().filter_map(|action| match action {
                LinkAction::Send(_, frame) => Some(frame),
                _ => None,
            }));
            if !frames.is_empty() {
                let link = LinkId((from + to) as u64);
                let input = EngineInput::Frames { link, frames, weight: 0 };
                self.users[*to].engine.run_batch_with(Some(input)).unwrap();
                has_delivered = true;
            }
        }
        has_delivered
    }
}
