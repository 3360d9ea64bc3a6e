package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/cmd/recto/cluster"
)

// minCommonUses is the number of commands that must share a flag or subcommand for the reference to describe it only once.
const minCommonUses = 3

// maxReferenceExamples is the number of examples that the reference shows for a command.
const maxReferenceExamples = 2

// minSharedWords is the length from which the description of a flag is replaced by a link to an earlier command that has it.
const minSharedWords = 5

const commonLink = "[Common](#common-subcommands-and-flags)"

// referenceEntry is a flag or a subcommand in the command reference. scope lists the subcommands to which a flag applies.
type referenceEntry struct{ kind, syntax, scope, description string }

// commandReference builds the command reference, in which each description stands once.
type commandReference struct {
	*referencePage
	common      []referenceEntry
	describedBy map[referenceEntry]string // the first command that has a flag, whatever the flag's scope
}

func TestReferenceCommands(t *testing.T) {
	t.Parallel()
	page := commandReference{
		newReferencePage("Command reference", "`recto help COMMAND [SUBCOMMAND]` and `man recto` print the same descriptions, with more examples.\n"+
			"[Using the command line](../command-line.md) explains flags, exit codes, JSON, pipes and shell completion."),
		commonEntries(t), map[referenceEntry]string{},
	}
	page.table("group", "commands")
	for _, group := range commands() {
		page.row(group.Title, commandLinks(group.Commands))
	}
	page.WriteString("\n## Selecting the node\n\nA command needs a running node unless it says otherwise. " +
		"On the node's own machine, all commands except `tools mcp` find the node through its data folder and need none of these flags.\n")
	page.entries(flagEntries(cluster.Status, cluster.Status.Flags(nil), true))
	fmt.Fprintf(page, "\n## Common subcommands and flags\n\nEvery command has `--json`, except %s. Each command lists the others that it has.\n",
		commandsWithoutJSON())
	page.entries(page.common)
	for _, group := range commands() {
		fmt.Fprintf(page, "\n## %s\n", group.Title)
		for _, c := range cli.Commands([]cli.Group{group}) {
			page.command(c)
		}
	}
	page.check(t, "commands.md")
}

func commandLink(text, name string) string {
	return fmt.Sprintf("[%s](#recto-%s)", text, strings.ReplaceAll(name, " ", "-"))
}

// commandLinks returns links to the sections of commands, each with the last word of the command's name.
func commandLinks(commands []cli.Command) string {
	var links []string
	for _, c := range commands {
		links = append(links, commandLink(c.Name[strings.LastIndex(c.Name, " ")+1:], c.Name))
	}
	return strings.Join(links, ", ")
}

// commandsWithoutJSON lists the commands that do work of their own and lack the flag --json.
func commandsWithoutJSON() string {
	var names []string
	for _, c := range cli.Commands(commands()) {
		isGroup := len(c.Children) > 0 && len(commandEntries(c)) == 0
		if !isGroup && !slices.ContainsFunc(c.ListedFlags(), func(f cli.Flag) bool { return f.Name == "json" }) {
			names = append(names, codeSpan(c.Name))
		}
	}
	return strings.Join(names, ", ")
}

// command writes the section of c.
func (p commandReference) command(c cli.Command) {
	fmt.Fprintf(p, "\n### recto %s\n\n", c.Name)
	if args := strings.Trim(c.Args, "[]"); args != "" && args != "SUBCOMMAND" { // otherwise the usage repeats the heading
		fmt.Fprintf(p, "    recto %s %s\n\n", c.Name, c.Args)
	}
	p.WriteString(cli.Sentence(c.Summary))
	if len(c.Children) == 0 && !slices.ContainsFunc(c.Flags(nil), func(f cli.Flag) bool { return f.Name == "url" }) {
		p.WriteString(" Needs no running node.")
	}
	p.WriteString("\n")
	for _, sub := range c.Subcommands {
		if _, address := cutAddress(sub.Summary); address != "" {
			fmt.Fprintf(p, "`ADDRESS` is %s.\n", address)
		}
	}
	if len(c.Children) > 0 {
		fmt.Fprintf(p, "\nFurther subcommands: %s.\n", commandLinks(c.Children))
	}
	var own []referenceEntry
	shared := map[string][]string{} // the entries that are described elsewhere, by the link to that place
	entries := commandEntries(c)
	isCommonSubcommand := func(e referenceEntry) bool { return e.kind == "subcommand" && slices.Contains(p.common, e) }
	if !slices.ContainsFunc(p.common, func(e referenceEntry) bool { return isCommonSubcommand(e) && !slices.Contains(entries, e) }) {
		shared[commonLink], entries = []string{"all subcommands"}, slices.DeleteFunc(entries, isCommonSubcommand)
	}
	for _, e := range entries {
		switch link := p.linkToDescription(c, e); {
		case link == "":
			own = append(own, e)
		case e.syntax != "--json" || !slices.Contains(p.common, e):
			shared[link] = append(shared[link], codeSpan(e.syntax))
		}
	}
	p.entries(own)
	for _, link := range slices.Sorted(maps.Keys(shared)) {
		fmt.Fprintf(p, "\n%s: %s.\n", link, strings.Join(shared[link], ", "))
	}
	// An example with a single flag adds nothing to the table.
	examples := slices.DeleteFunc(slices.Clone(c.Examples), func(line string) bool { return strings.Count(line, " --") < 2 })
	if len(examples) > 0 {
		fmt.Fprintf(p, "\nExamples:\n\n    %s\n", strings.Join(examples[:min(len(examples), maxReferenceExamples)], "\n    "))
	}
}

