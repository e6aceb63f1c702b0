//! Compares the node settings in `docs/reference/settings.md` with the parser.

use std::collections::BTreeSet;

use crate::keys::SCHEMA;
use crate::{AllSettings, Applies, Settings, Visibility, relays};

/// The rows of the table below a heading, without backticks around the cells.
fn rows(heading: &str) -> Vec<Vec<&'static str>> {
    let page = include_str!("../../../docs/reference/settings.md");
    let (_, section) = page.split_once(&format!("\n## {heading}\n")).expect(heading);
    let lines = section.lines().take_while(|line| !line.starts_with('#'));
    let rows = lines.filter(|line| line.starts_with("| `"));
    rows.map(|row| row.split('|').skip(1).map(|cell| cell.trim().trim_matches('`')).collect())
        .collect()
}

#[test]
fn every_key_is_documented() {
    let known = SCHEMA
        .iter()
        .flat_map(|(table, keys)| keys.iter().map(move |key| format!("{table}.{key}")));
    let documented = rows("Node settings").into_iter().map(|row| row[0].to_owned());
    assert_eq!(documented.collect::<BTreeSet<_>>(), known.collect());

    let documented: Vec<_> = rows("Relays").iter().map(|row| row[0]).collect();
    assert_eq!(documented, relays::KEYS);
}

#[test]
fn documented_defaults_are_the_real_ones() {
    let relay = "[[relays]]\nurl = \"https://relay.example\"\n";
    for (heading, base) in [("Node settings", ""), ("Relays", relay)] {
        let defaults = AllSettings::parse(base).expect("valid settings");
        for row in rows(heading) {
            let (key, default) = (row[0], row[2]);
            match default {
                "required" => assert!(Settings::parse("[[relays]]\n").is_err(), "{key}"),
                "unset" if key == "invite" => assert_eq!(defaults.extra.invite_codes, []),
                "unset" => {
                    let field = key.rsplit_once('.').map_or(key, |(_, field)| field);
                    assert!(format!("{defaults:?}").contains(&format!(" {field}: None")), "{key}");
                }
                _ => {
                    let parsed = AllSettings::parse(&format!("{base}{key} = {default}\n"));
                    assert_eq!(parsed.expect(key), defaults, "{key}");
                }
            }
        }
    }
}

#[test]
fn every_visibility_is_documented() {
    // A new variant does not compile until it has a position in the table.
    let position = |visibility| match visibility {
        Visibility::Everyone => 0,
        Visibility::Contacts => 1,
        Visibility::Nobody => 2,
    };
    let positions = rows("Visibility").into_iter().map(|row| {
        let settings = Settings::parse(&format!("network.visibility = {}\n", row[0]));
        position(settings.expect(row[0]).network.visibility)
    });
    assert_eq!(positions.collect::<Vec<_>>(), [0, 1, 2]);
}

#[test]
fn documented_times_of_effect_are_the_declared_ones() {
    for row in rows("Node settings") {
        let (section, key) = row[0].split_once('.').expect("a section");
        let declared = match Applies::of(section, key).expect(key) {
            Applies::Immediately => "immediately",
            Applies::TorIdle => "Tor idle",
            Applies::Restart => "restart",
            Applies::ByHand => "by hand",
        };
        assert_eq!(row[3], declared, "{key}");
    }
}
