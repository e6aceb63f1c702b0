//! Tests each rule on a compliant tree and on trees with a single violation.

use super::*;

type Rule = fn(&Tree, &mut Report);

fn errors_of(rule: Rule, files: &[(&str, &str)]) -> Vec<String> {
    let mut report = Report::default();
    rule(&Tree::of(files), &mut report);
    report.lines()
}

fn assert_clean(rule: Rule, files: &[(&str, &str)]) {
    assert_eq!(errors_of(rule, files), [] as [String; 0]);
}

/// Asserts exactly one error, at `place` and mentioning `names`.
fn assert_one_error(rule: Rule, files: &[(&str, &str)], place: &str, names: &str) {
    let found = errors_of(rule, files);
    assert_eq!(found.len(), 1, "{found:#?}");
    assert!(found[0].starts_with(place) && found[0].contains(names), "{found:#?}");
    assert!(found[0].contains("; "), "says what to do: {found:#?}");
}

#[test]
fn crate_dependencies_follow_the_table() {
    let at = "crates/keys/Cargo.toml";
    assert_clean(crate_graph::check, &[(at, "[dependencies]\ntortalk-model.workspace = true\n")]);
    assert_clean(
        crate_graph::check,
        &[(at, "[dev-dependencies]\ntortalk-testkit.workspace = true\n")],
    );
    assert_clean(
        crate_graph::check,
        &[("crates/mesh/Cargo.toml", "[dev-dependencies]\ntortalk-store.workspace = true\n")],
    );
    assert_one_error(
        crate_graph::check,
        &[(at, "[dependencies]\ntortalk-model.workspace = true\ntortalk-seal.workspace = true\n")],
        "crates/keys/Cargo.toml:3: ",
        "keys may not depend on seal",
    );
    assert_one_error(
        crate_graph::check,
        &[("crates/mesh/Cargo.toml", "[dependencies]\ntortalk-store.workspace = true\n")],
        "crates/mesh/Cargo.toml:2: ",
        "mesh may not depend on store",
    );
    assert_one_error(
        crate_graph::check,
        &[(at, "[dependencies]\nalias = { package = \"tortalk-node\", path = \"../node\" }\n")],
        "crates/keys/Cargo.toml:2: ",
        "keys may not depend on node",
    );
    assert_one_error(
        crate_graph::check,
        &[(at, "[target.'cfg(unix)'.dependencies]\ntortalk-wire = { workspace = true }\n")],
        "crates/keys/Cargo.toml:2: ",
        "keys may not depend on wire",
    );
    assert_one_error(
        crate_graph::check,
        &[("crates/cli/Cargo.toml", "[dev-dependencies]\ntortalk-mesh.workspace = true\n")],
        "crates/cli/Cargo.toml:2: ",
        "cli may not depend on mesh",
    );
    assert_one_error(
        crate_graph::check,
        &[("crates/new/Cargo.toml", "")],
        "crates/new/Cargo.toml:1: ",
        "no list of allowed dependencies",
    );
    assert_one_error(
        crate_graph::check,
        &[(at, "[dependencies\n")],
        "crates/keys/Cargo.toml:1: ",
        "fix the manifest",
    );
    assert_one_error(
        crate_graph::check,
        &[("conformance/Cargo.toml", "[dependencies]\ntortalk-model = { path = \"..\" }\n")],
        "conformance/Cargo.toml:2: ",
        "must not use any crate",
    );
}

#[test]
fn libraries_follow_their_tables() {
    let mesh = "crates/mesh/Cargo.toml";
    assert_clean(crate_graph::check, &[(mesh, "[dependencies]\nthiserror.workspace = true\n")]);
    assert_clean(crate_graph::check, &[(mesh, "[dev-dependencies]\ntokio.workspace = true\n")]);
    assert_one_error(
        crate_graph::check,
        &[(mesh, "[dependencies]\nserde.workspace = true\n")],
        "crates/mesh/Cargo.toml:2: ",
        "sans-IO crate mesh may not depend on serde",
    );
    assert_one_error(
        crate_graph::check,
        &[("crates/store/Cargo.toml", "[dependencies]\ntokio.workspace = true\n")],
        "crates/store/Cargo.toml:2: ",
        "tokio may be used only by",
    );
    assert_one_error(
        crate_graph::check,
        &[("crates/relay/Cargo.toml", "[dependencies]\norion = \"0.18\"\n")],
        "crates/relay/Cargo.toml:2: ",
        "orion may be used only by link, seal",
    );
}

