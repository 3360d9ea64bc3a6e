package llm

import (
	"context"
	"flag"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/terminal"
)

// cloudFlags holds the flags of "recto cloud", most of which describe an LLM provider to add or change.
type cloudFlags struct {
	fs      *flag.FlagSet
	p       doc.Provider
	kind    string
	prices  [4]string // in, out, cached, write
	picture string
	asJSON  bool
	trial   doc.TrialWish
	yes     bool
}

// register defines the flags on fs and extends its usage text.
func (f *cloudFlags) register(fs *flag.FlagSet) {
	f.fs = fs
	short := fs.Usage
	fs.Usage = func() { short(); fmt.Fprintln(fs.Output(), "\n"+cloudUsage) }
	fs.StringVar(&f.p.URL, "at", "", "address of the model, as http://10.0.0.5:11434/v1")
	fs.StringVar(&f.p.Model, "model", "", "model, as the provider calls it; for azure the deployment")
	fs.StringVar(&f.kind, "kind", "", "openai, azure or compatible")
	fs.BoolVar(&f.p.LAN, "lan", false, "it is part of the site: free, and no rule needed")
	fs.StringVar(&f.prices[0], "price-in", "", "price of a million tokens asked, as 2.50")
	fs.StringVar(&f.prices[1], "price-out", "", "price of a million tokens answered")
	fs.StringVar(&f.prices[2], "price-cached", "", "price of a million tokens that the provider remembers")
	fs.StringVar(&f.prices[3], "price-write", "", "price of a million tokens that it begins to remember")
	fs.StringVar(&f.picture, "picture", "", "tokens that a picture counts: BASE, or BASE,TILE,SIDE,FIT,SHORT as 85,170,512,2048,768")
	fs.BoolVar(&f.p.Abilities.Pictures, "pictures", false, "it understands pictures")
	fs.BoolVar(&f.p.Abilities.Schema, "schema", false, "it keeps to a JSON schema")
	fs.BoolVar(&f.p.Abilities.Batch, "batch", false, "it takes batches")
	fs.BoolVar(&f.p.Abilities.Reasoning, "reasoning", false, "it takes max_completion_tokens and reasoning_effort")
	fs.StringVar(&f.p.Abilities.Effort, "effort", "", "with --reasoning: how much it thinks, as low, for models that take no less (default none)")
	fs.StringVar(&f.p.Ends, "ends", "", "day from which it no longer answers, as 2027-01-14")
	fs.StringVar(&f.p.Successor, "successor", "", "model that takes its place")
	fs.BoolVar(&f.asJSON, "json", false, "print JSON")
	fs.IntVar(&f.trial.Documents, "documents", 0, "with trial: ask about so many at most (default 50)")
	fs.BoolVar(&f.yes, "yes", false, "with trial: begin without asking")
}

const cloudUsage = `recto cloud: use
  ls                          models, rules, caps and warnings
  add NAME [flags]            add or change a model; gpt-4o, gpt-6-luna and ollama are prepared
  key NAME                    give all members its key, from the standard input
  test NAME                   ask it one question that belongs to no document
  trial NAME                  ask it about documents that people have reviewed, after it said what that costs; --documents N, --yes
  approve NAME, drop NAME     switch it on as it was tried, or forget it
  back                        put the models back as they were before the last approval
  on NAME, off NAME, remove NAME
  policy [WHAT=FORM]…         what may leave: invoice=text invoice.iban=never @folder=never all=crop; FORM: never, text, masked, crop, page, or nothing to drop the rule
  caps [WHAT=AMOUNT]…         what it may cost: month=10 day=1 day.receipt=0.50 month@folder=2; no amount drops the cap
  wait [WHAT=FROM-DUE]…       documents that may wait for the night: invoice=20:00-07:00 all@folder=… all:batch=…; no times drop the rule
  forecast N [TYPE]           what N documents would cost
  proof                       how far reviews prove what models answer, and how many are missing
  asked                       about how many documents models were asked, by type and week
  again                       ask about all documents that went unanswered while a model was away
  stop, resume                let nothing leave any more, on all members at once`

