//! The user guide as one web page, for the web app and for a program without the installed manual.
//!
//! The page never has a script, because a server gives it the origin that holds the web app's keys.
#![forbid(unsafe_code)]
#![deny(missing_docs)]

use std::path::{Path, PathBuf};
use std::{fs, io};

const PAGE: &str = include_str!(concat!(env!("OUT_DIR"), "/help.html"));
const STYLE: &str = include_str!("help.css");

/// Writes the page and its style sheet into a folder, which it creates. Returns the page's path.
///
/// # Errors
/// If the folder is not writable.
pub fn write(folder: &Path) -> io::Result<PathBuf> {
    let page = folder.join("help.html");
    fs::create_dir_all(folder)?;
    fs::write(folder.join("help.css"), STYLE)?;
    fs::write(&page, PAGE)?;
    Ok(page)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_leads_to_an_anchor_or_the_web() {
        let links = PAGE.split("<a href=\"").skip(1).filter_map(|rest| rest.split('"').next());
        let links: Vec<_> = links.filter(|link| !link.starts_with("https://")).collect();
        assert!(links.iter().any(|link| link.starts_with("#safety.")), "sections are linked");
        let exists = |id| PAGE.contains(&format!(" id=\"{id}\""));
        for link in links {
            assert!(link.strip_prefix('#').is_some_and(exists), "{link}");
        }
    }

    #[test]
    fn the_page_has_nothing_that_its_policy_forbids() {
        for forbidden in ["<script", "<img", "<style", " style=\""] {
            assert!(!PAGE.contains(forbidden), "{forbidden}");
        }
    }
}
