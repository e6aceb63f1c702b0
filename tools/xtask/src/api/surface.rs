//! The public items of the library crates and their paths, read from rustdoc's JSON.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::report::Outcome;

/// The version of rustdoc's JSON format that this module and its siblings read.
const FORMAT_VERSION: u64 = 61;

/// rustdoc names a third-party item by the module that defines it, which may be private or belong
/// to an indirect dependency. Each entry maps such a module to one that exports its items.
const EXPORTED_BY: &[(&str, &str)] = &[
    ("bytes", "prost::bytes"),
    ("clap_builder", "clap"),
    ("futures_core", "tokio_stream"),
    ("http", "tonic::codegen::http"),
    ("http_body", "tonic::codegen"),
    ("ipnet", "ipnet"),
    ("prost::error", "prost"),
    ("prost::message", "prost"),
    ("rusqlite::error", "rusqlite"),
    ("serde_core", "serde"),
    ("socket2", "socket2"),
    ("std::os::fd", "std::os::fd"),
    ("tokio::io", "tokio::io"),
    ("tokio::net", "tokio::net"),
    ("tokio::runtime::handle", "tokio::runtime"),
    ("tokio::runtime::task", "tokio::task"),
    ("tokio::sync::mpsc", "tokio::sync::mpsc"),
    ("tokio::sync::semaphore", "tokio::sync"),
    ("tonic::client", "tonic::client"),
    ("tonic::codec", "tonic::codec"),
    ("tonic::metadata", "tonic::metadata"),
    ("tonic::request", "tonic"),
    ("tonic::response", "tonic"),
    ("tonic::status", "tonic"),
    ("tonic::transport", "tonic::transport"),
    ("tower_service", "tonic::codegen"),
];

pub(super) struct Surface {
    pub(super) libraries: Vec<Library>,
    /// A public path for each item, by the path of its definition.
    public_paths: BTreeMap<String, String>,
}

pub(super) struct Library {
    /// The folder name below `crates/`.
    pub(super) name: String,
    json: Value,
    /// Every public path, with the id of its item.
    pub(super) exports: Vec<(String, Value)>,
}

impl Surface {
    pub(super) fn new(documents: Vec<(String, Value)>) -> Outcome<Self> {
        let (mut libraries, mut public_paths) = (Vec::new(), BTreeMap::new());
        for (name, json) in documents {
            if json["format_version"] != FORMAT_VERSION {
                return Err(format!(
                    "rustdoc writes JSON format {}, not {FORMAT_VERSION}; update xtask/src/api",
                    json["format_version"]
                ));
            }
            let mut library = Library { name, json, exports: Vec::new() };
            let root = library.item(&library.json["root"]);
            library.exports = library.exports_of(root, text(&root["name"]));
            for (path, id) in &library.exports {
                if let Some(definition) = library.definition(id) {
                    public_paths.entry(definition).or_insert_with(|| path.clone());
                }
            }
            libraries.push(library);
        }
        Ok(Self { libraries, public_paths })
    }

    /// The path by which a dependent crate names the item `id` of `library`, if there is one.
    pub(super) fn path(&self, library: &Library, id: &Value) -> Option<String> {
        let definition = library.definition(id)?;
        let (module, name) = definition.rsplit_once("::")?;
        let mut segments = module.split("::");
        let krate = segments.next()?;
        if krate.starts_with("tortalk_") {
            return self.public_paths.get(&definition).map(|path| format!("::{path}"));
        }
        let is_within = |outer: &str| format!("{module}::").starts_with(&format!("{outer}::"));
        Some(match EXPORTED_BY.iter().find(|(defined, _)| is_within(defined)) {
            Some((_, exported)) => format!("::{exported}::{name}"),
            None if matches!(krate, "std" | "core" | "alloc") => {
                format!("::std::{}::{name}", segments.next()?)
            }
            None => format!("::{definition}"),
        })
    }

    /// A public path of the only constant that is called `name`.
    pub(super) fn constant(&self, name: &str) -> Option<String> {
        let suffix = format!("::{}", name.rsplit("::").next()?);
        let mut found = self.public_paths.iter().filter(|(path, _)| path.ends_with(&suffix));
        found.next().filter(|_| found.next().is_none()).map(|(_, path)| format!("::{path}"))
    }
}

impl Library {
    /// The item with this id; null for an item of another crate.
    pub(super) fn item(&self, id: &Value) -> &Value {
        &self.json["index"][id.to_string()]
    }

    /// The items of a list of ids.
    pub(super) fn items<'a>(&'a self, ids: &'a Value) -> impl Iterator<Item = &'a Value> {
        list(ids).iter().map(|id| self.item(id))
    }

    fn definition(&self, id: &Value) -> Option<String> {
        let segments = self.json["paths"][id.to_string()]["path"].as_array()?;
        Some(segments.iter().map(text).collect::<Vec<_>>().join("::"))
    }

    fn exports_of(&self, module: &Value, prefix: &str) -> Vec<(String, Value)> {
        let mut exports = Vec::new();
        for item in self.items(&module["inner"]["module"]["items"]) {
            let (name, id) = match variant(&item["inner"]) {
                ("use", import) if import["is_glob"] == true => {
                    exports.extend(self.exports_of(self.item(&import["id"]), prefix));
                    continue;
                }
                ("use", import) => (&import["name"], &import["id"]),
                _ => (&item["name"], &item["id"]),
            };
            let path = format!("{prefix}::{}", text(name));
            exports.extend(self.exports_of(self.item(id), &path));
            exports.push((path, id.clone()));
        }
        exports
    }
}

/// The tag and content of a serialised Rust enum.
pub(super) fn variant(value: &Value) -> (&str, &Value) {
    match value.as_object().and_then(|object| object.iter().next()) {
        Some((tag, content)) => (tag, content),
        None => (text(value), &Value::Null),
    }
}

/// The elements of an array; none for null.
pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// The content of a string; empty for null.
pub(super) fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
