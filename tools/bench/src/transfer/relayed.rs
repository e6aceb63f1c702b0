//! One file through a relay, beside `curl` and nginx over HTTPS on the same path.
//!
//! The two hosts have no route to each other. Both servers are in this program's own namespace,
//! behind a proxy that adds the delay.

use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::time::{Duration, Instant};

use tortalk_testkit::proxy::NetworkPath;

use super::super::child::{Child, exchange_cards, parent_bound_command, wait_registered};
use super::super::hosts::{Bridge, Host};
use super::super::relay::Relay;
use super::super::system::{Server, locate, output, port_name, rate_limit, shell};
use super::super::table::percentile;
use super::super::{Problem, argument, files};
use super::{Setup, Target, in_turn};

const MBIT: u64 = 100;
const ROUND_TRIP: Duration = Duration::from_millis(100);
/// The address of the proxies, which is on neither host's network.
const PROXY_IP: &str = "10.77.9.9";
const RELAY_PORT: u16 = 7443;
const HTTPS_PORT: u16 = 8443;

#[derive(Clone, Copy)]
enum Tool {
    TorTalk,
    Curl,
}

pub(super) fn run(setup: &Setup, relay_program: &Path) -> Result<bool, Problem> {
    let delay_ms = ROUND_TRIP.as_millis();
    println!("{} MiB through a server at {MBIT} Mbit/s and {delay_ms} ms round trip", setup.mib);
    locate("curl", "curl")?;
    shell(&format!("ip addr add {PROXY_IP}/32 dev lo"))?;
    for port in [RELAY_PORT, HTTPS_PORT] {
        let listener = TcpListener::bind((PROXY_IP, port))
            .map_err(|error| format!("cannot listen on {PROXY_IP}:{port}: {error}"))?;
        NetworkPath::with_round_trip(ROUND_TRIP).forward(listener, ([127, 0, 0, 1], port).into());
    }
    let hosts = [remote_host(3)?, remote_host(4)?];
    let _nginx = start_nginx(&setup.path("nginx"))?;
    let relay = start_relay(setup, relay_program)?;
    let settings = relay.settings().replace("127.0.0.1", PROXY_IP);
    let start_node = |name: &str, host: &Host| -> Result<Child, Problem> {
        let profile = setup.program.init(&setup.path(name), name, &settings)?;
        let mut node = setup.program.run_under(&profile, &host.wrapper())?;
        wait_registered(&mut node, PROXY_IP).map(|()| node)
    };
    let (mut alice, mut bob) = (start_node("alice", &hosts[0])?, start_node("bob", &hosts[1])?);
    exchange_cards((&mut alice, "other"), (&mut bob, "other"))?;
    setup.create_source()?;

    let mut times: [[Vec<Duration>; 2]; 2] = Default::default();
    for round in 0..setup.rounds {
        for (index, tool) in in_turn(&[Tool::TorTalk, Tool::Curl], round) {
            let [upload, download] = match tool {
                Tool::TorTalk => through_relay(setup, &mut alice, &mut bob)?,
                Tool::Curl => through_nginx(setup, &hosts)?,
            };
            times[index][0].push(upload);
            times[index][1].push(download);
            files::verify_and_remove(&setup.source(), &setup.copy())?;
        }
    }
    let [ours, curl] = times.map(|legs| legs.map(|leg| setup.mbit_per_s(percentile(&leg, 50))));
    println!("median of {:<4} upload Mbit/s  download Mbit/s", setup.rounds);
    for (name, [upload, download]) in [("torTalk", ours), ("curl", curl)] {
        println!("{name:<14}{upload:>14.1}{download:>17.1}");
    }
    Ok(Target::AtLeast(0.8).check("upload speed against curl", ours[0] / curl[0])
        & Target::AtLeast(0.8).check("download speed against curl", ours[1] / curl[1]))
}

/// Returns the times of the upload and of the download.
fn through_relay(
    setup: &Setup,
    sender: &mut Child,
    recipient: &mut Child,
) -> Result<[Duration; 2], Problem> {
    let started = Instant::now();
    let message = files::send(sender, &setup.source())?;
    let hashing = started.elapsed();
    // The sender first waits ten seconds for a link, which is not counted. Nor is the opening of
    // its upload, which ends with this event.
    files::wait_for_state(sender, &message, "transferring")?;
    let started = Instant::now();
    files::wait_for_state(sender, &message, "at_relay")?;
    let upload = hashing + started.elapsed();

    let started = Instant::now();
    files::accept(recipient, &message, Some(&setup.downloads()))?;
    files::wait_for_state(recipient, &message, "complete")?;
    let download = started.elapsed();
    files::wait_for_state(sender, &message, "complete")?;
    Ok([upload, download])
}

