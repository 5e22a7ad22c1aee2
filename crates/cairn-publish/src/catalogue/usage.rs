//! The lines that start an image, and that use it in a Dockerfile.

use super::Site;
use crate::metadata::Published;
use cairn_core::image::Config;
use cairn_core::layout;
use cairn_core::text::quote;

pub struct Usage {
    pub line: String,
    /// Whole sentences, or nothing.
    pub advice: &'static str,
}

/// How to begin a Dockerfile with a pallet, or to add any other package. The tag tells readers the version.
pub fn in_dockerfile(site: &Site, entry: &Published) -> String {
    let image = format!("{}:{}@{}", site.address(entry), layout::tag(entry.version()), site.pin(entry));
    if entry.name.group() == "pallet" { format!("FROM {image}") } else { format!("COPY --from={image} . /") }
}

/// How to start exactly this image, if it is meant for that.
pub fn start(site: &Site, entry: &Published) -> Option<Usage> {
    let image = site.pinned(entry);
    match site.team.usage.get(entry.name.as_str()) {
        Some(line) => Some(Usage { line: line.replace("{image}", &image), advice: "" }),
        None if entry.name.group() == "pallet" => of_pallet(entry.name.base(), entry.config(), &image),
        None => None,
    }
}

fn of_pallet(name: &str, config: &Config, image: &str) -> Option<Usage> {
    let [options, arguments, advice] = row(name).or(command(config).first().map(|_| ["--rm -it", "", ""]))?;
    let mut line = format!("docker run {options}");
    let has_chosen_ports = options.contains("-p ");
    if !has_chosen_ports {
        for port in &config.exposed_ports {
            let number = port.split('/').next().unwrap_or(port);
            line += &format!(" -p {}", quote(&format!("127.0.0.1:{number}:{port}")));
        }
    }
    for path in &config.volumes {
        let volume = format!("{name}{path}").replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
        line += &format!(" -v {}", quote(&format!("{volume}:{path}")));
    }
    Some(Usage { line: format!("{line} {image} {arguments}").trim_end().to_owned(), advice })
}

/// What an image starts.
pub fn command(config: &Config) -> Vec<String> {
    [&config.entrypoint, &config.cmd].into_iter().flatten().flatten().cloned().collect()
}

/// Options, arguments and advice.
fn row(name: &str) -> Option<[&'static str; 3]> {
    let unnumbered = name.rsplit_once('-').filter(|(_, last)| last.parse::<u32>().is_ok());
    let name = unnumbered.map_or(name, |(front, _)| front);
    let row =
        include_str!("usage.tsv").lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t'))?;
    Vec::from_iter(row.split('\t')).try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_has_what_its_pallet_needs_to_start_and_to_keep_its_data() {
        let bare = Config::scratch("amd64");
        let shell = Config { cmd: Some(vec!["sh".into()]), ..bare.clone() };
        let server = Config {
            volumes: ["/db".into()].into(),
            exposed_ports: ["53/udp".into()].into(),
            ..shell.clone()
        };
        let hostile = Config { volumes: ["/a;b".into()].into(), ..shell.clone() };
        assert!(of_pallet("static", &bare, "IMAGE").is_none());
        for (name, config, end) in [
            ("go", &shell, " IMAGE version"),
            ("go-dev", &shell, "docker run --rm -it IMAGE"),
            ("postgresql-18", &server, ":5432 -e POSTGRES_PASSWORD=change-me -v postgresql-18-db:/db IMAGE"),
            ("own", &server, " -p 127.0.0.1:53:53/udp -v own-db:/db IMAGE"),
            ("own", &hostile, " -v 'own-a-b:/a;b' IMAGE"),
        ] {
            let line = of_pallet(name, config, "IMAGE").expect("it has a command").line;
            assert!(line.ends_with(end), "{line}");
        }
    }
}
