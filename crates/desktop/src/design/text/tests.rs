use std::sync::Arc;

use eframe::egui::{
    Color32, Context, FontId, Galley, RawInput, Ui,
    epaint::text::{LayoutJob, TextFormat},
    pos2, vec2,
};
use unicode_segmentation::UnicodeSegmentation as _;

use super::{
    bidi::{self, RtlAlign},
    field, hit_test,
};
use crate::design::{theme, widgets::Field};

/// Lines and the order in which Chromium 148 shows their clusters, from left to right.
const CHROMIUM: &str = include_str!("chromium_order.tsv");

fn lines() -> impl Iterator<Item = (&'static str, &'static str)> {
    CHROMIUM.lines().filter_map(|line| line.split_once('\t'))
}

fn with_ui(mut test: impl FnMut(&mut Ui)) {
    let ctx = Context::default();
    theme::install(&ctx);
    ctx.add_font_provider(Arc::new(egui_system_font_provider::SystemFontProvider::new()));
    let mut done = false;
    let mut output = ctx.run_ui(RawInput::default(), |ui| {
        if !std::mem::replace(&mut done, true) {
            test(ui);
        }
    });
    output.textures_delta.clear(); // nothing is painted here
    assert!(done);
}

fn job(text: &str, wrap: f32) -> LayoutJob {
    let mut job = LayoutJob::simple_format(
        text.to_owned(),
        TextFormat::simple(FontId::proportional(18.0), Color32::WHITE),
    );
    job.wrap.max_width = wrap;
    job
}

fn layout(ui: &Ui, text: &str, wrap: f32) -> Arc<Galley> {
    bidi::layout(ui, job(text, wrap), RtlAlign::Fit)
}

/// The clusters of a text of one row, from left to right.
fn visual_order(text: &str, galley: &Galley) -> Vec<usize> {
    assert_eq!(galley.rows.len(), 1);
    let mut glyphs = galley.rows[0].glyphs.iter();
    let mut places: Vec<(f32, usize)> = Vec::new();
    for (n, cluster) in text.graphemes(true).enumerate() {
        let edges: Vec<f32> = glyphs
            .by_ref()
            .take(cluster.chars().count())
            .filter(|glyph| glyph.advance_width != 0.0)
            .flat_map(|glyph| [glyph.pos.x, glyph.max_x()])
            .collect();
        if !edges.is_empty() {
            places.push((edges.iter().sum::<f32>() / edges.len() as f32, n));
        }
    }
    places.sort_by(|a, b| a.0.total_cmp(&b.0));
    places.into_iter().map(|(_, n)| n).collect()
}

#[test]
fn order_is_chromiums() {
    with_ui(|ui| {
        let (mut all, mut wrong) = (0, 0);
        for (text, expected) in lines() {
            all += 1;
            let order = visual_order(text, &layout(ui, text, f32::INFINITY));
            let order = order.iter().map(usize::to_string).collect::<Vec<_>>().join(" ");
            if order != expected {
                wrong += 1;
                println!("{text:?}\n  chromium {expected}\n  here     {order}");
            }
        }
        println!("{wrong} of {all} lines differ");
        assert_eq!(wrong, 0);
    });
}

#[test]
fn rows_hold_the_text_one_glyph_a_char() {
    with_ui(|ui| {
        for wrap in [60.0, 130.0, 250.0, f32::INFINITY] {
            for (text, _) in lines() {
                let text = format!("{text}\n{text} abc");
                let mut seen = String::new();
                let galley = layout(ui, &text, wrap);
                for row in &galley.rows {
                    seen.extend(row.glyphs.iter().map(|glyph| glyph.chr));
                    seen.extend(row.ends_with_newline.then_some('\n'));
                }
                assert_eq!(seen, text);
                let mut vertices = galley.rows.iter().flat_map(|row| &row.visuals.mesh.vertices);
                assert!(
                    vertices.all(|vertex| vertex.pos.x.is_finite() && vertex.pos.y.is_finite())
                );
            }
        }
    });
}

#[test]
fn a_click_on_a_letter_goes_before_it() {
    with_ui(|ui| {
        for (text, _) in lines() {
            let galley = layout(ui, text, 250.0);
            let mut index = 0;
            for row in &galley.rows {
                for glyph in &row.glyphs {
                    if glyph.advance_width.abs() > 2.0 {
                        let x = row.pos.x + glyph.pos.x + glyph.advance_width * 0.25;
                        let cursor = field::galley_for_hit_test(&galley, x)
                            .cursor_from_pos(pos2(x, row.pos.y + 5.0).to_vec2());
                        assert_eq!(cursor.index.0, index, "{text:?}");
                        let caret = hit_test::caret_at(&galley, vec2(x, row.pos.y + 5.0));
                        assert_eq!(caret, index, "{text:?}");
                    }
                    index += 1;
                }
            }
        }
    });
}

#[test]
fn a_preview_has_one_line() {
    with_ui(|ui| {
        for (text, _) in lines() {
            let mut job = job(&format!("{text} שלום {text}\nx"), 200.0);
            job.wrap.max_rows = 1;
            let galley = bidi::layout(ui, job, RtlAlign::Fit);
            assert!(
                galley.elided && galley.rows.len() == 1 && galley.size().x <= 201.0,
                "{text:?} {:?}",
                galley.size()
            );
            assert!(galley.rows[0].glyphs.iter().any(|glyph| glyph.chr == '…'));
        }
    });
}

