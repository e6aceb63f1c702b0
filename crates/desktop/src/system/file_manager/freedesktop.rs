//! The freedesktop.org file manager interface.

use std::path::Path;

use zbus::Connection;

const SERVICE: &str = "org.freedesktop.FileManager1";

/// Selects a file in the file manager.
pub(super) fn reveal(file: &Path) -> zbus::Result<()> {
    zbus::block_on(select(file))
}

async fn select(file: &Path) -> zbus::Result<()> {
    let (bus, path) = (Connection::session().await?, "/org/freedesktop/FileManager1");
    let arguments = (vec![uri(file)], "");
    bus.call_method(Some(SERVICE), path, Some(SERVICE), "ShowItems", &arguments).await.map(drop)
}

fn uri(file: &Path) -> String {
    let encode = |&byte: &u8| match byte {
        b'/' | b'.' | b'-' | b'_' | b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02X}"),
    };
    let path: String = file.as_os_str().as_encoded_bytes().iter().map(encode).collect();
    format!("file://{path}")
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_cannot_change_the_meaning_of_its_uri() {
        assert_eq!(super::uri("/a b/ü#?%.pdf".as_ref()), "file:///a%20b/%C3%BC%23%3F%25.pdf");
    }
}
