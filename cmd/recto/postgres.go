package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// runPostgres implements "recto postgres": it configures, tests and shows the database to which documents are
// replicated.
func runPostgres(ctx context.Context, s cli.Session, args []string) error {
	var anyway, asJSON bool
	var file string
	c, rest, err := s.Connect(args, 0, 2, func(fs *flag.FlagSet) {
		fs.StringVar(&file, "file", "", "file with the address of the database, so that its password stands in no list of processes; - reads it from the standard input")
		fs.BoolVar(&anyway, "anyway", false, "set a database although it cannot be used now")
		fs.BoolVar(&asJSON, "json", false, "print JSON")
	})
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"status"}
	}
	dsn, err := readDSN(s, rest[1:], file)
	if err != nil {
		return err
	}
	show := func(p doc.Postgres, text string) error {
		if asJSON {
			return cli.PrintJSON(s.Out, p)
		}
		_, err := fmt.Fprintln(s.Out, text)
		return err
	}
	switch what := rest[0]; {
	case what == "set" && dsn != "":
		p, err := c.SetPostgres(ctx, doc.PostgresSetting{DSN: dsn, Anyway: anyway})
		if err != nil {
			return err
		}
		return show(p, "documents are copied to "+p.Place+" from now on, those that are there already as well; see recto postgres status")
	case what == "test":
		p, err := c.TestPostgres(ctx, dsn)
		if err != nil {
			return err
		}
		return show(p, p.Place+" can be used; nothing was changed there")
	case what == "status" && dsn == "":
		p, err := c.Postgres(ctx)
		if err != nil {
			return err
		}
		return show(p, strings.TrimPrefix(p.Place+": "+p.String(), ": "))
	case what == "off" && dsn == "":
		return stopPostgresReplication(ctx, s, c)
	case what == "sql" && dsn == "":
		sql, err := c.PostgresSQL(ctx)
		if err != nil {
			return err
		}
		_, err = fmt.Fprint(s.Out, sql)
		return err
	}
	fmt.Fprintln(s.Err, "recto postgres: use set DSN, test [DSN], status, sql or off; --file FILE in place of DSN")
	return cli.ErrUsage
}

// readDSN returns the database address from the argument, from file, or from standard input if either is "-". It
// returns "" if none was given.
func readDSN(s cli.Session, rest []string, file string) (string, error) {
	if len(rest) == 1 && rest[0] != "-" {
		if file != "" {
			return "", errors.New("give the address of the database once: as an argument or with --file")
		}
		return rest[0], nil
	}
	if file == "" && len(rest) == 0 {
		return "", nil
	}
	in := s.In
	if file != "" && file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return "", err
		}
		defer f.Close()
		in = f
	}
	const longest = 1 << 16
	raw, err := io.ReadAll(io.LimitReader(in, longest))
	if err != nil {
		return "", fmt.Errorf("read the address of the database: %w", err)
	}
	if len(strings.TrimSpace(string(raw))) == 0 {
		return "", errors.New("the address of the database is empty")
	}
	return strings.TrimSpace(string(raw)), nil
}

// stopPostgresReplication stops replicating to Postgres and prints how to remove the data that remains there.
func stopPostgresReplication(ctx context.Context, s cli.Session, c *client.Client) error {
	p, err := c.Postgres(ctx)
	if err == nil && !p.On {
		_, err = fmt.Fprintln(s.Out, "no database was set")
		return err
	}
	if err == nil {
		err = c.PostgresOff(ctx)
	}
	if err != nil {
		return err
	}
	_, err = terminal.Fprintf(s.Out, "documents are copied no more. What is there stays, also of documents that are erased from now on; to remove it: DROP SCHEMA recto, recto_types CASCADE, in %s\n", p.Place)
	return err
}
