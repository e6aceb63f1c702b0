//! Measures how many devices hold a message whose recipient is offline.
//!
//! Nine messages are sent at a time, each in a different size bucket. A node reports the number and
//! total size of the envelopes it carries; because the buckets are powers of two, the sum
//! identifies them.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::json;

use super::super::Problem;
use super::super::child::Child;
use super::super::random::Random;
use super::bytes::{Cluster, envelope, name, text};
use super::wait_until_stable;

/// Maximum number of devices that hold a message, including its origin, before the first timed
/// retry. The recipient has no relay, so ttl 6 gives 64, and 26 late copies follow the origin's 6.
const HOLDERS_MAX: usize = 90;

/// A node that requested an envelope from one peer asks another after ten seconds.
const STABLE_AFTER: Duration = Duration::from_secs(12);

/// One text length for each bucket.
const TEXTS: [usize; 9] = [40, 296, 800, 1_800, 3_800, 7_900, 16_100, 32_500, 65_000];

/// Sends `count` messages to an offline recipient. Returns true if none had more holders than the
/// limit.
pub(super) fn measure_holders(
    people: &mut Cluster,
    count: usize,
    random: &mut Random,
) -> Result<bool, Problem> {
    let (Some(node), Some(away)) = (people.nodes.pop(), people.profiles.pop()) else {
        return Err("there are no nodes".to_owned());
    };
    let to = name(people.nodes.len());
    node.stop()?;
    for node in &mut people.nodes {
        node.wait_for("the recipient to go offline", |line| {
            line["event"] == "peer_down" && line["identity"] == away.identity
        })?;
    }
    let mut histogram: BTreeMap<usize, usize> = BTreeMap::new();
    let mut written = 0;
    while written < count {
        let batch = TEXTS.len().min(count - written);
        let before = query_carried(&mut people.nodes)?;
        for (number, len) in TEXTS.iter().take(batch).enumerate() {
            let from = random.below(people.nodes.len());
            let text = text(written + number, *len);
            people.nodes[from].request(json!({"do": "send", "to": to, "text": text}))?;
        }
        let after = wait_until_stable(
            "copies to be made",
            STABLE_AFTER,
            || query_carried(&mut people.nodes),
            |_| true,
        )?;
        let mut holders = vec![1; batch]; // the origin
        for (before, after) in before.iter().zip(&after) {
            for bucket in after.since(*before)?.buckets()? {
                *holders
                    .get_mut(bucket)
                    .ok_or("a node carries an envelope that was never sent")? += 1;
            }
        }
        for found in holders {
            *histogram.entry(found).or_default() += 1;
        }
        written += batch;
    }
    println!(
        "{count} messages for an offline recipient; devices holding each, including its origin:"
    );
    for (holders, messages) in &histogram {
        println!("{holders:>3}  {messages:>5}  {}", "#".repeat(*messages));
    }
    let most = histogram.keys().max().copied().unwrap_or_default();
    let spread = histogram.keys().any(|holders| *holders > 1);
    let verdict = match most {
        _ if people.nodes.len() <= HOLDERS_MAX => "not checked: too few nodes to exceed it",
        ..=HOLDERS_MAX => "within",
        _ => "OVER",
    };
    println!("at most {most}   limit {HOLDERS_MAX}   {verdict}");
    if !spread {
        println!("no node carries anything");
    }
    Ok(most <= HOLDERS_MAX && spread)
}

/// The envelopes that a node carries.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Carried {
    envelopes: u64,
    bytes: u64,
}

fn query_carried(nodes: &mut [Child]) -> Result<Vec<Carried>, Problem> {
    nodes
        .iter_mut()
        .map(|node| {
            let status = node.request(json!({"do": "status"}))?;
            let figure = |name: &str| {
                let figure = status["carried"][name].as_u64();
                figure.ok_or_else(|| "`status` does not report carried envelopes".to_owned())
            };
            Ok(Carried { envelopes: figure("envelopes")?, bytes: figure("bytes")? })
        })
        .collect()
}

impl Carried {
    fn since(self, before: Self) -> Result<Self, Problem> {
        let envelopes = self.envelopes.checked_sub(before.envelopes);
        let bytes = self.bytes.checked_sub(before.bytes);
        envelopes
            .zip(bytes)
            .map(|(envelopes, bytes)| Self { envelopes, bytes })
            .ok_or_else(|| "a node lost envelopes that it carried".to_owned())
    }

    /// Returns the buckets of these envelopes, assuming at most one per bucket.
    fn buckets(self) -> Result<Vec<usize>, Problem> {
        let smallest = u64::from(envelope(1)?);
        let least = (smallest - 256) * self.envelopes;
        let units = self.bytes.checked_sub(least).map(|bytes| bytes / 256);
        let units = units.ok_or("a carried envelope is below the minimum size")?;
        let found: Vec<usize> = (0..TEXTS.len()).filter(|bit| units >> bit & 1 == 1).collect();
        let fits = found.len() as u64 == self.envelopes && units >> TEXTS.len() == 0;
        if fits { Ok(found) } else { Err(format!("{self:?} are not one of each bucket")) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn total_size_identifies_the_buckets() -> Result<(), Problem> {
        let sizes: Vec<u64> = TEXTS
            .iter()
            .map(|len| envelope(*len as u32).map(u64::from))
            .collect::<Result<_, _>>()?;
        for mask in 0..512_usize {
            let chosen: Vec<usize> = (0..9).filter(|bit| mask >> bit & 1 == 1).collect();
            let bytes = chosen.iter().map(|bit| sizes[*bit]).sum();
            let carried = Carried { envelopes: chosen.len() as u64, bytes };
            assert_eq!(carried.buckets(), Ok(chosen));
        }
        assert!(Carried { envelopes: 2, bytes: 2 * 1481 }.buckets().is_err());
        Ok(())
    }
}
