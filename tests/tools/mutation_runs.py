"""Runs collected tests in forked processes, with the rules changed in memory only."""

import ast
import gc
import hashlib
import importlib
import multiprocessing
import os
import tempfile
from pathlib import Path
from types import CodeType, FunctionType

_FORK = multiprocessing.get_context("fork")
_LINES = Path(__file__).with_name("mutation_modules.txt").read_text().splitlines()
MODULES = [line for line in _LINES if line.endswith(".py")]


def digest(text):
    return hashlib.sha256(text.encode()).hexdigest()[:12]


def save(file, text):
    """Write a file completely or not at all."""
    partial = file.with_suffix(f".{os.getpid()}")
    partial.write_text(text)
    partial.replace(file)


def functions(tree):
    """Yield the definitions of a module's functions and methods."""
    for node in tree.body:
        if isinstance(node, ast.FunctionDef):
            yield node
        elif isinstance(node, ast.ClassDef):
            yield from functions(node)


def import_module(path):
    return importlib.import_module(path.removesuffix(".py").replace("/", "."))


class Rules:
    """The loaded functions of some modules, including those behind a decorator."""

    def __init__(self, paths):
        self.sources = {path: Path(path).read_text() for path in paths}
        files = {import_module(path).__file__: path for path in paths}
        self._functions = {path: [] for path in paths}
        gc.unfreeze()  # frozen objects are not listed
        for found in gc.get_objects():
            if type(found) is FunctionType and found.__code__.co_filename in files:
                self._functions[files[found.__code__.co_filename]].append(found)
        gc.freeze()

    def replace(self, path, source):
        """Give a module's functions the bodies that they have in `source`."""
        module = compile(source, import_module(path).__file__, "exec")
        codes = {code.co_qualname: code for code in _named_codes(module)}
        for function in self._functions[path]:
            old = function.__code__
            function.__code__ = codes.get(old.co_qualname, old)


def _named_codes(parent):
    for code in parent.co_consts:
        if isinstance(code, CodeType) and "<" not in code.co_qualname:
            yield code
            yield from _named_codes(code)


def in_parallel(work, tasks, workers):
    """Call `work` in each of several processes, with an iterator over shared tasks."""
    taken = _FORK.Value("i", 0)

    def take():
        with taken.get_lock():
            taken.value += 1
            return tasks[taken.value - 1] if taken.value <= len(tasks) else None

    processes = [
        _FORK.Process(target=work, args=[iter(take, None)]) for _ in range(workers)
    ]
    for process in processes:
        process.start()
    for process in processes:
        process.join()
    if any(process.exitcode for process in processes):
        raise RuntimeError("A worker failed. Run the command again to resume.")


def isolated(work, *arguments):
    """Return the result of a call made in a process and temporary folder of its own."""
    receiver, sender = _FORK.Pipe(duplex=False)

    def call(folder):
        os.environ["PYTEST_DEBUG_TEMPROOT"] = folder
        sender.send(work(*arguments))
        os._exit(0)  # does not wait for the threads of a failed test

    root = os.environ.get("PYTEST_DEBUG_TEMPROOT")
    with tempfile.TemporaryDirectory(dir=root) as folder, receiver:
        process = _FORK.Process(target=call, args=[folder])
        process.start()
        sender.close()
        try:
            return receiver.recv()
        finally:
            process.join()


def passes(test, following):
    """Run a test, and keep the fixtures that the following one shares."""
    failures = test.session.testsfailed
    test.ihook.pytest_runtest_protocol(item=test, nextitem=following)
    return test.session.testsfailed == failures
