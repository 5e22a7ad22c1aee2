//! The server's storage. What comes out of it is hashed: servers hand out damaged files without a word.

use crate::backoff::{Backoff, patiently};
use crate::connection::Connection;
use bazel_remote_apis::build::bazel::remote::execution::v2 as api;
use bazel_remote_apis::google::bytestream::{ReadRequest, WriteRequest};
use cairn_core::digest::{Digest, Hasher};
use prost::Message;
use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicU64, Ordering};
use tokio::fs::File;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tonic::Status;

/// What the digest and the framing add to a blob in a batch.
const OVERHEAD: usize = 150;
const PIECE: usize = 1 << 20;
/// Digests in one question.
const QUESTION: usize = 20_000;
pub const SHA256: i32 = api::digest_function::Value::Sha256 as i32;

/// Something that the server is to have.
pub struct Blob {
    pub digest: api::Digest,
    pub content: Content,
}

pub enum Content {
    Bytes(Vec<u8>),
    File(PathBuf),
}

impl Blob {
    pub fn of(bytes: Vec<u8>) -> Blob {
        let size_bytes = i64::try_from(bytes.len()).expect("documents are short");
        let digest = api::Digest { hash: Digest::of(&bytes).hex(), size_bytes };
        Blob { digest, content: Content::Bytes(bytes) }
    }

    async fn read(&self) -> Result<Vec<u8>, Status> {
        match &self.content {
            Content::Bytes(bytes) => Ok(bytes.clone()),
            Content::File(path) => tokio::fs::read(path).await.map_err(|e| unreadable(path, &e)),
        }
    }
}

/// Why something did not come out whole.
pub enum Lost {
    /// The server has other bytes under this name.
    Damaged(String),
    Status(Status),
}

impl From<Status> for Lost {
    fn from(status: Status) -> Lost {
        Lost::Status(status)
    }
}

/// Uploads what the server lacks.
pub async fn upload(connection: &Connection, blobs: &[Blob]) -> Result<(), Status> {
    let by_hash: HashMap<&str, &Blob> = blobs.iter().map(|blob| (blob.digest.hash.as_str(), blob)).collect();
    let mut client = connection.storage();
    let mut missing: HashSet<String> = HashSet::new();
    let all: Vec<api::Digest> = by_hash.values().map(|blob| blob.digest.clone()).collect();
    for blob_digests in all.chunks(QUESTION) {
        let question = || api::FindMissingBlobsRequest {
            instance_name: connection.instance.clone(),
            blob_digests: blob_digests.to_vec(),
            digest_function: SHA256,
        };
        let answer = patiently!(client.find_missing_blobs(question()))?;
        missing.extend(answer.missing_blob_digests.into_iter().map(|digest| digest.hash));
    }
    let (mut batch, mut length) = (Vec::new(), 0);
    for blob in missing.iter().filter_map(|hash| by_hash.get(hash.as_str())) {
        let size = usize::try_from(blob.digest.size_bytes).map_or(usize::MAX, |size| size + OVERHEAD);
        if size > PIECE.min(connection.batch_limit) {
            write(connection, blob).await?;
            continue;
        }
        if length + size > connection.batch_limit || batch.len() == 1000 {
            send(connection, std::mem::take(&mut batch)).await?;
            length = 0;
        }
        length += size;
        batch.push(api::batch_update_blobs_request::Request {
            digest: Some(blob.digest.clone()),
            data: blob.read().await?,
            compressor: 0,
        });
    }
    send(connection, batch).await
}

async fn send(
    connection: &Connection,
    requests: Vec<api::batch_update_blobs_request::Request>,
) -> Result<(), Status> {
    if requests.is_empty() {
        return Ok(());
    }
    let mut client = connection.storage();
    let request = || api::BatchUpdateBlobsRequest {
        instance_name: connection.instance.clone(),
        requests: requests.clone(),
        digest_function: SHA256,
    };
    let answer = patiently!(client.batch_update_blobs(request()))?;
    let refused = answer.responses.into_iter().filter_map(|one| one.status).find(|status| status.code != 0);
    refused.map_or(Ok(()), |status| Err(Status::new(status.code.into(), status.message)))
}

