//! Checks the allowed dependencies between our crates and on third-party libraries.

use super::{Dependency, SANS_IO, Section, dependencies};
use crate::repo::{self, Tree};
use crate::report::Report;

/// Allowed dependencies between our crates: each crate may depend on those listed, and no others.
const ALLOWED_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("textnorm", &[]),
    ("markup", &[]),
    // The deprecated name of `textnorm`.
    ("alike", &["textnorm"]),
    ("model", &[]),
    ("keys", &["model"]),
    ("files", &["keys", "model"]),
    ("errands", &["keys", "model"]),
    ("seal", &["errands", "files", "keys", "model"]),
    ("wire", &["model"]),
    ("stun", &["model"]),
    ("link", &["wire", "keys", "model"]),
    ("records", &["files", "seal", "keys", "model"]),
    ("mesh-io", &["files", "records", "wire", "seal", "keys", "model"]),
    (
        "mesh",
        &["errands", "files", "mesh-io", "records", "wire", "seal", "keys", "model", "textnorm"],
    ),
    ("groups", &["records", "seal", "files", "keys", "model"]),
    ("devices", &["records", "seal", "files", "keys", "model"]),
    ("call", &["api", "seal", "keys", "model"]),
    ("rpc", &["wire", "model"]),
    ("relay-client", &["api", "call", "keys", "mesh-io", "model", "rpc"]),
    ("sqlite", &[]),
    ("settings", &[]),
    ("qr", &[]),
    ("guide", &[]),
    ("archive", &[]),
    ("voice", &[]),
    ("media", &["files", "voice", "qr"]),
    ("tor", &["keys", "model"]),
    ("api", &[]),
    ("wording", &["api"]),
    ("store", &["files", "records", "sqlite", "model", "keys", "seal", "textnorm"]),
    (
        "profile",
        &[
            "files", "records", "store", "mesh", "sqlite", "settings", "seal", "keys", "model",
            "textnorm", "devices",
        ],
    ),
    ("discovery", &["api", "mesh", "wire", "model", "settings"]),
    (
        "net",
        &[
            "call",
            "discovery",
            "engine",
            "api",
            "profile",
            "mesh",
            "link",
            "wire",
            "keys",
            "model",
            "settings",
            "relay-client",
            "rpc",
            "stun",
            "tor",
        ],
    ),
    (
        "engine",
        &[
            "groups", "files", "records", "api", "profile", "store", "mesh", "link", "sqlite",
            "wire", "seal", "keys", "model", "textnorm", "markup", "settings", "devices", "call",
        ],
    ),
    (
        "node",
        &[
            "archive",
            "files",
            "mesh",
            "link",
            "wire",
            "seal",
            "keys",
            "model",
            "store",
            "sqlite",
            "settings",
            "tor",
            "textnorm",
            "api",
            "profile",
            "discovery",
            "net",
            "engine",
            "transfer",
            "gateway",
            "call",
            "devices",
        ],
    ),
    ("webserver", &["wire"]),
    ("gateway", &["api", "discovery", "model", "net", "webserver", "wire"]),
    (
        "web",
        &[
            "call",
            "voice",
            "wording",
            "api",
            "archive",
            "devices",
            "engine",
            "files",
            "keys",
            "link",
            "mesh",
            "model",
            "profile",
            "records",
            "relay-client",
            "rpc",
            "settings",
            "sqlite",
            "store",
            "wire",
        ],
    ),
    ("web-sound", &["voice"]),
    (
        "transfer",
        &[
            "api", "archive", "engine", "files", "keys", "mesh", "model", "net", "profile",
            "records", "wire",
        ],
    ),
    ("relay", &["errands", "rpc", "wire", "keys", "model", "sqlite", "stun", "tor", "webserver"]),
    ("relay-memory", &["relay", "rpc", "sqlite", "model"]),
    (
        "sim",
        &[
            "call",
            "errands",
            "groups",
            "mesh",
            "link",
            "wire",
            "seal",
            "keys",
            "model",
            "store",
            "relay",
            "relay-memory",
            "rpc",
            "api",
            "engine",
            "profile",
            "sqlite",
            "files",
            "records",
        ],
    ),
    ("client", &["node", "media", "wording", "guide"]),
    ("cli", &["client", "node", "media"]),
    ("desktop", &["client", "node", "qr", "media", "markup"]),
    ("shim", &["node", "relay"]),
    ("testkit", &["model"]),
    ("bench", &["testkit"]),
    ("bindgen", &[]),
    ("xtask", &[]),
];

