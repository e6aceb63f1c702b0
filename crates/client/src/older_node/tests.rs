//! The adapter against scripted nodes, each of which knows the requests of one release.

use std::sync::Arc;

use serde_json::{Value, json};
use tempfile::TempDir;
use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::UnixListener;
use tortalk_node::control::SOCKET_FILE;
use tortalk_node::control::client::Client;
use tortalk_node::control::protocol::{ChatStanding, ChatSummary};

use super::*;

/// A node that answers with `script`. It does not know a request for which that returns null.
struct ScriptedNode {
    session: Session,
    adapter: Adapter,
    requests: Arc<Mutex<Vec<Value>>>,
    _dir: TempDir,
}

impl ScriptedNode {
    async fn start(mut script: impl FnMut(&str, &Value) -> Value + Send + 'static) -> Self {
        let dir = TempDir::new().expect("a folder");
        let listener = UnixListener::bind(dir.path().join(SOCKET_FILE)).expect("a socket");
        let requests = Arc::new(Mutex::new(Vec::new()));
        let log = Arc::clone(&requests);
        tokio::spawn(async move {
            let (read, mut write) = listener.accept().await.expect("a client").0.into_split();
            let mut lines = BufReader::new(read).lines();
            while let Ok(Some(line)) = lines.next_line().await {
                let request: Value = serde_json::from_str(&line).expect("a request");
                let answer = match script(request["do"].as_str().expect("a name"), &request) {
                    Value::Null => json!("bad_request"),
                    answer => answer,
                };
                let line = match answer {
                    Value::String(kind) => {
                        json!({ "id": request["id"], "error": { "kind": kind, "message": "" } })
                    }
                    answer => json!({ "id": request["id"], "ok": answer }),
                };
                log.lock().expect("no panic").push(request);
                write.write_all(format!("{line}\n").as_bytes()).await.expect("a client");
            }
        });
        let session = Session::Running(Client::connect(dir.path()).await.expect("a node"));
        Self { adapter: Adapter::new(&session).await, session, requests, _dir: dir }
    }

    async fn request(&self, request: Request) -> Response {
        self.adapter.request(&self.session, request).await.expect("it is answered")
    }

    async fn list(&self) -> Vec<ChatSummary> {
        self.adapter.list(&self.session).await.expect("a list")
    }

    fn last_request(&self) -> Value {
        self.requests.lock().expect("no panic").last().expect("a request").clone()
    }
}

fn contact(who: &str) -> Value {
    json!({
        "identity": who, "name": who.to_uppercase(), "standing": "accepted", "verified": false,
        "has_card": true, "linked": false, "unread": 0, "added_at": 1,
    })
}

fn unread_message(who: &str) -> Value {
    json!({
        "row": 7, "message_id": "m7", "direction": "in", "identity": who, "name": who,
        "text": "hi", "sent_at": 40, "stored_at": 50, "read": false,
    })
}

fn conversation(who: &str, last: Option<Value>) -> Value {
    json!({
        "identity": who, "name": who, "pinned": false, "archived": false, "deleted": false,
        "timer_s": 0, "actions": "available",
        "last": last.map(|message| json!({ "message": message, "kind": "text" })),
    })
}

fn event(event: NodeEvent) -> EventLine {
    EventLine { at: 99, event }
}

