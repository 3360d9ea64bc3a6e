package api

import (
	"bytes"
	"strings"

	"github.com/valyala/fasthttp"
)

// dotSegmentMark is put before the path segments "." and "..". It is unambiguous, because preventNormalisation escapes
// every percent sign of the client's.
const dotSegmentMark = "%00"

var pathRestorer = strings.NewReplacer("%25", "%", dotSegmentMark, "")

// preventNormalisation escapes the path of uri so that Fiber routes it as the client sent it. call.Path and call.Params
// undo the escaping.
//
// Fiber decodes unreserved characters and resolves dot segments, and has no option to stop that. A file or user named
// ".." would then select another route, and /%6detrics would pass a reverse proxy's rule that blocks /metrics.
func preventNormalisation(uri *fasthttp.URI) {
	path := uri.PathOriginal()
	if !bytes.Contains(path, []byte("%")) && !bytes.Contains(path, []byte("/.")) {
		return
	}
	segments := strings.Split(strings.ReplaceAll(string(path), "%", "%25"), "/")
	for i, segment := range segments {
		if segment == "." || segment == ".." {
			segments[i] = dotSegmentMark + segment
		}
	}
	uri.SetPath(strings.Join(segments, "/"))
}

// Path returns the request's path as the client sent it.
func (c *call) Path() string { return pathRestorer.Replace(c.Ctx.Path()) }

// Params returns the value of a path parameter as the client sent it.
func (c *call) Params(name string) string { return pathRestorer.Replace(c.Ctx.Params(name)) }
