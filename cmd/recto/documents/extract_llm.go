package documents

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"math"
	"net"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/sys/outbound"
)

// slowModelTimeout is the default time limit of a request to a compatible server, which may run on a CPU.
const slowModelTimeout = 10 * time.Minute

// modelFlags holds the flags that describe one language model of "recto extract".
type modelFlags struct {
	provider, send, endpoint, model, keyFile, keyVariable, limit, prices, proxy string
	timeout                                                                     time.Duration
	confirms                                                                    bool

	given     []string // names of the flags that are set
	isInRoute bool     // the run has further models

	// parse sets these.
	setup    doc.LLMSetup // without the API key
	key      string       // from the environment
	needsKey bool
}

// register defines the flags on fs.
func (f *modelFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&f.provider, "llm", "", "use this language `model`, such as gpt-6-luna, or this provider: openai, azure, compatible, or lan for a compatible server in your network")
	fs.StringVar(&f.send, "llm-send", "", "`level` of what the model may receive: redacted, unredacted or images; required, except with --llm lan, where the default is unredacted")
	fs.StringVar(&f.endpoint, "llm-endpoint", "", "base `URL` of the model's API; required, except for models of OpenAI (default: $OPENAI_BASE_URL, or else OpenAI), Anthropic and Google")
	fs.StringVar(&f.model, "llm-model", "", "`name` of the model, or of the Azure deployment (default: "+doc.DefaultLLM+")")
	fs.StringVar(&f.keyFile, "llm-key-file", "", "`file` with the provider's API key (default: the key in $"+llmKeyVariable+" if there is only one model, or for openai in $OPENAI_API_KEY)")
	fs.StringVar(&f.keyVariable, "llm-key-env", "", "`name` of the environment variable with the provider's API key")
	fs.StringVar(&f.limit, "llm-limit", "", "spending limit of the model in this run, in `USD` (default: 10)")
	fs.StringVar(&f.prices, "llm-prices", "", "`prices` in USD per million input and output tokens, such as 2.50/10; required for an external model whose prices Recto does not know")
	fs.StringVar(&f.proxy, "llm-proxy", "", "`URL` of a proxy for an external model; proxy environment variables are ignored")
	fs.DurationVar(&f.timeout, "llm-timeout", 0, "time limit of one request, as a `duration` (default: 10m for compatible and lan)")
	fs.BoolVar(&f.confirms, "llm-confirms", false, "accept values on which the model and Recto agree (default: on, except with --llm lan)")
}

// parse checks the flags, and sets f.setup.
func (f *modelFlags) parse() error {
	if err := f.selectProvider(); err != nil {
		return err
	}
	f.setup = doc.LLMSetup{Provider: doc.ProviderKind(f.provider), URL: f.endpoint, Model: f.model}
	setup := &f.setup
	if f.provider == lanProvider { // nothing leaves your network
		setup.Provider, setup.LAN, f.send = doc.ProviderCompatible, true, cmp.Or(f.send, string(doc.SendText))
	}
	if setup.Provider == doc.ProviderCompatible {
		f.timeout = cmp.Or(f.timeout, slowModelTimeout)
	}
	setup.Send = doc.LLMConsent(f.send)
	setup.TimeoutSeconds = int(math.Ceil(f.timeout.Seconds()))
	if err := f.checkComplete(*setup); err != nil {
		return err
	}
	if slices.Contains(f.given, "llm-confirms") {
		setup.Confirms = &f.confirms
	}
	var err error
	if setup.MonthlyLimit, err = cli.ParseMicros(cmp.Or(f.limit, "10")); err != nil || setup.MonthlyLimit == 0 {
		return errors.New("--llm-limit must be an amount above zero, such as 10")
	}
	input, output, _ := strings.Cut(f.prices, "/")
	if setup.Prices, err = cli.ParsePrices(input, output); err != nil {
		return errors.New("--llm-prices must be two amounts, such as 2.50/10")
	}
	return nil
}

// loadStep returns the model with its API key and prices, and prints the warnings about it.
func (f *modelFlags) loadStep(s cli.Session) (standalone.Step, error) {
	setup := f.setup
	if setup.Key = f.key; f.keyFile != "" {
		key, err := s.ReadFile(f.keyFile)
		if err != nil {
			return standalone.Step{}, fmt.Errorf("read the API key: %w", err)
		}
		setup.Key = string(key)
	}
	if strings.TrimSpace(setup.Key) == "" && f.needsKey {
		return standalone.Step{}, f.missingKeyError()
	}
	if p, isUnpriced := standalone.FindUnpriced(setup); isUnpriced {
		if f.limit != "" || !isOwnAddress(p.URL) {
			return standalone.Step{}, fmt.Errorf("the prices of %s are unknown, so no spending limit could apply: "+
				"add --llm-prices IN/OUT in USD per million tokens, or use --llm lan for a server in your network", p.Model)
		}
		setup.Prices = &doc.Prices{}
		_, _ = fmt.Fprintf(s.Err, "No spending limit applies to %s, which is at a local address. If that server forwards to a paid model, add --llm-prices.\n", p.Model)
	}
	if warning := retirementWarning(setup, time.Now()); warning != "" {
		_, _ = fmt.Fprintln(s.Err, warning)
	}
	return standalone.Step{Setup: setup, Proxy: f.proxy}, nil
}

// isOwnAddress reports whether a URL names this machine or a private IP address.
func isOwnAddress(address string) bool {
	u, err := url.Parse(address)
	return err == nil && (outbound.IsLoopbackHost(u.Hostname()) || net.ParseIP(u.Hostname()).IsPrivate())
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
	for _, advice := range model.Advice() {
		_, _ = fmt.Fprintln(s.Err, advice)
	}
	err := model.Close()
	if n := model.FailedRequests(); n > 0 {
		err = errors.Join(fmt.Errorf("%s to the model failed: the notes on the affected files give the reason", cli.Plural(n, "request")), err)
	}
	if err != nil && errors.Is(outcome, exitUnusable) {
		return err
	}
	return errors.Join(outcome, err)
}
