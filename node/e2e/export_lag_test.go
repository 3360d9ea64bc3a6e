package e2e_test

import (
	"bytes"
	"net/http"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
)

// lagRecorder is an HTTP transport that records whether the latest response had api.BehindHeader.
type lagRecorder struct{ isBehind bool }

func (r *lagRecorder) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := http.DefaultTransport.RoundTrip(request)
	r.isBehind = err == nil && response.Header.Get(api.BehindHeader) == "true"
	return response, err
}

func TestExport_IsCurrentOrReportsItsLag(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	nodes := threeProcesses(t)
	first, lagging, lag := nodes[0], nodes[2], &lagRecorder{}
	lagging.http = &http.Client{Transport: lag, Timeout: patience}
	first.until("the cluster survives the loss of a node", func() bool {
		var view doc.ClusterView
		first.ask(http.MethodGet, "/api/v1/cluster", "", http.StatusOK, &view)
		return view.Log.Replicas == len(nodes) && !slices.ContainsFunc(view.Members, func(n doc.Node) bool {
			return !n.Ready || n.Role == "standby" || n.Needed != ""
		})
	})
	first.ask(http.MethodPut, "/api/v1/suppliers/payments", `{"pays":true}`, http.StatusOK, nil)
	isExported := func() (found bool) {
		lagging.until("the node exports", func() bool {
			status, file, err := lagging.call(http.MethodGet, "/api/v1/export?type=invoice", nil)
			found = bytes.Contains(file, []byte("MISSED-1"))
			return err == nil && status == http.StatusOK
		})
		return found
	}

	lagging.kill()
	first.deliver("invoice.xml", "invoice", invoiceXML("MISSED-1"))
	lagging.start()
	if !isExported() && !lag.isBehind {
		t.Error("the first export after the restart lacks an invoice, and does not report it")
	}
	lagging.until("the export is current", func() bool { return isExported() && !lag.isBehind })

	if id := lagging.all()[0].ID; lagging.record(id).State != doc.StateDone {
		lagging.ask(http.MethodPost, "/api/v1/documents/"+string(id)+"/review", `{"approve":true}`, http.StatusOK, &doc.Record{})
	}
	nodes[0].kill()
	nodes[1].kill()
	lagging.until("the last node exports what it has, and reports its lag", func() bool { return isExported() && lag.isBehind })
	expectNoPayment(t, lagging)
}
