SHELL := /bin/bash
PORT ?= 8000
API_PORT ?= 6443
DATA ?= .data
VENV := .venv
PY := $(VENV)/bin/python
# A test that runs make must not inherit the options of this one.
PYTEST := MAKEFLAGS= $(PY) -m pytest -q -n auto
BY_FILE := --dist loadfile --no-loadscope-reorder
WITH_TOOLS = PATH="$(CURDIR)/$(VENV)/test-tools/bin:$$PATH"
JS_CHECKS := tests/lint/node_modules/.package-lock.json
TEMPLATES = $$(find templates -name '*.html')
# Only `make pictures` needs Pillow, so it stays out of the environment that the tests install.
IMAGE_TOOLS := $(VENV)/image-tools
BROWSER_TOOLS := $(VENV)/browser-tools
WITH_PLAY := $(filter-out 0,$(PLAY))
PLAY_OPTIONS = $(if $(WITH_PLAY),--play) $(if $(EXERCISES),--exercises $(EXERCISES)) $(if $(LABS),--labs="$$LABS") $(if $(filter-out 0,$(REUSE_PROOFS)),--reuse-proofs)
export DATA PYTHON
# Byte code, and the assertions pytest rewrites, are kept: made anew by each worker they take a tenth of the quick tests.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: help run setup-run site clean setup format lint lint-js messages docs pictures scenes assets node wheel
.PHONY: test check test-rest soak test-tools check-wheels test-browsers histories bench compare

##@ Run

help:
	@awk -F ':.*## ' '/^##@ / { print substr($$0, 5) ":" } /^[a-z-]+:.*## / { printf "  %-10s%s\n", $$1, $$2 }' $(MAKEFILE_LIST)
	@echo "For the tests and some rarer targets, see docs/internals/testing.md."

run: setup-run ## start an instance (PORT, API_PORT, DATA)
	@exec $(PY) manage.py up --port $(PORT) --api-port $(API_PORT) --data "$$DATA"

# Create the virtual environment with Python 3.14 (PYTHON) and install the run-time dependencies.
setup-run:
	@bin/setup --run-time $(VENV)

site: $(if $(WITH_PLAY),node,setup-run) ## write the demos and the manual as a static site (FOLDER, PLAY=1)
	@$(WITH_TOOLS) $(PY) -m tools.site "$(or $(FOLDER),dist/site)" $(DEMOS) $(if $(SOURCE),--source="$$SOURCE") $(if $(ADDRESS),--address="$$ADDRESS") $(PLAY_OPTIONS)

clean: ## delete .venv and the data folder (DATA)
	@bin/clean $(VENV) "$$DATA"

##@ Develop

# Create the virtual environment and also install the tools for tests and checks.
setup:
	@bin/setup $(VENV)

format: $(JS_CHECKS) ## format Python, JavaScript and templates
	@$(VENV)/bin/ruff check --fix .
	@$(VENV)/bin/ruff format .
	@$(VENV)/bin/djade --target-version 6.1 $(TEMPLATES) || true # exits with 1 if it changed a file
	@$(VENV)/bin/djlint --reformat --quiet --warn templates
	@$(WITH_TOOLS) node tests/lint/check.js --fix

lint: setup lint-js ## check style, types, imports, templates and migrations
	@$(VENV)/bin/ruff check .
	@$(VENV)/bin/ruff format --check .
	@$(VENV)/bin/mypy
	@$(VENV)/bin/lint-imports
	@$(VENV)/bin/djade --check --target-version 6.1 $(TEMPLATES)
	@$(VENV)/bin/djlint --check templates
	@! LC_ALL=C.UTF-8 grep -rnE '.{161}' templates || { echo "Wrap these template lines at 160 characters."; false; }
	@$(PY) manage.py makemigrations --check --dry-run

lint-js: $(JS_CHECKS)
	@$(WITH_TOOLS) node tests/lint/check.js

