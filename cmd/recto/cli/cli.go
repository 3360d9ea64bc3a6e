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
	"strings"
	"syscall"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// Exit codes, the same for every command.
const (
	ExitOK     = 0
	ExitFailed = 1   // something asked for did not succeed; what did is printed
	ExitUsage  = 2   // the command line is wrong
	ExitSignal = 130 // interrupted
)

// Command is a command of recto, such as "recto submit".
type Command struct {
	Name, Args, Summary string
	Run                 func(ctx context.Context, s Session, args []string) error
}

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
	command  Command // set by Run
}

// ErrUsage is returned by a command that has already printed a message about its invalid arguments.
var ErrUsage = connect.ErrUsage

// Run runs the command that args names and returns the exit code.
func Run(groups []Group, s Session, args []string) int {
	s.Out, s.Err = terminal.NewWriter(s.Out), terminal.NewWriter(s.Err)
	if len(args) == 2 && args[0] == "help" {
		args = []string{args[1], "--help"}
	}
	if len(args) == 0 || args[0] == "help" || args[0] == "-h" || args[0] == "--help" {
		usage(s.Out, groups)
		return ExitOK
	}
	if args[0] == "--version" {
		args[0] = "version"
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	defer context.AfterFunc(ctx, func() {
		fmt.Fprintln(s.Err, "recto: stopping; once more ends it at once") // training stops between two steps only
		stop()
	})()
	for _, c := range Commands(groups) {
		if c.Name != args[0] {
			continue
		}
		s.command = c
		err := c.Run(ctx, s, args[1:])
		switch {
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
	fmt.Fprintf(s.Err, "recto: there is no command %q; see recto help\n", args[0])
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

func usage(w io.Writer, groups []Group) {
	fmt.Fprint(w, "Recto extracts and checks data from business documents.\n\nUsage: recto COMMAND [flags] [arguments]\n")
	for _, group := range groups {
		fmt.Fprintf(w, "\n%s:\n", group.Title)
		for _, c := range group.Commands {
			fmt.Fprintf(w, "  %-9s %s\n", c.Name, c.Summary)
		}
	}
	fmt.Fprint(w, "\nrecto COMMAND --help explains a command. Start with: recto up\n")
}

// Flags returns a new flag set for the running command, with its help text.
func (s Session) Flags() *flag.FlagSet {
	c := s.command
	fs := flag.NewFlagSet(c.Name, flag.ContinueOnError)
	fs.SetOutput(s.Err)
	fs.Usage = func() {
		fmt.Fprintf(s.Err, "Usage: recto %s %s\n\n%s.\n\n", c.Name, c.Args, strings.ToUpper(c.Summary[:1])+c.Summary[1:])
		fs.PrintDefaults()
	}
	return fs
}

// Parse parses flags wherever they stand among the arguments and checks that
// between least and most arguments are left; most < 0 means any number.
func Parse(fs *flag.FlagSet, args []string, least, most int) ([]string, error) {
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
	if len(rest) < least || (most >= 0 && len(rest) > most) {
		fs.Usage()
		return nil, ErrUsage
	}
	return rest, nil
}
