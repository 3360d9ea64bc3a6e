package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/e2e/nodetest/promise"
)

var (
	commandLinePattern = regexp.MustCompile("(?m)(?:^ *|[`(|&;] *|bin/|-- |sudo )recto ((?:[a-z][a-z-]*(?: +|$|[`)]))+)([^\n`|#;&)]*)")
	flagPattern        = regexp.MustCompile(`(?:^| )(--[a-z][a-z0-9-]*|-[a-z]\b)`)
)

// findCommandLines returns the leading words of each command line in code, alone and with each of its flags.
func findCommandLines(code string) (lines []string) {
	code = strings.NewReplacer("\\\n", " ", "`", "`\n").Replace(code)
	for _, m := range commandLinePattern.FindAllStringSubmatch(code, -1) {
		var flags []string
		for _, f := range flagPattern.FindAllStringSubmatch(m[2], -1) {
			flags = append(flags, f[1])
		}
		lines = append(lines, prefixed("recto "+strings.Join(strings.Fields(strings.TrimRight(m[1], "`)")), " "), flags)...)
	}
	return lines
}

// findUnknownName returns the error about an unknown command, subcommand or flag in a line of findCommandLines, or "".
// It only requests help, and runs no command.
func findUnknownName(line string) string {
	args := strings.Fields(line)[1:]
	if last := len(args) - 1; strings.HasPrefix(args[last], "-") {
		args = append(args[:last], args[last]+"=1", "--help")
	} else if args[0] != "help" && !strings.HasPrefix(line, "recto learning models ") { // its first argument is a type
		args = append([]string{"help"}, args...)
	} else {
		args = append(args, "--help")
	}
	_, _, stderr := runWithInput("", args...)
	return regexp.MustCompile(`.*unknown (command|subcommand|flag).*`).FindString(stderr)
}

// TestPromise_CommandLines checks the command lines of the manual, and those that released manuals have shown.
func TestPromise_CommandLines(t *testing.T) {
	t.Parallel()
	const path = promiseFolder + "command-lines.txt"
	lines := slices.Concat(promise.Read(t, path), findCommandLines(promise.ManualCode(t, "../..")))
	slices.Sort(lines)
	working := slices.DeleteFunc(slices.Compact(lines), func(line string) bool {
		problem := findUnknownName(line)
		if problem != "" {
			t.Errorf("%s: %s", line, problem)
		}
		return problem != ""
	})
	promise.CheckShown(t, path, working, func(string) bool { return promise.IsAdding() }) // a new example need not be recorded at once
}

// A container whose command is unknown never starts, or never becomes healthy.
func TestImagesAndChartRunExistingCommands(t *testing.T) {
	t.Parallel()
	const healthCheck, chartArguments = `recto",((?: "[a-z]+",?)+)\]`, `args:((?:\s+- [a-z]+| \[[a-z, ]+)+)`
	for file, pattern := range map[string]string{
		"Dockerfile": healthCheck, "packaging/tesseract.Dockerfile": healthCheck, "packaging/image.sh": healthCheck,
		"packaging/chart/templates/nodes.yaml": chartArguments, "packaging/chart/templates/workers.yaml": chartArguments,
		"packaging/chart/templates/llm.yaml": chartArguments,
		"packaging/compose.yml":              `(?:/usr/bin/recto,|image: recto:.*\s+command: \[)([a-z, ]+)`,
	} {
		text, err := os.ReadFile("../../" + file)
		commands := regexp.MustCompile(pattern).FindAllSubmatch(text, -1)
		if commands == nil {
			t.Fatalf("%s has no command (error %v)", file, err)
		}
		for _, m := range commands {
			words := regexp.MustCompile(`[a-z]+`).FindAllString(string(m[1]), -1)
			if problem := findUnknownName("recto " + strings.Join(words, " ")); problem != "" {
				t.Errorf("%s: %s", file, problem)
			}
		}
	}
}
