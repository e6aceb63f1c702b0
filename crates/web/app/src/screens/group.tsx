// Creating a group, and its members and settings. The engine says what the user may do.

import { useSignal } from "@preact/signals";
import { Check, Circle, Eraser, Link, LogOut, Pencil, Timer, Trash2, User, UserPlus } from "lucide";
import type { JSX } from "preact";
import { actionLabel } from "../chat/labels";
import { discardUnsent } from "../chat/outbox";
import { Bar, words } from "../chat/view";
import { t } from "../i18n";
import { replace } from "../navigation";
import { call } from "../node";
import type { Contact, Group } from "../protocol";
import { invitable, joinRequests, refresh, selectorOf } from "../state";
import { Avatar, AvatarOptions } from "../ui/avatar";
import { Field, Form, Option, Screen } from "../ui/layout";
import { act, closeSheet, confirm, openSheet } from "../ui/overlays";
import { Sharing } from "../ui/sharing";
import type { GroupAction, JoinLine } from "../views";
import { chooseTimer, ListOptions, timerLabel } from "./contact";
import { FindOptions } from "./media";
import { checkName } from "./start";

export function NewGroup(): JSX.Element {
  const people = useSignal<string[]>([]);
  const create = async (name: string): Promise<void> => {
    const { identity } = await call("group_create", { name: checkName(name), people: people.value });
    await refresh();
    replace({ screen: "chat", who: identity });
  };
  return (
    <Screen title={t("view-group-new")}>
      <Form submit={t("view-group-create")} onSubmit={(text) => create(text("name"))}>
        <Field label={t("view-group-name")} name="name" />
        <div>
          {invitable.value.map(({ identity, name }) => {
            const [isChosen, others] = [people.value.includes(identity), people.value.filter((one) => one !== identity)];
            return <Option key={identity} shape={isChosen ? Check : Circle} label={name} detail={isChosen ? t("view-group-role-invited") : undefined} onClick={() => (people.value = isChosen ? others : [...others, identity])} />;
          })}
        </div>
      </Form>
    </Screen>
  );
}

export function GroupDetails({ group: line, contact }: { group: Group; contact: Contact }): JSX.Element {
  const { identity: group, name, actions, members, announcements, conversation: { timer_s } } = line;
  const choose = (title: string, offered: GroupAction[], who?: string): void =>
    confirm(title, [], Object.fromEntries(offered.map((action) => [actionLabel(action, title), () => call("group_change", { group, action, who })])));
  const add = (): void =>
    openSheet(t("view-group-add-people"), [
      invitable.value.filter((one) => members.every(({ identity }) => identity !== one.identity)).map((one) => <Option key={one.identity} shape={UserPlus} label={actionLabel("add", one.name)} onClick={() => act(() => call("group_change", { group, action: "add", who: one.identity }))} />),
      <button key="close" type="button" class="button wide" onClick={closeSheet}>{t("close")}</button>,
    ]);
  const rename = (): void =>
    openSheet(
      t("view-group-rename"),
      <Form submit={t("view-group-rename")} onSubmit={async (text) => call("group_set", { group, name: checkName(text("name")) }).then(closeSheet)}>
        <Field label={t("view-group-name")} name="name" value={name} />
      </Form>,
    );
  const erase = (label: string, request: "clear_conversation" | "delete_conversation") => (): void => confirm(name, [t("web-delete")], { [label]: () => (request === "delete_conversation" && discardUnsent(selectorOf(group)), call(request, { who: group })) });
  return (
    <Screen title={t("view-group-details")}>
      <Avatar identity={group} name={name} size="large" />
      <h2 class="center"><bdi>{name}</bdi></h2>
      <div>
        <FindOptions who={group} />
        {[...line.requests, ...members].map((one) => <Option key={one.identity} shape={User} label={one.name} detail={one.labels.map(words).join(" · ")} onClick={() => one.actions.length > 0 && choose(one.name, one.actions, one.identity)} />)}
        {actions.includes("add") && (
          <>
            <Option shape={UserPlus} label={t("view-group-add-people")} onClick={add} />
            <Option shape={Pencil} label={t("view-group-rename")} onClick={rename} />
            <AvatarOptions group={group} />
            <Option shape={announcements ? Check : Circle} label={t("view-group-announcements-on")} detail={announcements ? undefined : t("chat-timer-off")} onClick={() => act(() => call("group_set", { group, announcements: !announcements }))} />
            <Option shape={Timer} label={t("chat-timer")} detail={timerLabel(timer_s)} onClick={() => chooseTimer(contact, timer_s)} />
          </>
        )}
        <ListOptions who={group} />
        <Option shape={Eraser} label={t("chat-clear-menu")} onClick={erase(t("chat-clear-go"), "clear_conversation")} />
        {actions.includes("leave") && <Option shape={LogOut} label={actionLabel("leave")} isDanger onClick={() => choose(name, ["leave"])} />}
        {(line.role === "out" || members.length === 1) && <Option shape={Trash2} label={t("chat-delete-menu")} isDanger onClick={erase(t("talk-forget"), "delete_conversation")} />}
      </div>
      {line.link_actions.length > 0 && <OwnLink group={line} />}
    </Screen>
  );
}

function OwnLink({ group: { identity: group, link, link_actions } }: { group: Group }): JSX.Element {
  return (
    <>
      <h2>{t("view-group-link")}</h2>
      {link && (
        <>
          <p class="soft">{link.labels.map(words).join(" ")}</p>
          <Sharing address={link.address} webAddress={link.web_address} label={t("view-group-link")} copyLabel={t("talk-link-copy")} />
        </>
      )}
      <div>{link_actions.map((action) => <Option key={action} shape={Link} label={actionLabel(action)} onClick={() => act(() => call("group_change", { group, action }))} />)}</div>
    </>
  );
}

/** Says what following a link means, before the user does. */
export function LinkPreview({ target }: { target: JoinLine }): JSX.Element {
  return (
    <>
      <p>{t("view-group-join-found", { title: target.name })}</p>
      <p class="soft">{t("view-group-exposure")} {words(target.label)}</p>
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
    </>
  );
}
