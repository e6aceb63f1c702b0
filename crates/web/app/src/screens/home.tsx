// The list of requests, chats and people nearby, and the search.

import { signal, useSignal } from "@preact/signals";
import { AtSign, BadgeCheck, BellOff, Phone, Pin, Plus, Search, TriangleAlert } from "lucide";
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { current, isLive } from "../call/state";
import { draftOf } from "../chat/drafts";
import { StateIcon, summary } from "../chat/labels";
import { Thumbnail } from "../chat/thumbnail";
import { words as wordsOf } from "../chat/view";
import { DeviceNotices } from "../devices/list";
import { LookAlikeWarning, Name, Portrait } from "../group/face";
import { JoinRequests } from "../group/link";
import { formatNumber, formatRecent, t } from "../i18n";
import { go } from "../navigation";
import { call } from "../node";
import type { Item } from "../protocol";
import { chats as summaries, contactOf, contacts, gateway, groups, host, isCrowded, joinRequests, nameOf, nearby, requests, role, selectorOf, status, strangers as faces } from "../state";
import { Avatar } from "../ui/avatar";
import { ConnectionWarning } from "../ui/connection";
import { Icon } from "../ui/icon";
import { Title } from "../ui/layout";
import { act } from "../ui/overlays";
import type { ChatSummary } from "../views";
import { Reminder } from "./reminders";

const SEARCH_DELAY_MS = 150;
const RESULTS_MAX = 100;

/** It outlives the screen, so that going back from a result shows the others. */
const query = signal("");
const showsArchive = signal(false);
/** The position of the list and of the results, by the words that are searched for. */
let position = { words: "", top: 0 };

export function Home(): JSX.Element {
  const { identity, name } = status.value!;
  const [words, list] = [query.value.trim(), useRef<HTMLDivElement>(null)];
  useLayoutEffect(() => {
    list.current!.scrollTop = position.words === words ? position.top : 0;
  }, [words]);
  return (
    <main class="screen home">
      <Title class="unseen">torTalk</Title>
      <header class="bar">
        <button type="button" class="round" aria-label={t("settings")} onClick={() => go({ screen: "settings" })}>
          <Avatar identity={identity} name={name} size="small" />
        </button>
        <label class="search">
          <Icon shape={Search} />
          <input type="search" dir={query.value ? "auto" : undefined} aria-label={t("search")} placeholder={t("search")} value={query.value} onInput={(event) => (query.value = event.currentTarget.value)} />
        </label>
        {role.value !== "unlinked" && <button type="button" class="new" onClick={() => go({ screen: "new" })}><Icon shape={Plus} />{t("web-new")}</button>}
      </header>
      {role.value !== "unlinked" && <ConnectionWarning />}
      {role.value !== "main" && <DeviceNotices isAboveChats />}
      <div ref={list} class="scroll" onScroll={({ currentTarget }) => (position = { words, top: currentTarget.scrollTop })}>{words ? <Results words={words} /> : <Lists />}</div>
    </main>
  );
}

function Lists(): JSX.Element {
  const chats = [...summaries.value.values()].filter((chat) => !chat.hidden || draftOf(selectorOf(chat.identity)).text);
  const archived = chats.filter(({ conversation }) => conversation.archived);
  const isListed = (identity: string): boolean => !!contactOf(identity) || requests.value.some((request) => request.identity === identity);
  const strangers = nearby.value.filter(({ identity }) => !isListed(identity));
  const owner = strangers.find(({ identity }) => identity === host.value);
  return (
    <>
      <Reminder hasChats={chats.length > 0} />
      {owner && (
        <section class="card stack">
          <h2>{t("web-host-title", { name: owner.own_name || t("side-somebody") })}</h2>
          <p class="soft">{t("web-host-text")} {t("people-add-learn")}</p>
          <button type="button" class="button primary" onClick={() => act(() => call("add", { address: owner.identity }))}>{t("side-add")}</button>
        </section>
      )}
      <JoinRequests />
      <ul>
        {requests.value.map(({ identity, own_name }) => (
          <StrangerRow key={identity} identity={identity} ownName={own_name} label={t("side-says-hello")} />
        ))}
        {chats.filter(({ conversation }) => !conversation.archived).map((chat) => <ChatRow key={chat.identity} chat={chat} />)}
      </ul>
      {archived.length > 0 && <button type="button" class="button wide" aria-expanded={showsArchive.value} onClick={() => (showsArchive.value = !showsArchive.value)}>{t("chat-archived", { count: archived.length })}</button>}
      {showsArchive.value && <ul>{archived.map((chat) => <ChatRow key={chat.identity} chat={chat} />)}</ul>}
      {chats.length === 0 && requests.value.length + joinRequests.value.length === 0 && !owner && !contacts.value.some(({ standing }) => standing === "accepted") && (
        <div class="empty stack">
          <p>{t("talk-empty")}</p>
          {gateway.value === "none" && <button type="button" class="button primary" onClick={() => go({ screen: "add" })}>{t("side-add")}</button>}
        </div>
      )}
      {gateway.value === "up" && <h2 class="section">{t("side-nearby")}</h2>}
      {isCrowded.value && <p class="hint center">{t("routes-crowded")}</p>}
      <ul>
        {strangers.filter((stranger) => stranger !== owner).map(({ identity, own_name }) => (
          <StrangerRow key={identity} identity={identity} ownName={own_name} label={t("side-say-hello")} isOnline />
        ))}
      </ul>
      {gateway.value === "up" && strangers.every((stranger) => stranger === owner) && <p class="hint">{t(NOBODY[status.value!.visibility] ?? "side-nobody-near")}</p>}
    </>
  );
}

