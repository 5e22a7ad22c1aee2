use std::io;

use flate2::Compression;
use flate2::read::{ZlibDecoder, ZlibEncoder};

fn main() -> io::Result<()> {
    let compressed = ZlibEncoder::new(&b"Hello from Rust, through zlib\n"[..], Compression::best());
    io::copy(&mut ZlibDecoder::new(compressed), &mut io::stdout())?;
    Ok(())
}
