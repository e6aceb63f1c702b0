// The user's invite, and three ways to enter another: text, a photo, and the live camera.

import { useSignal } from "@preact/signals";
import { CircleDashed, ClipboardPaste, Globe, type IconNode, RefreshCw, TriangleAlert, Wifi } from "lucide";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { words } from "../chat/view";
import { Refusal, describe } from "../errors";
import { INVITE, LINK_CODE } from "../fragment";
import { t } from "../i18n";
import { go, route } from "../navigation";
import { call } from "../node";
import { requireCanvas } from "../pictures";
import { isCanvasReadable } from "../platform";
import { gateway, status } from "../state";
import { Icon } from "../ui/icon";
import { Option, Screen, chooseFiles } from "../ui/layout";
import { act, closeSheet, confirm, openSheet, showToast } from "../ui/overlays";
import { useQuery } from "../ui/query";
import { Sharing } from "../ui/sharing";
import type { InviteReach } from "../views";
import { askAbout, showInvite } from "./invitation";
import { NotificationOffer } from "./notifications";

export { showInvite };

const FRAME_INTERVAL_MS = 120;
/** A linking code is found too, so that the user learns what it is. */
const ANY_CODE = new RegExp(`${INVITE.source}|${LINK_CODE.source}`, "i");
const REACH_ICONS: Partial<Record<InviteReach, IconNode>> = { far: Globe, nearby: Wifi, nowhere: TriangleAlert };

export function replaceInvite(): void {
  const renew = (): Promise<unknown> => call("renew_address").then(() => route.value.screen === "add" || go({ screen: "add" }));
  confirm(t("settings-invite"), [t("settings-invite-old"), t("settings-invite-contacts")], { [t("settings-invite-go")]: renew }, gateway.value === "none" ? [] : [t("settings-invite-nearby")]);
}

export function AddContact(): JSX.Element {
  return (
    <Screen title={t("people-add-title")}>
      <h2>{t("web-share-mine")}</h2>
      <OwnInvite />
      <hr />
      <h2>{t("web-enter-theirs")}</h2>
      <TheirInvite />
    </Screen>
  );
}

function OwnInvite(): JSX.Element {
  // Every action refreshes the status, also one that replaces the invite.
  const [invite, isShared] = [useQuery(() => call("invite"), status.value), useSignal(false)];
  useEffect(() => document.querySelector(".offer")?.scrollIntoView({ block: "nearest" }), [isShared.value]);
  if (!invite) return <div class="qr" />;
  const { link, address, reach, line, can_reach_further: canReachFurther } = invite;
  const more = <><hr /><Option shape={RefreshCw} label={t("settings-invite")} onClick={replaceInvite} /></>;
  return (
    <>
      <Sharing link={link} address={address} label={t("people-code-name")} copyLabel={t("people-code-copy")} more={more} onShared={() => (isShared.value = true)}>
        <p class="reach">
          <Icon shape={REACH_ICONS[reach] ?? CircleDashed} class={reach === "far" ? "good" : "soft"} />
          <span class="lines">{words(line)}</span>
          {canReachFurther && <button type="button" class="link" onClick={() => go({ screen: "relays" })}>{t("view-action-add-relay")}</button>}
        </p>
      </Sharing>
      {isShared.value && <NotificationOffer title={t("web-offer-invite")} />}
    </>
  );
}

function TheirInvite(): JSX.Element {
  const problem = useSignal("");
  const read = (field: HTMLInputElement, isFinished: boolean): void => {
    const text = field.value;
    problem.value = isFinished && !ANY_CODE.test(text) ? t("people-invite-none") : "";
    if (ANY_CODE.test(text)) askAbout(text).then(() => (field.value = ""), (error: unknown) => text === field.value && (problem.value = describe(error)));
  };
  return (
    <>
      <label class="search">
        <Icon shape={ClipboardPaste} />
        <input type="text" autocomplete="off" autocapitalize="none" spellcheck={false} aria-label={t("people-add-invite")} placeholder={t("web-paste")} onInput={(event) => read(event.currentTarget, false)} onKeyDown={(event) => event.key === "Enter" && read(event.currentTarget, true)} />
      </label>
      {problem.value && <p class="bad" role="alert">{problem.value}</p>}
      <ScanButtons wanted={ANY_CODE} hint={t("people-add-camera-text")} missing={t("people-add-nothing")} found={t("people-dropped-invite")} onFound={askAbout} />
    </>
  );
}

interface ScanProps {
  wanted: RegExp;
  /** The line below the camera's picture. */
  hint: string;
  /** What is said of a photo without such a code, and of one with it. */
  missing: string;
  found?: string;
  onFound: (text: string) => Promise<unknown>;
}

/** Reads a QR code with the live camera, or from a photo. */
export function ScanButtons({ wanted, hint, missing, found, onFound }: ScanProps): JSX.Element {
  const readPhoto = ([file]: File[]): Promise<boolean> => act(async () => {
    requireCanvas();
    showToast(t("people-add-reading"));
    const text = await (await import("../scanner")).scanPhoto(file!).catch(() => undefined);
    if (!text || !wanted.test(text)) throw new Refusal(missing);
    if (found) showToast(found);
    await onFound(text);
  });
  const onScanned = (text: string): void => void (wanted.test(text) && act(() => onFound(text)));
  // Only a page on https may use the camera itself.
  const scan = (): void => (!isCanvasReadable() ? showToast(t("web-no-canvas")) : navigator.mediaDevices ? openSheet(t("people-add-camera"), <Camera hint={hint} onFound={onScanned} />) : chooseFiles({ accept: "image/*", capture: true }, readPhoto));
  return (
    <div class="pair">
      <button type="button" class="button" onClick={scan}>{t("people-add-camera")}</button>
      <button type="button" class="button" onClick={() => chooseFiles({ accept: "image/*" }, readPhoto)}>{t("people-add-picture")}</button>
    </div>
  );
}

function Camera({ hint, onFound }: { hint: string; onFound: (text: string) => void }): JSX.Element {
  const video = useRef<HTMLVideoElement>(null);
  useEffect(() => {
    let timer: number | undefined;
    const opening = navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: { ideal: 1280 } } });
    const watch = ([stream, { scanFrame }]: [MediaStream, typeof import("../scanner")]): void => {
      if (!video.current) return;
      video.current.srcObject = stream;
      timer = setInterval(() => {
        const text = video.current && scanFrame(video.current);
        if (text) onFound(text);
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
      <p class="soft">{hint}</p>
      <button type="button" class="button" onClick={closeSheet}>{t("people-add-camera-stop")}</button>
    </div>
  );
}
