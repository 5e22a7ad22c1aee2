//! Printing a [`Failure`], and the exit status that goes with it.

pub use cairn_core::failure::{Failure, Kind, Result, doing};

use crate::args::Global;
use crate::output::print_json;
use cairn_core::hint::{ApplicationArguments, Scope};
use cairn_core::platform::Platform;
use cairn_core::text::quote;
use std::io;
use std::process::ExitCode;

/// Prints to standard error, or as one JSON object to standard output.
pub fn report(failure: &Failure, scope: &Scope, json: bool, colours: bool) -> ExitCode {
    if json {
        print_json(&failure.json(scope));
    } else {
        eprint!("{}", failure.text(scope, colours));
    }
    ExitCode::from(failure.kind.status())
}

/// [`doing`] for what goes to standard output: where nobody reads any more, all is well.
pub fn printing<E: std::error::Error + 'static>(error: E) -> Failure {
    let mut next: Option<&(dyn std::error::Error + 'static)> = Some(&error);
    while let Some(error) = next {
        if error.downcast_ref::<io::Error>().is_some_and(|io| io.kind() == io::ErrorKind::BrokenPipe) {
            std::process::exit(crate::CLOSED_PIPE);
        }
        next = error.source();
    }
    doing("write to standard output")(error)
}

/// What a suggested command needs to be about the same platform.
pub fn platform_option(platform: Platform) -> String {
    if platform == Platform::NATIVE { String::new() } else { format!("--platform {platform} ") }
}

/// What the commands in hints must repeat.
pub fn scope(global: &Global) -> Scope {
    let Some(application) = global.application.as_ref().filter(|_| !global.is_second_build) else {
        return Scope { platform: global.platform, application: None };
    };
    let is_here = std::env::current_dir().is_ok_and(|here| here == application.dir);
    let dir = if is_here { ".".to_owned() } else { quote(&application.dir.to_string_lossy()) };
    let given = &application.dockerfile;
    let mut options = String::new();
    options.extend(given.file.iter().map(|file| format!("-f {} ", quote(&file.to_string_lossy()))));
    options.extend(given.target.iter().map(|stage| format!("--target {} ", quote(stage))));
    options.extend(given.build_arg.iter().map(|arg| format!("--build-arg {} ", quote(arg))));
    options.extend(given.allow_network.then_some("--allow-network "));
    let application = Some(ApplicationArguments { name: application.name.clone(), directory: dir, options });
    Scope { platform: global.platform, application }
}
