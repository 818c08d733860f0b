# Which steps `make check`, `make test` and `make test-all` run, in what order, and which of them run at the same time.

ifndef SIDE_BY_SIDE
.NOTPARALLEL:
endif

# Runs two steps at a time, the longest first: tests wait for clocks and browsers, installing for the network and the disk, and meanwhile
# the other step computes. What several steps need is compiled before them, or each would compile it. The output of a step appears
# as a whole, when it is done.
side-by-side = $(MAKE) --no-print-directory --jobs=2 $(if $(filter output-sync,$(.FEATURES)),--output-sync=target) SIDE_BY_SIDE=yes

# Most targets use Go's default flags, so that they reuse what `go run` has compiled. The whole suite compiles far more than that, so it
# saves time by leaving out DWARF debug information and by sharing the release's packages. The race detector needs cgo.
test-all test-rest: export CGO_ENABLED := 0
test-all test-rest: export GOFLAGS := $(GOFLAGS) -trimpath -gcflags=all=-dwarf=false

.PHONY: check-stages
check-stages:
	@$(MAKE) --no-print-directory check-generated
	@$(side-by-side) test-quick check-format vet check-types test-unit SHORT=1

.PHONY: test-stages
test-stages:
	@scripts/need-tools.sh chromium
	@$(side-by-side) node-modules build
	@echo "Running the tests. Each group prints its results when it ends."
	@$(side-by-side) $(GO_TESTS) test-smoke test-unit SHORT=$(short)
	$(call step,make test passed)

# `make test` runs the short Go and TypeScript tests, without the race detector. As a part of test-all, it runs both in full.
# It then leaves the Go tests that need the detector to test-rest, so that none runs twice.
GO_TESTS := test-quick
short = $(filter test-quick,$(GO_TESTS))

.PHONY: test-all-stages
test-all-stages:
	@scripts/need-tools.sh all
	@$(MAKE) --no-print-directory test GO_TESTS=test-go-sequential; $(call elapsed,part 1 of 2 (test))
	@$(MAKE) --no-print-directory test-rest; $(call elapsed,part 2 of 2 (test-rest))
	$(call step,all checks passed)

elapsed = printf '\n== %s took %d min %d s\n' "$(1)" $$((SECONDS / 60)) $$((SECONDS % 60))

.PHONY: test-rest
test-rest: ## only what test-all adds to make test
	@scripts/need-tools.sh all
	@$(MAKE) --no-print-directory check-generated
	@$(side-by-side) build-race check-format check-types check-tidy
	@$(side-by-side) test-nats test-background
	@$(side-by-side) test-browser-rest test-go-rest test-release

# A replica that gets no CPU time for a second loses its lease and refuses requests, as it should. So the multi-replica tests
# run next to steps that wait for no clock, and those get the lowest priority.
.PHONY: test-background
test-background:
	@nice -n 19 $(side-by-side) staticcheck vet test-etcd check-cross
