//! The views of the group "Hikers" as its owner gets them, for tests and examples.

use tortalk_node::control::protocol::{
    ActionSupport, Author, ChatStanding, ChatStatus, ChatSummary, ChatView, Confirmation,
    ContentKind, Face, GroupAction, GroupLine, GroupLinkLine, GroupOffer, GroupRole, LineTopic,
    LineView, MemberLine, MessageLine, PinLine, Severity, Span, Text, TimelineItem,
};

pub(crate) const HIKERS: &str = "41c3e25541c3e255";
pub(crate) const BOB: &str = "0b0b22710b0b2271";
pub(crate) const CAROL: &str = "77c04d0577c04d05";
pub(crate) const DANA: &str = "40de1f6b40de1f6b";
pub(crate) const NOOR: &str = "90041c2290041c22";
const ALICE: &str = "51a00f3751a00f37";
const OTHER_BOB: &str = "39f1710539f17105";
const WEEK_S: u32 = 7 * 86_400;
/// A Thursday, 15:59 UTC.
const NOW: u64 = 1_773_331_140_000;
/// The identity, name and hue of each member, in the engine's order.
const MEMBERS: [(&str, &str, u16); 9] = [
    (ALICE, "Alice", 340),
    (CAROL, "Carol", 28),
    (BOB, "Bob", 265),
    ("c0ffee12c0ffee12", "Jonas", 215),
    ("6e1031b46e1031b4", "Mira", 140),
    (OTHER_BOB, "~Bob", 165),
    (DANA, "~Dana", 315),
    ("8a59e3b68a59e3b6", "~Sam", 140),
    ("41c077d241c077d2", "~Sam", 340),
];

pub(crate) fn summary() -> ChatSummary {
    let mut chat = ChatSummary::default();
    (chat.identity, chat.standing) = (HIKERS.into(), ChatStanding::Accepted);
    (chat.is_group, chat.can_write) = (true, true);
    let line = &mut chat.conversation;
    (line.name, line.last, line.timer_s) = ("Hikers".into(), timeline().pop(), WEEK_S);
    line.actions = ActionSupport::Available;
    chat
}

pub(crate) fn view() -> ChatView {
    let mut view = ChatView::default();
    view.status = ChatStatus::new(Severity::Neutral, "view-group-members");
    view.status.text = view.status.text.with("count", MEMBERS.len());
    let pinned = message(1, CAROL, "Saturday, 7:00 at the north gate. Bring water and a lamp.", 60);
    view.pins = vec![PinLine::new(Text::new("view-group-pinned-by").with("name", "Carol"), pinned)];
    view
}

pub(crate) fn line() -> GroupLine {
    let mut group = GroupLine::default();
    (group.identity, group.name, group.role) = (HIKERS.into(), "Hikers".into(), GroupRole::Owner);
    (group.can_write, group.needs_user, group.actions) = (true, true, vec![GroupAction::Add]);
    group.description =
        "Day walks around the valley, every second Saturday.\nEveryone is welcome.".into();
    group.deletion = Some(Text::new("view-group-delete-member"));
    group.offers = vec![
        offer(GroupAction::HandOverAndLeave, "", None),
        offer(GroupAction::Close, "", Some("close")),
    ];
    group.members =
        MEMBERS.iter().map(|(identity, name, hue)| member(identity, name, *hue)).collect();
    group.requests = vec![request(NOOR, "~Noor")];
    group.link_actions = vec![GroupAction::OpenLink, GroupAction::RevokeLink];
    let link = group.link.insert(GroupLinkLine::default());
    (link.address, link.expires_at) =
        (format!("mesh:{}", "agfiry65oqe7dfp5".repeat(16)), NOW + 6 * 86_400_000);
    link.labels = ["view-group-link-approval", "view-group-link-life"].map(Text::new).into();
    group
}

pub(crate) fn member(identity: &str, name: &str, hue: u16) -> MemberLine {
    let mut one = MemberLine::default();
    (one.identity, one.name, one.is_me) = (identity.into(), name.into(), identity == ALICE);
    let (role, label) = match identity {
        ALICE => (GroupRole::Owner, Some("view-group-role-owner")),
        CAROL => (GroupRole::Admin, Some("view-group-role-admin")),
        _ => (GroupRole::Member, None),
    };
    (one.role, one.labels) = (role, label.map(Text::new).into_iter().collect());
    let face = one.face.insert(Face::default());
    (face.name, face.hue, face.verified) = (name.into(), hue, identity == BOB);
    face.is_contact = !name.starts_with('~');
    face.digits = (name == "~Sam").then(|| format!("{} {}", &identity[..4], &identity[4..8]));
    face.warning =
        (name == "~Bob").then(|| Text::new("view-group-not-contact").with("name", "Bob"));
    if !one.is_me {
        one.actions = vec![GroupAction::Promote, GroupAction::Handover, GroupAction::Remove];
        one.offers = vec![
            offer(GroupAction::Message, name, None),
            offer(GroupAction::Promote, name, None),
            offer(GroupAction::Handover, name, Some("handover")),
            offer(GroupAction::Remove, name, Some("remove")),
            offer(GroupAction::Purge, name, Some("purge")),
        ];
    }
    one
}

