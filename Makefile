# Run `make` with no arguments to list the targets.

# macOS has Make 3.81, which ignores .SHELLFLAGS.
SHELL := /usr/bin/env bash -eu -o pipefail
.DEFAULT_GOAL := help
ifndef SIDE_BY_SIDE
.NOTPARALLEL:
endif

# Where scripts/need-tools.sh installs Node.js if the system's is too old.
export PATH := $(or $(XDG_CACHE_HOME),$(or $(HOME),/tmp)/.cache)/raft-playground/node/bin:$(PATH)

# Most targets use Go's default flags, so that they reuse what `go run` has compiled. The whole suite compiles far more than that, so it
# saves time by leaving out DWARF debug information and by sharing the release's packages. The race detector needs cgo.
test-all test-rest: export CGO_ENABLED := 0
test-all test-rest: export GOFLAGS := $(GOFLAGS) -trimpath -gcflags=all=-dwarf=false
with-cgo := CGO_ENABLED=1
# QuickJS is single-threaded C that was translated to Go. Instrumenting it for the race detector would slow it down many times over.
race := -race '-gcflags=modernc.org/...=-race=false -dwarf=false'

# Many tests build the program or read files in a subprocess, which Go's test cache can't see, so never reuse a result.
# Vet is a separate step.
test-flags := -count=1 -timeout=45m -vet=off
# Tests that need more than Go (Python, Rust, a JDK, g++, nginx, Caddy) have this build tag.
with-integration := GOFLAGS="$(GOFLAGS) -tags=integration"
# With Go's default, staticcheck and the simulations would spend a fifth to a third of their time collecting garbage.
seldom-collected := GOGC=400 GOMEMLIMIT=3GiB

step = @printf '\n== %s\n' "$(1)"

ARGS ?=
BENCH ?= .
PKG ?= ./...
ONLY ?=
PORT ?= 8080
FOLDER ?= $(CURDIR)/static/.tests/looks

.PHONY: help
help: ## list the targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## /{ printf "  make %-18s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

.PHONY: run
run: ## serve the playground on http://localhost:8080 (ARGS="-addr :9000" for other options)
	go run ./cmd/playground $(ARGS)

.PHONY: dev
dev: build-dev static/.tests/templ ## serve on http://localhost:8080, and reload the page when you save a file (PORT=9000, ARGS=...)
	@PORT="$(PORT)" ARGS="$(ARGS)" exec scripts/dev.sh

.PHONY: test
test: ## the short Go and TypeScript tests, gofmt, Biome, type checks, and the browser smoke tests
	@scripts/need-tools.sh chromium
	@$(side-by-side) node-modules check-format
	@$(MAKE) --no-print-directory check-generated build
	@echo "Running the tests. Each group prints its results when it ends."
	@$(side-by-side) $(GO_TESTS) test-smoke $(if $(short),test-unit) check-types SHORT=$(short)
	$(call step,make test passed)

# `make test` runs the short Go and TypeScript tests, without the race detector. As a part of test-all, it runs the Go tests in full.
# It then leaves the TypeScript unit tests, and the Go tests that need the detector, to test-rest, so that none runs twice.
GO_TESTS := test-quick
short = $(filter test-quick,$(GO_TESTS))

.PHONY: test-all
test-all: ## everything that CI runs: make test with the long tests, vet, staticcheck, the race detector, the modules in test/, all browser tests and the release
	@scripts/need-tools.sh all
	@$(MAKE) --no-print-directory test GO_TESTS=test-go-sequential; $(call elapsed,part 1 of 2 (test))
	@$(MAKE) --no-print-directory test-rest; $(call elapsed,part 2 of 2 (test-rest))
	$(call step,all checks passed)

elapsed = printf '\n== %s took %d min %d s\n' "$(1)" $$((SECONDS / 60)) $$((SECONDS % 60))

.PHONY: test-rest
test-rest: ## only what test-all adds to make test
	@scripts/need-tools.sh all
	@$(side-by-side) build-race check-tidy node-modules
	@$(side-by-side) test-nats test-background
	@$(side-by-side) test-browser-rest test-go-rest test-release

# Runs two steps at a time, the longest first: tests wait for clocks and browsers, installing for the network and the disk, and meanwhile
# the other step computes. What several steps need is compiled before them, or each would compile it. The output of a step appears
# as a whole, when it is done.
side-by-side = $(MAKE) --no-print-directory --jobs=2 $(if $(filter output-sync,$(.FEATURES)),--output-sync=target) SIDE_BY_SIDE=yes

# A replica that gets no CPU time for a second loses its lease and refuses requests, as it should. So the multi-replica tests
# run next to steps that wait for no clock, and those get the lowest priority.
.PHONY: test-background
test-background:
	@nice -n 19 $(side-by-side) test-unit staticcheck vet test-etcd check-cross

