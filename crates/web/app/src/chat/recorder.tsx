// Records a voice message. Browsers record in different formats, so the engine encodes the sound.

import { useSignal } from "@preact/signals";
import { ArrowUp, Square, Trash2 } from "lucide";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { recordActivity } from "../activity";
import { Refusal } from "../errors";
import { type Outgoing, toBase64 } from "../files";
import { t } from "../i18n";
import { call } from "../node";
import { IconButton } from "../ui/icon";
import { showToast } from "../ui/overlays";
import { stayAwake } from "../wake-lock";
import { recordings } from "./outbox";
import { clock, pausePlayback } from "./voice";

/** Only a page on https gets the microphone. */
export const CAN_RECORD: boolean = !!navigator.mediaDevices && "MediaRecorder" in window;

type Ending = "send" | "keep" | "discard";

export async function prepareVoice(file: File): Promise<Outgoing> {
  const { rate, seconds_max } = await call("voice_format");
  const sound = await new OfflineAudioContext(1, 1, rate).decodeAudioData(await file.arrayBuffer()).catch(() => undefined);
  const samples = sound && Int16Array.from(sound.getChannelData(0).subarray(0, rate * seconds_max), (sample) => Math.max(-1, Math.min(1, sample)) * 32767);
  const encoded = samples && (await call("encode_voice", { samples }));
  if (!encoded) throw new Refusal(t("files-error-nothing-recorded"));
  const media = { kind: "voice", media_type: "audio/ogg", duration_ms: Math.round((samples.length * 1000) / rate), preview: await toBase64(encoded.waveform) };
  return { content: encoded.content, name: "voice.opus", media };
}

/** Leaving the chat or the page stops the microphone, and keeps the recording as an attachment. */
export function Recorder({ onEnd }: { onEnd: (recording: File | undefined, sends: boolean) => void }): JSX.Element {
  const [seconds, recorder, ending] = [useSignal<number | undefined>(undefined), useRef<MediaRecorder>(null), useRef<Ending>(null)];
  const end = (how: Ending): void => {
    if (ending.current) return;
    ending.current = how;
    if (!recorder.current) onEnd(undefined, false);
    else if (recorder.current.state !== "inactive") recorder.current.stop();
  };
  const record = async (): Promise<void> => {
    const { seconds_max } = await call("voice_format");
    const stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1 } });
    let timer: number | undefined;
    try {
      if (ending.current) return;
      const [own, start] = [(recorder.current = new MediaRecorder(stream)), performance.now()];
      pausePlayback();
      own.start();
      timer = setInterval(() => {
        stayAwake();
        recordActivity();
        if ((seconds.value = (performance.now() - start) / 1000) >= seconds_max) end("keep");
      }, 200);
      const { data } = await new Promise<BlobEvent>((done) => own.addEventListener("dataavailable", done));
      const file = new File([data], t("files-voice"), { type: data.type.replace(/^video/, "audio") });
      recordings.set(file, (performance.now() - start) / 1000);
      onEnd(ending.current === "discard" || data.size === 0 ? undefined : file, ending.current === "send");
    } finally {
      clearInterval(timer);
      for (const track of stream.getTracks()) track.stop();
    }
  };
  useEffect(() => {
    const keep = (): void => end("keep");
    record().catch((error: Error) => {
      showToast(t(error.name === "NotAllowedError" ? "web-microphone-denied" : "files-error-no-microphone"));
      onEnd(undefined, false);
    });
    document.addEventListener("visibilitychange", keep);
    return () => {
      document.removeEventListener("visibilitychange", keep);
      keep();
    };
  }, []);
  return (
    <div class="entry recording">
      <IconButton shape={Trash2} label={t("files-record-discard")} onClick={() => end("discard")} />
      <p class="lines" role="timer">{seconds.value === undefined ? t("people-code-wait") : t("files-recording", { time: clock(seconds.value) })}</p>
      <IconButton shape={Square} label={t("files-record-stop")} onClick={() => end("keep")} />
      <IconButton shape={ArrowUp} label={t("files-record-send")} onClick={() => end("send")} />
    </div>
  );
}
