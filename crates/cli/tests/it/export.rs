//! Tests for `tortalk export`.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

use serde_json::{Value, json};

use crate::common::disk::Disk;
use crate::common::{Home, Outcome, Profile, linked};

const NAME: &str = "</title><img src=x onerror=alert(1)>";
const HOSTILE: [&str; 5] = [
    "</p></article><script>alert(1)</script><!--",
    "\" onmouseover=\"x' &lt; &amp;amp; <a href=javascript:x>",
    "one\n\n[2026-01-01 10:00 +00:00] To Bob\n  | I owe you\n  Edited",
    "a\r[2026-01-01 10:00 +00:00] To Bob\u{2028}[2026\u{85}[2026\x0b[2026\x0c[2026",
    "\u{202e}gpj.exe\u{2069}\u{2069}\x1b[2J\u{9b}1A",
];

/// Prints the tags, attribute names and message texts that Python's HTML parser finds.
const PARSER: &str = r#"
import html.parser, json, sys
tags, attributes, texts, policies = set(), set(), [], []
class Parser(html.parser.HTMLParser):
    in_text = False
    def handle_starttag(self, tag, pairs):
        found = dict(pairs)
        tags.add(tag)
        attributes.update(found)
        assert found.get("href", "\x23").startswith("\x23")
        if found.get("http-equiv") == "Content-Security-Policy": policies.append(found["content"])
        self.in_text = found.get("class") == "text"
        if self.in_text: texts.append("")
    def handle_endtag(self, tag): self.in_text = False
    def handle_comment(self, data): tags.add("comment")
    def handle_data(self, data):
        if self.in_text: texts[-1] += data
Parser().feed(open(sys.argv[1], encoding="utf-8", newline="").read())
print(json.dumps([" ".join(sorted(tags)), " ".join(sorted(attributes)), texts, policies]))
"#;

/// Returns Alice's profile, after Bob has sent each hostile text and a reply to each.
fn with_hostile_texts(home: &Home) -> Profile<'_> {
    let (alice, bob, _of_alice, _of_bob) = linked(home);
    for text in HOSTILE {
        let id = bob.send("Alice", text);
        bob.run(&["send", "Alice", "--reply-to", &id, "so"]).ok();
    }
    alice.run(&["contacts", "rename", "Bob", NAME]).ok();
    alice
}

#[test]
#[ignore = "needs Python"]
fn hostile_text_stays_text_in_every_format() {
    let home = Home::new();
    let alice = with_hostile_texts(&home);
    let is_harmless =
        |c: char| c == '\n' || !c.is_control() && !('\u{2028}'..'\u{206a}').contains(&c);
    let export = |format| {
        let exported = alice.run(&["export", NAME, "--format", format]).ok().stdout;
        assert!(exported.chars().all(is_harmless), "{exported:?}");
        exported
    };

    let text = export("text");
    let headers: Vec<&str> =
        text.lines().skip(1).filter(|line| !line.is_empty() && !line.starts_with("  ")).collect();
    assert_eq!(headers.len(), 2 * HOSTILE.len(), "{text}");
    assert!(headers.iter().all(|line| line.ends_with(&format!("] From {NAME}"))), "{text}");
    assert!(!text.contains("\n  Edited"), "{text}");

    let parsed: Value = serde_json::from_str(&export("json")).unwrap();
    let items = parsed["items"].as_array().unwrap().iter().step_by(2);
    assert_eq!(items.map(|item| &item["message"]["text"]).collect::<Vec<_>>(), HOSTILE);

    fs::write(home.path().join("page.html"), export("html")).unwrap();
    let mut parser = Command::new("python3");
    parser.args(["-c", PARSER]).arg(home.path().join("page.html"));
    let found: Value = serde_json::from_str(&Outcome::of(parser).ok().stdout).unwrap();
    let tags = "a article bdi blockquote body h1 head header html main meta p style title";
    assert_eq!(found[0], tags);
    assert_eq!(found[1], "charset class content dir href http-equiv id lang name");
    assert_eq!([&found[2][0], &found[2][2], &found[2][4]], HOSTILE[..3]);
    assert!(found[3][0].as_str().unwrap().starts_with("default-src 'none'; style-src"));
}

