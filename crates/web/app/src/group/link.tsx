// The user's link to a group, and joining by the link of another.

import type { JSX } from "preact";
import { actionLabel } from "../chat/labels";
import { Bar, words } from "../chat/view";
import { t } from "../i18n";
import { call } from "../node";
import type { Group } from "../protocol";
import { groups, joinRequests, refresh } from "../state";
import { Avatar } from "../ui/avatar";
import { Form, Switch } from "../ui/layout";
import { SheetTitle, act, confirm, openSheet } from "../ui/overlays";
import { Sharing } from "../ui/sharing";
import type { GroupAction, JoinLine } from "../views";

export function showLink({ identity, name }: Group): void {
  const title = t("view-group-link-title", { title: name });
  openSheet(title, <div class="stack"><SheetTitle>{title}</SheetTitle><OwnLink group={identity} /></div>);
}

function OwnLink({ group }: { group: string }): JSX.Element {
  const { link, link_actions = [] } = groups.value.get(group) ?? {};
  // The sheet stays open, unless there is a failure to show.
  const change = (action: GroupAction): Promise<unknown> => call("group_change", { group, action }).then(refresh, (error: unknown) => act(() => Promise.reject(error)));
  if (!link) return <>{link_actions.map((action) => <button key={action} type="button" class={`button ${action === "link" ? "primary" : ""}`} onClick={() => change(action)}>{actionLabel(action)}</button>)}</>;
  const revoke = (): void => confirm(actionLabel("revoke_link"), [], { [t("view-group-link-revoke")]: () => call("group_change", { group, action: "revoke_link" }) });
  return (
    <>
      <Sharing address={link.address} webAddress={link.web_address} label={t("view-group-link")} copyLabel={t("view-group-link-copy")} />
      <p class="soft">{link.labels.map(words).join(" ")}</p>
      <Switch label={t("view-group-link-approve")} isOn={!link.open} isToggle onChange={(isOn) => change(isOn ? "link" : "open_link")} />
      <button type="button" class="link bad" onClick={revoke}>{t("view-group-link-revoke")}</button>
    </>
  );
}

/** Says what following a link means, before the user does. */
export function LinkPreview({ target: { identity, name, label } }: { target: JoinLine }): JSX.Element {
  return (
    <div class="hero">
      <Avatar identity={identity} name={name} size="large" />
      <h2>{t("view-group-join-title", { title: name })}</h2>
      <p class="soft">{t("view-group-exposure")}</p>
      <details>
        <summary>{t("side-safety-details")}</summary>
        <p class="soft">{words(label)}</p>
      </details>
    </div>
  );
}

export function JoinQuestion({ target, link, onCancel, onAsked }: { target: JoinLine; link: string; onCancel: () => void; onAsked: () => void }): JSX.Element {
  return (
    <Form submit={t("view-group-join")} onSubmit={() => call("group_join", { link }).then(onAsked)} onCancel={onCancel}>
      <LinkPreview target={target} />
    </Form>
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
    </>
  );
}
