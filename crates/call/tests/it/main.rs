//! Test vectors of calls, and switchboards that talk in virtual time.

mod routes;
mod states;
mod vectors;
mod world;
