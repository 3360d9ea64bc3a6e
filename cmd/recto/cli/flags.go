package cli

import (
	"errors"
	"flag"
	"fmt"
	"strings"

	"github.com/recto-edge/recto/node/sys/terminal"
)

// Flags returns a new flag set for the running command. On --help it prints the command's help.
func (s Session) Flags() *flag.FlagSet {
	fs := flag.NewFlagSet(s.command.Name, flag.ContinueOnError)
	fs.SetOutput(s.Err)
	fs.Usage = func() {
		s.command.printUsage(s.Err)
		s.command.printFlags(s.Err, fs)
	}
	return fs
}

// Parse parses the flags, which may stand anywhere in args, and returns the other arguments. Their number must be
// between minArgs and maxArgs; a negative maxArgs means no limit. Parse accepts the former names of flags and
// subcommands, and replaces them by the current names.
func (s Session) Parse(fs *flag.FlagSet, args []string, minArgs, maxArgs int) ([]string, error) {
	for alias, name := range s.command.FlagAliases {
		defineAlias(fs, alias, name)
	}
	var rest []string
	for {
		if err := fs.Parse(args); err != nil {
			if errors.Is(err, flag.ErrHelp) {
				return nil, err
			}
			return nil, ErrUsage
		}
		if fs.NArg() == 0 {
			break
		}
		rest = append(rest, fs.Arg(0))
		args = fs.Args()[1:]
	}
	switch {
	case len(rest) < minArgs:
		return nil, s.UsageError("an argument is missing")
	case maxArgs >= 0 && len(rest) > maxArgs:
		return nil, s.UsageError("too many arguments")
	case len(rest) > 0:
		rest[0] = s.command.resolveSubcommand(rest[0])
	}
	return rest, nil
}

// defineAlias defines a flag called alias that sets the flag called name.
func defineAlias(fs *flag.FlagSet, alias, name string) {
	set := func(value string) error { return fs.Set(name, value) }
	if value, ok := fs.Lookup(name).Value.(interface{ IsBoolFlag() bool }); ok && value.IsBoolFlag() {
		fs.BoolFunc(alias, "", set)
		return
	}
	fs.Func(alias, "", set)
}

// resolveSubcommand translates a subcommand's former name to its current name. If arg is not a former name, it is
// returned unchanged.
func (c Command) resolveSubcommand(arg string) string {
	for _, sub := range c.Subcommands {
		if arg != "" && sub.Alias == arg {
			name, _, _ := strings.Cut(sub.Usage, " ")
			return name
		}
	}
	return arg
}

// UsageError prints what is wrong with the command line, followed by the command's usage, and returns ErrUsage.
func (s Session) UsageError(problem string) error {
	terminal.Fprintf(s.Err, "recto %s: %s\n\n", s.command.Name, problem)
	s.command.printUsage(s.Err)
	fmt.Fprintf(s.Err, "\nRun recto help %s for the flags.\n", s.command.Name)
	return ErrUsage
}

// UnknownSubcommand is UsageError for arguments that match no subcommand.
func (s Session) UnknownSubcommand() error {
	return s.UsageError("unknown subcommand or wrong number of arguments")
}
