// A push service in the test's namespace. Firefox subscribes to it as to Mozilla's. Chromium cannot
// be pointed at one, so its subscription is a stand-in, and the debugger delivers its pushes.

import { createDecipheriv, createECDH, createPublicKey, hkdfSync, randomBytes, randomUUID, verify } from "node:crypto";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { WebSocketServer } from "ws";

export const PUSH_HOST = "10.77.0.1:9443";
export const FIREFOX_PREFERENCES = {
  "dom.push.serverURL": "ws://127.0.0.1:9080/",
  "dom.push.testing.allowInsecureServerURL": true,
  "dom.push.connection.enabled": true,
  "permissions.default.desktop-notification": 1,
  "alerts.useSystemBackend": false,
};

function isSignedBy(point, authorization) {
  const [, signed, signature] = /^vapid t=(.*)\.(.*), k=/.exec(authorization);
  const key = createPublicKey({ format: "jwk", key: { kty: "EC", crv: "P-256", x: point.toString("base64url", 1, 33), y: point.toString("base64url", 33) } });
  return verify("sha256", Buffer.from(signed), { key, dsaEncoding: "ieee-p1363" }, Buffer.from(signature, "base64url"));
}

function decrypt(body, own, auth) {
  const [salt, theirs] = [body.subarray(0, 16), body.subarray(21, 86)];
  const secret = hkdfSync("sha256", own.computeSecret(theirs), auth, Buffer.concat([Buffer.from("WebPush: info\0"), own.getPublicKey(), theirs]), 32);
  const derive = (name, length) => Buffer.from(hkdfSync("sha256", secret, salt, `Content-Encoding: ${name}\0`, length));
  const cipher = createDecipheriv("aes-128-gcm", derive("aes128gcm", 16), derive("nonce", 12)).setAuthTag(body.subarray(-16));
  const plain = Buffer.concat([cipher.update(body.subarray(86, -16)), cipher.final()]);
  return String(plain.subarray(0, plain.lastIndexOf(2)));
}

export class PushService {
  /** By endpoint. */
  subscriptions = new Map();
  /** The time of each request. */
  pushes = [];
  /** The number of pushes that the browser has taken. In Chromium, its service worker is done with them. */
  handled = 0;

  constructor(network, relay) {
    const [cert, key] = ["chain.pem", "key.pem"].map((name) => readFileSync(join(relay.folder, name)));
    const server = createServer({ cert, key }, async (request, response) => {
      const [body, subscription] = [await buffer(request), this.subscriptions.get(`https://${PUSH_HOST}${request.url}`)];
      this.pushes.push(Date.now());
      const status = !subscription ? 410 : isSignedBy(subscription.key, request.headers.authorization) ? 201 : 403;
      if (status === 201) await subscription.deliver(body);
      response.writeHead(status).end();
    }).listen(9443, "10.77.0.1");
    const sockets = new WebSocketServer({ host: "127.0.0.1", port: 9080 }).on("connection", (socket) => this.#serveFirefox(socket));
    network.atEnd(() => (server.closeAllConnections(), server.close(), sockets.close()));
  }

  #serveFirefox(socket) {
    this.socket = socket.on("error", () => {});
    const send = (message) => this.socket.send(JSON.stringify(message));
    socket.on("message", (text) => {
      const { messageType, channelID, key } = JSON.parse(text);
      const pushEndpoint = `https://${PUSH_HOST}/${channelID}`;
      const deliver = (body) => send({ messageType: "notification", channelID, version: randomUUID(), data: body.toString("base64url"), headers: { encoding: "aes128gcm" } });
      if (messageType === "ack") this.handled += 1;
      if (messageType === "register") this.subscriptions.set(pushEndpoint, { key: Buffer.from(key, "base64url"), deliver });
      if (messageType === "unregister") this.subscriptions.delete(pushEndpoint);
      if (["hello", "register", "unregister"].includes(messageType)) send({ messageType, channelID, pushEndpoint, status: 200, uaid: "0".repeat(32), use_webpush: true });
    });
  }

  async serveChromium({ context, page }, origin) {
    const [own, auth, session] = [createECDH("prime256v1"), randomBytes(16), await context.newCDPSession(page)];
    let registrationId;
    session.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => (registrationId ??= registrations.find(({ scopeURL }) => scopeURL.startsWith(origin))?.registrationId));
    await session.send("ServiceWorker.enable");
    session.on("BackgroundService.backgroundServiceEventReceived", ({ backgroundServiceEvent: { eventName } }) => (this.handled += Number(eventName === "Push event completed")));
    await session.send("BackgroundService.startObserving", { service: "pushMessaging" });
    await session.send("BackgroundService.setRecording", { service: "pushMessaging", shouldRecord: true });
    await context.grantPermissions(["notifications"]);
    const deliver = (body) => session.send("ServiceWorker.deliverPushMessage", { origin, registrationId, data: decrypt(body, own, auth) });
    let current;
    await context.exposeFunction("pushService", (key) => {
      if (key) this.subscriptions.delete(current);
      if (key?.length) this.subscriptions.set((current = `https://${PUSH_HOST}/${randomUUID()}`), { key: Buffer.from(key), deliver });
      return this.subscriptions.has(current) ? current : undefined;
    });
    await context.addInitScript((keys) => {
      const ask = async (key) => {
        const endpoint = await globalThis.pushService(key);
        return endpoint ? { endpoint, getKey: (name) => Uint8Array.from(keys[name]).buffer, unsubscribe: () => ask([]) } : null;
      };
      Object.assign(globalThis.PushManager?.prototype ?? {}, { getSubscription: () => ask(), subscribe: ({ applicationServerKey }) => ask([...applicationServerKey]) });
    }, { p256dh: [...own.generateKeys()], auth: [...auth] });
  }
}