#[tokio::test]
async fn each_release_without_a_chat_list_gets_a_complete_one() {
    for list in ["history", "chats", "conversations"] {
        let node = ScriptedNode::start(move |name, request| match name {
            "contacts" => json!({ "contacts": [contact("al"), contact("bo")] }),
            "history" if request["with"] == "bo" => json!({ "messages": [unread_message("bo")] }),
            "history" => json!({ "messages": [] }),
            "chats" if list != "history" => {
                json!({ "chats": [{ "identity": "bo", "last": unread_message("bo") }] })
            }
            "conversations" if list == name => {
                json!({ "conversations": [conversation("bo", Some(unread_message("bo")))] })
            }
            _ => Value::Null,
        })
        .await;
        let chats = node.list().await;
        let names =
            Vec::from_iter(chats.iter().map(|chat| (&*chat.conversation.name, chat.hidden)));
        assert_eq!(names, [("BO", false), ("AL", false), ("", true)], "{list}");
        let notified = chats[0].notification.as_ref().expect("it is unread");
        assert_eq!((notified.item.message.text.as_deref(), notified.at), (Some("hi"), 50));
        assert!(chats[0].can_write && !node.adapter.has_chat_state());
        let implied = node.adapter.observe(&event(NodeEvent::StoreWorks));
        assert_eq!(implied, Some(event(NodeEvent::ViewsChanged { chats: None })));
    }
}

#[tokio::test]
async fn a_chat_list_without_conversations_is_completed() {
    let node = ScriptedNode::start(|name, _| match name {
        "chat_view" => json!(ChatView::default()),
        "chat_list" => json!({ "chats": [
            { "identity": "bo", "standing": "accepted", "unread": 1, "muted": true },
            { "identity": "gr", "standing": "accepted", "unread": 1, "muted": false,
              "is_group": true },
        ] }),
        "contacts" => json!({ "contacts": [contact("bo")] }),
        "conversations" => {
            json!({ "conversations": [conversation("bo", Some(unread_message("bo")))] })
        }
        "groups" => {
            let mut group = json!(tortalk_node::control::protocol::GroupLine::default());
            (group["identity"], group["name"]) = (json!("gr"), json!("Hikers"));
            group["conversation"] = conversation("gr", Some(unread_message("gr")));
            json!({ "groups": [group], "requested": [], "invitable": [] })
        }
        _ => Value::Null,
    })
    .await;
    let chats = node.list().await;
    let shown =
        chats.iter().map(|it| (&*it.conversation.name, it.can_write, it.notification.is_some()));
    assert_eq!(Vec::from_iter(shown), [("BO", true, false), ("Hikers", false, true)]);
    assert_eq!(node.adapter.observe(&event(NodeEvent::StoreWorks)), None);
}

#[tokio::test]
async fn key_changes_decide_the_standing_even_while_the_disk_is_full() {
    let problem = |who, kind| json!({ "identity": who, "name": who, "kind": kind });
    let mut problems = vec![problem("al", "key_revoked"), problem("cy", "new_key_unconfirmed")];
    let node = ScriptedNode::start(move |name, _| match name {
        "contacts" => {
            let mut all = ["al", "bo", "cy"].map(contact);
            (all[0]["standing"], all[1]["standing"]) = (json!("blocked"), json!("blocked"));
            all[2]["has_card"] = json!(false);
            json!({ "contacts": all })
        }
        "problems" => json!({ "problems": std::mem::take(&mut problems) }),
        _ => Value::Null,
    })
    .await;
    let standings = async || Vec::from_iter(node.list().await[..3].iter().map(|it| it.standing));
    use ChatStanding::{Accepted, Blocked, Pending, Revoked};
    assert_eq!(standings().await, [Revoked, Blocked, Accepted]);
    let (identity, name) = ("bo".to_owned(), String::new());
    node.adapter.observe(&event(NodeEvent::ContactRevoked { identity, name }));
    assert_eq!(standings().await, [Revoked, Revoked, Pending]);
}

#[tokio::test]
async fn a_reaction_notifies_only_for_the_users_own_message() {
    for (direction, notifies) in [("out", true), ("in", false)] {
        let reactions = json!([{ "direction": "in", "emoji": "👍" }]);
        let mut item =
            json!({ "message": unread_message("bo"), "kind": "text", "reactions": reactions });
        item["message"]["direction"] = json!(direction);
        let reacted = serde_json::from_value(item.clone()).expect("an item");
        let node = ScriptedNode::start(move |name, _| match name {
            "contacts" => json!({ "contacts": [contact("bo")] }),
            "item" => json!({ "item": item }),
            _ => Value::Null,
        })
        .await;
        let change = MessageChange::Reacted;
        node.adapter.observe(&event(NodeEvent::MessageChanged { change, item: reacted }));
        let shown = node.list().await.remove(0).notification;
        let shown = shown.and_then(|shown| Some((shown.reaction?.emoji, shown.at)));
        assert_eq!(shown, notifies.then(|| ("👍".to_owned(), 99)));
    }
}

