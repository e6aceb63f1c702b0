//! Notifications through the freedesktop.org notification service.

use std::collections::{BTreeMap, HashMap};
use std::sync::mpsc::{self, Sender};
use std::time::{Duration, Instant};

use futures_lite::StreamExt as _;
use zbus::Variant;
use zbus::{Connection, MatchRule, Message, MessageStream, block_on, connection, message};

use super::{Click, INCOMING_CALL, Notification, line, truncate};
use crate::system::{APP_ID, APP_NAME, spawn_named};

const SERVICE: &str = "org.freedesktop.Notifications";
const PATH: &str = "/org/freedesktop/Notifications";

/// Timeout for calls to the service.
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// The sound for a new chat message in the freedesktop.org sound naming specification.
const SOUND: &str = "message-new-instant";
/// The shortest time between two sounds, because messages that were waiting arrive in a burst.
const SOUND_INTERVAL: Duration = Duration::from_secs(3);
/// The action key for a click on the notification's body.
const BODY: &str = "default";
/// Close reason for a notification that timed out. Many desktops keep these in a list, where they
/// can still be clicked.
const EXPIRED: u32 = 1;

/// Shows this app's notifications, and withdraws them when dropped.
pub struct Notifier {
    commands: Sender<NotifierCommand>,
    _thread: super::WorkerThread,
}

impl Notifier {
    /// Starts the worker. `on_click` is called on another thread.
    pub fn start(on_click: impl Fn(Click) + Send + 'static) -> Self {
        let (orders, received) = mpsc::channel();
        let worker = Worker::new(orders.clone(), on_click);
        Self { commands: orders, _thread: super::WorkerThread::spawn(move || worker.run(received)) }
    }

    /// Shows `note`, replacing the notification for `chat`.
    pub fn show(&self, chat: &str, note: Notification) {
        self.send(NotifierCommand::Show { chat: chat.to_owned(), note });
    }

    /// Silently replaces the notification for `chat`, unless the user has dismissed it.
    pub fn update(&self, chat: &str, note: Notification) {
        self.send(NotifierCommand::Update { chat: chat.to_owned(), note });
    }

    /// Withdraws the notification for `chat`.
    pub fn withdraw(&self, chat: &str) {
        self.send(NotifierCommand::Withdraw { chat: chat.to_owned() });
    }

    fn send(&self, order: NotifierCommand) {
        // If the worker has exited, nothing can be shown anyway.
        let _ended = self.commands.send(order);
    }
}

impl Drop for Notifier {
    fn drop(&mut self) {
        self.send(NotifierCommand::End);
    }
}

/// Shows an error that stays after the process has exited. Blocks until the service answers.
pub fn show_error(text: &str) {
    let show = async {
        let service = connection::Builder::session().method_timeout(CALL_TIMEOUT).build().await?;
        let hints = HashMap::from([("desktop-entry", Variant::from(APP_ID))]);
        let actions: &[&str] = &[];
        let whole = (APP_NAME, 0_u32, APP_ID, APP_NAME, text, actions, hints, -1_i32);
        call(&service, "Notify", &whole).await
    };
    if let Err(error) = block_on(show) {
        tracing::info!(%error, "notifications are not available");
    }
}

/// Asks if the desktop has a notification service. `then` is called on another thread.
pub fn probe(then: impl FnOnce(bool) + Send + 'static) {
    let ask = async {
        let service = connection::Builder::session().method_timeout(CALL_TIMEOUT).build().await?;
        call(&service, "GetCapabilities", &()).await
    };
    spawn_named("probe notifications", move || then(block_on(ask).is_ok()));
}

enum NotifierCommand {
    Show { chat: String, note: Notification },
    Update { chat: String, note: Notification },
    Withdraw { chat: String },
    Token { id: u32, token: String },
    Clicked { id: u32, action: String },
    Closed { id: u32 },
    Disconnected,
    End,
}

#[derive(Clone, Copy)]
enum Alert {
    Sound,
    Silent,
}

