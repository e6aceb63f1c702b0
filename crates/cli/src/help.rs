//! The list of commands in `tortalk --help`, grouped by task. clap has only one flat list.

use std::fmt::Write as _;

use clap::builder::StyledStr;
use clap::{Command, CommandFactory as _};

use crate::args::Cli;

/// Each heading with its commands, in the order shown.
const GROUPS: [(&str, &[&str]); 9] = [
    ("Getting started", &["init", "run", "status", "devices", "demo"]),
    ("People", &["address", "invites", "add", "requests", "contacts", "nearby", "picture"]),
    ("Messages", &["chat", "send", "history", "files", "react", "edit", "forward", "delete"]),
    ("Calls", &["call", "answer"]),
    ("Conversations", &["conversations", "groups", "timer", "export"]),
    (
        "Reaching people on other networks",
        &["relays", "tor", "safety", "connect", "disconnect", "direct", "peers"],
    ),
    ("Without the internet", &["carry", "neighbours", "uplink", "bundle", "phones", "share"]),
    (
        "Protecting your profile",
        &["passphrase", "backup", "restore", "recovery", "repair", "delete-everything"],
    ),
    ("Getting help", &["manual", "doctor", "completions", "help"]),
];

/// clap's usual layout, with the groups in the place of its list.
const TEMPLATE: &str =
    "{about-with-newline}\n{usage-heading} {usage}\n\n{before-help}{all-args}{after-help}";

/// Returns the command line whose help has the groups. It is only for showing help, because it
/// hides the commands from clap, which would leave them out of completions too.
pub(crate) fn grouped() -> Command {
    let mut plain = Cli::command();
    // This adds `help`.
    plain.build();
    let lists = GROUPS.map(|(heading, names)| list(&plain, heading, names));
    let mut text = StyledStr::new();
    // Writing to a string cannot fail.
    let _infallible = text.write_str(&lists.join("\n\n"));
    Cli::command()
        .mut_subcommands(|command| command.hide(true))
        .override_usage("tortalk [OPTIONS] <COMMAND>")
        .before_help(text)
        .help_template(TEMPLATE)
}

/// Lets clap lay out one group, so that it is styled and wrapped like the rest of the help.
fn list(all: &Command, heading: &'static str, names: &[&'static str]) -> String {
    let entries = names.iter().filter_map(|name| {
        Some(Command::new(name).about(all.find_subcommand(name)?.get_about()?.clone()))
    });
    let mut group = Command::new("tortalk")
        .disable_help_flag(true)
        .disable_help_subcommand(true)
        .subcommand_help_heading(heading)
        .subcommands(entries)
        .help_template("{all-args}");
    group.render_help().ansi().to_string().trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_is_in_exactly_one_group() {
        let mut all = Cli::command();
        all.build();
        let visible = all.get_subcommands().filter(|command| !command.is_hide_set());
        let mut commands: Vec<_> = visible.map(Command::get_name).collect();
        let mut listed = GROUPS.map(|(_, names)| names).concat();
        commands.sort_unstable();
        listed.sort_unstable();
        assert_eq!(listed, commands);
    }

    #[test]
    fn the_help_lists_each_command_once_under_its_heading() {
        for help in [grouped().render_help(), grouped().render_long_help()] {
            let help = help.to_string();
            let (_, lists) = help.split_once("<COMMAND>\n\n").expect("it has a usage line");
            let (lists, _) = lists.split_once("\n\nOptions:\n").expect("it has options");
            // Deeper lines continue a description.
            let lines = lists.lines().filter(|line| !line.is_empty() && !line.starts_with("   "));
            let shown = lines.filter_map(|line| {
                line.strip_suffix(':').or_else(|| line.split_whitespace().next())
            });
            let expected = GROUPS.map(|(heading, names)| [&[heading], names].concat()).concat();
            assert_eq!(shown.collect::<Vec<_>>(), expected);
        }
    }
}
