//! Runs the vectors against any program that answers on standard output, so that an implementer can
//! start before having any networking. The line protocol is described in `spec/annex-targets.md`,
//! section 8.

use std::process::Stdio;
use std::time::Duration;

use serde_json::{Map, Value, json};
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines};
use tokio::process::{Child, ChildStdin, ChildStdout, Command};
use tokio::time::timeout;

use super::{Answer, FILES, Vector, difference, own};
use crate::classes::Selection;
use crate::verdict::Exit;

/// A program's answer for an object or operation that it does not implement.
pub const UNSUPPORTED: &str = "unsupported";

/// Timeout for one answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(30);

/// The results of a run.
#[derive(Debug, Default)]
pub struct Tally {
    /// Number of vectors that match.
    pub agreed: usize,
    /// Number of vectors that the program reported as unsupported.
    pub unsupported: usize,
    /// One line for each vector that differs.
    pub differing: Vec<String>,
}

impl Tally {
    /// Returns a one-line summary.
    #[must_use]
    pub fn summary(&self) -> String {
        format!(
            "{} vectors: {} agree, {} differ, {} not supported",
            self.agreed + self.unsupported + self.differing.len(),
            self.agreed,
            self.differing.len(),
            self.unsupported,
        )
    }

    /// Returns the exit status of the run.
    #[must_use]
    pub fn exit(&self) -> Exit {
        match (self.differing.len(), self.agreed) {
            (0, 0) => Exit::NothingSelected,
            (0, _) => Exit::Passed,
            _ => Exit::Failed,
        }
    }
}

/// A program under test, queried line by line.
struct ExternalProgram {
    /// Killed on drop.
    _child: Child,
    questions: ChildStdin,
    answers: Lines<BufReader<ChildStdout>>,
    count: u64,
}

/// Runs the vectors of the claimed classes against a program, or all vectors if it claims none.
///
/// # Errors
///
/// A one-line message if it cannot be started, exits early, or gives a malformed answer.
pub async fn run(command: &str, classes: &Selection) -> Result<Tally, String> {
    let mut asked = ExternalProgram::start(command)?;
    // Probe with a nonexistent object. If the program claims to know it, its "unsupported" answers
    // are not trusted.
    let probe = asked.ask("no-such-object-5f0c", &json!({}), None).await?;
    let honest = probe.verdict == UNSUPPORTED;
    let mut tally = Tally::default();
    for vector in classes.vectors() {
        // A program that claims no class may be older than this field.
        let mlkem = own::mlkem_results(&vector.input).filter(|_| !classes.is_empty());
        let answer = asked.ask(vector.object, &vector.input, mlkem).await?;
        // The protocol has no `aad`, so an HPKE library may lack it.
        let has_aad = vector.input["aad"].as_str().is_some_and(|aad| !aad.is_empty());
        let is_claimed = !classes.is_empty() && !has_aad;
        let name = format!("{}/{}", vector.object, vector.id);
        match difference(&vector, &answer) {
            None => tally.agreed += 1,
            Some(_) if answer.verdict == UNSUPPORTED && is_claimed => tally
                .differing
                .push(format!("{name}: \"unsupported\", although its class is claimed")),
            Some(_) if answer.verdict == UNSUPPORTED && honest => tally.unsupported += 1,
            Some(_) if answer.verdict == UNSUPPORTED => tally.differing.push(format!(
                "{name}: \"unsupported\" is not trusted, because the program did not give that \
                 answer for an undefined object"
            )),
            Some(text) => tally.differing.push(format!("{name} [{}]: {text}", ids(&vector))),
        }
    }
    Ok(tally)
}

fn ids(vector: &Vector) -> String {
    vector.req.join(", ")
}

impl ExternalProgram {
    fn start(command: &str) -> Result<Self, String> {
        let mut words = command.split_whitespace();
        let program = words.next().ok_or("--impl is empty")?;
        let mut child = Command::new(program)
            .args(words)
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()
            .map_err(|error| format!("{program}: {error}"))?;
        let (input, output) = (child.stdin.take(), child.stdout.take());
        let (Some(questions), Some(output)) = (input, output) else {
            return Err("no pipes to the program".to_owned());
        };
        let answers = BufReader::new(output).lines();
        Ok(Self { _child: child, questions, answers, count: 0 })
    }

    async fn ask(
        &mut self,
        object: &str,
        input: &Value,
        mlkem: Option<Value>,
    ) -> Result<Answer, String> {
        self.count += 1;
        let number = self.count;
        let mut question = json!({"n": number, "object": object, "input": input});
        if let Some(results) = mlkem {
            question["mlkem"] = results;
        }
        let ended = |error: std::io::Error| format!("question {number}: {error}");
        self.questions.write_all(format!("{question}\n").as_bytes()).await.map_err(ended)?;
        self.questions.flush().await.map_err(ended)?;
        let line = timeout(ANSWER_TIMEOUT, self.answers.next_line())
            .await
            .map_err(|_| format!("query {number} ({object}): no answer within {ANSWER_TIMEOUT:?}"))?
            .map_err(ended)?
            .ok_or_else(|| format!("query {number} ({object}): the program exited"))?;
        let wrong = || format!("query {number} ({object}): invalid answer: {line}");
        let answer: Value = serde_json::from_str(&line).map_err(|_| wrong())?;
        let verdict = answer["verdict"].as_str().ok_or_else(wrong)?;
        if answer["n"] != number {
            return Err(wrong());
        }
        let output = answer.get("output").and_then(Value::as_object).cloned();
        Ok(Answer { verdict: verdict.to_owned(), output: output.unwrap_or_default() })
    }
}

/// Answers one query line with the suite's own stack.
///
/// # Errors
///
/// If the line is not a valid query.
pub fn answer(line: &str) -> Result<String, String> {
    let question: Value = serde_json::from_str(line).map_err(|error| error.to_string())?;
    let object = question["object"].as_str().ok_or("no object")?;
    let answer = if FILES.iter().any(|(known, _)| *known == object) {
        own::answer(object, &question["input"])
    } else {
        Answer { verdict: UNSUPPORTED.to_owned(), output: Map::new() }
    };
    let mut said = json!({"n": question["n"], "verdict": answer.verdict});
    if !answer.output.is_empty() {
        said["output"] = Value::Object(answer.output);
    }
    Ok(said.to_string())
}
