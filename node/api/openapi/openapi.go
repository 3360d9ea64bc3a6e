// Package openapi generates the OpenAPI document of the HTTP API from its routes and Go types.
package openapi

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Prefix is the path below which the JSON API is served.
const Prefix = "/api/v1"

// API is the input from which the OpenAPI document is generated.
type API struct {
	Version       string
	SessionCookie string // name of the cookie
	Failure       any    // a zero value of the Go type that error responses use as their JSON body
	Operations    []Operation
}

// Operation is one method of one path.
type Operation struct {
	Method       string
	Path         string // in Fiber's syntax: /api/v1/documents/:id
	Perm         auth.Permission
	Summary      string
	Params       []Parameter
	Body         any // a zero value of the JSON request body; nil: none
	BodyOptional bool
	Upload       string           // content type of a streamed request body
	Form         *openapi3.Schema // the parts of a multipart Upload; nil: those of an upload of documents
	Response     any              // a zero value of the JSON response; nil: see Media
	Media        string           // content type of a response that is not JSON, or several separated by ", "
	Status       int              // on success; 0 means 200

	OtherResponses []Response
}

// Parameter is a path, query or header parameter.
type Parameter struct {
	// Name is the parameter's name, In is its location ("path", "query" or "header"), and About is its
	// description.
	Name, In, About string
	Schema          *openapi3.Schema
}

// PathSchema returns the schema of the path parameter with the given name, such as "id" or "type".
func PathSchema(name string) *openapi3.Schema { return pathParams[name].Schema }

// pathParams has the usual description and schema of each path parameter, by name.
var pathParams = map[string]Parameter{
	"id":     {About: "Document ID.", Schema: openapi3.NewStringSchema().WithPattern("^[0-9a-hj-km-np-tv-z]{26}$")},
	"n":      {About: "Number of the page or attachment, counted from 1.", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(1_000_000)},
	"type":   {About: "Name of a document type.", Schema: openapi3.NewStringSchema().WithPattern("^[a-z][a-z0-9_]{0,62}$")},
	"model":  {About: "Digest of a model, at least its first 8 hexadecimal digits, or shipped.", Schema: openapi3.NewStringSchema().WithPattern("^(shipped|([a-z0-9_-]+@sha256:)?[0-9a-f]{8,64})$")},
	"user":   {About: "User name.", Schema: openapi3.NewStringSchema().WithMaxLength(63)},
	"member": {About: "Name or ID of a node.", Schema: openapi3.NewStringSchema().WithMaxLength(63)},
	"name":   {About: "Name of the connection.", Schema: openapi3.NewStringSchema().WithMaxLength(255)},
	"key":    {About: "ID of an API key.", Schema: openapi3.NewStringSchema().WithPattern("^[0-9a-z]{1,32}$")},
}

// PatternHints maps the patterns of path parameters to the error messages for values that do not match.
var PatternHints = map[string]string{
	pathParams["id"].Schema.Pattern:    "invalid document ID: an ID has 26 letters and digits, as shown in the document list",
	pathParams["type"].Schema.Pattern:  "invalid document type name: use lower-case letters, digits and _, starting with a letter",
	pathParams["model"].Schema.Pattern: "invalid model: use its digest, at least the first 8 digits of the digest, or shipped",
	pathParams["key"].Schema.Pattern:   "invalid API key ID: an ID has lower-case letters and digits, as shown in the key list",
}

// introduction is the description of the whole API.
const introduction = `Recto extracts and validates data from invoices and other business documents.

Authenticate with an API key, as "Authorization: Bearer rk_…". Errors have the body Failure. Times are in RFC 3339
format. Requests with unknown query parameters or JSON properties are rejected.

A response includes every change that was acknowledged before the request began, or has the header
"Recto-Behind: true". Send "Recto-Require-Current: true" to get 503 with the detail "behind" instead.

Each operation's description ends with the permission that it needs. "public" needs no authentication, "known" any
role, and "account" a signed-in user.`

