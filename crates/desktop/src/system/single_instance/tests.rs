use std::io::{Read as _, Write as _};
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::{UnixListener, UnixStream};
use std::sync::mpsc::{self, Receiver};

use super::*;

fn first(dir: &Path, call: &InstanceRequest) -> (InstanceGuard, Receiver<InstanceRequest>) {
    let (calls, received) = mpsc::channel();
    let on_call = move |call, _| {
        let _test_over = calls.send(call);
    };
    match start(dir, call, None, on_call).expect("a folder of our own") {
        InstanceRole::Primary(first) => (first, received),
        InstanceRole::Forwarded => panic!("there is no other"),
    }
}

fn hands_over(dir: &Path, call: &InstanceRequest) -> bool {
    matches!(
        start(dir, call, None, |_, _| {}).expect("the first one answers"),
        InstanceRole::Forwarded
    )
}

fn next(received: &Receiver<InstanceRequest>) -> InstanceRequest {
    received.recv_timeout(Duration::from_secs(10)).expect("a call arrives")
}

#[test]
fn a_later_instance_forwards_its_request() {
    let dir = tempfile::tempdir().expect("a folder");
    let (window, received) = first(dir.path(), &InstanceRequest::Show);
    let link = InstanceRequest::Link("mesh:agfiry65oqe7".into());
    assert!(hands_over(dir.path(), &link));
    assert!(hands_over(dir.path(), &InstanceRequest::Show));
    assert!(next(&received) == link && next(&received) == InstanceRequest::Show);

    let mode = |path: &Path| fs::metadata(path).expect("there").permissions().mode() & 0o777;
    assert_eq!(mode(dir.path()), 0o700);
    assert_eq!(mode(&dir.path().join(SOCKET_FILE)), 0o600);

    drop(window);
    let (_window, _received) = first(dir.path(), &InstanceRequest::Show);
}

#[test]
fn a_socket_that_was_left_behind_is_replaced() {
    let dir = tempfile::tempdir().expect("a folder");
    drop(UnixListener::bind(dir.path().join(SOCKET_FILE)).expect("a socket"));
    let (_window, received) = first(dir.path(), &InstanceRequest::Show);
    assert!(hands_over(dir.path(), &InstanceRequest::Show));
    assert!(next(&received) == InstanceRequest::Show);
}

#[test]
fn a_long_profile_path_works() {
    let dir = tempfile::tempdir().expect("a folder");
    let deep = dir.path().join("d".repeat(120));
    let (_window, received) = first(&deep, &InstanceRequest::Show);
    assert!(hands_over(&deep, &InstanceRequest::Show));
    assert!(next(&received) == InstanceRequest::Show);
}

#[test]
fn exactly_one_concurrent_start_becomes_primary() {
    let dir = tempfile::tempdir().expect("a folder");
    let starts: Vec<_> = thread::scope(|scope| {
        let start =
            || start(dir.path(), &InstanceRequest::Show, None, |_, _| {}).expect("all end well");
        let running: Vec<_> = (0..8).map(|_| scope.spawn(start)).collect();
        running.into_iter().map(|start| start.join().expect("no panic")).collect()
    });
    assert_eq!(starts.iter().filter(|start| matches!(start, InstanceRole::Primary(_))).count(), 1);
}

#[test]
fn a_malformed_request_does_not_stop_the_listener() {
    let dir = tempfile::tempdir().expect("a folder");
    let (_window, received) = first(dir.path(), &InstanceRequest::Show);
    for nonsense in [&b"\xFF\xFE\n"[..], b"shout\n", b"link half", b""] {
        let mut caller = UnixStream::connect(dir.path().join(SOCKET_FILE)).expect("it listens");
        caller.write_all(nonsense).expect("it reads");
        caller.shutdown(std::net::Shutdown::Write).expect("open until now");
        let mut answer = Vec::new();
        // Whether reset or closed cleanly, the request was not acknowledged.
        let _closed = caller.read_to_end(&mut answer);
        assert!(answer.is_empty());
    }
    assert!(hands_over(dir.path(), &InstanceRequest::Show));
    assert!(next(&received) == InstanceRequest::Show);
}
