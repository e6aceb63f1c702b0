//! One large file over a direct link, beside `scp` through a forwarded port on the same path.
//!
//! The link is up before a measurement starts, while `scp` connects each time. Both include all
//! hashing, and end when the copy is durable.

use std::process::Command;
use std::time::{Duration, Instant};

use super::pair::{HOME_ROUTERS, Pair};
use super::router::FIRST_HOST;
use super::{Internet, delay};
use crate::system::output;
use crate::table::percentile;
use crate::transfer::Target;
use crate::transfer::ssh::{self, Client, Sshd};
use crate::{Problem, files};

const MBIT: u64 = 100;
const ROUND_TRIP: Duration = Duration::from_millis(50);
const FILE_MIB: u64 = 256;
const ROUNDS: usize = 3;

pub(super) fn run(internet: &Internet) -> Result<bool, Problem> {
    let (version, delay_ms) = (ssh::version()?, ROUND_TRIP.as_millis());
    println!("{FILE_MIB} MiB at {MBIT} Mbit/s and {delay_ms} ms round trip, beside {version}");
    let mut pair = Pair::start(internet, HOME_ROUTERS)?;
    let sites = [pair.alices_site(), pair.bobs_site()];
    delay::insert(&sites.map(|site| site.uplink()), ROUND_TRIP / 2)?;
    sites.iter().try_for_each(|site| site.limit_upload(MBIT))?;
    pair.bobs_site().forward_port(ssh::PORT)?;
    let (dir, public) = (internet.folder.join("ssh"), pair.bobs_site().public_ip());
    let sshd = Sshd::start(&dir, FIRST_HOST, &public, &pair.bob.host.wrapper())?;
    pair.create_source(FILE_MIB)?;
    let link_up = pair.connect()?;

    let (source, copy) = (pair.source(), pair.copy());
    let (mut ours, mut theirs) = (Vec::new(), Vec::new());
    for _ in 0..ROUNDS {
        let started = Instant::now();
        let message = pair.start_transfer()?;
        files::wait_for_state(&mut pair.bob.node, &message, "complete")?;
        ours.push(started.elapsed());
        files::verify_and_remove(&source, &copy)?;

        let started = Instant::now();
        output(&mut sshd.copy_command(Client::Scp, &pair.alice.host.wrapper(), &source, &copy))?;
        output(Command::new("sync").arg(&copy))?;
        theirs.push(started.elapsed());
        files::verify_and_remove(&source, &copy)?;
    }
    let megabits = (FILE_MIB * files::MIB * 8) as f64 / 1e6;
    let [ours, scp] = [ours, theirs].map(|times| megabits / percentile(&times, 50).as_secs_f64());
    println!("median of {ROUNDS}: torTalk {ours:.1} Mbit/s, scp {scp:.1} Mbit/s");
    Ok(Target::AtMost(3.0).check("seconds until the link is up", link_up.as_secs_f64())
        & Target::AtLeast(0.9).check("speed against scp", ours / scp))
}
