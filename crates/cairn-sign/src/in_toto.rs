//! The documents that in-toto knows: a link says what a vote says.
//!
//! ```text
//! step `build`      materials  definition      the definition digest
//!                   products   manifest.json   the image digest: it is the manifest's hash
//! ```
//!
//! in-toto signs a document's canonical form: members sorted, nothing between tokens,
//! only `"` and `\` escaped.

use cairn_core::Digest;
use cairn_trust::Entry;

/// The name of the only step.
pub const STEP: &str = "build";
/// What goes in.
pub const DEFINITION: &str = "definition";
/// What comes out.
pub const MANIFEST: &str = "manifest.json";

/// The bytes that a reproducer signs for in-toto.
pub fn link(vote: &Entry) -> String {
    let artifact = |name, digest: Digest| format!(r#"{{"{name}":{{"sha256":"{}"}}}}"#, digest.hex());
    let (materials, products) = (artifact(DEFINITION, vote.definition), artifact(MANIFEST, vote.image));
    let empty = r#""byproducts":{},"command":[],"environment":{}"#;
    format!(r#"{{"_type":"link",{empty},"materials":{materials},"name":"{STEP}","products":{products}}}"#)
}
