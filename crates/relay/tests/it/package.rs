//! The operator's commands on a host with the Debian package, whose service is started by the
//! package's own script. `/etc` and `/var/lib` are folders of the test, in a mount namespace.

use std::fs;
use std::os::unix::fs::{PermissionsExt as _, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::https::Program;
use crate::operation::write_certificate;
use crate::process::{init, text};

const RELAY: &str = env!("CARGO_BIN_EXE_tortalk-relay");
const PACKAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../packaging/tortalk-relay");
const OPTIONS: &str = "--listen 127.0.0.1:0 --authority relay.test:443 --registration invite";

struct Host(tempfile::TempDir);

impl Host {
    /// Installs the package, and configures it with `options`.
    fn new(options: &str) -> Self {
        let host = Self(tempfile::tempdir().expect("a folder"));
        for folder in ["etc/default", "etc/tortalk-relay", "lib/private", "credentials"] {
            fs::create_dir_all(host.path(folder)).expect("our own folder");
        }
        let shipped = fs::read_to_string(format!("{PACKAGE}/etc/default/tortalk-relay"));
        let settings = format!("{}OPTIONS=\"{options}\"\n", shipped.expect("in the package"));
        fs::write(host.path("etc/default/tortalk-relay"), settings).expect("our own folder");
        host
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn command(&self, words: &[&str]) -> Command {
        let script = "mount --bind etc /etc && mount --bind lib /var/lib && exec \"$@\"";
        let programs = Path::new(RELAY).parent().expect("a folder").display();
        let mut command = Command::new("unshare");
        command.args(["--mount", "--map-root-user", "sh", "-c", script, "sh"]).args(words);
        command.env("PATH", format!("{programs}:/usr/bin:/bin")).env("HOME", self.0.path());
        command.env_remove("XDG_DATA_HOME").current_dir(self.0.path());
        command
    }

    /// Does what systemd does for the unit.
    fn start_service(&self) -> Program {
        if fs::create_dir(self.path("lib/private/tortalk-relay")).is_ok() {
            symlink("private/tortalk-relay", self.path("lib/tortalk-relay")).expect("ours");
        }
        for name in ["chain.pem", "key.pem"] {
            let given = fs::read(self.path("etc/tortalk-relay").join(name));
            let credential = given.unwrap_or_else(|_| b"none".to_vec());
            fs::write(self.path("credentials").join(name), credential).expect("our own folder");
        }
        let start = ". /etc/default/tortalk-relay && exec sh \"$0\" $OPTIONS";
        let script = format!("{PACKAGE}/usr/libexec/tortalk-relay-start");
        let mut command = self.command(&["sh", "-c", start, &script]);
        command.env("STATE_DIRECTORY", "/var/lib/tortalk-relay");
        let service =
            Program::start(command.env("CREDENTIALS_DIRECTORY", self.path("credentials")));
        service.wait_for("listening ");
        service
    }

    /// Checks that a command line exits with `code`, prints `expected`, and never advises `init`.
    #[track_caller]
    fn says(&self, line: &str, code: i32, expected: &str) -> String {
        let output = self.command(&Vec::from_iter(line.split(' '))).output().expect("it starts");
        let shown = [text(&output.stdout), text(&output.stderr)].concat();
        assert!(output.status.code() == Some(code) && shown.contains(expected), "{line}: {shown}");
        assert!(!shown.contains("tortalk-relay init"), "{line}: {shown}");
        shown
    }
}

#[test]
#[ignore = "needs a mount namespace"]
fn every_command_finds_the_data_of_the_service() {
    let host = Host::new(OPTIONS);
    host.says("tortalk-relay status", 1, "systemctl start tortalk-relay");
    let service = host.start_service();
    host.says("tortalk-relay key", 0, &service.wait_for("key "));
    host.says("tortalk-relay status", 0, "mailboxes 0\n");
    let created = host.says("tortalk-relay invite create --link", 0, "link https://relay.test#");
    let id = created.split_whitespace().nth(1).expect("an id");
    host.says("tortalk-relay invite list", 0, id);
    host.says("tortalk-relay backup monday", 0, "mailboxes 0\n");
    host.says("tortalk-relay verify", 0, "ok\n");
    host.says(&format!("tortalk-relay invite revoke {id}"), 0, "revoked");
    let check = "tortalk-relay run --check-config";
    host.says(check, 0, "registration = invite (/etc/default/tortalk-relay)");
    host.says(&format!("{check} --registration closed"), 0, "registration = closed (flag)");
    drop(service);
    host.says("tortalk-relay restore monday", 0, "new epoch");
    host.says("tortalk-relay restored", 0, "new epoch");
    host.says("tortalk-relay run", 2, "--data");
}

#[test]
#[ignore = "needs a mount namespace and setpriv"]
fn a_command_that_misses_the_data_says_where_it_is() {
    let host = Host::new(OPTIONS);
    drop(host.start_service());
    host.says("tortalk-relay status --data relay", 1, "keeps its data in /var/lib/tortalk-relay");

    let set_mode = |mode| {
        fs::set_permissions(host.path("lib/private"), fs::Permissions::from_mode(mode))
            .expect("ours");
    };
    let as_user = "setpriv --bounding-set=-all --inh-caps=-all tortalk-relay status";
    set_mode(0o000);
    host.says(as_user, 2, "use sudo");
    host.says(&format!("{as_user} --data relay"), 1, "use sudo");
    set_mode(0o700);

    init(&host.path(".local/share/tortalk-relay"));
    host.says("tortalk-relay status", 2, "two relays");
    fs::remove_file(host.path("lib/tortalk-relay/relay.key")).expect("created");
    host.says("tortalk-relay status --data /var/lib/tortalk-relay", 1, "from a backup");
    host.says("tortalk-relay status --data relay", 1, ".local/share/tortalk-relay");
    host.says("tortalk-relay status", 0, "mailboxes 0\n");
}

#[test]
#[ignore = "needs a mount namespace"]
fn the_services_store_and_errors_apply_to_the_commands() {
    let host = Host::new(OPTIONS);
    drop(host.start_service());
    for (settings, code, error) in [
        ("OPTIONS=\"--store nowhere\"", 1, "the store must be"),
        ("TORTALK_RELAY_STORE=nowhere", 1, "the store must be"),
        ("OPTIONS=\"--domian relay.test\"", 2, "/etc/default/tortalk-relay: OPTIONS: unexpected"),
    ] {
        fs::write(host.path("etc/default/tortalk-relay"), settings).expect("our own file");
        host.says("tortalk-relay status", code, error);
        host.says("tortalk-relay status --data /var/lib/tortalk-relay", 0, "mailboxes 0\n");
    }
}

#[test]
#[ignore = "needs a mount namespace"]
fn an_expired_certificate_is_reported_until_the_service_has_its_renewal() {
    let host = Host::new(OPTIONS);
    let certificates = host.path("etc/tortalk-relay");
    write_certificate(&certificates, "relay.test", [-90, -1]);
    let service = host.start_service();
    let expired = "certificate expired\ncertificate-names relay.test\ncertificate-expires 20";
    host.says("tortalk-relay run --check-config", 1, expired);
    write_certificate(&certificates, "relay.test", [-1, 90]);
    host.says("tortalk-relay run --check-config", 0, "certificate valid\n");
    assert!(host.says("tortalk-relay status", 0, expired).contains("clients refuse it"));
    drop(service);
    let _service = host.start_service();
    host.says("tortalk-relay status", 0, "certificate valid\n");
}
