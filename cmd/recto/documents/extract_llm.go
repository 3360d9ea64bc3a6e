package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/reader"
)

// assumedPrices apply to an external model whose prices are unknown, so that the spending limit still bounds a run.
const assumedPrices = "5/25"

// slowModelTimeout is the default time limit of a request to a compatible server, which may run on a CPU.
const slowModelTimeout = 10 * time.Minute

// modelFlags holds the flags with which "recto extract" uses a language model.
type modelFlags struct {
	provider, send, endpoint, model, keyFile, limit, prices, proxy string
	timeout                                                        time.Duration
	confirms                                                       bool

	// selectProvider sets these.
	key      string // from the environment
	needsKey bool
}

// register defines the flags on fs.
func (f *modelFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&f.provider, "llm", "", "use this language model, such as gpt-6-luna, or this provider: openai, azure, compatible, or lan for a compatible server in your network")
	fs.StringVar(&f.send, "llm-send", "", "what the model may receive: redacted, unredacted or images; required, except with --llm lan, where the default is unredacted")
	fs.StringVar(&f.endpoint, "llm-endpoint", "", "base URL of the model's API; required, except for models of OpenAI (default: $OPENAI_BASE_URL, or else OpenAI), Anthropic and Google")
	fs.StringVar(&f.model, "llm-model", "", "name of the model, or of the Azure deployment (default: "+doc.DefaultLLM+")")
	fs.StringVar(&f.keyFile, "llm-key-file", "", "`file` with the provider's API key (default: the key in $"+llmKeyVariable+", or for openai in $OPENAI_API_KEY)")
	fs.StringVar(&f.limit, "llm-limit", "", "spending limit of this run, in USD (default: 10)")
	fs.StringVar(&f.prices, "llm-prices", "", "USD per million input and output tokens, such as 2.50/10 (default: those of the preset, or "+assumedPrices+")")
	fs.StringVar(&f.proxy, "llm-proxy", "", "URL of a proxy for an external model; proxy environment variables are ignored")
	fs.DurationVar(&f.timeout, "llm-timeout", 0, "time limit of one request (default: 10m for compatible and lan)")
	fs.BoolVar(&f.confirms, "llm-confirms", false, "accept values on which the model and Recto agree (default: on, except with --llm lan)")
}

// parse returns the setup that the flags in fs describe, without its API key, or nil if no model is to be used.
func (f *modelFlags) parse(fs *flag.FlagSet) (*doc.LLMSetup, error) {
	var given []string
	fs.Visit(func(set *flag.Flag) { given = append(given, set.Name) })
	i := slices.IndexFunc(given, func(name string) bool { return strings.HasPrefix(name, "llm-") })
	switch {
	case f.provider == "" && i >= 0:
		return nil, fmt.Errorf("--%s has no effect without a provider: add --llm", given[i])
	case f.provider == "":
		return nil, nil
	case slices.Contains(given, "password"):
		return nil, errors.New("encrypted files are never sent to a model: use either --password or --llm")
	}
	if err := f.selectProvider(); err != nil {
		return nil, err
	}
	setup := &doc.LLMSetup{Provider: doc.ProviderKind(f.provider), URL: f.endpoint, Model: f.model}
	if f.provider == lanProvider { // nothing leaves your network
		setup.Provider, setup.LAN, f.send = doc.ProviderCompatible, true, cmp.Or(f.send, doc.SendText.Name())
	}
	if setup.Provider == doc.ProviderCompatible {
		f.timeout = cmp.Or(f.timeout, slowModelTimeout)
	}
	setup.Send, _ = doc.ParseConsent(f.send)
	setup.TimeoutSeconds = int(math.Ceil(f.timeout.Seconds()))
	if err := f.checkComplete(*setup); err != nil {
		return nil, err
	}
	if slices.Contains(given, "llm-confirms") {
		setup.Confirms = &f.confirms
	}
	var err error
	if setup.MonthlyLimit, err = cli.ParseMicros(cmp.Or(f.limit, "10")); err != nil || setup.MonthlyLimit == 0 {
		return nil, errors.New("--llm-limit must be an amount above zero, such as 10")
	}
	input, output, _ := strings.Cut(f.prices, "/")
	if setup.Prices, err = cli.ParsePrices(input, output); err != nil {
		return nil, errors.New("--llm-prices must be two amounts, such as 2.50/10")
	}
	return setup, nil
}

// open connects to the model of setup, and makes o use it.
func (f *modelFlags) open(ctx context.Context, s cli.Session, setup doc.LLMSetup, o *reader.FileOptions) (*standalone.Model, error) {
	if setup.Key = f.key; f.keyFile != "" {
		key, err := s.ReadFile(f.keyFile)
		if err != nil {
			return nil, fmt.Errorf("read the API key: %w", err)
		}
		setup.Key = string(key)
	}
	if strings.TrimSpace(setup.Key) == "" && f.needsKey {
		return nil, f.missingKeyError()
	}
	if !standalone.HasPrices(setup) {
		input, output, _ := strings.Cut(assumedPrices, "/")
		setup.Prices, _ = cli.ParsePrices(input, output) // a valid constant
		_, _ = fmt.Fprintf(s.Err, "The model's prices are unknown, so the spending limit assumes --llm-prices %s.\n", assumedPrices)
	}
	if warning := retirementWarning(setup, time.Now()); warning != "" {
		_, _ = fmt.Fprintln(s.Err, warning)
	}
	known, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return nil, err
	}
	model, err := standalone.Open(ctx, setup, f.proxy, known)
	if err != nil {
		return nil, err
	}
	o.Complete = model.Complete
	return model, nil
}

// retirementWarning returns the warning about a preset model that its provider retires soon or has retired, or "".
func retirementWarning(setup doc.LLMSetup, now time.Time) string {
	p, err := egress.NewProvider(doc.LLMSettings{}, setup)
	if err != nil || !egress.IsRetiring(p, now) { // standalone.Open reports the error
		return ""
	}
	return fmt.Sprintf("Warning: %s is retired as of %s. Use its successor: --llm %s", p.Name, p.Ends, p.Successor)
}

// closeModel closes model and prints its advice. It returns outcome, the result of the run, with an error if any request failed.
func closeModel(s cli.Session, model *standalone.Model, outcome error) error {
	if advice := model.Advice(); advice != "" {
		_, _ = fmt.Fprintln(s.Err, advice)
	}
	err := model.Close()
	if n := model.FailedRequests(); n > 0 {
		err = errors.Join(fmt.Errorf("%s to the model failed: the notes on the affected files give the reason", cli.Plural(n, "request")), err)
	}
	if err != nil && errors.Is(outcome, exitIncomplete) {
		return err
	}
	return errors.Join(outcome, err)
}
