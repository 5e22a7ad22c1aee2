//! The policy, and its settings as a signer is shown them.

pub use cairn_rules::policy::*;

/// Every setting of a policy as `TABLE.KEY = VALUE`. They come from the parsed text, so no spelling can hide one.
pub fn settings(text: &str) -> Vec<String> {
    fn flatten(prefix: &str, table: &toml::Table) -> Vec<String> {
        let lines = table.iter().map(|(key, value)| match value {
            toml::Value::Table(inner) => flatten(&format!("{prefix}{key}."), inner),
            toml::Value::Integer(number) => vec![format!("{prefix}{key} = {number}")],
            toml::Value::Array(words) => vec![format!(
                "{prefix}{key} = {:?}",
                words.iter().filter_map(toml::Value::as_str).collect::<Vec<_>>()
            )],
            other => vec![format!("{prefix}{key} = {:?}", other.as_str().unwrap_or_default())],
        });
        lines.flatten().collect()
    }
    flatten("", &crate::toml::read(text).unwrap_or_default())
}
