//! Times and dates in the user's locale: `15:57` or `3:57 PM`, then Yesterday, Thu, 12 Mar.

use std::env;
use std::time::Duration;

use icu_calendar::week::WeekInformation;
use icu_datetime::fieldsets::{E, MD, MDE, T, YM, YMD, YMDE};
use icu_datetime::input::{Date as IcuDate, Time};
use icu_datetime::preferences::HourCycle;
use icu_datetime::{DateTimeFormatter, DateTimeFormatterPreferences, NoCalendarFormatter};
use icu_locale_core::Locale;
use jiff::civil::{Date, DateTime};
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan as _, ZonedDateTime};

use super::Translator;
use crate::prefs::Clock;

/// The CLDR formatters of one locale.
pub(super) struct Formats {
    time: NoCalendarFormatter<T>,
    weekday: DateTimeFormatter<E>,
    date: DateTimeFormatter<MD>,
    date_with_year: DateTimeFormatter<YMD>,
    day: DateTimeFormatter<MDE>,
    day_with_year: DateTimeFormatter<YMDE>,
    month: DateTimeFormatter<YM>,
    first_weekday: i8,
}

impl Formats {
    /// Names are in the app's `language`. The order of fields and the hour cycle follow `system`,
    /// a POSIX or BCP 47 locale name.
    pub(super) fn new(language: &str, system: &str, clock: Clock) -> Self {
        const HAS_DATA: &str = "the compiled data has a fallback for every locale";
        // The C locale has a 24-hour clock.
        let system = parse(system).or_else(|| parse("en-GB")).unwrap_or(Locale::UNKNOWN);
        let mut locale = parse(language).unwrap_or(Locale::UNKNOWN);
        locale.id.region = system.id.region;
        let mut prefs = DateTimeFormatterPreferences::from(&locale);
        prefs.hour_cycle = Some(match clock {
            Clock::Hours12 => HourCycle::H12,
            Clock::System if has_12_hours(&system) => HourCycle::H12,
            Clock::System | Clock::Hours24 => HourCycle::H23,
        });
        Self {
            time: NoCalendarFormatter::try_new(prefs, T::hm()).expect(HAS_DATA),
            weekday: DateTimeFormatter::try_new(prefs, E::medium()).expect(HAS_DATA),
            date: DateTimeFormatter::try_new(prefs, MD::medium()).expect(HAS_DATA),
            date_with_year: DateTimeFormatter::try_new(prefs, YMD::medium()).expect(HAS_DATA),
            day: DateTimeFormatter::try_new(prefs, MDE::medium()).expect(HAS_DATA),
            day_with_year: DateTimeFormatter::try_new(prefs, YMDE::medium()).expect(HAS_DATA),
            month: DateTimeFormatter::try_new(prefs, YM::long()).expect(HAS_DATA),
            first_weekday: WeekInformation::try_new((&system).into()).expect(HAS_DATA).first_weekday
                as i8,
        }
    }
}

/// Returns the name of the locale that the system uses for times.
pub fn system_locale() -> String {
    let variable = |name: &str| env::var(name).ok().filter(|value| !value.is_empty());
    let posix = ["LC_ALL", "LC_TIME", "LANG"].into_iter().find_map(variable);
    posix.or_else(sys_locale::get_locale).unwrap_or_default()
}

/// Formats the time of day.
pub fn time(words: &Translator, unix_ms: u64) -> String {
    local(unix_ms)
        .and_then(|at| time_of_day(words, at.datetime()))
        .unwrap_or_else(|| "–".to_owned())
}

/// Formats a timestamp for a list: the time if today, the weekday within a week, otherwise the
/// date.
pub fn short(words: &Translator, unix_ms: u64, now: u64) -> String {
    let Some((day, today)) = days(unix_ms, now) else { return time(words, unix_ms) };
    if day == today {
        return time(words, unix_ms);
    }
    if is_yesterday(day, today) {
        return words.tr("yesterday").into_owned();
    }
    let (Some(date), formats) = (to_icu(day), &words.formats) else { return String::new() };
    if today.checked_sub(6.days()).is_ok_and(|first| day >= first && day < today) {
        formats.weekday.format(&date).to_string()
    } else if day.year() == today.year() {
        formats.date.format(&date).to_string()
    } else {
        formats.date_with_year.format(&date).to_string()
    }
}

/// Formats a day in the near future: `12 Mar`.
pub(super) fn date(words: &Translator, unix_ms: u64) -> String {
    let date = local(unix_ms).and_then(|at| to_icu(at.date()));
    date.map(|date| words.formats.date.format(&date).to_string()).unwrap_or_default()
}

/// Formats a date divider: Today, Yesterday, `Thu 12 Mar`.
pub fn day(words: &Translator, unix_ms: u64, now: u64) -> String {
    let Some((day, today)) = days(unix_ms, now) else { return String::new() };
    if day == today {
        return words.tr("today").into_owned();
    }
    if is_yesterday(day, today) {
        return words.tr("yesterday").into_owned();
    }
    let (Some(date), formats) = (to_icu(day), &words.formats) else { return String::new() };
    if day.year() == today.year() {
        formats.day.format(&date).to_string()
    } else {
        formats.day_with_year.format(&date).to_string()
    }
}

