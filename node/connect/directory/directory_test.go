package directory

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/go-ldap/ldap/v3"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/child"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
	"github.com/recto-edge/recto/node/sys/background"
)

// The server also has the attributes of Active Directory that decide on access, under the example OID arc.
const slapdConfig = `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/nis.schema
include /etc/ldap/schema/inetorgperson.schema
attributetype ( 2.999.1 NAME 'objectSid' EQUALITY octetStringMatch SYNTAX 1.3.6.1.4.1.1466.115.121.1.40 )
attributetype ( 2.999.2 NAME 'primaryGroupID' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
attributetype ( 2.999.3 NAME 'accountExpires' SYNTAX 1.3.6.1.4.1.1466.115.121.1.27 )
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload ppolicy
TLSCertificateFile %[1]s/cert.pem
TLSCertificateKeyFile %[1]s/key.pem
database mdb
suffix "dc=site,dc=example"
rootdn "cn=recto,dc=site,dc=example"
rootpw secret
directory %[1]s
dbnosync
overlay ppolicy
ppolicy_default "cn=policy,dc=site,dc=example"
`

const suffix = "dc=site,dc=example"

// entries returns the LDIF of the test directory. Every user's password is "secret".
func entries() string {
	ldif := "dn: " + suffix + "\nobjectClass: dcObject\nobjectClass: organization\ndc: site\no: Site\n\n"
	for _, ou := range []string{"people", "groups"} {
		ldif += fmt.Sprintf("dn: ou=%[1]s,%[2]s\nobjectClass: organizationalUnit\nou: %[1]s\n\n", ou, suffix)
	}
	for name, lockout := range map[string]string{"policy": "TRUE", "lax": "FALSE"} {
		ldif += fmt.Sprintf("dn: cn=%[1]s,%[2]s\nobjectClass: device\nobjectClass: pwdPolicy\ncn: %[1]s\npwdAttribute: userPassword\npwdLockout: %[3]s\npwdLockoutDuration: 600\n\n", name, suffix, lockout)
	}
	lockedAt := func(ago time.Duration) string {
		return "pwdAccountLockedTime: " + time.Now().Add(-ago).UTC().Format("20060102150405Z") + "\n"
	}
	var members string
	for uid, extra := range map[string]string{
		"carla": "", "nested": "", "posix": "gidNumber: 500\n",
		"primary":  "objectSid:: AQIAAAAAAAUVAAAAUAQAAA==\nprimaryGroupID: 513\n", // S-1-5-21-1104
		"unlocked": lockedAt(time.Hour), "locked": lockedAt(0), "banned": "pwdAccountLockedTime: " + permanentLock + "\n",
		"expired": "accountExpires: 132223104000000000\n", "lasting": "accountExpires: 9223372036854775807\n",
		"unenforced": lockedAt(0) + "pwdPolicySubentry: cn=lax," + suffix + "\n",
	} {
		dn := "uid=" + uid + ",ou=people," + suffix
		ldif += fmt.Sprintf("dn: %[1]s\nobjectClass: inetOrgPerson\nobjectClass: extensibleObject\nuid: %[2]s\ncn: %[2]s\nsn: %[2]s\nuserPassword: secret\n%[3]s\n", dn, uid, extra)
		if uid != "nested" && uid != "posix" && uid != "primary" {
			members += "member: " + dn + "\n"
		}
	}
	member := func(group string) string { return "member: cn=" + group + ",ou=groups," + suffix + "\n" }
	for cn, rest := range map[string]string{
		"Accounting":   members + member("Personnel") + member("Domain Users") + member("unix"),
		"Personnel":    member("Payroll"),
		"Payroll":      "member: uid=nested,ou=people," + suffix + "\n" + member("Personnel"),                      // a cycle
		"Domain Users": "objectClass: extensibleObject\nobjectSid:: AQIAAAAAAAUVAAAAAQIAAA==\n" + member("nobody"), // S-1-5-21-513
	} {
		ldif += fmt.Sprintf("dn: cn=%[1]s,ou=groups,%[2]s\nobjectClass: groupOfNames\n%[3]scn: %[1]s\n\n", cn, suffix, rest)
	}
	return ldif + "dn: cn=unix,ou=groups," + suffix + "\nobjectClass: posixGroup\ncn: unix\ngidNumber: 500\n"
}

