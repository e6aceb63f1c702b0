//! Accessibility tests: every control in every scene has a name, in languages of both directions.
//! Other tests also use the fixture [`State`] defined here.

use eframe::egui::{Role, Sense, Theme, WidgetInfo, vec2};
use egui_kittest::Harness;
use egui_kittest::kittest::NodeT as _;
use tortalk_client::profiles::KeyStoreFault;
use tortalk_node::control::event::{EventLine, NodeEvent};
use tortalk_node::control::protocol::{
    ContactLine, DirectLink, DirectState, InviteReach, InviteView, MessageLine, MissingTor,
    NearbyLine, NetworkLine, Quote, ReactionLine, RequestedLine, Response, Safety, Text,
    TimelineItem, TorLine, TorState, Way, WayLine, WayTo,
};

use tortalk_node::profile::Salvaged;

use super::ViewState;
use crate::design::{LayoutDirection, theme};
use crate::i18n::Translator;
use crate::state::{
    Action, BackendEvent, CameraState, Dialog, Effect, GreyFrame, InviteUse, Page, PersonId,
    ProfileEntry, ProfileStage, RecoverySheet, RequestTag, Secret, State,
};
use crate::tests::chats::{chat_list, summary};

/// `invite-no-relay` and `invite-bare` from `spec/vectors/invite.json`, which belong to one
/// identity.
pub(super) const INVITE: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzaj\
    zo4hkq7ixl5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww\
    23lnnvww23lnnvww23lnnvww23lnnvww23lnnvwwqbz3pktza";
pub(super) const INVITE_BARE: &str =
    "mesh:acfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzngwmwda";
/// The identity in those invites.
pub(super) const INVITED: &str = "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c";

pub(super) const ME: &str = "a11ce00000000000";
pub(super) const BOB: &str = "b0b0b0b0b0b0b0b0";
pub(super) const CAROL: &str = "ca401ca401ca401c";
/// A stranger who sends a contact request and is also called Bob.
pub(super) const STRANGER: &str = "5742a9e55742a9e5";
/// A nearby peer.
pub(super) const DANA: &str = "da4ada4ada4ada4a";
pub(super) const NOW: u64 = 1_800_000_000_000;

/// The inputs of a test window, and a log of what happened in it.
pub(super) struct TestWindow {
    pub(super) state: State,
    pub(super) words: Translator,
    pub(super) memory: ViewState,
    /// The user's actions, oldest first.
    pub(super) actions: Vec<Action>,
    /// The resulting effects.
    pub(super) effects: Vec<Effect>,
}

/// Creates a test window of `size` points. Actions update its state as in the real app.
pub(super) fn window(state: State, language: &str, size: [f32; 2]) -> Harness<'static, TestWindow> {
    let words = Translator::for_language(language);
    let side =
        if words.language.right_to_left { LayoutDirection::Rtl } else { LayoutDirection::Ltr };
    let memory = ViewState::default();
    let shown = TestWindow { state, words, memory, actions: Vec::new(), effects: Vec::new() };
    Harness::builder()
        .with_size(vec2(size[0], size[1]))
        .with_theme(Theme::Light)
        .with_max_steps(30)
        .allow_missing_glyphs()
        .with_context_setup(move |ctx| {
            theme::install(ctx);
            side.set(ctx);
        })
        .build_ui_state(
            |ui, shown| {
                let mut out = Vec::new();
                let TestWindow { state, words, memory, .. } = shown;
                super::show(ui, state, words, NOW, memory, &mut out);
                for action in out {
                    shown.actions.push(action.clone());
                    let orders = shown.state.handle_action(action);
                    shown.effects.extend(orders);
                    ui.ctx().request_repaint();
                }
            },
            shown,
        )
}

pub(super) fn contact(identity: &str, name: &str) -> ContactLine {
    ContactLine {
        identity: identity.into(),
        name: name.into(),
        standing: "accepted".into(),
        verified: false,
        has_card: true,
        relays: 0,
        linked: false,
        unread: 0,
        missing: 0,
        identity_before: None,
        added_at: 1,
        wanted_name: None,
    }
}

