//! Suggesting a lock file's mount for a line that downloads dependencies.
//!
//! A suggestion says only what to add or exchange, so that the line keeps its own options.

use super::Stage;
use crate::line::Line;
use crate::outcome::Remark;
use crate::project::PYTHON_FILES;

/// The programs that download, the arguments that make them do so, their lock files, and the mount's fields.
const MOUNTS: [(&str, &str, &str, &str); 6] = [
    ("cargo", "build fetch --path", "Cargo.lock", "cargo-lock,target=/.cargo"),
    ("go", "build download", "go.sum", "go-lock,target=/goproxy"),
    ("npm", "ci i install", "npm-shrinkwrap.json package-lock.json", "npm-lock,target=/npm"),
    ("pip pip3 poetry uv", "install sync", PYTHON_FILES, "python-lock,target=/python"),
    ("pnpm", "i install", "pnpm-lock.yaml", "pnpm-lock,target=/pnpm-lock"),
    ("yarn", "install --frozen-lockfile", "yarn.lock", "yarn-lock,target=/yarn-lock"),
];

impl Stage<'_, '_> {
    pub(super) fn suggest_mount(&mut self, line: &Line) {
        let is_offline = !line.kind.froms().is_empty() || line.text.contains("--network=none");
        if is_offline || !self.has_moved() {
            return;
        }
        for (programs, arguments, files, fields) in MOUNTS {
            let mut downloads = line.commands.iter().filter(|command| command.runs(programs, arguments));
            if downloads.all(|command| command.runs(programs, "-g --global -U --upgrade --offline")) {
                continue;
            }
            let is_locked =
                |(path, text): &(String, String)| !path.ends_with(".txt") || text.contains("--hash");
            let locked = self.project.files(files).into_iter().filter(is_locked).map(|(path, _)| path);
            let is_named =
                |path: &str| self.document.lines_up_to(self.index).any(|line| line.text.contains(path));
            if let Some(path) = locked.min_by_key(|path| (!is_named(path), path.contains('/')))
                && self.state.done.insert(fields)
            {
                let setting = if path.contains('/') { " (name it under [locks] in cairn.toml)" } else { "" };
                let text = format!(
                    "to build without --allow-network, mount {path}{setting}: add --mount=from={fields}, and {}",
                    change(programs, line, path.rsplit('/').next().unwrap_or(&path))
                );
                self.outcome.remark(line.range.start, Remark::Suggestion(text));
            }
        }
    }
}

/// What must change in the command, for a lock file with this name.
fn change(tool: &str, line: &Line, file: &str) -> String {
    let is_mounted =
        line.text.split_whitespace().any(|word| word.starts_with("--mount") && word.contains(file));
    match tool {
        "cargo" => "give cargo --locked".to_owned(),
        "go" => "put GOPROXY=file:///goproxy before go".to_owned(),
        // Nothing can be copied over a file that the line mounts.
        "npm" if is_mounted => format!("give npm --offline; mount {file} from=npm-lock,source=package-lock.json"),
        "npm" => format!("give npm --offline after `cp /npm/package-lock.json {file}`"),
        "pnpm" | "yarn" => format!("give the options of {tool} install to /{tool}-lock/install instead"),
        _ if file.ends_with(".txt") && line.runs("pip pip3", "install") => {
            "give pip --no-index --find-links /python".to_owned()
        }
        _ => "use `pip install --no-index --no-deps -r /python/locked.txt`, with one more -r for each extra or group"
            .to_owned(),
    }
}
