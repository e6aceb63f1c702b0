//! Parses the table in docs/reference/doctor.md, so that the documented lines are the tested
//! ones.

use std::fs;

/// The names of all rows. Each has a test that refers to it.
const TESTED: &[&str] = &[
    "multicast dropped, on this machine",
    "multicast dropped, on the network",
    "port in use",
    "no interface",
    "only tunnel interfaces",
    "client isolation",
    "clock skew",
    "clock skew, with one peer",
    "clock skew, among strangers",
    "relay down",
    "captive portal",
    "relay key changed",
    "certificate expired",
    "certificate for another name",
    "certificate from an unknown issuer",
    "no TLS",
    "clock wrong according to a certificate",
    "full disk",
    "second process",
    "profile in use in two places",
    "firewall drop, incoming",
    "firewall drop, outgoing",
    "firewall drop, on either side",
    "no Tor",
    "another program on Tor's port",
    "Tor blocked",
];

struct Row {
    fault: String,
    line: String,
}

fn rows() -> Vec<Row> {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/doctor.md");
    let text = fs::read_to_string(path).unwrap();
    let rows = text.lines().filter_map(|line| {
        let mut cells = line.strip_prefix("| ")?.strip_suffix(" |")?.split(" | ");
        let (fault, _looks_at, line) = (cells.next()?, cells.next()?, cells.next()?);
        // A line that contains code is wrapped in double backticks.
        let line = line.strip_prefix("`` ").and_then(|line| line.strip_suffix(" ``"));
        Some(Row { fault: fault.to_owned(), line: line?.to_owned() })
    });
    rows.collect()
}

/// Returns the documented first line for a failure, with each `{name}` filled in.
#[track_caller]
pub(crate) fn first_line(fault: &str, values: &[(&str, &str)]) -> String {
    assert!(TESTED.contains(&fault), "{fault}");
    let rows = rows();
    let row = rows.iter().find(|row| row.fault == fault);
    let mut line =
        row.unwrap_or_else(|| panic!("docs/reference/doctor.md has no {fault}")).line.clone();
    for (name, value) in values {
        let name = format!("{{{name}}}");
        assert!(line.contains(&name), "{fault}: no {name} in {line}");
        line = line.replace(&name, value);
    }
    assert!(!line.contains('{'), "{line}");
    line
}

#[test]
fn every_row_is_tested() {
    let faults: Vec<String> = rows().into_iter().map(|row| row.fault).collect();
    assert_eq!(faults, TESTED);
}
