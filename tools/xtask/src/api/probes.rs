//! Generates the code that uses each public item as a dependent crate could.
//!
//! No probe matches an enum exhaustively, so new variants are allowed.

use std::collections::BTreeSet;

use serde_json::Value;

use super::surface::{Surface, list, text, variant};
use super::syntax::{Generics, Syntax};

/// Traits that rustdoc lists but that are unstable, or depend on private fields without mattering
/// to callers.
const UNCHECKED_TRAITS: [&str; 6] =
    ["Freeze", "RefUnwindSafe", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin", "UnwindSafe"];

/// One use of one item.
#[derive(Debug, Clone, serde::Serialize, serde::Deserialize)]
pub(super) struct Probe {
    /// The folder name of the item's crate.
    pub(super) library: String,
    /// The item and the kind of use, for the report.
    pub(super) item: String,
    /// The content of a module, on one line.
    pub(super) code: String,
}

impl Probe {
    /// Returns true if a path in the code starts with `root`, such as `::tokio::`.
    pub(super) fn names_crate(&self, root: &str) -> bool {
        let is_start = |at: usize| !self.code[..at].ends_with(|last: char| last.is_alphanumeric());
        self.code.match_indices(root).any(|(at, _)| is_start(at))
    }
}

#[derive(Debug, Default)]
pub(super) struct Probes {
    pub(super) all: Vec<Probe>,
    /// The uses that a dependent crate cannot write down.
    pub(super) skipped: Vec<String>,
}

impl Probes {
    pub(super) fn of(surface: &Surface) -> Self {
        let mut probes = Self::default();
        for library in &surface.libraries {
            let syntax = Syntax { surface, library, this: "Self", elided: "'_", predicates: &[] };
            let mut generator = Generator { syntax, probes: &mut probes, impls: BTreeSet::new() };
            for (path, id) in &library.exports {
                generator.item(path, library.item(id));
            }
        }
        probes
    }
}

struct Generator<'a> {
    syntax: Syntax<'a>,
    probes: &'a mut Probes,
    /// The ids of the `impl` blocks that have probes already.
    impls: BTreeSet<String>,
}

