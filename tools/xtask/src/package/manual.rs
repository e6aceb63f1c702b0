//! Generates manual pages from a program's `--help` output.

use std::fs;
use std::path::Path;
use std::process::Command;

use super::programs::NAMES;
use super::{Release, at, command_output};
use crate::report::Outcome;

/// Wide enough to keep each paragraph on one line; `man` wraps them for the reader.
const COLUMNS: &str = "1000";

/// Boilerplate in each command's help: a heading, and the only option of many commands.
const GLOBAL_OPTIONS_HEADING: &str = "Global options";
const HELP: &str = "-h, --help  Print help";

/// Indentation from which a line continues the description of a term.
const CONTINUATION_INDENT: usize = 8;

/// A help section: its heading and text. The first section has no heading.
type Part<'a> = (&'a str, String);

/// Returns a program's manual page: the general sections, then each command.
pub(super) fn page(program: &Path, name: &str, release: &Release) -> Outcome<String> {
    let help = help(program, &[])?;
    let parts = parts(&help);
    let (title, date, version) = (name.to_uppercase(), release.date("%F")?, &release.version);
    let mut page = format!(".TH {title} 1 {date} \"torTalk {version}\"\n");
    page += &head(name, &parts);
    for name in commands(&parts) {
        command(&mut page, program, &[name])?;
    }
    // Hand-written sections that the help does not cover.
    let more = release.root.join("packaging/manual").join(name);
    page += &fs::read_to_string(&more).map_err(|error| at(&more, &error))?;
    let others = NAMES.iter().filter(|other| **other != name);
    let others: Vec<_> = others.map(|other| format!(".BR {} (1)", escape(other))).collect();
    page += &format!(".SH SEE ALSO\n{}\n", others.join(" ,\n"));
    Ok(page)
}

/// Returns the help text, unaffected by the builder's colours or environment.
fn help(program: &Path, command: &[&str]) -> Outcome<String> {
    let mut program = Command::new(program);
    command_output(program.env_clear().env("COLUMNS", COLUMNS).args(command).arg("--help"))
}

fn parts(help: &str) -> Vec<Part<'_>> {
    let mut parts = vec![("", String::new())];
    for line in help.lines() {
        let is_first = parts.last().is_some_and(|(_, text)| text.ends_with('\n'));
        if let Some(usage) = line.strip_prefix("Usage: ") {
            parts.push(("Usage", usage.to_owned()));
        } else if let Some(heading) = line.strip_suffix(':')
            && is_first
            && !line.starts_with(' ')
        {
            parts.push((heading, String::new()));
        } else if let Some((_, text)) = parts.last_mut() {
            *text += "\n";
            *text += line.trim_end();
        }
    }
    for (_, text) in &mut parts {
        *text = text.trim_matches('\n').to_owned();
    }
    parts
}

