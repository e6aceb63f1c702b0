//! The User Notifications framework, which serves only a signed app bundle. Each notification's
//! identifier is its chat, so that it can be replaced and withdrawn.

use std::collections::BTreeMap;
use std::sync::Arc;

use mac_usernotifications::{
    Error, InterruptionLevel, Notification, block_on, blocking, check_bundle,
    get_delivered_notification_ids,
};
use tokio::runtime::{Builder, Runtime};
use tokio::task::JoinHandle;

use super::Click;
use super::worker::{Alert, OnClick};

pub(super) struct Center {
    runtime: Runtime,
    /// The tasks that wait for a click on each chat's notification.
    clicks: BTreeMap<String, JoinHandle<()>>,
    on_click: OnClick,
}

impl Center {
    pub(super) fn open(on_click: OnClick) -> Result<Self, Box<dyn std::error::Error>> {
        check_bundle()?;
        // A refusal can be changed later in the system settings.
        blocking::request_auth()?;
        let runtime = Builder::new_multi_thread().worker_threads(1).build()?;
        Ok(Self { runtime, clicks: BTreeMap::new(), on_click })
    }

    pub(super) fn show(
        &mut self,
        chat: &str,
        title: &str,
        text: &str,
        alert: Alert,
    ) -> Result<(), Error> {
        self.stop_waiting(chat);
        let note = Notification::new().id(chat).title(title).message(text);
        let note = match alert {
            Alert::Sound => note.default_sound(),
            Alert::Silent => note.interruption_level(InterruptionLevel::Passive),
        };
        let (handle, on_click) = (note.send_blocking()?, Arc::clone(&self.on_click));
        let click = Click { chat: chat.to_owned(), action: None, activation_token: None };
        let task = self.runtime.spawn(async move {
            if handle.response().await.is_ok_and(|response| response.is_default_action()) {
                on_click(click);
            }
        });
        self.clicks.insert(chat.to_owned(), task);
        Ok(())
    }

    pub(super) fn is_shown(&self, chat: &str) -> bool {
        self.clicks.contains_key(chat)
            && block_on(get_delivered_notification_ids()).iter().any(|id| id == chat)
    }

    pub(super) fn withdraw(&mut self, chat: &str) {
        self.stop_waiting(chat);
        blocking::close_delivered(chat);
    }

    /// Waits for the task to end, because dropping its handle unregisters the identifier.
    fn stop_waiting(&mut self, chat: &str) {
        if let Some(task) = self.clicks.remove(chat) {
            task.abort();
            let _cancelled = self.runtime.block_on(task);
        }
    }
}
