//! The bundled fonts and their credits.

use std::{
    io::Read as _,
    sync::{Arc, OnceLock},
};

use eframe::egui::{FontData, FontDefinitions, FontFamily, epaint::text::VariationCoords};
use flate2::read::GzDecoder;

use super::text::emoji;

/// Name of the icon font family.
pub(super) const ICONS: &str = "icons";

struct FontFiles {
    inter: Vec<u8>,
    mono: Vec<u8>,
    icons: Vec<u8>,
    emoji: Vec<u8>,
}

/// Returns the fonts, decompressed once per process.
fn unpacked() -> &'static FontFiles {
    static FONTS: OnceLock<FontFiles> = OnceLock::new();
    FONTS.get_or_init(|| {
        std::thread::scope(|scope| {
            let emoji = scope.spawn(|| unpack(include_bytes!("../../assets/fonts/twemoji.ttf.gz")));
            FontFiles {
                inter: unpack(include_bytes!("../../assets/fonts/inter.ttf.gz")),
                mono: unpack(include_bytes!("../../assets/fonts/mono.ttf.gz")),
                icons: unpack(include_bytes!("../../assets/fonts/lucide.ttf.gz")),
                emoji: emoji.join().expect("unpacking a font of our own does not panic"),
            }
        })
    })
}

fn unpack(packed: &[u8]) -> Vec<u8> {
    let mut font = Vec::with_capacity(packed.len() * 5 / 2);
    GzDecoder::new(packed).read_to_end(&mut font).expect("the program's own fonts are whole");
    font
}

/// Returns the font definitions: Inter in three weights and a font for code, each falling back to
/// colour emoji, and the icon font.
/// egui uses system fonts for all other scripts.
pub(super) fn definitions() -> FontDefinitions {
    let files = unpacked();
    let mut fonts = FontDefinitions::empty();
    for (name, weight) in [("regular", 400.0), ("medium", 500.0), ("semibold", 600.0)] {
        let mut inter = FontData::from_static(&files.inter);
        inter.tweak.coords = VariationCoords::new([(b"wght", weight)]);
        fonts.font_data.insert(name.into(), Arc::new(inter));
        let chain = vec![name.to_owned(), emoji::FAMILY.to_owned()];
        fonts.families.insert(FontFamily::Name(name.into()), chain.clone());
        if name == "regular" {
            fonts.families.insert(FontFamily::Proportional, chain);
        }
    }
    fonts.font_data.insert("mono".into(), Arc::new(FontData::from_static(&files.mono)));
    let chain = ["mono", "regular", emoji::FAMILY].map(str::to_owned);
    fonts.families.insert(FontFamily::Monospace, chain.into());
    fonts.font_data.insert(ICONS.into(), Arc::new(FontData::from_static(&files.icons)));
    fonts.families.insert(FontFamily::Name(ICONS.into()), vec![ICONS.into()]);
    emoji::install(&mut fonts, &files.emoji);
    fonts
}

/// A bundled third-party work.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Credit {
    /// The name of the work.
    pub name: &'static str,
    /// The author.
    pub author: &'static str,
    /// The short name of the licence.
    pub licence: &'static str,
    /// The full licence text.
    pub text: &'static str,
}

/// Returns the works that the credits page must list.
pub fn credits() -> &'static [Credit] {
    &[
        Credit {
            name: "Inter",
            author: "The Inter Project Authors",
            licence: "SIL Open Font License 1.1",
            text: include_str!("../../assets/fonts/inter-LICENSE.txt"),
        },
        Credit {
            name: "JetBrains Mono",
            author: "The JetBrains Mono Project Authors",
            licence: "SIL Open Font License 1.1",
            text: include_str!("../../assets/fonts/mono-LICENSE.txt"),
        },
        Credit {
            name: "Twemoji",
            author: "Twitter, Inc. and other contributors",
            licence: "Pictures CC BY 4.0, font SIL Open Font License 1.1",
            text: include_str!("../../assets/fonts/twemoji-LICENSE.md"),
        },
        Credit {
            name: "Lucide",
            author: "Lucide Icons and Contributors, Cole Bemis",
            licence: "ISC, MIT",
            text: include_str!("../../assets/fonts/lucide-LICENSE.txt"),
        },
    ]
}
