//! A minimal Tor control port client for tests.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::iter;
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::time::Duration;

use crate::hex;

/// A control port connection. Onion services added on it are removed when it is dropped.
#[derive(Debug)]
pub struct Control(BufReader<TcpStream>);

impl Control {
    /// Connects and authenticates with a cookie.
    ///
    /// # Panics
    ///
    /// If Tor is not running or authentication fails.
    pub fn open(control: SocketAddr, cookie: &Path) -> Self {
        let stream = TcpStream::connect(control).expect("a control port");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a timeout");
        let cookie = hex::encode(fs::read(cookie).expect("Tor's cookie"));
        let mut control = Self(BufReader::new(stream));
        control.command(&format!("AUTHENTICATE {cookie}"));
        control
    }

    /// Sends a command and returns all reply lines, including the last, without their `250` prefix.
    ///
    /// # Panics
    ///
    /// If Tor rejects the command or is silent for 30 s.
    pub fn command(&mut self, command: &str) -> Vec<String> {
        write!(self.0.get_mut(), "{command}\r\n").expect("Tor listens");
        let mut lines = Vec::new();
        loop {
            let line = self.line();
            if line.starts_with("650") {
                continue;
            }
            assert!(line.starts_with("25"), "{command}: {line}");
            lines.push(line[4..].to_owned());
            match line.as_bytes()[3] {
                b' ' => return lines,
                // Multi-line data, terminated by a single dot.
                b'+' => {
                    lines.extend(iter::from_fn(|| Some(self.line()).filter(|line| line != ".")))
                }
                _ => {}
            }
        }
    }

    /// Adds an onion service, waits until its descriptor is fully published, and returns its host
    /// name. `what` holds the arguments of `ADD_ONION`.
    ///
    /// # Panics
    ///
    /// As [`Control::command`].
    pub fn add_onion(&mut self, what: &str) -> String {
        self.command("SETEVENTS HS_DESC");
        let answer = self.command(&format!("ADD_ONION {what}"));
        let name = answer[0].strip_prefix("ServiceID=").expect("its name").to_owned();
        // A client may query any of the directories, so all must have the descriptor.
        let (mut begun, mut stored) = (0, 0);
        while begun == 0 || stored < begun {
            let line = self.line();
            let is = |event: &str| line.starts_with(&format!("650 HS_DESC {event} {name} "));
            begun += usize::from(is("UPLOAD"));
            stored += usize::from(is("UPLOADED"));
        }
        self.command("SETEVENTS");
        name + ".onion"
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        let read = self.0.read_line(&mut line).expect("Tor says something");
        assert!(read > 0, "Tor has closed the control port");
        line.trim_end().to_owned()
    }
}
