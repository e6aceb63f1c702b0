//! Follows the chat's view, and prints each notice when it appears.

use std::time::Duration;

use tortalk_node::control::protocol::Request;

use super::Chat;
use super::connection::RequestFailure;
use crate::clock::now;
use crate::notices;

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
