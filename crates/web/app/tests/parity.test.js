// Fails when the engine has an action or a request that the page neither uses nor explains here.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { ROOT } from "./support/network.js";

const IMPOSSIBLE = {
  "a browser has no Tor": "use_tor show_tor trust_network safety set_safety new_circuits trust open_invite close_invite",
  "a browser has no sockets": "dial add_peer remove_peer direct_links direct_link set_direct_consent connect disconnect phones set_phones diagnose login_page",
  "a page cannot open the system's settings": "network_settings set_clock",
  "a browser may erase a page, so it links no other device": "open_device_link confirm_device_link",
  "a page has no folders": "use_drive bundle packages save_file",
  "a page is no process with clients and a settings file": "events stop unsaved_settings",
  "a page is its engine's only client, which takes calls and hears of each": "take_calls current_call",
  "a page stays open, and shows the news as it arrives": "catch_up",
};
/** Requests for scripts and older clients, by the one that gives the page the same. */
const EQUIVALENT = {
  timeline: "history album",
  item: "message",
  chat_list: "chats successor contacts conversations",
  chat_view: "problems delays contact_relays",
  groups: "group",
  all_storage: "storage",
  file_bytes_max: "file_limits",
  invite: "address own_card",
  add: "import",
  connect_sound: "send_audio receive_audio",
};

const SOURCE = join(ROOT, "crates/web/app/src");
const read = (path) => readFileSync(join(SOURCE, path), "utf8");
const code = readdirSync(SOURCE, { recursive: true }).filter((path) => /\.tsx?$/.test(path)).map(read).join("\n");
const explained = [...Object.values(IMPOSSIBLE), ...Object.values(EQUIVALENT)].flatMap((names) => names.split(" "));

/** A test of `tortalk-api` keeps these types current. */
function actions(type) {
  return JSON.parse(`[${new RegExp(`type ${type} = (.*);`).exec(read("views.d.ts"))[1].replaceAll("|", ",")}]`).filter((name) => name !== "other");
}

function requests() {
  const [, variants] = /pub enum Request \{(.*?)\n\}/s.exec(readFileSync(join(ROOT, "crates/api/src/protocol/requests.rs"), "utf8"));
  return variants.match(/(?<=^ {4})[A-Z]\w*/gm).map((name) => name.replace(/\B[A-Z]/g, "_$&").toLowerCase());
}

test("the page offers every action of the engine that a browser can perform", () => {
  const unused = (names, pattern) => names.filter((name) => !new RegExp(pattern.replaceAll("NAME", name), "m").test(code));
  const missing = [
    ...unused(actions("MessageAction"), String.raw`(permits|permitting)\(\w+, "NAME"\)|^  \["NAME", "`),
    ...unused(actions("ChatAction"), String.raw`^    NAME: (\{ screen:|\(\) =>|showDetails)`),
    ...unused([...requests(), ...Object.keys(EQUIVALENT)], String.raw`(call|each|leave)\("NAME"|^  \["\w+", "NAME"`),
  ];
  assert.deepEqual(missing.toSorted(), explained.toSorted());
});

test("the page has a place for every action of a group", () => {
  const places = {
    'action: "add"': "add",
    '"link" : "open_link"': "link open_link",
    'action: "revoke_link"': "revoke_link",
    'action: "withdraw"': "withdraw",
    '"share_history" : "stop_sharing_history"': "share_history stop_sharing_history",
  };
  // The page draws each of the engine's offers for which it has an icon.
  const drawn = /const ICONS[^{]*\{([^}]*)/.exec(read("group/offers.tsx"))[1].match(/\w+(?=:)/g);
  const offered = [...drawn, ...Object.entries(places).flatMap(([place, names]) => (code.includes(place) ? names.split(" ") : []))];
  assert.deepEqual(offered.toSorted(), actions("GroupAction").toSorted());
});
