package api

import (
	"bytes"
	"net/url"
	"strings"

	"github.com/gofiber/fiber/v3"
	"github.com/valyala/fasthttp"

	"github.com/recto-edge/recto/node/api/internal/refill"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// keepInput returns page, the response to a form, with the user's input if the form was refused. If page lacks the
// form, keepInput returns the page from which the form was submitted, with the input and the error.
func (c *call) keepInput(page []byte) []byte {
	if !c.isRefused() || c.trail.submitted == nil {
		return page
	}
	submission := refill.Submission{Path: c.Path(), Values: c.trail.submitted}
	if filled, ok := submission.Fill(page); ok {
		return filled
	}
	address := c.formPageAddress()
	if address == "" {
		return page
	}
	message := c.sentence(c.translateError(c.trail.outcome).body.Message)
	if filled, ok := submission.FillWithError(c.loadPage(address), address, message); ok {
		return filled
	}
	return page
}

// formPageAddress returns the address of the page to show again with a refused form. It returns "" unless a signed-in
// user's browser has submitted the form from this server's page, and the user can correct the error or try again.
func (c *call) formPageAddress() string {
	switch doc.CodeOf(c.trail.outcome) {
	case doc.Invalid, doc.Conflict, doc.NotFound, doc.TooLarge, doc.Unavailable:
	default:
		return ""
	}
	isNavigation := strings.Contains(c.Get(fiber.HeaderAccept), "application/xhtml+xml") // scripts show errors themselves
	referrer, err := url.Parse(c.Get(fiber.HeaderReferer))
	if err != nil || referrer.Path == "" || !isNavigation || c.who.Kind == auth.Anonymous || c.sameOrigin() != nil {
		return ""
	}
	return Local(referrer.RequestURI())
}

// loadPage returns the page at address as the caller would get it, with the same checks and audit events. It returns
// nil if the response is not a page.
func (c *call) loadPage(address string) []byte {
	var get fasthttp.RequestCtx
	get.Init2(c.RequestCtx().Conn(), nil, false)
	c.Request().Header.CopyTo(&get.Request.Header)
	get.Request.Header.SetMethod(fiber.MethodGet)
	get.Request.Header.SetContentLength(0)
	get.Request.SetRequestURI(address)
	defer get.Response.Reset() // ends a stream
	c.s.app.Server().Handler(&get)
	isPage := !get.Response.IsBodyStream() && bytes.HasPrefix(get.Response.Header.ContentType(), []byte(fiber.MIMETextHTML))
	if !isPage || get.Response.StatusCode() != fiber.StatusOK {
		return nil
	}
	return bytes.Clone(get.Response.Body())
}
