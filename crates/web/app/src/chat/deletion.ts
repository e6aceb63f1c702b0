// Removes what still shows a message after it was deleted or has expired.

import { useEffect } from "preact/hooks";
import { RequestError, call, coalesced, onEvent } from "../node";
import type { Item } from "../protocol";
import { closeSheet } from "../ui/overlays";

export function hasContent({ kind }: Item): boolean {
  return kind === "text" || kind === "file";
}

async function isGone(id: string): Promise<boolean> {
  try {
    return !hasContent((await call("item", { message_id: id })).item);
  } catch (error) {
    return error instanceof RequestError && error.kind === "no_such_message";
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
