package cli

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

// Headings of the flag lists in a command's help.
const (
	FlagsHeading       = "Flags:"
	RemoteFlagsHeading = "Flags that select the node:"
)

// printOverview prints the output of "recto help": all commands by group.
func printOverview(w io.Writer, groups []Group) {
	fmt.Fprint(w, "Recto extracts and validates data from business documents.\n\nUsage: recto COMMAND [flags] [arguments]\n")
	for _, group := range groups {
		fmt.Fprintf(w, "\n%s:\n", group.Title)
		for _, c := range group.Commands {
			fmt.Fprintf(w, "  %-10s %s\n", c.Name, c.Summary)
		}
	}
	fmt.Fprint(w, "\nRun recto help COMMAND for details. To start a node, run: recto up\n")
}

// UsageLine returns the command's syntax, such as "recto show ID [flags]".
func (c Command) UsageLine() string {
	return strings.TrimSpace("recto "+c.Name+" "+c.Args) + " [flags]"
}

// Purpose returns the command's summary as a sentence.
func (c Command) Purpose() string {
	return strings.ToUpper(c.Summary[:1]) + c.Summary[1:] + "."
}

// printUsage prints the command's usage line, purpose and subcommands.
func (c Command) printUsage(w io.Writer) {
	fmt.Fprintf(w, "Usage: %s\n\n%s\n", c.UsageLine(), c.Purpose())
	if len(c.Subcommands) == 0 {
		return
	}
	width := 0
	for _, sub := range c.Subcommands {
		width = max(width, utf8.RuneCountInString(sub.Usage))
	}
	fmt.Fprint(w, "\nSubcommands:\n")
	for _, sub := range c.Subcommands {
		fmt.Fprintf(w, "  %-*s  %s\n", width, sub.Usage, sub.Summary)
	}
}

// printFlags prints the flags of fs without their aliases: first the command's own, then those that select the
// node.
func (c Command) printFlags(w io.Writer, fs *flag.FlagSet) {
	sections := map[string]*flag.FlagSet{}
	fs.VisitAll(func(f *flag.Flag) {
		if _, isAlias := c.FlagAliases[f.Name]; isAlias {
			return
		}
		heading := FlagsHeading
		if isRemoteFlag(fs, f.Name) {
			heading = RemoteFlagsHeading
		}
		if sections[heading] == nil {
			sections[heading] = flag.NewFlagSet(c.Name, flag.ContinueOnError)
		}
		sections[heading].Var(f.Value, f.Name, f.Usage)
		sections[heading].Lookup(f.Name).DefValue = f.DefValue // Var records the value, which may be parsed already
	})
	for _, heading := range []string{FlagsHeading, RemoteFlagsHeading} {
		if section := sections[heading]; section != nil {
			fmt.Fprintf(w, "\n%s\n", heading)
			section.SetOutput(w)
			section.PrintDefaults()
		}
	}
}

// isRemoteFlag reports whether the named flag selects the node to connect to: --url, --key, --ca or --data. It
// returns false if fs has no --url flag, because an offline command may use --data or --key for its own purpose.
func isRemoteFlag(fs *flag.FlagSet, name string) bool {
	return fs.Lookup("url") != nil && slices.Contains([]string{"url", "key", "ca", "data"}, name)
}
