// Somebody who is not a contact: their request, or their presence nearby.

import type { JSX } from "preact";
import { Notices, useView } from "../chat/view";
import { Portrait } from "../group/face";
import { t } from "../i18n";
import { back, replace } from "../navigation";
import { call } from "../node";
import type { Contact } from "../protocol";
import { nearby, refresh, requests } from "../state";
import { Details, Field, Form, Screen } from "../ui/layout";
import { act } from "../ui/overlays";

/** Opens the chat with a contact who has just been added. */
export async function openNew(adding: Promise<{ contact: Contact }>): Promise<void> {
  const { contact } = await adding;
  await refresh();
  replace({ screen: "chat", who: contact.identity });
}

export function Stranger({ identity }: { identity: string }): JSX.Element {
  const view = useView(identity);
  const request = requests.value.find((other) => other.identity === identity);
  const neighbour = nearby.value.find((other) => other.identity === identity);
  const name = request?.own_name ?? neighbour?.own_name ?? "";
  const face = view?.face;
  const leave = (verb: "decline" | "block") => (): Promise<boolean> => act(() => call(verb, { who: identity }).then(back));
  if (!request && !neighbour) return <Screen title={t("people-request-head")}><p>{t("people-request-gone")}</p></Screen>;
  const [named, nameless] = request ? ["people-request-title", "people-request-title-nameless"] : ["people-hello-title", "people-hello-title-nameless"];
  return (
    <Screen title={t(request ? "people-request-head" : "side-nearby")}>
      <Portrait person={{ identity, name, face }} size="large" />
      <h2 class="center">{t(name ? named : nameless, { name })}</h2>
      {face?.digits && <p class="soft center">{t("people-digits", { digits: face.digits })}</p>}
      <Notices view={view} />
      {/* No one is accepted before the warnings are known. */}
      {!view ? null : request ? (
        <>
          {request.text && <p class="card text" dir="auto">{request.text}</p>}
          <p class="soft">{t("people-request-learn")}</p>
          <Form submit={t("people-request-accept")} onSubmit={() => openNew(call("accept", { who: identity }))} />
          <div class="pair">
            <button type="button" class="button" onClick={leave("decline")}>{t("people-request-ignore")}</button>
            <button type="button" class="button bad" onClick={leave("block")}>{t("people-request-block")}</button>
          </div>
        </>
      ) : (
        <Form submit={t("side-say-hello")} onSubmit={(text) => openNew(call("add", { address: identity, text: text("text").trim() }))}>
          <Field label={t("people-add-words-hint")} name="text" isOptional />
          <p class="soft">{t("people-hello-learn")}</p>
        </Form>
      )}
      {!face?.digits && <Details>{t("people-digits", { digits: identity.slice(0, 8) })}</Details>}
    </Screen>
  );
}
