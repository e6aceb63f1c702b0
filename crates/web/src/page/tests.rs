use serde_json::{Value, json};
use tortalk_model::{MonoMillis, UnixMillis};

use super::*;
use crate::driver::SETTABLE_KEYS;

/// Starts a page whose database is in `folder`, because only a browser has the records' VFS.
fn start(folder: &Path) -> Page {
    let clock = || Now { wall: UnixMillis(1_800_000_000_000), mono: MonoMillis(1) };
    let mut page = Page::new(Records::default(), clock);
    assert!(page.records.protect(None).is_ok());
    page.records.put(SETTINGS_FILE, Some(TEMPLATE.as_bytes())).unwrap();
    let records = Arc::new(page.records.clone());
    let keys = KeySet::create(records, None, Argon2Cost::DEFAULT, clock().wall, &mut OsEntropy);
    let keys = keys.unwrap();
    let key = keys.profile_key().clone();
    let store = Store::create(&folder.join("store"), key, Box::new(OsEntropy)).unwrap();
    let settings = SettingsFile::load(&page.records).unwrap();
    let (driver, config) = PageDriver::new(&page.io, &page.records, (keys, &store), settings);
    page.engine = Some(Engine::new(store, config, driver).unwrap());
    page
}

fn ask(page: &mut Page, mut request: Value) -> Value {
    request["id"] = json!(1);
    page.request(request.to_string().as_bytes());
    let (_, outputs, _) = page.step().unwrap();
    page.mark_stored();
    let mut lines = outputs.iter().filter_map(|output| match output {
        Output::Line(line) => serde_json::from_slice::<Value>(line).ok(),
        _ => None,
    });
    lines.find(|line| line["id"] == 1).expect("a response")
}

#[test]
fn every_settable_key_is_read_back_and_applied() {
    let folder = tempfile::tempdir().unwrap();
    let page = &mut start(folder.path());
    let values = |page: &mut Page| ask(page, json!({ "do": "setting_values" }))["ok"].take();
    let mut expected = values(page);
    for key in SETTABLE_KEYS {
        let value =
            expected["values"][key].as_bool().map_or_else(|| json!(2), |is_on| json!(!is_on));
        let answer = ask(page, json!({ "do": "set", "key": key, "value": value }));
        assert!(answer["ok"].is_object(), "{answer}");
        expected["values"][key] = value;
        assert_eq!(values(page), expected, "{key}");
    }
    let engine = page.running().unwrap();
    assert!(engine.core().config().read_receipts);
    assert!(tortalk_engine::Host::pool_terms(engine.driver()).is_some());
    assert!(tortalk_engine::Host::errand_terms(engine.driver()).uses_neighbours);
    let groups = tortalk_engine::Host::group_settings(engine.driver());
    assert!(!groups.member_requests);
    assert_eq!([groups.storage_bytes_max, groups.total_storage_bytes_max], [2 << 20; 2]);

    for (key, value) in [("server.safety_mode", json!(true)), ("files.auto_download", json!(7))] {
        let answer = ask(page, json!({ "do": "set", "key": key, "value": value }));
        assert_eq!(answer["error"]["kind"], "bad_setting", "{key}");
    }
    assert_eq!(values(page), expected);
}
