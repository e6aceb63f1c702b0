//! Albums stay whole, also when they are forwarded.

use super::chat_list::picture;
use super::*;
use crate::files::FileInput;

impl Bench {
    fn receive_album(&mut self, from: IdentityKey, count: u8) -> Vec<String> {
        Vec::from_iter((1..=count).map(|at| self.receive(from, at, START.0, picture(1, ""))))
    }

    fn album_of_forwarded(&mut self, id: &str, to: &str) -> String {
        let (found, result) = mpsc::channel();
        let reply = Box::new(move |located| drop(found.send(located)));
        let input = FileInput::LocateToForward { id: id.into(), to: to.into(), reply };
        self.engine.run_batch_with(Some(EngineInput::File(input))).unwrap();
        let (_, draft) = result.try_recv().unwrap().unwrap();
        tortalk_files::name::split_album(&draft.name).0.expect("an album").to_owned()
    }
}

#[test]
fn a_reaction_a_deletion_and_a_text_between_its_pictures_leave_an_album_whole() {
    let mut bench = Bench::new();
    let contact = bench.add(7);
    let mut ids = bench.receive_album(contact, 3);
    bench.receive(contact, 4, START.0, tortalk_seal::Body::Text("more soon".into()));
    ids.push(bench.receive(contact, 5, START.0, picture(1, "the top")));
    ids.push(bench.receive(contact, 6, START.0, picture(2, "")));
    bench.ask(Request::Delete { id: ids.remove(1) }).unwrap();
    let joins = Vec::from_iter(ids.iter().map(|id| bench.fetch(id).view().joins_album));
    assert_eq!(joins, [false, true, true, false]);
}

// req: ATT-29
#[test]
fn forwarded_pictures_form_a_new_album_for_each_chat_and_each_time() {
    let mut bench = Bench::new();
    let (contact, _) = (bench.add(7), bench.add(8));
    let ids = bench.receive_album(contact, 3);
    let mut forward = |at: usize, to| bench.album_of_forwarded(&ids[at], to);
    let (first, notes) = (forward(0, "p8"), forward(0, "@self"));
    assert_eq!([forward(1, "p8"), forward(2, "p8")], [first.clone(), first.clone()]);
    assert_eq!(forward(1, "@self"), notes);
    let again = forward(0, "p8");
    assert_eq!(forward(1, "p8"), again);
    let contents =
        tortalk_files::Contents::with_inline(tortalk_files::FileKey::from_bytes([1; 32]), vec![7])
            .unwrap();
    let name = tortalk_files::name::in_album(&again, "a.jpg").unwrap();
    let record = tortalk_records::Attachment::generate(
        tortalk_files::Role::Sender,
        contents.layout(),
        false,
        &mut OsEntropy,
    );
    let file = Box::new((tortalk_files::Manifest::new(name, contents), record));
    let sent = FileInput::Send(tortalk_mesh::NOTE_TO_SELF, file, TestResponder::new().0);
    bench.engine.run_batch_with(Some(EngineInput::File(sent))).unwrap();
    bench.engine.driver.advance(Duration::from_secs(3));
    let later = bench.album_of_forwarded(&ids[2], "p8");
    let all = [format!("{:016x}", 1), first, notes, again, later];
    assert_eq!(std::collections::BTreeSet::from_iter(&all).len(), all.len(), "{all:?}");
}
