//! `cairn worker`: what a server runs for `cairn build --remote`.

use crate::args::Worker;
use cairn_build::remote::worker::{self, Job};
use cairn_core::failure::Result;

pub fn run(args: &Worker) -> Result<()> {
    worker::run(&Job { name: &args.name, cpus: args.cpus, definition: &args.definition })
}
