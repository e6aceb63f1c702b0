//! The configuration of a private Tor.

use std::fmt::Write as _;
use std::path::Path;

use super::PersistentService;
use super::bridges::{Bridges, TransportProvider};
use super::folder::Folder;
use crate::PortAddress;
use crate::control::text::quote;

/// Generates the torrc.
///
/// Paths are quoted, because `#` would start a comment. A path within a multi-part value is quoted
/// again inside the quoted value.
pub(super) fn torrc(
    folder: &Folder,
    bridges: &Bridges,
    kept: Option<&PersistentService>,
) -> String {
    let own_path = |path: &Path| quote_path(folder.path_for_tor(path));
    let mut text = String::new();
    let mut line = |name: &str, value: &str| {
        writeln!(text, "{name} {value}").expect("a String takes everything");
    };
    line("DataDirectory", &own_path(&folder.data()));
    match (folder.socks(), folder.control()) {
        (Some(socks), Some(control)) => {
            // req: TOR-28
            line("SocksPort", &quote(format!("{} ExtendedErrors", unix(&socks)).as_bytes()));
            line("ControlPort", &quote(unix(&control).as_bytes()));
        }
        _ => {
            line("SocksPort", "auto ExtendedErrors");
            line("ControlPort", "auto");
            line("ControlPortWriteToFile", &own_path(&folder.control_port_file()));
        }
    }
    line("CookieAuthentication", "1");
    line("CookieAuthFile", &own_path(&folder.cookie()));
    line("ClientOnly", "1");
    line("AvoidDiskWrites", "1");
    // Otherwise a Tor that exited while dormant would stay at 0 %.
    line("DormantCanceledByStartup", "1");
    // Links and message streams stay open for hours.
    line("LongLivedPorts", "443,8443,45454");
    // The parent process reads this for as long as Tor runs.
    line("Log", "notice stdout");
    if !bridges.lines.is_empty() {
        line("UseBridges", "1");
    }
    for bridge in &bridges.lines {
        line("Bridge", &quote(bridge.as_bytes()));
    }
    for transport in &bridges.transports {
        let names = &transport.names;
        let value = match &transport.provider {
            TransportProvider::Program(program, arguments) => {
                format!("{names} exec {} {arguments}", program.display())
            }
            TransportProvider::Port(port) => format!("{names} {port}"),
        };
        line("ClientTransportPlugin", &quote(value.trim_end().as_bytes()));
    }
    if let Some(kept) = kept {
        line("HiddenServiceDir", &own_path(&kept.folder(folder)));
        let target = match &kept.target {
            PortAddress::Tcp(address) => address.to_string(),
            PortAddress::Unix(path) => unix(path),
        };
        line("HiddenServicePort", &quote(format!("{} {target}", kept.port).as_bytes()));
        // Each circuit appears to the listener as a distinct source address.
        line("HiddenServiceExportCircuitID", "haproxy");
    }
    // Included last, so that the user's settings take precedence.
    if let Some(more) = folder.extra_torrc() {
        line("%include", &own_path(&more));
    }
    text
}

fn quote_path(path: &Path) -> String {
    quote(path.as_os_str().as_encoded_bytes())
}

fn unix(path: &Path) -> String {
    format!("unix:{}", quote_path(path))
}