.PHONY: check
check: node-modules ## quick checks for daily work: fewer random seeds, and no browsers, race detector or integration tests
	@$(side-by-side) test-quick check-format vet check-types test-unit SHORT=1

.PHONY: generate
generate: node-modules ## regenerate the committed templ and esbuild output
	go generate ./...

.PHONY: bench
bench: ## run the benchmarks (BENCH=regexp, PKG=./raft/...)
	go test -run '^$$' -bench '$(BENCH)' -benchmem $(PKG)
	cd test/etcd && go test -run '^$$' -bench '$(BENCH)' -benchtime 0.3s -count 5 .
	$(MAKE) bench-browser

.PHONY: bench-browser
bench-browser: setup build ## run the Chromium benchmarks: first load on a slow network, and script time per frame (ONLY=first, ONLY=crowd, ONLY=scrub, ONLY=lesson, ONLY=build, ONLY=grading)
	$(call step,browser benchmarks)
	CHROMIUM="$$(scripts/browser.sh chromium)" PLAYGROUND_PROGRAM="$(PROGRAM)" ONLY="$(ONLY)" scripts/node.sh run e2e/bench/frames.ts

.PHONY: bench-hall
bench-hall: setup build ## open large inputs with 300 readers each, on a server with 1 GiB (Linux only; ONLY=regexp)
	$(in-chromium) ONLY="$(ONLY)" scripts/node.sh run e2e/bench/hall.ts

.PHONY: bench-aged
bench-aged: setup build ## fill each row of the sizing table with clusters that are a day of classes old, and restart it (Linux only; ONLY=250)
	PLAYGROUND_PROGRAM="$(PROGRAM)" ONLY="$(ONLY)" scripts/node.sh run e2e/bench/aged.ts

.PHONY: image
image: ## build the container image and check that it serves (IMAGE=name)
	GOFLAGS= scripts/image.sh

.PHONY: release
release: ## build release archives for Windows, macOS and Linux
	@# Go records compiler flags in the binary. Clear ours, so that a release is identical with or without Make.
	GOFLAGS= scripts/release.sh

.PHONY: screenshots
screenshots: setup build ## regenerate the images of the README, the manual and link previews (needs ImageMagick)
	$(call step,screenshots)
	mkdir -p docs/images
	$(in-browser) PLAYGROUND_SCREENSHOTS="$(CURDIR)/docs/images" ONLY="$(ONLY)" scripts/node.sh run e2e/screenshots.ts
	if [[ -e docs/images/card.png ]]; then mv docs/images/card.png static/icons/card.png; fi

.PHONY: screenshots-a11y
screenshots-a11y: setup build ## take screenshots that simulate vision deficiencies and accessibility settings (FOLDER=/tmp/looks ONLY=protanopia)
	$(call step,accessibility screenshots)
	mkdir -p "$(FOLDER)"
	$(in-browser) PLAYGROUND_SCREENSHOTS="$(FOLDER)" ONLY="$(ONLY)" scripts/node.sh run e2e/looks.ts

.PHONY: screenshots-cards
screenshots-cards: setup build ## save the picture of every lesson card without its text (FOLDER=/tmp/cards LESSONS=election WIDTH=360 LANGUAGE=zh)
	$(call step,card screenshots)
	$(in-browser) FOLDER="$(abspath $(FOLDER))" LESSONS="$(LESSONS)" scripts/node.sh run e2e/card-pictures.ts

.PHONY: clean
clean: ## remove npm packages and test output
	rm -rf static/node_modules static/.tests

# The steps of test and test-all, each of which can be run alone.

.PHONY: setup
setup: browsers node-modules ## install what the tests need: npm packages and, on Debian as root, the browsers

.PHONY: tools
tools:
	@scripts/need-tools.sh

.PHONY: node-modules
node-modules: tools static/node_modules/.package-lock.json

npm-ci := npm ci --prefer-offline --no-fund --no-audit

static/node_modules/.package-lock.json: static/package.json static/package-lock.json
	$(call step,npm packages)
	@# A download that was cut short leaves a damaged cache behind.
	cd static && { $(npm-ci) || { npm cache verify && $(npm-ci); }; }
	@touch $@

.PHONY: browsers
browsers:
	@scripts/need-tools.sh browsers

.PHONY: lint
lint: check-format check-tidy vet check-cross staticcheck check-types ## formatting, vet, staticcheck, Biome and TypeScript type checks

