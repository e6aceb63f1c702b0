//! Client for a target's control channel (`spec/annex-targets.md`, section 5).

use std::path::Path;
use std::time::Duration;

use data_encoding::HEXLOWER;
use serde_json::{Map, Value, json};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::UnixStream;
use tokio::net::unix::{OwnedReadHalf, OwnedWriteHalf};
use tokio::time::{Instant, sleep, timeout};

use crate::peer::{Direction, Log};
use crate::people::Person;
use crate::stack::card::Card;
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};

/// Timeout for a response.
const ANSWER_WITHIN: Duration = Duration::from_secs(10);
/// Maximum lag between an event on the wire and the state shown to the user.
const SHOWN_WITHIN: Duration = Duration::from_secs(5);
/// A request name that no target implements.
const NO_SUCH_THING: &str = "no-such-thing-5f0c";

/// A connection to a target's control channel.
#[derive(Debug)]
pub struct Control {
    read: BufReader<OwnedReadHalf>,
    write: OwnedWriteHalf,
    last_id: u64,
    log: Log,
}

/// A case's own target, with the control channel that acts as its user.
#[derive(Debug)]
pub struct ControlledTarget {
    /// Its process.
    pub spawned: SpawnedTarget,
    /// Its control channel.
    pub control: Control,
}

/// An error response from the target.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlError {
    /// `unsupported`, `unknown` or `refused`.
    pub error: String,
    /// A human-readable reason.
    pub why: String,
}

impl ControlError {
    /// Returns the verdict for this answer to a request that had to succeed.
    #[must_use]
    pub fn verdict(&self, what: &str) -> Verdict {
        match self.error.as_str() {
            "unsupported" => Verdict::lacks_request(what),
            error => Verdict::Fail(format!("{what}: {error}: {}", self.why)),
        }
    }
}

impl Control {
    /// Connects, and verifies that the channel rejects an unknown request.
    ///
    /// # Errors
    ///
    /// A failure if it is not a valid control channel.
    pub async fn connect(path: &Path, log: Log) -> Result<Self, Verdict> {
        let stream = UnixStream::connect(path).await.map_err(|error| {
            Verdict::Fail(format!("no control channel, although --spawn has {{control}}: {error}"))
        })?;
        let (read, write) = stream.into_split();
        let mut control = Self { read: BufReader::new(read), write, last_id: 0, log };
        match control.request(NO_SUCH_THING, json!({})).await? {
            Err(declined) if declined.error == "unsupported" => Ok(control),
            other => Err(Verdict::Fail(format!(
                "the target claims to support {NO_SUCH_THING}: {other:?}"
            ))),
        }
    }

    /// Sends a request and returns the target's response.
    ///
    /// # Errors
    ///
    /// A verdict if the channel violates the protocol.
    pub async fn request(
        &mut self,
        what: &str,
        arguments: Value,
    ) -> Result<Result<Value, ControlError>, Verdict> {
        self.last_id += 1;
        let mut line = match arguments {
            Value::Object(map) => map,
            _ => Map::new(),
        };
        line.insert("id".to_owned(), json!(self.last_id));
        line.insert("do".to_owned(), json!(what));
        let line = Value::Object(line).to_string();
        self.log.add(Direction::Note, format!("control → {line}"), &[]);
        let broken = |error| Verdict::Fail(format!("the control channel failed: {error}"));
        self.write.write_all(format!("{line}\n").as_bytes()).await.map_err(broken)?;
        let mut answer = String::new();
        let read = timeout(ANSWER_WITHIN, self.read.read_line(&mut answer)).await;
        let late = || Verdict::Inconclusive(format!("the control channel does not answer {what}"));
        read.map_err(|_late| late())?.map_err(broken)?;
        self.log.add(Direction::Note, format!("control ← {}", answer.trim_end()), &[]);
        let answer: Value = serde_json::from_str(&answer)
            .map_err(|error| Verdict::Fail(format!("invalid control channel response: {error}")))?;
        check(answer["id"] == self.last_id, || "the response has a different id".to_owned())?;
        if let Some(error) = answer["error"].as_str() {
            let why = answer["why"].as_str().unwrap_or_default().to_owned();
            return Ok(Err(ControlError { error: error.to_owned(), why }));
        }
        check(answer["ok"].is_object(), || "the response has no `ok`".to_owned())?;
        Ok(Ok(answer["ok"].clone()))
    }

    /// Sends a request that must succeed.
    ///
    /// # Errors
    ///
    /// `not-tested` if the target does not support it; a failure on any other error.
    pub async fn execute(&mut self, what: &str, arguments: Value) -> Result<Value, Verdict> {
        self.request(what, arguments).await?.map_err(|declined| declined.verdict(what))
    }

