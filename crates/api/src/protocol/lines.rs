//! The lines that carry requests and answers.

use serde::Serialize;
use serde_json::{Map, Value, json};

use super::{ErrorKind, Request, RequestError, Response};

/// A request with the id that its response will carry.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestLine {
    /// Chosen by the client.
    pub id: u64,
    /// The request.
    pub request: Request,
}

impl RequestLine {
    /// Parses one line.
    ///
    /// # Errors
    ///
    /// The parse error, with the request id if it could be read.
    pub fn parse(line: &[u8]) -> Result<Self, (Option<u64>, RequestError)> {
        let bad = |id, why: String| {
            let why = sanitize_error(&why);
            let message = format!("{why}: expected a line such as {{\"id\":1,\"do\":\"status\"}}");
            (id, RequestError::new(ErrorKind::BadRequest, message))
        };
        let mut fields: Map<String, Value> = serde_json::from_slice(line)
            .map_err(|error| bad(None, format!("not a JSON object ({error})")))?;
        let id = fields.remove("id").and_then(|id| id.as_u64());
        let Some(id) = id else {
            return Err(bad(None, "`id` is missing or not a whole number".to_owned()));
        };
        if !fields.contains_key("do") {
            return Err(bad(Some(id), "`do` is missing".to_owned()));
        }
        serde_json::from_value(Value::Object(fields))
            .map(|request| Self { id, request })
            .map_err(|error| bad(Some(id), error.to_string()))
    }

    /// Serialises the line, including its newline.
    pub fn to_line(&self) -> Vec<u8> {
        let mut value = to_value(&self.request);
        if let Value::Object(fields) = &mut value {
            fields.insert("id".to_owned(), json!(self.id));
        }
        to_line(&value)
    }
}

/// Truncates a parse error and replaces its control characters. The error may quote the input,
/// which must not break the line or move a terminal's cursor.
fn sanitize_error(why: &str) -> String {
    const CHARS_MAX: usize = 1_000;
    let shown = why.chars().take(CHARS_MAX);
    shown.map(|c| if c.is_control() { char::REPLACEMENT_CHARACTER } else { c }).collect()
}

/// A response with its request's id, if the request line had one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AnswerLine<T> {
    /// The request id.
    pub id: Option<u64>,
    /// The result.
    pub outcome: Result<T, RequestError>,
}

impl AnswerLine<Response> {
    /// Serialises the line, including its newline.
    pub fn to_line(&self) -> Vec<u8> {
        let mut fields = Map::new();
        fields.insert("id".to_owned(), self.id.map_or(Value::Null, Value::from));
        match &self.outcome {
            Ok(response) => fields.insert("ok".to_owned(), to_value(response)),
            Err(error) => fields.insert("error".to_owned(), to_value(error)),
        };
        to_line(&Value::Object(fields))
    }
}

/// Infallible, because every type here is a plain object with string keys.
fn to_value(value: &impl Serialize) -> Value {
    serde_json::to_value(value).expect("the protocol's types are plain objects")
}

pub(crate) fn to_line(value: &impl Serialize) -> Vec<u8> {
    let mut line = serde_json::to_vec(value).expect("the protocol's types are plain objects");
    line.push(b'\n');
    line
}
