use std::process::Command;

use super::*;

fn entry(folder: &Path, program: &str) -> Autostart {
    let arguments = ["--profile".into(), "a b%$\"\\".into()];
    Autostart::new(folder, Path::new(program), &arguments).expect("text")
}

fn file(folder: &Path) -> PathBuf {
    folder.join(format!("{APP_ID}.desktop"))
}

#[test]
#[ignore = "needs desktop-file-utils"]
fn it_is_on_after_it_was_turned_on() {
    let dir = tempfile::tempdir().expect("a folder");
    let folder = dir.path().join("autostart");
    let here = entry(&folder, "/opt/tor talk/tortalk-desktop");
    assert!(!here.is_on());
    here.turn_off().expect("off already");
    here.turn_on().expect("our own folder");
    assert!(here.is_on());

    let text = fs::read_to_string(file(&folder)).expect("written");
    let command =
        r#"Exec="/opt/tor talk/tortalk-desktop" "--hidden" "--profile" "a b%%\\$\\"\\\\""#;
    assert!(text.lines().any(|line| line == command), "{text}");
    let validated = Command::new("desktop-file-validate").arg(file(&folder)).output();
    let output = validated.expect("desktop-file-validate is installed");
    assert!(output.status.success() && output.stdout.is_empty(), "{output:?}");

    here.turn_off().expect("our own file");
    assert!(!here.is_on() && fs::read_dir(folder).expect("there").next().is_none());
}

#[test]
fn a_program_that_still_exists_keeps_its_entry() {
    let dir = tempfile::tempdir().expect("a folder");
    let installed = dir.path().join("a\\\"b $%%`");
    fs::write(&installed, "").expect("our own folder");
    let old = entry(dir.path(), installed.to_str().expect("text"));
    old.turn_on().expect("our own folder");
    entry(dir.path(), "/second/copy").repair_if_moved().expect("nothing to do");
    assert_eq!(fs::read_to_string(file(dir.path())).expect("there"), old.entry);
}

#[test]
fn a_program_that_has_moved_is_followed() {
    let dir = tempfile::tempdir().expect("a folder");
    let (old, new) = (entry(dir.path(), "/old/place"), entry(dir.path(), "/new/place"));
    new.repair_if_moved().expect("nothing to do");
    assert!(!new.is_on());
    old.turn_on().expect("our own folder");
    new.repair_if_moved().expect("our own folder");
    assert!(fs::read_to_string(file(dir.path())).expect("there").contains("\"/new/place\""));

    // An entry that the user disabled in the desktop's settings stays disabled.
    let off = new.entry.clone() + "Hidden=true\n";
    fs::write(file(dir.path()), &off).expect("our own file");
    old.repair_if_moved().expect("nothing to do");
    assert!(!old.is_on());
    assert_eq!(fs::read_to_string(file(dir.path())).expect("there"), off);
}
