//! Our crates' constants, indexed by the path that the registry uses.

use std::cell::RefCell;
use std::collections::BTreeMap;

use super::expr::{Value, evaluate};
use crate::repo::Tree;
use crate::rust::{Source, body_start, closing, is_test_path, words};

/// Files in which every constant must have a row.
pub(super) const LIMITS: &str = "crates/model/src/limits.rs";
const RELAY_LIMITS: &str = "crates/model/src/limits/relay.rs";
const FILE_LIMITS: &str = "crates/model/src/limits/files.rs";
const GROUP_LIMITS: &str = "crates/model/src/limits/groups.rs";
const NAT_LIMITS: &str = "crates/model/src/limits/nat.rs";
const KEY_CHAIN_LIMITS: &str = "crates/model/src/limits/key_chains.rs";
const POOL_LIMITS: &str = "crates/model/src/limits/pool.rs";
const REACH_LIMITS: &str = "crates/model/src/limits/reach.rs";
const LABELS: &str = "crates/model/src/hash.rs";

/// Registry path prefixes, each with the crate in which to look for such constants.
const CRATES: &[(&str, &str)] = &[
    ("files", "crates/files/src/"),
    ("keys", "crates/keys/src/"),
    ("link", "crates/link/src/"),
    ("mesh", "crates/mesh/src/"),
    ("net", "crates/net/src/"),
    ("node", "crates/node/src/"),
    ("relay_program", "crates/relay/src/"),
    ("rpc", "crates/rpc/src/"),
    ("seal", "crates/seal/src/"),
    ("wire", "crates/wire/src/"),
];

/// Types whose associated constants are all protocol codes.
const CODES: &[(&str, &str)] = &[("files", "FileKind"), ("seal", "BodyType")];

/// A constant, or an enum variant with an explicit discriminant.
#[derive(Debug)]
pub(super) struct Constant {
    pub(super) file: String,
    pub(super) line: usize,
    /// True if it must have a row in the registry.
    pub(super) needs_row: bool,
    expression: String,
}

/// All constants by path: `OFFERS_MAX`, `relay::WINDOW_MAX`, `label::SEAL`,
/// `seal::BodyType::TEXT`.
#[derive(Debug, Default)]
pub(super) struct Constants {
    by_path: BTreeMap<String, Constant>,
    /// Cache of evaluated values.
    cache: RefCell<BTreeMap<String, Result<Value, String>>>,
}

impl Constants {
    pub(super) fn read(tree: &Tree) -> Self {
        let mut constants = Self::default();
        for (prefix, file) in [
            ("", LIMITS),
            ("relay::", RELAY_LIMITS),
            ("files::", FILE_LIMITS),
            ("nat::", NAT_LIMITS),
            ("groups::", GROUP_LIMITS),
            ("pool::", POOL_LIMITS),
            ("key_chains::", KEY_CHAIN_LIMITS),
            ("reach::", REACH_LIMITS),
            ("label::", LABELS),
        ] {
            if let Some(text) = tree.text(file) {
                constants.add_file(prefix, file, text);
            }
        }
        for (name, folder) in CRATES {
            for (file, text) in tree.matching(folder, ".rs") {
                if !is_test_path(file) {
                    constants.add_file(&format!("{name}::"), file, text);
                }
            }
        }
        constants
    }

    pub(super) fn get(&self, path: &str) -> Option<&Constant> {
        self.by_path.get(path)
    }

