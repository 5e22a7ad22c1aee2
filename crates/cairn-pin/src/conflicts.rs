//! Requirements and dependencies of an application that are known not to work with a language's new version.

use cairn_core::json::Value;

use super::project::{PYTHON_FILES, Project};
use super::{is_in, versions};

/// Python packages that publish neither a wheel for musl nor their source.
const GLIBC_ONLY: &str = "jaxlib mediapipe onnxruntime playwright ray tensorflow torch";

/// Common packages, and the first release of each that supports Python 3.13.
const SINCE_PYTHON_3_13: [(&str, &str); 22] = [
    ("aiohttp", "3.10"),
    ("asyncpg", "0.30"),
    ("cffi", "1.17"),
    ("django", "4.1"),
    ("gevent", "24.10"),
    ("greenlet", "3.1"),
    ("grpcio", "1.66"),
    ("httptools", "0.6.2"),
    ("lxml", "5.3"),
    ("matplotlib", "3.9.2"),
    ("numpy", "2.1"),
    ("orjson", "3.10.7"),
    ("pandas", "2.2.3"),
    ("pillow", "10.4"),
    ("poetry", "1.8"),
    ("psycopg-binary", "3.2.2"),
    ("psycopg2", "2.9.10"),
    ("psycopg2-binary", "2.9.10"),
    ("pydantic-core", "2.20"),
    ("pyyaml", "6.0.1"),
    ("scipy", "1.14.1"),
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
            "java" => {
                self.gradle_conflict(dockerfile, version).into_iter().chain(self.grpc_conflict()).collect()
            }
            "node" => self.node_conflicts(dockerfile, version),
            "php" => self.php_conflict(version).into_iter().collect(),
            "ruby" => self.ruby_conflict(version).into_iter().collect(),
            "rust" => self.bindgen_conflict().into_iter().chain(self.time_conflict()).collect(),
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

    fn gradle_conflict(&self, dockerfile: &str, java: &str) -> Option<String> {
        if !dockerfile.contains("gradle") {
            return None;
        }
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

    fn php_conflict(&self, php: &str) -> Option<String> {
        let (path, text) = self.files("composer.json").pop_first()?;
        let package = Value::parse(text.as_bytes()).ok()?;
        let range = package.get("require")?.get("php")?.as_str()?;
        // Composer's ~ is Python's ~=.
        if allows(&range.replace('~', "~="), php) {
            return None;
        }
        Some(format!("{path} requires PHP {range}: allow {php} there, and update the lock file"))
    }

    fn ruby_conflict(&self, ruby: &str) -> Option<String> {
        let (path, text) = self.files("Gemfile").pop_first()?;
        let line = text.lines().find(|line| line.starts_with("ruby "))?;
        let range = if line.contains(".ruby-version") {
            self.files(".ruby-version").pop_first()?.1.trim().trim_start_matches("ruby-").to_owned()
        } else {
            line.split(['"', '\'']).skip(1).step_by(2).collect::<Vec<_>>().join(", ")
        };
        if allows(&range, ruby) {
            return None;
        }
        Some(format!("{path} requires Ruby {range}: allow {ruby} there, and update the lock file"))
    }

    fn time_conflict(&self) -> Option<String> {
        let is_affected = |version: &str| matches!(versions::numbers(version)[..], [0, 3, 20..35]);
        let mut locked = self.dependencies("Cargo.lock").into_iter();
        let (_, old) = locked.find(|(name, version)| name == "time" && is_affected(version))?;
        Some(format!("the crate time {old} can fail with Rust 1.80 and later: run cargo update time@{old}"))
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

/// Whether a version is in a range, as Python, Poetry, npm, Bundler or Composer write it.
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
            "~" => is_same_series,
            "~=" | "~>" if versions::numbers(bound).len() > 2 => is_same_series,
            "^" | "~=" | "~>" => {
                order.is_ge() && versions::numbers(version).first() == versions::numbers(bound).first()
            }
            _ => order.is_ge(),
        }
    };
    let range = range.replace(" <", ",<").replace("||", "|");
    range.split('|').any(|part| part.split(',').all(holds))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_range_that_excludes_our_version_is_noticed() {
        for range in
            [">=3.9", "^3.8", "~=3.11", "==3.13.*", ">=3.10, <4", "*", "~2.7 || ^3.6", "^2.7|^3.0", "~> 3.1"]
        {
            assert!(super::allows(range, "3.13.2"), "{range}");
        }
        for range in [
            ">=3.14",
            ">=3.9,<3.13",
            "~=3.12.1",
            "~3.12",
            "3.11.*",
            "^2.7",
            ">=2 <3",
            "2.x",
            "~> 3.12.0",
            "~> 2.7",
        ] {
            assert!(!super::allows(range, "3.13.2"), "{range}");
        }
    }
}
