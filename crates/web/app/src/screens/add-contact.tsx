// The user's invite, and three ways to enter another: text, a photo, and the live camera.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Refusal } from "../errors";
import { INVITE } from "../fragment";
import { JoinQuestion, LinkPreview } from "../group/link";
import { t } from "../i18n";
import { back, go, replace } from "../navigation";
import { call } from "../node";
import { requireCanvas } from "../pictures";
import { isCanvasReadable } from "../platform";
import type { Contact, Invite } from "../protocol";
import { chats, gateway, invitePage, status } from "../state";
import { Field, Form, Screen, Warning, chooseFiles } from "../ui/layout";
import { act, closeSheet, openSheet, showToast } from "../ui/overlays";
import { Sharing } from "../ui/sharing";
import type { JoinLine } from "../views";
import { openNew } from "./stranger";

const FRAME_INTERVAL_MS = 120;

/** The invite for the next screen. The browser would write it to its disk as part of a route. */
let handedOver = "";

/** Shows an invite from a link or a message. Nothing is sent until the user agrees. */
export function showInvite(text: string, navigate = go): void {
  handedOver = text;
  navigate({ screen: "add" });
}

/** Returns the contact or the blocked person whose invite is in a text. */
async function ownerOf(text: string): Promise<Contact | undefined> {
  const found = INVITE.test(text) ? await call("contact", { who: text }).catch(() => undefined) : undefined;
  return found && chats.value.has(found.contact.identity) ? found.contact : undefined;
}

function KnownOwner({ owner: { identity: who, name, standing } }: { owner: Contact }): JSX.Element {
  if (standing !== "accepted") return <Warning>{t("people-add-found-blocked")}</Warning>;
  const isPending = chats.value.get(who)?.standing === "pending";
  return (
    <>
      <p>{t(isPending ? "people-add-found-added" : "people-add-found-friend", { name })}</p>
      <button type="button" class="button" onClick={() => replace({ screen: "chat", who })}>{t("contact-open-chat")}</button>
      <p class="soft">{t(isPending ? "people-add-reconnect-pending" : "people-add-reconnect-text")}</p>
    </>
  );
}

export function AddContact(): JSX.Element {
  const given = useRef(handedOver).current;
  handedOver = "";
  const [own, theirs] = [useSignal<Invite | undefined>(undefined), useSignal(given)];
  const field = useRef<HTMLTextAreaElement>(null);
  // An invite names a relay once that has answered.
  const relays = status.value?.relays;
  useEffect(() => void call("address").then((address) => (own.value = address), () => {}), [own, relays]);
  const [target, link] = [useSignal<JoinLine | undefined>(undefined), theirs.value];
  useEffect(() => void call("group_link", { link }).catch(() => undefined).then((found) => (target.value = found)), [target, link]);
  const owner = useSignal<Contact | undefined>(undefined);
  useEffect(() => void ownerOf(link).then((found) => link === theirs.value && (owner.value = found)), [link]);
  const known = owner.value;
  const join = (): Promise<void> => call("group_join", { link }).then(() => history.back());
  const take = (text: string): void => {
    closeSheet();
    theirs.value = text;
    field.current?.form?.scrollIntoView();
    showToast(t("people-dropped-invite"));
  };
  const readPhoto = ([file]: File[]): Promise<boolean> => act(async () => {
    requireCanvas();
    showToast(t("people-add-reading"));
    const text = await (await import("../scanner")).scanPhoto(file!).catch(() => undefined);
    if (!text || !INVITE.test(text)) throw new Refusal(t("people-add-nothing"));
    take(text);
  });
  // Only a page on https may use the camera itself.
  const scan = (): void => (!isCanvasReadable() ? showToast(t("web-no-canvas")) : navigator.mediaDevices ? openSheet(t("people-add-camera"), <Camera onFound={take} />) : chooseFiles({ accept: "image/*", capture: true }, readPhoto));
  const add = async (text: (name: string) => string): Promise<void> => {
    if (!INVITE.test(theirs.value)) throw new Refusal(t("people-invite-none"));
    // The tap may have come before the screen said whose invite this is.
    if ((owner.value = await ownerOf(theirs.value))?.identity !== known?.identity) return;
    await openNew(call("add", { address: theirs.value.trim(), name: text("name").trim(), text: text("text").trim() }));
  };
  const reach = gateway.value === "none" ? "web-no-relay" : status.value?.visibility === "everyone" ? "people-add-mine-near" : "people-add-mine-hidden";
  if (given && target.value) return <Screen title={t("view-group-link-row")}><JoinQuestion target={target.value} link={link} onCancel={back} onAsked={back} /></Screen>;
  return (
    <Screen title={t("people-add-title")}>
      {!given && <h2>{t("people-add-mine")}</h2>}
      {!given && own.value && (
        <>
          <p class="soft">{t(own.value.relays?.length ? "people-add-mine-text" : reach)}</p>
          <Sharing address={own.value.address} webAddress={invitePage.value && invitePage.value + own.value.address} label={t("people-code-name")} copyLabel={t("people-code-copy")} />
        </>
      )}
      <h2>{t("people-add-theirs")}</h2>
      <div class="pair" hidden={!!given}>
        <button type="button" class="button" onClick={scan}>{t("people-add-camera")}</button>
        <button type="button" class="button" onClick={() => chooseFiles({ accept: "image/*" }, readPhoto)}>{t("people-add-picture")}</button>
      </div>
      <Form submit={t(target.value ? "view-group-join" : !known ? "people-add-go" : known.standing === "accepted" ? "people-add-reconnect" : "talk-unblock")} onSubmit={target.value ? join : add}>
        <label class="field">
          {t("people-add-invite")}
          <textarea ref={field} dir="ltr" rows={3} placeholder="mesh:…" autocapitalize="none" spellcheck={false} value={theirs.value} onInput={(event) => (theirs.value = event.currentTarget.value)} />
        </label>
        {target.value ? <LinkPreview target={target.value} /> : known ? <KnownOwner owner={known} /> : (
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
