//! The supported UI languages.

/// A language.
#[derive(Debug, PartialEq, Eq)]
pub struct Language {
    /// Its code, which is also its directory in `locales/`.
    pub code: &'static str,
    /// Its native name.
    pub name: &'static str,
    /// True if it is written from right to left.
    pub right_to_left: bool,
}

/// All languages. The first one is complete.
pub const LANGUAGES: &[Language] = &[
    Language { code: "en", name: "English", right_to_left: false },
    Language { code: "de", name: "Deutsch", right_to_left: false },
    Language { code: "es", name: "Español", right_to_left: false },
    Language { code: "fa", name: "فارسی", right_to_left: true },
    Language { code: "ar", name: "العربية", right_to_left: true },
    Language { code: "ru", name: "Русский", right_to_left: false },
    Language { code: "zh", name: "中文", right_to_left: false },
    Language { code: "my", name: "မြန်မာ", right_to_left: false },
];

impl Language {
    /// Finds a language by code or by locale name, such as `de_AT.UTF-8`.
    pub fn find(code: &str) -> &'static Self {
        let first = code.split(['-', '_', '.']).next().unwrap_or_default().to_lowercase();
        LANGUAGES.iter().find(|language| language.code == first).unwrap_or(&LANGUAGES[0])
    }
}
