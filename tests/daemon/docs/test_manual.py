"""The form of the manual, and the notation of its transcripts."""

from lib.page import Reader, matches


class EchoShell:
    """Prints each command, which fails if it is `false`."""

    def run(self, command):
        return f"{command}\n", int(command == "false")


class CountingReader(Reader):
    def pause(self):
        self.moved += 1


def test_omitted_lines():
    """An ellipsis stands for whole lines, and the other lines must match in order"""
    output = "a\nb\nc\n"
    for shown in ("…", "a\n…", "…\nc", "…\nb\n…", "a\n…\nb\nc"):
        assert matches(shown, output)
    for shown in ("", "a", "…\nb", "b\n…", "…\nc\n…\na\n…", "a…"):
        assert not matches(shown, output)
    assert not matches("…", output, 1)


def test_hidden_blocks():
    """Hidden commands take no time, and fail by their exit code or by the output shown"""
    for step, failures in (("$ true", 0), ("$ false", 1), ("$ true\nother", 1)):
        reader = CountingReader(EchoShell(), None, 1, {})
        text = f"<!-- test\n```console\n{step}\n```\n-->\n\n```console\n$ visible\n…\n```\n"
        written = reader.follow(text)
        assert (len(reader.wrong), reader.moved) == (failures, 1)
        assert failures or written == text
