package main

import (
	"os"
	"path/filepath"
	"testing"
)

func TestLTINeedsStorageAndAValidFile(t *testing.T) {
	file := filepath.Join(t.TempDir(), "platforms.yaml")
	serve := []string{"serve", "-addr", "127.0.0.1:0", "-lti", file}
	playground(t, nil, serve...).want(t, exitUnusable, "-lti needs -data or -cluster")
	serve = append(serve, "-data", t.TempDir())
	playground(t, nil, serve...).want(t, exitUnusable, "reading the list of LTI platforms")
	if err := os.WriteFile(file, []byte("platforms: [{url: https://moodle.example.edu, invitation: SECRET}]"), 0o600); err != nil {
		t.Fatal(err)
	}
	playground(t, nil, serve...).want(t, exitUnusable, "platforms.yaml: platform 1: the invitation must have 20")
}