/// A long file, in pieces, from its beginning if the way breaks.
async fn write(connection: &Connection, blob: &Blob) -> Result<(), Status> {
    static COUNT: AtomicU64 = AtomicU64::new(1);
    let mut backoff = Backoff::new();
    loop {
        let api::Digest { hash, size_bytes } = &blob.digest;
        // A UUID, whose only use is to be another one each time.
        let number = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!(
            "uploads/{:08x}-0000-4000-8000-{number:012x}/blobs/{hash}/{size_bytes}",
            std::process::id()
        );
        let resource_name = within(connection, &name);
        let (sender, receiver) = tokio::sync::mpsc::channel(2);
        let stream = tokio_stream::wrappers::ReceiverStream::new(receiver);
        let mut client = connection.bytes();
        let (sent, answer) = tokio::join!(pieces(blob, resource_name, sender), client.write(stream));
        sent?;
        match answer {
            Ok(_) => return Ok(()),
            Err(status) => backoff.bear(status).await?,
        }
    }
}

async fn pieces(
    blob: &Blob,
    resource_name: String,
    sender: tokio::sync::mpsc::Sender<WriteRequest>,
) -> Result<(), Status> {
    let Content::File(path) = &blob.content else {
        let data = blob.read().await?;
        let _ = sender.send(WriteRequest { resource_name, write_offset: 0, finish_write: true, data }).await;
        return Ok(());
    };
    let failed = |e: std::io::Error| unreadable(path, &e);
    let (mut file, mut write_offset) = (File::open(path).await.map_err(failed)?, 0);
    loop {
        let mut data = Vec::with_capacity(PIECE);
        (&mut file).take(PIECE as u64).read_to_end(&mut data).await.map_err(failed)?;
        let next = write_offset + i64::try_from(data.len()).expect("a piece is short");
        let finish_write = next >= blob.digest.size_bytes || data.is_empty();
        let request = WriteRequest { resource_name: resource_name.clone(), write_offset, finish_write, data };
        // The server may have it by now, from somebody else, and not want the rest.
        if sender.send(request).await.is_err() || finish_write {
            return Ok(());
        }
        write_offset = next;
    }
}

/// A file of the server to `path`, whole and right or not at all.
pub async fn download(connection: &Connection, digest: &api::Digest, path: &Path) -> Result<(), Lost> {
    let failed =
        |e: std::io::Error| Status::failed_precondition(format!("cannot write {}: {e}", path.display()));
    let mut backoff = Backoff::new();
    loop {
        let mut file = File::create(path).await.map_err(failed)?;
        let mut hasher = Hasher::new();
        match read(connection, digest, async |piece: &[u8]| {
            hasher.update(piece);
            file.write_all(piece).await.map_err(failed)
        })
        .await
        {
            Ok(()) => {}
            Err(status) => {
                backoff.bear(status).await?;
                continue;
            }
        }
        file.flush().await.map_err(failed)?;
        let (got, _) = hasher.finish();
        if got.hex() == digest.hash {
            return Ok(());
        }
        let _ = tokio::fs::remove_file(path).await;
        return Err(Lost::Damaged(digest.hash.clone()));
    }
}

/// A message of the API that the server stores.
pub async fn message<M: Message + Default>(connection: &Connection, digest: &api::Digest) -> Result<M, Lost> {
    let mut backoff = Backoff::new();
    loop {
        let mut bytes = Vec::new();
        match read(connection, digest, async |piece: &[u8]| {
            bytes.extend_from_slice(piece);
            Ok(())
        })
        .await
        {
            Ok(()) if Digest::of(&bytes).hex() == digest.hash => {
                return M::decode(&bytes[..]).map_err(|e| Status::data_loss(e.to_string()).into());
            }
            Ok(()) => return Err(Lost::Damaged(digest.hash.clone())),
            Err(status) => backoff.bear(status).await?,
        }
    }
}

async fn read(
    connection: &Connection,
    digest: &api::Digest,
    mut take: impl AsyncFnMut(&[u8]) -> Result<(), Status>,
) -> Result<(), Status> {
    if digest.size_bytes == 0 {
        return Ok(());
    }
    let resource_name = within(connection, &format!("blobs/{}/{}", digest.hash, digest.size_bytes));
    let request = ReadRequest { resource_name, read_offset: 0, read_limit: 0 };
    let mut stream = connection.bytes().read(request).await?.into_inner();
    let mut left = digest.size_bytes;
    while let Some(piece) = stream.message().await? {
        left -= i64::try_from(piece.data.len()).unwrap_or(i64::MAX);
        take(&piece.data).await?;
        if left < 0 {
            // More than it should be is as wrong as other bytes; it may be endless.
            break;
        }
    }
    Ok(())
}

fn within(connection: &Connection, name: &str) -> String {
    if connection.instance.is_empty() { name.to_owned() } else { format!("{}/{name}", connection.instance) }
}

fn unreadable(path: &Path, error: &std::io::Error) -> Status {
    Status::failed_precondition(format!("cannot read {}: {error}", path.display()))
}
