// The user's link to a group, and their own requests to join.

import type { JSX } from "preact";
import { actionLabel } from "../chat/labels";
import { Bar, words } from "../chat/view";
import { t } from "../i18n";
import { call } from "../node";
import type { Group } from "../protocol";
import { NotificationOffer, offersNotifications } from "../screens/notifications";
import { groups, joinRequests, refresh } from "../state";
import { Switch } from "../ui/layout";
import { SheetTitle, act, confirm, openSheet } from "../ui/overlays";
import { Sharing } from "../ui/sharing";
import type { GroupAction } from "../views";

export function showLink({ identity, name }: Group): void {
  const title = t("view-group-link-title", { title: name });
  openSheet(title, <div class="stack"><SheetTitle>{title}</SheetTitle><OwnLink group={identity} /></div>);
}

function OwnLink({ group }: { group: string }): JSX.Element {
  const { link, link_actions = [] } = groups.value.get(group) ?? {};
  // The sheet stays open, unless there is a failure to show.
  const change = (action: GroupAction): Promise<unknown> => call("group_change", { group, action }).then(refresh, (error: unknown) => act(() => Promise.reject(error)));
  if (!link) return <>{link_actions.map((action) => <button key={action} type="button" class={`button ${action === "link" ? "primary" : ""}`} onClick={() => change(action)}>{actionLabel(action)}</button>)}</>;
  const offer = (): unknown => offersNotifications() && openSheet(t("settings-notifications"), <NotificationOffer title={t("web-offer-invite")} />);
  const revoke = (): void => confirm(actionLabel("revoke_link"), [], { [t("view-group-link-revoke")]: () => call("group_change", { group, action: "revoke_link" }) });
  return (
    <>
      <Sharing link={link.web_address ?? link.address} address={link.address} label={t("view-group-link")} copyLabel={t("view-group-link-copy")} onShared={offer}>
        <p class="soft">{link.labels.map(words).join(" ")}</p>
      </Sharing>
      <Switch label={t("view-group-link-approve")} isOn={!link.open} isToggle onChange={(isOn) => change(isOn ? "link" : "open_link")} />
      <button type="button" class="link bad" onClick={revoke}>{t("view-group-link-revoke")}</button>
    </>
  );
}

export function JoinRequests(): JSX.Element {
  return (
    <>
      {joinRequests.value.map(({ identity: group, name, label, notice }) => (
        <section key={group} class="card stack">
          <h2><bdi>{name}</bdi></h2>
          <p class="soft">{words(label)}</p>
          {notice && <Bar who={group} notice={notice} />}
          <button type="button" class="button" onClick={() => act(() => call("group_change", { group, action: "withdraw" }))}>{actionLabel("withdraw")}</button>
        </section>
      ))}
      {joinRequests.value.length > 0 && <NotificationOffer title={t("web-offer-join")} />}
    </>
  );
}