#[test]
fn galleys_live_as_long_as_eguis_glyph_texture() {
    let ctx = Context::default();
    theme::install(&ctx);
    let pass = || {
        let mut galley = None;
        let mut output =
            ctx.run_ui(RawInput::default(), |ui| galley = Some(layout(ui, "שלום abc", 100.0)));
        output.textures_delta.clear();
        galley.expect("the pass ran")
    };
    let first = pass();
    assert!(Arc::ptr_eq(&first, &pass()) && Arc::ptr_eq(&first, &pass()));
    // Make egui rebuild its glyph texture.
    ctx.all_styles_mut(|style| style.visuals.text_options.font_hinting ^= true);
    pass();
    assert!(!Arc::ptr_eq(&first, &pass()));
}

#[test]
fn an_isolated_name_leaves_the_sentence_alone() {
    with_ui(|ui| {
        let order = |text: &str| visual_order(text, &layout(ui, text, f32::INFINITY));
        let bare = order("by דני 12 ok"); // the number belongs to the Hebrew and goes left of it
        assert_eq!(bare, [0, 1, 2, 7, 8, 6, 5, 4, 3, 9, 10, 11]);
        let isolated = order("by \u{2068}דני\u{2069} 12 ok");
        assert_eq!(isolated, [0, 1, 2, 6, 5, 4, 8, 9, 10, 11, 12, 13]);
    });
}

#[test]
fn a_word_longer_than_a_line_breaks() {
    with_ui(|ui| {
        for word in ["ه", "ש", "abc", "ࢠس", "خ"] {
            let galley = layout(ui, &format!("שלום {}", word.repeat(400)), 200.0);
            assert!(
                galley.size().x <= 201.0 && galley.rows.len() > 8,
                "{word} {:?}",
                galley.size()
            );
        }
    });
}

#[test]
fn an_empty_line_begins_where_the_one_above_it_did() {
    with_ui(|ui| {
        for (text, x) in [("שלום\n", 300.0), ("hello\n", 0.0), ("hello\nשלום\n\n", 300.0)] {
            let galley = field::layout_multiline(ui, text, &[], Color32::WHITE, 300.0);
            let caret = galley.pos_from_cursor(galley.end()).center();
            assert!((caret.x - x).abs() < 2.0, "{text:?}: {caret}");
        }
    });
}

/// Unusual text from peers must not crash the app, in a field or at any width.
#[test]
fn any_text_can_be_shown() {
    let odd = [
        "",
        " ",
        "\n",
        "\nש\n\n",
        "ש ",
        " ש",
        "\u{64b}",
        "\u{64b}\u{64b}א",
        "א\r\nב\tג",
        "\u{202E}abc\u{202C} x",
        "\u{2067}abc",
        "\u{2069}\u{2066}א",
        "א\u{2029}ב abc",
        "א\u{2028}ב",
        "\u{200F}",
        "א\u{0}ב",
        "א\u{85}ב",
        "لا",
        "ﷺ",
        "א👨\u{200D}",
        "א\u{200D}\u{FE0F}",
        "א🇪",
        "א𐀀\u{10FFFF}",
        "ࢠسࢡ",
    ];
    let long = [
        "ש".repeat(3000),
        "אb".repeat(2000),
        format!("א {}", "b".repeat(2000)),
        "\u{202B}a".repeat(300),
        format!("א{}", "\u{5B0}".repeat(500)),
    ];
    with_ui(|ui| {
        ui.ctx().enable_accesskit();
        for (i, text) in odd.into_iter().map(String::from).chain(long.clone()).enumerate() {
            for width in [0.0, 1.0, 30.0, 300.0, f32::INFINITY] {
                let galley = layout(ui, &text, width);
                let count: usize =
                    galley.rows.iter().map(|row| row.char_count_including_newline().0).sum();
                assert_eq!(
                    count,
                    text.chars().count(),
                    "{:?} in {width}",
                    text.chars().take(9).collect::<String>()
                );
                hit_test::rects(&galley, 0..count);
                hit_test::caret_at(&galley, vec2(10.0, 10.0));
            }
            let mut text = text;
            for rows in [1, 4] {
                ui.push_id((i, rows), |ui| Field::new(&mut text, "odd").rows(rows, rows).show(ui));
            }
        }
    });
}

/// Documents why `bidi` cannot simply move the glyphs of epaint's galley. If this fails, check
/// whether egui now supports right-to-left text (its pull request 8577), and remove `bidi` and most
/// of `field`.
#[test]
fn epaint_still_miscounts_rtl_glyphs() {
    with_ui(|ui| {
        let galley = ui.fonts_mut(|fonts| fonts.layout_job(job("שלום", f32::INFINITY)));
        assert_eq!(galley.rows[0].glyphs.len(), 7, "four letters");
    });
}

#[test]
fn the_font_replaces_no_characters_by_context() {
    with_ui(|ui| {
        let width = |text: &str| {
            let galley = ui.painter().layout_no_wrap(
                text.to_owned(),
                FontId::proportional(100.0),
                Color32::BLACK,
            );
            galley.rows[0].glyphs[1].uv_rect.size.x
        };
        // Inter would show a multiplication sign, and one arrow for two characters.
        assert!((width("4x5") - width("axb")).abs() <= 1.0);
        assert!((width("->") - width("a>")).abs() <= 1.0);
    });
}
