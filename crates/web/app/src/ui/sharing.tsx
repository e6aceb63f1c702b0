// An invite or a group's link: its code, the button that passes it on, and a menu of rare actions.

import { useSignal } from "@preact/signals";
import { Copy, Download, Ellipsis, Link, Share2 } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useEffect } from "preact/hooks";
import { save } from "../files";
import { t } from "../i18n";
import { requireCanvas } from "../pictures";
import { share } from "../platform";
import { Icon } from "./icon";
import { Details, Option } from "./layout";
import { act, copy, openSheet } from "./overlays";

const IMAGE_PIXELS_PER_MODULE = 10;

interface Props {
  /** A web link where there is one, and otherwise the address. */
  link: string;
  address: string;
  label: string;
  copyLabel: string;
  /** The line below the code. */
  children?: ComponentChildren;
  /** Further options for the menu. */
  more?: ComponentChildren;
  onShared: () => void;
}

export function Sharing({ link, address, label, copyLabel, children, more, onShared }: Props): JSX.Element {
  const [isWebLink, canShare, modules] = [link !== address, "share" in navigator, useSignal<boolean[][]>([])];
  // Capitals make a smaller code, but the case of a web address matters.
  useEffect(() => void import("qr").then(({ default: encode }) => (modules.value = encode(isWebLink ? link : link.toUpperCase(), "raw", { border: 4 })), () => {}), [link]);
  const [side, path] = [modules.value.length || 1, modules.value.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : ""))).join("")];
  const copyText = (text: string): void => (copy(text), onShared());
  const send = async (): Promise<void> => ((await share(isWebLink ? { url: link } : { text: link })) ? onShared() : copyText(link));
  const showMenu = (): void =>
    openSheet(
      t("web-more"),
      <>
        {canShare && <Option shape={Copy} label={copyLabel} onClick={() => copyText(link)} />}
        {isWebLink && <Option shape={Link} label={t("web-copy-plain")} detail={t("web-copy-plain-means")} onClick={() => copyText(address)} />}
        <Option shape={Download} label={t("web-save-code")} onClick={() => act(() => saveCode(path, side).then(onShared))} />
        {more}
      </>,
    );
  return (
    <>
      <svg class="qr" viewBox={`0 0 ${side} ${side}`} role="img" aria-label={label} shape-rendering="crispEdges"><path d={path} /></svg>
      {children}
      <div class="switch sharing">
        <button type="button" class="button primary" onClick={canShare ? send : () => copyText(link)}><Icon shape={canShare ? Share2 : Copy} />{canShare ? t("web-share") : copyLabel}</button>
        <button type="button" class="button" aria-label={t("web-more")} onClick={showMenu}><Icon shape={Ellipsis} /></button>
      </div>
      {/* req: WEB-19 */}
      {isWebLink && <Details>{t("view-web-link-means")}</Details>}
    </>
  );
}

async function saveCode(path: string, side: number): Promise<void> {
  requireCanvas();
  const canvas = Object.assign(document.createElement("canvas"), { width: side * IMAGE_PIXELS_PER_MODULE, height: side * IMAGE_PIXELS_PER_MODULE });
  const context = Object.assign(canvas.getContext("2d")!, { fillStyle: "#fff" });
  context.scale(IMAGE_PIXELS_PER_MODULE, IMAGE_PIXELS_PER_MODULE);
  context.fillRect(0, 0, side, side);
  context.fillStyle = "#000";
  context.fill(new Path2D(path));
  save((await new Promise<Blob | null>((done) => canvas.toBlob(done)))!, "tortalk-invite.png");
}
