package makecheck

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	separator   = regexp.MustCompile(`&&|\|\||[;|()]`)
	trapCommand = regexp.MustCompile(`trap '([^']*)'`)
	unquote     = strings.NewReplacer(`"`, "", `'`, "")
	buildOutput = regexp.MustCompile(`^(\.cache/.+|(bin|dist)(/.+)?|embedded/\w+/(pre)?compiled/\*\.pack)$`)
)

// findHarmfulLines returns the lines of a dry run that delete something other than build output.
func findHarmfulLines(plan string) []string {
	var harmful []string
	for line := range strings.Lines(strings.ReplaceAll(plan, "\\\n", " ")) {
		if isHarmful(line) {
			harmful = append(harmful, strings.TrimSpace(line))
		}
	}
	return harmful
}

func isHarmful(line string) bool {
	line = trapCommand.ReplaceAllString(line, "$1;")
	line = unquote.Replace(line)
	hasLeftCheckout := false
	for _, command := range separator.Split(line, -1) {
		words := strings.Fields(command)
		hasLeftCheckout = hasLeftCheckout || slices.Contains(words, "cd")
		for _, name := range listDeleted(words) {
			isTemporary := strings.HasPrefix(name, "$") && strings.Contains(line, name[1:]+"=$(mktemp")
			name = path.Clean(strings.TrimPrefix(name, "$PWD/"))
			if !isTemporary && (hasLeftCheckout || strings.Contains(name, "$") || !buildOutput.MatchString(name)) {
				return true
			}
		}
	}
	return false
}

// listDeleted returns the paths that a command deletes, replaces or empties. The path "." stands for unknown paths.
func listDeleted(words []string) []string {
	for i, word := range words {
		rest := slices.DeleteFunc(slices.Clone(words[i+1:]), func(word string) bool { return strings.HasPrefix(word, "-") })
		switch word {
		case "rm", "rmdir", "unlink", "shred", "mv", "packaging/remove.sh":
			if slices.Contains(words, "xargs") {
				return []string{"."}
			}
			return rest
		case "-delete", "--delete", "--clear":
			return []string{"."}
		case "git":
			if slices.Contains(rest, "clean") {
				return []string{"."}
			}
		case "--prefix", "--target", "-p": // installers empty their folder
			if word != "-p" || slices.Contains(words, "micromamba") {
				return rest[:min(1, len(rest))]
			}
		}
	}
	return nil
}

func TestFindHarmfulLines(t *testing.T) {
	for line, want := range map[string]bool{
		"packaging/remove.sh bin dist .cache/bundle":       false,
		"mkdir -p /opt/x && mv .cache/a.part .cache/a":     false,
		`work=$(mktemp -d) && trap 'rm -rf "$work"' EXIT`:  false,
		`micromamba create -p "$PWD/.cache/tools" package`: false,
		"rm -rf /home/user":                                true,
		"rm -rf .cache/x My Projects":                      true,
		"true && \\\n\trm -rf .cache/../node":              true,
		`rm -rf ".cache/$folder"`:                          true,
		"cd /tmp; rm -rf bin":                              true,
		"mv .cache/a /opt/a":                               true,
		"find /opt -name x -delete":                        true,
		"ls | xargs rm":                                    true,
		"git clean -xfd":                                   true,
		"npm install --prefix /opt/x package":              true,
		"micromamba create -y -p /opt/x/env package":       true,
	} {
		if got := len(findHarmfulLines(line)) > 0; got != want {
			t.Errorf("%q: harmful is %v, want %v", line, got, want)
		}
	}
}
