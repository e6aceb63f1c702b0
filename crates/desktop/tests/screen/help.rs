//! Help opens the manual in the browser.

use std::fs;

use crate::harness::{Desktop, wait_eq};

#[test]
#[ignore = "slow: real windows"]
fn help_opens_a_page_on_this_computer() {
    let desktop = Desktop::new();
    let app = desktop.launch(&desktop.profile("Alice"));
    app.wait_for("Settings");
    app.key("F1");
    wait_eq(|| desktop.opened().len(), 1);
    app.key("ctrl+comma");
    app.click("Help");
    wait_eq(|| desktop.opened().len(), 2);
    for path in desktop.opened() {
        let page = fs::read_to_string(&path).expect("a file was opened");
        assert!(page.contains("Troubleshooting"), "{path}");
    }
}
