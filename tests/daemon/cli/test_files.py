"""Input files in the encodings and formats that editors and spreadsheets produce.

Each variant must give the same result, or an error that names the file and line."""

import json
import os
import pathlib
import subprocess
import textwrap

import pytest

from lib.assertions import expect
from lib.inputs import FIRST_ACCOUNT, accounts_of, genesis_of, init_words, key_of, people, save
from lib.network import Failure, refuses


def spellings(context, text):
    """Save `text` with each common encoding and line ending, and return the paths."""
    return [save(context, (mark + text).replace("\n", end).encode(encoding))
            for encoding, mark, end in [("utf-8-sig", "", "\r\n"), ("utf-8", "", "\r"),
                                        ("utf-16", "", "\r\n"), ("utf-16-be", "\ufeff", "\n"),
                                        ("utf-32", "", "\n")]]


def test_files_accounts(context):
    """A member list gives the same accounts in every format, and a missing, duplicate
    or ambiguous value is reported with its line number."""
    here = people(context, "Zoë_Müller", "bo")
    zoe, bo = key_of(here, "Zoë_Müller"), key_of(here, "bo")
    wanted = [("Zoë Müller", zoe, "1200000000", "500"),
              ("bo", bo, "7000000", "0")]
    german = "Points;Town;Name;Tokens\n0,5;Ulm;Zoë Müller;1.200\n;;;\n;;bo;7\n"
    legacy = save(context, german.encode("cp1252"))
    for words in [*zip(spellings(context, german)),
                  [legacy, "--encoding", "windows-1252"],
                  [save(context, german.encode("utf-16-le")), "--encoding", "utf-16le"],
                  [save(context, '"Public key","name","stake","reputation"\n'
                        f'0x{zoe.upper()},"Zoë Müller","1,200",.5\n,bo,7,0')]]:
        expect(words[0], accounts_of(context, here, *words), wanted)
    expect("thousands", accounts_of(
        context, here, save(context, f"name;stake\n{bo};1.200\n"),
        "--decimal", "comma"), [("", bo, "1200000000", "0")])
    refuses(here.cli, [
        (init_words(context, "--accounts", save(context, content)), code, says)
        for content, code, says in [
            (german.encode("cp1252"), 6, "given:2: found a byte that is not valid in UTF-8"),
            (german.encode("utf-16-le"), 6, "name its encoding, as in --encoding utf-16le"),
            ("name,stake\nbo,\n", 6, "given:2: stake is empty"),
            ("name,stake\n,1\n", 6, "given:2: the row has neither a name nor a key"),
            ("name;stake\nbo;1.200\n", 6, "--decimal"),
            ("name\nbo\n", 6, 'no column "stake"'),
            ("name,stake\nbo,1\nBO,1\n", 6, 'given:3: duplicate name "BO"'),
            (f"name,stake\nbo,1\n\n{bo},1\n", 6, "first seen on line 2"),
            (f"key,stake\n{bo[1:]},1\n", 6, "invalid public key"),
            ("name,stake\nbo,1\nnobody,1\n", 5, "given:3: no nobody.key"),
            (f"name,stake\nbo,x{'李' * 30}\n", 6, "is not a valid number"),
            (b"PK\3\4\0xl/workbook.xml", 6, "a workbook as CSV")]])


def test_files_names_of_keys(context):
    """A key whose name is not a valid member name still gets its account and its
    council seat."""
    names = ["Ann", "ann", "202600000001"]
    here = people(context, *names)
    keys = [key_of(here, name) for name in names]
    listed = "name,stake\n" + "".join(f"{name},1\n" for name in names)
    genesis = genesis_of(context, here, "--accounts", save(context, listed),
                         "--council", "threshold=1 ann")
    expect("the accounts", [(row["name"], row["key"])
                            for row in genesis["accounts"]],
           list(zip(["Ann", "", ""], keys)))
    expect("the seat", genesis["council"]["members"], [keys[1]])
    refuses(here.cli, [
        (init_words(context, "--accounts", save(context, listed + "Ann,1\n")),
         6, "first seen on line 2"),
        (init_words(context, "--accounts", save(context, listed), "--preset",
                    "members"), 6, "first seen on line 2")])