/// Returns the same times for `curl`, each with a sync of the file that was written.
fn through_nginx(setup: &Setup, [sender, recipient]: &[Host; 2]) -> Result<[Duration; 2], Problem> {
    let curl = |host: &Host, option: &str, local: &Path, written: &Path| {
        let mut command = parent_bound_command(&host.wrapper());
        command.args(["curl", "-qfsS", "--noproxy", "*", "--speed-time", "90", "--cacert"]);
        command.arg(setup.path("nginx/cert.pem")).arg(option).arg(local);
        command.arg(format!("https://{PROXY_IP}:{HTTPS_PORT}/data.bin"));
        let started = Instant::now();
        output(&mut command)?;
        output(Command::new("sync").arg(written)).map(|_| started.elapsed())
    };
    Ok([
        curl(sender, "--upload-file", &setup.source(), &setup.path("nginx/html/data.bin"))?,
        curl(recipient, "--output", &setup.copy(), &setup.copy())?,
    ])
}

/// Returns a host that reaches only the proxies, with the rate limited in both directions.
fn remote_host(number: u8) -> Result<Host, Problem> {
    let (bridge, mut host) = (Bridge::new(number)?, Host::new()?);
    host.join(&bridge, 1)?;
    let gateway = bridge.address(254);
    shell(&format!("ip addr add {gateway}/24 dev br{number}"))?;
    host.route(PROXY_IP, &gateway)?;
    host.shell(&rate_limit("lan0", MBIT)?)?;
    shell(&rate_limit(&port_name(number, 1), MBIT)?)?;
    Ok(host)
}

fn start_relay(setup: &Setup, program: &Path) -> Result<Relay, Problem> {
    // Room for the padding, and for the next blob before the last is dropped. A new mailbox has an
    // eighth of its quota.
    let blob = setup.mib + setup.mib / 16;
    let wrapper = vec![
        "env".to_owned(),
        format!("TORTALK_RELAY_AUTHORITY={PROXY_IP}:{RELAY_PORT}"),
        format!("TORTALK_RELAY_BLOB_MIB={blob}"),
        format!("TORTALK_RELAY_BLOB_MAILBOX_MIB={}", 16 * blob),
        format!("TORTALK_RELAY_BLOB_TOTAL_MIB={}", 256 * blob),
    ];
    let listen = format!("127.0.0.1:{RELAY_PORT}");
    let mut relay = Relay::init(program, &setup.path("relay"), &listen, wrapper)?;
    relay.start().map(|()| relay)
}

fn start_nginx(dir: &Path) -> Result<Server, Problem> {
    let nginx = locate("nginx", "nginx-light")?;
    files::create_dir(&dir.join("html"))?;
    let mut openssl = Command::new(locate("openssl", "openssl")?);
    openssl.current_dir(dir).args(["req", "-x509", "-newkey", "rsa:2048", "-nodes"]);
    openssl.args(["-keyout", "key.pem", "-out", "cert.pem", "-subj", "/CN=benchmark"]);
    output(openssl.args(["-addext", &format!("subjectAltName=IP:{PROXY_IP}")]))?;
    let temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
    let temporary = temporary.map(|kind| format!("{kind}_temp_path {kind};")).join("\n");
    let config = format!(
        "daemon off; master_process off; user root; pid nginx.pid; events {{}}\n\
         http {{\n{temporary}\naccess_log off; client_max_body_size 0;\n\
         server {{\nlisten 127.0.0.1:{HTTPS_PORT} ssl; ssl_protocols TLSv1.3;\n\
         ssl_certificate cert.pem; ssl_certificate_key key.pem;\n\
         root html; dav_methods PUT;\n}}\n}}\n"
    );
    files::write(&dir.join("nginx.conf"), config)?;
    let mut command = parent_bound_command(&[nginx]);
    command.args(["-e", "stderr", "-p", &argument(dir), "-c", "nginx.conf"]);
    Server::start("nginx", &mut command, HTTPS_PORT)
}
