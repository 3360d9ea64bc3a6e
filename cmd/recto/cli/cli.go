// Package cli holds what the commands of recto share: dispatch, flags and help, the connection to a node, and
// printing.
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
	Name        string
	Alias       string // former name, which still works but which help does not show
	Args        string // arguments in the usage line
	Summary     string // purpose, as a lower-case sentence without a full stop
	Subcommands []Subcommand
	FlagAliases map[string]string // maps former flag names, which help does not show, to the current names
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
	Version  string  // of this program
	Commit   string  // source revision of this program; empty if unknown
	command  Command // set by Run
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
	if len(args) == 2 && args[0] == "help" {
		args = []string{args[1], "--help"}
	}
	if len(args) == 0 || args[0] == "help" || args[0] == "-h" || args[0] == "--help" {
		printOverview(s.Out, groups)
		return ExitOK
	}
	if args[0] == "--version" {
		args[0] = "version"
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	defer context.AfterFunc(ctx, func() {
		fmt.Fprintln(s.Err, "recto: stopping; interrupt again to exit immediately") // training stops between two steps only
		stop()
	})()
	for _, c := range Commands(groups) {
		if c.Name != args[0] && (c.Alias == "" || c.Alias != args[0]) {
			continue
		}
		s.command = c
		err := c.Run(ctx, s, args[1:])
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
		fmt.Fprintln(s.Err, "recto "+c.Name+":", err)
		return ExitFailed
	}
	fmt.Fprintf(s.Err, "recto: unknown command %q; run recto help for the list of commands\n", args[0])
	return ExitUsage
}

// Commands returns the commands of all groups.
func Commands(groups []Group) []Command {
	var commands []Command
	for _, group := range groups {
		commands = append(commands, group.Commands...)
	}
	return commands
}