struct Worker<F> {
    orders: Sender<NotifierCommand>,
    service: Option<Connection>,
    /// The service's id for each chat's notification.
    shown: BTreeMap<String, u32>,
    /// The unique bus name of the process that has issued those ids.
    issuer: Option<String>,
    /// The activation token that the service sends just before it reports a click.
    token: Option<(u32, String)>,
    /// True if the missing service has already been logged.
    error_logged: bool,
    last_sound: Option<Instant>,
    on_click: F,
}

impl<F: Fn(Click)> Worker<F> {
    const fn new(orders: Sender<NotifierCommand>, on_click: F) -> Self {
        Self {
            orders,
            service: None,
            shown: BTreeMap::new(),
            issuer: None,
            token: None,
            error_logged: false,
            last_sound: None,
            on_click,
        }
    }

    fn next_alert(&mut self) -> Alert {
        if self.last_sound.is_some_and(|at| at.elapsed() < SOUND_INTERVAL) {
            return Alert::Silent;
        }
        self.last_sound = Some(Instant::now());
        Alert::Sound
    }

    fn run(mut self, orders: impl IntoIterator<Item = NotifierCommand>) {
        for order in orders {
            self.forget_ids_of_earlier_service();
            match order {
                NotifierCommand::Show { chat, note } => {
                    let alert =
                        if chat == INCOMING_CALL { Alert::Silent } else { self.next_alert() };
                    match block_on(self.show(&chat, &note, alert)) {
                        Ok(id) => {
                            // Otherwise the older text could not be withdrawn when it is deleted.
                            if let Some(old) = self.shown.insert(chat, id).filter(|old| *old != id)
                            {
                                self.close(old);
                            }
                            self.error_logged = false;
                        }
                        Err(error) if !self.error_logged => {
                            tracing::info!(%error, "notifications are not available");
                            self.error_logged = true;
                        }
                        Err(_) => {}
                    }
                }
                NotifierCommand::Update { chat, note } => self.update(chat, &note),
                NotifierCommand::Withdraw { chat } => {
                    if let Some(id) = self.shown.remove(&chat) {
                        self.close(id);
                    }
                }
                NotifierCommand::Token { id, token } => self.token = Some((id, token)),
                NotifierCommand::Clicked { id, action } => {
                    let token = self.token.take().filter(|(token_id, _)| *token_id == id);
                    let activation_token = token.map(|(_, token)| token);
                    if let Some(chat) = self.chat(id) {
                        let action = (action != BODY).then_some(action);
                        (self.on_click)(Click { chat, action, activation_token });
                    }
                }
                NotifierCommand::Closed { id } => {
                    if let Some(chat) = self.chat(id) {
                        self.shown.remove(&chat);
                    }
                }
                NotifierCommand::Disconnected => self.service = None,
                NotifierCommand::End => break,
            }
        }
        std::mem::take(&mut self.shown).into_values().for_each(|id| self.close(id));
        if let Some(service) = self.service {
            // This also ends the signal listener task.
            let _gone = block_on(service.close());
        }
    }

    /// A restarted service gives the same ids to other programs' notifications.
    fn forget_ids_of_earlier_service(&mut self) {
        const BUS: &str = "org.freedesktop.DBus";
        let Some(service) = self.service.as_ref().filter(|_| !self.shown.is_empty()) else {
            return;
        };
        let path = "/org/freedesktop/DBus";
        let ask = service.call_method(Some(BUS), path, Some(BUS), "GetNameOwner", &(SERVICE,));
        let owner = block_on(ask).and_then(|reply| reply.body().deserialize::<String>());
        if owner.ok() != self.issuer {
            self.shown.clear();
        }
    }

    fn chat(&self, id: u32) -> Option<String> {
        self.shown.iter().find(|(_, shown)| **shown == id).map(|(chat, _)| chat.clone())
    }

    fn update(&mut self, chat: String, note: &Notification) {
        let Some(&old) = self.shown.get(&chat) else { return };
        let new = block_on(self.show(&chat, note, Alert::Silent)).ok();
        // A service may keep an expired notification in its list, and answer with a new one.
        if new != Some(old) {
            self.close(old);
        }
        self.shown.extend(new.map(|id| (chat, id)));
    }

