//! serde for documents that are not part of an image. They still pass the strict reader and the one writer.

use super::Value;
use serde::Serialize;
use serde::de::{DeserializeOwned, Error as _};

impl Value {
    /// Converts one of cairn's own types. Panics if it has a fraction, or a key that is not a string.
    pub fn of(data: &impl Serialize) -> Value {
        let bytes = serde_json::to_vec(data).expect("keys are strings");
        Value::parse(&bytes).expect("numbers are integers")
    }

    /// Reads the value as a `T`.
    pub fn to<T: DeserializeOwned>(&self) -> serde_json::Result<T> {
        serde_json::from_str(&self.compact())
    }
}

/// Reads a document as a `T`, unless [`Value::parse`] refuses it.
pub fn from_slice<T: DeserializeOwned>(bytes: &[u8]) -> serde_json::Result<T> {
    Value::parse(bytes).map_err(serde_json::Error::custom)?;
    serde_json::from_slice(bytes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_documents_keep_their_order_and_ambiguous_ones_are_refused() {
        assert_eq!(Value::of(&serde_json::json!({"b": "<", "a": 1})).compact(), r#"{"b":"\u003c","a":1}"#);
        assert!(from_slice::<serde_json::Value>(br#"{"a":1,"a":2}"#).is_err());
    }
}
