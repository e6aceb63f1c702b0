//! The conformance classes of `spec/classes.toml`, and the cases and vectors that a claim selects.

mod cases;
mod check;
mod listing;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use toml::{Table, Value};

pub use self::cases::of_case;
pub use self::check::check;
pub use self::listing::describe;
use crate::case::Case;
use crate::glob::matches;
use crate::role::Role;
use crate::spec::{self, Requirement};
use crate::vectors::{self, Vector};

const DEFINITIONS: &str = include_str!("../../spec/classes.toml");

const KEYS: [&str; 10] = [
    "name",
    "role",
    "about",
    "needs",
    "documents",
    "also",
    "without",
    "features",
    "vectors",
    "without_vectors",
];

/// A conformance class. `spec/classes.toml` describes the fields.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Class {
    /// The name by which it is claimed.
    pub name: String,
    /// The kind of program that implements it.
    pub role: Role,
    /// Its requirements, sorted by id.
    pub requirements: Vec<&'static Requirement>,
    about: String,
    needs: Vec<String>,
    documents: Vec<String>,
    also: Vec<String>,
    without: Vec<String>,
    features: Vec<i64>,
    vectors: Vec<String>,
    without_vectors: Vec<String>,
}

/// Returns the classes, each after those that it needs.
///
/// # Panics
///
/// Never with this repository's file, which a test parses.
#[must_use]
pub fn all() -> &'static [Class] {
    static ALL: LazyLock<Vec<Class>> =
        LazyLock::new(|| parse(DEFINITIONS).expect("spec/classes.toml is well formed"));
    &ALL
}

/// The classes that an implementation claims, with those that they need. An empty selection claims
/// nothing and leaves nothing out.
#[derive(Debug, Clone, Default)]
pub struct Selection(Vec<&'static Class>);

impl Selection {
    /// Selects these classes and all that they need.
    ///
    /// # Errors
    ///
    /// A one-line message if a name is not that of a class.
    pub fn new(names: &[impl AsRef<str>]) -> Result<Self, String> {
        let known = Vec::from_iter(all().iter().map(|class| class.name.as_str()));
        let mut wanted = BTreeSet::from_iter(names.iter().map(AsRef::as_ref));
        if let Some(name) = wanted.iter().find(|name| !known.contains(name)) {
            return Err(format!("there is no class {name}; {}", known.join(", ")));
        }
        for class in all().iter().rev() {
            if wanted.contains(class.name.as_str()) {
                wanted.extend(class.needs.iter().map(String::as_str));
            }
        }
        Ok(Self(all().iter().filter(|class| wanted.contains(class.name.as_str())).collect()))
    }

    /// Returns the selected classes.
    #[must_use]
    pub fn classes(&self) -> &[&'static Class] {
        &self.0
    }

    /// True if no class is claimed.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the target's role, from the classes or else as it was `given`.
    ///
    /// # Errors
    ///
    /// A one-line message if they disagree.
    pub fn role(&self, given: Option<Role>) -> Result<Option<Role>, String> {
        let role = given.or_else(|| self.0.first().map(|class| class.role));
        match (role, self.0.iter().find(|class| Some(class.role) != role)) {
            (Some(role), Some(other)) => {
                Err(format!("the class {} is not for a {}", other.name, role.name()))
            }
            _ => Ok(role),
        }
    }

    /// True unless the class is left out.
    #[must_use]
    pub fn has_class(&self, name: &str) -> bool {
        self.is_empty() || self.0.iter().any(|class| class.name == name)
    }

    /// True unless the case uses a class that is left out.
    #[must_use]
    pub fn has_case(&self, case: &Case) -> bool {
        self.is_empty() || of_case(case).iter().all(|name| self.has_class(name))
    }

    /// True unless the vector is left out.
    #[must_use]
    pub fn has_vector(&self, object: &str, id: &str) -> bool {
        self.is_empty() || self.0.iter().any(|class| class.has_vector(object, id))
    }

    /// Returns the selected vectors, in file order.
    #[must_use]
    pub fn vectors(&self) -> Vec<Vector> {
        let mut all = vectors::published();
        all.retain(|vector| self.has_vector(vector.object, &vector.id));
        all
    }
}

impl Class {
    fn has_requirement(&self, id: &str) -> bool {
        self.requirements.iter().any(|requirement| requirement.id == id)
    }

    fn has_vector(&self, object: &str, id: &str) -> bool {
        let is_named = |pattern: &String| names_vector(pattern, object, id);
        self.vectors.iter().any(is_named) && !self.without_vectors.iter().any(is_named)
    }
}

/// Returns the requirements of every page, whether or not the suite has cases for it.
fn requirements() -> &'static [Requirement] {
    static ALL: LazyLock<Vec<Requirement>> = LazyLock::new(|| spec::read(spec::PAGES));
    &ALL
}

