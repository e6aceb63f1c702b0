//! The lines that a conversation shows about its group.

use super::*;

impl Club {
    /// Returns the ids of the lines that some steps add for each person.
    fn added_lines<const N: usize>(
        &mut self,
        users: [usize; N],
        steps: impl FnOnce(&mut Self),
    ) -> [Vec<String>; N] {
        let mut counts = users.map(|user| self.notices(user).len()).into_iter();
        steps(self);
        self.settle();
        users.map(|user| self.line_ids(user).split_off(counts.next().unwrap()))
    }

    fn line_ids(&mut self, user: usize) -> Vec<String> {
        let id = |item: TimelineItem| item.view().placeholder.clone().unwrap().id;
        self.notices(user).into_iter().map(id).collect()
    }
}

#[track_caller]
fn assert_about(ids: &[String], expected: &[&str]) {
    let fits = |(id, part): (&String, &&str)| id.contains(part);
    assert!(ids.len() == expected.len() && ids.iter().zip(expected).all(fits), "{ids:?}");
}

#[test]
fn a_key_change_is_one_line() {
    // The owner, an admin and a plain member.
    for person in 0..3 {
        let mut club = Club::new(Relays, 4, 4);
        club.change(0, "promote", Some(1));
        let added = club.added_lines([0, 1, 2, 3], |club| club.stage.act(person, NewKey, 0));
        added.iter().for_each(|ids| assert_about(ids, &["succeeded"]));
    }
}

#[test]
fn a_join_by_link_is_one_line_and_declining_is_not_leaving() {
    let mut club = Club::new(Relays, 4, 2);
    let link = club.open_link(0);
    let added = club.added_lines([0, 1], |club| club.join_by_link(2, &link));
    added.iter().for_each(|ids| assert_about(ids, &["joined-by-link"]));
    assert_about(&club.line_ids(2), &["joined-by-link"]);
    assert_eq!(club.line(2).unread, 1);

    let added = club.added_lines([0, 1], |club| {
        club.change(0, "add", Some(3));
        club.change(3, "decline", None);
    });
    added.iter().for_each(|ids| assert_about(ids, &["invited", "declined"]));
}

#[test]
fn a_line_has_the_time_of_the_change() {
    let mut club = Club::new(Relays, 2, 2);
    club.set_picture(PICTURE);
    club.stage.act(1, Crash(CrashPoint::Idle, 5 * HOUR), 0);
    club.set_picture("");
    club.wait(6 * HOUR);
    let [own, other] = [0, 1].map(|user| club.notices(user).pop().unwrap());
    assert_eq!(own.view().time, other.view().time);
    assert!(club.line_ids(1).pop().unwrap().contains("avatar-removed"));
}

#[test]
fn a_newcomer_learns_of_the_timer_and_the_history_before_writing() {
    let mut club = Club::new(Relays, 4, 2);
    club.set_timer(3600);
    let [added] = club.added_lines([1], |club| club.change(0, "share_history", None));
    assert_about(&added, &["history-on"]);
    club.change(0, "add", Some(2));
    let facts = Vec::from_iter(club.line(2).facts.into_iter().map(|fact| fact.id));
    assert_about(&facts, &["fact-timer", "fact-history"]);
    let link = club.open_link(0);
    club.join_by_link(3, &link);
    assert_about(&club.line_ids(3), &["joined-by-link", "fact-timer", "fact-history"]);
}
