// The screens that create a group, and that change its picture, name and description.

import { useSignal } from "@preact/signals";
import { Camera } from "lucide";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { t } from "../i18n";
import { back, replace } from "../navigation";
import { call } from "../node";
import type { Group } from "../protocol";
import { checkName } from "../screens/start";
import { invitable, refresh, role } from "../state";
import { Avatar, AvatarOptions, chooseAvatar, usePictureUrl } from "../ui/avatar";
import { Icon } from "../ui/icon";
import { Field, Form, Screen } from "../ui/layout";
import { act, showToast } from "../ui/overlays";
import { PeoplePicker } from "./people";

export function NewGroup(): JSX.Element {
  const [people, picture] = [useSignal<string[]>([]), useSignal("")];
  const url = usePictureUrl(picture.value);
  const create = async (name: string): Promise<void> => {
    const created = await call("group_create", { name: checkName(name), people: people.value });
    await refresh();
    if (!("identity" in created)) return (back(), showToast(t("devices-group-waits")));
    const group = created.identity;
    replace({ screen: "chat", who: group });
    // The group exists by now, so a failure here must not lead to a second one.
    if (picture.value) await act(() => call("set_avatar", { group, data: picture.value }));
  };
  return (
    <Screen title={t("view-group-new")}>
      <Form submit={t("view-group-create")} onSubmit={(text) => create(text("name"))} onCancel={back}>
        <div class="naming field">
          {/* A linked device has no group yet to give the picture to. */}
          {role.value === "main" && (
            <button type="button" class="disc" aria-label={t("files-avatar-choose")} onClick={() => chooseAvatar((data) => (picture.value = data))}>
              {url ? <img src={url} alt="" /> : <Icon shape={Camera} />}
            </button>
          )}
          <input type="text" name="name" required autocomplete="off" aria-label={t("view-group-name")} placeholder={t("view-group-name")} />
        </div>
        <PeoplePicker people={invitable.value} chosen={people} />
      </Form>
    </Screen>
  );
}

export function EditGroup({ group: line }: { group: Group }): JSX.Element {
  // Only an edited field is sent, so that another admin's change of the other one stays.
  const { identity: group, name, description = "" } = useRef(line).current;
  const save = async (text: (field: string) => string): Promise<void> => {
    const [newName, newDescription] = [checkName(text("name")), text("description").replaceAll("\r\n", "\n").trim()];
    if (newDescription !== description) await call("group_describe", { group, description: newDescription });
    if (newName !== name) await call("group_set", { group, name: newName });
    await refresh();
    back();
  };
  return (
    <Screen title={t("view-group-edit")}>
      <Avatar identity={group} name={line.name} size="large" />
      <div><AvatarOptions group={group} /></div>
      <Form submit={t("settings-save")} onSubmit={save} onCancel={back}>
        <Field label={t("view-group-name")} name="name" value={name} />
        <label class="field">
          {t("view-group-description")}
          <textarea name="description" rows={4} dir="auto" defaultValue={description} />
        </label>
      </Form>
    </Screen>
  );
}
