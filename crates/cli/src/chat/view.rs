//! Follows the chat's view, and prints each notice when it appears.

use std::time::Duration;

use tortalk_node::control::protocol::{Request, Response};

use super::Chat;
use super::connection::RequestFailure;
use crate::clock::now;
use crate::notices;

/// A burst of messages shares one chat list, which can be long.
const LIST_AGE_MAX: Duration = Duration::from_secs(1);

impl Chat<'_, '_> {
    pub(super) async fn refresh_view(&mut self) -> Result<(), RequestFailure> {
        self.view.valid_until = None;
        if self.sink.is_json() {
            return Ok(());
        }
        let view = self.link.view(&self.contact.identity).await?;
        for notice in view.notices.iter().filter(|notice| !self.view.notices.contains(notice)) {
            let hint =
                if notice.id.is_some() { " On a terminal, /dismiss hides this." } else { "" };
            self.sink.styled_notice(notices::style(notice), &(notices::line(notice) + hint))?;
        }
        self.view = view;
        if self.view.identity != self.contact.identity {
            self.on_contact_moved(self.view.identity.clone()).await?;
        }
        Ok(())
    }

    pub(super) async fn is_muted(&mut self, identity: &str) -> bool {
        if self.chats.as_ref().is_none_or(|(at, _)| at.elapsed() >= LIST_AGE_MAX)
            && let Ok(Response::ChatList { chats }) = self.link.request(Request::ChatList).await
        {
            self.chats = Some((tokio::time::Instant::now(), chats));
        }
        self.chats
            .iter()
            .flat_map(|(_, chats)| chats)
            .any(|chat| chat.identity == identity && chat.muted)
    }

    /// Dismisses the stored notices that the chat has shown.
    pub(super) async fn dismiss_notices(&mut self) -> Result<(), RequestFailure> {
        let ids: Vec<_> = self.view.notices.iter().filter_map(|notice| notice.id).collect();
        for &notice in &ids {
            match self
                .link
                .request(Request::DismissNotice { who: self.view.identity.clone(), notice })
                .await
            {
                Err(RequestFailure::Failed(failure)) => {
                    return Ok(self.sink.notice(&failure.line)?);
                }
                outcome => drop(outcome?),
            }
        }
        Ok(self.sink.notice(if ids.is_empty() { "Nothing to dismiss" } else { "Dismissed" })?)
    }

    pub(super) async fn warn_about_stranger(
        &mut self,
        identity: &str,
    ) -> Result<(), RequestFailure> {
        for notice in self.link.view(identity).await?.notices {
            self.sink.styled_notice(notices::style(&notice), &notices::line(&notice))?;
        }
        Ok(())
    }
}

/// Completes when a view's time has ended.
pub(super) async fn expiry(valid_until: Option<u64>) {
    match valid_until {
        Some(until) => tokio::time::sleep(Duration::from_millis(until.saturating_sub(now()))).await,
        None => std::future::pending().await,
    }
}
