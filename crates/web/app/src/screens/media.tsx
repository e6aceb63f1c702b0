// A chat's grid of pictures and videos, its lists of files and links, and the jump to a date.

import { signal } from "@preact/signals";
import { Calendar, Images, Link, MessageSquare } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { isPictureKind } from "../chat/content";
import { useGallery } from "../chat/gallery";
import { summary, title } from "../chat/labels";
import { confirmLink, isWebAddress } from "../chat/text";
import { Thumbnail } from "../chat/thumbnail";
import { words } from "../chat/view";
import { openFile } from "../chat/viewer";
import { formatDay, formatSize, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Contact, Item } from "../protocol";
import { selectorOf } from "../state";
import { Icon, IconButton } from "../ui/icon";
import { BackButton, Form, Option, Title } from "../ui/layout";
import { openSheet } from "../ui/overlays";
import type { MediaSection } from "../views";

const SECTIONS = { pictures: "files-media-pictures", files: "files-media-files", links: "files-media-links" } as const;

/** It outlives the screen, so that going back from a message shows the same list. */
const section = signal<MediaSection>("pictures");

function chooseDate(who: string): void {
  const jump = async (text: (name: string) => string): Promise<void> => {
    const { item } = await call("item_at", { with: selectorOf(who), at: Math.max(0, new Date(`${text("day")}T00:00`).getTime()) });
    go({ screen: "chat", who, around: item.message.message_id });
  };
  openSheet(
    t("files-jump-date"),
    <Form submit={t("files-show-in-chat")} onSubmit={jump}>
      <label class="field">{t("files-jump-date")}<input type="date" name="day" max="9999-12-31" required /></label>
    </Form>,
  );
}

export function showMedia(who: string): void {
  section.value = "pictures";
  go({ screen: "media", who });
}

/** The ways to find something in a chat, for its page of details. */
export function FindOptions({ who }: { who: string }): JSX.Element {
  return (
    <>
      <Option shape={Images} label={t("files-media")} onClick={() => showMedia(who)} />
      <Option shape={Calendar} label={t("files-jump-date")} onClick={() => chooseDate(who)} />
    </>
  );
}

function origin({ view: { author, time } }: Item): string {
  return `${author.is_me ? t("talk-you") : `\u2068${author.name}\u2069`} · ${formatDay(time)}`;
}

function showInChat({ message }: Item): void {
  go({ screen: "chat", who: message.identity, around: message.message_id });
}

function Row({ item, lead, name, detail, onClick }: { item: Item; lead: ComponentChildren; name: string; detail: string; onClick: () => void }): JSX.Element {
  return (
    <li class="switch">
      <button type="button" class="row" onClick={onClick}>
        {lead}
        <span class="lines"><bdi>{name}</bdi><small>{detail}</small></span>
      </button>
      <IconButton shape={MessageSquare} label={t("files-show-in-chat")} onClick={() => showInChat(item)} />
    </li>
  );
}

function Entry({ item, of }: { item: Item; of: MediaSection }): JSX.Element {
  const { file, view } = item;
  if (of === "links" || !file) {
    const links = new Set(view.spans?.flatMap(({ link }) => (link && isWebAddress(link) ? [link] : [])));
    return <>{[...links].map((link) => <Row key={link} item={item} lead={<Icon shape={Link} />} name={link} detail={origin(item)} onClick={() => confirmLink(link)} />)}</>;
  }
  const thumbnail = <Thumbnail id={item.message.message_id} file={file} />;
  // The chat has the controls of a download.
  const open = (): void => (file.readable || isPictureKind(file) ? openFile(item) : showInChat(item));
  if (of === "pictures") return <li><button type="button" aria-label={`${summary(item)}, ${origin(item)}`} onClick={open}>{thumbnail}</button></li>;
  return <Row item={item} lead={thumbnail} name={title(file)} detail={`${formatSize(file.size)} · ${!file.readable && view.transfer ? words(view.transfer) : origin(item)}`} onClick={open} />;
}

export function MediaScreen({ contact: { identity: who, name } }: { contact: Contact }): JSX.Element {
  const [of, end] = [section.value, useRef<HTMLParagraphElement>(null)];
  const gallery = useGallery(selectorOf(who), of);
  const items = gallery.items.value;
  useEffect(() => {
    const watcher = new IntersectionObserver((entries) => entries.some((entry) => entry.isIntersecting) && gallery.extend(), { root: end.current!.parentElement, rootMargin: "600px" });
    watcher.observe(end.current!);
    return () => watcher.disconnect();
  }, [gallery, items]);
  return (
    <main class="screen">
      <header class="bar">
        <BackButton />
        <Title class="lines"><bdi>{name}</bdi></Title>
        <IconButton shape={Calendar} label={t("files-jump-date")} onClick={() => chooseDate(who)} />
      </header>
      <div class="tabs">
        {Object.entries(SECTIONS).map(([one, label]) => <button key={one} type="button" aria-pressed={one === of} onClick={() => (section.value = one as MediaSection)}>{t(label)}</button>)}
      </div>
      <div key={of} class="scroll">
        <ul class={of === "pictures" ? "grid" : undefined}>{items?.map((item) => <Entry key={item.message.message_id} item={item} of={of} />)}</ul>
        <p ref={end} class="hint center" role="status">{items?.length === 0 && t("files-media-empty")}</p>
      </div>
    </main>
  );
}
