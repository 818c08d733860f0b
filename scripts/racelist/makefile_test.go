//go:build integration

package main

import (
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const root = "../.."

var (
	subMake = regexp.MustCompile(`(?m)^(?:nice -n \d+ )?\S*steps\.sh side-by-side \S*make .* SIDE_BY_SIDE=yes (.+)$`)
	heading = regexp.MustCompile(`(?m)^printf '\\n== %s\\n' "(.+)"$`)
	// Building and installing check nothing, and several steps depend on them.
	notACheck = regexp.MustCompile(`^(build|npm packages)|passed$`)
)

// checks returns the sorted headings of the steps that make would run.
func checks(t *testing.T, args string) (all []string) {
	t.Helper()
	cmd := exec.Command("make", append([]string{"--dry-run"}, strings.Fields(args)...)...)
	cmd.Dir, cmd.Env = root, append(os.Environ(), "MAKEFLAGS=")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("make %s: %v\n%s", args, err, out)
	}
	for _, found := range heading.FindAllStringSubmatch(string(out), -1) {
		if !notACheck.MatchString(found[1]) {
			all = append(all, found[1])
		}
	}
	for _, found := range subMake.FindAllStringSubmatch(string(out), -1) {
		all = append(all, checks(t, found[1])...)
	}
	slices.Sort(all)
	return all
}

func TestCIRunsEveryStepOnce(t *testing.T) {
	want := checks(t, "lint check-generated test-unit test-go-sequential test-go-rest test-smoke test-browser-rest test-etcd test-nats test-release")
	if got := checks(t, "test-all"); len(got) == 0 || !slices.Equal(got, want) {
		t.Errorf("make test-all runs %q\nwant %q", got, want)
	}

	workflow, err := os.ReadFile(root + "/.github/workflows/test.yml")
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, job := range regexp.MustCompile(`targets: ([^,]+),`).FindAllStringSubmatch(string(workflow), -1) {
		if !strings.Contains(job[1], "SHARD=") || strings.Contains(job[1], "SHARD=1/") {
			got = append(got, checks(t, job[1])...)
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Errorf("the workflow runs %q\nwant %q", got, want)
	}
}