pub(crate) fn request(identity: &str, name: &str) -> MemberLine {
    let mut one = member(identity, name, 52);
    (one.role, one.labels) = (GroupRole::Out, vec![Text::new("view-group-role-asking")]);
    one.actions = vec![GroupAction::Approve, GroupAction::Reject];
    one.offers = one.actions.iter().map(|action| offer(*action, name, None)).collect();
    one
}

/// `topic` names the texts of its question.
pub(crate) fn offer(action: GroupAction, name: &str, topic: Option<&str>) -> GroupOffer {
    let mut offer = GroupOffer::default();
    let label = match action {
        GroupAction::Promote => Text::new("view-group-offer-promote"),
        GroupAction::Handover => Text::new("view-group-offer-handover"),
        GroupAction::Remove => Text::new("view-group-offer-remove"),
        GroupAction::Approve => Text::new("view-group-offer-approve"),
        GroupAction::Reject => Text::new("view-group-offer-reject"),
        GroupAction::HandOverAndLeave => GroupAction::Leave.label(name),
        _ => action.label(name),
    };
    (offer.action, offer.label) = (action, label);
    offer.confirmation = topic.map(|topic| {
        let text = |part| {
            Text::new(&format!("view-group-{topic}-{part}"))
                .with("name", name)
                .with("title", "Hikers")
        };
        let mut question = Confirmation::default();
        [question.title, question.text, question.button] = ["title", "text", "button"].map(text);
        question
    });
    offer
}

/// Returns the conversation, oldest first. The message at row 8 is meant to have a photo.
pub(crate) fn timeline() -> Vec<TimelineItem> {
    let mut all = vec![event(2, LineTopic::Role, "view-group-promoted", "Carol")];
    let joined = (3..).zip(["~Dana", "Jonas", "Mira", "Bob", "~Noa"]);
    all.extend(joined.map(|(row, name)| event(row, LineTopic::Joined, "view-group-joined", name)));
    let mut mentions =
        message(11, BOB, "@Alice can you bring the spare radio? @Mira has the maps.", 11);
    let view = mentions.view.as_mut().expect("it has one");
    view.gap = Some(Text::new("view-group-missing"));
    let parts = [
        ("@Alice", Some(ALICE)),
        (" can you bring the spare radio? ", None),
        ("@Mira", Some(MEMBERS[4].0)),
        (" has the maps.", None),
    ];
    view.spans.extend(parts.map(|(text, who)| {
        let mut span = Span::default();
        (span.text, span.mention, span.mentions_me) =
            (text.into(), who.map(Into::into), who == Some(ALICE));
        span
    }));
    all.extend([
        message(8, CAROL, "The path to the hut", 28),
        message(9, CAROL, "The footbridge is open again", 28),
        message(10, ALICE, "Good, then we take the short way", 26),
        mentions,
        message(12, OTHER_BOB, "Is there room for one more?", 7),
        message(13, DANA, "I can take three people in the van", 0),
    ]);
    all
}

pub(crate) fn message(row: u64, identity: &str, text: &str, minutes_ago: u64) -> TimelineItem {
    let (is_me, at) = (identity == ALICE, NOW - minutes_ago * 60_000);
    let mut item = TimelineItem::from(MessageLine {
        row,
        under: None,
        message_id: format!("m{row}"),
        direction: if is_me { "out" } else { "in" }.into(),
        identity: HIKERS.into(),
        name: "Hikers".into(),
        request: false,
        text: Some(text.into()),
        sent_at: at,
        stored_at: at,
        late: false,
        state: is_me.then(|| "delivered".into()),
        peers: None,
        read: (!is_me).then_some(true),
        evidence: Vec::new(),
    });
    let mut view = item.view().into_owned();
    if let Some((_, name, hue)) = MEMBERS.iter().find(|one| one.0 == identity && !is_me) {
        view.author = Author::default();
        (view.author.identity, view.author.name) = (identity.into(), (*name).into());
        view.author.face = member(identity, name, *hue).face.map(Box::new);
    }
    (item.author, item.view) = (Some(identity.into()), Some(view.into()));
    item
}

fn event(row: u64, topic: LineTopic, id: &str, name: &str) -> TimelineItem {
    let mut item = message(row, CAROL, "", 40);
    (item.kind, item.message.text) = (ContentKind::Notice, None);
    let view = item.view.as_mut().expect("it has one");
    view.placeholder = Some(Text::new(id).with("name", name));
    let line = view.line.insert(LineView::default());
    (line.topic, line.folds) = (topic, (topic == LineTopic::Joined).then(|| name.into()));
    item
}