// runCloud implements "recto cloud": it manages the LLM providers, the rules for what may be sent to them, and the
// spending limits.
func runCloud(ctx context.Context, s cli.Session, args []string) error {
	var f cloudFlags
	c, rest, err := s.Connect(args, 0, -1, f.register)
	if err != nil {
		return err
	}
	defer c.Close()
	if len(rest) == 0 {
		rest = []string{"ls"}
	}
	what, rest := rest[0], rest[1:]
	say := func(format string, a ...any) error { _, err := terminal.Fprintf(s.Out, format+"\n", a...); return err }
	switch {
	case what == "ls" && len(rest) == 0:
		return printLLMSettings(ctx, s, c, f.asJSON)
	case what == "stop" && len(rest) == 0:
		if err := c.StopCloud(ctx); err != nil {
			return err
		}
		return say("nothing leaves any more, on any member; recto cloud resume ends that")
	case what == "resume" && len(rest) == 0:
		if err := c.ResumeCloud(ctx); err != nil {
			return err
		}
		return say("what the rules allow may leave again")
	case what == "proof" && len(rest) == 0:
		return printModelValidation(ctx, s, c, f.asJSON)
	case what == "asked" && len(rest) == 0:
		return printLLMUsage(ctx, s, c, f.asJSON)
	case what == "again" && len(rest) == 0:
		got, err := c.AskAgain(ctx)
		if err != nil {
			return err
		}
		return say("documents that are asked about again: %d", got.Documents)
	case what == "back" && len(rest) == 0:
		if err := c.BackCloud(ctx); err != nil {
			return err
		}
		return printLLMSettings(ctx, s, c, f.asJSON)
	case what == "policy" && len(rest) > 0:
		return updateLLMSettings(ctx, s, c, func(now *doc.CloudSettings) error { return setEgressRules(now, rest) })
	case what == "caps" && len(rest) > 0:
		return updateLLMSettings(ctx, s, c, func(now *doc.CloudSettings) error { return setSpendingLimits(now, rest) })
	case what == "wait" && len(rest) > 0:
		return updateLLMSettings(ctx, s, c, func(now *doc.CloudSettings) error { return setDeferralRules(now, rest) })
	case what == "forecast" && (len(rest) == 1 || len(rest) == 2):
		return printCostForecast(ctx, s, c, rest, f.asJSON)
	case what == "policy", what == "caps", what == "wait":
		return printLLMSettings(ctx, s, c, f.asJSON)
	case len(rest) == 1:
		return f.runProviderCommand(ctx, s, c, what, rest[0])
	}
	fmt.Fprintln(s.Err, cloudUsage)
	return cli.ErrUsage
}

// runProviderCommand runs the subcommand what of "recto cloud" on the named provider.
func (f *cloudFlags) runProviderCommand(ctx context.Context, s cli.Session, c *client.Client, what, name string) error {
	switch what {
	case "key":
		return setProviderKey(ctx, s, c, name)
	case "test":
		return testProvider(ctx, s, c, name, f.asJSON)
	case "trial":
		return evaluateProvider(ctx, s, c, name, f.trial, f.yes)
	case "approve":
		if err := c.ApproveTrial(ctx, name); err != nil {
			return err
		}
		return printLLMSettings(ctx, s, c, f.asJSON)
	case "drop":
		if err := c.DropTrial(ctx, name); err != nil {
			return err
		}
		return printLLMSettings(ctx, s, c, f.asJSON)
	case "add":
		if err := updateLLMSettings(ctx, s, c, func(now *doc.CloudSettings) error { return f.addOrUpdateProvider(ctx, c, now, name) }); err != nil {
			return err
		}
		return printProviderNextSteps(ctx, s, c, name)
	case "on", "off", "remove":
		return updateLLMSettings(ctx, s, c, func(now *doc.CloudSettings) error {
			i := slices.IndexFunc(now.Providers, func(p doc.Provider) bool { return p.Name == name })
			if i < 0 {
				return fmt.Errorf("there is no model called %s: see recto cloud ls, or recto cloud add %s", name, name)
			}
			if what == "remove" {
				now.Providers = slices.Delete(now.Providers, i, i+1)
				return nil
			}
			now.Providers[i].On = what == "on"
			return nil
		})
	}
	fmt.Fprintln(s.Err, cloudUsage)
	return cli.ErrUsage
}