// linkToDescription returns a link to the section that already describes e, or "" if the section of c must describe it.
func (p commandReference) linkToDescription(c cli.Command, e referenceEntry) string {
	if slices.Contains(p.common, e) {
		return commonLink
	}
	if e.kind != "flag" || len(strings.Fields(e.description)) < minSharedWords {
		return ""
	}
	scope := e.scope
	e.scope = ""
	first, found := p.describedBy[e]
	switch {
	case !found:
		p.describedBy[e] = c.Name
		return ""
	case scope != "":
		return fmt.Sprintf("For %s, as in %s", scopeSpans(scope), commandLink(first, first))
	}
	return "As in " + commandLink(first, first)
}

func scopeSpans(scope string) string { return codeSpan(strings.ReplaceAll(scope, ", ", "`, `")) }

// entries writes a table of the subcommands among entries, and one of the flags. The heading names a scope that all flags have.
func (p commandReference) entries(entries []referenceEntry) {
	for _, kind := range []string{"subcommand", "flag"} {
		rows := slices.DeleteFunc(slices.Clone(entries), func(e referenceEntry) bool { return e.kind != kind })
		if len(rows) == 0 {
			continue
		}
		heading := kind
		hasOneScope := !slices.ContainsFunc(rows, func(e referenceEntry) bool { return e.scope == "" || e.scope != rows[0].scope })
		if hasOneScope {
			heading += " of " + scopeSpans(rows[0].scope)
		}
		p.table(heading, "description")
		for _, e := range rows {
			if e.scope != "" && !hasOneScope {
				e.description = e.scope + ": " + e.description
			}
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

// commandEntries returns the subcommands of c that have no section, and its flags except those that select the node.
func commandEntries(c cli.Command) (entries []referenceEntry) {
	for _, sub := range c.Subcommands {
		summary, _ := cutAddress(sub.Summary)
		entries = append(entries, referenceEntry{"subcommand", sub.Usage, "", summary})
	}
	return append(entries, flagEntries(c, c.ListedFlags(), false)...)
}

// cutAddress separates the summary of a subcommand from its explanation of ADDRESS, which differs for each kind of connection.
func cutAddress(text string) (summary, address string) {
	summary, address, _ = strings.Cut(text, "; ADDRESS is ")
	return summary, address
}

// flagEntries returns the flags that select the node if remote is set, and otherwise all other flags.
func flagEntries(c cli.Command, flags []cli.Flag, remote bool) (entries []referenceEntry) {
	for _, f := range flags {
		if f.Remote == remote {
			// The default of bundle --version depends on how the program was built.
			scope, description := cutScope(c, strings.TrimSuffix(f.Description, " (default: "+version+")"))
			entries = append(entries, referenceEntry{"flag", f.Syntax(), scope, strings.NewReplacer("*", `\*`, "$", `\$`).Replace(description)})
		}
	}
	return entries
}

// cutScope separates a prefix such as "add, set: " from the description of a flag, if the prefix applies to all of it.
func cutScope(c cli.Command, description string) (scope, rest string) {
	isSubcommand := func(name string) bool { return c.FindSubcommand(name) != nil }
	scope, rest, _ = strings.Cut(description, ": ")
	if slices.ContainsFunc(strings.Split(scope, ", "), func(name string) bool { return !isSubcommand(name) }) {
		return "", description
	}
	for _, part := range strings.Split(rest, "; ")[1:] {
		if end := strings.IndexAny(part, ",:"); end > 0 && isSubcommand(part[:end]) {
			return "", description
		}
	}
	return scope, rest
}
