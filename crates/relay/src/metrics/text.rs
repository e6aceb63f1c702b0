//! The Prometheus text format.

use std::fmt::{Display, Write as _};
use std::sync::PoisonError;
use std::sync::atomic::{AtomicU64, Ordering};

use super::{COMMIT_BUCKETS_US, Metrics};
use crate::health::Readiness;
use crate::rules::limit::Limit;

struct Page(String);

impl Page {
    /// Starts a metric. Its type follows from its name.
    fn describe(&mut self, name: &str, help: &str) {
        let kind = match name {
            "commit_seconds" => "histogram",
            _ if name.ends_with("_total") => "counter",
            _ => "gauge",
        };
        let name = format!("tortalk_relay_{name}");
        writeln!(self.0, "# HELP {name} {help}\n# TYPE {name} {kind}").expect("a String grows");
    }

    fn sample(&mut self, name: impl Display, value: impl Display) {
        writeln!(self.0, "tortalk_relay_{name} {value}").expect("a String grows");
    }

    fn labelled<'v>(
        &mut self,
        (name, label, help): (&str, &str, &str),
        samples: impl IntoIterator<Item = (&'v str, u64)>,
    ) {
        self.describe(name, help);
        for (value, count) in samples {
            self.sample(format_args!("{name}{{{label}=\"{value}\"}}"), count);
        }
    }
}

impl Metrics {
    /// Renders the metrics in the Prometheus text format.
    pub fn render(&self) -> String {
        let mut page = Page(String::new());
        for (name, counter, help) in self.plain() {
            page.describe(name, help);
            page.sample(name, load(counter));
        }
        for (name, time, help) in [
            (
                "oldest_envelope_expiry_timestamp_seconds",
                &self.oldest_expiry_s,
                "Expiry of the envelope that has waited longest.",
            ),
            (
                "certificate_expiry_timestamp_seconds",
                &self.certificate_expiry_s,
                "Expiry of the TLS certificate.",
            ),
        ] {
            if load(time) > 0 {
                page.describe(name, help);
                page.sample(name, load(time));
            }
        }
        self.render_levels(&mut page);
        self.render_labelled(&mut page);
        self.render_commits(&mut page);
        page.0
    }

    fn plain(&self) -> impl IntoIterator<Item = (&str, &AtomicU64, &str)> {
        [
            ("connections", &self.connections, "Open connections."),
            ("connections_max", &self.connections_max, "Limit on open connections."),
            ("connections_refused_total", &self.connections_refused, "Refused connections."),
            ("commits_total", &self.commits, "Successful transactions."),
            ("commits_failed_total", &self.commits_failed, "Failed transactions."),
            ("envelopes_stored_total", &self.stored, "Newly stored envelopes."),
            ("envelopes_duplicate_total", &self.duplicates, "Envelopes that were already known."),
            ("envelopes_pulled_total", &self.pulled, "Envelopes sent to their owners."),
            ("pulls_total", &self.pulls, "Opened Pull streams."),
            ("proofs_refused_total", &self.proofs_refused, "Invalid proofs of ownership."),
            ("calls_limited_total", &self.calls_limited, "Calls refused by a rate limit."),
            ("envelopes_waiting", &self.waiting, "Envelopes that wait for their owners."),
            ("held_bytes", &self.held_bytes, "Their size, as counted against the quota."),
            ("held_bytes_max", &self.held_bytes_max, "Quota for all mailboxes."),
            ("store_bytes", &self.store_bytes, "Size of the store, with ids and cards."),
            ("store_bytes_max", &self.store_bytes_max, "Limit on that size."),
            ("mailboxes", &self.mailboxes, "Registered mailboxes."),
            ("mailboxes_max", &self.mailboxes_max, "Limit on registered mailboxes."),
            ("certificate_failing", &self.certificate_failing, "1 while a renewal fails."),
            ("blobs", &self.blobs, "Stored attachments."),
            ("blob_bytes", &self.blob_bytes, "The size of their held pieces."),
            ("blob_bytes_max", &self.blob_bytes_max, "Quota for all attachments."),
            ("blob_uploads", &self.blob_uploads, "Running uploads."),
            ("blob_uploads_max", &self.blob_uploads_max, "Limit on running uploads."),
            ("blob_downloads", &self.blob_downloads, "Running downloads."),
            ("blob_downloads_max", &self.blob_downloads_max, "Limit on running downloads."),
            ("blobs_unreadable", &self.blobs_unreadable, "Attachments that cannot be read."),
            ("blobs_created_total", &self.blobs_created, "Created attachments."),
            ("blobs_dropped_total", &self.blobs_dropped, "Attachments deleted by a client."),
            ("blobs_expired_total", &self.blobs_expired, "Expired or abandoned attachments."),
            ("blob_bytes_uploaded_total", &self.blob_bytes_uploaded, "Attachment bytes written."),
            ("blob_bytes_downloaded_total", &self.blob_bytes_downloaded, "Attachment bytes read."),
            ("blob_errors_total", &self.blob_errors, "Errors of the attachment storage."),
            ("call_bridges", &self.call_bridges, "Open call bridges."),
            ("call_bridges_max", &self.call_bridges_max, "Limit on open call bridges."),
            ("call_bridges_paired", &self.call_bridges_paired, "Call bridges with both sides."),
            ("call_bridge_bytes_total", &self.call_bridge_bytes, "Bytes copied across them."),
            ("call_bridge_dropped_total", &self.call_bridge_dropped, "Packets that they dropped."),
            ("pushes_sent_total", &self.pushes_sent, "Pushes that a push service took."),
            ("pushes_gone_total", &self.pushes_gone, "Pushes to subscriptions that had ended."),
            ("pushes_failed_total", &self.pushes_failed, "Pushes that failed otherwise."),
        ]
    }

