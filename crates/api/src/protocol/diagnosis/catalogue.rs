//! The Fluent files that the front ends share.

use crate::protocol::Text;

macro_rules! sources {
    ($language:literal) => {
        &[
            include_str!(concat!("../../../locales/", $language, "/views.ftl")),
            include_str!(concat!("../../../locales/", $language, "/diagnosis.ftl")),
            include_str!(concat!("../../../locales/", $language, "/apps.ftl")),
        ]
    };
}

impl Text {
    /// Returns the Fluent sources of all shared messages in a language, or else in English: those
    /// of views, relay states, errors and findings, and the labels of the apps.
    ///
    /// A program that calls it only in a constant embeds only that language.
    pub const fn catalogue(language: &str) -> &'static [&'static str] {
        match language.as_bytes() {
            b"ar" => sources!("ar"),
            b"de" => sources!("de"),
            b"es" => sources!("es"),
            b"fa" => sources!("fa"),
            b"my" => sources!("my"),
            b"ru" => sources!("ru"),
            b"zh" => sources!("zh"),
            _ => sources!("en"),
        }
    }
}
