//! Obtains the certificate for `--domain`, and renews it.
//!
//! - `schedule`: when to order, and for which names
//! - `order`, `renewal_info`: the two conversations with a CA
//! - `client`, `problem`: their transport and their errors
//! - `folder`, `state`: what survives a restart

use std::sync::Arc;
use std::time::Duration;

use instant_acme::CertificateIdentifier;
use tokio::time::{Instant, sleep};

use super::Run;
use super::certificate::Hangup;
use super::link::Link;
use super::validity::{Validity, format_time};
use crate::env::Clock;
use crate::metrics::{Metrics, set};
use crate::server::{Tls, TlsFiles};
use folder::AcmeFolder;
use order::{Issuer, OrderError, Session};
use schedule::{Issued, Schedule};
use state::State;

mod client;
mod folder;
mod options;
mod order;
mod problem;
mod renewal_info;
mod schedule;
mod state;

pub(super) use options::{AcmeOptions, HTTPS_PORT};

/// Interval between looks at the wall clock, which can jump.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// Interval between attempts to write to the folder.
const STORE_INTERVAL: Duration = Duration::from_secs(60);

/// The certificate in use, with the CA that renews it.
pub(super) struct Acme {
    pub(super) tls: Tls,
    pub(super) url: String,
    /// The name in `url`.
    first_name: String,
    issuer: Issuer,
    folder: AcmeFolder,
    schedule: Schedule,
    identifier: Option<CertificateIdentifier<'static>>,
    /// Consecutive temporary failures to ask for advice.
    advice_failures: u32,
    /// A certificate that is only in memory.
    unstored: Option<TlsFiles>,
    stored: State,
    /// The time of the next attempt to write, after one has failed.
    store_at: Option<Instant>,
}

impl Acme {
    /// Loads the stored certificate, without writing or connecting. `None` without `--domain`.
    pub(super) fn load(run: &Run, options: &AcmeOptions) -> Result<Option<Self>, String> {
        let Some(url) = options.link(&run.authority) else { return Ok(None) };
        let folder = AcmeFolder::new(&run.folder.data, &options.directory());
        let stored = folder.read_state()?;
        let mut acme = Self {
            tls: Tls::for_acme().map_err(|error| error.to_string())?,
            url,
            first_name: options.domain[0].clone(),
            issuer: Issuer::new(options)?,
            folder,
            schedule: Schedule::new(&options.domain, stored.clone()),
            identifier: None,
            advice_failures: 0,
            unstored: None,
            stored,
            store_at: None,
        };
        if let Some(Err(error)) = acme.folder.read_certificate()?.map(|files| acme.install(&files))
        {
            tracing::warn!("the stored certificate is damaged and will be replaced: {error}");
        }
        tracing::info!("with --domain, you accept the terms of the CA: see {}", options.terms());
        Ok(Some(acme))
    }

    /// Updates the readiness and the metrics, and returns true if clients can use the link.
    pub(super) fn report(&self, clock: &Clock, metrics: &Metrics) -> bool {
        let issued = self.schedule.issued.as_ref();
        set(&metrics.certificate_expiry_s, issued.map_or(0, |issued| issued.until));
        let is_failing = self.schedule.is_failing() || self.store_at.is_some();
        set(&metrics.certificate_failing, is_failing.into());
        let valid = issued.filter(|issued| seconds(clock) <= issued.until);
        metrics.health.set_lacks_certificate(valid.is_none_or(|valid| valid.names.is_empty()));
        valid.is_some_and(|valid| valid.names.contains(&self.first_name))
    }

    /// Orders a certificate whenever one is due, and prints the link once it works. SIGHUP ends
    /// every wait that the CA has not asked for. Never returns.
    pub(super) async fn keep_renewed(
        mut self,
        link: Link,
        mut hangup: Hangup,
        clock: Clock,
        metrics: Arc<Metrics>,
    ) {
        let (mut link, mut is_asked) = (Some(link), false);
        self.log_retry_after(&clock);
        loop {
            self.store();
            if self.report(&clock, &metrics) {
                link.take().iter().for_each(Link::print);
            }
            self.ask_for_advice(&clock).await;
            let due = self.schedule.due(clock.now());
            if std::mem::take(&mut is_asked) && due.is_none() && !self.log_retry_after(&clock) {
                tracing::info!("SIGHUP: the certificate is not due for renewal");
            }
            if let Some(names) = due {
                self.renew(names, &clock).await;
                continue;
            }
            tokio::select! {
                () = sleep(POLL_INTERVAL) => {}
                () = hangup.recv() => {
                    self.schedule.end_waits();
                    is_asked = true;
                }
            }
        }
    }

    /// Returns true if the CA has asked for a wait that is not over.
    fn log_retry_after(&self, clock: &Clock) -> bool {
        let time = self.schedule.retry_at(seconds(clock)).map(format_time);
        time.inspect(|time| tracing::warn!("the CA has asked to wait until {time}")).is_some()
    }

