//! Prints the types, bounds and generics of rustdoc's JSON as Rust source.
//!
//! Every function returns `None` if the result would name an item that has no public path.

use serde_json::Value;

use super::surface::{Library, Surface, list, text, variant};

#[derive(Clone, Copy)]
pub(super) struct Syntax<'a> {
    pub(super) surface: &'a Surface,
    pub(super) library: &'a Library,
    /// The replacement for `Self`.
    pub(super) this: &'a str,
    /// The replacement for an elided lifetime.
    pub(super) elided: &'a str,
    /// The `where` predicates that are being printed.
    pub(super) predicates: &'a [Value],
}

/// Generic parameters and `where` predicates.
#[derive(Clone, Default)]
pub(super) struct Generics {
    pub(super) lifetimes: Vec<String>,
    /// Declarations of type and const parameters.
    pub(super) parameters: Vec<String>,
    /// The names of `parameters`.
    pub(super) names: Vec<String>,
    pub(super) predicates: Vec<String>,
}

impl Generics {
    pub(super) fn and(mut self, inner: &Self) -> Self {
        self.lifetimes.extend_from_slice(&inner.lifetimes);
        self.parameters.extend_from_slice(&inner.parameters);
        self.names.extend_from_slice(&inner.names);
        self.predicates.extend_from_slice(&inner.predicates);
        self
    }

    pub(super) fn with_type(mut self, name: &str, bounds: &str) -> Self {
        self.parameters.push(format!("{name}: {bounds}"));
        self.names.push(name.to_owned());
        self
    }

    /// `<'a, T: Bound>`
    pub(super) fn declaration(&self) -> String {
        format!("<{}>", [&self.lifetimes[..], &self.parameters].concat().join(", "))
    }

    /// `<'a, T>`
    pub(super) fn arguments(&self) -> String {
        format!("<{}>", [&self.lifetimes[..], &self.names].concat().join(", "))
    }

    pub(super) fn where_clause(&self) -> String {
        format!("where {}", self.predicates.join(", "))
    }
}

