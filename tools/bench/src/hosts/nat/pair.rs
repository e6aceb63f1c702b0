//! Two contacts with running nodes, each behind a router.

use std::path::PathBuf;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::super::Host;
use super::internet::{Internet, RELAY_IP};
use super::router::{Inbound, Nat, Site};
use crate::child::{Child, Program, exchange_cards, wait_delivered, wait_registered};
use crate::{Problem, files};

/// Covers an attempt that fails, and the loss of a link.
const STATE_TIMEOUT: Duration = Duration::from_secs(60);

/// One user. The other one is their contact `other`.
pub(super) struct User {
    pub(super) node: Child,
    pub(super) host: Host,
    pub(super) profile: PathBuf,
}

pub(super) struct Pair {
    /// The offerer, and the sender of files.
    pub(super) alice: User,
    pub(super) bob: User,
    /// Alice's site, and then Bob's unless they share one.
    sites: Vec<Site>,
    folder: tempfile::TempDir,
}

/// The networks of the two users.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    Apart(Nat, Nat),
    OneRouter { is_isolated: bool },
}

/// The most common pairing.
pub(super) const HOME_ROUTERS: Layout = Layout::Apart(Nat::PortRestricted, Nat::PortRestricted);

impl Pair {
    pub(super) fn start(internet: &Internet, layout: Layout) -> Result<Self, Problem> {
        Self::start_with(internet, layout, &internet.program, &internet.relay.settings())
    }

    /// The same with another program for Bob, and other settings for both.
    pub(super) fn start_with(
        internet: &Internet,
        layout: Layout,
        bobs: &Program,
        settings: &str,
    ) -> Result<Self, Problem> {
        let (nats, is_isolated) = match layout {
            Layout::Apart(alices, bobs) => (vec![alices, bobs], false),
            Layout::OneRouter { is_isolated } => (vec![Nat::PortRestricted], is_isolated),
        };
        let sites = nats.into_iter().map(|nat| Site::new(internet, nat));
        let mut sites = sites.collect::<Result<Vec<_>, _>>()?;
        let folder = tempfile::tempdir_in(&internet.folder).map_err(|error| error.to_string())?;
        let start = |program: &Program, name: &str, site: &mut Site| -> Result<User, Problem> {
            let host = site.add_host(is_isolated)?;
            let profile = program.init(&folder.path().join(name), name, settings)?;
            let mut node = program.run_under(&profile, &host.wrapper())?;
            wait_registered(&mut node, RELAY_IP)?;
            Ok(User { node, host, profile: profile.dir })
        };
        let last = sites.len() - 1;
        let mut alice = start(&internet.program, "alice", &mut sites[0])?;
        let mut bob = start(bobs, "bob", &mut sites[last])?;
        exchange_cards((&mut alice.node, "other"), (&mut bob.node, "other"))?;
        Ok(Self { alice, bob, sites, folder })
    }

    pub(super) fn alices_site(&self) -> &Site {
        &self.sites[0]
    }

    pub(super) fn bobs_site(&self) -> &Site {
        &self.sites[self.sites.len() - 1]
    }

    pub(super) fn allow_always(&mut self) -> Result<(), Problem> {
        self.alice.set_consent("always").and_then(|()| self.bob.set_consent("always"))
    }

    /// Has Alice ask and Bob agree. Returns the moment at which both had agreed.
    pub(super) fn agree(&mut self) -> Result<Instant, Problem> {
        self.alice.command("connect")?;
        self.bob.await_state(&["asked"])?;
        let agreed = Instant::now();
        self.bob.command("connect").map(|_| agreed)
    }

    /// Opens a direct link, and returns the time from Bob's consent until both have it.
    pub(super) fn connect(&mut self) -> Result<Duration, Problem> {
        let agreed = self.agree()?;
        for user in [&mut self.alice, &mut self.bob] {
            let link = user.await_state(&["up", "failed"])?;
            if link["state"] != "up" {
                return Err(format!("no direct link: {link}"));
            }
        }
        Ok(agreed.elapsed())
    }

    /// Delivers a text in each direction, and with them whatever either had deposited before.
    pub(super) fn exchange_texts(&mut self) -> Result<(), Problem> {
        for node in [&mut self.alice.node, &mut self.bob.node] {
            let queued = node.request(json!({"do": "send", "to": "other", "text": "hello"}))?;
            wait_delivered(node, &queued["message_id"])?;
        }
        Ok(())
    }

    pub(super) fn source(&self) -> PathBuf {
        self.folder.path().join("data.bin")
    }

    pub(super) fn copy(&self) -> PathBuf {
        self.folder.path().join("downloads/data.bin")
    }

    pub(super) fn create_source(&self, mib: u64) -> Result<(), Problem> {
        files::create_dir(&self.folder.path().join("downloads"))?;
        files::create_random(&self.source(), mib * files::MIB)
    }

    /// Sends the source to Bob, who accepts it. Returns the message id.
    pub(super) fn start_transfer(&mut self) -> Result<Value, Problem> {
        let (source, copy) = (self.source(), self.copy());
        let message = files::send(&mut self.alice.node, &source)?;
        files::accept(&mut self.bob.node, &message, copy.parent()).map(|()| message)
    }

    /// Waits until both know that the file has arrived, and checks the copy.
    pub(super) fn finish_transfer(&mut self, message: &Value) -> Result<Inbound, Problem> {
        files::wait_for_state(&mut self.bob.node, message, "complete")?;
        files::wait_for_state(&mut self.alice.node, message, "complete")?;
        files::verify_and_remove(&self.source(), &self.copy())?;
        self.bobs_site().inbound()
    }
}

impl User {
    /// Sends a request about the direct link, and returns its state.
    pub(super) fn command(&mut self, name: &str) -> Result<Value, Problem> {
        Ok(self.node.request(json!({"do": name, "who": "other"}))?["link"].take())
    }

    pub(super) fn set_consent(&mut self, consent: &str) -> Result<(), Problem> {
        let request = json!({"do": "set_direct_consent", "who": "other", "consent": consent});
        self.node.request(request).map(drop)
    }

    /// Waits until the direct link is in one of these states.
    pub(super) fn await_state(&mut self, states: &[&str]) -> Result<Value, Problem> {
        let (what, request) = (states.join(" or "), json!({"do": "direct_link", "who": "other"}));
        self.node.poll_within(STATE_TIMEOUT, &what, &request, |response| {
            let link = &response["link"];
            states.iter().any(|state| link["state"] == *state).then(|| link.clone())
        })
    }
}
