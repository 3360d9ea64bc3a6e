package e2e_test

import (
	"encoding/json"
	"net/http"
	"net/url"
	"regexp"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// invite adds a reviewer without a password, and returns the filled-in form of the invitation.
func (s *controlledSite) invite(admin *actor, name string) url.Values {
	s.t.Helper()
	s.must(admin, "POST", "/api/v1/users", `{"name":"`+name+`","role":"reviewer"}`)
	var link struct{ URL string }
	s.check(json.Unmarshal([]byte(s.must(admin, "POST", "/api/v1/users/"+name+"/link", "")), &link))
	address, err := url.Parse(link.URL)
	s.check(err)
	return url.Values{"name": {name}, "token": {address.Query().Get("token")}, "password": {testPassword}, "again": {testPassword}}
}

// enrolmentForm returns the form beside the QR code on page, filled in with the current code.
func (s *controlledSite) enrolmentForm(page string) url.Values {
	s.t.Helper()
	form := url.Values{}
	for _, input := range regexp.MustCompile(`type="hidden" name="(\w+)" value="([^"]*)"`).FindAllStringSubmatch(page, -1) {
		form.Set(input[1], input[2])
	}
	if form.Get("key") == "" {
		s.t.Fatalf("the page has no QR code: %s", visibleText(page))
	}
	code, err := totp.GenerateCode(form.Get("key"), time.Now())
	s.check(err)
	form.Set("code", code)
	return form
}

func TestInvitationContinuesWithRequiredSecondFactor(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.New(t, nil)
	s := atMember(t, site, site.Add())
	admin, ben := s.key("admin", ""), newActor("ben", "", "")
	s.must(admin, "PUT", "/api/v1/second-factor", `{"required":"all"}`)

	page := s.must(ben, "POST", "/welcome", s.invite(admin, "ben").Encode())
	if status, _ := s.send(ben, "GET", "/api/v1/me", ""); status != http.StatusUnauthorized {
		t.Errorf("before the second factor is set up, the invited user gets status %d", status)
	}
	s.must(ben, "POST", "/login/second", s.enrolmentForm(page).Encode())
	s.must(ben, "GET", "/api/v1/me", "")
}
