//! The text form of a [`Case`].

use core::fmt;
use core::str::FromStr;

use clap::ValueEnum;

use super::{Case, Event, LifeEvent, LifeStep};
use crate::actions::Action;
use crate::direct::DirectAction;
use crate::files::FileAction;

/// Ends a step that concerns a third user instead of the other one.
const TOWARDS_THIRD: &str = ":carol";
pub(super) const THIRD_USER: usize = 2;

#[derive(Clone, Copy, ValueEnum)]
enum Actor {
    Alice,
    Bob,
}

/// An error in the text form of a [`Case`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ParseCaseError {
    /// A step does not have three parts.
    #[error("`{0}` is not a step: write ACTOR:EVENT:PRESENCE")]
    Step(String),
    /// A route, actor, event or presence is unknown.
    #[error("`{word}` is not one of: {expected}")]
    Word {
        /// The unknown word.
        word: String,
        /// The words that are valid in its place.
        expected: String,
    },
}

impl fmt::Display for Case {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&name(&self.route))?;
        for step in &self.steps {
            let actor = if step.actor == 0 { Actor::Alice } else { Actor::Bob };
            let event = match step.event {
                Event::Life(event) => name(&event),
                Event::Action(action) => name(&action),
                Event::File(action) => name(&action),
                Event::Direct(action) => name(&action),
            };
            write!(f, "/{}:{event}:{}", name(&actor), name(&step.presence))?;
            if step.contact == THIRD_USER {
                f.write_str(TOWARDS_THIRD)?;
            }
        }
        Ok(())
    }
}

impl FromStr for Case {
    type Err = ParseCaseError;

    fn from_str(text: &str) -> Result<Self, ParseCaseError> {
        let mut parts = text.split('/');
        let route = parse_word(parts.next().unwrap_or_default())?;
        Ok(Self { route, steps: parts.map(parse_step).collect::<Result<_, _>>()? })
    }
}

fn parse_step(text: &str) -> Result<LifeStep, ParseCaseError> {
    let third = text.strip_suffix(TOWARDS_THIRD);
    let [actor, event, presence] = third.unwrap_or(text).split(':').collect::<Vec<_>>()[..] else {
        return Err(ParseCaseError::Step(text.to_owned()));
    };
    let actor = parse_word::<Actor>(actor)? as usize;
    let (event, presence) = (parse_event(event)?, parse_word(presence)?);
    Ok(LifeStep {
        actor,
        contact: third.map_or(1 - actor, |_| THIRD_USER),
        event,
        presence,
        target: None,
    })
}

fn parse_event(word: &str) -> Result<Event, ParseCaseError> {
    let event = parse_word(word).map(Event::Life).or_else(|_| parse_word(word).map(Event::Action));
    let event = event.or_else(|_| parse_word(word).map(Event::File));
    let event = event.or_else(|_| parse_word(word).map(Event::Direct));
    event.map_err(|_| ParseCaseError::Word {
        word: word.to_owned(),
        expected: [
            names::<LifeEvent>(),
            names::<Action>(),
            names::<FileAction>(),
            names::<DirectAction>(),
        ]
        .join(", "),
    })
}

fn parse_word<T: ValueEnum>(word: &str) -> Result<T, ParseCaseError> {
    T::from_str(word, false)
        .map_err(|_| ParseCaseError::Word { word: word.to_owned(), expected: names::<T>() })
}

fn names<T: ValueEnum>() -> String {
    T::value_variants().iter().map(name).collect::<Vec<_>>().join(", ")
}

fn name(value: &impl ValueEnum) -> String {
    value.to_possible_value().expect("no variant is skipped").get_name().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_pair_is_found_by_its_name() {
        for case in crate::life::pairs() {
            assert_eq!(case.to_string().parse(), Ok(case));
        }
    }

    #[test]
    fn an_error_names_the_wrong_part() {
        let error = |text: &str| text.parse::<Case>().expect_err(text).to_string();
        assert_eq!(error("link/carol:move:online"), "`carol` is not one of: alice, bob");
        assert_eq!(error("link/bob:move"), "`bob:move` is not a step: write ACTOR:EVENT:PRESENCE");
    }
}
