//! Widget gallery: shows every widget, in the light and dark themes and in all scripts.
//!
//! `--rtl` mirrors the layout, `--scale 2` zooms, `--page text` shows text, and `--page dialog` and
//! `--page popup` show overlays. `--frames` prints the frame count and the mean frame time.

use std::time::{Duration, Instant};

use clap::{Parser, ValueEnum};
use eframe::egui::{self, Rect, ScrollArea, Sense, Ui, UiBuilder, ViewportBuilder, pos2, vec2};
use tortalk_desktop::design::{
    LayoutDirection, credits,
    icons::{self, DeliveryIcon, Icon, icon},
    theme::{self, Typography},
    widgets::{
        Anchor, AvatarSeed, ButtonKind, Field, MenuIcon, avatar, badge, button, dialog, galley,
        group, icon_button, label, line, line_label, list_row, menu, menu_row, online_dot, paint,
        progress, row, row_button, segmented_control, switch, switch_row,
    },
};

#[derive(Parser)]
struct Args {
    #[arg(long, value_enum, default_value = "controls")]
    page: Page,
    #[arg(long)]
    rtl: bool,
    #[arg(long, default_value_t = 1.0)]
    scale: f32,
    #[arg(long)]
    frames: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Page {
    Controls,
    Text,
    Icons,
    Dialog,
    Popup,
}

const PEOPLE: [(&str, &str, &str); 7] = [
    ("Bob", "Good. Then we both bring bread.", "14:01"),
    ("ليلى حداد", "أراك غدًا عند محطة Central Station، لا تنسَ التذاكر!", "13:20"),
    ("דני לוי", "נפגש ב-12/05 בשעה 9:00", "12:48"),
    ("陈美玲", "明天下午三点在图书馆门口见，好吗？", "Yesterday"),
    ("नमिता शर्मा", "कल सुबह स्टेशन पर मिलते हैं 🚉", "Thu"),
    ("မောင်မောင်", "မနက်ဖြန် တွေ့မယ်နော်", "Wed"),
    ("สมชาย ใจดี", "พรุ่งนี้เจอกันที่ห้องสมุดนะ", "12 Mar"),
];

const SAMPLE_MESSAGES: [&str; 10] = [
    "Meet at 18:00 بالقرب من المحطة ok?",
    "أراك غدًا (الساعة 18:30) عند محطة Central Station، لا تنسَ التذاكر!",
    "می‌خواهم کتاب‌ها را بخوانم؛ قیمت ۱۲۳٬۴۵۶ تومان «خوب» است.",
    "התקציב הוא 1,250.50 ש״ח (לא כולל מע״מ), נפגש ב-12/05 בשעה 9:00.",
    "明天下午三点在图书馆门口见，好吗？我会带上那本书，还有你上次忘在我家的雨伞。",
    "कल सुबह दस बजे स्टेशन पर मिलते हैं। क्षितिज भी आएगा।",
    "မနက်ဖြန် မနက် ၁၀ နာရီမှာ ဘူတာရုံမှာ တွေ့ကြမယ်။",
    "พรุ่งนี้สิบโมงเช้าเจอกันที่สถานี อย่าลืมตั๋วนะ",
    "👋🏽 👩🏾‍💻 👨‍👩‍👧‍👦 🇮🇷 🇮🇱 🏴‍☠️ #️⃣ ☎️ ok 😀 ❤️ ❤ שלום",
    "First line\nשורה שנייה עם English\nسطر ثالث",
];

struct Gallery {
    args: Args,
    halves: [Half; 2],
    frames: u32,
    busy: Duration,
}

/// The input state of one half of the window.
struct Half {
    name: String,
    arabic: String,
    secret: String,
    long: String,
    draft: String,
    on: bool,
    chosen: usize,
}

impl Default for Half {
    fn default() -> Self {
        Self {
            name: String::new(),
            arabic: "مرحبا Bob، كيف حالك؟".to_owned(),
            secret: "correct horse".to_owned(),
            long: "שורה ראשונה\n\nEnglish line\n".to_owned(),
            draft: String::new(),
            on: true,
            chosen: 1,
        }
    }
}

impl eframe::App for Gallery {
    fn ui(&mut self, ui: &mut Ui, _: &mut eframe::Frame) {
        let start = Instant::now();
        let all = ui.ctx().content_rect();
        let halves = [
            (egui::Theme::Light, all.with_max_x(all.center().x)),
            (egui::Theme::Dark, all.with_min_x(all.center().x)),
        ];
        for ((theme, rect), half) in halves.into_iter().zip(&mut self.halves) {
            let place = UiBuilder::new().max_rect(rect).id_salt(theme);
            ui.scope_builder(place, |ui| {
                ui.set_style(ui.ctx().style_of(theme));
                ui.set_clip_rect(rect);
                let t = theme::of(ui);
                ui.painter().rect_filled(rect, 0, t.page);
                let column = LayoutDirection::of(ui).column();
                let inside = UiBuilder::new().max_rect(rect.shrink(24.0)).layout(column);
                ui.scope_builder(inside, |ui| match self.args.page {
                    Page::Controls | Page::Dialog | Page::Popup => controls(ui, half),
                    Page::Text => text_page(ui, half),
                    Page::Icons => icons_page(ui),
                });
            });
        }
        show_overlay(ui, self.args.page, all);
        self.frames += 1;
        self.busy += start.elapsed();
        if self.args.frames {
            println!("{} frames, {:?} each", self.frames, self.busy / self.frames);
        }
    }
}

fn face(name: &str) -> AvatarSeed<'_> {
    AvatarSeed { key: name.as_bytes(), name, ..AvatarSeed::default() }
}

