//! For Kubernetes: a ValidatingAdmissionPolicy that lists the admitted digests, and its binding.
//!
//! It checks no signature, so it carries the whole verdict, whatever kinds of keys people have.

use super::{Export, indented};
use cairn_core::digest::Digest;
use cairn_core::failure::Result;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const API: &str = "admissionregistration.k8s.io/v1";

/// An expression may have 100,000 characters.
const DIGESTS_PER_VARIABLE: usize = 250;

/// The images of the pod `POD`.
const IMAGES: &str = "POD.spec.containers.map(c, c.image) \
    + POD.spec.?initContainers.orValue([]).map(c, c.image) \
    + POD.spec.?ephemeralContainers.orValue([]).map(c, c.image) \
    + POD.spec.?volumes.orValue([]).filter(v, has(v.image)).map(v, v.image.reference)";

const IS_EXCLUSIVE: &str = "namespaceObject.metadata.?labels['cairn-images'].orValue('') == 'only'";

/// An update may keep an image that has been withdrawn since. Otherwise nobody could remove the pod's finalizers.
const CHECKED: &str = "variables.images.filter(i, !(i in variables.before) \
    && (variables.exclusive || variables.places.exists(p, i.lowerAscii().startsWith(p))))";

/// The image `i` below the place `p`, as `GROUP-NAME@DIGEST`. A tag beside a digest means nothing.
const KEY: &str =
    "i.substring(size(p)).split('@')[0].split(':')[0].replace('/', '-') + '@' + i.split('@')[1]";

const MESSAGE: &str = "'cairn does not admit ' + variables.refused[0] \
    + ': name the image by a digest that cairn verify trusts, or export the policy again'";

pub fn write(export: &Export<'_>) -> Result<()> {
    let mut admitted = BTreeSet::new();
    for (name, package) in &export.packages {
        let digests = package.admitted().map(|version| &version.image).chain(&package.indexes);
        admitted.extend(digests.map(|digest| format!("{}@{digest}", name.flat())));
    }
    let places = export.places()?;
    // A later export replaces this one, and another publisher's does not.
    let name = format!("cairn-{:.12}", Digest::of(places[0].as_bytes()).hex());
    let metadata = json!({"name": name, "annotations": {"cairn/repository": places[0]}});
    let object =
        |kind: &str, spec| json!({"apiVersion": API, "kind": kind, "metadata": metadata, "spec": spec});
    let items = [
        object("ValidatingAdmissionPolicy", policy(&places, &Vec::from_iter(admitted))),
        object(
            "ValidatingAdmissionPolicyBinding",
            json!({"policyName": name, "validationActions": ["Deny"]}),
        ),
    ];
    let list = json!({"apiVersion": "v1", "kind": "List", "items": items});
    export.write("kubernetes.json", indented(&list))
}

fn policy(places: &[&str], admitted: &[String]) -> Value {
    let variable = |name: &str, expression: &str| json!({"name": name, "expression": expression});
    let places: Value = places.iter().map(|place| format!("{}/", place.to_lowercase())).collect();
    let mut variables = vec![
        variable("places", &places.to_string()),
        variable("images", &IMAGES.replace("POD", "object")),
        variable("before", &format!("oldObject == null ? [] : {}", IMAGES.replace("POD", "oldObject"))),
        variable("exclusive", IS_EXCLUSIVE),
        variable("checked", CHECKED),
    ];
    let mut is_listed = "false".to_owned();
    for (number, part) in admitted.chunks(DIGESTS_PER_VARIABLE).enumerate() {
        variables.push(variable(&format!("admitted{number}"), &json!(part).to_string()));
        is_listed += &format!(" || key in variables.admitted{number}");
    }
    let is_admitted = format!(
        "size(i.split('@')) == 2 && variables.places.exists(p, i.startsWith(p) && [{KEY}].all(key, {is_listed}))"
    );
    variables.push(variable("refused", &format!("variables.checked.filter(i, !({is_admitted}))")));
    let pods = json!({
        "apiGroups": [""],
        "apiVersions": ["v1"],
        "operations": ["CREATE", "UPDATE"],
        "resources": ["pods", "pods/ephemeralcontainers"],
    });
    json!({
        "failurePolicy": "Fail",
        "matchConstraints": {"resourceRules": [pods]},
        "variables": variables,
        "validations": [{"expression": "size(variables.refused) == 0", "messageExpression": MESSAGE}],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn years_of_releases_fit_into_expressions_that_kubernetes_accepts() {
        let admitted: Vec<_> = (0..5000).map(|number| format!("pallet-python@sha256:{number:064}")).collect();
        let policy = policy(&["a.example"], &admitted);
        let variables = policy["variables"].as_array().expect("a list");
        assert!(variables.iter().all(|variable| variable.to_string().len() < 100_000));
        let text = policy.to_string();
        assert_eq!((text.matches("@sha256:").count(), text.matches("key in").count()), (5000, 20));
    }
}
