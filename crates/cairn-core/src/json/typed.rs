//! serde for documents that are neither hashed nor signed. They still pass the strict reader and the one writer.

use super::Value;
use crate::digest::Digest;
use crate::name::Name;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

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

macro_rules! read_from_string {
    ($type:ty) => {
        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                String::deserialize(from)?.parse().map_err(D::Error::custom)
            }
        }
    };
}

read_from_string!(Digest);
read_from_string!(Name);
#[cfg(feature = "date")]
read_from_string!(crate::date::Date);

impl Serialize for Digest {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

impl Serialize for Name {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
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
