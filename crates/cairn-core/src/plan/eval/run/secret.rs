//! `RUN --mount=type=secret`, with Docker's defaults.

use super::{Planner, State, switch};
use crate::containerfile::{Error, Mount, Word};
use crate::path;
use crate::plan::SecretMount;

pub(super) fn read(planner: &Planner<'_>, state: &State, line: &Mount) -> Result<SecretMount, Error> {
    let mut secret = SecretMount { mode: 0o400, ..SecretMount::default() };
    for (key, word) in &line.fields {
        let value = word.as_ref().map(|word| planner.word(state, word)).transpose()?;
        set(&mut secret, key, value).map_err(|expected| {
            let span = word.as_ref().map_or(line.span, Word::span);
            planner.recipe.error(span, format!("invalid field {key} in a secret mount"), expected)
        })?;
    }
    let file_name = |path: &str| path.rsplit('/').next().unwrap_or(path).to_owned();
    if secret.id.is_empty() {
        let unnamed = || planner.recipe.error(line.span, "a secret mount without an id", "id=NAME");
        secret.id = file_name(secret.target.as_ref().ok_or_else(unnamed)?);
    }
    secret.target = match (&secret.target, &secret.env) {
        (Some(target), _) => Some(path::join(state.cwd(), target)),
        (None, Some(_)) => None,
        (None, None) => Some(format!("/run/secrets/{}", file_name(&secret.id))),
    };
    Ok(secret)
}

/// The error says what was expected.
fn set(secret: &mut SecretMount, key: &str, value: Option<String>) -> Result<(), &'static str> {
    let text = || value.clone().filter(|text| !text.is_empty()).ok_or("a value");
    let number = |radix| u32::from_str_radix(&text()?, radix).or(Err("a number"));
    match key {
        "type" | "ro" | "readonly" => {}
        "id" | "source" | "src" => secret.id = text()?,
        "target" | "dst" | "destination" => secret.target = Some(text()?),
        "env" => secret.env = Some(text()?),
        "required" => secret.required = switch(value.as_deref()).ok_or("true or false")?,
        "mode" => secret.mode = number(8)? & 0o777,
        "uid" => secret.owner.0 = number(10)?,
        "gid" => secret.owner.1 = number(10)?,
        _ => return Err("id, target, env, required, mode, uid or gid"),
    }
    Ok(())
}
