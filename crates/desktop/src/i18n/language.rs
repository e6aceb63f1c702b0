//! The supported UI languages.

/// A language.
#[derive(Debug, PartialEq, Eq)]
pub struct Language {
    /// Its code, which is also its directory in `locales/`.
    pub code: &'static str,
    /// Its native name.
    pub name: &'static str,
    /// Its English name, for a host that has no font for the native one.
    pub english_name: &'static str,
    /// True if it is written from right to left.
    pub right_to_left: bool,
}

/// All languages. The first one is complete.
pub const LANGUAGES: &[Language] = &[
    Language { code: "en", name: "English", english_name: "English", right_to_left: false },
    Language { code: "de", name: "Deutsch", english_name: "German", right_to_left: false },
    Language { code: "es", name: "Español", english_name: "Spanish", right_to_left: false },
    Language { code: "fa", name: "فارسی", english_name: "Persian", right_to_left: true },
    Language { code: "ar", name: "العربية", english_name: "Arabic", right_to_left: true },
    Language { code: "ru", name: "Русский", english_name: "Russian", right_to_left: false },
    Language { code: "zh", name: "中文", english_name: "Chinese", right_to_left: false },
    Language {
        code: "my", name: "မြန်မာ", english_name: "Burmese", right_to_left: false
    },
];

impl Language {
    /// Finds a language by code or by locale name, such as `de_AT.UTF-8`.
    pub fn find(code: &str) -> &'static Self {
        let first = code.split(['-', '_', '.']).next().unwrap_or_default().to_lowercase();
        LANGUAGES.iter().find(|language| language.code == first).unwrap_or(&LANGUAGES[0])
    }
}
