package ui

import (
	"fmt"
	"net/url"
	"strings"
)

// TypeUse is the data of the template "use-type", which shows how to upload and download documents of a saved type.
type TypeUse struct {
	May          May
	Type         string // name of the type
	Curl, Python string // the upload call, which reads its API key from RECTO_KEY
}

const curlUpload = `curl -sS -H "Authorization: Bearer $RECTO_KEY" -T document.pdf \
  '%s'`

const pythonUpload = `import json, os, pathlib, urllib.parse, urllib.request

file = pathlib.Path("document.pdf")
request = urllib.request.Request(
    %q + urllib.parse.quote(file.name)
    + %q,
    method="PUT",
    data=file.read_bytes(),
    headers={
        "Authorization": "Bearer " + os.environ["RECTO_KEY"],
        "Content-Type": "application/octet-stream",
    },
)
with urllib.request.urlopen(request) as response:
    document = json.load(response)
print(document["state"], document.get("data", document.get("result")))`

// NewTypeUse returns the calls for the named type on the node at origin, such as https://recto.example.
func NewTypeUse(frame Frame, origin, typeName string) TypeUse {
	base := origin + "/api/v1/documents/"
	query := "?type=" + url.QueryEscape(typeName) + "&split=never&wait=5m"
	return TypeUse{
		May: frame.May, Type: typeName,
		Curl:   fmt.Sprintf(curlUpload, strings.ReplaceAll(base+"document.pdf"+query, "'", `'\''`)),
		Python: fmt.Sprintf(pythonUpload, base, query),
	}
}
