// Deletes messages, and removes what still shows one after it was deleted or has expired.

import { useEffect } from "preact/hooks";
import { coalesced } from "../coalesced";
import { t } from "../i18n";
import { RequestError, call, onEvent } from "../node";
import type { Item } from "../protocol";
import { deletionText, groups } from "../state";
import { closeSheet, confirm } from "../ui/overlays";
import { permits } from "./labels";

export function confirmDeletion(items: Item[], onDone?: () => void): void {
  const isChangeable = items.length > 0 && items.every((item) => permits(item, "delete_for_everyone"));
  const ids = items.map(({ message }) => message.message_id);
  // One that has disappeared meanwhile does not make the others fail.
  const each = (request: "delete" | "delete_for_everyone") => (): Promise<unknown> => Promise.all(ids.map((message_id) => call(request, { message_id }).catch((error: unknown) => isMissing(error) || Promise.reject(error)))).then(onDone);
  const title = t("chat-delete-title", { count: items.length });
  const own = { [t("chat-delete-me")]: each("delete") };
  if (!isChangeable) return confirm(title, [t(deletionText("web-delete"))], own);
  const { identity, name } = items[0]!.message;
  const means = t(groups.value.has(identity) ? "web-delete-members" : "chat-delete-everyone-means", { name });
  confirm(title, [t(deletionText("web-delete")), t("chat-delete-copies")], { ...own, [t("chat-delete-everyone")]: each("delete_for_everyone") }, [means]);
}

export function hasContent({ kind }: Item): boolean {
  return kind === "text" || kind === "file";
}

/** Returns the messages that still exist, as they are now, in the order of their chat. */
export async function reread(ids: string[]): Promise<Item[]> {
  const found = await Promise.all(ids.map((message_id) => call("item", { message_id }).then(({ item }) => [item], () => [])));
  return found.flat().sort((one, other) => one.message.row - other.message.row);
}

function isMissing(error: unknown): boolean {
  return error instanceof RequestError && error.kind === "no_such_message";
}

export async function isGone(id: string): Promise<boolean> {
  try {
    return !hasContent((await call("item", { message_id: id })).item);
  } catch (error) {
    return isMissing(error);
  }
}

/** Calls `onGone` when the message `id` loses its content. */
export function useDeletion(id: string | undefined, onGone: () => void): void {
  useEffect(() => {
    if (id === undefined) return;
    let isMounted = true;
    const check = coalesced(async () => {
      if ((await isGone(id)) && isMounted) onGone();
    });
    void check();
    const unsubscribe = onEvent(() => void check());
    return () => {
      isMounted = false;
      unsubscribe();
    };
  }, [id]);
}

/** Closes the sheet that contains it when the message `id` loses its content. */
export function CloseOnDeletion({ id }: { id: string }): null {
  useDeletion(id, closeSheet);
  return null;
}
