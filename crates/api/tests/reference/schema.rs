//! The JSON form of the requests, responses and events, and of every type that they contain.

use std::collections::BTreeMap;

use syn::parse::{ParseStream, Parser as _};
use syn::{
    Attribute, Expr, ExprLit, Fields, GenericArgument, Ident, Item, ItemEnum, Lit, LitStr,
    PathArguments, Token, Type, Variant,
};

use crate::source::Source;

pub(crate) struct Schema {
    pub(crate) requests: Vec<Entry>,
    pub(crate) events: Vec<Entry>,
    /// By the name of the variant.
    pub(crate) responses: BTreeMap<String, Shape>,
    /// By a key such as `api::Status`, `api::Response::Contacts` or `node::Issue`.
    pub(crate) types: BTreeMap<String, Definition>,
}

/// A request or an event.
pub(crate) struct Entry {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) fields: Vec<Field>,
    /// A request's possible responses, or the object whose fields an event has.
    pub(crate) shapes: Vec<Shape>,
}

pub(crate) enum Definition {
    Object(Vec<Field>),
    Enum(Vec<Choice>),
}

pub(crate) struct Field {
    pub(crate) name: String,
    pub(crate) doc: String,
    pub(crate) shape: Shape,
    pub(crate) is_optional: bool,
    pub(crate) is_nullable: bool,
}

/// A value of an enumeration.
pub(crate) struct Choice {
    pub(crate) value: String,
    pub(crate) doc: String,
    /// True for `other`, as which an unknown value is parsed.
    pub(crate) is_fallback: bool,
}

#[derive(Clone)]
pub(crate) enum Shape {
    String,
    Boolean,
    Integer,
    Any,
    /// An object without fields.
    Empty,
    Map(Box<Self>),
    Array(Box<Self>),
    /// A key of [`Schema::types`].
    Named(String),
}

impl Schema {
    pub(crate) fn read() -> Self {
        let api = Source::read("api");
        let types = &mut BTreeMap::new();
        let mut reader = Reader { sources: &[("api", &api)], types };

        let response: ItemEnum = invocation(&api, "responses").parse_body().expect("`Response`");
        let responses: BTreeMap<_, _> = response
            .variants
            .iter()
            .map(|variant| (variant.ident.to_string(), reader.response(variant)))
            .collect();
        let table = parse_table.parse2(invocation(&api, "requests").tokens.clone());
        let requests = table.expect("the table of requests").into_iter().map(|(variant, names)| {
            let shapes = names.iter().map(|name| responses[&name.to_string()].clone()).collect();
            Entry { shapes, ..reader.entry(&variant, true) }
        });
        let requests = requests.collect();
        let (_, Item::Enum(events)) = reader.item("NodeEvent") else { panic!("not an enum") };
        let events = events.variants.iter().filter(|variant| !is_fallback(variant));
        let events = events.map(|variant| reader.entry(variant, false)).collect();

        reader.named("RequestError");
        for (name, root) in [("client", "Finding"), ("node", "Issue")] {
            Reader { sources: &[(name, &Source::read(name)), ("api", &api)], types }.named(root);
        }
        Self { requests, events, responses, types: std::mem::take(types) }
    }
}

/// Collects the definitions of the types that it meets.
struct Reader<'a> {
    /// The crates in which a name is looked up, in this order.
    sources: &'a [(&'a str, &'a Source)],
    types: &'a mut BTreeMap<String, Definition>,
}

impl<'a> Reader<'a> {
    /// Returns the key and the declaration of a type.
    fn item(&self, name: &str) -> (String, &'a Item) {
        let found = self.sources.iter().find_map(|(owner, source)| {
            let item = source.items().iter().find(|item| match item {
                Item::Struct(item) => item.ident == name,
                Item::Enum(item) => item.ident == name,
                _ => false,
            });
            Some((format!("{owner}::{name}"), item?))
        });
        found.unwrap_or_else(|| panic!("the type {name} was not found"))
    }

    fn response(&mut self, variant: &Variant) -> Shape {
        let Entry { fields, mut shapes, .. } = self.entry(variant, false);
        if fields.is_empty() {
            return shapes.pop().unwrap_or(Shape::Empty);
        }
        let key = format!("api::Response::{}", variant.ident);
        self.types.insert(key.clone(), Definition::Object(fields));
        Shape::Named(key)
    }

    fn entry(&mut self, variant: &Variant, is_request: bool) -> Entry {
        let unnamed = variant.fields.iter().filter(|field| field.ident.is_none());
        Entry {
            name: wire_name(variant),
            doc: doc(&variant.attrs),
            shapes: unnamed.map(|field| self.shape(&field.ty)).collect(),
            fields: self.fields(&variant.fields, is_request, false),
        }
    }

    /// A request's field is optional if it has a default, and any other if it can be skipped.
    fn fields(&mut self, fields: &Fields, is_request: bool, has_default: bool) -> Vec<Field> {
        let described = fields.iter().filter_map(|field| {
            let mut options = serde_options(&field.attrs);
            let ident = field.ident.as_ref().filter(|_| !options.contains_key("skip"))?;
            let marker = if is_request { "default" } else { "skip_serializing_if" };
            let is_optional = has_default || options.contains_key(marker);
            Some(Field {
                name: options.remove("rename").unwrap_or_else(|| ident.to_string()),
                doc: doc(&field.attrs),
                shape: self.shape(&field.ty),
                is_optional,
                is_nullable: !is_optional && split(&field.ty).0 == "Option",
            })
        });
        described.collect()
    }

