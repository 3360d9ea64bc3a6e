package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	documentTimeout = 5 * time.Minute
	pollInterval    = 100 * time.Millisecond
)

// replay adds the type of s, and processes its documents one at a time.
func (n *node) replay(ctx context.Context, s series) (outcomes []outcome, err error) {
	t, err := n.addType(ctx, s)
	if err != nil {
		return nil, err
	}
	random := s.newRand(n.seed)
	for i, d := range s.documents {
		taught := withErrors(d, n.errorRate, random)
		if d.Answer != nil {
			taught.Data = d.Answer
		} else if n.variation > 0 {
			taught = withVariations(t, taught, n.variation, random)
		}
		n.model.expect(taught, s.properties)
		o, err := n.process(ctx, t, filepath.Join(s.folder, d.File), d.Data, taught)
		if err == nil && n.freesAreas && o.requests > 0 {
			err = n.freeListedAreas(ctx, t)
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", d.File, err)
		}
		o.isInSecondHalf = i >= len(s.documents)/2
		outcomes = append(outcomes, o)
	}
	return outcomes, nil
}

func (n *node) addType(ctx context.Context, s series) (doc.Type, error) {
	name := "s_" + strings.ReplaceAll(filepath.Base(s.folder), "-", "_")
	file, review := filepath.Join(n.folder, "schema.json"), doc.ReviewNever
	if n.noModel {
		review = doc.ReviewUncertain
	}
	if err := durable.WriteFile(file, bytes.NewReader(s.schema)); err != nil {
		return doc.Type{}, err
	}
	if _, err := n.run(ctx, "types", "add", file, "--name", name, "--review", string(review)); err != nil {
		return doc.Type{}, err
	}
	if sendsOnlyText := !n.noModel && !strings.HasSuffix(name, "_scan"); sendsOnlyText {
		if _, err := n.run(ctx, "llm", "policy", name+"=unredacted"); err != nil {
			return doc.Type{}, err
		}
	}
	return n.client.Type(ctx, name)
}

// process uploads a file, compares its result with the right data, and reviews it if there is no model.
func (n *node) process(ctx context.Context, t doc.Type, file string, right any, taught document) (outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, documentTimeout)
	defer cancel()
	rec, err := n.upload(ctx, t, file)
	if err != nil {
		return outcome{}, err
	}
	requests, isDivided := n.model.countRequests()
	if isDivided {
		return outcome{}, errors.New("the document was sent in parts, which the fake model cannot answer")
	}
	got, isVaried := dataOf(rec), n.variation > 0 || taught.Answer != nil
	if isVaried { // a majority of the answers may have another letter case
		got = inCaseOf(got, right)
	}
	o := outcome{record: rec, requests: requests, differences: listDifferences(got, right)}
	if n.noModel && rec.State == doc.StateReview {
		correction := correctionOf(t, got, taught.Data)
		if n.points && rec.Result != nil {
			if err := n.pointAtOptions(ctx, t, rec, taught, &correction); err != nil {
				return o, err
			}
		}
		if n.freesAreas {
			if err := n.freeOfferedAreas(ctx, rec); err != nil {
				return o, err
			}
		}
		if _, err := n.client.Review(ctx, rec.ID, correction); err != nil {
			o.refusal = err.Error()
		}
		if rec, err = n.client.Get(ctx, rec.ID); err != nil {
			return o, err
		}
		o.isReviewed = true
	}
	o.isFinished = rec.State == doc.StateDone
	if !o.isAlone() {
		final := dataOf(rec)
		stated := mapTexts(taught.Data, "", func(pointer, text string) string {
			if label, ok := valueAt(right, pointer).(string); ok && isVaried && valueAt(final, pointer) == label {
				return label // the node has undone a variation
			}
			return text
		})
		o.isMistaught = len(listDifferences(taught.Data, right)) > 0
		o.alterations = listDifferences(final, stated)
	}
	return o, nil
}

// dataOf returns the data of a record, or nil if it has none.
func dataOf(rec doc.Record) (data any) {
	if json.Unmarshal(rec.Data, &data) != nil {
		return nil
	}
	return data
}

// upload submits a file, and returns its record once neither a worker nor the model is reading it.
func (n *node) upload(ctx context.Context, t doc.Type, file string) (doc.Record, error) {
	content, err := os.ReadFile(file)
	if err != nil {
		return doc.Record{}, err
	}
	how := client.SubmitOptions{Type: t.Name, Split: doc.SplitNever}
	receipt, err := n.client.Submit(ctx, filepath.Base(file), bytes.NewReader(content), int64(len(content)), how)
	if err != nil {
		return doc.Record{}, err
	}
	for {
		rec, err := n.client.Wait(ctx, receipt.ID, nil)
		if err != nil || rec.Result == nil || rec.Result.Pending == "" {
			return rec, err
		}
		if !background.Sleep(ctx, pollInterval) {
			return rec, fmt.Errorf("wait for the model: %w", ctx.Err())
		}
	}
}
