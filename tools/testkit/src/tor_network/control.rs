//! Tor's control port, as much of it as tests ask for.

use std::fs;
use std::io::{BufRead as _, BufReader, Write as _};
use std::iter;
use std::net::{SocketAddr, TcpStream};
use std::path::Path;
use std::time::Duration;

use crate::hex;

/// A connection with a control port. Onion services that were added on it go when it is dropped.
#[derive(Debug)]
pub struct Control(BufReader<TcpStream>);

impl Control {
    /// Opens it with a cookie.
    ///
    /// # Panics
    /// When there is no Tor, or it does not let us in.
    pub fn open(control: SocketAddr, cookie: &Path) -> Self {
        let stream = TcpStream::connect(control).expect("a control port");
        stream.set_read_timeout(Some(Duration::from_secs(30))).expect("a timeout");
        let cookie = hex::encode(fs::read(cookie).expect("Tor's cookie"));
        let mut control = Self(BufReader::new(stream));
        control.ask(&format!("AUTHENTICATE {cookie}"));
        control
    }

    /// Gives a command and returns the lines of its answer without their `250`, the last one
    /// included.
    ///
    /// # Panics
    /// When Tor refuses it, or says nothing for 30 s.
    pub fn ask(&mut self, command: &str) -> Vec<String> {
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
                // Data of several lines, which a single dot ends.
                b'+' => {
                    lines.extend(iter::from_fn(|| Some(self.line()).filter(|line| line != ".")))
                }
                _ => {}
            }
        }
    }

    /// Adds an onion service and waits until everybody can find it. `what` is what follows the
    /// command `ADD_ONION`. Returns its host name.
    ///
    /// # Panics
    /// As [`Control::ask`].
    pub fn add_onion(&mut self, what: &str) -> String {
        self.ask("SETEVENTS HS_DESC");
        let answer = self.ask(&format!("ADD_ONION {what}"));
        let name = answer[0].strip_prefix("ServiceID=").expect("its name").to_owned();
        // Whoever looks asks one of the directories: all have to have it.
        let (mut begun, mut stored) = (0, 0);
        while begun == 0 || stored < begun {
            let line = self.line();
            let is = |event: &str| line.starts_with(&format!("650 HS_DESC {event} {name} "));
            begun += usize::from(is("UPLOAD"));
            stored += usize::from(is("UPLOADED"));
        }
        self.ask("SETEVENTS");
        name + ".onion"
    }

    fn line(&mut self) -> String {
        let mut line = String::new();
        let read = self.0.read_line(&mut line).expect("Tor says something");
        assert!(read > 0, "Tor has closed the control port");
        line.trim_end().to_owned()
    }
}
