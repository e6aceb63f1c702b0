use std::fs;
use std::process::Command;

use super::*;

/// An invite with a relay, of typical length.
const ADDRESS: &str = "mesh:agfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzajzo4hkq7ixl\
    5lkgvdgyngh5tglrwfjdnhog6rf35qploh4tm4uvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnvww23lnnv\
    wwqcainojswyylzfzsxqylnobwgkan37ulsioc2uddvwzh3pdgwal5b3gi7327xnmj4ldwxalvmqnpj6ymols7jm";

#[test]
fn files_are_read_whatever_their_name() {
    let dir = tempfile::tempdir().expect("a folder");
    let file = dir.path().join("a code.txt");
    let picture = Code::new("hello").expect("short").picture(5);
    save_now(picture.clone(), &file).expect("our own folder");
    let hello = Ok(vec!["hello".to_owned()]);
    assert_eq!(read_file(&file), hello);
    let [width, height] = picture.size.map(|side| side as u32);
    let picture = image::RgbaImage::from_raw(width, height, picture.rgba).expect("four bytes");
    for format in [image::ImageFormat::WebP, image::ImageFormat::Jpeg] {
        let rgb = image::DynamicImage::from(picture.clone()).into_rgb8();
        rgb.save_with_format(&file, format).expect("our own folder");
        assert_eq!(read_file(&file), hello);
    }
}

#[test]
fn unreadable_images_fail_fast() {
    let dir = tempfile::tempdir().expect("a folder");
    let file = dir.path().join("a.png");
    assert_eq!(read_file(&file), Err(ReadError::Unreadable(io::ErrorKind::NotFound)));
    assert!(matches!(read_file(dir.path()), Err(ReadError::Unreadable(_))));
    for bytes in [&b""[..], b"hello, this is text", b"\x89PNG\r\n\x1A\n"] {
        fs::write(&file, bytes).expect("our own file");
        assert_eq!(read_file(&file), Err(ReadError::NotAPicture));
    }
    // A few bytes that claim to be a huge image.
    let mut head = b"IHDR".to_vec();
    head.extend([100_000_u32.to_be_bytes(), 100_000_u32.to_be_bytes()].concat());
    head.extend([8, 0, 0, 0, 0]);
    let mut sum = flate2::Crc::new();
    sum.update(&head);
    let sum = sum.sum().to_be_bytes();
    let data = b"\0\0\0\0IDAT\x35\xAF\x06\x1E";
    let png = [&b"\x89PNG\r\n\x1A\n\0\0\0\x0D"[..], &head, &sum, data].concat();
    fs::write(&file, png).expect("our own file");
    assert_eq!(read_file(&file), Err(ReadError::TooLarge));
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
    let text = read_file(&picture.with_extension("png"));
    assert_eq!(text, Ok(vec![ADDRESS.to_ascii_uppercase()]));
    let letters = Command::new("pdftotext").arg(&page).arg("-").output().expect("it came along");
    let letters = String::from_utf8_lossy(&letters.stdout).split_whitespace().collect::<String>();
    assert_eq!(letters, "torTalk".to_owned() + &ADDRESS.to_ascii_uppercase());
}

#[test]
fn overlong_text_has_no_code() {
    assert!(Code::new(&"a".repeat(2953)).is_some());
    assert!(Code::new(&"a".repeat(2954)).is_none());
}
