//! Renewal information, `Retry-After` and unfinished orders. Each restart is a kill.

use std::fs;
use std::time::{Duration, Instant};

use tempfile::TempDir;

use super::mock::{FIRST_ID, MockCa, names, problem};
use super::pebble::Pebble;
use super::{NAME, hang_up, stored, wait_for_state};
use crate::https::Program;
use crate::support::eventually;

const OBTAINED: &str = "obtained a certificate";
const FAILED: &str = "cannot obtain a certificate: ";

struct Setup {
    home: TempDir,
    place: Pebble,
    ca: MockCa,
}

impl Setup {
    fn new() -> Self {
        let place = Pebble::new();
        Self { home: tempfile::tempdir().expect("a folder"), ca: MockCa::start(&place), place }
    }

    fn start(&self, domain: &str) -> Program {
        Program::start(&mut self.place.relay(self.home.path(), domain))
    }

    /// Waits until the relay has stored this text.
    async fn wait_for_stored(&self, text: &str) {
        let read = || fs::read_to_string(stored(self.home.path(), "state.json"));
        eventually(text, async || read().is_ok_and(|state| state.contains(text))).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn advice_is_remembered_and_an_early_renewal_names_its_predecessor() {
    let setup = Setup::new();
    let relay = setup.start(NAME);
    assert!(relay.wait_for("the CA advises renewing at ").ends_with("see https://ca.test/why"));
    setup.wait_for_stored("\"window\": [").await;
    drop(relay);

    // Neither the restart nor an invalid window changes anything.
    let relay = setup.start(NAME);
    relay.wait_for("link ");
    setup.ca.state().window = (-1, -2);
    hang_up(&relay);
    relay.wait_for("not due for renewal");
    assert!(relay.wait_for("cannot ask the CA when to renew").contains("window"));
    assert_eq!([setup.ca.count(&format!("/info/{FIRST_ID}")), setup.ca.count("/new")], [2, 1]);

    setup.ca.state().window = (-2, -1);
    hang_up(&relay);
    relay.wait_for(OBTAINED);
    eventually("advice for the successor", async || setup.ca.count("/info/") == 4).await;
    let replaced = Vec::from_iter(setup.ca.state().asked.iter().map(|it| it["replaces"].clone()));
    assert_eq!(replaced, [serde_json::Value::Null, FIRST_ID.into()]);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_refused_predecessor_does_not_stop_the_renewal() {
    let setup = Setup::new();
    setup.start(NAME).wait_for(OBTAINED);
    setup.ca.state().faults.push(("/new-order", problem(409, "alreadyReplaced", "replaced", "")));
    setup.start("relay.test,more.test").wait_for(OBTAINED);
    let asked = setup.ca.state().asked.clone();
    assert!(asked.len() == 3 && asked[1]["replaces"] == FIRST_ID && asked[2]["replaces"].is_null());
}

#[tokio::test(flavor = "multi_thread")]
async fn retry_after_outlasts_a_restart_and_a_signal() {
    let setup = Setup::new();
    let limited = problem(429, "rateLimited", "too many for relay.test", "Retry-After: 90000\r\n");
    setup.ca.state().faults.push(("/new-order", limited));
    let failure = setup.start("relay.test,more.test").wait_for(FAILED);
    assert!(failure.contains("rate limit") && failure.contains("in 90000 s"), "{failure}");
    let (requests, relay) = (setup.ca.count("/"), setup.start("relay.test,more.test"));
    relay.wait_for("asked to wait until");
    hang_up(&relay);
    eventually("the signal", async || relay.output().matches("asked to wait").count() == 2).await;
    assert_eq!(setup.ca.count("/"), requests);
    drop(relay);

    // Other names have other limits. This outage has a date, and no ACME problem.
    let date =
        "Date: Sun, 06 Nov 1994 08:49:00 GMT\r\nRetry-After: Sun, 06 Nov 1994 08:49:07 GMT\r\n";
    setup.ca.state().faults.push(("/dir", (503, date.to_owned(), "<html>".to_owned())));
    let started = Instant::now();
    assert!(setup.start(NAME).wait_for(FAILED).contains("is unavailable (503"));
    setup.start(NAME).wait_for(OBTAINED);
    assert!(started.elapsed() >= Duration::from_secs(6));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_unfinished_order_is_resumed_and_a_lost_one_replaced() {
    let setup = Setup::new();
    let outage = || problem(500, "serverInternal", "an outage", "");
    let faults = ["/finalize/0", "/order/0", "/certificate/0"].map(|path| (path, outage()));
    setup.ca.state().faults.extend(faults);
    setup.ca.state().is_processing = true;
    setup.start(NAME).wait_for(FAILED);
    setup.start(NAME).wait_for(FAILED);
    let relay = setup.start(NAME);
    eventually("the relay polls", async || setup.ca.count("/order/0") >= 3).await;
    drop(relay);
    setup.ca.state().is_processing = false;
    let relay = setup.start(NAME);
    relay.wait_for(FAILED);
    let unfinished = fs::read(stored(setup.home.path(), "state.json")).expect("stored");
    hang_up(&relay);
    relay.wait_for(OBTAINED);
    wait_for_state(&relay, "ready", false).await;
    assert_eq!(["/new-order", "/finalize"].map(|path| setup.ca.count(path)), [1, 2]);
    drop(relay);

    // The order of the stored certificate is finished, even if a crash has left its record.
    fs::write(stored(setup.home.path(), "state.json"), unfinished).expect("our own file");
    setup.ca.state().faults.push(("/finalize/1", outage()));
    setup.start("relay.test,more.test").wait_for(FAILED);
    setup.ca.state().faults.push(("/order/1", problem(404, "malformed", "no such order", "")));
    setup.start("relay.test,more.test").wait_for(OBTAINED);
    assert_eq!(setup.ca.count("/new-order"), 3);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_name_that_the_ca_now_forbids_is_left_out_of_the_renewal() {
    let (setup, domain) = (Setup::new(), "relay.test,old.relay.test");
    let relay = setup.start(domain);
    relay.wait_for("the CA advises");
    setup.ca.state().forbidden = Some("old.relay.test");
    setup.ca.state().window = (-2, -1);
    hang_up(&relay);
    assert!(relay.wait_for("leaving old.relay.test out").contains("forbidden by policy"));
    eventually("the renewal", async || relay.output().matches(OBTAINED).count() == 2).await;
    wait_for_state(&relay, "ready", true).await;
    assert_eq!(names(&setup.ca.state().orders[1]), [NAME]);
    drop(relay);

    // The name is tried again, which costs no certificate.
    let relay = setup.start(domain);
    assert!(relay.wait_for(FAILED).starts_with("for old.relay.test, "));
    wait_for_state(&relay, "ready", true).await;
    assert_eq!(setup.ca.count("/finalize"), 2);
}
