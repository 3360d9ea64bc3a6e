// Package cli holds what the commands of recto share: dispatch, flags, help, shell completion and the man page,
// the connection to a node, standard input and output, and printing.
package cli

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Exit codes, the same for every command that does not return an ExitCode.
const (
	ExitOK     = 0
	ExitFailed = 1   // something asked for did not succeed; what did is printed
	ExitUsage  = 2   // the command line is wrong
	ExitSignal = 130 // interrupted
)

// Command is a command of recto, such as "recto submit".
type Command struct {
	Name        string // all words after "recto", such as "nodes drain"
	Args        string // arguments in the usage line
	Summary     string // purpose, as a lower-case sentence without a full stop
	Subcommands []Subcommand
	Children    []Command // subcommands with their own flags and Run function
	Examples    []string  // shell command lines; see WithExamples
	SharesFlags bool      // related commands have the same flags; help omits those that apply only to their subcommands
	NoJSON      bool      // the command has no result, and therefore no flag --json
	Run         func(ctx context.Context, s Session, args []string) error
}

// Subcommand describes one subcommand in the help of a command.
type Subcommand = connect.Subcommand

// Group is a list of commands under one heading of "recto help".
type Group struct {
	Title    string
	Commands []Command
}

// Session is the environment of one run of a command.
type Session struct {
	In       io.Reader
	Out, Err io.Writer
	Version  string // of this program
	Commit   string // source revision of this program; empty if unknown

	// Run sets the other fields.
	groups  []Group
	command Command
	run     *runState
}

// runState is the state that all copies of a Session share.
type runState struct {
	flags      *flag.FlagSet
	describing bool        // Parse only records the flags
	checking   bool        // Parse checks the arguments, and then stops the command
	valid      bool        // Parse has checked the arguments and found no error
	subcommand *Subcommand // nil if the arguments name none
	stdinUsed  bool
	stdinCopy  *os.File // see InputPath
	stdoutUsed bool     // standard output carries a file
	tempDir    string   // see OutputPath
}

// ErrUsage is returned by a command that has already printed a message about its invalid arguments.
var ErrUsage = connect.ErrUsage

// ExitCode is returned by a command that has printed its result and has exit codes of its own.
type ExitCode int

// Error implements error.
func (c ExitCode) Error() string { return fmt.Sprintf("exit code %d", int(c)) }

// Run runs the command that args names and returns the exit code.
func Run(groups []Group, s Session, args []string) int {
	s.Out, s.Err = terminal.NewWriter(s.Out), terminal.NewWriter(s.Err)
	s.groups, s.run = groups, &runState{}
	defer s.removeTemporaryFiles()
	switch {
	case len(args) == 0:
		return s.runHelp(nil)
	case isHelp(args[0]):
		return s.runHelp(args[1:])
	case args[0] == completeCommand:
		complete(groups, args[1:]).print(s.Out)
		return ExitOK
	}
	name := args[0]
	if name == "--version" || name == "-version" {
		name = "version"
	}
	named, found := findCommand(topLevel(groups), name)
	if !found {
		return s.reportUnknownCommand(name)
	}
	s.command, args = named.resolve(args[1:])
	if child, _, found := s.command.childIn(args); found {
		_, _ = fmt.Fprintf(s.Err, "recto %s: %s is taken as a file name here; for the subcommand, see: recto help %s\n", s.command.Name, child.word(), child.Name)
	}
	return s.execute(args)
}

// execute runs the session's command and returns the exit code.
func (s Session) execute(args []string) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	defer context.AfterFunc(ctx, func() {
		fmt.Fprintln(s.Err, "recto: stopping; interrupt again to exit immediately") // training stops between two steps only
		stop()
	})()
	err := s.command.Run(s.warnIfBehind(ctx), s, args)
	var code ExitCode
	switch {
	case errors.As(err, &code):
		return int(code)
	case err == nil, errors.Is(err, flag.ErrHelp):
		return ExitOK
	case errors.Is(err, ErrUsage):
		return ExitUsage
	case ctx.Err() != nil && errors.Is(err, context.Canceled):
		return ExitSignal
	}
	_, _ = fmt.Fprintln(s.Err, "recto "+s.command.Name+":", s.RestoreStdinName(err.Error()))
	return ExitFailed
}

// reportUnknownCommand prints that no command has the given name, suggests similar names and returns ExitUsage.
func (s Session) reportUnknownCommand(name string) int {
	names := []string{"help"}
	for _, c := range Commands(s.groups) {
		names = append(names, c.Name)
	}
	_, _ = fmt.Fprintf(s.Err, "recto: unknown command %q%s\nRun recto help for the list of commands.\n", name, suggest(name, names, ""))
	return ExitUsage
}
