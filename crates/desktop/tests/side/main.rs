//! The list, Safety, the palette and the settings, used as people use them: by what a
//! screen reader sees, by clicks and by keys.

mod filled;
mod list;
mod network;
mod palette;
mod safety;
mod settings;
mod status;
mod view;
