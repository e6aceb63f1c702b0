//! Writing, showing, finding and announcing mentions.

use tortalk_api::protocol::GroupAction;
use tortalk_groups::Post;

use super::hikers::{GROUP, Hikers};
use super::*;

/// Alice calls Bob "Dad".
fn family() -> Hikers {
    let mut hikers = Hikers::new(&["Alice", "Bob", "Carol Meier"]);
    hikers.call(0, 1, "Dad");
    hikers
}

impl Hikers {
    /// Returns the identities that an item highlights.
    fn mentioned(&mut self, user: usize, id: &str) -> Vec<String> {
        self.item(user, id).view.unwrap().spans.into_iter().filter_map(|one| one.mention).collect()
    }

    fn edit(&mut self, user: usize, id: &str, text: &str) {
        self.ask(user, Request::Edit { id: id.into(), text: text.into() });
    }

    fn announced(&mut self, user: usize) -> Option<String> {
        self.chat(user).notification.map(|one| one.item.message.message_id)
    }
}

#[test]
fn handles_and_code_stay_as_typed() {
    let mut hikers = family();
    for typed in ["@bob_bikes", "@bob@mastodon.social", "@bob/maps", "`npm i @bob`", "@nobody"] {
        let id = hikers.send(2, typed);
        assert_eq!(hikers.text(0, &id), typed);
        assert!(hikers.mentioned(0, &id).is_empty() && !hikers.item(1, &id).mentions_me);
    }
}

#[test]
fn each_reader_sees_their_own_name_for_a_mention() {
    let mut hikers = family();
    let id = hikers.send(0, "**@dad** and @Carol, hi");
    assert_eq!(hikers.text(0, &id), "**@Dad** and @Carol Meier, hi");
    assert_eq!(hikers.text(2, &id), "**@~Bob** and @Carol Meier, hi");
    assert_eq!(hikers.mentioned(2, &id), [hikers.id(1), hikers.id(2)]);
    let spans = hikers.item(1, &id).view.unwrap().spans;
    let shown = Vec::from_iter(spans.iter().map(|one| (&*one.text, one.bold, one.mentions_me)));
    let rest = [" and ", "@~Carol Meier", ", hi"].map(|text| (text, false, false));
    assert_eq!((shown[0], &shown[1..]), (("@Bob", true, true), &rest[..]));
    assert_eq!(hikers.chat(1).preview().unwrap().view().spans, spans);
}

#[test]
fn a_text_of_a_released_program_shows_no_digits_and_no_nickname() {
    let mut hikers = family();
    let text = format!("@{0}_bikes `npm i @{0}/maps`", hikers.id(1));
    let group = hikers.users[2].engine.resolve_group(GROUP).ok().unwrap();
    let id = hikers.with_host(2, |groups, host| groups.post(host, &group, Post::Text(text, None)));
    hikers.send(2, "next");
    let id = id.unwrap().to_string();
    assert_eq!(hikers.text(0, &id), "@Bob_bikes `npm i @Bob/maps`");
    assert!(hikers.mentioned(0, &id).is_empty() && !hikers.item(1, &id).mentions_me);
}

#[test]
fn a_name_does_not_restyle_a_message() {
    let mut hikers = Hikers::new(&["Alice", "*Bob`", "Carol`*"]);
    let id = hikers.send(0, &format!("@{} and @{}", hikers.id(1), hikers.id(2)));
    hikers.ask(0, Request::Reply { id: id.clone(), text: "yes".into() });
    let spans = hikers.item(0, &id).view.unwrap().spans;
    assert!(spans.len() == 3 && spans.iter().all(|span| !span.italic && !span.code));
    let quote = hikers.items(0, None).remove(0).reply_to.unwrap();
    assert_eq!((quote.text, quote.plain_text), (Some(hikers.text(0, &id)), None));
}

#[test]
fn a_nickname_leaves_by_neither_an_edit_nor_a_forward() {
    let mut hikers = family();
    let id = hikers.send(0, "ask @Dad");
    hikers.change(1, GroupAction::Leave, None);
    let shown = hikers.text(0, &id);
    hikers.edit(0, &id, &format!("{shown} today"));
    assert_eq!([shown, hikers.text(2, &id)], ["ask @Dad", "ask @~Bob today"]);
    hikers.ask(0, Request::Forward { id, to: hikers.id(2) });
    assert_eq!(hikers.items(2, None)[0].message.text.as_deref(), Some("ask @Bob today"));
}

