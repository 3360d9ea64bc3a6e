package makecheck

import (
	"math/bits"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

const foreignFolder = "/home/user/Documents"

// selectors are the variables that select a program or a target, and so need a valid value.
var selectors = []string{"CURDIR", "GO", "NAME"}

var (
	// targetLine matches a rule in make's database, with the comment that precedes a file without a rule.
	targetLine       = regexp.MustCompile(`(?m)^(# Not a target:\n)?([^#\s%:=][^\s%:=]*):(?: [^=\n]*)?$`)
	variableUse      = regexp.MustCompile(`\$\(([A-Z][A-Z0-9_]+)[):]`)
	refusedTargets   = regexp.MustCompile(`\*\*\* (.+) cannot run here`)
	refusedVariables = regexp.MustCompile(`\*\*\* (.+) cannot be set`)
	missingProgram   = regexp.MustCompile(`(?m)^(bash|make): .*: (command not found|No such file or directory)$`)
)

// dryRun runs make -n. Missing source files count as up to date, and $(MAKE) does nothing, because the tests name all targets.
func (c *checkout) dryRun(env []string, args ...string) (plan, messages string, err error) {
	return c.run(env, "make", append([]string{"-n", "--no-builtin-rules", "--eval=.DEFAULT: ; @:", "MAKE=true"}, args...)...)
}

// listTargets returns all targets in make's database, except those that make refuses to run in the checkout's path.
func (c *checkout) listTargets(t *testing.T) []string {
	t.Helper()
	database, messages, err := c.dryRun(nil, "--print-data-base")
	if err != nil {
		t.Fatalf("make: %v\n%s", err, messages)
	}
	_, database, _ = strings.Cut(database, "\n# Files\n")
	var targets []string
	for _, match := range targetLine.FindAllStringSubmatch(database, -1) {
		if name := match[2]; match[1] == "" && (name[0] != '.' || strings.Contains(name, "/")) {
			targets = append(targets, name)
		}
	}
	for _, name := range []string{"build", "demo", "test", "image", "llama-server", ".cache/bin/testrun"} {
		if !slices.Contains(targets, name) {
			t.Errorf("the target %s was not found", name)
		}
	}
	plan, messages, _ := c.dryRun(nil, targets...)
	return dropRefused(t, targets, refusedTargets, plan, messages)
}

// listSettings returns the variables that the makefiles use, except those that make refuses to take from the user.
func (c *checkout) listSettings(t *testing.T) []string {
	t.Helper()
	var names []string
	for _, match := range variableUse.FindAllStringSubmatch(c.sources, -1) {
		if name := match[1]; !strings.HasPrefix(name, "MAKE") && !slices.Contains(selectors, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	names = slices.Compact(names)
	plan, messages, _ := c.dryRun(nil, assign(names, "x")...)
	return dropRefused(t, names, refusedVariables, plan, messages)
}

// dropRefused returns names without those that a refusal in messages lists. A refusal must precede all recipes.
func dropRefused(t *testing.T, names []string, refusal *regexp.Regexp, plan, messages string) []string {
	t.Helper()
	match := refusal.FindStringSubmatch(messages)
	if match == nil {
		return names
	}
	if plan != "" {
		t.Errorf("make refuses only after it has run:\n%s", plan)
	}
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(strings.Fields(match[1]), name) })
}

func assign(names []string, value string) []string {
	var assignments []string
	for _, name := range names {
		assignments = append(assignments, name+"="+value)
	}
	return assignments
}

// checkPlan fails the test if a dry run plans a harmful deletion, or itself starts a program that can write.
func (c *checkout) checkPlan(t *testing.T, env []string, args ...string) string {
	t.Helper()
	plan, messages, err := c.dryRun(append([]string{"RECTO_DATA=/data"}, env...), args...)
	if err != nil {
		t.Errorf("make: %v\n%s", err, messages)
	}
	for _, line := range findHarmfulLines(plan) {
		t.Errorf("this line deletes outside the build folders: %s", line)
	}
	for _, line := range missingProgram.FindAllString(messages, -1) {
		t.Errorf("make -n runs a program that is not in readOnlyPrograms: %s", line)
	}
	return plan
}

func TestDryRunInAwkwardPath(t *testing.T) {
	t.Parallel()
	for _, dir := range []string{"My Projects (1)/récto", awkwardDir} {
		c := newCheckout(t, dir)
		targets := c.listTargets(t)
		for _, name := range []string{"build", "demo", "test"} {
			if !slices.Contains(targets, name) {
				t.Errorf("make %s refuses to run in %s", name, dir)
			}
		}
		for line := range strings.Lines(c.checkPlan(t, []string{"SERVICES=1"}, targets...)) {
			if strings.Contains(line, "/My") || strings.Contains(line, "récto") {
				t.Errorf("this line contains the checkout's path: %s", line)
			}
		}
	}
}

// The checkout has a plain path, so that no target refuses to run.
func TestDryRunWithEachSetting(t *testing.T) {
	t.Parallel()
	c := newCheckout(t, "recto")
	targets, settings := c.listTargets(t), c.listSettings(t)
	if slices.Contains(settings, "CACHE") || !slices.Contains(settings, "LLAMA") {
		t.Errorf("LLAMA must be a setting, and CACHE must not: %v", settings)
	}
	c.checkPlan(t, nil, targets...)
	c.checkPlan(t, assign(settings, foreignFolder), targets...)
	for _, group := range splitIntoGroups(settings) {
		c.checkPlan(t, nil, slices.Concat(targets, assign(group, foreignFolder))...)
		c.checkPlan(t, nil, slices.Concat(targets, assign(group, ""), []string{"RECTO_DATA=/data"})...) // some targets stop without the data
		if t.Failed() {
			t.Fatalf("these variables were set: %v", group)
		}
	}
}

// splitIntoGroups returns a few groups such that, for any two names, one group has the first name and lacks the second.
// One setting can turn off the recipe that uses another, and a dry run for each setting would take too long.
func splitIntoGroups(names []string) [][]string {
	groups := make([][]string, 2*bits.Len(uint(len(names))))
	for i, name := range names {
		for bit := range len(groups) / 2 {
			group := 2*bit + i>>bit&1
			groups[group] = append(groups[group], name)
		}
	}
	return groups
}

func TestRefusals(t *testing.T) {
	t.Parallel()
	c, darwin := newCheckout(t, awkwardDir), t.TempDir()
	writeFile(t, filepath.Join(darwin, "uname"), "#!/bin/sh\necho Darwin\n")
	for _, refusal := range []struct {
		env, args []string
		want      string
	}{
		{nil, []string{"-C", t.TempDir(), "-I", c.dir, "-f", filepath.Join(c.dir, "Makefile"), "--no-print-directory"}, "not a checkout"},
		{[]string{"CACHE=" + foreignFolder}, []string{"--environment-overrides"}, "CACHE cannot be set"},
		{[]string{"PATH=" + darwin + ":" + c.path}, nil, "only on Linux"},
		{[]string{"PATH=" + darwin + ":" + c.path}, nil, "docker compose up"},
	} {
		plan, messages, err := c.dryRun(refusal.env, append(refusal.args, "clean")...)
		if err == nil || plan != "" || !strings.Contains(messages, refusal.want) {
			t.Errorf("want the refusal %q, got %v:\n%s%s", refusal.want, err, plan, messages)
		}
	}
}
