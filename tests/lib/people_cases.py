"""Lists of people, with the result that the command line and the web app must both give."""

import re
from typing import NamedTuple


class Case(NamedTuple):
    """`names` is None if the list is refused. A message is a kind and a line number."""

    text: str
    names: list[str] | None
    messages: str = ""


KEY = "ab" * 32
ADDRESS = "cd" * 20
CASES = [
    Case("Name\tE-Mail\nZed\tz@x\n\nAnn\ta@x", ["Zed", "Ann"]),
    Case('\ufeffname\r\nLee, Ann\r\n\u00a0Bo "B" Ek \r\n\'=1+1\r\n',
         ["Lee, Ann", 'Bo "B" Ek', "=1+1"]),
    Case('sep=|\nOur list\nTown|FULL NAME\n"Ulm\nWest"| "A ""B"" C" \n'
         "Town|Full name\nBonn|李明\n", ['A "B" C', "李明"], "aboveHeader:2"),
    Case("First name,Last name\nAnn,Lee\nBo,Lee\n", ["Ann Lee", "Bo Lee"]),
    Case("Name;Vorname\nBerg;Finn\nEva Berg;Eva\nMartin;Martin\n",
         ["Finn Berg", "Eva Berg", "Martin Martin"]),
    Case("Nombre;Apellidos;Correo\nAna;Gil;a@x\n", ["Ana Gil"]),
    Case("Member,Prénom,Nom\tde famille\n17,Luc,Roy\nMEMBER,PRÉNOM,NOM DE FAMILLE", ["Luc Roy"]),
    Case("name,first name,surname\nBob Ek,Robert,Ek\n", ["Bob Ek"]),
    Case("name,contact,role\nAnn,post,chair\nZed,email,member\nBo,post,clerk\n",
         ["Ann", "Zed", "Bo"]),
    Case("Name,Our club\nmember,email\nAnn,a@x\n", ["Ann"], "aboveHeader:1"),
    # States.
    Case("Name,State\nAnn,Member\nZed,Resigned\nAnn,deceased\nBo,left\n", ["Ann"],
         "skipped:3 skipped:4 skipped:5"),
    Case("Nom;Statut\nAnn;actif\nZed;DÉCÉDÉ\n", ["Ann"], "skipped:3"),
    Case("Name,State,Status\nAnn,Ohio,\nZed,Ohio,gone 2021\nBo,Utah,Not a member\n",
         ["Ann", "Zed"], "skipped:4 unknownState:2 unknownState:3"),
    Case("Name,Notes\nAnn,deceased\n", ["Ann"], "unknownState:2"),
    Case("name,eligible\nAnn,yes\nZed,FALSE\n", ["Ann"], "skipped:3"),
    Case("Ann\tMember\nZed\tResigned\n", None, "needsHeader:2"),
    # The same person.
    Case("Name\tE-Mail\nMara Lind\tm@x\nAnn\ta@x\nmara  lind\tmailto:M@x\n", None,
         "duplicate:4"),
    Case("name\nÉva Kovács\neva kovacs\n", None, "duplicate:3"),
    Case("name\nŁukasz Strauß O\u2019Bø\nLUKASZ STRAUSS O'BO\n", None, "duplicate:3"),
    Case("name\nΟδυσσέας Işık\nΟΔΥΣΣΕΑΣ IS\u200bIK\n", None, "duplicate:3"),
    Case(f"name,public key\nAnn,{KEY}\nZed,0x{KEY.upper()}\n", None, "duplicate:3"),
    Case(f"name\n0x{ADDRESS}\n{ADDRESS.upper()}\n", None, "duplicate:3"),
    Case("name\nकमल\nकमला\n", ["कमल", "कमला"]),
    Case("name,email\nHùng,a@x\nHưng,b@x\nAnn,<A@x>\n", ["Hùng", "Hưng", "Ann"],
         "sameMail:4 sameName:3"),
    # Damaged tables.
    Case("email\na@x, b@x; Cy <c@x>\n", None, "several:2"),
    Case("name,email\nAnn,a@x\n,b@x\n", None, "noName:3"),
    Case("name,email\nLee, Ann,a@x\n", None, "width:2"),
    Case("name,status\nAnn\n", None, "width:2"),
    Case('name\nAnn\n"Zed\nBo\n', None, "quote:3"),
    Case("name,Name\nAnn,Zed\n", None, "columnTwice:1"),
    Case("Ann,Member\nZed,Member\n", None, "headerTwice:2"),
    Case("name\nAnn\nTotal\n", None, "total:3"),
    Case("name\nAnn\nZwischensumme\n", None, "total:3"),
    Case("town,name\nUlm,Ann\nUlm,Sum\nUlm,Bo\n", ["Ann", "Sum", "Bo"], "unknownState:3"),
    Case("name,email\n(text),<address>\nAnn,a@x\n", None, "units:2"),
    Case("name,email\n---,:--\nAnn,a@x\n", None, "units:2"),
    Case("name\nText\nAnn\n", ["Text", "Ann"], "unknownState:2"),
    Case("Name,Ann,Bo\nEmail,a@x,b@x\n", None, "transposed:2"),
    Case("name\nAnn\nTotal 1\nBo\n", ["Ann", "Total 1", "Bo"], "unknownState:3"),
]

# The command line's wording of each kind. The kinds are the web app's phrase names.
WORDING = {
    "aboveHeader": "above the header",
    "columnTwice": "two columns are named",
    "duplicate": "duplicate",
    "headerTwice": "both look like a header",
    "needsHeader": "is a state, not a name",
    "noName": "neither a name nor a key",
    "quote": "no closing quote",
    "sameMail": "same email address",
    "sameName": "same name",
    "several": "several email addresses",
    "skipped": 'skipped this row because .* is "',
    "total": "totals row",
    "transposed": "looks transposed",
    "units": "row of units",
    "unknownState": "(are|is) included",
    "width": "cells but the header|ends before the column",
}


def messages_in(output: str) -> str:
    """The messages about a file named "given", in the form of `Case.messages`."""
    return " ".join(sorted(
        f"{kind}:{line}" for line, text in re.findall(r"given:(\d+): (.*)", output)
        for kind, wording in WORDING.items() if re.search(wording, text)))