fn sans_io_tree<'a>(clippy: &'a str, lib: &'a str) -> [(&'a str, &'a str); 5] {
    [
        ("crates/model/Cargo.toml", ""),
        ("crates/model/clippy.toml", clippy),
        ("crates/model/src/lib.rs", lib),
        ("crates/node/Cargo.toml", ""),
        ("crates/node/src/lib.rs", "use std::fs; use std::time::Instant;"),
    ]
}

const CLIPPY: &str = include_str!("../../../../crates/model/clippy.toml");

#[test]
fn sans_io_crates_do_no_io() {
    assert_clean(
        sans_io::check,
        &sans_io_tree(
            CLIPPY,
            "// std::fs is not used\nconst S: &str = \"HashMap\";\nuse core::time::Duration;\n\
             #[cfg(test)]\nmod tests { use std::collections::HashMap; }\n#[cfg(test)]\nmod aid;\n",
        ),
    );
    for (code, names) in [
        ("use std::time::{Duration, Instant};", "Instant"),
        ("fn f() { let x = std::time::SystemTime::now(); }", "SystemTime"),
        ("use std::{fs, fmt};", "std::fs"),
        ("fn f() { ::std::fs::read(p); }", "std::fs"),
        ("fn f() { std::thread::yield_now(); }", "std::thread"),
        ("use std::collections::HashSet;", "HashSet"),
        ("fn f() { getrandom::fill(b); }", "getrandom"),
        ("use tokio::sync;", "tokio"),
        ("fn f() { rand::random() }", "rand::"),
        ("fn f() { std::net::TcpStream::connect(a); }", "std::net::Tcp"),
        ("#[cfg(test)]\nmod tests {}\nuse std::fs;", "std::fs"),
    ] {
        let found = errors_of(sans_io::check, &sans_io_tree(CLIPPY, code));
        assert!(found.iter().any(|f| f.contains(names)), "{code}: {found:#?}");
        assert!(found.iter().all(|f| f.starts_with("crates/model/src/lib.rs:")), "{found:#?}");
    }
}

#[test]
fn test_only_files_are_exempt() {
    let mut files = sans_io_tree(CLIPPY, "#[cfg(test)]\nmod aid;\nmod aide;\n").to_vec();
    files.push(("crates/model/src/aid.rs", "use std::fs;"));
    files.push(("crates/model/src/aid/deep.rs", "use std::fs;"));
    files.push(("crates/model/tests/all.rs", "use std::fs;"));
    assert_clean(sans_io::check, &files);
    files.push(("crates/model/src/aide.rs", "use std::fs;"));
    assert_one_error(sans_io::check, &files, "crates/model/src/aide.rs:1: ", "std::fs");
}

#[test]
fn clippy_configuration_is_checked() {
    let weak = CLIPPY.replace("std::time::Instant::now", "std::time::Instant::elapsed");
    assert_one_error(
        sans_io::check,
        &sans_io_tree(&weak, ""),
        "crates/model/clippy.toml:1: ",
        "std::time::Instant::now",
    );
    let longer = format!("{CLIPPY}# different\n");
    let mut files = sans_io_tree(CLIPPY, "").to_vec();
    files.extend([("crates/mesh/Cargo.toml", ""), ("crates/mesh/clippy.toml", longer.as_str())]);
    assert_one_error(sans_io::check, &files, "crates/mesh/clippy.toml:1: ", "differs");
}

