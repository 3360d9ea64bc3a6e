package cli

import (
	"context"
	"io"
	"slices"
	"strings"
)

// synonyms lists the words that are accepted in place of a verb, for commands and subcommands alike. A word that is the
// name of a command or subcommand always has that meaning. Otherwise the first verb that the command has is chosen.
var synonyms = []struct{ verb, words string }{
	{"ls", "list status"},
	{"show", "get view describe"},
	{"status", "ls list show get"},
	{"add", "create new put"},
	{"create", "add new"},
	{"set", "update edit add create put"},
	{"rm", "remove delete del"},
	{"check", "verify"},
	{"verify", "check"},
	{"test", "check"},
	{"on", "enable"},
	{"off", "disable"},
	{"finalise", "finalize"},
	{"submit", "upload"},
	{"up", "start"},
}

// meaningsOf returns word, followed by the verbs of which it is a synonym.
func meaningsOf(word string) []string {
	meanings := []string{word}
	for _, s := range synonyms {
		if strings.Contains(s.words, word) && slices.Contains(strings.Fields(s.words), word) {
			meanings = append(meanings, s.verb)
		}
	}
	return meanings
}

// NewParent returns a command that only contains other commands.
func NewParent(name, summary string, children ...Command) Command {
	run := func(_ context.Context, s Session, args []string) error {
		if _, err := s.Parse(s.Flags(), args, 1, -1); err != nil {
			return err
		}
		return s.UnknownSubcommand()
	}
	return Command{Name: name, Args: "SUBCOMMAND", Summary: summary, Children: children, NoJSON: true, Run: run}
}

// With returns a copy of c with additional children.
func (c Command) With(children ...Command) Command {
	c.Children = slices.Concat(c.Children, children)
	return c
}

// word returns the last word of the command's name.
func (c Command) word() string { return c.Name[strings.LastIndex(c.Name, " ")+1:] }

// Commands returns the commands of all groups, each followed by its descendants.
func Commands(groups []Group) []Command { return withDescendants(topLevel(groups)) }

func topLevel(groups []Group) (commands []Command) {
	for _, group := range groups {
		commands = append(commands, group.Commands...)
	}
	return commands
}

func withDescendants(commands []Command) (all []Command) {
	for _, c := range commands {
		all = append(append(all, c), withDescendants(c.Children)...)
	}
	return all
}

// findCommand returns the candidate that has word as its name or as a synonym. If there is none, it accepts the singular
// of a plural name and the reverse, such as "buckets" for "bucket", but only for a command that takes a subcommand:
// "recto backups ls" must not save a backup to the file "ls".
func findCommand(candidates []Command, word string) (Command, bool) {
	for _, name := range meaningsOf(word) {
		for _, c := range candidates {
			if c.word() == name {
				return c, true
			}
		}
	}
	for _, c := range candidates {
		if strings.Contains(c.Args, "SUBCOMMAND") && (isPlural(word, c.word()) || isPlural(c.word(), word)) {
			return c, true
		}
	}
	return Command{}, false
}

// isPlural reports whether plural is the English plural of singular.
func isPlural(plural, singular string) bool {
	if stem, ok := strings.CutSuffix(singular, "y"); ok && plural == stem+"ies" {
		return true
	}
	if strings.HasSuffix(singular, "x") || strings.HasSuffix(singular, "ch") {
		return plural == singular+"es"
	}
	return plural == singular+"s"
}

// childIn returns the child that the first positional argument names, and the arguments without that name.
func (c Command) childIn(args []string) (child Command, rest []string, found bool) {
	if len(c.Children) == 0 {
		return Command{}, nil, false
	}
	at := 0
	for at < len(args) && flagName(args[at]) != "" {
		if !strings.Contains(args[at], "=") && c.takesValue(flagName(args[at])) {
			at++
		}
		at++
	}
	if at >= len(args) {
		return Command{}, nil, false
	}
	child, found = findCommand(c.Children, args[at])
	return child, slices.Concat(args[:at], args[at+1:]), found
}

// takesValue reports whether the named flag of c, or else of its first descendant with that flag, needs a value.
func (c Command) takesValue(name string) bool {
	for _, command := range withDescendants([]Command{c}) {
		for _, f := range command.Flags(nil) {
			if f.Name == name {
				return f.Value != ""
			}
		}
	}
	return false
}

// descend returns the deepest descendant of c that args name, or else c, and the remaining arguments.
func (c Command) descend(args []string) (Command, []string) {
	if child, rest, found := c.childIn(args); found {
		return child.descend(rest)
	}
	return c, args
}

// resolve is like descend, but returns c if c itself accepts args. Adding a child therefore never changes the meaning
// of a valid command line: "recto backup restore" saves a backup to the file "restore".
func (c Command) resolve(args []string) (Command, []string) {
	if child, rest, found := c.childIn(args); found && !c.accepts(args) {
		return child.resolve(rest)
	}
	return c, args
}

// accepts reports whether args are a valid command line of c. It does not run the command.
func (c Command) accepts(args []string) bool {
	s := Session{Out: io.Discard, Err: io.Discard, command: c, run: &runState{checking: true}}
	_ = c.Run(context.Background(), s, args) // always fails, to stop the command
	return s.run.valid
}

// FindSubcommand returns the subcommand that has word as its name or as a synonym, or nil.
func (c Command) FindSubcommand(word string) *Subcommand {
	for _, name := range meaningsOf(word) {
		for i, sub := range c.Subcommands {
			if name != "" && sub.Name() == name {
				return &c.Subcommands[i]
			}
		}
	}
	return nil
}

// Entries returns what help lists as the subcommands of c: its own subcommands and its children.
func (c Command) Entries() []Subcommand {
	entries := slices.Clone(c.Subcommands)
	for _, child := range c.Children {
		args := child.Args
		if strings.Contains(args, "SUBCOMMAND") || len(strings.Fields(args)) > 1 {
			args = "…"
		}
		entries = append(entries, Subcommand{Usage: strings.TrimSpace(child.word() + " " + args), Summary: child.Summary})
	}
	return entries
}
