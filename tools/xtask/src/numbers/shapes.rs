//! Checks the registry's rows for protobuf fields, methods and reserved ranges.

use std::collections::BTreeSet;

use super::REGISTRY;
use super::consts::Constants;
use super::expr::{Value, number};
use super::proto::Protos;
use super::tables::{Table, bare};
use crate::report::Report;

/// The messages and methods that the registry has listed so far.
pub(super) struct Shapes<'a> {
    protos: &'a Protos,
    messages: BTreeSet<String>,
    /// Service and method.
    methods: BTreeSet<(String, String)>,
}

impl<'a> Shapes<'a> {
    pub(super) fn new(protos: &'a Protos) -> Self {
        Self { protos, messages: BTreeSet::new(), methods: BTreeSet::new() }
    }

    /// Checks rows of the form `message | fields | free from`, such as
    /// `Auth | 1 identity · 2 version | 3`.
    pub(super) fn check_fields(&mut self, table: &Table<'_>, report: &mut Report) {
        for row in &table.rows {
            let message = bare(table.cell(row, "message").unwrap_or(""));
            let said = table.cell(row, "fields").unwrap_or("");
            let held = self.fields_of(message);
            let text = match held {
                None => Some(format!("there is no message {message}; fix or remove the row")),
                Some(held) if held.0 != said => {
                    Some(format!("{message} has the fields {}; make them agree", held.0))
                }
                // Retired numbers are not reused, so the free range may start higher.
                Some(held) => match table.cell(row, "free from").unwrap_or("").parse::<i128>() {
                    Ok(free) if free > held.1 => None,
                    _ => Some(format!(
                        "{message} has a different first free field number; its last field is {}",
                        held.1
                    )),
                },
            };
            if let Some(text) = text {
                report.error(REGISTRY, row.line, text);
            }
            if !self.messages.insert(message.to_owned()) {
                report.error(REGISTRY, row.line, format!("{message} is listed twice; remove one"));
            }
        }
    }

    /// Returns a message's fields as a row lists them, and the highest field number.
    fn fields_of(&self, message: &str) -> Option<(String, i128)> {
        self.protos.messages.get(message)?;
        let of = |number: i128| (message.to_owned(), number);
        let fields: Vec<(i128, &str)> = self
            .protos
            .fields
            .range(of(0)..=of(i128::MAX))
            .map(|((_, number), name)| (*number, name.as_str()))
            .collect();
        let last = fields.last().map_or(0, |(number, _)| *number);
        let texts: Vec<_> = fields.iter().map(|(n, name)| format!("{n} {name}")).collect();
        Some((if texts.is_empty() { "–".to_owned() } else { texts.join(" · ") }, last))
    }

    /// Checks rows of the form `name | from | to | for`: no code may be in a reserved range.
    pub(super) fn check_reserved(
        &self,
        table: &Table<'_>,
        constants: &Constants,
        report: &mut Report,
    ) {
        for row in &table.rows {
            let name = table.cell(row, "name").unwrap_or("");
            let [from, to] =
                ["from", "to"].map(|end| number(bare(table.cell(row, end).unwrap_or(""))));
            let (Ok(from), Ok(to)) = (from, to) else { continue };
            let prefix = name.replace(' ', "_").to_ascii_uppercase() + "_";
            let mut given: Vec<(&str, i128)> = self
                .protos
                .values
                .iter()
                .filter(|(code, _)| code.starts_with(&prefix))
                .map(|(code, (value, _))| (code.as_str(), *value))
                .collect();
            if name == "body type" {
                let codes = constants.iter().filter(|(path, _)| path.contains("::BodyType::"));
                given.extend(codes.filter_map(|(path, _)| match constants.value(path) {
                    Ok(Value::Number(value)) => Some((path, value)),
                    _ => None,
                }));
            }
            for (code, value) in given {
                if (from..=to).contains(&value) {
                    let text = format!(
                        "{code} is {value}, which is in a reserved range; change one of them"
                    );
                    report.error(REGISTRY, row.line, text);
                }
            }
        }
    }

    /// Checks rows of the form `method | kind`, under a heading that names the service.
    pub(super) fn check_methods(&mut self, table: &Table<'_>, report: &mut Report) {
        let service = table.heading.split('`').nth(1).unwrap_or("");
        for row in &table.rows {
            let method = bare(table.cell(row, "method").unwrap_or(""));
            let kind = table.cell(row, "kind").unwrap_or("");
            let key = (service.to_owned(), method.to_owned());
            let text = match self.protos.methods.get(&key) {
                Some((held, _)) if *held == kind => None,
                Some((held, (file, line))) => {
                    Some(format!("{method} is {held} ({file}:{line}), not {kind}; make them agree"))
                }
                None => Some(format!("`{service}` has no {method}; fix the row")),
            };
            if let Some(text) = text {
                report.error(REGISTRY, row.line, text);
            }
            self.methods.insert(key);
        }
    }

    /// Reports proto items that have no row.
    pub(super) fn check_unlisted(&self, report: &mut Report) {
        for (message, (file, line)) in &self.protos.messages {
            if !self.messages.contains(message) {
                let text = format!("{message} has no row in {REGISTRY}; add one");
                report.error(file, *line, text);
            }
        }
        for (key, (_, (file, line))) in &self.protos.methods {
            if !self.methods.contains(key) {
                let text = format!("{}.{} has no row in {REGISTRY}; add one", key.0, key.1);
                report.error(file, *line, text);
            }
        }
    }
}
