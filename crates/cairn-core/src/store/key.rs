//! The names of records.

use std::path::Path;

use crate::digest::{Digest, Hasher};
use crate::platform::Platform;

/// Builds a key. Fields are written with their length, so no two different lists of
/// fields give the same bytes.
pub struct Key(Hasher);

impl Key {
    /// Adds nothing for amd64, whose keys are older than platforms.
    pub fn platform(&mut self, platform: Platform) -> &mut Self {
        if platform == Platform::Amd64 { self } else { self.text(platform.as_str()) }
    }

    /// A key of this kind; kinds never collide.
    pub fn new(kind: &str) -> Self {
        let mut key = Self(Hasher::new());
        key.bytes(b"cairn key 1");
        key.text(kind);
        key
    }

    /// Adds a field.
    pub fn bytes(&mut self, bytes: &[u8]) -> &mut Self {
        self.0.update(&(bytes.len() as u64).to_le_bytes());
        self.0.update(bytes);
        self
    }

    /// Adds a text.
    pub fn text(&mut self, text: &str) -> &mut Self {
        self.bytes(text.as_bytes())
    }

    /// Adds a number.
    pub fn number(&mut self, number: impl Into<u64>) -> &mut Self {
        self.bytes(&number.into().to_le_bytes())
    }

    pub fn digest(&mut self, digest: &Digest) -> &mut Self {
        self.bytes(digest.as_bytes())
    }

    pub fn path(&mut self, path: &Path) -> &mut Self {
        self.bytes(path.as_os_str().as_encoded_bytes())
    }

    /// Adds a list: its length and its members.
    pub fn list<T>(
        &mut self,
        items: &[T],
        mut add: impl for<'k> FnMut(&'k mut Self, &T) -> &'k mut Self,
    ) -> &mut Self {
        self.number(items.len() as u64);
        for item in items {
            add(self, item);
        }
        self
    }

    /// Adds a list of texts.
    pub fn texts(&mut self, texts: &[String]) -> &mut Self {
        self.list(texts, |key, text| key.text(text))
    }

    /// Adds a list of digests.
    pub fn digests(&mut self, digests: &[Digest]) -> &mut Self {
        self.list(digests, Self::digest)
    }

    /// The key.
    pub fn finish(&self) -> Digest {
        self.0.clone().finish().0
    }

    /// The key of this kind whose only field is a digest.
    pub fn of(kind: &str, digest: &Digest) -> Digest {
        Self::new(kind).digest(digest).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_different_fields_differ() {
        let key = |parts: &[&str]| {
            let mut key = Key::new("test");
            for part in parts {
                key.text(part);
            }
            key.finish()
        };
        assert_ne!(key(&["ab", "c"]), key(&["a", "bc"]));
        assert_ne!(key(&["a"]), key(&["a", ""]));
        assert_ne!(Key::new("run").finish(), Key::new("copy").finish());
    }
}
