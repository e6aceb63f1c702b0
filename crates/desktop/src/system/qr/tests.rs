use std::fs;
use std::process::Command;

use super::*;

/// An invite with a relay, of typical length.
const ADDRESS: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzajzo4hkq7ixl\
    5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnv\
    wwqcainojswyylzfzsxqylnobwgkan37ulsioc2uddvwzh3pdgwal5b3gi7327xnmj4ldwxalvmqnpj6ymols7jm";

/// This test program cannot be a worker; `tests/app/invites.rs` uses one.
pub(super) fn scan_here(bytes: &[u8]) -> Vec<String> {
    let image = image::load_from_memory(bytes).expect("a picture").into_luma8();
    let size = [image.width() as usize, image.height() as usize];
    tortalk_qr::find(tortalk_qr::Gray { size, light: image.into_raw() })
}

#[test]
#[ignore = "needs poppler"]
fn a_printed_page_can_be_read() {
    let dir = tempfile::tempdir().expect("a folder");
    let (page, picture) = (dir.path().join("page.pdf"), dir.path().join("page"));
    fs::write(&page, Code::new(ADDRESS).expect("it fits").page()).expect("our own folder");
    let mut paper = Command::new("pdftoppm");
    paper.args(["-r", "100", "-png", "-singlefile"]).arg(&page).arg(&picture);
    let output = paper.output().expect("pdftoppm is installed");
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    let texts = scan_here(&fs::read(picture.with_extension("png")).expect("it was written"));
    assert_eq!(texts, [ADDRESS.to_ascii_uppercase()]);
    let letters = Command::new("pdftotext").arg(&page).arg("-").output().expect("it came along");
    let letters = String::from_utf8_lossy(&letters.stdout).split_whitespace().collect::<String>();
    assert_eq!(letters, "torTalk".to_owned() + &ADDRESS.to_ascii_uppercase());
}

#[test]
fn overlong_text_has_no_code() {
    assert!(Code::new(&"a".repeat(2953)).is_some());
    assert!(Code::new(&"a".repeat(2954)).is_none());
}
