package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"time"
)

// Man returns the command "recto tools man". built is the time of the program's source revision in RFC 3339 format, or
// empty if it is unknown.
func Man(built string) Command {
	return Command{
		Name:    "tools man",
		Summary: "print the man page; to read it, run: recto tools man | man -l -",
		NoJSON:  true,
		Run: func(_ context.Context, s Session, args []string) error {
			if _, err := s.Parse(s.Flags(), args, 0, 0); err != nil {
				return err
			}
			_, err := io.WriteString(s.Out, formatManPage(s.groups, s.Version, manPageDate(built)))
			return err
		},
	}
}

// manPageDate returns the time built, or else that of SOURCE_DATE_EPOCH, so that packages are reproducible. Without
// either, it returns the current time.
func manPageDate(built string) time.Time {
	if t, err := time.Parse(time.RFC3339, built); err == nil {
		return t
	}
	if seconds, err := strconv.ParseInt(os.Getenv("SOURCE_DATE_EPOCH"), 10, 64); err == nil {
		return time.Unix(seconds, 0)
	}
	return time.Now()
}

// manPage builds a page with the man macros of roff.
type manPage struct{ strings.Builder }

// text writes a paragraph's text in short lines.
func (p *manPage) text(text string) {
	for line := range strings.SplitSeq(wrap(escapeRoff(text), 4), "\n") {
		if line = strings.TrimSpace(line); strings.HasPrefix(line, ".") {
			line = `\&` + line
		}
		p.WriteString(line + "\n")
	}
}

// item writes an entry of a list: a bold term and its description.
func (p *manPage) item(term, description string) {
	fmt.Fprintf(p, ".TP\n\\fB%s\\fR\n", escapeRoff(term))
	p.text(description)
}

// flags writes the flags that select the node if remote is set, and otherwise all other flags.
func (p *manPage) flags(flags []Flag, remote bool) {
	for _, f := range flags {
		if f.Remote == remote {
			p.item(f.Syntax(), f.Description)
		}
	}
}

// examples writes command lines without filling them.
func (p *manPage) examples(lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(p, ".PP\nExamples:\n.RS\n.EX\n%s\n.EE\n.RE\n", escapeRoff(strings.Join(lines, "\n")))
	}
}

// escapeRoff returns text in ASCII, such that roff prints each character literally.
func escapeRoff(text string) string {
	var out strings.Builder
	for _, r := range roffEscapes.Replace(text) {
		if r > '~' {
			fmt.Fprintf(&out, `\[u%04X]`, r)
		} else {
			out.WriteRune(r)
		}
	}
	return out.String()
}

var roffEscapes = strings.NewReplacer(`\`, `\e`, "-", `\-`, "'", `\(aq`, `"`, `\(dq`, "`", `\(ga`, "~", `\(ti`, "^", `\(ha`, "…", "...")

// formatManPage returns the page recto(1).
func formatManPage(groups []Group, version string, date time.Time) string {
	var p manPage
	fmt.Fprintf(&p, ".TH RECTO 1 %s \"Recto %s\" \"User Commands\"\n.nh\n.ad l\n", date.UTC().Format(time.DateOnly), escapeRoff(version))
	p.WriteString(".SH NAME\nrecto \\- extract and validate data from business documents\n")
	p.WriteString(".SH SYNOPSIS\n.B recto\n.I command\n.RI [ flags ]\n.RI [ arguments ]\n.SH DESCRIPTION\n")
	p.text("Recto extracts and validates data from invoices and other business documents. " +
		"recto up starts a node; most other commands send requests to a running node. recto help COMMAND [SUBCOMMAND] prints the help of one command.")
	p.WriteString(".PP\n")
	p.text("Flags may stand before or after the arguments, with one dash or two. The file name - means standard input or standard output. " +
		"With --json, standard output carries only JSON.")
	p.WriteString(".SH OPTIONS\n")
	p.text("These flags select the node. On the node's own machine, commands find the node through its data folder and need none of them.")
	if status, found := findCommand(topLevel(groups), "status"); found {
		p.flags(status.Flags(nil), true)
	}
	for _, group := range groups {
		fmt.Fprintf(&p, ".SH \"COMMANDS: %s\"\n", strings.ToUpper(group.Title))
		for _, c := range withDescendants(group.Commands) {
			fmt.Fprintf(&p, ".SS \"%s\"\n", escapeRoff(c.UsageLine(nil)))
			p.text(Sentence(c.Summary))
			for _, sub := range c.Entries() {
				p.item(sub.Usage, sub.Summary)
			}
			p.flags(c.ListedFlags(), false)
			p.examples(c.ExamplesOf(nil))
		}
	}
	p.WriteString(".SH ENVIRONMENT\n")
	p.item("RECTO_URL, RECTO_KEY, RECTO_CA, RECTO_HOME, RECTO_REQUIRE_CURRENT", "The defaults of --url, --key, --ca, --data and --require-current.")
	p.item("RECTO_CONFIG", "The default of --config.")
	p.item("RECTO_SECTION_KEY", "A key of the configuration file, such as RECTO_LISTEN or RECTO_LOG_LEVEL. A flag overrides the variable, which overrides the file.")
	p.WriteString(".SH FILES\n")
	p.item("/etc/recto/recto.toml", "The configuration file of the system service.")
	p.item(serviceData, "The data folder of the system service.")
	p.WriteString(".SH \"EXIT STATUS\"\n")
	p.text("0 on success, 1 on failure, 2 for an invalid command line and 130 after an interrupt. Only recto health has other exit codes.")
	p.WriteString(".SH \"SEE ALSO\"\n")
	p.text("The manual is in /usr/share/doc/recto, and in the web interface of every node.")
	return p.String()
}
