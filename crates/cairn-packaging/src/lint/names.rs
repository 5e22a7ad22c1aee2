//! Packages that have no row in `package-names.tsv`, so that `cairn pin` never offers them.

use super::Finding;
use cairn_core::failure::{Result, doing};
use cairn_core::tree::{Name, PACKAGE_NAMES};
use std::path::Path;
use std::{fs, io};

/// The table of a tree, if it has one.
pub struct NameTable(Option<String>);

impl NameTable {
    /// # Errors
    ///
    /// If the table exists and cannot be read.
    pub fn read(root: &Path) -> Result<NameTable> {
        match fs::read_to_string(root.join(PACKAGE_NAMES)) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(NameTable(None)),
            text => Ok(NameTable(Some(text.map_err(doing(format!("read {PACKAGE_NAMES}")))?))),
        }
    }

    pub fn lint(&self, name: &Name) -> Option<Finding> {
        let (group, short) = name.as_str().split_once('/')?;
        let is_own_row = |row: &str| row.split_whitespace().next() == Some(name.as_str());
        let is_missing = ["core", "user"].contains(&group) && !self.0.as_ref()?.lines().any(is_own_row);
        is_missing.then(|| {
            Finding::about(
                "package-names",
                PACKAGE_NAMES.to_owned(),
                format!("{name} has no row, so cairn pin cannot replace another distribution's package with it"),
                format!("its names in Alpine and Debian, or - for none: printf '{name}\\t{short}\\t{short}\\n' >>{PACKAGE_NAMES}"),
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_reported(table: Option<&str>, name: &str) -> bool {
        NameTable(table.map(str::to_owned))
            .lint(&name.parse().expect("a name"))
            .is_some_and(|one| one.is_warning)
    }

    #[test]
    fn a_package_that_pin_would_never_offer_is_reported() {
        let table = "# user/old\tgone\t-\r\nuser/jq core/oniguruma\tjq\tjq\r\nuser/hello-2\t-\t-\r\n";
        for name in ["user/old", "user/hello", "core/oniguruma"] {
            assert!(is_reported(Some(table), name), "{name}");
        }
        for name in ["user/jq", "user/hello-2", "pallet/base", "crates/tool"] {
            assert!(!is_reported(Some(table), name), "{name}");
        }
    }

    #[test]
    fn a_tree_without_the_table_is_not_asked_for_rows() {
        assert!(!is_reported(None, "user/hello"));
    }
}
