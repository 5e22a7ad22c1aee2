//! `cairn-verify`: the verdict on a publisher's images, for people who build nothing.
//!
//! It prints what `cairn verify` prints and shares its memory, but has no engine, no store and no Containerfile parser.
#![forbid(unsafe_code)]

mod web;

use cairn_evidence::answer::{self, Answer};
use cairn_evidence::client::{self, Publishers};
use cairn_evidence::witness::Required;
use cairn_evidence::{Download, Gate, SiteOptions, index, trust_state};
use cairn_format::hint::{Hint, Scope};
use cairn_format::text::{redact, visible};
use cairn_format::{Failure, Name, Platform, Reference, Result, doing};
use cairn_rules::Status;
use clap::Parser;
use std::io::Write;
use std::path::PathBuf;
use std::process::ExitCode;
use web::Web;

/// Checks that enough people have rebuilt an image and all below it, and that nobody objects
#[derive(Parser)]
#[command(
    version,
    after_help = "Example:
  cairn-verify images.example/pallet/python --root sha256:…

Exit status: 0 trusted, 1 it could not be checked, 2 wrong usage, 4 not trusted"
)]
struct Arguments {
    /// HOST/PATH/GROUP/NAME, or GROUP/NAME with --from; either with :TAG or @sha256:…
    #[arg(value_name = "IMAGE", required = true)]
    images: Vec<String>,
    /// A directory or URL from `cairn publish`, or a public registry. Can be repeated [default: $CAIRN_IMAGES]
    #[arg(long, value_name = "PLACE")]
    from: Vec<String>,
    /// The fingerprint of the publisher's root. It is remembered
    #[arg(long, value_name = "FINGERPRINT")]
    root: Option<String>,
    /// Accept only what this person has reproduced, with all below it: a member's name, or a public key file
    #[arg(long, value_name = "PERSON")]
    require: Vec<String>,
    /// linux/amd64 or linux/arm64
    #[arg(long, env = "CAIRN_PLATFORM", default_value_t = Platform::NATIVE)]
    platform: Platform,
    /// Use the publisher's signatures as they were last downloaded
    #[arg(long)]
    offline: bool,
    /// Print one JSON object for each image
    #[arg(long)]
    json: bool,
    /// Where to remember what was seen [default: ~/.local/state/cairn]
    #[arg(long, value_name = "DIRECTORY", env = "CAIRN_HOME")]
    home: Option<PathBuf>,
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    let Err(mut failure) = run(&arguments) else { return ExitCode::SUCCESS };
    // The other hints are commands of cairn, which this user may not have.
    failure.hints.retain(|hint| matches!(hint, Hint::Text(_)));
    if arguments.json {
        let _ = print(&failure.json(&Scope::NATIVE).visible());
    } else {
        eprint!("{}", failure.text(&Scope::NATIVE, false));
    }
    ExitCode::from(failure.kind.status())
}

fn run(arguments: &Arguments) -> Result<()> {
    let mut refused = Vec::new();
    let images: Vec<Reference> =
        arguments.images.iter().map(|text| Reference::parse(text)).collect::<Result<_>>()?;
    let state = arguments.home.clone().or_else(trust_state::default_directory).ok_or_else(|| {
        Failure::failed("there is no place to remember what was seen").hint("add --home DIRECTORY")
    })?;
    let web = Web::new(state.join("indexes"));
    let site = SiteOptions { from: arguments.from.clone(), root: arguments.root.clone() };
    for images in images.chunk_by(|a, b| a.addresses() == b.addresses()) {
        let publishers = |mirrors| -> Result<Publishers<'_, Web>> {
            let (download, platform) = (Download::Required.unless(arguments.offline), arguments.platform);
            Ok(Publishers {
                store: &web,
                state: state.clone(),
                mirrors,
                download,
                now: client::now()?,
                platform,
                report: &warn,
            })
        };
        let from = publishers(site.places(&images[0].addresses()))?;
        if from.mirrors.is_empty() {
            return Err(
                Failure::usage("whose image is that?").hint("put its host in front, or add --from ADDRESS")
            );
        }
        let opened = from.open_mirrors(site.fingerprint()?)?;
        let gate = opened
            .follow_pins(&publishers(SiteOptions::default().places(&[]))?)
            .into_platform(arguments.platform);
        let required: Vec<_> =
            arguments.require.iter().map(|who| Required::named(&gate, who)).collect::<Result<_>>()?;
        for image in images {
            let mut answer = judge(&from, &gate, image, !arguments.from.is_empty())?;
            answer.require(&gate, &required);
            print(&if arguments.json { answer.json(&gate).visible() } else { answer.text(&gate) })?;
            if !answer.verdict.is_trusted() {
                refused.push(answer);
            }
        }
    }
    if refused.is_empty() {
        return Ok(());
    }
    let names = Vec::from_iter(refused.iter().map(|answer| answer.name.as_str())).join(", ");
    Err(answer::refusal(&refused, &names, |failure| failure.hint(answer::ADVICE)))
}

/// Judges what a container engine would get for `image`.
fn judge(from: &Publishers<'_, Web>, gate: &Gate, image: &Reference, has_mirror: bool) -> Result<Answer> {
    let text = &image.repository;
    let name = answer::after_host(image, &answer::known_packages(gate))
        .or_else(|| text.parse().or_else(|_| Name::from_flat(text)).ok())
        .ok_or_else(|| Failure::usage(format!("{text} is not a full name")).hint("write it as GROUP/NAME"))?;
    answer::check_version(gate, &name, image)?;
    let is_offline = from.download == Download::Never;
    let Some(digest) = image.digest else {
        let served = |tag: &str| {
            if is_offline { Err("--offline was given".to_owned()) } else { from.store.manifest(text, tag) }
        };
        let mut answer = Answer::current(gate, name);
        answer.check_tag(gate, image, served, has_mirror || is_offline, from.report)?;
        return Ok(answer);
    };
    // Nobody signs an index, so only a digest that is not known can be one.
    let is_unknown = gate.verdict_on(&name, digest).status() == Status::Refused;
    let document = is_unknown.then(|| web::index(from, &from.mirrors, &name, digest)).flatten();
    Ok(Answer::by_digest(gate, name, digest, document.as_deref().and_then(index::read)))
}

fn print(line: &str) -> Result<()> {
    writeln!(std::io::stdout(), "{}", redact(line)).map_err(doing("print"))
}

fn warn(text: &str) {
    eprintln!("{}", visible(redact(text)));
}
