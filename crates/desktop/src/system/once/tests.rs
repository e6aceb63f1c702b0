use std::sync::mpsc::{self, Receiver};

use super::*;

fn first(dir: &Path, call: &Call) -> (First, Receiver<Call>) {
    let (calls, received) = mpsc::channel();
    let on_call = move |call, _| {
        let _test_over = calls.send(call);
    };
    match start(dir, call, None, on_call).expect("a folder of our own") {
        Start::First(first) => (first, received),
        Start::Handed => panic!("there is no other"),
    }
}

fn hands_over(dir: &Path, call: &Call) -> bool {
    matches!(start(dir, call, None, |_, _| {}).expect("the first one answers"), Start::Handed)
}

fn next(received: &Receiver<Call>) -> Call {
    received.recv_timeout(Duration::from_secs(10)).expect("a call arrives")
}

#[test]
fn a_later_start_hands_over_what_it_is_for() {
    let dir = tempfile::tempdir().expect("a folder");
    let (window, received) = first(dir.path(), &Call::Show);
    let link = Call::Link("mesh:agfiry65oqe7".into());
    assert!(hands_over(dir.path(), &link));
    assert!(hands_over(dir.path(), &Call::Show));
    assert!(next(&received) == link && next(&received) == Call::Show);

    let mode = |path: &Path| fs::metadata(path).expect("there").permissions().mode() & 0o777;
    assert_eq!(mode(dir.path()), 0o700);
    assert_eq!(mode(&dir.path().join(SOCKET_FILE)), 0o600);

    drop(window);
    let (_window, _received) = first(dir.path(), &Call::Show);
}

#[test]
fn a_socket_that_was_left_behind_is_replaced() {
    let dir = tempfile::tempdir().expect("a folder");
    drop(UnixListener::bind(dir.path().join(SOCKET_FILE)).expect("a socket"));
    let (_window, received) = first(dir.path(), &Call::Show);
    assert!(hands_over(dir.path(), &Call::Show));
    assert!(next(&received) == Call::Show);
}

#[test]
fn a_deep_folder_is_no_hindrance() {
    let dir = tempfile::tempdir().expect("a folder");
    let deep = dir.path().join("d".repeat(120));
    let (_window, received) = first(&deep, &Call::Show);
    assert!(hands_over(&deep, &Call::Show));
    assert!(next(&received) == Call::Show);
}

#[test]
fn of_many_starts_at_one_time_one_is_the_first() {
    let dir = tempfile::tempdir().expect("a folder");
    let starts: Vec<_> = thread::scope(|scope| {
        let start = || start(dir.path(), &Call::Show, None, |_, _| {}).expect("all end well");
        let running: Vec<_> = (0..8).map(|_| scope.spawn(start)).collect();
        running.into_iter().map(|start| start.join().expect("no panic")).collect()
    });
    assert_eq!(starts.iter().filter(|start| matches!(start, Start::First(_))).count(), 1);
}

#[test]
fn nonsense_does_not_end_the_window() {
    let dir = tempfile::tempdir().expect("a folder");
    let (_window, received) = first(dir.path(), &Call::Show);
    for nonsense in [&b"\xFF\xFE\n"[..], b"shout\n", b"link half", b""] {
        let mut caller = UnixStream::connect(dir.path().join(SOCKET_FILE)).expect("it listens");
        caller.write_all(nonsense).expect("it reads");
        caller.shutdown(std::net::Shutdown::Write).expect("open until now");
        let mut answer = Vec::new();
        // Whether reset or closed cleanly, the request was not acknowledged.
        let _closed = caller.read_to_end(&mut answer);
        assert!(answer.is_empty());
    }
    assert!(hands_over(dir.path(), &Call::Show));
    assert!(next(&received) == Call::Show);
}
