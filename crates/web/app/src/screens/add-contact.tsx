// The user's invite, and three ways to enter another: text, a photo, and the live camera.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Refusal } from "../errors";
import { t } from "../i18n";
import { call } from "../node";
import type { Invite } from "../protocol";
import { gateway, status } from "../state";
import { Field, Form, Screen, chooseFiles } from "../ui/layout";
import { act, closeSheet, copy, openSheet, showToast } from "../ui/overlays";
import { QrCode } from "../ui/qr-code";
import type { JoinLine } from "../views";
import { LinkPreview } from "./group";
import { openNew } from "./stranger";

const FRAME_INTERVAL_MS = 120;
const INVITE = /mesh:/i;

export function AddContact(): JSX.Element {
  const [own, theirs] = [useSignal<Invite | undefined>(undefined), useSignal("")];
  const field = useRef<HTMLTextAreaElement>(null);
  // An invite names a relay once that has answered.
  const relays = JSON.stringify(status.value?.relays);
  useEffect(() => void call("address").then((address) => (own.value = address), () => {}), [own, relays]);
  const [target, link] = [useSignal<JoinLine | undefined>(undefined), theirs.value];
  useEffect(() => void call("group_link", { link }).catch(() => undefined).then((found) => (target.value = found)), [target, link]);
  const join = (): Promise<void> => call("group_join", { link }).then(() => history.back());
  const take = (text: string): void => {
    closeSheet();
    theirs.value = text;
    field.current?.form?.scrollIntoView();
    showToast(t("people-dropped-invite"));
  };
  const readPhoto = ([file]: File[]): Promise<boolean> => act(async () => {
    showToast(t("people-add-reading"));
    const text = await (await import("../scanner")).scanPhoto(file!).catch(() => undefined);
    if (!text || !INVITE.test(text)) throw new Refusal(t("people-add-nothing"));
    take(text);
  });
  // Only a page on https may use the camera itself.
  const scan = (): void => (navigator.mediaDevices ? openSheet(t("people-add-camera"), <Camera onFound={take} />) : chooseFiles({ accept: "image/*", capture: true }, readPhoto));
  const add = async (text: (name: string) => string): Promise<void> => {
    if (!INVITE.test(theirs.value)) throw new Refusal(t("people-invite-none"));
    await openNew(call("add", { address: theirs.value.trim(), name: text("name").trim(), text: text("text").trim() }));
  };
  const reach = gateway.value === "none" ? "web-no-relay" : status.value?.visibility === "everyone" ? "people-add-mine-near" : "people-add-mine-hidden";
  return (
    <Screen title={t("people-add-title")}>
      <h2>{t("people-add-mine")}</h2>
      {own.value && (
        <>
          <p class="soft">{t(own.value.relays?.length ? "people-add-mine-text" : reach)}</p>
          <QrCode text={own.value.address.toUpperCase()} label={t("people-code-name")} />
          <button type="button" class="button" onClick={() => copy(own.value!.address)}>{t("people-code-copy")}</button>
        </>
      )}
      <h2>{t("people-add-theirs")}</h2>
      <div class="pair">
        <button type="button" class="button" onClick={scan}>{t("people-add-camera")}</button>
        <button type="button" class="button" onClick={() => chooseFiles({ accept: "image/*" }, readPhoto)}>{t("people-add-picture")}</button>
      </div>
      <Form submit={t(target.value ? "view-group-join" : "people-add-go")} onSubmit={target.value ? join : add}>
        <label class="field">
          {t("people-add-invite")}
          <textarea ref={field} dir="ltr" rows={3} placeholder="mesh:…" autocapitalize="none" spellcheck={false} value={theirs.value} onInput={(event) => (theirs.value = event.currentTarget.value)} />
        </label>
        {target.value ? <LinkPreview target={target.value} /> : (
          <>
            <Field label={t("people-add-name-hint")} name="name" isOptional />
            <Field label={t("people-add-words-hint")} name="text" isOptional />
            <p class="soft">{t("people-add-learn")}</p>
          </>
        )}
      </Form>
    </Screen>
  );
}

function Camera({ onFound }: { onFound: (text: string) => void }): JSX.Element {
  const video = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    let timer: number | undefined;
    const opening = navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
    const watch = ([stream, { scanFrame }]: [MediaStream, typeof import("../scanner")]): void => {
      if (!video.current) return;
      video.current.srcObject = stream;
      timer = setInterval(() => {
        const text = video.current && scanFrame(video.current);
        if (text && INVITE.test(text)) onFound(text);
      }, FRAME_INTERVAL_MS);
    };
    Promise.all([opening, import("../scanner")]).then(watch, (error: Error) => {
      closeSheet();
      showToast(t(error.name === "NotAllowedError" ? "machine-camera-denied" : error.name === "NotReadableError" ? "machine-camera-busy" : "machine-no-camera"));
    });
    return () => {
      clearInterval(timer);
      opening.then((stream) => stream.getTracks().forEach((track) => track.stop()), () => {});
    };
  }, [onFound]);
  return (
    <div class="stack">
      <video ref={video} class="camera" autoplay muted playsInline aria-label={t("people-add-camera-name")} />
      <p class="soft">{t("people-add-camera-text")}</p>
      <button type="button" class="button" onClick={closeSheet}>{t("people-add-camera-stop")}</button>
    </div>
  );
}