/// True if `pattern`, which is `FILE` or `FILE:ID`, names this vector.
fn names_vector(pattern: &str, object: &str, id: &str) -> bool {
    let (file, ids) = pattern.split_once(':').unwrap_or((pattern, "*"));
    file.strip_suffix(".json").is_some_and(|file| matches(file, object)) && matches(ids, id)
}

/// Splits an id such as `RLY-08` into its area and its number.
fn split_id(id: &str) -> Option<(&str, u16)> {
    let (area, number) = id.split_once('-')?;
    Some((area, number.parse().ok()?))
}

/// True if `range`, which is like `RLY-08` or `RLY-52..54`, includes this id.
fn names_requirement(range: &str, id: &str) -> bool {
    let Some((first, last)) = range.split_once("..") else { return range == id };
    match (split_id(first), last.parse(), split_id(id)) {
        (Some((area, first)), Ok(last), Some((own_area, number))) => {
            area == own_area && (first..=last).contains(&number)
        }
        _ => false,
    }
}

fn parse(text: &str) -> Result<Vec<Class>, String> {
    let file: Table = text.parse().map_err(|error: toml::de::Error| error.to_string())?;
    let entries = file.get("class").and_then(Value::as_array).ok_or("there is no [[class]]")?;
    entries.iter().map(|entry| parse_class(entry.as_table().ok_or("expected a table")?)).collect()
}

fn parse_class(entry: &Table) -> Result<Class, String> {
    if let Some(key) = entry.keys().find(|key| !KEYS.contains(&key.as_str())) {
        return Err(format!("unknown key {key}"));
    }
    let text = |key: &str| {
        let found = entry.get(key).and_then(Value::as_str);
        found.map(str::to_owned).ok_or_else(|| format!("{key}: expected a string"))
    };
    let texts = |key: &str| list(entry, key, |item| item.as_str().map(str::to_owned));
    let role = text("role")?;
    let role = [Role::Node, Role::Relay].into_iter().find(|known| known.name() == role);
    let (documents, also, without) = (texts("documents")?, texts("also")?, texts("without")?);
    let is_own = |found: &&Requirement| {
        let is_named = |range: &String| names_requirement(range, &found.id);
        (documents.iter().any(|name| name == found.document) || also.iter().any(is_named))
            && !without.iter().any(is_named)
    };
    let mut requirements = Vec::from_iter(requirements().iter().filter(is_own));
    requirements.sort_by_key(|found| split_id(&found.id));
    Ok(Class {
        name: text("name")?,
        role: role.ok_or("role: expected \"node\" or \"relay\"")?,
        requirements,
        about: text("about")?,
        needs: texts("needs")?,
        documents,
        also,
        without,
        features: list(entry, "features", Value::as_integer)?,
        vectors: texts("vectors")?,
        without_vectors: texts("without_vectors")?,
    })
}

/// Reads a list, which is empty if the key is absent.
fn list<T>(entry: &Table, key: &str, read: fn(&Value) -> Option<T>) -> Result<Vec<T>, String> {
    let Some(value) = entry.get(key) else { return Ok(Vec::new()) };
    let items = value.as_array().and_then(|items| items.iter().map(read).collect());
    items.ok_or_else(|| format!("{key}: expected a list of the documented type"))
}

#[cfg(test)]
mod tests;
