# Everything that a developer or CI does, and the two commands of the README.  `make` alone lists it.

# The default python3 of RHEL 8 and 9 and of SLES 15 is too old, but a newer one can be installed beside it.
ifndef PYTHON
PYTHON := $(shell for name in python3 python3.14 python3.13 python3.12 python3.11 python3.10; do \
    $$name -c 'import sys; sys.exit(sys.version_info < (3, 10))' 2>/dev/null && echo $$name && exit; done; echo python3)
endif
VENV := .venv
BIN := $(VENV)/bin
PIP := $(BIN)/python -m pip install --quiet --disable-pip-version-check
VERSION := $(shell $(PYTHON) -c 'import sys; print("%d.%d" % sys.version_info[:2])')
# One stamp a Python version: another PYTHON makes the environment anew, a changed pyproject.toml updates it.
EMPTY := $(VENV)/.python-$(VERSION)
PROGRAM := $(VENV)/.program-$(VERSION)
TOOLS := $(VENV)/.tools-$(VERSION)
ESLINT := $(VENV)/eslint

# Python would compile every module anew each time that a test starts the program.
unexport PYTHONDONTWRITEBYTECODE
# --jobs is not meant for the builds that tests start.
unexport MAKEFLAGS MFLAGS

QUICK := not long and not cluster and not browser
# The tests of clusters mostly wait, so their two processes come on top of one for each core.
PROCESSES = $(if $(COMPLETE),$(shell expr $$(nproc) + 2),auto)

.DEFAULT_GOAL := help
.PHONY: help venv demo test pytest mutants lint lint-scripts format knowledge docs translations screenshots findings system-packages truth accuracy bench locked lock audit clean \
        dist portable web wheelhouse pyz deb rpm

help:
	@echo 'make demo             report on a sample incident, into ha-report-demo/'
	@echo 'make test             run the linters, and the tests that answer within minutes'
	@echo 'make test COMPLETE=1  run all tests, also those of a cluster and a browser; one that is left out is a failure (as in CI)'
	@echo 'make test ARGS=...    with options for pytest, such as ARGS="-k archive"'
	@echo 'make lint             run the linters alone'
	@echo 'make lint-scripts     run ESLint on the scripts of the page (needs npm; part of COMPLETE=1)'
	@echo 'make format           format the sources'
	@echo 'make knowledge        write the index of ha_report/knowledge/data anew'
	@echo 'make docs             write the pages that are made of the program anew'
	@echo 'make translations     bring the catalogues of other languages up to date'
	@echo 'make findings         record the whole text of some findings and reports (read the diff before you commit it)'
	@echo 'make screenshots      take the pictures of README and docs anew (needs chromium)'
	@echo 'make system-packages  install what the tests of a real cluster and browser need (root, Debian)'
	@echo 'make bench            measure how fast it is beside the last release; AGAINST=HEAD names another commit'
	@echo 'make accuracy         count the causes that it names in the stored failures of real daemons'
	@echo 'make truth SEEDS=1-20 record random events on real clusters, JOBS at a time, and judge the facts (root)'
	@echo 'make mutants          put mistakes into functions, and say which of them the tests catch'
	@echo 'make venv             only set up .venv, with all tools; PYTHON=python3.10 for another version'
	@echo 'make locked           the same with the very versions of requirements-dev.txt, proved by their hashes'
	@echo 'make lock             write requirements-dev.txt anew'
	@echo 'make portable         a tarball with its own Python, to unpack and run on Linux (needs micromamba)'
	@echo 'make web              dist/ha-report.html: the program as one page, to drop a bundle on (needs npm)'
	@echo 'make dist             the wheel, the tarball, the page and their checksums, in dist/'
	@echo 'make pyz              dist/ha-report.pyz: one file for machines with the same version of Python'
	@echo 'make wheelhouse       dist/wheelhouse/: all wheels, for pip install --no-index'
	@echo 'make deb, make rpm    a package for the release of Debian, or of a distribution with RPM, that this machine runs'
	@echo 'make audit            look for known vulnerabilities in them (needs pip-audit and the network)'
	@echo 'make clean            remove all that was made here'

venv: $(TOOLS)

$(EMPTY):
	@$(PYTHON) -B -c 'import ha_report'  # says so if this Python is too old
	@echo 'Setting up $(VENV) with Python $(VERSION) ...'
	@$(PYTHON) -m venv --clear $(VENV)
	@touch $@

$(PROGRAM): pyproject.toml $(EMPTY)
	@$(PIP) --editable '.[fast]'
	@touch $@

# uv takes a sixth of pip's time for these, but reads none of pip's settings: where they name a registry, or uv fails, pip does it.
$(TOOLS): pyproject.toml $(EMPTY)
	@echo 'Adding the tools of development ...'
	@{ ! $(BIN)/python -m pip config list | grep -qE '\.(index-url|no-index)=' && $(PIP) uv \
	    && $(BIN)/uv pip install --quiet --python $(BIN)/python --editable '.[dev]'; } \
	    || $(PIP) --no-compile --editable '.[dev]'
	@touch $(PROGRAM) $@

