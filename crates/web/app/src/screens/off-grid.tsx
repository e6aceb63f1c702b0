// Carrying for everyone, and the programs that a gateway passes on.

import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { formatSize, t } from "../i18n";
import { call } from "../node";
import { gateway, pool, refresh, status } from "../state";
import { Details } from "../ui/layout";
import { act } from "../ui/overlays";

const DOWNLOADS = "downloads/";

export function CarrySwitch(): JSX.Element | null {
  const line = pool.value;
  // Without a gateway, a page has no neighbours.
  if (gateway.value === "none" && !line) return null;
  const set = (value: boolean): Promise<boolean> => act(() => call("set", { key: "network.carry_for_everyone", value }).then(refresh));
  return (
    <label class="switch">
      <span>
        {t("offgrid-carry")}
        <small>{t("offgrid-carry-means")}</small>
        {line && <small>{t("offgrid-carry-status", { count: line.wrappers, size: formatSize(line.bytes), nearby: line.neighbours })}</small>}
        {line && status.value?.visibility === "nobody" && <small>{t("offgrid-carry-invisible")}</small>}
      </span>
      <input type="checkbox" checked={line !== null} onChange={(event) => set(event.currentTarget.checked)} />
    </label>
  );
}

async function listDownloads(): Promise<{ name: string; size: number }[]> {
  const response = await fetch(DOWNLOADS);
  const lines = response.ok ? (await response.text()).matchAll(/^(\d+) ([\w.+~-]+)$/gm) : [];
  return [...lines].map(([, size, name]) => ({ name: name!, size: Number(size) }));
}

/** It shows no checksum, because whoever could change the file could change that too. */
export function Downloads({ isFolded }: { isFolded?: boolean }): JSX.Element | null {
  const files = useSignal<Awaited<ReturnType<typeof listDownloads>>>([]);
  const hasGateway = gateway.value !== "none";
  useEffect(() => void (hasGateway && listDownloads().then((all) => (files.value = all), () => {})), [files, hasGateway]);
  if (files.value.length === 0) return null;
  const list = (
    <>
      {files.value.map(({ name, size }) => (
        <p key={name}>
          <a href={DOWNLOADS + name} download={name} dir="ltr">{name}</a> · {formatSize(size)}
        </p>
      ))}
      <p>{t("web-download-warning")}</p>
    </>
  );
  return isFolded ? <Details label={t("web-download")}>{list}</Details> : <section class="limits"><h2>{t("web-download")}</h2>{list}</section>;
}
