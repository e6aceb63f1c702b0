//! Denial-of-service harness: runs attackers while watching an honest peer and the target's memory.
//!
//! A case passes if the honest peer is served throughout and the target's memory stays within
//! bounds. Rejection of a single attacker is covered by other cases.

pub mod http2;

use std::future::Future;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::net::{TcpSocket, TcpStream};
use tokio::runtime::Builder;
use tokio::time::{Instant, timeout};

use crate::ctx::Ctx;
use crate::peer::Direction;
use crate::target::SpawnedTarget;
use crate::verdict::{CaseResult, Verdict, check};

/// Maximum number of attacking loopback addresses, starting at 127.0.0.2.
pub const ADDRESSES: u8 = 8;
/// Minimum duration of an attack.
const ATTACK_TIME: Duration = Duration::from_secs(3);
/// Number of times the honest peer is served, both before and during the attack.
const HONEST_EXCHANGES: u32 = 20;
/// Maximum growth of the target's memory, in bytes. It exceeds all budgets of limits.md and
/// relay.md, section 9, for eight addresses, and is far less than the data sent.
const GROWTH_MAX: u64 = 96 << 20;

/// The attacker behind one connection.
#[derive(Debug, Clone)]
pub struct Attacker {
    /// Its source address.
    pub from: Ipv4Addr,
    /// Index of the connection among those from this address.
    pub number: usize,
    /// The target's address.
    pub target: SocketAddr,
    effort: Arc<AtomicU64>,
}

impl Attacker {
    /// Creates an attacker at 127.0.0.`last`.
    #[must_use]
    pub fn new(last: u8, number: usize, target: SocketAddr) -> Self {
        Self { from: Ipv4Addr::new(127, 0, 0, last), number, target, effort: Arc::default() }
    }

    /// Connects from the attacker's address.
    ///
    /// # Errors
    ///
    /// If the target does not accept the connection within 2 s.
    pub async fn connect(&self) -> io::Result<TcpStream> {
        let socket = TcpSocket::new_v4()?;
        socket.bind((self.from, 0).into())?;
        let stream = timeout(Duration::from_secs(2), socket.connect(self.target)).await??;
        stream.set_nodelay(true)?;
        Ok(stream)
    }

    /// Counts units of work that the target had to handle.
    pub fn count(&self, more: u64) {
        self.effort.fetch_add(more, Ordering::Relaxed);
    }
}

/// One attack iteration, repeated until the attack ends.
pub type Attack = fn(Attacker) -> Pin<Box<dyn Future<Output = io::Result<()>> + Send>>;

/// Converts an `async fn(Attacker) -> io::Result<()>` into an [`Attack`].
macro_rules! attack {
    ($function:expr) => {
        |attacker| Box::pin($function(attacker))
    };
}
pub(crate) use attack;

/// An honest peer that must keep being served.
pub trait HonestPeer {
    /// Performs one complete exchange with the target.
    ///
    /// # Errors
    ///
    /// The verdict, if the exchange failed.
    fn serve(&mut self, ctx: &mut Ctx) -> impl Future<Output = CaseResult>;
}

/// The parameters of an attack.
#[derive(Debug, Clone, Copy)]
pub struct AttackPlan {
    /// The behaviour of each connection.
    pub attack: Attack,
    /// Number of source addresses.
    pub addresses: u8,
    /// Concurrent connections per address.
    pub connections: usize,
    /// Minimum units of work for the attack to count.
    pub effort_min: u64,
}

/// Attacks `target` while checking that `honest` is served.
///
/// # Errors
///
/// If the honest peer is not served, the target's memory grows too much, or the attack could not be
/// carried out.
pub async fn run_attack(
    ctx: &mut Ctx,
    target: &SpawnedTarget,
    honest: &mut impl HonestPeer,
    plan: AttackPlan,
) -> CaseResult {
    let calm = run_honest_exchanges(ctx, honest, Instant::now()).await?;
    let before = resident(target)?;
    let effort = Arc::new(AtomicU64::new(0));
    // Use a separate thread, so that the attackers' computation is not counted as the target's
    // latency.
    let attackers = Builder::new_multi_thread().worker_threads(1).enable_all().build();
    let attackers = attackers.map_err(|error| Verdict::Error(error.to_string()))?;
    for last in 2..2 + plan.addresses {
        for number in 0..plan.connections {
            let mut attacker = Attacker::new(last, number, target.address);
            attacker.effort = Arc::clone(&effort);
            attackers.spawn(attack_loop(attacker, plan.attack));
        }
    }
    let count = usize::from(plan.addresses) * plan.connections;
    ctx.log.add(Direction::Note, format!("attacking with {count} connections"), &[]);
    let served = run_honest_exchanges(ctx, honest, Instant::now() + ATTACK_TIME).await;
    let after = resident(target);
    attackers.shutdown_background();
    let effort = effort.load(Ordering::Relaxed);
    let ms = |time: Duration| time.as_millis();
    let attacked = served.map_err(|verdict| verdict_under_attack(verdict, effort))?;
    let growth = after?.saturating_sub(before);
    let text = format!(
        "effort {effort}; slowest response {} ms, {} ms without load; memory grew by {} KiB",
        ms(attacked),
        ms(calm),
        growth >> 10
    );
    ctx.log.add(Direction::Note, text, &[]);
    if effort < plan.effort_min {
        return Err(Verdict::Inconclusive(format!("the attack completed only {effort} steps")));
    }
    check(growth <= GROWTH_MAX, || {
        format!("the target's memory grew by {} MiB under attack", growth >> 20)
    })?;
    // Exhausted resources must recover after the attack.
    honest.serve(ctx).await
}

fn verdict_under_attack(verdict: Verdict, effort: u64) -> Verdict {
    let text = format!("under attack ({effort} steps): {}", verdict.detail());
    match verdict {
        // Missing the deadline is the attacker's goal, so it counts as a failure.
        Verdict::Fail(_) | Verdict::Inconclusive(_) => Verdict::Fail(text),
        other => other,
    }
}

async fn attack_loop(attacker: Attacker, attack: Attack) {
    loop {
        if attack(attacker.clone()).await.is_err() {
            // The target may refuse any connection; the attacker retries.
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
        tokio::task::yield_now().await;
    }
}

/// Runs honest exchanges until there were enough and `until` has passed. Returns the slowest time.
async fn run_honest_exchanges(
    ctx: &mut Ctx,
    honest: &mut impl HonestPeer,
    until: Instant,
) -> Result<Duration, Verdict> {
    let mut slowest = Duration::ZERO;
    let mut count = 0;
    while count < HONEST_EXCHANGES || Instant::now() < until {
        let start = Instant::now();
        honest.serve(ctx).await?;
        slowest = slowest.max(start.elapsed());
        count += 1;
        // Pace the exchanges, as a real conversation would.
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    Ok(slowest)
}

/// Returns the target process's resident memory, in bytes.
fn resident(target: &SpawnedTarget) -> Result<u64, Verdict> {
    let lacking = || Verdict::Error("cannot read the target's memory usage from /proc".to_owned());
    let id = target.process_id().ok_or_else(lacking)?;
    let status = std::fs::read_to_string(format!("/proc/{id}/status")).map_err(|_| lacking())?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).ok_or_else(lacking)?;
    let kib: u64 = line.trim().trim_end_matches(" kB").parse().map_err(|_| lacking())?;
    Ok(kib << 10)
}