$(JS_CHECKS): tests/lint/package-lock.json | node
	@$(WITH_TOOLS) npm ci --prefix tests/lint --ignore-scripts --no-audit --no-fund --loglevel error
	@touch $@

messages: setup ## update and compile the translation catalogs
	@$(PY) -m tools.docs.messages

docs: setup ## regenerate the generated parts of the manual
	@$(PY) -m tools.docs

pictures: setup ## regenerate the manual's screenshots (all, or PICTURES)
	@test -d $(IMAGE_TOOLS)/PIL || $(PY) -m pip install --quiet --target $(IMAGE_TOOLS) pillow==13.1.0
	@PYTHONPATH=$(IMAGE_TOOLS) $(PY) -m tests.support.manual_pictures $(PICTURES)

# Draw the dashboard in the middle of failures (all, or SCENES="…") into FOLDER (dist/scenes); needs chromium-headless-shell.
scenes: setup
	@$(PY) -m tests.support.web.dashboard.scenes "$(or $(FOLDER),dist/scenes)" $(SCENES)

assets: node ## rebuild the vendored front-end files
	@$(WITH_TOOLS) npm ci --ignore-scripts --no-audit --no-fund
	@$(WITH_TOOLS) node static/vendor/build.mjs

node: setup
	@$(PY) -m tests.support.tools.install Node.js

wheel: setup ## build the wheel into dist/
	@$(PY) -m hatchling build --target wheel

##@ Test

NO_PATH = $(if $(filter command,$(origin TESTS)),$(error Only `make soak` takes TESTS. Run `$(VENV)/bin/pytest $(TESTS)`))

# Importing the other test files would take longer than most of these tests.
test: setup ## run the quick tests; needs only Python
	$(NO_PATH)
	@$(PYTEST) $(BY_FILE) --maxprocesses 3 -m "quick and not system and not soak" $$(grep -rlw --include='test_*.py' mark.quick tests)

# Lint and the downloads would leave cores idle, so they run beside the quick tests.
check: setup ## run lint and all tests except the soak, as CI does
	$(NO_PATH)
	@status=0; \
	  $(MAKE) --no-print-directory --keep-going --jobs test test-tools lint || status=$$?; \
	  $(MAKE) --no-print-directory test-rest || status=$$?; \
	  exit $$status

test-rest: test-tools $(JS_CHECKS)
	@$(PYTEST) $(BY_FILE) -m "(not quick or system) and not soak"

# pytest exits with 5 if the path has no test with that marker.
soak: test-tools $(JS_CHECKS) ## run more seeds, sizes and sweeps (TESTS=path); takes hours
	@$(PY) -m tests.support.system.recordings $(TESTS)
	@$(PYTEST) --dist worksteal -m soak $(TESTS); status=$$?; \
	  if [ $$status = 5 ]; then echo "The soak has no test there."; status=0; fi; \
	  $(if $(TESTS),,$(PY) -m tests.support.histories || status=$$?;) \
	  exit $$status

test-tools: node
	@$(PY) -m tests.support.tools.install

# Check that every run-time dependency has a wheel for each supported platform (queries the package index).
check-wheels: setup
	@bin/check-wheels $(VENV)

# Run a smoke test of the dashboard and an exported demo in Firefox and WebKit (both, or BROWSERS="…"); not part of CI.
test-browsers: setup
	@$(PY) -m tests.support.tools.install Firefox geckodriver WebKit Xvfb xauth nginx
	@test -d $(BROWSER_TOOLS)/selenium || $(PY) -m pip install --quiet --target $(BROWSER_TOOLS) selenium==4.55.0
	@$(WITH_TOOLS) PYTHONPATH=$(BROWSER_TOOLS) xvfb-run --auto-servernum --server-args="-screen 0 2000x1300x24" $(PY) -m tests.support.browsers $(BROWSERS)

# Run seeded histories of whole clusters with random faults: a range (HISTORIES=0-999), or one seed step by step.
histories: setup
	@$(PY) -m tests.support.histories $(HISTORIES) $(OPTIONS)

