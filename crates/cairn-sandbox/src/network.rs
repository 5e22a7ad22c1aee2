//! The network of a command that is allowed one.
//!
//! ```text
//! command ── eth0, a tap device ── relay, in the caller ── passt ── the host's sockets
//! ```
//!
//! The command keeps its network namespace, so the host's abstract sockets stay out of reach. Every outgoing
//! frame passes [`is_allowed`]. Routes would not be enough, because a socket bound to a device ignores them.

use std::fs::{self, File};
use std::io::{self, BufReader, Read, Seek, Write};
use std::net::{Ipv4Addr, Shutdown};
use std::os::fd::{AsFd, BorrowedFd, OwnedFd};
use std::os::unix::net::UnixStream;
use std::process::{Child, Command, Stdio};

use rustix::event::{PollFd, PollFlags, poll};
use rustix::fs::{MemfdFlags, Mode, OFlags, memfd_create};
use rustix::io::Errno;
use rustix::net::{AddressFamily, RecvFlags, SocketFlags, SocketType, socket_with, sockopt};

use crate::{Error, Mount, rights, sys};

// RFC 7335 reserves this subnet for use inside one host, so it hides no real address.
const GATEWAY: Ipv4Addr = Ipv4Addr::new(192, 0, 0, 1);
const ADDRESS: Ipv4Addr = Ipv4Addr::new(192, 0, 0, 2);
const RESOLVER: Ipv4Addr = Ipv4Addr::new(192, 0, 0, 3);
const MASK: Ipv4Addr = Ipv4Addr::new(255, 255, 255, 248);
/// With much larger frames, older versions of passt wait for a delayed acknowledgement after each.
const MTU: u32 = 9000;
/// passt drops the frames that do not fit into its socket's buffer. A download then stalls for seconds, and
/// the duplicate acknowledgements can send older versions into an endless loop.
const SEND_BUFFER: usize = 32 << 20;
const ETHERNET_HEADER: usize = 14;

/// The files that name resolution needs, to add to the mounts of a request with a network.
pub fn resolver_files() -> [Mount; 2] {
    let file = |target: &str, text: String| Mount::File {
        data: text.into(),
        mode: 0o644,
        owner: (0, 0),
        target: target.into(),
    };
    [
        file("/etc/hosts", "127.0.0.1 localhost\n".into()),
        file("/etc/resolv.conf", format!("nameserver {RESOLVER}\n")),
    ]
}

/// Runs in init: creates `eth0` and sends its other end to the caller.
pub fn create_interface(caller: BorrowedFd<'_>) -> Result<(), Errno> {
    let tap = rustix::fs::open(c"/dev/net/tun", OFlags::RDWR | OFlags::CLOEXEC, Mode::empty())?;
    let socket = socket_with(AddressFamily::INET, SocketType::DGRAM, SocketFlags::CLOEXEC, None)?;
    sys::net::create_tap(&tap, b"eth0")?;
    sys::net::configure(&socket, b"eth0", ADDRESS, MASK, MTU)?;
    sys::net::bring_up(&socket, b"eth0")?;
    sys::net::add_default_route(&socket, GATEWAY)?;
    rights::send(caller, tap.as_fd())
}

/// Calls `run` with the socket for [`create_interface`], and relays frames until it returns.
pub fn serve<T>(run: impl FnOnce(OwnedFd) -> Result<T, Error>) -> Result<T, Error> {
    let failed = Error::Network;
    let mut passt = Passt::start().map_err(failed)?;
    let (from_init, for_init) = UnixStream::pair().map_err(failed)?;
    let stream = &passt.stream;
    let (result, has_ended) = std::thread::scope(|scope| {
        scope.spawn(|| {
            let Some((_, Some(tap))) = rights::receive(from_init.as_fd(), &mut [0], RecvFlags::empty())
            else {
                return;
            };
            let tap = File::from(tap);
            std::thread::scope(|scope| {
                scope.spawn(|| incoming(stream, &tap));
                // Either direction ends with an error when the stream is shut down.
                let _ = outgoing(&tap, stream);
            });
        });
        let result = run(for_init.into());
        let has_ended =
            poll(&mut [PollFd::new(stream, PollFlags::RDHUP)], Some(&Default::default())) == Ok(1);
        let _ = stream.shutdown(Shutdown::Both);
        (result, has_ended)
    });
    if has_ended && result.is_ok() { Err(failed(passt.failure())) } else { result }
}

/// passt frames its stream with a length of four bytes, big-endian.
fn incoming(stream: &UnixStream, mut tap: &File) -> io::Result<()> {
    let (mut stream, mut frame) = (BufReader::with_capacity(1 << 18, stream), vec![0; 1 << 17]);
    loop {
        let mut length = [0; 4];
        stream.read_exact(&mut length)?;
        let frame = frame.get_mut(..u32::from_be_bytes(length) as usize).ok_or(io::ErrorKind::InvalidData)?;
        stream.read_exact(frame)?;
        // A network may lose a frame.
        let _ = tap.write_all(frame);
    }
}