demo: $(PROGRAM)
	@$(BIN)/ha-report demo --sample outage --force ha-report-demo

# Beside each other: mypy alone leaves a core idle.
ifeq ($(MAKECMDGOALS),test)
MAKEFLAGS += --jobs=3
endif
test: lint $(if $(COMPLETE),lint-scripts) pytest

pytest: $(TOOLS)
	$(BIN)/python -m pytest --numprocesses $(PROCESSES) --dist loadgroup --no-loadscope-reorder \
	    $(if $(COMPLETE),--complete,-m "$(QUICK)") $(ARGS)

lint: $(TOOLS)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/mypy

$(ESLINT)/.installed: $(wildcard tools/eslint/*) $(EMPTY)
	@mkdir -p $(ESLINT) && cp tools/eslint/* $(ESLINT)
	cd $(ESLINT) && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
	@touch $@

lint-scripts: $(ESLINT)/.installed
	$(ESLINT)/node_modules/.bin/eslint --config $(ESLINT)/eslint.config.mjs --max-warnings 0 reports/templates/scripts installers/web

format: $(TOOLS)
	$(BIN)/ruff check --fix .
	$(BIN)/ruff format .

knowledge: $(PROGRAM)
	$(BIN)/python -m ha_report.knowledge.index

docs: knowledge
	$(BIN)/python tools/checks_page.py
	$(BIN)/python tools/commands_page.py
	$(BIN)/python tools/format_pages.py
	$(BIN)/python tools/messages_page.py
	$(BIN)/python tools/rules_page.py
	$(BIN)/python tools/sample_outputs.py

translations: $(TOOLS) knowledge
	$(BIN)/python tools/translations.py

screenshots: $(TOOLS)
	$(BIN)/python tools/screenshots.py

findings: $(TOOLS)
	TZ=UTC $(BIN)/python -m tests.diagnosis.cases.test_recorded_findings
	TZ=UTC $(BIN)/python -m tests.diagnosis.advice.test_recorded_advice
	TZ=UTC $(BIN)/python -m tests.reports.exports.test_recorded_reports
	TZ=UTC $(BIN)/python -m tests.commands.test_recorded_outputs
	TZ=UTC $(BIN)/python -m tests.reports.test_recorded_views
	TZ=UTC $(BIN)/python -m tests.parsers.test_recorded_documents
	$(BIN)/python -m tests.placement.test_recorded_answers

system-packages:
	.ci/system-packages

mutants: $(TOOLS)
	$(BIN)/python -m tests.mutation.mutants $(ARGS)

truth: RUNS ?= build/truth
truth: $(TOOLS)
	$(BIN)/python -m tests.lab.truth record --judge --jobs $(or $(JOBS),4) $(RUNS) $(or $(SEEDS),1-12)

accuracy: $(TOOLS)
	$(BIN)/python -m benchmarks.census score $(ARGS)

bench: $(TOOLS)
	$(BIN)/python benchmarks/table.py $(or $(AGAINST),75c469a1) $(ARGS)

locked:
	@$(PYTHON) -m venv --clear $(VENV)
	@$(PIP) --require-hashes --requirement requirements-dev.txt
	@$(PIP) --no-deps --no-build-isolation --editable .
	@touch $(EMPTY) $(PROGRAM) $(TOOLS)

lock: $(TOOLS)
	@echo '# All that development and CI use, with hashes, for Python 3.10 to 3.14.  Made anew by `make lock`.' >requirements-dev.txt
	$(BIN)/uv pip compile --universal --python-version 3.10 --extra dev --generate-hashes --no-emit-index-url --no-annotate \
	    --no-header --quiet pyproject.toml >>requirements-dev.txt

dist: $(TOOLS)
	@$(BIN)/python -m installers.build wheel portable web --checksums

portable: $(TOOLS)
	@$(BIN)/python -m installers.build $@

web: $(TOOLS)
	@$(BIN)/python -m installers.build $@

wheelhouse: $(TOOLS)
	@$(BIN)/python -m installers.build $@

pyz: $(TOOLS)
	@$(BIN)/python -m installers.build $@

deb: $(TOOLS)
	@$(BIN)/python -m installers.build $@

rpm: $(TOOLS)
	@$(BIN)/python -m installers.build $@

audit:
	pip-audit --strict --requirement requirements-dev.txt --require-hashes --disable-pip

clean:
	rm -rf $(VENV) ha-report-demo build dist .mypy_cache .pytest_cache .ruff_cache .hypothesis
	find . -name __pycache__ -type d -prune -exec rm -rf {} +
