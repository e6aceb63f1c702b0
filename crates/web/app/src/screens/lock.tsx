// The automatic lock, and the arming of "Erase at once".

import { useSignal } from "@preact/signals";
import { Flame, Hand, type IconNode, Keyboard, Lock } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { isArmed, rehearse } from "../erase-triggers";
import { formatDuration, t } from "../i18n";
import { lock } from "../lock";
import { go } from "../navigation";
import { preference, setPreference } from "../preferences";
import { hasPassphrase } from "../state";
import { Icon } from "../ui/icon";
import { Choice, Details, Facts, Screen, Switch } from "../ui/layout";
import { closeSheet, openSheet, showToast } from "../ui/overlays";

const IDLE_MINUTES = [1, 5, 15, 60];

function Card({ shape, title, text, children }: { shape: IconNode; title: string; text: string; children: ComponentChildren }): JSX.Element {
  return (
    <section class="offer guard">
      <div>
        <Icon shape={shape} />
        <div><h2>{title}</h2><small>{text}</small></div>
      </div>
      {children}
    </section>
  );
}

function AutomaticLock(): JSX.Element {
  const [minutes, onLeaving] = [useSignal(preference("lock_minutes") ?? "0"), useSignal(preference("lock_on_leaving") !== null)];
  const options = { 0: t("web-lock-never"), ...Object.fromEntries(IDLE_MINUTES.map((count) => [count, formatDuration(count * 60)])) };
  const setOnLeaving = (isOn: boolean): void => {
    onLeaving.value = isOn;
    setPreference("lock_on_leaving", isOn ? "" : null);
  };
  if (!hasPassphrase.value) {
    return (
      <Card shape={Lock} title={t("web-lock")} text={t("web-lock-needs-passphrase")}>
        <button type="button" class="button primary" onClick={() => go({ screen: "passphrase" })}>{t("settings-passphrase-set-now")}</button>
      </Card>
    );
  }
  return (
    <Card shape={Lock} title={t("web-lock")} text={t("settings-lock-means")}>
      <Choice label={t("web-lock-after")} value={minutes.value} options={options} onChange={(value) => setPreference("lock_minutes", (minutes.value = value))} />
      <Switch label={t("web-lock-leaving")} isToggle isOn={onLeaving.value} onChange={setOnLeaving} />
      <Details>{t("web-lock-limits")}</Details>
      <button type="button" class="button" onClick={lock}>{t("settings-lock-now")}</button>
    </Card>
  );
}

function Triggers(): JSX.Element {
  return <Facts lines={[[Hand, t("web-erase-gesture")], [Keyboard, t("web-erase-shortcut")]]} />;
}

/** Trying it shows that the phone does not use the gesture for something else. */
function Rehearsal({ onDone }: { onDone: () => void }): JSX.Element {
  useLayoutEffect(() => rehearse(onDone), [onDone]);
  return (
    <div class="stack">
      <h2>{t("web-erase-try")}</h2>
      <Triggers />
      <p class="soft">{t("web-erase-try-means")}</p>
      <button type="button" class="button" autofocus onClick={closeSheet}>{t("cancel")}</button>
    </div>
  );
}

function EraseAtOnce(): JSX.Element {
  const isOn = useSignal(isArmed());
  const set = (wanted: boolean): void => {
    setPreference("erase_armed", wanted ? "" : null);
    // A browser may refuse to keep it.
    isOn.value = isArmed();
  };
  const arm = (): void => {
    set(true);
    closeSheet();
    showToast(t(isOn.value ? "web-erase-armed" : "web-no-storage"));
  };
  return (
    <Card shape={Flame} title={t("web-erase-at-once")} text={t(isOn.value ? "web-erase-armed" : "web-erase-at-once-means")}>
      {isOn.value && <Triggers />}
      <Details>{t("web-erase")} {t("settings-erase-contacts")}</Details>
      {isOn.value
        ? <button type="button" class="button" onClick={() => set(false)}>{t("web-erase-disarm")}</button>
        : <button type="button" class="button bad" onClick={() => openSheet(t("web-erase-try"), <Rehearsal onDone={arm} />)}>{t("web-erase-arm")}</button>}
    </Card>
  );
}

export function LockAndErase(): JSX.Element {
  return <Screen title={t("web-lock-and-erase")}><AutomaticLock /><EraseAtOnce /></Screen>;
}