fn outgoing(mut tap: &File, mut stream: &UnixStream) -> io::Result<()> {
    let mut buffer = vec![0; 4 + ETHERNET_HEADER + MTU as usize];
    loop {
        let mut fds = [PollFd::new(tap, PollFlags::IN), PollFd::new(stream, PollFlags::RDHUP)];
        rustix::io::retry_on_intr(|| poll(&mut fds, None))?;
        if !fds[1].revents().is_empty() {
            return Ok(());
        }
        let length = tap.read(&mut buffer[4..])?;
        if is_allowed(&buffer[4..4 + length]) {
            buffer[..4].copy_from_slice(&(length as u32).to_be_bytes());
            stream.write_all(&buffer[..4 + length])?;
        }
    }
}

/// ARP, and IPv4 to a single host that is neither on the loopback interface nor link-local.
fn is_allowed(frame: &[u8]) -> bool {
    let packet = match frame.get(12..) {
        Some([8, 6, ..]) => return true,
        Some([8, 0, packet @ ..]) if packet.len() >= 20 => packet,
        _ => return false,
    };
    let to = Ipv4Addr::new(packet[16], packet[17], packet[18], packet[19]);
    if to & MASK == ADDRESS & MASK {
        let port = 4 * usize::from(packet[0] & 15) + 2;
        return to == RESOLVER && packet.get(port..port + 2) == Some(&[0, 53]);
    }
    (1..224).contains(&packet[16]) && !to.is_loopback() && !to.is_link_local()
}

struct Passt {
    process: Child,
    stream: UnixStream,
    messages: File,
}

impl Passt {
    fn start() -> io::Result<Passt> {
        let (stream, theirs) = UnixStream::pair()?;
        // Only root may exceed net.core.wmem_max.
        sockopt::set_socket_send_buffer_size_force(&theirs, SEND_BUFFER)
            .or_else(|_| sockopt::set_socket_send_buffer_size(&theirs, SEND_BUFFER))?;
        let messages = File::from(memfd_create("passt", MemfdFlags::CLOEXEC)?);
        let mut command = Command::new("/bin/sh");
        command.args(["-c", "exec passt --fd 3 \"$@\" 3<&0 0</dev/null", "sh"]);
        command.args(["--foreground", "--quiet", "--stderr", "--ipv4-only", "--no-map-gw", "--no-dhcp"]);
        command.args(["--mac-addr", "02:00:00:00:00:01"]);
        for (option, address) in
            [("address", ADDRESS), ("netmask", MASK), ("gateway", GATEWAY), ("dns-forward", RESOLVER)]
        {
            command.arg(format!("--{option}={address}"));
        }
        command.args(interface_without_default_route().map(|name| format!("--interface={name}")));
        let process = command
            .stdin(OwnedFd::from(theirs))
            .stdout(Stdio::null())
            .stderr(messages.try_clone()?)
            .spawn()?;
        Ok(Passt { process, stream, messages })
    }

    fn failure(&mut self) -> io::Error {
        let mut text = String::new();
        let _ = self.messages.rewind().and_then(|()| self.messages.read_to_string(&mut text));
        io::Error::other(text.lines().last().unwrap_or("passt ended without a message").to_owned())
    }
}

impl Drop for Passt {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// Older versions of passt do not start without a default route unless they are given an interface.
fn interface_without_default_route() -> Option<String> {
    let table = fs::read_to_string("/proc/thread-self/net/route").ok()?;
    let routes: Vec<_> = table.lines().skip(1).filter_map(|line| line.split_once('\t')).collect();
    let has_default = routes.iter().any(|(_, rest)| rest.starts_with("00000000"));
    routes.first().filter(|_| !has_default).map(|(name, _)| (*name).to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn frame(to: [u8; 4], port: u8) -> Vec<u8> {
        [&[0; 12][..], &[8, 0, 0x45], &[0; 15], &to, &[0, 0, 0, port]].concat()
    }

    #[test]
    fn frames_for_the_host_or_its_link_are_dropped() {
        for to in [
            [127, 0, 0, 1],
            [127, 9, 9, 9],
            [0; 4],
            [169, 254, 7, 7],
            [224, 0, 0, 251],
            [255; 4],
            GATEWAY.octets(),
        ] {
            assert!(!is_allowed(&frame(to, 53)), "{to:?}");
        }
        assert!(is_allowed(&frame([198, 51, 100, 1], 80)));
        assert!(is_allowed(&frame(RESOLVER.octets(), 53)));
        assert!(!is_allowed(&frame(RESOLVER.octets(), 80)));
        assert!(!is_allowed(&[&[0; 12][..], &[0x86, 0xdd], &[0x60; 40]].concat()));
        assert!(!is_allowed(&frame([198, 51, 100, 1], 80)[..30]));
    }
}
