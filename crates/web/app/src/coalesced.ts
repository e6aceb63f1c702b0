// Reads that many events ask for at once.

/**
 * Returns a function that runs `work`, at most once at a time. Calls during a run share one further
 * run. A caller waits only for that one, because a stream of events can ask for runs without end.
 */
export function coalesced(work: () => Promise<void>): () => Promise<void> {
  let running: Promise<void> | undefined;
  let next: Promise<void> | undefined;
  const run = (): Promise<void> => {
    next = undefined;
    // A read fails only while the engine restarts, and the `store` event repeats it.
    running = work().catch(() => {}).then(() => (running = undefined));
    return running;
  };
  return () => next ?? (running ? (next = running.then(run)) : run());
}
