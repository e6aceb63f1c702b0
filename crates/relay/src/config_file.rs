//! Reads `relay.toml`. Its keys are the options of `run`, and rank below flags and the environment.

use std::ffi::OsString;
use std::io::ErrorKind;
use std::net::AddrParseError;
use std::num::ParseIntError;
use std::path::{Path, PathBuf};

use clap::builder::Resettable;
use clap::error::{ContextKind, ErrorKind as ParseErrorKind};
use clap::parser::ValueSource;
use clap::{Arg, ArgAction, ArgMatches, Command};
use toml::Value;
use tortalk_relay::program::admin::CONFIG_FILE;

/// Options that select an action or the file itself.
const NOT_SETTINGS: [&str; 3] = ["config", "check_config", "help"];

/// The arguments that a configuration file adds.
#[derive(Default)]
pub(crate) struct FileArguments {
    pub(crate) path: Option<PathBuf>,
    /// The ids of the options that it sets.
    pub(crate) ids: Vec<String>,
    pub(crate) arguments: Vec<OsString>,
}

impl FileArguments {
    /// Adds the file's arguments to a command line.
    pub(crate) fn add_to(&self, arguments: &mut Vec<OsString>) {
        let end = arguments.iter().position(|argument| argument == "--").unwrap_or(arguments.len());
        arguments.splice(end..end, self.arguments.iter().cloned());
    }
}

/// Reads the file that `arguments` name, or else the one in their data directory.
///
/// # Errors
///
/// A line that names the file and what is wrong with it.
pub(crate) fn load(command: &Command, arguments: &[OsString]) -> Result<FileArguments, String> {
    // The real parse reports errors, once the file has supplied what is missing.
    let lenient = command.clone().ignore_errors(true).try_get_matches_from(arguments);
    let Ok(given) = lenient.as_ref() else { return Ok(FileArguments::default()) };
    let (chosen, given) = subcommand(command, given);
    let path_of = |id| given.try_get_one::<PathBuf>(id).ok().flatten();
    let path = path_of("config").cloned().or_else(|| Some(path_of("data")?.join(CONFIG_FILE)));
    let Some(path) = path else { return Ok(FileArguments::default()) };
    let text = match std::fs::read_to_string(&path) {
        Err(error)
            // A dangling link is an error, because the defaults let anyone register.
            if path_of("config").is_none()
                && !path.is_symlink()
                && matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory) =>
        {
            return Ok(FileArguments::default());
        }
        Err(error) if error.kind() == ErrorKind::InvalidData => {
            return Err(format!("{}: save this file as UTF-8", path.display()));
        }
        text => text.map_err(|error| format!("{}: {error}", path.display()))?,
    };
    let run = command.find_subcommand("run").expect("the run command");
    let file = translate(&text, &path, run, |option| is_open(option, chosen, given));
    file.map_err(|reason| format!("{}: {reason}", path.display()))
}

/// Returns the innermost subcommand that was given, with its arguments.
pub(crate) fn subcommand<'a>(
    mut chosen: &'a Command,
    mut given: &'a ArgMatches,
) -> (&'a Command, &'a ArgMatches) {
    while let Some((name, matches)) = given.subcommand() {
        (chosen, given) = (chosen.find_subcommand(name).unwrap_or(chosen), matches);
    }
    (chosen, given)
}

/// Returns true if the subcommand takes this option, and neither a flag nor a variable has set it.
pub(crate) fn is_open(option: &Arg, chosen: &Command, given: &ArgMatches) -> bool {
    let is_known = chosen.get_arguments().any(|own| own.get_id() == option.get_id());
    let source = is_known.then(|| given.value_source(option.get_id().as_str())).flatten();
    is_known && source.is_none_or(|source| source == ValueSource::DefaultValue)
}

