// The question that another person's invite, or a group's link, leads to.

import type { JSX } from "preact";
import { Refusal, describe } from "../errors";
import { words } from "../chat/view";
import { LINK_CODE } from "../fragment";
import { t } from "../i18n";
import { go, goHome, replace, route } from "../navigation";
import { call } from "../node";
import type { Contact } from "../protocol";
import { chats, groups, refresh, status } from "../state";
import { Avatar } from "../ui/avatar";
import { Details, Field, Form, Warning } from "../ui/layout";
import { closeSheet, openSheet, showToast } from "../ui/overlays";
import type { JoinLine } from "../views";

/** Shows whose invite, or which group's link, is in a text. Nothing is sent until the user agrees. */
export function showInvite(link: string, greeting = ""): void {
  askAbout(link, greeting).catch((error: unknown) => showToast(describe(error)));
}

/** As `showInvite`, but rejects with the reason if the text has no usable link. */
export async function askAbout(link: string, greeting = ""): Promise<void> {
  if (LINK_CODE.test(link)) throw new Refusal(t("devices-not-invite"));
  const group = await call("group_link", { link }).catch(() => undefined);
  if (group) return openSheet(t("view-group-join-title", { title: group.name }), <Joining link={link} target={group} />);
  const { identity } = await call("chat_view", { who: link }).catch(() => Promise.reject(new Refusal(t("people-invite-typo"))));
  if (identity === status.value?.identity) throw new Refusal(t("people-add-found-mine"));
  const known = await call("contact", { who: identity }).then(({ contact }) => (chats.value.has(contact.identity) ? contact : undefined), () => undefined);
  openSheet(known?.name ?? t("web-add-title"), known ? <KnownPerson link={link} person={known} /> : <NewPerson link={link} identity={identity} greeting={greeting} />);
}

export async function sayHello(address: string, text: string, name = ""): Promise<void> {
  const { contact } = await call("add", { address: address.trim(), name, text });
  await refresh();
  openChat(contact.identity);
}

/** The request then waits above the chats. */
export async function askToJoin(link: string): Promise<void> {
  await call("group_join", { link });
  await refresh();
  closeSheet();
  goHome();
}

/** The screen on which the link was entered has done its job, so going back skips it. */
function openChat(who: string): void {
  const shown = route.value;
  closeSheet();
  if (shown.screen !== "chat" || shown.who !== who) (shown.screen === "add" || shown.screen === "new" ? replace : go)({ screen: "chat", who });
}

function Joining({ link, target: { identity, name, label } }: { link: string; target: JoinLine }): JSX.Element {
  const isMember = groups.value.get(identity)?.can_write;
  return (
    <Form submit={t("view-group-join")} onSubmit={() => askToJoin(link)} onCancel={closeSheet}>
      <div class="hero">
        <Avatar identity={identity} name={name} size="large" />
        <h2>{t("view-group-join-title", { title: name })}</h2>
        <p class="soft">{t("web-join-exposure")}</p>
        <Details>{words(label)}</Details>
        {/* A member may ask again, which repairs a lost connection to the group. */}
        {isMember && <button type="button" class="link" onClick={() => openChat(identity)}>{t("contact-open-chat")}</button>}
      </div>
    </Form>
  );
}

function NewPerson({ link, identity, greeting }: { link: string; identity: string; greeting: string }): JSX.Element {
  return (
    <Form submit={t("people-add-go")} onSubmit={(text) => sayHello(link, text("text").trim(), text("name").trim())} onCancel={closeSheet}>
      <div class="hero">
        <Avatar identity={identity} name="" size="large" />
        <h2>{t("web-add-title")}</h2>
        <p class="soft">{t("people-add-learn")}</p>
        {status.value?.relays.length === 0 && <p class="soft">{t("web-add-relay")}</p>}
      </div>
      <Field label={t("web-greeting")} name="text" value={greeting} isOptional />
      <Details label={t("web-more")}><Field label={t("people-add-name-hint")} name="name" isOptional /></Details>
    </Form>
  );
}

function KnownPerson({ link, person: { identity, name, standing } }: { link: string; person: Contact }): JSX.Element {
  const [isBlocked, isPending] = [standing !== "accepted", chats.value.get(identity)?.standing === "pending"];
  return (
    <div class="stack">
      <div class="hero">
        <Avatar identity={identity} name={name} size="large" />
        <h2><bdi>{name}</bdi></h2>
        {!isBlocked && <p class="soft">{t(isPending ? "people-add-found-added" : "people-add-found-friend", { name })}</p>}
      </div>
      {isBlocked && <Warning>{t("people-add-found-blocked")}</Warning>}
      <Form submit={t(isBlocked ? "talk-unblock" : "contact-open-chat")} onSubmit={async () => (isBlocked ? sayHello(link, "") : openChat(identity))} onCancel={closeSheet} />
      {!isBlocked && (
        <Details label={t("web-more")}>
          <p>{t(isPending ? "people-add-reconnect-pending" : "people-add-reconnect-text")}</p>
          <Form submit={t("people-add-reconnect")} onSubmit={() => sayHello(link, "")} />
        </Details>
      )}
    </div>
  );
}
