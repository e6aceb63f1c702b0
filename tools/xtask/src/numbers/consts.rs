//! Our crates' constants, indexed by the path that the registry uses.

use std::cell::RefCell;
use std::collections::BTreeMap;

use syn::visit::{self, Visit};
use syn::{Expr, Ident, Type, Visibility};

use super::expr::{Value, evaluate};
use crate::repo::Tree;
use crate::report::Report;
use crate::rust::{Source, is_test_path};

/// Files in which every constant must have a row.
pub(super) const LIMITS: &str = "crates/model/src/limits.rs";
const RELAY_LIMITS: &str = "crates/model/src/limits/relay.rs";
const FILE_LIMITS: &str = "crates/model/src/limits/files.rs";
const GROUP_LIMITS: &str = "crates/model/src/limits/groups.rs";
const DEVICE_LIMITS: &str = "crates/model/src/limits/devices.rs";
const CALL_LIMITS: &str = "crates/model/src/limits/calls.rs";
const NAT_LIMITS: &str = "crates/model/src/limits/nat.rs";
const KEY_CHAIN_LIMITS: &str = "crates/model/src/limits/key_chains.rs";
const POOL_LIMITS: &str = "crates/model/src/limits/pool.rs";
const ERRAND_LIMITS: &str = "crates/model/src/limits/errands.rs";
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
pub(super) struct Constant {
    pub(super) file: String,
    pub(super) line: usize,
    /// True if it must have a row in the registry.
    pub(super) needs_row: bool,
    expression: Expr,
}

/// All constants by path: `OFFERS_MAX`, `relay::WINDOW_MAX`, `label::SEAL`,
/// `seal::BodyType::TEXT`.
#[derive(Default)]
pub(super) struct Constants {
    by_path: BTreeMap<String, Constant>,
    /// Cache of evaluated values.
    cache: RefCell<BTreeMap<String, Result<Value, String>>>,
}

impl Constants {
    pub(super) fn read(tree: &Tree, report: &mut Report) -> Self {
        let mut constants = Self::default();
        for (prefix, file) in [
            ("", LIMITS),
            ("relay::", RELAY_LIMITS),
            ("files::", FILE_LIMITS),
            ("nat::", NAT_LIMITS),
            ("groups::", GROUP_LIMITS),
            ("devices::", DEVICE_LIMITS),
            ("calls::", CALL_LIMITS),
            ("pool::", POOL_LIMITS),
            ("errands::", ERRAND_LIMITS),
            ("key_chains::", KEY_CHAIN_LIMITS),
            ("reach::", REACH_LIMITS),
            ("label::", LABELS),
        ] {
            if let Some(text) = tree.text(file) {
                constants.add_file(prefix, file, text, report);
            }
        }
        for (name, folder) in CRATES {
            for (file, text) in tree.matching(folder, ".rs") {
                if !is_test_path(file) {
                    constants.add_file(&format!("{name}::"), file, text, report);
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
        let value = evaluate(&constant.expression, &|name| self.resolve_from(path, name));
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

    fn add_file(&mut self, prefix: &str, file: &str, text: &str, report: &mut Report) {
        match syn::parse_file(text) {
            Ok(syntax) => {
                let (source, by_path) = (Source::new(text), &mut self.by_path);
                Collector { by_path, prefix, file, source, owner: None }.visit_file(&syntax);
            }
            Err(error) => report.error(file, 0, format!("{error}; fix the syntax")),
        }
    }
}

/// Collects the constants of one file, outside its test modules.
struct Collector<'a> {
    by_path: &'a mut BTreeMap<String, Constant>,
    prefix: &'a str,
    file: &'a str,
    source: Source<'a>,
    /// The type of the enclosing `impl` block.
    owner: Option<String>,
}

impl Collector<'_> {
    fn add_constant(&mut self, visibility: &Visibility, name: &Ident, expression: &Expr) {
        let prefix = self.prefix;
        let (path, is_listed) = match &self.owner {
            Some(owner) => {
                let is_code = CODES.contains(&(prefix.trim_end_matches("::"), owner));
                (format!("{prefix}{owner}::{name}"), is_code)
            }
            None => {
                let model = ["", "relay::", "files::", "label::"].contains(&prefix);
                // The list of all labels is not itself a label.
                let table = prefix == "label::" && name == "ALL";
                (format!("{prefix}{name}"), model && !table)
            }
        };
        let needs_row = is_listed && matches!(visibility, Visibility::Public(_));
        self.add(path, &format!("const {name}:"), needs_row, expression);
    }

    /// Adds the constant that the code declares with the text `declaration`.
    fn add(&mut self, path: String, declaration: &str, needs_row: bool, expression: &Expr) {
        // syn keeps no positions outside a macro. Blanking each declaration lets the next one with
        // the same name find its own.
        let at = self.source.code.find(declaration);
        if let Some(at) = at {
            self.source
                .code
                .replace_range(at..at + declaration.len(), &" ".repeat(declaration.len()));
        }
        let (file, line) = (self.file.to_owned(), at.map_or(0, |at| self.source.line(at)));
        let expression = expression.clone();
        self.by_path.entry(path).or_insert(Constant { file, line, needs_row, expression });
    }
}

impl Visit<'_> for Collector<'_> {
    fn visit_item_const(&mut self, item: &syn::ItemConst) {
        self.add_constant(&item.vis, &item.ident, &item.expr);
    }

    fn visit_impl_item_const(&mut self, item: &syn::ImplItemConst) {
        self.add_constant(&item.vis, &item.ident, &item.expr);
    }

    fn visit_item_enum(&mut self, item: &syn::ItemEnum) {
        for syn::Variant { ident, discriminant, .. } in &item.variants {
            if let Some((_, expression)) = discriminant {
                let path = format!("{}{}::{ident}", self.prefix, item.ident);
                self.add(path, &format!(" {ident} = "), false, expression);
            }
        }
    }

    fn visit_item_impl(&mut self, item: &syn::ItemImpl) {
        let owner = match &*item.self_ty {
            Type::Path(name) => name.path.segments.last().map(|last| last.ident.to_string()),
            _ => None,
        };
        let outer = std::mem::replace(&mut self.owner, owner);
        visit::visit_item_impl(self, item);
        self.owner = outer;
    }

    fn visit_item_mod(&mut self, item: &syn::ItemMod) {
        let is_test = |attribute: &syn::Attribute| {
            let Ok(list) = attribute.meta.require_list() else { return false };
            let condition = list.tokens.to_string().replace(' ', "");
            list.path.is_ident("cfg") && (condition == "test" || condition.starts_with("all(test,"))
        };
        if !item.attrs.iter().any(is_test) {
            visit::visit_item_mod(self, item);
        }
    }
}
