package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"
)

// maxExamples is the number of examples in the help of a command. Subcommands show the others.
const maxExamples = 6

// WithExamples returns groups, in which each line of text that starts with "recto" is an example of the command that it
// names.
func WithExamples(text string, groups []Group) []Group {
	byCommand, commands := map[string][]string{}, topLevel(groups)
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "recto" {
			c, _ := findCommand(commands, words[1])
			c, _ = c.descend(words[2:])
			byCommand[c.Name] = append(byCommand[c.Name], strings.TrimSpace(line))
		}
	}
	for i := range groups {
		groups[i].Commands = withExamples(groups[i].Commands, byCommand)
	}
	return groups
}

// withExamples returns a deep copy of commands with their examples.
func withExamples(commands []Command, byCommand map[string][]string) (out []Command) {
	for _, c := range commands {
		c.Examples, c.Children = byCommand[c.Name], withExamples(c.Children, byCommand)
		out = append(out, c)
	}
	return out
}

// ExamplesOf returns the examples of a subcommand. If sub is nil, it returns the first examples of the command, followed
// by one of each child as far as there is room.
func (c Command) ExamplesOf(sub *Subcommand) []string {
	examples := slices.Clone(c.Examples)
	if sub != nil {
		return slices.DeleteFunc(examples, func(line string) bool {
			named := c.subcommandIn(strings.Fields(strings.TrimPrefix(line, "recto "+c.Name)))
			return named == nil || named.Name() != sub.Name()
		})
	}
	for _, child := range c.Children {
		examples = append(examples, child.Examples[:min(len(child.Examples), 1)]...)
	}
	return examples[:min(len(examples), maxExamples)]
}

// CheckArguments parses args without running the command. It returns the usage error that the command would print, or
// an error if a flag does not apply to the subcommand.
func (c Command) CheckArguments(args []string) error {
	var message strings.Builder
	s := Session{Out: io.Discard, Err: &message, command: c, run: &runState{checking: true}}
	if err := c.Run(context.Background(), s, args); !errors.Is(err, flag.ErrHelp) {
		problem, _, _ := strings.Cut(message.String(), "\n")
		return errors.Join(errors.New(problem), err)
	}
	applicable := c.Flags(s.run.subcommand)
	var err error
	s.run.flags.Visit(func(used *flag.Flag) {
		if !slices.ContainsFunc(applicable, func(f Flag) bool { return f.Name == used.Name }) {
			err = fmt.Errorf("the help does not list the flag --%s", used.Name)
		}
	})
	return err
}
