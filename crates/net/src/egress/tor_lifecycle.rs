//! Starts and stops Tor as needed.

use std::net::SocketAddr;
use std::sync::Arc;

use tokio::sync::watch;
use tortalk_tor::service::ServiceState;
use tortalk_tor::state::State;
use tortalk_tor::{Near, Options, Tor};

use super::Egress;

/// The state of Tor and of the onion service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct TorStatus {
    pub(super) state: State,
    pub(super) service: ServiceState,
}

impl Default for TorStatus {
    fn default() -> Self {
        Self { state: State::Off, service: ServiceState::None }
    }
}

impl Egress {
    /// Records if one of the user's own relays is an onion service. If so, Tor is used even with
    /// Safety off.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn set_has_onion_relay(&self, has: bool) {
        self.onion_relay.send_if_modified(|known| core::mem::replace(known, has) != has);
        self.maintain_tor();
    }

    /// Sets if Tor is used for people who are far away, even with Safety off.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn set_far_contacts(&self, on: bool) {
        if self.far_contacts.send_if_modified(|known| core::mem::replace(known, on) != on) {
            self.maintain_tor();
        }
    }

    /// Sets if Tor runs for the errands of neighbours. The user's own traffic is not affected.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn set_tor_uplink(&self, on: bool) {
        if self.tor_uplink.send_if_modified(|known| core::mem::replace(known, on) != on) {
            self.maintain_tor();
        }
    }

    /// Returns true if those errands need Tor, and it does not work.
    pub fn lacks_tor_for_uplink(&self) -> bool {
        (*self.tor_uplink.borrow() || self.is_strict())
            && !matches!(self.tor_status.borrow().state, State::Working { .. })
    }

    /// Returns true if the onion service of a Tor invite is published.
    pub fn is_invite_online(&self, public: &[u8; 32]) -> bool {
        self.current_tor().is_some_and(|tor| tor.is_published(public))
    }

    pub(crate) fn far_contacts(&self) -> watch::Receiver<bool> {
        self.far_contacts.subscribe()
    }

    /// Waits until the user no longer wants links over Tor. A Tor that is shared, or that runs for
    /// an onion relay, would keep them open.
    pub(crate) async fn onion_links_withdrawn(&self) {
        let (mut strict, mut far_contacts) = (self.strict(), self.far_contacts());
        loop {
            tokio::select! {
                _ = strict.changed() => {}
                _ = far_contacts.changed() => {}
            }
            if !*strict.borrow() && !*far_contacts.borrow() {
                return;
            }
        }
    }

    pub(super) fn may_use_tor(&self) -> bool {
        self.is_strict() || *self.onion_relay.borrow() || *self.far_contacts.borrow()
    }

    /// Subscribes to the Tor in use.
    pub(crate) fn tor(&self) -> watch::Receiver<Option<Tor>> {
        self.tor.subscribe()
    }

    /// Waits until Tor goes from not working to working.
    pub(crate) async fn tor_recovered(&self) {
        let mut shown = self.tor_status.subscribe();
        let works = |shown: &TorStatus| matches!(shown.state, State::Working { .. });
        // The sender lives as long as `self`.
        let _never = shown.wait_for(|shown| !works(shown)).await.map(drop);
        let _never = shown.wait_for(works).await.map(drop);
    }

    /// Starts Tor if it is needed and stops it otherwise.
    ///
    /// # Panics
    ///
    /// Outside a tokio runtime.
    pub fn maintain_tor(&self) {
        if !self.has_network() {
            return;
        }
        // req: TOR-54
        let wanted = self.may_use_tor() || *self.tor_uplink.borrow();
        let mut old = None;
        self.tor.send_if_modified(|tor| {
            if wanted && tor.is_none() {
                *tor = Some(self.start_tor());
                return true;
            }
            if !wanted {
                old = tor.take();
            }
            old.is_some()
        });
        if let Some(old) = old {
            tokio::spawn(async move { old.stop().await });
        }
    }

    /// Sets the options for the next Tor, and retries with them if no Tor was available so far.
    /// Returns `false` if a Tor that was started with the old options stays in use.
    ///
    /// # Panics
    /// Outside a tokio runtime.
    pub fn configure_tor(&self, options: Options) -> bool {
        self.options.send_replace(options);
        let mut applied = true;
        self.tor.send_if_modified(|tor| {
            let Some(tor) = tor else { return false };
            applied = matches!(*tor.state().borrow(), State::Missing(_));
            if applied {
                let old = core::mem::replace(tor, self.start_tor());
                tokio::spawn(async move { old.stop().await });
            }
            applied
        });
        applied
    }

    fn start_tor(&self) -> Tor {
        Tor::start(Options { near: self.near(), ..self.options.borrow().clone() })
    }

    /// Returns the predicate for addresses at which a configured Tor may be contacted.
    fn near(&self) -> Near {
        let usable = self.usable();
        Near::new(move |ip| {
            let address = SocketAddr::new(ip, 0);
            usable.as_ref().is_some_and(|usable| usable.borrow().is_local(&address))
        })
    }

    /// Stops the Tor in use at shutdown.
    pub async fn stop_tor(&self) {
        let tor = self.tor.send_replace(None);
        if let Some(tor) = tor {
            tor.stop().await;
        }
    }

    /// Publishes the state of the Tor currently in use.
    pub(super) async fn publish_tor_status(self: Arc<Self>) {
        let mut tor = self.tor.subscribe();
        let told = Arc::downgrade(&self);
        drop(self);
        loop {
            let mut in_use =
                tor.borrow_and_update().as_ref().map(|tor| (tor.state(), tor.service()));
            let Some(outlet) = told.upgrade() else { return };
            let now =
                in_use.as_mut().map_or_else(TorStatus::default, |(state, service)| TorStatus {
                    state: state.borrow_and_update().clone(),
                    service: *service.borrow_and_update(),
                });
            outlet.tor_status.send_if_modified(|known| {
                let changed = *known != now;
                *known = now;
                changed
            });
            drop(outlet);
            let other_state = async {
                if let Some((mut state, mut service)) = in_use {
                    tokio::select! {
                        Ok(()) = state.changed() => return,
                        Ok(()) = service.changed() => return,
                        else => {}
                    }
                }
                std::future::pending::<()>().await;
            };
            tokio::select! {
                changed = tor.changed() => if changed.is_err() { return },
                () = other_state => {}
            }
        }
    }
}
