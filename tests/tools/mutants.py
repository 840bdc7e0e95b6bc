"""Lists the mutants of a module: mutmut's operators, and dropped statements.

mutmut's own runner skips decorated functions, which all use cases are.
"""

import ast
import difflib
import inspect
from collections import Counter
from dataclasses import dataclass

import libcst as cst
from libcst import matchers as m
from libcst.metadata import MetadataWrapper, PositionProvider
from mutmut.mutation.mutators import mutation_operators

from tools import mutation_runs as runs

# Strings are mostly wording. `x = None` crashes at once and would flatter the score.
_UNUSED_OPERATORS = {"string.wrap", "string.lower", "string.upper", "assignment"}
_LOG = m.SimpleStatementLine(
    [m.Expr(m.Call(m.Attribute(m.Name(m.MatchRegex("_?log(ger)?")))))]
)
_WITHOUT_RULES = (cst.Annotation, cst.FormattedString, cst.Raise)
_DROPPABLE = m.If(orelse=None) | m.SimpleStatementLine(
    [m.Expr(m.Call()) | m.AugAssign()]
)


@dataclass(frozen=True)
class Mutant:
    name: str  # stays the same when other code changes, and so does a seed's sample
    path: str
    line: int
    module: cst.Module
    old: cst.CSTNode
    new: cst.CSTNode

    def source(self):
        return self.module.deep_replace(self.old, self.new).code

    def diff(self):
        before = self.module.code.splitlines()
        lines = list(difflib.unified_diff(before, self.source().splitlines(), n=2))
        return "\n".join(lines[3:])


def of_module(path, source):
    wrapper = MetadataWrapper(cst.parse_module(source))
    module = wrapper.module
    positions = wrapper.resolve(PositionProvider)
    starts = {function.lineno for function in runs.functions(ast.parse(source))}
    seen = Counter()
    for function in m.findall(module, m.FunctionDef()):
        if positions[function].start.line not in starts:
            continue
        for old, new in _changes(function.body, runs.import_module(path)):
            change = (path, function.name.value, *map(module.code_for_node, [old, new]))
            seen[change] += 1
            name = runs.digest(f"{change}{seen[change]}")
            yield Mutant(name, path, positions[old].start.line, module, old, new)


def _changes(node, namespace):
    if isinstance(node, _WITHOUT_RULES) or m.matches(node, _LOG):
        return
    for kind, name, operator in mutation_operators:
        if not isinstance(node, kind) or name in _UNUSED_OPERATORS:
            continue
        for new in operator(node):
            if name != "argument.removal" or _drops_option(node, new, namespace):
                yield node, new
    if m.matches(node, _DROPPABLE):
        yield node, cst.parse_statement("pass")
    for child in node.children:
        # An `elif` cannot be replaced by a statement.
        is_elif = isinstance(node, cst.If) and isinstance(child, cst.If)
        for old, new in _changes(child, namespace):
            if not (is_elif and old is child):
                yield old, new


def _drops_option(call, new, namespace):
    """Whether a call loses a keyword or an SQL condition, and can still be made."""
    if len(new.args) == len(call.args):
        return False
    if m.matches(call.func, m.Attribute(attr=m.Name("where"))):
        return True
    (dropped,) = set(call.args) - set(new.args)
    if dropped.keyword is None:
        return False
    callee = namespace
    for name in cst.Module([]).code_for_node(call.func).split("."):
        callee = getattr(callee, name, None)
    try:
        parameter = inspect.signature(callee).parameters[dropped.keyword.value]
    except KeyError, TypeError, ValueError:  # a keyword filter, or an unknown callee
        return True
    return parameter.default is not parameter.empty