// Document returns the OpenAPI document as JSON. It is expensive, and validating a request does not need it: see
// Operation.ResolveRequest.
func (a API) Document() ([]byte, error) {
	descriptions, err := LoadDescriptions()
	if err != nil {
		return nil, err
	}
	t := &openapi3.T{
		OpenAPI: "3.0.3",
		Info: &openapi3.Info{
			Title: "Recto", Version: cmp.Or(a.Version, "dev"),
			Description: introduction,
		},
		Paths: openapi3.NewPaths(),
		Components: &openapi3.Components{
			Schemas: openapi3.Schemas{},
			SecuritySchemes: openapi3.SecuritySchemes{
				"key":     &openapi3.SecuritySchemeRef{Value: openapi3.NewSecurityScheme().WithType("http").WithScheme("bearer").WithDescription("An API key.")},
				"session": &openapi3.SecuritySchemeRef{Value: openapi3.NewSecurityScheme().WithType("apiKey").WithIn("cookie").WithName(a.SessionCookie).WithDescription("The session of a signed-in user.")},
			},
		},
	}
	descriptions.describeTags(t)
	g := generator{newSchemaGenerator(t.Components.Schemas, descriptions), descriptions, a.Failure}
	for i := range a.Operations {
		r := &a.Operations[i]
		op, err := g.operation(r)
		if err == nil {
			err = g.addResponses(op, r)
		}
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", r.Method, r.Path, err)
		}
		t.AddOperation(Template(r.Path), r.Method, op)
	}
	separateModelNames(t.Components.Schemas)
	return t.MarshalJSON()
}

// Template converts a Fiber path to OpenAPI syntax: :id becomes {id}.
func Template(path string) string {
	parts := strings.Split(path, "/")
	for i, p := range parts {
		if name, tail := paramName(p); name != "" {
			parts[i] = "{" + name + "}" + tail
		}
	}
	return strings.Join(parts, "/")
}

// paramName splits the segment ":n.jpg" into "n" and ".jpg". name is empty if the segment is not a parameter.
func paramName(segment string) (name, tail string) {
	rest, ok := strings.CutPrefix(segment, ":")
	if !ok {
		return "", ""
	}
	if i := strings.IndexByte(rest, '.'); i >= 0 {
		return rest[:i], rest[i:]
	}
	return rest, ""
}

// Tag returns the tag of the operations on path: its first segment after Prefix.
func Tag(path string) string {
	tag, _, _ := strings.Cut(strings.TrimPrefix(strings.TrimPrefix(path, Prefix), "/"), "/")
	return tag
}

// generator converts routes to OpenAPI operations.
type generator struct {
	schemas      schemaGenerator
	descriptions *Descriptions
	// failure is a zero value of the JSON body of error responses.
	failure any
}

// operation converts the route r to an OpenAPI operation, with its description, security requirements, parameters
// and request body. addResponses completes it.
func (g generator) operation(r *Operation) (*openapi3.Operation, error) {
	op := openapi3.NewOperation()
	op.Summary = r.Summary
	op.OperationID = strings.ToLower(r.Method) + strings.NewReplacer(Prefix, "", "/", "_", ":", "", ".", "_", "-", "_").Replace(r.Path)
	op.Tags = []string{Tag(r.Path)}
	describedPath := Template(r.Path)
	op.Description = strings.TrimSpace(g.descriptions.Operations[r.Method+" "+describedPath] + "\n\nNeeds: " + string(r.Perm) + ".")
	if r.Perm != auth.Public {
		op.Security = openapi3.NewSecurityRequirements().
			With(openapi3.NewSecurityRequirement().Authenticate("key")).
			With(openapi3.NewSecurityRequirement().Authenticate("session"))
	}
	for _, p := range r.allParams() {
		op.AddParameter(&openapi3.Parameter{
			Name: p.Name, In: p.In, Description: cmp.Or(g.descriptions.pathParameter(describedPath, p.Name), p.About), Schema: p.Schema.NewRef(),
			Required: p.In == openapi3.ParameterInPath,
		})
	}
	return op, g.addRequestBody(op, r)
}

// allParams returns r.Params, followed by a parameter for each placeholder in r.Path, such as ":id", that r.Params
// does not declare.
func (r *Operation) allParams() []Parameter {
	out := append([]Parameter(nil), r.Params...)
	for _, segment := range strings.Split(r.Path, "/") {
		name, _ := paramName(segment)
		if name == "" || hasParam(out, name) {
			continue
		}
		p, ok := pathParams[name]
		if !ok { // described in the description files
			p = Parameter{Schema: openapi3.NewStringSchema().WithMaxLength(255)}
		}
		p.Name, p.In = name, openapi3.ParameterInPath
		out = append(out, p)
	}
	return out
}

func hasParam(ps []Parameter, name string) bool {
	for _, p := range ps {
		if p.Name == name {
			return true
		}
	}
	return false
}

