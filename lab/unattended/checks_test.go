package unattended

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// output returns what the node's API has of a document.
func (n *node) output(c *claim) (o output, err error) {
	status, response, err := n.send(http.MethodGet, "/api/v1/documents/"+string(c.id), nil)
	switch {
	case err != nil, status == http.StatusNotFound:
		return o, err
	case status != http.StatusOK:
		return o, fmt.Errorf("get %s: %d %s", c.name, status, response)
	}
	return decodeOutput(string(response))
}

func (s *site) bucketOutput(c *claim) (output, error) {
	return decodeOutput(s.minio.Read(bucket, c.name+".recto.json"))
}

func (s *site) postgresOutput(c *claim) (output, error) {
	const query = `SELECT jsonb_build_object('state', state, 'data', record->'data', 'reason', record->'reason')
		FROM recto.headers LEFT JOIN recto.records USING (document) WHERE document = '%s'`
	row, err := s.postgres.TryQuery(s.t.Context(), s.database, fmt.Sprintf(query, c.id))
	if err != nil {
		return output{}, err
	}
	return decodeOutput(row)
}

func decodeOutput(text string) (o output, err error) {
	err = json.Unmarshal([]byte(cmp.Or(text, "{}")), &o)
	return o, err
}

func verifyOutput(c *claim, read func(*claim) (output, error)) error {
	o, err := read(c)
	return cmp.Or(err, c.verify(o))
}

// unfinished returns an error for each document that has no final state on n. A wrong final state ends the test.
func (s *site) unfinished(n *node) (errs []error) {
	for _, c := range s.claims {
		o, err := n.output(c)
		if err = cmp.Or(err, c.verify(o)); err == nil {
			continue
		}
		if o.State == doc.StateDone || o.State == doc.StateFailed {
			s.t.Fatalf("a document has finished wrongly: %v", err)
		}
		errs = append(errs, err)
	}
	return errs
}

// awaitArrivals waits until all documents have been imported and extracted.
func (s *site) awaitArrivals() {
	for _, c := range s.claims {
		s.await("the document has arrived", func() error {
			o, err := s.nodes[0].output(c)
			if err == nil && !c.isErased && !o.State.Settled() && o.Reason == nil {
				return c.verify(o)
			}
			return err
		})
	}
}

type problem struct{ Code, Message string }

func (p problem) concernsModel() bool {
	return strings.HasPrefix(p.Code, "model_") || strings.HasPrefix(p.Code, "llm_")
}

// problems returns the problems that the health checks report.
func (n *node) problems() ([]problem, error) {
	var report struct{ Problems []problem }
	_, response, err := n.send(http.MethodGet, "/api/v1/health", nil)
	err = cmp.Or(err, json.Unmarshal(response, &report))
	return report.Problems, err
}

type dashboard struct {
	Total struct {
		Succeeded, Failed int
		WithoutModel      int `json:"without_model"`
		Tokens            int64
	}
	Cost    struct{ Month, Possible int64 }
	Cluster struct {
		Backlog doc.LLMBacklog `json:"llm_backlog"`
	}
}

// awaitWarning waits until the health checks and the dashboard of every node show the documents that are stuck.
func (s *site) awaitWarning() {
	s.awaitAll("the stuck documents are reported", func(n *node) error {
		stuck := s.unfinished(n)
		problems, err := n.problems()
		if err == nil && len(stuck) > 0 && !slices.ContainsFunc(problems, problem.concernsModel) {
			err = fmt.Errorf("health names no problem of the model, although %w", errors.Join(stuck...))
		}
		return cmp.Or(err, s.checkCounts(n, len(stuck)))
	})
}

// checkCounts returns an error unless the dashboard counts the waiting documents as such, and all others as processed.
func (s *site) checkCounts(n *node, waiting int) error {
	var d dashboard
	err := n.get("/dashboard", &d)
	kept := len(slices.DeleteFunc(slices.Clone(s.claims), func(c *claim) bool { return c.isErased }))
	backlog := d.Cluster.Backlog
	if err == nil && (backlog.Waiting+backlog.Deferred != waiting || d.Total.Succeeded+d.Total.Failed != kept-waiting) {
		return fmt.Errorf("%d of %d documents wait, but the dashboard is %+v", waiting, kept, d)
	}
	return err
}

// awaitRecovery waits until every document has its final state, and no node reports a problem of the model.
func (s *site) awaitRecovery() {
	s.awaitAll("all documents have finished", func(n *node) error { return errors.Join(s.unfinished(n)...) })
	s.awaitAll("the model is reported as healthy", func(n *node) error {
		problems, err := n.problems()
		if slices.ContainsFunc(problems, problem.concernsModel) {
			return fmt.Errorf("health reports %+v", problems)
		}
		return cmp.Or(err, s.checkCounts(n, 0))
	})
}

// awaitOutputs waits until the bucket and PostgreSQL have the final state of every document.
func (s *site) awaitOutputs() {
	for _, c := range s.claims {
		s.await("PostgreSQL has the result", func() error { return verifyOutput(c, s.postgresOutput) })
		if c.isInBucket {
			s.await("the bucket has the result", func() error { return verifyOutput(c, s.bucketOutput) })
		}
	}
}

// awaitCosts waits until every node shows no more than the provider has billed, and the rest as a possible cost. It
// returns the last node's dashboard.
func (s *site) awaitCosts() (d dashboard) {
	s.awaitAll("the costs match the bill", func(n *node) error {
		d = dashboard{}
		err, billed := n.get("/dashboard", &d), s.provider.billed()
		isCovered := d.Cost.Month <= billed.micros && billed.micros <= d.Cost.Month+d.Cost.Possible+s.unlogged
		if err == nil && (!isCovered || (d.Cost.Month == billed.micros) != (d.Total.Tokens == billed.tokens)) {
			return fmt.Errorf("the bill is %+v, but the dashboard is %+v", billed, d)
		}
		return err
	})
	return d
}