/// Dev-dependencies that every crate may use.
const SHARED_DEV_DEPENDENCIES: &[&str] = &["testkit"];

/// Additional dev-dependencies of individual crates.
const EXTRA_DEV_DEPENDENCIES: &[(&str, &[&str])] = &[
    ("mesh", &["store", "link"]),
    // A second store implementation, to test the first against.
    ("relay", &["relay-memory"]),
    // The node's relay client is tested against a real relay.
    ("net", &["relay"]),
    ("node", &["relay"]),
    // So are the doctor's relay checks.
    ("cli", &["relay", "errands", "keys", "link", "model", "wire"]),
];

/// All libraries that each sans-IO crate may depend on.
const SANS_IO_LIBRARIES: &[(&str, &[&str])] = &[
    ("relay-client", &["prost"]),
    ("model", &["blake2", "thiserror", "zeroize"]),
    (
        "keys",
        &[
            "data-encoding",
            "ed25519-dalek",
            "percent-encoding",
            "sha3",
            "subtle",
            "thiserror",
            "zeroize",
        ],
    ),
    ("files", &["blake3", "memchr", "ring", "thiserror", "zeroize"]),
    ("call", &["data-encoding", "ring", "zeroize"]),
    ("errands", &["ring", "zeroize"]),
    ("seal", &["orion", "subtle", "thiserror", "x25519-dalek", "zeroize"]),
    ("wire", &["prost", "thiserror"]),
    (
        "link",
        &["blake2", "orion", "ring", "snow", "subtle", "thiserror", "x25519-dalek", "zeroize"],
    ),
    ("records", &["zeroize"]),
    ("mesh-io", &["thiserror", "zeroize"]),
    ("mesh", &["thiserror", "zeroize"]),
    ("groups", &["thiserror"]),
    ("devices", &["data-encoding", "thiserror"]),
    ("api", &["serde", "serde_json", "thiserror"]),
    ("engine", &["data-encoding", "thiserror", "tracing"]),
    ("markup", &["emojis", "linkify", "unicode-segmentation"]),
    ("textnorm", &["icu_casemap", "icu_normalizer", "unicode-security"]),
];

/// Libraries that only the listed crates may depend on outside tests. A trailing `*` matches any
/// suffix.
const RESTRICTED_LIBRARIES: &[(&str, &[&str])] = &[
    ("blake2", &["model", "link", "testkit"]),
    ("ed25519-dalek", &["keys"]),
    ("x25519-dalek", &["link", "seal"]),
    ("snow", &["link"]),
    ("orion", &["link", "seal", "store"]),
    ("ring", &["link", "files", "errands", "call", "relay"]),
    ("blake3", &["files"]),
    ("prost*", &["wire", "rpc", "relay-client", "web"]),
    ("protox", &["wire", "rpc", "xtask"]),
    ("tonic*", &["rpc", "net", "relay"]),
    ("rusqlite", &["sqlite", "store", "relay"]),
    ("getrandom", &["discovery", "profile", "relay", "tor", "web"]),
    ("hickory-proto", &["discovery"]),
    // For tests only.
    ("libp2p-*", &[]),
    ("tokio-socks", &["tor"]),
    ("quinn", &["net"]),
    ("sha3", &["keys"]),
    (
        "tokio*",
        &[
            "discovery",
            "net",
            "transfer",
            "webserver",
            "gateway",
            "node",
            "relay",
            "tor",
            "client",
            "cli",
            "desktop",
            "shim",
        ],
    ),
    ("clap*", &["cli", "relay", "sim", "desktop", "shim", "bench", "xtask"]),
    ("egui*", &["desktop"]),
    ("eframe", &["desktop"]),
    ("icu_casemap", &["textnorm"]),
    ("icu_normalizer", &["textnorm"]),
    ("icu_*", &["desktop"]),
    ("rqrr", &["qr"]),
    ("opus-rs", &["media", "voice"]),
    ("pulseaudio", &["media"]),
    ("sonora", &["media"]),
];