    fn render_levels(&self, page: &mut Page) {
        let room = load(&self.disk_room_bytes);
        if room < u64::MAX / 2 {
            page.describe("disk_room_bytes", "Free space on the store's disk, above the reserve.");
            page.sample("disk_room_bytes", room);
        }
        let levels = self.levels.0.lock().unwrap_or_else(PoisonError::into_inner);
        for (limit, max, used) in levels.iter() {
            let (name, option) = limit.names();
            page.describe(name, &format!("Present use of {option}."));
            page.sample(name, used());
            page.describe(&format!("{name}_max"), "Limit on that use.");
            page.sample(format_args!("{name}_max"), max);
        }
    }

    fn render_labelled(&self, page: &mut Page) {
        page.labelled(
            ("envelopes_refused_total", "reason", "Refused envelopes."),
            [
                ("malformed", load(&self.refused_malformed)),
                ("expiry", load(&self.refused_expiry)),
                ("busy", load(&self.refused_busy)),
                ("no_room", load(&self.refused_no_room)),
                ("full", load(&self.refused_full)),
            ],
        );
        page.labelled(
            ("blobs_refused_total", "reason", "Refused uploads."),
            [
                ("too_large", load(&self.blobs_refused_too_large)),
                ("full", load(&self.blobs_refused_full)),
                ("invalid", load(&self.blobs_refused_invalid)),
            ],
        );
        page.labelled(
            ("call_bridges_refused_total", "reason", "Refused streams of call bridges."),
            [
                ("stamp", load(&self.call_bridges_refused_stamp)),
                ("limit", load(&self.call_bridges_refused_limit)),
            ],
        );
        page.labelled(
            (
                "limit_hits_total",
                "limit",
                "Times that a limit refused, evicted or delayed a client.",
            ),
            Limit::ALL.map(|limit| (limit.names().0, load(&self.limits[limit as usize].hits))),
        );
        let current = self.health.readiness();
        page.labelled(
            ("state", "state", "1 for the present state of the relay."),
            Readiness::ALL.map(|state| (state.name(), u64::from(state == current))),
        );
    }

    fn render_commits(&self, page: &mut Page) {
        page.describe("commit_seconds", "Time to write and sync a transaction.");
        let bounds = COMMIT_BUCKETS_US.map(|micros| (micros as f64 / 1e6).to_string());
        let mut count = 0;
        for (bound, bucket) in bounds.into_iter().chain(["+Inf".into()]).zip(&self.commit_buckets) {
            count += load(bucket);
            page.sample(format_args!("commit_seconds_bucket{{le=\"{bound}\"}}"), count);
        }
        page.sample("commit_seconds_sum", load(&self.commit_us) as f64 / 1e6);
        page.sample("commit_seconds_count", count);
    }
}

fn load(counter: &AtomicU64) -> u64 {
    counter.load(Ordering::Relaxed)
}
