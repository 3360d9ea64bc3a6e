package main

import (
	"cmp"
	_ "embed"
	"runtime/debug"
	"strings"
)

// versionFile is the release number. The Makefile reads the same file for the packages, the image and the bundle.
//
//go:embed VERSION
var versionFile string

// version is the release number, and commit the abbreviated source revision, which is empty if it is unknown.
// The linker may set both.
var version, commit string

func init() {
	version = cmp.Or(version, strings.TrimSpace(versionFile))
	if info, ok := debug.ReadBuildInfo(); ok {
		commit = cmp.Or(commit, commitOf(info.Settings))
	}
}

// commitOf returns the abbreviated revision that "go build" recorded in settings, with the suffix "-dirty" if the
// checkout had uncommitted changes. It returns "" for a build outside a checkout.
func commitOf(settings []debug.BuildSetting) string {
	var revision, suffix string
	for _, s := range settings {
		switch {
		case s.Key == "vcs.revision":
			revision = s.Value[:min(len(s.Value), 8)]
		case s.Key == "vcs.modified" && s.Value == "true":
			suffix = "-dirty"
		}
	}
	return revision + suffix
}

// versionLine returns the output of "recto version", such as "recto 1.2.0 (commit 4f2a91c0)".
func versionLine() string {
	if commit == "" {
		return "recto " + version
	}
	return "recto " + version + " (commit " + commit + ")"
}
