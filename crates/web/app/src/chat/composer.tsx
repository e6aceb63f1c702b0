// The field for new messages, replies and edits, and the files that wait to be sent.

import { type Signal, signal, useSignal } from "@preact/signals";
import { ArrowUp, Camera, Check, File as FileIcon, Folder, Image, Mic, Paperclip, X } from "lucide";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { Refusal, describe } from "../errors";
import { type Outgoing, limits, sendFile } from "../files";
import { folders, packFolder } from "../folders";
import { useMentions } from "../group/mentions";
import { formatSize, t } from "../i18n";
import { currentChat } from "../navigation";
import { call } from "../node";
import { describeVideo, edited as editedPixels, findAnimation, isPicture, preparePicture } from "../pictures";
import { isCanvasReadable } from "../platform";
import type { Item } from "../protocol";
import { chats, selectorOf } from "../state";
import { Icon, IconButton } from "../ui/icon";
import { Option, chooseFiles } from "../ui/layout";
import { closeSheet, openSheet, showToast } from "../ui/overlays";
import { useCompletion } from "./completion";
import { isPictureKind, isVideo } from "./content";
import { hasContent, useDeletion } from "./deletion";
import { clearDraft, draftOf, setDraft } from "./drafts";
import { Preview } from "./editor";
import { permits, summary } from "./labels";
import { hasUnsentEdit, outboxOf, recordings } from "./outbox";
import { CAN_RECORD, Recorder, prepareVoice } from "./recorder";
import { Thumbnail } from "./thumbnail";
import type { Timeline } from "./timeline";
import { RecordingPlayer } from "./voice";

const FIELD_HEIGHT_MAX_PX = 160;

/** The message that the text in the field answers or replaces. */
export interface Target {
  mode: "reply" | "edit";
  item: Item;
}

/** Puts what another app has shared into the composer of the chat with the identity `who`, unsent. */
export function offerShared(who: string, text: string, files: File[]): void {
  const chat = selectorOf(who);
  if (text) setDraft(chat, { text: [draftOf(chat).text, text].filter(Boolean).join("\n") });
  void attachTo(chat, files);
}

async function attachTo(chat: string, chosen: File[]): Promise<void> {
  await Promise.allSettled(chosen.map(findAnimation));
  const large = chosen.find((file) => file.size > limits.fileBytes);
  if (large) showToast(t("files-too-large", { file: large.name, limit: formatSize(limits.fileBytes) }));
  const { files } = outboxOf(chat);
  files.value = [...files.value, ...chosen.filter((file) => file.size <= limits.fileBytes)];
}

async function prepare(file: File, isOriginal: boolean): Promise<Outgoing> {
  if (recordings.has(file)) return prepareVoice(file);
  if (!editedPixels.has(file) && (isOriginal || !isPicture(file))) {
    const video = file.type.startsWith("video/") && (await describeVideo(file));
    return { content: file, name: file.name, media: { kind: "file", media_type: "", remove_location: !isOriginal && !folders.has(file), ...video } };
  }
  return preparePicture(file).catch((error: unknown) => Promise.reject(new Refusal(`\u2068${file.name}\u2069: ${error instanceof Refusal ? error.message : t("files-error-picture")}`)));
}

