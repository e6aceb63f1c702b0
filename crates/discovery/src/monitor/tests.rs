use super::super::interfaces::InterfaceKind;
use super::*;

#[tokio::test]
async fn a_watch_knows_the_interfaces_at_once() {
    let watch = InterfaceWatch::start(InterfaceChoice::Usual, watch::channel(false).1, &[]);
    assert!(watch.subscribe().borrow().iter().any(|i| i.kind == InterfaceKind::Loopback));
}

#[tokio::test(start_paused = true)]
async fn a_watch_follows_safety_at_once() {
    let (safety, followed) = watch::channel(true);
    let watch = InterfaceWatch::start(InterfaceChoice::Usual, followed, &[]);
    let mut usable = watch.subscribe();
    let is_only_loopback =
        |usable: &Usable| usable.iter().all(|i| i.kind == InterfaceKind::Loopback);
    assert!(usable.borrow().is_strict() && is_only_loopback(&usable.borrow()));
    // The timeout is much shorter than the polling interval.
    for on in [false, true] {
        safety.send_replace(on);
        let told = usable.wait_for(|usable| usable.is_strict() == on);
        tokio::time::timeout(POLL_INTERVAL / 2, told).await.expect("at once").expect("it runs");
    }
    assert!(is_only_loopback(&usable.borrow()));
}