/// Checks every key against `run`, and converts those for which `is_wanted` holds.
fn translate(
    text: &str,
    path: &Path,
    run: &Command,
    is_wanted: impl Fn(&Arg) -> bool,
) -> Result<FileArguments, String> {
    // The error's own text would quote the line, which may contain a password.
    let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
        let before = error.span().and_then(|span| text.get(..span.start)).unwrap_or_default();
        let (line, cause) = (before.split('\n').count(), error.message().replace('\n', ", "));
        format!("line {line}: {cause}; addresses, paths and other text need quotes")
    })?;
    let mut file = FileArguments { path: Some(path.to_owned()), ..FileArguments::default() };
    for (key, value) in &table {
        let id = key.replace('-', "_");
        let option = settings(run).find(|option| *option.get_id() == id);
        let option = option.ok_or_else(|| unknown_key(key, value, run))?;
        let folder = path.parent().unwrap_or_else(|| Path::new(""));
        let arguments = convert(option, value, folder).map_err(|why| format!("{key}: {why}"))?;
        if is_wanted(option) {
            file.ids.push(id);
            file.arguments.extend(arguments);
        }
    }
    Ok(file)
}

/// Returns the options that a file can set.
pub(crate) fn settings(run: &Command) -> impl Iterator<Item = &Arg> {
    run.get_arguments().filter(|option| !NOT_SETTINGS.contains(&option.get_id().as_str()))
}

fn convert(option: &Arg, value: &Value, folder: &Path) -> Result<Vec<OsString>, String> {
    let flag = format!("--{}", option.get_long().expect("every option has a long name"));
    let is_path =
        matches!(option.get_value_names(), Some([name]) if *name == "FILE" || *name == "DIR");
    let text = match (option.get_action(), value) {
        (ArgAction::SetTrue, Value::Boolean(is_set)) => {
            return Ok(is_set.then(|| flag.into()).into_iter().collect());
        }
        (ArgAction::SetTrue, _) => return Err("expected true or false".to_owned()),
        (ArgAction::Append, Value::Array(values)) => {
            let each = values.iter().map(|value| convert(option, value, folder));
            return Ok(each.collect::<Result<Vec<_>, _>>()?.concat());
        }
        (_, Value::String(text)) if is_path && text.starts_with("~/") => {
            return Err("`~` is not expanded: write the full path".to_owned());
        }
        (_, Value::String(text)) if is_path => folder.join(text).into_os_string(),
        (_, Value::String(text)) => text.into(),
        (_, Value::Integer(number)) if !is_path => number.to_string().into(),
        _ => return Err("expected one string or whole number".to_owned()),
    };
    let mut argument = OsString::from(format!("{flag}="));
    argument.push(text);
    // Parsed alone, so that the error can name the file.
    let alone = Command::new("run").arg(option.clone().requires(Resettable::Reset).env(None));
    match alone.try_get_matches_from([OsString::from("run"), argument.clone()]) {
        Ok(_) => Ok(vec![argument]),
        Err(error) => Err(match (std::error::Error::source(&error), error.kind()) {
            (Some(cause), _) if cause.is::<AddrParseError>() => {
                "expected an IP address and a port, such as \"0.0.0.0:8443\"".to_owned()
            }
            (Some(cause), _) if cause.is::<ParseIntError>() => {
                "expected a whole number without a unit".to_owned()
            }
            (Some(cause), _) => cause.to_string(),
            (None, ParseErrorKind::InvalidValue) => match error.get(ContextKind::ValidValue) {
                Some(values) if !values.to_string().is_empty() => {
                    format!("expected one of {values}")
                }
                _ => "the value is empty".to_owned(),
            },
            (None, kind) => kind.to_string(),
        }),
    }
}

fn unknown_key(key: &str, value: &Value, run: &Command) -> String {
    if value.is_table() {
        return format!("[{key}]: this file has no sections: remove that line");
    }
    let similarity = |option: &Arg| strsim::jaro_winkler(key, option.get_id().as_str());
    let closest = settings(run).max_by(|a, b| similarity(a).total_cmp(&similarity(b)));
    match closest.filter(|option| similarity(option) > 0.85) {
        Some(option) => format!("unknown key `{key}`: did you mean `{}`?", option.get_id()),
        None => format!("unknown key `{key}`: see `tortalk-relay run --help`"),
    }
}
