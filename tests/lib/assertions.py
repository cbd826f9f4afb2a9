"""Assertions that several test modules share."""

from lib.network import Failure


def require(holds, what):
    if not holds:
        raise Failure(str(what))


def expect(what, value, wanted):
    if value != wanted:
        raise Failure(f"{what}: {value}, not {wanted}")


def expect_in(words, text):
    if words not in text:
        raise Failure(f"no {words!r} in {text}")


def expect_equal(what, found, wanted):
    if found != wanted:
        raise Failure(f"{what}: {found}, by the specification {wanted}")
