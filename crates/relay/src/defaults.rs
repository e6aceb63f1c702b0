//! The default that lets `run --domain` serve the web app without other options.

use std::env;

use clap::ArgMatches;
use tortalk_webserver::{Site, SiteError};

use crate::args::RunArguments;

/// The web app's folder in the Debian package, relative to the program's.
const PACKAGED_WEB_APP: &str = "../share/tortalk-relay/web";

/// Loads the web app of `--web`, or with `--domain` the one that was installed with the program.
pub(crate) fn web_app(run: &RunArguments, matches: &ArgMatches) -> Result<Option<Site>, SiteError> {
    if run.no_web || (run.web.is_none() && !matches.contains_id("domain")) {
        return Ok(None);
    }
    let packaged = || env::current_exe().ok().map(|path| path.with_file_name(PACKAGED_WEB_APP));
    let folder = run.web.clone().or_else(|| packaged().filter(|folder| folder.is_dir()));
    match folder.map_or_else(Site::find, |folder| Site::load(&folder)) {
        Err(SiteError::Missing) => {
            tracing::warn!("the web app is not installed, so it is not served: see --web");
            Ok(None)
        }
        site => site.map(Some),
    }
}