def test_files_escapes(context):
    """Terminal escape sequences in a file's name or content are never printed raw."""
    here, words = people(context), init_words(context)
    here.cli(*words, expect=0)
    genesis = save(context, pathlib.Path(words[1], "genesis.json").read_bytes(),
                   "\x1b[2J")
    accounts = save(context, "name,stake,\x1b[2J\n")
    for words in [*(["genesis", "show", genesis, "-o", form]
                    for form in ("table", "tsv", "csv")),
                  init_words(context, "--preset", "tokens", "--accounts", accounts)]:
        said = subprocess.check_output(
            [os.path.join(context.build, "bcai-gov"), *words],
            stderr=subprocess.STDOUT)
        expect(f"{said}", [b"[2J" in said, b"\x1b" in said], [True, False])


def test_files_of_a_node(context):
    """Genesis, founder entry and configuration files are read in every encoding, and an
    invalid genesis is detected before the daemon starts."""
    here = people(context, "bo")
    words = init_words(context, "--accounts", save(context, "name,stake\nbo,1"))
    made, node = here.cli(*words, expect=0).data, words[:2]
    genesis = pathlib.Path(node[1], "genesis.json")
    for path in spellings(context, genesis.read_text()):
        expect(path, here.cli("genesis", "show", path, expect=0)
               .data["genesis_hash"], made["genesis_hash"])
    entry = here.cli(*node, "genesis", "entry", "--chain-id", "coop", "--name",
                     "one", "--address", "127.0.0.1:1", expect=0).data
    for path in spellings(context, json.dumps(entry, indent=1)):
        expect(path, here.cli("genesis", "make", path, "--file", path + ".json", *FIRST_ACCOUNT,
                              expect=0).data["validators"][0]["key"],
               made["node_id"])
    for path in spellings(context, "# für Zoë\nlog_level: debug\n"):
        rows = here.cli(*node, "config", "show", path, expect=0).data
        expect(path, [row["value"] for row in rows
                      if row["key"] == "log_level"], ["debug"])

    doubled = json.loads(genesis.read_text())
    doubled["accounts"].append({**doubled["accounts"][0], "name": "again"})
    genesis.write_text(json.dumps(doubled))
    refuses(here.cli, [
        ([*init_words(context)[:3], "--genesis", str(genesis)], 6, "account"),
        ([*node, "config", "check"], 6, "genesis.json")])
    expect("doctor", [row["ok"] for row in here.cli(*node, "doctor").data
                      if row["name"] == "genesis"], [False])


@pytest.mark.slow
def test_files_passphrase(context):
    """A passphrase file saved on Windows or macOS decrypts the key, and --check-config
    reports a wrong passphrase."""
    here = people(context)
    words = init_words(context, "--passphrase-file", save(context, "Zoë\n"))
    here.cli(*words, expect=0)
    for content, code in [("Zoe\u0308\r\n".encode("utf-16"), 0),
                          ("Zoë\n".encode("utf-16-le"), 0), ("Zoe", 78)]:
        expect("--check-config", subprocess.run(
            [os.path.join(context.build, "bcai-govd"), *words[:2], "--set",
             f"passphrase_file={save(context, content)}", "--check-config"],
            capture_output=True, check=False).returncode, code)
    refuses(here.cli, [(["key", "new", "x", "--passphrase-file",
                         save(context, blank)], 4, "is empty")
                       for blank in ("\ufeff\r\n", "\r\n".encode("utf-16-le"))])


