//! Checks the gateway for phones, if it is switched on.

use std::net::SocketAddr;
use std::path::Path;

use tortalk_node::control::protocol::{PhonesLine, PhonesState};

use super::{Check, Findings, firewall, says};
use crate::strings;

pub(super) fn check(line: &PhonesLine, found: &mut Findings) {
    if let Some(error) = strings::phones::obstacle(line.state) {
        return found.wrong(Check::Phones, says!("phones-waiting", error = error));
    }
    let address = line.address.as_ref().and_then(|address| address.parse::<SocketAddr>().ok());
    let (PhonesState::On, Some(address)) = (line.state, address) else { return };
    if line.reached {
        let said = says!("phones-reached", address = address.to_string());
        return found.good(Check::Phones, said);
    }
    if let Some((name, command)) = firewall::command_for_tcp(Path::new("/"), address.port()) {
        let said = says!(
            "firewall-on",
            clients = "phones",
            name = name,
            port = address.port(),
            command = command
        );
        found.note(Check::Phones, said);
    }
    let said = says!("phones-unreached", port = address.port(), address = address.to_string());
    found.note(Check::Phones, said);
}