#[test]
fn only_an_unambiguous_name_is_a_mention_and_every_choice_is_one() {
    let names = ["Alice", "Bob", "Sam", "Sam", "Alice", "Alice is", "a`b`c", "www.a.example"];
    let mut hikers = Hikers::new(&names);
    assert_eq!(hikers.complete(1, "@Sam and @~Sam").mentions, []);
    let id = hikers.send(1, "@Alice is here");
    assert_eq!(hikers.mentioned(0, &id), [hikers.id(0)]);
    let choices = hikers.complete(1, "@").choices;
    assert_eq!(choices.len(), names.len() - 1);
    for choice in choices {
        let id = hikers.send(1, &format!("{0}and {0}", choice.text));
        assert_eq!(hikers.mentioned(0, &id), [choice.identity.as_str(); 2], "{}", choice.text);
        assert_eq!(hikers.text(0, &id).matches(" and @").count(), 1);
    }
}

#[test]
fn the_picker_opens_at_the_start_of_a_word_outside_code() {
    let mut hikers = family();
    let completion = hikers.complete(0, "é @Dad, @ca");
    let [mention] = completion.mentions[..] else { panic!("{completion:?}") };
    assert_eq!((mention.start, mention.end, completion.start), (2, 6, 8));
    for (draft, expected) in [
        ("@", &["@Carol Meier ", "@Dad "][..]),
        ("hi @ca", &["@Carol Meier "]),
        ("@mei", &["@Carol Meier "]),
        ("@Carol M", &["@Carol Meier "]),
        ("@bo", &["@Dad "]),
        ("@Dad ", &[]),
        ("@ ", &[]),
        ("me@ca", &[]),
        ("`npm i @ca", &[]),
        ("```\n@ca", &[]),
    ] {
        let choices = hikers.complete(0, draft).choices;
        assert_eq!(Vec::from_iter(choices.iter().map(|one| &*one.text)), expected, "{draft}");
    }
}

#[test]
fn a_search_finds_a_mention_by_the_shown_name() {
    let mut hikers = family();
    let id = hikers.send(2, "@Bob has the maps");
    hikers.send(2, "@Alice has the radio");
    for (user, words, count) in
        [(0, "dad", 1), (0, "@Dad maps", 1), (1, "bob", 1), (0, "dad radio", 0)]
    {
        let found = hikers.items(user, Some(words));
        assert_eq!(found.len(), count, "{words}");
        assert!(found.iter().all(|item| item.message.message_id == id));
    }
}

#[test]
fn a_muted_group_shows_an_unread_mention_below_many_messages() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    hikers.ask(1, Request::SetMuted { who: GROUP.into(), yes: true });
    assert!(!hikers.chat(1).mentioned);
    let id = hikers.send(0, "@Bob ready?");
    for _ in 0..140 {
        hikers.users[0].ask(Request::Send { to: GROUP.into(), text: "chatter".into() }).unwrap();
    }
    hikers.send(0, "the end");
    assert!(hikers.chat(1).mentioned && hikers.chat(1).unread > 140);
    assert_eq!(hikers.announced(1), Some(id.clone()));
    hikers.ask(1, Request::MarkRead { id });
    assert!(!hikers.chat(1).mentioned && hikers.announced(1).is_none());
}

#[test]
fn a_mention_that_an_edit_adds_notifies_once() {
    for is_muted in [false, true] {
        let mut hikers = Hikers::new(&["Alice", "Bob"]);
        hikers.ask(1, Request::SetMuted { who: GROUP.into(), yes: is_muted });
        let (id, later) = (hikers.send(0, "ready?"), hikers.send(0, "later"));
        hikers.ask(1, Request::MarkRead { id: id.clone() });
        hikers.edit(0, &id, "ready, @Bob?");
        let (chat, later) = (hikers.chat(1), hikers.item(1, &later).message.stored_at);
        assert!(chat.mentioned && chat.notification.unwrap().at > later);
        assert_eq!(hikers.announced(1), Some(id.clone()));
        hikers.ask(1, Request::MarkRead { id: id.clone() });
        for text in ["ready now, @Bob?", "ready?", "@Bob ready?"] {
            hikers.edit(0, &id, text);
            assert!(!hikers.chat(1).mentioned && hikers.announced(1) != Some(id.clone()));
        }
    }
}

#[test]
fn reading_a_later_message_ends_the_notification_of_an_edit() {
    let mut hikers = Hikers::new(&["Alice", "Bob"]);
    let id = hikers.send(0, "ready?");
    hikers.ask(1, Request::MarkRead { id: id.clone() });
    let unread = hikers.chat(1).unread;
    hikers.edit(0, &id, "ready, @Bob?");
    assert_eq!(hikers.chat(1).unread, unread + 1);
    let id = hikers.send(0, "later");
    hikers.ask(1, Request::MarkRead { id });
    assert_eq!((hikers.chat(1).unread, hikers.chat(1).mentioned), (unread, false));
}
