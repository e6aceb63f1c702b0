// Plays one voice message at a time. The player outlasts the chat, and then has a bar of its own.

import { signal } from "@preact/signals";
import { Pause, Play, X } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { recordActivity } from "../activity";
import { readFile } from "../files";
import { formatNumber, t } from "../i18n";
import { route } from "../navigation";
import { call } from "../node";
import type { Item } from "../protocol";
import { selectorOf } from "../state";
import { IconButton } from "../ui/icon";
import { VOICE_TYPE, isSmall, markRead } from "./content";
import { useDeletion } from "./deletion";
import { recordings } from "./outbox";

interface Voice {
  /** A message, or a recording that has not been sent. */
  source: Item | File;
  content: Blob | undefined;
  onError?: () => void;
}

const audio = new Audio();
const current = signal<Voice | undefined>(undefined);
const [position, isPlaying, speed] = [signal(0), signal(false), signal(1)];

audio.addEventListener("timeupdate", () => (position.value = audio.currentTime));
audio.addEventListener("timeupdate", recordActivity);
audio.addEventListener("ratechange", () => (speed.value = audio.playbackRate));
for (const event of ["play", "pause", "emptied"]) audio.addEventListener(event, () => (isPlaying.value = !audio.paused));
audio.addEventListener("ended", () => void playNext());
audio.addEventListener("error", () => {
  current.value?.onError?.();
  stop();
});

function stop(): void {
  URL.revokeObjectURL(audio.src);
  audio.removeAttribute("src");
  audio.load();
  [current.value, position.value] = [undefined, 0];
}

function messageOf(voice: Voice | undefined): Item | undefined {
  return voice?.source instanceof File ? undefined : voice?.source;
}

function isCurrent(voice: Voice): boolean {
  const key = (one: Voice | undefined): unknown => messageOf(one)?.message.message_id ?? one?.source;
  return key(current.value) === key(voice);
}

/** Returns the message directly below, if it is a voice message that is here. */
async function following({ message: { identity, row } }: Item): Promise<Voice | undefined> {
  const [next] = (await call("timeline", { with: selectorOf(identity), below: row, limit: 1 })).items;
  if (next?.file?.kind !== "voice" || !isSmall(next.file)) return undefined;
  return { source: next, content: await readFile(next.message.message_id, VOICE_TYPE) };
}

async function playNext(): Promise<void> {
  const [ended, item] = [current.value, messageOf(current.value)];
  const next = item && (await following(item).catch(() => undefined));
  // The user may have chosen something else meanwhile.
  if (current.value !== ended || !audio.ended) return;
  if (!next) return stop();
  select(next);
  audio.play().then(() => markRead(messageOf(next)!), () => {});
}

export function pausePlayback(): void {
  audio.pause();
}

/** The content is read beforehand, because Safari plays only in direct answer to a tap. */
function select(voice: Voice): boolean {
  if (!isCurrent(voice) && voice.content) {
    stop();
    audio.src = URL.createObjectURL(voice.content);
    current.value = voice;
  }
  return isCurrent(voice);
}

export function clock(seconds: number): string {
  return `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, "0")}`;
}

function changeSpeed(): void {
  speed.value = audio.playbackRate = audio.defaultPlaybackRate = speed.value >= 2 ? 1 : speed.value + 0.5;
}

export function VoiceControls(voice: Voice): JSX.Element {
  const isOwn = isCurrent(voice);
  const [done, plays] = [isOwn ? position.value : 0, isOwn && isPlaying.value];
  const total = isOwn && Number.isFinite(audio.duration) ? audio.duration : voice.source instanceof File ? recordings.get(voice.source)! : (voice.source.file?.duration_ms ?? 0) / 1000;
  // The error event reports a failure.
  const toggle = (): void => void (select(voice) && (plays ? audio.pause() : audio.play().catch(() => {})));
  const seek = (seconds: number): void => void (select(voice) && (position.value = audio.currentTime = seconds));
  const rate = `${formatNumber(speed.value)}×`;
  return (
    <div class="voice" role="group" aria-label={t("files-voice")} aria-busy={!voice.content}>
      <IconButton shape={plays ? Pause : Play} label={t(plays ? "files-pause-voice" : "files-play")} onClick={toggle} />
      <input type="range" dir="ltr" max={total} step="any" value={done} aria-label={t("files-position", { done: clock(done), total: clock(total) })} onInput={(event) => seek(event.currentTarget.valueAsNumber)} />
      <small>{clock(isOwn ? done : total)}</small>
      <button type="button" class="link" aria-label={t("files-voice-speed", { speed: rate })} onClick={changeSpeed}>{rate}</button>
    </div>
  );
}

/** Plays a recording before it is sent. Playback ends when it is sent or removed, or its chat is left. */
export function RecordingPlayer({ file }: { file: File }): JSX.Element {
  useEffect(() => () => void (current.value?.source === file && stop()), [file]);
  return <VoiceControls source={file} content={file} />;
}

/** Playback ends with its message, and when this is unmounted. */
export function PlaybackBar(): JSX.Element | null {
  const [voice, shown] = [current.value, route.value];
  const message = messageOf(voice)?.message;
  useDeletion(message?.message_id, stop);
  useEffect(() => stop, []);
  if (!voice || !message || (shown.screen === "chat" && shown.who === message.identity)) return null;
  return (
    <div class="bar playback">
      <VoiceControls {...voice} />
      <IconButton shape={X} label={t("files-stop-voice")} onClick={stop} />
    </div>
  );
}
