package cli

import (
	"context"
	"embed"
	"io"
	"slices"
	"strings"
)

// completeCommand is the hidden command with which the completion scripts request candidates.
const completeCommand = "__complete"

//go:embed scripts
var completionScripts embed.FS

// Completion is the command "recto tools completion".
var Completion = Command{
	Name:    "tools completion",
	Args:    "SUBCOMMAND",
	Summary: "print a script that completes commands, flags and file names in a shell",
	Subcommands: []Subcommand{
		{Usage: "bash", Summary: "print the script for bash; to use it, add to ~/.bashrc: source <(recto tools completion bash)"},
		{Usage: "zsh", Summary: "print the script for zsh; to use it, add to ~/.zshrc, after compinit: source <(recto tools completion zsh)"},
		{Usage: "fish", Summary: "print the script for fish; to use it, add to ~/.config/fish/config.fish: recto tools completion fish | source"},
	},
	NoJSON: true,
	Run: func(_ context.Context, s Session, args []string) error {
		rest, err := s.Parse(s.Flags(), args, 1, 1)
		if err != nil {
			return err
		}
		script, err := completionScripts.ReadFile("scripts/recto." + rest[0])
		if err != nil {
			return s.UnknownSubcommand()
		}
		_, err = s.Out.Write(script)
		return err
	},
}

// completion holds the ways to complete a word.
type completion struct {
	typed      string   // the start of the word
	kind       string   // words, or files or folders if the shell should complete a path
	candidates []string // each a word, a tab and a description
}

// add adds word to the candidates if it starts with what was typed.
func (c *completion) add(word, description string) {
	if word != "" && strings.HasPrefix(word, c.typed) {
		c.candidates = append(c.candidates, word+"\t"+description)
	}
}

// addValues adds what a placeholder such as FILE… or [on|off] stands for.
func (c *completion) addValues(placeholder string) {
	switch placeholder = strings.Trim(placeholder, "[]…"); {
	case placeholder == "FILE", placeholder == "PATH":
		c.kind = "files"
	case placeholder == "DIR", placeholder == "FOLDER":
		c.kind = "folders"
	case placeholder == strings.ToLower(placeholder):
		for word := range strings.SplitSeq(placeholder, "|") {
			c.add(word, "")
		}
	}
}

// print writes the kind and the candidates in the format that the completion scripts read.
func (c completion) print(w io.Writer) {
	_, _ = io.WriteString(w, strings.Join(append([]string{c.kind}, c.candidates...), "\n")+"\n")
}

// complete returns the completions of the last of words, which are the arguments up to the cursor.
func complete(groups []Group, words []string) completion {
	out := completion{kind: "words"}
	if len(words) > 0 {
		words, out.typed = words[:len(words)-1], words[len(words)-1]
	}
	forHelp := len(words) > 0 && isHelp(words[0])
	if forHelp {
		words = words[1:]
	}
	if len(words) == 0 {
		for _, c := range topLevel(groups) {
			out.add(c.Name, c.Summary)
		}
		if !forHelp {
			out.add("help", "show the help of a command")
		}
		return out
	}
	c, found := findCommand(topLevel(groups), words[0])
	c, words = c.descend(words[1:])
	switch {
	case found && !forHelp:
		out.addArguments(c, words)
	case found && len(words) == 0:
		out.addSubcommands(c)
	}
	return out
}

func (c *completion) addSubcommands(command Command) {
	for _, sub := range command.Entries() {
		c.add(sub.Name(), sub.Summary)
	}
}

func (c *completion) addFlags(command Command, sub *Subcommand) {
	flags := command.Flags(sub)
	if sub == nil {
		flags = command.ListedFlags()
	}
	for _, f := range flags {
		c.add("--"+f.Name, f.Description)
	}
	c.add("--help", "show the help")
}

// addArguments adds the flags, values or subcommands that may follow words, the arguments of command so far.
func (c *completion) addArguments(command Command, words []string) {
	valueOf := map[string]string{} // placeholders by flag name
	for _, f := range command.Flags(nil) {
		valueOf[f.Name] = f.Value
	}
	var args []string
	awaited := "" // the placeholder of a flag's value that comes next
	for _, word := range words {
		switch {
		case awaited != "":
			awaited = ""
		case word == "-" || !strings.HasPrefix(word, "-"):
			args = append(args, word)
		case !strings.Contains(word, "="):
			awaited = valueOf[flagName(word)]
		}
	}
	sub, expected := command.subcommandIn(args), strings.Fields(command.Args)
	if sub != nil {
		expected = slices.Concat(expected[:command.subcommandIndex()+1], placeholders(sub))
	}
	switch last := len(expected) - 1; {
	case awaited != "":
		c.addValues(awaited)
	case flagName(c.typed) != "" && strings.Contains(c.typed, "="):
		c.addValues(valueOf[flagName(c.typed)])
	case strings.HasPrefix(c.typed, "-"):
		c.addFlags(command, sub)
	case strings.Contains(command.Args, "SUBCOMMAND") && len(args) == command.subcommandIndex():
		c.addSubcommands(command)
	case len(command.Children) > 0 && len(args) == 0: // a child or a file, as in "recto export"
		if c.addSubcommands(command); len(c.candidates) == 0 {
			c.addValues(expected[0])
		}
	case len(args) <= last, last >= 0 && strings.HasSuffix(expected[last], "…"):
		c.addValues(expected[min(len(args), last)])
	}
}
