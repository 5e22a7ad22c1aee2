//! An application's date: the time of its new files, and `SOURCE_DATE_EPOCH` in its commands.

use std::collections::BTreeMap;
use std::path::Path;
use std::time::UNIX_EPOCH;

use cairn_client::settings::Settings;
use cairn_core::containerfile::Recipe;
use cairn_core::failure::{Failure, Result};
use cairn_core::tree::application::records;

use crate::load::arg_lines;

pub(crate) const VARIABLE: &str = "SOURCE_DATE_EPOCH";

const DAY: u32 = 86_400;

/// The start of 1980. A zip file, and so a Python wheel, cannot hold an earlier date.
const EARLIEST: u32 = 315_532_800;

/// The date of an application that states none. It is in 1980 in every time zone.
pub const DEFAULT: u32 = EARLIEST + DAY;

/// The first that is stated: on the command line, in `[args]`, as the default of an `ARG` line, or as `date`.
pub(crate) fn choose(
    dir: &Path,
    recipe: &Recipe,
    settings: &Settings,
    given: &BTreeMap<String, String>,
) -> Result<u32> {
    // Its recorded digest, which people may have signed, is that of an image without a date.
    if settings.date.is_none() && !given.contains_key(VARIABLE) && records(dir).contains(&"digests") {
        return Ok(0);
    }
    let stated = match given.get(VARIABLE).or(settings.args.get(VARIABLE)).filter(|text| !text.is_empty()) {
        Some(text) => Some(text.parse().map_err(|_| {
            Failure::usage(format!("{VARIABLE} must be the seconds since 1970, not {text:?}"))
                .hint("for the date of the last commit, use $(git log -1 --format=%ct)")
        })?),
        None => arg_lines(recipe)
            .filter(|arg| arg.name == VARIABLE)
            .find_map(|arg| arg.default.as_ref()?.text.trim_matches('"').parse().ok()),
    };
    Ok(stated.or(settings.date).unwrap_or(DEFAULT).max(EARLIEST))
}

/// The date for a new release. It is always later than the last, because caches compare the times of files.
/// Otherwise it is the start of today, so that the files of a fresh checkout are not older, which Docker would keep.
pub fn after(last: Option<u32>) -> u32 {
    let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs() as u32;
    (now - now % DAY).max(last.unwrap_or(DEFAULT).saturating_add(1))
}
