package standalone

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/provider"
	"github.com/recto-edge/recto/node/llm/service"
)

// The connection test costs money or time, and a command may run for every file. It therefore runs only on a sign of
// trouble: if the server's list of models, which is free, is refused or lacks the model, or if a request is rejected.

// listTimeout limits the request for the list of models.
const listTimeout = 10 * time.Second

// connection holds what a run learns about its model.
type connection struct {
	service *service.Service
	setup   doc.LLMSetup
	model   string

	test     func() error // runs the connection test, once
	tested   atomic.Pointer[doc.LLMSetupResult]
	hasRead  atomic.Bool // a request has succeeded
	tooLarge atomic.Int64
}

// connect enables the model that setup describes in s. ctx must last as long as the connection.
func connect(ctx context.Context, s *service.Service, setup doc.LLMSetup) (*connection, error) {
	p, err := s.EnableUntested(ctx, setup)
	if err != nil {
		return nil, err
	}
	c := &connection{service: s, setup: setup, model: p.Model}
	c.test = sync.OnceValue(func() error {
		result, err := s.Setup(ctx, setup)
		if err == nil {
			c.tested.Store(&result)
		}
		return err
	})
	limited, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	list, err := s.CallBatchAPI(limited, p, http.MethodGet, "/models", nil, "check the address, the API key and the model name")
	if needsTest(p, list, err) {
		return c, c.test()
	}
	s.UpdateGrammar(ctx, p, list)
	return c, nil
}

// needsTest reports whether raw, the list of models, or the error of its request suggests a wrong address, API key or
// model name.
func needsTest(p doc.Provider, raw []byte, err error) bool {
	if e := new(egress.StatusError); errors.As(err, &e) { // with other errors, the server is busy or has no list
		return e.Status == http.StatusUnauthorized || e.Status == http.StatusForbidden || e.Status == http.StatusNotFound
	}
	type entry struct {
		ID string `json:"id"`
	}
	var list struct {
		Data []entry `json:"data"`
	}
	if err != nil || json.Unmarshal(raw, &list) != nil {
		return true
	}
	// llama-server takes any name for its only model, and Azure lists no deployments.
	return len(list.Data) != 1 && p.Kind != doc.ProviderAzure &&
		!slices.ContainsFunc(list.Data, func(m entry) bool { return m.ID == p.Model || m.ID == p.Model+":latest" })
}

// send sends q through client. If the server rejects the run's first requests, the connection test finds the parameters
// that the model accepts, or the reason why there are none.
func (c *connection) send(ctx context.Context, client *provider.Client, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	if tested := c.tested.Load(); tested != nil { // p may be from before the test
		p.Abilities = tested.Provider.Abilities
	}
	response, err := client.Send(ctx, p, q)
	outage, _ := client.CurrentOutage(p) // the rejection of a concurrent request may have paused this one
	switch {
	case err == nil:
		c.hasRead.Store(true)
	case doc.CodeOf(err) == doc.TooLarge:
		c.tooLarge.Add(1)
	case !c.hasRead.Load() && (provider.IsRejection(err) || provider.IsRejection(&outage.Cause)):
		if testErr := c.test(); testErr != nil {
			return response, testErr
		}
		if c.tested.Load().Provider.Abilities != p.Abilities {
			client.ClearOutage(ctx, p)
			return c.send(ctx, client, p, q)
		}
	}
	return response, err
}

// Advice returns what the user can do about a limit that the run has met, or "".
func (m *Model) Advice() string {
	c := m.connection
	tested := c.tested.Load()
	switch {
	case c.tooLarge.Load() == 0 && (tested == nil || tested.Test.Pages != doc.LongTrialCut):
		return ""
	case c.setup.LAN:
		return fmt.Sprintf("The context window of %s is too small for long documents, so they are read in parts. "+
			"Increase it to 16,384 tokens at the server; for Ollama, set OLLAMA_CONTEXT_LENGTH=16384.", c.model)
	}
	return fmt.Sprintf("Long documents exceed the context window or the tokens per minute of %s, so they are read in parts.", c.model)
}
