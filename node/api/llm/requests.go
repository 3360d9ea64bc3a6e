package llm

import (
	"bytes"
	"encoding/json"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// ledgerRows is the number of logged requests on one page of the list.
const ledgerRows = 20

// requestRoutes returns the pages that show the content of requests. Like their counterparts in the API, they need the
// permission Maintain and access to all documents.
func (h handlers) requestRoutes() []api.Route {
	return []api.Route{
		{
			Method: "GET", Path: "/cloud/requests/:name", Perm: auth.Maintain, Page: true, Sees: "document.view",
			Summary: "Show a logged LLM request", Handle: h.loggedRequestPage,
		},
		{
			Method: "GET", Path: "/cloud/documents/:id", Perm: auth.Maintain, Page: true, Sees: "document.view", Long: true,
			Summary: "Show a document's logged and possible LLM requests", Handle: h.documentRequestsPage,
		},
	}
}

// addLatestRequests adds the page of the egress log that the query parameter "requests" numbers to view.
func (h handlers) addLatestRequests(r *api.Request, view *ui.LLMSettings, names titles) error {
	const lastPage = maxLedgerEntries / ledgerRows
	page, _ := strconv.Atoi(r.Query("requests")) // anything else is the first page
	page = min(max(page, 1), lastPage)
	entries, err := h.Entries(r.Context(), "", page*ledgerRows+1)
	if err != nil {
		return err
	}
	if view.NewerRequests = page - 1; len(entries) > page*ledgerRows && page < lastPage {
		view.OlderRequests = page + 1
	}
	for _, entry := range entries[min(len(entries), (page-1)*ledgerRows):min(len(entries), page*ledgerRows)] {
		view.Left = append(view.Left, ledgerEntryView(r, entry, view.Currency, names))
	}
	return nil
}

// loggedRequestPage renders the logged request in the path.
func (h handlers) loggedRequestPage(r *api.Request) error {
	name, err := r.Param("name")
	if err != nil {
		return err
	}
	entry, body, err := h.Entry(r.Context(), name)
	if err != nil {
		return err
	}
	request := doc.PreviewBody{SentRequest: entry.SentRequest, Body: body}
	return h.renderRequests(r, entry.Document, false, []doc.EgressEntry{entry}, []doc.PreviewBody{request})
}

// documentRequestsPage renders the logged requests of the document in the path, and those that it would cause now. It
// sends nothing.
func (h handlers) documentRequestsPage(r *api.Request) error {
	id := r.DocumentID()
	if !id.Valid() {
		return doc.Errorf(doc.NotFound, "there is no such document")
	}
	preview, err := h.Preview(r.Context(), id)
	if err != nil && doc.CodeOf(err) != doc.Conflict { // a document without a result may have logged requests
		return err
	}
	entries, err := h.Entries(r.Context(), id, maxLedgerEntries)
	if err != nil {
		return err
	}
	return h.renderRequests(r, id, true, entries, preview.Sendings)
}

func (h handlers) renderRequests(r *api.Request, id doc.ID, isPreview bool, logged []doc.EgressEntry, requests []doc.PreviewBody) error {
	status, err := h.Gate.Status()
	if err != nil {
		return err
	}
	types, err := h.types(r.Context())
	if err != nil {
		return err
	}
	names, view := titles(types), ui.ModelRequests{Frame: r.Frame(menuSection), Document: findDocument(r, id), IsPreview: isPreview}
	for _, entry := range logged {
		row := ledgerEntryView(r, entry, status.Settings.Currency, names)
		if !isPreview { // the page shows its content
			row.ID = ""
		}
		view.Logged = append(view.Logged, row)
	}
	for _, q := range requests {
		request := parseRequestBody(q.Body)
		request.Model, request.Host, request.Level, request.Refused = q.Model, q.To, string(q.Form), q.Refused
		request.IsGone = q.Bytes > 0 && len(q.Body) == 0
		for _, field := range q.Fields {
			request.Fields = append(request.Fields, names.ofField(q.Type, field))
		}
		view.Requests = append(view.Requests, request)
	}
	return r.Render(ui.PageModelRequests, view)
}

// findDocument returns the link to a document, or nil if it is erased or outside the access scope.
func findDocument(r *api.Request, id doc.ID) *ui.Link {
	if link := r.DocumentLink(id); link != nil && link.Name != link.ID { // the link to a missing document has its ID as name
		return link
	}
	return nil
}

// parseRequestBody divides the body of a chat request into its texts, its images and its other members. It omits nothing:
// what it does not recognise stays in the parameters or the text as it was sent.
func parseRequestBody(body []byte) (out ui.ModelRequest) {
	var members map[string]json.RawMessage
	var messages []struct {
		Role    string          `json:"role"`
		Content json.RawMessage `json:"content"`
	}
	if json.Unmarshal(body, &members) != nil || json.Unmarshal(members["messages"], &messages) != nil {
		return ui.ModelRequest{Text: string(body)}
	}
	for _, m := range messages {
		text, images := parseContent(m.Content)
		if out.Images = append(out.Images, images...); m.Role == "system" {
			out.Instructions += text
		} else {
			out.Text += text
		}
	}
	delete(members, "messages")
	var rest bytes.Buffer
	encoder := json.NewEncoder(&rest)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	_ = encoder.Encode(members) // they have just been decoded
	out.Parameters = rest.String()
	return out
}

// parseContent returns the text and the JPEG images, in base64, of a message's content.
func parseContent(content json.RawMessage) (text string, images []string) {
	var parts []struct {
		Text  string `json:"text"`
		Image struct {
			URL string `json:"url"`
		} `json:"image_url"`
	}
	if json.Unmarshal(content, &text) == nil {
		return text, nil
	}
	if json.Unmarshal(content, &parts) != nil {
		return string(content), nil
	}
	for _, part := range parts {
		if jpeg, ok := strings.CutPrefix(part.Image.URL, "data:image/jpeg;base64,"); ok {
			images = append(images, jpeg)
		} else {
			text += part.Text + part.Image.URL
		}
	}
	return text, images
}
