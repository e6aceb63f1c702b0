//! Extracts items, JSON keys and values from a crate's source.

use std::fs;
use std::path::Path;

use syn::visit::{self, Visit};
use syn::{Expr, Item, Lit, LitStr};

use crate::Lines;

/// The top-level items of a crate, without its test modules.
pub(crate) struct Source(Vec<Item>);

impl Source {
    pub(crate) fn read(name: &str) -> Self {
        let mut items = Vec::new();
        let mut paths = vec![Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../{name}/src"))];
        while let Some(path) = paths.pop() {
            if path.file_stem().is_some_and(|stem| stem == "tests") {
                continue;
            }
            if path.is_dir() {
                let entries = fs::read_dir(&path).expect("a source directory");
                paths.extend(entries.map(|entry| entry.expect("a directory entry").path()));
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let text = fs::read_to_string(&path).expect("a source file");
                items.extend(syn::parse_file(&text).expect("valid Rust").items);
            }
        }
        items.retain(|item| !matches!(item, Item::Mod(module) if module.ident == "tests"));
        Self(items)
    }

    pub(crate) fn items(&self) -> &[Item] {
        &self.0
    }

    pub(crate) fn literals(&self) -> Lines {
        self.scan().literals
    }

    /// The string literals of the smallest `match` expression that contains `literal`.
    pub(crate) fn match_literals(&self, literal: &str) -> Lines {
        let matches = self.scan().matches.into_iter().filter(|found| found.contains(literal));
        matches.min_by_key(Lines::len).expect(literal)
    }

    /// The keys in `json!` objects and in assignments of the form `object["key"] = value`.
    pub(crate) fn json_keys(&self) -> Lines {
        self.scan().keys
    }

    fn scan(&self) -> Scan {
        let mut scan = Scan::default();
        self.0.iter().for_each(|item| scan.visit_item(item));
        scan
    }
}

/// The string literals of a crate, grouped by where they occur.
#[derive(Default)]
struct Scan {
    literals: Lines,
    matches: Vec<Lines>,
    keys: Lines,
}

impl Visit<'_> for Scan {
    fn visit_lit_str(&mut self, literal: &LitStr) {
        self.literals.insert(literal.value());
    }

    fn visit_expr_match(&mut self, expr: &syn::ExprMatch) {
        let outer = std::mem::take(&mut self.literals);
        visit::visit_expr_match(self, expr);
        self.matches.push(self.literals.clone());
        self.literals.extend(outer);
    }

    fn visit_expr_assign(&mut self, expr: &syn::ExprAssign) {
        if let Expr::Index(target) = &*expr.left
            && let Expr::Lit(index) = &*target.index
            && let Lit::Str(key) = &index.lit
        {
            self.keys.insert(key.value());
        }
        visit::visit_expr_assign(self, expr);
    }

    fn visit_macro(&mut self, invocation: &syn::Macro) {
        if invocation.path.is_ident("json") {
            let tokens = invocation.tokens.to_string();
            let parts: Vec<_> = tokens.split('"').skip(1).collect();
            let keys = parts
                .as_chunks::<2>()
                .0
                .iter()
                .filter(|pair| pair[1].trim_start().starts_with(':'));
            self.keys.extend(keys.map(|pair| pair[0].to_owned()));
        }
    }
}
