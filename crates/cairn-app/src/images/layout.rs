//! `oci-layout://DIRECTORY[:TAG][@DIGEST]`: an image in a local OCI layout, as Docker's `--build-context` names it.

use cairn_build::pinned;
use cairn_client::publishers::Publishers;
use cairn_core::digest::Digest;
use cairn_core::failure::{Failure, Result};
use cairn_core::index::{Descriptor, Index, REFERENCE};
use cairn_core::reference::split_tag;

use super::{Attempt, from_place};

/// Brings the image into the store. `location` is what follows the scheme.
pub fn import_layout(from: &Publishers<'_>, location: &str) -> Result<Digest> {
    let (name, hex) =
        location.split_once("@sha256:").map_or((location, None), |(name, hex)| (name, Some(hex)));
    let (directory, tag) = split_tag(name);
    let import = || -> Attempt<Digest> {
        let pin = match hex {
            Some(hex) => Digest::from_hex(hex)?,
            None => {
                let bytes = cairn_fetch::image::document(from.store, directory, "index.json")?;
                let index = Index::parse(&bytes).ok_or("its index.json is not valid")?;
                select(&index, tag)
                    .ok_or(format!("it has no image with the tag {}", tag.unwrap_or("latest")))?
            }
        };
        if pinned::find(from.store, &pin, from.platform).is_none() {
            from_place(from, directory, pin)?;
        }
        Ok(pin)
    };
    import().map_err(|why| {
        Failure::failed(format!("cannot read the OCI layout {directory}"))
            .cause(why)
            .hint("name an unpacked layout, as oci-layout://DIRECTORY, with :TAG or @sha256:… if it has several images")
    })
}

/// Without a tag, this is the image called `latest`, or the only one.
fn select(index: &Index, tag: Option<&str>) -> Option<Digest> {
    let has_tag = |entry: &&Descriptor| {
        entry.annotation(REFERENCE).and_then(|name| name.rsplit(':').next()) == tag.or(Some("latest"))
    };
    let mut tagged = index.manifests.iter().filter(has_tag).map(Descriptor::digest);
    match tagged.next() {
        Some(first) if tagged.all(|other| other == first) => first,
        None if tag.is_none() => index.only_digest(),
        // The tag names several images, or none.
        _ => None,
    }
}
