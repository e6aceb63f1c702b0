//! Secret fields keep no undo history, and are empty when their form is opened again.

use eframe::egui::{Event, Key, Modifiers, vec2};
use egui_kittest::kittest::Queryable as _;
use tortalk_desktop::state::{Action, BackendEvent, Effect, Page, RecoveryOp, Secret};
use tortalk_desktop::system::sheet;
use tortalk_node::control::protocol::Status;
use tortalk_node::recovery::Code;

use crate::fixtures::{self, populated_state, put_status};
use crate::view::{Window, click, names, sized, type_into};

const SECRET: &str = "tin kettle moon";

fn settings() -> Window {
    let mut state = populated_state();
    state.handle_event(BackendEvent::HasPassphrase(true));
    put_status(&mut state, Status { recovery: Some(true), ..fixtures::status() });
    state.handle_action(Action::Navigate(Page::Settings));
    sized(state, vec2(1280.0, 3000.0))
}

fn press(window: &mut Window, modifiers: Modifiers, key: Key) {
    window.key_press_modifiers(modifiers, key);
    window.run();
}

fn shows_value(window: &Window, text: &str) -> bool {
    window.query_all_by_value(text).count() > 0
}

/// Opens a form, with its secrets shown.
fn open_form(window: &mut Window, opener: &str) {
    window.get_all_by_label(opener).next().expect("the button is shown").click();
    window.run();
    if names(window, "Show").iter().any(|name| name == "Show") {
        click(window, "Show");
    }
}

#[test]
fn no_secret_returns_by_undo_or_in_a_reopened_form() {
    let fields = [
        ("Change…", "Current passphrase"),
        ("Change…", "New passphrase"),
        ("Change…", "Confirm passphrase"),
        ("Back up…", "Backup passphrase"),
        ("Recover…", "Recovery code"),
    ];
    for (opener, field) in fields {
        let mut window = settings();
        open_form(&mut window, opener);
        type_into(&mut window, field, SECRET);
        assert!(shows_value(&window, SECRET), "{field}");
        // In an ordinary field, replacing the selection records an undo step.
        press(&mut window, Modifiers::COMMAND, Key::A);
        window.event(Event::Text("other".to_owned()));
        window.run();
        press(&mut window, Modifiers::COMMAND, Key::Z);
        assert!(shows_value(&window, "other") && !shows_value(&window, SECRET), "{field}");

        press(&mut window, Modifiers::COMMAND, Key::A);
        window.event(Event::Text(SECRET.to_owned()));
        window.run();
        click(&mut window, "Cancel");
        open_form(&mut window, opener);
        type_into(&mut window, field, "x");
        for _ in 0..3 {
            assert!(shows_value(&window, "x"), "{field}");
            press(&mut window, Modifiers::COMMAND, Key::Z);
        }
    }
}

#[test]
fn a_whole_sheet_in_the_invite_field_moves_its_code_to_the_code_field() {
    const INVITE: &str = "mesh:acfiry65oqe7dfp5klns2pf2lvzmuzyjx4ozieq36n2iqanub5xvzngwmwda";
    let (mut window, code) = (settings(), Code::from_bytes([7; 16]).to_text());
    window.get_all_by_label("Recover…").last().expect("the button is shown").click();
    window.run();
    type_into(&mut window, "Invite on the sheet (mesh:…)", &sheet::text(&code, INVITE));
    assert!(shows_value(&window, INVITE) && shows_value(&window, &code));
    press(&mut window, Modifiers::COMMAND, Key::Z);
    assert!(shows_value(&window, INVITE));
}

#[test]
fn the_key_store_is_chosen_only_with_the_passphrase_and_the_code() {
    let mut window = settings();
    click(&mut window, "Choose protection…");
    let card = names(&window, "System key store. ").remove(0);
    click(&mut window, &card);
    let changes = |window: &Window| {
        let effects = window.state().effects.iter();
        effects.filter(|effect| matches!(effect, Effect::Recover(_))).cloned().collect::<Vec<_>>()
    };
    type_into(&mut window, "Current passphrase", SECRET);
    click(&mut window, "Use the key store");
    assert_eq!(changes(&window), []);
    let code = Code::from_bytes([7; 16]).to_text().to_string();
    type_into(&mut window, "Recovery code", &code);
    click(&mut window, "Use the key store");
    let (passphrase, code) = (Some(Secret::new(SECRET.into())), Some(Secret::new(code)));
    assert_eq!(changes(&window), [Effect::Recover(RecoveryOp::UseKeyStore { passphrase, code })]);
}
