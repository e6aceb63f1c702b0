//! `tortalk manual` leads to something readable, with the installed manual and without it.

use std::fs;
use std::path::Path;

use crate::common::{Home, Outcome};

#[test]
fn the_built_in_guide_stands_in_for_the_installed_manual() {
    let home = Home::new();
    let folder = home.path().canonicalize().unwrap();
    let program = folder.join("tortalk");
    tortalk_testkit::executable::copy(Path::new(env!("CARGO_BIN_EXE_tortalk")), &program);
    let printed = || Outcome::of(home.command_of(&program, &["manual"])).ok().stdout;

    let guide = fs::read_to_string(printed().trim_end()).unwrap();
    assert!(guide.contains("tortalk doctor"), "{guide}");
    home.run(&["init"]).ok();

    fs::create_dir_all(folder.join("manual/docs/guide")).unwrap();
    fs::write(folder.join("manual/docs/guide/install.html"), "").unwrap();
    assert_eq!(Path::new(printed().trim_end()), folder.join("manual/index.html"));
}
