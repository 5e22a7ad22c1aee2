//! Reading statements. One that cairn would not write is refused, apart from white space, the order of members,
//! escapes, and other people's members in `optional`.

use cairn_format::Digest;
use cairn_format::json::Value;
use cairn_rules::Fault;
pub use cairn_rules::statement::*;

/// Reads one statement. `bytes` is all that was signed.
pub fn parse(bytes: &[u8]) -> Result<Statement, Fault> {
    let too_long = || Fault(format!("{} bytes: a statement has at most {MAX_BYTES}", bytes.len()));
    if bytes.len() > MAX_SNAPSHOT_BYTES {
        return Err(too_long());
    }
    let statement = match serde_json::from_slice::<Statement>(bytes) {
        Ok(statement) if statement.to_bytes() == bytes => statement,
        _ => in_another_spelling(bytes)?,
    };
    let is_short = matches!(statement, Statement::Dispute(_) | Statement::Settlement(_))
        || statement.set_key().is_some();
    if is_short && bytes.len() > MAX_BYTES {
        return Err(too_long());
    }
    statement.check().map(|()| statement)
}

fn in_another_spelling(bytes: &[u8]) -> Result<Statement, Fault> {
    let read = |bytes: &[u8]| {
        Value::parse(bytes)
            .map(normalised)
            .map_err(|why| Fault(format!("not one clear JSON document: {why}")))
    };
    let document = read(bytes)?;
    let statement: Statement = document.to().map_err(Fault::new)?;
    // An unknown member could be a condition that the signer relies on, or one that another verifier obeys.
    if read(&statement.to_bytes())? != document {
        return Err(Fault::new(
            "a member is unknown here, is not sorted, or does not have the form that it must have",
        ));
    }
    Ok(statement)
}

/// Sorts all members, and keeps of `optional` only what cairn reads.
fn normalised(value: Value) -> Value {
    let is_ours = |(name, value): &(String, Value)| match name.as_str() {
        "network" => *value == Value::Bool(true),
        "twins" => value.as_str().is_some_and(|text| text.parse::<Digest>().is_ok()),
        name => matches!(name, "creator" | "timestamp" | "cairn"),
    };
    match value {
        Value::Array(items) => Value::Array(items.into_iter().map(normalised).collect()),
        Value::Object(mut members) => {
            if let Some((_, Value::Object(optional))) =
                members.iter_mut().find(|(name, _)| name == "optional")
            {
                optional.retain(is_ours);
            }
            members.sort_by(|a, b| a.0.cmp(&b.0));
            Value::object(members.into_iter().map(|(name, value)| (name, normalised(value))))
        }
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn review() -> String {
        format!(
            r#"{{"cairn":{{"type":"review","name":"core/a","definition":"{}","timestamp":1}}}}"#,
            Digest::of(b"")
        )
    }

    #[test]
    fn a_snapshot_keeps_the_bytes_that_clients_remember_it_by() {
        let hash = Digest::of(b"");
        let text = format!(
            r#"{{"cairn":{{"type":"snapshot","number":1,"created":2,"expires":3,"entries":[{{"name":"core/a","version":"\u003c\u003e\u0026\u2028\u2029é\"\\/","definition":"{hash}","platform":"p","image":"{hash}"}}],"objections":[{{"definition":"{hash}","platform":"p","person":"ada","statement":"{hash}"}}]}}}}"#
        );
        for spelling in [
            text.clone(),
            text.replace(r"\u003c", "<"),
            text.replace(r#""number":1,"created":2"#, r#""created":2, "number":1"#),
        ] {
            assert_eq!(parse(spelling.as_bytes()).expect("a snapshot").to_bytes(), text.as_bytes());
        }
    }

    #[test]
    fn forms_that_only_serde_would_read_are_refused() {
        let set = |entry: &str| format!(r#"{{"cairn":{{"type":"set","statements":[{entry}]}}}}"#);
        assert!(parse(set(&review()).as_bytes()).is_ok());
        for text in [
            set(&review().replace(r#""review""#, "1")),
            review().replace("}}", r#"},"critical":null}"#),
            format!(r#"{{"cairn":["review","core/a","{}",1]}}"#, Digest::of(b"")),
        ] {
            assert!(parse(text.as_bytes()).is_err(), "{text}");
        }
    }
}
