//! The versions of its language that a project declares it needs.

use cairn_core::json::Value;
use itertools::Itertools;

use super::project::Project;
use super::versions;

impl Project {
    /// Why the project will not build with this version of a language, each with a remedy.
    pub fn conflicts(&self, dockerfile: &str, software: &str, version: &str) -> Vec<String> {
        let (language, file) = match software {
            // npm only warns about this.
            "node" if dockerfile.contains("yarn") || dockerfile.contains("pnpm") => ("Node", "package.json"),
            "php" => ("PHP", "composer.json"),
            "python" => ("Python", "pyproject.toml"),
            "ruby" => ("Ruby", "Gemfile"),
            _ => return Vec::new(),
        };
        // Composer's ~ is Python's ~=.
        let tilde = if software == "php" { "~=" } else { "~" };
        let excludes = |range: &String| !allows(&range.replace('~', tilde), version);
        let conflict = |(path, text): (String, String)| {
            let range = self.declared_range(software, &text).filter(excludes)?;
            let remedy = format!("allow {version} there, and update the lock file");
            Some(format!("{path} requires {language} {range}: {remedy}"))
        };
        self.files(file).into_iter().filter_map(conflict).collect()
    }

    /// The question to ask if rustup would have installed another Rust than this one.
    pub fn other_toolchain(&self, version: &str) -> Option<String> {
        let (path, text) = self.files("rust-toolchain rust-toolchain.toml").pop_first()?;
        let channel = match text.lines().find(|line| line.trim_start().starts_with("channel")) {
            Some(line) => line.split(['"', '\'']).nth(1)?,
            // The older form of the file is only a name.
            None => text.split_whitespace().exactly_one().ok()?,
        };
        let is_ours = channel == "stable" || versions::is_in_series("rust", channel, version);
        (!is_ours).then(|| {
            format!("{path} asks for Rust {channel}, but the image lacks rustup and will use {version}")
        })
    }

    fn declared_range(&self, software: &str, text: &str) -> Option<String> {
        let line = |start: &str| text.lines().find(|line| line.starts_with(start));
        let member = |section: &str| {
            Some(Value::parse(text.as_bytes()).ok()?.get(section)?.get(software)?.as_str()?.to_owned())
        };
        match software {
            "node" => member("engines"),
            "php" => member("require"),
            "python" => Some(line("requires-python").or(line("python ="))?.split(['"', '\'']).nth(1)?.into()),
            _ if line("ruby ")?.contains(".ruby-version") => {
                Some(self.files(".ruby-version").pop_first()?.1.trim().trim_start_matches("ruby-").to_owned())
            }
            _ => Some(line("ruby ")?.split(['"', '\'']).skip(1).step_by(2).join(", ")),
        }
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
