# Every target sets up what it needs: Python 3.15 or newer and make are enough.
IS_SUPPORTED := -c 'import sys; sys.exit(sys.version_info < (3, 15))'
PYTHON ?= $(shell for name in python3 python3.15; do \
	$$name $(IS_SUPPORTED) 2>/dev/null && echo $$name && break; done)
BIN := .venv/bin
READY := .venv/.ready
TOOLS := .venv/.tools
SEMANTIC := .venv/.semantic
MUTMUT := .venv/.mutmut
PIP := $(BIN)/python -m pip --disable-pip-version-check --quiet
# The lock files are complete, so nothing is resolved: a newly released package
# cannot change or break the installation.
INSTALL := $(PIP) install --no-compile --no-deps --require-hashes
VENV_WORKS := $(BIN)/python $(IS_SUPPORTED) 2>/dev/null && $(PIP) --version >/dev/null 2>&1
# The version is checked first, so that an installation with an older Python stays intact.
NEW_VENV = { \
	"$(PYTHON)" $(IS_SUPPORTED) 2>/dev/null || { \
		echo "Convenor needs Python 3.15 or newer. See Older systems in docs/install.md."; \
		exit 1; }; \
	"$(PYTHON)" -m venv --clear .venv || { \
		rm -rf .venv; \
		echo "Python cannot make a virtual environment here." \
			"On Debian or Ubuntu: sudo apt install python3-venv"; \
		exit 1; }; }

# Allow bytecode caching even if the shell disables it, or every process recompiles.
export PYTHONDONTWRITEBYTECODE :=

# After the checkout is moved or copied, the scripts in .venv point to the old path.
ifneq ($(shell cat $(READY) 2>/dev/null),$(CURDIR))
$(shell rm -f $(READY) $(TOOLS) $(SEMANTIC) $(MUTMUT))
endif

.PHONY: install semantic demo test test-rest test-ci test-all seeds moments coverage check format bench crash fuzz mutate life soak simulate schema signatures container strings notes intents wishes refused picture lock clean

install: $(READY)  ## runtime dependencies: the bot, the demo, PDF, Word, charts, PostgreSQL

$(READY): requirements.lock pyproject.toml
	@test -f $@ && $(VENV_WORKS) || $(NEW_VENV)
	$(INSTALL) -r requirements.lock
	$(PIP) install --no-compile --no-deps --no-build-isolation -e .
	$(PIP) check
	@printf '%s\n' "$(CURDIR)" >$@

# Additional dependencies for tests and checks.
$(TOOLS): $(READY) requirements-dev.lock
	$(INSTALL) -r requirements-dev.lock
	$(PIP) check
	@touch $@

$(SEMANTIC): $(READY) requirements-semantic.lock
	$(INSTALL) -r requirements-semantic.lock
	$(PIP) check
	@touch $@

$(MUTMUT): $(TOOLS) requirements-mutate.lock
	$(INSTALL) -r requirements-mutate.lock
	$(PIP) check
	@touch $@

semantic: $(SEMANTIC)  ## search by meaning: its libraries and its model (470 MB)
	$(BIN)/convenor model download

demo: $(READY)  ## try everything on this machine, without Slack
	$(BIN)/convenor demo $(ARGS)

# Many tests wait for a message or a process, so use more workers than cores.
WORKERS := -n 3 --dist loadfile --no-loadscope-reorder
# The quick tests rarely wait, and each extra worker has to import and collect them all.
test: WORKERS := -n auto --maxprocesses 3 --dist loadfile --no-loadscope-reorder

# FEATURE=meetings runs one folder of tests/; AT="2028-02-29T12:00+00:00" sets the time.
PYTEST = $(BIN)/pytest $(WORKERS) $(FEATURE:%=tests/%) $(if $(AT),--at "$(AT)") $(ARGS)

test: $(TOOLS)  ## every feature, without extended, slow, browser, crash and PostgreSQL tests
	$(PYTEST) --part quick

test-rest: $(TOOLS) semantic  ## what `make test` leaves out
	$(PYTEST) --part rest --every-database

test-ci: $(TOOLS) semantic  ## the same, with one database for each use case, and fewer seeds and examples
	$(PYTEST) --part ci

test-all: $(TOOLS) semantic  ## every test, on both databases
	$(PYTEST) --every-database

seeds: $(TOOLS)  ## the randomised tests with all their seeds; ARGS="--sequences 500" for more
	$(PYTEST) --part seeds

moments: $(TOOLS) semantic  ## every test, at edge-case dates and times
	$(BIN)/python tests/tools/edge_dates.py $(WORKERS) $(ARGS)

coverage: $(TOOLS) semantic  ## every test, with branch coverage; takes half as long again
	$(BIN)/pytest -n 2 --dist loadfile --cov --cov-report=term $(ARGS)

check: $(TOOLS) $(SEMANTIC)  ## format, lint, types, import contracts
	$(BIN)/ruff format --check .
	$(BIN)/ruff check .
	$(BIN)/mypy
	$(BIN)/lint-imports

format: $(TOOLS)
	$(BIN)/ruff format .
	$(BIN)/ruff check --fix .

# The commit that the rolling update test upgrades from, and benchmarks compare with.
UNPACK_BEFORE = rm -rf .venv/before && git archive --prefix=before/ $(or $(BEFORE),HEAD) | tar -x -C .venv

bench: $(TOOLS)  ## measured speed, beside a bare Bolt app in the same run
	$(if $(BEFORE),$(UNPACK_BEFORE))
	PYTHONPATH=.:tests $(BIN)/python tests/tools/bench.py $(if $(BEFORE),--before .venv/before) $(ARGS)

