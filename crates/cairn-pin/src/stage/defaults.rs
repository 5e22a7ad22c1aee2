//! The lines after FROM that give a pallet the user, working directory, entry point and variables of the old image.
//!
//! A line is left out if the stage overrides it before it could have an effect.

use cairn_core::containerfile::Kind;

use super::{ROOT, Stage};
use crate::compilers::installs_compiler;
use crate::line::{Line, words};
use crate::original::{Family, Original};
use crate::{Pinned, is_in, pallets, versions};

/// Makes pip install below /usr/local, in the way that `pallet/python-dev` does.
const PIP_IN_USR_LOCAL: &str = "RUN printf 'home = /usr/bin\\ninclude-system-site-packages = true\\n' \
    >/usr/local/pyvenv.cfg && sed -i '1c #!/usr/local/bin/python3' /usr/bin/pip3";

impl Stage<'_, '_> {
    pub(super) fn defaults(&self) -> Vec<String> {
        let (Some(base), Some(original)) = (self.base(), self.original()) else {
            return Vec::from_iter(self.stagex_user());
        };
        let mut lines = Vec::from_iter(self.database_user().map(|_| ROOT.to_owned()));
        let is_used =
            self.document.is_shipped(self.index) || self.document.lines_from(self.index).next().is_some();
        if self.is_first_on_image() && is_used {
            lines.extend(self.user(base, original).map(str::to_owned));
            lines.extend(self.working_directory(base, original));
            lines.extend(self.entry_point(base, original));
            lines.extend(self.install_prefix().map(str::to_owned));
            lines.extend(self.python_for_uv(base, original));
            lines.extend(self.sort_order(original));
            if original.name == "maven" && self.document.text.contains("MAVEN_HOME") {
                lines.push("ENV MAVEN_HOME=/usr/share/maven".to_owned());
            }
        }
        lines.extend(self.cgo(original));
        lines
    }

    /// stagex's busybox and filesystem run as user 1000, whereas our packages set no user.
    fn stagex_user(&self) -> Option<String> {
        let was_unprivileged = is_in("core-busybox core-filesystem", &self.base()?.original.as_ref()?.name);
        let sets_user = self.document.lines_up_to(self.index).any(|line| matches!(line.kind, Kind::User(_)));
        let is_target = self.index == self.document.target;
        if was_unprivileged && is_target && !sets_user { Some("USER 1000:1000".to_owned()) } else { None }
    }

