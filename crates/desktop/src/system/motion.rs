//! Reads the desktop's reduced-motion setting.

use std::collections::BTreeMap;

use futures_lite::StreamExt as _;
use zbus::{Connection, MatchRule, MessageStream, block_on, message};
use zbus::{OwnedVariant, Variant};

use super::{portal, spawn_named};

const SETTINGS: &str = "org.freedesktop.portal.Settings";
/// The standard settings namespace, and GNOME's older one.
const APPEARANCE: &str = "org.freedesktop.appearance";
const GNOME: &str = "org.gnome.desktop.interface";

/// Calls `then` on another thread with true if motion should be reduced, initially and after each
/// change. It is not called if the desktop does not report the setting.
pub fn watch_reduced_motion(then: impl Fn(bool) + Send + 'static) {
    spawn_named("motion", move || {
        if let Err(error) = block_on(listen(then)) {
            tracing::debug!(%error, "could not read the reduced-motion setting");
        }
    });
}

async fn listen(then: impl Fn(bool)) -> zbus::Result<()> {
    let bus = Connection::session().await?;
    let rule = MatchRule::builder()
        .msg_type(message::Type::Signal)
        .sender(portal::SERVICE)
        .interface(SETTINGS)
        .member("SettingChanged")
        .path(portal::PATH)
        .build()?;
    let mut changes = MessageStream::for_match_rule(rule, &bus, None).await?;
    let spaces = vec![APPEARANCE, GNOME];
    let service = Some(portal::SERVICE);
    let all = bus.call_method(service, portal::PATH, Some(SETTINGS), "ReadAll", &(spaces,)).await?;
    let all: BTreeMap<String, BTreeMap<String, OwnedVariant>> = all.body().deserialize()?;
    let mut wish = MotionSettings::default();
    for (space, settings) in &all {
        settings.iter().for_each(|(key, value)| wish.update(space, key, value));
    }
    then(wish.is_reduced());
    while let Some(change) = changes.next().await {
        let change = change?;
        let (space, key, value): (String, String, OwnedVariant) = change.body().deserialize()?;
        let before = wish;
        wish.update(&space, &key, &value);
        if wish != before {
            then(wish.is_reduced());
        }
    }
    Ok(())
}

/// The desktop's motion settings.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct MotionSettings {
    reduced: bool,
    /// True if GNOME's animations switch is off.
    off: bool,
}

impl MotionSettings {
    fn update(&mut self, space: &str, key: &str, value: &Variant<'_>) {
        match (space, key, value) {
            (APPEARANCE, "reduced-motion", Variant::U32(wish)) => self.reduced = *wish == 1,
            (GNOME, "enable-animations", Variant::Bool(on)) => self.off = !on,
            _ => {}
        }
    }

    const fn is_reduced(self) -> bool {
        self.reduced || self.off
    }
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;
    use std::sync::mpsc;
    use std::time::Duration;

    use super::*;
    use crate::system::test;

    struct MockSettings;

    #[zbus::interface(name = "org.freedesktop.portal.Settings")]
    impl MockSettings {
        fn read_all(
            &self,
            spaces: Vec<String>,
        ) -> HashMap<String, HashMap<String, Variant<'static>>> {
            let settings = || HashMap::from([("enable-animations".into(), Variant::from(false))]);
            let known = spaces.into_iter().filter(|space| space == GNOME);
            known.map(|space| (space, settings())).collect()
        }
    }

    #[test]
    #[ignore = "needs D-Bus"]
    fn the_desktop_says_it_and_says_when_it_changes() {
        if !test::has_bus(concat!(module_path!(), "::the_desktop_says_it_and_says_when_it_changes"))
        {
            return;
        }
        let bus = portal::tests::serve(MockSettings);
        let (told, heard) = mpsc::channel();
        watch_reduced_motion(move |less| told.send(less).expect("the test listens"));
        let next = || heard.recv_timeout(Duration::from_secs(10)).expect("it comes");
        assert!(next());
        let change = |space: &str, key: &str, value: Variant<'_>| {
            let what = (space, key, value);
            let sent =
                bus.emit_signal(None::<&str>, portal::PATH, SETTINGS, "SettingChanged", &what);
            block_on(sent).expect("the bus is there");
        };
        change(APPEARANCE, "color-scheme", Variant::from(1_u32));
        change(GNOME, "enable-animations", Variant::from(true));
        assert!(!next(), "what has nothing to do with it is not told");
        change(APPEARANCE, "reduced-motion", Variant::from(1_u32));
        assert!(next());
    }
}
