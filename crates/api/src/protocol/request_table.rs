//! The classes of requests, and the macro that expands their table.

/// The way in which a node schedules a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum RequestClass {
    /// Reads committed state and changes nothing.
    Query,
    /// Changes state. The engine runs commands in the order of their arrival, so a client that
    /// submits requests from several tasks must keep these in order.
    Command,
    /// Moves a file's content or asks a relay about it. It can take long, and later requests can
    /// overtake it.
    File,
    /// Concerns the process or the connection, and bypasses the engine. It can take long too.
    Host,
    /// Concerns the call in progress, and bypasses the engine so that sound never waits for the
    /// store. Such requests take effect in the order of their arrival.
    Call,
}

/// Declares `Request` with its classes and responses, and `Query` from the first class.
macro_rules! requests {
    ($(#[$attribute:meta])* pub enum Request $table:tt) => {
        requests!(@requests $(#[$attribute])* $table);
        requests!(@queries $table);
    };
    (@requests $(#[$enum_attribute:meta])* {$([$class:ident] $(
        $(#[$attribute:meta])*
        $name:ident $({ $($fields:tt)* })? -> $response:ident $(| $fallback:ident)?,
    )*)*}) => {
        $(#[$enum_attribute])*
        pub enum Request {$($(
            $(#[$attribute])*
            #[doc = ""]
            #[doc = concat!("The response is [`Response::", stringify!($response), "`].")]
            $name $({ $($fields)* })?,
        )*)*}

        impl Request {
            /// Returns the way in which a node schedules this request.
            pub const fn class(&self) -> RequestClass {
                match self {
                    $($(Self::$name { .. } => RequestClass::$class,)*)*
                }
            }

            /// Names the variant of the response, and the one that applies if that does not parse.
            pub(super) const fn response_variants(
                &self,
            ) -> (&'static str, Option<&'static str>) {
                match self {$($(
                    Self::$name { .. } => {
                        (requests!(@variant $response), requests!(@fallback $($fallback)?))
                    }
                )*)*}
            }
        }
    };
    (@queries {[Query] $(
        $(#[$attribute:meta])*
        $name:ident $({$($(#[$field_attribute:meta])* $field:ident: $type:ty,)*})?
        -> $response:ident $(| $fallback:ident)?,
    )* [Command] $($others:tt)*}) => {
        /// A borrowed request of the class `Query`. Unlike `Request` it is exhaustive, so the
        /// engine does not compile without a handler for each. It is hidden from the stable API
        /// because every new query extends it.
        #[doc(hidden)]
        #[derive(Debug, Clone, Copy)]
        pub enum Query<'a> {
            $($name $({ $($field: &'a $type,)* })?,)*
        }

        impl<'a> Query<'a> {
            /// Returns `None` for a request of another class.
            pub const fn of(request: &'a Request) -> Option<Self> {
                match request {
                    $(Request::$name $({ $($field,)* })? => Some(Self::$name $({ $($field,)* })?),)*
                    _ => None,
                }
            }
        }
    };
    // The pattern makes a misspelt variant a compile error.
    (@variant $name:ident) => {{
        let _checked = |response: &Response| matches!(response, Response::$name { .. });
        stringify!($name)
    }};
    (@fallback) => { None };
    (@fallback $name:ident) => { Some(requests!(@variant $name)) };
}

pub(super) use requests;
