package cli

import (
	"context"
	"flag"
	"io"
	"regexp"
	"slices"
	"strings"
)

// Flag describes a flag for help, completion, the man page and the reference.
type Flag struct {
	Name        string // without dashes
	Value       string // placeholder of the value, such as FILE; empty for a boolean flag
	Description string // includes the default value
	Remote      bool   // configures the connection to a node, as --url does
}

// Syntax returns the flag as it is typed, such as "--config FILE" or "-o FILE".
func (f Flag) Syntax() string {
	return strings.TrimSpace("--"[:min(2, len(f.Name))] + f.Name + " " + f.Value)
}

// Flags returns the flags that apply to a subcommand, or all flags of the command if sub is nil. They are sorted
// by name.
func (c Command) Flags(sub *Subcommand) []Flag {
	s := Session{Out: io.Discard, Err: io.Discard, command: c, run: &runState{describing: true}}
	_ = c.Run(context.Background(), s, nil) // returns flag.ErrHelp from Parse
	var flags []Flag
	s.run.flags.VisitAll(func(f *flag.Flag) {
		value, description := flag.UnquoteUsage(f)
		if sub != nil {
			if description = c.descriptionFor(description, *sub); description == "" || sub.NoJSON && f.Name == jsonFlag {
				return
			}
		}
		// A description that states its default may refer to the environment, whose values must not be shown.
		if !slices.Contains([]string{"", "0", "0s", "false"}, f.DefValue) && !strings.Contains(f.Usage, "(default") {
			description += " (default: " + f.DefValue + ")"
		}
		// A command that lacks --url or --data defines the others of these flags itself, with its own descriptions.
		remote := s.run.flags.Lookup("url") != nil && s.run.flags.Lookup("data") != nil && slices.Contains([]string{"url", "key", "ca", "data", requireCurrentFlag}, f.Name)
		flags = append(flags, Flag{Name: f.Name, Value: strings.ToUpper(value), Description: description, Remote: remote})
	})
	return flags
}

// scopePattern matches the start of a part of a flag's description that names subcommands, with an optional
// condition: "add, set: " or "create, with --role station: ".
var scopePattern = regexp.MustCompile(`^([a-z-]+(?:, [a-z-]+)*?)(?:, (with [^:]+))?: `)

// ListedFlags returns the flags that the help of the command lists: all but those of related commands.
func (c Command) ListedFlags() []Flag {
	flags := c.Flags(nil)
	if !c.SharesFlags {
		return flags
	}
	for i := range flags {
		flags[i].Description = c.descriptionFor(flags[i].Description, c.Subcommands...)
	}
	return slices.DeleteFunc(flags, func(f Flag) bool { return f.Description == "" })
}

// descriptionFor returns the parts of a flag's description that apply to one of subs, or "" if none does. If there are
// several subs, each part names those to which it applies.
func (c Command) descriptionFor(description string, subs ...Subcommand) string {
	var parts []string
	applies := true
	for part := range strings.SplitSeq(description, "; ") {
		if m := scopePattern.FindStringSubmatch(part); m != nil && (c.SharesFlags || hasSubcommand(c.Subcommands, strings.Split(m[1], ", ")[0])) {
			scope := slices.DeleteFunc(strings.Split(m[1], ", "), func(name string) bool { return !hasSubcommand(subs, name) })
			if applies = len(scope) > 0; len(subs) == 1 {
				scope = nil
			}
			if m[2] != "" {
				scope = append(scope, m[2])
			}
			part = strings.TrimPrefix(strings.Join(scope, ", ")+": "+part[len(m[0]):], ": ")
		}
		if applies {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, "; ")
}

func hasSubcommand(subs []Subcommand, name string) bool {
	return slices.ContainsFunc(subs, func(sub Subcommand) bool { return sub.Name() == name })
}

// subcommandIndex returns the number of arguments before the subcommand: 1 for "TYPE [SUBCOMMAND]".
func (c Command) subcommandIndex() int {
	return max(0, slices.IndexFunc(strings.Fields(c.Args), func(arg string) bool { return strings.Contains(arg, "SUBCOMMAND") }))
}

// subcommandIn returns the subcommand that the positional arguments name, or nil.
func (c Command) subcommandIn(args []string) *Subcommand {
	if at := c.subcommandIndex(); at < len(args) {
		return c.FindSubcommand(args[at])
	}
	return nil
}

// subcommandNames returns the names of all subcommands.
func (c Command) subcommandNames() (names []string) {
	for _, sub := range c.Entries() {
		if sub.Name() != "" {
			names = append(names, sub.Name())
		}
	}
	return names
}

// placeholders returns the arguments in the usage of a subcommand, such as NAME and [FILE].
func placeholders(sub *Subcommand) []string { return strings.Fields(sub.Usage)[1:] }

// countArguments returns how many arguments the placeholders stand for. maxArgs is negative if there is no limit.
func countArguments(placeholders []string) (minArgs, maxArgs int) {
	for _, placeholder := range placeholders {
		if !strings.HasPrefix(placeholder, "[") {
			minArgs++
		}
		if strings.HasSuffix(placeholder, "…") {
			return minArgs, -1
		}
	}
	return minArgs, len(placeholders)
}

// UsageLine returns the syntax of a subcommand, or of the command if sub is nil: "recto show ID [flags]".
func (c Command) UsageLine(sub *Subcommand) string {
	args := strings.Fields(c.Args)
	if sub != nil {
		args = append(args[:c.subcommandIndex()], sub.Usage)
	}
	return strings.Join(slices.Concat([]string{"recto", c.Name}, args, []string{"[flags]"}), " ")
}

// Sentence returns a summary with a capital letter and a full stop.
func Sentence(summary string) string { return strings.ToUpper(summary[:1]) + summary[1:] + "." }
