//! Compiles `proto/` without needing `protoc`, lists its fields for reports, and lists the files of
//! `spec/`.

use std::fmt::Write as _;
use std::path::Path;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    println!("cargo:rerun-if-changed=../proto");
    let mut compiler = protox::Compiler::new(["../proto"])?;
    compiler.include_imports(true);
    for file in ["link", "beacon", "relay", "blob", "errand", "call_bridge"] {
        compiler.open_file(format!("tortalk/v1/{file}.proto"))?;
    }
    let files = compiler.file_descriptor_set();

    // Reports need only field names, so no descriptors are compiled in.
    let mut text =
        String::from("pub(super) const MESSAGES: &[(&str, &[(u64, &str, &str)])] = &[\n");
    for message in files.file.iter().flat_map(|file| &file.message_type) {
        write!(text, "({:?}, &[", message.name())?;
        for field in &message.field {
            let kind = field.type_name().rsplit('.').next().unwrap_or_default();
            write!(text, "({}, {:?}, {kind:?}), ", field.number(), field.name())?;
        }
        text.push_str("]),\n");
    }
    text.push_str("];\npub(super) const ENUMS: &[(&str, &[(i32, &str)])] = &[\n");
    for kind in files.file.iter().flat_map(|file| &file.enum_type) {
        write!(text, "({:?}, &[", kind.name())?;
        for value in &kind.value {
            write!(text, "({}, {:?}), ", value.number(), value.name())?;
        }
        text.push_str("]),\n");
    }
    text.push_str("];\n");
    let out = std::env::var("OUT_DIR")?;
    std::fs::write(Path::new(&out).join("fields.rs"), text)?;

    println!("cargo:rerun-if-changed=../spec");
    for (name, folder, suffix) in [("pages", "spec", ".md"), ("vectors", "spec/vectors", ".json")] {
        std::fs::write(Path::new(&out).join(format!("{name}.rs")), embed(folder, suffix)?)?;
    }

    tonic_prost_build::configure()
        .build_transport(false)
        .codec_path("crate::peer::Codec")
        .compile_fds(files)?;
    Ok(())
}

/// Returns an expression for the name and the content of each matching file, sorted by name.
fn embed(folder: &str, suffix: &str) -> Result<String, Box<dyn std::error::Error>> {
    let mut names = Vec::new();
    for entry in std::fs::read_dir(Path::new("..").join(folder))? {
        names.extend(entry?.file_name().into_string().ok().filter(|name| name.ends_with(suffix)));
    }
    names.sort();
    let mut text = String::from("&[\n");
    for name in names {
        let path = format!("concat!(env!(\"CARGO_MANIFEST_DIR\"), \"/../{folder}/{name}\")");
        writeln!(text, "({name:?}, include_str!({path})),")?;
    }
    Ok(text + "]")
}
