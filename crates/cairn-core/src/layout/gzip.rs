//! Gzip that stores: the format's frame and checksum around unchanged bytes.
//!
//! A compressor chooses where its blocks end, and the bytes of an export must not depend on its version.

use std::io::{self, Write};

use flate2::Crc;

/// The longest block that deflate can store.
const BLOCK: usize = 65535;

/// Header: no name, no time, unknown system.
const HEADER: [u8; 10] = [0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 0xff];

/// Writes one gzip member of stored blocks.
pub(super) struct Stored<W: Write> {
    out: W,
    block: Vec<u8>,
    sum: Crc,
}

impl<W: Write> Stored<W> {
    pub(super) fn new(mut out: W) -> io::Result<Stored<W>> {
        out.write_all(&HEADER)?;
        Ok(Stored { out, block: Vec::with_capacity(BLOCK), sum: Crc::new() })
    }

    /// Writes the last block and the trailer.
    pub(super) fn finish(mut self) -> io::Result<W> {
        self.write_block(true)?;
        self.out.write_all(&self.sum.sum().to_le_bytes())?;
        // The format has room for the length modulo 2^32 only.
        self.out.write_all(&self.sum.amount().to_le_bytes())?;
        Ok(self.out)
    }

    fn write_block(&mut self, last: bool) -> io::Result<()> {
        let length = u16::try_from(self.block.len()).expect("a block has at most 65535 bytes");
        let [a, b] = length.to_le_bytes();
        let [c, d] = (!length).to_le_bytes();
        self.out.write_all(&[u8::from(last), a, b, c, d])?;
        self.out.write_all(&self.block)?;
        self.sum.update(&self.block);
        self.block.clear();
        Ok(())
    }
}

impl<W: Write> Write for Stored<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if self.block.len() == BLOCK {
            self.write_block(false)?;
        }
        let taken = bytes.len().min(BLOCK - self.block.len());
        self.block.extend_from_slice(&bytes[..taken]);
        Ok(taken)
    }

    /// Blocks stay whole: where they end must not depend on who flushes.
    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;

    #[test]
    fn gunzip_gives_back_every_byte_across_blocks() {
        let data: Vec<u8> = (0..200_000u32).map(|n| ((n * 31) >> 3) as u8).collect();
        for size in [0, 1, BLOCK - 1, BLOCK, BLOCK + 1, data.len()] {
            let mut writer = Stored::new(Vec::new()).expect("memory does not fail");
            for piece in data[..size].chunks(1000) {
                writer.write_all(piece).expect("memory does not fail");
            }
            let packed = writer.finish().expect("memory does not fail");
            assert!(gunzip(&packed) == data[..size], "{size} bytes");
        }
    }

    /// What the system's own gzip makes of `packed`.
    fn gunzip(packed: &[u8]) -> Vec<u8> {
        let path = std::env::temp_dir().join(format!("cairn-gzip-{}", std::process::id()));
        std::fs::write(&path, packed).expect("the file can be written");
        let file = std::fs::File::open(&path).expect("it was just written");
        let output = Command::new("gzip").arg("-dc").stdin(file).output();
        std::fs::remove_file(&path).expect("it was just written");
        let output = output.expect("gzip is part of every base system");
        assert!(output.status.success(), "{output:?}");
        output.stdout
    }
}
