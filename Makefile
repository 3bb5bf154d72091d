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
# Byte code, and the assertions pytest rewrites, are kept: made anew by each worker they take a tenth of the fast tests.
unexport PYTHONDONTWRITEBYTECODE

.PHONY: help run setup-run site setup wheel check-wheels test test-rest test-browsers test-tools soak histories compare compare-faults compare-nodes lint lint-js node format bench bench-ui bench-class bench-lesson bench-overload bench-sizing bench-node-loss bench-neighbors bench-lecture bench-peer bench-release bench-growth bench-week profile assets messages docs pictures incidents scenes check clean

##@ Run

help: ## list the targets
	@awk -F ':.*## ' '/^##@ / { print "\n" substr($$0, 5) ":" } /^[a-z-]+:.*## / { printf "  %-17s%s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: setup-run ## start the dashboard (PORT) and the Kubernetes API (API_PORT) with a demo cluster, storing all state in DATA
	@exec $(PY) manage.py up --port $(PORT) --api-port $(API_PORT) --data "$$DATA"

setup-run: ## create the virtual environment with Python 3.14 (PYTHON) and install the run-time dependencies
	@bin/setup --run-time $(VENV)

site: $(if $(WITH_PLAY),node,setup-run) ## write the demos (all, or DEMOS="…") and the manual into FOLDER (dist/site), for a static host; PLAY=1 adds the simulator
	@$(WITH_TOOLS) $(PY) -m tools.site "$(or $(FOLDER),dist/site)" $(DEMOS) $(if $(SOURCE),--source="$$SOURCE") $(if $(ADDRESS),--address="$$ADDRESS") $(PLAY_OPTIONS)

clean: ## delete the virtual environment and the data folder (DATA), unless they contain other files
	@bin/clean $(VENV) "$$DATA"

##@ Develop

setup: ## create the virtual environment and also install the tools for tests and checks
	@bin/setup $(VENV)

format: $(JS_CHECKS) ## format Python code, JavaScript and templates
	@$(VENV)/bin/ruff check --fix .
	@$(VENV)/bin/ruff format .
	@$(VENV)/bin/djade --target-version 6.1 $(TEMPLATES) || true # exits with 1 if it changed a file
	@$(VENV)/bin/djlint --reformat --quiet --warn templates
	@$(WITH_TOOLS) node tests/lint/check.js --fix

lint: setup lint-js ## check code style, types, import contracts, templates and migrations
	@$(VENV)/bin/ruff check .
	@$(VENV)/bin/ruff format --check .
	@$(VENV)/bin/mypy
	@$(VENV)/bin/lint-imports
	@$(VENV)/bin/djade --check --target-version 6.1 $(TEMPLATES)
	@$(VENV)/bin/djlint --check templates
	@! LC_ALL=C.UTF-8 grep -rnE '.{161}' templates || { echo "Wrap these template lines at 160 characters."; false; }
	@$(PY) manage.py makemigrations --check --dry-run

lint-js: $(JS_CHECKS) ## check only JavaScript, with ESLint, Prettier and tsc
	@$(WITH_TOOLS) node tests/lint/check.js

$(JS_CHECKS): tests/lint/package-lock.json | node
	@$(WITH_TOOLS) npm ci --prefix tests/lint --ignore-scripts --no-audit --no-fund --loglevel error
	@touch $@

messages: setup ## extract the UI strings into the translation catalogs, and compile them
	@$(PY) -m tools.docs.messages

docs: setup ## regenerate the parts of the manual that are generated from the code
	@$(PY) -m tools.docs

pictures: setup ## regenerate the README's recording and the manual's screenshots (all, or PICTURES="…"); needs chromium-headless-shell
	@test -d $(IMAGE_TOOLS)/PIL || $(PY) -m pip install --quiet --target $(IMAGE_TOOLS) pillow==13.1.0
	@PYTHONPATH=$(IMAGE_TOOLS) $(PY) -m tests.support.manual_pictures $(PICTURES)