##@ Measure

# WSL sets NAME to the computer's name, so only the command line counts.
NAME :=
REQUIRED_PEER = "$(or $(PEER),$(error Set PEER to the path of a kubeconfig))"

BENCHMARKS := figures ui class lesson overload sizing node-loss neighbors lecture peer release growth week profile incidents
BENCHMARK := $(or $(NAME),figures)
bench.figures = $(PY) -m bench $(FIGURES)
bench.ui = $(PY) -m bench \
  event_to_pixel_p99_ms fps cpu_ms_per_frame fps_20_nodes cpu_ms_per_frame_20_nodes first_paint_1000_nodes_s \
  page_kib fps_20_nodes_overview cpu_ms_per_frame_20_nodes_overview key_echo_p95_frames prediction_s \
  pictures_100_cpu_percent scrub_max_ms fork_demo_s reset_demo_s history_open_s recording_shop_mb scene_return_s \
  scene_jump_max_s scene_diagram_jumps site_build_s site_demo_max_mb site_first_scene_max_s play_download_mb \
  play_offline_download_mb play_first_visit_cpu_ratio play_lab_requests play_preview_mb play_edit_download_mb \
  play_node_failure_ratio play_second_visit_ratio play_second_visit_bytes play_tab_mib
bench.class = $(PY) -m bench \
  build_ten_steps_s wake_s class_join_s class_api_p95_ms class_event_to_browser_p95_ms class_verdict_p95_ms \
  class_console_s class_rollout_s class_rss_mib gradebook_s matrix_open_s kit_check_s kit_start_s kit_start_mib \
  drill_open_s drill_verdict_s drill_verdict_cpu_s live_start_cpu_s live_command_p95_ms live_board_cpu_ms \
  live_board_hour_cpu_ms exam_graded_s exam_results_changed exam_frozen_task_kb
bench.lesson = $(PY) -m bench.lesson
bench.overload = STUDENTS=$(or $(STUDENTS),300) $(PY) -m bench.overload
bench.sizing = $(PY) -m bench.sizing
bench.node-loss = $(PY) -m bench.node_loss
bench.neighbors = $(PY) -m bench.neighbors $(FIGURES)
bench.lecture = STUDENTS=$(or $(STUDENTS),200) $(PY) -m bench.lecture
bench.peer = $(PY) -m bench.peer $(if $(PEER),"$(PEER)") $(OPTIONS)
bench.release = $(PY) -m bench.release "$(RELEASE)" $(FIGURES)
bench.growth = $(PY) -m bench.growth $(FIGURES) $(OPTIONS)
bench.week = $(PY) -m bench.week $(OPTIONS)
bench.profile = $(PY) -m bench.profile
bench.incidents = $(PY) -m tests.support.analysis.incidents --harmful $(or $(HARMFUL),200) $(if $(SEED),--seed $(SEED)) $(OPTIONS)
tools.ui = node
tools.lesson = test-tools
tools.lecture = test-tools

bench: setup $(tools.$(BENCHMARK)) ## run a benchmark, such as NAME=lesson; NAME=list shows all
	@$(or $(bench.$(BENCHMARK)),$(call choices,$(BENCHMARKS)))

COMPARISONS := api faults nodes
compare.api = $(WITH_TOOLS) $(PY) -m tests.support.compare $(REQUIRED_PEER) $(OPTIONS)
compare.faults = $(PY) -m tests.support.compare.faults $(FAULTS) $(OPTIONS)
compare.nodes = $(PY) -m tests.support.compare.nodes $(REQUIRED_PEER) $(OPTIONS)

compare: setup ## compare with real Kubernetes: NAME=api, faults or nodes
	@$(or $(compare.$(or $(NAME),api)),$(call choices,$(COMPARISONS)))

# Prints the valid names, and fails unless that is what you asked for.
choices = echo "NAME is one of: $(1)"; test "$(NAME)" = list