    /// Sends a request that must be refused.
    ///
    /// # Errors
    ///
    /// `not-tested` if the target does not support it; a failure on any other answer.
    pub async fn expect_refusal(&mut self, what: &str, arguments: Value) -> CaseResult {
        match self.request(what, arguments).await? {
            Ok(_) => Err(Verdict::Fail(format!("{what} is not refused"))),
            Err(declined) if declined.error == "refused" => Ok(()),
            Err(declined) => Err(declined.verdict(what)),
        }
    }

    /// Returns the target's contact card.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn card(&mut self) -> Result<Card, Verdict> {
        let answer = self.execute("card.export", json!({})).await?;
        let bytes = bytes(&answer["card"])?;
        Card::read(&bytes)
            .map_err(|refusal| Verdict::Fail(format!("cannot get the target's card: {refusal}")))
    }

    /// Sends a text as the user and returns the message id.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn send(&mut self, to: &Person, text: &str) -> Result<[u8; 32], Verdict> {
        let arguments = json!({"identity": hex(&to.identity()), "text": text});
        let answer = self.execute("send", arguments).await?;
        let id = bytes(&answer["message_id"])?;
        id.try_into().map_err(|_| Verdict::Fail("a message_id must have 32 bytes".to_owned()))
    }

    /// Returns a message's displayed state and the number of peers that have it.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn state(&mut self, message_id: &[u8; 32]) -> Result<(String, u64), Verdict> {
        let answer = self.execute("state", json!({"message_id": hex(message_id)})).await?;
        let word = answer["state"].as_str().unwrap_or_default().to_owned();
        Ok((word, answer["handed"].as_u64().unwrap_or_default()))
    }

    /// Waits until a message is shown in the given state.
    ///
    /// # Errors
    ///
    /// A failure if that does not happen within 5 s.
    pub async fn wait_for_state(&mut self, message_id: &[u8; 32], word: &str) -> CaseResult {
        let until = Instant::now() + SHOWN_WITHIN;
        loop {
            let (shown, _) = self.state(message_id).await?;
            if shown == word {
                return Ok(());
            }
            check(Instant::now() < until, || format!("shown as {shown} instead of {word}"))?;
            // The loop ends on the state; the sleep only avoids spinning.
            sleep(Duration::from_millis(20)).await;
        }
    }

    /// Sends a request whose argument is a person's identity.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn execute_for(&mut self, what: &str, who: &Person) -> Result<Value, Verdict> {
        self.execute(what, json!({"identity": hex(&who.identity())})).await
    }

    /// Returns the stored texts from a person, in order.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn inbox(&mut self, who: &Person) -> Result<Vec<String>, Verdict> {
        let answer = self.execute_for("inbox", who).await?;
        let texts = answer["messages"].as_array().into_iter().flatten();
        Ok(texts.filter_map(|message| message["text"].as_str().map(str::to_owned)).collect())
    }

    /// Returns the number of a person's messages that are shown as missing.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn missing(&mut self, who: &Person) -> Result<u64, Verdict> {
        Ok(self.execute_for("missing", who).await?["count"].as_u64().unwrap_or_default())
    }

    /// Returns one of the target's counters.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`]; `not-tested` if the target has no such counter.
    pub async fn counter(&mut self, name: &str) -> Result<u64, Verdict> {
        let answer = self.execute("counters", json!({})).await?;
        let none = || Verdict::NotTested(format!("the target has no counter {name}"));
        answer[name].as_u64().ok_or_else(none)
    }

    /// Returns the identities of pending requests.
    ///
    /// # Errors
    ///
    /// As [`Self::execute`].
    pub async fn requests(&mut self) -> Result<Vec<String>, Verdict> {
        let answer = self.execute("requests.list", json!({})).await?;
        let lines = answer["requests"].as_array().into_iter().flatten();
        Ok(lines.filter_map(|line| line["identity"].as_str().map(str::to_owned)).collect())
    }
}

/// Encodes bytes as hex, as the channel expects.
#[must_use]
pub fn hex(bytes: &[u8]) -> String {
    HEXLOWER.encode(bytes)
}

fn bytes(value: &Value) -> Result<Vec<u8>, Verdict> {
    let text = value.as_str().unwrap_or_default();
    let none = |_| Verdict::Fail(format!("invalid hexadecimal bytes: {value}"));
    HEXLOWER.decode(text.as_bytes()).map_err(none)
}
