package service

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/internal/sample"
)

// testClient sends the requests of connection tests.
type testClient interface {
	Test(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error)
}

// testModel runs the connection test of p through client, and for a fast server on the LAN also tests its context
// window. External models have enough context, and each request to them costs money.
func testModel(ctx context.Context, client testClient, p doc.Provider) (doc.LLMTestResult, error) {
	out, err := readSample(ctx, client, p)
	if err == nil {
		out.Pages = testLongContext(ctx, client, p, out)
	}
	return out, err
}

// readSample has the model of p read the built-in sample. A server on the LAN, which may have no GPU, is asked for only
// a few of its values. So is a model for which all are too many, because the request for a document would be divided.
func readSample(ctx context.Context, client testClient, p doc.Provider) (doc.LLMTestResult, error) {
	if !p.LAN {
		if out, err := runSample(ctx, client, p, sample.Full); doc.CodeOf(err) != doc.TooLarge {
			return out, err
		}
	}
	return runSample(ctx, client, p, sample.Short)
}

// runSample sends the request of test to the model of p, and checks the response.
func runSample(ctx context.Context, client testClient, p doc.Provider, test sample.Test) (doc.LLMTestResult, error) {
	out, q, began := doc.LLMTestResult{Provider: p.Name}, test.Request(), time.Now()
	limited, cancel := context.WithTimeout(ctx, p.RequestTimeout())
	defer cancel()
	response, err := client.Test(limited, p, q)
	if err != nil {
		return out, err
	}
	out.Cost, out.Usage, out.TookMS = response.Cost, response.Cost.TokensIn > 0, int(time.Since(began).Milliseconds())
	out.Answer, out.Right = test.Check(ctx, response.Text)
	return out, nil
}

// Limits of the long-context test, for which a user is waiting. Servers read a prompt at least ten times as fast as they
// write, so one that writes minTokensPerSecond finishes in about that time. Unlike the time for reading, the time for
// writing does not depend on what the server has cached.
const (
	longContextTimeout = 20 * time.Second
	minTokensPerSecond = 35
)

// testLongContext tests whether a server on the LAN takes a request as long as a document of several pages. short is the
// result of readSample.
func testLongContext(ctx context.Context, client testClient, p doc.Provider, short doc.LLMTestResult) doc.LongContextResult {
	took := time.Duration(short.TookMS) * time.Millisecond
	switch {
	case !short.Right || !p.LAN:
		return ""
	case took > slowServerLatency && float64(short.Cost.TokensOut) < minTokensPerSecond*took.Seconds():
		return doc.LongTrialSlow
	}
	// With another cause than the deadline, giving up is no outage of the model.
	limited, cancel := context.WithTimeoutCause(ctx, longContextTimeout, doc.Errorf(doc.Unavailable, "the long-context test took too long"))
	defer cancel()
	response, err := client.Test(limited, p, sample.Long.Request())
	_, isRight := sample.Long.Check(ctx, response.Text)
	switch {
	case isRight:
		return doc.LongTrialRight
	case limited.Err() != nil:
		return doc.LongTrialSlow
	case causeOf(err).Code == "model_context", err == nil && !short.Usage:
		return doc.LongTrialCut
	}
	return "" // the test failed for another reason
}
