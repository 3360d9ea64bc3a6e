package documents

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/reader"
)

// routeFlags holds the flags with which "recto extract" uses language models. --llm names the first model and each
// --llm-then a further one, to which the following --llm-* flags belong.
type routeFlags struct {
	arguments []modelArgument // in the order of the command line
	compare   bool
	models    []*modelFlags // set by parse
}

// furtherModelFlag adds a model. A repeated --llm does not: it replaces the model.
const furtherModelFlag = "llm-then"

// modelArgument is one use of a flag of modelFlags.
type modelArgument struct{ name, value string }

// register defines the flags on fs.
func (r *routeFlags) register(fs *flag.FlagSet) {
	var single flag.FlagSet
	new(modelFlags).register(&single)
	single.VisitAll(func(f *flag.Flag) {
		record := func(value string) error {
			r.arguments = append(r.arguments, modelArgument{f.Name, value})
			return f.Value.Set(value) // reports an invalid value
		}
		if placeholder, _ := flag.UnquoteUsage(f); placeholder == "" {
			fs.BoolFunc(f.Name, f.Usage, record)
		} else {
			fs.Func(f.Name, f.Usage, record)
		}
	})
	fs.Func(furtherModelFlag, "ask this further `model` while a doubt remains; the --llm-* flags after it belong to it", func(value string) error {
		r.arguments = append(r.arguments, modelArgument{furtherModelFlag, value})
		return nil
	})
	fs.BoolVar(&r.compare, "llm-compare", false, "with --llm-then: let two models read every document that needs a model, and report each difference as a doubt")
}

func (r *routeFlags) isRoute() bool { return len(r.models) > 1 }

// parse divides the flags among the models, and checks them. fs has been parsed.
func (r *routeFlags) parse(fs *flag.FlagSet) error {
	if err := r.groupArguments(); err != nil {
		return err
	}
	hasPassword := false
	fs.Visit(func(set *flag.Flag) { hasPassword = hasPassword || set.Name == "password" })
	switch {
	case r.compare && !r.isRoute():
		return errors.New("--llm-compare needs two models: add --llm-then")
	case hasPassword && len(r.models) > 0:
		return errors.New("encrypted files are never sent to a model: use either --password or --llm")
	}
	for i, f := range r.models {
		f.isInRoute = r.isRoute()
		if err := f.parse(); err != nil {
			return r.nameModel(i, err)
		}
	}
	return nil
}

// groupArguments sets r.models. With several models, no flag may precede the first --llm: if a user wrote each model's
// flags before its --llm, a key would go to the wrong server.
func (r *routeFlags) groupArguments() error {
	var fs *flag.FlagSet
	for _, a := range r.arguments {
		if a.name == "llm" && r.isRoute() {
			return errors.New("--llm names the first model: put it before --llm-then")
		}
		if n := len(r.models); n == 0 || a.name == furtherModelFlag {
			r.models, fs = append(r.models, new(modelFlags)), new(flag.FlagSet)
			r.models[n].register(fs)
		}
		f := r.models[len(r.models)-1]
		if f.given = append(f.given, a.name); a.name == furtherModelFlag {
			a.name = "llm"
		}
		if err := fs.Set(a.name, a.value); err != nil {
			return err
		}
	}
	other := slices.IndexFunc(r.arguments, func(a modelArgument) bool { return a.name != "llm" })
	switch {
	case len(r.models) == 0:
	case r.models[0].provider == "" && other < 0:
		r.models = nil
	case r.models[0].provider == "" || r.arguments[0].name == furtherModelFlag:
		return fmt.Errorf("--%s has no effect without a provider: add --llm", r.arguments[other].name)
	case slices.ContainsFunc(r.models, func(f *modelFlags) bool { return f.provider == "" }):
		return errors.New("--llm-then is empty: name a model or a provider")
	case r.isRoute() && other == 0:
		return fmt.Errorf("--%s belongs to no model: put each flag after the --llm or --llm-then of its model", r.arguments[0].name)
	}
	return nil
}

// nameModel adds to err which model of a route it concerns.
func (r *routeFlags) nameModel(index int, err error) error {
	if !r.isRoute() {
		return err
	}
	f := r.models[index]
	return fmt.Errorf("model %d (%s): %w", index+1, cmp.Or(f.model, f.provider), err)
}

// open connects to the models, and makes o use them.
func (r *routeFlags) open(ctx context.Context, s cli.Session, o *reader.FileOptions) (*standalone.Model, error) {
	usesDefaultKey := func(f *modelFlags) bool { return f.keyVariable == llmKeyVariable }
	if r.isRoute() && os.Getenv(llmKeyVariable) != "" && !slices.ContainsFunc(r.models, usesDefaultKey) {
		_, _ = fmt.Fprintf(s.Err, "With several models, the key in %[1]s is used only for a model with --llm-key-env %[1]s.\n", llmKeyVariable)
	}
	route := standalone.Route{Compare: r.compare}
	for i, f := range r.models {
		step, err := f.loadStep(s)
		if err != nil {
			return nil, r.nameModel(i, err)
		}
		route.Steps = append(route.Steps, step)
	}
	known, err := jsonschema.LoadTypes(o.TypesDir)
	if err != nil {
		return nil, err
	}
	model, err := standalone.Open(ctx, route, known)
	if err != nil {
		return nil, err
	}
	o.Complete = model.Complete
	return model, nil
}
