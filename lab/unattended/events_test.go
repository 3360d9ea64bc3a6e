package unattended

import (
	"net/http"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// event is a fault or an administrator's action. A fault with a repair blocks all documents until then.
type event struct {
	name          string
	begin, repair func(*site)
}

var (
	overload         = outage("status 503", response{status: 503, code: "server_is_overloaded"})
	brokenConnection = outage("broken connections", response{})
)

var faults = []event{
	overload,
	brokenConnection,
	outage("status 504", response{status: 504}),
	outage("status 404", response{status: 404, code: "model_not_found"}),
	outage("status 429", response{status: 429, retryAfter: "86400"}),
	outage("no credit at OpenAI", response{status: 429, code: "insufficient_quota"}),
	outage("no credit at Anthropic", response{status: 400, message: "Your credit balance is too low to access the API."}),
	outage("wrong key at Gemini", response{status: 400, message: "API key not valid. Please pass a valid API key."}),
	outage("aborted answers", response{finishReason: "abort"}),
	{
		"revoked key",
		func(s *site) { s.provider.change(func(p *provider) { p.key += "-next" }) },
		func(s *site) { s.key += "-next"; s.admin("llm models key", model) },
	},
	{"disabled model", command("llm models off " + model), command("llm models on " + model)},
	{"removed model", command("llm models rm " + model), (*site).setUpModel},
	{"stricter policy", command("llm policy claim=never"), command("llm policy claim=")},
	{"spending limit", command("llm limits month=0.001"), command("llm limits month=100")},
	{"emergency stop", command("llm stop"), command("llm resume")},
	refuseOne("status 500", response{status: 500}, `500|provider failed`),
	refuseOne("moderation", response{status: 403, message: "The input was flagged."}, `403`),
	{name: "rate limit for one document", begin: (*site).throttleOne},
	refuseOne("content filter", response{status: 400, code: "content_filter"}, `content filter`),
	refuseOne("recitation", response{finishReason: "content_filter: RECITATION"}, `content filter`),
	{name: "one document above the token limit", begin: func(s *site) { s.submit(newClaim(s.random, len(s.claims), 400)) }},
}

// Every seed has each of majorActions once, and some of minorActions.
var (
	majorActions = []event{
		{name: "erase documents", begin: (*site).erase},
		{name: "kill the leader", begin: (*site).killLeader},
		{name: "restore into a new cluster", begin: (*site).restore},
	}
	minorActions = []event{
		{name: "erase documents", begin: (*site).erase},
		{name: "upload a document again", begin: func(s *site) { s.upload(s.recentClaim()) }},
		{name: "add a required property", begin: (*site).addProperty},
		{name: "change the rate limit", begin: (*site).changeRateLimit},
		{name: "restart MinIO", begin: func(s *site) { s.minio.Kill(); s.minio.Start() }},
		{name: "restart PostgreSQL", begin: func(s *site) {
			must(s.t, s.postgres.Shutdown())
			must(s.t, s.postgres.Start())
		}},
	}
)

func command(line string) func(*site) { return func(s *site) { s.admin(line) } }

// outage returns the fault in which every request gets the response r.
func outage(name string, r response) event {
	return event{name, func(s *site) { s.provider.setOutage(&r) }, func(s *site) { s.provider.setOutage(nil) }}
}

// refuseOne returns the fault in which one new document always gets the response r.
func refuseOne(name string, r response, reason string) event {
	return event{name: name + " for one document", begin: func(s *site) {
		c := newClaim(s.random, len(s.claims), 4)
		c.refusal = &refusal{r, regexp.MustCompile(reason)}
		s.submit(c)
	}}
}

// throttleOne answers one document with status 429 until the documents behind it have finished.
func (s *site) throttleOne() {
	refuseOne("", response{status: 429, retryAfter: "60"}, `429|rate.limit|tokens per minute`).begin(s)
	throttled := *s.claims[len(s.claims)-1]
	s.awaitArrivals()
	s.addClaims(2)
	for _, c := range s.claims[len(s.claims)-2:] {
		s.await("the next document has finished", func() error { return verifyOutput(c, s.nodes[0].output) })
	}
	s.awaitWarning()
	throttled.refusal = nil
	s.provider.change(func(p *provider) { p.claims[throttled.number] = throttled })
}

// recentClaim returns one of the latest documents that are not erased.
func (s *site) recentClaim() *claim {
	kept := slices.DeleteFunc(slices.Clone(s.claims), func(c *claim) bool { return c.isErased })
	return kept[len(kept)-1-s.random.IntN(min(len(kept), 2*claimsPerEpisode))]
}

// erase erases two documents, whose sender then puts them into the bucket again.
func (s *site) erase() {
	for range 2 {
		s.eraseClaim(s.recentClaim())
	}
}

func (s *site) eraseClaim(c *claim) {
	n := s.anyNode()
	s.await("the erasure is accepted", func() error {
		return n.call(http.MethodDelete, "/documents/"+string(c.id)+"?related=keep", nil, nil)
	})
	c.isErased = true
	s.awaitAll("the document is erased", func(n *node) error { return verifyOutput(c, n.output) })
	for _, folder := range []string{"A/", "B/", "C/"} { // listed before all other objects
		s.minio.Put(bucket, folder+c.name, string(c.content))
	}
}

// killLeader kills the leader, and starts it again after the other nodes have taken a document.
func (s *site) killLeader() {
	leader, all := s.awaitLeader(), s.nodes
	s.addClaims(1)
	leader.kill()
	s.nodes = slices.DeleteFunc(slices.Clone(all), func(n *node) bool { return n == leader })
	s.addClaims(1)
	s.awaitArrivals()
	leader.start()
	s.nodes = all
	s.awaitLeader()
}

// restore replaces the cluster with a new one from a backup, and enters the secrets again as the manual describes.
func (s *site) restore() {
	file, size, before := filepath.Join(s.t.TempDir(), "backup.tar"), len(s.nodes), s.provider.billed()
	s.admin("backup", file)
	for _, n := range s.nodes {
		n.kill()
	}
	s.nodes = nil
	s.growTo(1)
	s.unlogged += s.provider.billed().micros - before.micros
	s.admin("backup restore", file)
	s.growTo(size)
	if s.hasModel() {
		s.admin("llm models key", model)
	}
	s.connectServices()
}

func (s *site) hasModel() bool {
	var status doc.LLMStatus
	must(s.t, s.nodes[0].get("/llm", &status))
	return len(status.Settings.Providers) > 0
}

// addProperty extends the schema. Documents that the model has yet to read must get the new property.
func (s *site) addProperty() {
	s.hasAdded = true
	s.putType()
	for _, c := range s.claims {
		o, err := s.nodes[0].output(c)
		must(s.t, err)
		c.needsAdded = c.needsAdded || s.isBlocked && o.State != doc.StateDone
	}
}

func (s *site) changeRateLimit() {
	if limit := []string{"0", "120"}[s.random.IntN(2)]; s.hasModel() {
		s.admin("llm models add", model, "--requests-per-minute", limit)
	}
}
