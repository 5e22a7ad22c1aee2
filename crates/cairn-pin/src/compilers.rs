//! Which lines need a C compiler, and which images must therefore be pallets to build in.

use super::document::{Document, Use};
use super::line::Line;
use super::original::{Family, Original};
use super::project::Project;
use super::{is_in, package_manager, package_names};

/// Extensions that `docker-php-ext-install` accepts without compiling them.
const BUILT_INTO_PHP: &str = "bcmath calendar ctype curl dom exif fileinfo ftp gd iconv intl mbstring mysqli opcache \
    pcntl pdo pdo_mysql pdo_pgsql pdo_sqlite pgsql simplexml soap sockets sodium xml zip";

/// Whether an image should become a `-dev` pallet. The one that is shipped only does if something is compiled in it.
pub fn needs_dev_pallet(document: &Document, project: &Project, image: &Use<'_>, old: &Original) -> bool {
    let Some(stage) = image.base_of else { return false };
    let compiles = |line: &Line| installs_compiler(line) || uses_compiler(line, old, project);
    if old.family != Family::Stagex && document.is_shipped(stage) {
        document.lines_up_to(document.target).any(compiles)
    } else if old.software == "base" {
        document.lines_from(stage).any(compiles)
    } else {
        document.lines_from(stage).any(Line::is_run)
    }
}

/// Whether an image's stage runs on the builder's platform, and may need a C compiler for arm64.
pub fn needs_cross_gcc(document: &Document, image: &Use<'_>, original: &Original) -> bool {
    let asks = |line: &Line| line.text.contains("aarch64") || line.text.contains("CGO_ENABLED=1");
    let stage = document.cross_base(image.range().start).and(image.base_of);
    is_in("gcc go rust", &original.software) && stage.is_some_and(|at| document.lines_from(at).any(asks))
}

pub fn installs_compiler(line: &Line) -> bool {
    let names = line.commands.iter().flat_map(package_manager::installed);
    let mut packages =
        names.filter_map(|name| package_names::find(name, || "")).flat_map(|found| found.packages);
    packages.any(|package| package.base() == "gcc")
}

/// Whether a line uses the compiler that the old image came with.
pub fn uses_compiler(line: &Line, original: &Original, project: &Project) -> bool {
    let needs_source =
        |extension: &str| !extension.starts_with(['-', '$']) && !is_in(BUILT_INTO_PHP, extension);
    let compiles_directly = line.commands.iter().any(|command| match command.program() {
        "docker-php-ext-install" => command.arguments().any(needs_source),
        program => is_in("cc c++ gcc g++ configure node-gyp phpize", program),
    });
    let compiles_dependencies = || {
        line.runs("bundle gem", "install")
            || line.commands.iter().any(|command| command.program() == "make")
            || installs_python_packages(line)
                && (line.text.contains("--no-binary") || !project.is_pure_python())
            || installs_node_packages(line) && project.has_node_addon()
    };
    compiles_directly || original.has_build_tools() && compiles_dependencies()
}

/// What to check after a language's version or C library has changed, if the project may have compiled dependencies.
pub fn risk(document: &Document, project: &Project, software: &str, series: &str) -> Option<String> {
    let mut lines = document.stages.iter().flat_map(|stage| &stage.lines);
    let (what, packages) = match software {
        "node" if project.has_node_addon() => ("native addons need a binary for Node", "build-base python3"),
        "python" if lines.any(installs_python_packages) && !project.is_pure_python() => {
            ("compiled dependencies need a wheel for Python", "build-base")
        }
        "ruby" if lines.any(|line| line.runs("bundle gem", "install")) => {
            ("gems with extensions need a build for Ruby", "build-base")
        }
        _ => return None,
    };
    Some(format!(
        "{what} {series} on musl: update those that have none, or compile them after RUN apk add {packages}"
    ))
}

pub fn installs_python_packages(line: &Line) -> bool {
    line.runs("pip pip3 pipenv pdm poetry uv", "install sync wheel")
}

pub fn installs_node_packages(line: &Line) -> bool {
    let mut yarn = line.commands.iter().filter(|command| command.program() == "yarn");
    line.runs("npm pnpm yarn", "ci i install")
        || yarn.any(|yarn| yarn.arguments().all(|word| word.starts_with('-')))
}
