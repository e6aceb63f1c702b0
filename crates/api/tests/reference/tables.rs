//! Generates the tables of `docs/reference/json.md`.
//!
//! A section with a comment such as `<!-- api::Status -->` gets the rows and types of that Rust
//! type. The page keeps its headings, its prose, and the order and descriptions of its rows,
//! because they address users and link to the manual. A new row starts with its doc comment, and a
//! new type gets a new section.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::schema::{Definition, Entry, Field, Schema, Shape, snake_case};

const REQUESTS: &str = "api::Request";
const EVENTS: &str = "api::NodeEvent";

/// Returns the page with current tables.
pub(crate) fn page() -> &'static str {
    static PAGE: LazyLock<String> = LazyLock::new(|| {
        let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/json.md");
        update(&std::fs::read_to_string(path).expect("docs/reference/json.md"), &Schema::read())
    });
    &PAGE
}

fn update(page: &str, schema: &Schema) -> String {
    let mut sections = Vec::<String>::new();
    for line in page.split_inclusive('\n') {
        match sections.last_mut() {
            Some(section) if !line.starts_with('#') => section.push_str(line),
            _ => sections.push(line.to_owned()),
        }
    }
    let is_used = |key: &str| [REQUESTS, EVENTS].contains(&key) || schema.types.contains_key(key);
    sections.retain(|section| key_of(section).is_none_or(is_used));
    for (key, definition) in &schema.types {
        if sections.iter().all(|section| key_of(section) != Some(key)) {
            add_section(&mut sections, key, definition);
        }
    }

    let headings = sections.iter().filter_map(|one| Some((key_of(one)?, heading_of(one))));
    let writer = Writer { headings: headings.collect() };
    let updated = sections.iter().map(|section| {
        let rows = match key_of(section) {
            None => return section.clone(),
            Some(REQUESTS) => writer.entries(&schema.requests),
            Some(EVENTS) => writer.entries(&schema.events),
            Some(key) => writer.definition(&schema.types[key]),
        };
        replace_rows(section, rows)
    });
    updated.collect()
}

fn key_of(section: &str) -> Option<&str> {
    section.lines().find_map(|line| line.strip_prefix("<!-- ")?.strip_suffix(" -->"))
}

fn heading_of(section: &str) -> &str {
    section.lines().next().unwrap_or_default().trim_start_matches(['#', ' '])
}

/// Adds a section with an empty table at the end of the objects or the enumerations.
fn add_section(sections: &mut Vec<String>, key: &str, definition: &Definition) {
    let name = key.rsplit("::").next().expect("a type name").trim_end_matches("Line");
    let suffix = if key.contains("::Response::") { " result" } else { "" };
    let heading = format!("{}{}{suffix}", &name[..1], &snake_case(name).replace('_', " ")[1..]);
    let is_free = sections.iter().all(|section| heading_of(section) != heading);
    assert!(
        is_free,
        "\"{heading}\" is taken: add a section with <!-- {key} --> to docs/reference/json.md"
    );
    let (next, header) = match definition {
        Definition::Object(_) => ("Enumerations", "| field | type | description |\n|---|---|---|"),
        Definition::Enum(_) => ("Command output", "| value | meaning |\n|---|---|"),
    };
    let at = sections.iter().position(|section| heading_of(section) == next).expect(next);
    sections.insert(at, format!("### {heading}\n<!-- {key} -->\n\n{header}\n\n"));
}

/// The cells of a row. The last is the description.
type Row = Vec<String>;

struct Writer<'a> {
    /// By the key of the type.
    headings: BTreeMap<&'a str, &'a str>,
}

impl Writer<'_> {
    fn entries(&self, entries: &[Entry]) -> Vec<Row> {
        let mut rows = Vec::new();
        for Entry { name, doc, fields, shapes } in entries {
            let shape = shapes.first().map(|shape| self.cell(shape)).unwrap_or_default();
            rows.push(vec![format!("`{name}`"), String::new(), shape, doc.clone()]);
            rows.extend(fields.iter().map(|one| [vec![String::new()], self.field(one)].concat()));
        }
        rows
    }

    fn definition(&self, definition: &Definition) -> Vec<Row> {
        match definition {
            Definition::Object(fields) => fields.iter().map(|field| self.field(field)).collect(),
            Definition::Enum(choices) => {
                let known = choices.iter().filter(|choice| !choice.is_fallback);
                known.map(|one| vec![format!("`{}`", one.value), one.doc.clone()]).collect()
            }
        }
    }

    fn field(&self, field: &Field) -> Row {
        let name = format!("`{}`{}", field.name, if field.is_optional { "?" } else { "" });
        let null = if field.is_nullable { " or null" } else { "" };
        vec![name, self.cell(&field.shape) + null, field.doc.clone()]
    }

    fn cell(&self, shape: &Shape) -> String {
        match shape {
            Shape::String => "string".to_owned(),
            Shape::Boolean => "boolean".to_owned(),
            Shape::Integer => "integer".to_owned(),
            Shape::Any => "any".to_owned(),
            Shape::Empty => "`{}`".to_owned(),
            Shape::Map(_) => "object".to_owned(),
            Shape::Array(element) => format!("array of {}", self.cell(element)),
            Shape::Named(key) => {
                let heading = self.headings[key.as_str()];
                format!("[{heading}](#{})", heading.to_lowercase().replace(' ', "-"))
            }
        }
    }
}

/// Replaces the rows of a section's table. Those that it has keep their place and description.
fn replace_rows(section: &str, rows: Vec<Row>) -> String {
    let lines: Vec<_> = section.split_inclusive('\n').collect();
    let start = 1 + lines.iter().position(|line| line.starts_with("|-")).expect("a table");
    let end = start + lines[start..].iter().take_while(|line| line.starts_with('|')).count();
    let cells = |line: &&str| {
        let inner = line.trim_end().strip_prefix('|').and_then(|line| line.strip_suffix('|'));
        inner.expect("a row").split('|').map(|cell| cell.trim().to_owned()).collect()
    };
    let old = named(lines[start..end].iter().map(cells).collect());
    let place = |name: &RowName| old.iter().position(|(known, _)| known == name);

    let mut rows = named(rows);
    // The sort is stable, so new rows follow the known ones in the order of the code.
    rows.sort_by_key(|(name, _)| {
        let owner = place(&(name.0.clone(), String::new()));
        owner.map_or((usize::MAX, 0), |owner| (owner, place(name).unwrap_or(usize::MAX)))
    });
    let rows = rows.into_iter().map(|(name, mut row)| {
        if let Some((_, known)) = place(&name).map(|at| &old[at]) {
            let last = row.len() - 1;
            row[last].clone_from(&known[last]);
            // The page names the values of some strings: `string ([Delivery state](…))`.
            if row[last - 1] == "string" && known[last - 1].starts_with("string (") {
                row[last - 1].clone_from(&known[last - 1]);
            }
        }
        format!("| {} |\n", row.join(" | ")).replace("|  |", "| |").replace("|  |", "| |")
    });
    format!("{}{}{}", lines[..start].concat(), rows.collect::<String>(), lines[end..].concat())
}

/// The name in the first column, and for a field of a request or event, that in the second.
type RowName = (String, String);

fn named(rows: Vec<Row>) -> Vec<(RowName, Row)> {
    let (mut owner, name) = (String::new(), |cell: &str| cell.trim_end_matches('?').to_owned());
    let named = rows.into_iter().map(|row| {
        if row[0].is_empty() {
            return ((owner.clone(), name(&row[1])), row);
        }
        owner = name(&row[0]);
        ((owner.clone(), String::new()), row)
    });
    named.collect()
}
