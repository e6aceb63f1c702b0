//! Checks each registry row, and finds constants without a row.

use std::collections::{BTreeMap, BTreeSet};

use super::consts::Constants;
use super::expr::Value;
use super::proto::Protos;
use super::shapes::Shapes;
use super::tables::{self, Row, Table, bare, is_none};
use super::{REGISTRY, documents};
use crate::repo::Tree;
use crate::report::Report;

pub(super) fn check(tree: &Tree, constants: &Constants, protos: &Protos, report: &mut Report) {
    let mut seen = RowChecker { constants, protos, named: BTreeMap::new(), report };
    let mut shapes = Shapes::new(protos);
    for (path, text) in documents(tree) {
        for table in Table::all(text) {
            if table.has("constant") {
                seen.check_constants(path, &table);
            } else if path == REGISTRY && table.has("message") && table.has("fields") {
                shapes.check_fields(&table, seen.report);
            } else if path == REGISTRY && table.has("from") && table.has("to") {
                shapes.check_reserved(&table, constants, seen.report);
            } else if path == REGISTRY && table.has("method") {
                shapes.check_methods(&table, seen.report);
            }
        }
    }
    seen.check_unlisted();
    shapes.check_unlisted(seen.report);
}

struct RowChecker<'a> {
    constants: &'a Constants,
    protos: &'a Protos,
    /// Constants that have a row, with its location.
    named: BTreeMap<String, (String, usize)>,
    report: &'a mut Report,
}

impl RowChecker<'_> {
    fn check_constants(&mut self, path: &str, table: &Table<'_>) {
        let mut taken: BTreeSet<String> = BTreeSet::new();
        let mut free = Vec::new();
        for row in &table.rows {
            let constant = table.cell(row, "constant").unwrap_or("");
            let value = table.cell(row, "value").unwrap_or("");
            if is_none(constant) {
                free.push((row.line, value.to_owned()));
                continue;
            }
            if let Err(text) = self.check_row(path, table, row, bare(constant)) {
                self.report.error(path, row.line, text);
            }
            taken.insert(value.to_owned());
        }
        for (line, value) in free {
            if !is_none(&value) && table.heading.contains('`') && taken.contains(&value) {
                self.report.error(
                    path,
                    line,
                    format!("{value} is both reserved and assigned; choose one"),
                );
            }
        }
    }

    fn check_row(
        &mut self,
        path: &str,
        table: &Table<'_>,
        row: &Row<'_>,
        constant: &str,
    ) -> Result<(), String> {
        let place = (path.to_owned(), row.line);
        if let Some((other, line)) = self.named.insert(constant.to_owned(), place) {
            return Err(format!("{constant} also has a row at {other}:{line}; remove one"));
        }
        let name = bare(table.cell(row, "name").unwrap_or(""));
        if let Some((number, (file, line))) = self.protos.values.get(constant) {
            check_name_matches(name, constant)?;
            let said = tables::value(table.cell(row, "value").unwrap_or(""), "")?;
            return same(&said, &Value::Number(*number), constant, file, *line);
        }
        let Some(found) = self.constants.get(constant) else {
            return Err(format!(
                "{constant} is not a constant in the code; fix the name or the row"
            ));
        };
        let held = self
            .constants
            .value(constant)
            .map_err(|why| format!("{constant} ({}:{}): {why}", found.file, found.line))?;
        let said = if constant.starts_with("label::") {
            check_name_matches(name, constant)?;
            Value::Bytes(format!("tortalk/v1/{name}\0"))
        } else {
            let unit = table.cell(row, "unit").filter(|cell| !is_none(cell)).unwrap_or("");
            let said = tables::value(table.cell(row, "value").unwrap_or(""), unit)?;
            match (said, &held) {
                // Seconds on the wire are a plain number in code.
                (Value::Millis(millis), Value::Number(_)) if unit == "s" => {
                    Value::Number(millis / 1000)
                }
                // A one-element list is written like a number.
                (Value::Number(one), Value::List(_)) => Value::List(vec![one]),
                (said, _) => said,
            }
        };
        same(&said, &held, constant, &found.file, found.line)
    }

    /// Reports items that need a row and have none.
    fn check_unlisted(&mut self) {
        for (path, constant) in self.constants.iter().filter(|(_, constant)| constant.needs_row) {
            if !self.named.contains_key(path) {
                let text = format!("{path} has no row in {REGISTRY}; add one");
                self.report.error(&constant.file, constant.line, text);
            }
        }
        for (name, (_, (file, line))) in &self.protos.values {
            if !self.named.contains_key(name) {
                let text = format!("{name} has no row in {REGISTRY}; add one");
                self.report.error(file, *line, text);
            }
        }
    }
}

fn same(said: &Value, held: &Value, name: &str, file: &str, line: usize) -> Result<(), String> {
    if said == held {
        return Ok(());
    }
    Err(format!("says {said}, but {name} is {held} ({file}:{line}); make them agree"))
}

/// Checks that a name matches its constant: `sign/card` matches `label::SIGN_CARD`, and `Auth`
/// matches `FRAME_TYPE_AUTH`.
fn check_name_matches(name: &str, constant: &str) -> Result<(), String> {
    let letters = |text: &str| -> String {
        text.chars().filter(char::is_ascii_alphanumeric).collect::<String>().to_ascii_uppercase()
    };
    if letters(constant).ends_with(&letters(name)) && !name.is_empty() {
        Ok(())
    } else {
        Err(format!("`{name}` and {constant} are different names; fix one"))
    }
}
