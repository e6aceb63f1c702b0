//! Options without effect are reported when the relay starts.

use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;

use crate::process::{init, program};

/// Returns the warnings a relay logs until it serves or fails. No Tor binary is available to it.
fn warnings(folder: &Path, arguments: &[&str], variables: &[(&str, &str)]) -> Vec<String> {
    let mut command = program();
    command.args(["run", "--data"]).arg(folder).args(arguments);
    command.env("TOR_BINARY", folder.join("no tor")).envs(variables.iter().copied());
    let mut child = command.spawn().expect("the program starts");
    let lines = BufReader::new(child.stderr.take().expect("piped")).lines().map_while(Result::ok);
    let warnings = lines
        .take_while(|line| !line.ends_with("serving"))
        .filter_map(|line| Some(line.split_once(" WARN ")?.1.split(' ').next()?.to_owned()))
        .collect();
    child.kill().expect("our own child");
    child.wait().expect("it ends");
    warnings
}

// req: TOR-65
#[test]
fn options_without_effect_are_logged_at_start() {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let folder = folder.path();
    init(folder);
    let listen = ("TORTALK_RELAY_LISTEN", "127.0.0.1:0");
    assert_eq!(warnings(folder, &["--shared-source", "127.0.0.1"], &[listen]), [""; 0]);
    let misspelt = ("TORTALK_RELAY_TLS_CRT", "chain.pem");
    assert_eq!(warnings(folder, &[], &[listen, misspelt]), [misspelt.0]);
    let limits = ["--total-mib", "1", "--connections", "1", "--connections-per-source", "2"];
    assert_eq!(warnings(folder, &limits, &[listen]), ["--mailbox-mib", "--connections-per-source"]);
    let onion = ["--onion", "--shared-source", "127.0.0.1", "--authority", "relay.example:1"];
    assert_eq!(warnings(folder, &onion, &[]), ["--shared-source", "--authority"]);
    fs::create_dir_all(folder.join("tor")).expect("created");
    fs::write(folder.join("tor/torrc.more"), "UseBridges 1\n").expect("written");
    assert_eq!(warnings(folder, &[], &[listen]), ["tor/torrc.more"]);
}