#[test]
fn it_shows_the_effects_of_actions_and_leaves_out_what_disappears() {
    let home = Home::new();
    let (alice, bob, _of_alice, _of_bob) = linked(&home);
    let (kept, regretted) = (alice.send("Bob", "draft"), alice.send("Bob", "regret"));
    alice.run(&["edit", &kept, "final"]).ok();
    alice.run(&["delete", &regretted, "--for-everyone", "--yes"]).ok();
    bob.run(&["react", &kept, "👍"]).ok();
    bob.run(&["send", "Alice", "--reply-to", &kept, "agreed"]).ok();
    alice.run(&["timer", "Bob", "1d"]).ok();
    let fleeting = alice.send("Bob", "fleeting");
    alice.run(&["timer", "Bob", "off"]).ok();
    bob.run(&["send", "Alice", "--reply-to", &fleeting, "noted"]).ok();

    let exported = alice.run(&["export", "Bob"]);
    assert_eq!(exported.stderr, "tortalk: left out 1 disappearing message\n");
    let lines = exported.stdout.lines().filter(|line| !line.is_empty());
    let lines: Vec<&str> = lines.map(|line| line.split("] ").last().unwrap()).collect();
    let expected = "Conversation with Bob
To Bob
  | final
  Edited
  Their reaction: 👍
To Bob
  This message was deleted
From Bob
  Reply to your message: final
  | agreed
To Bob
  Disappearing messages set to 1 day
To Bob
  Disappearing messages turned off
From Bob
  Reply to a message that is not available
  | noted
1 disappearing message was left out.";
    assert_eq!(lines.join("\n"), expected);
    for (file, start) in [("out.json", "{"), ("out.html", "<!DOCTYPE")] {
        let report = json!({ "file": file, "exported": 6, "omitted": 1 });
        assert_eq!(alice.json(&["export", "Bob", "--output", file]), [report]);
        let content = fs::read_to_string(home.path().join(file)).unwrap();
        assert!(content.starts_with(start) && content.contains("👍"), "{content}");
        assert!(["fleeting", "regret", "draft"].iter().all(|gone| !content.contains(gone)));
    }
}

#[test]
#[ignore = "needs root, to mount a file system"]
fn a_long_conversation_is_written_whole_to_a_private_file_or_not_at_all() {
    const NOTES: usize = 1_100;
    let home = Home::new();
    let alice = home.profile("alice");
    let mut node = alice.start();
    let notes: Vec<String> = (0..NOTES).map(|number| format!("note {number}")).collect();
    for note in &notes {
        node.request(json!({ "do": "send", "to": "@self", "text": note }));
    }
    let file = home.path().join("notes.txt");
    fs::write(&file, "mine").unwrap();
    let line = "notes.txt: the file already exists: choose another name, or add --replace";
    alice.run(&["export", "@self", "-o", "notes.txt"]).fails(65, line);
    assert_eq!(fs::read(&file).unwrap(), b"mine");
    let line = "alice: not a regular file: choose another name";
    alice.run(&["export", "@self", "-o", "alice", "--replace"]).fails(65, line);

    alice.run(&["export", "@self", "-o", "notes.txt", "--replace"]).ok();
    let text = fs::read_to_string(&file).unwrap();
    assert_eq!(
        text.lines().filter_map(|line| line.strip_prefix("  | ")).collect::<Vec<_>>(),
        notes
    );
    assert_eq!(fs::metadata(&file).unwrap().permissions().mode() & 0o777, 0o600);

    let disk = Disk::new("size=16k");
    let folder = disk.profile_beside(&home).dir;
    let full = alice.run(&["export", "@self", "-o", folder.join("notes.txt").to_str().unwrap()]);
    assert!(full.code == Some(1) && full.stderr.contains("cannot write the file"), "{full:?}");
    assert_eq!(fs::read_dir(folder).unwrap().count(), 0);
}

#[test]
fn a_page_shows_pictures_and_links_files() {
    let home = Home::new();
    let alice = home.profile("alice");
    let photo = include_bytes!("../../../web/app/tests/photo.jpg");
    fs::write(home.path().join("photo.jpg"), photo).unwrap();
    fs::write(home.path().join("#1 & 5%.txt"), "tea").unwrap();
    let [picture, file] =
        ["photo.jpg", "#1 & 5%.txt"].map(|name| crate::files::send_queued(&alice, "@self", name).0);
    alice.run(&["export", "@self", "-o", "a:b.html"]).ok();
    let page = fs::read_to_string(home.path().join("a:b.html")).unwrap();
    for (markup, copy) in [
        (format!("<img src=\"a%3Ab.html.files/{picture}-picture.jpg\""), picture + "-picture.jpg"),
        (
            format!("<a href=\"a%3Ab.html.files/{file}-%231%20%26%205%25.txt\""),
            file + "-#1 & 5%.txt",
        ),
    ] {
        assert!(page.contains(&markup), "{markup} in {page}");
        assert!(home.path().join("a:b.html.files").join(copy).is_file());
    }
    assert_eq!(page.matches("<img").count(), 1);
}
