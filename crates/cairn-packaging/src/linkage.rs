//! The loaders and shared libraries that the programs of an image need and lack.

use std::collections::BTreeMap;
use std::io::{self, Read};

use cairn_build::contents::Contents;
use cairn_core::image::Config;
use cairn_core::tar::{Entry, Kind};
use elf::ElfBytes;
use elf::abi::{DT_NEEDED, DT_RPATH, DT_RUNPATH, DT_STRTAB, PT_INTERP, PT_LOAD};
use elf::endian::AnyEndian;

/// musl's loader is also these libraries.
const IN_MUSL: [&str; 7] = ["libc.", "libm.", "libdl.", "librt.", "libpthread.", "libutil.", "libxnet."];
const DIRECTORIES: &str = "/lib:/usr/local/lib:/usr/lib:/lib64:/usr/lib64";

struct Needs {
    loader: Option<String>,
    libraries: Vec<String>,
    search_path: String,
}

/// Each missing file, with the first that needs it. A loader has an absolute path, a library only a name.
pub fn missing(contents: &Contents<'_>, config: &Config) -> io::Result<BTreeMap<String, String>> {
    let (mut missing, entries) = (BTreeMap::new(), contents.entries());
    let directories = search_path(contents, config)?;
    let has = |path: &str| contents.resolve(path.as_bytes()).is_some();
    for entry in entries.iter().filter(|entry| matches!(entry.kind, Kind::File { size: 64..0x8000_0000 })) {
        let Some(needs) = read(contents, entry)? else { continue };
        let path = format!("/{}", String::from_utf8_lossy(&entry.path));
        let origin = path.rsplit_once('/').unwrap_or_default().0;
        let own = needs.search_path.replace("${ORIGIN}", origin).replace("$ORIGIN", origin);
        let is_glibc = needs.loader.as_ref().is_some_and(|loader| loader.contains("ld-linux"));
        let is_found = |library: &String| {
            let mut places = own.split(':').chain(directories.split([':', '\n']));
            // A plugin also gets what its program has loaded, from wherever that is.
            let is_anywhere =
                || entries.iter().any(|entry| entry.path.ends_with(format!("/{library}").as_bytes()));
            !is_glibc && IN_MUSL.iter().any(|name| library.starts_with(name))
                || places.any(|place| has(&format!("{place}/{library}")))
                || (is_glibc || needs.loader.is_none()) && is_anywhere()
        };
        let libraries = needs.libraries.iter().filter(|library| !is_found(library));
        for file in needs.loader.iter().filter(|loader| !has(loader)).chain(libraries) {
            missing.entry(file.clone()).or_insert_with(|| path.clone());
        }
    }
    Ok(missing)
}

fn search_path(contents: &Contents<'_>, config: &Config) -> io::Result<String> {
    let given = config.env.iter().find_map(|variable| variable.strip_prefix("LD_LIBRARY_PATH="));
    let mut path = format!("{DIRECTORIES}:{}:", given.unwrap_or_default());
    for entry in contents.entries().into_iter().filter(|entry| entry.path.starts_with(b"etc/ld-musl-")) {
        contents.open(entry)?.take(4096).read_to_string(&mut path)?;
    }
    Ok(path)
}

fn read(contents: &Contents<'_>, entry: &Entry) -> io::Result<Option<Needs>> {
    let (mut file, mut bytes) = (contents.open(entry)?, vec![0; 4]);
    file.read_exact(&mut bytes)?;
    if bytes != b"\x7fELF" {
        return Ok(None);
    }
    file.read_to_end(&mut bytes)?;
    Ok(needs(&bytes))
}

/// `None` for a static or damaged program.
fn needs(bytes: &[u8]) -> Option<Needs> {
    let file = ElfBytes::<AnyEndian>::minimal_parse(bytes).ok()?;
    let (segments, dynamic) = (file.segments()?, file.dynamic().ok()??);
    let text = |at: u64| {
        Some(
            std::ffi::CStr::from_bytes_until_nul(bytes.get(at as usize..)?)
                .ok()?
                .to_string_lossy()
                .into_owned(),
        )
    };
    let address = dynamic.iter().find(|entry| entry.d_tag == DT_STRTAB)?.d_ptr();
    let holder =
        segments.iter().filter(|segment| segment.p_type == PT_LOAD && segment.p_vaddr <= address).last()?;
    let strings = holder.p_offset.checked_add(address - holder.p_vaddr)?;
    let named = |tags: &[i64]| -> Vec<String> {
        let entries = dynamic.iter().filter(|entry| tags.contains(&entry.d_tag));
        entries.filter_map(|entry| text(strings.checked_add(entry.d_val())?)).collect()
    };
    Some(Needs {
        loader: segments
            .iter()
            .find(|segment| segment.p_type == PT_INTERP)
            .and_then(|segment| text(segment.p_offset)),
        libraries: named(&[DT_NEEDED]),
        search_path: named(&[DT_RPATH, DT_RUNPATH]).join(":"),
    })
}