function newAlbum(): string {
  return [...crypto.getRandomValues(new Uint8Array(8))].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

interface Props {
  to: string;
  /** The id of the chat, if it is a group. */
  group: string | undefined;
  name: string;
  timer: number;
  timeline: Timeline;
  target: Signal<Target | undefined>;
}

export function Composer({ to, group, name, timer, timeline, target }: Props): JSX.Element {
  const field = useRef<HTMLTextAreaElement>(null);
  const [{ files, isBusy }, isOriginal, isRecording] = [outboxOf(to), useSignal(false), useSignal(false)];
  const aim = target.value;
  const isEditing = aim?.mode === "edit";
  // Not filled in an effect, which runs a frame later and would overwrite what was typed meanwhile.
  const edited = useMemo(() => signal(aim?.item.message.text ?? ""), [aim]);
  const text = isEditing ? edited.value : draftOf(to).text;
  const hasFiles = files.value.length > 0 && !isEditing;
  const setText = (value: string): void => void (isEditing ? (edited.value = value) : setDraft(to, { text: value }));
  const completion = useCompletion(field, text, setText);
  const mentions = useMentions(group, field, text, setText);
  // Sending can fail after the user has opened another chat.
  const chat = currentChat();
  const refuse = (error: unknown): void => showToast(describe(error), chat);

  useEffect(() => {
    hasUnsentEdit.value = isEditing && text !== aim.item.message.text;
    return () => void (hasUnsentEdit.value = false);
  });
  useEffect(() => {
    if (aim) field.current?.focus();
  }, [aim]);
  useEffect(() => {
    const stored = draftOf(to).reply_to;
    if (stored) call("item", { message_id: stored }).then(({ item }) => (target.value ??= { mode: "reply", item }), () => {});
    let known: string | undefined;
    return target.subscribe((chosen) => {
      const id = chosen?.mode === "reply" ? chosen.item.message.message_id : undefined;
      if (id !== known) setDraft(to, { reply_to: (known = id) });
    });
  }, [to, target]);
  useDeletion(aim?.item.message.message_id, () => (target.value = undefined));
  useLayoutEffect(() => {
    const { style } = field.current!;
    style.height = "auto";
    if (text) style.height = `${Math.min(field.current!.scrollHeight, FIELD_HEIGHT_MAX_PX)}px`;
  }, [text]);

  const attach = (chosen: File[]): Promise<void> => attachTo(to, chosen);
  /** Nothing can be sent meanwhile, so that the former choice of hidden files cannot leave. */
  const attachFolder = (entries: File[], withHidden = false, former?: File): void => {
    isBusy.value = true;
    const replace = (archive: File): Promise<void> => {
      files.value = files.value.filter((other) => other !== former);
      return attach([archive]);
    };
    packFolder(entries, withHidden).then(replace, refuse).finally(() => (isBusy.value = false));
  };
  const hiddenFiles = (file: File, at: number): JSX.Element | null => {
    const folder = folders.get(file);
    if (!folder?.hidden) return null;
    const label = t(folder.withHidden ? "files-hidden-sent" : "files-hidden-left", { file: folder.hidden });
    return <button key={at} type="button" class="link" onClick={() => attachFolder(folder.entries, !folder.withHidden, file)}>{label}</button>;
  };
  const detach = (file: File): JSX.Element | false => !isBusy.value && <IconButton shape={X} label={t("files-detach", { file: file.name })} onClick={() => (files.value = files.value.filter((other) => other !== file))} />;
  const single = files.value.filter((file) => !folders.has(file) && !recordings.has(file));
  const unchanged = single.filter((file) => !isPicture(file));
  const pick = (options: Parameters<typeof chooseFiles>[0]) => (): void => {
    closeSheet();
    chooseFiles(options, options.folder ? attachFolder : attach);
  };
  const offer = (): void =>
    openSheet(
      t("files-attach"),
      <>
        <Option shape={Camera} label={t("web-take-photo")} onClick={pick({ accept: "image/*", capture: true })} />
        <Option shape={Image} label={t("web-gallery")} onClick={pick({ accept: "image/*,video/*", multiple: true })} />
        <Option shape={FileIcon} label={t("web-file")} onClick={pick({ multiple: true })} />
        {!isBusy.value && <Option shape={Folder} label={t("web-folder")} onClick={pick({ folder: true })} />}
        <button type="button" class="button wide" onClick={closeSheet}>{t("cancel")}</button>
      </>,
    );

  /** Empties the field at once, so that typing can go on, and puts the text back if `sending` fails. */
  const takeText = async (sending: Promise<unknown>): Promise<void> => {
    clearDraft(to);
    target.value = undefined;
    try {
      await sending;
      timeline.onSent();
    } catch (error) {
      setDraft(to, { text: [text, draftOf(to).text].filter(Boolean).join("\n") });
      target.value ??= aim;
      throw error;
    }
  };
  // The page is usually closed by the time of the acceptance, for which a text would wait.
  const isGreeting = !group && [...chats.value.values()].some(({ id, standing }) => `@chat:${id}` === to && standing === "pending");
  const sendText = (): Promise<void> => takeText(aim ? call("reply", { message_id: aim.item.message.message_id, text: text.trim() }) : isGreeting ? call("greet", { to, text: text.trim() }) : call("send", { to, text: text.trim() }));
  /** The first file takes the text as its caption. A file that fails stays, with the ones after it. */
  const sendFiles = async (): Promise<void> => {
    const album = files.value.length > 1 ? newAlbum() : undefined;
    const send = async (file: File, caption: string, replyTo?: string): Promise<void> => {
      const outgoing = await prepare(file, isOriginal.value);
      if (outgoing.media.kind === "picture" || file.type.startsWith("video/")) outgoing.media.album = album;
      outgoing.media.timer_s = timer;
      await sendFile(to, outgoing, caption, replyTo);
      files.value = files.value.filter((other) => other !== file);
    };
    const [first, ...rest] = files.value;
    isBusy.value = true;
    try {
      await takeText(send(first!, text.trim(), aim?.item.message.message_id));
      for (const file of rest) await send(file, "").then(timeline.onSent);
      isOriginal.value = false;
    } finally {
      isBusy.value = false;
    }
  };
  const saveEdit = async ({ message }: Item): Promise<void> => {
    if (text.trim() !== message.text) await call("edit", { message_id: message.message_id, text: text.trim() });
    target.value = undefined;
  };
  const canSend = !isBusy.value && (hasFiles || text.trim() !== "");
  const submit = (event: Event): void => {
    event.preventDefault();
    if (canSend) (isEditing ? saveEdit(aim.item) : hasFiles ? sendFiles() : sendText()).catch(refuse);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (mentions.onKeyDown(event)) return event.preventDefault();
    // On a touch keyboard, Enter is the only way to a new line. Safari reports composition as 229.
    const isPlainEnter = event.key === "Enter" && !event.shiftKey && !event.isComposing && event.keyCode !== 229;
    if (isPlainEnter && matchMedia("(pointer: fine)").matches) submit(event);
    if (event.key === "Tab" && !event.shiftKey && completion.takeFirst()) event.preventDefault();
    if (event.key === "Escape") target.value = undefined;
    if (event.key === "ArrowUp" && !event.isComposing && !text && !aim && !hasFiles && !isBusy.value && !timeline.hasNewer) {
      const item = timeline.items.value?.findLast((one) => one.view.author.is_me && hasContent(one));
      if (!item || !permits(item, "edit")) return;
      event.preventDefault();
      target.value = { mode: "edit", item };
    }
  };
  // A recording ends many renderings after it began, and the reply's target may have changed.
  const sendLatest = useRef(sendFiles);
  sendLatest.current = sendFiles;
  const onRecorded = (recording: File | undefined, sends: boolean): void => {
    isRecording.value = false;
    if (recording) files.value = [...files.value, recording];
    if (recording && sends && target.value?.mode !== "edit") sendLatest.current().catch(refuse);
  };
  const pictures = files.value.filter(isPicture);
  const placeholder = hasFiles ? t("files-caption") : t(to === "@self" ? "chat-notes-write" : "talk-write-to", { name });
  return (
    <form class="composer" onSubmit={submit}>
      {aim && (
        <div class="switch">
          {aim.item.file && (isPictureKind(aim.item.file) || isVideo(aim.item.file)) && <Thumbnail key={aim.item.message.message_id} id={aim.item.message.message_id} file={aim.item.file} />}
          <span class="quote">
            <strong>{isEditing ? t("chat-editing") : aim.item.view.author.is_me ? t("chat-replying-self") : t("chat-replying", { name: aim.item.view.author.name })}</strong>
            <br />
            <bdi>{summary(aim.item)}</bdi>
          </span>
          <IconButton shape={X} label={t(isEditing ? "chat-edit-cancel" : "chat-reply-cancel")} onClick={() => (target.value = undefined)} />
        </div>
      )}
      {hasFiles && pictures.length > 0 && (
        <div class="previews">
          {pictures.map((file) => (
            <div key={file}>
              <Preview file={file} isLocked={isBusy.value} />
              {detach(file)}
            </div>
          ))}
        </div>
      )}
      {hasFiles && (
        <div class="pending">
          {files.value.filter((file) => !isPicture(file)).map((file, at) => (
            <div key={at} class="switch">
              {recordings.has(file) ? <RecordingPlayer file={file} /> : <span class="cut"><bdi>{file.name}</bdi> · {formatSize(file.size)}</span>}
              {detach(file)}
            </div>
          ))}
          {isBusy.value && <small role="status">{t("files-preparing", { count: files.value.length })}</small>}
          {files.value.some((file) => folders.has(file)) && <small>{t("files-folder-unchanged")}</small>}
          {!isBusy.value && files.value.map(hiddenFiles)}
          {!isBusy.value && single.length > 0 && (
            <>
              {!isOriginal.value && <small>{unchanged[0] ? t("files-as-file-mixed", { count: unchanged.length, file: unchanged[0].name }) : t(isCanvasReadable() ? "files-as-file-off" : "web-unscaled")}</small>}
              <label class="switch">
                <span>
                  {t("files-as-file")}
                  {isOriginal.value && <small>{t("files-as-file-on")}</small>}
                </span>
                <input type="checkbox" checked={isOriginal.value} onChange={(event) => (isOriginal.value = event.currentTarget.checked)} />
              </label>
            </>
          )}
        </div>
      )}
      {completion.choices}
      {mentions.picker}
      {isRecording.value && <Recorder onEnd={onRecorded} />}
      <div class="entry" hidden={isRecording.value}>
        {!isEditing && <IconButton shape={Paperclip} label={t("files-attach")} onClick={offer} />}
        <div class="draft">
          {mentions.highlights}
          <textarea
            ref={field}
            rows={1}
            dir={text ? "auto" : undefined}
            aria-label={placeholder}
            placeholder={placeholder}
            value={text}
            onInput={(event) => (setText(event.currentTarget.value), mentions.track(), completion.onInput(event))}
            onKeyDown={onKeyDown}
            onKeyUp={mentions.track}
            onClick={mentions.track}
            onScroll={mentions.track}
            onPaste={({ clipboardData }) => attach([...(clipboardData?.files ?? [])])}
          />
        </div>
        {CAN_RECORD && !text && !hasFiles && !isEditing && <IconButton shape={Mic} label={t("files-record")} onClick={() => (isRecording.value = true)} />}
        {/* The field keeps the focus, so that the keyboard stays open. */}
        <button type="submit" class={`round ${canSend ? "primary" : ""}`} aria-label={t(isEditing ? "chat-edit-save" : "talk-send")} aria-disabled={!canSend} onMouseDown={(event) => event.preventDefault()}>
          <Icon shape={isEditing ? Check : ArrowUp} />
        </button>
      </div>
    </form>
  );
}
