// Offers emoji for a name that is being typed, such as ":smi".

import { useSignal } from "@preact/signals";
import type { JSX, RefObject } from "preact";
import { call } from "../node";
import type { EmojiCompletion } from "../views";

interface Completion {
  choices: JSX.Element | null;
  onInput: (event: InputEvent) => void;
  /** Inserts the first choice. Returns false if there is none. */
  takeFirst: () => boolean;
}

export function useCompletion(field: RefObject<HTMLTextAreaElement | null>, text: string, setText: (text: string) => void): Completion {
  /** The choices, and the text before the cursor that they are for. */
  const offer = useSignal<(EmojiCompletion & { before: string }) | undefined>(undefined);
  const insert = (emoji: string, { before, typed }: { before: string; typed: number }): void => {
    const input = field.current;
    offer.value = undefined;
    // The user may have typed on while the engine answered.
    if (!input?.value.startsWith(before)) return;
    input.setRangeText(emoji, before.length - typed, before.length, input.selectionStart === before.length ? "end" : "preserve");
    setText(input.value);
  };
  const onInput = ({ data }: InputEvent): void => {
    const before = field.current!.value.slice(0, field.current!.selectionStart);
    offer.value = undefined;
    if (!before.includes(":")) return;
    const apply = (found: EmojiCompletion): void => {
      if (!found.closed) offer.value = { ...found, before };
      // A pasted text stays as it is.
      else if (data === ":") insert(found.choices[0]!.emoji, { ...found, before });
    };
    call("complete_emoji", { text: before }).then(apply, () => {});
  };
  const shown = offer.value?.choices.length && text.startsWith(offer.value.before) && field.current?.selectionStart === offer.value.before.length ? offer.value : undefined;
  const choices = shown && (
    <div class="emoji completion">
      {shown.choices.map(({ emoji, name }) => <button key={name} type="button" class="round" aria-label={`:${name}:`} title={name} onMouseDown={(event) => event.preventDefault()} onClick={() => insert(emoji, shown)}>{emoji}</button>)}
    </div>
  );
  return { choices: choices ?? null, onInput, takeFirst: () => !!shown && (insert(shown.choices[0]!.emoji, shown), true) };
}
