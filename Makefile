# Development and CI tasks. Run `make` to list them.

# The default python3 of a distribution may be too old, but a newer one can be installed beside it.
ifndef PYTHON
PYTHON := $(shell for name in python3 python3.15; do \
    $$name -c 'import sys; sys.exit(sys.version_info < (3, 15))' 2>/dev/null && echo $$name && exit; done; echo python3)
endif
VENV := .venv
BIN := $(VENV)/bin
PIP := $(BIN)/python -m pip install --quiet --disable-pip-version-check
VERSION := $(shell $(PYTHON) -c 'import sys; print("%d.%d" % sys.version_info[:2])')
# One stamp file per Python version: changing PYTHON recreates the environment, and editing pyproject.toml updates it.
EMPTY := $(VENV)/.python-$(VERSION)
PROGRAM := $(VENV)/.program-$(VERSION)
TOOLS := $(VENV)/.tools-$(VERSION)
ESLINT := $(VENV)/eslint

# Without cached bytecode, every test that starts the program would recompile it.
unexport PYTHONDONTWRITEBYTECODE
# Keep --jobs from reaching the builds that tests run.
unexport MAKEFLAGS MFLAGS

# The parts of the test suite; see docs/development.md.
CI_PARTS := quick long cases cluster browser
RELEASE_PARTS := sweeps installers translations
PARTS = $(if $(COMPLETE),$(CI_PARTS),quick)

# A complete run notes each test here, so that RESUME=1 can continue it.
JOURNALS := build/journals
JOURNAL = $(JOURNALS)/$(shell echo $(PARTS) | tr ' ' -)

# Cluster tests mostly wait, so they get two processes in addition to one per core.
PROCESSES = $(if $(filter cluster sweeps weekly,$(PARTS)),$(shell expr $$(nproc) + 2),auto)

.DEFAULT_GOAL := help
.PHONY: help venv demo test pytest release-check weekly durations mutants lint lint-scripts format knowledge docs site translations screenshots findings system-packages truth accuracy bench newest lock audit clean \
        dist portable web wheelhouse pyz deb rpm

help:
	@echo 'Getting started:'
	@echo '  make demo              write a report on a sample incident to ha-report-demo/'
	@echo '  make test              run the linters and the quick tests'
	@echo '  make test COMPLETE=1   run what CI runs: $(CI_PARTS)'
	@echo '  make test PARTS=...    run some of these parts, or of: $(RELEASE_PARTS) weekly'
	@echo '  make test ARGS=...     pass options to pytest, such as ARGS="-k archive"'
	@echo '  make release-check     name any missing programs, then run what CI runs, and: $(RELEASE_PARTS)'
	@echo '  make weekly            run what the release check leaves out; it takes hours'
	@echo '  ... RESUME=1           repeat one of these complete runs, without the tests that have passed'
	@echo 'Environment:'
	@echo '  make venv              create .venv from the pinned requirements-dev.txt; PYTHON=python3.15 selects a version'
	@echo '  make newest            upgrade .venv to the newest versions that pyproject.toml allows'
	@echo '  make lock              adapt requirements-dev.txt to pyproject.toml; ARGS=--upgrade also renews its pins'
	@echo '  make audit             check the pinned dependencies for known vulnerabilities (needs pip-audit and a network)'
	@echo '  make system-packages   install the Debian packages for the full suite (needs root)'
	@echo '  make clean             remove .venv, caches and build output'
	@echo 'Code and generated files:'
	@echo '  make lint              run ruff, mypy and import-linter'
	@echo '  make lint-scripts      run ESLint (needs npm)'
	@echo '  make format            format the Python code'
	@echo '  make knowledge         rebuild the index of the knowledge base'
	@echo '  make docs              regenerate the reference pages and sample outputs, then build the site'
	@echo '  make site              build the manual as a site in build/site/; a broken link fails it'
	@echo '  make translations      update the translation catalogues'
	@echo '  make findings          re-record the expected outputs; review the diff before committing'
	@echo '  make durations         store the durations of the latest complete runs, which balance the processes'
	@echo '  make screenshots       retake the screenshots in docs/ (needs Chromium)'
	@echo 'Measurements:'
	@echo '  make bench             compare speed with 1159d69f7 or AGAINST=COMMIT; ARGS=--quick for the main rows'
	@echo '  make accuracy          score the diagnosis against the stored failures'
	@echo '  make truth SEEDS=1-20  record random events on lab clusters and verify the reported facts (needs root)'
	@echo '  make mutants           run mutation tests'
	@echo 'Packages, written to dist/:'
	@echo '  make dist              build the wheel, the portable tarball, the browser version and their checksums'
	@echo '  make portable          build a Linux tarball that includes Python (needs micromamba)'
	@echo '  make web               build the browser version, a single HTML file (needs npm)'
	@echo '  make pyz               build a single executable file for this Python version'
	@echo '  make wheelhouse        collect all wheels for offline installation'
	@echo '  make deb, make rpm     build a system package that includes Python (needs micromamba)'