#[test]
fn frames_are_matched_in_three_crates_only() {
    let wire = "[dependencies]\ntortalk-wire.workspace = true\n";
    let tree = |name: &'static str, code: &'static str| {
        let (manifest, source) = match name {
            "node" => ("crates/node/Cargo.toml", "crates/node/src/lib.rs"),
            _ => ("crates/mesh/Cargo.toml", "crates/mesh/src/lib.rs"),
        };
        [(manifest, wire), (source, code)]
    };
    for code in [
        "fn f() { match x { Frame::Ping(p) => 1, _ => 2 } }",
        "fn f() { match x { wire::Frame::Ping { nonce } | wire::Frame::End => 1 } }",
        "fn f() { match x { Frame::Ping(p) if p > 1 => 1 } }",
        "fn f() { if let Frame::Ping(p) = x { } }",
        "fn f() -> bool { matches!(x, Frame::Ping(_)) }",
    ] {
        assert!(!errors_of(frames::check, &tree("node", code)).is_empty(), "{code}");
        assert_clean(frames::check, &tree("mesh", code));
    }
    assert_clean(frames::check, &tree("node", "fn f() { send(Frame::Ping(p)); Frame::Pull == x }"));
    assert_clean(frames::check, &tree("node", "fn f() { matches!(a, B); send(Frame::Ping(p)) }"));
    assert_clean(
        frames::check,
        &tree("node", "#[cfg(test)] mod t { fn f() { if let Frame::Ping(p) = x {} } }"),
    );
    let desktop = "fn f() { if let egui::Frame::Group(p) = x {} }";
    assert_clean(
        frames::check,
        &[("crates/desktop/Cargo.toml", ""), ("crates/desktop/src/lib.rs", desktop)],
    );
}

#[test]
fn files_stay_small() {
    let lines = |n: usize| "x\n".repeat(n);
    assert_clean(sizes::check, &[("crates/a/src/lib.rs", &lines(800)), ("README.md", &lines(900))]);
    assert_one_error(sizes::check, &[("a.rs", &lines(801))], "a.rs:1: ", "801 lines");
    let wide = format!("\n{}", "é".repeat(101));
    assert_one_error(sizes::check, &[("a.rs", &wide)], "a.rs:2: ", "101 columns");
    assert_clean(sizes::check, &[("a.rs", &"é".repeat(100))]);
    let heavy = "0".repeat(1024 * 1024 + 1);
    assert_one_error(sizes::check, &[("a.bin", &heavy)], "a.bin:1: ", "1048577 bytes");
    let mut report = Report::default();
    sizes::check(&Tree::of(&[("a.rs", &lines(401))]), &mut report);
    assert_eq!(report.notes(), ["longer than 400 lines: a.rs (401)"]);
}

#[test]
fn unfinished_and_foreign_words_are_found() {
    for bad in [
        concat!("// TO", "DO: later"),
        concat!("FIX", "ME"),
        concat!("a XX", "X b"),
        concat!("to", "do!()"),
        concat!("unimplem", "ented!()"),
        concat!("db", "g!(x)"),
        concat!("see /ho", "me/me/x"),
        concat!("\"/ro", "ot/x\""),
        concat!("cp /wo", "rk/x ."),
        concat!("https://crates", ".io/x"),
        concat!("https://docs", ".rs/x"),
    ] {
        let text = format!("fine\n{bad}\n");
        let found = errors_of(words::check, &[("notes.txt", &text)]);
        assert_eq!(found.len(), 1, "{bad}: {found:#?}");
        assert!(found[0].starts_with("notes.txt:2: "), "{found:#?}");
    }
    // Split like those above, so that the rule does not match this file.
    for good in [
        concat!("to", "do = \"deny\""),
        concat!("masto", "don MASTO", "DON xX", "XXx"),
        concat!("a/ho", "me/b ~/wo", "rk/c target/wo", "rk/d"),
    ] {
        assert_clean(words::check, &[("a.txt", good)]);
    }
    let lock = format!("{}\n", words::LOCK_SOURCE);
    assert_clean(words::check, &[("Cargo.lock", &lock)]);
    assert_eq!(errors_of(words::check, &[("Cargo.toml", &lock)]).len(), 1);
}

