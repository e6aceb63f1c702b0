//! Extracts JSON types, keys and values from a crate's source.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use syn::visit::{self, Visit};
use syn::{Attribute, Expr, Fields, GenericArgument, Item, Lit, LitStr, PathArguments, Type};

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

    /// Describes the JSON form of a struct or enum.
    pub(crate) fn describe(&self, name: &str) -> Lines {
        let mut lines = Lines::new();
        self.flatten_item("", name, &mut lines);
        lines
    }

    /// Describes one variant of an untagged enum.
    pub(crate) fn describe_variant(&self, name: &str, variant: &str) -> Lines {
        let found = self.variants(name).find(|found| found.ident == variant).expect(variant);
        let mut lines = Lines::new();
        self.flatten_fields("", &found.fields, false, &mut lines);
        lines
    }

    /// Declares a struct, or an enum without fields, in TypeScript.
    pub(crate) fn typescript(&self, name: &str) -> String {
        let Item::Struct(item) = self.item(name) else {
            let values =
                self.variants(name).map(|one| format!("{:?}", snake_case(&one.ident.to_string())));
            return format!("export type {name} = {};\n", values.collect::<Vec<_>>().join(" | "));
        };
        let fields = item.fields.iter().map(|field| {
            let is_optional = serde_options(&field.attrs).contains_key("skip_serializing_if");
            let (name, mark) =
                (field.ident.as_ref().expect("a named field"), if is_optional { "?" } else { "" });
            format!("  {name}{mark}: {};\n", typescript_type(&field.ty))
        });
        format!("export interface {name} {{\n{}}}\n", fields.collect::<String>())
    }

    pub(crate) fn variant_names(&self, name: &str) -> Lines {
        self.variants(name).map(|variant| variant.ident.to_string()).collect()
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

    fn item(&self, name: &str) -> &Item {
        let found = self.0.iter().find(|item| match item {
            Item::Struct(item) => item.ident == name,
            Item::Enum(item) => item.ident == name,
            _ => false,
        });
        found.unwrap_or_else(|| panic!("the type {name} was not found"))
    }

    fn variants(&self, name: &str) -> impl Iterator<Item = &syn::Variant> {
        let Item::Enum(item) = self.item(name) else { panic!("{name} is not an enum") };
        item.variants.iter()
    }

    fn flatten_item(&self, path: &str, name: &str, lines: &mut Lines) {
        let item = match self.item(name) {
            Item::Struct(item) => return self.flatten_fields(path, &item.fields, false, lines),
            Item::Enum(item) => item,
            _ => unreachable!("only structs and enums are looked up"),
        };
        let container = serde_options(&item.attrs);
        for variant in &item.variants {
            let mut options = serde_options(&variant.attrs);
            // `FileKind::File` is a real value that unknown ones fall back to.
            if options.contains_key("other") && variant.ident == "Other" {
                continue;
            }
            let value = options.remove("rename").unwrap_or_else(|| {
                assert_eq!(container["rename_all"], "snake_case");
                snake_case(&variant.ident.to_string())
            });
            match container.get("tag") {
                Some(tag) => self.flatten_fields(&value, &variant.fields, tag == "do", lines),
                None => lines.extend([format!("{path} = {value}")]),
            }
        }
    }

    /// A request's field is optional if it has a default, and any other if it can be skipped.
    fn flatten_fields(&self, path: &str, fields: &Fields, is_request: bool, lines: &mut Lines) {
        lines.insert(format!("{path}: object"));
        for field in fields {
            let Some(ident) = &field.ident else {
                return self.flatten_type(path, &field.ty, lines);
            };
            let mut options = serde_options(&field.attrs);
            if options.contains_key("skip") {
                continue;
            }
            let name = options.remove("rename").unwrap_or_else(|| ident.to_string());
            let optional = if is_request { "default" } else { "skip_serializing_if" };
            let suffix = if options.contains_key(optional) { "?" } else { "" };
            self.flatten_type(&format!("{path}.{name}{suffix}"), &field.ty, lines);
        }
    }

    fn flatten_type(&self, path: &str, ty: &Type, lines: &mut Lines) {
        let segment = match ty {
            Type::Reference(reference) => return self.flatten_type(path, &reference.elem, lines),
            Type::Path(ty) => ty.path.segments.last().expect("a type name"),
            _ => panic!("{path} has an unsupported type"),
        };
        let name = segment.ident.to_string();
        if name == "BTreeMap" {
            return lines.extend([format!("{path}: object")]);
        }
        if let PathArguments::AngleBracketed(generics) = &segment.arguments
            && let Some(GenericArgument::Type(inner)) = generics.args.first()
        {
            let suffix = match name.as_str() {
                "Vec" => "[]",
                "Box" | "Option" => "",
                _ => panic!("{path} has the unsupported type {name}"),
            };
            return self.flatten_type(&format!("{path}{suffix}"), inner, lines);
        }
        let scalar = match name.as_str() {
            "String" | "str" => "string",
            "bool" => "boolean",
            "u8" | "u16" | "u32" | "u64" | "usize" | "i64" | "ChatId" => "integer",
            "Value" => "any",
            _ => return self.flatten_item(path, &name, lines),
        };
        lines.insert(format!("{path}: {scalar}"));
    }
}

/// The options in `#[serde(…)]` attributes. An option without a value maps to an empty string.
fn serde_options(attributes: &[Attribute]) -> BTreeMap<String, String> {
    let mut options = BTreeMap::new();
    for attribute in attributes.iter().filter(|attribute| attribute.path().is_ident("serde")) {
        let parsed = attribute.parse_nested_meta(|meta| {
            let value = match meta.value() {
                Ok(value) => value.parse::<LitStr>()?.value(),
                Err(_) => String::new(),
            };
            options.insert(meta.path.require_ident()?.to_string(), value);
            Ok(())
        });
        parsed.expect("serde options");
    }
    options
}

fn typescript_type(ty: &Type) -> String {
    let Type::Path(ty) = ty else { panic!("an unsupported type") };
    let segment = ty.path.segments.last().expect("a type name");
    let inner = || match &segment.arguments {
        PathArguments::AngleBracketed(generics)
            if let Some(GenericArgument::Type(inner)) = generics.args.last() =>
        {
            typescript_type(inner)
        }
        _ => panic!("no type argument"),
    };
    match segment.ident.to_string().as_str() {
        "Option" | "Box" => inner(),
        "Vec" => format!("{}[]", inner()),
        "BTreeMap" => format!("Record<string, {}>", inner()),
        "String" => "string".to_owned(),
        "bool" => "boolean".to_owned(),
        "u32" | "u64" | "ChatId" => "number".to_owned(),
        "Value" => "string | number".to_owned(),
        other => other.to_owned(),
    }
}

fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for character in name.chars() {
        if character.is_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(character.to_ascii_lowercase());
    }
    snake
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
            let keys = parts.chunks_exact(2).filter(|pair| pair[1].trim_start().starts_with(':'));
            self.keys.extend(keys.map(|pair| pair[0].to_owned()));
        }
    }
}
