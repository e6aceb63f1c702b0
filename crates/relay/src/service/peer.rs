//! Per-connection information about the caller, for applying limits.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};

use tonic::Request;
use tonic::transport::server::TlsConnectInfo;
use tortalk_model::MonoMillis;

use crate::env::Clock;
use crate::rules::limit::Limit;
use crate::rules::origin::Origin;

/// A connection, as seen by its calls.
#[derive(Debug, Clone)]
pub(crate) struct Peer {
    origin: Origin,
    calls: Arc<Calls>,
    clock: Option<Clock>,
    /// The limit that this connection exceeds. It is kept open only to tell its client so.
    refusal: Option<Limit>,
    /// True for a trusted proxy that names the client of each call in a header.
    is_proxy: bool,
}

/// The calls of one connection.
#[derive(Debug, Default)]
pub(crate) struct Calls {
    open: AtomicUsize,
    /// The time at which the last call ended or the connection started.
    idle_since: AtomicU64,
    has_had_call: AtomicBool,
}

impl Peer {
    pub(crate) fn new(origin: Origin, clock: &Clock) -> Self {
        let calls = Calls::default();
        calls.idle_since.store(clock.now().mono.0, Ordering::Relaxed);
        let (calls, clock) = (Arc::new(calls), Some(clock.clone()));
        Self { origin, calls, clock, refusal: None, is_proxy: false }
    }

    pub(crate) fn with_refusal(self, refusal: Option<Limit>) -> Self {
        Self { refusal, ..self }
    }

    pub(crate) fn with_origin(self, origin: Origin) -> Self {
        Self { origin, ..self }
    }

    pub(crate) fn into_proxy(self) -> Self {
        Self { is_proxy: true, ..self }
    }

    pub(crate) const fn refusal(&self) -> Option<Limit> {
        self.refusal
    }

    pub(crate) const fn is_proxy(&self) -> bool {
        self.is_proxy
    }

    /// Returns the peer of a request. One that did not come through our listeners is subject only
    /// to the global limits.
    pub(crate) fn of<T>(request: &Request<T>) -> Self {
        let extensions = request.extensions();
        let over_tls = extensions.get::<TlsConnectInfo<Self>>().map(TlsConnectInfo::get_ref);
        let peer = extensions.get::<Self>().or(over_tls).cloned();
        peer.unwrap_or_else(|| Self {
            origin: Origin::Shared,
            calls: Arc::default(),
            clock: None,
            refusal: None,
            is_proxy: false,
        })
    }

    pub(crate) const fn origin(&self) -> Origin {
        self.origin
    }

    pub(crate) fn calls(&self) -> Arc<Calls> {
        Arc::clone(&self.calls)
    }

    /// Counts a call as open until the guard is dropped.
    pub(crate) fn call(&self) -> CallGuard {
        self.calls.open.fetch_add(1, Ordering::Relaxed);
        self.calls.has_had_call.store(true, Ordering::Relaxed);
        CallGuard { calls: Arc::clone(&self.calls), clock: self.clock.clone() }
    }
}

impl Calls {
    pub(crate) fn has_had_call(&self) -> bool {
        self.has_had_call.load(Ordering::Relaxed)
    }

    /// Returns the time since which no call has been open, or `None` while one is.
    pub(crate) fn idle_since(&self) -> Option<MonoMillis> {
        let open = self.open.load(Ordering::Relaxed);
        (open == 0).then(|| MonoMillis(self.idle_since.load(Ordering::Relaxed)))
    }
}

/// An open call.
#[derive(Debug)]
pub(crate) struct CallGuard {
    calls: Arc<Calls>,
    clock: Option<Clock>,
}

impl Drop for CallGuard {
    fn drop(&mut self) {
        if let Some(clock) = &self.clock {
            self.calls.idle_since.store(clock.now().mono.0, Ordering::Relaxed);
        }
        self.calls.open.fetch_sub(1, Ordering::Relaxed);
    }
}
