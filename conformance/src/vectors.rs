//! Runs the test vectors of `spec/vectors` against any implementation.
//!
//! [`FILES`] is compiled in, so the binary is self-contained. An implementation is anything that
//! answers `(object, input)` with a verdict; [`own`] is this suite's own stack.

pub mod own;
pub mod program;

use serde_json::{Map, Value};

/// Name and content of every file in `spec/vectors`.
pub const PUBLISHED: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/vectors.rs"));

/// Object and content of each file that the suite's own stack answers.
pub const FILES: &[(&str, &str)] = &[
    ("actions", include_str!("../../spec/vectors/actions.json")),
    ("attachments", include_str!("../../spec/vectors/attachments.json")),
    ("beacon", include_str!("../../spec/vectors/beacon.json")),
    ("body", include_str!("../../spec/vectors/body.json")),
    ("cancellation", include_str!("../../spec/vectors/cancellation.json")),
    ("avatars", include_str!("../../spec/vectors/avatars.json")),
    ("call", include_str!("../../spec/vectors/call.json")),
    ("card", include_str!("../../spec/vectors/card.json")),
    ("drop", include_str!("../../spec/vectors/drop.json")),
    ("envelope", include_str!("../../spec/vectors/envelope.json")),
    ("file-frame", include_str!("../../spec/vectors/file-frame.json")),
    ("drop-frame", include_str!("../../spec/vectors/drop-frame.json")),
    ("pool-frame", include_str!("../../spec/vectors/pool-frame.json")),
    ("fragment-frame", include_str!("../../spec/vectors/fragment-frame.json")),
    ("wrapper", include_str!("../../spec/vectors/wrapper.json")),
    ("key-chains", include_str!("../../spec/vectors/key-chains.json")),
    ("key-chain-sender", include_str!("../../spec/vectors/key-chain-sender.json")),
    ("tor-invite", include_str!("../../spec/vectors/tor-invite.json")),
    ("invite-exchange", include_str!("../../spec/vectors/invite-exchange.json")),
    ("frame", include_str!("../../spec/vectors/frame.json")),
    ("group-examples", include_str!("../../spec/vectors/group-examples.json")),
    ("group-limits", include_str!("../../spec/vectors/group-limits.json")),
    ("group-permissions", include_str!("../../spec/vectors/group-permissions.json")),
    ("invite", include_str!("../../spec/vectors/invite.json")),
    ("link", include_str!("../../spec/vectors/link.json")),
    ("link-hybrid", include_str!("../../spec/vectors/link-hybrid.json")),
    ("proof", include_str!("../../spec/vectors/proof.json")),
    ("push", include_str!("../../spec/vectors/push.json")),
    ("recovery", include_str!("../../spec/vectors/recovery.json")),
    ("relay", include_str!("../../spec/vectors/relay.json")),
    ("rpc", include_str!("../../spec/vectors/rpc.json")),
    ("sealed", include_str!("../../spec/vectors/sealed.json")),
    ("stun", include_str!("../../spec/vectors/stun.json")),
];

/// One vector.
#[derive(Debug, Clone)]
pub struct Vector {
    /// The file it comes from.
    pub object: &'static str,
    /// Its id in that file.
    pub id: String,
    /// The requirements it covers.
    pub req: Vec<String>,
    /// Its input.
    pub input: Value,
    /// `ok` or an error class.
    pub expect: String,
    /// The expected output, if it computes something.
    pub output: Option<Value>,
}

/// An implementation's result: `ok` or an error class, and its output.
#[derive(Debug, Clone, PartialEq)]
pub struct Answer {
    /// `ok` or an error class.
    pub verdict: String,
    /// The computed fields. Those that a vector does not list are ignored.
    pub output: Map<String, Value>,
}

/// Returns the vectors of [`FILES`], in file order.
#[must_use]
pub fn all() -> Vec<Vector> {
    parse(FILES)
}

/// Returns the vectors of [`PUBLISHED`], in file order.
#[must_use]
pub fn published() -> Vec<Vector> {
    parse(PUBLISHED)
}

fn parse(files: &[(&'static str, &str)]) -> Vec<Vector> {
    let mut all = Vec::new();
    for (name, text) in files {
        let object = name.trim_end_matches(".json");
        let file: Value = serde_json::from_str(text).expect("the files are JSON");
        for vector in file["vectors"].as_array().expect("with a list of vectors") {
            let text = |name: &str| vector[name].as_str().unwrap_or_default().to_owned();
            let req = vector["req"].as_array().map(Vec::as_slice).unwrap_or_default();
            all.push(Vector {
                object,
                id: text("id"),
                req: req.iter().filter_map(Value::as_str).map(str::to_owned).collect(),
                input: vector["input"].clone(),
                expect: text("expect"),
                output: vector.get("output").cloned(),
            });
        }
    }
    all
}

/// Describes how an answer differs from a vector, or returns `None` if it matches.
#[must_use]
pub fn difference(vector: &Vector, answer: &Answer) -> Option<String> {
    if vector.expect != answer.verdict {
        return Some(format!("expected {}, got {}", vector.expect, answer.verdict));
    }
    let expected = vector.output.as_ref().and_then(Value::as_object)?;
    for (name, value) in expected {
        match answer.output.get(name) {
            Some(got) if got == value => {}
            Some(got) => return Some(format!("{name}: expected {value}, got {got}")),
            None => return Some(format!("{name}: expected {value}, got nothing")),
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn own_stack_agrees_with_every_vector() {
        let vectors = all();
        assert!(vectors.len() > 500, "only {} vectors", vectors.len());
        let mut wrong = Vec::new();
        for vector in &vectors {
            let answer = own::answer(vector.object, &vector.input);
            if let Some(difference) = difference(vector, &answer) {
                wrong.push(format!("{}/{}: {difference}", vector.object, vector.id));
            }
        }
        assert!(wrong.is_empty(), "{} differ:\n{}", wrong.len(), wrong.join("\n"));
    }
}
