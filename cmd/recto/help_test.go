package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// runCommandLine runs recto with empty input and returns its exit code and everything that it printed.
func runCommandLine(args ...string) (code int, output string) {
	var out strings.Builder
	code = run(cli.Session{In: strings.NewReader(""), Out: &out, Err: &out}, args)
	return code, out.String()
}

// runWithInput runs recto and returns its exit code, standard output and standard error.
func runWithInput(input string, args ...string) (code int, stdout, stderr string) {
	var out, errs strings.Builder
	code = run(cli.Session{In: strings.NewReader(input), Out: &out, Err: &errs}, args)
	return code, out.String(), errs.String()
}

// subcommandsWithFlagsOf returns the subcommands of c, and those of the commands with which c shares its flags.
func subcommandsWithFlagsOf(c cli.Command) (subs []cli.Subcommand) {
	for _, other := range cli.Commands(commands()) {
		if other.Name == c.Name || c.SharesFlags && other.SharesFlags {
			subs = append(subs, other.Subcommands...)
		}
	}
	return subs
}

func TestHelpDescribesEverything(t *testing.T) {
	t.Parallel()
	// Connection commands add a prefix to a description that may be empty, and help adds the default.
	blank := regexp.MustCompile(`^(\w+:)? ?(file that contains the)? ?(\(default.*\))?$`)
	scope := regexp.MustCompile(`^([a-z-]+(?:, [a-z-]+)*)(?:, with [^:]+)?: `)
	for _, c := range cli.Commands(commands()) {
		if c.Summary == "" {
			t.Fatalf("recto %s has no summary", c.Name)
		}
		if strings.Contains(c.Args, "SUBCOMMAND") != (len(c.Subcommands) > 0) && len(c.Children) == 0 {
			t.Errorf("recto %s: the usage line %q does not match its %d subcommands", c.Name, c.Args, len(c.Subcommands))
		}
		for _, sub := range c.Subcommands {
			if sub.Summary == "" || strings.Contains(sub.Summary, "the , ") {
				t.Errorf("recto %s %s: incomplete description %q", c.Name, sub.Usage, sub.Summary)
			}
		}
		for _, f := range c.Flags(nil) {
			if blank.MatchString(f.Description) {
				t.Errorf("recto %s --%s: incomplete description %q", c.Name, f.Name, f.Description)
			}
			m := scope.FindStringSubmatch(f.Description)
			if m == nil || len(c.Subcommands) == 0 {
				continue
			}
			for name := range strings.SplitSeq(m[1], ", ") {
				if !slices.ContainsFunc(subcommandsWithFlagsOf(c), func(sub cli.Subcommand) bool { return sub.Name() == name }) {
					t.Errorf("recto %s --%s: the description starts with %s, which is not a subcommand", c.Name, f.Name, name)
				}
			}
		}
	}
}

func TestRequestedHelpGoesToStandardOutput(t *testing.T) {
	t.Parallel()
	check := func(usage string, words ...string) {
		t.Helper()
		args := strings.Fields(strings.Join(words, " "))
		if code, stdout, stderr := runWithInput("", args...); code != cli.ExitOK || stderr != "" || !strings.HasPrefix(stdout, "Usage: "+usage+"\n") {
			t.Errorf("recto %q: exit code %d, stdout %.80q, stderr %.80q", args, code, stdout, stderr)
		}
	}
	for _, c := range cli.Commands(commands()) {
		check(c.UsageLine(nil), c.Name, "--help")
		check(c.UsageLine(nil), c.Name, "-h")
		check(c.UsageLine(nil), "help", c.Name)
		for _, sub := range c.Subcommands {
			if sub.Name() != "" {
				check(c.UsageLine(&sub), "help", c.Name, sub.Name())
				check(c.UsageLine(&sub), append(strings.Fields(strings.TrimSuffix(c.UsageLine(&sub), "[flags]"))[1:], "--help")...)
			}
		}
	}
	check("recto users scope NAME [flags]", "users", "-help", "scope")
}

func TestSubcommandHelpListsOnlyItsFlags(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ topic, want, unwanted string }{
		{"users add", "  --role STRING\n        role of the user", "add:"},
		{"users delete", "  --json\n", "--types"},
		{"keys create", "with --role station: comma-separated", "create, with"},
		{"llm local install", "use the llama-server that already runs", "base URL"},
		{"llm models add", "for Azure", "built-in model"},
		{"audit procedure", "--language", "--json"},
		{"connect mailbox add", "--password FILE", "add:"},
		{"connect mailbox rm", "--url", "--password"},
	} {
		_, help := runCommandLine(strings.Fields("help " + test.topic)...)
		if !strings.Contains(help, test.want) || strings.Contains(help, test.unwanted) {
			t.Errorf("recto help %s: want %q and not %q:\n%s", test.topic, test.want, test.unwanted, help)
		}
	}
}