#[tokio::test]
async fn a_search_of_all_chats_finds_messages_with_their_carriers() {
    let node = ScriptedNode::start(|name, request| {
        let mut sent = unread_message("bo");
        (sent["direction"], sent["state"], sent["peers"]) =
            (json!("out"), json!("handed"), json!(1));
        match name {
            "history" if request["with"].is_null() => json!({ "messages": [sent] }),
            "message" => {
                sent["evidence"] =
                    json!([{ "kind": "handed", "at": 1, "peer": "cy", "name": "Cy" }]);
                json!({ "message": sent })
            }
            _ => Value::Null,
        }
    })
    .await;
    let search = json!({ "do": "timeline", "with": ALL_CHATS, "search": "hi" });
    let found = node.request(serde_json::from_value(search).expect("a request")).await;
    let Response::Timeline { items } = found else { panic!("{found:?}") };
    assert_eq!(items[0].message.evidence[0].name.as_deref(), Some("Cy"));
}

#[tokio::test]
async fn deleting_a_pending_contact_request_cancels_it_first() {
    let mut is_cancelled = false;
    let node = ScriptedNode::start(move |name, _| match name {
        "delete" if !is_cancelled => json!("not_allowed"),
        "delete" | "cancel" => {
            is_cancelled = true;
            json!({})
        }
        "item" => {
            let mut message = unread_message("bo");
            message["request"] = json!(true);
            json!({ "item": { "message": message, "kind": "request" } })
        }
        _ => Value::Null,
    })
    .await;
    node.request(Request::Delete { id: "m7".into() }).await;
    assert_eq!(node.last_request()["do"], "delete");
}

#[tokio::test]
async fn a_node_without_safety_gets_the_setting_for_its_next_start() {
    let node = ScriptedNode::start(|name, _| match name {
        "set" | "settings" => json!({
            "interfaces_here": [], "beacons": true, "mdns": true, "peers": [], "relays": [],
            "visibility": "everyone", "carry": true, "read_receipts": false,
            "request_receipts": false, "safety_mode": true, "restart": true,
        }),
        _ => Value::Null,
    })
    .await;
    let pending = Response::Safety(Box::new(Safety { switching: true, ..Safety::default() }));
    assert_eq!(node.request(Request::SetSafety { on: true }).await, pending);
    assert_eq!(node.last_request()["key"], "server.safety_mode");
    assert_eq!(node.request(Request::Safety).await, pending);
}

#[tokio::test]
async fn the_setting_that_an_older_node_does_not_report_is_read_from_its_file() {
    let profile = TempDir::new().expect("a folder");
    let file = profile.path().join(SETTINGS_FILE);
    std::fs::write(file, "[files]\nauto_download = false\n").expect("a file");
    let status = json!({
        "version": "", "pid": 1, "name": "", "identity": "", "instance": "", "port": 1,
        "visibility": "everyone", "profile": profile.path(), "started_at": 1, "now": 1,
        "contacts": 0, "contacts_linked": 0, "strangers_linked": 0, "unread": 0, "waiting": 0,
        "carried": { "envelopes": 0, "bytes": 0 },
    });
    let script = move |name: &str, _: &Value| json!((name == "status").then_some(&status));
    let values = [("files.auto_download".to_owned(), json!(false))].into();
    let node = ScriptedNode::start(script).await;
    assert_eq!(node.request(Request::SettingValues).await, Response::SettingValues { values });
}
