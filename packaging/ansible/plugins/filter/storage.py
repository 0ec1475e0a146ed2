# SPDX-License-Identifier: GPL-2.0-or-later
"""The filters of the role storage. They check what an argument specification cannot express, and sort the disks by host."""
from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from typing import Any, Callable, Dict, Iterable, Iterator

from ansible_collections.vxha.cluster.plugins.module_utils.sizes import SIZE_FORM, sectors_of

Entry = Dict[str, Any]

NAME = re.compile(r"[A-Za-z0-9_.-]{1,31}")
NAME_FORM = "a name has 1 to 31 letters, digits, '_', '-' and '.'."
RESOURCE_ID = re.compile(r"[A-Za-z_][A-Za-z0-9_.-]*")
ID_FORM = "Pacemaker needs an id that begins with a letter, and has only letters, digits, '_', '-' and '.'"


def repeated(items: Iterable[str]) -> list[str]:
    return [item for item, count in Counter(items).items() if count > 1]


def group_errors(group: Entry, hosts: list[str]) -> Iterator[str]:
    if not NAME.fullmatch(str(group["name"])):
        yield f"Group {group['name']}: {NAME_FORM}"
    for name, disk in group["disks"].items():
        subject = f"Disk {name} of group {group['name']}"
        if not NAME.fullmatch(str(name)):
            yield f"{subject}: {NAME_FORM}"
        if isinstance(disk, Mapping) and set(disk) == {"host", "device"} and disk["device"]:
            if disk["host"] not in hosts:
                yield f"{subject}: the inventory has no host {disk['host']}."
        elif not isinstance(disk, (str, int)) or disk == "":
            yield f"{subject} must be a device, or a mapping with host and device."


def is_mounted(volume: Entry) -> bool:
    return "mount" in volume and volume.get("state", "present") == "present"


def resource_id(volume: Entry) -> str:
    return str(volume.get("resource", volume["name"]))


def volume_errors(volume: Entry, manages_resources: bool) -> Iterator[str]:
    subject = f"Volume {volume['group']}/{volume['name']}"
    if not NAME.fullmatch(str(volume["name"])):
        yield f"{subject}: {NAME_FORM}"
    if volume.get("state") == "absent":
        return
    if volume.get("size") is not None and sectors_of(str(volume["size"])) == 0:
        yield f"{subject}: {SIZE_FORM}"
    if volume.get("mirrors") is not None and int(volume["mirrors"]) < 1:
        yield f"{subject}: mirrors must be at least 1."
    if not is_mounted(volume) or not manages_resources:
        return
    if not volume.get("fstype"):
        yield f"{subject}: mount needs fstype."
    if not str(volume["mount"]).startswith("/"):
        yield f"{subject}: mount must be an absolute path."
    if not RESOURCE_ID.fullmatch(resource_id(volume)):
        yield f"{subject}: {ID_FORM}. Give the volume one with the option resource."


def storage_errors(groups: list[Entry], volumes: list[Entry], fence_devices: list[Entry], hosts: list[str],
                   manages_resources: bool) -> list[str]:
    errors = [error for group in groups for error in group_errors(group, hosts)]
    errors += [error for volume in volumes for error in volume_errors(volume, manages_resources)]
    devices = [f"{disk.get('device')} of {disk.get('host')}" if isinstance(disk, Mapping) else str(disk)
               for group in groups for disk in group["disks"].values()]
    errors += [f"Device {device} is declared twice." for device in repeated(devices)]
    errors += [f"Volume {name} is declared twice." for name in repeated(f"{item['group']}/{item['name']}" for item in volumes)]
    if manages_resources:
        fence_ids = [str(device["id"]) for device in fence_devices]
        errors += [f"Fence device {name}: {ID_FORM}." for name in fence_ids if not RESOURCE_ID.fullmatch(name)]
        mounted = [volume for volume in volumes if is_mounted(volume)]
        errors += [f"Two volumes have the mount point {path}." for path in repeated(str(item["mount"]) for item in mounted)]
        errors += [f"Two resources would have the id {name}. The option resource gives that of a volume another one."
                   for name in repeated([*fence_ids, *map(resource_id, mounted)])]
    return errors


def local_devices(groups: list[Entry], host: str) -> list[str]:
    return [str(disk["device"]) for group in groups for disk in group["disks"].values()
            if isinstance(disk, Mapping) and disk["host"] == host]


def needs_disks(groups: list[Entry], host: str, nodes: list[str]) -> bool:
    """Returns whether the host must have a device. A name such as n2_sdb is that of a disk which the node n2 exports."""
    exported = tuple(f"{str(node).split('.')[0]}_" for node in nodes)
    return any(disk.get("host") == host if isinstance(disk, Mapping) else not str(disk).startswith(exported)
               for group in groups for disk in group["disks"].values())


def with_disk_ids(disks: Entry, hostvars: Mapping[str, Any]) -> Entry:
    """Adds to each local disk the id that its host has registered in vxha_exports, if the host has taken part."""
    def complete(disk: Entry) -> Entry:
        exports = hostvars[disk["host"]].get("vxha_exports", {"skipped": True})
        return dict(disk) if exports.get("skipped") else {**disk, "id": exports.get("ids", {}).get(str(disk["device"]), "")}

    return {name: complete(dict(disk)) if isinstance(disk, Mapping) else disk for name, disk in disks.items()}


class FilterModule:
    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"storage_errors": storage_errors, "local_devices": local_devices, "needs_disks": needs_disks,
                "with_disk_ids": with_disk_ids}
