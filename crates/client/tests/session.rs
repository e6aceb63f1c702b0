//! Sessions and the doctor on real profiles, isolated on loopback.

use std::fs;
use std::path::PathBuf;
use std::time::Duration;

use tempfile::TempDir;
use tortalk_client::doctor::{self, Check, Finding, Verdict};
use tortalk_client::export::{self, Format};
use tortalk_client::profiles::{self, OpenProfileError, Passphrase, given};
use tortalk_client::session::{Reach, Session, SessionError};
use tortalk_node::control::event::NodeEvent;
use tortalk_node::control::protocol::{ErrorKind, Request, Response, Status};

const ALONE: &str = "[network]\ninterfaces = [\"lo\"]\nbeacons = false\nmdns = false\n";
/// A generous timeout, even for a busy host.
const DEADLINE: Duration = Duration::from_secs(30);

fn profile(passphrase: Option<&str>) -> (TempDir, PathBuf) {
    let root = TempDir::new().expect("a folder");
    let dir = root.path().join("alice");
    fs::create_dir(&dir).expect("a folder in it");
    fs::write(dir.join("settings.toml"), ALONE).expect("settings");
    let passphrase = passphrase.map(secret);
    drop(profiles::create(&dir, "Alice", passphrase.as_ref()).expect("a profile"));
    (root, dir)
}

fn secret(text: &str) -> Passphrase {
    Passphrase::new(text.to_owned()).expect("not empty")
}

async fn status(session: &Session) -> Status {
    match session.request(Request::Status).await {
        Ok(Response::Status(status)) => *status,
        other => panic!("{other:?}"),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_first_session_starts_a_node_and_others_use_it() {
    let (_root, dir) = profile(Some("correct horse"));
    let wrong = Session::open(&dir, Reach::Network, given(Some(secret("correct house")))).await;
    assert!(matches!(wrong, Err(SessionError::Open(OpenProfileError::WrongPassphrase { .. }))));
    // The desktop app opens it in a separate task.
    let of_task = dir.clone();
    let opening = tokio::spawn(async move {
        Session::open(&of_task, Reach::Network, given(Some(secret("correct horse")))).await
    });
    let own = opening.await.expect("no panic").expect("a node");
    assert!(!own.is_running());
    let other = Session::open(&dir, Reach::Profile, given(None)).await.expect("the same node");
    assert!(other.is_running());
    assert_eq!(status(&own).await.instance, status(&other).await.instance);
    let refused = other.request(Request::Contact { who: "bob".into() }).await.map(drop);
    assert_eq!(refused.map_err(|error| error.kind()), Err(Some(ErrorKind::UnknownWho)));

    let mut events = other.events().await.expect("events");
    own.close().await.expect("an end in order");
    let ending = async {
        while let Some(line) = events.next().await {
            if line.event == NodeEvent::Stopped {
                return;
            }
        }
        panic!("the last event is missing");
    };
    tokio::time::timeout(DEADLINE, ending).await.expect("an end");
    let gone = other.request(Request::Status).await.map(drop);
    assert!(matches!(gone, Err(SessionError::Client(_))), "{gone:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_doctor_examines_a_node_of_its_own_process() {
    let (_root, dir) = profile(None);
    let session = Session::open(&dir, Reach::Network, given(None)).await.expect("a node");
    let found = doctor::examine_through(&session, &dir).await;
    assert_eq!(doctor::first_wrong(&found), None, "{found:#?}");
    let of = |check| found.iter().find(|finding: &&Finding| finding.check == check);
    let node = of(Check::Node).expect("it was looked at");
    assert_eq!(node.line, format!("running as process {}", std::process::id()));
    assert_eq!(of(Check::Messages).map(|finding| finding.verdict), Some(Verdict::Good));
    // Problems come first, with causes before their effects.
    fs::write(dir.join("settings.toml"), "[network]\ninterfaces = [\"none0\"]\nmdns = false\n")
        .expect("other settings");
    fs::set_permissions(&dir, std::os::unix::fs::PermissionsExt::from_mode(0o755)).expect("rights");
    let found = doctor::examine_through(&session, &dir).await;
    let wrong = found.iter().take_while(|finding| finding.verdict == Verdict::Wrong);
    let wrong: Vec<Check> = wrong.map(|finding| finding.check).collect();
    assert_eq!(wrong, [Check::Rights, Check::Interfaces]);
    assert_eq!(doctor::first_wrong(&found), found.first());
    session.close().await.expect("an end in order");
    let closed = doctor::examine(&dir, given(None)).await;
    assert!(closed.iter().any(|finding| finding.check == Check::Profile));
}

/// Runs a closure at its first write, which happens while the first page is being exported.
struct InterruptedWriter<F>(Vec<u8>, Option<F>);

impl<F: FnOnce()> std::io::Write for InterruptedWriter<F> {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.1.take().into_iter().for_each(tokio::task::block_in_place);
        self.0.write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_export_keeps_its_place_when_the_end_of_a_page_is_deleted() {
    let (_root, dir) = profile(None);
    let session = Session::open(&dir, Reach::Profile, given(None)).await.expect("a node");
    let notes: Vec<String> = (0..510).map(|number| format!("note {number}")).collect();
    let mut ids = Vec::new();
    for text in notes.clone() {
        let sent = session.request(Request::Send { to: "@self".to_owned(), text }).await;
        let Ok(Response::Queued(queued)) = sent else { panic!("{sent:?}") };
        ids.push(queued.message_id);
    }
    let delete = || {
        for id in ids[498..501].iter().cloned() {
            let deleting = session.request(Request::Delete { id });
            tokio::runtime::Handle::current().block_on(deleting).expect("it exists");
        }
    };
    let mut out = InterruptedWriter(Vec::new(), Some(delete));
    export::write(&session, "@self", Format::Text, &mut out).await.expect("an export");
    let text = String::from_utf8(out.0).expect("text");
    let exported: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("  | ")).collect();
    assert_eq!(exported, [&notes[..500], &notes[501..]].concat());
    session.close().await.expect("it stops");
}