/// Replaces the chat list with the empty chats of these contacts.
pub(super) fn put_contacts(state: &mut State, contacts: impl IntoIterator<Item = ContactLine>) {
    let list = chat_list(contacts.into_iter().map(|contact| summary(contact, None)));
    state.handle_event(BackendEvent::Response(RequestTag::ChatList, Ok(list)));
}

/// Answers the request for the user's invite, which is [`INVITE`].
pub(super) fn put_invite(state: &mut State, link: &str, reach: InviteReach, line: &str) {
    let mut view = InviteView::default();
    (view.link, view.address) = (link.into(), INVITE.into());
    (view.reach, view.line, view.can_reach_further) =
        (reach, Text::new(line), reach == InviteReach::Nearby);
    let tag = RequestTag::Invite(InviteUse::Show);
    state.handle_event(BackendEvent::Response(tag, Ok(Response::Invite(Box::new(view)))));
}

fn message(row: u64, direction: &str, text: &str) -> MessageLine {
    MessageLine {
        row,
        under: None,
        message_id: format!("{row}"),
        direction: direction.into(),
        identity: BOB.into(),
        name: "Bob".into(),
        request: false,
        text: Some(text.into()),
        sent_at: NOW - 60_000,
        stored_at: NOW - 60_000,
        late: false,
        state: (direction == "out").then(|| "queued".to_owned()),
        peers: None,
        read: (direction == "in").then_some(true),
        evidence: Vec::new(),
    }
}

/// Returns a contact request from a stranger with this name.
pub(crate) fn request_from(name: &str) -> RequestedLine {
    RequestedLine {
        identity: STRANGER.into(),
        own_name: name.into(),
        text: "Hi, Mira gave me your name.".into(),
        sent_at: NOW - 60_000,
        stored_at: NOW - 60_000,
        from: "relay".into(),
    }
}

/// Returns a status with Safety on, Tor missing and two networks, one of them trusted.
pub(super) fn safety_without_tor() -> Safety {
    let network = |interface: &str, trusted| NetworkLine {
        interface: interface.into(),
        identity: "00:11:22:33:44:55".into(),
        trusted,
    };
    let (state, missing) = (TorState::Missing, Some(MissingTor::NotInstalled));
    let way = |what, name: &str, way, up| WayLine { what, name: name.into(), way, up };
    Safety {
        on: true,
        tor: TorLine { state, missing, ..TorLine::default() },
        ways: vec![
            way(WayTo::Relay, "https://relay.example:8443", Way::Tor, false),
            way(WayTo::Contact, "Bob", Way::Network, true),
        ],
        networks: vec![network("wlan0", true), network("eth0", false)],
        last_error: Some("nobody answered".into()),
        ..Safety::default()
    }
}

/// Returns an open profile: Bob and Carol are contacts, a stranger called Bob has sent a request,
/// and Dana is nearby.
pub(super) fn populated_state() -> State {
    let mut state = State::default();
    state.handle_event(BackendEvent::Opened { shared: false });
    put_contacts(&mut state, [contact(BOB, "Bob"), contact(CAROL, "Carol")]);
    let requests = Response::Requests { requests: vec![request_from("Bob")] };
    state.handle_event(BackendEvent::Response(RequestTag::Requests, Ok(requests)));
    let near = NearbyLine {
        identity: DANA.into(),
        own_name: Some("Dana".into()),
        contact: None,
        wants_contact: false,
    };
    state.handle_event(BackendEvent::Response(
        RequestTag::Nearby,
        Ok(Response::Nearby { people: vec![near] }),
    ));
    state.me.name = "Alice".into();
    state.me.id = PersonId::new(ME);
    state
}

