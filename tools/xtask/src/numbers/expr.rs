//! Evaluator for constant expressions.
//!
//! It supports what our constants use: integers, the four arithmetic operations, arrays and
//! indexing, `Duration::from_…`, single-number tuple structs, and other constants.

use std::fmt;

use crate::rust::is_word;

/// The value of a constant or a table cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Value {
    /// A plain number.
    Number(i128),
    /// A duration in milliseconds.
    Millis(i128),
    /// A list of numbers.
    List(Vec<i128>),
    /// A label, its zero byte included.
    Bytes(String),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => write!(f, "{number}"),
            Self::Millis(millis) if millis % 1000 == 0 => write!(f, "{} s", millis / 1000),
            Self::Millis(millis) => write!(f, "{millis} ms"),
            Self::List(numbers) => {
                let texts: Vec<_> = numbers.iter().map(ToString::to_string).collect();
                write!(f, "[{}]", texts.join(", "))
            }
            Self::Bytes(bytes) => write!(f, "{bytes:?}"),
        }
    }
}

/// Evaluates `text`. `named` looks up other constants by path.
pub(super) fn evaluate(text: &str, named: &dyn Fn(&str) -> Option<Value>) -> Result<Value, String> {
    let mut parser = Parser { rest: text.trim(), named };
    let value = parser.sum()?;
    if parser.rest.is_empty() { Ok(value) } else { Err(parser.syntax_error()) }
}

struct Parser<'a> {
    rest: &'a str,
    named: &'a dyn Fn(&str) -> Option<Value>,
}

impl<'a> Parser<'a> {
    fn sum(&mut self) -> Result<Value, String> {
        let mut left = self.product()?;
        loop {
            if self.eat("+") {
                left = join(left, self.product()?, i128::checked_add)?;
            } else if self.eat("-") {
                left = join(left, self.product()?, i128::checked_sub)?;
            } else {
                return Ok(left);
            }
        }
    }

    fn product(&mut self) -> Result<Value, String> {
        let mut left = self.primary()?;
        loop {
            if self.eat("*") {
                left = join(left, self.primary()?, i128::checked_mul)?;
            } else if self.eat("/") {
                left = join(left, self.primary()?, i128::checked_div)?;
            } else if let Some(rest) = self.rest.strip_prefix("as ") {
                self.rest = rest;
                self.word();
            } else {
                return Ok(left);
            }
        }
    }

    fn primary(&mut self) -> Result<Value, String> {
        if self.eat("&") {
            return self.primary();
        }
        if self.eat("(") {
            let value = self.sum()?;
            return self.expect(")").map(|()| value);
        }
        if self.eat("[") {
            return self.list();
        }
        let word = self.word();
        match word.bytes().next() {
            None => Err(self.syntax_error()),
            Some(b'0'..=b'9') => number(word).map(Value::Number),
            Some(_) if self.eat("(") => {
                let inner = self.sum()?;
                self.expect(")")?;
                call(word, inner)
            }
            Some(_) => {
                let value = (self.named)(word).ok_or_else(|| format!("unknown name {word}"))?;
                if self.eat("[") { self.element(&value) } else { Ok(value) }
            }
        }
    }

    fn list(&mut self) -> Result<Value, String> {
        let mut numbers = Vec::new();
        while !self.eat("]") {
            match self.sum()? {
                Value::Number(number) => numbers.push(number),
                other => return Err(format!("unexpected {other} in a list of numbers")),
            }
            if !self.eat(",") {
                self.expect("]")?;
                break;
            }
        }
        Ok(Value::List(numbers))
    }

    fn element(&mut self, of: &Value) -> Result<Value, String> {
        let at = self.sum()?;
        self.expect("]")?;
        match (of, &at) {
            (Value::List(numbers), Value::Number(at)) => usize::try_from(*at)
                .ok()
                .and_then(|at| numbers.get(at))
                .map(|number| Value::Number(*number))
                .ok_or_else(|| format!("no element {at}")),
            _ => Err(format!("{of} has no element {at}")),
        }
    }

    /// Consumes a number or a path.
    fn word(&mut self) -> &'a str {
        let end = self
            .rest
            .bytes()
            .position(|byte| !is_word(byte) && byte != b':')
            .unwrap_or(self.rest.len());
        let (word, rest) = self.rest.split_at(end);
        self.rest = rest.trim_start();
        word
    }

    fn eat(&mut self, sign: &str) -> bool {
        match self.rest.strip_prefix(sign) {
            Some(rest) => {
                self.rest = rest.trim_start();
                true
            }
            None => false,
        }
    }

    fn expect(&mut self, sign: &str) -> Result<(), String> {
        if self.eat(sign) { Ok(()) } else { Err(self.syntax_error()) }
    }

    fn syntax_error(&self) -> String {
        match self.rest.lines().next() {
            Some(rest) => format!("cannot parse `{rest}`"),
            None => "unexpected end of expression".to_owned(),
        }
    }
}

/// Parses a Rust or protobuf integer literal: `65_536`, `0x8001`, `1u16`.
pub(super) fn number(word: &str) -> Result<i128, String> {
    let plain = word.replace('_', "");
    let bare = ["usize", "u8", "u16", "u32", "u64"]
        .iter()
        .find_map(|suffix| plain.strip_suffix(suffix))
        .unwrap_or(&plain);
    match bare.strip_prefix("0x") {
        Some(digits) => i128::from_str_radix(digits, 16),
        None => bare.parse(),
    }
    .map_err(|_| format!("`{word}` is not a number"))
}

fn call(function: &str, inner: Value) -> Result<Value, String> {
    let name = function.rsplit("::").next().unwrap_or(function);
    match (name, inner) {
        ("from_secs", Value::Number(seconds)) => Ok(Value::Millis(seconds * 1000)),
        ("from_millis", Value::Number(millis)) => Ok(Value::Millis(millis)),
        // A tuple struct of one number, such as a code.
        (name, Value::Number(number)) if name.starts_with(char::is_uppercase) => {
            Ok(Value::Number(number))
        }
        (name, inner) => Err(format!("unsupported call {name}({inner})")),
    }
}

fn join(left: Value, right: Value, with: fn(i128, i128) -> Option<i128>) -> Result<Value, String> {
    match (&left, &right) {
        (Value::Number(a), Value::Number(b)) => with(*a, *b).map(Value::Number),
        (Value::Millis(a), Value::Millis(b)) => with(*a, *b).map(Value::Millis),
        _ => None,
    }
    .ok_or_else(|| format!("incompatible operands {left} and {right}"))
}