// startOpenLDAP runs a real server whose users and groups are in separate branches.
func startOpenLDAP(t *testing.T) Directory {
	t.Helper()
	testenv.Program(t, "/usr/sbin/slapd")
	openssl := testenv.Program(t, "openssl")
	dir := t.TempDir()
	for name, text := range map[string]string{"slapd.conf": fmt.Sprintf(slapdConfig, dir), "entries.ldif": entries()} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, args := range [][]string{
		{openssl, "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=localhost",
			"-addext", "subjectAltName=IP:127.0.0.1", "-keyout", dir + "/key.pem", "-out", dir + "/cert.pem"},
		{"/usr/sbin/slapadd", "-f", dir + "/slapd.conf", "-l", dir + "/entries.ldif"},
	} {
		if out, err := exec.CommandContext(t.Context(), args[0], args[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", args[0], err, out)
		}
	}
	cert, err := os.ReadFile(dir + "/cert.pem")
	if err != nil {
		t.Fatal(err)
	}
	d := Directory{
		Address: "ldap://" + porttest.Addr(t), User: "cn=recto," + suffix, Password: "secret", Base: "ou=people," + suffix,
		Groups: auth.Groups{Reviewers: "Accounting", Sees: "Personnel = contract; * = *"}, Private: []string{"127.0.0.1"}, Trust: string(cert),
	}
	server := exec.Command("/usr/sbin/slapd", "-f", dir+"/slapd.conf", "-h", d.Address, "-d", "0")
	if err := child.Start(server); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Process.Kill(); _ = server.Wait() })
	for attempt := 0; ; attempt++ {
		if err = d.Test(t.Context()); err == nil {
			return d
		}
		if attempt == 600 {
			t.Fatalf("the connection test fails: %v", err)
		}
		background.Sleep(t.Context(), 50*time.Millisecond)
	}
}

func TestGroupsAndLocks(t *testing.T) {
	t.Parallel()
	d := startOpenLDAP(t)
	for uid, want := range map[string]string{
		"carla": "reviewer *", "nested": "reviewer contract", "posix": "reviewer *", "primary": "reviewer *", "unlocked": "reviewer *", "lasting": "reviewer *",
		"locked": string(doc.Unauthorized), "banned": string(doc.NotFound), "expired": string(doc.NotFound), "unenforced": string(doc.NotFound),
	} {
		g, err := d.authenticate(t.Context(), "site", uid, "secret")
		got := string(g.Role) + " " + g.Sees.String()
		if err != nil {
			got = string(doc.CodeOf(err))
		}
		if got != want {
			t.Errorf("%s: got %q, want %q: %v", uid, got, want, err)
		}
	}
	wrongBase, wrongScope := d, d
	wrongBase.GroupBase, wrongScope.Sees = d.Base, "Personel = contract"
	for want, wrong := range map[string]Directory{"no group Accounting; Personnel": wrongBase, "no group Personel": wrongScope} {
		if err := wrong.Test(t.Context()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the connection test gives %v, want %q", err, want)
		}
	}
}

func TestRenamedUserKeepsTheAccount(t *testing.T) {
	t.Parallel()
	ctx, d, people := t.Context(), startOpenLDAP(t), auth.New(auth.Config{}, settingtest.New())
	d.Readers = "*"
	signIn := func(uid string) {
		t.Helper()
		g, err := d.authenticate(ctx, "site", uid, "secret")
		if err != nil {
			t.Fatal(err)
		}
		if s, err := people.LoginExternal(ctx, g); err != nil || s.Principal.Name != "carla" {
			t.Fatalf("%s signs in as %q: %v", uid, s.Principal.Name, err)
		}
	}
	stays := func() bool {
		t.Helper()
		users, err := people.ExternalUsers("ldap:site")
		if err == nil {
			err = d.recheckUsers(ctx, people, users)
		}
		if err != nil {
			t.Fatal(err)
		}
		return people.UserName("carla") != ""
	}
	signIn("carla")
	_, key, err := people.CreateKey(ctx, "user:carla", "erp", auth.Reader, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	c, err := d.dialAndBind(ctx)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
	if err := c.ModifyDN(ldap.NewModifyDNRequest("uid=carla,"+d.Base, "uid=meier", true, "")); err != nil {
		t.Fatal(err)
	}
	if stays() {
		t.Error("a user whose name is gone stays signed in")
	}
	if _, err := people.CheckKey(key); err == nil {
		t.Error("the key of that user still works")
	}
	signIn("meier")
	if _, err := people.CheckKey(key); err != nil {
		t.Errorf("the key after the next sign-in: %v", err)
	}
	if !stays() {
		t.Error("the renamed user is signed out again")
	}
}
