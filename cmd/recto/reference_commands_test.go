package main

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/cluster"
)

// minCommonUses is the number of commands that must share a flag or subcommand for the reference to describe it only once.
const minCommonUses = 3

// referenceEntry is a flag or a subcommand in the command reference.
type referenceEntry struct{ kind, syntax, description string }

func TestReferenceCommands(t *testing.T) {
	t.Parallel()
	page := newReferencePage("Command reference", "`recto help COMMAND [SUBCOMMAND]` and `man recto` print the same descriptions, with more examples.\n"+
		"[Using the command line](../command-line.md) explains flags, exit codes, JSON, pipes and shell completion.")
	page.table("group", "commands")
	for _, group := range commands() {
		var links []string
		for _, c := range group.Commands {
			links = append(links, fmt.Sprintf("[%s](#recto-%[1]s)", c.Name))
		}
		page.row(group.Title, strings.Join(links, ", "))
	}
	page.WriteString("\n## Selecting the node\n\nA command needs a running node unless it says otherwise. " +
		"On the node's own machine, all commands except `tools mcp` find the node through its data folder and need none of these flags.\n")
	page.entries(flagEntries(cluster.Status.Flags(nil), true))
	common := commonEntries(t)
	page.WriteString("\n## Common subcommands and flags\n\nEach command lists those that it has.\n")
	page.entries(common)
	for _, group := range commands() {
		fmt.Fprintf(page, "\n## %s\n", group.Title)
		for _, c := range cli.Commands([]cli.Group{group}) {
			page.command(c, common)
		}
	}
	page.check(t, "commands.md")
}

// command writes the section of c. It only names the entries that are in common.
func (p *referencePage) command(c cli.Command, common []referenceEntry) {
	fmt.Fprintf(p, "\n### recto %s\n\n    %s\n\n%s", c.Name, c.UsageLine(nil), cli.Sentence(c.Summary))
	if len(c.Children) == 0 && !slices.ContainsFunc(c.Flags(nil), func(f cli.Flag) bool { return f.Name == "url" }) {
		p.WriteString(" Needs no running node.")
	}
	p.WriteString("\n")
	var own []referenceEntry
	var shared []string
	for _, e := range commandEntries(c) {
		if slices.Contains(common, e) {
			shared = append(shared, codeSpan(e.syntax))
		} else {
			own = append(own, e)
		}
	}
	p.entries(own)
	if len(shared) > 0 {
		fmt.Fprintf(p, "\n[Common](#common-subcommands-and-flags): %s.\n", strings.Join(shared, ", "))
	}
	// Omit the examples that a child's section has, and those that add only a name to the usage.
	examples := slices.DeleteFunc(c.ExamplesOf(nil), func(line string) bool {
		args := strings.TrimPrefix(line, "recto "+c.Name)
		return !slices.Contains(c.Examples, line) || len(strings.Fields(args)) <= 2 && !strings.Contains(args, " --")
	})
	if len(examples) > 0 {
		fmt.Fprintf(p, "\nExamples:\n\n    %s\n", strings.Join(examples, "\n    "))
	}
}

// entries writes a table of the subcommands among entries, and one of the flags.
func (p *referencePage) entries(entries []referenceEntry) {
	for _, kind := range []string{"subcommand", "flag"} {
		rows := slices.DeleteFunc(slices.Clone(entries), func(e referenceEntry) bool { return e.kind != kind })
		if len(rows) > 0 {
			p.table(kind, "description")
		}
		for _, e := range rows {
			p.row(codeSpan(e.syntax), e.description)
		}
	}
}

// commonEntries returns the entries that at least minCommonUses commands share word for word.
func commonEntries(t *testing.T) (common []referenceEntry) {
	t.Helper()
	uses := map[referenceEntry]int{}
	for _, c := range cli.Commands(commands()) {
		for _, e := range commandEntries(c) {
			if uses[e]++; uses[e] != minCommonUses {
				continue
			}
			if slices.ContainsFunc(common, func(other referenceEntry) bool { return other.syntax == e.syntax }) {
				t.Errorf("%s has two common descriptions, which the reference cannot tell apart", e.syntax)
			}
			common = append(common, e)
		}
	}
	slices.SortFunc(common, func(a, b referenceEntry) int { return strings.Compare(a.syntax, b.syntax) })
	return common
}

// commandEntries returns the subcommands of c, and its flags except those that select the node.
func commandEntries(c cli.Command) (entries []referenceEntry) {
	for _, sub := range c.Entries() {
		entries = append(entries, referenceEntry{"subcommand", sub.Usage, sub.Summary})
	}
	return append(entries, flagEntries(c.ListedFlags(), false)...)
}

// flagEntries returns the flags that select the node if remote is set, and otherwise all other flags.
func flagEntries(flags []cli.Flag, remote bool) (entries []referenceEntry) {
	for _, f := range flags {
		if f.Remote == remote {
			// The default of bundle --version depends on how the program was built.
			description := strings.TrimSuffix(f.Description, " (default: "+version+")")
			entries = append(entries, referenceEntry{"flag", f.Syntax(), strings.NewReplacer("*", `\*`, "$", `\$`).Replace(description)})
		}
	}
	return entries
}
