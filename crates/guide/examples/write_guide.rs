//! `write_guide FOLDER`: writes the guide for `cargo xtask web`.

use std::error::Error;

fn main() -> Result<(), Box<dyn Error>> {
    let folder = std::env::args_os().nth(1).ok_or("usage: write_guide FOLDER")?;
    tortalk_guide::write(folder.as_ref())?;
    Ok(())
}
