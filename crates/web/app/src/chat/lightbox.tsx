// The viewer of pictures, and the player of sound and video.

import { useSignal } from "@preact/signals";
import { ChevronLeft, ChevronRight, Download, Ellipsis, Image, MessageSquare, X } from "lucide";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { formatDay, formatTime, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Item } from "../protocol";
import { selectorOf } from "../state";
import { Icon, IconButton } from "../ui/icon";
import { act, closeSheet } from "../ui/overlays";
import type { FileType } from "../views";
import { PICTURE_TYPE, isPictureKind, isSmall, markRead, useContent } from "./content";
import { useDeletion } from "./deletion";
import { useGallery } from "./gallery";
import { permits, summary } from "./labels";
import { saveAttachment } from "./saving";
import { words } from "./view";
import type { OnMore } from "./viewer";

const SWIPE_PX = 60;

function Bar({ item, onMore }: { item: Item; onMore: OnMore }): JSX.Element {
  const { message: { message_id, identity }, file, view: { author, time } } = item;
  useDeletion(message_id, closeSheet);
  return (
    <div class="bar">
      <IconButton shape={X} label={t("close")} onClick={closeSheet} />
      <small class="lines cut"><bdi>{author.is_me ? t("talk-you") : author.name}</bdi> · {t("day-and-time", { day: formatDay(time), time: formatTime(time) })}</small>
      {file!.readable && <IconButton shape={Download} label={t("files-save")} onClick={() => saveAttachment(message_id, file!)} />}
      {(permits(item, "download") || permits(item, "resume")) && <IconButton shape={Download} label={t("files-download")} onClick={() => act(() => call("start_file", { message_id }))} />}
      {onMore ? <IconButton shape={Ellipsis} label={t("chat-more")} onClick={() => onMore(item)} /> : <IconButton shape={MessageSquare} label={t("files-show-in-chat")} onClick={() => go({ screen: "chat", who: identity, around: message_id })} />}
    </div>
  );
}

/** It has its own URL, because the bubble revokes its URL when it is paged out. */
function Picture({ item }: { item: Item }): JSX.Element {
  const [element, file] = [useRef<HTMLDivElement>(null), item.file!];
  const { url, isBroken } = useContent(element, item.message.message_id, PICTURE_TYPE, isSmall(file) ? "content" : file.has_preview ? "preview" : undefined);
  useEffect(() => void (url && markRead(item)), [url]);
  const state = isBroken ? t("files-undecodable") : !file.readable && item.view.transfer ? words(item.view.transfer) : item.message.text && summary(item);
  return (
    <>
      {state && <p class="hint center" dir="auto">{state}</p>}
      <div ref={element} class="stage">{url ? <img src={url} alt={t("files-picture")} /> : <Icon shape={Image} class="soft" />}</div>
    </>
  );
}

export function Viewer({ first, onMore }: { first: Item; onMore: OnMore }): JSX.Element {
  const [chosen, touch] = [useSignal(first), useRef<number | undefined>(undefined)];
  const gallery = useGallery(selectorOf(first.message.identity), "pictures");
  const all = gallery.items.value?.filter(({ file }) => file && isPictureKind(file)) ?? [];
  const at = all.findIndex(({ message }) => message.message_id === chosen.value.message.message_id);
  const [item, older, newer] = at < 0 ? [chosen.value] : [all[at]!, all[at + 1], all[at - 1]];
  useEffect(() => void (!older && gallery.extend()), [older, gallery.items.value]);
  const show = (other: Item | undefined): void => void (other && (chosen.value = other));
  const step = (isLeft: boolean): void => show(isLeft === (document.dir !== "rtl") ? older : newer);
  useEffect(() => {
    const onKey = ({ key }: KeyboardEvent): void => void ((key === "ArrowLeft" || key === "ArrowRight") && step(key === "ArrowLeft"));
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
  const onTouchEnd = ({ changedTouches: [end] }: TouchEvent): void => {
    const distance = touch.current === undefined ? 0 : end!.screenX - touch.current;
    // On a zoomed page, the finger moves the picture.
    if (Math.abs(distance) > SWIPE_PX && (visualViewport?.scale ?? 1) < 1.01) step(distance > 0);
  };
  return (
    <>
      <div class="slides" onTouchStart={({ touches }) => (touch.current = touches.length === 1 ? touches[0]!.screenX : undefined)} onTouchEnd={onTouchEnd}>
        <Picture key={item.message.message_id} item={item} />
        {older && <span class="step back"><IconButton shape={ChevronLeft} class="mirrored" label={t("files-previous")} onClick={() => show(older)} /></span>}
        {newer && <span class="step"><IconButton shape={ChevronRight} class="mirrored" label={t("files-next")} onClick={() => show(newer)} /></span>}
      </div>
      <Bar item={item} onMore={onMore} />
    </>
  );
}

export function Player({ item, type, onMore }: { item: Item; type: FileType; onMore: OnMore }): JSX.Element {
  const [element, hasFailed] = [useRef<HTMLDivElement>(null), useSignal(false)];
  const isPicture = type.category === "picture";
  const { url, isBroken } = useContent(element, item.message.message_id, isPicture ? PICTURE_TYPE : type.media_type, "content");
  const media = { src: url, controls: true, autoplay: true, "aria-label": item.file!.name, onError: () => (hasFailed.value = true) };
  return (
    <>
      <div ref={element} class="stage">
        {isBroken || hasFailed.value ? <p class="hint center" role="alert">{t(isPicture ? "files-undecodable" : "web-unplayable-file")}</p> : url && (isPicture ? <img src={url} alt={item.file!.name} /> : type.category === "audio" ? <audio {...media} /> : <video {...media} playsInline />)}
      </div>
      <Bar item={item} onMore={onMore} />
    </>
  );
}