pub(super) fn check(tree: &Tree, report: &mut Report) {
    for name in tree.crate_names() {
        let path = repo::crate_path(&format!("{name}/Cargo.toml"));
        let Some(text) = tree.text(&path) else {
            report.error(&path, 0, format!("crate {name} belongs here; see TOOLS in repo.rs"));
            continue;
        };
        match dependencies(text) {
            Ok(found) => found.iter().for_each(|d| check_one(name, &path, d, report)),
            Err(problem) => report.error(&path, 0, format!("{problem}; fix the manifest")),
        }
        if !ALLOWED_DEPENDENCIES.iter().any(|(known, _)| known == &name) {
            report.error(
                &path,
                0,
                format!(
                    "crate {name} has no list of allowed dependencies; add it to ARROWS in \
                     tidy/crate_graph.rs"
                ),
            );
        }
    }
    // The suite tests any implementation, including ours, so it shares no code with it.
    let path = "conformance/Cargo.toml";
    for found in tree.text(path).and_then(|text| dependencies(text).ok()).unwrap_or_default() {
        if found.package.starts_with("tortalk-") && found.section != Section::Dev {
            report.error(
                path,
                found.line,
                format!(
                    "conformance depends on {}; it must not use any crate of this workspace",
                    found.package
                ),
            );
        }
    }
}

fn check_one(name: &str, path: &str, dependency: &Dependency, report: &mut Report) {
    let package = dependency.package.as_str();
    if let Some(target) = package.strip_prefix("tortalk-") {
        if !dependency_allowed(name, target, dependency.section) {
            report.error(
                path,
                dependency.line,
                format!("{name} may not depend on {target}; see crates/README.md"),
            );
        }
        return;
    }
    if dependency.section == Section::Dev {
        return;
    }
    if let Some(allowed) = list_of(SANS_IO_LIBRARIES, name) {
        debug_assert!(SANS_IO.contains(&name));
        if dependency.section == Section::Normal && !allowed.contains(&package) {
            report.error(
                path,
                dependency.line,
                format!(
                    "sans-IO crate {name} may not depend on {package}; move the use to a driver, \
                     or justify a new row in tidy/crate_graph.rs"
                ),
            );
        }
    }
    let owner = RESTRICTED_LIBRARIES.iter().find(|(pattern, _)| match pattern.strip_suffix('*') {
        Some(prefix) => package.starts_with(prefix),
        None => *pattern == package,
    });
    if let Some((_, names)) = owner
        && !names.contains(&name)
    {
        report.error(
            path,
            dependency.line,
            format!("{package} may be used only by {}; go through those crates", names.join(", ")),
        );
    }
}

fn dependency_allowed(name: &str, target: &str, section: Section) -> bool {
    let has = |table, name| list_of(table, name).is_some_and(|list| list.contains(&target));
    has(ALLOWED_DEPENDENCIES, name)
        || section == Section::Dev
            && (SHARED_DEV_DEPENDENCIES.contains(&target) || has(EXTRA_DEV_DEPENDENCIES, name))
}

fn list_of<'a>(table: &'a [(&str, &'a [&'a str])], name: &str) -> Option<&'a [&'a str]> {
    table.iter().find(|(row, _)| *row == name).map(|(_, list)| *list)
}
