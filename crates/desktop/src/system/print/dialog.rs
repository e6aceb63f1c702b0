//! The print dialog of the XDG desktop portal.

use std::collections::HashMap;
use std::fs::File;

use zbus::{Connection, block_on};
use zbus::{Fd, OwnedVariant, Variant};

use super::PrintOutcome;
use crate::system::portal;

const PRINT: &str = "org.freedesktop.portal.Print";

/// Returns `None` if the portal cannot print.
pub(super) fn print(title: &str, page: File) -> Option<PrintOutcome> {
    match block_on(print_via_portal(title, page)) {
        Ok(portal::PortalResponse::Accepted(_)) => Some(PrintOutcome::Sent),
        Ok(portal::PortalResponse::Cancelled) => Some(PrintOutcome::Cancelled),
        Err(error) => {
            tracing::debug!(%error, "printing through the portal failed");
            None
        }
    }
}

async fn print_via_portal(title: &str, page: File) -> zbus::Result<portal::PortalResponse> {
    let bus = Connection::session().await?;
    // No parent window is given.
    let window = "";
    let nothing = HashMap::<&str, Variant<'_>>::new;
    let settings = portal::request(&bus, PRINT, "PreparePrint", |options| {
        (window, title, nothing(), nothing(), options)
    });
    let portal::PortalResponse::Accepted(settings) = settings.await? else {
        return Ok(portal::PortalResponse::Cancelled);
    };
    let token = settings.get("token").map(OwnedVariant::try_clone).transpose()?;
    portal::request(&bus, PRINT, "Print", |mut options| {
        options.extend(token.map(|token| ("token", Variant::from(token))));
        (window, title, Fd::from(std::os::fd::OwnedFd::from(page)), options)
    })
    .await
}
