use std::collections::HashMap;
use std::sync::mpsc::{self, Receiver, Sender};
use std::time::Duration;

use zbus::OwnedVariant;

use super::*;
use crate::system::notify::TEXT_CHARS_MAX;
use crate::system::test;

/// A call received by the mock service.
#[derive(Debug, PartialEq, Eq)]
enum ServiceCall {
    Show { replaces: u32, title: String, text: String, actions: Vec<String>, app: String },
    Close(u32),
}

struct Service {
    asked: Sender<ServiceCall>,
    able: Vec<String>,
    last: u32,
}

#[zbus::interface(name = "org.freedesktop.Notifications")]
impl Service {
    fn get_capabilities(&self) -> Vec<String> {
        self.able.clone()
    }

    #[allow(clippy::too_many_arguments, reason = "the service's interface has them")]
    fn notify(
        &mut self,
        _name: String,
        replaces: u32,
        _icon: String,
        title: String,
        text: String,
        actions: Vec<String>,
        hints: HashMap<String, OwnedVariant>,
        _stands: i32,
    ) -> u32 {
        let app = hints["desktop-entry"].downcast_ref().expect("a text");
        self.record(ServiceCall::Show { replaces, title, text, actions, app });
        self.last += u32::from(replaces == 0);
        if replaces == 0 { self.last } else { replaces }
    }

    fn close_notification(&self, id: u32) {
        self.record(ServiceCall::Close(id));
    }
}

impl Service {
    fn record(&self, asked: ServiceCall) {
        self.asked.send(asked).expect("the test listens");
    }

    fn start(able: &[&str]) -> (Connection, Receiver<ServiceCall>) {
        let (asked, received) = mpsc::channel();
        let able = able.iter().map(ToString::to_string).collect();
        let service = Self { asked, able, last: 0 };
        let build = async {
            connection::Builder::session().serve_at(PATH, service).name(SERVICE).build().await
        };
        (block_on(build).expect("the bus is ours"), received)
    }
}

fn next<T>(received: &Receiver<T>) -> T {
    received.recv_timeout(Duration::from_secs(10)).expect("it comes")
}

fn note(title: &str, text: &str) -> Notification {
    Notification {
        title: title.into(),
        text: text.into(),
        actions: vec![("mute".into(), "Mute".into())],
    }
}

fn shown(replaces: u32, title: &str, text: &str) -> ServiceCall {
    let actions = ["default", "", "mute", "Mute"].map(String::from).into();
    ServiceCall::Show {
        replaces,
        title: title.into(),
        text: text.into(),
        actions,
        app: APP_ID.into(),
    }
}

#[test]
#[ignore = "needs D-Bus"]
fn each_chat_has_one_and_a_click_tells_which() {
    if !test::has_bus(concat!(module_path!(), "::each_chat_has_one_and_a_click_tells_which")) {
        return;
    }
    let (service, asked) = Service::start(&["actions", "body", "body-markup"]);
    let (clicks, clicked) = mpsc::channel();
    let notifier = Notifier::start(move |click| clicks.send(click).expect("the test listens"));
    notifier.show("bob", note("Bob", "a <b>bold</b> & tasty &lt;"));
    assert_eq!(next(&asked), shown(0, "Bob", "a &lt;b&gt;bold&lt;/b&gt; &amp; tasty &amp;lt;"));
    notifier.show("carol", note("Carol\nCarolson", "hi"));
    assert_eq!(next(&asked), shown(0, "Carol Carolson", "hi"));
    notifier.show("bob", note("Bob", "2 messages"));
    assert_eq!(next(&asked), shown(1, "Bob", "2 messages"));

    let signal = |name: &str, id: u32, action: &str| {
        let what = (id, action);
        let sent = service.emit_signal(None::<&str>, PATH, SERVICE, name, &what);
        block_on(sent).expect("the bus is there");
    };
    signal("ActionInvoked", 7, "default");
    signal("ActionInvoked", 2, "default");
    assert_eq!(
        next(&clicked),
        Click { chat: "carol".into(), action: None, activation_token: None }
    );
    signal("ActivationToken", 1, "token");
    signal("ActionInvoked", 1, "mute");
    let (action, activation_token) = (Some("mute".into()), Some("token".into()));
    assert_eq!(next(&clicked), Click { chat: "bob".into(), action, activation_token });

    notifier.withdraw("dave");
    notifier.withdraw("bob");
    assert_eq!(next(&asked), ServiceCall::Close(1));
    notifier.show("bob", note("Bob", "again"));
    assert_eq!(next(&asked), shown(0, "Bob", "again"));

    let what = (3_u32, 2_u32);
    let gone = service.emit_signal(None::<&str>, PATH, SERVICE, "NotificationClosed", &what);
    block_on(gone).expect("the bus is there");
    // Signals are processed in order.
    signal("ActionInvoked", 2, "default");
    next(&clicked);
    drop(notifier);
    assert_eq!(next(&asked), ServiceCall::Close(2));
    assert!(asked.recv_timeout(Duration::from_millis(100)).is_err(), "the closed one stays closed");
}

#[test]
#[ignore = "needs D-Bus"]
fn a_service_that_comes_later_is_found() {
    if !test::has_bus(concat!(module_path!(), "::a_service_that_comes_later_is_found")) {
        return;
    }
    let show = |text| NotifierCommand::Show { chat: "bob".to_owned(), note: note("Bob", text) };
    let mut service = None;
    // Evaluated only after the previous command has been attempted.
    let later = std::iter::once_with(|| {
        service = Some(Service::start(&[]));
        show("1 < 2")
    });
    Worker::new(mpsc::channel().0, |_| {}).run([show("lost")].into_iter().chain(later));
    let (_service, asked) = service.expect("both orders were taken");
    let ServiceCall::Show { text, actions, .. } = next(&asked) else { panic!("nothing to close") };
    assert!(text == "1 < 2" && actions.is_empty());
}

#[test]
#[ignore = "needs D-Bus"]
fn the_ids_of_an_earlier_service_are_not_used() {
    if !test::has_bus(concat!(module_path!(), "::the_ids_of_an_earlier_service_are_not_used")) {
        return;
    }
    let show = |chat: &str| NotifierCommand::Show { chat: chat.into(), note: note(chat, "hi") };
    let (first, _asked) = Service::start(&["actions"]);
    let mut second = None;
    let restart = std::iter::once_with(|| {
        block_on(first.release_name(SERVICE)).expect("the bus is there");
        second = Some(Service::start(&["actions"]));
        NotifierCommand::Withdraw { chat: "carol".into() }
    });
    let commands = [show("bob"), show("carol")].into_iter().chain(restart).chain([show("bob")]);
    Worker::new(mpsc::channel().0, |_| {}).run(commands);
    let (_service, asked) = second.expect("all commands were taken");
    assert_eq!(next(&asked), shown(0, "bob", "hi"));
}

#[test]
fn long_texts_are_cut_between_letters() {
    let cut = body(&"ü".repeat(TEXT_CHARS_MAX + 1), |_| true);
    assert_eq!(cut, "ü".repeat(TEXT_CHARS_MAX) + "…");
    assert_eq!(body(&"ü".repeat(TEXT_CHARS_MAX), |_| true), "ü".repeat(TEXT_CHARS_MAX));
}

#[test]
fn a_service_that_may_parse_tags_gets_none() {
    let text = "<a href=\"https://example.org\">bank</a>";
    for (capability, expected) in
        [("body", text), ("body-hyperlinks", "‹a href=\"https://example.org\"›bank‹/a›")]
    {
        assert_eq!(body(text, |wanted| wanted == capability), expected);
    }
}
