//! `--town` and `--uplink-town`: runs the town, and prints the results.

use std::path::Path;

use tortalk_sim::town::{Conditions, Town, plot, share};
use tortalk_sim::uplink::{ConnectedTown, Layout};

const DAYS: usize = 7;

pub(crate) fn run(seed: u64, plot_file: &Path, is_hostile: bool) -> bool {
    let (town, mut results) = (Town::generate(seed, 200, 20, DAYS), Vec::new());
    let hostile = [Conditions::Withholding, Conditions::Flood(4), Conditions::Flood(64)];
    for conditions in [Conditions::Honest, Conditions::ContactsOnly]
        .into_iter()
        .chain(hostile.into_iter().filter(|_| is_hostile))
    {
        let (delays, confirmed) = match town.run(seed, conditions) {
            Ok(result) => result,
            Err(violation) => {
                println!("{conditions:?}: {violation}");
                return false;
            }
        };
        let (arrived, possible) = share(&delays, &town.flooding(conditions));
        println!(
            "{conditions:?}: {arrived} of the {possible} texts that flooding delivers arrived; \
             {confirmed} of all {} are confirmed",
            delays.len()
        );
        results.push(delays);
    }
    let series = [
        (
            "unlimited flooding",
            "stroke='#c8c8c8' stroke-width='7'",
            &town.flooding(Conditions::Honest),
        ),
        ("carrying for everyone", "stroke='#0b6bcb' stroke-width='2'", &results[0]),
        ("contacts only", "stroke='#b45309' stroke-width='2' stroke-dasharray='6 3'", &results[1]),
    ];
    std::fs::write(plot_file, plot(&series, DAYS))
        .inspect_err(|error| println!("cannot write the plot: {error}"))
        .is_ok()
}

pub(crate) fn run_connected(seed: u64, places: usize, layout: Layout) -> bool {
    let town = ConnectedTown::generate(seed, places, layout);
    let flooding = town.flooding();
    println!("flooding delivers {} of {} texts within a day", flooding.possible, flooding.texts);
    town.run(seed)
        .inspect(|figures| println!("{figures}"))
        .inspect_err(|violation| println!("{violation}"))
        .is_ok()
}
