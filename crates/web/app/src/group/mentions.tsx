// Offers members for a mention that is being typed, and highlights the mentions in a draft.

import { useSignal } from "@preact/signals";
import type { ComponentChildren, JSX, RefObject } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { t } from "../i18n";
import { call } from "../node";
import type { MentionChoice, MentionCompletion } from "../views";
import { Identity } from "./face";

interface Mentions {
  picker: JSX.Element | null;
  /** A copy of the text that lies behind the field, which cannot colour a part of its own. */
  highlights: JSX.Element | null;
  /** Follows the field's cursor and scroll position. */
  track: () => void;
  /** Returns true if the picker has used the key. */
  onKeyDown: (event: KeyboardEvent) => boolean;
}

/** The engine's answer, with the text and the cursor (in UTF-16 units) that it is for. */
type Answer = MentionCompletion & { text: string; cursor: number };

/** Converts one of the engine's positions, which count scalar values. */
function toUnits(text: string, position: number): number {
  return [...text].slice(0, position).join("").length;
}

/** Keeps the mentions of an earlier text as far as it is unchanged, so that they do not flicker. */
function highlight(text: string, answer: Answer): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let done = 0;
  for (const mention of answer.mentions) {
    const [start, end] = [toUnits(answer.text, mention.start), toUnits(answer.text, mention.end)];
    if (!text.startsWith(answer.text.slice(0, end))) break;
    parts.push(text.slice(done, start), <mark key={start}>{text.slice(start, end)}</mark>);
    done = end;
  }
  return done > 0 ? [...parts, text.slice(done), "\n"] : [];
}

/** Without a `group`, it does nothing. */
export function useMentions(group: string | undefined, field: RefObject<HTMLTextAreaElement | null>, text: string, setText: (text: string) => void): Mentions {
  const [answer, cursor, selected] = [useSignal<Answer | undefined>(undefined), useSignal(0), useSignal(0)];
  const [copy, list] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  const track = (): void => {
    // A scroll event can arrive after the chat was closed.
    if (!field.current) return;
    cursor.value = field.current.selectionStart;
    copy.current?.scrollTo(0, field.current.scrollTop);
  };
  const isWanted = !!group && text.includes("@");
  useLayoutEffect(() => {
    if (!isWanted) return void (answer.value = undefined);
    let isCurrent = true;
    const at = cursor.value;
    const show = (found?: MentionCompletion): unknown => isCurrent && ([answer.value, selected.value] = [found && { ...found, text, cursor: at }, 0]);
    call("complete_mention", { group, text, cursor: Array.from(text.slice(0, at)).length }).then(show, () => show());
    return () => void (isCurrent = false);
  }, [group, text, cursor.value]);
  useLayoutEffect(() => void copy.current?.scrollTo(0, field.current!.scrollTop));
  useEffect(() => list.current?.children[selected.value]?.scrollIntoView({ block: "nearest" }), [selected.value]);

  const shown = isWanted ? answer.value : undefined;
  const choices = shown?.choices ?? [];
  const insert = (choice: MentionChoice): void => {
    const input = field.current!;
    // The user may have typed on while the engine answered.
    if (input.value !== shown?.text) return;
    input.setRangeText(choice.text, toUnits(shown.text, shown.start), shown.cursor, "end");
    answer.value = { ...shown, choices: [] };
    setText(input.value);
    track();
  };
  const onKeyDown = ({ key, shiftKey, isComposing, keyCode }: KeyboardEvent): boolean => {
    if (choices.length === 0 || shiftKey || isComposing || keyCode === 229) return false;
    if (key === "Enter" || key === "Tab") insert(choices[selected.value]!);
    else if (key === "ArrowDown" || key === "ArrowUp") selected.value = (selected.value + (key === "ArrowDown" ? 1 : choices.length - 1)) % choices.length;
    else if (key === "Escape") answer.value = { ...shown!, choices: [] };
    else return false;
    return true;
  };
  const picker = choices.length === 0 ? null : (
    <div ref={list} class="picker people" role="group" aria-label={t("web-mention")}>
      {choices.map((choice, at) => (
        <button key={choice.identity} type="button" class="option" aria-current={at === selected.value} onMouseDown={(event) => event.preventDefault()} onClick={() => insert(choice)}>
          <Identity person={{ ...choice, name: choice.face.name }} />
        </button>
      ))}
    </div>
  );
  const parts = shown ? highlight(text, shown) : [];
  return { picker, highlights: parts.length === 0 ? null : <div ref={copy} class="highlights" dir="auto" aria-hidden="true">{parts}</div>, track, onKeyDown };
}
