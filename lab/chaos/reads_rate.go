//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/lab/chaos/volume"
	"github.com/recto-edge/recto/node/doc"
)

const (
	rateClients   = 48 // concurrent connections, spread evenly over the nodes
	rateDocuments = 10
	rateRounds    = 9
)

// ReadRates compares the rates at which two binaries serve GET /documents/ID.
type ReadRates struct {
	Previous, Current float64   // mean reads a second
	Ratios            []float64 // Current divided by Previous in each round, sorted
}

// readTarget is a cluster with documents to read.
type readTarget struct {
	nodes     []*Member
	key       string
	documents []doc.ID
}

// MeasureReadRates starts a cluster of the given size for each binary, and loads them in alternating rounds. A read
// that fails or is marked as behind fails the measurement.
func MeasureReadRates(ctx context.Context, previous, bin string, nodes int, round time.Duration) (rates ReadRates, err error) {
	var targets [2]readTarget
	for i, r := range []*Recto{NewRecto(previous), NewRecto(bin)} {
		c, startErr := Start(ctx, Config{System: r, Members: nodes, Volume: volume.Folder, Size: 192 << 20, Loopback: true})
		if startErr != nil {
			return rates, startErr
		}
		defer func() { err = errors.Join(err, c.Close()) }()
		targets[i] = readTarget{nodes: c.Members(), key: r.keys[c]}
		if targets[i].documents, err = finishInvoices(ctx, r, c, 0, rateDocuments); err != nil {
			return rates, err
		}
	}
	for i := range 1 + rateRounds {
		var measured [2]float64
		for _, which := range []int{i % 2, 1 - i%2} {
			if measured[which], err = targets[which].measure(ctx, round); err != nil {
				return rates, err
			}
		}
		if i > 0 { // the first round warms up
			rates.Previous += measured[0] / rateRounds
			rates.Current += measured[1] / rateRounds
			rates.Ratios = append(rates.Ratios, measured[1]/measured[0])
		}
	}
	slices.Sort(rates.Ratios)
	return rates, nil
}

// measure returns the reads a second that rateClients clients achieve in the given time.
func (t readTarget) measure(ctx context.Context, duration time.Duration) (float64, error) {
	transport := &http.Transport{MaxIdleConnsPerHost: rateClients, DisableCompression: true}
	defer transport.CloseIdleConnections()
	var reads atomic.Int64
	var clients sync.WaitGroup
	failures, from := make([]error, rateClients), time.Now()
	for i := range rateClients {
		clients.Go(func() {
			for m := t.nodes[i%len(t.nodes)]; time.Since(from) < duration && failures[i] == nil; {
				id := t.documents[int(reads.Add(1))%len(t.documents)]
				status, isMarked, err := fetch(ctx, transport, m, "/api/v1/documents/"+string(id), t.key)
				if failures[i] = err; err == nil && (status != http.StatusOK || isMarked) {
					failures[i] = fmt.Errorf("read on %s: status %d, marked as behind: %t", m.Name, status, isMarked)
				}
			}
		})
	}
	clients.Wait()
	return float64(reads.Load()) / time.Since(from).Seconds(), errors.Join(failures...)
}

// fetch sends a GET request to m, and discards the response's body.
func fetch(ctx context.Context, transport *http.Transport, m *Member, path, key string) (status int, isMarked bool, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+m.API+path, nil)
	if err != nil {
		return 0, false, err
	}
	request.Header.Set("Authorization", "Bearer "+key)
	response, err := transport.RoundTrip(request)
	if err != nil {
		return 0, false, fmt.Errorf("GET %s on %s: %w", path, m.Name, err)
	}
	defer response.Body.Close()
	_, err = io.Copy(io.Discard, response.Body)
	return response.StatusCode, response.Header.Get("Recto-Behind") == "true", err
}
