//! A site: one router, or two in series, with a local network behind it.

use serde_json::Value;

use super::super::Host;
use super::internet::{FORWARD, Internet, NO_DAD};
use crate::Problem;
use crate::system::{rate_limit, shell};

/// The address of a site's first host.
pub(super) const FIRST_HOST: &str = "192.168.1.2";

/// The behaviour of a site's routers, in the terms of RFC 3489.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Nat {
    FullCone,
    AddressRestricted,
    PortRestricted,
    /// Masquerading without a firewall, so that an unsolicited packet occupies a port.
    Bare,
    Symmetric,
    UdpBlocked,
    /// Two port-restricted routers in series.
    Carrier,
    /// A stateful IPv6 firewall. IPv4 is symmetric, so only IPv6 can connect.
    Ipv6Firewall,
    /// Port-restricted, on an uplink with an MTU of 1,280 bytes.
    SmallMtu,
    /// Symmetric, and it forgets a mapping after 20 s. A new one would have another port.
    ShortTimeout,
}

impl Nat {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::FullCone => "full cone",
            Self::AddressRestricted => "address-restricted",
            Self::PortRestricted => "port-restricted",
            Self::Bare => "bare Linux",
            Self::Symmetric => "symmetric",
            Self::UdpBlocked => "UDP blocked",
            Self::Carrier => "two in series",
            Self::Ipv6Firewall => "IPv6 firewall",
            Self::SmallMtu => "MTU 1280",
            Self::ShortTimeout => "20 s timeout",
        }
    }

    fn ruleset(self) -> String {
        let pick = |applies: bool, rule: &'static str| if applies { rule } else { "" };
        let is_symmetric =
            matches!(self, Self::Symmetric | Self::Ipv6Firewall | Self::ShortTimeout);
        let random = pick(is_symmetric, "fully-random");
        let firewall = pick(self != Self::Bare, "iifname wan meta nfproto ipv4 ct state new drop");
        let no_udp = pick(self == Self::UdpBlocked, "meta l4proto udp drop");
        let to_host = format!("iifname wan meta l4proto udp dnat ip to {FIRST_HOST}");
        let inbound = match self {
            Self::FullCone => to_host,
            Self::AddressRestricted => format!("ip saddr @contacted {to_host}"),
            _ => String::new(),
        };
        format!(
            "table inet router {{
                set contacted {{ type ipv4_addr; flags dynamic; }}
                counter udp_in {{ }}
                counter tcp_in {{ }}
                chain inbound {{ type nat hook prerouting priority dstnat
                    {inbound}
                }}
                chain outbound {{ type nat hook postrouting priority srcnat
                    oifname wan meta nfproto ipv4 masquerade {random}
                }}
                chain own {{ type filter hook input priority filter
                    {firewall}
                }}
                chain transit {{ type filter hook forward priority filter
                    {no_udp}
                    iifname wan meta nfproto ipv6 ct state new drop
                    oifname wan meta l4proto udp add @contacted {{ ip daddr }}
                    iifname wan meta l4proto udp counter name udp_in
                    iifname wan meta l4proto tcp counter name tcp_in
                }}
            }}"
        )
    }
}

pub(super) struct Site {
    number: u16,
    nat: Nat,
    nft: String,
    /// The router of the local network.
    router: Host,
    _carrier: Option<Host>,
    hosts: u8,
}

/// The bytes that a router has passed to its hosts from the internet.
#[derive(Debug, Clone, Copy)]
pub(super) struct Inbound {
    pub(super) udp: u64,
    pub(super) tcp: u64,
}

impl Site {
    pub(super) fn new(internet: &Internet, nat: Nat) -> Result<Self, Problem> {
        let (number, nft) = (internet.next_site(), internet.nft.clone());
        let (net, uplink) = (subnet(number), uplink(number));
        let mtu = if nat == Nat::SmallMtu { 1280 } else { 1500 };
        let outer = new_router(&nft, nat)?;
        shell(&format!(
            "ip link add {uplink} mtu {mtu} up type veth peer name wan mtu {mtu} netns {}
             ip addr add {net}.1/24 dev {uplink}",
            outer.pid()
        ))?;
        outer.shell(&connect_uplink("wan", &format!("{net}.2"), &format!("{net}.1")))?;
        let (router, carrier) = if nat == Nat::Carrier {
            let inner = new_router(&nft, nat)?;
            outer.shell(&format!(
                "ip link add inner up type veth peer name wan netns {} && \
                 ip addr add 100.64.0.1/24 dev inner",
                inner.pid()
            ))?;
            inner.shell(&connect_uplink("wan", "100.64.0.2", "100.64.0.1"))?;
            (inner, Some(outer))
        } else {
            (outer, None)
        };
        // A bridge would take a new port's MAC address, which is a change of network to its hosts.
        router.shell(
            "ip link add lan address 02:00:00:00:00:01 up type bridge && \
             ip addr add 192.168.1.1/24 dev lan",
        )?;
        if nat == Nat::Ipv6Firewall {
            let (wan, lan) = (format!("2a00:0:{number:x}:"), format!("2a00:1:{number:x}:"));
            shell(&format!(
                "ip addr add {wan}:1/64 dev {uplink}; ip route add {lan}:/64 via {wan}:2"
            ))?;
            router.shell(&format!(
                "ip addr add {wan}:2/64 dev wan && ip route add default via {wan}:1 && \
                 ip addr add {lan}:1/64 dev lan"
            ))?;
        }
        if nat == Nat::ShortTimeout {
            router.shell(
                "cd /proc/sys/net/netfilter && \
                 echo 20 | tee nf_conntrack_udp_timeout nf_conntrack_udp_timeout_stream",
            )?;
        }
        Ok(Self { number, nat, nft, router, _carrier: carrier, hosts: 0 })
    }

