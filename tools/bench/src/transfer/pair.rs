//! Two linked nodes, on loopback or on two hosts.

use std::process::Command;

use serde_json::Value;

use super::super::child::{Child, LOOPBACK, befriend};
use super::super::hosts::{Bridge, Host, Port};
use super::super::system::{port_name, rate_limit, shell};
use super::super::{Problem, files};
use super::Setup;
use super::ssh::{Client, Sshd};

const SENDER: u8 = 1;
const RECIPIENT: u8 = 2;

/// Two hosts on a bridge that limits the rate towards each.
pub(super) struct Lan {
    hosts: [Host; 2],
    recipient_address: String,
    pub(super) recipient_port: Port,
}

impl Lan {
    pub(super) fn new(number: u8, mbit: u64) -> Result<Self, Problem> {
        let bridge = Bridge::new(number)?;
        let mut hosts = [Host::new()?, Host::new()?];
        hosts[0].join(&bridge, SENDER)?;
        let recipient_port = hosts[1].join(&bridge, RECIPIENT)?;
        for host in [SENDER, RECIPIENT] {
            shell(&rate_limit(&port_name(number, host), mbit)?)?;
        }
        Ok(Self { hosts, recipient_address: bridge.address(RECIPIENT), recipient_port })
    }

    /// Enables segmentation offload. Without it the CPU, not the link, limits a fast transfer.
    pub(super) fn enable_offload(&self) -> Result<(), Problem> {
        let enable = |host: &Host| host.shell("ip link set lan0 gso_max_segs 65535").map(|_| ());
        self.hosts.iter().try_for_each(enable)
    }
}

pub(super) struct Pair<'a> {
    setup: &'a Setup,
    pub(super) sender: Child,
    pub(super) recipient: Child,
    wrappers: [Vec<String>; 2],
    recipient_address: &'a str,
}

impl<'a> Pair<'a> {
    /// Starts the nodes on the hosts of `lan`, or else on loopback.
    pub(super) fn start(setup: &'a Setup, lan: Option<&'a Lan>) -> Result<Self, Problem> {
        let (settings, wrappers, recipient_address) = match lan {
            Some(lan) => ("", lan.hosts.each_ref().map(Host::wrapper), &*lan.recipient_address),
            None => (LOOPBACK, Default::default(), "127.0.0.1"),
        };
        let alice = setup.program.init(&setup.path("alice"), "alice", settings)?;
        let bob = setup.program.init(&setup.path("bob"), "bob", settings)?;
        let mut sender = setup.program.run_under(&alice, &wrappers[0])?;
        let mut recipient = setup.program.run_under(&bob, &wrappers[1])?;
        befriend((&mut sender, &alice), (&mut recipient, &bob))?;
        Ok(Self { setup, sender, recipient, wrappers, recipient_address })
    }

    /// Starts an SSH server on the recipient's host.
    pub(super) fn start_sshd(&self) -> Result<Sshd, Problem> {
        let address = self.recipient_address;
        Sshd::start(&self.setup.path("ssh"), address, address, &self.wrappers[1])
    }

    /// Returns the command that copies the source from the sender's host into the download folder.
    pub(super) fn ssh_copy(&self, sshd: &Sshd, client: Client) -> Command {
        sshd.copy_command(client, &self.wrappers[0], &self.setup.source(), &self.setup.copy())
    }

    /// Starts a transfer of the source into the download folder, and returns the message id.
    pub(super) fn start_transfer(&mut self) -> Result<Value, Problem> {
        let message = files::send(&mut self.sender, &self.setup.source())?;
        files::accept(&mut self.recipient, &message, Some(&self.setup.downloads()))?;
        Ok(message)
    }

    /// Waits until the sender knows that the file has arrived.
    pub(super) fn finish_transfer(&mut self, message: &Value) -> Result<(), Problem> {
        files::wait_for_state(&mut self.recipient, message, "complete")?;
        files::wait_for_state(&mut self.sender, message, "complete")?;
        self.sender.drain();
        self.recipient.drain();
        Ok(())
    }
}
