// Gestures, which Playwright's touchscreen lacks.

/** Puts fingers down, moves them and lifts them. Each step has an `[x, y]` for each finger. */
export async function touch({ driver: { context, page } }, ...steps) {
  const session = await context.newCDPSession(page);
  const send = (type, points) => session.send("Input.dispatchTouchEvent", { type, touchPoints: points.map(([x, y], id) => ({ x, y, id })) });
  for (const [at, points] of steps.entries()) await send(at === 0 ? "touchStart" : "touchMove", points);
  await send("touchEnd", []);
  await session.detach();
}
