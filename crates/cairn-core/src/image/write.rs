//! Writing config, manifest and index as BuildKit does.

use std::collections::BTreeSet;

use super::{CONFIG_TYPE, CREATED, Config, Date, History, Image, LAYER_TYPE, Layer, MANIFEST_TYPE};
use crate::digest::Digest;
use crate::index::Descriptor;
use crate::json::Value;

/// The two documents of an image, ready to be stored.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Assembled {
    pub config_bytes: Vec<u8>,
    pub config_digest: Digest,
    pub manifest_bytes: Vec<u8>,
    /// Digest of `manifest_bytes`: the image's name.
    pub manifest_digest: Digest,
}

/// Writes the documents of the image with this `config` and these `layers`, lowest
/// first.
pub fn assemble(config: &Config, layers: &[Layer]) -> Assembled {
    assemble_on(config, layers, None, &Date::default())
}

/// The same for an application. What it inherits from its `base` gets neither its date nor an annotation.
pub fn assemble_on(config: &Config, layers: &[Layer], base: Option<&Image>, date: &Date) -> Assembled {
    let (inherited, lines) = base.map_or((0, 0), |base| (base.layers.len(), base.config.history.len()));
    let config_bytes = config_document(config, layers, lines, date).compact().into_bytes();
    let config_digest = Digest::of(&config_bytes);
    let manifest = manifest_document(&config_bytes, layers, inherited, date);
    let manifest_bytes = manifest.indented().into_bytes();
    let manifest_digest = Digest::of(&manifest_bytes);
    Assembled { config_bytes, config_digest, manifest_bytes, manifest_digest }
}

/// The platform as an index names it.
pub(crate) fn platform(config: &Config) -> Value {
    Value::object([("architecture", config.architecture.as_str().into()), ("os", config.os.as_str().into())])
}

fn manifest_document(config: &[u8], layers: &[Layer], inherited: usize, date: &Date) -> Value {
    let rewritten = [("buildkit/rewritten-timestamp", &*date.seconds.to_string())];
    let layers = layers.iter().enumerate().map(|(index, layer)| {
        let descriptor = Descriptor::new(LAYER_TYPE, layer.digest, layer.size);
        if index < inherited { descriptor } else { descriptor.with_annotations(&rewritten) }.into()
    });
    Value::object([
        ("schemaVersion", 2.into()),
        ("mediaType", MANIFEST_TYPE.into()),
        ("config", Descriptor::of(CONFIG_TYPE, config).into()),
        ("layers", list(layers.collect())),
    ])
}

/// BuildKit says `null` where there are no layers.
fn list(items: Vec<Value>) -> Value {
    if items.is_empty() { Value::Null } else { Value::Array(items) }
}

/// The members stand in the order of the fields in BuildKit's Go structs, because the digest depends on it.
fn config_document(config: &Config, layers: &[Layer], inherited: usize, date: &Date) -> Value {
    let created = |line: usize| if line < inherited { CREATED } else { &date.text };
    let lines = config.history.iter().enumerate().map(|(line, entry)| history(entry, created(line)));
    let diff_ids = list(layers.iter().map(|layer| layer.digest.to_string().into()).collect());
    present([
        ("architecture", Some(config.architecture.as_str().into())),
        ("author", text(&config.author)),
        ("config", Some(execution(config))),
        ("created", text(created(config.history.len().saturating_sub(1)))),
        ("history", Some(Value::Array(lines.collect()))),
        ("os", Some(config.os.as_str().into())),
        ("rootfs", Some(Value::object([("type", "layers".into()), ("diff_ids", diff_ids)]))),
    ])
}

/// The inner `config` object.
fn execution(config: &Config) -> Value {
    let strings = |items: &[String]| (!items.is_empty()).then(|| Value::strings(items));
    let object = |members: Vec<(&String, Value)>| (!members.is_empty()).then(|| Value::object(members));
    let set = |names: &BTreeSet<String>| {
        object(names.iter().map(|name| (name, Value::Object(Vec::new()))).collect())
    };
    present([
        ("User", text(&config.user)),
        ("ExposedPorts", set(&config.exposed_ports)),
        ("Env", strings(&config.env)),
        ("Entrypoint", config.entrypoint.as_deref().and_then(strings)),
        ("Cmd", config.cmd.as_deref().and_then(strings)),
        ("Volumes", set(&config.volumes)),
        ("WorkingDir", text(&config.working_dir).or(text("/"))),
        ("Labels", object(config.labels.iter().map(|(name, text)| (name, text.as_str().into())).collect())),
        ("StopSignal", config.stop_signal.clone().map(Value::String)),
        ("ArgsEscaped", config.args_escaped.then_some(true.into())),
        ("Healthcheck", config.healthcheck.as_ref().map(healthcheck)),
        ("OnBuild", strings(&config.on_build)),
        ("Shell", config.shell.as_deref().and_then(strings)),
    ])
}

fn healthcheck(check: &super::Healthcheck) -> Value {
    let numbers =
        super::HEALTHCHECK_NUMBERS.into_iter().zip(check.numbers).filter(|(_, number)| *number != 0);
    let numbers = numbers.map(|(name, number)| (name, number.into()));
    Value::object([("Test", Value::strings(&check.test))].into_iter().chain(numbers))
}

fn history(entry: &History, created: &str) -> Value {
    present([
        ("created", text(created)),
        ("created_by", text(&entry.created_by)),
        ("comment", text(&entry.comment)),
        ("empty_layer", entry.empty_layer.then_some(true.into())),
    ])
}

/// An object of the members that have a value, as with Go's `omitempty`.
fn present<const N: usize>(members: [(&str, Option<Value>); N]) -> Value {
    Value::object(members.into_iter().filter_map(|(name, value)| Some((name, value?))))
}

fn text(text: &str) -> Option<Value> {
    (!text.is_empty()).then(|| text.into())
}
