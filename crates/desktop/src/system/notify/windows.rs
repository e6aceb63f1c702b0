//! Toast notifications. Each is tagged with its chat, so that it can be replaced and withdrawn.

use std::collections::BTreeMap;
use std::sync::Arc;

use windows::Data::Xml::Dom::XmlDocument;
use windows::Foundation::TypedEventHandler;
use windows::UI::Notifications::{ToastNotification, ToastNotificationManager, ToastNotifier};
use windows::core::{HSTRING, Result, h};

use super::Click;
use super::worker::{Alert, OnClick};
use crate::system::{APP_ID, APP_NAME};

/// The texts are set through the DOM, so they are never parsed as XML.
const TEMPLATE: &HSTRING =
    h!("<toast><visual><binding template='ToastGeneric'><text/><text/></binding></visual></toast>");
/// An app without a package can withdraw only toasts that are in a group.
const GROUP: &HSTRING = h!("chats");

pub(super) struct Center {
    notifier: ToastNotifier,
    /// A toast reports clicks only while it is referenced.
    toasts: BTreeMap<String, ToastNotification>,
    on_click: OnClick,
}

impl Center {
    pub(super) fn open(on_click: OnClick) -> Result<Self> {
        // Windows drops the toasts of an application id that is not registered.
        let key = format!(r"Software\Classes\AppUserModelId\{APP_ID}");
        windows_registry::CURRENT_USER.create(key)?.set_string("DisplayName", APP_NAME)?;
        let notifier = ToastNotificationManager::CreateToastNotifierWithId(&APP_ID.into())?;
        Ok(Self { notifier, toasts: BTreeMap::new(), on_click })
    }

    pub(super) fn show(&mut self, chat: &str, title: &str, text: &str, alert: Alert) -> Result<()> {
        let content = XmlDocument::new()?;
        content.LoadXml(TEMPLATE)?;
        for (element, text) in
            content.GetElementsByTagName(h!("text"))?.into_iter().zip([title, text])
        {
            element.SetInnerText(&text.into())?;
        }
        let toast = ToastNotification::CreateToastNotification(&content)?;
        toast.SetTag(&chat.into())?;
        toast.SetGroup(GROUP)?;
        toast.SetSuppressPopup(alert == Alert::Silent)?;
        let on_click = Arc::clone(&self.on_click);
        let click = Click { chat: chat.to_owned(), action: None, activation_token: None };
        toast.Activated(&TypedEventHandler::new(move |_, _| {
            on_click(click.clone());
            Ok(())
        }))?;
        self.notifier.Show(&toast)?;
        self.toasts.insert(chat.to_owned(), toast);
        Ok(())
    }

    pub(super) fn is_shown(&self, chat: &str) -> bool {
        let history = ToastNotificationManager::History();
        let toasts = history.and_then(|history| history.GetHistoryWithId(&APP_ID.into()));
        toasts.into_iter().flatten().any(|toast| toast.Tag().is_ok_and(|tag| tag == chat))
    }

    pub(super) fn withdraw(&mut self, chat: &str) {
        self.toasts.remove(chat);
        let removed = ToastNotificationManager::History().and_then(|history| {
            history.RemoveGroupedTagWithId(&chat.into(), GROUP, &APP_ID.into())
        });
        if let Err(error) = removed {
            tracing::debug!(%error, "could not withdraw a notification");
        }
    }
}
