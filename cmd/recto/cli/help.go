package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// helpWidth is the number of columns at which help wraps its descriptions.
const helpWidth = 80

// isHelp reports whether arg, in the place of a command, requests help.
func isHelp(arg string) bool { return slices.Contains([]string{"help", "-h", "-help", "--help"}, arg) }

// runHelp implements "recto help [COMMAND [SUBCOMMAND]]" and returns the exit code.
func (s Session) runHelp(args []string) int {
	if len(args) == 0 || isHelp(args[0]) {
		printOverview(s.Out, s.groups)
		return ExitOK
	}
	named, found := findCommand(topLevel(s.groups), args[0])
	if !found {
		return s.reportUnknownCommand(args[0])
	}
	s.command, args = named.descend(args[1:])
	var sub *Subcommand
	if len(args) > 0 && len(s.command.Entries()) > 0 && !isHelp(args[0]) {
		if sub = s.command.subcommandIn(args); sub == nil {
			sub = s.command.FindSubcommand(args[0])
		}
		if sub == nil && strings.Contains(s.command.Args, "SUBCOMMAND") {
			_ = s.reportUnknownSubcommand(args[0])
			return ExitUsage
		}
	}
	s.command.printHelp(s.Out, sub)
	return ExitOK
}

// printOverview prints the output of "recto help": the top-level commands by group.
func printOverview(w io.Writer, groups []Group) {
	fmt.Fprint(w, "Recto extracts and validates data from business documents.\n\nUsage: recto COMMAND [flags] [arguments]\n")
	for _, group := range groups {
		fmt.Fprintf(w, "\n%s:\n", group.Title)
		for _, c := range group.Commands {
			fmt.Fprintf(w, "  %-10s %s\n", c.Name, c.Summary)
		}
	}
	_, _ = fmt.Fprint(w, "\nRun recto help COMMAND [SUBCOMMAND] for details. To start a node, run: recto up\n")
}

// printHelp prints the usage and flags of a subcommand, or of the command if sub is nil.
func (c Command) printHelp(w io.Writer, sub *Subcommand) {
	c.printUsage(w, sub)
	flags := c.Flags(sub)
	if sub == nil {
		flags = c.ListedFlags()
	}
	var own, remote, text strings.Builder
	for _, f := range flags {
		section := &own
		if f.Remote {
			section = &remote
		}
		fmt.Fprintf(section, "  %s\n        %s\n", f.Syntax(), wrap(f.Description, 8))
	}
	if examples := c.ExamplesOf(sub); len(examples) > 0 {
		text.WriteString("\nExamples:\n  " + strings.Join(examples, "\n  ") + "\n")
	}
	if own.Len() > 0 {
		text.WriteString("\nFlags:\n" + own.String())
	}
	if remote.Len() > 0 {
		text.WriteString("\nFlags that select the node:\n" + remote.String())
	}
	if sub == nil && len(c.Entries()) > 1 {
		fmt.Fprintf(&text, "\nRun recto help %s SUBCOMMAND for the help of one subcommand.\n", c.Name)
	}
	_, _ = io.WriteString(w, text.String())
}

// printUsage prints the usage line and purpose of a subcommand. If sub is nil, it prints those of the command, and
// lists the subcommands.
func (c Command) printUsage(w io.Writer, sub *Subcommand) {
	summary := c.Summary
	if sub != nil {
		summary = sub.Summary
	}
	var text strings.Builder
	fmt.Fprintf(&text, "Usage: %s\n\n%s\n", c.UsageLine(sub), wrap(Sentence(summary), 0))
	if sub == nil && len(c.Entries()) > 0 {
		width := 0
		for _, sub := range c.Entries() {
			width = max(width, utf8.RuneCountInString(sub.Usage))
		}
		text.WriteString("\nSubcommands:\n")
		for _, sub := range c.Entries() {
			fmt.Fprintf(&text, "  %-*s  %s\n", width, sub.Usage, wrap(sub.Summary, width+4))
		}
	}
	_, _ = io.WriteString(w, text.String())
}

// wrap breaks text that starts in column indent into lines of at most helpWidth columns, with that indentation.
func wrap(text string, indent int) string {
	var out strings.Builder
	column := indent
	for i, word := range strings.Fields(text) {
		length := utf8.RuneCountInString(word)
		switch {
		case i == 0:
		case column+1+length > helpWidth:
			out.WriteString("\n" + strings.Repeat(" ", indent))
			column = indent
		default:
			out.WriteString(" ")
			column++
		}
		out.WriteString(word)
		column += length
	}
	return out.String()
}
