package cli

import (
	"flag"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/sys/terminal"
)

const jsonFlag = "json"

// Flags returns a new flag set for the running command.
//
// The description of a flag that applies to only some subcommands starts with their names, as in "add, set: …"; a
// description may have several such parts, separated by semicolons. The word `file` or `folder` in back quotes
// marks a flag whose value is a path, for help and for shell completion.
func (s Session) Flags() *flag.FlagSet {
	fs := flag.NewFlagSet(s.command.Name, flag.ContinueOnError)
	fs.SetOutput(io.Discard) // Parse prints errors and help
	fs.Usage = func() {}
	return fs
}

// Parse parses the flags, which may stand anywhere in args, and returns the other arguments. Their number must be
// between minArgs and maxArgs, and must suit the subcommand; a negative maxArgs means no limit. Parse replaces a
// synonym by the name of its subcommand. It defines --json, unless fs has
// that flag or the command has no result. On --help it prints the help and returns flag.ErrHelp.
//
// A command must call Parse before it has any effect, because help and completion run it to find its flags.
func (s Session) Parse(fs *flag.FlagSet, args []string, minArgs, maxArgs int) ([]string, error) {
	if fs.Lookup(jsonFlag) == nil && !s.command.NoJSON {
		fs.Bool(jsonFlag, false, "print the result as JSON")
	}
	if s.run.flags = fs; s.run.describing {
		return nil, flag.ErrHelp
	}
	var wantsHelp bool
	fs.BoolVar(&wantsHelp, "help", false, "")
	fs.BoolVar(&wantsHelp, "h", false, "")
	rest, err := parseInterspersed(fs, args)
	s.run.subcommand = s.command.subcommandIn(rest)
	switch {
	case wantsHelp:
		s.command.printHelp(s.Out, s.run.subcommand)
		return nil, flag.ErrHelp
	case err != nil:
		return nil, s.UsageError(s.explainFlagError(err))
	}
	if err := s.checkSubcommand(rest); err != nil {
		return nil, err
	}
	if err := s.checkCount(rest, strings.Fields(s.command.Args), minArgs, maxArgs); err != nil {
		return nil, err
	}
	if s.run.checking {
		s.run.valid = true
		return nil, flag.ErrHelp
	}
	return rest, nil
}

// parseInterspersed parses the flags in args and returns the other arguments, or those before the first error.
// After "--", an argument is a flag only if fs defines it.
func parseInterspersed(fs *flag.FlagSet, args []string) (rest []string, err error) {
	afterDashes := false
	for len(args) > 0 {
		if !afterDashes || args[0] == "--" || fs.Lookup(flagName(args[0])) != nil {
			if err := fs.Parse(args); err != nil {
				return rest, err
			}
			afterDashes = afterDashes || slices.Contains(args[:len(args)-fs.NArg()], "--")
			args = fs.Args()
		}
		if len(args) > 0 {
			rest, args = append(rest, args[0]), args[1:]
		}
	}
	return rest, nil
}

// flagName returns the name in an argument such as "--role=admin", or "" if the argument is not a flag.
func flagName(arg string) string {
	if !strings.HasPrefix(arg, "-") {
		return ""
	}
	name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
	return name
}

// explainFlagError rewords an error of package flag, which has no error types and writes flags with one dash.
func (s Session) explainFlagError(err error) string {
	if name, ok := strings.CutPrefix(err.Error(), "flag provided but not defined: -"); ok {
		names := []string{"help"}
		for _, f := range s.command.Flags(s.run.subcommand) {
			names = append(names, f.Name)
		}
		return "unknown flag --" + name + suggest(name, names, "--")
	}
	if name, ok := strings.CutPrefix(err.Error(), "flag needs an argument: -"); ok {
		return "--" + name + " needs a value"
	}
	return strings.NewReplacer(`" for flag -`, `" for --`, `" for -`, `" for --`).Replace(err.Error())
}

// checkSubcommand returns a usage error if args name an unknown subcommand, or give a subcommand too few or too
// many arguments. It replaces a synonym in args by the name of its subcommand.
func (s Session) checkSubcommand(args []string) error {
	at, sub := s.command.subcommandIndex(), s.run.subcommand
	switch {
	case !strings.Contains(s.command.Args, "SUBCOMMAND"), len(args) <= at, args[at] == "":
		return nil
	case sub == nil:
		return s.reportUnknownSubcommand(args[at])
	}
	args[at] = sub.Name()
	minArgs, maxArgs := countArguments(placeholders(sub))
	return s.checkCount(args[at+1:], placeholders(sub), minArgs, maxArgs)
}

// checkCount returns a usage error unless the number of args is between minArgs and maxArgs; a negative maxArgs means
// no limit. names are the placeholders of the arguments in the usage line.
func (s Session) checkCount(args, names []string, minArgs, maxArgs int) error {
	switch {
	case len(args) < minArgs:
		return s.UsageError(describeMissing(names, len(args)))
	case maxArgs >= 0 && len(args) > maxArgs:
		return s.UsageError(fmt.Sprintf("too many arguments, starting with %q", args[maxArgs]))
	}
	return nil
}

// describeMissing names the required placeholders that remain after the given number of arguments.
func describeMissing(placeholders []string, given int) string {
	var missing []string
	for _, name := range placeholders[min(given, len(placeholders)):] {
		if strings.HasPrefix(name, "[") {
			break
		}
		missing = append(missing, strings.TrimSuffix(name, "…"))
	}
	if len(missing) > 1 {
		return "missing arguments " + strings.Join(missing, " and ")
	}
	return strings.TrimSpace("missing argument " + strings.Join(missing, ""))
}

// reportUnknownSubcommand is UsageError for a name that no subcommand has. It suggests similar names.
func (s Session) reportUnknownSubcommand(name string) error {
	names := s.command.subcommandNames()
	for _, child := range s.command.Children {
		for _, sub := range child.subcommandNames() {
			names = append(names, child.word()+" "+sub)
		}
	}
	return s.UsageError(fmt.Sprintf("unknown subcommand %q%s", name, suggest(name, names, "")))
}

// UsageError prints what is wrong with the command line, followed by the usage of the command or subcommand, and
// returns ErrUsage.
func (s Session) UsageError(problem string) error {
	topic := s.command.Name
	if s.run.subcommand != nil {
		topic += " " + s.run.subcommand.Name()
	}
	_, _ = terminal.Fprintf(s.Err, "recto %s: %s\n\n", topic, problem)
	s.command.printUsage(s.Err, s.run.subcommand)
	_, _ = fmt.Fprintf(s.Err, "\nRun recto help %s for the flags.\n", topic)
	return ErrUsage
}

// Subcommand returns the name of the subcommand that Parse has found, or "".
func (s Session) Subcommand() string {
	if s.run.subcommand == nil {
		return ""
	}
	return s.run.subcommand.Name()
}

// UnknownSubcommand is UsageError for arguments that match no subcommand.
func (s Session) UnknownSubcommand() error {
	return s.UsageError("unknown subcommand or wrong number of arguments")
}