// None of these commands selects a node, so each error must be found before connecting.
func TestUsageErrors(t *testing.T) {
	t.Parallel()
	for commandLine, want := range map[string]string{
		"stauts":                        `recto: unknown command "stauts"; did you mean status?`,
		"help sumbit":                   `recto: unknown command "sumbit"; did you mean submit?`,
		"ready":                         `recto: unknown command "ready"; did you mean nodes ready?`,
		"backups ls":                    `recto: unknown command "backups"; did you mean backup?`,
		"llm add m":                     `recto llm: unknown subcommand "add"; did you mean models add?`,
		"types invoice":                 `recto types: unknown subcommand "invoice"`,
		"frobnicate":                    `recto: unknown command "frobnicate"`,
		"webhok":                        `recto: unknown command "webhok"; did you mean connect webhook?`,
		"connect mailbx ls":             `recto connect: unknown subcommand "mailbx"; did you mean mailbox?`,
		"llm instal":                    `recto llm: unknown subcommand "instal"; did you mean local install?`,
		"llm models add":                "recto llm models add: missing argument NAME",
		"llm local stop":                `recto llm local: unknown subcommand "stop"`,
		"llm local":                     "recto llm local: missing argument SUBCOMMAND",
		"tools":                         "recto tools: missing argument SUBCOMMAND",
		"users ad anna":                 `recto users: unknown subcommand "ad"; did you mean add?`,
		"help connect webhook tset":     `recto connect webhook: unknown subcommand "tset"; did you mean set or test?`,
		"learning models invoice trian": `recto learning models: unknown subcommand "trian"; did you mean train?`,
		"users add anna -rol x":         "recto users add: unknown flag --rol; did you mean --role?",
		"users add":                     "recto users add: missing argument NAME",
		"connect webhooks add":          "recto connect webhook add: missing arguments NAME and URL",
		"user role anna":                "recto users role: missing argument ROLE",
		"submit":                        "recto submit: missing argument PATH",
		"nodes remove":                  "recto nodes rm: missing argument NODE",
		"connect syslog rm a b":         `recto connect syslog rm: too many arguments, starting with "b"`,
		"ls --state":                    "recto ls: --state needs a value",
		"ls -n many":                    `recto ls: invalid value "many" for --n: parse error`,
		"tools completion powershell":   `recto tools completion: unknown subcommand "powershell"`,
		"tools separator -out - -json":  "recto tools separator: --json and the file would both go to standard output: name a file, or omit --json",
		"extract - --site -":            "recto extract: only one file can be read from standard input (-)",
	} {
		code, stdout, stderr := runWithInput("input", strings.Fields(commandLine)...)
		if got, _, _ := strings.Cut(stderr, "\n"); code != cli.ExitUsage || stdout != "" || got != want {
			t.Errorf("recto %s: exit code %d, stdout %q, stderr %q, want %q", commandLine, code, stdout, got, want)
		}
	}
}

func TestCompletion(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"sta":                                 "words status",
		"connect s":                           "words station scanner syslog smb",
		"connect webhook te":                  "words test",
		"help nodes r":                        "words rm rotate-key ready rebuild recover",
		"nodes --url x rm --f":                "words --force",
		"export b":                            "words batches",
		"export out":                          "files",
		"export batches d":                    "words download",
		"help us":                             "words users",
		"help users r":                        "words role reset-mfa reinstate rm",
		"llm re":                              "words resume requests",
		"users --url add l":                   "words ls link",
		"users add --ro":                      "words --role",
		"users delete --ro":                   "words",
		"users mfa a":                         "words admins all",
		"learning models invoice ":            "words train activate",
		"submit --wait a.pdf ":                "files",
		"submit --type ":                      "words",
		"up --config ":                        "files",
		"up -data=":                           "folders",
		"suppliers import ":                   "files",
		"suppliers import list.csv ":          "words",
		"export batches download --json 1 b.": "files",
		"unknown ":                            "words",
	} {
		_, stdout, _ := runWithInput("", strings.Split("__complete "+line, " ")...)
		if got := strings.Fields(regexp.MustCompile(`\t.*`).ReplaceAllString(stdout, "")); strings.Join(got, " ") != want {
			t.Errorf("recto %s<Tab>: got %q, want %q", line, got, want)
		}
	}
}

func TestManPage(t *testing.T) {
	t.Parallel()
	code, page, _ := runWithInput("", "tools", "man")
	if code != cli.ExitOK || !strings.HasPrefix(page, ".TH RECTO 1 ") {
		t.Fatalf("exit code %d: %.80q", code, page)
	}
	if line := regexp.MustCompile(`(?m)^('.*|\.[^A-Zna].*|.*[^\n -~].*)$`).FindString(page); line != "" {
		t.Errorf("unescaped text: %q", line)
	}
	for _, c := range cli.Commands(commands()) {
		_, section, found := strings.Cut(strings.ReplaceAll(page, `\-`, "-"), `.SS "recto `+c.Name+" ")
		section, _, _ = strings.Cut(section, "\n.S")
		for _, f := range c.ListedFlags() {
			found = found && (f.Remote || strings.Contains(section, f.Syntax()))
		}
		if !found {
			t.Errorf("the page lacks recto %s or one of its flags", c.Name)
		}
	}
}