    async fn ask_for_advice(&mut self, clock: &Clock) {
        let now = seconds(clock);
        if let Some(advice) = self.schedule.outdated_advice(now) {
            let client = self.issuer.client(clock);
            advice.update(&client, &self.issuer.directory, &mut self.advice_failures, now).await;
            self.schedule.weigh_advice(now);
            self.store();
        }
    }

    /// Obtains a certificate for these names, or for those of them that the CA accepts.
    async fn renew(&mut self, mut names: Vec<String>, clock: &Clock) {
        let session = match self.issuer.log_in(&self.folder, clock).await {
            Ok(session) => session,
            Err(error) => return self.back_off(&names, &error, clock),
        };
        while let Err(error) = self.order(&session, &names, clock).await {
            let Some(others) = self.schedule.without(&names, &error.refused, clock.now()) else {
                return self.back_off(&names, &error, clock);
            };
            let refused = error.refused.join(", ");
            tracing::error!("leaving {refused} out of the certificate for now: {error}");
            names = others;
        }
    }

    async fn order(
        &mut self,
        session: &Session,
        names: &[String],
        clock: &Clock,
    ) -> Result<(), OrderError> {
        let resumed = match self.schedule.resumable(names, seconds(clock)) {
            Some(placed) => session.resume(placed).await?.map(|order| (order, placed.clone())),
            None => None,
        };
        let (order, placed) = if let Some(resumed) = resumed {
            tracing::info!("resuming the unfinished order");
            resumed
        } else {
            tracing::info!("ordering a certificate");
            session.place(names, self.identifier.clone(), seconds(clock)).await?
        };
        // Stored before the CA can issue anything, because its certificate needs this key.
        self.schedule.state.order = Some(placed.clone());
        self.store();
        let files = session.complete(order, &placed, &self.tls).await?;
        self.schedule.state.order = None;
        let unusable = |error| format!("the CA's answer is unusable: {error}");
        let (from, until) = self.install(&files).map_err(unusable)?;
        self.schedule.succeeded(clock.now());
        (self.unstored, self.store_at) = (Some(files), None);
        self.store();
        let [end, renewal] = [until, self.schedule.renewal_period().0].map(format_time);
        tracing::info!("obtained a certificate until {end}, to renew at {renewal}");
        if !(from..=until).contains(&seconds(clock)) {
            tracing::warn!(
                "by this host's clock the new certificate is not valid: check the clock"
            );
        }
        Ok(())
    }

    fn back_off(&mut self, names: &[String], error: &OrderError, clock: &Clock) {
        let wait = self.schedule.failed(names, error, clock.now()).as_secs();
        self.store();
        let sooner = match error.retry_after {
            Some(asked) if asked.as_secs() >= wait => ", as the CA has asked",
            Some(_) => "",
            None => ", or after a restart",
        };
        let subject = match error.refused.is_empty() {
            true => String::new(),
            false => format!("for {}, ", error.refused.join(", ")),
        };
        tracing::error!(
            "cannot obtain a certificate: {subject}{error}. Next attempt in {wait} s{sooner}"
        );
    }

    /// Serves a certificate, and returns the period for which it is valid.
    fn install(&mut self, files: &TlsFiles) -> Result<(u64, u64), String> {
        let all = self.schedule.state.names.iter();
        let (all, parsed): (Vec<_>, Vec<_>) =
            all.filter_map(|name| Some((name, name.clone().try_into().ok()?))).unzip();
        let Validity { from, until, covers, .. } = Validity::of(files, &parsed)?;
        self.tls.replace(files).map_err(|error| error.to_string())?;
        let names = all.into_iter().zip(covers).filter(|(_, is_covered)| *is_covered);
        let names = names.map(|(name, _)| name.clone()).collect();
        self.identifier = renewal_info::identify(&files.certificate);
        let identifier = self.identifier.as_ref().map(ToString::to_string);
        self.schedule.install(Issued { from, until, names }, identifier);
        // A crash can come between storing a certificate and forgetting its order.
        self.schedule.state.order.take_if(|order| files.key.contains(order.key.as_str()));
        Ok((from, until))
    }

    /// Writes what has changed. The certificate goes first, so that its order is kept until then.
    fn store(&mut self) {
        if self.store_at.is_some_and(|due| Instant::now() < due) {
            return;
        }
        let mut write = || {
            if let Some(files) = &self.unstored {
                self.folder.write_certificate(files)?;
                self.unstored = None;
            }
            if self.stored != self.schedule.state {
                self.folder.write_state(&self.schedule.state)?;
                self.stored = self.schedule.state.clone();
            }
            Ok::<_, String>(())
        };
        self.store_at = write().err().map(|error| {
            tracing::error!(
                "cannot store the certificate or its order, so a restart would lose it: {error}"
            );
            Instant::now() + STORE_INTERVAL
        });
    }
}

fn seconds(clock: &Clock) -> u64 {
    clock.now().wall.0 / 1_000
}
