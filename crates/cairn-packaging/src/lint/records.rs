//! Sources that have no record in `provenance/`.

use super::Finding;
use crate::provenance::origins::{self, Origins};
use cairn_build::seeds::generated::{self, Records};
use cairn_core::failure::Result;
use cairn_core::tree::{Package, RECIPE};
use std::path::Path;

pub struct Recorded {
    origins: Origins,
    generated: Option<Records>,
}

impl Recorded {
    pub fn read(root: &Path) -> Result<Recorded> {
        let generated = Records::open(root)?;
        let origins = if generated.is_some() { origins::read(root)? } else { Origins::new() };
        Ok(Recorded { origins, generated })
    }

    pub fn lint(&self, package: &Package) -> Result<Vec<Finding>> {
        let Some(records) = &self.generated else { return Ok(Vec::new()) };
        let mut findings = Vec::new();
        let name = &package.name;
        let mut warn = |rule, message, hint| {
            findings.push(Finding::about(rule, package.path_of(RECIPE), message, hint));
        };
        for (checksum, source) in &package.needs.sources {
            let file = source.url.file_name();
            if !self.origins.contains_key(checksum) {
                warn(
                    "origin",
                    format!("{file} has no recorded origin"),
                    format!("cairn update --records=origins {name}"),
                );
            }
            if generated::applies(&package.name, &source.url) && records.get(checksum)?.is_none() {
                let hint = format!(
                    "cairn update --records {name}    # first builds autoconf and the other generators"
                );
                warn("generated", format!("the generated files of {file} have not been checked"), hint);
            }
        }
        Ok(findings)
    }
}