#[test]
fn roots_state_what_they_forbid() {
    let manifest = ("crates/a/Cargo.toml", "[lints]\nworkspace = true\n");
    let good =
        "//! A thing.\n//! It never sleeps.\n#![forbid(unsafe_code)]\n#![deny(missing_docs)]";
    assert_clean(roots::check, &[manifest, ("crates/a/src/lib.rs", good)]);
    assert_clean(roots::check, &[manifest, ("crates/a/src/main.rs", "#![forbid(unsafe_code)]")]);
    for (from, to, names) in [
        ("#![forbid(unsafe_code)]", "// #![forbid(unsafe_code)]", "forbid(unsafe_code)"),
        ("#![deny(missing_docs)]", "#![warn(missing_docs)]", "deny(missing_docs)"),
        ("never", "nevermore", "never does"),
    ] {
        let bad = good.replace(from, to);
        assert_one_error(
            roots::check,
            &[manifest, ("crates/a/src/lib.rs", &bad)],
            "crates/a/src/lib.rs:1: ",
            names,
        );
    }
    for path in ["crates/a/src/main.rs", "crates/a/src/bin/b.rs"] {
        assert_one_error(
            roots::check,
            &[manifest, (path, "fn main() {}")],
            path,
            "forbid(unsafe_code)",
        );
    }
    assert_one_error(
        roots::check,
        &[("crates/a/Cargo.toml", "")],
        "crates/a/Cargo.toml:1: ",
        "[lints]",
    );
}

#[test]
fn examples_require_doctests() {
    let at = "crates/a/src/b.rs";
    let run = ("crates/a/Cargo.toml", "[lints]\nworkspace = true");
    let not_run = ("crates/a/Cargo.toml", "[lib]\ndoctest = false\n[lints]\nworkspace = true");
    let drawing = "//! ```text\n//! a -> b\n//! ```\n";
    let example = format!("{drawing}    /// ```\n    /// a();\n    /// ```\n");
    assert_clean(roots::check, &[not_run, (at, drawing)]);
    assert_clean(roots::check, &[run, (at, &example)]);
    assert_one_error(
        roots::check,
        &[not_run, (at, &example)],
        "crates/a/src/b.rs:4: ",
        "never run",
    );
}

#[test]
fn dependencies_have_reasons_and_one_origin() {
    let manifest = "[workspace]\nodd = 1\n[workspace.dependencies]\n# Heading.\n\
                    tortalk-model = { path = \"crates/model\" }\ntokio = \"1\"\n\
                    snow = \"0.10\" # the Noise state machine\n";
    assert_clean(lock::check, &[("Cargo.toml", manifest)]);
    let bad = format!("{manifest}odd = \"1\"\n");
    assert_one_error(lock::check, &[("Cargo.toml", &bad)], "Cargo.toml:8: ", "odd has no reason");
    let bad = format!("{manifest}# Some reason above.\nodd = \"1\" # short\n");
    assert_one_error(lock::check, &[("Cargo.toml", &bad)], "Cargo.toml:9: ", "odd has no reason");
    let lock = format!("{}\nsource = \"git+https://example.org/x\"\n", words::LOCK_SOURCE);
    assert_one_error(lock::check, &[("Cargo.lock", &lock)], "Cargo.lock:2: ", "default registry");
}

#[test]
fn relay_has_no_dependency_that_can_decrypt() {
    let relay = "[[package]]\nname = \"tortalk-relay\"\ndependencies = [\"a 1.0.0\"]\n";
    let a = |on: &str| format!("{relay}[[package]]\nname = \"a\"\ndependencies = [{on:?}]\n");
    let node = "[[package]]\nname = \"tortalk-node\"\ndependencies = [\"orion\"]\n";
    assert_clean(forbidden_dependencies::check, &[("Cargo.lock", &(a("b") + node))]);
    assert_one_error(
        forbidden_dependencies::check,
        &[("Cargo.lock", &a("orion"))],
        "Cargo.lock:1: ",
        "orion",
    );
    assert_one_error(
        forbidden_dependencies::check,
        &[("Cargo.lock", &a("tortalk-seal"))],
        "Cargo.lock:1: ",
        "tortalk-seal",
    );
}

