//! Requirements and dependencies of an application that are known not to work with a language's new version.

use cairn_core::json::Value;

use super::project::{PYTHON_FILES, Project};
use super::{is_in, versions};

/// Python packages that publish neither a wheel for musl nor their source.
const GLIBC_ONLY: &str = "jaxlib mediapipe onnxruntime playwright ray tensorflow torch";

/// Common packages, and the first release of each that supports Python 3.13.
const SINCE_PYTHON_3_13: [(&str, &str); 15] = [
    ("aiohttp", "3.10"),
    ("asyncpg", "0.30"),
    ("cffi", "1.17"),
    ("django", "4.1"),
    ("gevent", "24.10"),
    ("greenlet", "3.1"),
    ("grpcio", "1.66"),
    ("lxml", "5.3"),
    ("numpy", "2.1"),
    ("pandas", "2.2.3"),
    ("pillow", "10.4"),
    ("poetry", "1.8"),
    ("psycopg2-binary", "2.9.10"),
    ("pydantic-core", "2.20"),
    ("uvloop", "0.21"),
];

/// Node's build tools, and the first release of each that works with Node 17 and later.
const SINCE_NODE_17: [(&str, &str); 3] =
    [("@vue/cli-service", "5"), ("react-scripts", "5"), ("webpack", "4.47")];

impl Project {
    /// Why the project will not build with this version of a language, each with a remedy.
    pub fn conflicts(&self, dockerfile: &str, software: &str, version: &str) -> Vec<String> {
        match software {
            "python" => {
                [self.python_range_conflicts(version), self.wheel_conflicts(dockerfile, version)].concat()
            }
            "java" => self.gradle_conflict(version).into_iter().chain(self.grpc_conflict()).collect(),
            "node" => self.node_conflicts(dockerfile, version),
            "rust" => self.bindgen_conflict().into_iter().collect(),
            _ => Vec::new(),
        }
    }

    fn python_range_conflicts(&self, version: &str) -> Vec<String> {
        let conflict = |(path, text): (String, String)| {
            let line = text
                .lines()
                .find(|line| line.starts_with("requires-python") || line.starts_with("python ="))?;
            let range = line.split(['"', '\'']).nth(1).filter(|range| !allows(range, version))?;
            Some(format!("{path} requires Python {range}: allow {version} there, and update the lock file"))
        };
        self.files("pyproject.toml").into_iter().filter_map(conflict).collect()
    }

    fn wheel_conflicts(&self, dockerfile: &str, python: &str) -> Vec<String> {
        let conflict = |(name, version): (String, String)| {
            if is_in(GLIBC_ONLY, &name) {
                return Some(format!("{name} has no wheel for musl: replace it, or keep the old image"));
            }
            let (_, first) = SINCE_PYTHON_3_13.iter().find(|(known, _)| *known == name)?;
            let is_too_old =
                versions::compare(python, "3.13").is_ge() && versions::compare(&version, first).is_lt();
            if !is_too_old {
                return None;
            }
            Some(format!("{name} {version} predates Python 3.13: update it to {first} or later"))
        };
        let in_dockerfile = dockerfile.split_whitespace().filter_map(|word| {
            let word = word.replace(['"', '\''], "").to_lowercase();
            let (name, version) = word.split_once("==").or(word.split_once("_version="))?;
            Some((name.to_owned(), version.to_owned()))
        });
        self.dependencies(PYTHON_FILES).into_iter().chain(in_dockerfile).filter_map(conflict).collect()
    }

    fn gradle_conflict(&self, java: &str) -> Option<String> {
        let (_, text) = self.files("gradle/wrapper/gradle-wrapper.properties").pop_first()?;
        let gradle = text.split("/gradle-").skip(1).find_map(versions::leading)?;
        let first = if versions::compare(java, "25").is_ge() { "9.1.0" } else { "8.5" };
        if versions::compare(gradle, first).is_ge() {
            return None;
        }
        let remedy = format!("run ./gradlew wrapper --gradle-version {first}");
        Some(format!("Gradle {gradle} does not support Java {java}: {remedy}"))
    }

    fn grpc_conflict(&self) -> Option<String> {
        let mut files = self.files("build.gradle build.gradle.kts pom.xml").into_iter();
        let (path, _) = files.find(|(_, text)| text.contains("protoc-gen-grpc-java"))?;
        Some(format!(
            "{path} downloads protoc-gen-grpc-java, which needs glibc: commit the code that it generates"
        ))
    }

    fn node_conflicts(&self, dockerfile: &str, node: &str) -> Vec<String> {
        let mut conflicts = Vec::new();
        for (path, text) in self.files("package.json") {
            let Ok(package) = Value::parse(text.as_bytes()) else { continue };
            let range = |section: &str, name: &str| package.get(section)?.get(name)?.as_str();
            let dependency = |name: &str| range("dependencies", name).or(range("devDependencies", name));
            // npm only warns about this.
            let is_enforced = dockerfile.contains("yarn") || dockerfile.contains("pnpm");
            if let Some(range) = range("engines", "node").filter(|range| is_enforced && !allows(range, node))
            {
                conflicts.push(format!("{path} requires Node {range}: allow {node} there"));
            }
            if dependency("node-sass").is_some() {
                conflicts.push(format!("node-sass does not support Node {node}: replace it with sass"));
            }
            let has_workaround =
                [dockerfile, &text].iter().any(|text| text.contains("openssl-legacy-provider"));
            for (name, first) in SINCE_NODE_17 {
                let version = dependency(name).unwrap_or_default().trim_start_matches(['^', '~']);
                if versions::compare(version, first).is_lt() && !has_workaround {
                    conflicts.push(format!(
                        "{name} {version} fails on Node {node}: update it to {first} or later"
                    ));
                }
            }
        }
        conflicts
    }

    fn bindgen_conflict(&self) -> Option<String> {
        let mut locked = self.dependencies("Cargo.lock").into_iter();
        let (_, old) = locked
            .find(|(name, version)| name == "bindgen" && versions::compare(version, "0.72.1").is_lt())?;
        Some(format!(
            "bindgen {old} can omit the fields of structs with clang 22: update it to 0.72.1 or later"
        ))
    }
}

/// Whether a version is in a range, as Python, Poetry or npm write it.
fn allows(range: &str, version: &str) -> bool {
    let holds = |clause: &str| {
        let (operator, bound) = clause.split_at(clause.find(|c: char| c.is_ascii_digit()).unwrap_or(0));
        let order = versions::compare(version, bound);
        let is_same_series = versions::compare(version, &versions::series("python", bound)).is_eq();
        match operator.trim() {
            "<" => order.is_lt(),
            "<=" => order.is_le(),
            "!=" => order.is_ne(),
            "" | "==" => order.is_eq(),
            "^" => order.is_ge() && versions::numbers(version).first() == versions::numbers(bound).first(),
            "~" => is_same_series,
            "~=" if versions::numbers(bound).len() > 2 => is_same_series,
            _ => order.is_ge(),
        }
    };
    let range = range.replace(" <", ",<");
    range.split("||").any(|part| part.split(',').all(holds))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_range_that_excludes_our_version_is_noticed() {
        for range in [">=3.9", "^3.8", "~=3.11", "==3.13.*", ">=3.10, <4", "*", "~2.7 || ^3.6"] {
            assert!(super::allows(range, "3.13.2"), "{range}");
        }
        for range in [">=3.14", ">=3.9,<3.13", "~=3.12.1", "~3.12", "3.11.*", "^2.7", ">=2 <3", "2.x"] {
            assert!(!super::allows(range, "3.13.2"), "{range}");
        }
    }
}