const NOBODY: Record<string, string> = { contacts: "side-contacts-only", nobody: "side-hidden" };

interface RowProps {
  identity: string;
  name: string;
  isOnline?: boolean;
  isVerified?: boolean;
  at?: number;
  /** It replaces the avatar. */
  lead?: ComponentChildren;
  end?: ComponentChildren;
  children: ComponentChildren;
  onClick: () => void;
}

function Row({ identity, name, isOnline, isVerified, at, lead, end, children, onClick }: RowProps): JSX.Element {
  return (
    <li>
      <button type="button" class="row" onClick={onClick}>
        {lead || <Avatar identity={identity} name={name} isOnline={isOnline} />}
        <span class="lines">
          <span class="line">
            <bdi class="name">{name || t("side-somebody")}</bdi>
            {isVerified && <Icon shape={BadgeCheck} class="good" label={t("side-verified")} />}
            {summaries.value.get(identity)?.muted && <Icon shape={BellOff} class="soft" label={t("side-muted")} />}
            {summaries.value.get(identity)?.conversation.pinned && <Icon shape={Pin} class="soft" label={t("chat-pinned")} />}
            {isOnline && <span class="unseen">{t("side-here")}</span>}
            {at !== undefined && <small class="end">{formatRecent(at)}</small>}
          </span>
          <span class="line soft">
            <span class="cut">{children}</span>
            <span class="end">{end}</span>
          </span>
        </span>
      </button>
    </li>
  );
}

function StrangerRow({ identity, ownName = "", label, isOnline }: { identity: string; ownName?: string; label: string; isOnline?: boolean }): JSX.Element {
  const face = faces.value[identity];
  const person = { identity, name: ownName, face };
  return (
    <Row identity={identity} name={face?.name ?? ownName} lead={<Portrait person={person} size="" isOnline={isOnline} />} end={face?.digits} isOnline={isOnline} onClick={() => go({ screen: "stranger", who: identity })}>
      <LookAlikeWarning person={person} />
      <span class="accent">{label}</span>
    </Row>
  );
}

/** Names the author of a message in a group. */
function Byline({ item: { message, view: { author, line } } }: { item: Item }): JSX.Element | null {
  if (line || author.is_me || !groups.value.has(message.identity)) return null;
  const warning = author.face?.warning;
  return <><span class="byline"><Name person={author} />{warning && <Icon shape={TriangleAlert} class="doubt" label={wordsOf(warning)} />}:</span> </>;
}

function ChatRow({ chat }: { chat: ChatSummary }): JSX.Element {
  const { identity, unread, standing, contact, conversation } = chat;
  const [last, draft] = [conversation.final_item ?? conversation.last, draftOf(selectorOf(identity)).text];
  const common = { identity, name: nameOf(chat), isOnline: contact?.linked, isVerified: contact?.verified, at: last?.view.time, onClick: () => go({ screen: "chat", who: identity }) };
  const badge = (
    <>
      {chat.mentioned && <span class="badge at"><Icon shape={AtSign} label={t("web-mentioned")} /></span>}
      <span class={`badge ${chat.muted ? "muted" : ""}`} role="img" aria-label={t("side-unread", { count: unread })}>{formatNumber(unread)}</span>
    </>
  );
  if (isLive(current.value) && current.value.identity === identity) return <Row {...common} end={unread > 0 ? badge : <Icon shape={Phone} class="accent" />}><span class="accent">{t("view-call-in-progress")}</span></Row>;
  return (
    <Row {...common} end={unread > 0 ? badge : last && <StateIcon item={last} />}>
      {draft && unread === 0 && <span class="accent">{t("side-draft")} </span>}
      {last && !(draft && unread === 0) && <Byline item={last} />}
      <bdi>{standing === "revoked" ? t("view-revoked") : standing === "blocked" ? t("people-request-blocked") : draft && unread === 0 ? draft : standing === "pending" ? t("side-not-accepted") : last ? summary(last) : t("side-nothing-yet")}</bdi>
    </Row>
  );
}

function Results({ words }: { words: string }): JSX.Element {
  const found = useSignal<Item[] | undefined>(undefined);
  useEffect(() => {
    let isCurrent = true;
    const search = (): Promise<boolean> => act(async () => {
      const { items } = await call("timeline", { with: "@all", search: words, limit: RESULTS_MAX });
      if (isCurrent) found.value = items.filter(({ message }) => contactOf(message.identity));
    });
    const timer = setTimeout(search, SEARCH_DELAY_MS);
    found.value = undefined;
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [words, found]);
  const people = [...summaries.value.values()].filter((chat) => nameOf(chat).toLocaleLowerCase().includes(words.toLocaleLowerCase()));
  return (
    <>
      {people.length > 0 && <h2 class="section">{t("side-people")}</h2>}
      <ul>{people.map((chat) => <ChatRow key={chat.identity} chat={chat} />)}</ul>
      <h2 class="section">{t("side-messages")}</h2>
      <ul>
        {found.value?.map((item) => {
          const { identity, name, message_id } = item.message;
          return (
            <Row key={message_id} identity={identity} name={contactOf(identity)?.name ?? name} at={item.view.time} lead={item.file && <Thumbnail id={message_id} file={item.file} />} onClick={() => go({ screen: "chat", who: identity, around: message_id })}>
              <Byline item={item} />
              <bdi>{summary(item)}</bdi>
            </Row>
          );
        })}
      </ul>
      <p class="hint" role="status">{!found.value ? t("side-searching") : found.value.length === 0 && t("side-nothing-found")}</p>
    </>
  );
}