// updateLLMSettings applies change to the LLM settings, retrying after a concurrent update, and prints the result.
func updateLLMSettings(ctx context.Context, s cli.Session, c *client.Client, change func(*doc.CloudSettings) error) error {
	for {
		now, err := c.Cloud(ctx)
		if err != nil {
			return err
		}
		if err := change(&now.Settings); err != nil {
			return err
		}
		_, err = c.SetCloud(ctx, now.Settings)
		if doc.CodeOf(err) == doc.Conflict && ctx.Err() == nil {
			continue
		}
		if err != nil {
			return err
		}
		return printLLMSettings(ctx, s, c, false)
	}
}

// addOrUpdateProvider applies the given flags to the named provider in now. A provider that does not exist is
// created, from the preset of that name if there is one.
func (f *cloudFlags) addOrUpdateProvider(ctx context.Context, c *client.Client, now *doc.CloudSettings, name string) error {
	i := slices.IndexFunc(now.Providers, func(p doc.Provider) bool { return p.Name == name })
	if i >= 0 && now.Providers[i].On {
		return f.updateEnabledProvider(now, i)
	}
	if i < 0 {
		status, err := c.Cloud(ctx)
		if err != nil {
			return err
		}
		p := doc.Provider{Name: name, Kind: doc.ProviderCompatible, Abilities: doc.Abilities{Schema: true}}
		if k := slices.IndexFunc(status.Presets, func(p doc.Provider) bool { return p.Name == name }); k >= 0 {
			p = status.Presets[k]
		}
		now.Providers = append(now.Providers, p)
		i = len(now.Providers) - 1
	}
	return f.applyAll(&now.Providers[i])
}

// updateEnabledProvider applies the flags to the enabled provider at index i. A change that could affect its
// responses is stored as a candidate that needs approval.
func (f *cloudFlags) updateEnabledProvider(now *doc.CloudSettings, i int) error {
	p, _ := now.Candidate(now.Providers[i].Name)
	if p.Prices != nil {
		prices := *p.Prices // copy, so that the enabled provider's prices do not change
		p.Prices = &prices
	}
	if err := f.applyAll(&p); err != nil {
		return err
	}
	now.Trying = slices.DeleteFunc(now.Trying, func(o doc.Provider) bool { return o.Name == p.Name })
	old := now.Providers[i]
	if p.URL == old.URL && p.Model == old.Model && p.Kind == old.Kind && p.LAN == old.LAN && p.Abilities == old.Abilities {
		now.Providers[i] = p
		return nil
	}
	p.On = false
	now.Trying = append(now.Trying, p)
	return nil
}

// applyAll copies every flag that was set on the command line to p, and returns the first error.
func (f *cloudFlags) applyAll(p *doc.Provider) error {
	var err error
	f.fs.Visit(func(one *flag.Flag) {
		if e := f.applyFlag(p, one.Name); e != nil && err == nil {
			err = fmt.Errorf("--%s: %w", one.Name, e)
		}
	})
	return err
}