.PHONY: check-format
check-format:
	$(call step,gofmt)
	@files="$$(git ls-files --cached --others --exclude-standard '*.go' | grep -v '_templ\.go$$' | xargs gofmt -l)"; \
	if [[ -n "$$files" ]]; then printf 'not formatted by gofmt:\n%s\n' "$$files" >&2; exit 1; fi

.PHONY: check-tidy
check-tidy:
	$(call step,go.mod is tidy)
	go mod tidy -diff
	cd test/etcd && go mod tidy -diff
	cd test/nats && go mod tidy -diff

# The modules in test/ depend on etcd and the NATS server, which make test doesn't download.
.PHONY: vet vet-main vet-modules
vet: vet-main vet-modules

vet-main:
	$(call step,go vet)
	$(with-integration) go vet ./...
	go vet -tags=dev ./static ./lesson ./web/i18n

vet-modules:
	$(call step,go vet in test/)
	cd test/etcd && $(with-integration) go vet ./...
	cd test/nats && $(with-integration) go vet ./...

.PHONY: check-cross
check-cross:
	$(call step,type check for Windows, macOS and Linux)
	$(with-integration) go run ./internal/tools/crosscheck windows darwin linux

STATICCHECK := $(CURDIR)/static/.tests/staticcheck

.PHONY: staticcheck staticcheck-program staticcheck-main staticcheck-modules
staticcheck: staticcheck-main staticcheck-modules

# go tool ignores the compiler flags of test-all, so it would compile the standard library again.
staticcheck-program:
	go build -o "$(STATICCHECK)" honnef.co/go/tools/cmd/staticcheck

staticcheck-main: staticcheck-program
	$(call step,staticcheck)
	$(with-integration) $(seldom-collected) "$(STATICCHECK)" ./...

staticcheck-modules: staticcheck-program
	$(call step,staticcheck in test/)
	cd test/etcd && $(with-integration) $(seldom-collected) "$(STATICCHECK)" ./...
	cd test/nats && $(with-integration) $(seldom-collected) "$(STATICCHECK)" ./...

.PHONY: check-types
check-types: node-modules
	$(call step,TypeScript lint and types)
	cd static && npm run --silent lint
	cd static && npm run --silent check
	cd static && node_modules/.bin/tsc --noEmit --project e2e

.PHONY: check-generated
check-generated: node-modules ## regenerate; fail if that changes anything
	$(call step,generated files are up to date)
	scripts/check-generated.sh

.PHONY: test-go test-go-sequential test-go-rest
test-go: ## Go tests; those that start goroutines run under the race detector (PKG=./raft/...)
	$(call step,Go tests)
	@$(call go-tests,sequential rest)

test-go-sequential:
	$(call step,Go tests that need no race detector)
	@$(call go-tests,sequential)

test-go-rest:
	$(call step,Go tests that need the race detector or other languages)
	@$(call go-tests,rest)

# Runs the commands from racelist that belong to the given groups. Each command is in exactly one group.
go-tests = export $(seldom-collected); $(with-integration) go run ./internal/tools/racelist $(PKG) | { set -f; failed=0; while read -r args; do \
		case "$$args" in -race* | -tags=*) group=rest ;; *) group=sequential ;; esac; [[ "$(1)" == *$$group* ]] || continue; \
		if [[ $$args == -race* ]]; then $(with-cgo) $(with-integration) go test $(test-flags) $(race) $$args; else go test $(test-flags) $$args; fi </dev/null || failed=1; \
	done; exit $$failed; }

# The tests of the tools that check and build the program are left to test-all.
.PHONY: test-quick
test-quick: PKG = $$(go list ./... | grep -Ev '/internal/(tools|testkit)/|/generate$$')
test-quick:
	$(call step,Go tests)
	$(seldom-collected) go test $(test-flags) -short $(PKG)

.PHONY: test-etcd
test-etcd: ## compare our Raft core with etcd's
	$(call step,comparison with etcd)
	cd test/etcd && $(with-integration) go test $(test-flags) ./...

.PHONY: test-nats
test-nats: ## test multi-replica mode against real NATS servers
	$(call step,multi-replica tests)
	@# -race is in GOFLAGS so that it also applies to the server that these tests build.
	@# The NATS server runs in the test process and has a data race of its own (in 2.15.3), so its code isn't instrumented.
	@# Intrinsics are off so that the detector still sees its atomic operations. Inlining is off because crypto/subtle needs intrinsics.
	cd test/nats && $(with-cgo) GOFLAGS="$(GOFLAGS) -tags=integration $(race)" go test $(test-flags) \
		'-gcflags=github.com/nats-io/nats-server/...=-race=false -d=ssa/intrinsics/off -l -dwarf=false' ./...