    /// Adds a host to the local network. An isolated one reaches only the router.
    pub(super) fn add_host(&mut self, is_isolated: bool) -> Result<Host, Problem> {
        self.hosts += 1;
        let (host, number) = (Host::new()?, self.hosts + 1);
        host.shell(NO_DAD)?;
        self.router.shell(&format!(
            "ip link add port{number} up master lan type veth peer name eth0 netns {} && \
             ip link set port{number} type bridge_slave isolated {}",
            host.pid(),
            if is_isolated { "on" } else { "off" }
        ))?;
        host.shell(&connect_uplink("eth0", &format!("192.168.1.{number}"), "192.168.1.1"))?;
        if self.nat == Nat::Ipv6Firewall {
            let lan = format!("2a00:1:{:x}:", self.number);
            host.shell(&format!(
                "ip addr add {lan}:{number}/64 dev eth0 && ip route add default via {lan}:1"
            ))?;
        }
        Ok(host)
    }

    pub(super) fn public_ip(&self) -> String {
        format!("{}.2", subnet(self.number))
    }

    /// Returns the name of the internet's interface to this site.
    pub(super) fn uplink(&self) -> String {
        uplink(self.number)
    }

    pub(super) fn inbound(&self) -> Result<Inbound, Problem> {
        let listed = self.router.shell(&format!("{} -j list counters", self.nft))?;
        let listed: Value =
            serde_json::from_str(&listed).map_err(|error| format!("nft: {error}"))?;
        let bytes = |name: &str| {
            let mut counters = listed["nftables"].as_array()?.iter().map(|item| &item["counter"]);
            counters.find(|counter| counter["name"] == name)?["bytes"].as_u64()
        };
        let both = bytes("udp_in").zip(bytes("tcp_in"));
        both.map(|(udp, tcp)| Inbound { udp, tcp }).ok_or_else(|| "nft lists no counters".into())
    }

    pub(super) fn limit_upload(&self, mbit: u64) -> Result<(), Problem> {
        self.router.shell(&rate_limit("wan", mbit)?).map(drop)
    }

    pub(super) fn block_udp(&self) -> Result<(), Problem> {
        self.add_rule("transit meta l4proto udp drop")
    }

    /// Forwards a TCP port to the first host.
    pub(super) fn forward_port(&self, port: u16) -> Result<(), Problem> {
        self.add_rule(&format!("inbound iifname wan tcp dport {port} dnat ip to {FIRST_HOST}"))
    }

    /// Gives a single router another public address, which its hosts cannot notice.
    pub(super) fn change_address(&self) -> Result<(), Problem> {
        let net = subnet(self.number);
        let connect = connect_uplink("wan", &format!("{net}.3"), &format!("{net}.1"));
        self.router.shell(&format!("ip addr del {net}.2/24 dev wan && {connect}")).map(drop)
    }

    fn add_rule(&self, rule: &str) -> Result<(), Problem> {
        self.router.shell(&format!("{} insert rule inet router {rule}", self.nft)).map(drop)
    }
}

fn new_router(nft: &str, nat: Nat) -> Result<Host, Problem> {
    let (router, ruleset) = (Host::new()?, nat.ruleset());
    router.shell(&format!("{NO_DAD} && {FORWARD} && echo '{ruleset}' | {nft} -f -"))?;
    Ok(router)
}

fn connect_uplink(interface: &str, address: &str, gateway: &str) -> String {
    format!(
        "ip addr add {address}/24 dev {interface} && ip link set {interface} up && \
         ip route replace default via {gateway}"
    )
}

fn subnet(site: u16) -> String {
    let [high, low] = site.to_be_bytes();
    format!("11.{high}.{low}")
}

fn uplink(site: u16) -> String {
    format!("site{site}")
}