// applyFlag copies the value of the named flag to p.
func (f *cloudFlags) applyFlag(p *doc.Provider, name string) error {
	price := func(at func(*doc.Prices) *int64, text string) error {
		n, err := parseMicros(text)
		if p.Prices == nil {
			p.Prices = &doc.Prices{}
		}
		*at(p.Prices) = n
		return err
	}
	switch name {
	case "at":
		p.URL = f.p.URL
	case "model":
		p.Model = f.p.Model
	case "kind":
		p.Kind = doc.ProviderKind(f.kind)
	case "lan":
		p.LAN = f.p.LAN
	case "price-in":
		return price(func(x *doc.Prices) *int64 { return &x.In }, f.prices[0])
	case "price-out":
		return price(func(x *doc.Prices) *int64 { return &x.Out }, f.prices[1])
	case "price-cached":
		return price(func(x *doc.Prices) *int64 { return &x.Cached }, f.prices[2])
	case "price-write":
		return price(func(x *doc.Prices) *int64 { return &x.Write }, f.prices[3])
	case "picture":
		return setImageTokenRule(p, f.picture)
	case "pictures":
		p.Abilities.Pictures = f.p.Abilities.Pictures
	case "schema":
		p.Abilities.Schema = f.p.Abilities.Schema
	case "batch":
		p.Abilities.Batch = f.p.Abilities.Batch
	case "reasoning":
		p.Abilities.Reasoning = f.p.Abilities.Reasoning
	case "effort":
		p.Abilities.Effort = f.p.Abilities.Effort
	case "ends":
		p.Ends = f.p.Ends
	case "successor":
		p.Successor = f.p.Successor
	}
	return nil
}

// setImageTokenRule parses "BASE,TILE,SIDE,FIT,SHORT", of which trailing numbers are optional, and sets it as p's
// rule for counting an image's tokens.
func setImageTokenRule(p *doc.Provider, text string) error {
	var r doc.PictureRule
	parts := strings.Split(text, ",")
	at := []*int{&r.Base, &r.Tile, &r.Side, &r.Fit, &r.Short}
	if len(parts) > len(at) {
		return fmt.Errorf("%q has more than five numbers", text)
	}
	for i, s := range parts {
		n, err := strconv.Atoi(strings.TrimSpace(s))
		if err != nil {
			return fmt.Errorf("%q is no whole number", s)
		}
		*at[i] = n
	}
	p.Pictures = &r
	return nil
}

// parseMicros parses a decimal amount such as 2.50 into millionths of a currency unit.
func parseMicros(text string) (int64, error) {
	const million = 1_000_000
	v, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if err != nil || v < 0 || v > 1e9 || math.IsNaN(v) {
		return 0, fmt.Errorf("%q is no amount like 2.50", text)
	}
	return int64(math.Round(v * million)), nil
}

// formatMicros formats an amount in millionths of a currency unit, with two to six decimal places and the
// currency.
func formatMicros(micros int64, currency string) string {
	text := strings.TrimRight(fmt.Sprintf("%.6f", float64(micros)/1e6), "0")
	if _, cents, _ := strings.Cut(text, "."); len(cents) < 2 {
		text += strings.Repeat("0", 2-len(cents))
	}
	return text + " " + currency
}

// testProvider runs a connection test of the named LLM provider and prints the result.
func testProvider(ctx context.Context, s cli.Session, c *client.Client, name string, asJSON bool) error {
	t, err := c.TestCloud(ctx, name)
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(s.Out, t)
	}
	return printProviderTest(s.Out, t)
}

// printProviderTest prints the result of an LLM provider's connection test.
func printProviderTest(w io.Writer, t doc.CloudTrial) error {
	verdict := "answered right"
	if !t.Right {
		verdict = "answered, and not what stands there: it may be too weak"
	}
	usage := fmt.Sprintf("%d tokens asked, %d answered", t.Cost.TokensIn, t.Cost.TokensOut)
	if !t.Usage {
		usage = "it does not say how many tokens it used, so each question counts at most"
	}
	terminal.Fprintf(w, "%s %s in %.1f s (%s): %s\n", t.Provider, verdict, float64(t.TookMS)/1000, usage, cli.Clip(t.Answer, 80))
	if why := longPromptWarnings[t.Pages]; why != "" {
		terminal.Fprintf(w, "! %s %s\n", t.Provider, why)
	}
	return nil
}

// longPromptWarnings explain what is wrong with a model that can handle only short prompts.
var longPromptWarnings = map[doc.LongTrial]string{
	doc.LongTrialCut:  "sees only the end of a document of several pages: give it a context of 16384 tokens, at Ollama with OLLAMA_CONTEXT_LENGTH=16384",
	doc.LongTrialSlow: "takes over two minutes for a document of several pages, which is longer than one waits: use a smaller model, or a GPU",
}
