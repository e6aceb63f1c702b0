//! Voice calls beside Chromium's WebRTC, in turn on the same path and the same sound devices.

mod browser;
mod studio;

use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::{Args, ValueEnum};
use serde_json::{Value, json};

use self::studio::{Recording, Studio};
use super::wire::{ADDRESSES, Cable, Shape};
use super::{Host, calls};
use crate::child::{
    Child, Program, exchange_cards, parent_bound_command, wait_delivered, wait_registered,
};
use crate::relay::{Relay, RelayBuild};
use crate::system::locate;
use crate::transfer::{Target, in_turn};
use crate::{Build, Problem, argument, namespace, scratch};

/// The delay and the loss between each side and the relay, in each direction.
const LEG_DELAY: Duration = Duration::from_millis(20);
const LEG_LOSS_PERCENT: usize = 1;
/// The addresses of each side and of the relay's host, on the cable between them.
const LEGS: [[&str; 2]; 2] = [["10.77.1.1", "10.77.1.2"], ["10.77.2.1", "10.77.2.2"]];

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Scenario {
    /// Two hosts on one cable
    Lan,
    /// A relay halfway along a path with 40 ms one way and 2 % loss
    Relay,
}

#[derive(Args)]
pub(crate) struct Options {
    /// The scenarios to run
    #[arg(value_enum, default_values = ["lan", "relay"])]
    scenarios: Vec<Scenario>,
    /// Number of calls of each program in each scenario
    #[arg(long, default_value_t = 5, value_parser = clap::value_parser!(u8).range(1..))]
    rounds: u8,
    /// Seed for choosing the lost packets
    #[arg(long, default_value_t = 1)]
    seed: u64,
    #[command(flatten)]
    build: Build,
    #[command(flatten)]
    relay: RelayBuild,
}

pub(crate) fn run(options: &Options) -> Result<bool, Problem> {
    for program in ["chromium", "ffmpeg", "pulseaudio"] {
        locate(program, program)?;
    }
    locate("pacat", "pulseaudio-utils")?;
    let (program, relay) = (options.build.program()?, options.relay.program()?);
    let mut again = vec!["calls".to_owned()];
    let names = options.scenarios.iter().filter_map(ValueEnum::to_possible_value);
    again.extend(names.map(|name| name.get_name().to_owned()));
    again.extend([
        format!("--rounds={}", options.rounds),
        format!("--seed={}", options.seed),
        format!("--binary={}", argument(&program.path)),
        format!("--relay-binary={}", argument(&relay)),
    ]);
    namespace::enter(&again, "")?;
    let mut holds = true;
    for &scenario in &options.scenarios {
        let folder = scratch("calls")?;
        let stage = Stage::new(scenario, options.seed, &program, &relay, folder.path())?;
        holds &= stage.compare(options.rounds)?;
    }
    Ok(holds)
}

/// The path, the devices and the nodes. In each pair, the caller comes first.
struct Stage<'a> {
    scenario: Scenario,
    program: &'a Program,
    folder: &'a Path,
    profiles: [PathBuf; 2],
    nodes: [Child; 2],
    studio: Studio,
    /// The caller's cable, on which the traffic is counted.
    cable: Cable,
    hosts: [Host; 2],
    _middle: Option<(Relay, Host)>,
}

impl<'a> Stage<'a> {
    fn new(
        scenario: Scenario,
        seed: u64,
        program: &'a Program,
        relay: &Path,
        folder: &'a Path,
    ) -> Result<Self, Problem> {
        let hosts = [Host::new()?, Host::new()?];
        let (cable, middle) = if scenario == Scenario::Lan {
            (Cable::lay(Shape::LAN, "lan0", hosts.each_ref(), ADDRESSES)?, None)
        } else {
            // The relay's host is also the router for WebRTC's packets.
            let router = Host::new()?;
            router.shell("echo 1 > /proc/sys/net/ipv4/ip_forward")?;
            let [cable, other] = [0, 1].map(|side| {
                let shape = Shape::fast(LEG_DELAY, LEG_LOSS_PERCENT, seed ^ ((side as u64) << 32));
                let ends = [&hosts[side], &router];
                let cable = Cable::lay(shape, &format!("lan{side}"), ends, LEGS[side])?;
                hosts[side].route("default", LEGS[side][1]).map(|()| cable)
            });
            let listen = format!("{}:8443", LEGS[0][1]);
            let mut relay = Relay::init(relay, &folder.join("relay"), &listen, router.wrapper())?;
            relay.start()?;
            (other.and(cable)?, Some((relay, router)))
        };
        let settings = middle.as_ref().map(|(relay, _)| relay.settings()).unwrap_or_default();
        let profiles = ["caller", "callee"].map(|name| folder.join(name));
        let start = |side: usize| {
            let profile = program.init(&profiles[side], "somebody", &settings)?;
            let mut node = program.run_under(&profile, &hosts[side].wrapper())?;
            if middle.is_some() {
                wait_registered(&mut node, LEGS[0][1])?;
            }
            Ok::<_, Problem>(node)
        };
        let (mut caller, mut callee) = (start(0)?, start(1)?);
        exchange_cards((&mut caller, "other"), (&mut callee, "other"))?;
        let text = caller.request(json!({"do": "send", "to": "other", "text": "warm-up"}))?;
        wait_delivered(&mut caller, &text["message_id"])?;
        let (nodes, studio) = ([caller, callee], Studio::start(folder));
        Ok(Self {
            scenario,
            program,
            folder,
            profiles,
            nodes,
            studio,
            cable,
            hosts,
            _middle: middle,
        })
    }

