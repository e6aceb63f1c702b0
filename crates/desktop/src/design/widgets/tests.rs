//! Widget tests by mouse, keyboard and accessibility tree.

use std::time::Duration;

use eframe::egui::{
    Context, Event, FontFamily, FontId, Key, Modifiers, RawInput, Rect, Ui, ViewportId,
    accesskit::Toggled, pos2, vec2,
};
use egui_kittest::{
    Harness,
    kittest::{NodeT as _, Queryable as _},
};

use super::*;
use crate::design::{direction::LayoutDirection, fonts, icons::Icon, theme};

/// Creates a window of 400 × 300 points with only the bundled fonts.
fn window<'a, S: 'a>(
    side: LayoutDirection,
    state: S,
    view: impl FnMut(&mut Ui, &mut S) + 'a,
) -> Harness<'a, S> {
    let setup = move |ctx: &Context| {
        theme::install(ctx);
        side.set(ctx);
    };
    let builder = Harness::builder().with_size(vec2(400.0, 300.0)).allow_missing_glyphs();
    builder.with_context_setup(setup).build_ui_state(view, state)
}

fn click<S>(harness: &mut Harness<'_, S>, x: f32, y: f32) {
    harness.hover_at(pos2(x, y));
    harness.drag_at(pos2(x, y));
    harness.drop_at(pos2(x, y));
    harness.run();
}

#[test]
fn right_to_left_text_is_typed_and_clicked_in_a_field_of_one_line() {
    let mut harness = window(LayoutDirection::Ltr, String::new(), |ui, text| {
        Field::new(text, "Your name").show(ui);
    });
    let field = harness.get_by_label("Your name");
    field.focus();
    let rect = field.rect();
    for letter in ["ש", "ל", "ו", "ם"] {
        harness.event(Event::Text(letter.to_owned()));
    }
    harness.run();
    assert_eq!(harness.state(), "שלום");

    // The text starts at the right edge.
    click(&mut harness, rect.right() - 1.0, rect.center().y);
    harness.event(Event::Text("1".to_owned()));
    harness.run();
    assert_eq!(harness.state(), "1שלום");

    // Its end is at the far left, and the left arrow moves towards it.
    harness.key_press(Key::ArrowLeft);
    harness.event(Event::Text("2".to_owned()));
    harness.run();
    assert_eq!(harness.state(), "1ש2לום");
    click(&mut harness, rect.left() + 1.0, rect.center().y);
    harness.event(Event::Text("3".to_owned()));
    harness.run();
    assert_eq!(harness.state(), "1ש2לום3");
}

#[test]
fn an_empty_field_has_its_caret_where_one_will_write() {
    for (side, rows) in [
        (LayoutDirection::Ltr, 1),
        (LayoutDirection::Ltr, 3),
        (LayoutDirection::Rtl, 1),
        (LayoutDirection::Rtl, 3),
    ] {
        let mut harness = window(side, String::new(), move |ui, text| {
            Field::new(text, "Your name").rows(rows, rows).show(ui);
        });
        let rect = harness.get_by_label("Your name").rect();
        harness.get_by_label("Your name").focus();
        harness.run();
        let ime = harness.output().platform_output.ime.expect("somebody writes");
        let start = if side.is_rtl() { rect.right() } else { rect.left() };
        let caret = ime.cursor_rect.center().x;
        assert!((caret - start).abs() < 3.0, "{side:?}, {rows}: {caret} in {rect}");
    }
}

#[test]
fn a_passphrase_is_hidden_from_screen_readers() {
    let mut harness = window(LayoutDirection::Ltr, "geheim".to_owned(), |ui, text| {
        Field::new(text, "Passphrase").password().show(ui);
    });
    harness.run();
    assert_eq!(harness.get_by_label("Passphrase").value().as_deref(), Some("••••••"));
}

#[test]
fn enter_sends_and_shift_enter_begins_a_line() {
    let mut harness = window(LayoutDirection::Ltr, (String::new(), 0), |ui, (text, sent)| {
        let field = Field::new(text, "Write").rows(1, 6).enter_submits().show(ui);
        *sent += u32::from(enter_pressed(ui, &field));
    });
    harness.get_by_label("Write").focus();
    harness.event(Event::Text("a".to_owned()));
    harness.key_press_modifiers(Modifiers::SHIFT, Key::Enter);
    harness.event(Event::Text("b".to_owned()));
    harness.run();
    assert_eq!(*harness.state(), ("a\nb".to_owned(), 0));
    harness.key_press(Key::Enter);
    harness.run();
    assert_eq!(*harness.state(), ("a\nb".to_owned(), 1));
}

#[test]
fn a_switch_toggles_by_keyboard() {
    let mut harness = window(LayoutDirection::Ltr, false, |ui, on| {
        if switch(ui, pos2(40.0, 40.0), *on, false, "Safety").clicked() {
            *on = !*on;
        }
    });
    harness.key_press(Key::Tab);
    harness.key_press(Key::Space);
    harness.run();
    assert!(*harness.state());
    let told = harness.get_by_label("Safety").accesskit_node().toggled();
    assert_eq!(told, Some(Toggled::True));
}