def test_files_key_import(context):
    """`key import` restores the same key from `key export` output, a retyped seed or a
    key file."""
    here = people(context, "ann")
    here.cli("key", "new", "payer", "--evm", expect=0)
    ann, payer = (here.cli("key", "export", name, "--yes", expect=0).data
                  for name in ("ann", "payer"))
    paper = textwrap.fill(" ".join(textwrap.wrap(ann["seed"].upper(), 4)), 20)
    file = pathlib.Path(here.keys, "ann.key").read_bytes()
    for number, path in enumerate([
            *spellings(context, paper), save(context, json.dumps(ann)),
            save(context, file)]):
        os.chmod(path, 0o644)  # As a browser saves it.
        expect(path, here.cli("key", "import", f"k{number}", path, expect=0)
               .data["public_key"], ann["public_key"])
    for words, given in [(["a"], json.dumps(payer)),
                         (["b", "--evm"], "0x" + payer["seed"])]:
        expect("address", here.cli("key", "import", *words, stdin=given,
                                   expect=0).data["address"], payer["address"])
    expect("a note on a wallet's secret", "--evm" in here.cli(
        "key", "import", "c", stdin="0x" + payer["seed"], expect=0).err, True)
    secret = {"BCAI_GOV_PASSPHRASE": "a long word"}
    here.cli("key", "import", "sealed", save(context, file), "--encrypt",
             environment=secret, expect=0)
    here.cli("key", "import", "copy", os.path.join(here.keys, "sealed.key"),
             expect=0)
    copy = here.cli("key", "export", "copy", "--yes", environment=secret,
                    expect=0).data
    expect("the copy", [copy["encrypted"], copy["seed"]], [True, ann["seed"]])
    refuses(here.cli, [
        (["key", "import", name, save(context, content)], code, says)
        for name, content, code, says in [
            ("ann", payer["seed"], 1, "ann.key"),
            ("x", ann["seed"][2:], 1, "62 hex digits"),
            ("x", paper[:-1] + "O", 1, "given:4: invalid character after 63"),
            ("x", json.dumps({**ann, "seed": payer["seed"]}), 6, "does not match"),
            ("x", file[:-1], 6, "given")]] + [
        (["key", "import", "x", ann["seed"]], 3, "in a file or on stdin")])


def test_files_texts_and_receipts(context):
    """Descriptions, transactions and receipts are read intact in every encoding, and a
    description with control characters is rejected."""
    node = context.network(validators=1).nodes[0]
    submit = ["proposal", "submit", "--as", "henry_dao", "--title", "Roof",
              "--dry-run", "--description-file"]
    text = "A new roof.\n\nIt costs 900 €.\n"
    for words in [*zip(spellings(context, text)),
                  [save(context, text.encode("cp1252")), "--encoding=cp1252"]]:
        raw = node.cli(*submit, *words, expect=0).data["raw"]
        expect(words[0], node.cli("tx", "decode", raw, expect=0)
               .data["description"], text)
    for content in "A roof.\nAnd\0 a door.", "A roof.\n\x1b[2J":
        error = node.cli(*submit, save(context, content),
                         expect=1).data["error"]
        if "given:2: " not in error["message"] or "transaction" in str(error):
            raise Failure(f"{error}")
    for path in [*spellings(context, "\n 0x" + textwrap.fill(raw, 71)),
                 save(context, bytes.fromhex(raw))]:
        expect(path, node.cli("tx", "decode", path, expect=0)
               .data["description"], text)
    expect("half a byte", node.cli("tx", "decode", "-", stdin="0a1", expect=1)
           .data["error"]["message"], "stdin is incomplete: it has 3 hex digits")
    sent = node.cli("tx", "submit", raw, expect=0).data
    receipt = json.dumps(node.cli("receipt", "get", sent["tx"], expect=0).data,
                         indent=1)
    verify = ["--data-dir", node.folder, "receipt", "verify"]
    for path in spellings(context, "\n" + receipt):
        expect(path, node.cli(*verify, path, expect=0).data["tx"], sent["tx"])
    cut = node.cli(*verify, save(context, receipt[:20]))
    if "given:2: " not in cut.data["error"]["message"]:
        raise Failure(f"{cut}")
