//! UI preferences. They contain no secrets, and one file serves all profiles.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

/// Name of the preferences file in the profiles directory.
pub const FILE: &str = "window.toml";

/// Far more lines than the file has. Salvaging takes quadratic time.
const SALVAGED_LINES_MAX: usize = 200;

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
    /// The id of the microphone for calls; empty for the system's default.
    pub microphone: String,
    /// The same for the speaker.
    pub speaker: String,
    /// Width and height of the window, in points.
    pub size: Option<[f32; 2]>,
    /// Position of the window, in points.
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

/// The level of detail in notifications, ordered from the least to the most strict.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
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
            microphone: String::new(),
            speaker: String::new(),
            size: None,
            place: None,
            maximized: false,
        }
    }
}

impl Prefs {
    /// Reads the file. Missing or unreadable values fall back to the defaults.
    pub fn load(file: &Path) -> Self {
        Self::read(file).or_else(|| Self::salvage(file)).unwrap_or_default()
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

    fn read(file: &Path) -> Option<Self> {
        Self::parse(&fs::read_to_string(file).ok()?)
            .inspect_err(|error| tracing::warn!("{}: {}", file.display(), error.message()))
            .ok()
    }

    fn parse(text: &str) -> Result<Self, toml::de::Error> {
        let mut prefs: Self = toml::from_str(text)?;
        prefs.scale = if prefs.scale.is_finite() { prefs.scale.clamp(0.5, 3.0) } else { 1.0 };
        Ok(prefs)
    }

    /// Reads the valid lines of a damaged file.
    fn salvage(file: &Path) -> Option<Self> {
        let bytes = fs::read(file).ok()?;
        let (mut prefs, mut least) = (Self::default(), Notifications::All);
        let mut valid = String::new();
        for line in String::from_utf8_lossy(&bytes).lines().take(SALVAGED_LINES_MAX) {
            let longer = format!("{valid}{line}\n");
            match Self::parse(&longer) {
                Ok(parsed) => (prefs, valid) = (parsed, longer),
                // A mistyped value must not make notifications show more.
                Err(_) if line.contains("notifications") => least = Notifications::Hidden,
                Err(_) => {}
            }
        }
        prefs.notifications = prefs.notifications.max(least);
        Some(prefs)
    }

    /// Returns these preferences with the values in which `new` differs from `old`.
    fn with_changes(self, old: &Self, new: &Self) -> Self {
        fn pick<T: PartialEq>(stored: T, old: T, new: T) -> T {
            if new == old { stored } else { new }
        }
        let geometry = |prefs: &Self| (prefs.size, prefs.place, prefs.maximized);
        let (size, place, maximized) = pick(geometry(&self), geometry(old), geometry(new));
        Self {
            theme: pick(self.theme, old.theme, new.theme),
            animations: pick(self.animations, old.animations, new.animations),
            scale: pick(self.scale, old.scale, new.scale),
            language: pick(&self.language, &old.language, &new.language).clone(),
            clock: pick(self.clock, old.clock, new.clock),
            notifications: pick(self.notifications, old.notifications, new.notifications),
            background: pick(self.background, old.background, new.background),
            microphone: pick(&self.microphone, &old.microphone, &new.microphone).clone(),
            speaker: pick(&self.speaker, &old.speaker, &new.speaker).clone(),
            size,
            place,
            maximized,
        }
    }
}

/// The preferences file, which the apps of other profiles change too.
pub(crate) struct PrefsFile {
    path: PathBuf,
    /// This app's preferences when it last loaded or saved them.
    saved: Prefs,
    /// The preferences whose saving has failed last.
    unsaved: Option<Prefs>,
}

impl Drop for PrefsFile {
    /// Retries a failed save, because the disk may have room again.
    fn drop(&mut self) {
        if let Some(Err(error)) = self.unsaved.take().map(|prefs| self.save(&prefs)) {
            tracing::warn!(%error, "could not save the preferences");
        }
    }
}

impl PrefsFile {
    /// Loads the file.
    pub(crate) fn open(path: PathBuf) -> (Self, Prefs) {
        let prefs = Prefs::load(&path);
        (Self { path, saved: prefs.clone(), unsaved: None }, prefs)
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Writes only the values that this app has changed.
    pub(crate) fn save(&mut self, prefs: &Prefs) -> io::Result<()> {
        let stored = Prefs::read(&self.path).unwrap_or_else(|| self.saved.clone());
        let outcome = stored.with_changes(&self.saved, prefs).save(&self.path);
        self.unsaved = outcome.is_err().then(|| prefs.clone());
        outcome?;
        self.saved.clone_from(prefs);
        Ok(())
    }

    /// Adopts the notification setting from the file, unless this app's own is not saved yet.
    pub(crate) fn follow_notifications(&mut self, prefs: &mut Prefs) {
        if prefs.notifications == self.saved.notifications
            && let Some(stored) = Prefs::read(&self.path)
        {
            prefs.notifications = stored.notifications;
            self.saved.notifications = stored.notifications;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_apps_keep_each_others_changes() {
        let dir = tempfile::tempdir().expect("a folder");
        let path = dir.path().join(FILE);
        let (mut first, mut moved) = PrefsFile::open(path.clone());
        let (mut second, mut private) = PrefsFile::open(path.clone());
        private.notifications = Notifications::Hidden;
        second.save(&private).expect("it can be written");
        moved.place = Some([5.0, 5.0]);
        first.save(&moved).expect("it can be written");
        let both = Prefs { place: moved.place, ..private };
        assert_eq!(Prefs::load(&path), both);

        first.follow_notifications(&mut moved);
        assert_eq!(moved, both);
        // A damaged file must not make notifications show more.
        fs::write(&path, "theme = 7").expect("it can be written");
        first.follow_notifications(&mut moved);
        assert_eq!(moved, both);
    }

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

    #[test]
    fn a_failed_save_is_repeated_at_the_end() {
        let dir = tempfile::tempdir().expect("a folder");
        let path = dir.path().join(FILE);
        let (mut file, mut prefs) = PrefsFile::open(path.clone());
        prefs.notifications = Notifications::Hidden;
        fs::create_dir(&path).expect("a folder in the file's place");
        assert!(file.save(&prefs).is_err());
        fs::remove_dir(&path).expect("it is empty");
        drop(file);
        assert_eq!(Prefs::load(&path), prefs);
    }

    #[test]
    fn a_bad_line_keeps_the_others_and_does_not_reveal_more_in_notifications() {
        let dir = tempfile::tempdir().expect("a folder");
        let file = dir.path().join(FILE);
        let notifications = Notifications::Hidden;
        let expected = Prefs { clock: Clock::Hours24, notifications, ..Prefs::default() };
        for lines in [
            &b"scale = \"big\"\nnotifications = \"hidden\""[..],
            b"notifications = \"hidden\"\ntheme = dark",
            b"# caf\xe9\nnotifications = \"hidden\"",
            b"notifications = hiden",
            b"notifications = \"all\"\nnotifications = \"hidden\"",
        ] {
            fs::write(&file, [lines, b"\nclock = \"hours24\"\n"].concat()).expect("a file");
            assert_eq!(Prefs::load(&file), expected, "{}", lines.escape_ascii());
        }
    }
}
