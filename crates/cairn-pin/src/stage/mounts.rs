//! Suggesting a lock file's mount for a line that downloads dependencies.

use super::Stage;
use crate::line::Line;
use crate::outcome::Remark;

struct Mount {
    /// The programs that download, and the arguments that make them do so.
    download: (&'static str, &'static str),
    files: &'static str,
    line: &'static str,
}

const MOUNTS: &[Mount] = &[
    Mount {
        download: ("cargo", "build fetch"),
        files: "Cargo.lock",
        line: "RUN --mount=from=cargo-lock,target=/.cargo cargo build --locked",
    },
    Mount {
        download: ("npm", "ci i install"),
        files: "npm-shrinkwrap.json package-lock.json",
        line: "RUN --mount=from=npm-lock,target=/npm cp /npm/package-lock.json . && npm ci --offline",
    },
    Mount {
        download: ("pip pip3 poetry uv", "install sync"),
        files: "uv.lock pylock.toml poetry.lock requirements.txt",
        line: "RUN --mount=from=python-lock,target=/python pip install --no-index --no-deps -r /python/locked.txt",
    },
    Mount {
        download: ("go", "build download"),
        files: "go.sum",
        line: "RUN --mount=from=go-lock,target=/goproxy GOPROXY=file:///goproxy go mod download",
    },
    Mount {
        download: ("pnpm", "i install"),
        files: "pnpm-lock.yaml",
        line: "RUN --mount=from=pnpm-lock,target=/pnpm-lock /pnpm-lock/install",
    },
    Mount {
        download: ("yarn", "install --frozen-lockfile"),
        files: "yarn.lock",
        line: "RUN --mount=from=yarn-lock,target=/yarn-lock /yarn-lock/install",
    },
];

impl Stage<'_, '_> {
    pub(super) fn suggest_mount(&mut self, line: &Line) {
        let is_offline = !line.kind.froms().is_empty() || line.text.contains("--network=none");
        if is_offline || !self.has_moved() {
            return;
        }
        for Mount { download: (programs, arguments), files, line: example } in MOUNTS {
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
                && self.state.done.insert(example)
            {
                let setting = if path.contains('/') { " (name it under [locks] in cairn.toml)" } else { "" };
                let text = format!("to build without --allow-network, mount {path}{setting}: {example}");
                self.outcome.remark(line.range.start, Remark::Suggestion(text));
            }
        }
    }
}
