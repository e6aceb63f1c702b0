// The group "Hikers". Ann has a phone, and her only contact is Hana, who knows all the others.

import { until } from "./network.js";
import { Phone } from "./phone.js";

export const [group, to] = ["Hikers", "group:Hikers"];

async function accept(node) {
  await until("the invitation", async () => (await node.call("groups")).groups.length > 0);
  await node.call("group_change", { group, action: "accept" });
}

export class Hikers {
  /** Leaves Ann in her chat list. */
  static async meet(network, options) {
    const hana = await network.node("Hana");
    const ann = await Phone.join(network, "Ann", hana, options);
    await ann.tap("Back");
    return Object.assign(new Hikers(), { network, hana, ann });
  }

  /** Hana creates the group. Leaves Ann in its chat. */
  async foundedByHana() {
    await this.hana.call("group_create", { name: group, people: ["Ann"] });
    await this.ann.tap(group, "Join group");
    await this.hasRole(this.ann, "member");
    return this;
  }

  /** Ann creates the group, and makes Hana an admin. Leaves Ann in its chat. */
  async foundedByAnn() {
    await this.ann.tap("New", "New group", "Hana");
    await this.ann.type("Group name", group);
    await this.ann.tap("Create group");
    await accept(this.hana);
    await this.ann.sees("2 members");
    await this.ann.tap("More", "Group details", "Hana", "Make admin", "Back");
    await this.hasRole(this.hana, "admin");
    return this;
  }

  /** Starts a node that calls itself `name`, which Hana invites. */
  async add(name, folder = name) {
    const node = await this.network.node(folder, { prepare: (fresh) => fresh.cli("init", "--name", name) });
    await this.hana.call("add", { address: node.identity, name: folder });
    await node.accept("Hana");
    await until("the invitation", () => this.hana.call("group_change", { group, action: "add", who: node.identity }));
    await accept(node);
    await this.hasRole(node, "member");
    return node;
  }

  /** Waits until Hana's node sees this role, or with `undefined` none. */
  hasRole({ identity }, role) {
    return until(`the role ${role}`, async () => (await this.hana.call("group", { group })).members.find((one) => one.identity === identity)?.role === role);
  }
}
