//! UI preferences. They contain no secrets, and one file serves all profiles.

use std::fs;
use std::io;
use std::path::Path;

use serde::{Deserialize, Serialize};

/// Name of the preferences file in the profiles directory.
pub const FILE: &str = "window.toml";

/// The user's UI preferences.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Prefs {
    /// The colour theme.
    pub theme: Theme,
    /// The animation setting.
    pub animations: Animations,
    /// The zoom factor: 1 is 100 %.
    pub scale: f32,
    /// A language code; empty for the system language.
    pub language: String,
    /// The 12-hour or 24-hour clock.
    pub clock: Clock,
    /// The level of detail in notifications.
    pub notifications: Notifications,
    /// Keeps torTalk running when the window is closed.
    pub background: bool,
    /// Width and height of the window when it was last closed, in points.
    pub size: Option<[f32; 2]>,
    /// Position of the window when it was last closed, in points.
    pub place: Option<[f32; 2]>,
    /// The window was maximised; `size` and `place` are those from before that.
    pub maximized: bool,
}

/// The colour theme.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Theme {
    /// The system default.
    #[default]
    System,
    /// Always light.
    Light,
    /// Always dark.
    Dark,
}

/// The animation setting.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Animations {
    /// The system default.
    #[default]
    System,
    /// Always.
    On,
    /// Never.
    Off,
}

/// The format of the time of day.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Clock {
    /// The system locale's format.
    #[default]
    System,
    /// `3:57 PM`.
    Hours12,
    /// `15:57`.
    Hours24,
}

/// The level of detail in notifications.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Notifications {
    /// Sender and text.
    All,
    /// Only the sender.
    #[default]
    Names,
    /// Only that a message arrived.
    Hidden,
    /// No notifications.
    Off,
}

/// The selectable zoom factors.
pub const SCALES: [f32; 6] = [1.0, 1.1, 1.25, 1.5, 1.75, 2.0];

impl Default for Prefs {
    fn default() -> Self {
        Self {
            theme: Theme::System,
            animations: Animations::System,
            scale: 1.0,
            language: String::new(),
            clock: Clock::System,
            notifications: Notifications::Names,
            background: true,
            size: None,
            place: None,
            maximized: false,
        }
    }
}

impl Prefs {
    /// Reads the file. Missing or unreadable values fall back to the defaults.
    pub fn load(file: &Path) -> Self {
        let read = fs::read_to_string(file).map(|text| toml::from_str::<Self>(&text));
        let mut prefs = match read {
            Ok(Ok(prefs)) => prefs,
            Ok(Err(error)) => {
                tracing::warn!(
                    "{}: {}: using the default preferences",
                    file.display(),
                    error.message()
                );
                Self::default()
            }
            Err(_) => Self::default(),
        };
        prefs.scale = if prefs.scale.is_finite() { prefs.scale.clamp(0.5, 3.0) } else { 1.0 };
        prefs
    }

    /// Replaces the file atomically.
    ///
    /// # Errors
    ///
    /// If the directory is not writable.
    pub fn save(&self, file: &Path) -> io::Result<()> {
        let text = toml::to_string(self).map_err(io::Error::other)?;
        if let Some(folder) = file.parent() {
            fs::create_dir_all(folder)?;
        }
        let beside = file.with_extension("new");
        fs::write(&beside, text)?;
        fs::rename(&beside, file)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn prefs_round_trip_and_invalid_values_fall_back_to_defaults() {
        let dir = tempfile::tempdir().expect("a folder");
        let file = dir.path().join("deep").join(FILE);
        assert_eq!(Prefs::load(&file), Prefs::default());
        let prefs = Prefs { theme: Theme::Dark, scale: 1.5, ..Prefs::default() };
        prefs.save(&file).expect("it can be written");
        assert_eq!(Prefs::load(&file), prefs);
        fs::write(&file, "scale = nan\ntheme = \"dark\"").expect("it can be written");
        assert_eq!(Prefs::load(&file), Prefs { theme: Theme::Dark, ..Prefs::default() });
        fs::write(&file, "theme = 7").expect("it can be written");
        assert_eq!(Prefs::load(&file), Prefs::default());
    }
}
