//! One large file over a link, beside `scp` and `rsync`.
//!
//! A measurement starts with the source in the page cache and ends when the copy is durable. It
//! includes all hashing by the tool. The SSH tools connect each time, while the nodes are already
//! linked, as they are in normal use.

use std::process::Command;
use std::time::{Duration, Instant};

use super::super::system::{locate, output};
use super::super::table::percentile;
use super::super::{Problem, files};
use super::pair::{Lan, Pair};
use super::ssh::{self, Client, Sshd};
use super::usage::{self, Memory};
use super::{Setup, Target, in_turn};

const MEMORY_MIB: Target = Target::AtMost(64.0);

#[derive(Clone, Copy)]
enum Tool {
    TorTalk,
    Ssh(Client),
}

impl Tool {
    const fn name(self) -> &'static str {
        match self {
            Self::TorTalk => "torTalk",
            Self::Ssh(client) => client.name(),
        }
    }
}

/// The cost of one transfer, or the median of each column.
#[derive(Clone, Copy)]
struct Cost {
    wall: Duration,
    cpu: Duration,
    sender_cpu: Duration,
    recipient_cpu: Duration,
}

pub(super) fn on_loopback(setup: &Setup) -> Result<bool, Problem> {
    locate("rsync", "rsync")?;
    let [scp, gcm, rsync] = [Client::Scp, Client::ScpAesGcm, Client::Rsync].map(Tool::Ssh);
    let ([ours, scp, gcm, rsync], memory) =
        compare(setup, "on loopback", None, [Tool::TorTalk, scp, gcm, rsync])?;
    let cpu = |other: Cost| ours.cpu.div_duration_f64(other.cpu);
    let wall = ours.wall.div_duration_f64(scp.wall.min(gcm.wall).min(rsync.wall));
    Ok(Target::AtMost(0.75).check("CPU time against scp with AES-GCM", cpu(gcm))
        & Target::AtMost(0.6).check("CPU time against scp", cpu(scp))
        & Target::AtMost(0.6).check("CPU time against rsync", cpu(rsync))
        & Target::AtMost(1.0).check("wall time against the fastest other tool", wall)
        & check_memory(memory))
}

pub(super) fn at_gigabit(setup: &Setup) -> Result<bool, Problem> {
    let lan = Lan::new(1, 1000)?;
    lan.enable_offload()?;
    let tools = [Tool::TorTalk, Tool::Ssh(Client::Scp)];
    let ([ours, scp], memory) = compare(setup, "at 1 Gbit/s", Some(&lan), tools)?;
    let wall = ours.wall.div_duration_f64(scp.wall);
    Ok(Target::AtMost(1.08).check("wall time against scp", wall) & check_memory(memory))
}

fn check_memory([sender, recipient]: [f64; 2]) -> bool {
    MEMORY_MIB.check("sender's peak memory above idle, MiB", sender)
        & MEMORY_MIB.check("recipient's peak memory above idle, MiB", recipient)
}

/// Returns each tool's medians, and the growth of the two nodes' memory over all rounds.
fn compare<const N: usize>(
    setup: &Setup,
    title: &str,
    lan: Option<&Lan>,
    tools: [Tool; N],
) -> Result<([Cost; N], [f64; 2]), Problem> {
    println!("{} MiB {title}, into a folder and synced; {}", setup.mib, ssh::version()?);
    let mut pair = Pair::start(setup, lan)?;
    let sshd = pair.start_sshd()?;
    setup.create_source()?;
    let memory = [Memory::baseline(pair.sender.pid())?, Memory::baseline(pair.recipient.pid())?];
    let mut costs = tools.map(|_| Vec::new());
    for round in 0..setup.rounds {
        let mut line = Vec::new();
        for (index, tool) in in_turn(&tools, round) {
            let cost = measure(setup, &mut pair, &sshd, tool)?;
            let (wall, cpu) = (cost.wall.as_secs_f64(), cost.cpu.as_secs_f64());
            line.push(format!("{} {wall:.2}/{cpu:.2}", tool.name()));
            costs[index].push(cost);
        }
        println!("round {}, wall/CPU s: {}", round + 1, line.join("; "));
    }
    let medians = costs.map(|costs| median(&costs));
    println!("median of {:<4}    wall s    Mbit/s     CPU s    sender recipient", setup.rounds);
    for (tool, cost) in tools.iter().zip(medians) {
        let [wall, cpu, sender, recipient] =
            [cost.wall, cost.cpu, cost.sender_cpu, cost.recipient_cpu].map(|t| t.as_secs_f64());
        let (name, speed) = (tool.name(), setup.mbit_per_s(cost.wall));
        println!("{name:<14}{wall:>10.2}{speed:>10.0}{cpu:>10.2}{sender:>10.2}{recipient:>10.2}");
    }
    println!("all {} copies are intact", N * setup.rounds);
    Ok((medians, [memory[0].peak_above_idle_mib()?, memory[1].peak_above_idle_mib()?]))
}

fn measure(setup: &Setup, pair: &mut Pair<'_>, sshd: &Sshd, tool: Tool) -> Result<Cost, Problem> {
    let nodes = [pair.sender.pid(), pair.recipient.pid()];
    let cpu = || -> Result<[Duration; 2], Problem> {
        Ok(match tool {
            Tool::TorTalk => [usage::cpu(nodes[0])?, usage::cpu(nodes[1])?],
            Tool::Ssh(_) => [usage::cpu_of_commands()?, sshd.cpu()?],
        })
    };
    // The previous copy's removal must not be committed by this transfer's sync.
    output(Command::new("sync").arg(setup.downloads()))?;
    let (before, started) = (cpu()?, Instant::now());
    match tool {
        Tool::TorTalk => pair.start_transfer().and_then(|id| pair.finish_transfer(&id))?,
        Tool::Ssh(client) => output(&mut pair.ssh_copy(sshd, client)).map(|_| ())?,
    }
    let copying = started.elapsed();
    let after = cpu()?;

    let (before_sync, started) = (usage::cpu_of_commands()?, Instant::now());
    output(Command::new("sync").arg(setup.copy()))?;
    let wall = copying + started.elapsed();
    let sender_cpu = after[0] - before[0];
    let recipient_cpu = after[1] - before[1] + (usage::cpu_of_commands()? - before_sync);
    files::verify_and_remove(&setup.source(), &setup.copy())?;
    Ok(Cost { wall, cpu: sender_cpu + recipient_cpu, sender_cpu, recipient_cpu })
}

fn median(costs: &[Cost]) -> Cost {
    let of = |column: fn(&Cost) -> Duration| {
        percentile(&costs.iter().map(column).collect::<Vec<_>>(), 50)
    };
    Cost {
        wall: of(|cost| cost.wall),
        cpu: of(|cost| cost.cpu),
        sender_cpu: of(|cost| cost.sender_cpu),
        recipient_cpu: of(|cost| cost.recipient_cpu),
    }
}