scenes: setup ## draw the dashboard in the middle of failures (all, or SCENES="…") into FOLDER (dist/scenes); needs chromium-headless-shell
	@$(PY) -m tests.support.web.dashboard.scenes "$(or $(FOLDER),dist/scenes)" $(SCENES)

assets: node ## rebuild the vendored front-end files
	@$(WITH_TOOLS) npm ci --ignore-scripts --no-audit --no-fund
	@$(WITH_TOOLS) node static/vendor/build.mjs

node: setup ## install Node.js into .venv/test-tools
	@$(PY) -m tests.support.tools.install Node.js

wheel: setup ## build the wheel into dist/
	@$(PY) -m hatchling build --target wheel

##@ Test

# Importing the other test files would take longer than most of these tests.
test: setup ## run the quick tests; needs only Python
	@$(PYTEST) $(BY_FILE) --maxprocesses 3 -m "quick and not system and not soak" $$(grep -rlw --include='test_*.py' mark.quick tests)

# Lint and the downloads would leave cores idle, so they run beside the quick tests.
check: setup ## run lint and all tests except the soak, as CI does
	@status=0; \
	  $(MAKE) --no-print-directory --keep-going --jobs test test-tools lint || status=$$?; \
	  $(MAKE) --no-print-directory test-rest || status=$$?; \
	  exit $$status

test-rest: test-tools $(JS_CHECKS)
	@$(PYTEST) $(BY_FILE) -m "(not quick or system) and not soak"
	@$(PY) -m tests.support.system.recordings

soak: test-tools $(if $(TESTS),,histories) ## run more seeds, sizes and sweeps (all, or TESTS=path); takes hours
	@$(PYTEST) --dist worksteal -m soak $(TESTS)

test-tools: node
	@$(PY) -m tests.support.tools.install

check-wheels: setup ## check that every run-time dependency has a wheel for each supported platform (queries the package index)
	@bin/check-wheels $(VENV)

test-browsers: setup ## run a smoke test of the dashboard and an exported demo in Firefox and WebKit (both, or BROWSERS="…"); not part of CI
	@$(PY) -m tests.support.tools.install Firefox geckodriver WebKit Xvfb xauth nginx
	@test -d $(BROWSER_TOOLS)/selenium || $(PY) -m pip install --quiet --target $(BROWSER_TOOLS) selenium==4.55.0
	@$(WITH_TOOLS) PYTHONPATH=$(BROWSER_TOOLS) xvfb-run --auto-servernum --server-args="-screen 0 2000x1300x24" $(PY) -m tests.support.browsers $(BROWSERS)

histories: setup ## run seeded histories of whole clusters with random faults: a range (HISTORIES=0-999), or one seed step by step
	@$(PY) -m tests.support.histories $(HISTORIES) $(OPTIONS)

compare: setup ## compare API responses and kubectl sequences with a real, disposable cluster (PEER=its kubeconfig)
	@PATH="$(abspath $(VENV))/test-tools/bin:$$PATH" $(PY) -m tests.support.compare "$(or $(PEER),$(error Set PEER to the path of a kubeconfig))" $(OPTIONS)

compare-faults: setup ## apply the same faults to a real control plane and to a simulated one: all, or FAULTS="…"
	@$(PY) -m tests.support.compare.faults $(FAULTS) $(OPTIONS)

compare-nodes: setup ## run the same Pods on a real, disposable cluster (PEER=its kubeconfig) and on a simulated one
	@$(PY) -m tests.support.compare.nodes "$(or $(PEER),$(error Set PEER to the path of a kubeconfig))" $(OPTIONS)

##@ Measure

bench: setup ## run the benchmarks (all, or FIGURES="…"), compare them with their budgets and write bench/results.json
	@$(PY) -m bench $(FIGURES)

