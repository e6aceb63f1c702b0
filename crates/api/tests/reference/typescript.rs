//! Declares the JSON protocol in TypeScript.

use crate::schema::{Definition, Field, Schema, Shape};

/// Fields that only an older node leaves out. A page always has an engine of its own version.
const ALWAYS_PRESENT: [(&str, &str); 1] = [("api::TimelineItem", "view")];

pub(crate) fn declarations(schema: &Schema) -> String {
    let requests = schema.requests.iter().map(|request| {
        let fields = match &request.fields[..] {
            [] => "object".to_owned(),
            fields => format!("{{ {} }}", members(schema, "", fields).join("; ")),
        };
        let responses = Vec::from_iter(request.shapes.iter().map(|one| type_of(schema, one)));
        format!("  {}: [{fields}, {}];\n", request.name, responses.join(" | "))
    });
    let events = schema.events.iter().map(|event| {
        let mut fields = members(schema, "", &event.fields);
        fields.insert(0, format!("event: {:?}", event.name));
        let bases = event.shapes.iter().map(|base| format!(" & {}", type_of(schema, base)));
        format!("\n  | {{ {} }}{}", fields.join("; "), bases.collect::<String>())
    });
    let types = schema.types.iter().filter_map(|(key, definition)| {
        let name = key.strip_prefix("api::").filter(|name| !name.contains("::"))?;
        Some(match definition {
            Definition::Object(fields) => {
                let fields = members(schema, key, fields).join(";\n  ");
                format!("\nexport interface {name} {{\n  {fields};\n}}\n")
            }
            Definition::Enum(choices) => {
                let values = Vec::from_iter(choices.iter().map(|one| format!("{:?}", one.value)));
                format!("\nexport type {name} = {};\n", values.join(" | "))
            }
        })
    });
    format!(
        "// Generated from crates/api/src by that crate's tests.\n\
         // docs/reference/json.md has the meanings.\n\n\
         /** Each request with its fields and its response. */\n\
         export interface EngineRequests {{\n{}}}\n\nexport type EngineEvent ={};\n{}",
        requests.collect::<String>(),
        events.collect::<String>(),
        types.collect::<String>(),
    )
}

fn members(schema: &Schema, owner: &str, fields: &[Field]) -> Vec<String> {
    let member = |field: &Field| {
        let is_optional = field.is_optional && !ALWAYS_PRESENT.contains(&(owner, &field.name));
        let mark = if is_optional { "?" } else { "" };
        let null = if field.is_nullable { " | null" } else { "" };
        match (owner, field.name.as_str()) {
            // The Rust type allows any value, but the engine uses only those that Fluent formats.
            ("api::Text", "args") => "args: Record<string, string | number>".to_owned(),
            (_, name) => format!("{name}{mark}: {}{null}", type_of(schema, &field.shape)),
        }
    };
    fields.iter().map(member).collect()
}

fn type_of(schema: &Schema, shape: &Shape) -> String {
    match shape {
        Shape::String => "string".to_owned(),
        Shape::Boolean => "boolean".to_owned(),
        Shape::Integer => "number".to_owned(),
        Shape::Any => "unknown".to_owned(),
        Shape::Empty => "object".to_owned(),
        Shape::Map(value) => format!("Record<string, {}>", type_of(schema, value)),
        Shape::Array(element) => format!("{}[]", type_of(schema, element)),
        Shape::Named(key) => match &schema.types[key] {
            Definition::Object(fields) if key.starts_with("api::Response::") => {
                format!("{{ {} }}", members(schema, key, fields).join("; "))
            }
            _ => key.trim_start_matches("api::").to_owned(),
        },
    }
}
