//! The parts of `proto/` that the registry repeats.

use std::collections::BTreeMap;

use protox::file::File;
use protox::prost_reflect::prost_types::{DescriptorProto, EnumDescriptorProto};

use crate::repo::Tree;
use crate::report::Report;

/// A file and line.
pub(super) type SourceLocation = (String, usize);

/// Returns the location of the item with a path of field numbers and indices in `descriptor.proto`.
type Locate<'a> = &'a dyn Fn(&[i32]) -> SourceLocation;

/// Enum values, fields and methods of all files.
#[derive(Debug, Default)]
pub(super) struct Protos {
    /// Enum values by name, with their number. Zero values are omitted.
    pub(super) values: BTreeMap<String, (i128, SourceLocation)>,
    /// The prefix of each enum's values: `FRAME_TYPE_`.
    pub(super) prefixes: Vec<String>,
    /// Field names by message and number.
    pub(super) fields: BTreeMap<(String, i128), String>,
    /// All messages, including those without fields.
    pub(super) messages: BTreeMap<String, SourceLocation>,
    /// Methods by service and name, with their streaming kind.
    pub(super) methods: BTreeMap<(String, String), (&'static str, SourceLocation)>,
}

impl Protos {
    pub(super) fn read(tree: &Tree, report: &mut Report) -> Self {
        let mut protos = Self::default();
        for (path, text) in tree.matching("proto/", ".proto") {
            match File::from_source(path, text) {
                Ok(file) => protos.add_file(&file),
                Err(error) => report.error(path, 0, format!("{error}; fix the syntax")),
            }
        }
        protos
    }

    fn add_file(&mut self, file: &File) {
        let file = file.file_descriptor_proto();
        let locate = |path: &[i32]| {
            let mut all = file.source_code_info.iter().flat_map(|info| &info.location);
            let line = all.find(|found| found.path == path).map_or(0, |found| found.span[0] + 1);
            (file.name().to_owned(), line as usize)
        };
        self.add_messages(&file.message_type, &[4], &locate);
        self.add_enums(&file.enum_type, &[5], &locate);
        for (service, at) in file.service.iter().zip(0..) {
            for (method, index) in service.method.iter().zip(0..) {
                let kind = match (method.client_streaming(), method.server_streaming()) {
                    (false, false) => "unary",
                    (false, true) => "down",
                    (true, false) => "up",
                    (true, true) => "bidirectional streaming",
                };
                let key = (service.name().to_owned(), method.name().to_owned());
                self.methods.insert(key, (kind, locate(&[6, at, 2, index])));
            }
        }
    }

    fn add_messages(&mut self, messages: &[DescriptorProto], list: &[i32], locate: Locate<'_>) {
        for (message, at) in messages.iter().zip(0..) {
            let name = message.name().to_owned();
            for field in &message.field {
                self.fields.insert((name.clone(), field.number().into()), field.name().to_owned());
            }
            self.messages.insert(name, locate(&[list, &[at]].concat()));
            self.add_messages(&message.nested_type, &[list, &[at, 3]].concat(), locate);
            self.add_enums(&message.enum_type, &[list, &[at, 4]].concat(), locate);
        }
    }

    fn add_enums(&mut self, enums: &[EnumDescriptorProto], list: &[i32], locate: Locate<'_>) {
        for (item, at) in enums.iter().zip(0..) {
            self.prefixes.push(prefix(item.name()));
            for (value, index) in item.value.iter().zip(0..).filter(|(it, _)| it.number() != 0) {
                let place = locate(&[list, &[at, 2, index]].concat());
                self.values.insert(value.name().to_owned(), (value.number().into(), place));
            }
        }
    }
}

/// Converts `FrameType` to `FRAME_TYPE_`.
fn prefix(name: &str) -> String {
    let mut prefix = String::new();
    for (index, letter) in name.chars().enumerate() {
        if letter.is_ascii_uppercase() && index > 0 {
            prefix.push('_');
        }
        prefix.push(letter.to_ascii_uppercase());
    }
    prefix + "_"
}
