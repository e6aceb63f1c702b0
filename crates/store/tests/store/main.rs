//! The store on real files, against an oracle and against prying eyes.

mod columns;
mod damage;
mod handing;
mod history;
mod life;
mod oracle;
mod order;
mod random;
mod size;
mod visible;
mod world;
mod writes;
