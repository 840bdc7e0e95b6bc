"""Functions that misbehave, for a child process to import."""

import os
import re
import signal
import time

from bot.domain.common.errors import (
    ImportRejectedError,
    InvalidInputError,
    NotInstalledError,
)
from bot.sandbox import isolated

ERRORS = (
    InvalidInputError({"file": "No.", "title": "Neither."}),
    ImportRejectedError("Refused.", ("row 1",)),
    NotInstalledError("Slides are", extra="pptx"),
    KeyError("missing"),
)


def backtrack():
    return re.fullmatch(r"(a+)+b", "a" * 60)


def sleep():
    time.sleep(3600)


def allocate():
    return len([bytearray(10**6) for _ in range(10**4)])


def recurse():
    return recurse()


def return_huge_result():
    return bytes(101_000_000)


def terminate_self():
    os.kill(os.getpid(), signal.SIGTERM)


def fail(index):
    raise ERRORS[index]


def write_to_stdout(value):
    os.write(1, b"not a pickle")
    return value, os.getpid()


@isolated
def inner():
    return os.getpid()


@isolated
def outer():
    return os.getpid(), inner()


def parser_pid(_text):
    return os.getpid()
