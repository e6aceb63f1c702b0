//! The options for the redirect from http to https, and its port.

use std::io;
use std::net::SocketAddr;

use clap::Args;
use clap::builder::BoolishValueParser;
use hyper::Uri;

use super::acme::HTTPS_PORT;
use super::print_line;
use crate::server::{bind, bind_everywhere, redirect};

const HTTP_PORT: u16 = 80;

#[derive(Debug, Args)]
#[command(next_help_heading = "Redirect to https")]
pub(super) struct RedirectOptions {
    /// Redirect plain http at this address to https [default: port 80, with --domain on port 443]
    #[arg(long, value_name = "IP:PORT")]
    #[arg(env = "TORTALK_RELAY_REDIRECT_LISTEN", hide_env_values = true)]
    pub(super) redirect_listen: Option<SocketAddr>,
    /// Do not redirect, and leave port 80 to other programs
    #[arg(long, value_parser = BoolishValueParser::new())]
    #[arg(env = "TORTALK_RELAY_NO_REDIRECT", hide_env_values = true)]
    no_redirect: bool,
}

impl RedirectOptions {
    /// Starts to redirect to `origins`, for a relay that listens at `main`. A port that cannot be
    /// had is only logged.
    ///
    /// # Errors
    ///
    /// If stdout cannot be written.
    pub(super) async fn start(
        &self,
        has_domain: bool,
        main: SocketAddr,
        origins: Vec<Uri>,
    ) -> io::Result<()> {
        let bound = match self.redirect_listen {
            _ if self.no_redirect => return Ok(()),
            Some(_) if origins.is_empty() => {
                tracing::warn!("--redirect-listen has no effect without an https address");
                return Ok(());
            }
            Some(address) => bind(address).await,
            // Certificate files may come from a tool that needs port 80 for each renewal.
            None if !has_domain || main.port() != HTTPS_PORT => return Ok(()),
            None if main.is_ipv6() && main.ip().is_unspecified() => bind_everywhere(HTTP_PORT),
            None => bind((main.ip(), HTTP_PORT).into()).await,
        };
        match bound {
            Ok(listener) => {
                print_line(&format!("redirect {}", listener.local_addr()?))?;
                tokio::spawn(redirect::serve(listener, origins));
            }
            Err(error) => {
                let port = self.redirect_listen.map_or(HTTP_PORT, |address| address.port());
                tracing::warn!(
                    "port {port} does not redirect to https: {error}; see --no-redirect"
                );
            }
        }
        Ok(())
    }
}