/// Returns every scene, with a name for failure messages.
fn scenes() -> Vec<(&'static str, State)> {
    let at = |change: &dyn Fn(&mut State)| {
        let mut state = populated_state();
        change(&mut state);
        state
    };
    let stage = |stage: ProfileStage| at(&|state| state.stage = stage.clone());
    let page = |page: Page| {
        at(&|state| {
            state.handle_action(Action::Navigate(page.clone()));
        })
    };
    let dialog = |dialog: Dialog| {
        at(&|state| {
            state.handle_action(Action::OpenDialog(dialog.clone()));
        })
    };
    let (bob, dana) = (PersonId::new(BOB), PersonId::new(DANA));
    let known = |name: &str| ProfileEntry { name: name.into(), dir: name.into() };
    let talk = at(&|state| {
        state.handle_action(Action::Navigate(Page::Chat(PersonId::new(BOB))));
        let mut reply = TimelineItem::from(message(2, "out", "Yes."));
        (reply.reply_to, reply.timer_s) = (Some(Quote::default()), Some(30));
        reply.reactions.push(ReactionLine::new("in".into(), "👍".into()));
        let items = vec![reply, message(1, "in", "Coming?").into()];
        let why = RequestTag::Page { generation: state.thread.generation, is_refresh: false };
        state.handle_event(BackendEvent::Response(why, Ok(Response::Timeline { items })));
    });
    let asked_for_link = |shown: Page| {
        let (mut state, mut link) = (page(shown), DirectLink::default());
        (link.identity, link.state) = (BOB.into(), DirectState::Asked);
        let event = NodeEvent::DirectLink { link };
        state.handle_event(BackendEvent::Node(EventLine { at: NOW, event }));
        state
    };
    let camera = at(&|state| {
        state.handle_action(Action::OpenDialog(Dialog::Add));
        put_invite(state, INVITE, InviteReach::Nearby, "view-invite-near");
        let picture = GreyFrame { width: 4, height: 3, grey: vec![128; 12].into() };
        state.host.has_camera = true;
        state.scan.camera = CameraState::On(Some(picture));
    });
    let found = at(&|state| {
        state.handle_event(BackendEvent::Invite(INVITE.into()));
    });
    vec![
        ("choosing", stage(ProfileStage::Choosing(vec![known("Alice"), known("Work")]))),
        ("welcome", stage(ProfileStage::Welcome { busy: false, trouble: None })),
        ("locked", stage(ProfileStage::Locked { busy: false, wrong: true })),
        ("damaged", stage(ProfileStage::Damaged { busy: false, found: Salvaged::default() })),
        ("broken", stage(ProfileStage::Broken("The disk is full: make room on it.".into()))),
        ("nobody", populated_state()),
        ("nobody at all", {
            let mut state = State::default();
            state.handle_event(BackendEvent::Opened { shared: false });
            state
        }),
        ("chat", talk),
        ("request", page(Page::Request(PersonId::new(STRANGER)))),
        ("hello", page(Page::Hello(dana))),
        ("contact", page(Page::Contact(bob.clone()))),
        ("chat, asked for a direct link", asked_for_link(Page::Chat(bob.clone()))),
        ("contact, asked for a direct link", asked_for_link(Page::Contact(bob.clone()))),
        (
            "recovery sheet",
            at(&|state| {
                let code = Secret::new("AAAA-AAAA".into());
                state.handle_event(BackendEvent::Sheet(RecoverySheet {
                    code,
                    address: INVITE_BARE.into(),
                }));
            }),
        ),
        ("settings", page(Page::Settings)),
        ("network", page(Page::Network)),
        ("safety", {
            let mut state = populated_state();
            state.safety = Box::new(safety_without_tor());
            state.handle_action(Action::Navigate(Page::Safety));
            state
        }),
        ("credits", page(Page::Credits)),
        ("devices", page(Page::Devices)),
        ("link a device", dialog(Dialog::LinkDevice)),
        ("link to my main device", at(&|state| state.devices.shows_form = true)),
        ("phones", page(Page::Phones)),
        ("off-grid", {
            let mut state = page(Page::OffGrid);
            state.setting_values.insert("uplink.daily_mb".to_owned(), 100.into());
            state.routes.line.errands = Some(Default::default());
            state.routes.line.uplink = Some(Default::default());
            state
        }),
        ("new", dialog(Dialog::New)),
        ("new group", dialog(Dialog::Group(crate::state::GroupDialog::Create))),
        ("add", dialog(Dialog::Add)),
        ("add, with the camera", camera),
        ("add, with an invite", found),
        ("verify", dialog(Dialog::Verify(bob.clone()))),
        ("rename", dialog(Dialog::Rename(bob.clone()))),
        ("remove", dialog(Dialog::Remove(bob.clone()))),
        ("timer", dialog(Dialog::Timer(bob.clone()))),
        ("media", page(Page::Media(bob.clone()))),
        ("jump to date", dialog(Dialog::JumpToDate(bob.clone()))),
        ("open a file", dialog(Dialog::OpenFile(bob.clone(), "1".into()))),
        ("export", dialog(Dialog::Export(bob.clone()))),
        ("clear", dialog(Dialog::Clear(bob.clone()))),
        ("delete chat", dialog(Dialog::DeleteConversation(bob.clone()))),
        (
            "delete",
            dialog(Dialog::DeleteMessages(
                bob.clone(),
                vec!["1".into()],
                crate::state::DeleteScope::Either,
            )),
        ),
        (
            "forward",
            at(&|state| {
                state.handle_action(Action::Navigate(Page::Chat(bob.clone())));
                state.handle_action(Action::OpenDialog(Dialog::Forward(vec!["1".into()])));
            }),
        ),
        (
            "remove files",
            dialog(Dialog::RemoveFiles(bob.clone(), crate::state::files::Removal::All)),
        ),
        ("new invite", dialog(Dialog::RenewInvite)),
        ("share internet", dialog(Dialog::ShareInternet)),
        ("dial any relay", dialog(Dialog::DialAnyRelay)),
        ("arm erasing", dialog(Dialog::ArmErase)),
        ("erase", dialog(Dialog::Erase)),
        ("protect", dialog(Dialog::Protect)),
        (
            "key missing",
            at(&|state| {
                state.stage = ProfileStage::Locked { busy: false, wrong: true };
                state.profile.passphrase.uses_key_store = true;
                state.profile.key_store_fault = Some(KeyStoreFault::KeyMissing);
            }),
        ),
        ("note to self", page(Page::Chat(PersonId::note_to_self()))),
        (
            "migrating",
            at(&|state| (state.stage, state.profile.migration) = (ProfileStage::Opening, Some(40))),
        ),
        ("block", dialog(Dialog::Block(bob))),
        ("palette", dialog(Dialog::Palette)),
        ("keys", dialog(Dialog::Shortcuts)),
        ("link", dialog(Dialog::Link("https://example.org/".into()))),
    ]
}