bench-ui: node ## benchmark the dashboard in a browser: frame rate, CPU per frame, key echo, first paint and page size; also builds and measures dist/site
	@$(PY) -m bench event_to_pixel_p99_ms fps cpu_ms_per_frame fps_20_nodes cpu_ms_per_frame_20_nodes first_paint_1000_nodes_s page_kib \
	  fps_20_nodes_overview cpu_ms_per_frame_20_nodes_overview key_echo_p95_frames \
	  prediction_s pictures_100_cpu_percent scrub_max_ms fork_demo_s reset_demo_s history_open_s recording_shop_mb \
	  scene_return_s scene_jump_max_s scene_diagram_jumps site_build_s site_demo_max_mb site_first_scene_max_s \
	  play_download_mb play_offline_download_mb play_first_visit_cpu_ratio play_lab_requests play_preview_mb play_edit_download_mb \
	  play_node_failure_ratio play_second_visit_ratio play_second_visit_bytes play_tab_mib

bench-class: setup ## benchmark a class of STUDENTS (40) that start a rollout at once, their drills, a live drill, an exam of EXAM_STUDENTS (100), a gradebook, the access matrices, a course kit, an image build, and the time to wake a cluster
	@STUDENTS=$(or $(STUDENTS),40) $(PY) -m bench build_ten_steps_s wake_s class_join_s class_api_p95_ms class_event_to_browser_p95_ms class_verdict_p95_ms class_console_s class_rollout_s class_rss_mib gradebook_s matrix_open_s kit_check_s kit_start_s kit_start_mib drill_open_s drill_verdict_s drill_verdict_cpu_s live_start_cpu_s live_command_p95_ms live_board_cpu_ms live_board_hour_cpu_ms exam_graded_s exam_results_changed exam_frozen_task_kb

bench-lesson: setup ## benchmark a lesson of STUDENTS (40) who join, load the page, and type a command every 20 seconds; takes about 5 minutes
	@$(PY) -m bench.lesson

bench-overload: setup ## benchmark that lesson with more STUDENTS (300) than the server can take
	@STUDENTS=$(or $(STUDENTS),300) $(PY) -m bench.overload

bench-sizing: setup ## benchmark a class of STUDENTS (40) in ROUNDS (3): its latencies, and the CPU, memory and writes per student
	@$(PY) -m bench.sizing

bench-node-loss: setup ## benchmark a class of STUDENTS (40) who each run the shop, and all kill a node at once
	@$(PY) -m bench.node_loss

bench-neighbors: setup ## benchmark STUDENTS (10) beside a heavy cluster: all loads, or FIGURES="bombs cel pods"
	@$(PY) -m bench.neighbors $(FIGURES)

bench-lecture: test-tools ## benchmark a class of STUDENTS (200) on PostgreSQL with four workers; takes about 15 minutes
	@STUDENTS=$(or $(STUDENTS),200) $(PY) -m bench.lecture

bench-peer: setup ## compare the API's speed with a real API server: PEER=its kubeconfig, or one that is installed and started for you
	@$(PY) -m bench.peer $(if $(PEER),"$(PEER)") $(OPTIONS)

bench-release: setup ## compare with the last release (RELEASE: a folder with its source), in ROUNDS (3): all figures, or groups such as FIGURES="class frames"
	@$(PY) -m bench.release "$(RELEASE)" $(FIGURES)

bench-growth: setup ## compare costs at the usual size and at ten times that: all, or FIGURES="nodes pods students revisions"
	@$(PY) -m bench.growth $(FIGURES) $(OPTIONS)

bench-week: setup ## run a cluster for a virtual week, and print its rows, disk space and memory for each day
	@$(PY) -m bench.week $(OPTIONS)

profile: setup ## profile an API write, stage by stage
	@$(PY) -m bench.profile

incidents: setup ## measure how often an incident names its cause and has a fix, on HARMFUL (200) random changes from SEED (a fresh one); ARGS=--help lists more
	@$(PY) -m tests.support.analysis.incidents --harmful $(or $(HARMFUL),200) $(if $(SEED),--seed $(SEED)) $(ARGS)
