//! Delays IP packets in a TUN device, for kernels without netem. Unlike a proxy, it treats QUIC and
//! TCP alike.

use std::time::Duration;

use crate::Problem;

/// Delays the TCP and UDP packets that arrive on these interfaces, until this program ends.
#[cfg(target_os = "linux")]
pub(super) fn insert(interfaces: &[String], by: Duration) -> Result<(), Problem> {
    use std::sync::{Arc, mpsc};
    use std::thread;
    use std::time::Instant;

    use crate::system::shell;

    let device = tun_tap::Iface::without_packet_info("delay", tun_tap::Mode::Tun);
    let device = Arc::new(device.map_err(|error| format!("cannot create a TUN device: {error}"))?);
    // The rules precede the local table, so that packets to the relay are delayed too. The kernel
    // would not forward a packet that early demultiplexing has assigned to a socket.
    shell(
        "ip link set delay txqueuelen 10000 up; ip route add default dev delay table 100
         echo 0 | tee /proc/sys/net/ipv4/conf/*/rp_filter /proc/sys/net/ipv4/ip_early_demux
         ip rule add pref 10 lookup local; ip rule del pref 0",
    )?;
    for interface in interfaces {
        for protocol in [6, 17] {
            shell(&format!("ip rule add pref 1 iif {interface} ipproto {protocol} lookup 100"))?;
        }
    }
    let ((queue, queued), reader) = (mpsc::channel::<(Instant, Vec<u8>)>(), Arc::clone(&device));
    thread::spawn(move || {
        let mut packet = [0; 1500];
        while let Ok(length) = reader.recv(&mut packet)
            && queue.send((Instant::now() + by, packet[..length].to_vec())).is_ok()
        {}
    });
    thread::spawn(move || {
        for (due, packet) in queued {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            let _lost = device.send(&packet);
        }
    });
    Ok(())
}

#[cfg(not(target_os = "linux"))]
pub(super) fn insert(_interfaces: &[String], _by: Duration) -> Result<(), Problem> {
    Err("delaying packets needs Linux".to_owned())
}
