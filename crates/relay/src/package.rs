//! The options that the Debian package's service runs with, for the commands on its data.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::io::ErrorKind;
use std::path::Path;

use clap::parser::ValueSource;
use clap::{Arg, Command};

use crate::config_file::{self, FileArguments};

/// The unit's `StateDirectory`.
pub(crate) const DATA: &str = "/var/lib/tortalk-relay";
/// The unit's `EnvironmentFile`.
const ENVIRONMENT_FILE: &str = "/etc/default/tortalk-relay";
/// The unit's credentials, with the options that its start script makes of them.
const CERTIFICATE_FILES: [(&str, &str); 2] =
    [("--tls-cert", "/etc/tortalk-relay/chain.pem"), ("--tls-key", "/etc/tortalk-relay/key.pem")];
/// The values with which a variable switches a flag on.
const TRUE_VALUES: [&str; 6] = ["y", "yes", "t", "true", "on", "1"];

pub(crate) fn is_installed() -> bool {
    Path::new(ENVIRONMENT_FILE).exists()
}

/// Returns the service's options that this command line takes and does not set itself.
///
/// # Errors
///
/// A line that names the file and what is wrong with it.
pub(crate) fn service_options(
    command: &Command,
    arguments: &[OsString],
) -> Result<FileArguments, String> {
    let lenient = command.clone().ignore_errors(true).try_get_matches_from(arguments);
    let Ok(given) = lenient.as_ref() else { return Ok(FileArguments::default()) };
    let (chosen, given) = config_file::subcommand(command, given);
    let variables = match std::fs::read(ENVIRONMENT_FILE) {
        Ok(bytes) => parse_variables(&String::from_utf8_lossy(&bytes)),
        Err(error) if error.kind() == ErrorKind::NotFound => BTreeMap::new(),
        Err(error) => return Err(format!("{ENVIRONMENT_FILE}: {error}")),
    };
    let mut words = vec!["run".to_owned(), format!("--data={DATA}")];
    if Path::new(CERTIFICATE_FILES[0].1).exists() {
        words.extend(CERTIFICATE_FILES.map(|(flag, path)| format!("{flag}={path}")));
    }
    words.extend(split_words(variables.get("OPTIONS").map_or("", String::as_str)));
    let run = command.find_subcommand("run").expect("the run command");
    // Another store must not be missed because of an error earlier in the line.
    let flags = run.clone().try_get_matches_from(words).map_err(|error| {
        let (text, line) = (error.to_string(), "tortalk-relay run --help");
        let cause = text.lines().next().unwrap_or_default().trim_start_matches("error: ");
        format!("{ENVIRONMENT_FILE}: OPTIONS: {cause}: see `{line}`")
    })?;
    let mut file = FileArguments { path: Some(ENVIRONMENT_FILE.into()), ..Default::default() };
    let is_wanted =
        |option: &&Arg| option.get_id() != "data" && config_file::is_open(option, chosen, given);
    for option in run.get_arguments().filter(is_wanted) {
        let id = option.get_id().as_str();
        let values: Vec<String> = if flags.value_source(id) == Some(ValueSource::CommandLine) {
            flags.get_raw(id).into_iter().flatten().map(|it| it.display().to_string()).collect()
        } else {
            let variable = option.get_env().and_then(|name| variables.get(name.to_str()?));
            variable.cloned().into_iter().collect()
        };
        file.ids.extend(values.first().map(|_| id.to_owned()));
        file.arguments.extend(values.iter().filter_map(|value| argument(option, value)));
    }
    Ok(file)
}

fn argument(option: &Arg, value: &str) -> Option<OsString> {
    let name = option.get_long()?;
    if option.get_action().takes_values() {
        return Some(format!("--{name}={value}").into());
    }
    TRUE_VALUES.contains(&&*value.to_ascii_lowercase()).then(|| format!("--{name}").into())
}

/// Parses an environment file as systemd.exec(5) describes it. The last assignment counts.
fn parse_variables(mut text: &str) -> BTreeMap<String, String> {
    let mut variables = BTreeMap::new();
    while !text.is_empty() {
        let (line, rest) = text.split_once('\n').unwrap_or((text, ""));
        let is_comment = line.trim_start().starts_with(['#', ';']);
        let Some((name, _)) = line.split_once('=').filter(|_| !is_comment) else {
            text = rest;
            continue;
        };
        let mut chars = text[name.len() + 1..].trim_start_matches([' ', '\t']).chars();
        let (mut value, mut quote, mut may_quote) = (String::new(), None, true);
        while let Some(char) = chars.next() {
            match (char, quote) {
                ('\n', None) => break,
                ('"' | '\'', None) if may_quote => quote = Some(char),
                (_, Some(open)) if char == open => quote = None,
                ('\\', None | Some('"')) => match chars.next() {
                    None | Some('\n') => {}
                    Some(next) if quote.is_none() || "\"\\`$".contains(next) => value.push(next),
                    Some(next) => value.extend([char, next]),
                },
                _ => {
                    may_quote &= quote.is_some();
                    value.push(char);
                }
            }
        }
        variables.insert(name.trim().to_owned(), value.trim_end().to_owned());
        text = chars.as_str();
    }
    variables
}

/// Splits a value as systemd splits `$OPTIONS`: at white space outside quotes.
fn split_words(text: &str) -> Vec<String> {
    let (mut words, mut word, mut quote) = (Vec::new(), None::<String>, None);
    let mut chars = text.chars();
    while let Some(char) = chars.next() {
        match (char, quote) {
            ('\\', _) => word.get_or_insert_default().extend(chars.next()),
            (_, None) if char.is_ascii_whitespace() => words.extend(word.take()),
            ('"' | '\'', None) => (quote, word) = (Some(char), word.or(Some(String::new()))),
            (_, Some(open)) if char == open => quote = None,
            _ => word.get_or_insert_default().push(char),
        }
    }
    words.extend(word);
    words
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_read_as_systemd_reads_them() {
        for text in [
            "OPTIONS=\"--onion --terms 'Be kind'\"",
            "# it's\n#OPTIONS=\"x\nOPTIONS=old\n OPTIONS = '--onion --terms \"Be kind\"' \r\nA=b",
            "OPTIONS=\"--onion \\\n  --terms \\\"Be kind\\\"\"\n; OPTIONS=x\n",
            "OPTIONS=\"--onion\n--terms Be\\ kind\"",
            "OPTIONS=--onion --terms 'Be kind'\n",
        ] {
            let words = split_words(&parse_variables(text)["OPTIONS"]);
            assert_eq!(words, ["--onion", "--terms", "Be kind"], "{text}");
        }
    }

    #[test]
    fn the_paths_are_those_of_the_unit() {
        let unit = include_str!(
            "../../../packaging/tortalk-relay/usr/lib/systemd/system/tortalk-relay.service"
        );
        let state = DATA.replace("/var/lib/", "StateDirectory=");
        for end in CERTIFICATE_FILES.iter().map(|file| file.1).chain([ENVIRONMENT_FILE, &state]) {
            assert!(unit.contains(&format!("{end}\n")), "{end}");
        }
    }
}
