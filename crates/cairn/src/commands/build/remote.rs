//! The command line of `build --remote` and its environment variables.

use crate::args::Build;
use cairn_build::remote::Settings;

/// Options and environment variables together.
pub fn settings<'a>(address: &'a str, args: &Build) -> Settings<'a> {
    let variable = |name| std::env::var(name).unwrap_or_default();
    let mut headers = args.remote_header.clone();
    headers.extend(variable("CAIRN_REMOTE_HEADERS").lines().map(str::to_owned));
    Settings {
        address,
        cpus: args.engine_args.cpus.unwrap_or(0),
        timeout: args.remote_timeout,
        headers,
        insecure: args.remote_insecure,
    }
}