    /// Iterates over all constants, ordered by path.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &Constant)> {
        self.by_path.iter().map(|(path, constant)| (path.as_str(), constant))
    }

    /// Evaluates a constant, or returns the reason it cannot be evaluated.
    pub(super) fn value(&self, path: &str) -> Result<Value, String> {
        if let Some(known) = self.cache.borrow().get(path) {
            return known.clone();
        }
        let constant = self.by_path.get(path).ok_or_else(|| format!("unknown constant {path}"))?;
        // Placeholder that stops infinite recursion on a cycle.
        let circle = Err(format!("{path} is defined in terms of itself"));
        self.cache.borrow_mut().insert(path.to_owned(), circle);
        let value = match label_of(&constant.expression) {
            Some(label) => Ok(Value::Bytes(label)),
            None => evaluate(&constant.expression, &|name| self.resolve_from(path, name)),
        };
        self.cache.borrow_mut().insert(path.to_owned(), value.clone());
        value
    }

    /// Resolves `name` in the scope of the constant at `path`, and returns its value.
    fn resolve_from(&self, path: &str, name: &str) -> Option<Value> {
        let last = name.rsplit("::").next().unwrap_or(name);
        let around = path.rsplit_once("::").map_or("", |(around, _)| around);
        let mut places: Vec<String> = vec![name.to_owned()];
        if !around.is_empty() {
            places.push(format!("{around}::{last}"));
            places.push(format!("{}::{last}", around.split("::").next().unwrap_or(around)));
        }
        places.push(last.to_owned());
        let place = places.into_iter().find(|p| self.by_path.contains_key(p) && p != path)?;
        self.value(&place).ok()
    }

    fn add_file(&mut self, prefix: &str, file: &str, text: &str) {
        let source = Source::new(text);
        let tests = source.test_regions();
        let blocks = named_blocks(&source.code);
        let all: Vec<(usize, &str)> = source.words().collect();
        for (index, &(offset, word)) in all.iter().enumerate() {
            if word != "const" || tests.iter().any(|region| region.contains(&offset)) {
                continue;
            }
            let Some(&(name_at, name)) = all.get(index + 1) else { continue };
            if name == "fn" || !name.starts_with(|c: char| c.is_ascii_uppercase()) {
                continue;
            }
            let Some((from, to)) = initializer(&source.code, name_at + name.len()) else {
                continue;
            };
            let owner = blocks.iter().rev().find(|block| block.2.contains(&offset));
            let owner = owner.filter(|block| block.0 == "impl").map(|block| block.1);
            let public = index > 0 && all[index - 1].1 == "pub";
            let (path, owed) = match owner {
                Some(owner) => {
                    let code = CODES
                        .iter()
                        .any(|(at, of)| prefix.strip_suffix("::") == Some(*at) && owner == *of);
                    (format!("{prefix}{owner}::{name}"), public && code)
                }
                None => {
                    let model = ["", "relay::", "files::", "label::"].contains(&prefix);
                    // The list of all labels is not itself a label.
                    let table = prefix == "label::" && name == "ALL";
                    (format!("{prefix}{name}"), public && model && !table)
                }
            };
            let expression = text[from..to].trim().to_owned();
            let line = source.line(offset);
            self.add(path, Constant { file: file.to_owned(), line, needs_row: owed, expression });
        }
        for (kind, name, body) in &blocks {
            if *kind == "enum" {
                self.add_variants(&format!("{prefix}{name}"), file, &source, body.clone());
            }
        }
    }

    /// Adds the variants with an explicit discriminant, such as `Delivered = 1`.
    fn add_variants(
        &mut self,
        path: &str,
        file: &str,
        source: &Source<'_>,
        body: std::ops::Range<usize>,
    ) {
        let mut at = body.start + 1;
        for part in source.code[at..body.end.saturating_sub(1).max(at)].split(',') {
            if let Some((name, number)) = part.split_once('=') {
                let last = words(name).last().map(|(_, word)| word);
                let plain = number.trim().bytes().all(|b| b.is_ascii_alphanumeric() || b == b'_');
                if let (Some(name), true) = (last, plain) {
                    let line = source.line(at + part.find('=').unwrap_or(0));
                    let expression = number.trim().to_owned();
                    let file = file.to_owned();
                    self.add(
                        format!("{path}::{name}"),
                        Constant { file, line, needs_row: false, expression },
                    );
                }
            }
            at += part.len() + 1;
        }
    }

    fn add(&mut self, path: String, constant: Constant) {
        self.by_path.entry(path).or_insert(constant);
    }
}

/// Returns the kind, type name and body of each `impl` and `enum` block.
fn named_blocks(code: &str) -> Vec<(&'static str, &str, std::ops::Range<usize>)> {
    let mut found = Vec::new();
    for (offset, word) in words(code) {
        let Some(kind) = ["impl", "enum"].into_iter().find(|kind| *kind == word) else { continue };
        let Some(open) = body_start(code, offset + word.len()) else { continue };
        let head = &code[offset + word.len()..open];
        let head = head.rsplit(" for ").next().unwrap_or(head);
        // Words in angle brackets are not the block's type.
        let name = words(head)
            .filter(|(at, _)| head[..*at].matches('<').count() == head[..*at].matches('>').count())
            .map(|(_, word)| word)
            .last();
        if let Some(name) = name {
            found.push((kind, name, open..closing(code, open)));
        }
    }
    found
}

/// Returns the range of the initialiser of a constant whose name ends at `from`.
fn initializer(code: &str, from: usize) -> Option<(usize, usize)> {
    let mut at = from;
    let mut equals = None;
    while at < code.len() {
        match code.as_bytes()[at] {
            b'=' if equals.is_none() => {
                equals = Some(at + 1);
                at += 1;
            }
            b';' => return equals.map(|start| (start, at)),
            b'(' | b'[' | b'{' => at = closing(code, at),
            b'}' | b')' => return None,
            _ => at += 1,
        }
    }
    None
}

/// Returns the content of a `b"…\0"` literal.
fn label_of(expression: &str) -> Option<String> {
    let inside = expression.strip_prefix("b\"")?.strip_suffix('"')?;
    Some(inside.replace("\\0", "\0"))
}
