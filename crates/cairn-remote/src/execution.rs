//! One job from its inputs to its outputs, whatever fails on the way.

use crate::backoff::{Backoff, is_transient};
use crate::connection::Connection;
use crate::inputs;
use crate::job::Job;
use crate::storage::{self, Blob, Lost, SHA256};
use bazel_remote_apis::build::bazel::remote::execution::v2 as api;
use bazel_remote_apis::google::longrunning::{Operation, operation};
use bazel_remote_apis::google::protobuf;
use prost::Message;
use std::path::{Component, Path, PathBuf};
use std::time::{Duration, Instant};
use tonic::{Code, Status, Streaming};

/// How often the server may lose an input or a worker, or damage an output, before we give up.
const TRIES: usize = 3;
const RETRY_PAUSE: Duration = Duration::from_secs(1);
/// A stream that lasted this long shows that the server works.
const HEALTHY: Duration = Duration::from_secs(10);

/// The outcome of an operation that the server has finished, unlike a failure to hear of it.
type Finished = Result<api::ExecuteResponse, Status>;

/// How the command ended.
pub struct Ended {
    pub exit: i32,
    /// The server knew the result.
    pub cached: bool,
    /// What the command printed to standard error.
    pub text: String,
}

pub struct JobError {
    pub what: String,
    /// The server has lost or damaged a file.
    pub damaged: bool,
}

impl From<Status> for JobError {
    fn from(status: Status) -> JobError {
        let what = if status.message().is_empty() { status.code().description() } else { status.message() };
        JobError { what: what.to_owned(), damaged: false }
    }
}

/// `named` hears what the server calls the execution: with that it can be found again.
pub async fn run(
    connection: &Connection,
    job: &Job,
    named: &(dyn Fn(&str) + Sync),
) -> Result<Ended, JobError> {
    let (root, mut blobs) = inputs::root(&job.inputs);
    let platform = api::Platform {
        properties: connection
            .platform
            .iter()
            .cloned()
            .map(|(name, value)| api::platform::Property { name, value })
            .collect(),
    };
    let command = Blob::of(command(job, &platform).encode_to_vec());
    let action = Blob::of(
        api::Action {
            command_digest: Some(command.digest.clone()),
            input_root_digest: Some(root),
            timeout: (job.seconds > 0).then_some(protobuf::Duration { seconds: job.seconds, nanos: 0 }),
            platform: Some(platform).filter(|platform| !platform.properties.is_empty()),
            ..api::Action::default()
        }
        .encode_to_vec(),
    );
    let digest = action.digest.clone();
    blobs.extend([command, action]);
    let (mut before, mut again) = (job.operation.clone(), job.no_cache);
    let mut last = JobError { what: String::new(), damaged: false };
    for _ in 0..TRIES {
        if before.is_none() {
            storage::upload(connection, &blobs).await.map_err(upload_error)?;
        }
        let response = match execute(connection, &digest, before.take(), again, named).await {
            Ok(Ok(response)) => response,
            Ok(Err(status)) if status.code() == Code::DeadlineExceeded => {
                let what = format!(
                    "the build timed out ({}): allow more with --remote-timeout SECONDS",
                    status.message()
                );
                return Err(JobError { what, damaged: false });
            }
            // Servers disagree on the code for a timeout that is longer than they allow.
            Ok(Err(status)) | Err(status)
                if !is_transient(&status) && status.message().to_lowercase().contains("timeout") =>
            {
                let what = format!("{}: set another limit with --remote-timeout SECONDS", status.message());
                return Err(JobError { what, damaged: false });
            }
            Ok(Err(status)) if is_transient(&status) || lacks_input(&status) => {
                last = status.into();
                tokio::time::sleep(RETRY_PAUSE).await;
                continue;
            }
            // Some input went away between the question and the work.
            Err(status) if lacks_input(&status) => {
                last = status.into();
                continue;
            }
            Ok(Err(status)) | Err(status) => return Err(status.into()),
        };
        let result = response.result.unwrap_or_default();
        // Some servers remember failures, too, and this one may have been the machine's.
        if response.cached_result && result.exit_code != 0 && !again {
            again = true;
            continue;
        }
        if result.exit_code != 0 && is_program_damaged(connection, job).await? {
            let what = "the server's copy of the worker program is damaged".to_owned();
            return Err(JobError { what, damaged: true });
        }
        match fetch(connection, job, &result).await {
            // A command that fails says why, unless somebody ends it or its machine.
            Ok(text) if result.exit_code != 0 && text.trim().is_empty() => {
                let what = format!("the command was killed, with exit status {}", result.exit_code);
                last = JobError { what, damaged: false };
                again = true;
            }
            Ok(text) => return Ok(Ended { exit: result.exit_code, cached: response.cached_result, text }),
            Err(Lost::Status(status)) if status.code() != Code::NotFound => return Err(status.into()),
            Err(lost) => {
                let what = match lost {
                    Lost::Damaged(hash) => format!("the server's storage has the wrong content for {hash}"),
                    Lost::Status(status) => format!("the server lost a result: {}", status.message()),
                };
                last = JobError { what, damaged: true };
                again = true;
            }
        }
    }
    Err(last)
}

