//! Parser for the tables in `docs/reference/json.md`.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::Lines;

type Row = Vec<&'static str>;

/// The table rows below each heading, including the header row.
pub(crate) struct Page(BTreeMap<&'static str, Vec<Row>>);

/// A request, event or command.
pub(crate) struct Variant {
    pub(crate) name: &'static str,
    /// The type cell of its own row.
    pub(crate) kind: &'static str,
    pub(crate) fields: Vec<Field>,
}

pub(crate) struct Field {
    pub(crate) name: &'static str,
    kind: &'static str,
}

impl Field {
    /// Parses the cells `field`, `type` and `description`.
    fn parse(cells: &[&'static str]) -> Self {
        assert!(!cells[2].is_empty(), "{} has no description", cells[0]);
        let name = cells[0].trim_matches(['`', '?']);
        Self { name, kind: cells[1] }
    }
}

/// A parsed type cell.
enum Kind {
    Scalar(&'static str),
    Array(&'static str),
    Object(Vec<Field>),
    Enum(Lines),
}

impl Page {
    pub(crate) fn read() -> Self {
        let mut tables = BTreeMap::<_, Vec<Row>>::new();
        let mut heading = "";
        for line in crate::tables::page().lines() {
            if line.starts_with('#') {
                heading = line.trim_start_matches(['#', ' ']);
            } else if line.starts_with("| ") {
                let cells = line.split('|').skip(1).map(str::trim).collect();
                tables.entry(heading).or_default().push(cells);
            }
        }
        Self(tables)
    }

    pub(crate) fn values(&self, heading: &str) -> Lines {
        self.table(heading)[1..].iter().map(|row| row[0].trim_matches('`').to_owned()).collect()
    }

    /// Parses a table in which a row with an empty first cell is a field of the variant above.
    pub(crate) fn variants(&self, heading: &str) -> Vec<Variant> {
        let mut variants = Vec::<Variant>::new();
        for row in &self.table(heading)[1..] {
            if row[0].is_empty() {
                variants.last_mut().expect("a variant").fields.push(Field::parse(&row[1..]));
            } else {
                let name = row[0].trim_matches('`');
                variants.push(Variant { name, kind: row[2], fields: Vec::new() });
            }
        }
        variants
    }

    /// Builds a value of a type, with every optional field present.
    pub(crate) fn sample(&self, cell: &'static str) -> Value {
        match self.parse(cell) {
            Kind::Scalar("integer") => json!(1),
            Kind::Scalar("boolean") => json!(true),
            Kind::Scalar("object") => json!({}),
            Kind::Scalar(_) => json!("text"),
            Kind::Array(element) => json!([self.sample(element)]),
            Kind::Object(fields) => self.sample_object(&fields),
            Kind::Enum(values) => json!(values.first()),
        }
    }

    pub(crate) fn sample_object(&self, fields: &[Field]) -> Value {
        fields.iter().map(|field| (field.name, self.sample(field.kind))).collect()
    }

    fn table(&self, heading: &str) -> &[Row] {
        self.0
            .get(heading)
            .unwrap_or_else(|| panic!("docs/reference/json.md has no table for {heading}"))
    }

    fn section(&self, heading: &str) -> Kind {
        let table = self.table(heading);
        match table[0][0] {
            "value" => Kind::Enum(self.values(heading)),
            _ => Kind::Object(table[1..].iter().map(|row| Field::parse(row)).collect()),
        }
    }

    fn parse(&self, cell: &'static str) -> Kind {
        if let Some(element) = cell.strip_prefix("array of ") {
            Kind::Array(element)
        } else if let Some((heading, _)) = cell.strip_prefix('[').and_then(|c| c.split_once(']')) {
            self.section(heading)
        } else if cell == "`{}`" {
            Kind::Object(Vec::new())
        } else {
            Kind::Scalar(cell.split_once(' ').map_or(cell, |(scalar, _)| scalar))
        }
    }
}
