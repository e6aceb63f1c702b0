//! The Fluent files, embedded in the binary.

use tortalk_node::control::protocol::Text;

macro_rules! files {
    ($($code:literal),+ $(,)?) => {
        /// Returns a language's sources, one per area of the UI.
        fn of_app(code: &str) -> &'static [&'static str] {
            match code {
                $($code => &[
                    include_str!(concat!("../../locales/", $code, "/common.ftl")),
                    include_str!(concat!("../../locales/", $code, "/side.ftl")),
                    include_str!(concat!("../../locales/", $code, "/talk.ftl")),
                    include_str!(concat!("../../locales/", $code, "/people.ftl")),
                    include_str!(concat!("../../locales/", $code, "/chat.ftl")),
                    include_str!(concat!("../../locales/", $code, "/reconnect.ftl")),
                    include_str!(concat!("../../locales/", $code, "/settings.ftl")),
                    include_str!(concat!("../../locales/", $code, "/system.ftl")),
                    include_str!(concat!("../../locales/", $code, "/lock.ftl")),
                    include_str!(concat!("../../locales/", $code, "/errors.ftl")),
                    include_str!(concat!("../../locales/", $code, "/backup.ftl")),
                    include_str!(concat!("../../locales/", $code, "/protect.ftl")),
                    include_str!(concat!("../../locales/", $code, "/files.ftl")),
                    include_str!(concat!("../../locales/", $code, "/phones.ftl")),
                    include_str!(concat!("../../locales/", $code, "/offgrid.ftl")),
                    include_str!(concat!("../../locales/", $code, "/direct.ftl")),
                    include_str!(concat!("../../locales/", $code, "/routes.ftl")),
                    include_str!(concat!("../../locales/", $code, "/groups.ftl")),
                    include_str!(concat!("../../locales/", $code, "/devices.ftl")),
                    include_str!(concat!("../../locales/", $code, "/calls.ftl")),
                ],)+
                _ => &[],
            }
        }
    };
}

files!("en", "de", "es", "fa", "ar", "ru", "zh", "my");

/// Returns a language's sources: the app's own, and those that the front ends share.
pub(super) fn of(code: &str) -> Vec<&'static str> {
    [of_app(code), Text::catalogue(code)].concat()
}