    fn shape(&mut self, ty: &Type) -> Shape {
        let (name, argument) = split(ty);
        match (name.as_str(), argument) {
            ("Box" | "Option", Some(inner)) => self.shape(inner),
            ("Vec", Some(inner)) => Shape::Array(Box::new(self.shape(inner))),
            ("BTreeMap", Some(inner)) => Shape::Map(Box::new(self.shape(inner))),
            ("String" | "str", _) => Shape::String,
            ("bool", _) => Shape::Boolean,
            ("u8" | "u16" | "u32" | "u64" | "usize" | "i64" | "ChatId", _) => Shape::Integer,
            ("Value", _) => Shape::Any,
            (name, _) => self.named(name),
        }
    }

    fn named(&mut self, name: &str) -> Shape {
        let (key, item) = self.item(name);
        if self.types.contains_key(&key) {
            return Shape::Named(key);
        }
        // The placeholder ends the recursion of a type that contains itself.
        self.types.insert(key.clone(), Definition::Object(Vec::new()));
        let definition = match item {
            Item::Struct(item) => {
                // Only a part of a request refuses unknown fields.
                let options = serde_options(&item.attrs);
                let is_request = options.contains_key("deny_unknown_fields");
                let has_default = is_request && options.contains_key("default");
                Definition::Object(self.fields(&item.fields, is_request, has_default))
            }
            Item::Enum(item) => {
                let rule = serde_options(&item.attrs).remove("rename_all");
                let choices = item.variants.iter().map(|variant| {
                    let is_renamed = serde_options(&variant.attrs).contains_key("rename");
                    let is_known = is_renamed || rule.as_deref() == Some("snake_case");
                    assert!(is_known && variant.fields.is_empty(), "{name} is not supported");
                    let (value, doc) = (wire_name(variant), doc(&variant.attrs));
                    Choice { value, doc, is_fallback: is_fallback(variant) }
                });
                Definition::Enum(choices.collect())
            }
            _ => unreachable!("only structs and enums are looked up"),
        };
        self.types.insert(key.clone(), definition);
        Shape::Named(key)
    }
}

fn invocation<'a>(source: &'a Source, name: &str) -> &'a syn::Macro {
    let found = source.items().iter().find_map(|item| match item {
        Item::Macro(item) if item.mac.path.is_ident(name) => Some(&item.mac),
        _ => None,
    });
    found.expect(name)
}

/// Parses the input of `requests!` into each variant and the names of its responses.
fn parse_table(input: ParseStream<'_>) -> syn::Result<Vec<(Variant, Vec<Ident>)>> {
    input.call(Attribute::parse_outer)?;
    let _header: (Token![pub], Token![enum], Ident) =
        (input.parse()?, input.parse()?, input.parse()?);
    let table;
    syn::braced!(table in input);
    let mut rows = Vec::new();
    while !table.is_empty() {
        if table.peek(syn::token::Bracket) {
            let class;
            syn::bracketed!(class in table);
            class.parse::<Ident>()?;
        }
        let variant = table.parse()?;
        table.parse::<Token![->]>()?;
        let mut responses = vec![table.parse()?];
        if table.parse::<Option<Token![|]>>()?.is_some() {
            responses.push(table.parse()?);
        }
        table.parse::<Token![,]>()?;
        rows.push((variant, responses));
    }
    Ok(rows)
}

/// Returns a type's name and its last type argument.
fn split(ty: &Type) -> (String, Option<&Type>) {
    let segment = match ty {
        Type::Reference(reference) => return split(&reference.elem),
        Type::Path(ty) => ty.path.segments.last().expect("a type name"),
        _ => panic!("an unsupported type"),
    };
    let argument = match &segment.arguments {
        PathArguments::AngleBracketed(generics)
            if let Some(GenericArgument::Type(inner)) = generics.args.last() =>
        {
            Some(inner)
        }
        _ => None,
    };
    (segment.ident.to_string(), argument)
}

/// `FileKind::File` is a real value, although unknown ones fall back to it.
fn is_fallback(variant: &Variant) -> bool {
    variant.ident == "Other" && serde_options(&variant.attrs).contains_key("other")
}

fn wire_name(variant: &Variant) -> String {
    let renamed = serde_options(&variant.attrs).remove("rename");
    renamed.unwrap_or_else(|| snake_case(&variant.ident.to_string()))
}

/// Returns a doc comment as one line, without its links to Rust items and its final full stop.
fn doc(attributes: &[Attribute]) -> String {
    let comments = attributes.iter().filter(|attribute| attribute.path().is_ident("doc"));
    let lines =
        comments.filter_map(|comment| match &comment.meta.require_name_value().ok()?.value {
            Expr::Lit(ExprLit { lit: Lit::Str(line), .. }) => Some(line.value()),
            _ => None,
        });
    let text = lines.collect::<String>().replace("[`", "`").replace("`]", "`");
    text.trim().trim_end_matches('.').to_owned()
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

pub(crate) fn snake_case(name: &str) -> String {
    let mut snake = String::new();
    for character in name.chars() {
        if character.is_uppercase() && !snake.is_empty() {
            snake.push('_');
        }
        snake.push(character.to_ascii_lowercase());
    }
    snake
}
