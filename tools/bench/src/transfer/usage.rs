//! CPU time and memory of processes, from `/proc`.

use std::fs;
use std::time::Duration;

use super::super::Problem;

/// The unit of times in `/proc/PID/stat` (`USER_HZ`).
const TICK: Duration = Duration::from_millis(10);

/// The fields that we use of `/proc/PID/stat`. Times are user plus system, in ticks.
#[derive(Debug, PartialEq, Eq)]
struct Stat {
    parent: u32,
    own: u32,
    reaped_children: u32,
}

/// Returns the CPU time of a process and of the descendants that have been reaped.
pub(super) fn cpu(pid: u32) -> Result<Duration, Problem> {
    stat(pid).map(|stat| TICK * (stat.own + stat.reaped_children))
}

/// Returns the CPU time of the commands that this program has run to completion.
pub(super) fn cpu_of_commands() -> Result<Duration, Problem> {
    stat(std::process::id()).map(|stat| TICK * stat.reaped_children)
}

/// Returns the children of a process, including those that wait to be reaped.
pub(super) fn children(pid: u32) -> Result<Vec<u32>, Problem> {
    let entries = fs::read_dir("/proc").map_err(|error| format!("/proc: {error}"))?;
    let pids = entries.filter_map(|entry| entry.ok()?.file_name().to_str()?.parse().ok());
    Ok(pids.filter(|&child| stat(child).is_ok_and(|stat| stat.parent == pid)).collect())
}

/// The growth of a process's resident memory.
pub(super) struct Memory {
    pid: u32,
    idle_kib: u64,
}

impl Memory {
    /// Takes the current size as the baseline, and resets the peak.
    pub(super) fn baseline(pid: u32) -> Result<Self, Problem> {
        let path = format!("/proc/{pid}/clear_refs");
        fs::write(&path, "5").map_err(|error| format!("{path}: {error}"))?;
        Ok(Self { pid, idle_kib: status_kib(pid, "VmRSS:")? })
    }

    pub(super) fn peak_above_idle_mib(&self) -> Result<f64, Problem> {
        Ok(status_kib(self.pid, "VmHWM:")?.saturating_sub(self.idle_kib) as f64 / 1024.0)
    }
}

fn status_kib(pid: u32, field: &str) -> Result<u64, Problem> {
    let status = read(pid, "status")?;
    let value = status.lines().find_map(|line| line.strip_prefix(field)?.strip_suffix("kB"));
    let kib = value.and_then(|value| value.trim().parse().ok());
    kib.ok_or_else(|| format!("/proc/{pid}/status has no {field}"))
}

fn stat(pid: u32) -> Result<Stat, Problem> {
    parse_stat(&read(pid, "stat")?).ok_or_else(|| format!("/proc/{pid}/stat is malformed"))
}

fn parse_stat(text: &str) -> Option<Stat> {
    // The second field is the program's name, which may contain anything.
    let fields: Vec<&str> = text.rsplit_once(") ")?.1.split(' ').collect();
    let field = |number: usize| fields.get(number - 3)?.parse::<u32>().ok();
    Some(Stat {
        parent: field(4)?,
        own: field(14)? + field(15)?,
        reaped_children: field(16)? + field(17)?,
    })
}

fn read(pid: u32, file: &str) -> Result<String, Problem> {
    let path = format!("/proc/{pid}/{file}");
    fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fields_are_counted_from_the_end_of_the_name() {
        let text = "71 (a) b) S 70 71 71 0 -1 4194560 9 8 7 6 100 20 3000 400 20 0 1 0";
        assert_eq!(parse_stat(text), Some(Stat { parent: 70, own: 120, reaped_children: 3400 }));
        assert_eq!(parse_stat("71 (a) S 70"), None);
    }
}