.PHONY: test-unit
test-unit: node-modules ## TypeScript's unit tests (ONLY=reducer for one file, SHORT=1 for the short ones)
	$(call step,TypeScript unit tests)
	SHORT="$(SHORT)" scripts/node.sh test src $(ONLY)

.PHONY: test-browser
test-browser: setup build build-race ## test the page in Chromium, Firefox and WebKit against the real server (ONLY=network, SHARD=1/2)
	$(call step,browser tests)
	$(in-browser) scripts/node.sh test e2e $(ONLY)

.PHONY: test-smoke test-browser-rest
test-smoke: node-modules build ## quick Chromium tests of the main pages: those with @smoke in their name
	$(call step,browser smoke tests)
	$(in-chromium) SMOKE=only scripts/node.sh test e2e

test-browser-rest: setup build build-race
	$(call step,the other browser tests)
	$(in-browser) SMOKE=skip scripts/node.sh test e2e

.PHONY: test-dev
test-dev: RACED = $(DEV_PROGRAM)
test-dev: PROGRAM = $(DEV_PROGRAM)
test-dev: build-dev ## run browser tests against the development build, which a change to TypeScript or CSS doesn't recompile (ONLY=network)
	$(in-browser) scripts/node.sh test e2e $(ONLY)

.PHONY: sweep-actions
sweep-actions: setup build ## try every kind of action of free play while playing, paused, rewound and in manual mode; CI tries a sample
	$(in-chromium) SWEEP=all scripts/node.sh test e2e actions

.PHONY: sweep-screens
sweep-screens: setup build ## look for covered text and hidden main buttons in every page, dialog and banner (PLACES=dialog); CI tries a sample
	$(in-chromium) SWEEP=all scripts/node.sh test e2e legible

.PHONY: sweep-share
sweep-share: node-modules build ## open the links that Share gives for every lesson step and figure; CI tries a sample
	$(in-chromium) SWEEP=all scripts/node.sh test e2e share-sweep

.PHONY: test-times
test-times: ## measure how long each file of browser tests takes, so that the processes get equal shares
	rm -f static/.tests/times
	PLAYGROUND_TIMES=.tests/times $(MAKE) test-browser
	awk '{ sum[$$1] += $$2 } END { for (file in sum) print file, int(sum[file]) + 1 }' static/.tests/times | sort >static/e2e/seconds.txt

.PHONY: test-release
test-release: setup ## test a release archive and an install from a clone
	$(call step,release tests)
	$(in-browser) scripts/test-release.sh

# The program that the browser tests start, and the same with the race detector for those in which a race could be found:
# there a race ends it, and the test fails.
PROGRAM := $(CURDIR)/static/.tests/playground
RACED := $(PROGRAM)-raced
# The headless shell is looked up before CHROMIUM is set, because browser.sh uses that variable for both.
in-chromium = CHROMIUM_HEADLESS_SHELL="$$(scripts/browser.sh headless-shell)" CHROMIUM="$$(scripts/browser.sh chromium)" PLAYGROUND_PROGRAM="$(PROGRAM)"
in-browser = $(in-chromium) FIREFOX="$$(scripts/browser.sh firefox)" PLAYGROUND_RACED="$(RACED)"

.PHONY: build
build: ## build the server as static/.tests/playground
	$(call step,build)
	go build -o "$(PROGRAM)" ./cmd/playground

.PHONY: build-race
build-race:
	$(call step,build with the race detector)
	$(with-cgo) go build $(race) -o "$(RACED)" ./cmd/playground

# The development build reads the bundles from static/.tests/assets (static/disk.go).
DEV_PROGRAM := $(PROGRAM)-dev

.PHONY: build-dev dev-program
build-dev: node-modules dev-program
	scripts/node.sh run bundle.ts dev

dev-program:
	go build -tags=dev -buildvcs=false -o "$(DEV_PROGRAM)" ./cmd/playground

# Only `make dev` needs templ's command, so its dependencies stay out of go.mod.
static/.tests/templ: go.mod
	GOBIN="$(CURDIR)/static/.tests" go install "github.com/a-h/templ/cmd/templ@$$(go list -m -f '{{.Version}}' github.com/a-h/templ)"
	@touch $@

.PHONY: fmt
fmt: node-modules ## format Go and TypeScript
	git ls-files --cached --others --exclude-standard '*.go' | grep -v '_templ\.go$$' | xargs gofmt -w
	cd static && npm run --silent format

# Aliases for scripts that use other names for these targets.
.PHONY: program raced-program looks bench-page check-modules check-systems test-peers test-replicas
program: build
raced-program: build-race
looks: screenshots-a11y
bench-page: bench-browser
check-modules: check-tidy
check-systems: check-cross
test-peers: test-etcd
test-replicas: test-nats
