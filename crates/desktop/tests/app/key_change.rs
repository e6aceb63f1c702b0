//! A change of the storage key, from the backend's side.

use std::time::Duration;

use tortalk_client::profiles;
use tortalk_desktop::backend::{Backend, BackendConfig, EventSender};
use tortalk_desktop::state::{BackendEvent, Effect, Secret};

use crate::support::settings;

#[test]
fn setting_a_passphrase_reports_its_progress() {
    let home = tempfile::tempdir().expect("a folder");
    let dir = home.path().join("alice");
    settings(&dir, None);
    drop(profiles::create(&dir, "Alice", None).expect("a new profile"));
    let (sender, events) = EventSender::new();
    let config = BackendConfig { profile: Some(dir), ..BackendConfig::default() };
    let backend = Backend::start(config, sender);
    backend.submit(Effect::ChangePassphrase { old: None, new: Some(Secret::new("kettle".into())) });
    let mut percentages = Vec::new();
    loop {
        match events.recv_timeout(Duration::from_secs(60)).expect("the change ends") {
            BackendEvent::KeyChange(percent) => percentages.push(percent),
            BackendEvent::Done(_) => break,
            BackendEvent::Failed(_, line) => panic!("{line:?}"),
            _ => {}
        }
    }
    assert!(percentages.is_sorted() && percentages.last() == Some(&100), "{percentages:?}");
}