    async fn show(&mut self, chat: &str, note: &Notification, alert: Alert) -> zbus::Result<u32> {
        let service = match &self.service {
            Some(service) => service,
            None => self.service.insert(connect(self.orders.clone()).await?),
        };
        let able: Vec<String> =
            call(service, "GetCapabilities", &()).await?.body().deserialize()?;
        let able = |word: &str| able.iter().any(|able| able == word);
        let mut actions = Vec::new();
        if able("actions") {
            actions.extend([BODY, ""]);
            actions.extend(note.actions.iter().flat_map(|(name, words)| [&**name, &**words]));
        }
        // A call stays until it is withdrawn. Otherwise the desktop chooses the timeout.
        let (category, stands) =
            if chat == INCOMING_CALL { ("call.incoming", 0_i32) } else { ("im.received", -1) };
        let hints = HashMap::from([
            ("desktop-entry", Variant::from(APP_ID)),
            ("category", Variant::from(category)),
            match alert {
                Alert::Sound => ("sound-name", Variant::from(SOUND)),
                Alert::Silent => ("suppress-sound", Variant::from(true)),
            },
        ]);
        let replaces = self.shown.get(chat).copied().unwrap_or(0);
        let title = line(&note.title);
        let text = body(&note.text, able);
        let whole = (APP_NAME, replaces, APP_ID, title, text, actions, hints, stands);
        let reply = call(service, "Notify", &whole).await?;
        self.issuer = reply.header().sender().map(ToString::to_string);
        reply.body().deserialize()
    }

    fn close(&self, id: u32) {
        let Some(service) = &self.service else { return };
        if let Err(error) = block_on(call(service, "CloseNotification", &(id,))) {
            // Some services return an error if it is already closed.
            tracing::debug!(%error, "could not withdraw a notification");
        }
    }
}

async fn call<B>(service: &Connection, method: &str, body: &B) -> zbus::Result<Message>
where
    B: serde::Serialize + zbus::DynamicType,
{
    service.call_method(Some(SERVICE), PATH, Some(SERVICE), method, body).await
}

/// Connects to the service and forwards its signals from then on.
async fn connect(orders: Sender<NotifierCommand>) -> zbus::Result<Connection> {
    let service = connection::Builder::session().method_timeout(CALL_TIMEOUT).build().await?;
    let rule = MatchRule::builder()
        .msg_type(message::Type::Signal)
        .sender(SERVICE)
        .interface(SERVICE)
        .path(PATH)
        .build()?;
    let mut signals = MessageStream::for_match_rule(rule, &service, None).await?;
    let listen = async move {
        while let Some(Ok(signal)) = signals.next().await {
            if let Some(order) = parse_signal(&signal)
                && orders.send(order).is_err()
            {
                return;
            }
        }
        let _ended = orders.send(NotifierCommand::Disconnected);
    };
    std::thread::Builder::new().name("notification signals".into()).spawn(|| block_on(listen))?;
    Ok(service)
}

fn parse_signal(signal: &Message) -> Option<NotifierCommand> {
    let header = signal.header();
    match header.member()?.as_str() {
        "ActivationToken" => {
            let (id, token) = signal.body().deserialize().ok()?;
            Some(NotifierCommand::Token { id, token })
        }
        "ActionInvoked" => {
            let (id, action) = signal.body().deserialize().ok()?;
            Some(NotifierCommand::Clicked { id, action })
        }
        "NotificationClosed" => {
            let (id, why): (u32, u32) = signal.body().deserialize().ok()?;
            (why != EXPIRED).then_some(NotifierCommand::Closed { id })
        }
        _ => None,
    }
}

/// Truncates a text and escapes it so that the service shows it literally.
fn body(text: &str, has_capability: impl Fn(&str) -> bool) -> String {
    let text = truncate(text);
    if has_capability("body-markup") {
        text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
    } else if has_capability("body-hyperlinks") || has_capability("body-images") {
        // dunst advertises this both when it parses tags and when it shows entities literally.
        text.replace('<', "‹").replace('>', "›")
    } else {
        text
    }
}

#[cfg(test)]
mod tests;
