"""Modules other than SoftHSM: imitations of devices, and NSS's software token.

NSS_LIBRARIES names the directory of another NSS than the system's. Older versions, such as that of
Debian 12, lack Ed25519."""

import glob
import os
import pathlib
import subprocess
import sys

from lib.assertions import expect, expect_in
from lib.basics import Skip
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine
from lib.preload import preload
from lib.softhsm import PIN, Token

CREATE_NSS_TOKEN = """
import ctypes, sys
nss = ctypes.CDLL(sys.argv[1])
nss.PK11_GetInternalKeySlot.restype = ctypes.c_void_p
assert nss.NSS_InitReadWrite(sys.argv[2].encode()) == 0
slot = ctypes.c_void_p(nss.PK11_GetInternalKeySlot())
assert nss.PK11_InitPin(slot, b"", sys.argv[3].encode()) == 0
print(nss.PK11_DoesMechanism(slot, ctypes.c_ulong(0x1057)))  # CKM_EDDSA
"""


class Node:
    """A data directory whose commands find one module, under the name `device`."""

    def __init__(self, context, configuration=None):
        self.token = Token(context)
        library = preload(context, "tokendevice.so")
        modules = pathlib.Path(context.folder, "modules")
        modules.mkdir()
        (modules / "device.module").write_text(configuration or f"module: {library}\n")
        self.environment = {"LD_PRELOAD": library, "TOKEN_MODULES": str(modules)}
        self.folder = pathlib.Path(context.folder, "node")
        self.file = self.folder / "keys" / "node.key"
        self.cli = CommandLine(context.build, str(self.file.parent)).cli
        self.run("init", "--chain-id", "trial", *FIRST_ACCOUNT)
        self.node_id = self.run("key", "show", "node").data["public_key"]

    def run(self, *words, code=0, device=""):
        return self.cli("--data-dir", str(self.folder), *words, expect=code,
                        environment={**self.environment, "TOKEN_DEVICE": device})

    def move(self, uri, device=""):
        key = self.run("key", "attach", "node", uri, "--move", device=device).data
        expect("the node ID", key["public_key"], self.node_id)
        self.run("key", "check", "node", device=device)
        return key["pkcs11_uri"]

    def fail_to_move(self, uri, device=""):
        before = self.file.read_bytes()
        error = self.run("key", "attach", "node", uri, "--move", code=1, device=device).data["error"]
        expect("node.key", self.file.read_bytes(), before)
        return error


def test_node_key_moves_only_into_a_device_that_keeps_it(context):
    """A refused or forgotten import leaves the key file. A YubiHSM 2 accepts only the private key,
    and the URI has the length that p11tool prints."""
    node = Node(context)
    uri = ("pkcs11:model=SoftHSM%20v2;manufacturer=SoftHSM%20project;token=gov;"
           f"id={'%01' * 20};object=validator%20key;type=private?module-name=device")
    expect_in("key export node", node.fail_to_move(uri, "yubikey")["hint"])
    expect_in("no private key", node.fail_to_move(uri, "volatile")["message"])
    expect("the stored URI", node.move(uri, "yubihsm"), uri.replace(";type=private", ""))
    node.run("key", "attach", "node", uri, device="yubihsm")


def test_node_key_and_nss(context):
    """The key moves into NSS, or stays in its file if this NSS lacks Ed25519."""
    folder = os.environ.get("NSS_LIBRARIES", "/usr/lib/*-linux-gnu*")
    found = glob.glob(f"{folder}/libsoftokn3.so")
    if not found:
        raise Skip("needs the package libnss3")
    database = f"sql:{context.folder}"
    has_ed25519 = int(subprocess.check_output(
        [sys.executable, "-c", CREATE_NSS_TOKEN, found[0].replace("softokn3", "nss3"), database, PIN]))
    node = Node(context, f"module: {found[0]}\nx-init-reserved: configdir='{database}'\n")
    uri = "pkcs11:token=NSS%20Certificate%20DB;object=node?module-name=device"
    if not has_ed25519:
        expect_in("supports Ed25519", node.fail_to_move(uri)["hint"])
        print(f"{found[0]} lacks Ed25519, so only the refusal was tested")
        return
    node.move(uri)
    key = node.run("key", "attach", "copy", uri).data
    expect("the public object", key["public_key"], node.node_id)
