//! The versions of its language that a project declares it needs.

use cairn_core::json::Value;

use super::project::Project;
use super::versions;

impl Project {
    /// Why the project will not build with this version of a language, each with a remedy.
    pub fn conflicts(&self, dockerfile: &str, software: &str, version: &str) -> Vec<String> {
        match software {
            "python" => self.python_conflicts(version),
            "node" => self.node_conflicts(dockerfile, version),
            "php" => self.php_conflict(version).into_iter().collect(),
            "ruby" => self.ruby_conflict(version).into_iter().collect(),
            _ => Vec::new(),
        }
    }

    fn python_conflicts(&self, version: &str) -> Vec<String> {
        let conflict = |(path, text): (String, String)| {
            let line = text
                .lines()
                .find(|line| line.starts_with("requires-python") || line.starts_with("python ="))?;
            let range = line.split(['"', '\'']).nth(1).filter(|range| !allows(range, version))?;
            Some(format!("{path} requires Python {range}: allow {version} there, and update the lock file"))
        };
        self.files("pyproject.toml").into_iter().filter_map(conflict).collect()
    }

    fn node_conflicts(&self, dockerfile: &str, node: &str) -> Vec<String> {
        // npm only warns about this.
        let is_enforced = dockerfile.contains("yarn") || dockerfile.contains("pnpm");
        let conflict = |(path, text): (String, String)| {
            let package = Value::parse(text.as_bytes()).ok()?;
            let range = package.get("engines")?.get("node")?.as_str()?;
            (is_enforced && !allows(range, node))
                .then(|| format!("{path} requires Node {range}: allow {node} there"))
        };
        self.files("package.json").into_iter().filter_map(conflict).collect()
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
