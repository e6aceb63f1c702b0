// The switches for notifications, what each relay says to them, and the offer to turn them on.

import { signal, useSignal } from "@preact/signals";
import { Bell } from "lucide";
import type { JSX } from "preact";
import { t } from "../i18n";
import { call } from "../node";
import { NEEDS_INSTALLING } from "../platform";
import { preference, setPreference } from "../preferences";
import type { PushRelay } from "../protocol";
import { HAS_PUSH, disablePush, enablePush, isPushLost } from "../push/subscription";
import { groupRelays, push, status } from "../state";
import { Icon } from "../ui/icon";
import { Details, Screen, Switch, Warning } from "../ui/layout";
import { act, closeSheet } from "../ui/overlays";

const STATES: Record<PushRelay["state"], string> = {
  waiting: "web-push-waiting",
  accepted: "web-push-accepted",
  sent: "web-push-sent",
  unsupported: "web-push-unsupported",
  forbidden: "web-push-forbidden",
  gone: "web-push-lost",
  failed: "web-push-failed",
};

const DECLINED_MS = 7 * 86_400_000;

/** Earlier releases stored an empty text. */
const declinedAt = signal(Number(preference("push_offered")));

export function declineNotifications(): void {
  declinedAt.value = Date.now();
  setPreference("push_offered", String(declinedAt.value));
}

/** True if notifications are off and could work, and the user has not declined them lately. */
export function offersNotifications(): boolean {
  return HAS_PUSH && !push.value && Notification.permission !== "denied" && !!(status.value?.relays.length || groupRelays.value.length) && Date.now() - declinedAt.value > DECLINED_MS;
}

/** Offers notifications while the user waits for an answer: that of `name`, or the one that `title` describes. */
export function NotificationOffer({ name = "", title = t("web-offer-answer", { name }) }: { name?: string; title?: string }): JSX.Element | null {
  const [isChosen, isBusy, state] = [useSignal(false), useSignal(false), push.value];
  if (isChosen.value && state) {
    // The user is about to close the page, which is safe only once a relay has the subscription.
    const how = state.relays.find((relay) => relay.state === "accepted" || relay.state === "sent") ? "web-push-on" : STATES[state.relays[0]?.state ?? "waiting"];
    return <p class="hint center" role="status">{t(how, { host: new URL(state.endpoint).host })}</p>;
  }
  if (!offersNotifications()) return null;
  const turnOn = (): void => {
    if (isBusy.value) return;
    isChosen.value = isBusy.value = true;
    void act(enablePush).then(() => (isBusy.value = false));
  };
  return (
    <section class="offer">
      <div>
        <Icon shape={Bell} />
        <div>
          <h2>{title}</h2>
          <small>{t("web-offer-reveals")}</small>
          <Details><p>{t("web-push-means")}</p><p>{t("web-push-reveals")}</p></Details>
        </div>
      </div>
      <button type="button" class="button primary" aria-disabled={isBusy.value} onClick={turnOn}>{t("web-offer-go")}</button>
      <button type="button" class="link" onClick={() => (declineNotifications(), closeSheet())}>{t("web-not-now")}</button>
    </section>
  );
}

/** True if notifications are switched on, and are known not to arrive. */
export function isPushBroken(): boolean {
  return !!push.value && (isPushLost.value || push.value.relays.every(({ state }) => ["unsupported", "forbidden", "gone"].includes(state)));
}

export function Notifications(): JSX.Element {
  const [state, isBusy] = [push.value, useSignal(false)];
  const change = (work: () => Promise<void>): void => {
    isBusy.value = true;
    void act(work).then(() => (isBusy.value = false));
  };
  if (!HAS_PUSH) {
    return (
      <Screen title={t("settings-notifications")}>
        <p>{t(NEEDS_INSTALLING ? "web-install-later" : "web-push-impossible")}</p>
      </Screen>
    );
  }
  return (
    <Screen title={t("settings-notifications")}>
      <Switch label={t("web-push")} detail={t("web-push-means")} isOn={!!state} isDisabled={isBusy.value} onChange={(isOn) => (isOn || declineNotifications(), change(isOn ? enablePush : disablePush))} />
      <p class="soft">{t("web-offer-reveals")}</p>
      <Details>{t("web-push-reveals")}</Details>
      {state && (
        <>
          <Switch label={t("web-push-requests")} detail={t("web-push-requests-means")} isOn={state.requests} isDisabled={isBusy.value} onChange={(isOn) => change(() => enablePush(isOn))} />
          {isPushLost.value && <Warning>{t(Notification.permission === "denied" ? "web-push-denied" : "web-push-lost")}</Warning>}
          {state.relays.length === 0 && <Warning>{t("settings-relays-none")}</Warning>}
          <div class="stack" role="status">
            {!isPushLost.value && state.relays.map(({ url, state: how }) => (
              <p key={url}>
                <bdi>{url}</bdi>
                <small>{t(STATES[how], { host: new URL(state.endpoint).host })}</small>
              </p>
            ))}
          </div>
          <button type="button" class="button" onClick={() => act(() => call("test_push"))}>{t("web-push-test")}</button>
        </>
      )}
    </Screen>
  );
}
