// Package replay measures how a node improves with reviews. It submits a folder of labelled documents in date order,
// and reviews each document that waits as a careful clerk would. Documents that go straight through are left as they
// are, right or wrong. The package uses only the node's API, so it measures whatever the node really does.
package replay

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

// Node is the part of a node's API that a replay uses. *client.Client implements it.
type Node interface {
	Type(ctx context.Context, name string) (doc.Type, error)
	Submit(ctx context.Context, name string, r io.Reader, size int64, o client.SubmitOptions) (doc.Receipt, error)
	Wait(ctx context.Context, id doc.ID, progress func(doc.Event)) (doc.Record, error)
	Review(ctx context.Context, id doc.ID, correction doc.Correction) (doc.Record, error)
	ResolveDuplicate(ctx context.Context, id doc.ID, decision doc.DuplicateResolution) (doc.Record, error)
	ResolveBankAccount(ctx context.Context, id doc.ID, decision doc.AccountResolution) (doc.Record, error)
}

// Options configures a replay. The zero value is valid.
type Options struct {
	// Limit is the number of documents to replay, the oldest first; 0 means all.
	Limit int
	// Before is called before document n of total is submitted. An error ends the replay.
	Before func(file string, n, total int) error
}

// Run replays the cases on node, which must hold no documents. A document that cannot be processed or approved
// does not end the replay; the report names the problem. Errors: Invalid, for unusable labels; any error of the node.
func Run(ctx context.Context, node Node, cases []eval.Case, o Options) (Report, error) {
	invoice, err := node.Type(ctx, doc.TypeBooked)
	if err != nil {
		return Report{}, err
	}
	documents, err := labelledDocuments(cases, invoice)
	if err != nil {
		return Report{}, err
	}
	slices.SortFunc(documents, func(a, b labelled) int { return cmp.Or(cmp.Compare(a.date, b.date), cmp.Compare(a.ID, b.ID)) })
	if o.Limit > 0 {
		documents = documents[:min(o.Limit, len(documents))]
	}
	var report Report
	seen := map[string]bool{}
	for i, l := range documents {
		if o.Before != nil {
			if err := o.Before(l.Path, i+1, len(documents)); err != nil {
				return Report{}, err
			}
		}
		outcome := Outcome{ID: l.ID, Supplier: l.supplier, Group: GroupOther}
		if l.docType == doc.TypeBooked {
			if outcome.Group = GroupFirst; seen[l.supplier] {
				outcome.Group = GroupLater
			}
		}
		if err := replayDocument(ctx, node, l, invoice, &outcome); err != nil {
			return Report{}, fmt.Errorf("replay %s: %w", l.ID, err)
		}
		if outcome.Group == GroupFirst {
			seen[l.supplier] = true
		}
		report.add(outcome)
	}
	return report, nil
}

// replayDocument submits one document, scores the node's first result in outcome, and reviews the document if it
// waits.
func replayDocument(ctx context.Context, node Node, l labelled, invoice doc.Type, outcome *Outcome) error {
	receipt, err := submit(ctx, node, l.Path)
	if err == nil && receipt.Duplicate {
		outcome.Group, outcome.Problem = GroupSkipped, "an earlier document has the same file"
		return nil
	}
	var parts []doc.Record
	if err == nil {
		parts, err = waitForParts(ctx, node, receipt.ID)
	}
	if err != nil {
		parts = []doc.Record{{}} // scored as a document without a result
	}
	outcome.score(parts, l, invoice)
	// The labels describe the whole file, so they cannot correct one of several parts.
	if len(parts) == 1 && parts[0].State == doc.StateReview {
		err = review(ctx, node, parts[0], l, invoice)
	}
	if err == nil {
		return nil
	}
	if code := doc.CodeOf(err); code == doc.Internal || code == doc.Unavailable || ctx.Err() != nil {
		return err
	}
	outcome.Problem = err.Error() // the node refused this file or its labels
	return nil
}

// submit uploads the file at path.
func submit(ctx context.Context, node Node, path string) (doc.Receipt, error) {
	f, err := os.Open(path)
	if err != nil {
		return doc.Receipt{}, err
	}
	defer func() { _ = f.Close() }()
	info, err := f.Stat()
	if err != nil {
		return doc.Receipt{}, err
	}
	return node.Submit(ctx, filepath.Base(path), f, info.Size(), client.SubmitOptions{})
}

// maxReviewSteps bounds the requests for one document: corrections can raise new questions and findings.
const maxReviewSteps = 10

// review corrects a waiting document from its labels, answers its questions and approves it. It returns a Conflict
// error if the document is not done afterwards.
func review(ctx context.Context, node Node, rec doc.Record, l labelled, invoice doc.Type) (err error) {
	if rec.Result == nil || rec.Result.Type != l.docType {
		if rec, err = node.Review(ctx, rec.ID, doc.Correction{Type: l.docType}); err != nil {
			return err
		}
	}
	approval, approved := l.approval(rec.Result, invoice), false
	for step := 0; step < maxReviewSteps && (rec.State == doc.StateReview || !approved); step++ {
		switch {
		case rec.HasUnresolvedDuplicate():
			answer := doc.TwinAnother
			if l.docType == doc.TypeNotice {
				answer = doc.TwinFile
			}
			rec, err = node.ResolveDuplicate(ctx, rec.ID, doc.DuplicateResolution{Answer: answer})
		case approved && l.docType == doc.TypeBooked && slices.ContainsFunc(accountQuestions, rec.HasReason):
			rec, err = node.ResolveBankAccount(ctx, rec.ID, doc.AccountResolution{Answer: doc.AccountRight, Asked: "replay"})
		default:
			for _, reason := range rec.ReviewReasons {
				approval.Acknowledge = append(approval.Acknowledge, reason.Code)
			}
			if !rec.PaymentUnchecked {
				l.correctPayment(rec.Result, invoice, approval.Fields)
			}
			approved = true
			rec, err = node.Review(ctx, rec.ID, approval)
		}
		if err != nil {
			return err
		}
	}
	if rec.State != doc.StateDone {
		return doc.Errorf(doc.Conflict, "the document is in the state %s after its approval", rec.State)
	}
	return nil
}

// accountQuestions are the reasons for review that only an answer about the account ends.
var accountQuestions = []doc.ReasonCode{doc.ReasonNewAccount, doc.ReasonExpiredAccount, doc.ReasonSimilarSupplier}
