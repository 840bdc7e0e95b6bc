"""Print all user-facing text, file by file: `make strings`.

The text is extracted from the source, so the list errs on the side of too much: every
string literal that looks like prose, the command line's help and the document
templates.
"""

import ast
import re
from pathlib import Path

ROOT = Path(__file__).parents[2]
PACKAGES = ("templates", "handlers", "bot", "storage")
# Machine-readable text: Slack's wire format, old schemas and words matched in input.
EXCLUDED = re.compile(r"playground|migrations|vocabulary|country_names|compat")
PROSE = re.compile(r"[A-Za-z]{2} [A-Za-z{]|^[A-Z][a-z]+[.!?:]?$|\} [a-z]{2}")
CODE = re.compile(r"\\[bdsw]|\(\?|</?w:|^\s*(SELECT|INSERT|UPDATE|CREATE|DELETE|DROP) ")


def texts(node, *, with_docstrings):
    for child in ast.iter_child_nodes(node):
        if isinstance(child, ast.JoinedStr):
            yield "".join(
                part.value if isinstance(part, ast.Constant) else "{…}"
                for part in child.values
            )
        elif not isinstance(child, ast.Constant):
            yield from texts(
                child, with_docstrings=with_docstrings or is_command(child)
            )
        elif isinstance(child.value, str) and (
            with_docstrings or not isinstance(node, ast.Expr)
        ):
            yield child.value


def is_command(node):
    """Return whether this is a CLI command, whose docstring is its help text."""
    return isinstance(node, ast.FunctionDef) and "typer." in ast.unparse(node.args)


def main():
    for path in (
        path for name in PACKAGES for path in sorted((ROOT / name).rglob("*"))
    ):
        name = str(path.relative_to(ROOT))
        if EXCLUDED.search(name):
            continue
        if path.suffix == ".py":
            literals = texts(ast.parse(path.read_text()), with_docstrings=False)
            lines = [literal for literal in literals if PROSE.search(literal)]
            lines = [
                " ".join(literal.split())
                for literal in lines
                if not CODE.search(literal)
            ]
        elif path.suffix in {".md", ".html"}:
            lines = [line for line in path.read_text().splitlines() if line.strip()]
        else:
            continue
        if lines:
            print(f"## {name}", *dict.fromkeys(lines), "", sep="\n")


if __name__ == "__main__":
    main()
