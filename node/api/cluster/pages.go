package cluster

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// clusterPages returns the routes of the HTML pages that manage the cluster. It returns nil if there is
// no cluster service.
func (s *server) clusterPages() []api.Route {
	if s.ports.Cluster == nil {
		return nil
	}
	const member = "/cluster/members/:member"
	return []api.Route{
		{Method: "GET", Path: "/cluster", Perm: auth.StatusRead, Handle: redirectToStatus, Page: true, Summary: "Redirect to the status page"},
		{Method: "GET", Path: "/cluster/add", Perm: auth.Members, Handle: s.invitePage, Page: true, Summary: "Show the form that adds a node"},
		{Method: "POST", Path: "/cluster/add", Perm: auth.Members, Action: "member.invite", Handle: s.inviteForm, Page: true, Summary: "Create a join token"},
		{Method: "POST", Path: member + "/drain", Perm: auth.Members, Action: "member.drain", Handle: s.drainForm, Page: true, Summary: "Start or stop draining a node"},
		{Method: "GET", Path: member + "/remove", Perm: auth.Members, Handle: s.removePage, Page: true, Summary: "Confirm the removal of a node"},
		{Method: "POST", Path: member + "/remove", Perm: auth.Members, Action: "member.remove", Handle: s.removeForm, Page: true, Summary: "Remove a node"},
		{Method: "GET", Path: "/cluster/finalise", Perm: auth.Members, Handle: s.finalisePage, Page: true, Summary: "Confirm finalising an upgrade"},
		{Method: "POST", Path: "/cluster/finalise", Perm: auth.Members, Action: "cluster.finalise", Handle: s.finaliseForm, Page: true, Summary: "Finalise an upgrade"},
	}
}

// redirectToStatus redirects to the status page, which lists the nodes.
func redirectToStatus(c *api.Request) error { return c.Redirect("/status") }

// invitePage renders the form for adding a node to the cluster.
func (s *server) invitePage(c *api.Request) error {
	return c.Render(ui.PageInvite, ui.Invite{Frame: c.Frame("cluster")})
}

// inviteForm handles the form for adding a node. It creates a join token and shows the command to run on the new
// node.
func (s *server) inviteForm(c *api.Request) error {
	v, err := c.Form()
	if err != nil {
		return err
	}
	ttl, err := tokenTTL(v.Get("ttl"))
	if err != nil {
		return err
	}
	view := ui.Invite{Frame: c.Frame("cluster")}
	t, err := s.ports.Cluster.Token(c.Context(), ttl, c.Principal().String())
	if c.Audit(err) != nil {
		if view.Error, err = s.formError(c, err); err != nil {
			return err
		}
		return c.Render(ui.PageInvite, view)
	}
	view.Command, view.Expires, view.Note = t.Command, t.Expires, t.Note
	return c.Render(ui.PageInvite, view)
}

// formError turns err into a message to show beside a form. For a Conflict, Invalid or Unavailable error, it sets
// the response status and returns the translated message. For any other error, it returns "" and err.
func (s *server) formError(c *api.Request, err error) (string, error) {
	switch doc.CodeOf(err) {
	case doc.Conflict, doc.Invalid, doc.Unavailable:
		return c.ShowError(err), nil
	}
	return "", err
}

// drainForm handles the form that starts or stops draining a node, and redirects to the status page. A draining
// node accepts no new work.
func (s *server) drainForm(c *api.Request) error {
	v, err := c.Form()
	if err != nil {
		return err
	}
	m, err := s.member(c)
	if err != nil {
		return err
	}
	return forms.Redirect(c, "/status", s.setDraining(c, m, v.Get("on") == "true"))
}

// removal builds the page that asks the user to confirm the removal of a cluster node. It also returns that node,
// which the URL path identifies.
func (s *server) removal(c *api.Request) (ui.Confirm, doc.Node, error) {
	name, err := c.Param("member")
	if err != nil {
		return ui.Confirm{}, doc.Node{}, err
	}
	v, err := s.view(c)
	if err != nil {
		return ui.Confirm{}, doc.Node{}, err
	}
	m, err := findMember(v.Members, name)
	if err != nil {
		return ui.Confirm{}, m, err
	}
	view := ui.Confirm{
		Frame: c.Frame("cluster"), What: "remove", Name: m.Name, Self: m.ID == v.Self, Down: !m.Up,
		Action: "/cluster/members/" + m.ID + "/remove",
	}
	for _, other := range v.Members {
		if other.ID != m.ID && other.State != doc.MemberRemoved && other.State != doc.MemberLeaving {
			view.Left++
		}
	}
	return view, m, nil
}

// removePage renders the page that asks the user to confirm the removal of a node.
func (s *server) removePage(c *api.Request) error {
	view, _, err := s.removal(c)
	if err != nil {
		return err
	}
	return c.Render(ui.PageConfirm, view)
}

// removeForm removes a node after the user has confirmed, and redirects to the status page. If the removal is
// refused, it shows the confirmation page with the reason.
func (s *server) removeForm(c *api.Request) error {
	v, err := c.Form()
	if err != nil {
		return err
	}
	view, m, err := s.removal(c)
	if err != nil {
		return err
	}
	c.SetAuditSubject(m.Name)
	view.Force = v.Get("force") == "true"
	if err := s.ports.Cluster.Remove(c.Context(), m.ID, api.RemoveOptions{Force: view.Force, By: c.Principal().String()}); c.Audit(err) != nil {
		if view.Error, err = s.formError(c, err); err != nil {
			return err
		}
		return c.Render(ui.PageConfirm, view)
	}
	return c.Redirect("/status")
}

// finalisePage renders the page that asks the user to confirm finalising a cluster upgrade.
func (s *server) finalisePage(c *api.Request) error {
	v, err := s.view(c)
	if err != nil {
		return err
	}
	return c.Render(ui.PageConfirm, ui.Confirm{Frame: c.Frame("cluster"), What: "finalise", Level: v.LevelUp, Action: "/cluster/finalise"})
}

// finaliseForm finalises a cluster upgrade after the user has confirmed, and redirects to the status page. If
// that is refused, it shows the confirmation page with the reason.
func (s *server) finaliseForm(c *api.Request) error {
	if err := s.ports.Cluster.Finalise(c.Context(), c.Principal().String()); c.Audit(err) != nil {
		view := ui.Confirm{Frame: c.Frame("cluster"), What: "finalise", Action: "/cluster/finalise"}
		if view.Error, err = s.formError(c, err); err != nil {
			return err
		}
		if v, err := s.view(c); err == nil {
			view.Level = v.LevelUp
		}
		return c.Render(ui.PageConfirm, view)
	}
	return c.Redirect("/status")
}