// addRequestBody adds the request body of r, if it has one, to op.
func (g generator) addRequestBody(op *openapi3.Operation, r *Operation) error {
	switch {
	case r.Upload != "":
		// No route checks the type of a file, and some client generators can send no other than this one.
		content := openapi3.Content{octetStream: openapi3.NewMediaType().WithSchema(openapi3.NewStringSchema().WithFormat("binary"))}
		if r.Upload == "multipart/form-data" {
			form, err := uploadFormSchema()
			if err != nil {
				return err
			}
			content = openapi3.Content{r.Upload: openapi3.NewMediaType().WithSchema(cmp.Or(r.Form, form))}
		}
		body := openapi3.NewRequestBody().WithContent(content).WithRequired(true)
		op.RequestBody = &openapi3.RequestBodyRef{Value: body}
	case r.Body != nil:
		schema, err := g.schemas.SchemaFor(r.Body)
		if err != nil {
			return err
		}
		body := openapi3.NewRequestBody().WithJSONSchemaRef(schema).WithRequired(!r.BodyOptional)
		op.RequestBody = &openapi3.RequestBodyRef{Value: body}
	}
	return nil
}

// uploadFormSchema returns the schema of the multipart form with which documents are uploaded. Generated clients send
// the fields in the order of the schema, so the files are its last property.
func uploadFormSchema() (*openapi3.Schema, error) {
	described := func(schema *openapi3.Schema, description string) *openapi3.Schema {
		schema.Description = description
		return schema
	}
	files := openapi3.NewArraySchema().WithItems(openapi3.NewStringSchema().WithFormat("binary"))
	properties, err := json.Marshal(struct { // a map would be sorted
		Type      *openapi3.Schema `json:"type"`
		Priority  *openapi3.Schema `json:"priority"`
		Split     *openapi3.Schema `json:"split"`
		Join      *openapi3.Schema `json:"join"`
		Encoding  *openapi3.Schema `json:"encoding"`
		Reference *openapi3.Schema `json:"reference"`
		Metadata  *openapi3.Schema `json:"metadata"`
		File      *openapi3.Schema `json:"file"`
	}{
		described(openapi3.NewStringSchema(), "Document type. Overrides the query parameter."),
		described(PrioritySchema(), "Processing priority. Overrides the query parameter."),
		described(SplitSchema(), "The value never keeps a file with several documents in one piece."),
		described(JoinSchema(), JoinDescription+" Overrides the query parameter."),
		described(openapi3.NewStringSchema(), "Character encoding of text files. Overrides the query parameter."),
		described(ReferenceSchema(), "Your own identifier for all the files. Overrides the query parameter."),
		described(openapi3.NewStringSchema(), MetadataDescription+" Overrides the query parameter."),
		described(files, "The files, one part each."),
	})
	form := described(openapi3.NewObjectSchema(), "Files to upload. The other fields must precede them.")
	form.Extensions = map[string]any{"properties": json.RawMessage(properties)}
	return form, err
}

// MetadataDescription describes the metadata of an upload, as a parameter or a form field.
const MetadataDescription = `Your own keys and values, as a JSON object of strings, such as {"cost_centre":"4200"}. At most 20 keys ` +
	`of up to 40 letters, digits, dots, hyphens and underscores, 500 characters for each value, and 2048 bytes in all.`

// ReferenceSchema returns the schema of the caller's reference of an upload.
func ReferenceSchema() *openapi3.Schema {
	return openapi3.NewStringSchema().WithMaxLength(doc.MaxReferenceLength)
}

// JoinDescription describes an upload's join option.
const JoinDescription = "Makes one document of all files, or of the files in one ZIP file, sorted by name. The value append keeps their order. " +
	"The values interleave and interleave_reversed take the fronts and then the backs; with the latter, the last back comes first. " +
	"The receipt is that of an archive of the files, whose only child is the joined file, which separator sheets may split. With wait, the response is that file."

// JoinSchema returns the schema of an upload's join option.
func JoinSchema() *openapi3.Schema {
	return openapi3.NewStringSchema().WithEnum(Enum(doc.JoinOrders)...)
}

// SplitSchema returns the schema of an upload's split option.
func SplitSchema() *openapi3.Schema {
	return openapi3.NewStringSchema().WithEnum(string(doc.SplitNever))
}

// PrioritySchema returns the schema of an upload's priority.
func PrioritySchema() *openapi3.Schema {
	return openapi3.NewStringSchema().WithEnum(Enum(doc.Priorities)...)
}
