package egress

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// This file implements batched LLM requests. Each request is authorised, charged and logged as if it were sent
// alone, and the file that carries the requests is logged too.

// maxBatchResponseBytes limits the size of a batch's result file.
const maxBatchResponseBytes = 32 << 20

// batchFileSource is the Source of requests that upload or query batch files.
const batchFileSource = "file of questions"

const completionsPath = "/chat/completions"

// withBatchPrices returns p with its batch discount applied to the prices if batch is set, and p unchanged
// otherwise.
func withBatchPrices(p doc.Provider, batch bool) doc.Provider {
	if !batch || p.Prices == nil || p.Prices.Batch <= 0 {
		return p
	}
	share := func(n int64) int64 { return (n*int64(p.Prices.Batch) + 99) / 100 }
	p.Prices = &doc.Prices{In: share(p.Prices.In), Out: share(p.Prices.Out), Cached: share(p.Prices.Cached), Write: share(p.Prices.Write)}
	return p
}

// batchLine is one request in a batch input file (JSON Lines).
type batchLine struct {
	ID     string          `json:"custom_id"`
	Method string          `json:"method"`
	URL    string          `json:"url"`
	Body   json.RawMessage `json:"body"`
}

// Upload sends several LLM requests to the provider p as one batch file, and returns the provider's ID for the
// file. name is the file name, and each element of lines is one request. A request's custom_id in the file is its
// index in lines.
//
// Upload updates each line with the number of its egress log entry, or with the reason why it was refused. If all
// requests are refused, it returns "". After an error no batch can use the file, so the requests cost nothing.
func (g *Gate) Upload(ctx context.Context, p doc.Provider, name string, lines []doc.BatchLine) (file string, err error) {
	if file, err = g.uploadBatchFile(ctx, p, name, lines); err == nil {
		return file, nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	for i := range lines {
		_, logErr := g.RecordOutcome(ctx, p, lines[i], doc.EgressOutcome{Error: "the batch file was not uploaded"})
		lines[i].Number, err = 0, errors.Join(err, logErr)
	}
	return "", err
}

func (g *Gate) uploadBatchFile(ctx context.Context, p doc.Provider, name string, lines []doc.BatchLine) (string, error) {
	if err := g.checkNotStopped(ctx); err != nil {
		return "", err
	}
	if err := g.ledger.LoadHead(ctx); err != nil {
		return "", err
	}
	var content bytes.Buffer
	var documents []doc.ID
	for i := range lines {
		l := &lines[i]
		if err := g.admitBatchLine(ctx, p, l); err != nil {
			if doc.CodeOf(err) != doc.Forbidden {
				return "", err
			}
			g.countRefused(p.Name, err)
			l.Refused = err.Error()
			continue
		}
		raw, err := json.Marshal(batchLine{ID: fmt.Sprint(i), Method: http.MethodPost, URL: "/v1" + completionsPath, Body: l.Body})
		if err != nil {
			return "", err
		}
		documents = append(documents, l.Sending.Document)
		content.Write(raw)
		content.WriteByte('\n')
	}
	if content.Len() == 0 {
		return "", nil
	}
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, err := form.CreateFormFile("file", name)
	if err == nil {
		_, err = part.Write(content.Bytes())
	}
	if err = errors.Join(err, form.WriteField("purpose", "batch"), form.Close()); err != nil {
		return "", err
	}
	raw, err := g.sendControlRequest(ctx, p, http.MethodPost, "/files", form.FormDataContentType(), body.Bytes(),
		"batch file upload; each request in it has its own log entry", documents...)
	var got struct {
		ID string `json:"id"`
	}
	if err == nil && (json.Unmarshal(raw, &got) != nil || got.ID == "") {
		err = doc.Errorf(doc.Unavailable, "%s accepted the batch file but returned no file ID", p.Name)
	}
	return got.ID, err
}

// admitBatchLine checks one LLM request of a batch against the policy, reserves its maximum cost and writes it to
// the egress log before it is sent. It stores the log entry's number in l.
func (g *Gate) admitBatchLine(ctx context.Context, p doc.Provider, l *doc.BatchLine) error {
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(p.URL, "/")+completionsPath, bytes.NewReader(l.Body))
	if err != nil {
		return err
	}
	l.Sending.Provider, l.Sending.Model, l.Sending.Attempt, l.Sending.Batch = p.Name, p.Model, 1, true
	allowed, err := g.authorise(l.Sending, r)
	if err != nil {
		return err
	}
	number, commit, err := g.reserveAndLog(ctx, allowed)
	if err != nil {
		return err
	}
	l.Sending, l.Member, l.Number = allowed.sent.EgressRequest, g.cfg.Member, number
	g.mu.Lock()
	defer g.mu.Unlock()
	g.batched[number] = commit
	return nil
}

// CallBatchAPI sends a batch management request without document data, such as a status query, and returns the response
// body. path is relative to the provider's base URL, and reason is recorded in the egress log.
func (g *Gate) CallBatchAPI(ctx context.Context, p doc.Provider, method, path string, body []byte, reason string) ([]byte, error) {
	if err := g.checkNotStopped(ctx); err != nil {
		return nil, err
	}
	if err := g.ledger.LoadHead(ctx); err != nil {
		return nil, err
	}
	return g.sendControlRequest(ctx, p, method, path, "application/json", body, reason)
}

