# Which steps `make check`, `make test` and `make test-all` run, in what order, and which of them run at the same time.

ifndef SIDE_BY_SIDE
.NOTPARALLEL:
endif

# Runs two steps at a time, the longest first: tests wait for clocks and browsers, installing for the network and the disk, and meanwhile
# the other step computes. What several steps need is compiled before them, or each would compile it.
side-by-side = scripts/make/steps.sh side-by-side $(MAKE) --no-print-directory --jobs=2 SIDE_BY_SIDE=yes

# Most targets use Go's default flags, so that they reuse what `go run` has compiled. The whole suite compiles far more than that, so it
# saves time by leaving out DWARF debug information and by sharing the release's packages. The race detector needs cgo.
test-all test-rest: export CGO_ENABLED := 0
test-all test-rest: export GOFLAGS := $(GOFLAGS) -trimpath -gcflags=all=-dwarf=false

# timed/STEP runs a step, and prints how long it took.
timed/%:
	@scripts/make/steps.sh timed $* $(MAKE) --no-print-directory $*

timed = $(addprefix timed/,$(1))

# The short tests reuse earlier results, unless FRESH=1.
reuse = $(if $(FRESH),,REUSE=1)

# `make -n` runs a line that names $(MAKE) itself, which would record a step as passed.
on-its-own = MAKEFLAGS= $(MAKE) --no-print-directory

# reused/STEP skips a step that has passed with the same inputs. See scripts/fingerprint.sh.
reused/check-generated: inputs = all
reused/check-types: inputs = page
reused/%:
	@stamp="static/.tests/passed/$*-$$(scripts/fingerprint.sh $(inputs))"; \
	if [[ -z "$(FRESH)" && -e $$stamp ]]; then printf '\n== $* (cached)\n'; exit; fi; \
	$(on-its-own) $*; mkdir -p static/.tests/passed; touch "$$stamp"

# Each level of Make lengthens PATH, which Go's test cache records. So test-quick is timed here too, to share results with `make test`.
.PHONY: check-stages
check-stages: timed/reused/check-generated
	@$(side-by-side) $(call timed,test-quick test-unit reused/check-types vet check-format) SHORT=1 $(reuse)

.PHONY: test-stages
test-stages:
	@scripts/need-tools.sh chromium
	@$(side-by-side) node-modules timed/build
	@echo "Running the tests. Each group prints its results when it ends."
	@$(side-by-side) $(call timed,$(GO_TESTS) test-smoke test-unit) SHORT=$(short) $(if $(short),$(reuse))
	$(call step,make test passed)

# `make test` runs the short Go and TypeScript tests, without the race detector. As a part of test-all, it runs both in full.
# It then leaves the Go tests that need the detector to test-rest, so that none runs twice.
GO_TESTS := test-quick
short = $(filter test-quick,$(GO_TESTS))

# The stages are prerequisites, not lines of one recipe, so that `make -k` continues with the next stage after a failure.
.PHONY: test-all-stages all-tools test-in-full
test-all-stages: all-tools timed/test-in-full timed/test-rest
	$(call step,all checks passed)

all-tools:
	@scripts/need-tools.sh all

test-in-full:
	@$(MAKE) --no-print-directory test GO_TESTS=test-go-sequential

.PHONY: test-rest stage-static stage-replicas stage-browsers
test-rest: all-tools timed/check-generated stage-static stage-replicas stage-browsers ## only what test-all adds to make test

stage-static:
	@$(side-by-side) $(call timed,build-race check-format check-types check-tidy)

stage-replicas:
	@$(side-by-side) timed/test-nats test-background

stage-browsers:
	@$(side-by-side) $(call timed,test-browser-rest test-go-rest test-release)

# A replica that gets no CPU time for a second loses its lease and refuses requests, as it should. So the multi-replica tests
# run next to steps that wait for no clock, and those get the lowest priority.
.PHONY: test-background
test-background:
	@nice -n 19 $(side-by-side) $(call timed,staticcheck vet test-etcd check-cross)
