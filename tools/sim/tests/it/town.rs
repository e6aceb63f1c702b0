//! Delivery through strangers, also past hostile ones.

use tortalk_sim::town::{Conditions, Town, share};

fn arrived(town: &Town, conditions: Conditions) -> (usize, usize) {
    let (delays, _) = town.run(1, conditions).unwrap_or_else(|violation| panic!("{violation}"));
    share(&delays, &town.flooding(conditions))
}

// req: WRP-07, WRP-20
#[test]
fn pools_deliver_what_flooding_does_even_past_carriers_that_withhold() {
    let town = Town::generate(1, 24, 6, 3);
    let (by_contacts, possible) = arrived(&town, Conditions::ContactsOnly);
    assert!(by_contacts < possible, "{by_contacts} of {possible} need no stranger");
    assert_eq!(arrived(&town, Conditions::Honest), (possible, possible));
    let (past_hostile, possible) = arrived(&town, Conditions::Withholding);
    assert!(possible > 0 && past_hostile == possible, "{past_hostile} of {possible}");
}
