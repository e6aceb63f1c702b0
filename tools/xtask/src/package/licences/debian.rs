//! Formats notices as a multi-line field of `debian/copyright`.

use super::expression;

/// Delimiters of the Apache licence terms. Debian ships them once for all packages, and wants them
/// referenced rather than repeated.
const BEGIN: &str = "TERMS AND CONDITIONS FOR USE, REPRODUCTION, AND DISTRIBUTION";
const END: &str = "END OF TERMS AND CONDITIONS";
const NAMED: &str = "The terms and conditions are in /usr/share/common-licenses/Apache-2.0.";

/// Formats notices as the continuation lines of a field.
pub(in crate::package) fn as_field(notices: &str) -> String {
    let notices = reference_apache_terms(notices);
    let lines = notices.lines().map(|line| match line.trim_end() {
        "" => " .".to_owned(),
        line => format!(" {line}"),
    });
    lines.collect::<Vec<_>>().join("\n")
}

fn reference_apache_terms(notices: &str) -> String {
    let standard = expression::standard("Apache-2.0").unwrap_or_default();
    let (standard, _) = standard.split_once(END).unwrap_or_default();
    let (_, standard) = standard.split_once(BEGIN).unwrap_or_default();
    let mut pieces: Vec<_> = notices.split(END).collect();
    let last = pieces.pop().unwrap_or_default();
    let mut text = String::new();
    for piece in pieces {
        match piece.rsplit_once(BEGIN) {
            Some((before, terms)) if terms.split_whitespace().eq(standard.split_whitespace()) => {
                text += before;
                text += NAMED;
            }
            _ => {
                text += piece;
                text += END;
            }
        }
    }
    text + last
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_line_belongs_to_the_field() {
        assert_eq!(
            as_field("Copyright Alice\n\n\t Be kind. \n"),
            " Copyright Alice\n .\n \t Be kind."
        );
    }

    #[test]
    fn apache_terms_are_referenced_and_modified_ones_kept() {
        let apache = expression::standard("Apache-2.0").expect("it is here");
        let notices = format!("Copyright Alice\n{apache}\nCopyright Bob\n{BEGIN}\nPay me.\n{END}");
        let field = as_field(&notices);
        assert_eq!(field.matches(NAMED).count(), 1, "{field}");
        assert!(!field.contains("\"Licensor\" shall mean"), "{field}");
        assert!(field.ends_with(&format!(" Copyright Bob\n {BEGIN}\n Pay me.\n {END}")), "{field}");
    }
}
