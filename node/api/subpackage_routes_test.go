package api

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/auth"
)

type greeting struct {
	Name string `json:"name"`
}

// moreFakes are routes as a package below this one brings them.
func moreFakes() []Route {
	return []Route{
		{
			Method: "POST", Path: "/api/v1/greetings/:name", Perm: auth.Maintain, Action: "greeting.send", Summary: "greet", Body: greeting{}, Answer: greeting{},
			Query: []Query{{Name: "loud", About: "in capitals"}},
			Handle: func(r *Request) error {
				to, err := r.Param("name")
				if err != nil {
					return err
				}
				if r.Query("loud") != "" {
					to = strings.ToUpper(to)
				}
				return r.JSON(greeting{Name: r.Input().(*greeting).Name + " to " + to})
			},
		},
	}
}

func TestMore_AreRoutesAsAllOthers(t *testing.T) {
	t.Parallel()
	w := start(t)
	const path = "/api/v1/greetings/" + "J%C3%BCrgen"
	a := w.as(auth.Admin, "POST", path+"?loud=1", `{"name": "Ada"}`)
	wantStatus(t, "greet", a, 200)
	if got := decode[greeting](t, a); got.Name != "Ada to JÜRGEN" {
		t.Errorf("greeted %q", got.Name)
	}
	wantStatus(t, "a role that may not", w.as(auth.Reader, "POST", path, `{"name": "Ada"}`), 403)
	wantStatus(t, "a parameter that is not described", w.as(auth.Admin, "POST", path+"?lout=1", `{"name": "Ada"}`), 400)
	wantStatus(t, "a body that is not described", w.as(auth.Admin, "POST", path, `{"nome": "Ada"}`), 400)
	if a := w.as(auth.Reader, "GET", "/api/v1/openapi.json", ""); !strings.Contains(a.text, "/api/v1/greetings/{name}") {
		t.Error("a route that is brought is not described")
	}
}