impl Syntax<'_> {
    pub(super) fn ty(self, ty: &Value) -> Option<String> {
        Some(match variant(ty) {
            ("resolved_path", path) => self.path(path, &[])?,
            ("generic", name) if name == "Self" => self.this.to_owned(),
            ("primitive", name) if name == "never" => "!".to_owned(),
            ("generic" | "primitive", name) => text(name).to_owned(),
            ("tuple", types) => format!("({})", join(types, "", |ty| Some(self.ty(ty)? + ","))?),
            ("slice", element) => format!("[{}]", self.ty(element)?),
            ("array", array) => {
                format!("[{}; {}]", self.ty(&array["type"])?, self.constant(&array["len"])?)
            }
            ("borrowed_ref", reference) => {
                let mutable = if reference["is_mutable"] == true { "mut " } else { "" };
                let lifetime = self.lifetime(&reference["lifetime"]);
                format!("&{lifetime} {mutable}({})", self.ty(&reference["type"])?)
            }
            ("impl_trait", bounds) => format!("impl {}", self.bounds(bounds)?),
            ("dyn_trait", object) => {
                let traits = join(&object["traits"], " + ", |bound| self.trait_bound(bound))?;
                match &object["lifetime"] {
                    Value::Null => format!("dyn {traits}"),
                    lifetime => format!("dyn {traits} + {}", self.lifetime(lifetime)),
                }
            }
            ("function_pointer", pointer) => {
                let (inner, signature) = (Self { elided: "'_", ..self }, &pointer["sig"]);
                let inputs = join(&signature["inputs"], ", ", |input| inner.ty(&input[1]))?;
                format!("fn({inputs}) -> {}", inner.output(&signature["output"])?)
            }
            ("qualified_path", path) => {
                let (owner, name) = (self.ty(&path["self_type"])?, text(&path["name"]));
                let arguments = self.arguments(&path["args"], &[])?;
                // rustdoc leaves the path empty where the source has the short form `T::Name`.
                let is_short = text(&path["trait"]["path"]).is_empty();
                if let Some(bound) = self.bound_of(path).filter(|_| is_short) {
                    // The short form can become ambiguous next to the bounds of a method.
                    format!("<{owner} as {}>::{name}{arguments}", self.path(&bound, &[])?)
                } else if is_short && !owner.contains("::") {
                    format!("{owner}::{name}{arguments}")
                } else {
                    format!("<{owner} as {}>::{name}{arguments}", self.path(&path["trait"], &[])?)
                }
            }
            _ => return None,
        })
    }

    /// A return type; null is `()`.
    pub(super) fn output(self, ty: &Value) -> Option<String> {
        if ty.is_null() { Some("()".to_owned()) } else { self.ty(ty) }
    }

    /// A type or trait with its generic arguments, followed by `extra` ones.
    pub(super) fn path(self, path: &Value, extra: &[String]) -> Option<String> {
        Some(
            self.surface.path(self.library, &path["id"])?
                + &self.arguments(&path["args"], extra)?,
        )
    }

    pub(super) fn bounds(self, bounds: &Value) -> Option<String> {
        join(bounds, " + ", |bound| match variant(bound) {
            ("trait_bound", bound) => self.trait_bound(bound),
            ("outlives", lifetime) => Some(self.lifetime(lifetime)),
            ("use", captured) => {
                let names = join(captured, ", ", |name| Some(self.lifetime(variant(name).1)))?;
                Some(format!("use<{names}>"))
            }
            _ => None,
        })
    }

    pub(super) fn generics(self, generics: &Value) -> Option<Generics> {
        let mut all = Generics::default();
        for parameter in list(&generics["params"]) {
            let name = text(&parameter["name"]);
            match variant(&parameter["kind"]) {
                ("lifetime", lifetime) => {
                    all.lifetimes.push(name.to_owned());
                    let outlives = list(&lifetime["outlives"]).iter();
                    all.predicates.extend(outlives.map(|other| format!("{name}: {}", text(other))));
                }
                // An `impl Trait` argument, which is printed in the signature.
                ("type", ty) if ty["is_synthetic"] == true => {}
                ("type", ty) => all = all.with_type(name, &self.bounds(&ty["bounds"])?),
                (_, constant) => {
                    all.parameters.push(format!("const {name}: {}", self.ty(&constant["type"])?));
                    all.names.push(name.to_owned());
                }
            }
        }
        let scoped = Syntax { predicates: list(&generics["where_predicates"]), ..self };
        for predicate in scoped.predicates {
            all.predicates.push(match variant(predicate) {
                ("bound_predicate", bound) => {
                    let (ty, bounds) = (scoped.ty(&bound["type"])?, self.bounds(&bound["bounds"])?);
                    format!("{}{ty}: {bounds}", binder(&bound["generic_params"]))
                }
                (_, bound) => {
                    let others =
                        join(&bound["outlives"], " + ", |other| Some(self.lifetime(other)))?;
                    format!("{}: {others}", text(&bound["lifetime"]))
                }
            });
        }
        Some(all)
    }

    /// The trait of a qualified path with its arguments, as a predicate on the same type has it.
    fn bound_of(self, path: &Value) -> Option<Value> {
        let predicates = self.predicates.iter().map(|predicate| &predicate["bound_predicate"]);
        let mut found = predicates
            .filter(|predicate| predicate["type"] == path["self_type"])
            .flat_map(|predicate| list(&predicate["bounds"]))
            .map(|bound| &bound["trait_bound"]["trait"])
            .find(|bound| bound["id"] == path["trait"]["id"])?
            .clone();
        if let Some(constraints) = found.pointer_mut("/args/angle_bracketed/constraints") {
            constraints.take();
        }
        Some(found)
    }

    fn trait_bound(self, bound: &Value) -> Option<String> {
        let maybe = if bound["modifier"] == "maybe" { "?" } else { "" };
        Some(format!(
            "{}{maybe}{}",
            binder(&bound["generic_params"]),
            self.path(&bound["trait"], &[])?
        ))
    }

    fn arguments(self, arguments: &Value, extra: &[String]) -> Option<String> {
        let (kind, arguments) = variant(arguments);
        if kind == "parenthesized" {
            // `Fn(&T) -> &U` has its own elision scope.
            let inner = Self { elided: "'_", ..self };
            let inputs = join(&arguments["inputs"], ", ", |input| inner.ty(input))?;
            return Some(format!("({inputs}) -> ({})", inner.output(&arguments["output"])?));
        }
        let mut all = Vec::new();
        for argument in list(&arguments["args"]) {
            all.push(match variant(argument) {
                ("lifetime", lifetime) => self.lifetime(lifetime),
                ("const", constant) => format!("{{ {} }}", self.constant(&constant["expr"])?),
                (_, ty) => self.ty(ty)?,
            });
        }
        for constraint in list(&arguments["constraints"]) {
            let name = text(&constraint["name"]);
            all.push(match variant(&constraint["binding"]) {
                ("equality", term) => format!("{name} = {}", self.ty(&term["type"])?),
                (_, bounds) => format!("{name}: {}", self.bounds(bounds)?),
            });
        }
        all.extend_from_slice(extra);
        Some(if all.is_empty() { String::new() } else { format!("<{}>", all.join(", ")) })
    }

    fn lifetime(self, lifetime: &Value) -> String {
        lifetime.as_str().filter(|name| *name != "'_").unwrap_or(self.elided).to_owned()
    }

    /// A literal, a const parameter, or the name of a constant.
    fn constant(self, expression: &Value) -> Option<String> {
        let expression = text(expression).trim_matches(['{', '}', ' ']);
        let is_literal = expression.starts_with(|first: char| first.is_ascii_digit());
        let is_parameter = !expression.contains(['_', ':']);
        if is_literal || is_parameter {
            return Some(expression.to_owned());
        }
        self.surface.constant(expression)
    }
}

/// `for<'a> `, or nothing.
fn binder(parameters: &Value) -> String {
    let names: Vec<_> = list(parameters).iter().map(|parameter| text(&parameter["name"])).collect();
    if names.is_empty() { String::new() } else { format!("for<{}> ", names.join(", ")) }
}

fn join(
    values: &Value,
    separator: &str,
    print: impl Fn(&Value) -> Option<String>,
) -> Option<String> {
    Some(list(values).iter().map(print).collect::<Option<Vec<_>>>()?.join(separator))
}
