//! The lines that cannot be translated, and what the user can do about each.

use cairn_core::containerfile::wildcard::glob;
use cairn_core::containerfile::{Copy, Kind, Pair};
use cairn_core::url::is_url;

use super::Stage;
use crate::compilers::installs_node_packages;
use crate::line::{Line, range, words};
use crate::original::Family;
use crate::package_manager::{Operation, is_own_path};
use crate::{is_in, pallets};
use cairn_packaging::shell::Command;

const NO_PACKAGE_MANAGER: &str =
    "there is no package manager; name the packages in a plain RUN apk add, and run cairn pin again";

/// The programs of `user/shadow`. It is added where busybox's commands cannot replace them.
const SHADOW_UTILS: &str = "useradd userdel usermod groupadd groupdel groupmod";

/// Programs that no pallet has.
const PROGRAMS: [(&str, &str); 13] = [
    ("apk apt apt-get aptitude dnf microdnf yum rpm", NO_PACKAGE_MANAGER),
    (
        "add-apt-repository apt-cache apt-key debconf-set-selections lsb_release",
        "there is no apt; remove this command",
    ),
    ("dpkg dpkg-architecture dpkg-query", "there is no dpkg; for the architecture, use ARG TARGETARCH"),
    ("chsh gpasswd", "use usermod"),
    ("rustup", "remove it; pallet/rust-dev has clippy, rustfmt and the targets for musl and WebAssembly"),
    ("musl-gcc", "use gcc, which compiles for musl"),
    ("pecl pear install-php-extensions", "unpack the extension, and give its path to docker-php-ext-install"),
    ("cpanm", "the pallet lacks it; download it with ADD --checksum"),
    ("rc-update rc-service systemctl update-rc.d", "there is no service manager; start the program in CMD"),
    ("update-alternatives", "create the link with ln -s"),
    ("scanelf", "remove it; the libraries that the build used stay in the image"),
    ("localedef", "remove it; musl always uses UTF-8"),
    ("setcap", "images have no file capabilities; remove it, and use --cap-add or a port above 1023"),
];

/// Patterns for words that only make sense in the old images. A path also matches through its directories.
const WORDS: [(&str, &str); 11] = [
    ("*-unknown-linux-gnu", "use the target that ends with -musl"),
    ("/lib64 /usr/lib64 /lib/*-linux-gnu /usr/lib/*-linux-gnu", "libraries are in /usr/lib"),
    ("/usr/lib/ld-musl-*", "musl's loader is in /lib"),
    ("/usr/lib/gcc/*/[0-9]*", "gcc has another version; use $(gcc -print-file-name=FILE)"),
    (
        "/etc/apache2 a2dis* a2en* apache2ctl",
        "the program is httpd, and it reads /usr/local/apache2/conf/httpd.conf",
    ),
    ("/etc/php8* /etc/php/8.*", "PHP reads /etc/php/conf.d, and php-fpm reads /etc/php-fpm.d"),
    ("php8? php8.? php-fpm8* /usr/*bin/php*8*", "the programs are /usr/bin/php and /usr/sbin/php-fpm"),
    (
        "//*/nvm-sh/nvm //*/dist/*/node-v*-linux-*",
        "that Node needs glibc; use RUN apk add nodejs, and run cairn pin again",
    ),
    ("//*/wasm-pack/installer", "that script needs rustup; use cargo install wasm-pack"),
    ("/etc/nginx/sites-* /etc/nginx/http.d", "nginx reads /etc/nginx/conf.d"),
    ("//deb.nodesource.*", "remove this command; installing nodejs is enough"),
];

