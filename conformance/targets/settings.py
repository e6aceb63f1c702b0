"""Converts the {settings} of spec/annex-targets.md, section 4, for the reference binaries.

`settings.py node PORT [FILE]` prints a settings.toml, and `settings.py relay PORT [FILE]` prints
options. Without a file, it uses the annex's defaults for the wire profile.
"""

import json
import sys

MIB = 1024 * 1024


def node(port, settings):
    def value(name, otherwise):
        return json.dumps(settings.pop(name, otherwise))

    lines = [
        "[network]",
        f"tcp_port = {port}",
        f"interfaces = {value('interfaces', ['lo'])}",
        f"beacons = {value('beacons', True)}",
        f"mdns = {value('mdns', False)}",
        f"visibility = {value('visibility', 'everyone')}",
        *(["carry_for_everyone = true"] if settings.pop("carry_for_everyone", False) else []),
        "[user]",
        'username = "Target"',
        "[messages]",
        f"read_receipts = {value('read_receipts', False)}",
        f"request_receipts = {value('request_receipts', True)}",
    ]
    groups = {"member_requests": "member_requests", "group_mib": "storage_mib",
              "all_groups_mib": "total_storage_mib"}
    if groups.keys() & settings:
        lines.append("[groups]")
        for name in sorted(groups.keys() & settings):
            lines.append(f"{groups[name]} = {value(name, None)}")
    if "safety" in settings:
        lines += ["[server]", f"safety_mode = {json.dumps(settings.pop('safety'))}"]
        if "tor_socks" in settings:
            lines.append(f'tor_socks = "socks5h://{settings.pop("tor_socks")}"')
    if "tor_control" in settings:
        lines += ["[tor]", f"control = {value('tor_control', None)}"]
    settings.pop("trusts", None)  # handled by the shell scripts
    for relay in settings.pop("relays", []):
        lines.append("[[relays]]")
        lines += [f"{name} = {json.dumps(relay[name])}" for name in ("url", "key")]
    return lines


def relay(port, settings):
    names = {"mailboxes": "mailboxes", "connections": "connections",
             "connections_per_source": "connections-per-source"}
    settings.pop("restored", None)  # handled by tortalk-relay.sh
    # The suite assumes the limits of spec/relay.md, section 9. The program's defaults are higher.
    settings.setdefault("connections", 512)
    settings.setdefault("connections_per_source", 32)
    options = [f"--{names[name]}={settings.pop(name)}" for name in sorted(names.keys() & settings)]
    for name, option in (("mailbox_bytes", "mailbox-mib"), ("total_bytes", "total-mib")):
        if name in settings:
            options.append(f"--{option}={-(-settings.pop(name) // MIB)}")
    settings.pop("trusts", None)  # handled by relay-data.sh
    options += [f"--push-host={host}" for host in settings.pop("push_hosts", [])]
    if "onion" in settings:
        options += [f"--authority=127.0.0.1:{port}", f"--authority={settings.pop('onion')}"]
    options += ["--stun-listen=127.0.0.1:0"] * settings.pop("stun_ports", 0)
    return options + ["--calls=1024", "--calls-per-source=16",
                      "--new-mailboxes=4096", "--new-mailboxes-per-source=64"]


def main():
    kind, port, *files = sys.argv[1:]
    settings = {}
    for file in files:
        with open(file, encoding="utf-8") as opened:
            settings = json.load(opened)
    lines = {"node": node, "relay": relay}[kind](port, settings)
    if settings:
        sys.exit(f"settings.py: no such setting of a {kind}: {', '.join(sorted(settings))}")
    print("\n".join(lines))


main()
