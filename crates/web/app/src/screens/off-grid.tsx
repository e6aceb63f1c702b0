// Carrying for everyone, sending through neighbours, and the programs that a gateway passes on.

import { useSignal } from "@preact/signals";
import { Circle, CircleCheck, Clock, Cloud, Eye, Globe, type IconNode, MapPin, Smartphone, Users, Waypoints } from "lucide";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { formatSize, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Errands } from "../protocol";
import { errands, gateway, pool, refresh, status } from "../state";
import { Icon } from "../ui/icon";
import { Details, Facts, Option, Screen, Switch, Warning } from "../ui/layout";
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

export function NeighboursOption(): JSX.Element | null {
  const line = errands.value;
  if (gateway.value === "none" && !line) return null;
  return <Option shape={Waypoints} label={t("offgrid-neighbours")} detail={t(line ? stateOf(line)[1] : "offgrid-neighbours-means")} onClick={() => go({ screen: "neighbours" })} />;
}

function stateOf({ in_use, answered }: Errands): [IconNode, string] {
  if (!in_use) return [Circle, "offgrid-neighbours-idle"];
  return answered ? [CircleCheck, "offgrid-neighbours-answered"] : [Clock, "offgrid-neighbours-unanswered"];
}

const STOPS: [IconNode, string][] = [[Smartphone, "offgrid-stop-you"], [Users, "offgrid-stop-neighbours"], [Globe, "offgrid-stop-uplink"], [Cloud, "offgrid-stop-relay"]];

/** The stops are joined only once an answer has proved the route. */
export function Neighbours(): JSX.Element {
  const [line, isAlone] = [errands.value, gateway.value === "none"];
  const progress = !line ? "off" : line.in_use && line.answered ? "proved" : "on";
  const set = (value: boolean): Promise<boolean> => act(() => call("set", { key: "network.through_neighbours", value }).then(refresh));
  return (
    <Screen title={t("offgrid-neighbours")}>
      <ol class="stops" data-progress={progress}>
        {STOPS.map(([shape, id]) => <li key={id}><Icon shape={shape} />{t(id)}</li>)}
      </ol>
      <Switch label={t("offgrid-neighbours")} detail={t("offgrid-neighbours-means")} isOn={line !== null} isDisabled={isAlone && !line} isToggle onChange={set} />
      {line && (
        <div class="route-state" role="status" data-progress={progress}>
          <Icon shape={stateOf(line)[0]} />
          <span>
            {t(stateOf(line)[1])}
            {line.waiting > 0 && <small>{t("offgrid-neighbours-waiting", { count: line.waiting })}</small>}
          </span>
        </div>
      )}
      {isAlone && <Warning severity="warning">{t("web-neighbours-none")}</Warning>}
      {line && status.value?.visibility === "nobody" && <Warning severity="warning">{t("offgrid-carry-invisible")}</Warning>}
      {line && status.value?.relays.length === 0 && <Warning severity="warning">{t("offgrid-neighbours-no-relay")}</Warning>}
      {line?.old_relays?.map((url) => <Warning key={url} severity="warning">{t("offgrid-neighbours-old-relay", { url })}</Warning>)}
      <Facts lines={[[Eye, t("offgrid-neighbours-seen")], [MapPin, t("web-neighbours-place")], [Users, t("offgrid-also-carries")]]} />
      <p class="soft">{t("web-neighbours-no-sharing")}</p>
    </Screen>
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