/// Formats the time if today, otherwise the day and the time.
pub fn full(words: &Translator, unix_ms: u64, now: u64) -> String {
    let time = time(words, unix_ms);
    match days(unix_ms, now) {
        Some((day, today)) if day != today => {
            let day = short(words, unix_ms, now);
            words.format("day-and-time", &[("day", (&day).into()), ("time", (&time).into())])
        }
        _ => time,
    }
}

/// Rewrites a local time such as `2026-03-12 15:57`, keeping the whole date.
pub(crate) fn localize(words: &Translator, iso: &str) -> Option<String> {
    let at: DateTime = iso.parse().ok()?;
    let day = words.formats.date_with_year.format(&to_icu(at.date())?).to_string();
    let time = time_of_day(words, at)?;
    Some(words.format("day-and-time", &[("day", (&day).into()), ("time", (&time).into())]))
}

/// A month of the user's calendar, which need not be the Gregorian one.
pub(crate) struct Month {
    pub(crate) title: String,
    /// The names of the days of the week, from the user's first one on.
    pub(crate) weekdays: Vec<String>,
    /// The position of its first day among those.
    pub(crate) offset: usize,
    /// The start and the full name of each day.
    pub(crate) days: Vec<(u64, String)>,
}

/// Returns the month that contains a time.
pub(crate) fn month(words: &Translator, unix_ms: u64) -> Option<Month> {
    let (formats, at) = (&words.formats, local(unix_ms)?);
    let own = to_icu(at.date())?.to_calendar(formats.month.calendar());
    let first = at.date().checked_sub(i32::from(own.day_of_month().0 - 1).days()).ok()?;
    let offset = (first.weekday().to_monday_one_offset() - formats.first_weekday).rem_euclid(7);
    let week = first.checked_sub(offset.days()).ok()?.series(1.day()).take(7);
    let weekdays = week.filter_map(|day| Some(formats.weekday.format(&to_icu(day)?).to_string()));
    let days = first.series(1.day()).take(own.days_in_month().into()).filter_map(|day| {
        let start =
            day.to_zoned_datetime(at.time_zone().clone()).ok()?.timestamp().as_millisecond();
        Some((start.try_into().ok()?, formats.date_with_year.format(&to_icu(day)?).to_string()))
    });
    let title = formats.month.format(&to_icu(first)?).to_string();
    Some(Month {
        title,
        weekdays: weekdays.collect(),
        offset: offset.unsigned_abs().into(),
        days: days.collect(),
    })
}

/// True if two timestamps are on the same local day.
pub fn same_day(one: u64, other: u64) -> bool {
    days(one, other).is_some_and(|(one, other)| one == other)
}

/// Returns the time until the next local day begins.
pub(crate) fn until_tomorrow(now: u64) -> Option<Duration> {
    let now = local(now)?;
    let tomorrow = now.date().tomorrow().ok()?.to_zoned_datetime(now.time_zone().clone()).ok()?;
    now.duration_until(&tomorrow).try_into().ok()
}

/// Parses `de_AT.UTF-8@euro` or `de-AT`. `C` and `POSIX` are not languages.
fn parse(name: &str) -> Option<Locale> {
    name.split(['.', '@']).next().filter(|name| *name != "POSIX")?.replace('_', "-").parse().ok()
}

/// True if a locale's default clock has 12 hours. ICU4X does not expose that, so it is inferred
/// from a formatted time.
fn has_12_hours(locale: &Locale) -> bool {
    let afternoon = |hour_cycle| {
        let mut prefs = DateTimeFormatterPreferences::from(locale);
        prefs.hour_cycle = hour_cycle;
        let formatter = NoCalendarFormatter::try_new(prefs, T::hm()).ok()?;
        Some(formatter.format(&Time::try_new(15, 0, 0, 0).ok()?).to_string())
    };
    afternoon(None) != afternoon(Some(HourCycle::H23))
}

fn time_of_day(words: &Translator, at: DateTime) -> Option<String> {
    let time = Time::try_new(at.hour().unsigned_abs(), at.minute().unsigned_abs(), 0, 0).ok()?;
    Some(words.formats.time.format(&time).to_string())
}

fn to_icu(day: Date) -> Option<IcuDate<icu_calendar::Iso>> {
    IcuDate::try_new_iso(day.year().into(), day.month().unsigned_abs(), day.day().unsigned_abs())
        .ok()
}

fn is_yesterday(day: Date, today: Date) -> bool {
    today.yesterday().is_ok_and(|yesterday| yesterday == day)
}

fn days(unix_ms: u64, now: u64) -> Option<(Date, Date)> {
    Some((local(unix_ms)?.date(), local(now)?.date()))
}

fn local(unix_ms: u64) -> Option<ZonedDateTime> {
    let at = Timestamp::from_millisecond(i64::try_from(unix_ms).ok()?).ok()?;
    Some(at.to_zoned_datetime(TimeZone::system()))
}