/// A server whose disk is full may not say so: BuildBox waits for space until the connection breaks.
fn upload_error(status: Status) -> JobError {
    let is_stalled = is_transient(&status);
    let mut error = JobError::from(status);
    if is_stalled {
        error.what = format!(
            "the server did not accept the build's files ({}): check that it is running and has free disk space",
            error.what
        );
    }
    error
}

#[allow(deprecated, reason = "servers of version 2.1 and before read the older fields")]
fn command(job: &Job, platform: &api::Platform) -> api::Command {
    api::Command {
        arguments: job.command.clone(),
        output_paths: vec![job.output.clone()],
        output_directories: vec![job.output.clone()],
        platform: Some(platform.clone()).filter(|platform| !platform.properties.is_empty()),
        ..api::Command::default()
    }
}

/// Servers disagree on how to say this.
fn lacks_input(status: &Status) -> bool {
    let text = status.message().to_lowercase();
    status.code() == Code::FailedPrecondition
        || matches!(status.code(), Code::NotFound | Code::Internal | Code::Unknown)
            && ["missing", "not found", "no such", "blob"].iter().any(|word| text.contains(word))
}

/// Starts the action, or finds it again; waits to its end, also for a server that goes away.
async fn execute(
    connection: &Connection,
    action: &api::Digest,
    mut name: Option<String>,
    again: bool,
    named: &(dyn Fn(&str) + Sync),
) -> Result<Finished, Status> {
    let (mut client, mut backoff) = (connection.execution(), Backoff::new());
    loop {
        let stream = match &name {
            Some(name) => client.wait_execution(api::WaitExecutionRequest { name: name.clone() }).await,
            None => {
                let request = api::ExecuteRequest {
                    instance_name: connection.instance.clone(),
                    skip_cache_lookup: again,
                    action_digest: Some(action.clone()),
                    digest_function: SHA256,
                    inline_stderr: true,
                    ..api::ExecuteRequest::default()
                };
                client.execute(request).await
            }
        };
        let ended = match stream {
            Ok(stream) => {
                let opened = Instant::now();
                let ended = follow(stream.into_inner(), &mut name, named).await;
                if opened.elapsed() > HEALTHY {
                    backoff.renew();
                }
                ended
            }
            Err(status) => Err(status),
        };
        match ended {
            Ok(Some(response)) => return Ok(response),
            // The stream ended early: ask for the rest.
            Ok(None) => backoff.bear(Status::unavailable("the server closed the response early")).await?,
            // It forgot that execution: begin anew.
            Err(status)
                if name.is_some() && matches!(status.code(), Code::NotFound | Code::InvalidArgument) =>
            {
                name = None;
                backoff.bear(Status::unavailable(status.message())).await?;
            }
            Err(status) if lacks_input(&status) => return Err(status),
            Err(status) => backoff.bear(status).await?,
        }
    }
}