#[test]
fn nothing_is_switched_off_outside_the_fuzzer() {
    let library = "crates/keys/src/lib.rs";
    let module = ("crates/keys/src/fuzzing.rs", "//! Hashes.\n");
    let behind = "#[cfg(fuzzing)]\npub mod fuzzing;\n";
    assert_clean(fuzzing::check, &[(library, behind), module]);
    assert_clean(fuzzing::check, &[("crates/mesh/src/a.rs", "// cfg(fuzzing)\nfn fuzzing() {}\n")]);
    assert_one_error(
        fuzzing::check,
        &[(library, "pub mod fuzzing;\n"), module],
        module.0,
        "every build",
    );
    for asks in ["#[cfg(fuzzing)]", "#[cfg(not(fuzzing))]", "if cfg!(fuzzing) {}"] {
        let at = "crates/mesh/src/a.rs";
        assert_one_error(fuzzing::check, &[(at, asks)], "crates/mesh/src/a.rs:1: ", "cfg(fuzzing)");
    }
    let long = "\n".repeat(21);
    assert_one_error(
        fuzzing::check,
        &[("fuzz/fuzz_targets/a.rs", &long)],
        "fuzz/fuzz_targets/a.rs",
        "20",
    );
    assert_clean(words::check, &[("fuzz/corpus/a/b", concat!("/ro", "ot/x"))]);
}

#[test]
fn sockets_are_opened_in_one_module() {
    let dials = "fn f() { let s = TcpStream::connect(a); }\n";
    assert_clean(egress::check, &[("crates/net/src/egress.rs", dials)]);
    assert_clean(egress::check, &[("crates/relay/src/lib.rs", dials)]);
    assert_clean(egress::check, &[("crates/net/src/links.rs", "fn f(s: TcpStream) {}\n")]);
    let tests = "#[cfg(test)]\nmod tests {\n    fn f() { TcpStream::connect(a); }\n}\n";
    assert_clean(egress::check, &[("crates/net/src/links.rs", tests)]);
    let links = "crates/net/src/links.rs";
    assert_one_error(
        egress::check,
        &[(links, dials)],
        "crates/net/src/links.rs:1: ",
        "TcpStream::connect",
    );
    let within = "fn f() { TcpStream::connect_timeout(a, b); }\n";
    assert_one_error(
        egress::check,
        &[(links, within)],
        "crates/net/src/links.rs:1: ",
        "TcpStream::connect",
    );
    let asks = "use a::b;\nfn f() { lookup_host((n, p)); }\n";
    assert_one_error(egress::check, &[(links, asks)], "crates/net/src/links.rs:2: ", "lookup_host");
}

#[test]
fn layer_imports_no_higher_layer() {
    assert_clean(
        layers::check,
        &[
            ("crates/mesh/src/links.rs", "use crate::contact_book::ContactBook; // crate::relays"),
            ("crates/mesh/src/messages/next.rs", "use crate::{mesh::Mesh, relays::Relays};"),
            ("crates/mesh/src/mesh.rs", "use crate::relays::Relays;"),
        ],
    );
    let up = "fn a() {}\nfn b(_: &crate::relays::Relays) {}";
    assert_one_error(
        layers::check,
        &[("crates/mesh/src/links/a.rs", up)],
        "crates/mesh/src/links/a.rs:2: ",
        "relays",
    );
    assert_one_error(
        layers::check,
        &[("crates/mesh/src/step.rs", up)],
        "crates/mesh/src/step.rs:2: ",
        "relays",
    );
    for (at, up, part) in [
        ("crates/mesh/src/links.rs", "use crate::{people, relays::Relays};", "relays"),
        ("crates/mesh/src/links.rs", "use super::relays::Relays;", "relays"),
        ("crates/mesh/src/links/a.rs", "use super::super::relays;", "relays"),
        ("crates/cli/src/chat.rs", "use crate::commands::run;", "commands"),
        ("crates/desktop/src/platform.rs", "use crate::app::Options;", "app"),
        ("crates/desktop/src/window/safety.rs", "use super::settings::answer;", "settings"),
        ("crates/desktop/src/window/settings/a.rs", "use crate::window::sidebar::flow;", "sidebar"),
        ("conformance/src/stage.rs", "use crate::cases::letters;", "cases"),
    ] {
        assert_one_error(layers::check, &[(at, up)], at, part);
    }
    assert_clean(layers::check, &[("crates/mesh/src/links/a.rs", "use super::relays;")]);
}

