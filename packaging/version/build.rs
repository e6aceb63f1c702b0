//! The build script of the three programs. It sets `TORTALK_VERSION` to the version and the commit.

mod commit;

use std::env;
use std::path::Path;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    // Without any such line, cargo would watch every file of the package.
    println!("cargo:rerun-if-changed=../../packaging/version/build.rs");
    // The value is `release` for every profile that inherits from it. Other builds name no commit,
    // so that they are not compiled again after each one.
    let source = if env::var("PROFILE")? == "release" {
        let root = Path::new("../..");
        let found = commit::find(root);
        for path in commit::inputs(root, found.as_ref()) {
            println!("cargo:rerun-if-changed={}", path.display());
        }
        commit::describe(found.as_ref())
    } else {
        "development build".to_owned()
    };
    println!("cargo:rustc-env=TORTALK_VERSION={} ({source})", env::var("CARGO_PKG_VERSION")?);
    Ok(())
}
