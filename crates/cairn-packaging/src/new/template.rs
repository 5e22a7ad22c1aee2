//! The text of a first definition and a first test.

use crate::guess::{Project, System};
use cairn_core::digest::Digest;
use cairn_core::tree::Name;

/// What the author puts in the place of this, in the definition.
const ABOUT: &str = "<what it is, and who needs it>";
/// The same in the test.
const TRY: &str = "<Try here what people want it for.>";

/// The line of a text that is still as `cairn new` wrote it, counted from 1.
pub fn untouched(text: &str) -> Option<usize> {
    let is_untouched = |line: &str| line.starts_with('#') && (line.contains(ABOUT) || line.contains(TRY));
    text.lines().position(is_untouched).map(|index| index + 1)
}

/// What every build begins with: compiler, shell, user, flags.
const BENCH: &str = "core/workbench";
/// The same in a tree without it.
const TOOLS: &str = "bootstrap/stage3";

/// What is known of a package that is not written yet.
pub struct Draft<'a> {
    pub name: &'a Name,
    pub version: &'a str,
    pub url: &'a str,
    pub checksum: Digest,
    pub looked: &'a Project,
}

/// Whether the tree has a package of that name.
type Has<'a> = &'a dyn Fn(&str) -> bool;

impl Draft<'_> {
    /// The Containerfile.
    pub fn recipe(&self, has: Has<'_>) -> String {
        let Draft { name, version, checksum, .. } = self;
        let (url, file) = self.source();
        let licence = self.looked.licence.unwrap_or("NOASSERTION");
        let mirror = if url.starts_with("${DEBIAN_MIRROR}") { "ARG DEBIAN_MIRROR\n" } else { "" };
        let unknown = match (self.looked.licence, &self.looked.licence_file) {
            (Some(_), _) => "",
            (None, Some(_)) => "# The licence could not be detected: replace NOASSERTION.\n",
            (None, None) => {
                "# The licence could not be detected: replace NOASSERTION, and give `finish` its file.\n"
            }
        };
        let command =
            if name.group() == "user" { format!("CMD [\"{}\"]\n", name.base()) } else { String::new() };
        let (build, install) = self.steps();
        let strip = if self.looked.in_directory { " --strip-components=1" } else { "" };
        let benched = has(BENCH);
        let base = match benched {
            true => format!("FROM {BENCH} AS base\n{}", self.tools(has)),
            false => format!(
                "FROM scratch AS base\nCOPY --from={TOOLS} . /\n{}USER 1000:1000\nWORKDIR /home/user\n\
                 ENV CC=\"gcc -static-pie\" CXX=\"g++ -static-pie\" CFLAGS=-O2 CXXFLAGS=-O2 LDFLAGS=-s\n",
                self.tools(has)
            ),
        };
        let finish = if benched { "COPY --from=core/finish . /\nCOPY Containerfile .\n" } else { "" };
        format!(
            "# {short}: {ABOUT}.\n\
             {unknown}{base}\
             ARG VERSION={version}\n\n\
             FROM base AS fetch\n\
             {mirror}ADD --checksum={checksum} --chown=1000:1000 {url} .\n\n\
             FROM fetch AS build\n\
             RUN tar xf {file}{strip} \\\n && {build}\n\n\
             FROM build AS install\n\
             {finish}USER 0:0\n\
             RUN {install}{tidy}\n\n\
             FROM scratch AS package\n\
             LABEL org.opencontainers.image.version={version} org.opencontainers.image.licenses={licence}\n\
             COPY --from=install /home/user/rootfs /\n{command}",
            short = name.base(),
            tidy = self.tidy(benched),
        )
    }

    /// The address and the name of the file with `${VERSION}` in them.
    fn source(&self) -> (String, String) {
        let url = self.url.replace(self.version, "${VERSION}");
        let file = url
            .split(['?', '#'])
            .next()
            .and_then(|path| path.rsplit('/').next())
            .unwrap_or_default()
            .to_owned();
        (url, file)
    }

    fn tools(&self, has: Has<'_>) -> String {
        let more: &[&str] = match self.looked.system {
            // The full CMake links OpenSSL, so every fix of that would rebuild the package.
            System::CMake if has("core/cmake-minimal") => &["core/cmake-minimal", "core/ninja"],
            System::CMake => &["core/cmake", "core/ninja"],
            System::Meson => &["core/meson", "core/ninja", "core/python-minimal"],
            System::Autoconf => &["core/autoconf", "core/automake", "core/libtool", "core/m4", "core/perl"],
            System::Configure | System::Make | System::Unknown => &[],
        };
        more.iter().filter(|name| has(name)).map(|name| format!("COPY --from={name} . /\n")).collect()
    }

    fn steps(&self) -> (&'static str, &'static str) {
        let make = "make DESTDIR=/home/user/rootfs install";
        match self.looked.system {
            System::Configure => ("./configure --prefix=/usr --disable-shared && make -j$(nproc)", make),
            System::Autoconf => {
                ("autoreconf -fi && ./configure --prefix=/usr --disable-shared && make -j$(nproc)", make)
            }
            System::CMake => (
                "cmake -G Ninja -B out -DCMAKE_INSTALL_PREFIX=/usr -DCMAKE_INSTALL_LIBDIR=lib \
                 -DBUILD_SHARED_LIBS=OFF && ninja -C out",
                "DESTDIR=/home/user/rootfs ninja -C out install",
            ),
            System::Meson => (
                "meson setup out --prefix=/usr --default-library=static && ninja -C out",
                "DESTDIR=/home/user/rootfs ninja -C out install",
            ),
            System::Make | System::Unknown => {
                // Programs remember where their files will be.
                (
                    "make -j$(nproc) PREFIX=/usr prefix=/usr",
                    "make DESTDIR=/home/user/rootfs PREFIX=/usr prefix=/usr install",
                )
            }
        }
    }

    /// What ends an install: the licence goes with the image, manuals do not.
    fn tidy(&self, benched: bool) -> String {
        let file = self.looked.licence_file.as_deref();
        if benched {
            return format!(" \\\n && finish{}", file.map(|file| format!(" {file}")).unwrap_or_default());
        }
        let base = self.name.base();
        let keep = |file| format!(" \\\n && install -Dm644 {file} rootfs/usr/share/licenses/{base}/{file}");
        let remove = " \\\n && rm -rf rootfs/usr/share/doc rootfs/usr/share/info rootfs/usr/share/man";
        remove.to_owned() + &file.map(keep).unwrap_or_default()
    }

    /// The test: what is installed says its version. It fails until it fits.
    pub fn test(&self, has: Has<'_>) -> String {
        let from = if has("core/busybox") { "core/busybox" } else { TOOLS };
        format!(
            "# {base} starts. {TRY}\n\
             FROM {from}\n\
             COPY --from={name} . /\n\
             RUN {base} --version | grep -F {version}\n",
            base = self.name.base(),
            name = self.name,
            version = self.version,
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::containerfile::parse;

    fn draft(system: System, url: &str) -> (String, String) {
        let looked = Project {
            system,
            in_directory: true,
            licence_file: Some("COPYING".into()),
            licence: Some("MIT"),
        };
        let name = "core/x".parse().expect("a name");
        let draft = Draft { name: &name, version: "1.2", url, checksum: Digest::of(b""), looked: &looked };
        let has = |name: &str| {
            matches!(name, "core/cmake" | "core/cmake-minimal" | "core/busybox" | "core/workbench")
        };
        (draft.recipe(&has), draft.test(&has))
    }

    #[test]
    fn a_new_program_starts_with_docker_run() {
        let looked = Project { system: System::Make, in_directory: true, licence_file: None, licence: None };
        let recipe = |name: &str| {
            let name = name.parse().expect("a name");
            let draft =
                Draft { name: &name, version: "1", url: "x", checksum: Digest::of(b""), looked: &looked };
            draft.recipe(&|_| true)
        };
        assert!(recipe("user/tree").ends_with("CMD [\"tree\"]\n"));
        assert!(!recipe("core/zlib").contains("CMD"));
    }

    #[test]
    fn every_draft_is_a_recipe_with_its_version_in_one_place() {
        use System::{Autoconf, CMake, Configure, Make, Meson, Unknown};
        for system in [Configure, Autoconf, CMake, Meson, Make, Unknown] {
            for url in ["https://x.org/x-1.2.tar.gz", "${DEBIAN_MIRROR}/pool/main/x/x/x_1.2.orig.tar.gz"] {
                let (recipe, test) = draft(system, url);
                assert_eq!((untouched(&recipe), untouched(&test)), (Some(1), Some(1)));
                parse("Containerfile", &recipe).unwrap_or_else(|error| panic!("{error}"));
                parse("test", &test).unwrap_or_else(|error| panic!("{error}"));
                assert_eq!(recipe.matches("1.2").count(), 2, "its ARG and its label: {recipe}");
                assert_eq!(recipe.contains("core/cmake-minimal"), system == CMake, "{recipe}");
                assert!(!recipe.contains("core/meson"), "not in the tree: {recipe}");
            }
        }
    }
}
