//! What a package says of itself.

use super::Package;
use crate::failure::{Result, doing};
use crate::text::lossy;
use std::fs::File;
use std::io::{BufRead, BufReader};

/// `# zlib: DEFLATE` at the top of a definition says what it is.
pub fn summary(package: &Package) -> Result<String> {
    let path = package.dir.join(&package.containerfile.path);
    let mut line = Vec::new();
    File::open(&path)
        .and_then(|file| BufReader::new(file).read_until(b'\n', &mut line))
        .map_err(doing(format!("read {}", path.display())))?;
    let line = lossy(&line);
    let Some(text) = line.trim().strip_prefix('#') else { return Ok(String::new()) };
    let (base, whole) = (package.name.base(), package.name.as_str());
    let named = [base, whole].into_iter().find_map(|name| text.trim().strip_prefix(name)?.strip_prefix(':'));
    Ok(named.unwrap_or(text).trim().to_owned())
}