    fn user(&self, base: &Pinned, original: &Original) -> Option<&'static str> {
        let differs = pallets::is_unprivileged(&base.package) || is_in("caddy httpd nginx", &original.name);
        let first = self
            .lines()
            .iter()
            .find(|line| matches!(line.kind, Kind::User(_) | Kind::Run(_) | Kind::Workdir(_)));
        let adds_run =
            self.install_prefix().is_some() || self.setup.iter().any(|line| line.starts_with("RUN"));
        let is_overridden = !adds_run && first.is_some_and(|line| matches!(line.kind, Kind::User(_)));
        if original.is_nonroot() {
            Some("USER 65532:65532")
        } else if differs && !is_overridden {
            Some(ROOT)
        } else {
            None
        }
    }

    fn working_directory(&self, base: &Pinned, original: &Original) -> Option<String> {
        let directory = original.working_directory();
        let is_overridden = self.lines().iter().find_map(|line| match &line.kind {
            Kind::Workdir(path) => Some(self.variables().expand(&path.text).starts_with('/')),
            Kind::Copy(copy) if copy.transfer.dest.text.starts_with('/') => None,
            Kind::Run(_) | Kind::Copy(_) | Kind::Add(_) => Some(false),
            _ => None,
        });
        let differs = pallets::is_unprivileged(&base.package) || directory != "/";
        let has_effect = differs && is_overridden != Some(true);
        // The line also creates the home directory of distroless's user.
        if has_effect || original.is_nonroot() { Some(format!("WORKDIR {directory}")) } else { None }
    }

    fn entry_point(&self, base: &Pinned, original: &Original) -> Vec<String> {
        if !self.document.is_shipped(self.index) {
            return Vec::new();
        }
        let kinds = || self.document.lines_up_to(self.document.target).map(|line| &line.kind);
        if kinds().any(|kind| matches!(kind, Kind::Entrypoint(_))) {
            return Vec::new();
        }
        let is_dev = pallets::is_for_building(&base.package);
        let (entrypoint, command) = match (original.software.as_str(), original.family) {
            ("jre", Family::Distroless) => (Some(r#"["java", "-jar"]"#), None),
            ("node", Family::Distroless) => (Some(r#"["node"]"#), None),
            ("python", Family::Distroless) => (Some(r#"["python3"]"#), None),
            // These two official images have entry points that work like ours.
            ("node", _) if is_dev => (Some(r#"["entrypoint", "node"]"#), None),
            ("php", _) => (
                if is_dev { Some(r#"["docker-php-entrypoint"]"#) } else { None },
                if original.tag.contains("fpm") { Some("php-fpm") } else { None },
            ),
            _ => match default_command(original) {
                Some(command) if is_dev => (None, Some(command)),
                Some(command) => (Some("[]"), Some(command)),
                None => (None, None),
            },
        };
        let sets_command = kinds().any(|kind| matches!(kind, Kind::Cmd(_)));
        let command = if sets_command { None } else { command };
        let entrypoint = entrypoint.map(|words| format!("ENTRYPOINT {words}"));
        entrypoint.into_iter().chain(command.map(|program| format!("CMD [\"{program}\"]"))).collect()
    }

    /// The official images install global packages below /usr/local, and the small pallets do not.
    fn install_prefix(&self) -> Option<&'static str> {
        let lines = || self.document.lines_from(self.index);
        if self.is_on("pallet/node") && lines().any(|line| line.runs("npm yarn", "-g --global global link")) {
            return Some("ENV NPM_CONFIG_PREFIX=/usr/local");
        }
        let is_pips = |path: &str| {
            let rest = path.strip_prefix("/usr/local").filter(|rest| !rest.ends_with(".sh"));
            rest.is_some_and(|rest| rest.len() < 2 || rest.starts_with("/bin") || rest.starts_with("/lib"))
        };
        let is_named = words(&self.document.text).any(is_pips);
        let installs = lines().any(|line| line.runs("pip pip3 poetry pipenv uv", "install"));
        if self.is_on("pallet/python") && is_named && installs { Some(PIP_IN_USR_LOCAL) } else { None }
    }

    /// uv would look for, or download, the Python that `.python-version` names.
    fn python_for_uv(&self, base: &Pinned, original: &Original) -> Option<String> {
        if original.software != "python"
            || !self.document.lines_from(self.index).any(|line| line.runs("uv", "sync run venv"))
        {
            return None;
        }
        let (_, wanted) = self.project.files(".python-version").pop_first()?;
        if versions::compare(&wanted, &base.version).is_eq() {
            return None;
        }
        Some(format!("ENV UV_PYTHON={}", versions::series("python", &base.version)))
    }

    /// Debian's PostgreSQL sorts new databases as its LANG says. musl sorts by bytes, so that takes ICU.
    fn sort_order(&self, original: &Original) -> Option<String> {
        if original.software != "postgresql" || original.family != Family::Debian {
            return None;
        }
        let language =
            if self.variables().has("LANG") { self.variables().expand("$LANG") } else { "en_US".to_owned() };
        let locale = language.split('.').next().filter(|locale| !is_in("C POSIX", locale))?.replace('_', "-");
        Some(format!("ENV POSTGRES_INITDB_ARGS=\"--locale-provider=icu --icu-locale={locale}\""))
    }

    /// Go links statically if it finds no C compiler, as in its Alpine image.
    fn cgo(&self, original: &Original) -> Option<String> {
        if original.software != "go"
            || original.family != Family::Alpine
            || self.variables().has("CGO_ENABLED")
        {
            return None;
        }
        let has_compiler = |stage| self.document.lines_up_to(stage).any(installs_compiler);
        let is_enabled = self.document.stages[self.index].parent.is_none_or(has_compiler);
        let wanted = has_compiler(self.index);
        if wanted == is_enabled { None } else { Some(format!("ENV CGO_ENABLED={}", u8::from(wanted))) }
    }

    /// The user of a database's pallet, if the stage has lines that ran as root in the official image.
    fn database_user(&self) -> Option<&str> {
        let needs_root = |line: &Line| match line.kind {
            Kind::Run(_) => !self.outcome.edits.covers(&line.range),
            _ => matches!(line.kind, Kind::Entrypoint(_)),
        };
        let parent = self.document.stages[self.index].parent;
        let mut inherited = parent.into_iter().flat_map(|parent| self.document.lines_up_to(parent));
        let was_root = self.original().is_some() && !inherited.any(|line| matches!(line.kind, Kind::User(_)));
        if !was_root || !self.lines().iter().any(needs_root) {
            return None;
        }
        pallets::database_user(&self.base()?.package)
    }

    /// The official entry script gives up root, so the server must not be left with it.
    pub(super) fn restore_database_user(&mut self) {
        let mut lines = self.document.lines_up_to(self.index);
        let decides_itself = lines.any(|line| matches!(line.kind, Kind::User(_) | Kind::Entrypoint(_)));
        let last = self.lines().iter().rfind(|line| !self.outcome.edits.covers(&line.range));
        if let (Some(user), Some(last), false) = (self.database_user(), last, decides_itself) {
            let line = format!("USER {user}");
            self.outcome.edits.insert_line_after(&last.range, &line);
        }
    }
}

/// The command of an official image that has no entry point, although its pallet has one.
fn default_command(original: &Original) -> Option<&'static str> {
    Some(match original.software.as_str() {
        "java" if original.name == "maven" => "mvn",
        "python" if original.name == "uv" => "uv",
        "elixir" => "iex",
        "erlang" => "erl",
        "java" => "jshell",
        "jre" => "sh",
        "perl" => "perl",
        "python" => "python3",
        "ruby" => "irb",
        _ => return None,
    })
}
