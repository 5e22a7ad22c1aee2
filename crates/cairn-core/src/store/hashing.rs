//! Hashing what is written, block by block.
//!
//! SHA-256 takes about as long as the kernel needs to copy the bytes. So from the
//! second block on, a thread hashes one block while the next is read and written.

use std::io::{self, Write};
use std::sync::mpsc::{Receiver, SyncSender, channel, sync_channel};
use std::thread::{self, JoinHandle};

use crate::digest::{Digest, Hasher};

/// Bytes of one block.
pub(super) const BLOCK: usize = 1 << 20;

/// How many blocks may wait to be hashed.
const WAITING: usize = 4;

/// Passes writes of any size on in blocks, and knows their digest in the end.
#[derive(Debug)]
pub(super) struct HashingWriter<W: Write> {
    out: W,
    block: Vec<u8>,
    /// Started by the first full block: most blobs are shorter.
    helper: Option<Helper>,
}

impl<W: Write> HashingWriter<W> {
    pub(super) fn new(out: W) -> HashingWriter<W> {
        HashingWriter { out, block: Vec::new(), helper: None }
    }

    /// The digest and length of all that was written; nothing may be written after it.
    pub(super) fn finish(&mut self) -> io::Result<(Digest, u64)> {
        self.out.write_all(&self.block)?;
        let mut hasher = Hasher::new();
        if let Some(Helper { blocks, thread, .. }) = self.helper.take() {
            drop(blocks);
            hasher = thread.join().expect("hashing cannot panic");
        }
        hasher.update(&self.block);
        Ok(hasher.finish())
    }
}

impl<W: Write> Write for HashingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.block.len() == BLOCK {
            self.out.write_all(&self.block)?;
            let Helper { blocks, empty, .. } = self.helper.get_or_insert_with(Helper::start);
            blocks
                .send(std::mem::take(&mut self.block))
                .expect("the thread takes blocks until there are no more");
            self.block = empty.try_recv().unwrap_or_else(|_| Vec::with_capacity(BLOCK));
        }
        let taken = bytes.len().min(BLOCK - self.block.len());
        self.block.extend_from_slice(&bytes[..taken]);
        Ok(taken)
    }

    /// Does nothing: nobody may look at the output before [`HashingWriter::finish`].
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// The thread that hashes full blocks.
#[derive(Debug)]
struct Helper {
    blocks: SyncSender<Vec<u8>>,
    /// Blocks come back here to be filled again.
    empty: Receiver<Vec<u8>>,
    thread: JoinHandle<Hasher>,
}

impl Helper {
    fn start() -> Helper {
        let (blocks, waiting) = sync_channel::<Vec<u8>>(WAITING);
        let (done, empty) = channel();
        let thread = thread::spawn(move || {
            let mut hasher = Hasher::new();
            for mut block in waiting {
                hasher.update(&block);
                block.clear();
                // The writer may have gone away; then nobody needs the block.
                let _ = done.send(block);
            }
            hasher
        });
        Helper { blocks, empty, thread }
    }
}