impl Generator<'_> {
    fn add(&mut self, item: String, code: Option<String>) {
        let library = self.syntax.library.name.clone();
        match code {
            Some(code) => self.probes.all.push(Probe { library, item, code }),
            None => self.probes.skipped.push(item),
        }
    }

    fn item(&mut self, path: &str, item: &Value) {
        let (syntax, absolute) = (self.syntax, format!("::{path}"));
        let (kind, inner) = variant(&item["inner"]);
        let code = match kind {
            "function" => call(syntax, &Generics::default(), &absolute, inner),
            "constant" => value(syntax, &Generics::default(), &absolute, &inner["type"]),
            "type_alias" => alias(syntax, &absolute, inner),
            _ => Some(format!("use {absolute} as _;")),
        };
        self.add(path.to_owned(), code);
        match kind {
            "struct" => self.fields(path, path, inner, item),
            "enum" => {
                for case in syntax.library.items(&inner["variants"]) {
                    self.fields(&format!("{path}::{}", text(&case["name"])), path, inner, case);
                }
            }
            "trait" => self.trait_items(path, inner),
            _ => {}
        }
        for blocks in [&inner["impls"], &inner["implementations"]] {
            for block in syntax.library.items(blocks) {
                if self.impls.insert(block["id"].to_string()) {
                    let mut block = block["inner"]["impl"].clone();
                    // rustdoc omits the type's own bounds from the `impl` of an auto trait.
                    if block["is_synthetic"] == true {
                        block["generics"]["params"] = inner["generics"]["params"].clone();
                    }
                    self.impl_block(path, &block);
                }
            }
        }
    }

    /// Reads each public field of the struct or variant `item`, and constructs it if possible.
    /// `owner` is the path of the struct or enum, and `definition` its content.
    fn fields(&mut self, path: &str, owner: &str, definition: &Value, item: &Value) {
        let Some(generics) = self.syntax.generics(&definition["generics"]) else {
            return self.add(format!("{path} (fields)"), None);
        };
        let this = format!("::{owner}{}", generics.arguments());
        let syntax = Syntax { this: &this, ..self.syntax };
        let (declaration, predicates) = (generics.declaration(), generics.where_clause());
        let (shape, content) = variant(&variant(&item["inner"]).1["kind"]);
        let ids = if shape == "tuple" { content } else { &content["fields"] };
        let mut is_constructible = content["has_stripped_fields"] != true
            && !list(&item["attrs"]).iter().any(|attribute| attribute == "non_exhaustive");
        let (mut parameters, mut values) = (String::new(), String::new());
        for (index, field) in syntax.library.items(ids).enumerate() {
            // A private field of a tuple struct.
            if field.is_null() {
                is_constructible = false;
                continue;
            }
            let (name, ty) =
                (identifier(&field["name"]), syntax.ty(&field["inner"]["struct_field"]));
            is_constructible &= ty.is_some();
            // `PhantomData` compares the types exactly: a reference would be coerced.
            let code = ty.as_ref().map(|ty| {
                format!(
                    "fn type_of<T: ?Sized>(_: &T) -> ::std::marker::PhantomData<T> {{ loop {{}} }} \
                     fn probe{declaration}(value: &{this}) {predicates} {{ \
                     if let ::{path} {{ {name}: field, .. }} = value {{ \
                     let found = type_of(field); let _: ::std::marker::PhantomData<{ty}> = found; \
                     }} }}"
                )
            });
            self.add(format!("{path}.{name}"), code);
            parameters.push_str(&format!("a{index}: {}, ", ty.unwrap_or_default()));
            let label = if shape == "tuple" { String::new() } else { format!("{name}: ") };
            values.push_str(&format!("{label}a{index}, "));
        }
        if is_constructible {
            let values = match shape {
                "tuple" => format!("({values})"),
                _ if content.is_null() => String::new(),
                _ => format!("{{ {values} }}"),
            };
            let code = format!(
                "fn probe{declaration}({parameters}) -> {this} {predicates} {{ ::{path} {values} }}"
            );
            self.add(format!("{path} (construction)"), Some(code));
        }
    }

    fn impl_block(&mut self, path: &str, block: &Value) {
        let name = text(&block["trait"]["path"]).rsplit("::").next().unwrap_or_default();
        let is_unchecked = !block["blanket_impl"].is_null() || UNCHECKED_TRAITS.contains(&name);
        if is_unchecked || block["is_negative"] == true {
            return;
        }
        let this = self.syntax.ty(&block["for"]);
        let syntax = Syntax { this: this.as_deref().unwrap_or_default(), ..self.syntax };
        let generics = syntax.generics(&block["generics"]).filter(|_| this.is_some());
        let Some(generics) = generics else {
            return self.add(format!("{path} (impl {name})"), None);
        };
        if block["trait"].is_null() {
            return self.members(path, syntax, &generics, &format!("<{}>", syntax.this), block);
        }
        self.add(format!("{path} (impl {name})"), implements(syntax, &generics, block));
    }

    /// Uses the functions and constants of an inherent `impl` or a trait, each through `prefix`.
    fn members(
        &mut self,
        path: &str,
        syntax: Syntax<'_>,
        generics: &Generics,
        prefix: &str,
        block: &Value,
    ) {
        for member in syntax.library.items(&block["items"]) {
            let name = identifier(&member["name"]);
            let target = format!("{prefix}::{name}");
            let code = match variant(&member["inner"]) {
                ("function", function) => call(syntax, generics, &target, function),
                ("assoc_const", constant) => value(syntax, generics, &target, &constant["type"]),
                _ => continue,
            };
            self.add(format!("{path}::{name}"), code);
        }
    }

    fn trait_items(&mut self, path: &str, definition: &Value) {
        let syntax = Syntax { this: "This", ..self.syntax };
        let Some(generics) = syntax.generics(&definition["generics"]) else {
            return self.add(format!("{path} (items)"), None);
        };
        let bound = format!("::{path}{}", generics.arguments());
        let mut members = syntax.library.items(&definition["items"]);
        if definition["is_dyn_compatible"] == true
            && members.all(|member| variant(&member["inner"]).0 == "function")
        {
            let (declaration, predicates) = (generics.declaration(), generics.where_clause());
            let code = format!("fn probe{declaration}(_: &dyn {bound}) {predicates} {{}}");
            self.add(format!("{path} (as a trait object)"), Some(code));
        }
        let generics = generics.with_type("This", &bound);
        self.members(path, syntax, &generics, &format!("<This as {bound}>"), definition);
        let code = implementation(self.syntax, generics, &bound, definition);
        self.add(format!("{path} (implementation)"), code);
    }
}

/// Calls `target` with arguments of the released types and returns its result.
fn call(syntax: Syntax<'_>, outer: &Generics, target: &str, function: &Value) -> Option<String> {
    let own = syntax.generics(&function["generics"])?;
    let mut generics = outer.clone().and(&own);
    // A free function has no receiver from which the result could take an elided lifetime.
    let mut of_receiver = syntax;
    let (mut parameters, mut arguments) = (String::new(), String::new());
    for (index, input) in list(&function["sig"]["inputs"]).iter().enumerate() {
        let mut of_input = syntax;
        if let ("self", ("borrowed_ref", reference)) = (text(&input[0]), variant(&input[1])) {
            of_receiver.elided = reference["lifetime"].as_str().unwrap_or("'receiver");
            of_input = of_receiver;
            generics.lifetimes.push("'receiver".to_owned());
        }
        parameters.push_str(&format!("a{index}: {}, ", of_input.ty(&input[1])?));
        arguments.push_str(&format!("a{index}, "));
    }
    let output = of_receiver.output(&function["sig"]["output"])?;
    let (qualifier, suffix) = match &function["header"] {
        header if header["is_async"] == true => ("async", ".await"),
        header if header["is_const"] == true => ("const", ""),
        _ => ("", ""),
    };
    Some(format!(
        "{qualifier} fn probe{}({parameters}) -> {output} {} \
         {{ {target}::<{}>({arguments}){suffix} }}",
        generics.declaration(),
        generics.where_clause(),
        own.names.join(", "),
    ))
}