#[test]
fn layer_calls_no_higher_layer() {
    let at = "crates/mesh/src/links/a.rs";
    let with = |text| {
        [
            ("crates/mesh/src/contact_book.rs", "impl Mesh { fn knows(&self) {} }"),
            ("crates/mesh/src/messages/a.rs", "impl Mesh { pub(crate) fn seal(&self) {} }"),
            ("crates/mesh/src/mesh.rs", "impl Mesh { fn tick(&self) { self.seal(); } }"),
            (at, text),
        ]
    };
    for level in [
        "impl Mesh { fn a(&self) { self.knows(); self.contact_book.seal(); self.links.relays; } }",
        "impl Link { fn a(&self) { self.seal(); self.relays; } }",
    ] {
        assert_clean(layers::check, &with(level));
    }
    for (up, what) in [
        ("impl Mesh { fn a(&self) { self.seal(); } }", "seal belongs to messages"),
        ("impl Mesh { fn a(&self) { self\n.relays.wake(); } }", "relays belongs to relays"),
        ("impl Mesh { fn a(&self) { b(Self::seal); } }", "seal belongs to messages"),
        ("impl Mesh { fn a(&self) { self.tick(); } }", "tick belongs to mesh"),
        ("fn a(mesh: &Mesh) { mesh.seal(); }", "seal belongs to messages"),
        ("fn a(all: &Mesh) { Mesh::seal(all); }", "seal belongs to messages"),
    ] {
        assert_one_error(layers::check, &with(up), at, what);
    }
}

#[test]
fn shipped_code_has_no_test_hooks() {
    let at = "crates/mesh/src/a.rs";
    let of = |text: &'static str| [("crates/mesh/Cargo.toml", ""), (at, text)];
    assert_clean(product::check, &of("#[cfg(test)]\nmod tests;\nfn a() {}"));
    let place = "crates/mesh/src/a.rs:1: ";
    assert_clean(
        product::check,
        &of("#[cfg(all(test, unix))]\npub(crate) mod tests { fn a() {} }"),
    );
    for hook in [
        "#[cfg(test)] fn a() {}",
        "#[cfg(test)] #[inline] fn a() {}",
        "#[cfg(test)] use tests::clock;",
        "#[cfg(not(test))] fn a() {}",
        "#[cfg_attr(test, derive(Debug))] struct A;",
        "const A: u8 = if cfg!(test) { 3 } else { 30 };",
    ] {
        assert_one_error(product::check, &of(hook), place, "test-only code");
    }
    assert_one_error(
        product::check,
        &of("#[cfg(feature = \"x\")] fn a() {}"),
        place,
        "every build",
    );
}

#[test]
fn development_crates_are_checked_and_belong_in_tools() {
    let at = "tools/xtask/Cargo.toml";
    let manifest = "[dependencies]\ntortalk-node.workspace = true\n";
    assert_one_error(crate_graph::check, &[(at, manifest)], "tools/xtask/Cargo.toml:2: ", "node");
    assert_one_error(
        crate_graph::check,
        &[("crates/sim/Cargo.toml", "")],
        "tools/sim/Cargo.toml:1: ",
        "belongs",
    );
    assert_one_error(
        crate_graph::check,
        &[("tools/node/Cargo.toml", "")],
        "crates/node/Cargo.toml:1: ",
        "belongs",
    );
}

#[test]
fn only_commands_and_the_table_name_released_commits() {
    let table = ("docs/reference/releases.md", "| commit | `1a2b3c4d` | not released yet |");
    let commands = "Run `git checkout 1a2b3c4d`.\n```sh\n1a2b3c4d/tortalk\n```\nPeer `5f0c2a91`.\n";
    assert_clean(releases::check, &[table, ("spec/a.md", commands)]);
    for prose in ["Since `1a2b3c4d`, run `a b`.", "Since 1a2b3c4."] {
        let page = format!("{commands}{prose}");
        assert_one_error(releases::check, &[table, ("spec/a.md", &page)], "spec/a.md:6", "1a2b3c4");
    }
}
