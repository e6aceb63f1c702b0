//! Generates the tables of `docs/reference/json.md` and the web app's types, and compares the rest
//! of that page with the code. `UPDATE_VECTORS=1` writes the generated files.
//!
//! The code is read as source, because serde cannot enumerate the fields of tagged enums.

#![expect(clippy::disallowed_methods, reason = "the test reads the source files")]

mod page;
mod schema;
mod source;
mod tables;
mod typescript;
mod views;

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Value, json};
use tortalk_api::protocol::{RequestLine, Response};

use crate::page::Page;
use crate::schema::Schema;
use crate::source::Source;

/// A set of names or values.
type Lines = BTreeSet<String>;

#[track_caller]
fn assert_documented(code: &Lines, page: &Lines) {
    assert!(!code.is_empty(), "nothing was found in the code");
    let undocumented: Vec<_> = code.difference(page).collect();
    let stale: Vec<_> = page.difference(code).collect();
    assert!(
        undocumented.is_empty() && stale.is_empty(),
        "missing from docs/reference/json.md: {undocumented:#?}\n\
         only in docs/reference/json.md: {stale:#?}"
    );
}

#[track_caller]
fn assert_generated(path: &str, expected: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    if std::env::var_os("UPDATE_VECTORS").is_some() {
        std::fs::write(&path, expected).expect("the generated file");
    }
    let found = std::fs::read_to_string(&path).expect("the generated file");
    let difference = found.lines().zip(expected.lines()).find(|(old, new)| old != new);
    assert!(found == expected, "run with UPDATE_VECTORS=1: {path:?} differs at {difference:#?}");
}

#[test]
fn the_tables_are_current() {
    assert_generated("../../docs/reference/json.md", tables::page());
}

#[test]
fn the_typescript_types_are_current() {
    assert_generated("../web/app/src/views.d.ts", &typescript::declarations(&Schema::read()));
}

/// Builds each request and its response from the page, and has the real parser pick the variant.
#[test]
fn each_request_has_the_documented_response() {
    let page = Page::read();
    let mut variants = Lines::new();
    for request in page.variants("Requests") {
        let mut line = page.sample_object(&request.fields);
        (line["id"], line["do"]) = (json!(1), json!(request.name));
        let parsed = RequestLine::parse(line.to_string().as_bytes()).expect(request.name).request;
        let sample: Value = page.sample(request.kind);
        let response = Response::from_value(&parsed, sample.clone()).expect(request.name);
        assert_eq!(json!(response), sample, "the response to {}", request.name);

        let variant: String =
            format!("{response:?}").chars().take_while(char::is_ascii_alphanumeric).collect();
        variants.insert(variant);
    }
    assert_documented(&Schema::read().responses.into_keys().collect(), &variants);
}

#[test]
fn values_of_string_fields_are_documented() {
    let (source, page) = (Source::read("engine"), Page::read());
    assert_documented(&source.match_literals("accepted"), &page.values("Contact standing"));
    // These three are not stored evidence: the query appends them.
    let mut kinds = source.match_literals("gave_up");
    kinds.extend(
        ["no_room", "on_drive", "in_pool"].iter().filter_map(|&kind| source.literals().take(kind)),
    );
    assert_documented(&kinds, &page.values("Evidence kind"));
}

#[test]
fn command_output_is_documented() {
    let (cli, page) = (Source::read("cli"), Page::read());
    let commands = page.variants("Command fields");
    let fields = commands.iter().flat_map(|command| &command.fields);
    assert_documented(&cli.json_keys(), &fields.map(|field| field.name.to_owned()).collect());

    let mut kinds = cli.match_literals("not_found");
    // Success is never printed as an error.
    kinds.remove("done");
    kinds.extend(cli.match_literals("backup_damaged"));
    assert_documented(&kinds, &page.values("Command error kind"));
}