fn value(syntax: Syntax<'_>, generics: &Generics, target: &str, ty: &Value) -> Option<String> {
    let ty = Syntax { elided: "'static", ..syntax }.ty(ty)?;
    let (declaration, predicates) = (generics.declaration(), generics.where_clause());
    Some(format!("const fn probe{declaration}() -> {ty} {predicates} {{ {target} }}"))
}

fn alias(syntax: Syntax<'_>, target: &str, alias: &Value) -> Option<String> {
    let (generics, ty) = (syntax.generics(&alias["generics"])?, syntax.ty(&alias["type"])?);
    let (declaration, arguments) = (generics.declaration(), generics.arguments());
    // The type may be unsized, and a reference to it would be coerced.
    let marker = "::std::marker::PhantomData";
    Some(format!(
        "fn probe{declaration}(value: {marker}<{target}{arguments}>) -> {marker}<{ty}> {{ value }}"
    ))
}

/// Requires the trait of an `impl` block, with its associated types, of the implementing type.
fn implements(syntax: Syntax<'_>, generics: &Generics, block: &Value) -> Option<String> {
    // An elided lifetime in an `impl` header is a parameter of the `impl`.
    let syntax = Syntax { elided: "'elided", ..syntax };
    let mut generics = generics.clone();
    generics.lifetimes.push("'elided".to_owned());
    let mut associated = Vec::new();
    for member in syntax.library.items(&block["items"]) {
        if let ("assoc_type", ty) = variant(&member["inner"])
            && list(&ty["generics"]["params"]).is_empty()
        {
            associated.push(format!("{} = {}", text(&member["name"]), syntax.ty(&ty["type"])?));
        }
    }
    let bound = format!("?Sized + {}", syntax.path(&block["trait"], &associated)?);
    let mut required = generics.clone().with_type("This", &bound);
    let (declaration, predicates) = (required.declaration(), generics.where_clause());
    required.names.pop();
    required.names.push(syntax.ty(&block["for"])?);
    // The lifetimes are inferred.
    required.lifetimes.clear();
    Some(format!(
        "fn require{declaration}() {predicates} {{}} fn probe{}() {predicates} {{ require::{}() }}",
        generics.declaration(),
        required.arguments(),
    ))
}

/// Implements a trait with all of its released items that are required. The associated types and
/// constants are taken from an arbitrary implementor `This`.
fn implementation(
    syntax: Syntax<'_>,
    mut generics: Generics,
    bound: &str,
    definition: &Value,
) -> Option<String> {
    let mut members = String::new();
    for member in syntax.library.items(&definition["items"]) {
        let name = identifier(&member["name"]);
        let (kind, inner) = variant(&member["inner"]);
        let own = syntax.generics(&inner["generics"])?;
        let (declaration, predicates) = (own.declaration(), own.where_clause());
        members.push_str(&match kind {
            "function" if inner["has_body"] == true => continue,
            "function" => {
                let mut parameters = String::new();
                for input in list(&inner["sig"]["inputs"]) {
                    let pattern = if input[0] == "self" { "self" } else { "_" };
                    parameters.push_str(&format!("{pattern}: {}, ", syntax.ty(&input[1])?));
                }
                let qualifier = if inner["header"]["is_async"] == true { "async" } else { "" };
                let output = syntax.output(&inner["sig"]["output"])?;
                format!(
                    "{qualifier} fn {name}{declaration}({parameters}) -> {output} {predicates} \
                     {{ loop {{}} }} "
                )
            }
            "assoc_type" => {
                let arguments = own.arguments();
                format!("type {name}{declaration} = This::{name}{arguments} {predicates}; ")
            }
            _ if inner["value"].is_null() => {
                format!("const {name}: {} = This::{name}; ", syntax.ty(&inner["type"])?)
            }
            _ => continue,
        });
    }
    generics.predicates.push(format!("Self: {}", syntax.bounds(&definition["bounds"])?));
    Some(format!(
        "struct Probe<T>(T); impl{} {bound} for Probe<This> {} {{ {members} }}",
        generics.declaration(),
        generics.where_clause(),
    ))
}

/// A field or member name as source text; protobuf fields may be keywords.
fn identifier(name: &Value) -> String {
    let name = text(name);
    if matches!(name, "type" | "ref" | "for" | "in" | "match" | "move" | "use" | "box" | "gen") {
        format!("r#{name}")
    } else {
        name.to_owned()
    }
}
