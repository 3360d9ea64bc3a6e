package passkey

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/go-webauthn/webauthn/protocol"
	"github.com/go-webauthn/webauthn/protocol/webauthncbor"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

const (
	testHost   = "recto.example"
	testOrigin = "https://" + testHost
)

var encode = base64.RawURLEncoding.EncodeToString

// authenticator is a passkey device in software. Its key is derived from its name.
type authenticator struct {
	name  string
	flags protocol.AuthenticatorFlags
	count uint32 // signature counter; zero if the device has none
}

var authenticators = []authenticator{
	{"security key", protocol.FlagUserPresent | protocol.FlagUserVerified, 1},
	{"synchronised phone", protocol.FlagUserPresent | protocol.FlagUserVerified | protocol.FlagBackupEligible | protocol.FlagBackupState, 0},
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (d authenticator) id() []byte {
	sum := sha256.Sum256([]byte(d.name))
	return sum[:]
}

func (d authenticator) key() *ecdsa.PrivateKey {
	return must(ecdsa.ParseRawPrivateKey(elliptic.P256(), d.id()))
}

func (d authenticator) data(extra protocol.AuthenticatorFlags) []byte {
	host := sha256.Sum256([]byte(testHost))
	return binary.BigEndian.AppendUint32(append(host[:], byte(d.flags|extra)), d.count)
}

func clientData(ceremony string, offer Offer) []byte {
	var options struct{ Challenge string }
	must(0, json.Unmarshal([]byte(offer.Options), &options))
	return must(json.Marshal(map[string]string{"type": ceremony, "challenge": options.Challenge, "origin": testOrigin}))
}

func (d authenticator) credential(response map[string]string) string {
	return string(must(json.Marshal(map[string]any{"id": encode(d.id()), "rawId": encode(d.id()), "type": "public-key", "response": response, "clientExtensionResults": struct{}{}})))
}

// create responds to a registration challenge as a browser does.
func (d authenticator) create(offer Offer) string {
	point := must(d.key().PublicKey.Bytes())
	publicKey := must(webauthncbor.Marshal(map[int]any{1: 2, 3: -7, -1: 1, -2: point[1:33], -3: point[33:]})) // COSE, ES256
	data := slices.Concat(d.data(protocol.FlagAttestedCredentialData), make([]byte, 16), []byte{0, byte(len(d.id()))}, d.id(), publicKey)
	attestation := must(webauthncbor.Marshal(map[string]any{"fmt": "none", "attStmt": map[string]any{}, "authData": data}))
	return d.credential(map[string]string{"clientDataJSON": encode(clientData("webauthn.create", offer)), "attestationObject": encode(attestation)})
}

// signIn signs in as anna with the device.
func (d authenticator) signIn(t *testing.T, k Keys) (auth.Session, error) {
	t.Helper()
	offer := must(k.BeginLogin(t.Context(), testOrigin))
	client := clientData("webauthn.get", offer)
	clientHash := sha256.Sum256(client)
	signed := sha256.Sum256(append(d.data(0), clientHash[:]...))
	record, _ := k.load("anna", testHost)
	return k.FinishLogin(t.Context(), testOrigin, offer.Ticket, d.credential(map[string]string{
		"clientDataJSON": encode(client), "authenticatorData": encode(d.data(0)), "userHandle": encode(record.ID),
		"signature": encode(must(ecdsa.SignASN1(rand.Reader, d.key(), signed[:]))),
	}))
}

func newKeys(t *testing.T) Keys {
	store := settingtest.New()
	k := Keys{Auth: auth.New(auth.Config{Cost: auth.Cost{MemoryKiB: 64, Passes: 1, Threads: 1}}, store), Store: store}
	must(k.Auth.CreateUser(t.Context(), "anna", "correct horse battery", auth.Admin))
	return k
}

// checkSignIn signs in twice with each device, so that a record that the first sign-in rewrites is read again.
func checkSignIn(t *testing.T, k Keys) {
	t.Helper()
	for _, d := range authenticators {
		for range 2 {
			if d.count > 0 {
				d.count++
			}
			if s, err := d.signIn(t, k); err != nil || s.Principal.String() != "user:anna" {
				t.Errorf("%s: signed in as %s: %v", d.name, s.Principal, err)
			}
		}
	}
	unverified := authenticators[1]
	unverified.flags &^= protocol.FlagUserVerified
	for name, d := range map[string]authenticator{"cloned": authenticators[0], "unverified": unverified, "unknown": {"other", authenticators[0].flags, 9}} {
		if _, err := d.signIn(t, k); doc.CodeOf(err) != doc.Unauthorized {
			t.Errorf("%s device: %v, want Unauthorized", name, err)
		}
	}
}

func TestRegisterAndSignIn(t *testing.T) {
	t.Parallel()
	k := newKeys(t)
	for _, d := range authenticators {
		offer := must(k.BeginRegistration(t.Context(), "anna", testOrigin))
		if err := k.FinishRegistration(t.Context(), "anna", testOrigin, offer.Ticket, d.create(offer), d.name); err != nil {
			t.Fatalf("%s: %v", d.name, err)
		}
	}
	checkSignIn(t, k)
}

// The fixture was stored by FinishRegistration with go-webauthn 0.13.4, which earlier releases use.
func TestPasskeysOfEarlierReleasesSignIn(t *testing.T) {
	t.Parallel()
	k := newKeys(t)
	stored := json.RawMessage(must(os.ReadFile("testdata/webauthn-0.13.4.json")))
	must(0, setting.New[json.RawMessage](k.Store, auth.KindPasskey, "anna").Set(t.Context(), stored))
	checkSignIn(t, k)
}
