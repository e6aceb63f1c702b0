//! Keys, and the limits of the encoders. The parsers' tests are in spec/vectors/attachments.json.

use std::collections::BTreeSet;

use tortalk_files::{Contents, FileKey, FormatError, Manifest, Report, ReportState};
use tortalk_model::bytes::LayoutError;
use tortalk_model::entropy::Entropy as _;
use tortalk_model::{FileId, RelayKey};
use tortalk_testkit::Seeded;

fn key() -> FileKey {
    FileKey::from_bytes([4; 32])
}

// req: ATT-01
#[test]
fn equal_content_gets_a_random_key_and_so_another_id_and_other_hashes() {
    let (mut entropy, mut same) = (Seeded::new(1), Seeded::new(1));
    let [first, second] = [(); 2].map(|()| FileKey::generate(&mut entropy));
    assert_eq!([*first.as_bytes(), *second.as_bytes()], [same.bytes(), same.bytes()]);
    assert_ne!(first.hasher().chunk(b"equal"), second.hasher().chunk(b"equal"));
    let id = |key| Contents::with_inline(key, b"equal".to_vec()).expect("small").file_id();
    assert_ne!(id(first), id(second));
}

#[test]
fn no_two_derived_secrets_are_equal() {
    let mut secrets = vec![key().hasher().chunk(&[]), key().hasher().page(&[])];
    for bytes in [[1; 32], [2; 32]] {
        let relay = RelayKey::from_bytes(bytes);
        secrets.extend([*key().blob_key(&relay), *key().drop_token(&relay)]);
        secrets.extend([[1; 32], [2; 32]].map(|salt| *key().write_token(&relay, &salt)));
        secrets.push(*key().storage_key(&bytes));
    }
    assert_eq!(BTreeSet::from_iter(&secrets).len(), secrets.len());
}

// req: ATT-04
#[test]
fn a_field_over_its_limit_is_not_encoded() {
    type Fill = fn(&mut Manifest, usize);
    let fields: [(&str, usize, Fill); 4] = [
        ("name", 255, |manifest, len| manifest.name = "x".repeat(len)),
        ("media_type", 255, |manifest, len| manifest.media_type = "x".repeat(len)),
        ("caption", 4096, |manifest, len| manifest.caption = "x".repeat(len)),
        ("preview", 12_288, |manifest, len| manifest.preview = vec![1; len]),
    ];
    let too_long =
        |field, limit| FormatError::Layout(LayoutError::TooLong { field, found: limit + 1, limit });
    for (field, limit, fill) in fields {
        let contents = Contents::with_pages(key(), 1, vec![[5; 32]]).expect("one page");
        let mut manifest = Manifest::new(String::new(), contents);
        fill(&mut manifest, limit);
        assert_eq!(Manifest::parse(&manifest.to_bytes().expect(field)).as_ref(), Ok(&manifest));
        fill(&mut manifest, limit + 1);
        assert_eq!(manifest.to_bytes(), Err(too_long(field, limit)));
    }
    assert_eq!(Contents::with_inline(key(), vec![1; 57_345]), Err(too_long("inline", 57_344)));
}

// req: ATT-06
#[test]
fn the_number_of_pages_must_fit_the_size() {
    for (size, pages) in [(0, 1), (1, 0), (1, 2), ((128 << 20) + 1, 1)] {
        let contents = Contents::with_pages(key(), size, vec![[5; 32]; pages]);
        assert_eq!(contents, Err(FormatError::Size), "{size} bytes in {pages} pages");
    }
}

// req: ATT-10
#[test]
fn a_report_that_would_be_refused_or_misread_is_not_encoded() {
    let encode = |state| Report::new(FileId::from_bytes([1; 32]), 1, state).to_bytes();
    for ranges in [vec![], vec![0..1, 3..3], vec![0..5, 4..9], vec![7..9, 0..5]] {
        assert_eq!(encode(ReportState::Want(ranges)), Err(FormatError::Ranges));
    }
    let singles = |count| ReportState::Want((0..count).map(|n| n..n + 1).collect());
    assert!(encode(singles(255)).is_ok() && encode(singles(256)).is_err());
    let disguised = ReportState::Unknown { code: 8, data: Vec::new() };
    assert_eq!(encode(disguised), Err(FormatError::KnownCode(8)));
}

#[test]
fn debug_output_has_no_name_content_or_blob_id() {
    let contents = Contents::with_inline(key(), b"secret".to_vec()).expect("small");
    assert_eq!(format!("{:?}", Manifest::new("name".to_owned(), contents)), "Manifest(6 bytes)");
    let state = ReportState::AtRelay { relay: RelayKey::from_bytes([1; 32]), blob_id: [2; 32] };
    assert_eq!(format!("{state:?}"), "ReportState(2)");
}

#[test]
fn the_largest_manifests_fit_into_a_timed_message() {
    use tortalk_files::{Contents, FileKey, FileKind, Layout, Manifest};
    let key = || FileKey::from_bytes([1; 32]);
    let paged = |size| {
        Contents::with_pages(
            key(),
            size,
            vec![[2; 32]; Layout::new(size).unwrap().pages() as usize],
        )
        .unwrap()
    };
    for (kind, preview, contents) in [
        (FileKind::PICTURE, 12_288, paged(64 << 30)),
        (FileKind::CARRIED_PICTURE, 57_344, paged(128 << 20)),
        (FileKind::PICTURE, 1024, Contents::with_inline(key(), vec![3; 57_344]).unwrap()),
    ] {
        let mut manifest = Manifest::new("n".repeat(255), contents);
        (manifest.kind, manifest.preview) = (kind, vec![4; preview]);
        (manifest.media_type, manifest.caption) = ("m".repeat(255), "c".repeat(4096));
        let bytes = manifest.to_bytes().unwrap();
        assert!(bytes.len() + 6 <= tortalk_model::limits::BODY_BYTES_MAX);
        assert!(Manifest::parse(&bytes).unwrap() == manifest);
    }
}
