package mcpserver

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// The descriptions of the arguments repeat these numbers.
const (
	submitWaitSeconds = 30
	maxWaitSeconds    = 50 // many agents cancel a call after a minute
	defaultHits       = 10
	maxHits           = 50
)

func (s *server) listTypes(ctx context.Context, _ *mcp.CallToolRequest, _ struct{}) (*mcp.CallToolResult, error) {
	all, err := s.node.Types(ctx)
	if err != nil {
		return nil, err
	}
	types := make([]documentType, len(all))
	for i, t := range all {
		types[i] = documentType{t.Name, t.Title, newFieldSpecs(t.Fields)}
	}
	return s.pages.respond(fmt.Sprintf("Document types: %d.", len(types)), types)
}

type extractInput struct {
	view
	Path   string         `json:"path" jsonschema:"absolute path of the file"`
	Type   string         `json:"type,omitempty" jsonschema:"name of a type from list_types; without type and schema, Recto detects the type"`
	Schema map[string]any `json:"schema,omitempty" jsonschema:"JSON Schema of the data; if Recto has no language model, properties must be named like the printed labels"`
}

func (s *server) extractFile(ctx context.Context, req *mcp.CallToolRequest, in extractInput) (*mcp.CallToolResult, error) {
	if in.Type != "" && in.Schema != nil {
		return nil, errors.New("type and schema cannot be combined: set either type or schema, or neither to have the type detected")
	}
	var raw map[string]json.RawMessage // in.Schema has lost the order of its properties
	if err := json.Unmarshal(req.Params.Arguments, &raw); err != nil {
		return nil, fmt.Errorf("decode the arguments: %w", err)
	}
	file, size, err := s.folders.open(in.Path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	var extracted doc.Extraction
	if in.Schema == nil {
		extracted, err = s.node.ExtractAs(ctx, file, size, in.Type)
		in.Type = cmp.Or(in.Type, extracted.DetectedType)
	} else {
		extracted, err = s.node.Extract(ctx, file, size, raw["schema"])
	}
	if err != nil {
		return nil, err
	}
	result := newExtraction(extracted, in.Type, in.view)
	return s.pages.respond(summariseExtraction(result), result)
}

type submitInput struct {
	view
	Path      string `json:"path" jsonschema:"absolute path of the file"`
	Type      string `json:"type,omitempty" jsonschema:"name of a type from list_types; by default, Recto detects the type"`
	Reference string `json:"reference,omitempty" jsonschema:"your own identifier for the document, such as an order number"`
	NoWait    bool   `json:"no_wait,omitempty" jsonschema:"return at once instead of waiting up to 30 seconds for the result"`
}

func (s *server) submitDocument(ctx context.Context, _ *mcp.CallToolRequest, in submitInput) (*mcp.CallToolResult, error) {
	file, size, err := s.folders.open(in.Path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	receipt, err := s.node.Submit(ctx, filepath.Base(in.Path), file, size, client.SubmitOptions{Type: in.Type, Reference: in.Reference})
	if err != nil {
		return nil, err
	}
	summary := "The file is stored. "
	if receipt.Duplicate {
		summary = "The file was submitted before, and keeps its earlier type and reference. "
	}
	wait := uint(submitWaitSeconds)
	if in.NoWait {
		wait = 0
	}
	record, err := s.fetchRecord(ctx, receipt.ID, wait)
	if err != nil { // the upload has succeeded, so the call must not fail
		summary += "Its result and verdict are not available, possibly because of the API key's role or access scope: " + err.Error()
		return s.pages.respond(summary, receipt)
	}
	return s.pages.respondAbout([]doc.ID{record.ID}, summary+summariseRecord(record), newDocumentWithValues(record, in.view))
}

type documentInput struct {
	ID          doc.ID `json:"id" jsonschema:"ID of the document"`
	WaitSeconds uint   `json:"wait_seconds,omitempty" jsonschema:"how long to wait for processing; default 0, at most 50"`
}

type valuesInput struct {
	documentInput
	view
}

func (s *server) getDocument(ctx context.Context, _ *mcp.CallToolRequest, in valuesInput) (*mcp.CallToolResult, error) {
	record, err := s.fetchRecord(ctx, in.ID, in.WaitSeconds)
	if err != nil {
		return nil, err
	}
	return s.pages.respondAbout([]doc.ID{record.ID}, summariseRecord(record), newDocumentWithValues(record, in.view))
}

// fetchRecord returns a document once it is processed, or in its current state after waitSeconds.
func (s *server) fetchRecord(ctx context.Context, id doc.ID, waitSeconds uint) (doc.Record, error) {
	if !id.Valid() { // an empty ID would select another route
		return doc.Record{}, fmt.Errorf("%q is not a document ID: use an ID from search_documents or submit_document", id)
	}
	if waitSeconds > 0 {
		waiting, cancel := context.WithTimeout(ctx, time.Duration(min(waitSeconds, maxWaitSeconds))*time.Second)
		defer cancel()
		if record, err := s.node.Wait(waiting, id, nil); err == nil {
			return record, nil
		}
	}
	return s.node.Get(ctx, id)
}

func (s *server) getMarkdown(ctx context.Context, _ *mcp.CallToolRequest, in documentInput) (*mcp.CallToolResult, error) {
	record, err := s.fetchRecord(ctx, in.ID, in.WaitSeconds)
	if err != nil {
		return nil, err
	}
	summary := summariseRecord(record)
	text, err := s.fetchMarkdown(ctx, in.ID)
	if err != nil {
		result, encodeErr := s.pages.respond("No Markdown is available. "+summary, newDocument(record), err.Error())
		if encodeErr == nil {
			result.IsError = true
		}
		return result, encodeErr
	}
	summary += " The verdict concerns the extracted values. The Markdown is unverified text, without reviewers' corrections."
	return s.pages.respondAbout([]doc.ID{record.ID}, summary, newDocument(record), text)
}

func (s *server) fetchMarkdown(ctx context.Context, id doc.ID) (string, error) {
	body, err := s.node.DocumentFile(ctx, id, "markdown")
	if err != nil {
		return "", err
	}
	defer body.Close()
	text, err := io.ReadAll(body)
	return string(text), err
}

type searchInput struct {
	Query     string    `json:"query,omitempty" jsonschema:"words that must all occur in the name, values or text; put a phrase in double quotes"`
	Type      string    `json:"type,omitempty" jsonschema:"name of a document type"`
	State     doc.State `json:"state,omitempty" jsonschema:"queued, reading, held, review, done or failed"`
	Tag       string    `json:"tag,omitempty" jsonschema:"a tag of the document"`
	Reference string    `json:"reference,omitempty" jsonschema:"the exact reference of the submission"`
	Limit     uint      `json:"limit,omitempty" jsonschema:"number of documents; default 10, at most 50"`
	Cursor    string    `json:"cursor,omitempty" jsonschema:"next_cursor from the previous call with the same filters"`
}

func (s *server) searchDocuments(ctx context.Context, _ *mcp.CallToolRequest, in searchInput) (*mcp.CallToolResult, error) {
	list, err := s.node.List(ctx, doc.Query{
		Text: in.Query, Type: in.Type, State: in.State, Tag: in.Tag, Reference: in.Reference,
		Limit: int(min(cmp.Or(in.Limit, defaultHits), maxHits)), Cursor: in.Cursor,
	})
	if err != nil {
		return nil, err
	}
	if len(list.Documents) == 0 && in.Type != "" { // a misspelt type must not look like an empty archive
		if _, err := s.node.Type(ctx, in.Type); doc.CodeOf(err) == doc.NotFound {
			return nil, err
		}
	}
	result := searchResult{NextCursor: list.Next, Documents: []searchHit{}}
	var about []doc.ID
	for _, found := range list.Documents {
		about = append(about, found.ID)
		record, err := s.node.Get(ctx, found.ID) // the list has no verdicts
		if err != nil {
			return nil, fmt.Errorf("cannot get the verdict of document %s (%w): search again", found.ID, err)
		}
		hit := searchHit{Summary: summariseRecord(record), document: newDocument(record)}
		if record.Revision == found.Revision { // otherwise the verdict concerns other values
			hit.Headline, hit.Excerpt = found.Headline, found.Found
		}
		result.Documents = append(result.Documents, hit)
	}
	return s.pages.respondAbout(about, summariseList(list, in), result)
}

func summariseList(list doc.List, in searchInput) string {
	matched := fmt.Sprint(list.Matched)
	if list.More {
		matched = "more than " + matched
	}
	summary := fmt.Sprintf("Listed: %d of %s matching documents in the API key's access scope.", len(list.Documents), matched)
	if list.Next != "" {
		summary += " For more, repeat the search with cursor set to next_cursor."
	}
	if in.Query != "" || in.Type != "" {
		summary += " Documents that are still queued or being read may be missing."
	}
	if list.Unread > 0 {
		summary += fmt.Sprintf(" The text of %d documents is not indexed yet, and was not searched.", list.Unread)
	}
	return summary
}

type continueInput struct {
	Result string `json:"result" jsonschema:"ID of the result, from the summary of its previous part"`
	Part   int    `json:"part" jsonschema:"number of the part, from 1"`
}

func (s *server) continueResult(ctx context.Context, _ *mcp.CallToolRequest, in continueInput) (*mcp.CallToolResult, error) {
	err := s.pages.recheck(in.Result, func(id doc.ID) (bool, error) {
		record, err := s.node.Get(ctx, id)
		if code := doc.CodeOf(err); code == doc.NotFound || code == doc.Unauthorized || code == doc.Forbidden {
			return false, nil
		}
		return record.State != doc.StateErased, err
	})
	if err != nil {
		return nil, err
	}
	return s.pages.part(in.Result, in.Part)
}
