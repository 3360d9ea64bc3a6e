package main

import (
	"os"
	"regexp"
	"runtime/debug"
	"testing"
)

func TestChangelogAndChartNameTheVersion(t *testing.T) {
	if !regexp.MustCompile(`^\d+\.\d+\.\d+$`).MatchString(version) {
		t.Fatalf("VERSION is %q, want MAJOR.MINOR.PATCH", version)
	}
	for file, pattern := range map[string]string{
		"CHANGELOG.md":               `(?m)^## (\d\S*)`,
		"packaging/chart/Chart.yaml": `(?m)^version: "?([^\s"]+)`,
	} {
		text, err := os.ReadFile("../../" + file)
		if err != nil {
			t.Fatal(err)
		}
		if m := regexp.MustCompile(pattern).FindSubmatch(text); m == nil || string(m[1]) != version {
			t.Errorf("%s has %q, want the version %s", file, m, version)
		}
	}
}

func TestCommitOf(t *testing.T) {
	revision := debug.BuildSetting{Key: "vcs.revision", Value: "4f2a91c07d3e5b6a"}
	for want, settings := range map[string][]debug.BuildSetting{
		"":               {{Key: "GOOS", Value: "linux"}},
		"4f2a91c0":       {revision, {Key: "vcs.modified", Value: "false"}},
		"4f2a91c0-dirty": {revision, {Key: "vcs.modified", Value: "true"}},
	} {
		if got := commitOf(settings); got != want {
			t.Errorf("commitOf(%v) = %q, want %q", settings, got, want)
		}
	}
}