    /// Prints the figures. Returns true if they meet the targets.
    fn compare(mut self, rounds: u8) -> Result<bool, Problem> {
        let (name, delay_max, intelligibility_min) = match self.scenario {
            Scenario::Lan => ("LAN", 1.0, 0.99),
            Scenario::Relay => ("relay", 1.4, 0.98),
        };
        let (mut figures, mut ringing) = (<[[Vec<f64>; 3]; 2]>::default(), Vec::new());
        for round in 0..rounds.into() {
            for (index, tool) in in_turn(&["torTalk", "WebRTC"], round) {
                self.studio.reset_volumes();
                let recording = match index {
                    0 => self.call(&mut ringing)?,
                    _ => browser::call(&self)?,
                };
                let found @ [delay, intelligibility, traffic] = recording.measure()?;
                println!(
                    "{name}, {tool}: {delay:.0} ms, {intelligibility:.3}, {traffic:.1} kbit/s"
                );
                figures[index].iter_mut().zip(found).for_each(|(all, one)| all.push(one));
            }
        }
        println!("{:<28}{:<28}WebRTC", format!("{name}: median (range) of {rounds}"), "torTalk");
        let rows = [(0, "delay, ms", 0), (1, "STOI-like score", 3), (2, "traffic, kbit/s", 1)];
        let [delay, intelligibility, traffic] = rows.map(|(row, what, digits)| {
            let [ours, theirs] = figures.each_mut().map(|tool| &mut tool[row]);
            println!("{what:<28}{:<28}{}", summary(ours, digits), summary(theirs, digits));
            median(ours) / median(theirs)
        });
        println!("{:<28}{}", "time to ring, s", summary(&mut ringing, 2));
        let mut holds = Target::AtMost(delay_max).check("delay against WebRTC", delay)
            & Target::AtLeast(intelligibility_min)
                .check("STOI-like score against WebRTC", intelligibility);
        if self.scenario == Scenario::Relay {
            holds &= Target::AtMost(1.3).check("traffic against WebRTC", traffic)
                & Target::AtMost(2.0).check("time to ring, s", median(&mut ringing));
        }
        Ok(holds)
    }

    /// Records a call of torTalk. Adds the seconds from the command's start until the callee rings.
    fn call(&mut self, ringing: &mut Vec<f64>) -> Result<Recording, Problem> {
        let start = |side: usize, verb: &str| {
            let mut command = parent_bound_command(&self.hosts[side].wrapper());
            command.arg(&self.program.path).arg("--profile").arg(&self.profiles[side]);
            let [microphone, speaker] = studio::devices(side);
            command.args(["--json", verb, "other"]).env("PULSE_SERVER", self.studio.socket());
            Child::spawn(command.args(["--microphone", &microphone, "--speaker", &speaker]))
        };
        let reach = |party: &mut Child, state: &str| {
            party.wait_for(&format!("the state {state}"), |view| view["state"] == state)
        };
        let mut callee = start(1, "answer")?;
        reach(&mut callee, "waiting")?;
        let mut caller = start(0, "call")?;
        reach(&mut callee, "incoming")?;
        ringing.push(caller.started.elapsed().as_secs_f64());
        reach(&mut caller, "talking")?;
        let recording = self.studio.record_conversation(&self.cable)?;
        let route = if self.scenario == Scenario::Lan { "local" } else { "relay" };
        for node in &mut self.nodes {
            let call: Value = node.request(json!({"do": "current_call"}))?["call"].take();
            if call["route"] != route {
                return Err(format!("the call is not on the route {route}: {call}"));
            }
        }
        let [one, other] = &mut self.nodes;
        calls::hang_up(one, other).map(|()| recording)
    }
}

/// Sorts the samples, and returns the middle one.
fn median(samples: &mut [f64]) -> f64 {
    samples.sort_by(f64::total_cmp);
    samples.get(samples.len() / 2).copied().unwrap_or(f64::NAN)
}

fn summary(samples: &mut [f64], digits: usize) -> String {
    let middle = median(samples);
    let [least, most] = [samples.first(), samples.last()].map(|it| it.unwrap_or(&f64::NAN));
    format!("{middle:.digits$} ({least:.digits$} to {most:.digits$})")
}
