//! Evaluator for constant expressions.
//!
//! It supports what our constants use: integers, the four arithmetic operations, arrays and
//! indexing, `Duration::from_…`, single-number tuple structs, and other constants.

use std::fmt;

use syn::{BinOp, Expr, ExprLit, ExprPath, Lit};

/// The value of a constant or a table cell.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Value {
    /// A plain number.
    Number(i128),
    /// A duration in milliseconds.
    Millis(i128),
    /// A list of numbers.
    List(Vec<i128>),
    /// A label, its zero byte included.
    Bytes(String),
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Number(number) => write!(f, "{number}"),
            Self::Millis(millis) if millis % 1000 == 0 => write!(f, "{} s", millis / 1000),
            Self::Millis(millis) => write!(f, "{millis} ms"),
            Self::List(numbers) => {
                let texts: Vec<_> = numbers.iter().map(ToString::to_string).collect();
                write!(f, "[{}]", texts.join(", "))
            }
            Self::Bytes(bytes) => write!(f, "{bytes:?}"),
        }
    }
}

/// Evaluates an expression. `named` looks up other constants by path.
pub(super) fn evaluate(
    expr: &Expr,
    named: &dyn Fn(&str) -> Option<Value>,
) -> Result<Value, String> {
    let value = |inner: &Expr| evaluate(inner, named);
    match expr {
        Expr::Lit(ExprLit { lit: Lit::Int(int), .. }) => {
            number(int.base10_digits()).map(Value::Number)
        }
        Expr::Lit(ExprLit { lit: Lit::ByteStr(label), .. }) => {
            Ok(Value::Bytes(String::from_utf8_lossy(&label.value()).into_owned()))
        }
        Expr::Paren(inner) => value(&inner.expr),
        Expr::Reference(inner) => value(&inner.expr),
        Expr::Cast(inner) => value(&inner.expr),
        Expr::Path(path) => {
            let name = name_of(path);
            named(&name).ok_or_else(|| format!("unknown name {name}"))
        }
        Expr::Binary(binary) => {
            let with = match binary.op {
                BinOp::Add(_) => i128::checked_add,
                BinOp::Sub(_) => i128::checked_sub,
                BinOp::Mul(_) => i128::checked_mul,
                BinOp::Div(_) => i128::checked_div,
                _ => return Err("unsupported operator".to_owned()),
            };
            join(value(&binary.left)?, value(&binary.right)?, with)
        }
        Expr::Array(array) => {
            let numbers = array.elems.iter().map(|element| match value(element)? {
                Value::Number(number) => Ok(number),
                other => Err(format!("unexpected {other} in a list of numbers")),
            });
            numbers.collect::<Result<_, _>>().map(Value::List)
        }
        Expr::Index(index) => element(&value(&index.expr)?, &value(&index.index)?),
        Expr::Call(it)
            if it.args.len() == 1
                && let Expr::Path(function) = &*it.func =>
        {
            call(&name_of(function), value(&it.args[0])?)
        }
        _ => Err("unsupported expression".to_owned()),
    }
}

fn name_of(path: &ExprPath) -> String {
    Vec::from_iter(path.path.segments.iter().map(|segment| segment.ident.to_string())).join("::")
}

fn element(of: &Value, at: &Value) -> Result<Value, String> {
    let found = match (of, at) {
        (Value::List(all), Value::Number(at)) => {
            usize::try_from(*at).ok().and_then(|at| all.get(at))
        }
        _ => None,
    };
    found.map(|number| Value::Number(*number)).ok_or_else(|| format!("{of} has no element {at}"))
}

/// Parses a decimal or hexadecimal number: `65536`, `0x8001`.
pub(super) fn number(word: &str) -> Result<i128, String> {
    match word.strip_prefix("0x") {
        Some(digits) => i128::from_str_radix(digits, 16),
        None => word.parse(),
    }
    .map_err(|_| format!("`{word}` is not a number"))
}

fn call(function: &str, inner: Value) -> Result<Value, String> {
    let name = function.rsplit("::").next().unwrap_or(function);
    match (name, inner) {
        ("from_secs", Value::Number(seconds)) => Ok(Value::Millis(seconds * 1000)),
        ("from_millis", Value::Number(millis)) => Ok(Value::Millis(millis)),
        // A tuple struct of one number, such as a code.
        (name, Value::Number(number)) if name.starts_with(char::is_uppercase) => {
            Ok(Value::Number(number))
        }
        (name, inner) => Err(format!("unsupported call {name}({inner})")),
    }
}

fn join(left: Value, right: Value, with: fn(i128, i128) -> Option<i128>) -> Result<Value, String> {
    match (&left, &right) {
        (Value::Number(a), Value::Number(b)) => with(*a, *b).map(Value::Number),
        (Value::Millis(a), Value::Millis(b)) => with(*a, *b).map(Value::Millis),
        _ => None,
    }
    .ok_or_else(|| format!("incompatible operands {left} and {right}"))
}