async fn follow(
    mut stream: Streaming<Operation>,
    name: &mut Option<String>,
    named: &(dyn Fn(&str) + Sync),
) -> Result<Option<Finished>, Status> {
    while let Some(operation) = stream.message().await? {
        if !operation.name.is_empty() && name.as_ref() != Some(&operation.name) {
            named(&operation.name);
            *name = Some(operation.name.clone());
        }
        if !operation.done {
            continue;
        }
        // Whatever comes of it, that name has served its purpose.
        *name = None;
        return match operation.result {
            Some(operation::Result::Response(any)) => {
                let response = api::ExecuteResponse::decode(&any.value[..]);
                let response = response.map_err(|e| Status::data_loss(e.to_string()))?;
                match response.status.as_ref().filter(|status| status.code != 0) {
                    Some(status) => Ok(Some(Err(Status::new(status.code.into(), status.message.clone())))),
                    None => Ok(Some(Ok(response))),
                }
            }
            Some(operation::Result::Error(status)) => {
                Ok(Some(Err(Status::new(status.code.into(), status.message))))
            }
            None => Ok(None),
        };
    }
    Ok(None)
}

/// The program checks its other inputs. If it is damaged itself, it may fail in any way.
async fn is_program_damaged(connection: &Connection, job: &Job) -> Result<bool, Status> {
    let Some(program) = job.program() else { return Ok(false) };
    make(&job.to).await?;
    let copy = storage::download(connection, &program.digest(), &job.to.join(".program")).await;
    Ok(matches!(copy, Err(Lost::Damaged(_))))
}

/// Brings the outputs; gives what the command said.
async fn fetch(connection: &Connection, job: &Job, result: &api::ActionResult) -> Result<String, Lost> {
    let mut text = String::from_utf8_lossy(&result.stderr_raw).into_owned();
    if text.is_empty()
        && let Some(digest) = result.stderr_digest.as_ref().filter(|digest| digest.size_bytes > 0)
    {
        let path = job.to.join(".stderr");
        make(&job.to).await?;
        storage::download(connection, digest, &path).await?;
        text = String::from_utf8_lossy(&tokio::fs::read(&path).await.unwrap_or_default()).into_owned();
    }
    for dir in &result.output_directories {
        let Some(digest) = &dir.tree_digest else { continue };
        let tree: api::Tree = storage::message(connection, digest).await?;
        let children: Vec<(String, &api::Directory)> =
            tree.children.iter().map(|child| (Blob::of(child.encode_to_vec()).digest.hash, child)).collect();
        let mut waiting = vec![(job.to.clone(), tree.root.as_ref())];
        while let Some((path, directory)) = waiting.pop() {
            let Some(directory) = directory else {
                return Err(Status::data_loss("a directory of the result is missing").into());
            };
            make(&path).await?;
            for file in &directory.files {
                let digest = file.digest.clone().unwrap_or_default();
                storage::download(connection, &digest, &below(&path, &file.name)?).await?;
            }
            for inner in &directory.directories {
                let hash = inner.digest.as_ref().map(|digest| digest.hash.as_str()).unwrap_or_default();
                let found = children.iter().find(|(known, _)| known == hash).map(|(_, child)| *child);
                waiting.push((below(&path, &inner.name)?, found));
            }
        }
    }
    Ok(text)
}

/// A name that leads nowhere else.
fn below(dir: &Path, name: &str) -> Result<PathBuf, Status> {
    let mut parts = Path::new(name).components();
    match (parts.next(), parts.next()) {
        (Some(Component::Normal(part)), None) => Ok(dir.join(part)),
        _ => Err(Status::data_loss(format!("the server names a file {name:?}"))),
    }
}

async fn make(dir: &Path) -> Result<(), Status> {
    let made = tokio::fs::create_dir_all(dir).await;
    made.map_err(|e| Status::failed_precondition(format!("cannot make {}: {e}", dir.display())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stalled_upload_points_to_the_servers_disk() {
        let what = upload_error(Status::unavailable("Too many pings")).what;
        assert!(what.contains("(Too many pings)") && what.contains("free disk space"), "{what}");
    }

    #[test]
    fn a_refused_upload_keeps_the_servers_reason() {
        assert_eq!(upload_error(Status::permission_denied("read-only token")).what, "read-only token");
    }
}