crash: $(TOOLS)  ## kills, a full disk, a rolling update; nothing duplicated or lost
	$(UNPACK_BEFORE)
	$(BIN)/pytest tests/crash -v -s --kills 50 --before="$(CURDIR)/.venv/before"

fuzz: $(TOOLS)  ## corrupted and enlarged input for our parsers; ARGS="--only notes --cases 500"
	PYTHONPATH=.:tests $(BIN)/python tests/tools/fuzz.py $(ARGS)

mutate: $(MUTMUT)  ## how many faults in the rules the tests catch; ARGS="--seed 2"
	PYTHONPATH=.:tests $(BIN)/python tests/tools/mutate.py $(ARGS)

life: $(TOOLS)  ## groups' lives at random; ARGS="--first-life 7 --lives 1" repeats one
	$(BIN)/pytest tests/life -v -k long_life --lives 20 $(ARGS)

soak: $(TOOLS)  ## 30 minutes under load and faults; draws docs/images/soak.png
	PYTHONPATH=.:tests $(BIN)/python tests/tools/soak.py $(ARGS)

simulate: $(TOOLS)  ## a year of 1,000 groups; ARGS="--groups 10 --weeks 4" for less
	PYTHONPATH=.:tests $(BIN)/python tests/tools/simulation.py $(ARGS)

schema: $(TOOLS)  ## save a database of the current schema for the tests
	PYTHONPATH=.:tests $(BIN)/python tests/tools/save_schema.py

signatures: $(TOOLS) $(SEMANTIC)  ## released calls that no longer bind; ARGS=--write adds renamed keywords
	PYTHONPATH=.:tests $(BIN)/python tests/tools/check_signatures.py $(ARGS)

container: $(READY)  ## build the image and try it; needs root and buildah
	$(BIN)/python .ci/container.py $(ARGS)

strings: $(READY)  ## all user-facing text, for proofreading
	@$(BIN)/python tests/tools/list_strings.py

intents wishes: $(TOOLS)  ## train the intent classifier on bot/intents/*.txt
	PYTHONPATH=.:tests $(BIN)/python tests/tools/train_intents.py

notes: $(TOOLS) $(SEMANTIC)  ## train the classifiers for free notes on tests/data/notes_training/
	PYTHONPATH=.:tests $(BIN)/python tests/tools/train_notes.py

refused: $(TOOLS)  ## user scenarios while Slack fails, then a simulated month of failures
	$(BIN)/pytest tests/delivery/test_random_errors.py --refused-scenes 300
	PYTHONPATH=.:tests $(BIN)/python tests/tools/slack_failures.py $(ARGS)

picture: $(TOOLS)  ## regenerate the images in the README and the sample paper
	PYTHONPATH=.:tests $(BIN)/python tests/tools/sample_paper.py
	PYTHONPATH=.:tests $(BIN)/python tests/tools/screenshots.py

# ARGS=--upgrade picks the newest releases; otherwise only pyproject.toml changes apply.
COMPILE := $(BIN)/uv pip compile pyproject.toml --universal --generate-hashes \
	--no-emit-index-url --no-annotate --no-header --quiet
RUNNING := --group build --extra demo --extra pdf --extra docx --extra charts \
	--extra pptx --extra postgres
LOCKS := requirements.lock requirements-dev.lock requirements-semantic.lock \
	requirements-mutate.lock
NOT_RUNNING := $$(sed -n 's/^\([a-z0-9][^ =]*\)==.*/--no-emit-package \1/p' requirements.lock)
PINS := sed -n 's/^\([a-z0-9][^ ]*==[^ ]*\).*/\1/p'
# Every pin needs a wheel for these, so that installing never needs a compiler.
PLATFORMS := aarch64-apple-darwin x86_64-manylinux_2_28 aarch64-manylinux_2_28
FIND_WHEELS := $(BIN)/uv pip install --dry-run --quiet --no-deps --target .venv/probe \
	--only-binary :all: --python-platform

# Does not install from the lock files, which may be behind pyproject.toml.
lock:  ## pin every dependency by hash, without registry URLs, and report changes
	@$(VENV_WORKS) || $(NEW_VENV)
	@$(PIP) install uv
	@for lock in $(LOCKS); do \
		$(PINS) $$lock >.venv/$$lock.before; done
	$(COMPILE) $(RUNNING) $(ARGS) -o requirements.lock
	$(COMPILE) $(RUNNING) --extra dev $(ARGS) -c requirements.lock -o requirements-dev.lock \
		$(NOT_RUNNING)
	$(COMPILE) $(RUNNING) --extra semantic $(ARGS) -c requirements.lock \
		-c requirements-dev.lock -o requirements-semantic.lock $(NOT_RUNNING)
	$(COMPILE) $(RUNNING) --group mutate $(ARGS) -c requirements.lock \
		-c requirements-dev.lock -c requirements-semantic.lock \
		-o requirements-mutate.lock $(NOT_RUNNING)
	@for lock in $(LOCKS); do echo "$$lock:"; \
		$(PINS) $$lock | diff .venv/$$lock.before - || true; done
	@for platform in $(PLATFORMS); do echo "Checking the wheels for $$platform"; \
		$(FIND_WHEELS) $$platform $(LOCKS:%=-r %) || exit 1; done
	@echo "Checking the wheels for Intel Macs, for which sentencepiece has none"
	@$(FIND_WHEELS) x86_64-apple-darwin -r requirements.lock -r requirements-dev.lock

clean:
	rm -rf .venv build dist htmlcov .coverage* .mypy_cache .ruff_cache .pytest_cache