// sendControlRequest sends a batch management request, such as a file upload or status query, to the provider p
// and returns the response body. path is relative to the provider's base URL. The request costs nothing, but is
// written to the egress log with the given reason. Its body is not stored: any document data in it is stored, and
// erased, with the log entries of the individual LLM requests.
func (g *Gate) sendControlRequest(ctx context.Context, p doc.Provider, method, path, contentType string, body []byte,
	reason string, documents ...doc.ID,
) ([]byte, error) {
	settings, err := g.settings.Get()
	if err != nil {
		return nil, err
	}
	r, err := http.NewRequestWithContext(ctx, method, strings.TrimSuffix(p.URL, "/")+path, nil)
	if err != nil {
		return nil, err
	}
	if err := checkProviderURL(p, r.URL); err != nil {
		return nil, err
	}
	r.Header.Set("Content-Type", contentType)
	sum := sha256.Sum256(body)
	allowed := permit{provider: p, settings: settings, outcome: new(doc.EgressOutcome), sent: doc.SentRequest{
		EgressRequest: doc.EgressRequest{Source: batchFileSource, Why: reason, Provider: p.Name, Model: p.Model, Form: doc.CloudText, Attempt: 1, Batch: true},
		To:            r.URL.Host, Settings: settings.Revision, BodySHA256: hex.EncodeToString(sum[:]), Bytes: len(body),
	}}
	if path == modelListPath {
		allowed.sent.Source, allowed.sent.Batch = doc.SourceModelList, false
	}
	f := &activeRequest{g: g, p: allowed, settleBudget: func(int64) {}, began: time.Now(), documents: documents}
	if f.number, err = g.ledger.logIntent(ctx, allowed); err != nil {
		return nil, err
	}
	f.p.body = body
	ctx = f.register(ctx)
	resp, err := f.roundTrip(ctx, r)
	var raw []byte
	if err == nil {
		raw, err = io.ReadAll(resp.Body)
		err = errors.Join(err, resp.Body.Close())
	}
	outcome := doc.EgressOutcome{}
	switch {
	case err != nil:
		outcome.Error = sanitisedError(err)
	case resp.StatusCode >= http.StatusBadRequest:
		outcome.Error = fmt.Sprintf("%s returned status %d: %s", p.Name, resp.StatusCode, statusAdvice(resp.StatusCode, p))
	}
	if _, logErr := f.finish(outcome); logErr != nil {
		g.cfg.Logger.Error("cannot write batch outcome to the egress log", "provider", p.Name, "error", logErr)
	}
	if outcome.Error != "" {
		out := &doc.Error{Code: doc.Unavailable, Message: outcome.Error, Err: err}
		if err == nil {
			out.Err = &StatusError{resp.StatusCode, outcome.Error}
		}
		if err == nil && isPermanentStatus(resp.StatusCode) {
			out.Code, out.Detail = doc.Invalid, providerErrorCode(raw, resp.StatusCode)
		}
		return nil, out
	}
	return raw, nil
}

// StatusError is the cause of an error of CallBatchAPI if the provider responded with an HTTP error status.
type StatusError struct {
	Status  int
	message string
}

func (e *StatusError) Error() string { return e.message }

// isPermanentStatus reports whether an HTTP error status means that repeating the request would fail again.
func isPermanentStatus(status int) bool {
	switch status {
	case http.StatusUnauthorized, http.StatusPaymentRequired, http.StatusForbidden, http.StatusRequestTimeout, http.StatusConflict, http.StatusTooManyRequests:
		return false
	}
	return status < http.StatusInternalServerError
}

var errorCodePattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9_.-]{0,60}$`)

// providerErrorCode returns the error code in a provider's response, or else the HTTP status. It never returns the
// provider's message, which may echo the prompt.
func providerErrorCode(raw []byte, status int) string {
	var response struct {
		Error struct {
			Code string `json:"code"`
		} `json:"error"`
	}
	if json.Unmarshal(raw, &response) == nil && errorCodePattern.MatchString(response.Error.Code) {
		return response.Error.Code
	}
	return fmt.Sprintf("status %d", status)
}

// RecordOutcome completes l, one LLM request of a batch, and returns its cost. It logs the outcome o and releases
// the unused part of the request's budget reservation. A request that got no response costs nothing. If the
// reservation was made by another node or before a restart, the budget stays charged with the maximum cost.
func (g *Gate) RecordOutcome(ctx context.Context, p doc.Provider, l doc.BatchLine, o doc.EgressOutcome) (doc.Cost, error) {
	o = priceOutcome(p, l.Sending, o, o.Status == http.StatusOK)
	if l.Member != g.cfg.Member || l.Number == 0 {
		return costForResult(o), nil
	}
	g.mu.Lock()
	commit := g.batched[l.Number]
	delete(g.batched, l.Number)
	g.mu.Unlock()
	if commit != nil {
		commit(o.Cost.Micros + o.PossibleMicros)
	}
	g.countSent(l.Sending, o)
	return costForResult(o), g.ledger.logOutcome(ctx, permit{sent: doc.SentRequest{EgressRequest: l.Sending}}, l.Number, o)
}