impl Stage<'_, '_> {
    pub(super) fn name_obstacles(&mut self, line: &Line) {
        match &line.kind {
            Kind::Add(add)
                if add.checksum.is_none()
                    && add.transfer.sources.iter().any(|source| is_url(&source.text)) =>
            {
                self.leave(line.range.start, "a download without a hash", "add --checksum=sha256:HASH");
            }
            Kind::Copy(copy) => {
                self.check_copy(line, copy);
                for file in &copy.transfer.inline {
                    self.check_words(line.range.start, &file.content.text);
                }
            }
            _ => {}
        }
        if self.original().is_some() {
            self.check_scripts(line);
            self.check_prisma(line);
            if let Kind::Env(pairs) = &line.kind {
                // A missing directory does no harm in a list to search.
                let is_list = |pair: &&Pair| pair.key.text.ends_with("PATH") && pair.value.text.contains(':');
                for pair in pairs.iter().filter(|pair| !is_list(pair)) {
                    self.check_words(line.range.start, &pair.value.text);
                }
            } else if line.is_start_command() {
                self.check_words(line.range.start, &line.text);
            } else if let Some(path) = line.destination().filter(|path| !self.is_for_own_nginx(path)) {
                self.check_words(line.range.start, path);
            }
        }
        for command in &line.commands {
            let is_translated = self.outcome.edits.covers(&command.range);
            if is_translated || self.is_on_pallet() && Operation::of(command).is_some() {
                continue;
            }
            let text = &self.document.text[command.range.clone()];
            self.check_words(command.range.start, text);
            if self.base().is_some() {
                self.check_programs(command, text);
            }
        }
    }

    /// Entry scripts often adapt an account to the owner of a volume.
    fn check_scripts(&mut self, line: &Line) {
        let code = self.project.script_lines(line);
        if code.iter().flat_map(|text| words(text)).any(|word| is_in(SHADOW_UTILS, word)) {
            self.require(line.range.start, "user/shadow");
        }
    }

    /// Prisma chooses its engines by the ID in /etc/os-release, and knows musl only as Alpine.
    fn check_prisma(&mut self, line: &Line) {
        if installs_node_packages(line)
            && self.project.node_files_mention(&["@prisma/engines"])
            && !self.document.text.contains("ID=alpine")
            && self.state.done.insert("prisma")
        {
            let remedy = "it would download those for glibc. In each stage that installs or runs it, add \
                RUN sed -i 's/^ID=.*/ID=alpine/' /etc/os-release";
            self.leave(line.range.start, "Prisma's engines", remedy);
        }
    }

    fn check_programs(&mut self, command: &Command, text: &str) {
        let is_wrapper =
            command.is_nested || is_in("sh bash xargs", command.program()) || text.contains("$(");
        let programs = if is_wrapper { words(text).collect() } else { vec![command.program()] };
        if programs.iter().any(|program| is_in(SHADOW_UTILS, program)) {
            self.require(command.range.start, "user/shadow");
        }
        let missing = |program: &str| PROGRAMS.iter().find(|(names, _)| is_in(names, program));
        if let Some((program, (_, remedy))) =
            programs.into_iter().find_map(|name| Some((name, missing(name)?)))
        {
            self.leave(command.range.start, program, remedy);
        } else if let Some(path) =
            words(text).find(|path| is_own_path(path) && !is_in("rm mkdir", command.program()))
        {
            self.leave(command.range.start, path, "there is no package manager; remove this command");
        }
        if is_in("chmod chown", command.program())
            && let Some(path) = command.arguments().find(|path| self.is_missing_directory(path))
        {
            self.leave(command.range.start, path, "the new package may not create it; add mkdir -p");
        }
        let path = command.words.iter().take(2).map(|word| &word.value).find(|path| path.ends_with(".sh"));
        if let Some(path) = path
            && let Some(script) = self.project.script(path)
            && script
                .lines()
                .any(|line| words(line).next().is_some_and(|program| is_in("apk apt apt-get", program)))
        {
            self.leave(
                command.range.start,
                &format!("the packages that {path} installs"),
                NO_PACKAGE_MANAGER,
            );
        }
    }

    /// Whether a path is left to an nginx.conf that the file copies in, which decides what nginx reads.
    fn is_for_own_nginx(&self, path: &str) -> bool {
        let mut destinations = self.document.lines_up_to(self.index).filter_map(Line::destination);
        path.starts_with("/etc/nginx/") && destinations.any(|file| file == "/etc/nginx/nginx.conf")
    }

