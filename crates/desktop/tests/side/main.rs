//! UI tests of the sidebar, Safety, the palette and the settings, driven through the accessibility
//! tree, clicks and keys.

#[path = "../../src/tests/calls.rs"]
mod call_views;
mod calls;
mod chat_view;
#[path = "../../src/tests/chats.rs"]
mod chats;
mod devices;
mod direct_links;
mod first_contact;
mod fixtures;
mod focus;
#[path = "../../src/tests/groups.rs"]
mod group_views;
mod groups;
mod layout;
mod list;
mod network;
mod notices;
mod off_grid;
mod open_chat;
mod palette;
mod phones;
mod reopening;
mod repeated_input;
mod retries;
mod safety;
mod secrets;
mod setting_states;
mod settings;
mod status;
mod view;
