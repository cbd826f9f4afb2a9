"""A transcript test for a page whose sections need preparation, such as a mail server or
other members' ballots. The test runs the sections one by one, and acts in between."""

import os
import re

from lib.basics import Failure
from lib.context import SOURCE, Context
from lib.page import Reader, Shell
from lib.usage import RECORD


class Walkthrough:
    """A context manager, whose end fails if some output differed or a section with a
    ```console block was not run. `names` and GUIDE_WRITE are as in lib.guide."""

    def __init__(self, context: Context, page: str, names: dict[str, str], **environment: str) -> None:
        self.path = SOURCE / page
        self.sections = {
            found[1]: found[0] for found in re.finditer(
                r"^## (.*?)\n.*?(?=^## |\Z)", self.path.read_text("utf-8"), re.S | re.M)
            if "```console" in found[0]}
        self.shell = Shell(context.folder, {
            "PATH": f"{context.build}:{os.environ['PATH']}", "TZ": "UTC",
            "RAN": os.path.join(context.folder, RECORD), **environment})
        self.reader = Reader(self.shell, None, 0, names)

    def __enter__(self) -> "Walkthrough":
        return self

    def __exit__(self, error: object, *_: object) -> None:
        self.shell.close()
        wrong = self.reader.wrong + self.reader.identifiers.mismatches()
        if error:
            print(*wrong, sep="\n")
        elif self.sections:
            raise Failure(f"sections that were not run: {list(self.sections)}")
        elif wrong and not os.environ.get("GUIDE_WRITE"):
            raise Failure("\n".join(wrong))

    def follow(self, title: str) -> None:
        shown = self.sections.pop(title)
        real = self.reader.follow(shown)
        if os.environ.get("GUIDE_WRITE"):
            self.path.write_text(self.path.read_text("utf-8").replace(shown, real), "utf-8")

    def prepare(self, *commands: str) -> None:
        """Run commands of bcai-gov that the page does not show."""
        for command in commands:
            output, code = self.shell.run(f"bcai-gov {command} < /dev/null")
            if code:
                raise Failure(f"{command}: exit {code}: {output}")
