//! A WebRTC call between two Chromiums, with the default audio settings and no ICE server.

use serde_json::{Value, json};

use super::Stage;
use super::studio::{Recording, devices};
use crate::child::{Child, parent_bound_command};
use crate::system::poll;
use crate::{Problem, argument, files};

/// DevTools messages use the descriptors 3 and 4, and end with a zero byte instead of a newline.
const LAUNCH: &str = r#"exec chromium --headless --no-sandbox --disable-gpu --no-proxy-server \
    --disable-background-networking --use-fake-ui-for-media-stream --remote-debugging-pipe \
    --disable-component-update --disable-extensions --no-first-run \
    --autoplay-policy=no-user-gesture-required --user-data-dir="$HOME" "$0" \
    3< <(stdbuf -o0 tr '\n' '\0') 4> >(stdbuf -o0 tr '\0' '\n') &> /dev/null"#;

const PAGE: &str = r#"<!doctype html><audio id="player" autoplay></audio><script>
const peer = new RTCPeerConnection();
peer.ontrack = ({ streams }) => (player.srcObject = streams[0]);
const until = (event, isMet) => new Promise((resolve) => {
  peer.addEventListener(event, () => isMet() && resolve());
  if (isMet()) resolve();
});
async function describe([microphone, speaker], offer) {
  const devices = await navigator.mediaDevices.enumerateDevices();
  const id = (name) => devices.find(({ label }) => label === name).deviceId;
  await player.setSinkId(id(speaker));
  const audio = { deviceId: { exact: id(microphone) } };
  const stream = await navigator.mediaDevices.getUserMedia({ audio });
  peer.addTrack(stream.getTracks()[0], stream);
  if (offer) await peer.setRemoteDescription(offer);
  await peer.setLocalDescription();
  await until("icegatheringstatechange", () => peer.iceGatheringState === "complete");
  return peer.localDescription.toJSON();
}
async function connect(answer) {
  await peer.setRemoteDescription(answer);
  await until("connectionstatechange", () => peer.connectionState === "connected");
}
const protocol = () =>
  peer.getSenders()[0].transport.iceTransport.getSelectedCandidatePair().local.protocol;
</script>"#;

pub(super) fn call(stage: &Stage<'_>) -> Result<Recording, Problem> {
    let (mut caller, mut callee) = (Browser::open(stage, 0)?, Browser::open(stage, 1)?);
    let offer = caller.evaluate(&format!("describe({})", json!(devices(0))))?;
    let answer = callee.evaluate(&format!("describe({}, {offer})", json!(devices(1))))?;
    caller.evaluate(&format!("connect({answer})"))?;
    let recording = stage.studio.record_conversation(&stage.cable)?;
    match caller.evaluate("protocol()")? {
        protocol if protocol == "udp" => Ok(recording),
        protocol => Err(format!("WebRTC used {protocol} instead of UDP")),
    }
}

struct Browser {
    process: Child,
    /// The page's DevTools session, once there is one.
    session: Option<Value>,
}

impl Browser {
    fn open(stage: &Stage<'_>, side: usize) -> Result<Self, Problem> {
        // Unlike a blank page, a file may use the microphone.
        let page = stage.folder.join("call.html");
        files::write(&page, PAGE)?;
        let mut command = parent_bound_command(&stage.hosts[side].wrapper());
        command.args(["bash", "-c", LAUNCH, &argument(&page)]);
        command.env("HOME", stage.folder.join(format!("chromium{side}")));
        let process = Child::spawn(command.env("PULSE_SERVER", stage.studio.socket()))?;
        let mut browser = Self { process, session: None };
        browser.ask("Target.setDiscoverTargets", json!({"discover": true}))?;
        let is_page = |event: &Value| event["params"]["targetInfo"]["title"] == "call.html";
        let mut event = browser.process.wait_for("Chromium's page", is_page)?;
        let target = event["params"]["targetInfo"]["targetId"].take();
        let attach = json!({"targetId": target, "flatten": true});
        browser.session = Some(browser.ask("Target.attachToTarget", attach)?["sessionId"].take());
        poll("the page's script", || {
            Ok(browser.evaluate("typeof describe").is_ok_and(|kind| kind == "function"))
        })?;
        Ok(browser)
    }

    fn evaluate(&mut self, expression: &str) -> Result<Value, Problem> {
        let script = json!({"expression": expression, "awaitPromise": true, "returnByValue": true});
        let mut outcome = self.ask("Runtime.evaluate", script)?;
        match outcome.get("exceptionDetails") {
            Some(details) => Err(format!("Chromium's page: {details}")),
            None => Ok(outcome["result"]["value"].take()),
        }
    }

    fn ask(&mut self, method: &str, params: Value) -> Result<Value, Problem> {
        let mut request = json!({"method": method, "params": params});
        if let Some(session) = &self.session {
            request["sessionId"] = session.clone();
        }
        let id = self.process.post(request)?;
        let mut reply = self.process.wait_for(method, |line| line["id"] == id)?;
        reply.get_mut("result").map(Value::take).ok_or_else(|| format!("{method}: {reply}"))
    }
}

impl Drop for Browser {
    /// Waits for the end of its output, so that no process competes with the next call.
    fn drop(&mut self) {
        let _asked = self.process.post(json!({"method": "Browser.close"}));
        let _ended = self.process.wait_for("Chromium's exit", |_| false);
    }
}