#[test]
fn a_dialog_closes_by_esc_and_by_a_click_beside_it() {
    let mut harness = window(LayoutDirection::Ltr, true, |ui, open| {
        if *open
            && dialog(ui, "Add contact", 300.0, |ui| {
                button(ui, ButtonKind::Primary, None, "Go", None)
            })
        {
            *open = false;
        }
    });
    harness.run();
    harness.get_by_role_and_label(Role::Dialog, "Add contact");
    click(&mut harness, 200.0, 150.0);
    assert!(*harness.state(), "a click into it");
    harness.key_press(Key::Escape);
    harness.run();
    assert!(!*harness.state());
    assert!(harness.query_by_label("Go").is_none());

    *harness.state_mut() = true;
    harness.run();
    click(&mut harness, 5.0, 5.0);
    assert!(!*harness.state());
}

#[test]
fn the_click_that_opens_a_popup_does_not_close_it() {
    let mut harness = window(LayoutDirection::Ltr, false, |ui, open| {
        let from = Rect::from_min_size(pos2(10.0, 10.0), vec2(60.0, 30.0));
        if click_area(ui, from, "more", "More").clicked() {
            *open = !*open;
        }
        if *open
            && popup(ui, "Menu", from, 200.0, |ui| {
                menu_row(ui, MenuIcon::Icon(Icon::X), "Mute", "", false)
            })
        {
            *open = false;
        }
    });
    click(&mut harness, 20.0, 20.0);
    assert!(*harness.state());
    harness.get_by_label("Mute").click();
    harness.run();
    assert!(*harness.state(), "its rows are not beside it");
    click(&mut harness, 20.0, 20.0);
    assert!(!*harness.state());
    click(&mut harness, 20.0, 20.0);
    click(&mut harness, 390.0, 290.0);
    assert!(!*harness.state());
}

#[test]
fn controls_are_mirrored_in_right_to_left_layouts() {
    for (side, from) in [(LayoutDirection::Ltr, 0.0), (LayoutDirection::Rtl, 400.0)] {
        let mut harness = window(side, false, move |ui, on| {
            let column = side.column();
            ui.with_layout(column, |ui| {
                button(ui, ButtonKind::Primary, Some(Icon::Copy), "Copy", None);
                switch_row(ui, "Start", "", on);
                ui.horizontal(|ui| {
                    button(ui, ButtonKind::Secondary, None, "First", None);
                    button(ui, ButtonKind::Secondary, None, "Second", None);
                });
            });
        });
        harness.run();
        let distance = |name: &str| {
            let rect = harness.get_by_label(name).rect();
            (rect.left() - from).abs().min((rect.right() - from).abs())
        };
        assert!(distance("Copy") < 12.0, "{side:?}: {}", distance("Copy"));
        assert!(distance("First") < distance("Second"), "{side:?}");
        let switch = harness.get_all_by_label("Start").last().expect("a switch").rect();
        assert!((switch.center().x - from).abs() > 300.0, "{side:?}: {switch:?}");
    }
}

#[test]
fn an_idle_window_does_not_repaint() {
    // Bypass the harness, which disables the caret and all animations.
    let ctx = Context::default();
    theme::install(&ctx);
    let mut text = "a".to_owned();
    let mut delay = Duration::ZERO;
    for second in 0..9 {
        let input = RawInput { time: Some(f64::from(second)), focused: true, ..Default::default() };
        let mut output = ctx.run_ui(input, |ui| {
            Field::new(&mut text, "Your name").show(ui).request_focus();
            switch(ui, pos2(40.0, 80.0), second > 2, false, "Safety");
        });
        output.textures_delta.clear();
        delay = output.viewport_output[&ViewportId::ROOT].repaint_delay;
    }
    assert_eq!(delay, Duration::MAX);
}

#[test]
fn every_icon_has_a_glyph() {
    let mut harness = window(LayoutDirection::Ltr, (), |ui, ()| {
        let font = FontId::new(16.0, FontFamily::Name(fonts::ICONS.into()));
        for icon in Icon::ALL {
            let glyph = char::from_u32(*icon as u32).expect("a character");
            assert!(ui.fonts_mut(|fonts| fonts.has_glyph(&font, glyph)), "{icon:?}");
        }
    });
    harness.run();
}

#[test]
fn a_menu_widens_for_a_long_row() {
    let width = |words: &'static str| {
        let mut harness = window(LayoutDirection::Ltr, (), move |ui, ()| {
            let from = Rect::from_min_size(pos2(10.0, 10.0), vec2(60.0, 30.0));
            let row = |ui: &mut Ui| menu_row(ui, MenuIcon::Icon(Icon::X), words, "", false);
            let _close = menu(ui, "Menu", from, row);
        });
        harness.run();
        harness.get_by_label(words).rect().width()
    };
    assert!((width("Mute") - 240.0).abs() < 1.0);
    assert!(width("Verschwindende Nachrichten einstellen…") > 280.0);
}

#[test]
fn the_padding_of_a_field_takes_clicks() {
    let mut harness = window(LayoutDirection::Ltr, String::new(), |ui, text| {
        let frame = Rect::from_min_size(pos2(10.0, 100.0), vec2(300.0, 44.0));
        Field::new(text, "Message").show_in(ui, frame);
    });
    click(&mut harness, 100.0, 101.0);
    assert!(harness.get_by_label("Message").is_focused());
    click(&mut harness, 100.0, 250.0);
    let pos = pos2(100.0, 143.0);
    harness.hover_at(pos);
    harness.event(Event::MiddleClickPaste { pos, text: "pasted".into() });
    harness.run();
    assert_eq!(harness.state(), "pasted");
}