/// Returns the general sections, in the conventional order of manual pages.
fn head(name: &str, parts: &[Part<'_>]) -> String {
    let about = parts.first().and_then(|(_, text)| text.lines().next()).unwrap_or_default();
    let mut page = format!(".SH NAME\n{} \\- {}\n", escape(name), escape(about));
    let (usage, others): (Vec<_>, Vec<_>) =
        parts.iter().partition(|(heading, _)| *heading == "Usage");
    let lists = command_lists(parts);
    for (heading, text) in usage.into_iter().chain(others) {
        if let Some(index) = lists.iter().position(|(other, _)| other == heading) {
            if index == 0 {
                page += ".SH COMMANDS\n";
            }
            if lists.len() > 1 {
                page += &format!(".SS {heading}\n");
            }
            page += &to_roff(heading, text);
            continue;
        }
        let title = match *heading {
            "" => "DESCRIPTION".to_owned(),
            "Usage" => "SYNOPSIS".to_owned(),
            "Exit codes" => "EXIT STATUS".to_owned(),
            other => other.to_uppercase(),
        };
        page += &format!(".SH {title}\n{}", to_roff(heading, text));
    }
    page
}

/// Appends a command and its subcommands, omitting the global options.
fn command(page: &mut String, program: &Path, path: &[&str]) -> Outcome<()> {
    let help = help(program, path)?;
    let parts = parts(&help);
    *page += &format!(".SH {}\n", escape(&path.join(" ").to_uppercase()));
    for (heading, text) in &parts {
        if *heading == GLOBAL_OPTIONS_HEADING || text.trim() == HELP {
            continue;
        }
        if !heading.is_empty() {
            *page += &format!(".SS {heading}\n");
        }
        *page += &to_roff(heading, text);
    }
    for name in commands(&parts) {
        command(page, program, &[path, &[name]].concat())?;
    }
    Ok(())
}

/// Returns the sections that list commands: `Commands`, or the groups in its place.
fn command_lists<'a>(parts: &'a [Part<'a>]) -> Vec<&'a Part<'a>> {
    let from_usage = parts.iter().skip_while(|(heading, _)| *heading != "Usage");
    let has_commands = from_usage.clone().next().is_some_and(|(_, text)| text.contains("COMMAND"));
    let is_list = |heading| has_commands && !["Arguments", "Options"].contains(&heading);
    from_usage.skip(1).take_while(|(heading, _)| is_list(*heading)).collect()
}

/// Returns the names of the commands, except `help`.
fn commands<'a>(parts: &'a [Part<'_>]) -> impl Iterator<Item = &'a str> {
    command_lists(parts)
        .into_iter()
        .flat_map(|(_, text)| text.lines())
        .filter_map(|line| line.split_whitespace().next())
        .filter(|name| *name != "help")
}

/// Converts help text to roff paragraphs and tagged paragraphs.
fn to_roff(heading: &str, text: &str) -> String {
    if heading == "Examples" {
        let lines: String = text.lines().map(|line| escape(line) + "\n").collect();
        return format!(".nf\n{lines}.fi\n");
    }
    let mut page = String::new();
    let mut is_apart = false;
    for line in text.lines() {
        let words = line.trim_start();
        let depth = line.len() - words.len();
        let (term, means) = words.split_once("  ").unwrap_or((words, ""));
        page += &match depth {
            _ if words.is_empty() => String::new(),
            0 if is_apart => format!(".PP\n{}\n", escape(words)),
            0 => format!("{}\n", escape(words)),
            CONTINUATION_INDENT.. => format!(".br\n{}\n", escape(words)),
            _ if means.is_empty() => format!(".TP\n.B {}\n", escape(term)),
            _ => format!(".TP\n.B {}\n{}\n", escape(term), escape(means.trim_start())),
        };
        is_apart = words.is_empty();
    }
    page
}

/// Escapes a line so that roff finds no requests in it and text copied from the page works.
fn escape(line: &str) -> String {
    let mut escaped = String::new();
    for letter in line.chars() {
        match letter {
            '\\' => escaped += "\\e",
            '-' => escaped += "\\-",
            '"' => escaped += "\\(dq",
            '\'' => escaped += "\\(aq",
            '`' => escaped += "\\(ga",
            '^' => escaped += "\\(ha",
            '~' => escaped += "\\(ti",
            other => escaped.push(other),
        }
    }
    if escaped.starts_with('.') { format!("\\&{escaped}") } else { escaped }
}

#[cfg(test)]
mod tests {
    use super::*;

    const THING: &str = "Does things\n\nIt takes time.\n\nUsage: thing <COMMAND>\n\nCommands:\n  \
                         init  Make it\n  run   Serve\n  help  Print this\n\nOptions:\n      \
                         --wait <N>\n          How long\n          \n          [default: 3]\n\n\
                         Exit codes:\n  0  done\n\nEnd.";

    #[test]
    fn commands_are_found_in_the_help() {
        assert_eq!(commands(&parts(THING)).collect::<Vec<_>>(), ["init", "run"]);
        assert_eq!(commands(&parts("Usage: window\n\nOptions:\n  -h")).count(), 0);
    }

    #[test]
    fn groups_of_commands_become_subsections() {
        let help = THING.replace("Commands:", "Starting:").replace("  run ", "\nServing:\n  run ");
        assert_eq!(commands(&parts(&help)).collect::<Vec<_>>(), ["init", "run"]);
        let page = head("thing", &parts(&help));
        let lists = ".SH COMMANDS\n.SS Starting\n.TP\n.B init\nMake it\n.SS Serving\n.TP\n.B run\n";
        assert!(page.contains(lists), "{page}");
    }

    #[test]
    fn a_page_has_the_sections_that_people_know() {
        let page = head("thing", &parts(THING));
        let titles = page.lines().filter_map(|line| line.strip_prefix(".SH "));
        assert_eq!(
            titles.collect::<Vec<_>>(),
            ["NAME", "SYNOPSIS", "DESCRIPTION", "COMMANDS", "OPTIONS", "EXIT STATUS"]
        );
        for part in [
            ".SH NAME\nthing \\- Does things\n.SH SYNOPSIS\nthing <COMMAND>\n",
            ".SH DESCRIPTION\nDoes things\n.PP\nIt takes time.\n",
            ".TP\n.B run\nServe\n",
            ".TP\n.B \\-\\-wait <N>\n.br\nHow long\n.br\n[default: 3]\n",
            ".TP\n.B 0\ndone\n.PP\nEnd.\n",
        ] {
            assert!(page.contains(part), "{part}\nis not in\n{page}");
        }
    }

    #[test]
    fn examples_keep_their_lines() {
        assert_eq!(to_roff("Examples", "  a    b\n  c"), ".nf\n  a    b\n  c\n.fi\n");
    }

    #[test]
    fn roff_requests_are_escaped() {
        assert_eq!(escape(".SH a\\b"), "\\&.SH a\\eb");
        assert_eq!(escape("'  --wait `~`"), "\\(aq  \\-\\-wait \\(ga\\(ti\\(ga");
    }
}