/// Returns the accessibility problems of a scene.
fn accessibility_problems(scene: &str, window: &Harness<'_, TestWindow>) -> Vec<String> {
    let mut faults: Vec<String> =
        window.unnamed_widgets().into_iter().map(|fault| format!("{scene}: {fault}")).collect();
    for node in window.root().children_recursive() {
        let label = node.accesskit_node().label().unwrap_or_default();
        // Fluent writes this for a missing argument.
        if label.contains("{$") || label.contains("{ $") {
            faults.push(format!("{scene}: nothing was put into {label:?}"));
        }
    }
    faults
}

#[test]
fn every_control_has_a_name_in_languages_of_both_directions() {
    let mut all = Vec::new();
    for language in ["en", "fa"] {
        for size in [[1280.0, 860.0], [360.0, 480.0]] {
            let mut window = window(populated_state(), language, size);
            for (scene, state) in scenes() {
                window.state_mut().state = state;
                window.run_steps(2);
                all.extend(accessibility_problems(
                    &format!("{scene} ({language}, {} wide)", size[0]),
                    &window,
                ));
            }
        }
    }
    assert!(all.is_empty(), "{}", all.join("\n"));
}

#[test]
fn a_control_without_a_name_is_noticed() {
    let window = Harness::builder().with_accessibility_check(false).build_ui(|ui| {
        ui.allocate_response(vec2(8.0, 8.0), Sense::click())
            .widget_info(|| WidgetInfo::new(Role::Button));
    });
    assert_eq!(window.unnamed_widgets().len(), 1);
}
