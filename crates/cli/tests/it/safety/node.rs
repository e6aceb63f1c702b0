//! A mock control socket that reports a scripted Safety status. A real Tor cannot be made to
//! progress, stall or exit on demand.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::os::unix::net::{UnixListener, UnixStream};
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, Sender, channel};

use serde_json::{Value, json};

use crate::common::{Profile, TIMEOUT};

pub(crate) struct MockNode {
    socket: PathBuf,
    requests: Receiver<Value>,
}

/// Returns the status with Safety off.
pub(crate) fn off() -> Value {
    json!({"on": false, "switching": false, "tor": {"state": "off"}})
}

/// Returns the status with Safety requested but not yet on.
pub(crate) fn turning() -> Value {
    json!({"on": false, "switching": true, "tor": {"state": "off"}})
}

/// Returns the status with Safety on and this Tor status.
pub(crate) fn on(tor: Value) -> Value {
    json!({"on": true, "switching": false, "tor": tor})
}

impl MockNode {
    /// Responds with the first of `steps` and sends the rest as events; null closes the connection.
    /// Without steps it acts as a node that predates Safety.
    pub(crate) fn on(profile: &Profile<'_>, steps: &[Value]) -> Self {
        let socket = profile.dir.join("control.sock");
        // Remove the previous node's socket.
        let _none = fs::remove_file(&socket);
        let listener = UnixListener::bind(&socket).unwrap();
        let (sender, requests) = channel();
        let steps = steps.to_vec();
        std::thread::spawn(move || {
            for stream in listener.incoming().map_while(Result::ok) {
                // The client closes the connection when it is done.
                let _closed = serve(&stream, &steps, &sender);
            }
        });
        Self { socket, requests }
    }

    /// Waits for a request of this kind.
    pub(crate) fn wait_for_request(&self, what: &str) {
        while self.requests.recv_timeout(TIMEOUT).expect(what)["do"] != what {}
    }

    pub(crate) fn asked(&self) -> Vec<Value> {
        self.requests.try_iter().collect()
    }
}

impl Drop for MockNode {
    fn drop(&mut self) {
        // The next node may already own the path.
        let _none = fs::remove_file(&self.socket);
    }
}

fn serve(stream: &UnixStream, steps: &[Value], requests: &Sender<Value>) -> std::io::Result<()> {
    let mut writer = stream;
    for line in BufReader::new(stream).lines() {
        let request: Value = serde_json::from_str(&line?).unwrap();
        let (id, what) = (request["id"].clone(), request["do"].as_str().unwrap().to_owned());
        let _test_is_over = requests.send(request);
        let answer = match (&*what, steps.first()) {
            ("events", _) => json!({"id": id, "ok": {}}),
            (_, Some(safety)) => json!({"id": id, "ok": safety}),
            (_, None) => json!({"id": id, "error": {"kind": "bad_request", "message": "what?"}}),
        };
        writeln!(writer, "{answer}")?;
        if what != "set_safety" {
            continue;
        }
        for step in steps.iter().skip(1) {
            let Value::Object(fields) = step else {
                return stream.shutdown(std::net::Shutdown::Both);
            };
            let mut event = fields.clone();
            event.insert("at".to_owned(), json!(5));
            event.insert("event".to_owned(), json!("safety"));
            writeln!(writer, "{}", Value::Object(event))?;
        }
    }
    Ok(())
}
