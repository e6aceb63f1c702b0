//! The texts that are chosen for errors and relay states.

use serde::de::DeserializeOwned;
use syn::Item;
use tortalk_api::protocol::{ErrorKind, RelayState, Text, Unreached};

use crate::assert_generated;
use crate::schema::snake_case;
use crate::source::Source;

/// A browser hides why a connection has failed, so a page learns only these reasons, from a relay.
const REFUSALS: [&str; 5] =
    ["address_limit", "overloaded", "invite_required", "invite_invalid", "registration_closed"];

/// Returns the JSON name and the value of each variant of an enum.
fn variants<T: DeserializeOwned>(source: &Source, name: &str) -> Vec<(String, T)> {
    let found = source.items().iter().find_map(|item| match item {
        Item::Enum(item) if item.ident == name => Some(item.variants.iter()),
        _ => None,
    });
    let names = found.expect(name).map(|variant| snake_case(&variant.ident.to_string()));
    names.map(|name| (name.clone(), parse(&name))).collect()
}

fn parse<T: DeserializeOwned>(name: &str) -> T {
    serde_json::from_value(name.into()).expect("a variant")
}

#[test]
fn every_error_and_relay_state_has_a_message() {
    let (source, english) = (Source::read("api"), Text::catalogue("en").concat());
    let errors = variants::<ErrorKind>(&source, "ErrorKind");
    let mut ids = Vec::from_iter(errors.iter().map(|(_, kind)| kind.text_id()));
    let reasons = variants::<Unreached>(&source, "Unreached");
    for (_, state) in variants::<RelayState>(&source, "RelayState") {
        ids.push(state.text_id(None));
        ids.extend(reasons.iter().map(|(_, reason)| state.text_id(Some(*reason))));
    }
    assert_eq!(ids.iter().find(|id| !english.contains(&format!("\n{id} = "))), None);
}

/// The page looks texts up while it draws, so it cannot ask the WebAssembly in its worker.
#[test]
fn the_tables_of_the_web_app_are_current() {
    let source = Source::read("api");
    let mut errors = String::new();
    for (name, kind) in variants::<ErrorKind>(&source, "ErrorKind") {
        if kind.text_id() != ErrorKind::Other.text_id() {
            errors += &format!("  {name}: [{:?}, {}],\n", kind.text_id(), kind.needs_detail());
        }
    }
    let mut relays = String::new();
    for (name, state) in variants::<RelayState>(&source, "RelayState") {
        relays += &format!("  {name}: {:?},\n", state.text_id(None));
        for reason in REFUSALS {
            let id = state.text_id(Some(parse(reason)));
            if id != state.text_id(None) {
                relays += &format!("  \"{name} {reason}\": {id:?},\n");
            }
        }
    }
    let tables = format!(
        "// Generated from crates/api/src/protocol by that crate's tests.\n\n\
         /** The message for each kind of error, and whether the error's own text follows it. */\n\
         export const ERROR_TEXTS: Record<string, [string, boolean]> = {{\n{errors}}};\n\n\
         /** The message for each state of a relay, and for a state with a reason. */\n\
         export const RELAY_TEXTS: Record<string, string> = {{\n{relays}}};\n"
    );
    assert_generated("../web/app/src/texts.ts", &tables);
}
