use std::sync::mpsc::{self, Receiver, Sender};
use std::time::Duration;

use zbus::{Connection, connection};

use super::*;
use crate::system::test;

struct Watcher(Sender<String>);

#[zbus::interface(name = "org.kde.StatusNotifierWatcher")]
impl Watcher {
    fn register_status_notifier_item(&self, item: String) {
        self.0.send(item).expect("the test listens");
    }

    #[zbus(property)]
    fn is_status_notifier_host_registered(&self) -> bool {
        true
    }
}

fn watcher() -> (Connection, Receiver<String>) {
    let (items, received) = mpsc::channel();
    let build = async {
        let path = "/StatusNotifierWatcher";
        connection::Builder::session()
            .serve_at(path, Watcher(items))
            .name(WATCHER_NAME)
            .build()
            .await
    };
    (block_on(build).expect("the bus is ours"), received)
}

fn next<T>(received: &Receiver<T>) -> T {
    received.recv_timeout(Duration::from_secs(10)).expect("it comes")
}

fn appearance(mark: Badge) -> TrayAppearance {
    let words = |text: &str| text.to_owned();
    TrayAppearance {
        badge: mark,
        name: words("torTalk"),
        status: String::new(),
        paused: false,
        open: words("Open"),
        pause: words("Pause"),
        quit: words("Quit"),
    }
}

fn status(bus: &Connection, item: &str) -> String {
    let ask = ("org.kde.StatusNotifierItem", "Status");
    let properties = Some("org.freedesktop.DBus.Properties");
    let answer = bus.call_method(Some(item), "/StatusNotifierItem", properties, "Get", &ask);
    let answer = block_on(answer).expect("the item is there");
    let value: zbus::OwnedVariant = answer.body().deserialize().expect("a value");
    value.downcast_ref().expect("a text")
}

#[test]
#[ignore = "needs D-Bus"]
fn the_icon_comes_with_the_tray() {
    if !test::has_bus(concat!(module_path!(), "::the_icon_comes_with_the_tray")) {
        return;
    }
    let (events, happened) = mpsc::channel();
    let tray = Tray::start(appearance(Badge::Plain), move |event| {
        let _test_over = events.send(event);
    });
    assert_eq!(next(&happened), Event::Shown(false));
    let (bus, items) = watcher();
    assert_eq!(next(&happened), Event::Shown(true));
    let item = next(&items);
    assert_eq!(status(&bus, &item), "Active");

    let (path, name) = ("/StatusNotifierItem", Some("org.kde.StatusNotifierItem"));
    let click = bus.call_method(Some(&*item), path, name, "Activate", &(0, 0));
    block_on(click).expect("the item is there");
    assert_eq!(next(&happened), Event::Open(None));

    tray.show(appearance(Badge::Unread));
    let waited = std::time::Instant::now();
    while status(&bus, &item) != "NeedsAttention" {
        assert!(waited.elapsed() < Duration::from_secs(10), "the unread message does not show");
    }

    // The last menu entry quits the app.
    let (path, name) = ("/MenuBar", Some("com.canonical.dbusmenu"));
    let what = (0, -1, Vec::<String>::new());
    let menu = bus.call_method(Some(&*item), path, name, "GetLayout", &what);
    let menu = block_on(menu).expect("there is a menu");
    type Entry =
        (i32, std::collections::HashMap<String, zbus::OwnedVariant>, Vec<zbus::OwnedVariant>);
    let (_, (_, _, entries)): (u32, Entry) = menu.body().deserialize().expect("a menu");
    let last = entries.into_iter().next_back().expect("four entries");
    let (id, _, _) = Entry::try_from(last).expect("an entry");
    let event = (id, "clicked", zbus::Variant::from(0), 0_u32);
    block_on(bus.call_method(Some(&*item), path, name, "Event", &event)).expect("it is clicked");
    assert_eq!(next(&happened), Event::Quit);

    drop(bus);
    assert_eq!(next(&happened), Event::Shown(false));
}
