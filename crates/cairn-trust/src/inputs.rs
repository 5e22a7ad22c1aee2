//! The texts of definitions, and how two of them differ.

use cairn_core::Name;
pub use cairn_rules::inputs::*;

/// The inputs whose images differ, if the two texts differ in nothing else.
pub fn only_changed(old: &str, new: &str) -> Option<Vec<Name>> {
    if old.lines().count() != new.lines().count() {
        return None;
    }
    let different = old.lines().zip(new.lines()).filter(|(old, new)| old != new);
    different
        .map(|(old, new)| {
            let (old, new) = (package(old)?.0, package(new)?.0);
            (old == new).then_some(new)
        })
        .collect()
}
