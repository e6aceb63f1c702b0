use super::*;
use crate::crash::log::FileId;

const FILE: FileId = FileId(0);

fn three() -> [Op; 3] {
    let write = |offset| Op::Write { file: FILE, offset, bytes: vec![1; 1024] };
    [Op::Create { name: "a".into(), file: FILE }, write(0), write(1024)]
}

#[test]
fn variant_names_round_trip() {
    let ops = three();
    let pending: Vec<&Op> = ops.iter().collect();
    let all = CrashVariant::all(&pending, 3);
    for choice in &all {
        assert_eq!(choice.to_string().parse(), Ok(*choice));
    }
    assert_eq!(all.len(), 3 + 3 + 3 + 2 + 2 + 3);
    for bad in ["", "without", "without-x", "nowhere-3"] {
        assert!(bad.parse::<CrashVariant>().is_err(), "{bad}");
    }
    assert_eq!(CrashVariant::all(&[], 3), [CrashVariant::All, CrashVariant::Nothing]);
    assert_eq!(CrashVariant::few(&pending).len(), 3);
}

#[test]
fn variant_determines_each_outcome() {
    let ops = three();
    let pending: Vec<&Op> = ops.iter().collect();
    let fates = |choice: CrashVariant| -> Vec<OpOutcome> {
        choice.fates(&pending, 1, 1).into_iter().map(|(_, fate)| fate).collect()
    };
    assert_eq!(fates(CrashVariant::All), [OpOutcome::Whole; 3]);
    assert_eq!(fates(CrashVariant::Nothing), []);
    assert_eq!(
        fates(CrashVariant::Without(1)),
        [OpOutcome::Whole, OpOutcome::Lost, OpOutcome::Whole]
    );
    assert_eq!(fates(CrashVariant::Only(2)), [OpOutcome::Whole, OpOutcome::Lost, OpOutcome::Whole]);
    assert_eq!(
        fates(CrashVariant::Head(512)),
        [OpOutcome::Whole, OpOutcome::Whole, OpOutcome::Head(512)]
    );
}

#[test]
fn random_variants_are_deterministic() {
    let ops = three();
    let pending: Vec<&Op> = ops.iter().collect();
    let fates = |seed, cut, number| CrashVariant::Random(number).fates(&pending, seed, cut);
    assert_eq!(fates(1, 2, 3), fates(1, 2, 3));
    let some: Vec<_> = (0..64).map(|number| fates(1, 2, number)).collect();
    let swapped = |fates: &[(usize, OpOutcome)]| fates[1].0 > fates[2].0;
    assert!(some.iter().any(|fates| swapped(fates)));
    assert!(
        some.iter().any(|fates| fates[1].1 == OpOutcome::Lost && fates[2].1 == OpOutcome::Whole)
    );
    assert!(some.iter().all(|fates| fates[0].0 == 0), "names keep their order");
}
