"""Direct access to the LevelDB store of a stopped node."""

import contextlib
import ctypes
import os

from lib.basics import Failure


def call(name, *words, result=ctypes.c_void_p):
    function = getattr(ctypes.cdll["libleveldb.so.1d"], "leveldb_" + name)
    function.restype = result
    return result(function(*words))


def checked(name, *words):
    error = ctypes.c_char_p()
    answer = call(name, *words, ctypes.byref(error))
    if error.value:
        raise Failure(error.value.decode())
    return answer


@contextlib.contextmanager
def opened(folder):
    store = checked("open", call("options_create"),
                    os.path.join(folder, "db").encode())
    try:
        yield store
    finally:
        call("close", store)


def read(folder):
    """The whole store as {key: value}, in key order."""
    def text(name):
        size = ctypes.c_size_t()
        start = call(name, at, ctypes.byref(size))
        return ctypes.string_at(start, size.value)

    records = {}
    with opened(folder) as store:
        at = call("create_iterator", store, call("readoptions_create"))
        call("iter_seek_to_first", at)
        while call("iter_valid", at, result=ctypes.c_ubyte):
            records[text("iter_key")] = text("iter_value")
            call("iter_next", at)
        call("iter_destroy", at)
    return records


def write(folder, changes):
    """Apply {key: value}. A value of None deletes the key."""
    options = call("writeoptions_create")
    with opened(folder) as store:
        for key, value in changes.items():
            words = store, options, key, ctypes.c_size_t(len(key))
            if value is None:
                checked("delete", *words)
            else:
                checked("put", *words, value, ctypes.c_size_t(len(value)))
