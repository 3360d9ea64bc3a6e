package ui

// PageModelRequests is the name of the page that shows the content of LLM requests.
const PageModelRequests = "model_requests"

// ModelRequests is the data of the page that shows one logged LLM request, or those that a document would cause now.
type ModelRequests struct {
	Frame
	Document  *Link // nil for a connection test, and for an erased document
	IsPreview bool
	Requests  []ModelRequest
	// Logged lists the logged request, or for a preview all logged requests of the document.
	Logged []Departure
}

// ModelRequest is the content of one LLM request.
type ModelRequest struct {
	Model, Host string
	Level       string   // disclosure level
	Fields      []string // titles of the requested fields
	Refused     string   // in English: why the request would not be sent
	IsGone      bool     // the body has expired, or its document was erased

	Instructions, Text string
	Images             []string // JPEG files in base64
	Parameters         string   // the rest of the body, as indented JSON
}
