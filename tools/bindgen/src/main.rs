//! `tortalk-bindgen WASM DIR NAME`: writes a module of the web app and its JavaScript
//! bindings to `DIR`.
//!
//! The generator must have exactly the version of the `wasm-bindgen` crate. As a library it comes
//! from `Cargo.lock`, so nobody has to install one. It never compiles or bundles anything.
#![forbid(unsafe_code)]

use std::error::Error;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<_> = std::env::args_os().skip(1).collect();
    let [wasm, folder, name] = &arguments[..] else {
        return Err("usage: tortalk-bindgen WASM DIR NAME".into());
    };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(wasm).out_name(&name.to_string_lossy());
    bindgen.web(true)?.omit_default_module_path(true);
    Ok(bindgen.remove_name_section(true).remove_producers_section(true).generate(folder)?)
}