venv: $(TOOLS)

$(EMPTY):
	@$(PYTHON) -B -c 'import ha_report'  # fails with a clear message if Python is too old
	@echo 'Setting up $(VENV) with Python $(VERSION) ...'
	@$(PYTHON) -m venv --clear $(VENV)
	@touch $@

$(PROGRAM): pyproject.toml $(EMPTY)
	@$(PIP) --editable '.[fast]'
	@touch $@

# The list is complete.  Without --no-deps, pip 23.0 ignores the pin of a package that another one needs with an extra.
PINNED := --no-deps --require-hashes --requirement requirements-dev.txt

# uv is much faster than pip, but does not read pip's settings, such as a mirror.  So pip installs whatever uv could not.
$(TOOLS): pyproject.toml requirements-dev.txt $(EMPTY)
	@echo 'Installing the development tools ...'
	@sed -n '/^uv==/,/[^\\]$$/p' requirements-dev.txt | $(PIP) --no-deps --require-hashes --requirement /dev/stdin
	@$(BIN)/uv pip install --quiet --python $(VENV) $(PINNED) || $(PIP) --no-compile $(PINNED)
	@$(PIP) --no-deps --no-build-isolation --editable .
	@touch $(PROGRAM) $@

demo: $(PROGRAM)
	@$(BIN)/ha-report demo --sample outage --force ha-report-demo

# Run in parallel: mypy alone leaves a core idle.
ifeq ($(MAKECMDGOALS),test)
MAKEFLAGS += --jobs=3
endif
test: $(if $(filter quick,$(PARTS)),lint $(if $(COMPLETE),lint-scripts)) pytest

pytest: $(TOOLS)
	$(BIN)/python -m pytest --numprocesses $(PROCESSES) --dist loadgroup --no-loadscope-reorder \
	    $(addprefix --part=,$(PARTS)) $(if $(COMPLETE),--complete --journal=$(JOURNAL)) $(if $(RESUME),--resume) $(ARGS)

release-check: $(TOOLS)
	@$(BIN)/python -m tests.support.prerequisites
	$(MAKE) test COMPLETE=1 PARTS="$(CI_PARTS) $(RELEASE_PARTS)" PYTHON=$(PYTHON)

weekly: $(TOOLS)
	@$(BIN)/python -m tests.support.prerequisites
	$(MAKE) test COMPLETE=1 PARTS=weekly PYTHON=$(PYTHON)

durations: $(TOOLS)
	$(BIN)/python -m tests.support.durations $(or $(FROM),$(wildcard $(JOURNALS)/*))

lint: $(TOOLS)
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/lint-imports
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

docs: $(TOOLS) knowledge
	$(BIN)/python tools/checks_page.py
	$(BIN)/python tools/commands_page.py
	$(BIN)/python tools/format_pages.py
	$(BIN)/python tools/sample_outputs.py
	@$(MAKE) --no-print-directory site PYTHON=$(PYTHON)

site: $(TOOLS)
	$(BIN)/python -m mkdocs build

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
	$(BIN)/python -m benchmarks.field $(ARGS)

bench: $(TOOLS)
	$(BIN)/python benchmarks/table.py $(or $(AGAINST),1159d69f7) $(ARGS)

newest: $(EMPTY)
	@$(PIP) --no-compile --upgrade --upgrade-strategy eager --editable '.[dev]'
	@touch $(PROGRAM) $(TOOLS)

# uv keeps the versions that its output file already pins.
lock: $(TOOLS)
	$(BIN)/uv pip compile --universal --python-version 3.15 --extra dev --generate-hashes --no-emit-index-url --no-annotate \
	    --custom-compile-command 'make lock' --quiet --output-file requirements-dev.txt $(ARGS) pyproject.toml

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
