package connect

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// Command is the command of a Kind, such as "recto connect webhook".
type Command struct {
	Args        string // arguments in the usage line
	Summary     string // purpose, as a lower-case sentence without a full stop
	Subcommands []Subcommand
	Run         func(ctx context.Context, s Shell, args []string) error
}

// CommandName returns the words after "recto" that name the command of a kind of connection.
func CommandName(kind string) string {
	if kind == "backups" {
		return "backup schedule"
	}
	return "connect " + kind
}

// Subcommand describes one subcommand of a command.
type Subcommand struct {
	// Usage is the name and the arguments, such as "add NAME URL". The number of arguments is checked against it:
	// [NAME] is optional, and NAME… may be repeated.
	Usage   string
	Summary string
	NoJSON  bool // the subcommand has no result that --json could print
}

// Name returns the first word of the usage, or "" if that word is a placeholder such as NAME.
func (s Subcommand) Name() string {
	name, _, _ := strings.Cut(s.Usage, " ")
	if name != strings.ToLower(name) {
		return ""
	}
	return name
}

// Result is the JSON result of a command that has no type of its own, such as {"name": "erp", "removed": true}.
type Result = map[string]any

// Shell is the environment of a Command: its standard streams and helper functions.
type Shell struct {
	In       io.Reader
	Out, Err io.Writer
	// Talk parses the command's flags in args, and returns an API client and the remaining arguments. least and
	// most are the minimum and maximum number of those arguments. more defines additional flags.
	Talk func(args []string, least, most int, more func(*flag.FlagSet)) (*client.Client, []string, error)
	// JSON prints v as JSON.
	JSON func(v any) error
	// WantsJSON reports whether the command line has the flag --json, which Talk defines.
	WantsJSON func() bool
	// ReadFile returns the content of the file at path, or of standard input if path is "-".
	ReadFile func(path string) ([]byte, error)
	// UnknownSubcommand prints that the arguments match no subcommand, lists the subcommands and returns ErrUsage.
	UnknownSubcommand func() error
}

// PrintIfOK returns err if it is not nil. Otherwise it prints result with --json, or else text.
func (s Shell) PrintIfOK(err error, result any, text string) error {
	switch {
	case err != nil:
		return err
	case s.WantsJSON():
		return s.JSON(result)
	}
	_, err = fmt.Fprintln(s.Out, text)
	return err
}

// ErrUsage is returned by a command that has already printed a usage message for invalid arguments.
var ErrUsage = errors.New("usage")

// NameFlag adds the flag that solves a connection problem to err. The node's messages name no flags, because the web
// interface shows them too. trustFlag is the command's flag for a certificate authority. A nil err is returned as is.
func NameFlag(err error, trustFlag string) error {
	switch CauseCode(err) {
	case outbound.CodeAddressNotAllowed:
		return fmt.Errorf("%w (with the flag --private ADDRESS of the subcommand add)", err)
	case outbound.CodeCertificateUnknown:
		return fmt.Errorf("%w (with the flag --%s FILE of the subcommand add)", err, trustFlag)
	}
	return err
}
