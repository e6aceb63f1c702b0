// The scrolling list of messages: its position, its paging, and what counts as read.

import { type Signal, useSignal } from "@preact/signals";
import { ArrowDown, Hourglass } from "lucide";
import { Fragment, type JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { coversScreen } from "../call/state";
import { FoldedLines, Gap } from "../group/lines";
import { t } from "../i18n";
import { call } from "../node";
import type { Contact, Item } from "../protocol";
import { NotificationOffer } from "../screens/notifications";
import { NOTES, chats } from "../state";
import { Icon, IconButton } from "../ui/icon";
import type { Waiting } from "../views";
import { showActions } from "./actions";
import { Bubble, idAttributes } from "./bubble";
import type { Target } from "./composer";
import { gapAbove, isSameRun, toRows } from "./rows";
import type { Timeline } from "./timeline";
import { words } from "./view";

/** The distance from the bottom within which the list follows new messages. */
const BOTTOM_PX = 60;
/** The distance from either end at which the next page is loaded. */
const PRELOAD_PX = 600;

interface Props {
  contact: Contact;
  timeline: Timeline;
  around: string | undefined;
  target: Signal<Target | undefined>;
  waiting: Waiting | undefined;
}

export function Messages({ contact, timeline, around, target, waiting }: Props): JSX.Element {
  const list = useRef<HTMLDivElement>(null);
  const isAtBottom = useSignal(!around && contact.unread === 0);
  const marked = useSignal(around);
  const unfolded = useSignal<string[]>([]);
  /** The message to hold in place, and its distance from the top. Safari does not do this itself. */
  const held = useRef<{ id: string; offset: number } | undefined>(around ? { id: around, offset: 120 } : undefined);
  const reported = useRef(new Set<string>());
  const hasUnreadAbove = useRef(contact.unread > 0);
  const items = timeline.items.value;
  const bubbles = (): HTMLElement[] => [...(list.current?.querySelectorAll<HTMLElement>("[data-id]") ?? [])];

  const observe = (): void => {
    const view = list.current;
    if (!view || !timeline.items.value) return;
    const [top, bottom] = [view.scrollTop, view.scrollTop + view.clientHeight];
    const first = bubbles().find((bubble) => bubble.offsetTop + bubble.offsetHeight > top);
    held.current = first && { id: first.dataset.id!.split(" ")[0]!, offset: first.offsetTop - top };
    isAtBottom.value = view.scrollHeight - bottom < BOTTOM_PX && !timeline.hasNewer;
    const isHidden = document.hidden || coversScreen.peek();
    if (isAtBottom.value && !isHidden && hasUnreadAbove.current) {
      hasUnreadAbove.current = false;
      void timeline.markOlderRead();
    }
    if (top < PRELOAD_PX) timeline.extend("older");
    if (view.scrollHeight - bottom < PRELOAD_PX) timeline.extend("newer");
    const seen = isHidden ? [] : bubbles().filter(({ offsetTop }) => offsetTop < bottom);
    const unread = new Set(seen.flatMap(({ dataset }) => dataset.unread?.split(" ") ?? []));
    // An edit that mentions the user makes a message unread again.
    for (const id of reported.current) if (!unread.has(id)) reported.current.delete(id);
    for (const id of unread) {
      if (reported.current.has(id)) continue;
      reported.current.add(id);
      call("mark_read", { message_id: id }).catch(() => reported.current.delete(id));
    }
  };
  const position = (): void => {
    const view = list.current;
    if (!view) return;
    const unread = bubbles().find((bubble) => bubble.dataset.unread !== undefined);
    const { id, offset } = held.current ?? { id: unread?.dataset.id, offset: 40 };
    const anchor = isAtBottom.value ? undefined : bubbles().find((bubble) => id && bubble.dataset.id!.includes(id));
    const top = anchor ? anchor.offsetTop - offset : view.scrollHeight - view.clientHeight;
    // Setting it would stop a fling.
    if (Math.abs(view.scrollTop - top) > 1) view.scrollTop = top;
    observe();
  };
  useLayoutEffect(position, [items, coversScreen.value]);
  useEffect(() => {
    // The keyboard and the composer change the height.
    const sizes = new ResizeObserver(position);
    for (const element of [list.current!, list.current!.firstElementChild!]) sizes.observe(element);
    document.addEventListener("visibilitychange", observe);
    return () => {
      sizes.disconnect();
      document.removeEventListener("visibilitychange", observe);
    };
  }, []);

  const jump = useMemo(() => async (id?: string): Promise<void> => {
    marked.value = id;
    await timeline.show(id);
    [held.current, isAtBottom.value] = [id ? { id, offset: 120 } : undefined, !id];
    // The new items are rendered by then.
    requestAnimationFrame(() => {
      [held.current, isAtBottom.value] = [id ? { id, offset: 120 } : undefined, !id];
      position();
    });
  }, [timeline]);
  timeline.onSent = timeline.onJump = jump;
  const open = useMemo(() => (chosen: Item[]): void => showActions(chosen, target), [target]);
  const reply = (item: Item): void => void (target.value = { mode: "reply", item });

  const isPending = chats.value.get(contact.identity)?.standing === "pending";
  const rows = toRows(items ?? [], unfolded.value);
  return (
    <div class="messages">
      <div ref={list} class="scroll" onScroll={observe}>
        <ol aria-label={t("side-messages")}>
          {items?.length === 0 && !isPending && <li class="note">{t(contact.identity === NOTES ? "chat-notes-empty" : "talk-nothing", { name: contact.name })}</li>}
          {rows.map((row, at) => {
            const { message, view } = row.items[0]!;
            const [ids, gap] = [row.items.map((item) => item.message.message_id), gapAbove(row)];
            return (
              <Fragment key={message.message_id}>
                {rows[at - 1]?.day !== row.day && <li class="note day">{row.day}</li>}
                {gap && <Gap text={gap} />}
                {view.line && ids.length > 1 ? (
                  <li class="note" {...idAttributes(row.items)}><FoldedLines items={row.items} onShow={() => (unfolded.value = [...unfolded.value, ...ids])} /></li>
                ) : (
                  <Bubble {...row} isMarked={ids.some((id) => id === marked.value)} startsRun={!isSameRun(rows[at - 1], row)} endsRun={!isSameRun(row, rows[at + 1])} onOpen={open} onReply={reply} onJump={jump} />
                )}
              </Fragment>
            );
          })}
          {waiting && (
            <li class="waiting">
              <div>
                <span class="disc"><Icon shape={Hourglass} /></span>
                <h2>{words(waiting.title)}</h2>
                <p class="soft" role="status">{words(waiting.text)}</p>
              </div>
              <NotificationOffer name={contact.name} />
            </li>
          )}
        </ol>
      </div>
      {!isAtBottom.value && items && <IconButton shape={ArrowDown} class={contact.unread > 0 ? "accent" : ""} label={t("talk-down", { count: contact.unread })} onClick={() => jump()} />}
    </div>
  );
}
