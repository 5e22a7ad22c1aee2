//! The line that starts a pallet, or that copies any other package.

use super::{Entry, Site};
use cairn_core::image::Config;
use cairn_core::text::quote;

pub struct Usage {
    pub line: String,
    /// Whole sentences, or nothing.
    pub advice: &'static str,
}

/// How to use exactly this image. Nothing for one that must not be used.
pub fn of(site: &Site, entry: &Entry) -> Option<Usage> {
    let image = site.pinned(entry);
    if entry.verdict.status().is_rejected() {
        None
    } else if let Some(line) = site.team.usage.get(entry.name.as_str()) {
        Some(Usage { line: line.replace("{image}", &image), advice: "" })
    } else if entry.name.group() == "pallet" {
        Some(of_pallet(entry.name.base(), &entry.config, &image))
    } else {
        Some(Usage { line: format!("COPY --from={image} . /"), advice: "Add this line to your Dockerfile." })
    }
}

fn of_pallet(name: &str, config: &Config, image: &str) -> Usage {
    let has_command = [&config.entrypoint, &config.cmd].into_iter().flatten().any(|words| !words.is_empty());
    let [options, arguments, advice] = match row(name) {
        Some(row) => row,
        None if has_command => ["--rm -it", "", ""],
        None => {
            let advice =
                "It has no command of its own. Begin a Dockerfile with this line, and add your program.";
            return Usage { line: format!("FROM {image}"), advice };
        }
    };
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
    Usage { line: format!("{line} {image} {arguments}").trim_end().to_owned(), advice }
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
        for (name, config, end) in [
            ("static", &bare, "FROM IMAGE"),
            ("go", &shell, " IMAGE version"),
            ("go-dev", &shell, "docker run --rm -it IMAGE"),
            ("postgresql-18", &server, ":5432 -e POSTGRES_PASSWORD=change-me -v postgresql-18-db:/db IMAGE"),
            ("own", &server, " -p 127.0.0.1:53:53/udp -v own-db:/db IMAGE"),
            ("own", &hostile, " -v 'own-a-b:/a;b' IMAGE"),
        ] {
            let line = of_pallet(name, config, "IMAGE").line;
            assert!(line.ends_with(end), "{line}");
        }
    }
}
