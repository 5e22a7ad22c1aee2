//! `cairn-remote ADDRESS`: runs commands on machines behind the Remote Execution API.
//!
//! ```text
//! cairn ──job, a line of JSON──> cairn-remote ──gRPC──> any server ──> workers
//!       <──answers, lines of JSON──
//! ```
//!
//! It knows nothing of packages. It is a program of its own, so that `cairn` depends on nothing that is
//! only good for this. It ends when its standard input does.

#![forbid(unsafe_code)]

mod backoff;
mod connection;
mod execution;
mod headers;
mod inputs;
mod job;
mod storage;

use cairn_core::json::Value;
use connection::Connection;
use std::io::Write;
use std::process::ExitCode;
use std::rc::Rc;
use tokio::io::{AsyncBufReadExt, BufReader, stdin};
use tokio::task::{JoinSet, LocalSet};

/// One thread: it waits for the network nearly all the time.
#[tokio::main(flavor = "current_thread")]
async fn main() -> ExitCode {
    LocalSet::new().run_until(serve()).await
}

async fn serve() -> ExitCode {
    let addresses: Vec<String> = std::env::args().skip(1).collect();
    let [address] = &addresses[..] else {
        eprintln!("usage: cairn-remote grpc://HOST:PORT[/INSTANCE], started by cairn build --remote");
        return ExitCode::from(2);
    };
    let connection = match Connection::open(address).await {
        Ok(connection) => Rc::new(connection),
        Err(why) => {
            answer(&[("error", why.into())]);
            return ExitCode::FAILURE;
        }
    };
    answer(&[("ready", true.into())]);
    let (mut lines, mut jobs) = (BufReader::new(stdin()).lines(), JoinSet::new());
    while let Ok(Some(line)) = lines.next_line().await {
        match job::Job::read(&line) {
            Some(job) => drop(jobs.spawn_local(work(connection.clone(), job))),
            None => answer(&[("error", format!("not a job: {line}").into())]),
        }
        while jobs.try_join_next().is_some() {}
    }
    // Whoever asked is gone. The server finishes what it has begun, and keeps the result.
    jobs.abort_all();
    ExitCode::SUCCESS
}

async fn work(connection: Rc<Connection>, job: job::Job) {
    let id = ("id", Value::from(job.id));
    match execution::run(&connection, &job, &|name| {
        answer(&[id.clone(), ("operation", Value::from(name))]);
    })
    .await
    {
        Ok(ended) => answer(&[
            id,
            ("exit", i64::from(ended.exit).into()),
            ("cached", ended.cached.into()),
            ("text", ended.text.into()),
        ]),
        Err(failure) => {
            answer(&[id, ("error", failure.what.into()), ("damaged", failure.damaged.into())]);
        }
    }
}

/// One line on standard output. Nobody reads it any more if that fails.
fn answer(members: &[(&str, Value)]) {
    let line = Value::object(members.iter().cloned()).compact();
    let mut out = std::io::stdout().lock();
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}
