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

// WithExamples adds each line of text that starts with "recto NAME" to the examples of the command NAME, and returns
// groups.
func WithExamples(text string, groups []Group) []Group {
	byCommand := map[string][]string{}
	for line := range strings.Lines(text) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == "recto" {
			byCommand[words[1]] = append(byCommand[words[1]], strings.TrimSpace(line))
		}
	}
	for _, group := range groups {
		for i := range group.Commands {
			group.Commands[i].Examples = byCommand[group.Commands[i].Name]
		}
	}
	return groups
}

// ExamplesOf returns the examples of a subcommand, or the first examples of the command if sub is nil.
func (c Command) ExamplesOf(sub *Subcommand) []string {
	if sub == nil {
		return c.Examples[:min(len(c.Examples), maxExamples)]
	}
	return slices.DeleteFunc(slices.Clone(c.Examples), func(line string) bool {
		named := c.subcommandIn(strings.Fields(line)[2:])
		return named == nil || named.Name() != sub.Name()
	})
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