fn controls(ui: &mut Ui, half: &mut Half) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let width = ui.available_width();
    label(ui, Typography::Title, t.text, "Verify \u{2068}דני\u{2069}");
    label(ui, Typography::Body, t.soft, "Every part in one window, and each of them in its place.");
    ui.add_space(16.0);
    ui.horizontal(|ui| {
        button(ui, ButtonKind::Primary, Some(Icon::Copy), "Copy invite", None);
        ui.add_space(8.0);
        button(ui, ButtonKind::Secondary, None, "إرسال 👍🏽", None);
        ui.add_space(8.0);
        button(ui, ButtonKind::Danger, None, "They do not match", None);
        ui.add_space(8.0);
        ui.add_enabled_ui(false, |ui| {
            button(ui, ButtonKind::Secondary, Some(Icon::Camera), "Scan", None)
        });
    });
    ui.add_space(16.0);
    Field::new(&mut half.name, "Your name").show(ui);
    ui.add_space(8.0);
    Field::new(&mut half.arabic, "Search").icon(Icon::Search).show(ui);
    ui.add_space(8.0);
    Field::new(&mut half.secret, "Passphrase").password().error(Some("Not this one")).show(ui);
    ui.add_space(16.0);

    let (rect, _) = ui.allocate_exact_size(vec2(width, 40.0), Sense::hover());
    if switch(ui, side.start(rect, 20.0), half.on, false, "Safety").clicked() {
        half.on = !half.on;
    }
    switch(ui, side.start(rect, 72.0), true, true, "Connecting");
    let options = ["Light", "Dark", "כמו המערכת"];
    if let Some(chosen) = segmented_control(ui, side.end(rect, 0.0), &options, half.chosen) {
        half.chosen = chosen;
    }
    icon_button(ui, side.start(rect, 124.0), Icon::ArrowBack, "Back");
    icon_button(ui, side.start(rect, 164.0), Icon::Ellipsis, "More");
    ui.add_space(8.0);
    let (rect, _) = ui.allocate_exact_size(vec2(width, 4.0), Sense::hover());
    progress(ui, rect, 0.45, "Connecting");
    ui.add_space(16.0);

    group(ui, "This laptop", |ui| {
        switch_row(ui, "Open at login", "Off: you start it yourself.", &mut half.on);
        row_button(ui, "Network diagnostics", "");
        let rect = row(ui, "Version", "", 80.0);
        line_label(ui, side.end(rect, 16.0), Anchor::End, Typography::Small, t.soft, "0.1.0", 80.0);
    });
    for (i, (name, last, time)) in PEOPLE.iter().enumerate().take(4) {
        let (rect, _, fill) = list_row(ui, 64.0, &format!("{name}, {last}, {time}"), i == 1);
        let at = side.start(rect, 30.0);
        avatar(ui, at, 44.0, &face(name));
        if i < 2 {
            online_dot(ui, at, 44.0, fill);
        }
        let time = line(
            ui,
            side.at_end(rect, 12.0, 22.0),
            Anchor::End,
            Typography::Small,
            t.soft,
            time,
            80.0,
        );
        let room = rect.width() - 64.0 - 12.0;
        let (top, below) = (side.at(rect, 64.0, 22.0), side.at(rect, 64.0, 43.0));
        line(ui, top, Anchor::Start, Typography::Strong, t.text, name, room - time.width() - 8.0);
        let taken = if i == 0 {
            icons::delivery_icon(
                ui,
                side.at_end(rect, 20.0, 43.0),
                16.0,
                DeliveryIcon::WithCarrier,
                t.soft,
            );
            16.0
        } else {
            badge(ui, side.at_end(rect, 12.0, 43.0), "3").width()
        };
        line(ui, below, Anchor::Start, Typography::Small, t.soft, last, room - taken - 8.0);
    }
}

