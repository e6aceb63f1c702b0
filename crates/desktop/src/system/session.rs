//! Reports that the computer is about to sleep, or that the screen was locked.

use std::collections::HashMap;
use std::env;

use futures_lite::{StreamExt as _, future, stream};
use tokio::sync::oneshot;
use zbus::{Connection, MatchRule, Message, MessageStream, block_on, message};
use zbus::{OwnedFd, OwnedObjectPath, OwnedVariant};

use super::{APP_NAME, spawn_named};

const LOGIND: &str = "org.freedesktop.login1";
const MANAGER: &str = "org.freedesktop.login1.Manager";
const MANAGER_PATH: &str = "/org/freedesktop/login1";

/// A sign that the user has left.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SessionEvent {
    Sleep,
    ScreenLock,
}

/// Listens until it is dropped. Until then, or until the process is replaced, logind delays sleep
/// by a few seconds.
pub(crate) struct SessionWatch {
    _stop: oneshot::Sender<()>,
}

impl SessionWatch {
    /// Calls `then` on another thread.
    pub(crate) fn start(then: impl Fn(SessionEvent) + Send + 'static) -> Self {
        let (stop, stopped) = oneshot::channel();
        spawn_named("session", move || {
            block_on(future::or(async { _ = stopped.await }, listen(then)));
        });
        Self { _stop: stop }
    }
}

async fn listen(then: impl Fn(SessionEvent)) {
    let savers = or_log(watch_screen_savers().await);
    let (logind, session, _delay) = match or_log(watch_logind().await) {
        Some((bus, signals)) => {
            (Some(signals), own_session(&bus).await, or_log(delay_sleep(&bus).await))
        }
        None => (None, None, None),
    };
    let mut signals = stream::iter(savers).flatten().or(stream::pending());
    let mut logind = stream::iter(logind).flatten().or(stream::pending());
    while let Some(signal) = future::or(logind.next(), signals.next()).await {
        if let Some(event) = signal.ok().and_then(|signal| classify(&signal, session.as_ref())) {
            then(event);
        }
    }
}

/// Each desktop has its own interface name, such as `org.gnome.ScreenSaver`.
async fn watch_screen_savers() -> zbus::Result<MessageStream> {
    let rule = MatchRule::builder().msg_type(message::Type::Signal).member("ActiveChanged");
    MessageStream::for_match_rule(rule.build()?, &Connection::session().await?, None).await
}

async fn watch_logind() -> zbus::Result<(Connection, MessageStream)> {
    let bus = Connection::system().await?;
    let rule = MatchRule::builder().msg_type(message::Type::Signal).sender(LOGIND);
    let rule = rule.path_namespace(MANAGER_PATH).build()?;
    let signals = MessageStream::for_match_rule(rule, &bus, None).await?;
    Ok((bus, signals))
}

/// "auto" also finds the session of an app that the user's service manager has started.
async fn own_session(bus: &Connection) -> Option<OwnedObjectPath> {
    for id in ["auto".to_owned()].into_iter().chain(env::var("XDG_SESSION_ID")) {
        let reply = bus.call_method(Some(LOGIND), MANAGER_PATH, Some(MANAGER), "GetSession", &id);
        if let Some(reply) = or_log(reply.await) {
            return reply.body().deserialize().ok();
        }
    }
    None
}

async fn delay_sleep(bus: &Connection) -> zbus::Result<OwnedFd> {
    let what = ("sleep", APP_NAME, "Locking before sleep", "delay");
    let reply = bus.call_method(Some(LOGIND), MANAGER_PATH, Some(MANAGER), "Inhibit", &what);
    reply.await?.body().deserialize()
}

fn classify(signal: &Message, session: Option<&OwnedObjectPath>) -> Option<SessionEvent> {
    type Changes = (String, HashMap<String, OwnedVariant>, Vec<String>);
    let (header, body) = (signal.header(), signal.body());
    let is_true = || body.deserialize::<bool>().unwrap_or(false);
    let path = header.path()?.as_str();
    let is_own = session.is_some_and(|session| session.as_str() == path);
    let is_locked = match header.member()?.as_str() {
        "PrepareForSleep" => return is_true().then_some(SessionEvent::Sleep),
        "ActiveChanged" => header.interface()?.ends_with(".ScreenSaver") && is_true(),
        "Lock" => is_own,
        "PropertiesChanged" if is_own => {
            let (_, changed, _): Changes = body.deserialize().ok()?;
            changed.get("LockedHint")?.downcast_ref::<bool>().unwrap_or(false)
        }
        _ => false,
    };
    is_locked.then_some(SessionEvent::ScreenLock)
}

fn or_log<T>(result: zbus::Result<T>) -> Option<T> {
    result.inspect_err(|error| tracing::debug!(%error, "cannot follow the session")).ok()
}
