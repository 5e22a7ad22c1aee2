//! Setting up network interfaces.

use std::net::Ipv4Addr;
use std::os::fd::AsFd;

use super::{Result, call, fd_arg};

/// Turns an open `/dev/net/tun` into an Ethernet interface.
pub fn create_tap(device: impl AsFd, name: &[u8]) -> Result<()> {
    set(device, libc::TUNSETIFF as usize, name, &((libc::IFF_TAP | libc::IFF_NO_PI) as u16).to_ne_bytes())
}

pub fn configure(socket: impl AsFd, name: &[u8], address: Ipv4Addr, mask: Ipv4Addr, mtu: u32) -> Result<()> {
    set(&socket, libc::SIOCSIFADDR as usize, name, &sockaddr(address))?;
    set(&socket, libc::SIOCSIFNETMASK as usize, name, &sockaddr(mask))?;
    set(&socket, libc::SIOCSIFMTU as usize, name, &mtu.to_ne_bytes())
}

pub fn bring_up(socket: impl AsFd, name: &[u8]) -> Result<()> {
    set(socket, libc::SIOCSIFFLAGS as usize, name, &((libc::IFF_UP | libc::IFF_RUNNING) as u16).to_ne_bytes())
}

pub fn add_default_route(socket: impl AsFd, gateway: Ipv4Addr) -> Result<()> {
    // struct rtentry: padding, destination, gateway, mask, flags, and members that may stay zero.
    let mut route = [0u8; 120];
    for (at, address) in [(8, Ipv4Addr::UNSPECIFIED), (24, gateway), (40, Ipv4Addr::UNSPECIFIED)] {
        route[at..at + 8].copy_from_slice(&sockaddr(address));
    }
    route[56..58].copy_from_slice(&(libc::RTF_UP | libc::RTF_GATEWAY).to_ne_bytes());
    // SAFETY: the kernel reads 120 bytes, whose only pointer is null.
    unsafe {
        call(libc::SYS_ioctl, [fd_arg(socket), libc::SIOCADDRT as usize, route.as_ptr() as usize, 0, 0, 0])
    }?;
    Ok(())
}

/// A request with a `struct ifreq`: 16 bytes of name, then a union of 24.
fn set(fd: impl AsFd, request: usize, name: &[u8], value: &[u8]) -> Result<()> {
    let mut bytes = [0u8; 40];
    bytes[..name.len()].copy_from_slice(name);
    bytes[16..16 + value.len()].copy_from_slice(value);
    // SAFETY: the requests above read or write these 40 bytes, and take none of them for a pointer.
    unsafe { call(libc::SYS_ioctl, [fd_arg(fd), request, bytes.as_mut_ptr() as usize, 0, 0, 0]) }?;
    Ok(())
}

fn sockaddr(address: Ipv4Addr) -> [u8; 8] {
    let [a, b, c, d] = address.octets();
    [libc::AF_INET as u8, 0, 0, 0, a, b, c, d]
}