fn text_page(ui: &mut Ui, half: &mut Half) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let room = ui.available_height() - 176.0;
    ScrollArea::vertical().max_height(room).auto_shrink(false).show(ui, |ui| {
        let width = ui.available_width();
        for (i, text) in SAMPLE_MESSAGES.iter().enumerate() {
            let mine = i % 3 == 1;
            let galley =
                galley(ui, Typography::Body, t.text, text, width * 0.82 - 24.0, usize::MAX);
            let size = galley.size() + vec2(24.0, 16.0);
            let (row, _) = ui.allocate_exact_size(vec2(width, size.y), Sense::hover());
            let (from, to) = if mine { (width - size.x, width) } else { (0.0, size.x) };
            let bubble = side.between(row, from, to);
            ui.painter().rect_filled(bubble, 16, if mine { t.outgoing } else { t.incoming });
            paint(ui, bubble.min + vec2(12.0, 8.0), galley);
            ui.add_space(8.0);
        }
    });
    ui.add_space(8.0);
    Field::new(&mut half.long, "Lines").rows(2, 4).show(ui);
    ui.add_space(8.0);
    Field::new(&mut half.draft, "Message \u{2068}דני\u{2069}")
        .rows(1, 6)
        .enter_submits()
        .end_space(40.0)
        .show(ui);
}

fn icons_page(ui: &mut Ui) {
    let t = theme::of(ui);
    let side = LayoutDirection::of(ui);
    let all = ui.max_rect();
    icons::logo(ui, side.at(all, 36.0, 36.0), 72.0, t.accent_fill, t.selected);
    let states = [
        DeliveryIcon::Waiting,
        DeliveryIcon::WithCarrier,
        DeliveryIcon::AtRelay,
        DeliveryIcon::Delivered,
        DeliveryIcon::Read,
        DeliveryIcon::Failed,
    ];
    for (i, state) in states.into_iter().enumerate() {
        let x = 110.0 + 56.0 * i as f32;
        icons::delivery_icon(ui, side.at(all, x, 24.0), 32.0, state, state.color(t));
        icons::delivery_icon(ui, side.at(all, x, 60.0), 16.0, state, state.color(t));
    }
    let across = (all.width() / 44.0) as usize;
    for (i, glyph) in Icon::ALL.iter().enumerate() {
        let (x, y) = ((i % across) as f32 * 44.0 + 20.0, (i / across) as f32 * 44.0 + 120.0);
        icon(ui, side.at(all, x, y), 20.0, *glyph, t.soft);
    }
    for (i, (name, ..)) in PEOPLE.iter().enumerate() {
        avatar(ui, side.at(all, 36.0 + 72.0 * i as f32, 640.0), 56.0, &face(name));
    }
    for (i, credit) in credits().iter().enumerate() {
        let words = format!("{} · {} · {}", credit.name, credit.author, credit.licence);
        let at = side.at(all, 0.0, 700.0 + 20.0 * i as f32);
        line(ui, at, Anchor::Start, Typography::Small, t.soft, &words, all.width());
    }
}

fn show_overlay(ui: &mut Ui, page: Page, all: Rect) {
    let t = theme::of(ui);
    let closed = match page {
        Page::Dialog => dialog(ui, "Verify Bob", 464.0, |ui| {
            label(ui, Typography::Title, t.text, "Verify Bob");
            ui.add_space(4.0);
            label(ui, Typography::Body, t.soft, "Compare these numbers in person or on a call.");
            ui.add_space(20.0);
            label(ui, Typography::Digits, t.text, "20571 88302 41975 60213");
            ui.add_space(20.0);
            ui.horizontal(|ui| {
                button(ui, ButtonKind::Primary, Some(Icon::BadgeCheck), "They match", Some(204.0));
                ui.add_space(8.0);
                button(ui, ButtonKind::Danger, None, "They do not match", Some(204.0));
            });
        }),
        Page::Popup => {
            let from = Rect::from_center_size(pos2(all.center().x, 60.0), vec2(36.0, 36.0));
            menu(ui, "More", from, |ui| {
                menu_row(ui, MenuIcon::Icon(Icon::BadgeCheck), "Verify Bob", "", false);
                menu_row(ui, MenuIcon::Avatar(face("Bob")), "Bob", "Ctrl 1", true);
                menu_row(ui, MenuIcon::Danger(Icon::Ban), "Block", "", false);
            })
        }
        _ => false,
    };
    if closed {
        ui.ctx().send_viewport_cmd(egui::ViewportCommand::Close);
    }
}

fn main() -> eframe::Result {
    let args = Args::parse();
    let viewport =
        ViewportBuilder::default().with_inner_size([1280.0, 860.0]).with_position([0.0, 0.0]);
    let options = eframe::NativeOptions { viewport, ..Default::default() };
    eframe::run_native(
        "look",
        options,
        Box::new(|cc| {
            let start = Instant::now();
            theme::install(&cc.egui_ctx);
            if args.frames {
                println!("fonts and colours: {:?}", start.elapsed());
            }
            if args.rtl {
                LayoutDirection::Rtl.set(&cc.egui_ctx);
            }
            cc.egui_ctx.set_zoom_factor(args.scale);
            let halves = Default::default();
            Ok(Box::new(Gallery { args, halves, frames: 0, busy: Duration::ZERO }))
        }),
    )
}