    /// Whether only a distribution's package has created this directory.
    fn is_missing_directory(&self, path: &str) -> bool {
        let name = ["/var/lib/", "/var/log/", "/var/run/", "/run/"]
            .into_iter()
            .find_map(|parent| path.strip_prefix(parent));
        self.original().is_some()
            && self.state.packages.iter().any(|package| Some(package.base()) == name)
            && !self.document.lines_up_to(self.index).any(|line| line.runs("mkdir install", path))
    }

    /// Whether the stage has files of an image that moved in this run.
    pub(super) fn has_moved(&self) -> bool {
        let copied = self.images.values().filter(|image| self.state.packages.contains(&image.package));
        copied.chain(self.base()).any(|image| image.original.is_some())
    }

    fn check_words(&mut self, offset: usize, text: &str) {
        if !self.has_moved() {
            return;
        }
        for (patterns, remedy) in WORDS {
            let matches = |word: &&str| {
                let mut paths = std::iter::successors(Some(*word), |path| Some(path.rsplit_once('/')?.0));
                paths.any(|path| patterns.split(' ').any(|pattern| glob(pattern, path)))
            };
            if let Some(word) = words(text).find(matches) {
                self.leave(offset, word.trim_start_matches("//"), remedy);
            }
        }
    }

    /// A pallet has only links to its interpreter in /usr/local.
    fn check_copy_of_interpreter(&mut self, offset: usize, copy: &Copy, software: &str) {
        let program = format!("/usr/local/bin/{software}");
        let has_program = |path: &str| {
            let path = path.trim_end_matches(|c: char| c.is_ascii_digit() || "./*".contains(c));
            path == program || is_in("/usr/local /usr/local/bin", path)
        };
        let package = format!("core/{software}");
        let is_missing = is_in("node python ruby", software) && !self.has(&package);
        if is_missing && copy.transfer.sources.iter().any(|source| has_program(&source.text)) {
            let remedy = format!(
                "it needs files outside /usr/local; use COPY --from={package} . /, and run cairn pin again"
            );
            self.leave(offset, &format!("this copy of {software}"), &remedy);
        }
    }

    fn check_copy(&mut self, line: &Line, copy: &Copy) {
        let Some(from) = &copy.from else { return };
        let (offset, destination) = (line.range.start, copy.transfer.dest.text.as_str());
        let (origin, is_unchanged) = self.document.origin(self.index, from);
        let Some(image) = self.image(from) else {
            if self.was(Family::Debian) && origin.text != "scratch" && !self.outcome.edits.covers(&line.range)
            {
                self.warn(
                    offset,
                    format!("programs from {} will not run here if they need glibc", from.text),
                );
            }
            return;
        };
        let Some(original) = &image.original else { return };
        self.check_copy_of_interpreter(offset, copy, &original.software);
        let is_whole = copy.transfer.sources.iter().any(|source| is_in(". /", &source.text));
        let base = self.document.origin(self.index, &self.document.recipe.stages[self.index].base).0;
        if !is_unchanged {
            copy.transfer.sources.iter().for_each(|source| self.check_words(offset, &source.text));
        }
        if is_whole
            && pallets::is_for_building(&image.package)
            && (destination != "/" || self.document.is_shipped(self.index))
        {
            let small = image.package.as_str().trim_end_matches("-dev");
            self.warn(
                offset,
                format!("this copies all of {}, with its compilers; {small} is smaller", image.package),
            );
        } else if self.is_on("core/busybox")
            && destination.trim_end_matches('/') == "/usr/lib"
            && !self.has("core/musl")
        {
            self.leave(
                offset,
                "/usr/lib",
                "/lib is not a link to it; for musl's loader, also copy /lib from core/musl",
            );
        } else if self.base().is_none() && base.text != "scratch" && original.family == Family::Debian {
            self.warn(
                range(base.span()).start,
                format!("{} now builds for musl, so only its static programs run here", from.text),
            );
        }
    }
}
